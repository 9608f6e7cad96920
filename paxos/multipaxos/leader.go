package multipaxos

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
)

// This file has the proposer role of a server.

// prepare is Phase 1(a) for all slots at once: start a new ballot, and ask for the votes in the
// slots that this server does not know to be chosen.
func (s server) prepare(now int64, fx *engine.Effects) server {
	s.tried, s.lease = s.nextBallot(), lease{}
	s = s.startLeaseRound(now)
	s.phase, s.promised, s.reports, s.heard, s.proposals = preparing, 0, nil, nil, nil
	fx.Why("lead", s.tried.String(), s.unknownSlots().String())
	s.resetElectionTimer(now, fx)
	fx.Disarm(heartbeatTimer)
	fx.Broadcast(s.c.acceptors.List(s.windowVoters()), prepare{s.tried, s.unknownSlots()})
	return s
}

// nextBallot returns a ballot above every one that the server has tried or seen. It includes the
// server's ID, so it is unique.
func (s server) nextBallot() ballot.Ballot {
	return ballot.Ballot{Round: max(s.tried.Round, s.seen.Round) + 1, By: s.id}
}

// firstUnknown returns the lowest slot that this server does not know to be chosen.
func (s server) firstUnknown() int {
	slot := max(s.snapshotSlot, s.knownPrefix) + 1
	for s.knowsSlot(slot) {
		slot++
	}
	return slot
}

// unknownSlots returns the gaps in the server's log and all slots after its end.
func (s server) unknownSlots() slotSet {
	last := s.log.lastSlot(s.snapshotSlot)
	u := slotSet{From: last + 1}
	for slot := s.firstUnknown(); slot < last; slot++ {
		if !s.knowsSlot(slot) {
			u.Holes = append(u.Holes, slot)
		}
	}
	return u
}

// windowVoters returns the acceptors that vote in any slot of the current window.
func (s server) windowVoters() (all set) {
	for slot := s.firstUnknown(); slot < s.firstUnknown()+s.c.window; slot++ {
		all |= s.votersFor(slot)
	}
	return all
}

// votersFor returns the configuration of a slot, according to the log executed so far.
func (s server) votersFor(slot int) set { return s.state.votersFor(s.c, slot) }

// onPromise collects promises. Once it has a majority of the voters for the first unknown slot, it
// becomes leader and proposes.
func (s server) onPromise(from engine.NodeID, m promise, now int64, fx *engine.Effects) server {
	switch {
	case m.N != s.tried || s.phase == following:
		fx.Why("stale-promise", string(from), m.N.String(), s.tried.String())
		return s
	case s.promised&s.c.acceptors.Bit(from) != 0:
		fx.Why("repeated-promise", string(from), m.N.String())
		return s
	case s.phase == leading && s.hasPromisesForWindow():
		fx.Why("late-promise", string(from), m.N.String())
		return s
	}
	s.promised |= s.c.acceptors.Bit(from)
	s = s.countPromiseAsGrant(from, fx)
	s.reports = s.reports.Highest(m.Votes)
	s.heard = append(slices.Clip(s.heard), report{from, m.Votes})
	s = s.noteTruncation(from, m.Below, fx)
	voters := s.votersFor(s.firstUnknown())
	if !isMajority(s.promised, voters) {
		fx.Why("count-promise", formatCount(s.promised&voters, voters), s.tried.String(), string(from), s.c.formatSender(s.id, from, fx))
		return s
	}
	if s.phase == preparing {
		s = s.becomeLeader(now, fx)
	}
	return s.propose(fx)
}

// hasPromisesForWindow reports whether a majority of the voters has promised, for every slot in the
// window.
func (s server) hasPromisesForWindow() bool {
	for slot := s.firstUnknown(); slot < s.firstUnknown()+s.c.window; slot++ {
		if !isMajority(s.promised, s.votersFor(slot)) {
			return false
		}
	}
	return true
}

