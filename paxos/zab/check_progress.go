package zab

import (
	"fmt"
	"strings"

	"synod/engine"
	"synod/internal/progress"
	"synod/paxos/internal/card"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// progressNeeds returns the conditions for progress, which explain why a run is stuck.
func (c *cluster) progressNeeds() []engine.Need {
	return []engine.Need{
		{ID: "majority", Statement: "A majority of the peers must be up.", Missing: c.missingMajority},
		{ID: "leader", Statement: "A leader needs a reachable majority of followers.", Missing: c.missingLeader},
	}
}

func (c *cluster) missingMajority(w *engine.World) []string { return c.peers.TooFew(w, c.quorum) }

// missingLeader reports each actual or prospective leader that lacks a quorum of reachable
// followers, or that there is no leader.
func (c *cluster) missingLeader(w *engine.World) []string {
	var out []string
	leaders := 0
	for i, id := range c.peers {
		p := w.Node(id).(peer)
		if !w.Up(id) || !p.isLeader() {
			continue
		}
		leaders++
		supporters := sets.Of(i)
		var reasons []string
		for j, other := range c.peers {
			switch q := w.Node(other).(peer); {
			case j == i:
			case !w.Up(other):
				reasons = append(reasons, string(other)+" is down")
			case w.Cut(engine.HostID(id), engine.HostID(other)) || w.Cut(engine.HostID(other), engine.HostID(id)):
				reasons = append(reasons, "the link to "+string(other)+" is cut")
			case q.leader != id:
				reasons = append(reasons, string(other)+" "+q.roleText())
			default:
				supporters |= sets.Of(j)
			}
		}
		if !c.quorum.Has(supporters) {
			out = append(out, fmt.Sprintf("%s has %s: %s", id, members.Count(supporters, c.quorum), strings.Join(reasons, ", ")))
		}
	}
	if leaders == 0 {
		out = append(out, "there is no leader: a peer must start an election, and a majority must vote for the same peer")
	}
	return out
}

// Progress implements [progress.Source]: a leader waits for a majority to log its last transaction.
func (p peer) Progress(w *engine.World) progress.Report {
	var r progress.Report
	leadership := card.Leadership{World: w, Members: p.peers, Epoch: "epoch"}
	for _, id := range p.peers {
		if !w.Up(id) {
			continue
		}

		node := w.Node(id).(peer)
		leadership.Contenders = append(leadership.Contenders, node.asContender(w))
		if isEstablishedLeader(node) && node.committed < len(node.history) {
			r.Waits = append(r.Waits, node.commitWait(w))
		}
	}
	leadership.Describe(&r)
	return r
}

// asContender summarizes whether the peer can commit as a leader, and whether it could be elected.
func (p peer) asContender(w *engine.World) card.Contender {
	reached := p.peers.Linked(w, p.id)
	for _, id := range p.peers.List(reached) {
		if isEstablishedLeader(p) && w.Node(id).(peer).acceptedEpoch > p.epoch { // it will never follow p again
			reached &^= p.peers.Bit(id)
		}
	}
	return card.Contender{ID: p.id, Voters: p.peers.All(), Reached: reached, Leads: isEstablishedLeader(p), IsElectable: p.quorum.Has(reached)}
}

// commitWait returns the leader's wait for the acks of its last transaction.
func (p peer) commitWait(w *engine.World) progress.Wait {
	last := p.history[len(p.history)-1]
	end, _ := w.Drain(func(m *engine.Message) bool {
		return (m.From == p.id && p.peers.Index(m.To) >= 0) || (m.To == p.id && p.peers.Index(m.From) >= 0)
	})

	logged := end.Node(p.id).(peer).peersWithLog(len(p.history))
	wait := card.MajorityWait(w, p.id, p.peers, p.peers.All(), p.peersWithLog(len(p.history)), logged)
	wait.Goal = "commit transaction " + last.zxid.String()
	wait.Reply = progress.Noun{One: "ack", Many: "acks"}
	return wait
}
