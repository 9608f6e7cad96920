package web

import (
	"fmt"
	"image/color"
	"strconv"
	"strings"
	"unicode/utf8"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/emphasis"
	"synod/ui/tui"
)

// Frame is one update of the page: the rows that changed and the current state of everything else.
type Frame struct {
	// Rows encodes the rows that changed. Each is a row number followed by runs. A run is a style,
	// a width in cells (empty unless a browser might draw the text at another width), and the text.
	Rows string
	// Colours lists the theme's background, the colour of each role, the shade, the colour of text on a tint, and
	// the tint of each role. It is empty if the
	// theme is unchanged.
	Colours string
	Title   string
	// Said describes what just happened, and Selected the selected item, for screen readers.
	Said, Selected string
	Address        string // the URL fragment that leads to the current view
	IsUnsaved      bool   // the run or the progress could not be saved
	X, Y           int    // the text cursor, or -1 if there is none
	Mouse          bool   // the program handles the mouse
	// Buttons encodes the touch buttons below the screen, one per row: the key that it presses, its
	// label, and whether it takes a whole line.
	Buttons string
	Least   [2]int // the minimum columns and rows

	HasFinishedRound bool // the round of Decide at Address has been played to its end
}

// Separators in the encoding of a Frame. No cell contains them.
const (
	rowSeparator   = "\x1d"
	runSeparator   = "\x1e"
	fieldSeparator = "\x1f"
)

type cell struct {
	text  string
	style canvas.Style
}

// screenDiffer remembers what the page shows, in order to send only changes.
type screenDiffer struct {
	w, h  int
	cells []cell
	theme *canvas.Theme
	last  Frame
}

// nextFrame returns the changes since the previous call and reports whether there are any.
func (d *screenDiffer) nextFrame(m *tui.Model) (f Frame, changed bool) {
	c, view := m.Canvas(), m.View()
	w, h := c.Size()
	if w != d.w || h != d.h {
		d.w, d.h, d.cells = w, h, make([]cell, w*h)
	}
	var out strings.Builder
	for y := range h {
		if d.syncRow(c, y) {
			d.encodeRow(&out, y)
		}
	}
	f = Frame{
		Rows:      out.String(),
		Title:     view.WindowTitle,
		Address:   m.Address(),
		IsUnsaved: m.IsUnsaved(),
		X:         -1,
		Y:         -1,
		Mouse:     view.MouseMode != 0,
	}
	f.HasFinishedRound = m.HasFinishedRound()
	if at := view.Cursor; at != nil {
		f.X, f.Y = at.X, at.Y
	}
	if said, selected, ok := m.Heard(); ok {
		f.Said, f.Selected = said, selected
	} else {
		f.Said, f.Selected = d.last.Said, d.last.Selected
	}
	if t := c.Theme(); t != d.theme {
		d.theme, f.Colours = t, cssColours(t)
	}
	for _, b := range m.Buttons() {
		f.Buttons += b.Key + fieldSeparator + b.Text + fieldSeparator + map[bool]string{true: "line"}[b.Line] + rowSeparator
	}
	f.Least[0], f.Least[1] = m.Least()
	changed = f != d.last || f.Rows != "" || f.Colours != ""
	d.last = f
	d.last.Rows, d.last.Colours = "", ""
	return f, changed
}

// syncRow copies row y from c and reports whether it changed.
func (d *screenDiffer) syncRow(c *canvas.Canvas, y int) (changed bool) {
	for x := range d.w {
		text, style := c.Cell(x, y)
		if now := (cell{text, style}); d.cells[y*d.w+x] != now {
			d.cells[y*d.w+x], changed = now, true
		}
	}
	return changed
}

// encodeRow appends row y to out in the format of Frame.Rows.
func (d *screenDiffer) encodeRow(out *strings.Builder, y int) {
	out.WriteString(strconv.Itoa(y))
	row, pen, open := d.cells[y*d.w:(y+1)*d.w], canvas.Plain, false
	for x := 0; x < len(row); {
		text, style, width := row[x].text, row[x].style, 1
		for x+width < len(row) && row[x+width].text == "" {
			width++
		}
		x += width
		fixedWidth := width > 1 || hasUncertainWidth(text)
		if continues := open && (style == pen || (text == " " && !showsOnBlank(style) && !showsOnBlank(pen))); fixedWidth || !continues {
			out.WriteString(runSeparator)
			out.WriteString(strconv.Itoa(int(style)))
			out.WriteString(fieldSeparator)
			if fixedWidth {
				out.WriteString(strconv.Itoa(width))
			}
			out.WriteString(fieldSeparator)
			pen = style
		}
		out.WriteString(text)
		open = !fixedWidth
	}
	out.WriteString(rowSeparator)
}

// showsOnBlank reports whether a space in style s is visible.
func showsOnBlank(s canvas.Style) bool { return s.IsReverse() || s.IsUnderlined() || s.IsShaded() }

// hasUncertainWidth reports whether a browser's fonts may draw text at a different width than a
// terminal does.
func hasUncertainWidth(text string) bool {
	r, n := utf8.DecodeRuneInString(text)
	return n < len(text) || r >= 0x2e80
}

// cssColours formats a theme for Frame.Colours.
func cssColours(t *canvas.Theme) string {
	out, tints := hexColour(t.Background()), ""
	for _, role := range canvas.Roles() {
		out += " " + hexColour(t.Foreground(role))
		tints += " " + hexColour(t.StyleBackground(emphasis.Tint(role)))
	}
	return out + " " + hexColour(t.StyleBackground(canvas.Plain.Shade())) + " " + hexColour(t.Foreground(emphasis.Tint(canvas.Plain))) + tints
}

func hexColour(c color.RGBA) string { return fmt.Sprintf("#%02x%02x%02x", c.R, c.G, c.B) }
