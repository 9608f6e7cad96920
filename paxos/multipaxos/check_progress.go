package multipaxos

import (
	"fmt"

	"synod/engine"
)

// progressNeeds returns the conditions for progress; safety depends on none of them. Each diagnose
// method returns one line per violation, or nothing if its condition is met.
func (c *cluster) progressNeeds() []engine.Need {
	return []engine.Need{
		{ID: "leader", Statement: "A running server is the leader or a candidate.", Missing: c.diagnoseNoLeader},
		{ID: "asked", Statement: "A leader has the request, or the client can still send it to one.", Missing: c.diagnoseWrongServer},
		{ID: "quorum", Statement: "A majority of the voters is up and connected to the leader in both directions.", Missing: c.diagnoseQuorum},
		{ID: "no-higher-ballot", Statement: "A majority of the voters has not promised a higher ballot.", Missing: c.diagnosePreemption},
		{
			ID:        "no-lease",
			Statement: "A candidate can reach a majority that is not bound by another server's lease.",
			Missing:   c.diagnoseLeaseBlocked,
		},
		{ID: "snapshot", Statement: "A leader knows the truncated slots, or has a snapshot of them.", Missing: c.diagnoseMissingSnapshot},
	}
}

// waitingClients returns the clients that have a request in progress.
func (c *cluster) waitingClients(w *engine.World) (out []client) {
	for _, id := range c.clients {
		if cl := w.Node(id).(client); cl.pending != "" {
			out = append(out, cl)
		}
	}
	return out
}

// activeLeaders returns the servers that are up and are leading or preparing.
func (c *cluster) activeLeaders(w *engine.World) (out []server) {
	for _, id := range c.servers {
		if s := w.Node(id).(server); w.Up(id) && s.phase != following {
			out = append(out, s)
		}
	}
	return out
}

// diagnoseNoLeader returns a message if a client is waiting and no server is leading or preparing.
func (c *cluster) diagnoseNoLeader(w *engine.World) []string {
	if len(c.waitingClients(w)) == 0 || len(c.activeLeaders(w)) > 0 {
		return nil
	}
	return []string{"no running server is the leader or a candidate"}
}

// diagnoseWrongServer describes each client that is waiting on a follower while another server
// leads.
func (c *cluster) diagnoseWrongServer(w *engine.World) (out []string) {
	for _, cl := range c.waitingClients(w) {
		if s := w.Node(cl.server).(server); len(c.activeLeaders(w)) > 0 && s.phase == following {
			out = append(out,
				fmt.Sprintf("%s sent its request to %s, which is not the leader; it must retry", parseCommand(cl.pending).clientID(), s.id))
		}
	}
	return out
}

// diagnoseQuorum describes each active node that cannot reach a quorum.
func (c *cluster) diagnoseQuorum(w *engine.World) (out []string) {
	for _, s := range c.activeLeaders(w) {
		voters := s.votersFor(s.firstUnknown())
		linked := voters & c.acceptors.Linked(w, s.id)
		if !isMajority(linked, voters) {
			out = append(out, fmt.Sprintf("%s needs %d of %s up and reachable for slot %d; it reaches %d", s.id,
				voters.Size()/2+1, c.acceptors.Names(voters), s.firstUnknown(), linked.Size()))
		}
	}
	return out
}

// diagnosePreemption describes each active ballot that can no longer win a quorum because of
// promises to higher ballots.
func (c *cluster) diagnosePreemption(w *engine.World) (out []string) {
	for _, s := range c.activeLeaders(w) {
		voters := s.votersFor(s.firstUnknown())
		var lost set
		for _, a := range c.acceptors.List(voters) {
			if s.tried.Less(w.Node(a).(acceptor).promised) {
				lost |= c.acceptors.Bit(a)
			}
		}
		if !isMajority(voters&^lost, voters) {
			out = append(out, fmt.Sprintf("ballot %s of %s is preempted: %s promised a higher ballot", s.tried, s.id, c.acceptors.Names(lost)))
		}
	}
	return out
}

// diagnoseLeaseBlocked describes each candidate that must wait for another server's lease to
// expire.
func (c *cluster) diagnoseLeaseBlocked(w *engine.World) (out []string) {
	for _, s := range c.activeLeaders(w) {
		voters := s.votersFor(s.firstUnknown())
		var bound set
		for _, a := range c.acceptors.List(voters) {
			voter := w.Node(a).(acceptor)
			getsRelease := voter.mayAskForRelease(s.tried) && w.Node(voter.server).(server).phase != leading
			if s.phase == preparing && voter.isLeasedToOther(s.id, w.Clock(w.System().HostOf(a))) && !getsRelease {
				bound |= c.acceptors.Bit(a)
			}
		}
		if !isMajority(voters&^bound, voters) {
			out = append(out, fmt.Sprintf("%s must wait: %s granted another server a lease that has not expired", s.id, c.acceptors.Names(bound)))
		}
	}
	return out
}

// diagnoseMissingSnapshot describes each leader that lacks slots that were truncated elsewhere.
func (c *cluster) diagnoseMissingSnapshot(w *engine.World) (out []string) {
	for _, s := range c.activeLeaders(w) {
		if s.phase == leading && s.firstUnknown() <= s.truncatedElsewhere {
			out = append(out, fmt.Sprintf("%s is the leader but lacks slots %s, which the others have truncated",
				s.id, formatRange(s.firstUnknown(), s.truncatedElsewhere)))
		}
	}
	return out
}
