package witness

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/consistency/verdict"
	"synod/internal/prose"
	"synod/quorum/sets"
	"synod/ui/internal/feature/solver/textbook/acceptors"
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
	ballots []acceptors.Ballot // all that the problem or the plan uses, ascending
	values  []string
	off     []string // the rules that are switched off

	onHosts   bool                        // proposer i and acceptor i are one server
	proposers int                         // their number
	owners    map[acceptors.Ballot]int    // the proposer of each ballot, from 1
	needs     map[acceptors.Ballot]string // the value that its proposer must want, if that matters
}

// Paxos returns the runs for a state that passes CheckVotes: the one with the given name, or all
// but Chosen if the name is empty. The file starts in the state unless it shows a way there.
//
// In a figure with ballots such as 3.1, server 1 is also a proposer. If the figure has it miss or delay
// a message to itself, which the simulator cannot, the proposers are nodes of their own.
func Paxos(st acceptors.State, reach acceptors.Reachability, name string) (File, error) {
	if st.IsTrace() && st.Proposers == len(st.Acceptors) && reach.Verdict == verdict.Yes {
		if file, err := (&paxosRecorder{state: st, onHosts: true}).record(reach, name); err == nil {
			return file, nil
		}
	}
	return (&paxosRecorder{state: st}).record(reach, name)
}

func (r *paxosRecorder) record(reach acceptors.Reachability, name string) (File, error) {
	r.plan = reach.Plan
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
	r.listBallots()
	r.assignProposers()
	header := r.formatHeader()
	switch {
	case way == "":
		r.begin(header, r.startLines())
	case r.state.IsTrace():
		r.begin(header, nil)
		r.playFigure()
	default:
		r.begin(header, nil)
		r.playPlan()
	}
	if way != "" {
		r.expectState()
		r.file.Runs = append(r.file.Runs, way)
	}
	for i, a := range r.state.Acceptors {
		if a.Down && r.isUp(i) {
			r.playf("crash %s", r.hostOf(r.ids[i]))
		}
	}
	return r.finish(selectChapters(r.chapters(), name))
}

// formatHeader names the acceptors, and returns the header.
func (r *paxosRecorder) formatHeader() string {
	title, prefix := "Witness for a problem on Paxos acceptors", "A"
	if r.state.IsTrace() {
		title = "A Paxos figure as a run"
	}
	header := fmt.Sprintf("title: %s\nprotocol: paxos\nparams:\n  proposers: %d\n  acceptors: %d\n  learners: 0\n",
		title, r.proposers, len(r.state.Acceptors))
	if r.state.IsTrace() && len(r.ballots) > 0 {
		header += "  notation: " + r.formatNotation() + "\n"
	}
	if r.onHosts {
		header, prefix = header+"  hosts: true\n", "S"
	}
	if r.off != nil {
		header += "off: [" + strings.Join(r.off, ", ") + "]\n"
	}
	header += r.nameNodes(prefix, r.state.Names(), func(name string) bool {
		return isProposerID(name) || slices.Contains(r.values, name)
	})
	for i, id := range r.ids {
		r.ids[i] = "A" + id[1:]
	}
	return header
}

// formatNotation returns the value of the parameter that shows ballots as the figure does.
func (r *paxosRecorder) formatNotation() string {
	var words []string
	if r.state.Proposers > 0 {
		words = append(words, "dotted")
	}
	for _, b := range r.ballots {
		if simulated := r.formatBallot(b); strings.Replace(simulated, "P", "", 1) != r.state.Format(b) {
			words = append(words, simulated+":"+r.state.Format(b))
		}
	}
	return strings.Join(words, " ")
}

// hostOf returns the ID by which a step crashes or restarts a node.
func (r *paxosRecorder) hostOf(id string) string {
	if r.onHosts {
		return "S" + id[1:]
	}
	return id
}

