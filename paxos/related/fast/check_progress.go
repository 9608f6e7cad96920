package fast

import (
	"fmt"
	"strings"

	"synod/engine"
)

// progressNeeds returns the conditions for progress; safety depends on none of them. Each diagnose
// method returns one line per violation, or nothing if its condition is met.
func (c *cluster) progressNeeds() []engine.Need {
	return []engine.Need{
		{ID: "ballot", Statement: "A fast ballot is open, or a running coordinator leads a ballot.", Missing: c.diagnoseNoBallot},
		{
			ID:        "quorum",
			Statement: "A quorum of acceptors is up and connected to the proposing node in both directions.",
			Missing:   c.diagnoseQuorum,
		},
		{ID: "value", Statement: "A coordinator with a quorum of promises can determine what to propose.", Missing: c.diagnoseNoValue},
		{ID: "no-collision", Statement: "The open fast ballot has had no collision.", Missing: c.diagnoseCollision},
	}
}

// highestOpenBallot returns the highest ballot that is open at an acceptor that is up and has
// promised nothing higher, or the zero Ballot.
func (c *cluster) highestOpenBallot(w *engine.World) (top Ballot) {
	for _, id := range c.acceptors {
		if a := w.Node(id).(acceptor); w.Up(id) && a.opened == a.promised && top.Less(a.opened) {
			top = a.opened
		}
	}
	return top
}

// activeCoordinators returns the coordinators that are up and waiting for promises or votes.
func (c *cluster) activeCoordinators(w *engine.World) (out []engine.NodeID) {
	for _, id := range c.coordinators {
		if co := w.Node(id).(coordinator); w.Up(id) && (co.phase == preparing || co.phase == accepting) {
			out = append(out, id)
		}
	}
	return out
}

// activeProposers returns the proposers that are up and waiting for the outcome.
func (c *cluster) activeProposers(w *engine.World) (out []engine.NodeID) {
	for _, id := range c.proposers {
		if p := w.Node(id).(proposer); w.Up(id) && p.op != "" && p.learnt == "" {
			out = append(out, id)
		}
	}
	return out
}

// isOutcomeKnown reports whether some coordinator or proposer knows the chosen value.
func (c *cluster) isOutcomeKnown(w *engine.World) bool {
	for _, id := range c.coordinators {
		if w.Node(id).(coordinator).phase == done {
			return true
		}
	}
	for _, id := range c.proposers {
		if w.Node(id).(proposer).learnt != "" {
			return true
		}
	}
	return false
}

// diagnoseNoBallot returns a message if the outcome is unknown and no ballot is in progress.
func (c *cluster) diagnoseNoBallot(w *engine.World) []string {
	if c.isOutcomeKnown(w) || len(c.activeCoordinators(w)) > 0 || c.highestOpenBallot(w) != (Ballot{}) {
		return nil
	}
	return []string{"no fast ballot is open, and no running coordinator leads a ballot"}
}

// diagnoseQuorum describes each active node that cannot reach a quorum.
func (c *cluster) diagnoseQuorum(w *engine.World) (out []string) {
	if c.isOutcomeKnown(w) {
		return nil
	}
	for _, id := range c.activeCoordinators(w) {
		co := w.Node(id).(coordinator)
		q := c.quorumFor(co.tried)
		if co.phase == preparing {
			q = c.classicQuorum
		}
		out = append(out, c.acceptors.Missing(id, c.acceptors.Linked(w, id), q, "")...)
	}
	if len(c.activeCoordinators(w)) > 0 || c.highestOpenBallot(w) == (Ballot{}) {
		return out
	}
	for _, id := range c.activeProposers(w) {
		out = append(out, c.acceptors.Missing(id, c.acceptors.Linked(w, id), c.fastQuorum, "")...)
	}
	return out
}

// diagnoseNoValue describes each coordinator that has a quorum of promises but cannot determine a
// value to propose.
func (c *cluster) diagnoseNoValue(w *engine.World) (out []string) {
	for _, id := range c.activeCoordinators(w) {
		co := w.Node(id).(coordinator)
		if co.phase != preparing || !c.classicQuorum.Has(co.replies) {
			continue
		}
		switch candidates := co.reports.candidates(c, co.replies); {
		case len(candidates) > 1:
			out = append(out, fmt.Sprintf("%s cannot tell which of %s may have been chosen; it needs more promises for %s",
				id, strings.Join(candidates, ", "), co.tried))
		case len(candidates) == 0 && co.reports.anyValue() == "" && !isFast(co.tried):
			out = append(out,
				fmt.Sprintf("%s has no value for %s: no acceptor that replied has voted; a fast ballot would accept proposals", id, co.tried))
		}
	}
	return out
}

// diagnoseCollision returns a message if the open ballot has collided and no coordinator is
// recovering.
func (c *cluster) diagnoseCollision(w *engine.World) []string {
	b := c.highestOpenBallot(w)
	if c.isOutcomeKnown(w) || len(c.activeCoordinators(w)) > 0 {
		return nil
	}
	for range w.Facts().With(factCollided, b.String()) {
		return []string{fmt.Sprintf("the votes in %s are split; a coordinator must start a classic ballot", b)}
	}
	return nil
}
