package canvas

import (
	"bytes"
	"strings"

	"github.com/charmbracelet/x/ansi"

	"synod/ui/internal/text/fallback"
	"synod/ui/internal/text/textwidth"
)

// Rect is a rectangle of cells.
type Rect struct{ X, Y, W, H int }

// Inset returns r shrunk by n cells on each side.
func (r Rect) Inset(n int) Rect {
	return Rect{r.X + n, r.Y + n, max(0, r.W-2*n), max(0, r.H-2*n)}
}

// Contains reports whether the cell at x, y is in r.
func (r Rect) Contains(x, y int) bool {
	return x >= r.X && y >= r.Y && x < r.X+r.W && y < r.Y+r.H
}

type cell struct {
	text   string
	style  Style
	width  uint8 // 0: the right half of a wide character
	target uint16
}

// Target identifies what a click on a cell refers to. The caller defines the types; nil means
// nothing.
type Target any

// grid is the screen buffer that all canvases of one screen share.
type grid struct {
	w, h    int
	cells   []cell
	targets []Target
	ascii   bool
	spells  bool // signs of comparison are spelled in ASCII, even if ascii is not set
	theme   *Theme
	codes   map[Style]string
	out     strings.Builder
}

// Canvas is a rectangular view of a screen. Drawing uses coordinates relative to its top left
// corner and is clipped to it.
type Canvas struct {
	g      *grid
	area   Rect // in screen coordinates
	target uint16
}

// New returns a canvas for a new screen of w by h cells. With ascii, all glyphs are replaced by
// their ASCII fallbacks.
func New(w, h int, theme *Theme, ascii bool) *Canvas {
	c := &Canvas{g: &grid{theme: theme, ascii: ascii, codes: map[Style]string{}}}
	c.Resize(w, h)
	return c
}

// Resize changes the size of the screen and clears it.
func (c *Canvas) Resize(w, h int) {
	c.g.w, c.g.h = max(0, w), max(0, h)
	c.g.cells = make([]cell, c.g.w*c.g.h)
	c.area = Rect{0, 0, c.g.w, c.g.h}
	c.Clear()
}

var blank = cell{text: " ", width: 1}

// Clear blanks the whole screen and removes all click targets.
func (c *Canvas) Clear() {
	for i := range c.g.cells {
		c.g.cells[i] = blank
	}
	c.g.targets = append(c.g.targets[:0], nil)
}

// Size returns the width and height of the canvas.
func (c *Canvas) Size() (w, h int) { return c.area.W, c.area.H }

// In returns a canvas for the part of r that lies within c.
func (c *Canvas) In(r Rect) *Canvas {
	a := Rect{c.area.X + r.X, c.area.Y + r.Y, r.W, r.H}
	x0, y0 := max(a.X, c.area.X), max(a.Y, c.area.Y)
	x1, y1 := min(a.X+a.W, c.area.X+c.area.W), min(a.Y+a.H, c.area.Y+c.area.H)
	return &Canvas{c.g, Rect{x0, y0, max(0, x1-x0), max(0, y1-y0)}, c.target}
}

// WithTarget returns a canvas for the same area, on which everything drawn gets the click target t.
func (c *Canvas) WithTarget(t Target) *Canvas {
	if len(c.g.targets) >= 1<<16-1 {
		return c
	}
	c.g.targets = append(c.g.targets, t)
	return &Canvas{c.g, c.area, uint16(len(c.g.targets) - 1)}
}

// TargetAt returns the click target at screen coordinates x, y, or nil.
func (c *Canvas) TargetAt(x, y int) Target {
	if x < 0 || y < 0 || x >= c.g.w || y >= c.g.h {
		return nil
	}
	return c.g.targets[c.g.cells[y*c.g.w+x].target]
}

// Put draws a glyph that is one cell wide.
func (c *Canvas) Put(x, y int, glyph string, st Style) { c.setCell(x, y, glyph, 1, st) }

func (c *Canvas) setCell(x, y int, text string, width int, st Style) {
	if x < 0 || y < 0 || x+width > c.area.W || y >= c.area.H {
		return
	}
	row := c.g.cells[(c.area.Y+y)*c.g.w : (c.area.Y+y+1)*c.g.w]
	at, st := c.area.X+x, c.g.theme.resolve(st) // so that exports and browsers need not know a theme's rules
	if row[at].width == 0 || (at+width < len(row) && row[at+width].width == 0) {
		eraseSplitGlyph(row, at)
		eraseSplitGlyph(row, at+width)
	}
	if c.g.ascii {
		for i := range width {
			row[at+i] = cell{fallback.Char(text), st, 1, c.target}
		}
		return
	}
	row[at] = cell{text, st, uint8(width), c.target}
	for i := 1; i < width; i++ {
		row[at+i] = cell{"", st, 0, c.target}
	}
}

