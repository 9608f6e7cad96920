package paxos

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
	"synod/paxos/internal/votes"
	"synod/quorum/sets"
)

// This file declares what proposers and learners wait for. To see what can still arrive, it delivers the
// messages of one ballot to the real handlers, so the answer holds with any rule switched off.

var (
	promiseNoun = progress.Noun{One: "promise", Many: "promises"}
	voteNoun    = progress.Noun{One: "vote", Many: "votes"}
)

// reportProgress implements [declare.Display.Progress]. The report covers what is chosen, who can reach
// a quorum, and which replies each proposer and learner still waits for.
func (c *cluster) reportProgress(w *engine.World) progress.Report {
	r := progress.Report{Subject: "quorum", IsBlocked: c.isBlocked(w), MayDecideAgain: mayChooseAgain(w)}
	c.describeCapacity(w, &r)

	end, delivered := drainVotes(w) // look ahead, to the state in which the Accepts and votes in flight have arrived
	r.Uninformed = c.findUninformed(w, end)
	r.Decided = c.describeDecision(w, r.Uninformed)

	highestFirst := c.activeProposers(w)
	slices.SortStableFunc(highestFirst, func(a, b engine.NodeID) int {
		return w.Node(b).(proposer).tried.Compare(w.Node(a).(proposer).tried)
	})
	for _, id := range highestFirst {
		r.Waits = append(r.Waits, c.proposerWait(w, id))
	}
	for _, wait := range c.learnerWaits(w, end, delivered) {
		if r.Uninformed.Remedy != "" { // r.Decided says so already
			wait.Otherwise = ""
		}
		r.Waits = append(r.Waits, wait)
	}

	// The Accepts in flight may choose the first value, even if their proposer is gone.
	if end.Facts().Count(votes.Chosen) > 0 && w.Facts().Count(votes.Chosen) == 0 {
		r.Decidable = card.LatestChosen(end).Value + " can still be chosen, by the Accepts in flight."
	}
	return r
}

// mayChooseAgain reports whether a second value might be chosen, because the proof of Paxos does not cover the run.
func mayChooseAgain(w *engine.World) bool {
	return card.HasLeftModel(w) || // for example, a disk was lost
		w.System().Lacks(faultModel) || // for example, the run starts with an unsafe vote
		w.System().Lacks(oneValue) // a safety rule is off, or quorums need not overlap
}

// describeDecision returns a sentence such as "fig stays chosen, but L1 has not learned it." It returns ""
// unless exactly one value is chosen.
func (c *cluster) describeDecision(w *engine.World, uninformed progress.Uninformed) string {
	chosen := card.ChosenValues(w)
	if len(chosen) != 1 {
		return ""
	}

	sentence := chosen[0] + " stays chosen"
	if mayChooseAgain(w) {
		sentence = chosen[0] + " has been chosen"
	}

	var unaware []string
	for _, id := range c.learners {
		if w.Node(id).(learner).learnt == "" {
			unaware = append(unaware, card.Name(w, id))
		}
	}
	if len(unaware) > 0 {
		sentence += fmt.Sprintf(", but %s %s not learned it", prose.List(unaware), prose.Plural(len(unaware), "has", "have"))
	}
	if uninformed.Remedy != "" {
		sentence += ". Only a new ballot can tell " + prose.List(uninformed.Nodes)
	}
	return sentence + "."
}

// proposerWait describes which replies a proposer still needs in its current phase, and whether they can arrive.
func (c *cluster) proposerWait(w *engine.World, id engine.NodeID) progress.Wait {
	p := w.Node(id).(proposer)
	end, delivered := c.previewBallot(w, id, p.tried)
	finalPhase := end.Node(id).(proposer).phase

	wait := c.countPhaseReplies(id, p, delivered)
	wait.Node = string(id)
	wait.Goal = "get its quorum"
	wait.CanFinish = finalPhase > p.phase
	wait.Round = "ballot"
	wait.IsRival = true // ballots compete, and one winner is enough
	wait.Otherwise = "It will time out and try a higher ballot."
	if !c.retry {
		wait.Otherwise = "It never retries."
	}

	// Nothing can block a ballot that is about to finish, or that skips its quorums because a rule is off.
	if finalPhase == done || !c.needsQuorums() {
		return wait
	}

	if lack := c.findShortfall(w, id); lack != nil {
		wait.Obstacle = lack.String()
	}
	honoursPromises := c.acceptance.CheckPromise
	if preempting := c.findPreempting(w, id); honoursPromises && preempting.Size() > 0 {
		wait.Preempted = card.DescribePreemption(w, id, c.acceptors.List(preempting))
	}
	return wait
}

