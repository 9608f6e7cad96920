package e2e

import (
	"bytes"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/creack/pty"

	"synod/presets"
	"synod/ui/internal/session"
)

// ptySession is the program on a pseudo-terminal whose raw output is read.
type ptySession struct {
	b      *testing.B
	cmd    *exec.Cmd
	tty    *os.File
	output chan []byte // the program's output; closed when it exits
}

// startOnPTY starts the program on a new pseudo-terminal of w by h cells.
func startOnPTY(b *testing.B, w, h int, args ...string) *ptySession {
	b.Helper()
	cmd := exec.Command(program, args...)
	home := b.TempDir()
	cmd.Env = append(os.Environ(), "TERM=xterm-256color", "HOME="+home, "XDG_DATA_HOME="+home, "XDG_CONFIG_HOME="+home)
	tty, err := pty.StartWithSize(cmd, &pty.Winsize{Rows: uint16(h), Cols: uint16(w)})
	if err != nil {
		b.Fatal(err)
	}
	l := &ptySession{b, cmd, tty, make(chan []byte, 64)}
	go l.readOutput()
	return l
}

func (s *ptySession) readOutput() {
	defer close(s.output)
	for {
		buf := make([]byte, 64<<10)
		n, err := s.tty.Read(buf)
		if err != nil {
			return
		}
		s.output <- buf[:n]
	}
}

// readUntil reads output until it contains text, and returns all of it.
func (s *ptySession) readUntil(text string) []byte {
	s.b.Helper()
	var all []byte
	for late := time.After(waitTimeout); ; {
		select {
		case more, open := <-s.output:
			all = append(all, more...)
			if bytes.Contains(all, []byte(text)) {
				return all
			}
			if !open {
				s.b.Fatalf("it ended without %q", text)
			}
		case <-late:
			s.b.Fatalf("no %q in %q", text, all)
		}
	}
}

// idleTime is how long the program must be silent to count as idle. It exceeds the animation of any
// message.
const idleTime = 1200 * time.Millisecond

// drainUntilIdle reads until the program is idle and returns the number of bytes.
func (s *ptySession) drainUntilIdle() (n int) {
	for {
		select {
		case more := <-s.output:
			n += len(more)
		case <-time.After(idleTime):
			return n
		}
	}
}

func (s *ptySession) typeText(keys string) {
	s.b.Helper()
	if _, err := io.WriteString(s.tty, keys); err != nil {
		s.b.Fatal(err)
	}
}

func (s *ptySession) interruptAndWait() {
	s.typeText("\x03")
	for range s.output { // drain, so that the program does not block while exiting
	}
	_ = s.cmd.Wait()
	_ = s.tty.Close()
}

// lastTextOfFrame ends the key bar, which is drawn last.
const lastTextOfFrame = "menu"

// recordOutage returns the file of a store that has run for so long, with a crash in the middle.
func recordOutage(b *testing.B, length time.Duration) string {
	b.Helper()
	s, err := session.OpenFreePlay("quorum", "", 1, presets.Protocols())
	if err != nil {
		b.Fatal(err)
	}
	s.Journal.Start("test", "quorum", nil)
	for passed := time.Duration(0); passed < length; passed += time.Minute {
		s.Elapse(time.Minute)
		if passed == length/2 {
			s.ToggleCrash("dev1")
		}
	}

	path := filepath.Join(b.TempDir(), "outage.synod")
	if err := os.WriteFile(path, []byte(s.Journal.CompleteText()), 0o600); err != nil {
		b.Fatal(err)
	}
	return path
}

// BenchmarkFirstFrame measures the time from process start to the last line of the first frame,
// over 20 starts.
func BenchmarkFirstFrame(b *testing.B) {
	const starts = 20
	for _, c := range []struct {
		name string
		args []string
	}{
		{"list", nil},
		{"run", []string{"open", "chosen-but-unknown"}},
		{"replay of 90 minutes", []string{"replay", recordOutage(b, 90*time.Minute)}},
	} {
		b.Run(c.name, func(b *testing.B) {
			var took []time.Duration
			for b.Loop() {
				took = took[:0]
				for range starts {
					began := time.Now()
					l := startOnPTY(b, 120, 40, c.args...)
					l.readUntil(lastTextOfFrame)
					took = append(took, time.Since(began))
					l.interruptAndWait()
				}
			}
			slices.Sort(took)
			b.ReportMetric(float64(took[starts/2].Microseconds())/1000, "ms-median")
			b.ReportMetric(float64(took[starts-1].Microseconds())/1000, "ms-worst")
			b.ReportMetric(0, "ns/op")
		})
	}
}

// BenchmarkBytesOfAStep measures the bytes that one step sends to a 120×40 terminal, over the first
// ten steps of a run, with and without animation.
func BenchmarkBytesOfAStep(b *testing.B) {
	for name, args := range map[string][]string{
		"at once":    {"open", "chosen-but-unknown", "--no-motion"},
		"travelling": {"open", "chosen-but-unknown"},
	} {
		b.Run(name, func(b *testing.B) {
			worst, sum := 0, 0
			const steps = 10
			for b.Loop() {
				worst, sum = 0, 0
				l := startOnPTY(b, 120, 40, args...)
				l.readUntil(lastTextOfFrame)
				l.drainUntilIdle()
				for range steps {
					l.typeText("l")
					n := l.drainUntilIdle()
					worst, sum = max(worst, n), sum+n
				}
				l.interruptAndWait()
			}
			b.ReportMetric(float64(worst), "bytes-worst")
			b.ReportMetric(float64(sum)/steps, "bytes-mean")
			b.ReportMetric(0, "ns/op")
		})
	}
}
