package export_test

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/charmbracelet/x/ansi"

	"synod/ui/internal/feature/export"
	"synod/ui/internal/picture/canvas"
)

// fakeTerminal is a minimal terminal emulator. It fails the test on any sequence that a cast should
// not contain.
type fakeTerminal struct {
	t          *testing.T
	w, h, x, y int
	pen        string
	cells      []string // SGR code and character; empty for the right half of a wide character
}

func newFakeTerminal(t *testing.T, w, h int) *fakeTerminal {
	return &fakeTerminal{t: t, w: w, h: h, cells: make([]string, w*h)}
}

func (ft *fakeTerminal) write(s string) {
	for len(s) > 0 {
		if s[0] == 0x1b {
			s = ft.consumeEscape(s)
			continue
		}
		cluster, w := ansi.FirstGraphemeCluster(s, ansi.GraphemeWidth)
		s = s[len(cluster):]
		if w < 1 || ft.x+w > ft.w || cluster[0] < ' ' {
			ft.t.Fatalf("cannot write %q at %d,%d", cluster, ft.x, ft.y)
		}
		ft.setCell(ft.x, "")
		for i := range w {
			ft.setCell(ft.x+i, "")
		}
		ft.cells[ft.y*ft.w+ft.x] = ft.pen + cluster
		ft.x += w
	}
}

// setCell overwrites a cell, erasing a wide character whose right half it was.
func (ft *fakeTerminal) setCell(x int, to string) {
	at := ft.y*ft.w + x
	if x > 0 && ft.cells[at] == "" && ansi.StringWidth(ft.cells[at-1]) == 2 {
		ft.cells[at-1] = " "
	}
	ft.cells[at] = to
}

func (ft *fakeTerminal) consumeEscape(s string) string {
	end := strings.IndexAny(s[2:], "HJmlh") + 3
	body, kind := s[2:end-1], s[end-1]
	switch {
	case kind == 'm' && body == "":
		ft.pen = ""
	case kind == 'm':
		ft.pen += s[:end]
	case kind == 'H' && body == "":
		ft.x, ft.y = 0, 0
	case kind == 'H':
		if _, err := fmt.Sscanf(body, "%d;%d", &ft.y, &ft.x); err != nil {
			ft.t.Fatalf("%q: %v", s[:end], err)
		}
		ft.x, ft.y = ft.x-1, ft.y-1
	case s[:end] == "\x1b[2J":
		for i := range ft.cells {
			ft.cells[i] = " "
		}
	case body != "?25":
		ft.t.Fatalf("unexpected escape sequence %q", s[:end])
	}
	return s[end:]
}

// requireFrame fails the test unless the terminal shows f, with no cell in the terminal's own colours.
func (ft *fakeTerminal) requireFrame(f *export.Frame, theme *canvas.Theme) {
	ft.t.Helper()
	const greyOnBlack = "\x1b[38;5;254;48;5;234m"
	for i := range f.Cells {
		g, want := &f.Cells[i], ""
		if g.Width > 0 {
			want = greyOnBlack + theme.SGR(g.Style) + g.Text
		}
		if ft.cells[i] != want {
			ft.t.Fatalf("step %d: cell %d,%d = %q, want %q", f.Step, i%ft.w, i/ft.w, ft.cells[i], want)
		}
	}
}

// randomFilm returns a seeded animation of n frames with awkward text and styles.
func randomFilm(n, w, h int) *export.Film {
	theme := canvas.Dark()
	return &export.Film{Title: "Scribbles", W: w, H: h, Theme: theme, Count: n, Frames: func(yield func(*export.Frame) bool) {
		rng := rand.New(rand.NewPCG(1, 2))
		c := canvas.New(w, h, theme, false)
		texts := []string{"pear", " ", "世界", "e\u0301", "★", "│", "a\x1b[31mb", "\u202ex", "~"}
		styles := []canvas.Style{canvas.Plain, canvas.Plain, canvas.Danger, canvas.Good.Bold(), canvas.Select.Reverse(), canvas.Hue0.Underline()}
		var frames [3]export.Frame
		for i := range n {
			for range rng.IntN(12) {
				c.Text(rng.IntN(w), rng.IntN(h), texts[rng.IntN(len(texts))], styles[rng.IntN(len(styles))])
			}
			f := &frames[i%3]
			c.Capture(&f.Shot)
			f.Step, f.Hold, f.Chapter = i, time.Duration(i%3*1500)*time.Millisecond, ""
			if i%10 == 3 {
				f.Chapter = fmt.Sprintf("Chapter %d \"of\" <many> & more", i)
			}
			if !yield(f) {
				return
			}
		}
	}}
}

