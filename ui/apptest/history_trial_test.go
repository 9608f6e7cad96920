package apptest

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/session"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/storage/playlist"
	"synod/ui/tui"
)

// historyTrial runs one sequence in a folder of its own.
type historyTrial struct {
	*program
	current  *session.Session // the one that the model is of
	model    historyModel
	shown    shownSoFar
	scenes   map[string]shownSoFar // of a lesson, by file
	only     historyLaw            // the one to check, or "" for all
	verdicts map[historyLaw]string

	start    string
	source   string          // the file that was opened last, or ""
	file     string          // the one that saving updates, or ""
	lecture  *playlist.Shown // nil unless the user presents
	follower *attendee       // likewise
	hasQuit  bool
	serial   int
	keys     []string // those pressed so far, for a failure's message
}

// run runs a sequence on a fake clock, and then calls finish.
func (h *historyTrial) run(t *testing.T, s historySequence, finish func()) {
	synctest.Test(t, func(t *testing.T) {
		useTempDataFolder(t)
		t.Chdir(t.TempDir())
		defer func() {
			if problem := recover(); problem != nil {
				h.verdicts[lawSaves] = fmt.Sprintf("panic: %v\n%s", problem, debug.Stack())
			}
		}()

		h.program, h.start, h.hasQuit = &program{t: t}, s.start, true
		h.scenes = map[string]shownSoFar{}
		h.begin()
		for _, m := range s.moves {
			h.do(m)
		}
		finish()
		h.quit()
	})
}

func (h *historyTrial) checks(laws ...historyLaw) bool {
	return h.only == "" || slices.Contains(laws, h.only)
}

// judge notes that a law has applied, and the first problem with it.
func (h *historyTrial) judge(law historyLaw, problem string) {
	if h.verdicts[law] != "" {
		return
	}

	if problem != "" {
		problem += "\nkeys: " + strings.Join(h.keys, " ")
	}
	if problem != "" && !h.hasQuit {
		problem += "\n" + h.screenText() + "\n" + h.session().Journal.Text()
	}
	h.verdicts[law] = problem
}

func (h *historyTrial) cursor() *timeline.Point { return h.session().Timeline.Cursor() }
func (h *historyTrial) state() *engine.World    { return h.cursor().State() }
func (h *historyTrial) isLesson() bool          { return slices.Contains(historyLessons, h.start) }

func (h *historyTrial) newName(prefix, suffix string) string {
	h.serial++
	return fmt.Sprint(prefix, h.serial, suffix)
}

func (h *historyTrial) begin() {
	preset, isScenario := presets.Find(h.start)
	switch {
	case h.isLesson():
		h.openLesson()
	case h.start == "written":
		_ = os.WriteFile("written.synod", []byte(writtenLecture), 0o600)
		h.open("written.synod", false)
	case isScenario:
		h.launch(Options{Open: preset.Script, Name: h.start})
	default:
		s, _ := session.OpenFreePlay(h.start, "", 0, presets.Protocols())
		h.launch(Options{Open: s.Script, Name: h.start, Layout: "network", Play: &tui.Simulation{Seed: 3}})
		h.press("space")
		h.intervene(h.nameRequest(0))
	}
}

func (h *historyTrial) openLesson() {
	scenes, at := tui.CourseScenes(h.start)
	h.launch(Options{Open: scenes[at].Script, Name: scenes[at].Name, Playlist: scenes, Scene: at})
}

func optionsToOpen(t *testing.T, file string) Options {
	s, err := session.ReadRecording(file)
	if err != nil {
		t.Fatal(err)
	}
	return Options{Open: s, Name: strings.TrimSuffix(file, ".synod")}
}

// open quits, and opens a file, perhaps as the only scene of a lecture.
func (h *historyTrial) open(file string, presents bool) {
	h.quit()
	h.keys = append(h.keys, "| open "+file+" |")
	h.source, h.file = file, file

	o := optionsToOpen(h.t, file)
	if presents {
		folder, _ := os.Getwd()
		o.Shown = playlist.NewShown(playlist.Source{Title: "Monday", Entries: []string{folder + "/" + file}})
		o.Playlist, o.Layout = []tui.Scene{{Name: o.Name, Script: o.Open}}, "presenter"
	}
	h.launch(o)
}

