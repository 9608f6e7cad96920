package acceptors

import (
	"cmp"
	"slices"

	"synod/internal/consistency/verdict"
	"synod/internal/prose"
	"synod/quorum/sets"
)

// Step is an entry of a trace, or what a proposer does before one.
type Step struct {
	Entry
	Acceptor int      // the entry's row; -1 for a proposer's step
	Quorum   sets.Set // for Propose: the acceptors whose promises are used
}

// Impossible is the first entry of a trace that cannot happen.
type Impossible struct {
	Step
	*verdict.Violation
}

// scheduler merges the rows of a trace into one run. Taking an entry never makes another impossible,
// so it needs no backtracking.
type scheduler struct {
	State
	owner     func(Ballot) int
	ballots   []Ballot // ascending
	proposals []Vote

	steps    []Step
	taken    [MaxAcceptors]int // the number of entries of each row
	started  map[Ballot]bool
	proposed map[Ballot]string
	granted  map[Vote]sets.Set // the acceptors that have promised a ballot, or voted in it for the value
}

// Schedule returns an order in which the entries of a trace can happen: by column and then by ballot,
// as far as their causes allow. owner returns the proposer of a ballot, which runs one at a time.
func (st State) Schedule(owner func(Ballot) int) ([]Step, *Impossible) {
	s := &scheduler{State: st, owner: owner, ballots: st.Ballots(), proposals: st.Proposals(),
		started: map[Ballot]bool{}, proposed: map[Ballot]string{}, granted: map[Vote]sets.Set{}}
	for {
		heads := s.listEntries(0)
		if len(heads) == 0 {
			return s.steps, nil
		}
		slices.SortStableFunc(heads, func(a, b Step) int {
			return cmp.Or(cmp.Compare(a.Column, b.Column), cmp.Compare(a.Ballot, b.Ballot), cmp.Compare(a.Event, b.Event))
		})
		i := slices.IndexFunc(heads, s.isReady)
		if i < 0 {
			return nil, s.findImpossible()
		}
		s.take(heads[i])
	}
}

// listEntries returns, for each row, the entry that many after its next one.
func (s *scheduler) listEntries(ahead int) (entries []Step) {
	for i, a := range s.Acceptors {
		if at := s.taken[i] + ahead; at < len(a.Trace) {
			entries = append(entries, Step{Entry: a.Trace[at], Acceptor: i})
		}
	}
	return entries
}

// isReady reports whether the steps so far allow the entry.
func (s *scheduler) isReady(e Step) bool {
	if e.Stated != Unstated && e.Stated != e.Reply() {
		return false
	}
	switch e.Event {
	case Prepare: // its proposer must have sent the Accepts of its lower ballots
		return !slices.ContainsFunc(s.proposals, func(v Vote) bool {
			return v.Ballot < e.Ballot && s.owner(v.Ballot) == s.owner(e.Ballot) && s.proposed[v.Ballot] == "" && s.quorumFor(v) == 0
		})
	case Accept:
		return s.proposed[e.Ballot] == e.Value || (s.proposed[e.Ballot] == "" && s.quorumFor(e.Vote) != 0)
	case Decide:
		return slices.ContainsFunc(s.proposals, func(v Vote) bool { return v.Value == e.Value && s.granted[v].Size() >= s.Majority() })
	}
	return true
}

// quorumFor returns a quorum of the promises so far that allows the proposal, or the empty set.
func (s *scheduler) quorumFor(v Vote) sets.Set {
	promisers, reports := s.findPromises(v.Ballot)
	promised := s.granted[Vote{Ballot: v.Ballot}]
	if s.isRelaxed && promised.Size() >= min(s.Majority(), promisers.Size()) {
		return sets.First(len(s.Acceptors))
	}
	quorum, _ := s.findQuorum(reports, promised, v.Value)
	return quorum
}

func (s *scheduler) take(e Step) {
	switch e.Event {
	case Prepare:
		s.start(e.Ballot)
	case Accept:
		s.start(e.Ballot)
		s.propose(e.Vote)
	}
	if e.Reply() == Granted {
		s.granted[e.Vote] |= sets.Of(e.Acceptor)
	}
	s.steps = append(s.steps, e)
	s.taken[e.Acceptor]++
}

