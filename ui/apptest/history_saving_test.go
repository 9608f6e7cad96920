package apptest

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"

	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

var savedFileName = regexp.MustCompile(`^Saved.*? (\S+\.synod)`)

// writeFile saves under a name, or under the suggested one, and returns the file and what it has.
func (h *historyTrial) writeFile(name string) (string, *runContent) {
	if name == "" {
		h.key("r", "enter")
	} else {
		h.enter("r", name)
	}

	saved := savedFileName.FindStringSubmatch(h.m.app.Status())
	if saved == nil {
		h.judge(lawSaves, "the save fails: "+h.m.app.Status())
		h.press("esc")
		return "", nil
	}
	content, err := readRunContent(saved[1])
	if err != nil {
		h.judge(lawSaves, "the file does not play: "+err.Error())
		return "", nil
	}
	h.judge(lawSaves, "")
	return saved[1], content
}

// save saves in place or as a copy, judges the file, and returns what it has, or nil.
func (h *historyTrial) save(asCopy bool) *runContent {
	name := ""
	if asCopy || h.file == "" {
		name = h.newName("run", ".synod")
	}
	file, content := h.writeFile(name)
	if content == nil {
		return nil
	}
	h.file = file

	m := &h.model
	if file == h.source {
		m.savedLifts = len(m.lifts)
	}
	h.judge(lawKeeps, m.findLoss(content, false))
	h.judge(lawDrops, m.findRevival(content))
	h.judge(lawInvents, m.findStep(content, unknownStep, "it invents"))
	h.checkTrim("the file", content, h.session().Script.Head.Encoding == 0)
	if h.start == "written" {
		h.judge(lawLayout, findLostComment())
	}
	return content
}

// checkTrim compares a file's trim with the user's. A log has only the steps so far, and a written script takes no new ones, so
// either may lack the trim's steps.
func (h *historyTrial) checkTrim(name string, c *runContent, mayLackSteps bool) {
	want := h.model.trimInForce()
	if !mayLackSteps || c.steps[want.through] != "" {
		h.judge(lawTrim, describeIfOther(name, []pathTrim{c.trim}, "the user's", []pathTrim{want}))
	}
}

func describeIfOther[T comparable](name string, got []T, otherName string, other []T) string {
	if slices.Equal(got, other) {
		return ""
	}
	return fmt.Sprintf("%s has %v, and %s %v", name, got, otherName, other)
}

func findLostComment() string {
	text, _ := os.ReadFile("written.synod")
	for _, comment := range regexp.MustCompile(`# .*`).FindAllString(writtenLecture, -1) {
		if !strings.Contains(string(text), comment) {
			return "it loses " + comment
		}
	}
	return ""
}

// checkLog reads the automatic recording while the program runs, as if it had been killed.
func (h *historyTrial) checkLog() {
	path := h.session().Journal.Path()
	if path == "" || !h.checks(lawLog, lawTrim) {
		return
	}

	content, err := readRunContent(path)
	if err != nil {
		h.judge(lawLog, "it does not play: "+err.Error())
		return
	}
	h.judge(lawLog, h.model.findLoss(content, true))
	h.judge(lawLog, h.model.findRevival(content))
	h.checkTrim("the log", content, true)
}

// resume quits or is killed, and then does what open --last does. A student opens the lesson again.
func (h *historyTrial) resume(isKilled bool) {
	log := h.session().Journal.Path()
	if log == "" {
		return
	}

	h.checkLog()
	before, at := contentOf(h.session().History.Doc()), pathOf(h.cursor())
	if isKilled {
		h.hasQuit = true
	}
	h.quit()

	h.keys = append(h.keys, "| open --last |")
	if h.isLesson() {
		h.openLesson()
		return
	}
	h.launch(h.optionsToResume(log))

	after := contentOf(h.session().History.Doc())
	h.judge(lawResume, before.describeDifference("the resumed run", after))
	if !isKilled {
		h.judge(lawResume, describeIfOther("the resumed run", []stepPath{pathOf(h.cursor())}, "the one that was quit", []stepPath{at}))
	}
}

func (h *historyTrial) optionsToResume(log string) Options {
	last, err := userdata.Last()
	if err != nil || last.Path != log {
		h.t.Fatalf("the last recording is %q (%v), want %q", last.Path, err, log)
	}

	o, source := optionsToOpen(h.t, log), Options{}
	if h.source != "" {
		source = optionsToOpen(h.t, h.source)
	}
	o.Name, o.At = last.Name, tui.AtEnd
	o.Source = session.SourceOf(o.Open, source.Open, last.Name, presets.Protocols())
	h.file = ""

	o.Shown = playlist.FindShown(log)
	if o.Shown != nil {
		o.Playlist, o.Layout = []tui.Scene{{Name: source.Name, Script: source.Open}}, "presenter"
		o.Shown.MoveTo(playlist.Position{Name: source.Name, Recording: log})
	}
	return o
}

// checkHandOut exports the playlist that a lecture has kept. Of a written scene, it need only have what the class has seen.
func (h *historyTrial) checkHandOut() {
	if h.lecture == nil || !h.lecture.HasWhatIf() && h.session().Journal.Edits() == 0 || !h.checks(lawHandOut) {
		return
	}

	page, err := callCommand("class.html", "export", h.lecture.Path(), "-o", "class.html")
	if err != nil {
		h.judge(lawHandOut, err.Error())
		return
	}

	m, got := &h.model, listNotesIn(inflate(page))
	want := slices.DeleteFunc(m.listNotes(), func(word string) bool {
		isOptional := !h.session().History.Doc().IsRecording() && !h.shown.notes[word] && !slices.Contains(got, word)
		return isOptional || !m.trimInForce().shows(m.notes[word])
	})
	slices.Sort(got)
	h.judge(lawHandOut, describeIfOther("the hand-out", got, "the lecture", want))
}
