package apptest

import (
	"encoding/json"
	"maps"
	"math/rand/v2"
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/link"
)

// checkExport exports from the screen, and then saves. An export shows the branch on the screen, so the law does not
// apply outside the trim.
func (h *historyTrial) checkExport() {
	h.keys = append(h.keys, "ctrl+x[md]")
	name := h.newName("screen", ".md")
	result := h.m.app.StartExport(name, "screen")
	if result.Cmd == nil {
		h.judge(lawExport, "the export fails: "+result.Problem)
		return
	}
	h.send(result.Cmd().(tea.BatchMsg)[0]())
	if h.m.app.HasDialog() {
		h.press("esc")
	}

	saved := h.save(false)
	if saved == nil || !h.checks(lawExport) || !saved.trim.shows(pathOf(h.cursor())) {
		return
	}
	ofScreen, _ := os.ReadFile(name)
	ofFile, _ := callCommand("", "export", h.file, "--format", "md")
	h.judge(lawExport, describeIfOther("the screen's export", listNotesIn(string(ofScreen)), "the file's", listNotesIn(ofFile)))
}

// A historyTelling is what one way to watch a file has shown.
type historyTelling struct {
	notes    []string
	endings  []stepPath
	stops    []stepPath
	isPlayer bool // the key bar has offered page down
}

// listLastSteps returns the numbers of the stops that lead to no other.
func (t historyTelling) listLastSteps() (steps []int) {
	for _, p := range t.stops {
		if !slices.ContainsFunc(t.stops, func(later stepPath) bool { return later != p && p.leadsTo(later) }) {
			steps = append(steps, p.step())
		}
	}
	return steps
}

// timelineRow matches the row that names notes before they are told.
var timelineRow = regexp.MustCompile(`(?m)^.*(█|step \d+ of \d+).*$`)

func (h *historyTrial) watch(file string, c *runContent, layout, key string) historyTelling {
	o := optionsToOpen(h.t, file)
	o.Layout, o.NoRecord = layout, true
	p := start(h.t, 100, 32, o)
	defer p.quit()
	return h.watchToEnd(p, c, key)
}

// watchToEnd presses one key until nothing changes, or the run leaves the file.
func (h *historyTrial) watchToEnd(p *program, c *runContent, key string) (told historyTelling) {
	previous, repeats := "", 0
	for range 300 {
		cursor, screen := p.session().Timeline.Cursor(), p.screenText()
		at := pathOf(cursor)
		if c.cut[at] && !p.session().History.Cursor().IsOwn {
			h.judge(lawEndings, key+" comes to the undone "+at.String())
		}
		if c.steps[at] == "" {
			break
		}

		told.isPlayer = told.isPlayer || strings.Contains(screen, "pgdn ")
		told.stops = appendIfNew(told.stops, at)
		told.notes = appendIfNew(told.notes, listNotesIn(timelineRow.ReplaceAllString(screen, ""))...)
		if slices.Contains(c.endings, at) {
			told.endings = appendIfNew(told.endings, at)
		}

		repeats++
		if screen != previous {
			previous, repeats = screen, 0
		}
		if repeats == 2 {
			break
		}
		if strings.Contains(screen, "→ show the answer") || strings.Contains(screen, "→ read on") { // page down skips those
			p.press("right")
		} else {
			p.press(key)
		}
	}
	return told
}

var markdownEnding = regexp.MustCompile(`State after step (\d+)`)

// checkTellings watches a file in every way. A lecture skips a what-if without a note, and a replay a false start, so
// endings are compared only within those two groups. A branch with a note is in both.
func (h *historyTrial) checkTellings(file string, c *runContent) {
	if len(c.steps) < 2 {
		return
	}
	markdown, err := callCommand("", "export", file, "--format", "md")
	if err != nil {
		h.judge(lawSaves, err.Error())
		return
	}

	arrow, clicker := h.watch(file, c, "", "right"), h.watch(file, c, "presenter", "pgdown")
	tellings := map[string][]string{"the clicker": clicker.notes, "Markdown": listNotesIn(markdown)}
	if arrow.isPlayer || c.trim == (pathTrim{}) { // only the viewer of a recording is held within the trim
		tellings["the arrow"] = arrow.notes
	}
	if arrow.isPlayer {
		paged := h.watch(file, c, "", "pgdown")
		tellings["page down"] = paged.notes
		h.judge(lawEndings, describeIfOther("the arrow", arrow.endings, "page down", paged.endings))
	}

	var ends []int
	for _, m := range markdownEnding.FindAllStringSubmatch(markdown, -1) {
		step, _ := strconv.Atoi(m[1])
		ends = append(ends, step)
	}
	h.judge(lawEndings, describeIfOther("the clicker", clicker.listLastSteps(), "Markdown", ends))

	if linked := h.checkLink(file, c); linked != nil {
		tellings["the link"] = linked.noteOrder
	}
	if len(c.notes) == 0 || !h.checks(lawNotes) {
		return
	}

	speakersNotes, _ := callCommand("", "notes", file)
	page, _ := callCommand("file.html", "export", file, "-o", "file.html")
	h.judge(lawNotes, describeIfOther("the speaker's screen, which has no trim,", listNotesIn(speakersNotes), "the file", c.noteOrder))
	tellings["the page"] = listPageNotes(page)

	want := slices.DeleteFunc(slices.Clone(c.noteOrder), func(word string) bool { return !c.trim.shows(c.notes[word]) })
	for _, name := range slices.Sorted(maps.Keys(tellings)) {
		h.judge(lawNotes, describeIfOther(name, tellings[name], "the file", want))
	}
}