// eraseSplitGlyph blanks the wide character whose right half is at x, if there is one.
func eraseSplitGlyph(row []cell, x int) {
	if x <= 0 || x >= len(row) || row[x].width != 0 {
		return
	}
	row[x] = blank
	for x--; x >= 0; x-- {
		wide := row[x].width != 0
		row[x] = blank
		if wide {
			return
		}
	}
}

// Text draws a line of text at x, y, truncated with "…" at the edge of the canvas, and returns the
// x after it.
func (c *Canvas) Text(x, y int, s string, st Style) int {
	return c.TextMax(x, y, c.area.W-x, s, st)
}

// TextMax is like Text, but uses at most maxWidth cells.
func (c *Canvas) TextMax(x, y, maxWidth int, s string, st Style) int {
	maxWidth = min(maxWidth, c.area.W-x)
	if maxWidth <= 0 {
		return x
	}

	s = c.spellSigns(s, maxWidth)
	end := x + maxWidth
	if len(s) > maxWidth && textwidth.Cells(s) > maxWidth {
		return c.drawTruncated(x, y, end, s, st)
	}
	return c.drawClipped(x, y, end, s, st)
}

func (c *Canvas) drawTruncated(x, y, end int, s string, st Style) int {
	x = c.drawClipped(x, y, end-1, s, st)
	c.Put(x, y, "…", st)
	return x + 1
}

// drawClipped draws as much of s as fits before column end, and returns the x after it.
func (c *Canvas) drawClipped(x, y, end int, s string, st Style) int {
	for len(s) > 0 {
		if n := textwidth.SimpleGlyphLen(s); n > 0 && (n == len(s) || textwidth.SimpleGlyphLen(s[n:]) > 0) {
			// fast path: no combining character follows
			if x+1 > end {
				return x
			}
			c.setCell(x, y, s[:n], 1, st)
			x, s = x+1, s[n:]
			continue
		}
		cluster, w := textwidth.FirstCluster(s)
		s = s[len(cluster):]
		if isControl(cluster) {
			continue
		}
		if x+w > end {
			return x
		}
		if w > 0 {
			c.setCell(x, y, cluster, w, st)
			x += w
		}
	}
	return x
}

// isControl reports whether a non-ASCII cluster could move the cursor, start an escape sequence or
// change the direction of text.
func isControl(cluster string) bool {
	for _, r := range cluster {
		if (r < 0xa0 && r >= 0x7f) || r == 0xfffd || (r >= 0x200e && r <= 0x200f) ||
			(r >= 0x2028 && r <= 0x202e) || (r >= 0x2066 && r <= 0x2069) {
			return true
		}
	}
	return false
}

// IsRowBlank reports whether row y of the canvas is blank.
func (c *Canvas) IsRowBlank(y int) bool {
	from := (c.area.Y+y)*c.g.w + c.area.X
	for _, one := range c.g.cells[from : from+c.area.W] {
		if one.text != " " {
			return false
		}
	}
	return true
}

// HLine draws glyph n times, to the right of x, y.
func (c *Canvas) HLine(x, y, n int, glyph string, st Style) {
	for i := range n {
		c.Put(x+i, y, glyph, st)
	}
}

// VLine draws glyph n times, downwards from x, y.
func (c *Canvas) VLine(x, y, n int, glyph string, st Style) {
	for i := range n {
		c.Put(x, y+i, glyph, st)
	}
}

// Encode returns the whole screen as text, with one SGR sequence for each run of a style.
func (c *Canvas) Encode() string {
	g := c.g
	g.out.Reset()
	g.out.Grow(len(g.cells) * 2)
	for y := range g.h {
		if y > 0 {
			g.out.WriteByte('\n')
		}
		g.encodeRow(g.cells[y*g.w : (y+1)*g.w])
	}
	return g.out.String()
}

