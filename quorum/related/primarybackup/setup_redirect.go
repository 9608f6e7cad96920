package primarybackup

import (
	"slices"

	"synod/engine"
)

// listTargets implements [declare.Role.ListTargets]. A former leader that the client can reach is left to answer: it refuses
// and names its successor, or it shows what a stale leader does.
func listTargets(w *engine.World, call engine.Choice) []engine.NodeID {
	c := w.Node(call.From).(client)
	for _, leader := range []engine.NodeID{c.conf.leader, w.Node(c.authority).(authority).conf.leader} {
		if leader != "" && w.Connected(c.id, leader) {
			return []engine.NodeID{leader}
		}
	}
	return nil
}

// revise implements [declare.Role.Revise]. If a request has timed out at a former leader that the client still takes for
// the leader, it names the way out. The client's local view has the same text, so it must not name the successor.
func revise(s *engine.Step, why engine.Why) engine.Why {
	const adviceArg = 3 // see onTimeout
	if why.Rule != "append-unknown" && why.Rule != "append-kept" && why.Rule != "read-failed" {
		return why
	}

	c := s.From.Node(why.Node).(client)
	leader := s.From.Node(c.authority).(authority).conf.leader
	if c.pending.via == c.conf.leader && leader != "" && leader != c.conf.leader {
		why.Args = slices.Clone(why.Args)
		why.Args[adviceArg] = ". If " + string(c.pending.via) + " has been replaced, " + string(c.id) + " finds out with the request locate"
	}
	return why
}
