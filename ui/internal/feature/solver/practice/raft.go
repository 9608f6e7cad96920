package practice

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"synod/internal/consistency/verdict"
	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/feature/solver/textbook/raftlog"
	"synod/ui/internal/feature/solver/textbook/witness"
)

const raftIntroduction = "These are the logs of a Raft cluster. Each box shows the term of an entry. "

// playRaft returns the state after some random terms, so it can occur. Every log has an entry.
func playRaft(r *rand.Rand, servers int) raftlog.State {
	st := make(raftlog.State, servers)
	for i := range st {
		st[i] = raftlog.Server{Name: fmt.Sprint("S", i+1), HasTerm: true}
	}
	for term, last := 1, 3+r.IntN(3); term <= last; term++ {
		leader := pick(r, st.Electable())
		voters := st.Candidacy(leader).Voters
		r.Shuffle(len(voters), func(i, j int) { voters[i], voters[j] = voters[j], voters[i] })
		for _, v := range append(voters[:st.Majority()], leader) {
			st[v].Term = term
		}
		start := len(st[leader].Log)
		log := slices.Concat(st[leader].Log, slices.Repeat(raftlog.Log{term}, 1+r.IntN(3)))
		st[leader].Log = log
		for i := range st {
			if copied := log[:max(1, start+r.IntN(len(log)-start+1))]; (term == 1 || r.IntN(4) == 0) && !st[i].Log.HasPrefix(copied) {
				st[i].Log, st[i].Term = copied, term
			}
		}
	}
	return st
}

func isTooLong(st raftlog.State) bool {
	return slices.ContainsFunc(st, func(s raftlog.Server) bool { return len(s.Log) > 7 })
}

func raftProblem(st raftlog.State) *notation.Problem {
	return &notation.Problem{Kind: notation.Raft, Raft: st}
}

// winnersIf returns the servers that would win if a voter compared logs in another way.
func winnersIf(st raftlog.State, votes int, compare func(a, b raftlog.Log) int) (winners []int) {
	for i, candidate := range st {
		count := 0
		for _, voter := range st {
			if compare(voter.Log, candidate.Log) <= 0 {
				count++
			}
		}
		if count >= votes {
			winners = append(winners, i)
		}
	}
	return winners
}

func askElectable(r *rand.Rand, variant int) *Question {
	st := playRaft(r, 5)
	right := st.Electable()
	byLength := winnersIf(st, st.Majority(), func(a, b raftlog.Log) int { return len(a) - len(b) })
	if isTooLong(st) || slices.Equal(byLength, right) {
		return nil
	}
	q := newQuestion(raftProblem(st), raftIntroduction+"Which servers can win the next election?",
		st.List(right), answer.Election(st).Details...)
	add := func(winners []int, misconception string) {
		for i := range st {
			if wins := slices.Contains(right, i); wins != slices.Contains(winners, i) {
				o := Option{Text: st.List(winners), Misconception: misconception, Reason: answer.Candidacy(st, i)}
				if wins {
					o.Witness = st[i].Name
				}
				q.addWrong(o)
				return
			}
		}
	}
	add(byLength, "the longer log wins")
	add(winnersIf(st, st.Majority(), func(a, b raftlog.Log) int { return a.LastTerm() - b.LastTerm() }), "only the last term counts")
	add(winnersIf(st, len(st), raftlog.Log.Compare), "only the most up-to-date log can win")
	for range 10 {
		add(slices.Sorted(slices.Values(r.Perm(len(st))[:len(right)])), "")
	}
	return q.selectOptions(variant)
}

// replicatedPrefix returns the longest prefix that the given number of servers share.
func replicatedPrefix(st raftlog.State, copies int) (prefix raftlog.Log) {
	for _, s := range st {
		if n := sharedPrefix(st, s.Log, copies); n > len(prefix) {
			prefix = s.Log[:n]
		}
	}
	return prefix
}

