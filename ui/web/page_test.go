package web

import (
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
	"github.com/adrg/xdg"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/picture/canvas"
	"synod/ui/tui"
)

// keySequence pairs the browser's key names with the messages of a terminal.
var keySequence = []struct {
	key string
	msg tea.KeyPressMsg
}{
	{"ArrowRight", special(tea.KeyRight)}, {"ArrowRight", special(tea.KeyRight)}, {"Tab", special(tea.KeyTab)}, {"ArrowDown", special(tea.KeyDown)},
	{"s", typed('s')}, {"x", typed('x')}, {"Tab", special(tea.KeyTab)}, {"Enter", special(tea.KeyEnter)}, {"ArrowLeft", special(tea.KeyLeft)},
	{"v", typed('v')}, {":", typed(':')}, {"w", typed('w')}, {" ", typed(' ')}, {"Backspace", special(tea.KeyBackspace)},
	{"Escape", special(tea.KeyEscape)}, {"G", typed('G')}, {"PageUp", special(tea.KeyPgUp)}, {"L", typed('L')},
}

func special(code rune) tea.KeyPressMsg { return tea.KeyPressMsg{Code: code} }

func typed(r rune) tea.KeyPressMsg { return tea.KeyPressMsg{Code: r, Text: string(r)} }

// fakePage reassembles a screen from frames, as the page's script does.
type fakePage struct{ rows [][]cell }

func (p *fakePage) draw(f Frame) {
	for line := range strings.SplitSeq(f.Rows, rowSeparator) {
		parts := strings.Split(line, runSeparator)
		y, err := strconv.Atoi(parts[0])
		if err != nil {
			continue
		}
		p.rows[y] = p.rows[y][:0]
		for _, part := range parts[1:] {
			fields := strings.Split(part, fieldSeparator)
			style, _ := strconv.Atoi(fields[0])
			if width, _ := strconv.Atoi(fields[1]); width > 0 {
				p.rows[y] = append(p.rows[y], cell{fields[2], canvas.Style(style)})
				p.rows[y] = append(p.rows[y], make([]cell, width-1)...)
				continue
			}
			for _, r := range fields[2] {
				p.rows[y] = append(p.rows[y], cell{string(r), canvas.Style(style)})
			}
		}
	}
}

// firstDifference describes the first cell in which the page differs from c, or returns "". It
// ignores the colour of blanks.
func (p *fakePage) firstDifference(c *canvas.Canvas) string {
	w, h := c.Size()
	for y := range h {
		if len(p.rows[y]) != w {
			return fmt.Sprintf("row %d has %d cells, want %d", y, len(p.rows[y]), w)
		}
		for x := range w {
			text, style := c.Cell(x, y)
			got := p.rows[y][x]
			if got.text != text || (got.style != style && text != "" && (text != " " || showsOnBlank(got.style) || showsOnBlank(style))) {
				return fmt.Sprintf("cell %d,%d = %q in style %d, want %q in style %d", x, y, got.text, got.style, text, style)
			}
		}
	}
	return ""
}

// The same keys produce the same cells in a terminal and in a page, in every scenario.
func TestPageMatchesTerminal(t *testing.T) {
	const w, h = 110, 32
	var names []string
	for _, l := range presets.CourseCards() {
		names = append(names, l.ID)
	}
	names = testenv.Sample(t, append(names, presets.Names()...), 32)
	screen := fakePage{make([][]cell, h)}
	page, err := NewPage(tui.Options{NoRecord: true, Shell: &tui.Shell{}}, screen.draw)
	if err != nil {
		t.Fatal(err)
	}
	page.Send(tea.WindowSizeMsg{Width: w, Height: h})
	terminal, err := tui.New(tui.Options{NoRecord: true})
	if err != nil {
		t.Fatal(err)
	}
	terminal.Update(tea.WindowSizeMsg{Width: w, Height: h})
	for i, name := range names {
		if !page.Visit(name) || terminal.Visit(name) != nil {
			t.Fatalf("%s cannot be opened", name)
		}
		terminal.Canvas()
		for n := range 7 { // each scenario continues the key sequence where the previous one stopped
			k := keySequence[(7*i+n)%len(keySequence)]
			if k.key == "w" {
				continue // the search replies asynchronously, so the two screens could differ
			}
			terminal.Update(k.msg)
			msg, ours := Key(k.key, "", false, false, false, false)
			if !ours {
				t.Fatalf("Key(%q) was left to the browser", k.key)
			}
			page.Send(msg)
			if strings.Contains(terminal.Canvas().String(), "q quit") {
				continue // esc has returned to the list, whose key bar on a page has no key for leaving
			}
			if differs := screen.firstDifference(terminal.Canvas()); differs != "" {
				t.Fatalf("%s after %s: %s\n%s", name, k.key, differs, terminal.Canvas())
			}
		}
	}
}

