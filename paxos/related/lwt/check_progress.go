package lwt

import (
	"fmt"

	"synod/engine"
)

// progressNeeds returns the conditions for progress; safety depends on none of them. Each diagnose
// method returns one line per violation, or nothing if its condition is met.
func (c *cluster) progressNeeds() []engine.Need {
	return []engine.Need{
		{
			ID:        "quorum",
			Statement: "A quorum of replicas is up and connected to a waiting coordinator in both directions.",
			Missing:   c.diagnoseQuorum,
		},
		{ID: "no-higher-ballot", Statement: "A quorum of replicas has not promised a higher ballot.", Missing: c.diagnosePreemption},
	}
}

// activeCoordinators returns the coordinators that are up and have an operation in progress.
func (c *cluster) activeCoordinators(w *engine.World) (out []engine.NodeID) {
	for _, id := range c.coordinators {
		if w.Up(id) && w.Node(id).(coordinator).phase != idle {
			out = append(out, id)
		}
	}
	return out
}

// diagnoseQuorum describes each active node that cannot reach a quorum.
func (c *cluster) diagnoseQuorum(w *engine.World) (out []string) {
	for _, id := range c.activeCoordinators(w) {
		out = append(out, c.replicas.Missing(id, c.replicas.Linked(w, id), c.quorum, "")...)
	}
	return out
}

// diagnosePreemption describes each active ballot that can no longer win a quorum because of
// promises to higher ballots.
func (c *cluster) diagnosePreemption(w *engine.World) (out []string) {
	for _, id := range c.activeCoordinators(w) {
		co := w.Node(id).(coordinator)
		if co.phase != preparing && co.phase != proposing {
			continue
		}
		var lost set
		for _, a := range c.replicas {
			if r := w.Node(a).(replica); co.ballot.Less(r.promised) && co.replies&c.replicas.Bit(a) == 0 {
				lost |= c.replicas.Bit(a)
			}
		}
		if !c.quorum.Has(c.replicas.All() &^ lost) {
			out = append(out, fmt.Sprintf("ballot %s of %s is preempted: %s promised a higher ballot", co.ballot, id, c.replicas.Names(lost)))
		}
	}
	return out
}
