package witness

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/internal/verdict"
	"synod/quorum/sets"
	"synod/ui/internal/textbook/acceptors"
)

// Names of Paxos runs. The run in which a quorum forces a value is named by NextRun.
const (
	Chosen = "chosen" // another way to the state, in which a value is chosen
	Free   = "free"   // a quorum leaves the next proposer free
)

// NextRun returns the name of the run in which a quorum forces the value on the next proposer.
func NextRun(value string) string { return "next-" + value }

// maxRound is the simulator's highest round.
const maxRound = 1000

func isProposerID(name string) bool {
	return len(name) == 2 && name[0] == 'P' && '0' <= name[1] && name[1] <= '9'
}

// paxosRecorder plays the ballots of Paxos message by message.
type paxosRecorder struct {
	recorder
	state   acceptors.State
	plan    acceptors.Plan
	ballots []acceptors.Ballot // all that the file uses, ascending; the last is the next proposer's
	values  []string
}

// Paxos returns the runs for a state that passes CheckVotes: the one with the given name, or all
// but Chosen if the name is empty. The file starts in the state unless it shows a way there.
func Paxos(st acceptors.State, reach acceptors.Reachability, name string) (File, error) {
	r := &paxosRecorder{state: st, plan: reach.Plan}
	way := ""
	switch {
	case reach.Verdict == verdict.Yes && (name == "" || strings.EqualFold(name, Occurs)):
		way = Occurs
	case reach.Choosing != nil && strings.EqualFold(name, Chosen):
		way, r.plan = Chosen, reach.Choosing
	}
	if reach.Choosing != nil && name == "" {
		r.file.Others = []string{Chosen}
	}
	proposers := r.listBallots()
	header := fmt.Sprintf("title: Witness for a problem on Paxos acceptors\nprotocol: paxos\nparams:\n  proposers: %d\n  acceptors: %d\n  learners: 0\n", proposers, len(st.Acceptors)) +
		r.nameNodes("A", st.Names(), func(name string) bool { return isProposerID(name) || slices.Contains(r.values, name) })
	if way == "" {
		r.begin(header, r.startLines())
	} else {
		r.begin(header, nil)
		r.playPlan()
		r.file.Runs = append(r.file.Runs, way)
	}
	for _, i := range st.Filter(func(a acceptors.Acceptor) bool { return a.Down }).Members() {
		r.playf("crash %s", r.ids[i])
	}
	return r.finish(selectChapters(r.chapters(), name))
}

// listBallots collects the ballots and values, and returns the number of proposers that they need.
func (r *paxosRecorder) listBallots() (proposers int) {
	r.ballots = []acceptors.Ballot{r.state.HighestBallot() + 1}
	for _, a := range r.state.Acceptors {
		r.ballots = append(r.ballots, a.Promised, a.Vote.Ballot)
	}
	for _, round := range r.plan {
		r.ballots = append(r.ballots, round.Ballot)
	}
	slices.Sort(r.ballots)
	r.ballots = slices.DeleteFunc(slices.Compact(r.ballots), func(b acceptors.Ballot) bool { return b == 0 })
	for _, v := range r.state.Proposals() {
		if !slices.Contains(r.values, v.Value) {
			r.values = append(r.values, v.Value)
		}
	}
	return max(1, len(r.values), r.state.Proposers)
}

// split returns the simulator's round and proposer for a ballot. The rounds are those of the problem
// if the simulator has them. Where the problem names no proposers, each value has its own.
func (r *paxosRecorder) split(b acceptors.Ballot) (round int, proposer string) {
	round, p := r.state.Split(b)
	if last, _ := r.state.Split(r.ballots[len(r.ballots)-1]); last > maxRound || r.state.FromZero {
		round = slices.Index(r.ballots, b) + 1
	}
	votes := r.state.Votes()
	for _, planned := range r.plan {
		votes = append(votes, planned.Vote)
	}
	for _, v := range votes {
		if v.Ballot == b && r.state.Proposers == 0 {
			p = slices.Index(r.values, v.Value) + 1
		}
	}
	return round, fmt.Sprint("P", p)
}

// formatBallot returns a ballot as the simulator prints it.
func (r *paxosRecorder) formatBallot(b acceptors.Ballot) string {
	if b == 0 {
		return "-"
	}
	round, proposer := r.split(b)
	return fmt.Sprintf("%d.%s", round, proposer)
}

func (r *paxosRecorder) formatVote(v acceptors.Vote) string {
	return strings.TrimSpace(r.formatBallot(v.Ballot) + " " + v.Value)
}

