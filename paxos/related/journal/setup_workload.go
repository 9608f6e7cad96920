package journal

import (
	"slices"

	"synod/engine"
	"synod/engine/declare/checkplan"
)

// This file declares how the protocol runs in simulated time.

// nextRequest has the active NameNode write edits and sometimes roll the log, which lets a
// restarted JournalNode rejoin. Another NameNode takes over when it can reach none that is active or
// taking over. This models the failover controller. It needs ZooKeeper's lock, so a NameNode that is cut off
// from the majority stays standby.
func nextRequest(t engine.Turn) string {
	n := t.World.Node(t.Node).(namenode)
	isInCharge := func(id engine.NodeID) bool {
		other := t.World.Node(id).(namenode)
		return t.World.Connected(t.Node, id) && (other.phase == phaseActive || other.isWaiting())
	}
	switch {
	case n.phase == phaseActive && t.Last != nil && t.Last.Name == opEdit && t.Random%6 == 0:
		return opRoll
	case n.phase == phaseActive:
		return opEdit
	case slices.ContainsFunc(n.namenodes, isInCharge), !n.quorum.Has(n.journalnodes.Linked(t.World, t.Node)):
		return ""
	}
	return opActive
}

// listTestCases implements [checkplan.Plan.Cases]. One NameNode writes an edit, and another takes over.
func (c *cluster) listTestCases(w *engine.World) []checkplan.Case {
	var main checkplan.Case
	request := func(id engine.NodeID, call string) {
		main.Requests = append(main.Requests, checkplan.Request{Node: string(id), Call: call})
	}

	writer := slices.IndexFunc(c.namenodes, func(id engine.NodeID) bool { return w.Node(id).(namenode).phase == phaseActive })
	if writer < 0 {
		writer = 0
		request(c.namenodes[writer], opActive)
	}
	request(c.namenodes[writer], opEdit)
	request(c.namenodes[(writer+1)%len(c.namenodes)], opActive)
	return []checkplan.Case{main}
}
