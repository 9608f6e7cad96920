package export

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"image/color"
	"io"
	"strings"
	"time"

	"synod/ui/internal/picture/canvas"
)

// The asciicast event codes.
const (
	castOutput = "o"
	castMarker = "m"
)

// Cast writes the animation as an asciinema recording in format version 2 or 3. Each chapter
// becomes a marker.
func (f *Film) Cast(out io.Writer, version int) error {
	c := &castWriter{out: bufio.NewWriterSize(out, 1<<16), relative: version == 3}
	c.json = json.NewEncoder(&c.text)
	c.json.SetEscapeHTML(false)
	c.writeHeader(f, version)
	p := newANSIPainter(f.Theme)
	var before *canvas.Shot
	for frame := range f.prefetchFrames() {
		for _, title := range frame.chapterTitles() {
			c.writeEvent(castMarker, f.maybeASCII(title))
		}
		c.writeEvent(castOutput, p.paint(before, &frame.Shot))
		c.now += frame.Hold
		before = &frame.Shot
	}

	// A final event makes players hold the last frame too. It leaves the shell's prompt below the picture.
	c.writeEvent(castOutput, fmt.Sprintf("\x1b[%d;1H", f.H+1)+resetSequence)
	return c.out.Flush()
}

// castWriter writes the lines of an asciicast file.
type castWriter struct {
	out       *bufio.Writer
	relative  bool // event times are relative to the previous event (version 3)
	now, last time.Duration
	text      bytes.Buffer
	json      *json.Encoder
}

// castTheme is the terminal theme in an asciicast header.
type castTheme struct {
	Fg      string `json:"fg"`
	Bg      string `json:"bg"`
	Palette string `json:"palette"`
}

func (c *castWriter) writeHeader(f *Film, version int) {
	_, background := baseColours(f.Theme)
	theme := castTheme{hexColour(f.Theme.Foreground(canvas.Plain)), background, xtermPalette}
	// Players and converters shorten long pauses unless the recording sets its own limit. Viewers
	// need these pauses to read.
	idle := int(f.Rest/time.Second) + 1
	if c.relative {
		type term struct {
			Cols  int       `json:"cols"`
			Rows  int       `json:"rows"`
			Theme castTheme `json:"theme"`
		}
		c.writeJSONLine(struct {
			Version int    `json:"version"`
			Term    term   `json:"term"`
			Title   string `json:"title"`
			Idle    int    `json:"idle_time_limit"`
		}{version, term{f.W, f.H, theme}, f.maybeASCII(f.Title), idle})
		return
	}
	c.writeJSONLine(struct {
		Version int       `json:"version"`
		Width   int       `json:"width"`
		Height  int       `json:"height"`
		Title   string    `json:"title"`
		Theme   castTheme `json:"theme"`
		Idle    int       `json:"idle_time_limit"`
	}{version, f.W, f.H, f.maybeASCII(f.Title), theme, idle})
}

// xtermPalette is xterm's 16 default colours.
const xtermPalette = "#000000:#cd0000:#00cd00:#cdcd00:#0000ee:#cd00cd:#00cdcd:#e5e5e5:#7f7f7f:#ff0000:#00ff00:#ffff00:#5c5cff:#ff00ff:#00ffff:#ffffff"

func hexColour(c color.RGBA) string { return fmt.Sprintf("#%02x%02x%02x", c.R, c.G, c.B) }

func (c *castWriter) writeJSONLine(v any) {
	c.text.Reset()
	_ = c.json.Encode(v) // encoding strings and numbers into memory cannot fail
	c.out.Write(c.text.Bytes())
}

func (c *castWriter) writeEvent(code, data string) {
	at := c.now
	if c.relative {
		at -= c.last
	}
	c.last = c.now
	c.text.Reset()
	_ = c.json.Encode(data)
	fmt.Fprintf(c.out, "[%d.%03d, %q, %s]\n", at/time.Second, at%time.Second/time.Millisecond, code, bytes.TrimRight(c.text.Bytes(), "\n"))
}

const (
	initSequence  = "\x1b[?25l\x1b[m\x1b[H\x1b[2J" // hide the cursor and clear the screen
	resetSequence = "\x1b[m\x1b[?25h"
)

// ansiPainter computes the terminal output that turns one screen into the next.
type ansiPainter struct {
	theme *canvas.Theme
	base  string // selects the theme's own text and background colours
	codes map[canvas.Style]string
	out   strings.Builder
	pen   string
	x, y  int // cursor position
}

func newANSIPainter(t *canvas.Theme) *ansiPainter {
	p := &ansiPainter{theme: t, codes: map[canvas.Style]string{}}

	// A player in a terminal ignores the header's theme, and colours are readable only on the background they were made for.
	hasColours := t.Foreground(canvas.Danger) != t.Foreground(canvas.Plain)
	if hasColours {
		p.base, _ = baseColours(t)
	}
	return p
}

// baseColours returns the sequence that selects a cast's text and background colours, and that background. They are
// the theme's, in the 256 colours that every player has.
func baseColours(t *canvas.Theme) (code, background string) {
	if t.IsLight() {
		return "\x1b[38;5;234;48;5;231m", "#ffffff"
	}
	return "\x1b[38;5;254;48;5;234m", "#1c1c1c"
}

// maxRewrite is the largest gap of unchanged cells that is cheaper to rewrite than to skip with a
// cursor movement.
const maxRewrite = 6

// paint returns the output that changes the screen from before to now. If before is nil, it starts
// by clearing the screen.
func (p *ansiPainter) paint(before, now *canvas.Shot) string {
	p.out.Reset()
	if before == nil {
		p.out.WriteString(initSequence)
		p.pen = ""
		before = &canvas.Shot{Cells: make([]canvas.Glyph, len(now.Cells))} // so blank cells are painted too
	}
	p.y = -1
	for y := range now.H {
		row := now.Row(y)
		p.paintRow(y, before.Cells[y*now.W:(y+1)*now.W], row)
	}
	return p.out.String()
}

func (p *ansiPainter) paintRow(y int, before, after []canvas.Glyph) {
	for x := 0; x < len(after); {
		if before[x] == after[x] {
			x++
			continue
		}
		for after[x].Width == 0 { // start at the left half of a wide character
			x--
		}
		p.moveTo(x, y, after)
		for x < len(after) && before[x] != after[x] {
			x += p.writeGlyph(&after[x])
		}
	}
}

// moveTo moves the cursor to (x, y), by rewriting the cells in between if there are few.
func (p *ansiPainter) moveTo(x, y int, row []canvas.Glyph) {
	if p.y != y || x < p.x || x-p.x > maxRewrite {
		fmt.Fprintf(&p.out, "\x1b[%d;%dH", y+1, x+1)
		p.x, p.y = x, y
		return
	}
	for p.x < x {
		p.writeGlyph(&row[p.x])
	}
}

// writeGlyph writes one character and returns its width in cells.
func (p *ansiPainter) writeGlyph(g *canvas.Glyph) int {
	code, ok := p.codes[g.Style]
	if !ok {
		code = p.base + p.theme.SGR(g.Style)
		p.codes[g.Style] = code
	}
	if code != p.pen {
		if p.pen != "" {
			p.out.WriteString("\x1b[m")
		}
		p.out.WriteString(code)
		p.pen = code
	}
	p.out.WriteString(g.Text)
	p.x += max(1, int(g.Width))
	return max(1, int(g.Width))
}
