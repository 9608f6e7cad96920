// Package glossary collects and searches the terms of the screen and the protocols, and is the
// overlay that looks them up. Package terms says what the core is.
package glossary

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/internal/prose"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/terms"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textsearch"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/overlay"
)

// All returns the general terms and those of every protocol and label set: the basic terms, then
// the others in alphabetical order.
func All() []narrate.Meaning {
	all := narrate.GeneralGlossary()
	for _, p := range presets.Protocols() {
		own := narrate.ProtocolGlossary(p, p)
		all = append(all, own...)
		for _, set := range p.LabelNames() {
			if labelled, err := p.Labelled(set); err == nil {
				all = append(all, renamedTerms(own, narrate.ProtocolGlossary(labelled, p))...)
			}
		}
	}
	return putBasicsFirst(all)
}

// ForSystem returns the general terms and those of one cluster, under its current labels.
func ForSystem(sys *engine.System) []narrate.Meaning {
	unlabelled := presets.Protocols().Find(sys.Protocol().Name)
	return putBasicsFirst(slices.Concat(narrate.GeneralGlossary(),
		narrate.ProtocolGlossary(sys.Protocol(), unlabelled), narrate.SystemGlossary(sys)))
}

// renamedTerms returns the terms of a label set that differ from the protocol's own at the same index.
func renamedTerms(own, labelled []narrate.Meaning) (renamed []narrate.Meaning) {
	for i, m := range labelled {
		if i >= len(own) || m.Word != own[i].Word || m.Kind != own[i].Kind {
			renamed = append(renamed, m)
		}
	}
	return renamed
}

// basicTerms are the terms that a beginner needs first, in reading order.
var basicTerms = []string{
	"node", "client", "replica", "crash", "partition", "majority", "quorum", "consensus",
	"Paxos", "proposer", "acceptor", "learner", "ballot", "chosen",
	"quorum store", "stale read", "version vector", "sibling",
	"Multi-Paxos", "Raft", "invariant", "model checker", "counterexample",
}

// putBasicsFirst returns the first definition of each basic term, followed by the other entries in
// alphabetical order. A field or a message with the name of a basic term is another entry.
func putBasicsFirst(all []narrate.Meaning) (basics []narrate.Meaning) {
	for _, term := range basicTerms {
		defines := func(m narrate.Meaning) bool { return m.Word == term && (m.Kind == "" || m.Kind == "role") }
		if i := slices.IndexFunc(all, defines); i >= 0 {
			basics = append(basics, all[i])
		}
		all = slices.DeleteFunc(all, defines)
	}
	return append(basics, sortDistinct(all)...)
}

func sortDistinct(all []narrate.Meaning) []narrate.Meaning {
	slices.SortStableFunc(all, func(a, b narrate.Meaning) int {
		return cmp.Or(strings.Compare(strings.ToLower(a.Word), strings.ToLower(b.Word)), strings.Compare(a.Text, b.Text))
	})
	return slices.CompactFunc(all, func(a, b narrate.Meaning) bool { return a.Word == b.Word && a.Text == b.Text })
}

// Match returns the entries whose term matches the query, exact matches first, and separately
// those that match only inside a word or in their definition. Among equal matches of the term, the core comes first,
// and a general meaning before a message or a field with that name.
func Match(all []narrate.Meaning, query string) (byTerm, byDefinition []narrate.Meaning) {
	var names, partial []narrate.Meaning
	words := textsearch.Fields(query)
	wordStarts := prose.FormatEach(words, func(word string) string { return " " + word })
	for _, m := range all {
		switch {
		case strings.EqualFold(m.Word, query) && m.Kind == "":
			byTerm = append(byTerm, m)
		case strings.EqualFold(m.Word, query):
			names = append(names, m)
		case textsearch.ContainsAll(" "+m.Word, wordStarts) || textsearch.Matches(m.Word, query):
			partial = append(partial, m)
		case textsearch.Matches(m.Kind+" "+m.Text, query) || textsearch.ContainsAll(m.Word, words):
			byDefinition = append(byDefinition, m)
		}
	}
	if len(byTerm)+len(names)+len(partial) == 0 { // it may be another name for a term
		if defined := terms.Define(query, nil); len(defined) == 1 && slices.Contains(all, defined[0].Meaning) {
			byTerm = []narrate.Meaning{defined[0].Meaning}
			byDefinition = slices.DeleteFunc(byDefinition, func(m narrate.Meaning) bool { return m == byTerm[0] })
		}
	}
	return append(terms.PutCoreFirst(append(byTerm, names...)), terms.PutCoreFirst(partial)...), byDefinition
}

// Search returns both results of Match as one list.
func Search(all []narrate.Meaning, query string) []narrate.Meaning {
	byTerm, byDefinition := Match(all, query)
	return append(byTerm, byDefinition...)
}

// browser is the overlay: a list of terms above the definition of the selected one.
type browser struct {
	overlay.Picker[narrate.Meaning]
}

var closeButton = keymap.Hint{Label: "esc", Text: "close", Key: "esc"}

// NewOverlay returns the overlay for looking up the given terms.
func NewOverlay(all []narrate.Meaning) overlay.Paster {
	return &browser{overlay.NewPicker(all, Search)}
}

func (b *browser) HandleKey(h overlay.Host, msg tea.KeyPressMsg) tea.Cmd {
	if key := msg.String(); key == "esc" || key == "enter" {
		return h.CloseOverlay()
	}
	b.TypeKey(h, msg)
	return nil
}

func (b *browser) Click(h overlay.Host, target canvas.Target) tea.Cmd {
	if target == closeButton.Key {
		return h.CloseOverlay()
	}

	row, ok := target.(overlay.RowTarget)
	if !ok {
		return b.ClickOutside(h)
	}
	b.Selected = int(row)
	return nil
}

func (b *browser) Draw(host overlay.Host, c *canvas.Canvas) {
	const termWidth, definitionRows = 26, 5
	w, h := c.Size()
	inside, box := widget.CenterBox(c, "glossary · type to search", min(w-4, 84), min(h-2, 26))
	w, h = inside.Size()
	rows := max(1, h-2-definitionRows)
	buttonX := w + 1 - closeButton.Width()
	b.DrawInput(host, inside.In(canvas.Rect{W: buttonX, H: 1}), box)
	keymap.DrawHints(inside, buttonX, []keymap.Hint{closeButton})
	b.DrawRows(inside.In(canvas.Rect{Y: 1, W: w, H: rows}), func(row *canvas.Canvas, m *narrate.Meaning, style canvas.Style) {
		row.TextMax(2, 0, termWidth-1, m.Word, style)
		summary := m.Text
		if m.Kind != "" {
			summary = m.Kind + ": " + summary
		}
		row.TextMax(2+termWidth, 0, w-3-termWidth, summary, canvas.Plain)
	})
	inside.HLine(0, 1+rows, w, "─", canvas.Frame)
	inside.Text(1, 1+rows, fmt.Sprintf(" %d of %d ", len(b.Matches), len(b.All)), canvas.Frame)
	if b.Selected >= len(b.Matches) {
		return
	}
	m := b.Matches[b.Selected]
	definition := m.Text
	if m.Source != "" {
		definition += " (" + m.Source + ")"
	}
	for i, text := range widget.WrapAtMost(h-2-rows, definition, w-2, "") {
		inside.Text(1, 2+rows+i, text, canvas.Plain)
	}
}