// listBallots collects the ballots and values, and which value the proposer of each ballot must want.
func (r *paxosRecorder) listBallots() {
	r.ballots, r.values, r.needs = r.state.Ballots(), r.state.Values(), map[acceptors.Ballot]string{}
	proposals := r.state.Proposals()
	for _, round := range r.plan {
		r.ballots, proposals = append(r.ballots, round.Ballot), append(proposals, round.Vote)
	}
	slices.Sort(r.ballots)
	r.ballots = slices.Compact(r.ballots)
	for _, v := range proposals {
		if !r.state.IsTrace() || r.off != nil || r.state.CanBeFree(v.Ballot) {
			r.needs[v.Ballot] = v.Value
		}
	}
}

// assignProposers gives each ballot its proposer. Where the problem names none, each value that is
// proposed freely has its own. Any other ballot goes to a rival of the last proposer, and to one that
// does not want the value that it adopts.
func (r *paxosRecorder) assignProposers() {
	r.owners, r.proposers = map[acceptors.Ballot]int{}, 2
	var wants []string // by proposer; empty for a value that the problem does not show
	for _, b := range r.ballots {
		if need := r.needs[b]; need != "" && !slices.Contains(wants, need) {
			wants = append(wants, need)
		}
	}
	previous := -1
	for _, b := range r.ballots {
		p := 0
		switch _, named := r.state.Split(b); {
		case r.state.Proposers > 0:
			p = named - 1
		case r.needs[b] != "":
			p = slices.Index(wants, r.needs[b])
		default:
			for p == previous || (p < len(wants) && wants[p] == r.state.ValueOf(b)) {
				p++
			}
		}
		previous, r.owners[b] = p, p%acceptors.MaxAcceptors+1
		r.proposers = max(r.proposers, r.owners[b])
	}
	if r.onHosts {
		r.proposers = len(r.state.Acceptors)
	}
}

// split returns the simulator's round and proposer for a ballot. The rounds are those of the problem
// if the simulator has them, and one more.
func (r *paxosRecorder) split(b acceptors.Ballot) (round int, proposer string) {
	round, _ = r.state.Split(b)
	if last, _ := r.state.Split(r.ballots[len(r.ballots)-1]); last >= maxRound || r.state.FromZero {
		round = slices.Index(r.ballots, b) + 1
	}
	return round, fmt.Sprint("P", r.owners[b])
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
	for _, b := range r.ballots {
		r.writef("== Ballot %s", r.state.Format(b))
		promisers := r.state.Filter(func(a acceptors.Acceptor) bool { return a.Promised == b })
		if i := slices.IndexFunc(r.plan, func(round acceptors.Round) bool { return round.Ballot == b }); i >= 0 {
			round := r.plan[i]
			r.writef("> %s", round.Describe(r.names))
			r.startBallot(b)
			r.playRound(r.formatBallot(b), round, promisers&^round.Voters)
		} else {
			r.writef("> The proposer's Prepare reaches %s, and it hears no reply.", prose.List(verdict.Pick(r.names, promisers.Members())))
			r.startBallot(b)
			r.deliverAll(r.formatBallot(b), "prepare", promisers)
		}
		r.dropAll()
	}
}

// expectState checks that the run has reached the state of the problem.
func (r *paxosRecorder) expectState() {
	if r.state.IsTrace() {
		r.writef("> The figure ends here. Any later step is not part of it, and shows what could follow.")
	} else {
		r.writef("== The state of the problem")
		r.writef("> The acceptors now have the votes and promises of the problem.")
	}
	for i, a := range r.state.Acceptors {
		if a.Unknown {
			continue
		}
		r.expectField(r.ids[i], "voted", r.formatVote(a.Vote))
		if a.HasPromise {
			r.expectField(r.ids[i], "promised", r.formatBallot(a.Promised))
		}
	}
	chosen := ""
	for _, round := range r.plan {
		if round.Voters.Size() >= r.state.Majority() {
			chosen = round.Value
		}
	}
	r.writef("expect chosen() == %q", chosen)
}