// launch starts the program. A lecture gets a follower.
func (h *historyTrial) launch(o Options) {
	time.Sleep(time.Second) // recordings are named after the time
	lecturer := &presenter{room: live.NewRoom()}
	if o.Shown != nil {
		lecturer.feed, _ = live.NewFeed(nil)
		o.Lecture = &tui.Lecture{Feed: lecturer.feed, Room: lecturer.room}
	}

	h.program, h.hasQuit = start(h.t, 100, 32, o), false
	if h.m.app.IsLessonInFront() {
		h.press("i")
	}
	h.lecture, h.follower = o.Shown, nil
	if o.Shown != nil {
		lecturer.program = h.program
		h.follower = lecturer.join("follower")
	}

	h.beginRun(o.At == tui.AtEnd)
	h.observe()
}

// beginRun resets the model for the run on the screen. What was shown before a run was resumed still counts.
func (h *historyTrial) beginRun(isResumed bool) {
	s := h.session()
	name := s.Script.File
	if _, isKnown := h.scenes[name]; !isKnown || !h.isLesson() {
		h.scenes[name] = newShownSoFar()
	}
	if !isResumed {
		h.shown = h.scenes[name]
	}

	h.current = s
	before := h.model
	h.model.begin(contentOf(s.History.Opened()), contentOf(s.History.Doc()), s.Script.BuiltIn)
	isUsersInput := func(e script.Entry) bool {
		return (e.Kind == script.Delay && e.Author == script.You) || isCancellation(e)
	}
	if saved := s.History.Opened().SavedPosition(); slices.ContainsFunc(saved.Pending, isUsersInput) {
		h.model.actedAt[pathOf(saved.At)] = stepFates{} // the next step may redo one, but repeats none
	}
	if h.m.app.CurrentRun().IsVariant() { // it repeats the user's steps with a rule off
		h.shown.addLine(s.History.LineEnd())
	}
	if !isResumed {
		return
	}

	if slices.ContainsFunc(s.Inputs.PendingAt(h.cursor()).Lines, isUsersInput) { // likewise if the log has it, and not its source
		h.model.actedAt[pathOf(h.cursor())] = stepFates{}
	}
	h.shown.addAll(h.model.fates)
	if before.trim == h.model.opened.trim { // the file still has it, even if it rests or is lifted
		h.model.trim, h.model.lifts = before.trim, before.lifts
	} else if s.Journal.Resumed != "" && !before.isLiftSaved() { // the log has it, and what has lifted it
		h.model.trim, h.model.lifts = before.trim, before.lifts[before.savedLifts:]
	} else if before.isTrimResting() { // the log still has it
		h.model.trim = before.trim
	}
}

// isCancellation reports whether an input takes back a request that still waits.
func isCancellation(e script.Entry) bool { return e.Kind == script.Queue && e.Hides == script.Undone }

func (h *historyTrial) quit() {
	if !h.hasQuit {
		h.program.quit()
		h.hasQuit = true
		h.checkHandOut()
	}
}

// key presses keys, and observes where each has led.
func (h *historyTrial) key(keys ...string) {
	for _, k := range keys {
		h.keys = append(h.keys, k)
		h.press(k)
		h.observe()
	}
}

// enter types a line at the prompt that a key opens, and reports whether the program has accepted it.
func (h *historyTrial) enter(key, text string) bool {
	h.keys = append(h.keys, fmt.Sprintf("%s[%s]", key, text))
	h.press(key)
	if !h.m.app.HasDialog() {
		return false
	}

	h.press("ctrl+u").typeText(text).press("enter")
	isRejected := h.m.app.HasDialog()
	if isRejected {
		h.press("esc")
	}
	return !isRejected
}

