package answer

import (
	"fmt"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/internal/verdict"
	"synod/quorum/sets"
	"synod/ui/internal/textbook/acceptors"
	"synod/ui/internal/textbook/witness"
)

type paxosFields struct {
	Chosen    *string         `json:"chosen"`
	Quorums   []quorumFields  `json:"quorums"`
	Reachable verdict.Verdict `json:"reachable"`
	Rule      string          `json:"rule,omitempty"`
}

type quorumFields struct {
	Acceptors []string `json:"acceptors"`
	Forced    *string  `json:"forced"`
}

func (r *Report) solvePaxos(st acceptors.State) {
	r.Reading = fmt.Sprintf("the state of %s of Paxos; a quorum is %d", prose.Count(len(st.Acceptors), "acceptor", "acceptors"), st.Majority())
	reach := st.Reach()
	fields := &paxosFields{Reachable: reach.Verdict, Quorums: []quorumFields{}}
	if reach.Chosen != "" {
		fields.Chosen = &reach.Chosen
	}
	if reach.Verdict == verdict.No {
		fields.Rule, r.isImpossible = reach.Violation.Rule, true
	}
	for _, o := range st.Outcomes() {
		for _, q := range o.Quorums {
			quorum := quorumFields{Acceptors: verdict.Pick(st.Names(), q.Members())}
			if len(o.Values) > 0 {
				quorum.Forced = new(strings.Join(o.Values, " or "))
			}
			fields.Quorums = append(fields.Quorums, quorum)
		}
	}
	r.fields, r.Sections = fields, []Section{Choice(st, reach), nextProposal(st), PaxosOccurrence(st, reach)}
	if st.CheckVotes() == nil {
		r.witness = func(name string) (witness.File, error) { return witness.Paxos(st, reach, name) }
	}
}

// Choice explains what is chosen.
func Choice(st acceptors.State, reach acceptors.Reachability) Section {
	s := Section{Question: "What is chosen?", Answer: reach.Chosen + "."}
	if v, ok := st.MajorityVote(); ok {
		s.Details = []string{fmt.Sprintf("A majority, %s, accepted it in one ballot, %s.", st.List(st.Voters(v)), st.Format(v.Ballot))}
		return s
	}
	if reach.Chosen != "" {
		s.Details = []string{"No majority shows the same vote any more, but in every history that leads here a majority accepted it in one ballot."}
		return s
	}
	s.Answer = fmt.Sprintf("Nothing, as far as the state shows: a value is chosen when %d acceptors accept it in the same ballot.", st.Majority())
	for _, v := range st.Votes() {
		holders := st.Filter(func(a acceptors.Acceptor) bool { return a.Vote.Value == v.Value })
		if holders.Size() >= st.Majority() {
			s.Details = []string{fmt.Sprintf("%s have accepted %s, but in different ballots, and those votes do not add up.", st.List(holders), v.Value)}
		}
	}
	if i := slices.IndexFunc(reach.Choosing, func(r acceptors.Round) bool { return r.Voters.Size() >= st.Majority() }); i >= 0 {
		round := reach.Choosing[i]
		s.Details = append(s.Details, fmt.Sprintf("%s may have been chosen all the same. An acceptor keeps only its last vote, and %s can all have accepted %s.",
			round.Value, st.List(round.Voters), st.FormatVote(round.Vote)))
	} else if reach.Verdict == verdict.Yes && len(st.Votes()) > 0 && !st.IsTrace() {
		s.Details = append(s.Details, fmt.Sprintf("Nor was a value chosen earlier: there would then be at least %d votes, and the %[1]d highest would all have that value (P2b).", st.Majority()))
	}
	return s
}

func nextProposal(st acceptors.State) Section {
	s := Section{Question: "What must the next proposer propose?", Answer: "The value of the highest vote in its quorum (P2c), so it depends on the quorum:",
		Conventions: []string{"The next ballot is above all others."}}
	outcomes := st.Outcomes()
	switch {
	case len(outcomes) == 0:
		s.Answer = fmt.Sprintf("Nothing: fewer than %d acceptors are up, so it gets no quorum.", st.Majority())
	case len(outcomes) == 1 && len(outcomes[0].Values) == 0:
		s.Answer = "Any value: no quorum reports a vote."
	case len(outcomes) == 1:
		s.Answer = strings.Join(outcomes[0].Values, " or ") + ": that is the value of the highest vote in every quorum (P2c)."
	default:
		for _, o := range outcomes {
			value := strings.Join(o.Values, " or ")
			if value == "" {
				value = "any value, as no vote is reported,"
			}
			s.Details = append(s.Details, value+" with "+formatQuorums(st, o.Quorums))
		}
	}
	return s
}

func formatQuorums(st acceptors.State, quorums []sets.Set) string {
	words := make([]string, len(quorums))
	for i, q := range quorums {
		words[i] = strings.Join(verdict.Pick(st.Names(), q.Members()), "+")
	}
	return strings.Join(words, ", ")
}

// PaxosOccurrence explains how the state can occur, or which rule forbids it.
func PaxosOccurrence(st acceptors.State, reach acceptors.Reachability) Section {
	s := Section{Question: "Can this state occur?"}
	switch reach.Verdict {
	case verdict.No:
		s.Answer = denial(reach.Violation)
		addIf(&s.Details, st.CheckVotes() != nil, "The other answers apply the rules to the votes as they are. The simulator cannot hold such votes, so they have no witness.")
		addIf(&s.Conventions, reach.NeedsRoom, fmt.Sprintf("The only ballots are %s, %s, %s and so on. The answer would differ if there were more ballots between or below those of the problem.",
			st.Format(1), st.Format(2), st.Format(3)))
		addIf(&s.Conventions, st.IsTrace(), "The trace lists every message that the acceptors have received.")
	case verdict.Undecided:
		s.Undecided = true
		s.Answer = fmt.Sprintf("Not decided. The search is limited to %d states; it found neither a history nor a proof that there is none.", acceptors.MaxStates)
	case verdict.Yes:
		s.Answer = "Yes. For example:"
		if len(reach.Plan) == 0 {
			s.Answer = "Yes: no proposal has been accepted yet."
		}
		for _, round := range reach.Plan {
			detail := fmt.Sprintf("Ballot %s: %s", st.Format(round.Ballot), round.Describe(st.Names()))
			if !slices.Contains(st.Proposals(), round.Vote) {
				detail += " Later votes leave no trace of this ballot."
			}
			s.Details = append(s.Details, detail)
		}
		addIf(&s.Conventions, len(reach.Plan) > 0 && st.Filter(func(a acceptors.Acceptor) bool { return !a.HasPromise }) != 0,
			"An acceptor whose promise is not given may have promised any ballot. Write 'promised none' if it has not.")
	}
	return s
}
