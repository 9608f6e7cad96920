// Package moments indexes the key moments of a run: the steps at which a lecturer would stop.
// Package explain decides whether one step is such a moment. This package merges like moments in a
// row, separates the routine ones from the rest, adds the script's notes, and lays all of them out as a
// timeline of one row.
package moments

import (
	"cmp"
	"maps"
	"slices"
	"time"
	"unicode"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/explain"
)

// Moment is a key moment of a run. It is immutable.
type Moment struct {
	explain.Moment
	// First and Step are the first and the last of the steps that it merges. Stop is the last of
	// those that follow First directly, which is where the picture shows the moment best.
	First, Stop, Step int
	Time              time.Duration // of Step, since the start of the run
	Routine           bool          // its like has just been seen several times
	Note              *script.Entry // the narration, chapter or mark that it stands for, or nil

	isMessageFault bool    // it is a dropped, duplicated or delayed message, the one fault that can become routine
	isLinkFault    bool    // it is a partition or a cut link
	isCall         bool    // it is the start of a request
	repeats        int     // the like moments before it, without a pause or a fault in between
	index          int     // in the list of its run's moments
	previous       *Moment // nil for the first
	unread         *Moment // the earlier moment whose caption it must not replace yet, or nil
}

const (
	// routineRepeats is the number of like moments after which the next is routine.
	routineRepeats = 3
	// repeatWindow is the pause after which a moment is no longer a repetition.
	repeatWindow = 30 * time.Second
	// mergeWindow is the pause after which like moments no longer merge.
	mergeWindow = 10 * time.Second
	// minCaptionTime is how long a caption stays before one that is no stop may replace it.
	minCaptionTime = 3 * time.Second
	// untimedStep is the duration of a step that was not taken in simulated time.
	untimedStep = time.Second
)

// Index holds the key moments of a tree of runs. Each step is examined once, when it is first needed.
type Index struct {
	// IsHidden reports whether the user has undone or removed the step to a point.
	IsHidden func(*timeline.Point) bool
	// IsOwnRequest reports whether the step to a point is a request that the user has made.
	IsOwnRequest func(*timeline.Point) bool
	// IsOwnDrop reports whether the step to a point is a drop by the user.
	IsOwnDrop func(*timeline.Point) bool
	// DescribeRedirect returns why the request in the step to a point departs from its script, or "".
	DescribeRedirect func(*timeline.Point) string
	// DescribePause returns why the run pauses at a point, such as a breakpoint, or "".
	DescribePause func(*timeline.Point) string

	// Text is the narration of the current line.
	Text Text

	lists  map[*timeline.Point]momentList
	line   []*Moment // the list that Line returned last, without notes
	labels string    // the label set that the texts were made with
}

// Text is the narration, the questions and the chapters of a line.
type Text interface {
	// Annotated returns the points up to tip that have any, in order. A nil tip is that of the current line.
	Annotated(tip *timeline.Point) []*timeline.Point
	TextAt(*timeline.Point) []*script.Entry
	TitlesOn(*timeline.Point) []*script.Entry
}

type noText struct{}

func (noText) Annotated(*timeline.Point) []*timeline.Point { return nil }
func (noText) TitlesOn(*timeline.Point) []*script.Entry    { return nil }
func (noText) TextAt(*timeline.Point) []*script.Entry      { return nil }

// momentList is the key moments of a run up to a point, with the run's time at that point. The moments are linked
// from the latest back to the first, so branches share their common past.
type momentList struct {
	latest *Moment
	time   time.Duration

	followsOwnRequest bool // the user waits for a result, so no moment is passed over as a repeat
}

// NewIndex returns an empty index of key moments, without text.
func NewIndex() *Index {
	return &Index{
		IsHidden:         func(*timeline.Point) bool { return false },
		IsOwnRequest:     func(*timeline.Point) bool { return false },
		IsOwnDrop:        func(*timeline.Point) bool { return false },
		DescribeRedirect: func(*timeline.Point) string { return "" },
		DescribePause:    func(*timeline.Point) string { return "" },
		lists:            map[*timeline.Point]momentList{},
		Text:             noText{},
	}
}

// Of returns the key moments of a run that is given from its start.
func Of(line []*timeline.Point) []*Moment { return NewIndex().Line(line[len(line)-1]) }

// At returns the latest key moment up to p, as merged so far, or nil. Notes do not count.
func (x *Index) At(p *timeline.Point) *Moment { return x.locate(p).latest }

