package engine

import (
	"slices"
	"strings"

	"synod/engine/internal/symmetry"
)

// The model checker omits what a question cannot observe. This file lets it find out what that is.

// Pruner is a node with fields that, in some states, are kept only for display. Prune returns a copy
// with those fields cleared, so that the model checker counts states that differ only in them as
// one. No later step of the node, limit or property may depend on a cleared field.
type Pruner interface {
	Prune() Node
}

// PruneHost returns h, a state of the i-th host, with each [Pruner] pruned.
func (ck *Checker) PruneHost(i int, h Host) Host {
	for k, n := range ck.sys.nodesOn[i] {
		if node, ok := h.slots[k].node.(Pruner); ok {
			h.slots = slices.Clone(h.slots)
			h.slots[k].node = node.Prune()
			h.slots[k].hash, _ = hashSlot(n, h.slots[k], nil)
		}
	}
	return h
}

// Watched returns the same set, which calls onRead with the kind of fact that each lookup asks for,
// or with "" if it depends on all kinds.
func (*Checker) Watched(fs Facts, onRead func(kind string)) Facts {
	fs.onRead = onRead
	return fs
}

func (fs *Facts) noteRead(kind string) {
	if fs.onRead != nil {
		fs.onRead(kind)
	}
}

// Derives reports whether Setup.Derive may conclude something when f is recorded. It is false only
// if Derive returns without a conclusion and without looking at any earlier fact.
func (ck *Checker) Derives(f Fact) (may bool) {
	if derive := ck.sys.setup.Derive; derive != nil {
		none := ck.Watched(Facts{protocol: ck.sys.protocol}, func(string) { may = true })
		derive(none, f, func(Fact) { may = true })
	}
	return may
}

// Explain is [Checker.Deliver], but also returns the IDs of the rules that the step applies, separated
// by spaces.
func (ck *Checker) Explain(i int, h Host, m *Message) (o Local, rules string, err error) {
	l := ck.lab()
	l.s.Explain = true
	o, err = ck.Deliver(i, h, m)
	l.s.Explain = false
	ids := make([]string, len(l.s.Whys))
	for k, why := range l.s.Whys {
		ids[k] = why.Rule
	}
	return o, strings.Join(ids, " "), err
}

// Rename applies r to h, a state of the i-th host, and to a message for it. The resulting state
// belongs to host r[i].
func (ck *Checker) Rename(r symmetry.Renaming, i int, h Host, m *Message) (Host, *Message) {
	renamed := ck.sys.renameHost(r, h)
	for k, n := range ck.sys.nodesOn[r[i]] {
		renamed.slots[k].hash, _ = hashSlot(n, renamed.slots[k], nil)
	}
	if m != nil {
		m = ck.sys.renameMessage(r, m)
	}
	return renamed, m
}

// CallReductions returns Setup.AlikeRoutes and Setup.Settled. The first is false once a step has been
// taken, if a ban may single out a node, or if crashes have other losses than the default.
func (ck *Checker) CallReductions() (alikeRoutes bool, settled func(string, History, []Choice) bool) {
	w, sys := ck.w, ck.sys
	isSpecific := func(b Ban) bool {
		return b.While != "" || slices.ContainsFunc(sys.nodes, func(n NodeSpec) bool { return strings.Contains(b.Line(), string(n.ID)) })
	}
	menu := &sys.cfg.Menu
	return sys.setup.AlikeRoutes && w.steps == 0 && len(menu.Losses) == 0 && !slices.ContainsFunc(menu.Never, isSpecific), sys.setup.Settled
}
