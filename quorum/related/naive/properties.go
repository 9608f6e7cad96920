package naive

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/internal/persistent"
	"synod/quorum/sets"
)

func (c *cluster) properties() []engine.Property {
	kept := &engine.FactFold[persistent.Map[string, keptValues]]{Kind: "kept", Add: c.addKept}
	converge := func(w *engine.World) engine.Verdict { return c.checkConvergence(w, kept.Over(w.Facts())) }
	return []engine.Property{
		{ID: "CONVERGE", Name: "nodes converge", Short: "converge",
			Statement: "Two nodes that have received the same writes of a key hold the same value.",
			Source:    "Shapiro et al. 2011, strong eventual consistency", OnWorld: converge, AtRest: true},
		{ID: "FINISHED", Name: "no partial put", Breach: "a partial put", Short: "finished",
			Statement: "If some node has a value and its put is no longer in progress, the value was written to all nodes.",
			Source:    "a popular account of quorums", OnWorld: c.checkPutsFinish, AtRest: true},
	}
}

func (c *cluster) checkConvergence(w *engine.World, kept persistent.Map[string, keptValues]) (verdict engine.Verdict) {
	for key, values := range kept.All() {
		for i, a := range c.nodes {
			for j, b := range c.nodes {
				x, y := w.Node(a).(node).valueOf(key), w.Node(b).(node).valueOf(key)
				if a == b || x == nothing || !values.areSameAt(i, j) {
					continue
				}
				if x != y {
					return engine.Breaks(fmt.Sprintf("%s and %s have received the same writes of %s, but %s holds %s and %s holds %s",
						a, b, key, a, x, b, y))
				}
				verdict = engine.Holds()
			}
		}
	}
	return verdict
}

// keptValues summarizes which nodes were ever written which values of a key.
type keptValues struct {
	nodes  persistent.Map[string, sets.Set] // by value
	counts persistent.Map[sets.Set, int]    // the number of values that exactly these nodes have
}

func (c *cluster) addKept(keys persistent.Map[string, keptValues], f engine.Fact) persistent.Map[string, keptValues] {
	k := keys.Get(f.Key)
	was := k.nodes.Get(f.Value)
	now := was | sets.Of(slices.Index(c.nodes, f.Node))
	k.nodes, k.counts = k.nodes.Set(f.Value, now), k.counts.Set(was, k.counts.Get(was)-1).Set(now, k.counts.Get(now)+1)
	return keys.Set(f.Key, k)
}

// areSameAt reports whether the i-th and the j-th node were written the same values.
func (k keptValues) areSameAt(i, j int) bool {
	for nodes, n := range k.counts.All() {
		if n > 0 && (nodes&sets.Of(i) == 0) != (nodes&sets.Of(j) == 0) {
			return false
		}
	}
	return true
}

func (c *cluster) checkPutsFinish(w *engine.World) engine.Verdict {
	for _, put := range abandonedPuts.Over(w.History()) {
		key, value := put.Args[0], put.Args[1]
		for f := range keptByPair.With(w.Facts(), key+" "+value) {
			if !c.isPutInProgress(w, key, value) && !wasFinished(w.Facts(), key, value) {
				return engine.Breaks(fmt.Sprintf("%s has %s under %s, but it will never be written to %s", f.Node, value, key, c.nodes[len(c.nodes)-1]))
			}
		}
	}
	for f := range w.Facts().Of("kept") {
		if !c.isPutInProgress(w, f.Key, f.Value) {
			return engine.Holds()
		}
	}
	return engine.Verdict{}
}

func pairOf(f engine.Fact) string { return f.Key + " " + f.Value }

var (
	keptByPair     = engine.NewFactIndex("kept", pairOf)
	finishedByPair = engine.NewFactIndex("finished", pairOf)
	// abandonedPuts lists the puts whose front crashed. Only those can stop half way.
	abandonedPuts = &engine.HistoryFold[[]*engine.Op]{Add: func(puts []*engine.Op, h engine.History) []*engine.Op {
		if op := h.Last(); op.Name == "put" && op.Outcome != engine.OK {
			return persistent.Append(puts, op)
		}
		return puts
	}}
)

func wasFinished(facts engine.Facts, key, value string) bool {
	for range finishedByPair.With(facts, key+" "+value) {
		return true
	}
	return false
}

func (c *cluster) isPutInProgress(w *engine.World, key, value string) bool {
	for _, spec := range w.System().Nodes() {
		if f, ok := w.Node(spec.ID).(front); ok && f.put && f.pair == (pair{key, value}) {
			return true
		}
	}
	return false
}
