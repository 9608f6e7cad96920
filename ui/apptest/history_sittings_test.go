package apptest

import (
	"cmp"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/playlist"
	"synod/ui/internal/storage/userdata"
	"synod/ui/tui"
)

// These sequences have several sittings with the same files, which the user corrects in a text editor in between. They begin
// with a written file, with a recording of it, or with a playlist of both and a built-in scenario.
var sittingsStarts = []string{"talk", "recorded", "playlist"}

const (
	writtenTalk = `synod: 1
title: Title900
protocol: paxos
menu: {crashes: any}
---
call P1 propose pear
> Then note901x.
deliver P1>A1
mark there
deliver P1>A2
> Then note902x.
>
> Then note903x.
deliver P1>A3
deliver A1>P1
> Then note904x.
deliver A2>P1
> Then note905x.
`
	talkVerbs     = "right right right left note note ask unnote mark mark crash home again save save resume resume correct correct draft outdate"
	playlistVerbs = "pgdown pgdown pgdown pgdown pgup pgup next previous note ask mark crash crash again save resume correct"
)

func newSittingsSequence(seed int) historySequence {
	random := rand.New(rand.NewPCG(uint64(seed), 23))
	s, verbs := historySequence{start: sittingsStarts[seed%len(sittingsStarts)]}, talkVerbs
	if s.start == "playlist" {
		verbs = playlistVerbs
	}
	for range 8 + random.IntN(18) {
		s.moves = append(s.moves, drawHistoryMove(random, verbs))
	}
	if s.start != "playlist" {
		s.moves = append(s.moves, historyMove{"cut", random.IntN(16)})
	}
	return s
}

// sceneModel is what the user believes of one file or built-in scenario.
type sceneModel struct {
	name           string
	added, deleted map[string]bool // the unsaved notes
	marks          map[string]int  // the steps of the unsaved ones
	seen           map[string]bool
	isEdited       bool // since it was saved
}

func (m *sceneModel) file() string { return m.name + ".synod" }

func (m *sceneModel) read() string {
	text, _ := os.ReadFile(m.file()) // a built-in scenario has no file, and none of the traced words
	return string(text)
}

// listNotes returns the notes of the file as it is now, with the unsaved edits.
func (m *sceneModel) listNotes() []string {
	notes := slices.DeleteFunc(listNotesIn(m.read()), func(word string) bool { return m.deleted[word] })
	return slices.Sorted(slices.Values(appendIfNew(notes, slices.Collect(maps.Keys(m.added))...)))
}

func (m *sceneModel) forgetEdits() {
	m.added, m.deleted, m.marks, m.isEdited = map[string]bool{}, map[string]bool{}, map[string]int{}, false
}

func (m *sceneModel) load(t *testing.T) *script.Script {
	if preset, ok := presets.Find(m.name); ok {
		return preset.Script
	}
	return optionsToOpen(t, m.file()).Open
}

// sittings runs one such sequence.
type sittings struct {
	trial  *historyTrial
	scenes []*sceneModel
	shown  *playlist.Shown // nil unless the user presents
}

func runSittings(t *testing.T, h *historyTrial, sequence historySequence) {
	synctest.Test(t, func(t *testing.T) {
		useTempDataFolder(t)
		t.Chdir(t.TempDir())
		s := &sittings{trial: h}
		s.begin(t, sequence.start)
		for _, m := range sequence.moves {
			time.Sleep(time.Second)
			if m.verb == "cut" { // the model does not follow a run that no longer fits its file
				s.cut(m.arg)
				break
			}
			s.do(m)
			s.checkRun(lawCorrected)
		}

		s.quit()
		s.checkHandOut()
	})
}

func (s *sittings) begin(t *testing.T, first string) {
	_ = os.WriteFile("talk.synod", []byte(writtenTalk), 0o600)
	names := []string{first}
	if first != "talk" {
		o := optionsToOpen(t, "talk.synod")
		o.NoRecord = true
		start(t, 100, 32, o).press("r", "ctrl+u").submit("recorded")
	}
	if first == "playlist" {
		names = []string{"talk", "basic-paxos", "recorded"}
		text, _ := os.ReadFile("recorded.synod")
		_ = os.WriteFile("recorded.synod", []byte(strings.ReplaceAll(string(text), "note90", "note80")), 0o600)

		folder, _ := os.Getwd()
		entries := []string{filepath.Join(folder, "talk.synod"), "basic-paxos", filepath.Join(folder, "recorded.synod")}
		s.shown = playlist.NewShown(playlist.Source{Title: "Monday", Entries: entries})
	}

	for _, name := range names {
		m := &sceneModel{name: name, seen: map[string]bool{}}
		m.forgetEdits()
		s.scenes = append(s.scenes, m)
	}
	s.trial.program = &program{t: t}
	s.launch(s.optionsAt(0))
}