// observe tells the model of the steps that lead to the cursor, and checks what is given away.
func (h *historyTrial) observe() {
	if h.session() != h.current { // a lesson has gone on to its next scene
		h.beginRun(false)
	}

	m, path := &h.model, stepPath("")
	var before stepFates // if the user has acted at the previous point
	m.fates[path] = keptStep
	for _, p := range h.cursor().Line()[1:] {
		if before == nil || p.Parent.Choice.Verb != engine.Wait {
			before = m.actedAt[path]
		}
		delete(m.actedAt, path)
		path = path.then(p)

		isByUser := h.session().Inputs.InvolvesUser(p)
		if m.fates[path] == cutStep && isByUser && before == nil {
			h.judge(lawDrops, fmt.Sprintf("the cursor comes to the undone %s", path))
		}
		isRedone := m.spared[path] != nil && m.spared[path][path] != keptStep
		isRestored := m.opened.cut[path] && before[path] == keptStep && !m.taken[path]
		if isByUser && len(before) > 0 && (m.opened.steps[path] != "" || isRestored) && !isRedone {
			m.spared[path] = before
		}
		if m.fates[path] != keptStep {
			isAside := h.m.app.RunScreen.IsPresenting() && h.session().History.Doc().IsWhatIf(p)
			m.take(path, p.Choice.Verb == engine.Wait, isByUser && !isAside)
		}
	}
	h.checkSecrecy()
}

func (h *historyTrial) do(m historyMove) {
	switch m.verb {
	case "right", "left":
		h.key(slices.Repeat([]string{m.verb}, 1+m.arg)...)
	case "pgdown", "pgup":
		h.key(slices.Repeat([]string{m.verb}, 1+m.arg/3)...)
	case "start":
		h.key("g")
	case "end":
		h.goToEnd()
	case "branch":
		h.jump([]string{"[", "]"}[m.arg%2])
	case "home":
		h.goHome()
	case "play":
		h.play()
	case "editor":
		h.key("_", "esc")
	case "search":
		h.search(m.arg)
	case "answer":
		if h.session().Lesson.Question() != nil {
			h.key(fmt.Sprint(1 + m.arg))
		}
	case "pick":
		h.key(slices.Repeat([]string{"down"}, m.arg)...)
		at := pathOf(h.cursor())
		h.model.actedAt[at] = maps.Clone(h.model.fates)
		h.key("enter")
		delete(h.model.actedAt, at)
		if h.m.app.HasDialog() { // a request asks for its value
			h.key("esc")
		}
	case "fork": // just before the author's next fault
		h.key("pgdown")
		if h.nameRepetition(0) == "" {
			h.key("left")
		}
	default:
		h.change(m)
	}
}

func (h *historyTrial) change(m historyMove) {
	switch m.verb {
	case "crash":
		h.intervene(h.nameCrash(m.arg))
	case "drop", "delay", "release":
		h.intervene(h.nameMessage(m.verb, m.arg))
	case "repeat":
		h.intervene(h.nameRepetition(m.arg))
	case "request":
		h.intervene(h.nameRequest(m.arg))
	case "undo":
		h.undo()
	case "remove":
		h.removeBranch(m.arg)
	case "restore":
		h.restoreBranch(m.arg)
	case "note":
		h.writeNote(h.newName("Then note", "x."))
	case "ask":
		h.writeNote(h.newName("? Is note", "x so? | No | +Yes = ") + h.newName("Since key", "x."))
	case "unnote":
		h.writeNote("")
	case "trim":
		h.trim([]string{"s", "e"}[m.arg%2])
	case "export":
		h.checkExport()
	case "save", "copy":
		h.save(m.verb == "copy")
	case "reopen", "present":
		h.checkLog()
		if h.save(m.arg%2 == 1) != nil {
			h.open(h.file, m.verb == "present")
		}
	case "resume":
		h.resume(m.arg%2 == 1)
	case "try": // see tryFault
	default:
		h.t.Fatalf("unknown move %q", m.verb)
	}
}

// jump presses a key that leads to another ending. That repeats no step, even if it passes a pending delay.
func (h *historyTrial) jump(key string) {
	pending := h.model.actedAt
	h.model.actedAt = map[stepPath]stepFates{}
	h.key(key)
	h.model.actedAt = pending
}

// goToEnd presses the key that may play all of the script.
func (h *historyTrial) goToEnd() {
	if !h.isLesson() {
		h.shown.addUncut(h.model.fates)
	}
	h.key("G")
}