// listPageNotes returns the notes on the cards of an exported page, apart from its overview and its closing cards.
func listPageNotes(page string) (notes []string) {
	var deck struct{ Cards []struct{ Kind, Text string } }
	_ = json.NewDecoder(strings.NewReader(inflate(page))).Decode(&deck) // without cards, the notes are missing
	for _, card := range deck.Cards {
		if card.Kind != "overview" && card.Kind != "closing" {
			notes = appendIfNew(notes, listNotesIn(card.Text)...)
		}
	}
	return notes
}

var linkFragment = regexp.MustCompile(`#(\S+)@\d+`)

// checkLink returns what the link to a file has, or nil if that does not all fit.
func (h *historyTrial) checkLink(file string, c *runContent) *runContent {
	printed, err := callCommand("", "export", file, "--format", "link", "--site", "https://example.org/")
	if strings.Contains(printed, "no room") || (err != nil && strings.Contains(err.Error(), "too long")) {
		return nil
	}

	var linked *runContent
	if fragment := linkFragment.FindStringSubmatch(printed); fragment != nil {
		s, _ := link.Read(fragment[1])
		linked, err = playRunContent(s)
	}
	if err != nil {
		h.judge(lawLink, err.Error())
		return nil
	}

	isReplayed := map[stepPath]bool{}
	for _, stop := range c.doc.Tour(rundoc.View{Untrimmed: true, SkipFalseStarts: true}).Stops {
		isReplayed[pathOf(stop.At)] = true
	}
	events := slices.AppendSeq(slices.Collect(maps.Values(c.notes)), maps.Keys(c.faults))
	for _, stop := range c.doc.Tour(rundoc.View{Untrimmed: true}).Stops { // no way to a note or a fault is a false start
		if p := pathOf(stop.At); slices.ContainsFunc(events, p.leadsTo) {
			isReplayed[p] = true
		}
	}
	want := slices.DeleteFunc(slices.Sorted(maps.Keys(c.steps)), func(p stepPath) bool {
		return !isReplayed[p] || (!c.trim.shows(p) && !p.leadsTo(c.trim.through))
	})
	h.judge(lawLink, describeIfOther("the link", slices.Sorted(maps.Keys(linked.steps)), "the file", want))
	h.judge(lawLink, describeIfOther("the link's cut steps", slices.Sorted(maps.Keys(linked.cut)), "none", nil))
	return linked
}

// openDuplicate opens a copy of a file. It returns a random source that depends only on the shape of the run, so that
// shrinking seldom changes it.
func (h *historyTrial) openDuplicate(file string, c *runContent, stream uint64) *rand.Rand {
	text, _ := os.ReadFile(file)
	name := h.newName("duplicate", ".synod")
	_ = os.WriteFile(name, text, 0o600)
	h.open(name, false)
	return rand.New(rand.NewPCG(uint64(len(c.steps)+100*len(c.cut)+10000*len(c.notes)), stream))
}

// hasTakenStep reports whether a key has gone on beyond the opened file.
func (h *historyTrial) hasTakenStep() bool {
	for path, fate := range h.model.fates {
		if fate == keptStep && h.model.opened.steps[path] == "" {
			return true
		}
	}
	return false
}

// checkLooking opens a file, moves around in it, and saves it.
func (h *historyTrial) checkLooking(file string, before *runContent) {
	random := h.openDuplicate(file, before, 1)
	for range 1 + random.IntN(6) {
		h.do(drawHistoryMove(random, lookingVerbs))
	}
	if h.hasTakenStep() {
		return
	}

	if _, after := h.writeFile([]string{"", h.newName("copy", ".synod")}[random.IntN(2)]); after != nil {
		h.judge(lawLook, before.describeDifference("the file", after))
	}
}

// checkRewatching opens a recording, moves around in it, perhaps writes a note, and watches it from its start.
func (h *historyTrial) checkRewatching(file string, c *runContent) {
	random := h.openDuplicate(file, c, 2)
	if !strings.Contains(h.screenText(), "pgdn ") { // in a scenario, home has another meaning
		return
	}
	for range 1 + random.IntN(3) {
		h.do(drawHistoryMove(random, "right left pgdown pgdown pgup end"))
	}
	if random.IntN(2) == 0 {
		h.do(historyMove{verb: "note"})
	}
	if h.hasTakenStep() {
		return
	}

	file, c = h.writeFile("")
	if c == nil {
		return
	}
	h.key("home")
	h.keys = append(h.keys, "right…")
	got, want := h.watchToEnd(h.program, c, "right"), h.watch(file, c, "", "right")
	h.judge(lawRewatch, describeIfOther("the screen", got.notes, "the file", want.notes))
	h.judge(lawRewatch, describeIfOther("the screen", got.endings, "the file", want.endings))
}
