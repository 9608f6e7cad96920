package zab

import (
	"synod/engine"
	"synod/engine/declare/progress"
	"synod/paxos/internal/card"
)

// reportProgress implements [declare.Display.Progress]: a leader waits for a majority to log its last transaction.
func (c *cluster) reportProgress(w *engine.World) progress.Report {
	var r progress.Report
	leadership := card.Leadership{World: w, Members: c.peers, Epoch: "epoch"}
	for _, id := range c.peers {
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
	return card.Contender{
		ID:          p.id,
		Voters:      p.peers.All(),
		Reached:     reached,
		Leads:       isEstablishedLeader(p),
		IsElectable: p.quorum.Has(reached),
	}
}

// commitWait returns the leader's wait for the acks of its last transaction.
func (p peer) commitWait(w *engine.World) progress.Wait {
	last := p.history[len(p.history)-1]

	// An ack covers all earlier transactions, so the backlog of a stalled link need not be played. It may be very long.
	end, _ := w.Drain(func(m *engine.Message) bool {
		switch body := m.Body.(type) {
		case proposal:
			return m.From == p.id && body.zxid == last.zxid
		case ack, commit, writeRequest, syncRequest, syncReply:
			return false
		}
		return (m.From == p.id && p.peers.Index(m.To) >= 0) || (m.To == p.id && p.peers.Index(m.From) >= 0)
	})

	// The acks are only counted, since their delivery would commit that backlog.
	leader := end.Node(p.id).(peer)
	logged := leader.peersWithLog(len(p.history))
	for _, e := range end.Flight() {
		body, isAck := e.Body.(ack)
		canArrive := isAck && body.zxid == last.zxid && e.To == p.id && end.Blocked(e.Message) == ""
		if canArrive && leader.isLeader() && leader.phases[p.peers.Index(e.From)] >= phaseSync {
			logged |= p.peers.Bit(e.From)
		}
	}

	wait := card.MajorityWait(w, p.id, p.peers, p.peers.All(), p.peersWithLog(len(p.history)), logged)
	wait.Goal = "commit transaction " + last.zxid.String()
	wait.Reply = progress.Noun{One: "ack", Many: "acks"}
	return wait
}
