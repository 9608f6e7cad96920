package engine

import (
	"cmp"
	"errors"
	"slices"
	"strings"
)

// A pattern is a Choice whose empty fields match anything. Patterns select messages in flight
// ('deliver all prepare') and the choices that a Ban excludes.

// AllLine formats a pattern in the syntax of script.ParseAll.
func (c Choice) AllLine() string {
	ends := ""
	if c.From != "" || c.To != "" {
		ends = " " + cmp.Or(string(c.From), wildcard) + ">" + cmp.Or(string(c.To), wildcard)
	}
	if c.Kind == "" && c.Key+c.Text != "" {
		c.Kind = wildcard
	}
	return c.Verb.String() + " all" + ends + c.formatMessage()
}

// KnowsAll returns the pattern with display names replaced by node and message kind IDs, or an
// error if it refers to something that the system does not have.
func (sys *System) KnowsAll(pattern Choice) (Choice, error) {
	c, err := sys.resolvePattern(sys.normalizeIDs(pattern))
	if refusal := (&Refusal{}); errors.As(err, &refusal) {
		err = sys.patternError(c, refusal.Reason)
	}
	return c, err
}

// patternError returns the error for a pattern that cannot be applied.
func (sys *System) patternError(pattern Choice, reason string) error {
	return errors.New("cannot " + sys.protocol.namedAsWritten(pattern.AllLine()+": "+reason))
}

// All expands a pattern into one choice per matching message in flight, in send order. If there is
// none, the error explains why.
func (w *World) All(pattern Choice) ([]Choice, error) {
	resolved, err := w.sys.KnowsAll(pattern)
	if err != nil {
		return nil, err
	}
	byName := resolved
	byName.Kind = w.sys.kindByFirstWord(pattern.Kind) // the ID of one kind may be the display name of another
	if byName != resolved && !w.hasMatch(resolved) && w.hasMatch(byName) {
		resolved = byName
	}
	var out []Choice
	var others truncatedList
	reason := ""
	for _, e := range w.Flight() {
		c := e.Choice(pattern.Verb)
		if !(&Ban{Choice: resolved}).matches(c) {
			others.add(e.Line())
			continue
		}
		why := w.Blocked(e.Message)
		if pattern.Verb == DeliverMsg && why != "" && w.sys.cfg.Network != Fifo {
			// on a FIFO link it may only be waiting for its predecessors
			reason = "the messages in flight are blocked: " + why
			continue
		}
		out = append(out, c)
	}
	switch {
	case len(out) > 0:
		return out, nil
	case reason == "" && others.n == 0:
		reason = "no message is in flight"
	case reason == "":
		reason = "no such message is in flight, only " + others.String()
	}
	return nil, w.sys.patternError(resolved, reason)
}

// hasMatch reports whether a message in flight matches a resolved pattern.
func (w *World) hasMatch(pattern Choice) bool {
	ban := Ban{Choice: pattern}
	return slices.ContainsFunc(w.Flight(), func(e Envelope) bool { return ban.matches(e.Choice(pattern.Verb)) })
}

// wildcard matches any name or word in a pattern.
const wildcard = "*"

func (c Choice) formatPattern() string {
	idOrWildcard := func(id NodeID) NodeID {
		return cmp.Or(id, wildcard)
	}
	bare := c.From == "" && c.To == "" && c.Kind == ""
	if (bare && c.Key == "") || c.Verb == HealLink {
		return c.Verb.String()
	}
	c.From = idOrWildcard(c.From)
	if c.Verb.OfMessage() || c.Verb == CutLink {
		c.To = idOrWildcard(c.To)
	}
	if c.Kind == "" && ((c.Verb.OfMessage() && c.Key+c.Text != "") || (c.Verb == CallOp && c.Key != "")) {
		c.Kind = wildcard
	}
	if c.Verb == AdvanceClock {
		return "clock " + string(c.From)
	}
	return strings.TrimSpace(c.Line())
}

// resolvePattern replaces display names in a pattern with node and message kind IDs. It returns an
// error if the pattern refers to something that the system does not have.
func (sys *System) resolvePattern(c Choice) (Choice, error) {
	c = sys.normalizeIDs(c)
	if c.Verb.OfMessage() && sys.protocol.Kind(c.Kind) == nil {
		c.Kind = sys.kindByFirstWord(c.Kind)
	}
	return c, sys.checkPattern(c)
}

// kindByFirstWord returns the ID of the first message kind with a display name whose first word is
// word, or word itself if there is none.
func (sys *System) kindByFirstWord(word string) string {
	for _, k := range sys.declared.Kinds {
		for _, name := range sys.declared.allKindDisplayNames(k.ID) {
			if first, _, _ := strings.Cut(name, " "); word != "" && first == word {
				return k.ID
			}
		}
	}
	return word
}

func (sys *System) checkPattern(c Choice) error {
	_, via := c.SplitVia()
	for _, id := range []NodeID{c.From, c.To, via} {
		_, node := sys.byNode[id]
		_, host := sys.byHost[HostID(id)]
		if id != "" && !node && !host {
			return refusalf(c, "there is no node %s; expected %s", id, sys.Nearest(string(id), sys.NodeNames()))
		}
	}
	switch {
	case c.Verb.OfMessage():
		return sys.checkKind(c)
	case c.Verb == CallOp && c.Kind != "":
		for i := range sys.protocol.Roles {
			if sys.protocol.Roles[i].findCall(c.Kind) != nil {
				return nil
			}
		}
		return refusalf(c, "protocol %s has no operation '%s'", sys.protocol.Name, c.Kind)
	}
	return nil
}