// previewBallot returns the state in which proposer id's requests in ballot n and the replies to them have all
// arrived, and the messages delivered on the way there.
func (c *cluster) previewBallot(w *engine.World, id engine.NodeID, n Ballot) (end *engine.World, delivered []*engine.Message) {
	// In this variant an acceptor answers every Prepare with its current promise, so even the Prepare of an
	// earlier ballot can bring a promise for n.
	answersEveryPrepare := c.acceptance.Answer == ballot.Always
	ballotKey := n.String()

	return w.Drain(func(m *engine.Message) bool {
		if m.From != id && m.To != id {
			return false
		}
		isInBallot := m.Key == ballotKey
		return isInBallot || (answersEveryPrepare && m.Kind == kindPrepare)
	})
}

// countPhaseReplies counts the promises or votes that proposer p still needs in its current phase, and lists
// the senders of those among the arriving messages. The caller fills in the rest of the Wait.
func (c *cluster) countPhaseReplies(id engine.NodeID, p proposer, arriving []*engine.Message) progress.Wait {
	// The proposer's own count decides how many are missing. With the rule count-once off, it includes duplicates.
	counted := p.counted()

	if p.phase != accepting {
		alreadyPromised := p.replies
		coming := c.listNewReplies(arriving, id, kindPromise, alreadyPromised)
		return progress.Wait{Reply: promiseNoun, Coming: coming, Missing: countMissing(counted, c.quorum1)}
	}

	missing := 1 // with quorum-of-votes off, the first vote is enough
	if c.quorumOfVotes {
		missing = countMissing(counted, c.quorum2)
	}
	alreadyVoted := p.knownVoters() // p.replies, plus the voters of earlier ballots if count-per-ballot is off
	coming := c.listNewReplies(arriving, id, kindAccepted, alreadyVoted)
	return progress.Wait{Reply: voteNoun, Coming: coming, Missing: missing}
}

// listNewReplies returns the senders of the replies that a node would count besides those that it has.
func (c *cluster) listNewReplies(delivered []*engine.Message, to engine.NodeID, kind string, counted set) (senders []string) {
	for _, m := range delivered {
		sender := c.acceptors.Bit(m.From)
		if m.To == to && m.Kind == kind && (counted&sender == 0 || !c.countOnce) {
			counted |= sender
			senders = append(senders, string(m.From))
		}
	}
	return senders
}

// countMissing returns how many members s lacks for a quorum, or 0 if size alone does not make one.
func countMissing(s set, quorum sets.System) int {
	if least, bySize := quorum.Least(); bySize {
		return max(0, least-s.Size())
	}
	return 0
}

// learnerWaits describes, for each running learner that has no value yet, whether the messages in flight are
// enough for it to learn one. end and delivered are the results of drainVotes.
func (c *cluster) learnerWaits(w, end *engine.World, delivered []*engine.Message) (waits []progress.Wait) {
	for _, id := range c.learners {
		l := w.Node(id).(learner)
		if !w.Up(id) || l.learnt != "" {
			continue
		}

		wait := progress.Wait{
			Node:      string(id),
			Goal:      "learn the value",
			Otherwise: "Only the votes of another ballot can tell it.",
			IsPassive: true, // no request depends on a learner
			CanFinish: end.Node(id).(learner).learnt != "",
		}

		// If all votes are for the same proposal, name its value and count the missing votes.
		if vote, isSole := l.findSoleVote(delivered); isSole && c.canCountVotesFor(w, id) {
			heard := l.tallyOf(vote).voters
			wait.Goal = "learn " + vote.Value
			wait.Reply = voteNoun
			wait.Missing = countMissing(heard, c.quorum2)
			wait.Coming = c.listNewReplies(delivered, id, kindAccepted, heard)
		}

		if !wait.CanFinish && c.isCutOff(w, id) {
			wait.Obstacle = card.Name(w, id) +
				" is cut off from every quorum, so it cannot learn from a new ballot. A value can be chosen without any learner."
		}
		waits = append(waits, wait)
	}
	return waits
}

