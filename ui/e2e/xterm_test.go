//go:build xterm

package e2e

import (
	"bufio"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"
)

// The size of the window in cells, and of a cell in pixels.
const (
	xtermColumns, xtermRows = 80, 24
	cellWidth, cellHeight   = 6, 13
)

// In a real xterm on white, with a tab stop at every fourth column, the key bar is readable, and every row is the one
// that a tmux of the same size has. It needs Xvfb and xterm, and .ci/release runs it.
func TestScreenIsReadableInXterm(t *testing.T) {
	const command = "synod open basic-paxos@5 --no-record"
	for _, c := range []struct {
		name, options, shell, wantFlag string
	}{
		{"plain", "", "sh -c", "--ascii=false"},
		{"tmux", "", "tmux -u -S socket -f tmux.conf new-session", "--ascii=false"},
		{"wide symbols", "-cjk_width", "sh -c", "--ascii"},
	} {
		t.Run(c.name, func(t *testing.T) {
			reference := openTerminal(t, xtermColumns, xtermRows).runCommand("clear; " + command + " " + c.wantFlag)
			want := splitRows(reference.waitForText("step 5 of", "menu").screenText())

			// On a busy machine, xterm may answer after synod has stopped waiting. A fault fails every attempt.
			const attempts = 4
			var err error
			for range attempts {
				x := startXterm(t, c.options, fmt.Sprintf("%s 'tabs 4; %s'", c.shell, command))
				err = x.waitUntilReadable(want, waitTimeout/attempts)
				x.stop()
				if err == nil {
					return
				}
			}
			t.Error(err)
		})
	}
}

func splitRows(screen string) (rows []string) {
	for row := range strings.Lines(screen) {
		rows = append(rows, strings.TrimRight(row, " \r\n"))
	}
	return rows
}

// xterm is a window at the top left of an X server of its own.
type xterm struct {
	t         *testing.T
	folder    string
	processes []*exec.Cmd
}

// startXterm runs a shell command in an xterm with black text on white.
func startXterm(t *testing.T, options, command string) *xterm {
	t.Helper()
	folder, err := os.MkdirTemp(filepath.Dir(program), "xterm")
	x := &xterm{t: t, folder: folder}
	x.must(err)
	t.Cleanup(x.stop)
	x.must(os.WriteFile(x.path("tmux.conf"), []byte("set -g status off\n"), 0o600))

	server := exec.Command("Xvfb", "-displayfd", "1", "-nolisten", "tcp", "-screen", "0", "640x480x24", "-fbdir", folder)
	out, err := server.StdoutPipe()
	x.must(err)
	x.start(server)
	display, err := bufio.NewReader(out).ReadString('\n')
	x.must(err)

	args := strings.Fields(fmt.Sprintf("-u8 -bg white -fg black -fn 6x13 -b 0 -bw 0 -geometry %dx%d+0+0 %s", xtermColumns, xtermRows, options))
	args = append(args, "-xrm", "*printerCommand: cat >printing && mv printing printed", "-xrm", "*printAttributes: 0", "-xrm", "*printerAutoClose: true")
	window := exec.Command("xterm", append(args, "-e", "sh", "-c", "ln -s $(tty) tty; exec "+command)...)
	window.Env = []string{
		"DISPLAY=:" + strings.TrimSpace(display), "HOME=" + folder, "LANG=C.UTF-8", "SHELL=/bin/sh",
		"PATH=" + filepath.Dir(program) + ":" + os.Getenv("PATH"),
	}
	x.start(window)
	return x
}

func (x *xterm) path(name string) string { return filepath.Join(x.folder, name) }

func (x *xterm) must(err error) {
	x.t.Helper()
	if err != nil {
		x.t.Fatal(err)
	}
}

func (x *xterm) start(cmd *exec.Cmd) {
	x.t.Helper()
	cmd.Dir = x.folder
	x.must(cmd.Start())
	x.processes = append(x.processes, cmd)
}

