package pane

import (
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

// Keys maps the actions that panes mention to their keys.
type Keys map[string]string

// DefaultKeys returns the default bindings of those actions.
func DefaultKeys() Keys {
	return Keys{"zoom": "z", "panels": "p", "page down": "pgdn", "forward": "→", "take": "enter", "layout": "P", "check": "w",
		"select above": "↑", "select": "↓", "show": "b", "back": "←", "hint": "H", "script": "home", "fog": "f"}
}

var defaultKeys = DefaultKeys()

// keyOf returns the key that is bound to an action.
func (v *View) keyOf(action string) string {
	if k := v.Keys[action]; k != "" {
		return k
	}
	return defaultKeys[action]
}

// line is one line of a pane: a mark, such as a bullet or a number, and a text.
type line struct {
	at     int // x of the mark
	mark   string
	style  canvas.Style // of the mark
	x      int          // x of the text
	text   string
	ink    canvas.Style // of the text
	answer int          // the answer that a click gives, from 1; 0: none
	beside *line        // the next item on the same line

	hasMarkOnce bool // no further line of the text repeats the mark, as it would a quote's bar

	band bool     // DrawProjectorCaption fills the whole row with its ink
	word *bigWord // in DrawProjectorCaption, it begins on this line and spans several
}

// draw draws the line at row y and returns the x after it.
func (l *line) draw(c *canvas.Canvas, p *palette, y int) int {
	w, _ := c.Size()
	on := c
	if l.answer > 0 { // make the whole row clickable
		on = c.WithTarget(AnswerTarget(l.answer))
		on.HLine(l.at, y, w-l.at, " ", canvas.Plain)
	}
	on.Text(l.at, y, l.mark, l.style)
	end := p.drawText(on, l.x, y, w-l.x, l.text, l.ink)
	if l.beside != nil {
		return l.beside.draw(c, p, y)
	}
	return end
}

// wrap breaks l into lines of width w. Only the first keeps l's mark, such as a bullet.
func (l line) wrap(w int) []line {
	return wrapLine(l, w, false)
}

// withMark returns l with a mark, such as a bullet, in the margin, and with its text indented to clear the mark.
func (l line) withMark(mark string, markStyle canvas.Style, indent int) line {
	l.mark = mark
	l.style = markStyle
	l.x = indent
	return l
}

// wrapLine wraps first to width w. Its mark is kept on the first line only, or on all if every is
// set.
func wrapLine(first line, w int, every bool) []line {
	var out []line
	for _, text := range textwidth.Wrap(first.text, w-first.x) {
		l := first
		l.text = text
		if len(out) > 0 && (!every || l.hasMarkOnce) {
			l.mark = ""
		}
		out = append(out, l)
	}
	return out
}

// moreText returns the count of omitted items: "… 13 more".
func moreText(n int) string { return "… " + narrate.FormatCount(n) + " more" }

// drawRightAligned draws s at the right edge and returns the x at which it begins.
func drawRightAligned(c *canvas.Canvas, y int, s string, st canvas.Style) int {
	w, _ := c.Size()
	x := max(0, w-textwidth.Cells(s))
	c.Text(x, y, s, st)
	return x
}

// FirstVisibleLine returns the index of the first line to show, of n lines in a height of h, so that line at
// is centred if possible.
func FirstVisibleLine(at, h, n int) int { return max(0, min(at-h/2, n-h)) }

// scrollWindow scrolls n blocks of different heights so that block at is visible, with up to a
// quarter of the height left for those after it. It returns the first visible block and how many of
// its lines are scrolled off.
func scrollWindow(n, at, height int, tall func(int) int) (first, above int) {
	below := 0
	for i := at + 1; i < n && below < height/4; i++ {
		below += tall(i)
	}
	room := height - min(below, height/4)
	first, used := at, tall(at)
	for first > 0 && used < room {
		first--
		used += tall(first)
	}
	return first, max(0, used-room)
}