// canCountVotesFor reports whether counting the votes in flight shows how close learner id is to learning a value.
func (c *cluster) canCountVotesFor(w *engine.World, id engine.NodeID) bool {
	// A vote from the learner's own host is never in flight, so the count would miss it.
	hasHostPerNode := len(w.System().Hosts()) == len(w.System().Nodes())

	// Other learners get no votes. A distinguished learner tells them the value.
	receivesVotes := slices.Contains(c.directLearners, id)

	return c.needsQuorums() && hasHostPerNode && receivesVotes
}

// isCutOff reports whether cut links keep the votes of every quorum from a learner that counts votes.
func (c *cluster) isCutOff(w *engine.World, id engine.NodeID) bool {
	var heard set
	for _, a := range c.acceptors {
		if !w.Cut(w.System().HostOf(a), w.System().HostOf(id)) {
			heard |= c.acceptors.Bit(a)
		}
	}
	return c.needsQuorums() && c.directLearners.Bit(id) != 0 && !c.quorum2.Has(heard)
}

// drainVotes delivers the messages of Phase 2 and of learning, lower ballots first, so that no ballot
// preempts another.
func drainVotes(w *engine.World) (end *engine.World, delivered []*engine.Message) {
	end = w
	for _, n := range ballotsInFlight(w) {
		next, more := end.Drain(func(m *engine.Message) bool {
			return m.Kind == kindLearn || (m.Key == n && (m.Kind == kindAccept || m.Kind == kindAccepted))
		})
		end, delivered = next, append(delivered, more...)
	}
	return end, delivered
}

// ballotsInFlight returns the keys of the messages in flight, in ascending order of their ballots.
func ballotsInFlight(w *engine.World) (keys []string) {
	for _, e := range w.Flight() {
		keys = append(keys, e.Key)
	}
	slices.SortFunc(keys, func(a, b string) int { return ballot.Parse(a).Compare(ballot.Parse(b)) })
	return slices.Compact(keys)
}

// findSoleVote returns the vote that the learner has heard of or that is delivered, if there is just one.
func (l learner) findSoleVote(delivered []*engine.Message) (Vote, bool) {
	var all []Vote
	for _, t := range l.tallies {
		all = append(all, t.vote)
	}
	for _, m := range delivered {
		if accepted, ok := m.Body.(Accepted); ok {
			all = append(all, Vote{Ballot: accepted.N, Value: accepted.Value})
		}
	}
	if len(slices.Compact(all)) != 1 {
		return Vote{}, false
	}
	return all[0], true
}

// needsQuorums reports whether a ballot needs replies from real quorums, which it does unless a rule of
// counting is switched off.
func (c *cluster) needsQuorums() bool {
	return c.countOnce && c.freshPromises && c.countPerBallot && c.quorumOfVotes
}

// isBlocked reports whether no ballot can get a value chosen, neither a new one nor one in progress, and
// no proposer can finish.
func (c *cluster) isBlocked(w *engine.World) bool {
	askers := c.runningProposers(w)
	if len(askers) == 0 {
		askers = []engine.NodeID{""}
	}
	if !c.needsQuorums() || slices.ContainsFunc(askers, func(id engine.NodeID) bool { return c.canGetValueChosen(w, id) }) {
		return false
	}
	end := w
	for _, n := range ballotsInFlight(w) {
		end, _ = end.Drain(func(m *engine.Message) bool { return m.Key == n })
	}
	return end.Facts().Count(votes.Chosen) == w.Facts().Count(votes.Chosen) && len(c.activeProposers(end)) == len(c.activeProposers(w))
}

