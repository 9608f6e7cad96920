package engine

import "slices"

// Recompute computes the fingerprint of a state from scratch. It is the reference for the
// incremental updates that steps make.
func Recompute(w *World) uint64 {
	var fp uint64
	for i, s := range w.slots {
		t, _ := hashSlot(i, slot{node: s.node, timers: s.timers}, nil)
		fp += t
	}
	for h, state := range w.hosts {
		fp += w.sys.hashHostState(h, state)
	}
	var links []uint32
	for _, e := range w.Flight() {
		if w.sys.cfg.Network != Fifo {
			fp += e.hash
		} else {
			links = append(links, e.Link())
		}
	}
	slices.Sort(links)
	for _, l := range slices.Compact(links) {
		fp += hashLink(l, hashQueue(l, w.Flight(), 0))
	}
	for _, c := range w.cuts {
		fp += hashCut(c)
	}
	for _, k := range w.facts.kinds {
		for f := range w.facts.Of(k.kind) {
			t, _ := f.hash(nil)
			fp += t
		}
	}
	for _, op := range w.history.Ops() {
		fp += op.hash()
	}
	return fp + w.used.hash(&w.sys.cfg.Menu)
}

// Add exposes withFact to external tests.
func (fs Facts) Add(f Fact) Facts { return fs.withFact(f) }

// ParseRules exposes parseRules to external tests.
var ParseRules = parseRules
