package practice

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"synod/internal/consistency/verdict"
	"synod/internal/prose"
	"synod/quorum/sets"
	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/textbook/acceptors"
	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/feature/solver/textbook/witness"
)

const paxosIntroduction = "These are the acceptors of Paxos, each with the last proposal that it accepted. "

var paxosValues = []string{"x", "y", "z"}

// playPaxos returns the votes of five acceptors after some random ballots, so they can occur.
func playPaxos(r *rand.Rand, withPromises bool) acceptors.State {
	st := acceptors.State{Acceptors: make([]acceptors.Acceptor, 5)}
	for i := range st.Acceptors {
		st.Acceptors[i] = acceptors.Acceptor{Name: fmt.Sprint("A", i+1), HasPromise: withPromises}
	}
	vote := acceptors.Vote{}
	for range 3 + r.IntN(3) {
		vote = acceptors.Vote{Ballot: vote.Ballot + acceptors.Ballot(1+r.IntN(3)), Value: pick(r, paxosValues)}
		quorum := randomQuorum(r, st)
		if silent := st.Holders(acceptors.Vote{}); silent.Size() >= st.Majority() && r.IntN(4) > 0 { // so that values differ
			for !silent.Holds(quorum) {
				quorum = randomQuorum(r, st)
			}
		}
		if forced := st.Forced(quorum); len(forced) > 0 {
			vote.Value = forced[0]
		}
		for _, i := range r.Perm(len(st.Acceptors))[:pick(r, []int{1, 1, 1, 1, 2, 2, 3})] {
			st.Acceptors[i].Vote, quorum = vote, quorum|sets.Of(i)
		}
		for _, i := range quorum.Members() {
			if withPromises {
				st.Acceptors[i].Promised = vote.Ballot
			}
		}
	}
	return st
}

func randomQuorum(r *rand.Rand, st acceptors.State) sets.Set {
	return sets.Of(r.Perm(len(st.Acceptors))[:st.Majority()]...)
}

func paxosProblem(st acceptors.State) *notation.Problem {
	return &notation.Problem{Kind: notation.Paxos, Paxos: st}
}

// valueOfMost returns the value that at least the given number of some acceptors have, in whatever
// ballots, or "".
func valueOfMost(st acceptors.State, among sets.Set, count int) string {
	for _, value := range paxosValues {
		if (st.Filter(func(a acceptors.Acceptor) bool { return a.Vote.Value == value }) & among).Size() >= count {
			return value
		}
	}
	return ""
}

func lastVote(st acceptors.State) acceptors.Vote {
	votes := st.Votes()
	return votes[len(votes)-1]
}

// askForced always offers every value and "any value", and each is the key as often as the others.
func askForced(r *rand.Rand, variant int) *Question {
	const free = "any value"
	st, options := playPaxos(r, false), append(slices.Clone(paxosValues), free)
	quorum := randomQuorum(r, st)
	st.Asked = quorum
	right := append(st.Forced(quorum), free)[0]
	frequent, highest := valueOfMost(st, quorum, 2), lastVote(st).Value
	trap := highest
	if right != free && variant/outcomes%2 == 0 {
		trap = frequent
	}
	if right != options[variant%len(options)] || trap == "" || trap == right {
		return nil
	}
	var reports []string
	for _, i := range quorum.Members() {
		if a := st.Acceptors[i]; a.Vote.Ballot > 0 {
			reports = append(reports, a.Name+" reports "+st.FormatVote(a.Vote))
		}
	}
	reason := fmt.Sprintf("%s. The proposer must adopt the value of the highest ballot among these, which is %s.", prose.List(reports), right)
	run := witness.NextRun(right)
	if right == free {
		reason, run = st.List(quorum)+" report no vote, so no value can have been chosen, and the proposer is free.", witness.Free
	}
	prompt := fmt.Sprintf("%sA proposer starts ballot %s, and gets promises from %s. Which value must it propose?",
		paxosIntroduction, st.Format(st.HighestBallot()+1), st.List(quorum))
	q := newQuestion(paxosProblem(st), prompt, right, reason)
	add := func(text, misconception string) {
		if text != "" {
			q.addWrong(Option{Text: text, Misconception: misconception, Reason: reason, Witness: run})
		}
	}
	add(frequent, "the most frequent value wins")
	add(highest, "the highest ballot counts even if the proposer does not hear of it")
	add(free, "only a chosen value binds the proposer")
	for _, value := range paxosValues {
		add(value, "")
	}
	return q
}

// askChosen always offers every value and "no value", and each is the key as often as the others.
func askChosen(r *rand.Rand, variant int) *Question {
	const nothing = "no value"
	st, options := playPaxos(r, false), append(slices.Clone(paxosValues), nothing)
	chosen, _ := st.MajorityVote()
	right, acrossBallots := cmp.Or(chosen.Value, nothing), valueOfMost(st, sets.First(len(st.Acceptors)), st.Majority())
	if right != options[variant%len(options)] || acrossBallots == "" || chosen == lastVote(st) {
		return nil
	}
	reach := st.Reach()
	if reach.Verdict != verdict.Yes || reach.Choosing != nil || reach.Chosen != chosen.Value { // the state must settle the question
		return nil
	}
	s := withoutRuleNumbers(answer.Choice(st, reach))
	reason := strings.Join(s.Details, " ")
	q := newQuestion(paxosProblem(st), paxosIntroduction+"Which value has been chosen?", right, paragraphs(s)...)
	q.addWrong(Option{Text: nothing, Misconception: "a higher ballot undoes a choice", Reason: reason})
	q.addWrong(Option{Text: acrossBallots, Misconception: "votes from different ballots add up", Reason: reason, Witness: witness.Occurs})
	q.addWrong(Option{
		Text:          lastVote(st).Value,
		Misconception: "the value of the highest ballot is chosen",
		Reason:        s.Answer,
		Witness:       witness.Occurs,
	})
	for _, value := range paxosValues {
		q.addWrong(Option{Text: value, Reason: "No majority has accepted it in one ballot."})
	}
	return q
}

func askVotesOccur(r *rand.Rand, variant int) *Question {
	st, wanted := playPaxos(r, true), verdict.Of(variant%2 == 0)
	if wanted == verdict.No { // pretend that the last proposer picked its value freely
		value := pick(r, paxosValues)
		for _, i := range st.Holders(lastVote(st)).Members() {
			st.Acceptors[i].Vote.Value = value
		}
	}
	// Both outcomes look alike: a majority has one value, and the highest ballot has another.
	if most := valueOfMost(st, sets.First(len(st.Acceptors)), st.Majority()); most == "" || most == lastVote(st).Value {
		return nil
	}
	reach := st.Reach()
	if reach.Verdict != wanted || (wanted == verdict.No && reach.Violation.Rule != acceptors.RuleHighestVote) {
		return nil
	}
	return askOccurs(paxosProblem(st), paxosIntroduction+"Ballots are whole numbers. ",
		wanted, withoutRuleNumbers(answer.PaxosOccurrence(st, reach)),
		"a value that a majority holds, in whatever ballots, is chosen", "any value may be proposed as long as none is chosen")
}

// withoutRuleNumbers returns a solver's answer without the numbers of Lamport's rules, which the core course does not use.
func withoutRuleNumbers(s answer.Section) answer.Section {
	remove := strings.NewReplacer(" (P2b)", "", " (P2c)", "").Replace
	s.Answer, s.Details = remove(s.Answer), prose.FormatEach(s.Details, remove)
	return s
}