// start has a proposer send the Prepares of a ballot, after all requests of its lower ones.
func (s *scheduler) start(ballot Ballot) {
	for _, b := range s.ballots {
		if b > ballot || s.owner(b) != s.owner(ballot) {
			continue
		}
		if !s.started[b] {
			s.started[b] = true
			s.steps = append(s.steps, Step{Event: Start, Ballot: b, Acceptor: -1})
		}
		if i := slices.IndexFunc(s.proposals, func(v Vote) bool { return v.Ballot == b }); i >= 0 && b < ballot {
			s.propose(s.proposals[i])
		}
	}
}

func (s *scheduler) propose(v Vote) {
	if s.proposed[v.Ballot] == "" {
		s.proposed[v.Ballot] = v.Value
		s.steps = append(s.steps, Step{Entry{Event: Propose, Vote: v}, -1, s.quorumFor(v)})
	}
}

// findImpossible returns the entry that blocks the others. If every request is possible by itself, a
// row has a decision before the votes that it needs.
func (s *scheduler) findImpossible() *Impossible {
	for ahead := 0; len(s.listEntries(ahead)) > 0; ahead++ {
		entries := s.listEntries(ahead)
		slices.SortStableFunc(entries, func(a, b Step) int { return cmp.Compare(a.Ballot, b.Ballot) })
		for _, e := range entries {
			if v := s.checkRequest(e); v != nil {
				return &Impossible{e, v}
			}
		}
	}
	heads := s.listEntries(0)
	e := heads[max(0, slices.IndexFunc(heads, func(e Step) bool { return e.Event == Decide }))]
	return &Impossible{e, verdict.Violationf(RuleLearnChosen, "No majority can have accepted %s in one ballot by then.", e.Value)}
}

// checkRequest returns the rule that forbids a Prepare or an Accept in any order of the rows, or nil.
func (s *scheduler) checkRequest(e Step) *verdict.Violation {
	name := s.Acceptors[e.Acceptor].Name
	switch other := (Vote{e.Ballot, s.proposed[e.Ballot]}); {
	case e.Stated == Granted && e.Reply() == Rejected:
		return verdict.Violationf(RuleKeepPromise, "%s has already promised ballot %s.", name, s.Format(e.promised))
	case e.Stated == Rejected && e.Reply() == Granted:
		return verdict.Violationf(RuleRejectLower, "%s has promised no ballot above %s.", name, s.Format(e.Ballot))
	case e.Event != Accept:
		return nil
	case other.Value != "" && other != e.Vote:
		return s.explainTwoValues(other, e.Vote)
	}
	promisers, reports := s.findPromises(e.Ballot)
	if promisers.Size() < s.Majority() {
		return verdict.Violationf(RuleQuorum, "The proposer of %s needed %d promises, but the trace shows %d for ballot %s.",
			s.FormatVote(e.Vote), s.Majority(), promisers.Size(), s.Format(e.Ballot))
	}
	if _, ok := s.findQuorum(reports, promisers, e.Value); ok {
		return nil
	}
	var votes []string
	for _, i := range promisers.Members() {
		if v := reports.votes[i]; v.Ballot > 0 {
			votes = append(votes, s.Acceptors[i].Name+" reports "+s.FormatVote(v))
		}
	}
	return verdict.Violationf(RuleHighestVote, "Ballot %s has the promises of %s. %s, so no quorum of them allows the value %s.",
		s.Format(e.Ballot), s.List(promisers), prose.List(votes), e.Value)
}

// checkTrace returns the history that a trace describes, or its first impossible entry.
func (st State) checkTrace() (plan Plan, _ *Impossible) {
	steps, impossible := st.Schedule(func(b Ballot) int {
		round, proposer := st.Split(b)
		if st.Proposers == 0 { // each ballot may have its own
			return round
		}
		return proposer
	})
	for _, s := range steps {
		if s.Event == Propose && st.Voters(s.Vote) != 0 {
			plan = append(plan, Round{s.Vote, s.Quorum, st.Voters(s.Vote)})
		}
	}
	slices.SortFunc(plan, func(a, b Round) int { return cmp.Compare(a.Ballot, b.Ballot) })
	return plan, impossible
}
