package raft

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose/ranked"
	"synod/paxos/internal/card"
	"synod/quorum/sets"
)

// reportProgress implements [declare.Display.Progress]: candidates wait for votes, and leaders for their last entry to
// reach a majority.
func (c *cluster) reportProgress(w *engine.World) progress.Report {
	r := progress.Report{Subject: "current election or commit"}
	leadership := card.Leadership{World: w, Members: c.servers, Epoch: "term"}
	for _, id := range c.servers {
		if !isRunning(w, id) {
			continue
		}

		node := w.Node(id).(server)
		leadership.Contenders = append(leadership.Contenders, node.asContender(w))

		// A leader counts acks only for entries of its own term.
		hasEntryToCommit := node.commitIndex < len(node.log) && node.log.termAt(len(node.log)) == node.term
		switch {
		case node.role == preCandidate, node.role == candidate:
			r.Waits = append(r.Waits, node.electionWait(w))
		case node.role == leader && hasEntryToCommit:
			r.Waits = append(r.Waits, node.commitWait(w))
		}
	}

	// Describe knows only crashes and cut links, so it would give the wrong reason if a server has panicked.
	hasPanicked := func(id engine.NodeID) bool { return w.Up(id) && !isRunning(w, id) }
	if !slices.ContainsFunc(c.servers, hasPanicked) {
		leadership.Describe(&r)
	}

	// Nor does it know that half of the votes may be enough.
	hasHalf := func(c card.Contender) bool {
		return (c.Reached & c.Voters).Size() == quorumSize(c.Voters.Size(), false)
	}
	if r.LacksQuorum && (!c.voteMajority || !c.commitMajority) && slices.ContainsFunc(leadership.Contenders, hasHalf) {
		r.Capacity = ranked.New(ranked.Quorum, "No server reaches a majority, but a rule that requires one is off.")
		r.LacksQuorum, r.IsBlocked, r.CapacityFirst = false, false, true
	}
	return r
}

// asContender summarizes whether the server can commit as a leader, and whether it could be elected.
func (s server) asContender(w *engine.World) card.Contender {
	reached, supporters := s.reachableVoters(w, s)
	campaigns, _ := s.mayCampaign()
	hasLaterTerm := func(id engine.NodeID) bool { return w.Node(id).(server).term > s.term }

	return card.Contender{
		ID: s.id, Voters: s.config, Reached: reached, Leads: s.role == leader,
		IsOutdated:  slices.ContainsFunc(s.servers.List(reached&s.config), hasLaterTerm),
		IsElectable: campaigns && s.hasQuorum(supporters),
		IsBarred:    !campaigns && s.hasQuorum(supporters),
	}
}

// electionWait returns the wait of a candidate or pre-candidate for votes. It looks ahead, to the state in
// which its requests and the granted votes have arrived.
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
	wins := end.Node(s.id).(server).role > s.role // the roles ascend from pre-candidate to candidate to leader

	wait := s.countReplies(w, s.votes, s.sendersOf(delivered), wins)
	wait.Reply = progress.Noun{One: "vote", Many: "votes"}
	wait.Goal = "win this election"
	if s.role == preCandidate {
		wait.Goal = "win this pre-vote"
	}
	wait.Round = "term"
	wait.IsRival = true // candidates compete, and one winner is enough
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
		return m.From == s.id || (m.To == s.id && isReply && reply.term == s.term)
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

// describeLoss implements [declare.Role.DescribeLoss]. It explains why the server can do without the lost message m,
// or how it will catch up. It returns "" if there is no such reassurance.
func describeLoss(w *engine.World, m *engine.Message) string {
	s := w.Node(m.To).(server)
	name := card.Name(w, s.id)
	switch body := m.Body.(type) {
	case appendEntries:
		if body.term >= s.term {
			return s.describeLostAppend(w, body)
		}
	case appendEntriesReply:
		isCurrentAck := s.role == leader && body.term == s.term && !body.rejected
		if isCurrentAck && body.index > 0 && body.index <= s.commitIndex {
			return fmt.Sprintf("%s has already committed entry %d.", name, body.index)
		}
	case requestVoteReply:
		if s.role == leader && body.granted {
			return name + " has already won its election."
		}
	}
	return ""
}

// describeLostAppend says what a follower misses with an AppendEntries of the current leader.
func (s server) describeLostAppend(w *engine.World, m appendEntries) string {
	name := card.Name(w, s.id)
	if len(m.entries) == 0 {
		return "A later heartbeat makes up for it, unless " + name + "'s election timer fires first."
	}

	last := entryID{m.entries[len(m.entries)-1].term, m.prevLog.index + len(m.entries)}
	if s.log.contains(last) {
		return fmt.Sprintf("%s already has entry %d.", name, last.index)
	}
	return name + " can catch up with a later AppendEntries."
}
