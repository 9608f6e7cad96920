package overlay

import (
	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
	"synod/ui/internal/widget/keymap"
)

// Menu is a context menu, which shows the key and the name of each item. It needs at least one item.
type Menu struct {
	Title string
	Items []keymap.Command
	X, Y  int // the cell that was clicked

	Selected int
}

// Scroll moves the selection.
func (m *Menu) Scroll(by int) { m.Selected = max(0, min(len(m.Items)-1, m.Selected+by)) }

// HandleKey moves the selection, or runs the selected item or the one that has the key. Any other
// key closes the menu.
func (m *Menu) HandleKey(h Host, msg tea.KeyPressMsg) tea.Cmd {
	key := msg.String()
	if by := ScrollStep(key); by != 0 {
		m.Scroll(by)
		return nil
	}
	h.CloseOverlay()
	if key == "enter" {
		return m.Items[m.Selected].Run()
	}
	for _, item := range m.Items {
		if item.Key == key {
			return item.Run()
		}
	}
	return nil
}

// Click closes the menu and runs the item that was clicked, if any.
func (m *Menu) Click(h Host, target canvas.Target) tea.Cmd {
	h.CloseOverlay()
	if i, ok := target.(RowTarget); ok {
		return m.Items[i].Run()
	}
	return nil
}

// Draw draws the menu next to the clicked cell, or as near as the window allows.
func (m *Menu) Draw(h Host, c *canvas.Canvas) {
	keyWidth, nameWidth := 0, 0
	for _, item := range m.Items {
		keyWidth = max(keyWidth, textwidth.Cells(h.Legible(keymap.Label(item.Key)))+1)
		nameWidth = max(nameWidth, textwidth.Cells(item.Name))
	}
	w := max(textwidth.Cells(m.Title)+8, keyWidth+nameWidth+5)
	maxW, maxH := c.Size()
	r := canvas.Rect{W: min(w, maxW), H: min(len(m.Items)+2, maxH)}
	r.X, r.Y = max(0, min(m.X+1, maxW-r.W)), max(0, min(m.Y+1, maxH-r.H))
	c.Blank(r)
	inside := c.Box(r, narrate.Clean(m.Title), canvas.Round, canvas.Frame, canvas.Select.Bold())
	list := Picker[keymap.Command]{Matches: m.Items, Selected: m.Selected}
	list.DrawRows(inside, func(row *canvas.Canvas, item *keymap.Command, style canvas.Style) {
		row.Text(2, 0, h.Legible(keymap.Label(item.Key)), canvas.Select.Bold())
		row.Text(2+keyWidth, 0, narrate.Clean(item.Name), style)
	})
}
