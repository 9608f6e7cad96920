package overlay

import (
	"fmt"
	"strings"

	"charm.land/bubbles/v2/viewport"
	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
)

// Page is scrollable text. A key that neither scrolls nor is in Keys closes it.
type Page struct {
	Title string
	Text  []widget.Paragraph
	Keys  map[string]keymap.Handler // by key, or by an action of the screen below; they close the page first

	view viewport.Model
}

// Scroll moves the text.
func (p *Page) Scroll(by int) { p.view.SetYOffset(p.view.YOffset() + by) }

// Click closes the page.
func (p *Page) Click(h Host, _ canvas.Target) tea.Cmd { return h.CloseOverlay() }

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
	if by == 0 || (by > 0 && p.view.Height() > 0 && p.view.AtBottom()) {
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
	inside, r := widget.CenterBox(c, p.Title, w, len(lines)+2)
	p.view.SetWidth(r.W - 3)
	p.view.SetHeight(r.H - 2)
	p.view.SetContentLines(lines)
	p.Scroll(0) // the window may have grown
	widget.DrawStyled(inside, 1, 0, p.view.View())
	if below := len(lines) - p.view.Height() - p.view.YOffset(); below > 0 {
		hint := fmt.Sprintf(" ↓ more lines: %d ", below)
		c.Text(r.X+r.W-2-textwidth.Cells(hint), r.Y+r.H-1, hint, canvas.Select.Bold())
	}
}
