package scenariolist

import (
	"fmt"
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/screen"
	"synod/ui/internal/text/textsearch"
)

// The folder of recordings only grows, so its files are read in the background, a few at a time. Each is read twice. Sorting tells
// whether it gets a row: a scenario that was only stepped through is left out, and so is a run that a saved file has. Its summary
// then completes the row, and lets the search find it.

const (
	// sortedAtOnce is how many recordings are sorted in one go. The first ones are sorted before the list is shown.
	sortedAtOnce = 12
	// summarizedFirst is how many rows from the selected one on get their summaries before more recordings are sorted.
	summarizedFirst = 30
)

// reading is the state of that work.
type reading struct {
	sorter   *sorter
	unsorted []item // newest first
	older    []item // sorted runs beyond maxRecordings, which only a search shows
	runs     int    // how many have rows
	runsEnd  int    // the index in Screen.all after the last of those
	leftOut  int    // how many get none
	isBusy   bool
}

// sorter tells which recordings get a row. Only one goroutine uses it at a time.
type sorter struct {
	scenarios builtInScenarios
	files     []item
	saved     []savedFile // the text of files; nil until it is needed
}

// sorted is the message with those of the first count unsorted recordings that get a row.
type sorted struct {
	by    *sorter
	count int
	runs  []item
}

// summarized is the message with the summary of a recording.
type summarized struct {
	of      *recording
	summary *summary
}

// sort sorts the first recordings of a list.
func (s *sorter) sort(unsorted []item) sorted {
	if s.saved == nil {
		s.saved = readSavedFiles(s.files)
	}

	batch := slices.Clone(unsorted[:min(len(unsorted), sortedAtOnce)])
	isLeftOut := func(it item) bool {
		r := it.recording.Recording
		return onlyFollowsScenario(r, s.scenarios) || isSavedIn(r, s.saved)
	}
	return sorted{by: s, count: len(batch), runs: slices.DeleteFunc(batch, isLeftOut)}
}

// loadItems lists everything that needs no reading, and the latest recordings.
func (s *Screen) loadItems() {
	s.all, s.reading = listBuiltInItems(s.config), reading{isBusy: s.reading.isBusy}
	if s.config.NoRecord && !s.config.Recordings {
		return
	}

	files, runs, lessons := listOwnItems(s.config.Recordings)
	s.all = slices.Concat(s.all, files, lessons)
	s.reading.runsEnd = len(s.all) - len(lessons)
	s.reading.sorter, s.reading.unsorted = &sorter{scenarios: builtInScenarios{}, files: files}, runs
	if len(runs) > 0 {
		s.addRuns(s.reading.sorter.sort(runs))
	}
}

// addRuns gives rows to recordings that have been sorted.
func (s *Screen) addRuns(done sorted) {
	r, rows := &s.reading, len(done.runs)
	if !s.config.Recordings {
		rows = min(rows, maxRecordings-r.runs)
	}

	s.all = slices.Insert(s.all, r.runsEnd, done.runs[:rows]...)
	r.runs, r.runsEnd = r.runs+rows, r.runsEnd+rows
	r.older = append(r.older, done.runs[rows:]...)
	r.leftOut += done.count - len(done.runs)
	r.unsorted = r.unsorted[done.count:]
}

// countUnsorted returns how many recordings may still get a row.
func (s *Screen) countUnsorted() int {
	isFull := !s.config.Recordings && s.reading.runs == maxRecordings
	if isFull && s.filter == "" {
		return 0
	}
	return len(s.reading.unsorted)
}

func lacksSummary(it item) bool { return it.recording != nil && it.recording.summary == nil }

// readNext starts the most urgent reading, unless some is under way.
func (s *Screen) readNext() tea.Cmd {
	r := &s.reading
	if r.isBusy {
		return nil
	}

	near := s.items[min(s.selected, len(s.items)):min(s.selected+summarizedFirst, len(s.items))]
	if !slices.ContainsFunc(near, lacksSummary) && s.countUnsorted() > 0 {
		by, unsorted := r.sorter, r.unsorted
		r.isBusy = true
		return screen.Background(s, func() sorted { return by.sort(unsorted) })
	}

	lists := [][]item{near, s.all}
	if s.filter != "" {
		lists = append(lists, r.older)
	}
	for _, items := range lists {
		if i := slices.IndexFunc(items, lacksSummary); i >= 0 {
			next := items[i].recording
			r.isBusy = true
			return screen.Background(s, func() summarized { return summarized{next, summarizeRecording(next.Path)} })
		}
	}
	return nil
}

// storeSorted takes the recordings that have been sorted, unless the list has been loaded again meanwhile.
func (s *Screen) storeSorted(done sorted) {
	s.reading.isBusy = false
	if done.by == s.reading.sorter {
		s.keepSelection(func() { s.addRuns(done) })
	}
}

// storeSummary takes the summary of a recording, which may make it match the filter.
func (s *Screen) storeSummary(done summarized) {
	s.reading.isBusy = false
	done.of.summary = done.summary

	it := item{group: runsGroup + " " + filesGroup + " " + lessonsGroup, name: done.of.Name, title: done.of.formatDate(), recording: done.of}
	if s.filter != "" && it.matches(textsearch.Fields(s.filter)) {
		s.keepSelection(func() {})
	}
}

// keepSelection makes a change to the items and filters them again. The selection stays on its item, or goes to the one that
// the user has come back from, once that has a row.
func (s *Screen) keepSelection(change func()) {
	var place Place
	if it := s.selectedItem(); it != nil {
		place = it.place()
	}
	awaited := s.awaited

	change()
	s.setFilter(s.filter)
	s.selectPlace(place)
	if awaited != nil && !s.selectPlace(*awaited) {
		s.awaited = awaited
	}
}

// describeReading says how many recordings the list or the search does not cover yet, or returns "".
func (s *Screen) describeReading() string {
	unread := s.countUnsorted()
	for _, items := range [][]item{s.all, s.reading.older} {
		for i := 0; i < len(items) && s.filter != ""; i++ {
			if lacksSummary(items[i]) {
				unread++
			}
		}
	}

	if unread == 0 {
		return ""
	}
	return fmt.Sprintf("reading your runs: %d to go", unread)
}