func (x *xterm) stop() {
	_ = exec.Command("tmux", "-S", x.path("socket"), "kill-server").Run() // there may be none
	for _, cmd := range slices.Backward(x.processes) {
		_ = cmd.Process.Signal(syscall.SIGTERM)
		_ = cmd.Wait()
	}
	x.processes = nil
}

// waitUntilReadable polls checkScreen, and returns its last error.
func (x *xterm) waitUntilReadable(want []string, timeout time.Duration) (err error) {
	for end := time.Now().Add(timeout); time.Now().Before(end); time.Sleep(200 * time.Millisecond) {
		err = x.checkScreen(want)
		if err == nil {
			return nil
		}
	}
	return err
}

// checkScreen returns an error unless the window has the wanted rows, and a readable key bar.
func (x *xterm) checkScreen(want []string) error {
	got, err := x.printScreen()
	if err != nil {
		return err
	}
	if !slices.Equal(got, want) {
		return fmt.Errorf("got\n%s\nwant\n%s", strings.Join(got, "\n"), strings.Join(want, "\n"))
	}

	frame, err := os.ReadFile(x.path("Xvfb_screen0"))
	if err != nil {
		return err
	}
	const keyBar, minContrast = xtermRows - 1, 4.5
	lowest := math.Inf(1)
	for column, r := range []rune(want[keyBar]) {
		if r != ' ' {
			lowest = min(lowest, cellContrast(frame, column, keyBar))
		}
	}
	if lowest < minContrast {
		return fmt.Errorf("lowest contrast in the key bar = %.2f, want at least %.1f", lowest, minContrast)
	}
	x.t.Logf("lowest contrast in the key bar = %.2f", lowest)
	return nil
}

// printScreen asks xterm to print its cells, and returns the rows of the latest printout that is complete.
func (x *xterm) printScreen() ([]string, error) {
	tty, err := os.OpenFile(x.path("tty"), os.O_WRONLY|syscall.O_NOCTTY, 0)
	if err != nil {
		return nil, err
	}
	const mediaCopy = "\x1b[i"
	_, writeErr := tty.WriteString(mediaCopy)
	printed, readErr := os.ReadFile(x.path("printed"))
	return splitRows(string(printed)), errors.Join(writeErr, tty.Close(), readErr)
}

// cellContrast returns the WCAG contrast ratio of the lightest and the darkest pixel of a cell. frame is in the format of
// xwd, with four bytes to a pixel.
func cellContrast(frame []byte, column, row int) float64 {
	field := func(i int) int { return int(binary.BigEndian.Uint32(frame[4*i:])) }
	headerSize, isBigEndian, bytesPerLine, colours := field(0), field(7) == 1, field(12), field(19)
	const bytesPerColour = 12
	pixels := frame[headerSize+colours*bytesPerColour:]

	var order binary.ByteOrder = binary.LittleEndian
	if isBigEndian {
		order = binary.BigEndian
	}

	darkest, lightest := 1.0, 0.0
	for y := row * cellHeight; y < (row+1)*cellHeight; y++ {
		for x := column * cellWidth; x < (column+1)*cellWidth; x++ {
			l := luminance(order.Uint32(pixels[y*bytesPerLine+4*x:]))
			darkest, lightest = min(darkest, l), max(lightest, l)
		}
	}
	return (lightest + 0.05) / (darkest + 0.05)
}

// luminance returns the relative luminance of an sRGB colour, given as 0xRRGGBB.
func luminance(rgb uint32) float64 {
	linear := func(shift int) float64 {
		v := float64(rgb>>shift&0xff) / 255
		if v <= 0.04045 {
			return v / 12.92
		}
		return math.Pow((v+0.055)/1.055, 2.4)
	}
	return 0.2126*linear(16) + 0.7152*linear(8) + 0.0722*linear(0)
}