// becomeLeader completes Phase 1. From now on, each command needs only Phase 2.
func (s server) becomeLeader(now int64, fx *engine.Effects) server {
	s.phase, s.lease.barrier = leading, s.readBarrierAtElection()
	s.whyTakeOffice(fx)
	card.FormPromiseQuorum(s.c.acceptors, s.promised, s.tried, "", fx)
	fx.Fact(factLeads, s.tried.String(), "")
	s.armHeartbeatTimer(now, fx)

	isExpected := s.tried == ballot.Ballot{Round: 1, By: s.c.servers[0]} // clients start with the first server
	if s.c.announces && !isExpected {
		fx.Why("announce", s.tried.String())
		fx.Broadcast(s.c.clients, heartbeat{s.tried, s.firstUnknown()})
	}
	return s
}

// firstGap returns the first slot of the window that a new leader is about to fill with a no-op.
func (s server) firstGap() (slot int, found bool) {
	first := s.firstUnknown()
	if first <= s.truncatedElsewhere || (len(s.queue) > 0 && !s.c.fillWithNoOps) {
		return 0, false
	}
	for slot := first; slot < min(first+s.c.window, s.highestProposedSlot()); slot++ {
		if !s.knowsSlot(slot) && !s.reports.At(slot).Cast() {
			return slot, true
		}
	}
	return 0, false
}

// readBarrierAtElection returns the slot that a new leader must execute before it has seen
// everything chosen earlier. Only leases need it, so it is 0 without them.
func (s server) readBarrierAtElection() int {
	if !s.c.leases {
		return 0
	}
	return s.highestProposedSlot()
}

// propose is Phase 2(a) for every slot in the window: up to α slots from the first that is not
// known to be chosen.
func (s server) propose(fx *engine.Effects) server {
	if s.firstUnknown() <= s.truncatedElsewhere {
		fx.Why("wait-for-snapshot", strconv.Itoa(s.firstUnknown()), strconv.Itoa(s.truncatedElsewhere))
		return s
	}
	for slot := s.firstUnknown(); slot < s.firstUnknown()+s.c.window; slot++ {
		if s.knowsSlot(slot) || s.isProposing(slot) {
			continue
		}
		if !s.needsProposal(slot) {
			return s
		}
		if !isMajority(s.promised, s.votersFor(slot)) {
			return s.prepareNewVoters(slot, fx)
		}
		next, value, kind := s.pickValue(slot, fx)
		s = next.startProposal(slot, value, kind, fx)
	}
	if len(s.queue) > 0 {
		fx.Why("window-full", strconv.Itoa(s.c.window), strconv.Itoa(s.firstUnknown()))
	}
	return s
}

// needsProposal reports whether the slot is a gap to fill, or a command is queued for it.
func (s server) needsProposal(slot int) bool {
	return slot <= s.highestProposedSlot() || len(s.queue) > 0
}

// pickValue selects the value for a slot: the highest reported vote (P2c), a no-op for a gap, or
// the next queued command. It returns the server with that command dequeued, the value, and the
// kind of fact to record.
func (s server) pickValue(slot int, fx *engine.Effects) (after server, value, kind string) {
	n := strconv.Itoa(slot)
	switch vote := s.reports.At(slot); {
	case vote.Cast() && !s.c.adoptHighestVote:
		return s.pickIgnoringVote(slot, fx)
	case vote.Cast():
		fx.Why("adopt-highest-vote", n, stripRequestID(vote.Value), vote.Ballot.String(), s.tried.String(), commandLabel(vote.Value))
		return s, vote.Value, factBound
	case slot <= s.highestProposedSlot() && (len(s.queue) == 0 || s.c.fillWithNoOps):
		fx.Why("fill-gap", n, s.tried.String(), strconv.Itoa(s.highestProposedSlot()))
		return s, noOp, factFree
	}
	value, s.queue = s.queue[0], s.queue[1:]
	fx.Why("next-slot", n, stripRequestID(value), s.tried.String())
	return s, value, factFree
}

// pickIgnoringVote selects a queued command or a no-op although a vote was reported, as happens
// with adopt-highest-vote switched off.
func (s server) pickIgnoringVote(slot int, fx *engine.Effects) (after server, value, kind string) {
	value = noOp
	if len(s.queue) > 0 {
		value, s.queue = s.queue[0], s.queue[1:]
	}
	vote := s.reports.At(slot)
	fx.Why("own-value-anyway", strconv.Itoa(slot), stripRequestID(value), stripRequestID(vote.Value), vote.Ballot.String())
	return s, value, factFree
}