// encodeRow writes a row as text, with an ANSI escape sequence (SGR) at each change of style, and leaves no style
// active.
func (g *grid) encodeRow(row []cell) {
	style := Plain
	activeSGR := "" // different styles may have the same sequence
	gapEnd := 0     // the index after the latest gap of blanks that keeps the current style

	for i := range row {
		cl := &row[i]
		if cl.width == 0 { // the second half of a wide character
			continue
		}

		needsSwitch := cl.style != style && i >= gapEnd
		if needsSwitch && cl.style == Plain {
			// A gap of blanks between two words of one style keeps that style, which saves two escape sequences.
			lookAhead := row[i:min(len(row), i+maxGap)]
			if gap := countBlanksKeepingStyle(lookAhead, style); gap > 0 {
				gapEnd = i + gap
				needsSwitch = false
			}
		}

		if needsSwitch {
			style = cl.style
			sgr := g.cachedSGR(style)
			g.switchSGR(activeSGR, sgr)
			activeSGR = sgr
		}

		// Blanks at the end of a row would be erased, which not every terminal does in colour. A concealed one is written.
		if i == len(row)-1 && cl.text == blank.text && style.IsShaded() && g.theme.shade != nil {
			g.out.WriteString(ansi.Style{}.Conceal(true).String())
		}

		if len(cl.text) == 1 { // most cells; this is faster than copying a string
			g.out.WriteByte(cl.text[0])
		} else {
			g.out.WriteString(cl.text)
		}
	}

	g.switchSGR(activeSGR, "")
}

// switchSGR changes the terminal's style from one escape sequence to another. "" stands for the default style.
func (g *grid) switchSGR(from, to string) {
	if from == to {
		return
	}
	if from != "" {
		g.out.WriteString(ansi.ResetStyle)
	}
	g.out.WriteString(to)
}

// maxGap limits how far countBlanksKeepingStyle looks ahead.
const maxGap = 8

// countBlanksKeepingStyle returns the number of plain blanks at the start of row, if the text after them has the
// given style. Such blanks can be written in that style too. It returns 0 if no such text follows, or if the style
// would be visible on a blank.
func countBlanksKeepingStyle(row []cell, style Style) int {
	if style&(reverseBit|underlineBit|shadeBit) != 0 {
		return 0
	}
	for i := range row {
		if cl := &row[i]; cl.text != blank.text || cl.style != Plain {
			if cl.style == style {
				return i
			}
			return 0
		}
	}
	return 0
}

// cachedSGR returns the SGR sequence of a style in the current theme.
func (g *grid) cachedSGR(s Style) string {
	if s == Plain {
		return ""
	}
	code, ok := g.codes[s]
	if !ok {
		code = g.theme.SGR(s)
		g.codes[s] = code
	}
	return code
}

// SetTheme changes the theme of the whole screen.
func (c *Canvas) SetTheme(t *Theme) {
	c.g.theme = t
	clear(c.g.codes)
}

// String returns the whole screen without styles or trailing blanks, for tests and pipes.
func (c *Canvas) String() string {
	text := make([]byte, 0, 2*len(c.g.cells))
	for y := range c.g.h {
		for _, cl := range c.g.cells[y*c.g.w : (y+1)*c.g.w] {
			if len(cl.text) == 1 { // as in encodeRow
				text = append(text, cl.text[0])
			} else {
				text = append(text, cl.text...)
			}
		}
		text = append(bytes.TrimRight(text, " "), '\n')
	}
	return string(text)
}

// Cell returns the text and style at screen coordinates x, y.
func (c *Canvas) Cell(x, y int) (text string, st Style) {
	cl := c.g.cells[y*c.g.w+x]
	return cl.text, cl.style
}

// Theme returns the current theme.
func (c *Canvas) Theme() *Theme { return c.g.theme }

// Origin returns the screen coordinates of the canvas's top left corner.
func (c *Canvas) Origin() (x, y int) { return c.area.X, c.area.Y }

// Bounds returns the bounding box, in screen coordinates, of the cells of c that have click target
// t.
func (c *Canvas) Bounds(t Target) (r Rect) {
	x1, y1 := -1, -1
	for y := c.area.Y; y < c.area.Y+c.area.H; y++ {
		for x := c.area.X; x < c.area.X+c.area.W; x++ {
			if hit := c.g.cells[y*c.g.w+x].target; hit == 0 || c.g.targets[hit] != t {
				continue
			}
			if x1 < 0 {
				r.X, r.Y = x, y
			}
			r.X, x1, y1 = min(r.X, x), max(x1, x), y
		}
	}
	if x1 >= 0 {
		r.W, r.H = x1+1-r.X, y1+1-r.Y
	}
	return r
}

// HasGlyphAt reports whether the cell at screen coordinates x, y shows glyph.
func (c *Canvas) HasGlyphAt(x, y int, glyph string) bool {
	if x < 0 || y < 0 || x >= c.g.w || y >= c.g.h {
		return false
	}
	text := c.g.cells[y*c.g.w+x].text
	return text == glyph || (c.g.ascii && text == fallback.Char(glyph))
}
