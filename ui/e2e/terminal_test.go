// Package e2e drives the built program in a real terminal and browser. It runs only with
// SYNOD_E2E=1, and needs a Unix system with tmux and Chromium.
package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"syscall"
	"testing"
	"time"

	"synod/internal/testenv/userdirs"
)

// waitTimeout bounds every wait. Only failing tests reach it.
const waitTimeout = time.Minute

var program string

func TestMain(m *testing.M) {
	if os.Getenv("SYNOD_E2E") == "" {
		fmt.Println("SYNOD_E2E is not set: skipping the end-to-end tests")
		os.Exit(0)
	}
	dir, err := os.MkdirTemp("", "synod-e2e")
	if err != nil {
		panic(err)
	}
	program = filepath.Join(dir, "synod")
	build := exec.Command("go", "build", "-o", program, "../..")
	build.Env = append(os.Environ(), "CGO_ENABLED=0") // as in a release; with cgo, each thread would reserve 64 MB
	if out, err := build.CombinedOutput(); err != nil {
		fmt.Printf("%s\n", out)
		os.Exit(1)
	}
	code := userdirs.Isolate(m).Run()
	if sharedChromium != nil {
		sharedChromium.stop()
	}
	os.RemoveAll(dir)
	os.Exit(code)
}

// terminal is a shell in a private tmux server.
type terminal struct {
	t      *testing.T
	socket string
	home   string
}

func openTerminal(t *testing.T, w, h int) *terminal {
	t.Helper()
	// Not t.TempDir: its removal fails if a program still saves its run after the hang-up.
	home, err := os.MkdirTemp(filepath.Dir(program), "home")
	if err != nil {
		t.Fatal(err)
	}
	x := &terminal{t, filepath.Join(home, "tmux"), home}
	x.runTmux("new-session", "-d", "-s", "e2e", "-c", home, "-x", fmt.Sprint(w), "-y", fmt.Sprint(h),
		"env", "HOME="+home, "XDG_DATA_HOME="+home, "TERM=tmux-256color", "PS1=ready> ", "HISTFILE=", "PATH="+filepath.Dir(program)+":"+os.Getenv("PATH"),
		"bash", "--norc", "--noprofile", "-i")
	t.Cleanup(func() { _ = exec.Command("tmux", "-S", x.socket, "kill-server").Run() })
	x.waitForText("ready>")
	return x
}

func (term *terminal) runTmux(args ...string) string {
	term.t.Helper()
	out, err := exec.Command("tmux", append([]string{"-S", term.socket, "-f", os.DevNull}, args...)...).CombinedOutput()
	if err != nil {
		term.t.Fatalf("tmux %v: %v: %s", args, err, out)
	}
	return string(out)
}

func (term *terminal) screenText() string { return term.runTmux("capture-pane", "-p", "-t", "e2e") }

// press sends keys by their tmux names.
func (term *terminal) press(keys ...string) *terminal {
	term.t.Helper()
	for _, k := range keys {
		term.runTmux("send-keys", "-t", "e2e", k)
	}
	return term
}

// typeText sends text literally.
func (term *terminal) typeText(text string) *terminal {
	term.t.Helper()
	term.runTmux("send-keys", "-t", "e2e", "-l", text)
	return term
}

// runCommand types a command line and presses Enter.
func (term *terminal) runCommand(line string) *terminal { return term.typeText(line).press("Enter") }

// waitUntil polls until the screen satisfies good. On timeout it fails with the message what.
func (term *terminal) waitUntil(what string, good func(screen string) bool) *terminal {
	term.t.Helper()
	var last string
	for end := time.Now().Add(waitTimeout); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		last = term.screenText()
		if good(last) {
			return term
		}
	}
	term.t.Fatalf("%s; the screen is:\n%s", what, last)
	return term
}

func (term *terminal) waitForText(texts ...string) *terminal {
	term.t.Helper()
	for _, text := range texts {
		term.waitUntil(fmt.Sprintf("no %q", text), func(s string) bool { return strings.Contains(s, text) })
	}
	return term
}

func (term *terminal) waitUntilGone(text string) *terminal {
	term.t.Helper()
	return term.waitUntil(fmt.Sprintf("%q is still shown", text), func(s string) bool { return !strings.Contains(s, text) })
}

// requireRestored checks that the terminal is back in the shell's state: main screen, visible
// cursor, no mouse reporting, echo on, and tabs not expanded.
func (term *terminal) requireRestored() *terminal {
	term.t.Helper()
	const want = "0 1 0 0"
	term.waitUntil("the terminal is not restored", func(string) bool {
		return strings.TrimSpace(term.runTmux("display-message", "-p", "-t", "e2e", "#{alternate_on} #{cursor_flag} #{mouse_any_flag} #{mouse_sgr_flag}")) == want
	})
	return term.runCommand("stty -a | grep -cw -e -echo -e tab3; echo echoed").waitForText("\n0\n", "echoed")
}