// optionsAt returns the options that open a scene from the files as they are now.
func (s *sittings) optionsAt(index int) Options {
	t := s.trial.t
	o := Options{Open: s.scenes[index].load(t), Name: s.scenes[index].name}
	if s.shown != nil {
		o.Shown, o.Scene, o.Layout = s.shown, index, "presenter"
		for _, m := range s.scenes {
			o.Playlist = append(o.Playlist, tui.Scene{Name: m.name, Script: m.load(t)})
		}
	}
	return o
}

func (s *sittings) launch(o Options) {
	time.Sleep(time.Second) // recordings are named after the time
	s.trial.program, s.trial.hasQuit = start(s.trial.t, 100, 32, o), false
}

func (s *sittings) quit() {
	s.trial.program.quit()
	s.trial.hasQuit = true
}

func (s *sittings) scene() *sceneModel { return s.scenes[s.trial.m.app.RunScreen.Playlist().Index] }

// key presses a key, and notes what the class sees.
func (s *sittings) key(times int, key string) {
	h := s.trial
	for range times {
		h.keys = append(h.keys, key)
		before := h.session()
		h.press(key)
		if h.m.app.HasDialog() { // a scene offers the draft of an earlier sitting
			h.press("esc")
		}

		if s.shown != nil && h.session() != before && key != "pgup" {
			s.checkRun(lawAsksAgain)
			h.judge(lawAsksAgain, describeIfOther("the scene", []int{len(h.session().Lesson.Answers)}, "a new one as many answers", []int{0}))
		}
		if h.session().IsScripted(h.cursor()) {
			for _, word := range listNotesOf(h.session().History.Cursor().Entries) {
				s.scene().seen[word] = true
			}
		}
	}
}

func (s *sittings) do(m historyMove) {
	h := s.trial
	switch m.verb {
	case "right", "left", "pgdown", "pgup":
		s.key(1+m.arg, m.verb)
	case "next", "previous", "again", "home":
		s.key(1, map[string]string{"next": ")", "previous": "(", "again": "R", "home": "home"}[m.verb])
	case "crash":
		h.enter(":", h.nameCrash(m.arg))
	case "note":
		s.writeNote(h.newName("Then note", "x."))
	case "ask":
		s.writeNote(h.newName("? Is note", "x so? | No | +Yes"))
	case "unnote":
		s.writeNote("")
	case "mark":
		s.setMark()
	case "save":
		s.save()
	case "resume":
		s.resume(m.arg%2 == 1 && s.shown == nil, func() {})
	case "correct":
		s.resume(false, s.correct(m.arg))
	case "draft":
		s.reopen(m.arg%2 == 1, func() {})
	case "outdate":
		s.reopen(false, s.correct(m.arg))
	default:
		h.t.Fatalf("unknown move %q", m.verb)
	}
}

// isOnFile reports whether the cursor is at a step of the scene's own, where an edit can be saved in place.
func (s *sittings) isOnFile() bool {
	h := s.trial
	return h.session().IsScripted(h.cursor()) && !h.session().History.Doc().IsWhatIf(h.cursor()) &&
		!slices.ContainsFunc(h.cursor().Line(), h.session().Inputs.InvolvesUser)
}

func (s *sittings) writeNote(text string) {
	h, m := s.trial, s.scene()
	j := h.session().Journal
	old := listNotesIn(j.Annotation(script.Narrate) + j.Annotation(script.Ask))
	if !s.isOnFile() || !h.enter(`"`, text) {
		return
	}

	for _, word := range old {
		delete(m.added, word)
		m.deleted[word] = true
	}
	for _, word := range listNotesIn(text) {
		m.added[word], m.seen[word] = true, true
	}
	m.isEdited = true
}

func (s *sittings) setMark() {
	h, m := s.trial, s.scene()
	if s.isOnFile() && h.cursor().Name == "" && h.cursor().Step != 2 && h.enter("m", "here") { // step 2 has the file's
		m.marks["here"], m.isEdited = h.cursor().Step, true
	}
}

func (s *sittings) save() {
	h, m := s.trial, s.scene()
	if m.read() == "" {
		return
	}

	want := m.listNotes()
	if !h.enter("r", m.file()) {
		h.judge(lawCorrected, "the file cannot be saved in place")
		return
	}
	got := slices.Sorted(slices.Values(listNotesIn(m.read())))
	h.judge(lawCorrected, describeIfOther("the saved file", got, "the user's", want))

	marks := m.marks
	m.forgetEdits()
	for name, step := range marks {
		h.judge(lawMarks, describeIfOther("the saved mark", []int{s.readMarks()[name]}, "the user's", []int{step}))
	}
}

// readMarks returns the step of each mark in the scene's file.
func (s *sittings) readMarks() map[string]int {
	file, err := session.Open(s.scene().load(s.trial.t), presets.Protocols())
	if err != nil {
		s.trial.t.Fatal(err)
	}
	return listMarks(file)
}

func listMarks(s *session.Session) map[string]int {
	marks := map[string]int{}
	for _, ev := range s.History.Doc().Events() {
		if ev.Entry.Kind == script.Mark {
			marks[ev.Entry.Text] = ev.Point.Step
		}
	}
	return marks
}

