// Package apptest tests the whole program as a user drives it: keys in, screen text out. The tests share the
// driver in this file. The first word of a file's name is its topic.
package apptest

import (
	"cmp"
	"io"
	"os"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"
	"unicode"

	tea "charm.land/bubbletea/v2"
	"github.com/adrg/xdg"
	"github.com/charmbracelet/colorprofile"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/probe"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/userdata"
	"synod/ui/internal/text/textwidth"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/prompt"
	"synod/ui/tui"
)

type Options = tui.Options

// Model is a tui.Model together with its shell.
type Model struct {
	*tui.Model
	app probe.Shell
}

func New(o Options) (*Model, error) { return newModel(o, presets.Protocols()) }

func newModel(o Options, protocols script.Registry) (*Model, error) {
	m, err := probe.NewModel(o, protocols)
	if m.(*tui.Model) == nil {
		return nil, err
	}
	return &Model{m.(*tui.Model), probe.ShellOf(m)}, err
}

// program is a Model under test. Most methods return it, so that a scenario reads as a chain.
type program struct {
	t       *testing.T
	m       *Model
	pending []tea.Cmd // the commands that wait has not run yet
}

// start starts the program in a window of w×h cells. It is as with --no-hold,
// so that a test's waits are simulated time.
func start(t *testing.T, w, h int, o Options) *program {
	t.Helper()
	o.NoHold = true
	return startWithHolds(t, w, h, o)
}

func startWithHolds(t *testing.T, w, h int, o Options) *program {
	t.Helper()
	m, err := New(o)
	if err != nil {
		t.Fatal(err)
	}
	return (&program{t, m, []tea.Cmd{m.Init()}}).resize(w, h)
}

// send delivers a message and keeps the resulting command for wait. The program does long work in slices of real time,
// so it depends on the machine's load whether one is enough. Like a user, send waits until the progress message is gone.
func (p *program) send(msg tea.Msg) {
	earlier := p.pending
	p.pending = nil
	p.update(msg)
	for len(p.pending) > 0 && strings.HasSuffix(p.m.app.Status(), " {close} stops.") {
		p.runNextCommand()
	}
	p.pending = append(earlier, p.pending...)
}

func (p *program) update(msg tea.Msg) {
	if _, cmd := p.m.Update(msg); cmd != nil {
		p.pending = append(p.pending, cmd)
	}
}

// runNextCommand runs the first pending command, and delivers its message.
func (p *program) runNextCommand() {
	cmd := p.pending[0]
	p.pending = p.pending[1:]
	if cmd == nil {
		return
	}

	msg := cmd()
	if batch, ok := msg.(tea.BatchMsg); ok {
		p.pending = append(p.pending, batch...)
	} else {
		p.update(msg)
	}
}

// wait runs the pending commands, such as ticks, for a while. The test must be on a fake clock.
func (p *program) wait(d time.Duration) *program {
	end := time.Now().Add(d)
	for len(p.pending) > 0 && time.Now().Before(end) {
		p.runNextCommand()
	}
	time.Sleep(time.Until(end))
	return p
}

// waitFor lets time pass until the screen has the text, for at most a minute.
func (p *program) waitFor(text string) *program {
	p.t.Helper()
	for n := 0; n < 120 && !strings.Contains(p.screenText(), text); n++ {
		p.wait(time.Second / 2)
	}
	return p.expect(text)
}

// openSample opens testdata/lesson.synod, a short Paxos run with a question, without recording.
func openSample(t *testing.T, w, h int) *program {
	return openFile(t, w, h, "testdata/lesson.synod", Options{})
}

// openFile opens a script without recording.
func openFile(t *testing.T, w, h int, file string, o Options) *program {
	t.Helper()
	src, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if o.Open, err = script.Parse(file, src); err != nil {
		t.Fatal(err)
	}
	o.Name, o.NoRecord = file, true
	return start(t, w, h, o)
}

