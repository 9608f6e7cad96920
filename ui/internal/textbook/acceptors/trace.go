package acceptors

import (
	"slices"

	"synod/internal/prose"
	"synod/internal/verdict"
	"synod/quorum/sets"
)

// This file handles problems that list every message that the acceptors have received.

// Receive applies an Accept, or a Prepare if the value is empty. It reports false if the acceptor
// rejects it.
func (a *Acceptor) Receive(m Vote) bool {
	a.Received, a.HasPromise = append(a.Received, m), true
	if m.Ballot < a.Promised {
		return false
	}
	a.Promised = m.Ballot
	a.granted = append(a.granted, m)
	if m.Value != "" {
		a.Vote = m
	}
	return true
}

// IsTrace reports whether the problem lists the messages that the acceptors have received.
func (st State) IsTrace() bool {
	return slices.ContainsFunc(st.Acceptors, func(a Acceptor) bool { return a.Received != nil })
}

// Voters returns the acceptors that are known to have accepted v, whatever they accepted later.
func (st State) Voters(v Vote) sets.Set {
	return st.Filter(func(a Acceptor) bool { return a.Vote == v || slices.Contains(a.granted, v) })
}

// Proposals returns the distinct proposals that the problem shows, by ballot. Those of a trace include
// the ones that were rejected or overwritten.
func (st State) Proposals() []Vote {
	proposals := st.Votes()
	for _, a := range st.Acceptors {
		for _, m := range a.Received {
			if m.Value != "" && !slices.Contains(proposals, m) {
				proposals = append(proposals, m)
			}
		}
	}
	slices.SortStableFunc(proposals, func(a, b Vote) int { return int(a.Ballot - b.Ballot) })
	return proposals
}

// checkTrace returns the history that a trace describes, or the reason why its proposers cannot have
// sent these Accepts.
func (st State) checkTrace() (plan Plan, _ *verdict.Violation) {
	var n node
	for _, proposal := range st.Proposals() {
		promised := st.Filter(func(a Acceptor) bool { return slices.Contains(a.granted, Vote{Ballot: proposal.Ballot}) })
		if promised.Size() < st.Majority() {
			return nil, verdict.Violationf(RuleQuorum, "The proposer of %s needed %d promises, but the trace shows %d for ballot %s.",
				st.FormatVote(proposal), st.Majority(), promised.Size(), st.Format(proposal.Ballot))
		}
		quorum, ok := (&search{State: st}).findQuorum(&n, promised, proposal.Value)
		if !ok {
			var reports []string
			for _, i := range promised.Members() {
				if v := n.votes[i]; v.Ballot > 0 {
					reports = append(reports, st.Acceptors[i].Name+" reports "+st.FormatVote(v))
				}
			}
			return nil, verdict.Violationf(RuleHighestVote, "Ballot %s has the promises of %s. %s, so no quorum of them allows the value %s.",
				st.Format(proposal.Ballot), st.List(promised), prose.List(reports), proposal.Value)
		}
		voters := st.Voters(proposal)
		for _, i := range voters.Members() {
			n.votes[i] = proposal
		}
		if voters != 0 {
			plan = append(plan, Round{proposal, quorum, voters})
		}
	}
	return plan, nil
}
