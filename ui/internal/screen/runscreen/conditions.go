package runscreen

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/playback/explain"
	"synod/ui/internal/playback/sim"
	"synod/ui/show"
)

// This file finds the standing conditions that follow from the simulation rather than from the state.

// clusterStatus returns the items of the status line. What keeps the cluster from making progress comes first.
func (f *frame) clusterStatus() []network.StatusItem {
	r := f.Run
	if comparesTwoRuns := f.plan.outcome() != nil; comparesTwoRuns {
		return r.Network().Settings(r.Time.Start().State()) // nothing else is true of both
	}

	view := r.NetworkView(&r.View)
	items := r.Network().Status(view)
	if isLocalView := view.Eyes != nil; isLocalView {
		return items // a single node cannot know the rest
	}

	isBlocked := len(items) > 0 && items[0].Condition == network.Blocked
	if delayed := len(r.Delayed().In(r.View.World)); delayed > 0 {
		item := conditionItem(network.AtRisk, network.Select, prose.Count(delayed, "message", "messages")+" delayed", fmt.Sprintf("%d delayed", delayed))
		if isBlocked {
			return slices.Insert(items, 1, item)
		}
		return slices.Insert(items, 0, item)
	}

	hidesOutcome := view.Covers
	if r.Timed() && !hidesOutcome && !isBlocked {
		if item, found := f.findTimingProblem(); found {
			return slices.Insert(items, 0, item)
		}
	}
	return items
}

// findTimingProblem returns a status item for a wait that will never end, or else for a timeout that is too
// short for the network's latency.
func (f *frame) findTimingProblem() (item network.StatusItem, found bool) {
	r := f.Run
	long, short := explain.EndlessWait(r.View.Point)
	waitsForEver := long != "" && r.Idle() && !r.Sim.PutsOffStep()
	if waitsForEver {
		return conditionItem(network.Blocked, network.Danger, long, short), true
	}
	return findShortTimeout(r.View.World, r.Sim.Latency)
}

func conditionItem(c network.Condition, style network.Style, long, short string) network.StatusItem {
	return network.StatusItem{
		Long:      network.Line{{Text: show.Clean(long), Style: style | network.Bold}},
		Short:     network.Line{{Text: show.Clean(short), Style: style | network.Bold}},
		Condition: c,
	}
}

// findShortTimeout finds an armed timeout that can fire before a reply is due at the given latency.
func findShortTimeout(w *engine.World, latency time.Duration) (network.StatusItem, bool) {
	roundTrip := 2 * latency
	for _, node := range w.System().Nodes() {
		for _, timer := range w.Timers(node.ID) {
			spec := w.System().Role(node.ID).Timer(timer.Name)
			least, most := time.Duration(spec.Ticks[0])*sim.Tick, time.Duration(spec.Ticks[1])*sim.Tick
			followsClock := timer.At >= 0
			if !spec.Bar || followsClock || least == 0 || roundTrip <= least {
				continue
			}
			name := "the " + timer.Name + " timeout"
			if strings.Contains(timer.Name, "timeout") {
				name = "the timeout"
			}
			verb, span := "exceeds", fmt.Sprintf("%g–%g", least.Seconds(), most.Seconds())
			if roundTrip <= most {
				verb = "can exceed"
			}
			if least == most {
				span = fmt.Sprintf("%g", least.Seconds())
			}
			long := fmt.Sprintf("a round trip (%g s) %s %s (%s s)", roundTrip.Seconds(), verb, name, span)
			return conditionItem(network.AtRisk, network.Select, long, "a round trip "+verb+" "+name), true
		}
	}
	return network.StatusItem{}, false
}
