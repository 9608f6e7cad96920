package multipaxos

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/paxos/internal/card"
	"synod/paxos/members"
)

// reportProgress implements [declare.Display.Progress]: candidates wait for promises, and leaders for the votes in each
// open slot.
func (c *cluster) reportProgress(w *engine.World) progress.Report {
	r := progress.Report{Subject: "current election or commit"}
	active := c.activeLeaders(w)
	slices.SortFunc(active, func(a, b server) int { return b.tried.Compare(a.tried) })
	for _, node := range active {
		r.Waits = append(r.Waits, node.listWaits(w)...)
	}

	leadership := card.Leadership{World: w, Members: c.shownAcceptors(), Epoch: "ballot"}
	for _, node := range active {
		if c.timeout > 0 && node.preventsElection(w) { // each heartbeat postpones its own timeout too
			leadership.Irremovable = node.id
			leadership.IsRace = node.racesWithTimeout(w)
		}
	}
	for _, id := range c.servers {
		if w.Up(id) {
			leadership.Contenders = append(leadership.Contenders, w.Node(id).(server).asContender(w))
		}
	}
	leadership.Describe(&r)
	if r.IsBlocked {
		r.Decidable = describeDecidable(w)
	}
	return r
}

// describeDecidable returns a sentence if the Accepts in flight can get a value chosen, and otherwise "".
func describeDecidable(w *engine.World) string {
	end, _ := w.Drain(func(m *engine.Message) bool { return m.Kind == kindAccept })
	if end.Facts().Count(factChosen) == w.Facts().Count(factChosen) {
		return ""
	}
	return "The Accepts in flight can still get a value chosen."
}

// shownAcceptors returns the names under which the user sees the acceptors. An acceptor that shares a host
// with a server is drawn as part of that server.
func (c *cluster) shownAcceptors() members.Group {
	if c.shareHosts {
		return c.servers
	}
	return c.acceptors
}

// listWaits describes the replies that the server still needs: promises if it is a candidate, and otherwise
// the votes in each open slot.
func (s server) listWaits(w *engine.World) (waits []progress.Wait) {
	comingPromises, comingVotes := s.projectReplies(w)
	if s.phase == preparing {
		return []progress.Wait{s.electionWait(w, comingPromises)}
	}

	for _, p := range s.proposals {
		wait := card.MajorityWait(w, s.id, s.c.shownAcceptors(), p.voters, p.voted, comingVotes[p.slot])
		wait.ID = strconv.Itoa(p.slot)
		wait.Goal = "decide slot " + wait.ID + " in this round"
		isChosen := slices.Collect(w.Facts().With(factChosen, wait.ID)) != nil
		if isChosen {
			wait.Goal = "confirm slot " + wait.ID + ", which is already chosen, in this round"
		}
		wait.Reply = progress.Noun{One: "vote", Many: "votes"}
		wait.Otherwise = "It resends the Accept with its next heartbeat."
		if s.c.resendsOverdue && !p.isOverdue {
			wait.Otherwise = "It resends the Accept with the heartbeat after next."
		}
		waits = append(waits, wait)
	}
	return waits
}

// electionWait describes whether a candidate can get a majority with the promises that can still arrive.
func (s server) electionWait(w *engine.World, comingPromises set) progress.Wait {
	nextSlot := s.firstUnknown()
	voters := s.votersFor(nextSlot)
	wait := card.MajorityWait(w, s.id, s.c.shownAcceptors(), voters, s.promised, comingPromises)
	wait.Goal = "lead in this ballot"
	wait.Reply = progress.Noun{One: "promise", Many: "promises"}
	wait.Otherwise = "Unless another server leads, it will time out and try again."
	wait.Round = "ballot"
	wait.IsRival = true // candidates compete, and one winner is enough

	refusing := voters & s.findRefusingAcceptors(w)
	if willing := voters &^ refusing; !isMajority(willing, voters) {
		wait.Preempted = card.DescribePreemption(w, s.id, s.c.shownAcceptors().List(refusing))
	}
	return wait
}

// findRefusingAcceptors returns the acceptors that would refuse the server's ballot, because they have
// promised a higher one.
func (s server) findRefusingAcceptors(w *engine.World) (refusing set) {
	honoursPromises := s.c.acceptance.CheckPromise
	for _, id := range s.c.acceptors {
		if honoursPromises && s.tried.Less(w.Node(id).(acceptor).promised) {
			refusing |= s.c.acceptors.Bit(id)
		}
	}
	return refusing
}

// asContender summarizes whether the server can commit as a leader, and whether it could be elected.
func (s server) asContender(w *engine.World) card.Contender {
	nextSlot := s.firstUnknown()
	voters := s.votersFor(nextSlot)
	reached := s.c.acceptors.Linked(w, s.id) & voters
	supporters := reached &^ s.findRefusingAcceptors(w)
	mayCampaign := s.c.servers.Index(s.id) < s.c.candidates // only that many servers, from the first, try to lead

	return card.Contender{
		ID:          s.id,
		Voters:      voters,
		Reached:     reached,
		Leads:       s.phase == leading,
		IsOutdated:  !isMajority(supporters, voters),
		IsElectable: mayCampaign && isMajority(reached, voters), // a new ballot can outbid any promise
		IsBarred:    !mayCampaign && isMajority(reached, voters),
	}
}

// projectReplies returns the acceptors whose promises, and whose votes by slot, can still reach the
// server in its current ballot.
func (s server) projectReplies(w *engine.World) (promised set, voted map[int]set) {
	_, delivered := w.Drain(func(m *engine.Message) bool {
		return (m.From == s.id && (m.Kind == kindPrepare || m.Kind == kindAccept)) ||
			(m.To == s.id && (m.Kind == kindPromise || m.Kind == kindAccepted))
	})
	voted = map[int]set{}
	for _, m := range delivered {
		if reply, ok := m.Body.(promise); ok && reply.N == s.tried {
			promised |= s.c.acceptors.Bit(m.From)
		}
		if vote, ok := m.Body.(accepted); ok && vote.N == s.tried {
			voted[vote.Slot] |= s.c.acceptors.Bit(m.From)
		}
	}
	return promised, voted
}
