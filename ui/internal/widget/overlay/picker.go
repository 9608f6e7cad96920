package overlay

import (
	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/lineedit"
)

// Picker is a list that is filtered by typing. An overlay embeds it and adds a box and its own keys.
type Picker[T any] struct {
	All      []T
	Matches  []T // best first
	Selected int // index into Matches

	input  lineedit.Line
	filter func(all []T, typed string) []T
}

// NewPicker returns a picker that shows all items until something is typed.
func NewPicker[T any](all []T, filter func(all []T, typed string) []T) Picker[T] {
	return Picker[T]{All: all, Matches: all, filter: filter}
}

// Scroll moves the selection.
func (p *Picker[T]) Scroll(by int) { p.Selected = max(0, min(len(p.Matches)-1, p.Selected+by)) }

// TypeKey moves the selection or edits the filter. Keys that produce text are always typed.
func (p *Picker[T]) TypeKey(h Host, msg tea.KeyPressMsg) {
	if by := ScrollStep(msg.String()); by != 0 && msg.Text == "" {
		p.Scroll(by)
		return
	}
	h.SetStatus("") // it may be about an earlier paste
	before := p.input.String()
	widget.TypeKey(&p.input, msg)
	if p.input.String() != before {
		p.Matches, p.Selected = p.filter(p.All, p.input.String()), 0
	}
}

// Paste inserts text into the filter and returns the part that did not fit.
func (p *Picker[T]) Paste(text string) (overflow string) {
	overflow = p.input.Insert(text)
	p.Matches, p.Selected = p.filter(p.All, p.input.String()), 0
	return overflow
}

// ClickOutside closes the overlay, unless that would discard a typed filter.
func (p *Picker[T]) ClickOutside(h Host) tea.Cmd {
	if p.input.String() != "" {
		return nil
	}
	return h.CloseOverlay()
}

// DrawInput draws the filter on the first row inside a box, whose outer rectangle in the window is box.
func (p *Picker[T]) DrawInput(h Host, c *canvas.Canvas, box canvas.Rect) {
	w, _ := c.Size()
	c.Text(1, 0, "> ", canvas.Select.Bold())
	text, cursor := p.input.Window(w - 4)
	c.Text(3, 0, text, canvas.Plain)
	h.SetCursor(box.X+4+cursor, box.Y+1)
}

// DrawRows fills a canvas with the rows around the selection.
func (p *Picker[T]) DrawRows(c *canvas.Canvas, drawRow func(*canvas.Canvas, *T, canvas.Style)) {
	w, rows := c.Size()
	from := pane.FirstVisibleLine(p.Selected, rows, len(p.Matches))
	for i := from; i < min(len(p.Matches), from+rows); i++ {
		row := c.WithTarget(RowTarget(i)).In(canvas.Rect{Y: i - from, W: w, H: 1})
		drawRow(row, &p.Matches[i], widget.StartListRow(row, i == p.Selected))
	}
}
