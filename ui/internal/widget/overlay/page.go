package overlay

import (
	"fmt"
	"strings"

	"charm.land/bubbles/v2/viewport"
	tea "charm.land/bubbletea/v2"

	"synod/ui/canvas"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
)

// scrollBox is a centred box whose content may be taller than the window. A click closes it.
type scrollBox struct{ view viewport.Model }

func (s *scrollBox) Scroll(by int)                         { s.view.SetYOffset(s.view.YOffset() + by) }
func (s *scrollBox) Click(h Host, _ canvas.Target) tea.Cmd { return h.CloseOverlay() }

// drawBox draws the visible part of styled lines in a box of at most w cells, with a count of the
// lines below it.
func (s *scrollBox) drawBox(c *canvas.Canvas, title string, w int, lines []string) {
	inside, r := widget.CenterBox(c, title, w, len(lines)+2)
	s.view.SetWidth(r.W - 3)
	s.view.SetHeight(r.H - 2)
	s.view.SetContentLines(lines)
	s.Scroll(0) // the window may have grown
	widget.DrawStyled(inside, 1, 0, s.view.View())
	if below := len(lines) - s.view.Height() - s.view.YOffset(); below > 0 {
		hint := fmt.Sprintf(" ↓ more lines: %d ", below)
		c.Text(r.X+r.W-2-canvas.Width(hint), r.Y+r.H-1, hint, canvas.Select.Bold())
	}
}

// Page is scrollable text. A key that neither scrolls nor is in Keys closes it.
type Page struct {
	Title string
	Text  []widget.Paragraph
	Keys  map[string]keymap.Handler // by key, or by an action of the screen below; they close the page first

	scrollBox
}

// Prose returns plain text for a Page: the parts separated by blank lines, with their {action}
// placeholders replaced by expand.
func Prose(expand func(string) string, parts []string) []widget.Paragraph {
	return []widget.Paragraph{{Text: expand(strings.Join(parts, "\n\n")), Style: canvas.Plain}}
}

// HandleKey runs one of the page's Keys, scrolls, or closes the page.
func (p *Page) HandleKey(h Host, msg tea.KeyPressMsg) tea.Cmd {
	if do := p.handlerFor(msg.String(), h.Keys()); do != nil {
		h.CloseOverlay()
		h.SetStatus("")
		return do()
	}
	by := ScrollStep(msg.String())
	if by == 0 || by > 0 && p.view.Height() > 0 && p.view.AtBottom() {
		return h.CloseOverlay() // a clicker has no other key to continue with
	}
	p.Scroll(by)
	return nil
}

// handlerFor returns the page's own handler for a key, or nil.
func (p *Page) handlerFor(key string, below keymap.Table) keymap.Handler {
	if do := p.Keys[key]; do != nil {
		return do
	}
	if b := below.Lookup(key); b != nil {
		return p.Keys[b.Name()]
	}
	return nil
}

// Draw draws the page in the middle of the window.
func (p *Page) Draw(_ Host, c *canvas.Canvas) {
	w, _ := c.Size()
	w = min(w, 84)
	var lines []string
	for _, line := range widget.WrapParagraphs(p.Text, w-4) {
		lines = append(lines, widget.Style(line.Style).MarginLeft(line.Indent).Render(line.Text))
	}
	p.drawBox(c, p.Title, w, lines)
}