func TestRunCanBeDrivenAndSavedByKeyboard(t *testing.T) {
	x := openTerminal(t, 120, 40).runCommand("synod").waitForText("> Play").press("i").waitForText("Duelling proposers", "? menu")
	x.press("/").typeText("duelling").waitUntilGone("first-steps").press("Enter", "Enter").waitForText("step 0 of")
	for i := 1; i <= 6; i++ {
		x.press("Enter").waitForText(fmt.Sprintf("step %d of", i))
	}
	x.press("x", "2").waitForText("✗ down", "step 7", "what-if")
	for i := 6; i >= 2; i-- {
		x.press("Left").waitForText(fmt.Sprintf("step %d of", i))
	}
	x.press("Down", "Enter").waitForText("step 3")
	x.press("r", "C-u").typeText("mine.synod").press("Enter").waitForText("synod replay mine.synod")
	x.press("q").waitForText("synod duelling-proposers").press("Tab", "G").waitForText("Your files", "> mine ").press("q").waitForText("ready>").requireRestored()
	x.runCommand("clear; synod run mine.synod > out; echo status $?").waitForText("status 0")
	out, err := os.ReadFile(filepath.Join(x.home, "out"))
	if err != nil || !strings.Contains(string(out), "crashes") {
		t.Errorf("the run does not show the crash: %v\n%s", err, out)
	}
}

func TestResizeAdaptsLayout(t *testing.T) {
	fills := func(w, h int) func(string) bool { // the timeline is the sixth row from the bottom, and spans the screen
		return func(screen string) bool {
			rows := strings.Split(screen, "\n")
			return len(rows) >= h && strings.Contains(rows[h-6], "step 0 of") && len([]rune(rows[h-6])) >= w-1
		}
	}
	x := openTerminal(t, 120, 40).runCommand("synod open stale-read").waitUntil("the screen is not 120×40", fills(120, 40))
	x.runTmux("resize-window", "-t", "e2e", "-x", "80", "-y", "24")
	x.waitUntil("the screen is not 80×24", fills(80, 24))
	x.runTmux("resize-window", "-t", "e2e", "-x", "50", "-y", "10")
	x.waitForText("too small", "50×10", "48×14")
	x.runTmux("resize-window", "-t", "e2e", "-x", "200", "-y", "60")
	x.waitUntil("the screen is not 200×60", fills(200, 60)).press("Enter").waitForText("step 1 of")
	x.runTmux("resize-window", "-t", "e2e", "-x", "40", "-y", "10")
	x.waitForText("too small").press("q").waitForText("ready>").requireRestored()
}

func TestListDefinesATermOnlyOnATerminal(t *testing.T) {
	x := openTerminal(t, 80, 24).runCommand("synod list what is a ballot").waitForText("A numbered attempt", "synod open first-steps")
	x.runCommand("synod list what is a ballot | sed -n '1s/^/first: /p'").waitForText("first: synod open first-steps")
}

func TestSuspendAndResume(t *testing.T) {
	x := openTerminal(t, 100, 30).runCommand("synod open stale-read").waitForText("step 0 of").press("Enter").waitForText("step 1 of")
	x.press("C-z").waitForText("Stopped").requireRestored()
	x.runCommand("clear; fg").waitForText("step 1 of").signalChild(syscall.SIGTSTP)
	x.waitForText("Stopped").requireRestored()
	x.runCommand("fg").waitForText("step 1 of").press("Enter").waitForText("step 2 of").press("q").waitForText("ready>").requireRestored()
}

func TestKillEndsSuspendedJob(t *testing.T) {
	x := openTerminal(t, 100, 30).runCommand("set -b; synod open stale-read").waitForText("step 0 of")
	x.press("C-z").waitForText("Stopped")
	x.runCommand("kill %1").waitForText("Exit 143").requireRestored()
}

func TestSignalsRestoreTheTerminal(t *testing.T) {
	for _, c := range []struct {
		signal syscall.Signal
		status string
	}{{syscall.SIGTERM, "status 143"}, {syscall.SIGHUP, "status 129"}, {syscall.SIGINT, "status 130"}} {
		t.Run(c.signal.String(), func(t *testing.T) {
			x := openTerminal(t, 100, 30).runCommand("clear; synod open stale-read; echo status $?").waitForText("step 0 of")
			x.signalChild(c.signal)
			x.waitForText(c.status).requireRestored()
		})
	}
}