func decodeCast(t *testing.T, f *export.Film, version int) (header map[string]any, events [][3]any) {
	t.Helper()
	var out bytes.Buffer
	if err := f.Cast(&out, version); err != nil {
		t.Fatal(err)
	}
	lines := bufio.NewScanner(&out)
	lines.Buffer(nil, 1<<20)
	for first := true; lines.Scan(); first = false {
		var event [3]any
		var err error
		if first {
			err = json.Unmarshal(lines.Bytes(), &header)
		} else {
			err = json.Unmarshal(lines.Bytes(), &event)
			events = append(events, event)
		}
		if err != nil {
			t.Fatalf("%s: %v", lines.Text(), err)
		}
	}
	return header, events
}

// Playing a cast shows every frame exactly, at the right time.
func TestCastPlaysEveryFrame(t *testing.T) {
	for _, version := range []int{2, 3} {
		film := randomFilm(200, 24, 7)
		header, events := decodeCast(t, film, version)
		screen := newFakeTerminal(t, 24, 7)
		at, now := 0, 0.0
		var clock time.Duration
		for frame := range film.Frames {
			nextEvent := func(code string) string {
				e := events[at]
				at++
				if version == 3 {
					now += e[0].(float64)
				} else {
					now = e[0].(float64)
				}
				if e[1] != code || math.Abs(now-clock.Seconds()) > 1e-6 {
					t.Fatalf("version %d, frame %d: event %v, expected %s at %s", version, frame.Step, e[:2], code, clock)
				}
				return e[2].(string)
			}
			if frame.Chapter != "" {
				if title := nextEvent("m"); title != frame.Chapter {
					t.Errorf("marker = %q, want %q", title, frame.Chapter)
				}
			}
			screen.write(nextEvent("o"))
			screen.requireFrame(frame, film.Theme)
			clock += frame.Hold
		}
		if last := events[len(events)-1]; at != len(events)-1 || last[2] != "\x1b[8;1H\x1b[m\x1b[?25h" {
			t.Errorf("version %d: last event = %v, want one that shows the cursor below the picture", version, last)
		}
		if header["version"] != float64(version) || header["title"] != "Scribbles" {
			t.Errorf("header = %v, want version %d and the title", header, version)
		}
	}
}

func TestCastSendsOnlyChanges(t *testing.T) {
	film := randomFilm(100, 120, 40)
	_, events := decodeCast(t, film, 2)
	for _, e := range events[2:] {
		if n := len(e[2].(string)); n > 1200 {
			t.Errorf("a frame with at most 12 changed words takes %d bytes, want at most 1200", n)
		}
	}
}

func BenchmarkCast(b *testing.B) {
	film := randomFilm(500, 120, 40)
	for b.Loop() {
		var out bytes.Buffer
		if err := film.Cast(&out, 2); err != nil {
			b.Fatal(err)
		}
	}
	b.ReportMetric(500*float64(b.N)/b.Elapsed().Seconds(), "frames/s")
}

func TestPanicWhileDrawingReachesTheCaller(t *testing.T) {
	defer func() {
		if got := fmt.Sprint(recover()); !strings.Contains(got, "broken") {
			t.Errorf("got the panic %q, want that of the frames", got)
		}
	}()
	film := &export.Film{W: 20, H: 4, Theme: canvas.Dark(), Count: 1, Frames: func(func(*export.Frame) bool) { panic("broken") }}
	_ = film.Cast(&bytes.Buffer{}, 2)
}