// Caption returns the moment to show at p while the run moves, or nil. That is the latest, unless it
// is no stop and would replace a caption that has only just appeared.
func (x *Index) Caption(p *timeline.Point) *Moment {
	at := x.locate(p)
	if m := at.latest; m != nil && m.unread != nil && at.time-m.unread.Time < minCaptionTime {
		return m.unread
	}
	return at.latest
}

// Line returns the key moments and the notes from the start to tip, in order. The caller must not modify them.
func (x *Index) Line(tip *timeline.Point) []*Moment {
	var notes []*Moment
	for _, p := range x.Text.Annotated(tip) {
		if m := x.noteOf(p, x.Text.TextAt(p)); m != nil {
			notes = append(notes, m)
		}
	}
	x.line = updateList(x.line, x.At(tip))
	return withNotes(x.line, notes)
}

// NoteAt returns the text of s at a point of the line as a moment, or nil if there is none. Headings do not count.
func (x *Index) NoteAt(s *script.Script, p *timeline.Point) *Moment {
	return x.noteOf(p, WithoutHeadings(s, p, x.Text.TextAt(p)))
}

func (x *Index) noteOf(p *timeline.Point, entries []*script.Entry) *Moment {
	m := newNote(p, entries)
	if m != nil {
		m.Time = x.locate(p).time
	}
	return m
}

// FindQuestion returns the first step of the line, from one step up to another, that has a question without an answer.
func (x *Index) FindQuestion(from, to int, answers map[*script.Entry]int) (step int, ok bool) {
	for _, p := range x.Text.Annotated(nil) {
		if p.Step >= from && p.Step <= to && narrate.FindOpenQuestion(x.Text.TextAt(p), answers) != nil {
			return p.Step, true
		}
	}
	return 0, false
}

// newNote returns the moment for the narration and chapters among the entries at p, or nil. In a
// scenario nearly every step has narration, so only a recording's gets a word on the timeline.
func newNote(p *timeline.Point, entries []*script.Entry) *Moment {
	var m *Moment
	for _, e := range entries {
		if e.Kind != script.Narrate && e.Kind != script.Chapter {
			continue
		}
		text := narrate.Clean(e.Text)
		if m == nil {
			m = &Moment{First: p.Step, Stop: p.Step, Step: p.Step, Note: e}
			m.Headline = text
		} else if m.Reason == "" {
			m.Reason = text
		} else {
			m.Reason += " " + text
		}

		switch {
		case p.Timing.Timed() && IsChapter(e) && !IsChapter(m.Note): // the chapter gets the word, although a note precedes it
			m.Note, m.Mark = e, text
		case m.Mark == "" && (IsChapter(e) || p.Timing.Timed()):
			m.Mark = text
		}
	}
	return m
}

// updateList returns the moments up to latest, which may be nil. It visits only the moments that differ from an
// earlier such list. It may extend that list, but never overwrites it, because callers keep their results.
func updateList(list []*Moment, latest *Moment) []*Moment {
	if latest == nil {
		return nil
	}

	var added []*Moment
	for m := latest; m != nil && (m.index >= len(list) || list[m.index] != m); m = m.previous {
		added = append(added, m)
	}
	slices.Reverse(added)

	if kept := latest.index + 1 - len(added); kept < len(list) {
		list = slices.Clip(list[:kept])
	}
	return append(list, added...)
}

// withNotes returns the moments and the notes, ordered by step. Without notes it shares list, which may be long.
func withNotes(list, notes []*Moment) []*Moment {
	all := slices.Clip(list)
	for _, note := range notes {
		i, _ := slices.BinarySearchFunc(all, note.Stop+1, func(m *Moment, step int) int { return cmp.Compare(m.Stop, step) })
		all = slices.Insert(all, i, note)
	}
	return all
}

// locate returns the key moments and the time of the run up to p. It examines only the steps that are not cached yet,
// and caches the result for each.
func (x *Index) locate(p *timeline.Point) momentList {
	// The cached texts are out of date if the user has chosen another terminology (label set).
	if p.World != nil && p.World.System().Labels() != x.labels {
		x.labels = p.World.System().Labels()
		x.forgetNear(p)
	}

	// Walk back to a cached point or to the start, and then forward again.
	var path []*timeline.Point
	list, isCached := x.lists[p]
	for !isCached && p.Parent != nil {
		path = append(path, p)
		p = p.Parent
		list, isCached = x.lists[p]
	}
	for _, p := range slices.Backward(path) {
		list.followsOwnRequest = list.followsOwnRequest || x.IsOwnRequest(p.Parent)
		list = list.advanceTo(p, x.IsOwnDrop(p), x.DescribeRedirect(p))
		x.lists[p] = list
	}
	return list
}

