package form

import (
	"fmt"

	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
)

const (
	boxWidth = 78
	noteRows = 2 // for the consequence, and for the help of the focused row
)

// Draw draws the form in the middle of the window, above a key bar of its own. The rows scroll if the
// window is small.
func (f *Form) Draw(h overlay.Host, c *canvas.Canvas) {
	w, height := c.Size()
	rows := f.moreRow() + 1
	area := c.In(canvas.Rect{W: w, H: height - 1})
	inside, _ := widget.CenterBox(area, "setup · "+narrate.Clean(f.sys.Protocol().Title), boxWidth, rows+2*noteRows+3)
	inside = inside.WithTarget(target{row: -1})
	width, free := inside.Size()

	style := canvas.Good
	if f.consequence.Warn {
		style = canvas.Danger
	}
	drawNote(inside, 0, f.consequence.Say, style.Bold())

	helpStyle := canvas.Plain
	if f.notice != "" {
		helpStyle = canvas.Fresh
	}
	drawNote(inside, free-noteRows, f.focusedHelp(), helpStyle)

	visible := max(1, min(rows, free-2*noteRows))
	first := pane.FirstVisibleLine(f.focus, visible, rows)
	for i := range visible {
		f.drawRow(inside.WithTarget(target{row: first + i}).In(canvas.Rect{Y: noteRows + i, W: width, H: 1}), first+i)
	}
	f.drawKeyBar(h, c.In(canvas.Rect{Y: height - 1, W: w, H: 1}))
}

func drawNote(c *canvas.Canvas, y int, text string, style canvas.Style) {
	w, _ := c.Size()
	for i, line := range widget.WrapAtMost(noteRows, text, w-3, "") {
		c.Text(2, y+i, line, style)
	}
}

func (f *Form) drawRow(c *canvas.Canvas, row int) {
	style := widget.StartListRow(c, row == f.focus)
	if row >= len(f.fields) {
		action := moreAction
		if row < f.moreRow() {
			action = f.actions[row-len(f.fields)]
		}
		c.Text(2, 0, "[ "+action.Label+" ]", style.Bold())
		return
	}
	field := &f.fields[row]
	value := style.Bold()
	if field.value != field.initial {
		value = canvas.Fresh.Bold()
	}
	c.WithTarget(target{row, -1}).Text(2, 0, "◂ ", style)
	c.WithTarget(target{row, 1}).Text(4, 0, fmt.Sprintf("%3s", field.text()), value)
	c.WithTarget(target{row, 1}).Text(7, 0, " ▸", style)
	c.Text(11, 0, field.label, style)
}

func (f *Form) drawKeyBar(h overlay.Host, c *canvas.Canvas) {
	widget.ClearRow(c)
	keymap.DrawHints(c, 1, []keymap.Hint{
		{Label: keymap.JoinLabels(h.Legible("↑"), h.Legible("↓")), Text: "select", Key: "down"},
		{Label: keymap.JoinLabels(h.Legible("←"), h.Legible("→")), Text: "change", Key: "right"},
		{Label: "enter", Text: f.focusedAction().Label, Key: "enter"},
		{Label: "esc", Text: "cancel", Key: "esc"},
	})
}