// openPreset opens a built-in scenario without recording.
func openPreset(t *testing.T, w, h int, name string) *program {
	t.Helper()
	return openPresetWith(t, w, h, name, Options{})
}

func openPresetWith(t *testing.T, w, h int, name string, o Options) *program {
	t.Helper()
	preset, ok := presets.Find(name)
	if !ok {
		t.Fatalf("no preset %s", name)
	}
	o.Open, o.Name, o.NoRecord = preset.Script, name, true
	return start(t, w, h, o)
}

// openLesson opens a lesson of the course. Programs of one test share a temporary data folder.
func openLesson(t *testing.T, w, h int, id string, o Options) *program {
	t.Helper()
	if os.Getenv(dataOwnerVariable) != t.Name() {
		useTempDataFolder(t)
	}
	scenes, at := tui.CourseScenes(id)
	if at < 0 {
		t.Fatalf("no lesson %s", id)
	}
	o.Open, o.Name, o.Playlist, o.Scene = scenes[at].Script, scenes[at].Name, scenes, at
	return start(t, w, h, o)
}

// openLessonInPanes is openLesson on the run screen.
func openLessonInPanes(t *testing.T, w, h int, id string, o Options) *program {
	t.Helper()
	p := openLesson(t, w, h, id, o)
	if p.m.app.IsLessonInFront() {
		p.press("i")
	}
	return p
}

// dataOwnerVariable holds the name of the test that the current data folder was made for.
const dataOwnerVariable = "SYNOD_TEST_DATA_OWNER"

// useTempDataFolder sends recordings and progress to an empty folder for the rest of the test.
func useTempDataFolder(t testing.TB) {
	t.Helper()
	t.Cleanup(xdg.Reload) // runs after Setenv is undone
	t.Setenv("XDG_DATA_HOME", t.TempDir())
	t.Setenv(dataOwnerVariable, t.Name())
	xdg.Reload()
}

func savedProgress(t *testing.T) userdata.Progress {
	t.Helper()
	p, err := userdata.ReadProgress()
	if err != nil {
		t.Fatal(err)
	}
	return p
}

var keyCodes = map[string]rune{
	"enter": tea.KeyEnter, "up": tea.KeyUp, "down": tea.KeyDown, "left": tea.KeyLeft, "right": tea.KeyRight,
	"home": tea.KeyHome, "end": tea.KeyEnd, "esc": tea.KeyEscape, "tab": tea.KeyTab, "backspace": tea.KeyBackspace,
	"pgup": tea.KeyPgUp, "pgdown": tea.KeyPgDown,
}

// keyMsg returns the message for a key, named as in a key table.
func keyMsg(name string) tea.KeyPressMsg {
	switch {
	case strings.HasPrefix(name, "shift+"):
		return tea.KeyPressMsg{Code: keyCodes[name[6:]], Mod: tea.ModShift}
	case keyCodes[name] != 0:
		return tea.KeyPressMsg{Code: keyCodes[name]}
	case name == "space":
		return tea.KeyPressMsg{Code: ' ', Text: " "}
	case strings.HasPrefix(name, "alt+"):
		return tea.KeyPressMsg{Code: keyMsg(name[4:]).Code, Mod: tea.ModAlt}
	case strings.HasPrefix(name, "ctrl+"):
		return tea.KeyPressMsg{Code: rune(name[5]), Mod: tea.ModCtrl}
	}
	return tea.KeyPressMsg{Code: []rune(name)[0], Text: name}
}

// press sends each key once.
func (p *program) press(keys ...string) *program {
	for _, k := range keys {
		p.send(keyMsg(k))
	}
	return p
}

// The forward key does not always take a step. A test that presses it for another purpose uses these names.
const nextPage, showAnswer = "right", "right"

// repeat presses a key n times.
func (p *program) repeat(n int, key string) *program {
	return p.press(slices.Repeat([]string{key}, max(n, 0))...)
}

