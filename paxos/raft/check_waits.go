package raft

import (
	"fmt"

	"synod/engine"
	"synod/internal/progress"
	"synod/paxos/internal/card"
	"synod/quorum/sets"
)

// Progress implements [progress.Source]: candidates wait for votes, and leaders for their last entry to
// reach a majority.
func (s server) Progress(w *engine.World) progress.Report {
	r := progress.Report{Subject: "election or commit"}
	for _, id := range s.servers {
		node := w.Node(id).(server)
		switch {
		case !isRunning(w, id) || node.role == follower:
			continue
		case node.role != leader:
			r.Waits = append(r.Waits, node.electionWait(w))
			continue
		case node.commitIndex < len(node.log) && node.log.termAt(len(node.log)) == node.term:
			r.Waits = append(r.Waits, node.commitWait(w))
		}
		if reached, _ := s.reachableVoters(w, node); node.hasQuorum(reached) {
			r.Capacity = fmt.Sprintf("The leader %s reaches a majority: %s.", id, node.memberNames(reached))
		}
	}
	return r
}

func (s server) electionWait(w *engine.World) progress.Wait {
	end, delivered := w.Drain(func(m *engine.Message) bool {
		switch body := m.Body.(type) {
		case requestVote:
			return m.From == s.id
		case requestVoteReply:
			return m.To == s.id && body.granted && s.isCounting(body)
		}
		return false
	})
	wait := s.countReplies(w, s.votes, s.sendersOf(delivered), end.Node(s.id).(server).role > s.role)
	wait.Goal, wait.Reply = "win this election", progress.Noun{One: "vote", Many: "votes"}
	if s.role == preCandidate {
		wait.Goal = "win this pre-vote"
	}
	wait.Otherwise = "Unless another server wins, it will time out and try again."
	return wait
}

// sendersOf returns the servers that sent the messages.
func (c *cluster) sendersOf(messages []*engine.Message) (senders sets.Set) {
	for _, m := range messages {
		senders |= c.servers.Bit(m.From)
	}
	return senders
}

func (s server) commitWait(w *engine.World) progress.Wait {
	index := len(s.log)
	end, delivered := w.Drain(func(m *engine.Message) bool {
		reply, isReply := m.Body.(appendEntriesReply)
		return m.From == s.id || m.To == s.id && isReply && reply.term == s.term
	})
	var acked sets.Set
	for _, m := range delivered {
		if reply, ok := m.Body.(appendEntriesReply); ok && m.To == s.id && !reply.rejected && reply.index >= index {
			acked |= s.servers.Bit(m.From)
		}
	}
	wait := s.countReplies(w, s.replicasOf(index), acked, end.Node(s.id).(server).commitIndex >= index)
	wait.Goal, wait.Reply = fmt.Sprintf("commit entry %d in this round", index), progress.Noun{One: "ack", Many: "acks"}
	wait.Otherwise = "Its next heartbeat tries again."
	return wait
}

// countReplies returns the server's wait for a majority, without its words.
func (s server) countReplies(w *engine.World, counted, coming sets.Set, canFinish bool) progress.Wait {
	wait := card.MajorityWait(w, s.id, s.servers, s.config, counted, coming)
	if canFinish != wait.CanFinish { // a rule of counting is switched off
		wait.CanFinish, wait.Missing, wait.Obstacle = canFinish, 0, ""
	}
	return wait
}

// DescribeLoss implements [progress.LossSource].
func (s server) DescribeLoss(m *engine.Message) string {
	if body, ok := m.Body.(appendEntries); ok && body.term >= s.term {
		return fmt.Sprintf("%s can catch up with a later AppendEntries.", s.id)
	}
	return ""
}