// childPID returns the process ID of the synod that the terminal's shell started.
func (term *terminal) childPID() int {
	term.t.Helper()
	shell := strings.TrimSpace(term.runTmux("display-message", "-p", "-t", "e2e", "#{pane_pid}"))
	out, err := exec.Command("pgrep", "-P", shell, "synod").Output()
	if err != nil {
		term.t.Fatalf("pgrep: %v", err)
	}
	pid, err := strconv.Atoi(strings.TrimSpace(string(out)))
	if err != nil {
		term.t.Fatal(err)
	}
	return pid
}

func (term *terminal) signalChild(signal syscall.Signal) {
	term.t.Helper()
	p, err := os.FindProcess(term.childPID())
	if err == nil {
		err = p.Signal(signal)
	}
	if err != nil {
		term.t.Fatal(err)
	}
}

func TestKilledRunCanBeResumed(t *testing.T) {
	x := openTerminal(t, 100, 30).runCommand("clear; synod open stale-read").waitForText("step 0 of").press("Enter", "Enter", "Enter").waitForText("step 3 of")
	end := x.waitForMatch(`step 3 of (\d+)`)
	x.press("P", "P").waitForText("Log layout")
	x.signalChild(syscall.SIGKILL)
	x.waitForText("Killed").runCommand("reset; stty sane; clear; synod open --last").waitForText("step 3 of "+end, " Log ")
	x.press("Enter").waitForText("step 4 of " + end).press("Left")
	x.press("Left").waitForText("step 2 of").press("q").waitForText("ready>").requireRestored()
}

func TestCtrlCExitsWith130(t *testing.T) {
	x := openTerminal(t, 100, 30).runCommand("clear; synod open stale-read; echo status $?").waitForText("step 0 of")
	x.press("C-c").waitForText("status 130").requireRestored()
}

func TestASCIIModeDrawsOnlyASCII(t *testing.T) {
	x := openTerminal(t, 120, 40).runCommand("clear; synod open stale-read --ascii").waitForText("left/right step", "step 0 of")
	x.press("Enter", "Enter", "v").waitForText("Sequence")
	for _, r := range x.screenText() {
		if r > '~' {
			t.Fatalf("%q on an ASCII screen:\n%s", r, x.screenText())
		}
	}
}

func TestNoColorKeepsOnlyBold(t *testing.T) {
	x := openTerminal(t, 120, 40).runCommand("clear; NO_COLOR=yes synod open stale-read").waitForText("step 0 of").press("Enter").waitForText("step 1 of")
	cells := x.runTmux("capture-pane", "-e", "-p", "-t", "e2e")
	if found := regexp.MustCompile(`\x1b\[([0-9]+;)*[34][0-8](;[0-9]+)*m`).FindString(cells); found != "" {
		t.Errorf("found the colour %q despite NO_COLOR", found)
	}
	if !strings.Contains(cells, "\x1b[1m") {
		t.Error("nothing is bold")
	}
}

// The Linux console has 16 colours, and its fonts lack most symbols.
func TestLinuxConsoleUses16ColoursAndASCII(t *testing.T) {
	x := openTerminal(t, 120, 40).runCommand("clear; env -u TMUX -u COLORTERM TERM=linux synod open stale-read").waitForText("step 0 of").press("Enter").waitForText("step 1 of", "left/right step")
	cells := x.runTmux("capture-pane", "-e", "-p", "-t", "e2e")
	if found := regexp.MustCompile(`\x1b\[([0-9]+;)*[34]8;[0-9;]*m`).FindString(cells); found != "" {
		t.Errorf("a colour that the console does not have: %q", found)
	}
	if !regexp.MustCompile(`\x1b\[([0-9]+;)*9[1-6]m`).MatchString(cells) {
		t.Error("nothing has a colour")
	}
	for _, r := range x.screenText() {
		if r > '~' {
			t.Fatalf("%q on the console:\n%s", r, x.screenText())
		}
	}
	x.press("q").waitForText("ready>").runCommand("clear; TERM= synod open stale-read").waitForText("Enter goes on with the script")
	x.runCommand("quit").waitForText("ready>").requireRestored()
}

// On a terminal, a search shows its progress, and ctrl+c stops it with a partial result. In a pipe
// it prints only the result.
func TestSearchShowsProgressOnlyOnTerminal(t *testing.T) {
	x := openTerminal(t, 100, 30)
	x.runCommand("synod check literal-paxos --full --crashes 2; echo status $?").waitForText("[", "of depth", "states/s")
	x.press("C-c").waitForText("stopped by an interrupt", "no counterexample of up to", "status 130").waitUntilGone("% of depth")
	x.runCommand("clear; synod check first-steps 2>err | cat; wc -c err").waitForText("No: it holds", "0 err")
}