// pressUntil presses a key until the screen has the text, at most 60 times.
func (p *program) pressUntil(key, text string) *program {
	p.t.Helper()
	for n := 0; n < 60 && !strings.Contains(p.screenText(), text); n++ {
		p.press(key)
	}
	return p.expect(text)
}

// turnPages presses the forward key for as long as the screen invites the user to read on.
func (p *program) turnPages() *program {
	for strings.Contains(p.screenText(), " read on (") {
		p.press(nextPage)
	}
	return p
}

// pressAndWait presses a key and delivers the result of the search that it starts.
func (p *program) pressAndWait(key string) *program {
	earlier := p.pending
	p.pending = nil
	p.press(key).deliverResult(tea.Batch(p.pending...))
	p.pending = earlier
	return p
}

// deliverResult runs a command and passes its message to the program. Of a batch it runs only the
// first command: the search, and not its progress timer.
func (p *program) deliverResult(cmd tea.Cmd) {
	if cmd == nil {
		return
	}
	switch msg := cmd().(type) {
	case tea.BatchMsg:
		p.deliverResult(msg[0])
	case nil:
	default:
		p.m.Update(msg)
	}
}

// playUntilPaused starts playing and delivers ticks, on a fake clock, until the run pauses.
func (p *program) playUntilPaused() *program {
	synctest.Test(p.t, func(*testing.T) {
		for _, cmd := p.m.Update(keyMsg("space")); cmd != nil; {
			_, cmd = p.m.Update(cmd())
		}
	})
	return p
}

func (p *program) typeText(text string) *program {
	for _, r := range text {
		p.send(tea.KeyPressMsg{Code: r, Text: string(r)})
	}
	return p
}

// submit types text and presses enter.
func (p *program) submit(text string) *program { return p.typeText(text).press("enter") }

// runCommands submits each line at the command prompt.
func (p *program) runCommands(lines ...string) *program {
	for _, line := range lines {
		p.press(":").submit(line)
	}
	return p
}

// paste pastes text and lets the prompt work through all its lines.
func (p *program) paste(text string) *program {
	for _, cmd := p.m.Update(tea.PasteMsg{Content: text}); cmd != nil; {
		msg, more := cmd().(prompt.ContinueMsg)
		if !more {
			break
		}
		_, cmd = p.m.Update(msg)
	}
	return p
}

// stepTo presses the forward key until the run is at a step. pressForwardAsAnnounced accounts for the
// presses that take none.
func (p *program) stepTo(step int) *program {
	p.t.Helper()
	for n := 0; p.step() < step; n++ {
		if n > 10*step {
			p.t.Fatalf("got step %d after %d presses, want %d:\n%s", p.step(), n, step, p.screenText())
		}
		p.press("right")
	}
	return p
}

// compareWith puts a branch, a preset or a change beside the run.
func (p *program) compareWith(words string) *program {
	return p.press("B", "ctrl+u").submit(words)
}

// answerKey returns the key of the open question's right answer on the run screen.
func (p *program) answerKey() string {
	p.t.Helper()
	q := p.session().Lesson.Question()
	if q == nil {
		p.t.Fatalf("no open question on the screen:\n%s", p.screenText())
	}
	return rightAnswerKey(q)
}

func (p *program) resize(w, h int) *program {
	p.send(tea.WindowSizeMsg{Width: w, Height: h})
	return p
}

func (p *program) width() int {
	w, _ := p.m.app.Size()
	return w
}

func (p *program) height() int {
	_, h := p.m.app.Size()
	return h
}

// locate returns the cell at which a text first appears on the screen.
func (p *program) locate(text string) (x, y int) {
	p.t.Helper()
	for y, line := range strings.Split(p.screenText(), "\n") {
		if before, _, found := strings.Cut(line, text); found {
			return textwidth.Cells(before), y
		}
	}
	p.t.Fatalf("no %q on the screen:\n%s", text, p.screenText())
	return 0, 0
}

