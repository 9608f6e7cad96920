package outlook

import (
	"slices"

	"synod/engine"
)

// Cure is the repairs that end a blockage. The zero value has none.
type Cure struct {
	Heals    bool // healing all links is one of them
	Restarts []engine.HostID
	NeedsAll bool // otherwise, any one of Restarts is enough
}

// Exists reports whether the cure has any repair.
func (c Cure) Exists() bool { return c.Heals || len(c.Restarts) > 0 }

// FindCure returns the cure for a cluster whose status is "blocked". It tries the repairs out, so the result is zero if
// none helps.
func FindCure(w *engine.World) Cure {
	if !hasBlockingStatus(w) {
		return Cure{}
	}

	repairs := listRepairs(w)
	failsAlone := func(repair engine.Choice) bool { return !isCuredBy(w, repair) }
	if sufficient := slices.DeleteFunc(slices.Clone(repairs), failsAlone); len(sufficient) > 0 {
		if sufficient[0].Verb == engine.HealLink { // a restart would leave the requests behind the partition stuck
			return Cure{Heals: true}
		}
		return newCure(sufficient, false)
	}
	if !isCuredBy(w, repairs...) {
		return Cure{}
	}

	// Leave out each repair that the others can do without.
	for i := len(repairs) - 1; i >= 0; i-- {
		if others := slices.Concat(repairs[:i], repairs[i+1:]); isCuredBy(w, others...) {
			repairs = others
		}
	}
	return newCure(repairs, true)
}

func newCure(repairs []engine.Choice, needsAll bool) Cure {
	cure := Cure{NeedsAll: needsAll}
	for _, repair := range repairs {
		if repair.Verb == engine.HealLink {
			cure.Heals = true
		} else {
			cure.Restarts = append(cure.Restarts, engine.HostID(repair.From))
		}
	}
	return cure
}

// listRepairs returns the steps that together end every outage.
func listRepairs(w *engine.World) (repairs []engine.Choice) {
	if len(w.Cuts()) > 0 {
		repairs = append(repairs, engine.Choice{Verb: engine.HealLink})
	}
	for _, host := range w.System().Hosts() {
		if !w.HostUp(host) {
			repairs = append(repairs, engine.Choice{Verb: engine.RestartHost, From: engine.NodeID(host)})
		}
	}
	return repairs
}

// isCuredBy reports whether new requests can get a quorum after some repairs.
func isCuredBy(w *engine.World, repairs ...engine.Choice) bool {
	for _, repair := range repairs {
		next, _, err := w.Take(repair)
		if err != nil {
			return false
		}
		w = next
	}
	return !hasBlockingStatus(w) && !Of(w).LacksQuorum
}

func hasBlockingStatus(w *engine.World) bool {
	return slices.ContainsFunc(w.Status(), func(item engine.Status) bool { return item.Blocks })
}