// goHome presses home, unless that would begin a lecture's scene again as a new run.
func (h *historyTrial) goHome() {
	if h.lecture == nil || h.m.app.CurrentRun().CanGoHome() {
		from := h.cursor()
		h.key("home")
		if len(h.session().Inputs.PendingAt(from).Delays) == 0 { // it has taken back a delay
			delete(h.model.actedAt, pathOf(from))
		}
	}
}

// play lets a cluster run for a moment, so that the next fault falls between two steps.
func (h *historyTrial) play() {
	if h.file != "" || !h.session().IsTimed() {
		return
	}

	h.keys = append(h.keys, "space(1.3s)space")
	h.pending = nil
	h.press("space").wait(1300 * time.Millisecond)
	if h.m.app.CurrentRun().Running {
		h.press("space")
	}
	h.observe()
}

// intervene types a fault or a request, and reports whether the program has accepted it.
func (h *historyTrial) intervene(command string) bool {
	from := h.cursor()
	if command == "" || !h.enter(":", command) {
		return false
	}

	h.model.actedAt[pathOf(from)] = maps.Clone(h.model.fates)
	if to := h.cursor(); to != from && h.session().Inputs.AuthorOf(to) != whatif.User { // the file takes that step by itself
		h.model.actedAt[pathOf(from)] = stepFates{}
	}
	h.observe()
	return true
}

func (h *historyTrial) nameCrash(n int) string {
	node := []engine.NodeID{"A1", "A2"}[n%2]
	if h.state().Protocol().Name == "quorum" {
		node = []engine.NodeID{"dev2", "dev3"}[n%2]
	}

	if !h.state().Up(node) {
		return "restart " + string(node)
	}
	return "crash " + string(node)
}

// nameMessage returns a command for one of the first two messages that it applies to, or "".
func (h *historyTrial) nameMessage(verb string, n int) string {
	var names []string
	for _, e := range h.state().Flight() {
		if delay.After(h.cursor()).Has(e.Choice(engine.DeliverMsg)) == (verb == "release") {
			names = append(names, fmt.Sprintf("%s %s>%s %s", verb, e.From, e.To, e.Kind))
		}
	}
	if names == nil {
		return ""
	}
	return names[n%min(2, len(names))]
}

// nameRepetition returns a command that the author of the file has given at the cursor, or "".
func (h *historyTrial) nameRepetition(n int) string {
	faults := h.model.opened.faults[pathOf(h.cursor())]
	if faults == nil {
		return ""
	}
	return faults[n%len(faults)]
}

func (h *historyTrial) nameRequest(n int) string {
	if h.state().Protocol().Name == "quorum" {
		return []string{"call c1 put lunch pear via dev1", "call c2 get lunch via dev1"}[n%2]
	}
	return []string{"call P1 propose pear", "call P2 propose fig"}[n%2]
}

// undo presses backspace, and reports whether that has undone anything. A delay takes the step after it along, and a
// request that still waits takes the user's later steps.
func (h *historyTrial) undo() bool {
	from, line := h.cursor(), slices.Clone(h.session().History.Line())
	last, later := h.session().LastIntervention(), h.session().Timeline.Next()
	wasDelay := last.IsDelay()
	cutsLater := !wasDelay && last.Point == nil && later != nil && !h.session().IsScripted(later)
	h.keys = append(h.keys, "backspace")
	h.press("backspace")
	if !strings.Contains(h.m.app.Status(), "Undone") {
		return false
	}

	if next := h.cursor().Step + 1; next < len(line) && (h.cursor() != from || cutsLater || (wasDelay && line[next].At.Timing.Delayed != "")) {
		h.model.undo(pathOf(line[next].At))
	}

	isOwnDelay := func(e script.Entry) bool { return e.Kind == script.Delay && e.Line == 0 }
	leadsToRedo := func(e script.Entry) bool {
		isRecordedScript := e.Kind == script.WhatIf && e.Line > 0
		return isRecordedScript || e.Kind == script.Delay || isCancellation(e)
	}
	pending := h.session().Inputs.PendingAt(h.cursor()).Lines
	delete(h.model.actedAt, pathOf(h.cursor()))
	if slices.ContainsFunc(pending, isOwnDelay) { // the next step follows that action
		h.model.actedAt[pathOf(h.cursor())] = maps.Clone(h.model.fates)
	} else if cutsLater || slices.ContainsFunc(pending, leadsToRedo) { // with the inputs that remain, an undone step may come again
		h.model.actedAt[pathOf(h.cursor())] = stepFates{}
	}
	h.observe()
	return true
}