// forgetNear drops the cached moments of the steps near p, so that they are worded again after a change of
// terminology. Distant steps keep their old wording, because examining a whole long run would take seconds.
func (x *Index) forgetNear(p *timeline.Point) {
	maps.DeleteFunc(x.lists, func(other *timeline.Point, _ momentList) bool {
		return max(other.Step-p.Step, p.Step-other.Step) < timeline.Window
	})
}

// advanceTo returns the list extended by one step, from p's parent to p. It advances the clock and adds the step's
// key moment, if there is one. A moment of the same kind as the latest may merge with it, as in "A1 and A2 refuse
// pear". remark, if there is one, replaces the moment's reason.
func (list momentList) advanceTo(p *timeline.Point, isOwnDrop bool, remark string) momentList {
	// A step also records the messages that the user held back just before it.
	list = list.addDelays(p.Parent, delay.Set(p.Timing.Delayed))

	if p.Timing.Timed() { // the step was taken in simulated time
		list.time += time.Duration(p.Timing.Delay) * time.Millisecond
	} else {
		list.time += untimedStep
	}

	found, ok := explain.MomentAt(p)
	switch {
	case !ok && isOwnDrop:
		found = explain.DescribeExpectedLoss(p)
	case !ok:
		return list
	}

	if isOwnDrop {
		found = found.AsDeliberateDrop(p)
	}
	if remark != "" {
		found.IsDeclared = true
		found.SetReason(ranked.New(ranked.Reason, remark))
	}

	found.IsRepeat = found.IsRepeat && !list.followsOwnRequest
	if merged := list.latest.merge(found, p.Step, list.time); merged != nil {
		list.latest = merged
		return list
	}
	list.latest = list.newMoment(found, p)
	return list
}

// newMoment returns the list's next entry, for a key moment that was found in the step to p. The caller appends it.
func (list momentList) newMoment(found explain.Moment, p *timeline.Point) *Moment {
	m := list.newListEntry(found, p.Step)

	// The timeline draws these two kinds of faults differently from a crash.
	m.isMessageFault = p.Choice.Verb == engine.DropMsg || p.Choice.Verb == engine.DupMsg
	m.isLinkFault = p.Choice.Verb == engine.PartitionHosts || p.Choice.Verb == engine.CutLink

	m.isCall = p.Choice.Verb == engine.CallOp

	m.markIfRoutine() // playback does not stop at a moment that keeps repeating

	// A minor moment must not replace the previous moment's caption before the user has had time to read it.
	if !m.IsStop() {
		m.unread = list.unreadCaption()
	}
	return m
}

// newListEntry returns an entry for a key moment at the given step, which points back to the list's latest entry. The
// list is unchanged until the caller stores the result in list.latest.
func (list momentList) newListEntry(found explain.Moment, step int) *Moment {
	// The entry covers one step for now. Merging may extend it to a range of steps.
	m := &Moment{
		Moment:   found,
		First:    step, // the start of the range
		Stop:     step, // where playback pauses
		Step:     step, // the end of the range
		Time:     list.time,
		previous: list.latest,
	}
	if m.previous != nil {
		m.index = m.previous.index + 1
	}
	return m
}

// unreadCaption returns the moment whose caption is on the screen, if the user has not had time to read it, or nil.
func (list momentList) unreadCaption() *Moment {
	if list.latest == nil {
		return nil
	}

	shown := cmp.Or(list.latest.unread, list.latest) // the latest moment may itself have left an older caption in place
	if list.time-shown.Time >= minCaptionTime {
		return nil
	}
	return shown
}

// merge returns m extended by a like moment at a later step, or nil if the two do not merge.
func (m *Moment) merge(later explain.Moment, step int, now time.Duration) *Moment {
	if m == nil || now-m.Time > mergeWindow {
		return nil
	}
	both, ok := explain.Merge(m.Moment, later)
	if !ok {
		return nil
	}
	merged := *m
	merged.Moment = both
	merged.Step, merged.Time = step, now
	if step == m.Stop+1 {
		merged.Stop = step
	}
	return &merged
}

