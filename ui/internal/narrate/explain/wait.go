package explain

import (
	"synod/engine"
	"synod/engine/timeline"
)

// ExplainEndlessWait explains why a request is pending at p, for a cluster in which nothing is left to
// happen. It returns a long and a short form, or "" if no request waits for a lost message.
func ExplainEndlessWait(p *timeline.Point) (long, short string) {
	w := p.World
	for _, op := range w.History().AllPending() {
		// A timer that stands still shows that the client waits on purpose, as it does in the queue for a lock.
		hasTimer := len(w.Timers(op.Client)) > 0
		if w.Up(op.Client) && !hasTimer && isWaitingSinceLoss(p, op) {
			short = nameNode(w.System(), op.Client) + " waits for a lost message"
			return short + "; nothing resends it", short
		}
	}
	return "", ""
}

// isWaitingSinceLoss reports whether a message was dropped, or a node crashed with the requests that
// it held, while op was pending at the steps up to p.
func isWaitingSinceLoss(p *timeline.Point, op *engine.Op) bool {
	for ; p.Parent != nil && p.World != nil; p = p.Parent {
		if pending := p.World.History().Pending(op.Client); pending == nil || pending.ID != op.ID {
			return false
		}
		if p.Choice.Verb == engine.DropMsg || p.Choice.Verb == engine.CrashHost {
			return true
		}
	}
	return false
}