// selectBranch opens the tree, and selects one of the branches that are accepted. It returns nil if there is none.
func (h *historyTrial) selectBranch(n int, accepts func(*timeline.Branch) bool) *timeline.Branch {
	h.key("T")
	all := h.session().Timeline.Branches()
	branches := slices.DeleteFunc(slices.Clone(all), func(b *timeline.Branch) bool { return !accepts(b) })
	if len(branches) == 0 {
		h.key("T")
		return nil
	}

	branch := branches[n%len(branches)]
	for _, key := range []string{"up", "down"} {
		for i := 0; i < len(all) && h.m.app.CurrentRun().View.Branch != branch; i++ {
			h.key(key)
		}
	}
	return branch
}

func (h *historyTrial) removeBranch(n int) {
	branch := h.selectBranch(n, func(b *timeline.Branch) bool { return h.session().Journal.ExplainWhyKept(b) == "" })
	if branch == nil {
		return
	}

	first := pathOf(branch.Points[0])
	if h.enter("X", "y") {
		h.model.remove(first)
	}
	h.key("T")
}

func (h *historyTrial) restoreBranch(n int) {
	branch := h.selectBranch(n, func(b *timeline.Branch) bool { return h.model.fates[pathOf(b.Tip())] == cutStep })
	if branch != nil {
		h.model.restore(pathOf(branch.Tip()))
		h.shown.addLine(branch.Tip())
		h.key("enter")
	}
}

// writeNote replaces the note and the question at the cursor.
func (h *historyTrial) writeNote(text string) {
	s := h.session()
	h.press(`"`, "esc") // the prompt begins with the text that it shows then
	oldNote, oldQuestion := s.Journal.Annotation(script.Narrate), s.Journal.Annotation(script.Ask)
	if !h.enter(`"`, text) {
		return
	}

	if s.Journal.Annotation(script.Ask) == oldQuestion { // only the file can change some questions
		oldQuestion = ""
	}
	for _, word := range listNotesIn(oldNote + oldQuestion) {
		h.model.deleted[word] = true
	}
	for _, word := range listNotesIn(text) {
		h.model.notes[word] = pathOf(h.cursor())
	}
	h.observe()
}

func (h *historyTrial) trim(key string) {
	edits := h.session().Journal.Edits()
	h.key("_", key)
	if h.session().Journal.Edits() > edits {
		begin, end := h.session().Journal.Trim()
		through := h.session().History.Line()[max(begin, end)].At
		h.model.trim, h.model.lifts, h.model.savedLifts = pathTrim{begin, end, pathOf(through)}, nil, 0
	}
	h.key("esc")
}

// tryFault injects a fault, takes up to two steps, and undoes it. It reports whether lawUndo applies. It does not if a
// step has led to a further action, or if the user has repeated a fault of this sitting, and may well mean to undo that.
func (h *historyTrial) tryFault(n int) bool {
	at, command := h.cursor(), h.nameCrash(n)
	if n%4 >= 2 {
		command = h.nameMessage("delay", n)
	}
	if n >= 12 {
		command = cmp.Or(h.nameRepetition(n), command)
	}

	before, taken := maps.Clone(h.model.fates), maps.Clone(h.model.taken)
	if !h.intervene(command) || strings.Contains(h.m.app.Status(), "eleased") {
		return false
	}
	for range n / 4 % 3 {
		from := h.cursor()
		h.key("right")
		if !from.LeadsTo(h.cursor()) {
			return false
		}
	}

	if path := pathOf(h.cursor()); h.cursor() != at {
		if first := path.upTo(at.Step + 1); before[first] == keptStep && (taken[first] || h.model.opened.steps[first] == "") {
			return false
		}
	}
	return h.undo() && h.cursor() == at
}
