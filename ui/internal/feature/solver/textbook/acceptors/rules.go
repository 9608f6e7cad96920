package acceptors

import (
	"synod/internal/consistency/verdict"
	"synod/internal/prose"
)

// Names of the rules that can forbid a state. The labels are those of Paxos Made Simple.
const (
	RuleOneValue     = "one value per ballot"
	RuleRaisePromise = "accepting a ballot also promises it"
	RuleQuorum       = "Phase 2 needs promises from a majority"
	RuleChosenStays  = "every ballot after a chosen one has the chosen value (P2b)"
	RuleHighestVote  = "a proposer adopts the value of the highest vote in its quorum (P2c)"
	RuleKeepPromise  = "an acceptor keeps its promise (P1a)"
	RuleRejectLower  = "an acceptor rejects a request only because of a promise"
	RuleLearnChosen  = "only a chosen value is learned"
)

// CheckVotes returns a violation if a ballot has two values, or a vote is above its acceptor's
// promise. The simulator cannot even start from such a state.
func (st State) CheckVotes() *verdict.Violation {
	for _, a := range st.Acceptors {
		if !a.canJoin(a.Vote.Ballot) {
			return verdict.Violationf(RuleRaisePromise, "%s has accepted ballot %s, which is above its promise.", a.Name, st.Format(a.Vote.Ballot))
		}
		for _, b := range st.Acceptors {
			if a.Vote.Ballot == b.Vote.Ballot && a.Vote != b.Vote {
				return verdict.Violationf(RuleOneValue,
					"%s has accepted %s and %s has accepted %s. A ballot belongs to one proposer, which proposes one value in it.",
					a.Name, st.FormatVote(a.Vote), b.Name, st.FormatVote(b.Vote))
			}
		}
	}
	proposals := st.Proposals()
	for i := 1; i < len(proposals); i++ {
		if a, b := proposals[i-1], proposals[i]; a.Ballot == b.Ballot {
			return st.explainTwoValues(a, b)
		}
	}
	return nil
}

func (st State) explainTwoValues(a, b Vote) *verdict.Violation {
	return verdict.Violationf(RuleOneValue, "Both %s and %s were proposed. A ballot belongs to one proposer, which proposes one value in it.",
		st.FormatVote(a), st.FormatVote(b))
}

// checkRules returns the violations that show without a search.
func (st State) checkRules() *verdict.Violation {
	if v := st.CheckVotes(); v != nil {
		return v
	}
	chosen, isChosen := st.MajorityVote()
	for _, v := range st.Proposals() {
		if isChosen && v.Ballot > chosen.Ballot && v.Value != chosen.Value {
			return verdict.Violationf(RuleChosenStays,
				"%s is chosen in ballot %s. Every quorum of ballot %s includes an acceptor that voted for it, so that ballot cannot have the value %s.",
				chosen.Value, st.Format(chosen.Ballot), st.Format(v.Ballot), v.Value)
		}
		if joined := st.Filter(func(a Acceptor) bool { return a.canJoin(v.Ballot) }); joined.Size() < st.Majority() {
			return verdict.Violationf(RuleQuorum, "The proposer of %s needed %d promises, but only %s can have promised ballot %s.",
				st.FormatVote(v), st.Majority(), st.List(joined), st.Format(v.Ballot))
		}
	}
	return nil
}

// explainBallot returns the reason why no quorum allows the proposal.
func (st State) explainBallot(proposal Vote) *verdict.Violation {
	var fixed []string
	for _, a := range st.Acceptors {
		if a.Vote.Ballot > 0 && a.Vote.Ballot < proposal.Ballot && a.canJoin(proposal.Ballot) {
			fixed = append(fixed, a.Name+" would report "+st.FormatVote(a.Vote))
		}
	}
	v := verdict.Violationf(RuleHighestVote, "The proposer of %s needed a quorum of %d with no vote at all, or whose highest vote was for %s. There cannot have been one, whatever the acceptors voted for earlier",
		st.FormatVote(proposal), st.Majority(), proposal.Value)
	if len(fixed) > 0 {
		v.Reason += ": " + prose.List(fixed)
	}
	v.Reason += "."
	return v
}