func TestKeyLeavesShortcutsToBrowser(t *testing.T) {
	for _, k := range []struct {
		key, code        string
		ctrl, alt, shift bool
		want             string // empty if the key is left to the browser
	}{
		{"c", "KeyC", true, false, false, ""}, {"w", "KeyW", true, false, false, ""}, {"p", "KeyP", true, false, false, "ctrl+p"},
		{"G", "KeyG", false, false, true, "G"}, {"ArrowLeft", "ArrowLeft", false, false, true, "shift+left"}, {"Tab", "Tab", false, false, true, "shift+tab"},
		{"∫", "KeyB", false, true, false, "alt+b"}, {"b", "KeyB", false, true, false, "alt+b"}, {"Shift", "ShiftLeft", false, false, true, ""},
		{"Backspace", "Backspace", true, false, false, "ctrl+backspace"}, {"é", "Digit2", false, false, false, "é"}, {" ", "Space", false, false, false, "space"},
		{"F5", "F5", false, false, false, ""}, {"?", "Slash", false, false, true, "?"}, {"@", "KeyL", false, true, false, "@"},
	} {
		got, ours := Key(k.key, k.code, k.ctrl, k.alt, k.shift, false)
		if ours != (k.want != "") || (ours && got.String() != k.want) {
			t.Errorf("Key(%+v) = %q, %t; want %q", k, got, ours, k.want)
		}
	}
}

func TestOpenedFileReportsADamagedComment(t *testing.T) {
	screen := fakePage{make([][]cell, 32)}
	page, err := NewPage(tui.Options{NoRecord: true, Shell: &tui.Shell{}}, screen.draw)
	if err != nil {
		t.Fatal(err)
	}
	page.Send(tea.WindowSizeMsg{Width: 110, Height: 32})

	const file = "synod: 1\nprotocol: paxos\nencoding: 6\n---\ncall P1 propose pear\nback 1\n# undo: the run goes on, I hope\n"
	if !page.Open("old.synod", []byte(file)) {
		t.Fatal("the file cannot be opened")
	}

	var text strings.Builder
	for _, c := range slices.Concat(screen.rows...) {
		text.WriteString(c.text)
	}
	if want := "old.synod:7"; !strings.Contains(text.String(), want) {
		t.Errorf("got %q, want a warning about %s", text.String(), want)
	}
}

// A tab that stays open across an upgrade is reloaded with the trace of the earlier release.
func TestResumeReadsTracesOfEarlierReleases(t *testing.T) {
	t.Cleanup(xdg.Reload)
	t.Setenv("XDG_DATA_HOME", t.TempDir())
	xdg.Reload()

	const folder = "../../presets/testdata/recordings/2027-01-05/"
	type state struct{ Lesson, Address, Point string }
	for trace, want := range map[string]state{
		"lesson L3": {Lesson: "L3"},
		"a2 first-steps " + folder + "20270105-115535.292-first-steps.synod": {Address: "first-steps", Point: "a2"},
		"a5 kafka " + folder + "kafka-crash-note-killed-automatic-log.synod": {Point: "a5"},
	} {
		page, err := NewPage(tui.Options{Shell: &tui.Shell{}}, func(Frame) {})
		if err != nil {
			t.Fatal(err)
		}
		page.Send(tea.WindowSizeMsg{Width: 110, Height: 32})

		var got state
		if !page.Resume(trace) || json.Unmarshal([]byte(page.Trace()), &got) != nil || got != want {
			t.Errorf("%s: resumed at %+v, want %+v", trace, got, want)
		}
	}
}

func TestOpenedFileThatIsNoWholeRunSaysSo(t *testing.T) {
	const cutOff = "# the last line of a complete recording is a comment that marks its end\nsynod: 1\nprotocol: paxos\nencoding: 9\n---\ncall P1 propose pear\n"
	for file, want := range map[string]string{cutOff: "is incomplete", "<!doctype html>\n<title>A run</title>\n": "not a run file"} {
		screen := fakePage{make([][]cell, 32)}
		page, err := NewPage(tui.Options{NoRecord: true, Shell: &tui.Shell{}}, screen.draw)
		if err != nil {
			t.Fatal(err)
		}
		page.Send(tea.WindowSizeMsg{Width: 110, Height: 32})
		page.Open("run", []byte(file))

		var text strings.Builder
		for _, c := range slices.Concat(screen.rows...) {
			text.WriteString(c.text)
		}
		if !strings.Contains(text.String(), want) {
			t.Errorf("got %q, want %q", text.String(), want)
		}
	}
}
