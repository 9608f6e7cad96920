package whatif

import (
	"cmp"
	"fmt"
	"slices"
	"sort"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/progress"
	"synod/internal/prose"
	"synod/ui/internal/observe/outlook"
	"synod/ui/internal/playback/recap"
)

// This file finds what the faults have cost although no answer shows it: a takeover, or a longer wait.

// A wait counts as longer from minExtraWait on, or from minExtraLatencies in a slow network. Less may be mere jitter.
const (
	minExtraWait      = 4 * time.Second
	minExtraLatencies = 4
)

// longerWait is a request that succeeds in both runs, but takes much longer in the changed one.
type longerWait struct {
	request   *requestResults
	extra     time.Duration
	isForLock bool
}

// listLongerWaits returns such requests, the longest first. A script has no times to compare.
func (p *runPair) listLongerWaits() (waits []longerWait) {
	if p.changed.script != nil {
		return nil
	}

	for i, r := range p.requests {
		if r.baseline.state != succeeded || r.changed.state != succeeded {
			continue
		}
		usual, _ := p.baseline.measureWait(r.key)
		actual, halfway := p.changed.measureWait(r.key)
		if actual-usual < max(minExtraWait, minExtraLatencies*p.changed.Latency) {
			continue
		}

		isForLock := hasStakeInLock(halfway.State(), r.call.From)
		if !isForLock || !p.hasLostContender(r.key, halfway) {
			waits = append(waits, longerWait{&p.requests[i], actual - usual, isForLock})
		}
	}

	slices.SortStableFunc(waits, func(a, b longerWait) int { return cmp.Compare(b.extra, a.extra) })
	return waits
}

// hasLostContender reports whether a request of the changed run begins after a crashed client has left the lock's line.
// The baseline then lacks that client's calls too, so its line is shorter than that of a real run.
func (p *runPair) hasLostContender(key requestKey, halfway *timeline.Point) bool {
	request, _ := p.changed.findRequest(key)
	w := p.changed.path[max(0, request.step-p.changed.start().Step)].point.State()
	return slices.ContainsFunc(w.System().Nodes(), func(n engine.NodeSpec) bool {
		_, takesLocks := n.Node.(progress.LockClient)
		isInLine := hasStakeInLock(w, n.ID) || hasStakeInLock(halfway.State(), n.ID) // its last request may arrive late
		return takesLocks && !w.Up(n.ID) && !isInLine
	})
}

// measureWait returns how long a request that has ended was open on this side, and the point halfway through.
func (s *side) measureWait(key requestKey) (length time.Duration, halfway *timeline.Point) {
	request, isTracked := s.findRequest(key)
	if !isTracked { // it had ended before the comparison starts
		return 0, nil
	}

	path := s.path[max(0, request.step-s.start().Step):]
	end := sort.Search(len(path)-1, func(i int) bool {
		op := findOp(path[i].point.State(), request.opID)
		return op != nil && op.Outcome != engine.Pending
	})
	return path[end].at.elapsed - path[0].at.elapsed, path[end/2].point
}

// hasStakeInLock reports whether a client holds a lock in w, or has a place in its line.
func hasStakeInLock(w *engine.World, client engine.NodeID) bool {
	_, takesLocks := w.Node(client).(progress.LockClient)
	return takesLocks && outlook.FindStakes(w)[string(client)] != ""
}

// keepLockWaits returns the waits that were spent in line for a lock.
func keepLockWaits(waits []longerWait) []longerWait {
	return slices.DeleteFunc(slices.Clone(waits), func(wait longerWait) bool { return !wait.isForLock })
}

// describeWaits returns a clause such as "c1's lock(door) waited 18 s longer", or "" if there are no waits.
func (p *runPair) describeWaits(waits []longerWait) string {
	if len(waits) == 0 {
		return ""
	}

	w := p.changed.World()
	longest := fmt.Sprintf("%.0f s longer", waits[0].extra.Seconds())
	if len(waits) == 1 {
		return nameRequest(w, waits[0].request.call) + " waited " + longest
	}

	clients := prose.FormatEach(waits, func(wait longerWait) string { return nameNode(w, wait.request.call.From) })
	slices.Sort(clients)
	return prose.List(slices.Compact(clients)) + " waited up to " + longest
}

// explainLockWaits returns the protocol's sentence on the lock of a crashed client if others have waited for it, or "".
func (p *runPair) explainLockWaits(waits []longerWait) string {
	if len(keepLockWaits(waits)) == 0 {
		return ""
	}

	for _, fault := range p.changed.experiment.faults {
		if fault.Choice.Verb != engine.CrashHost {
			continue
		}
		if stake := outlook.FindStakes(fault.Before.State())[string(fault.Choice.From)]; stake != "" {
			return strings.TrimSpace(stake)
		}
	}
	return ""
}

// describeTakeover returns a text such as "S2 took over" if the leader changes more often in the changed run, or else "".
func (p *runPair) describeTakeover() string {
	count := func(s *side) int { return recap.CountTakeovers(s.start().State(), s.World()) }
	if count(p.changed) <= count(p.baseline) {
		return ""
	}
	if leader := p.findNewLeader(); leader != "" {
		return nameNode(p.changed.World(), leader) + " took over"
	}
	return "The " + cmp.Or(outlook.Vocabulary(p.changed.World().System()).Leader, "leader") + " changed" // and has changed back, or is gone
}

// remarkOnCost returns a sentence about a takeover or a wait for a lock, for a headline that is about something else, or "".
func (p *runPair) remarkOnCost(waits []longerWait) string {
	return cmp.Or(p.describeTakeover(), p.describeWaits(keepLockWaits(waits)))
}
