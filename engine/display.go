package engine

import (
	"slices"
	"strconv"
	"strings"

	"synod/internal/persistent"
	"synod/internal/prose"
	"synod/internal/usertext"
)

// Files, fields, messages and facts name nodes by their IDs, in a notation on which fingerprints depend.
// This file turns them into what users see, and leaves the users' own keys and values as typed.

// Protocol returns the protocol of the system for displaying this state: its [Protocol.Named] does not
// change the keys and values that users have written so far, and its [Protocol.Format] knows the run.
func (w *World) Protocol() *Protocol {
	if w.sys.protocol.nameReplacer == nil && w.sys.protocol.format == nil && !w.isOutsideModel {
		return w.sys.protocol
	}
	p := *w.sys.protocol
	p.world = w
	if p.nameReplacer != nil {
		p.nameReplacer = p.nameReplacer.Except(w.isInUserWord)
	}
	return &p
}

// Format returns a text in the notation of the screen, still with node IDs; see Setup.Format.
func (p *Protocol) Format(form, key, text string) string {
	if p.format == nil {
		return text
	}
	return p.format(p.world, form, key, text)
}

// Card returns the card that a node declares, or false if it has none.
func (w *World) Card(id NodeID) (Card, bool) {
	if w.sys.setup.Card != nil {
		return w.sys.setup.Card(w, id), true
	}
	if node, declared := w.Node(id).(CardNode); declared {
		return node.Card(), true
	}
	return Card{}, false
}

// Narrate fills a template of a rule that the step applies, for display. It formats each argument as
// Rule.Args declares, and leaves the rest of the sentence alone.
func (s *Step) Narrate(y Why, template string) string {
	p := s.From.sys.protocol
	var kinds []string
	if rule := p.Rule(y.Rule); rule != nil {
		kinds = strings.Fields(rule.Args)
	}
	return prose.Expand(template, func(name string) (string, bool) {
		text, known := y.lookupPlaceholder(name)
		n, _ := strconv.Atoi(name)
		if !known || n < 1 || n > len(kinds) {
			return p.Named(text), known
		}
		switch kinds[n-1] {
		case "key", "value", "text":
			return text, true
		case "node", "ballot":
			return p.Named(text), true
		}
		if p.nameReplacer == nil && p.format == nil {
			return text, true
		}
		key := ""
		if at := slices.Index(kinds, "key"); at >= 0 && at < len(y.Args) {
			key = y.Args[at]
		}
		after := s.World().Protocol()
		return after.Named(after.Format(kinds[n-1], key, text)), true
	})
}

// NamedCall returns the arguments of a call with display names for those that name nodes.
func (p *Protocol) NamedCall(name string, args []string) []string {
	for i := range p.Roles {
		if spec := p.Roles[i].findCall(name); spec != nil {
			return spec.mapNodeArgs(args, p.NodeName)
		}
	}
	return args
}

// newUserWords returns a test for the keys and values of the operations that have returned. A field
// of the fold's generic type would be compiled again in every package that imports this one.
func (sys *System) newUserWords() func(History, string) bool {
	add := func(words persistent.Map[string, bool], h History) persistent.Map[string, bool] {
		for _, word := range sys.keysAndValues(h.Last()) {
			if !words.Get(word) {
				words = words.Set(word, true)
			}
		}
		return words
	}
	fold := &HistoryFold[persistent.Map[string, bool]]{Add: add}
	return func(h History, word string) bool { return fold.Over(h).Get(word) }
}

// userArgNames are the names of the arguments that hold a key or a value.
var userArgNames = []string{"key", "value", "old", "new", "lock", "message", "op", "word", "echo", "element", "msg"}

// keysAndValues returns the arguments of an operation that are declared as its key or its value. An
// operation from before the start may have no client, so any role may declare it.
func (sys *System) keysAndValues(op *Op) (words []string) {
	for r := range sys.protocol.Roles {
		spec := sys.protocol.Roles[r].findCall(op.Name)
		for i := 0; spec != nil && i < min(len(op.Args), len(spec.Args)); i++ {
			isCompared := op.Name == "cas" && !spec.Args[i].Optional // elsewhere, "from" and "to" may be nodes
			if isCompared || slices.Contains(userArgNames, spec.Args[i].Name) {
				words = append(words, op.Args[i])
			}
		}
	}
	return words
}

// isUserWord reports whether word is a key or a value of the run up to w.
func (w *World) isUserWord(word string) bool {
	isArgument := func(op *Op) bool {
		return slices.Contains(op.Args, word) && slices.Contains(w.sys.keysAndValues(op), word)
	}
	isAtStart := func(start *Setup) bool {
		isInitial := func(f First) bool { return f.Key == word || f.Value == word }
		isOpen := func(op Op) bool { return isArgument(&op) }
		isProposed := func(f Fact) bool { return f.Kind == "proposed" && f.Value == word }
		return slices.ContainsFunc(start.First, isInitial) || slices.ContainsFunc(start.Open, isOpen) ||
			slices.ContainsFunc(start.Facts, isProposed)
	}
	isAssumed := w.history.start != nil && isAtStart(w.history.start)
	return isAssumed || isAtStart(&w.sys.setup) || slices.ContainsFunc(w.history.pending, isArgument) || w.sys.userWords(w.history, word)
}

// isInUserWord reports whether text[at] is part of a key or a value of the run up to w, which may be
// nil.
func (w *World) isInUserWord(text string, at int) bool {
	if w == nil {
		return false
	}
	isWordRune := func(r rune) bool { return usertext.IsAlphanumeric(r) || strings.ContainsRune(usertext.WordSigns, r) }
	from := len(strings.TrimRightFunc(text[:at], isWordRune))
	to := len(text) - len(strings.TrimLeftFunc(text[at:], isWordRune))
	// The word may be one part of put:key:value or of a path, and may end a sentence.
	isSeparator := func(i int) bool { return i < from || i == to || text[i] == ':' || text[i] == '/' || text[i:to] == "." }
	for start := from; start <= at; start++ {
		for end := at + 1; end <= to && isSeparator(start-1); end++ {
			if isSeparator(end) && w.isUserWord(text[start:end]) {
				return true
			}
		}
	}
	return false
}
