package server

import (
	"fmt"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/history"
)

func properties() []engine.Property {
	reached := func(engine.Facts, engine.Fact) engine.Verdict { return engine.Holds() }
	return []engine.Property{
		{
			ID:    "ONE-LEADER-PER-EPOCH",
			Name:  "one leader a term",
			Reads: []string{"leads"},
			OnFact: func(before engine.Facts, f engine.Fact) engine.Verdict {
				for o := range before.With("leads", f.Key) {
					if o.Node != f.Node {
						return engine.Breaks(fmt.Sprintf("%s and %s lead term %s", o.Node, f.Node, f.Key))
					}
				}
				return engine.Holds()
			},
		},
		{ID: "SMS", Name: "one entry an index", Reads: []string{"applied"}, OnFact: func(before engine.Facts, f engine.Fact) engine.Verdict {
			for o := range before.With("applied", f.Key) {
				if o.Value != f.Value {
					return engine.Breaks(fmt.Sprintf("%s has applied %s as %s, and %s %s", o.Node, o.Value, f.Key, f.Node, f.Value))
				}
			}
			return engine.Holds()
		}},
		{
			ID:     "LEADER-COMPLETE",
			Name:   "later leaders have what is committed",
			Reads:  []string{"leads", "committed"},
			OnFact: checkLeaderCompleteness("committed"),
		},
		{ID: "ACK-DURABLE", Name: "what a client was told is kept", Reads: []string{"leads", "acked"}, OnFact: checkLeaderCompleteness("acked")},
		{ID: "LOG-MATCH", Name: "logs match", AtRest: true, OnWorld: checkLogMatching},
		history.Object{First: "nothing", Apply: func(state string, op *engine.Op) (string, string) {
			switch op.Name {
			case "propose":
				return op.Args[0], ""
			case "read":
				return state, state
			}
			return state, op.Value
		}}.LIN(),
		{ID: "SOME-LEADER", Name: "somebody leads", Sometimes: true, Reads: []string{"leads"}, OnFact: reached},
		{ID: "SOME-ACKED", Name: "a client is told", Sometimes: true, Reads: []string{"acked"}, OnFact: reached},
	}
}

// checkLeaderCompleteness returns a check that each entry reported by a fact of the given kind is
// in the log of every later leader. The key of such a fact is INDEX.TERM.
func checkLeaderCompleteness(kind string) func(engine.Facts, engine.Fact) engine.Verdict {
	check := func(leads, entry engine.Fact) (v engine.Verdict) {
		index, term, _ := strings.Cut(entry.Key, ".")
		if atoi(leads.Key) <= atoi(term) {
			return v
		}
		at, log := atoi(index), strings.Fields(leads.Value)
		if at > len(log) || log[at-1] != entry.Value {
			return engine.Breaks(fmt.Sprintf("%s leads term %s without %s, which %s had for committed in term %s",
				leads.Node, leads.Key, entry.Value, entry.Node, term))
		}
		return engine.Holds()
	}
	return func(before engine.Facts, f engine.Fact) (worst engine.Verdict) {
		other := "leads"
		if f.Kind == "leads" {
			other = kind
		}
		for o := range before.Of(other) {
			v := check(f, o)
			if f.Kind != "leads" {
				v = check(o, f)
			}
			if v.State > worst.State {
				worst = v
			}
		}
		return worst
	}
}

func atoi(s string) int { n, _ := strconv.Atoi(s); return n }

func checkLogMatching(w *engine.World) engine.Verdict {
	var disks []Disk
	for _, spec := range w.System().Nodes() {
		disks = append(disks, w.Node(spec.ID).(server).m.lib.Disk())
	}
	for i := range disks {
		for j := range i {
			if at := findMismatch(&disks[i], &disks[j]); at > 0 {
				return engine.Breaks(fmt.Sprintf("two logs agree on a later entry, and differ at %d", at))
			}
		}
	}
	return engine.Holds()
}

// findMismatch returns an index at which two logs differ although they agree on the term at that or
// a later index, or 0 if there is none.
func findMismatch(a, b *Disk) uint64 {
	from := max(a.Snapshot.Index, b.Snapshot.Index)
	same := false
	for i := min(a.Snapshot.Index+uint64(len(a.Log)), b.Snapshot.Index+uint64(len(b.Log))); i > from; i-- {
		x, y := a.Log[i-a.Snapshot.Index-1], b.Log[i-b.Snapshot.Index-1]
		same = same || x.Term == y.Term
		if same && (x.Term != y.Term || x.Data != y.Data || x.Change != y.Change) {
			return i
		}
	}
	return 0
}