// locateNode returns the first cell of a node's card, or else the first that belongs to the node.
func (p *program) locateNode(id engine.NodeID) (x, y int) {
	p.t.Helper()
	c := p.m.Canvas()
	for _, target := range []canvas.Target{network.Target{Host: engine.HostID(id)}, pane.NodeTarget(id)} {
		for y := range p.height() {
			for x := range p.width() {
				if c.TargetAt(x, y) == target {
					return x, y
				}
			}
		}
	}
	p.t.Fatalf("no node %s on the screen:\n%s", id, c.String())
	return 0, 0
}

// click presses the left button at the start of a text.
func (p *program) click(text string) *program {
	p.t.Helper()
	x, y := p.locate(text)
	p.send(tea.MouseClickMsg{X: x, Y: y, Button: tea.MouseLeft})
	return p
}

func (p *program) clickNode(id engine.NodeID) *program {
	p.t.Helper()
	x, y := p.locateNode(id)
	return p.drag(x, y, x, y)
}

func (p *program) rightClick(x, y int) *program {
	p.m.View()
	p.send(tea.MouseClickMsg{X: x, Y: y, Button: tea.MouseRight})
	return p
}

// drag presses at one cell, moves cell by cell to another, and releases.
func (p *program) drag(x0, y0, x1, y1 int) *program {
	p.m.View()
	p.send(tea.MouseClickMsg{X: x0, Y: y0, Button: tea.MouseLeft})
	for x, y := x0, y0; x != x1 || y != y1; {
		x, y = x+cmp.Compare(x1, x), y+cmp.Compare(y1, y)
		p.m.Update(tea.MouseMotionMsg{X: x, Y: y, Button: tea.MouseLeft})
	}
	p.m.Update(tea.MouseReleaseMsg{X: x1, Y: y1, Button: tea.MouseLeft})
	return p
}

// quit does what Run does on exit, and returns the runs that could not be saved.
func (p *program) quit() []*tui.Unkept {
	p.m.app.CloseScreens()
	return p.m.app.Unsaved().([]*tui.Unkept)
}

// session returns the run on the screen, for what the text does not show; nil in the list.
func (p *program) session() *session.Session {
	if r := p.m.app.CurrentRun(); r != nil {
		return r.Session
	}
	return nil
}

// keys returns the key table in force.
func (p *program) keys() keymap.Table {
	p.m.View()
	return p.m.app.Keys()
}

func (p *program) screenText() string { return p.m.Canvas().String() }

// expect stops the test unless the screen has every text.
func (p *program) expect(texts ...string) *program {
	p.t.Helper()
	screen := p.screenText()
	for _, text := range texts {
		if !strings.Contains(screen, text) {
			p.t.Fatalf("want %q on the screen, got:\n%s", text, screen)
		}
	}
	return p
}

// expectNot stops the test if the screen has any of the texts.
func (p *program) expectNot(texts ...string) *program {
	p.t.Helper()
	screen := p.screenText()
	for _, text := range texts {
		if strings.Contains(screen, text) {
			p.t.Fatalf("want no %q on the screen, got:\n%s", text, screen)
		}
	}
	return p
}

// removeWrapping removes the spaces, line breaks and borders that wrapping may add to a text.
var removeWrapping = strings.NewReplacer(" ", "", "\n", "", "│", "", "┃", "", "▌", "").Replace

// expectWrapped is expect for a text that may be wrapped over several rows.
func (p *program) expectWrapped(text string) *program {
	p.t.Helper()
	if screen := p.screenText(); !strings.Contains(removeWrapping(screen), removeWrapping(text)) {
		p.t.Fatalf("want %q on the screen, got:\n%s", text, screen)
	}
	return p
}