// highestProposedSlot returns the highest slot in which the server knows of any proposal.
func (s server) highestProposedSlot() int {
	top := max(s.log.lastSlot(s.snapshotSlot), s.reports.Last())
	for _, p := range s.proposals {
		top = max(top, p.slot)
	}
	return top
}

// startProposal opens a proposal for the value in a slot, records it as a fact of the given kind,
// and sends its Accept.
func (s server) startProposal(slot int, value, kind string, fx *engine.Effects) server {
	p := proposal{slot: slot, value: value, voters: s.votersFor(slot)}
	if p.voters != s.c.initialVoters { // first, because P2c judges the proposal by its voters
		fx.Fact(factVoters, ballot.At(s.tried, slot), s.c.acceptors.Names(p.voters))
	}
	fx.Fact(kind, ballot.At(s.tried, slot), value)

	s.proposals = append(slices.Clone(s.proposals), p)
	slices.SortFunc(s.proposals, func(a, b proposal) int { return a.slot - b.slot })
	s.sendAccept(p, fx)
	return s
}

// sendAccept sends a proposal to its voters, with the commit index if that is enabled.
func (s server) sendAccept(p proposal, fx *engine.Effects) {
	m := accept{N: s.tried, Slot: p.slot, Value: p.value}
	if s.c.commitIndex {
		m.First = s.firstUnknown()
	}
	fx.Broadcast(s.c.acceptors.List(p.voters), m)
}

// prepareNewVoters sends Prepare to the voters of a slot that have not promised, as is needed after
// a reconfiguration.
func (s server) prepareNewVoters(slot int, fx *engine.Effects) server {
	missing := s.votersFor(slot) &^ s.promised
	fx.Why("new-voters", strconv.Itoa(slot), s.c.acceptors.Names(s.votersFor(slot)), s.c.acceptors.Names(missing), s.tried.String())
	fx.Broadcast(s.c.acceptors.List(missing), prepare{s.tried, s.unknownSlots()})
	return s
}

// onRequest queues a client's command for the next free slot. A duplicate of an executed request,
// or a read under a lease, is answered directly.
func (s server) onRequest(m clientRequest, now int64, fx *engine.Effects) server {
	id := m.Key()
	last := s.state.sessionOf(parseCommand(m.Command).clientID())
	switch {
	case s.phase == following:
		fx.Why("not-leader", id, m.Text())
		return s
	case parseCommand(m.Command).words[0] == opGet && s.mayReadLocally(now):
		return s.readLocally(parseCommand(m.Command), now, fx)
	case s.c.exactlyOnce && parseCommand(m.Command).seqNum() <= last.seqNum:
		fx.Why("executed-before", id, last.result, m.Text(), describeResult(parseCommand(m.Command), last.result))
		s.sendReply(parseCommand(m.Command), last.result, fx)
		return s
	case s.c.exactlyOnce && s.isPending(m.Command):
		fx.Why("under-way", id, m.Text())
		return s
	}
	s.whyNoLease(parseCommand(m.Command), now, fx)
	s.queue = append(slices.Clone(s.queue), m.Command)
	if s.phase == preparing {
		fx.Why("queue", id, s.tried.String(), m.Text())
		return s
	}
	return s.propose(fx)
}

// isPending reports whether the command is queued or proposed.
func (s server) isPending(command string) bool {
	return slices.Contains(s.queue, command) || slices.ContainsFunc(s.proposals, func(p proposal) bool { return p.value == command })
}

// isProposing reports whether the leader is waiting for votes in the slot.
func (s server) isProposing(slot int) bool {
	return slices.ContainsFunc(s.proposals, func(p proposal) bool { return p.slot == slot })
}

