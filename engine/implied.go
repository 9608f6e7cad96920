package engine

import "slices"

// ImpliedTimer is a timer that follows from a node's state instead of being armed, such as one for
// each open request. It fires like any other and runs down in simulated time. It is not stored, so a
// protocol can gain one without changing the fingerprints of its recordings.
type ImpliedTimer struct {
	Name string // described by one of Role.Timers
	// PartOf names an armed timer that does what all of its parts do. In simulated time the parts run
	// down instead of it.
	PartOf string
	// Offered puts the timer among the choices of [World.Enabled], and so into searches.
	Offered bool
}

// impliedTimers returns the timers that the state of node n implies, or none if its host is down. One of them may
// be armed as well, and then counts once.
func (w *World) impliedTimers(n int) []ImpliedTimer {
	implied := w.sys.roles[n].Implied
	if implied == nil || w.hosts[w.sys.hostOf[n]].down {
		return nil
	}
	return implied(w.slots[n].node)
}

// impliesTimer reports whether the state of node n implies the named timer.
func (w *World) impliesTimer(n int, name string) bool {
	return slices.ContainsFunc(w.impliedTimers(n), func(t ImpliedTimer) bool { return t.Name == name })
}

func (w *World) appendImpliedFires(out []Choice) []Choice {
	for n := range w.slots {
		for _, t := range w.impliedTimers(n) {
			id := w.sys.nodes[n].ID
			if t.Offered && !slices.ContainsFunc(w.Timers(id), func(armed Timer) bool { return armed.Name == t.Name }) {
				out = append(out, Choice{Verb: FireTimer, From: id, Kind: t.Name})
			}
		}
	}
	return out
}
