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
	end, _ := w.Drain(func(m *engine.Message) bool {
		return (m.From == p.id && p.peers.Index(m.To) >= 0) || (m.To == p.id && p.peers.Index(m.From) >= 0)
	})

	logged := end.Node(p.id).(peer).peersWithLog(len(p.history))
	wait := card.MajorityWait(w, p.id, p.peers, p.peers.All(), p.peersWithLog(len(p.history)), logged)
	wait.Goal = "commit transaction " + last.zxid.String()
	wait.Reply = progress.Noun{One: "ack", Many: "acks"}
	return wait
}