// onAccepted counts the votes for a slot. With a majority its value is chosen, and the window may
// advance.
func (s server) onAccepted(from engine.NodeID, m accepted, fx *engine.Effects) server {
	key := ballot.At(m.N, m.Slot)
	i := slices.IndexFunc(s.proposals, func(p proposal) bool { return p.slot == m.Slot })
	switch {
	case m.N != s.tried || s.phase != leading:
		fx.Why("stale-accepted", string(from), key, s.tried.String(), strconv.Itoa(m.Slot))
		return s
	case i < 0:
		fx.Why("late-accepted", string(from), key, strconv.Itoa(m.Slot))
		return s
	case s.proposals[i].voted&s.c.acceptors.Bit(from) != 0:
		fx.Why("repeated-accepted", string(from), key, strconv.Itoa(m.Slot))
		return s
	}
	s.proposals = slices.Clone(s.proposals)
	s.proposals[i].voted |= s.c.acceptors.Bit(from)
	p := s.proposals[i]
	if !isMajority(p.voted, p.voters) {
		fx.Why("count-accepted", formatCount(p.voted, p.voters), key, stripRequestID(p.value),
			string(from), strconv.Itoa(p.slot), s.c.formatSender(s.id, from, fx))
		return s
	}
	fx.Why("know-chosen", strconv.Itoa(p.slot), stripRequestID(p.value), s.c.acceptors.Names(p.voted), m.N.String())
	if s.c.sendDecides {
		fx.Broadcast(s.c.servers.Others(s.id), decide{p.slot, p.value})
	}
	return s.learn(p.slot, p.value, fx).propose(fx)
}

// onHeartbeatTimer tells the other servers who leads and how much of the log is chosen. It also
// resends open proposals and renews the lease.
func (s server) onHeartbeatTimer(now int64, fx *engine.Effects) server {
	which := "lacks votes"
	if s.c.resendsOverdue {
		which = "is overdue"
	}
	fx.Why("heartbeat", s.tried.String(), strconv.Itoa(s.firstUnknown()), which)
	fx.Broadcast(s.c.servers.Others(s.id), heartbeat{s.tried, s.firstUnknown()})
	s = s.resendAccepts(fx)
	if s.c.timeout > 0 { // otherwise suspendsElection decides whether it runs
		s.resetElectionTimer(now, fx)
	}
	s.armHeartbeatTimer(now+s.c.timeout/4, fx)
	if s.c.leases {
		s = s.startLeaseRound(now)
		fx.Broadcast(s.c.acceptors.List(s.votersFor(s.firstUnknown())), renew{s.tried, now})
	}
	return s
}

// resendAccepts repeats the open proposals. With resend=overdue, each is spared once: its votes may be on their way.
func (s server) resendAccepts(fx *engine.Effects) server {
	if s.c.resendsOverdue {
		s.proposals = slices.Clone(s.proposals)
	}
	for i, p := range s.proposals {
		if s.c.resendsOverdue && !p.isOverdue {
			s.proposals[i].isOverdue = true
			continue
		}
		s.sendAccept(p, fx)
	}
	return s
}

// onNack notes the rejecting acceptor's ballot n, and steps down if that is higher than the
// server's own.
func (s server) onNack(from engine.NodeID, n ballot.Ballot, fx *engine.Effects) server {
	s.seen = ballot.Higher(s.seen, n)
	if s.phase == following || !s.tried.Less(n) {
		fx.Why("stale-nack", string(from), n.String(), s.tried.String())
		return s
	}
	s.whyOvertaken(n, fx)
	return s.stepDown(fx)
}

// whyOvertaken narrates that a leader or a candidate gives way to ballot n.
func (s server) whyOvertaken(n ballot.Ballot, fx *engine.Effects) {
	rule := "overtaken"
	if s.phase == preparing {
		rule = "outbid"
	}
	fx.Why(rule, n.String(), s.tried.String())
}

// stepDown makes the server a follower. Its proposals may still be chosen. Queued commands are
// dropped, since clients retry.
func (s server) stepDown(fx *engine.Effects) server {
	s.phase, s.promised, s.reports, s.heard, s.proposals, s.queue = following, 0, nil, nil, nil, nil
	s.lease = lease{}
	fx.Disarm(heartbeatTimer)
	return s
}
