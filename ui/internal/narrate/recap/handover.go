package recap

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/outlook"
)

// readHandover adds a finding if f.Request, which has succeeded, is the first to get a lock after its holder has crashed.
func (s *summarizer) readHandover(f Finding) {
	lock := f.Request[0]
	call, _ := CallOf(lock).SplitVia()
	hasStake := func(p *timeline.Point, client engine.NodeID) bool {
		return outlook.FindStakes(p.State())[string(client)] != ""
	}
	if call.Key == "" || !outlook.TakesLocks(s.w, lock.Client) {
		return
	}

	for _, crash := range s.crashes {
		holder := crash.Choice.From
		isKnown := slices.ContainsFunc(s.Findings, Finding{Kind: Handover, Subject: string(holder)}.Is)
		if isKnown || holder == lock.Client || crash.Step > f.At.Step || !hasStake(crash.Parent, holder) {
			continue
		}

		// The holder had got the same lock, and has made no request since its crash.
		call.From = holder
		if !hasKeptLock(crash.State(), call) || findLastOp(crash.State(), holder).ID != findLastOp(f.At.State(), holder).ID {
			continue
		}

		// A request for a lock is one that puts something at stake.
		if since := PointsSinceCall(f.At, lock); since != nil && !hasStake(since[0], lock.Client) && hasStake(f.At, lock.Client) {
			f.Kind, f.Subject = Handover, string(holder)
			s.add(f)
		}
	}
}

// hasKeptLock reports whether a client's latest call for a lock has succeeded, and the client has since only worked under
// that lock. Such a request has a key, which the one that gives a lock up has not.
func hasKeptLock(w *engine.World, lock engine.Choice) bool {
	for op := range w.History().Recent() {
		if op.Client != lock.From {
			continue
		}
		if call, _ := CallOf(op).SplitVia(); call.Kind == lock.Kind || call.Key == "" {
			return op.Outcome == engine.OK && IsSameCall(call, lock)
		}
	}
	return false
}

// findLastOp returns the latest operation of a client in w, or nil.
func findLastOp(w *engine.World, client engine.NodeID) *engine.Op {
	for op := range w.History().Recent() {
		if op.Client == client {
			return op
		}
	}
	return nil
}