func (r *paxosRecorder) chapters() (chapters []chapter) {
	round := 1
	if len(r.ballots) > 0 {
		round, _ = r.split(r.ballots[len(r.ballots)-1])
		round++
	}
	for _, o := range r.state.Outcomes() {
		c, forced, quorum := chapter{name: Free, title: "The next proposer is free to choose"}, "", o.Quorums[0]
		if slices.Contains(o.Quorums, r.state.Asked) {
			quorum = r.state.Asked
		}
		if len(o.Values) > 0 {
			forced = o.Values[0]
			c = chapter{name: NextRun(forced), title: "The next proposer must propose " + forced}
		}
		c.play = func() {
			proposer := r.pickNextProposer(quorum, forced)
			wanted, ballot := cmp.Or(r.pendingValue(proposer), r.ownValue()), fmt.Sprintf("%d.%s", round, proposer)
			r.writef("> The next proposer wants %s, and gets promises from %s.", wanted, prose.List(verdict.Pick(r.names, quorum.Members())))
			r.moveTo(proposer, round, wanted)
			value := cmp.Or(forced, wanted)
			r.playRound(ballot, acceptors.Round{Value: value, Quorum: quorum, Voters: quorum}, 0)
			r.writef("expect chosen(%q) == %q", ballot, value)
		}
		chapters = append(chapters, c)
	}
	return chapters
}

// pickNextProposer returns a proposer that can use the quorum, and if possible wants another value than
// the forced one.
func (r *paxosRecorder) pickNextProposer(quorum sets.Set, forced string) (proposer string) {
	for p := r.proposers; p >= 1; p-- {
		id := fmt.Sprint("P", p)
		isInQuorum := slices.Contains(verdict.Pick(r.ids, quorum.Members()), fmt.Sprint("A", p))
		if (isInQuorum || !r.onHosts) && (proposer == "" || r.pendingValue(id) != forced) {
			proposer = id
		}
	}
	return proposer
}

// pendingValue returns the value that a proposer is still trying to propose, or "".
func (r *paxosRecorder) pendingValue(proposer string) string {
	if r.err != nil {
		return ""
	}
	if op := r.world.History().Pending(engine.NodeID(proposer)); op != nil {
		return op.Args[0]
	}
	return ""
}

// startBallot has the owner of a ballot send its Prepares. It wants the value of its next free ballot.
func (r *paxosRecorder) startBallot(b acceptors.Ballot) {
	round, proposer := r.split(b)
	wanted := cmp.Or(r.needs[b], r.pendingValue(proposer))
	for _, later := range r.ballots {
		if later > b && r.owners[later] == r.owners[b] {
			wanted = cmp.Or(wanted, r.needs[later])
		}
	}
	r.moveTo(proposer, round, cmp.Or(wanted, r.ownValue()))
}

// moveTo starts a round with a call, or with a timeout if the proposer is busy with an earlier one.
func (r *paxosRecorder) moveTo(proposer string, round int, wanted string) {
	pending := r.pendingValue(proposer)
	if pending == wanted {
		r.playf("fire %s retry %d", proposer, round)
		return
	}
	if pending != "" {
		r.writef("> The problem has this proposer give up %s for %s. In the simulator, only a restart does that.", pending, wanted)
		r.playf("crash %s", r.hostOf(proposer))
		r.playf("restart %s", r.hostOf(proposer))
	}
	r.playf("call %s propose %s %d", proposer, wanted, round)
}

// playBallotMessage acts on a message between the proposer of a ballot and an acceptor, if it is in flight.
func (r *paxosRecorder) playBallotMessage(verb engine.Verb, ballot, kind string, acceptor int) bool {
	_, from, _ := strings.Cut(ballot, ".")
	to := r.ids[acceptor]
	if kind == "promise" || kind == "accepted" {
		from, to = to, from
	}
	return r.playMessage(verb, from, to, kind, ballot)
}

func (r *paxosRecorder) deliverAll(ballot, kind string, members sets.Set) {
	for _, a := range members.Members() {
		r.playBallotMessage(engine.DeliverMsg, ballot, kind, a)
	}
}

// playRound plays both phases of a ballot that has started. The promises of the others do not reach
// the proposer.
func (r *paxosRecorder) playRound(ballot string, round acceptors.Round, others sets.Set) {
	r.deliverAll(ballot, "prepare", round.Quorum|others)
	r.deliverAll(ballot, "promise", round.Quorum)
	for _, a := range round.Voters.Members() {
		r.playBallotMessage(engine.DeliverMsg, ballot, "accept", a)
		r.expectField(r.ids[a], "voted", ballot+" "+round.Value)
	}
}
