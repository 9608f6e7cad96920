package overlay

import (
	"fmt"
	"slices"
	"strings"

	"charm.land/bubbles/v2/key"
	tea "charm.land/bubbletea/v2"
	"charm.land/lipgloss/v2"

	"synod/ui/canvas"
	"synod/ui/internal/text/textsearch"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/prompt"
)

const (
	msgNoSuchKey = "No key matches that."
	hintFindKey  = "a key, or words from its description; enter keeps the result, esc shows all keys"
	noteMouse    = "Mouse: click a node, a message, a link or a word in the key bar."
)

// Essential is a line on the first page of the help.
type Essential struct {
	Actions []string // one, or a pair such as back and forward
	Text    string
}

// help shows the essential keys of the screen and then its whole key table, or the lines of that
// which match a filter.
type help struct {
	scrollBox
	essentials []Essential // nil once the user has left the first page
	filter     string
	explain    keymap.Handler
}

// NewHelp returns the key help. Without essentials it starts with all keys. A second "?" calls
// explain, which must replace or close it.
func NewHelp(essentials []Essential, explain keymap.Handler) Overlay {
	return &help{essentials: essentials, explain: explain}
}

// Scroll leaves the first page or scrolls the list of all keys.
func (o *help) Scroll(by int) {
	if o.essentials == nil {
		o.scrollBox.Scroll(by)
	} else if by > 0 {
		o.essentials = nil
	}
}

func (o *help) HandleKey(h Host, msg tea.KeyPressMsg) tea.Cmd {
	return o.press(h, msg.String())
}

func (o *help) Click(h Host, target canvas.Target) tea.Cmd {
	button, _ := target.(keymap.Button)
	return o.press(h, string(button))
}

func (o *help) press(h Host, key string) tea.Cmd {
	switch {
	case ScrollStep(key) != 0:
		o.Scroll(ScrollStep(key))
		return nil
	case key == "/":
		o.essentials = nil
		return h.OpenPrompt(prompt.Prompt{
			Label: "search keys: ", Value: o.filter, Hint: hintFindKey,
			Submit: func(string) prompt.Result { return prompt.Result{} },
			OnChange: func(filter string) {
				o.filter = filter
				o.view.GotoTop()
			},
		})
	case key == "?":
		return o.explain()
	}
	if b := h.Keys().Lookup(key); b != nil && b.Action == "commands" {
		h.CloseOverlay()
		return b.Run(key)
	}
	return h.CloseOverlay()
}

func (o *help) Draw(h Host, c *canvas.Canvas) {
	if o.essentials != nil {
		o.drawFirstPage(h, c)
		return
	}
	const maxWidth = 96
	w, _ := c.Size()
	left, right := helpColumns(h.Keys(), o.filter)
	columnWidth := (min(w, maxWidth) - 3) / 2
	text := lipgloss.JoinHorizontal(lipgloss.Top, renderHelpColumn(left, columnWidth), renderHelpColumn(right, columnWidth))
	if len(left)+len(right) == 0 {
		text = msgNoSuchKey
	}
	title := "all keys · / finds one · ? explains the screen · any other key closes"
	if o.filter != "" {
		title = "keys with '" + o.filter + "' · any other key closes"
	}
	o.drawBox(c, title, maxWidth, strings.Split(text, "\n"))
}

// drawFirstPage draws the essential keys, and below them the keys of the help itself.
func (o *help) drawFirstPage(h Host, c *canvas.Canvas) {
	var bindings []key.Binding
	for _, e := range o.essentials {
		label := h.Legible(h.Keys().LabelFor(e.Actions[0]))
		if len(e.Actions) > 1 {
			label = keymap.JoinLabels(label, h.Legible(h.Keys().LabelFor(e.Actions[1])))
		}
		bindings = append(bindings, key.NewBinding(key.WithKeys(label), key.WithHelp(label+" ", e.Text)))
	}
	text := widget.NewHelp().FullHelpView([][]key.Binding{bindings}) + "\n\n" + widget.Style(canvas.Muted).Render(noteMouse)
	inside, _ := widget.CenterBox(c, "keys", lipgloss.Width(text)+4, lipgloss.Height(text)+4)
	w, rows := inside.Size()
	widget.DrawStyled(inside.In(canvas.Rect{W: w, H: rows - 1}), 1, 0, text)
	new(keymap.KeyBar).Draw(inside.In(canvas.Rect{Y: rows - 1, W: w, H: 1}), 1, []keymap.Hint{
		h.Keys().Hint("commands", "all the rest"), {Label: "/", Text: "find a key", Key: "/"},
		{Label: "?", Text: "explain the screen", Key: "?"}, {Label: "esc", Text: "close", Key: "esc"},
	})
}

// helpGroup is the lines of the help under one heading.
type helpGroup struct {
	name  keymap.Group
	lines []key.Binding
}

// helpColumns returns the bindings that match a filter, in two columns of similar height.
func helpColumns(table keymap.Table, filter string) (left, right []helpGroup) {
	var all []helpGroup
	words := textsearch.Fields(filter)
	for _, name := range keymap.Groups {
		g := helpGroup{name: name}
		for i := range table {
			if b := &table[i]; b.Group == name && b.Help().Key != "" && textsearch.ContainsAll(searchableText(b), words) {
				g.lines = append(g.lines, key.NewBinding(key.WithKeys(b.FirstKey()), key.WithHelp(fmt.Sprintf(" %-7s", b.Help().Key), b.Help().Desc)))
			}
		}
		if len(g.lines) > 0 {
			all = append(all, g)
		}
	}
	n := 0
	for n < len(all) && columnHeight(all[:n])+len(all[n].lines) < (columnHeight(all)+1)/2 {
		n++
	}
	return all[:n], all[n:]
}

func searchableText(b *keymap.Binding) string {
	return strings.Join(slices.Concat([]string{b.Help().Key, b.Action, b.Help().Desc, string(b.Group)}, b.Keys()), " ")
}

func columnHeight(column []helpGroup) int {
	n := 0
	for _, g := range column {
		n += 1 + len(g.lines)
	}
	return n
}

// renderHelpColumn returns the groups, one below the other, in a block of w cells.
func renderHelpColumn(column []helpGroup, w int) string {
	var blocks []string
	for _, g := range column {
		blocks = append(blocks, widget.Style(canvas.Plain.Bold().Underline()).Render(string(g.name)), widget.NewHelp().FullHelpView([][]key.Binding{g.lines}))
	}
	return lipgloss.PlaceHorizontal(w, lipgloss.Left, lipgloss.NewStyle().MaxWidth(w).Render(strings.Join(blocks, "\n")))
}
