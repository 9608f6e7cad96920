//go:build unix

package cli

import (
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/creack/pty"

	"synod/internal/testenv"
)

// synodProcess returns a command that runs this test binary as synod, in a temporary directory.
func synodProcess(t testing.TB, args ...string) *exec.Cmd {
	t.Helper()
	me, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	cmd := exec.Command(me)
	cmd.Args = append([]string{"synod"}, args...)
	cmd.Dir = t.TempDir()
	cmd.Env = append(os.Environ(), "XDG_DATA_HOME="+cmd.Dir, "XDG_CONFIG_HOME="+cmd.Dir, "TERM=xterm")
	return cmd
}

// resetSignalsInChildren makes child processes start with the default action for SIGINT and
// SIGHUP, even if this process inherited them as ignored, as under nohup. It relies on exec
// resetting the signals that have a handler.
func resetSignalsInChildren(t *testing.T) {
	for _, s := range []os.Signal{syscall.SIGINT, syscall.SIGHUP} {
		if signal.Ignored(s) {
			signal.Notify(make(chan os.Signal, 1), s)
			t.Cleanup(func() { signal.Ignore(s) })
		}
	}
}

// waitForFiles waits until pattern matches, and returns the matches.
func waitForFiles(t *testing.T, pattern string) []string {
	t.Helper()
	for range 12000 {
		if found, _ := filepath.Glob(pattern); len(found) > 0 {
			return found
		}
		time.Sleep(5 * time.Millisecond)
	}
	t.Fatalf("timed out waiting for %s", pattern)
	return nil
}

// An export that a signal ends leaves no partial file. After SIGKILL, the next export cleans up.
func TestSignalLeavesNoPartialFile(t *testing.T) {
	testenv.NeedLong(t, "it starts a long export")
	resetSignalsInChildren(t)
	cmd := synodProcess(t)
	dir := cmd.Dir
	long := "synod: 1\nprotocol: paxos\nmenu: {crashes: any}\n---\n" + strings.Repeat("crash A1\nrestart A1\n", 2000)
	if err := os.WriteFile(filepath.Join(dir, "long.synod"), []byte(long), 0o600); err != nil {
		t.Fatal(err)
	}
	export := func(args ...string) *exec.Cmd {
		cmd := synodProcess(t, append([]string{"export", "long.synod", "-o", "run.html"}, args...)...)
		cmd.Dir = dir
		return cmd
	}
	for _, s := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, syscall.SIGKILL} {
		cmd := export()
		if err := cmd.Start(); err != nil {
			t.Fatal(err)
		}
		waitForFiles(t, filepath.Join(dir, ".run.html.*.part"))
		_ = cmd.Process.Signal(s)
		_ = cmd.Wait()
		if s == syscall.SIGKILL {
			break
		}
		if all, _ := os.ReadDir(dir); cmd.ProcessState.ExitCode() != 128+int(s) || len(all) != 1 {
			t.Errorf("%s: got %s and files %v, want status %d and only the script", s, cmd.ProcessState, all, 128+int(s))
		}
	}
	if out, err := export("-f", "md", "--steps", "1").CombinedOutput(); err != nil {
		t.Errorf("%v: %s", err, out)
	}
	if all, _ := os.ReadDir(dir); len(all) != 2 {
		t.Errorf("files = %v, want only the script and the export", all)
	}
}

// drainTerminal discards a program's output until hangUp is called, which closes the terminal. It
// polls, because a blocked read would keep the terminal open.
func drainTerminal(t *testing.T, screen *os.File) (hangUp func()) {
	t.Helper()
	fd := int(screen.Fd())
	if err := syscall.SetNonblock(fd, true); err != nil {
		t.Fatal(err)
	}
	stop, done := make(chan bool), make(chan bool)
	go func() {
		defer close(done)
		for b := make([]byte, 1<<16); ; {
			select {
			case <-stop:
				_ = screen.Close()
				return
			default:
				if n, _ := syscall.Read(fd, b); n <= 0 {
					time.Sleep(time.Millisecond)
				}
			}
		}
	}()
	return sync.OnceFunc(func() { close(stop); <-done })
}

// On the screen and in plain mode, a signal or a hangup ends the program with the status that a
// shell expects, and the recording is complete.
func TestSignalExitsWithCompleteRecording(t *testing.T) {
	resetSignalsInChildren(t)
	for _, plain := range []bool{false, true} {
		for _, s := range testenv.Sample(t, []syscall.Signal{syscall.SIGINT, syscall.SIGTERM, syscall.SIGHUP, 0}, 4) {
			args, key := []string{"open", "basic-paxos"}, "\x1b[C"
			if plain {
				args, key = append(args, "--plain"), "\r"
			}
			cmd := synodProcess(t, args...)
			screen, err := pty.StartWithSize(cmd, &pty.Winsize{Rows: 40, Cols: 120})
			if err != nil {
				t.Fatal(err)
			}
			hangUp := drainTerminal(t, screen)
			_, _ = screen.WriteString(key + key + key)
			file := waitForFiles(t, filepath.Join(cmd.Dir, "synod", "recordings", "*.synod"))[0]
			for range 12000 {
				if text, _ := os.ReadFile(file); strings.Count(string(text), "  #") == 3 {
					break
				}
				time.Sleep(5 * time.Millisecond)
			}
			want := 128 + int(s)
			if s == 0 {
				want = 129
				hangUp()
			} else {
				_ = cmd.Process.Signal(s)
			}
			_ = cmd.Wait()
			hangUp()
			text, err := os.ReadFile(file)
			if got := cmd.ProcessState.ExitCode(); got != want || strings.Count(string(text), "  #") != 3 {
				t.Errorf("plain %v, signal %d: %s, expected %d; the recording, %v:\n%s", plain, s, cmd.ProcessState, want, err, text)
			}
		}
	}
}