// canGetValueChosen reports whether a new ballot of a proposer, or of any if id is "", can get a quorum
// of votes. The votes need not get back to it.
func (c *cluster) canGetValueChosen(w *engine.World, id engine.NodeID) bool {
	linked := c.runningAcceptors(w)
	voters := linked
	if id != "" {
		linked, voters = c.acceptors.Linked(w, id), c.acceptorsThatHear(w, id)
	}
	return (!c.prepareFirst || c.quorum1.Has(linked)) && c.quorum2.Has(voters)
}

// acceptorsThatHear returns the running acceptors that get a proposer's requests, even if it gets no reply.
func (c *cluster) acceptorsThatHear(w *engine.World, id engine.NodeID) set {
	hearing := c.runningAcceptors(w)
	for _, a := range c.acceptors {
		if w.Cut(w.System().HostOf(id), w.System().HostOf(a)) {
			hearing &^= c.acceptors.Bit(a)
		}
	}
	return hearing
}

func (c *cluster) runningProposers(w *engine.World) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(c.proposers), func(id engine.NodeID) bool { return !w.Up(id) })
}

func (c *cluster) runningAcceptors(w *engine.World) (up set) {
	for _, id := range c.acceptors {
		if w.Up(id) {
			up |= c.acceptors.Bit(id)
		}
	}
	return up
}

// findShortfall returns why a new ballot of a proposer cannot get its quorums, or nil if it can. Crashes are
// blamed before cut links.
func (c *cluster) findShortfall(w *engine.World, id engine.NodeID) *progress.Shortfall {
	if tooFewUp := c.shortfallAmong(w, c.runningAcceptors(w)); tooFewUp != nil {
		return tooFewUp
	}

	linked := c.acceptors.Linked(w, id)
	tooFewReached := c.shortfallAmong(w, linked)
	if tooFewReached != nil {
		tooFewReached.Asker = card.Name(w, id) // the text becomes "P1 reaches only A1" instead of "Only A1 is up"
		tooFewReached.IsOneWay = c.acceptorsThatHear(w, id) != linked
	}
	return tooFewReached
}

// shortfallAmong describes how far the available acceptors are from a quorum. It returns nil if they are
// enough for both phases.
func (c *cluster) shortfallAmong(w *engine.World, available set) *progress.Shortfall {
	quorum, name := c.harderQuorum(available)
	if quorum.Has(available) {
		return nil
	}

	// The phase is worth naming only if the two quorums differ.
	if c.quorum1.String() == c.quorum2.String() {
		name = "quorum"
	}
	rule := "that leaves no " + name
	if least, bySize := quorum.Least(); bySize {
		rule = fmt.Sprintf("a %s is %d", name, least)
	}

	return &progress.Shortfall{
		Available: card.Names(w, c.acceptors.List(available)),
		Down:      card.Names(w, c.acceptors.List(c.acceptors.All()&^available)),
		Rule:      rule,
	}
}

// harderQuorum returns the quorum system of the phase that the available acceptors are further from
// completing, and its name. Phase 1 counts only if proposers run it, and then wins a tie.
func (c *cluster) harderQuorum(available set) (quorum sets.System, name string) {
	failsPhase1 := c.prepareFirst && !c.quorum1.Has(available)
	if failsPhase1 && countMissing(available, c.quorum1) >= countMissing(available, c.quorum2) {
		return c.quorum1, "Phase 1 quorum"
	}
	return c.quorum2, "Phase 2 quorum"
}

