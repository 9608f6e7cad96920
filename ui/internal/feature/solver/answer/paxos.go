package answer

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/internal/consistency/verdict"
	"synod/internal/prose"
	"synod/quorum/sets"
	"synod/ui/internal/feature/solver/textbook/acceptors"
	"synod/ui/internal/feature/solver/textbook/witness"
)

type paxosFields struct {
	Chosen    *string         `json:"chosen"`
	Quorums   []quorumFields  `json:"quorums"`
	Reachable verdict.Verdict `json:"reachable"`
	Rule      string          `json:"rule,omitempty"`
	First     *entryFields    `json:"first_impossible,omitempty"`
	Conflict  []string        `json:"chosen_conflict,omitempty"`
}

type entryFields struct {
	Acceptor string `json:"acceptor"`
	Entry    string `json:"entry"`
	Rule     string `json:"rule"`
}

type quorumFields struct {
	Acceptors []string `json:"acceptors"`
	Forced    *string  `json:"forced"`
}

func (r *Report) solvePaxos(given acceptors.State) {
	completions := given.Completions()
	st := completions[0]
	r.Reading = fmt.Sprintf("the state of %s of Paxos; a quorum is %d", prose.Count(len(st.Acceptors), "acceptor", "acceptors"), st.Majority())
	reach := st.Reach()
	fields := &paxosFields{Reachable: reach.Verdict, Quorums: []quorumFields{}}
	if reach.Chosen != "" {
		fields.Chosen = &reach.Chosen
	}
	if votes := st.MajorityVotes(); len(votes) > 1 {
		fields.Conflict = valuesOf(votes)
	}
	if reach.Verdict == verdict.No {
		fields.Rule, r.isImpossible = reach.Violation.Rule, true
	}
	if first := reach.First; first != nil && reach.Verdict == verdict.No {
		fields.First = &entryFields{st.Acceptors[first.Acceptor].Name, first.Text, first.Rule}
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
	r.fields, r.Sections = fields, []Section{Choice(st, reach), nextProposal(st, reach), PaxosOccurrence(st, reach)}
	if len(given.OpenBallots()) > 0 {
		r.addOpenValues(given, completions, fields)
	}
	if st.CheckVotes() == nil {
		r.witness = func(name string) (witness.File, error) { return witness.Paxos(st, reach, name) }
		r.addRuleOff(st, reach)
	}
}

// addRuleOff names the rule that a figure lacks, and adds that run. Lectures draw such figures without the replies, so
// one that is possible may lack a rule too, if its author means an Accept to succeed that Paxos rejects.
func (r *Report) addRuleOff(st acceptors.State, reach acceptors.Reachability) {
	isImpossible := st.IsTrace() && reach.Verdict == verdict.No
	isRejected := func(e acceptors.Entry) bool { return e.Stated == acceptors.Unstated && e.Reply() == acceptors.Rejected }
	var rules []string
	var file witness.File
	lead := "Every Accept without a stated reply succeeds"
	if slices.ContainsFunc(st.Entries(acceptors.Accept), isRejected) {
		rules, file = witness.WithRuleOff(st.Relaxed(true))
	}
	if isImpossible && rules == nil {
		rules, file = witness.WithRuleOff(st.Relaxed(false))
	}
	if rules == nil {
		return
	}

	if isImpossible {
		lead = "The figure occurs"
	}
	occurrence := &r.Sections[len(r.Sections)-1]
	occurrence.Details = append(occurrence.Details, fmt.Sprintf("%s if %s %s off, as in the witness %s. %s", lead, prose.List(rules),
		prose.Plural(len(rules), "is", "are"), witness.RuleOff, strings.Join(witness.DescribeRulesOff(rules), " ")))

	withRules := r.witness
	r.witness = func(name string) (witness.File, error) {
		if strings.EqualFold(name, witness.RuleOff) {
			return file, nil
		}
		others, err := withRules(name)
		if name == "" && isImpossible {
			return witness.File{Text: file.Text, Runs: file.Runs, Others: others.Runs}, err
		}
		if name == "" {
			others.Others = append(others.Others, witness.RuleOff)
		}
		return others, err
	}
}

// addOpenValues says which values the Accepts without one can have, and what the other answers assume.
func (r *Report) addOpenValues(given acceptors.State, completions []acceptors.State, fields *paxosFields) {
	st := completions[0]
	s := Section{Question: "Which values do the open Accepts have?"}
	var answers, assumed []string
	for _, b := range given.OpenBallots() {
		values := collect(completions, func(c acceptors.State) string { return c.ValueOf(b) })
		answer := fmt.Sprintf("Ballot %s must have %s.", st.Format(b), prose.ListWith(values, "or"))
		if slices.Contains(values, given.NewValue(b)) {
			answer = fmt.Sprintf("Ballot %s can have any value.", st.Format(b))
		}
		answers, assumed = append(answers, answer), append(assumed, st.FormatVote(acceptors.Vote{Ballot: b, Value: st.ValueOf(b)}))
	}
	s.Answer = strings.Join(answers, " ")
	s.Details = []string{"A proposer adopts the value of the highest vote in its quorum, and is free if there is none (P2c)."}
	addIf(&s.Conventions, st.Unknown() != 0, "The rows that are not given have no votes.")
	convention := "The open Accepts are taken to be " + prose.List(assumed) + "."
	for i := range r.Sections {
		addIf(&r.Sections[i].Conventions, len(completions) > 1 || fields.Reachable != verdict.Yes, convention)
	}
	chosen := collect(completions, func(c acceptors.State) string { return cmp.Or(c.Reach().Chosen, "nothing") })
	if len(chosen) > 1 {
		fields.Chosen = nil
		r.Sections[0] = Section{
			Question: r.Sections[0].Question,
			Answer:   "That depends on the values of the open Accepts: " + prose.ListWith(chosen, "or") + ".",
		}
	}
	if fields.Reachable == verdict.Yes {
		r.Sections = append([]Section{s}, r.Sections...)
	}
}

// collect returns the distinct results of f.
func collect(states []acceptors.State, f func(acceptors.State) string) (results []string) {
	for _, st := range states {
		if result := f(st); !slices.Contains(results, result) {
			results = append(results, result)
		}
	}
	return results
}

func valuesOf(votes []acceptors.Vote) []string {
	return prose.FormatEach(votes, func(v acceptors.Vote) string { return v.Value })
}

// Choice explains what is chosen.
func Choice(st acceptors.State, reach acceptors.Reachability) Section {
	s := Section{Question: "What is chosen?", Answer: reach.Chosen + "."}
	if votes := st.MajorityVotes(); len(votes) > 1 {
		s.Answer = prose.List(valuesOf(votes)) + ", which Paxos does not allow."
		for _, v := range votes {
			s.Details = append(s.Details,
				fmt.Sprintf("A majority, %s, accepted %s in ballot %s.", st.List(st.Voters(v)), v.Value, st.Format(v.Ballot)))
		}
		return s
	}
	if v, ok := st.MajorityVote(); ok {
		s.Details = []string{fmt.Sprintf("A majority, %s, accepted it in one ballot, %s.", st.List(st.Voters(v)), st.Format(v.Ballot))}
		return s
	}
	if reach.Chosen != "" && st.IsTrace() {
		s.Details = []string{"It is decided, and only a chosen value can be. If the trace can occur, its majority includes " +
			prose.ListWith(verdict.Pick(st.Names(), st.Unknown().Members()), "or") + ", whose votes are not given."}
		return s
	}
	if reach.Chosen != "" {
		s.Details = []string{
			"No majority shows the same vote any more, but in every history that leads here a majority accepted it in one ballot.",
		}
		return s
	}
	s.Answer = fmt.Sprintf("Nothing, as far as the state shows: a value is chosen when %d acceptors accept it in the same ballot.",
		st.Majority())
	for _, v := range st.Votes() {
		holders := st.Filter(func(a acceptors.Acceptor) bool { return a.Vote.Value == v.Value })
		if holders.Size() >= st.Majority() {
			s.Details = []string{fmt.Sprintf("%s have accepted %s, but in different ballots, and those votes do not add up.",
				st.List(holders), v.Value)}
		}
	}
	if i := slices.IndexFunc(reach.Choosing, func(r acceptors.Round) bool { return r.Voters.Size() >= st.Majority() }); i >= 0 {
		round := reach.Choosing[i]
		s.Details = append(s.Details,
			fmt.Sprintf("%s may have been chosen all the same. An acceptor keeps only its last vote, and %s can all have accepted %s.",
				round.Value, st.List(round.Voters), st.FormatVote(round.Vote)))
	} else if unknown := st.Unknown(); unknown != 0 {
		s.Details = append(s.Details, "This does not count any votes of "+st.List(unknown)+", which are not given.")
	} else if reach.Verdict == verdict.Yes && len(st.Votes()) > 0 && !st.IsTrace() {
		s.Details = append(s.Details, fmt.Sprintf(
			"Nor was a value chosen earlier: there would then be at least %d votes, and the %[1]d highest would all have that value (P2b).",
			st.Majority()))
	}
	return s
}

func nextProposal(st acceptors.State, reach acceptors.Reachability) Section {
	s := Section{
		Question:    "What must the next proposer propose?",
		Answer:      "The value of the highest vote in its quorum (P2c), so it depends on the quorum:",
		Conventions: []string{"The next ballot is above all others."},
	}
	outcomes := st.Outcomes()
	unknown := st.Filter(func(a acceptors.Acceptor) bool { return a.Unknown && !a.Down })
	up := st.Filter(func(a acceptors.Acceptor) bool { return !a.Down })
	switch {
	case up.Size() < st.Majority():
		s.Answer = fmt.Sprintf("Nothing: fewer than %d acceptors are up, so it gets no quorum.", st.Majority())
	case len(outcomes) == 0:
		s.Answer, s.Undecided = "Not decided: every quorum includes an acceptor whose state is not given.", true
	case unknown == 0 && len(outcomes) == 1 && len(outcomes[0].Values) == 0:
		s.Answer = "Any value: no quorum reports a vote."
	case unknown == 0 && len(outcomes) == 1:
		s.Answer = strings.Join(outcomes[0].Values, " or ") + ": that is the value of the highest vote in every quorum (P2c)."
	case len(outcomes) == 1 && reach.Verdict != verdict.No && slices.Equal(outcomes[0].Values, []string{reach.Chosen}):
		s.Answer = reach.Chosen + ": it is chosen, so every later ballot has that value (P2b)."
	default:
		for _, o := range outcomes {
			value := strings.Join(o.Values, " or ")
			if value == "" {
				value = "any value, as no vote is reported,"
			}
			s.Details = append(s.Details, value+" with "+formatQuorums(st, o.Quorums))
		}
		addIf(&s.Details, unknown != 0, "other quorums depend on "+st.List(unknown)+", whose state is not given")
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
		if first := reach.First; first != nil {
			detail := fmt.Sprintf("The first impossible entry is '%s' in the row of %s.", first.Text, st.Acceptors[first.Acceptor].Name)
			if *first.Violation != *reach.Violation {
				detail += " That breaks the rule: " + first.Rule + ". " + first.Reason
			}
			s.Details = append(s.Details, detail)
		}
		addIf(&s.Details, st.CheckVotes() != nil,
			"The other answers apply the rules to the votes as they are. The simulator cannot hold such votes, so they have no witness.")
		addIf(&s.Conventions, reach.NeedsRoom,
			fmt.Sprintf("The only ballots are %s, %s, %s and so on. The answer would differ if there were more ballots between or below those of the problem.",
				st.Format(1), st.Format(2), st.Format(3)))
		addIf(&s.Conventions, st.IsTrace(), "The trace lists every message that the acceptors have received.")
	case verdict.Undecided:
		s.Undecided = true
		s.Answer = fmt.Sprintf("Not decided. The search is limited to %d states; it found neither a history nor a proof that there is none.",
			acceptors.MaxStates)
		if first := reach.First; first != nil {
			s.Answer = fmt.Sprintf("Not decided. '%s' in the row of %s needs a vote of %s, whose state is not given.",
				first.Text, st.Acceptors[first.Acceptor].Name, st.List(st.Unknown()))
		}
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