// ownValue returns a value that no acceptor has.
func (r *paxosRecorder) ownValue() string {
	value := "w"
	for i := 2; slices.Contains(r.values, value); i++ {
		value = fmt.Sprint("w", i)
	}
	return value
}

// startLines returns the state, after the promises and votes that led to it if there is such a history.
// Without those, a vote would seem to have had no quorum.
func (r *paxosRecorder) startLines() (lines []string) {
	for _, round := range r.plan {
		for _, i := range round.Quorum.Members() {
			lines = append(lines, r.ids[i]+" promised "+r.formatBallot(round.Ballot))
		}
		for _, i := range round.Voters.Members() {
			lines = append(lines, fmt.Sprintf("%q", r.ids[i]+" voted "+r.formatVote(round.Vote)))
		}
	}
	for i, a := range r.state.Acceptors {
		if a.Vote.Ballot > 0 && r.plan == nil {
			lines = append(lines, fmt.Sprintf("%q", r.ids[i]+" voted "+r.formatVote(a.Vote)))
		}
		if a.Promised > a.Vote.Ballot {
			lines = append(lines, r.ids[i]+" promised "+r.formatBallot(a.Promised))
		}
	}
	return lines
}

func (r *paxosRecorder) playPlan() {
	chosen := ""
	for _, b := range r.ballots[:len(r.ballots)-1] {
		r.writef("== Ballot %s", r.state.Format(b))
		promisers := r.state.Filter(func(a acceptors.Acceptor) bool { return a.Promised == b })
		if i := slices.IndexFunc(r.plan, func(round acceptors.Round) bool { return round.Ballot == b }); i >= 0 {
			round := r.plan[i]
			r.writef("> %s", round.Describe(r.names))
			r.playRound(round, round.Value, promisers&^round.Voters)
			if round.Voters.Size() >= r.state.Majority() {
				chosen = round.Value
			}
		} else {
			r.writef("> The proposer's Prepare reaches %s, and it hears no reply.", prose.List(verdict.Pick(r.names, promisers.Members())))
			r.prepare(b, r.ownValue(), promisers)
		}
		r.dropAll()
	}
	r.writef("== The state of the problem")
	r.writef("> The acceptors now have the votes and promises of the problem.")
	for i, a := range r.state.Acceptors {
		r.expectField(r.ids[i], "voted", r.formatVote(a.Vote))
		if a.HasPromise {
			r.expectField(r.ids[i], "promised", r.formatBallot(a.Promised))
		}
	}
	r.writef("expect chosen() == %q", chosen)
}

func (r *paxosRecorder) chapters() (chapters []chapter) {
	for _, o := range r.state.Outcomes() {
		c, value := chapter{name: Free, title: "The next proposer is free to choose"}, r.ownValue()
		if len(o.Values) > 0 {
			value = o.Values[0]
			c = chapter{name: NextRun(value), title: "The next proposer must propose " + value}
		}
		c.play = func() {
			next := acceptors.Vote{Ballot: r.ballots[len(r.ballots)-1], Value: value}
			r.writef("> A proposer wants a new value, %s, and gets promises from %s.", r.ownValue(), prose.List(verdict.Pick(r.names, o.Quorums[0].Members())))
			r.playRound(acceptors.Round{Vote: next, Quorum: o.Quorums[0], Voters: o.Quorums[0]}, r.ownValue(), 0)
			r.writef("expect chosen(%q) == %q", r.formatBallot(next.Ballot), value)
		}
		chapters = append(chapters, c)
	}
	return chapters
}

// prepare starts a ballot, and delivers its Prepare to some acceptors. A proposer that is still busy
// with an earlier ballot restarts first.
func (r *paxosRecorder) prepare(b acceptors.Ballot, wanted string, to sets.Set) (proposer string) {
	round, proposer := r.split(b)
	if r.err == nil && r.world.History().Pending(engine.NodeID(proposer)) != nil {
		r.playf("crash %s", proposer)
		r.playf("restart %s", proposer)
	}
	r.playf("call %s propose %s %d", proposer, wanted, round)
	for _, a := range to.Members() {
		r.deliver(proposer, r.ids[a], "prepare")
	}
	return proposer
}

// playRound plays both phases of a ballot. The promises of the others do not reach the proposer.
func (r *paxosRecorder) playRound(round acceptors.Round, wanted string, others sets.Set) {
	proposer := r.prepare(round.Ballot, wanted, round.Quorum|others)
	for _, a := range round.Quorum.Members() {
		r.deliver(r.ids[a], proposer, "promise")
	}
	for _, a := range round.Voters.Members() {
		r.deliver(proposer, r.ids[a], "accept")
		r.expectField(r.ids[a], "voted", r.formatVote(round.Vote))
	}
}