// expectValidFrame checks that the frame fits the window and has no control characters.
func (p *program) expectValidFrame() {
	p.t.Helper()
	lines := strings.Split(strings.TrimSuffix(p.screenText(), "\n"), "\n")
	if len(lines) > p.height() {
		p.t.Fatalf("frame has %d rows, want at most %d", len(lines), p.height())
	}
	for _, line := range lines {
		if textwidth.Cells(line) > p.width() || strings.ContainsFunc(line, unicode.IsControl) {
			p.t.Fatalf("got row %q, want at most %d printable cells", line, p.width())
		}
	}

	keyRows := strings.Join(lines[max(0, len(lines)-2):], "\n")
	for _, meanings := range [][2]string{{" x crash ", " x restart "}, {" # delay ", " # release"}} {
		if strings.Contains(keyRows, meanings[0]) && strings.Contains(keyRows, meanings[1]) {
			p.t.Fatalf("a key has two meanings:\n%s", keyRows)
		}
	}
}

// expectLegalChoices checks that a choice is shown as blocked exactly if it is illegal.
func expectLegalChoices(t *testing.T, s *session.Session) {
	t.Helper()
	for _, r := range s.ListNextSteps() {
		if err := s.Timeline.Cursor().World.Legal(r.Choice); !r.NeedsArguments && (err == nil) != (r.Blocked == "") {
			t.Fatalf("%s is offered with Blocked = %q, but Legal = %v", r.Choice.Line(), r.Blocked, err)
		}
	}
}

// expectRecordingReplays closes the recording and checks that it replays to the same tree and state.
func expectRecordingReplays(t *testing.T, s *session.Session) {
	t.Helper()
	s.History.LogCursor()
	s.Journal.Close()
	if s.Journal.WriteErr != nil {
		t.Fatal(s.Journal.WriteErr)
	}
	text := []byte(s.Journal.Text())
	recording, err := script.Parse("recording", text)
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	replay, err := transcript.Play(recording, presets.Protocols())
	if err = cmp.Or(err, replay.Err); err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	if got, want := countPoints(replay.Doc.Start()), countPoints(s.Timeline.Start()); got != want {
		t.Errorf("replay has %d points, want %d", got, want)
	}
	if got, want := replay.Doc.SavedPosition().At.World.Fingerprint(), s.Timeline.Cursor().World.Fingerprint(); got != want {
		t.Errorf("replay ends in state %x, want %x", got, want)
	}
	if strings.Contains(string(text), "# scheduler:") {
		t.Errorf("the recording needs a comment for its delays:\n%s", text)
	}
}

func countPoints(root *timeline.Point) int {
	n := 1
	for _, child := range root.Children() {
		n += countPoints(child)
	}
	return n
}

// terminalProgram is a program inside a real tea.Program, on a fake clock.
type terminalProgram struct {
	*program
	input io.Writer
}

// inTerminal runs the program that open returns, with its output sent to out, calls test, and quits.
func inTerminal(t *testing.T, out io.Writer, open func(t *testing.T) *program, test func(p *terminalProgram)) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		p := open(t)
		in, keys := io.Pipe()
		running := tea.NewProgram(p.m, tea.WithInput(in), tea.WithOutput(out), tea.WithWindowSize(p.width(), p.height()),
			tea.WithColorProfile(colorprofile.ANSI256), tea.WithEnvironment([]string{"TERM=xterm-256color"}), tea.WithoutSignalHandler())
		go func() { _, _ = running.Run() }()
		synctest.Wait()
		defer func() {
			_, _ = keys.Write([]byte("q"))
			running.Wait()
			keys.Close()
			time.Sleep(time.Second)
		}()
		test(&terminalProgram{p, keys})
	})
}

// sendBytes writes to the terminal's input and waits until the program is idle.
func (p *terminalProgram) sendBytes(input string) {
	_, _ = p.input.Write([]byte(input))
	synctest.Wait()
}

// advanceClock lets fake time pass and waits until the program is idle.
func (p *terminalProgram) advanceClock(d time.Duration) {
	time.Sleep(d)
	synctest.Wait()
}

// byteCounter is a writer that only counts.
type byteCounter int

func (c *byteCounter) Write(b []byte) (int, error) {
	*c += byteCounter(len(b))
	return len(b), nil
}