// describeCapacity sets r.Capacity to a sentence on which of the proposers that are up can get quorums for a new
// ballot. It also flags in r if no quorum can be reached, or if the sentence should be shown first.
func (c *cluster) describeCapacity(w *engine.World, r *progress.Report) {
	up := c.runningAcceptors(w)
	if lack := c.shortfallAmong(w, up); lack != nil {
		r.Capacity = lack.Explain()
		r.LacksQuorum = true
		return
	}

	var able, unable []engine.NodeID
	for _, id := range c.runningProposers(w) {
		if c.findShortfall(w, id) == nil {
			able = append(able, id)
		} else {
			unable = append(unable, id)
		}
	}

	list := func(ids []engine.NodeID) string { return prose.List(card.Names(w, ids)) }
	listWithVerb := func(ids []engine.NodeID) string { return list(ids) + prose.Plural(len(ids), " is", " are") }
	switch {
	case able == nil && unable == nil:
		r.Capacity = ranked.New(ranked.Quorum, "No proposer is up to start a ballot.")
		r.IsImpaired = true
	case able == nil:
		// One proposer serves as the example, if possible an active one, which has a ballot in progress.
		activeFirst := append(c.activeProposers(w), unable...)
		r.Capacity = c.findShortfall(w, activeFirst[0]).Explain()
		if len(unable) > 1 && r.IsBlocked {
			r.Capacity = ranked.Join(ranked.New(ranked.Background, "No proposer reaches a quorum."), r.Capacity)
		}
		r.LacksQuorum = true
	case unable != nil:
		r.Capacity = ranked.New(ranked.Quorum,
			fmt.Sprintf("%s connected to a quorum, but %s not.", listWithVerb(able), listWithVerb(unable)))
		if spoiler, victim := c.findSpoiler(w); spoiler != "" {
			r.Capacity = r.Capacity.Add(ranked.Request,
				fmt.Sprintf("Yet %s's retries can keep preempting %s.", card.Name(w, spoiler), card.Name(w, victim)))
		}
		r.CapacityFirst = true // the sides of a partition matter more to the user than any one ballot
	case len(w.Cuts()) == 0 && up != c.acceptors.All(): // the only faults are crashes, so name the surviving acceptors
		r.Capacity = ranked.New(ranked.Forecast,
			fmt.Sprintf("%s %s up, which is a quorum.", list(c.acceptors.List(up)), prose.Plural(up.Size(), "is", "are")))
	default:
		r.Capacity = ranked.New(ranked.Forecast, listWithVerb(able)+" connected to a quorum.")
	}
}

// describeLossToProposer implements [declare.Role.DescribeLoss]. It explains why the proposer can do without the lost reply m,
// or returns "" if the reply might have counted. A message's Key is its ballot.
func describeLossToProposer(w *engine.World, m *engine.Message) string {
	p := w.Node(m.To).(proposer)
	switch {
	case m.Kind == kindNack:
		return fmt.Sprintf("A Nack only helps %s to pick its next ballot.", card.Name(w, m.To))
	case m.Key != p.tried.String() || p.phase == idle:
		return fmt.Sprintf("%s is not running ballot %s, so it does not need this reply.",
			card.Name(w, m.To), w.System().Protocol().Named(m.Key))
	case p.phase == done, p.phase == accepting && m.Kind == kindPromise:
		return fmt.Sprintf("%s already has its quorum, so it does not need this reply.", card.Name(w, m.To))
	}
	return ""
}

// describeLossToAcceptor implements [declare.Role.DescribeLoss]. It explains why the lost request m would have been useless, or
// returns "" if the request might have helped its ballot.
func describeLossToAcceptor(w *engine.World, m *engine.Message) string {
	a := w.Node(m.To).(acceptor)
	wouldRefuse := a.c.acceptance.CheckPromise && ballot.Parse(m.Key).Less(a.promised)
	if wouldRefuse {
		promised := w.System().Protocol().Named(a.promised.String())
		return fmt.Sprintf("%s has promised %s, so it would have refused anyway.", card.Name(w, m.To), promised)
	}

	if m.Kind == kindPrepare && !w.Up(m.From) {
		return card.Name(w, m.From) + " is down, so it has abandoned that ballot."
	}
	return ""
}

// describeLossToLearner implements [declare.Role.DescribeLoss].
func describeLossToLearner(w *engine.World, m *engine.Message) string {
	l := w.Node(m.To).(learner)
	if l.learnt == "" {
		return ""
	}
	return fmt.Sprintf("%s has already learned %s, so it does not need this message.", card.Name(w, m.To), l.learnt)
}