// sharedPrefix returns the length of the longest prefix of a log that the given number of servers have.
func sharedPrefix(st raftlog.State, log raftlog.Log, copies int) int {
	var shared []int
	for _, s := range st {
		shared = append(shared, log.Shared(s.Log))
	}
	slices.Sort(shared)
	return shared[len(st)-copies]
}

func askSafe(r *rand.Rand, variant int) *Question {
	st := playRaft(r, 5)
	safety := st.Safety()
	holder := st[safety.Holder]
	onMajority, onAll := sharedPrefix(st, holder.Log, st.Majority()), sharedPrefix(st, holder.Log, len(st))
	// Where the key is a low option, the entries of a majority are not all safe, so that no rule of thumb works.
	if isTooLong(st) || safety.NeedsWholeSuffix || safety.Overwriter == nil || (variant%maxOptions < 2 && onMajority == safety.Index) {
		return nil
	}
	section := answer.Safety(st)
	text := func(index int) string { return fmt.Sprint("those up to index ", index) }
	prompt := fmt.Sprintf("%sNo server is leader now. Which entries in the log of %s can never be overwritten?", raftIntroduction, holder.Name)
	q := newQuestion(raftProblem(st), prompt, text(safety.Index), paragraphs(section)...)
	add := func(index int, misconception string) {
		if index > safety.Index && index <= len(holder.Log) {
			q.addWrong(Option{
				Text:          text(index),
				Misconception: misconception,
				Reason:        section.Details[len(section.Details)-1],
				Witness:       witness.Overwrite,
			})
		} else if index > 0 && index < safety.Index {
			q.addWrong(Option{
				Text:          text(index),
				Misconception: misconception,
				Reason:        fmt.Sprintf("The entries up to index %d are safe. %s", safety.Index, section.Details[0]),
			})
		}
	}
	add(onMajority, "an entry is safe once a majority has it")
	add(onAll, "an entry is safe only when every server has it")
	for distance := 1; distance < maxOptions; distance++ {
		add(safety.Index+distance, "")
		add(safety.Index-distance, "")
	}
	return q.selectOptions(variant)
}

func askLogsOccur(r *rand.Rand, variant int) *Question {
	st := playRaft(r, 3+2*(variant/outcomes%2))
	highest, wanted := st.HighestTerm(), verdict.Of(variant%2 == 0)
	for i := range st {
		st[i].Term = highest
	}
	if wanted == verdict.No { // pretend that one more server was sent another's log
		st[r.IntN(len(st))].Log = pick(r, st).Log
	}
	// Both outcomes look alike: a log with a later term lacks an entry that a majority has.
	shared := replicatedPrefix(st, st.Majority())
	divergesLater := func(s raftlog.Server) bool { return !s.Log.HasPrefix(shared) && s.Log.LastTerm() > shared.LastTerm() }
	if isTooLong(st) || !slices.ContainsFunc(st, divergesLater) {
		return nil
	}
	reach := st.Reach()
	if reach.Verdict != wanted || reach.Plan.SplitsSuffix() {
		return nil
	}
	return askOccurs(raftProblem(st), raftIntroduction, wanted, answer.RaftOccurrence(st, reach),
		"a later leader must have every entry that is now on a majority", "all logs that satisfy Log Matching can occur")
}

// askOccurs returns the question whether a state can occur, given the misconceptions that lead to a
// wrong no and to a wrong yes.
func askOccurs(p *notation.Problem, introduction string, v verdict.Verdict, s answer.Section, saysNo, saysYes string) *Question {
	q := &Question{Problem: p, Prompt: introduction + "Can this state occur?", Explanation: paragraphs(s)}
	if v == verdict.Yes {
		q.Options = []Option{
			{Text: "yes", IsRight: true},
			{Text: "no", Misconception: saysNo, Reason: "This history leads to it. " + strings.Join(s.Details, " "), Witness: witness.Occurs},
		}
	} else {
		q.Options = []Option{{Text: "yes", Misconception: saysYes, Reason: strings.TrimPrefix(s.Answer, "No. ")}, {Text: "no", IsRight: true}}
	}
	return q
}
