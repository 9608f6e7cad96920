package engine

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
)

// Users may type a choice as the screen shows it: with Unicode arrows, display names of messages,
// and message text without parentheses. This file normalizes such lines and finds the message that
// they name. The language's own reading of a line takes precedence.

// findByScreenText returns the distinct messages in flight that c matches when read as screen text.
// It tries the current label set first, then all label sets.
func (w *World) findByScreenText(c Choice) []Envelope {
	typed := joinWithoutParens(c.Kind, c.Key, c.Text)
	if at := rowSuffix.FindStringIndex(typed); at != nil {
		typed = typed[:at[0]]
	}
	for _, names := range []func(kind string) []string{w.sys.protocol.kindDisplayNames, w.sys.declared.allKindDisplayNames} {
		var found []Envelope
		near, dupes := w.flight.candidates(w.sys.linkID(c), "", ""), duplicateFinder{}
		for i, e := range near {
			if c.From == e.From && c.To == e.To && !dupes.isDuplicate(near, i) &&
				w.matchesScreenText(e.Message, names(e.Kind), c.Kind, typed) {
				found = append(found, e)
			}
		}
		if len(found) > 0 {
			return found
		}
	}
	return nil
}

// findBetweenHosts returns the distinct messages in flight that c matches if its ends are hosts.
func (w *World) findBetweenHosts(c Choice) (found []Envelope) {
	for _, from := range w.sys.nodesNamed(c.From) {
		for _, to := range w.sys.nodesNamed(c.To) {
			link := c
			link.From, link.To = from, to
			for link.N = 1; ; link.N++ {
				m, err := w.findBetweenNodes(link)
				if err != nil || slices.ContainsFunc(found, func(e Envelope) bool { return e.Message == m }) {
					break
				}
				found = append(found, Envelope{Message: m})
			}
		}
	}
	return found
}

// displayedText returns the words, followed by the text of a message, as the screen shows them but without
// parentheses.
func (w *World) displayedText(m Choice, words ...string) string {
	p := w.Protocol()
	text := p.Format("message "+m.Kind, m.Key, m.Text)
	return joinWithoutParens(p.Named(joinWithoutParens(append(words, text)...)))
}

// rowSuffix matches what an ASCII list appends to a choice: the number of copies, the number of
// hidden rows, or the script marker.
var rowSuffix = regexp.MustCompile(`(^| )(x\d+|x\d+ \.( .*)?|\.( .*)?)$`)

// kindDisplayNames returns the short name, name, alias and ID of a message kind.
func (p *Protocol) kindDisplayNames(id string) []string {
	k := p.Kind(id)
	if k == nil {
		return []string{id}
	}
	return []string{cmp.Or(k.Short, id), cmp.Or(k.Name, id), cmp.Or(k.Alias, id), id}
}

// allKindDisplayNames returns the names of a message kind in all label sets.
func (p *Protocol) allKindDisplayNames(id string) []string {
	names := p.kindDisplayNames(id)
	for i := range p.Labels {
		for _, l := range p.Labels[i].Labels {
			if l.Of == "kind" && l.ID == id {
				names = append(names, cmp.Or(l.Short, l.Name), l.Name)
			}
		}
	}
	return names
}

// matchesScreenText reports whether typed is the screen text of m under one of the kind names: the
// whole text, a prefix of it, or the text without the key. Display names of nodes are accepted, as
// in "put phone.2". If the typed kind is the ID of a different kind, only the whole text matches.
func (w *World) matchesScreenText(m *Message, names []string, kind, typed string) bool {
	whole := kind != m.Kind && w.sys.declared.Kind(kind) != nil
	for _, name := range names {
		for _, label := range []string{joinWithoutParens(name, m.Key, m.Text), w.displayedText(m.Choice(DeliverMsg), name, m.Key)} {
			if typed == label || (!whole && (strings.HasPrefix(label, typed+" ") || typed == joinWithoutParens(name, m.Text))) {
				return true
			}
		}
	}
	return false
}

// joinWithoutParens joins the words with single spaces and removes parentheses.
func joinWithoutParens(words ...string) string {
	return strings.Join(strings.Fields(parenReplacer.Replace(strings.Join(words, " "))), " ")
}

var parenReplacer = strings.NewReplacer("(", " ", ")", " ")

// Spell rewrites a choice that was typed as the screen shows it into the terms of the language,
// such as 1a into prepare. It does not fill in omitted fields. If the choice cannot be taken in
// this state, it translates only node names and an unambiguous kind name.
func (w *World) Spell(c Choice) Choice {
	c = w.sys.normalizeIDs(c)
	if !c.Verb.OfMessage() || c.Kind == "" {
		return c
	}
	full, err := w.Resolve(c)
	switch {
	case err != nil && w.sys.declared.Kind(c.Kind) == nil:
		c.Kind = w.sys.declared.kindByDisplayName(c.Kind)
		return c
	case err != nil, c.Kind == full.Kind && (c.Key == "" || c.Key == full.Key) && (c.Text == "" || c.Text == full.Text):
		return c
	case c.N > 0:
		return full
	}
	typed := joinWithoutParens(c.Kind, c.Key, c.Text)
	c.Kind, c.Key, c.Text = full.Kind, "", ""
	if slices.Contains(strings.Fields(typed), full.Key) {
		c.Key = full.Key
	}
	if text := joinWithoutParens(full.Text); strings.HasSuffix(typed, " "+text) || strings.HasSuffix(typed, " "+w.displayedText(full)) {
		c.Text = full.Text
	}
	return c
}

// kindByDisplayName returns the ID of the only message kind with that name, or name itself if there
// is not exactly one.
func (p *Protocol) kindByDisplayName(name string) string {
	var found []string
	for _, k := range p.Kinds {
		if slices.Contains(p.allKindDisplayNames(k.ID), name) {
			found = append(found, k.ID)
		}
	}
	if len(found) == 1 {
		return found[0]
	}
	return name
}