// markIfRoutine counts in m.repeats how often the same kind of moment has just occurred, and sets m.Routine if m is
// no longer news. An incident, such as a crash or a violation, restarts the count, and so does a long pause.
func (m *Moment) markIfRoutine() {
	if m.isIncident() {
		return
	}

	for before := m.previous; before != nil; before = before.previous {
		if before.isIncident() || m.Time-before.Time > repeatWindow {
			return
		}

		if before.Kind == m.Kind && before.ID == m.ID {
			// A straggler, such as a third node's late refusal, would have merged with the earlier moment if nothing
			// had come between them. It is routine at once.
			_, isStraggler := explain.Merge(before.Moment, m.Moment)
			m.repeats = before.repeats + 1
			m.Routine = isStraggler || m.IsRepeat || m.repeats >= routineRepeats
			return
		}
	}
}

// AddressedToUser returns a copy of a fault's moment whose caption says "you" to the user who injected the fault.
func (m *Moment) AddressedToUser() *Moment {
	reworded := *m
	reworded.Moment = m.Moment.AsOwnFault() // the embedded explain.Moment holds the caption
	return &reworded
}

// glanceSentences is the length up to which background may fill the caption of a fault while the run moves.
const glanceSentences = 4

// AtAGlance returns a copy of a fault's moment without the background that nobody has time for while the run moves.
// It loses no sentence of a higher rank.
func (m *Moment) AtAGlance() *Moment {
	reason := m.RankedReason()
	room := len(reason.AtLeast(ranked.Forecast))
	if !m.HasPrecedent() {
		room = max(room, glanceSentences-len(ranked.New(ranked.Action, m.Headline)))
	}

	short := *m
	short.SetReason(reason.Fit(func(kept ranked.Text) bool { return len(kept) <= room }))
	return &short
}

// HasPrecedent reports whether the run has had a like moment before m, however long ago. An incident
// has none.
func (m *Moment) HasPrecedent() bool {
	for before := m.previous; before != nil && !m.isIncident(); before = before.previous {
		if before.Kind == m.Kind && before.ID == m.ID {
			return true
		}
	}
	return false
}

// isIncident reports whether m is a violation, a fault or a recovery, after which familiar moments are news again. An
// author's note is no incident. Nor is the fault of a single message, which can itself become routine.
func (m *Moment) isIncident() bool {
	return m.Note == nil && !m.isMessageFault && (m.Kind == explain.Violation || m.Kind == explain.Fault || m.Kind == explain.Recovery)
}

// IsStop reports whether m is worth stopping at: it is neither routine nor minor.
func (m *Moment) IsStop() bool { return m.Note != nil || (!m.Routine && !m.IsMinor()) }

// IsProminent reports whether the protocol declares m worth pointing out, as it does an adoption or a conflict. p is one
// of its steps.
func (m *Moment) IsProminent(p *timeline.Point) bool {
	isProminent := func(id string) bool {
		rule := p.State().Protocol().Rule(id)
		return rule != nil && rule.Prominent
	}

	if m.IsLesson && p.Explain() != nil { // it has taken the place of the rule's own moment
		return slices.ContainsFunc(p.Explain().Whys, func(why engine.Why) bool { return isProminent(why.Rule) })
	}
	return !m.Routine && isProminent(m.ID)
}

// IsMinor reports whether m is only a request or its response.
func (m *Moment) IsMinor() bool { return m.Kind == explain.Request || m.Kind == explain.Response }

// The bounds of a hold.
const (
	minHold     = 1500 * time.Millisecond
	maxHold     = 7 * time.Second
	maxNoteHold = 20 * time.Second
)

// ReadingTime returns how long it takes to notice a text and read it. A Chinese, Japanese or Korean
// character carries as much as several letters.
func ReadingTime(text string) time.Duration {
	const perLetter, perCJKCharacter = 35 * time.Millisecond, 160 * time.Millisecond
	total := time.Second
	for _, r := range text {
		if r > unicode.MaxLatin1 && unicode.In(r, unicode.Han, unicode.Hiragana, unicode.Katakana, unicode.Hangul) {
			total += perCJKCharacter
		} else {
			total += perLetter
		}
	}
	return max(minHold, total)
}

// Hold returns how long the caption of m stays: 0 if it is no stop. Of a repetition only the
// headline is read, since its reason is known.
func (m *Moment) Hold() time.Duration {
	switch {
	case m.Note != nil:
		return min(maxNoteHold, ReadingTime(m.Headline+m.Reason))
	case !m.IsStop():
		return 0
	case m.repeats > 0:
		return min(maxHold, ReadingTime(m.Headline))
	}
	return min(maxHold, ReadingTime(m.Headline+" "+m.Reason))
}
