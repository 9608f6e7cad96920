package whatif

import (
	"slices"

	"synod/engine"
	"synod/internal/progress"
	"synod/ui/internal/playback/outlook"
	"synod/ui/show"
)

// damage is something that is wrong only at the end of the changed side. It is zero if there is none.
type damage struct {
	description       string
	canAffectRequests bool // a later request may fail or return another value because of it
}

// settledState plays a copy of the run a little further, without new requests, and returns its state. A replica
// whose update is still in flight then does not look stale.
func (s *side) settledState() *engine.World {
	r := s.Run
	r.Clients = false
	r.lastBusyAt = r.Now()
	for range maxWaitSteps {
		if !r.isSettling() || !r.Step() {
			break
		}
	}
	return r.World()
}

// findDamage returns the most serious problem that is left at the end of the changed run but not of the baseline.
// pronoun refers to the user's faults in the description: "it" or "the faults".
func (p *runPair) findDamage(pronoun string) damage {
	changed, baseline := p.changed.settledState(), p.baseline.settledState()
	changedOutlook, baselineOutlook := outlook.Of(changed), outlook.Of(baseline)
	with := "With " + pronoun + ", "

	if changedOutlook.IsBlocked && !baselineOutlook.IsBlocked {
		return damage{description: with + "the cluster is blocked. " + changedOutlook.Capacity, canAffectRequests: true}
	}
	if warning, found := findNewWarning(changed, baseline); found {
		return damage{description: "Only with " + pronoun + ": " + show.OnScreenIn(changed, warning), canAffectRequests: true}
	}
	if wait, found := findNewStuckWait(changedOutlook.Waits, baselineOutlook.Waits); found {
		node := nameNode(changed, engine.NodeID(wait.Node))
		isRetryHopeless := wait.Obstacle != ""
		return damage{
			description:       joinSentences(with+node+" still waits to "+wait.Goal+wait.Hindrance, wait.Obstacle),
			canAffectRequests: isRetryHopeless && !wait.IsPassive, // no request depends on a passive node, such as a learner
		}
	}
	if len(p.changed.Delayed.In(changed)) > len(p.baseline.Delayed.In(baseline)) {
		return damage{description: "A delayed message has yet to arrive"}
	}
	return damage{}
}

// findNewWarning returns a warning from the status of changed, such as "replicas differ", unless baseline has
// a warning of the same severity.
func findNewWarning(changed, baseline *engine.World) (text string, found bool) {
	for _, item := range changed.Status() {
		hasSameSeverity := func(other engine.Status) bool { return other.Warn == item.Warn && other.Blocks == item.Blocks }
		if (item.Warn || item.Blocks) && !slices.ContainsFunc(baseline.Status(), hasSameSeverity) {
			return item.Text, true
		}
	}
	return "", false
}

// findNewStuckWait returns a wait for replies that cannot finish in the changed run. It ignores the nodes that
// are waiting in the baseline too.
func findNewStuckWait(changed, baseline []progress.Wait) (stuck progress.Wait, found bool) {
	for _, wait := range changed {
		waitsAnyway := slices.ContainsFunc(baseline, func(other progress.Wait) bool { return other.Node == wait.Node })
		if !wait.CanFinish && !waitsAnyway {
			return wait, true
		}
	}
	return progress.Wait{}, false
}