var noteLine = regexp.MustCompile(`(?m)^> Then note\d+x\.$`)

// correct returns what the user does in a text editor: they change the title, and reword or delete a note, or delete a mark.
func (s *sittings) correct(n int) func() {
	h, m := s.trial, s.scene()
	return func() {
		text := regexp.MustCompile(`Title\d+`).ReplaceAllString(m.read(), h.newName("Title", ""))
		switch notes := noteLine.FindAllString(text, -1); {
		case text == "":
			return
		case n == 3 || notes == nil:
			text = strings.Replace(text, "mark there\n", "", 1)
		case n == 1:
			text = strings.Replace(text, notes[h.serial%len(notes)], "> Gone.", 1)
		default:
			text = strings.Replace(text, notes[n/2%len(notes)], h.newName("> Then note", "x."), 1)
		}
		_ = os.WriteFile(m.file(), []byte(text), 0o600)
	}
}

// resume quits or is killed, does something in between, and then does what open --last does.
func (s *sittings) resume(isKilled bool, between func()) {
	h, index := s.trial, s.trial.m.app.RunScreen.Playlist().Index
	last, err := userdata.Last()
	if err != nil || (s.shown != nil && s.shown.Position().Recording == "") {
		return
	}
	if s.shown != nil && last.Path != s.shown.Position().Recording {
		h.judge(lawResume, fmt.Sprintf("the last run is %s, want %s", last.Path, s.shown.Position().Recording))
		return
	}
	if !isKilled {
		s.quit()
	}
	steps := s.readSteps()
	between()

	h.keys = append(h.keys, "| open --last |")
	if s.shown != nil {
		s.shown = playlist.FindShown(last.Path)
	}
	o := s.optionsAt(index)
	file := o.Open
	o.Open, o.At = optionsToOpen(h.t, last.Path).Open, tui.AtEnd
	o.Source = session.SourceOf(o.Open, file, last.Name, presets.Protocols())
	s.launch(o)

	if status := h.m.app.Status(); strings.Contains(status, "no longer fit") && slices.Equal(steps, s.readSteps()) {
		h.judge(lawCorrected, "the steps are the same, but it says: "+status)
	}
}

// reopen quits, does something in between, and opens the file by its name. It restores or discards the draft that is offered.
func (s *sittings) reopen(discards bool, between func()) {
	h, m := s.trial, s.scene()
	s.quit()
	between()
	h.keys = append(h.keys, "| open "+m.file()+" |")
	s.launch(s.optionsAt(0))

	isOffered, lacksNotes := h.m.app.HasDialog(), !slices.Equal(m.listNotes(), slices.Sorted(slices.Values(listNotesIn(m.read()))))
	problem := ""
	if (lacksNotes && !isOffered) || (isOffered && !m.isEdited) {
		problem = fmt.Sprintf("a draft is offered = %t, want %t", isOffered, !isOffered)
	}
	h.judge(lawUnsaved, problem)

	if isOffered && !discards {
		h.press("r")
		return
	}
	if isOffered {
		h.press("D")
	}
	m.forgetEdits()
}

// checkRun compares the notes, the title and the marks of the run on the screen with the user's.
func (s *sittings) checkRun(law historyLaw) {
	h, m := s.trial, s.scene()
	got := slices.Sorted(maps.Keys(contentOf(h.session().History.Doc()).notes))
	h.judge(law, describeIfOther("the run", got, "the file with the user's edits", m.listNotes()))

	file := m.load(h.t)
	h.judge(lawCorrected, describeIfOther("the run", []string{h.session().Journal.Header().Title}, "the file", []string{file.Head.Title}))

	want := s.readMarks()
	maps.Copy(want, m.marks)
	h.judge(lawMarks, describeIfOther("the run", []string{fmt.Sprint(listMarks(h.session()))}, "the user", []string{fmt.Sprint(want)}))
}

// checkHandOut exports the playlist that a lecture with a what-if has kept.
func (s *sittings) checkHandOut() {
	h := s.trial
	if s.shown == nil || !s.shown.HasWhatIf() || !h.checks(lawScenes) {
		return
	}

	list, _ := os.ReadFile(s.shown.Path())
	page, err := callCommand("class.html", "export", s.shown.Path(), "-o", "class.html")
	problem, got := "", listNotesIn(inflate(page))
	if err != nil {
		problem = err.Error()
	}

	for _, m := range s.scenes {
		if n := len(regexp.MustCompile(`(?m)`+m.name+`(\.synod)?$`).FindAll(playlist.StripState(list), -1)); n > 1 {
			problem = cmp.Or(problem, fmt.Sprintf("it has %s %d times", m.name, n))
		}
		for _, word := range m.listNotes() {
			if m.seen[word] && !slices.Contains(got, word) {
				problem = cmp.Or(problem, "it lacks "+word)
			}
		}
	}
	h.judge(lawScenes, problem)
}
