package multipaxos

import (
	"slices"

	"synod/engine"
)

// This file has the opening, in which the first commands come one after the other. It only sets the times of requests,
// and depends only on the state.

// openingCommands is the number of commands in the opening.
const openingCommands = 2

// isOpening implements [declare.Opening.IsRunning].
func (c *cluster) isOpening(w *engine.World) bool {
	return c.opensWithLog && countAnswered(w) < openingCommands && c.isUndisturbed(w)
}

// countAnswered returns the number of commands that have got their response, up to openingCommands.
func countAnswered(w *engine.World) (n int) {
	for op := range w.History().Recent() {
		if op.Outcome == engine.OK {
			n++
		}
		if n == openingCommands {
			break
		}
	}
	return n
}

// waitsNow implements [declare.Opening.WaitsNow]. The clients take turns.
func (c *cluster) waitsNow(w *engine.World, self engine.NodeID) bool {
	return len(w.History().AllPending()) > 0 || c.clients[w.History().Len()%len(c.clients)] != self
}

// isUndisturbed reports whether all nodes are up and linked, no client is retrying, and at most one ballot has begun.
// Heartbeats never cease, so the scheduler would not notice a client that waits for its turn in vain.
func (c *cluster) isUndisturbed(w *engine.World) bool {
	rounds := 0
	for _, id := range c.servers {
		rounds += w.Node(id).(server).tried.Round
	}
	isDown := func(n engine.NodeSpec) bool { return !w.Up(n.ID) }
	isRetrying := func(id engine.NodeID) bool { return w.Node(id).(client).retries > 0 }
	isHealthy := len(w.Cuts()) == 0 && !slices.ContainsFunc(w.System().Nodes(), isDown)
	return isHealthy && rounds <= 1 && !slices.ContainsFunc(c.clients, isRetrying)
}
