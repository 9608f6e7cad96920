package journal

import (
	"fmt"

	"synod/engine"
	"synod/paxos/members"
)

// progressNeeds returns the conditions for progress, which explain why a run is stuck.
func (c *cluster) progressNeeds() []engine.Need {
	needs := []engine.Need{
		{
			ID:        "majority",
			Statement: "A majority of the JournalNodes is up.",
			Missing:   func(w *engine.World) []string { return c.journalnodes.TooFew(w, c.quorum) },
		},
		{ID: "reached", Statement: "The waiting NameNode is connected to a majority in both directions.", Missing: c.missingQuorum},
		{ID: "no-higher-epoch", Statement: "No majority has promised a higher epoch.", Missing: c.supersededWriters},
	}
	if c.useFencing {
		needs = append(needs, engine.Need{
			ID:        "fenced",
			Statement: "The other NameNodes are up and reachable, so that they can be fenced.",
			Missing:   c.missingFencing,
		})
	}
	return needs
}

// missingFencing reports the NameNodes that cannot be fenced because they are down or unreachable.
func (c *cluster) missingFencing(w *engine.World) (out []string) {
	c.forEachWaiting(w, func(id engine.NodeID, n namenode) {
		if lost := n.unfenced &^ c.namenodes.Linked(w, id); lost != 0 {
			out = append(out, fmt.Sprintf("%s cannot fence %s", id, c.namenodes.Names(lost)))
		}
	})
	return out
}

// forEachWaiting calls f for each NameNode that is up and waiting for responses.
func (c *cluster) forEachWaiting(w *engine.World, f func(id engine.NodeID, n namenode)) {
	for _, id := range c.namenodes {
		if n := w.Node(id).(namenode); w.Up(id) && n.isWaiting() {
			f(id, n)
		}
	}
}

// missingQuorum reports each waiting NameNode that cannot reach a majority.
func (c *cluster) missingQuorum(w *engine.World) (out []string) {
	c.forEachWaiting(w, func(id engine.NodeID, n namenode) {
		out = append(out, c.journalnodes.Missing(id, c.journalnodes.Linked(w, id)&^n.failed, c.quorum, "")...)
	})
	return out
}

// supersededWriters reports each waiting NameNode that has lost its majority to a higher epoch.
func (c *cluster) supersededWriters(w *engine.World) (out []string) {
	c.forEachWaiting(w, func(id engine.NodeID, n namenode) {
		if n.phase != phaseGetState && n.phase != phaseFencing && n.isSuperseded(w) {
			lost := n.promisedHigher(w)
			out = append(out,
				fmt.Sprintf("%s of epoch %d is superseded: %s promised a higher epoch", id, n.epoch, members.SaidText(c.journalnodes.Names(lost))))
		}
	})
	return out
}

// isSuperseded reports whether too many JournalNodes have promised a higher epoch for this NameNode to write.
func (n namenode) isSuperseded(w *engine.World) bool {
	return !n.quorum.Has(n.journalnodes.All() &^ n.promisedHigher(w))
}

// promisedHigher returns the JournalNodes that have promised an epoch above this NameNode's.
func (n namenode) promisedHigher(w *engine.World) (lost nodeSet) {
	for _, id := range n.journalnodes {
		if w.Node(id).(journalnode).lastPromisedEpoch > n.epoch {
			lost |= n.journalnodes.Bit(id)
		}
	}
	return lost
}
