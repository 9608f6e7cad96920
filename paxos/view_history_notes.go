package paxos

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/internal/prose"
)

// This file writes the argument below the table of ballots.

// verdict says which values are chosen, or quotes a violated property.
func (t *ballotTable) verdict() chart.Forms {
	values := prose.FormatEach(t.decided, func(a *attempt) string { return a.value })
	switch {
	case len(values) < 2 && t.Violations != nil:
		if f, isFact := t.Violations[0].Evidence.(engine.Fact); isFact {
			t.cite(func(a *attempt) bool { return a.value == f.Value && (f.Key == "" || f.Key == a.ballot.String()) })
		}
		return t.Violations[0].Verdict()
	case len(values) == 0:
		return chart.Forms{chart.Say(chart.Plain, "Nothing is chosen yet.")}
	case len(values) == 1:
		return chart.Forms{chart.Say(chart.Good, "✓ Only "+values[0]+" is chosen.")}
	}
	t.cited = append(t.cited, t.decided...)
	return chart.Forms{
		chart.Say(chart.Bad, "✗ Agreement violated: one quorum chose "+strings.Join(values, ", and another ")+"."),
		chart.Say(chart.Bad, "✗ "+prose.List(values)+" are chosen."),
	}
}

// evidence returns the members of the quorums that have chosen different values.
func (t *ballotTable) evidence() (marks []chart.Mark) {
	for k, id := range t.c.acceptors {
		var values []string
		for _, a := range t.decided {
			if a.chosenBy.Has(k) && len(t.decided) > 1 {
				values = append(values, a.value)
			}
		}
		if values != nil {
			marks = append(marks, chart.Mark{Node: string(id), Text: "chose " + prose.List(values)})
		}
	}
	return marks
}

// cite keeps the last attempt that matches in the table.
func (t *ballotTable) cite(matches func(*attempt) bool) {
	if i := t.find(matches); i >= 0 {
		t.cited = append(t.cited, t.attempts[i])
	}
}

func (t *ballotTable) notes() []chart.Forms {
	argument := t.noteReports()
	switch {
	case len(t.decided) == 1:
		argument = append(argument, t.noteLaterQuorums(t.decided[0])...)
	case len(t.decided) > 1:
		argument = append(t.noteMiss(t.decided[0], t.decided[1]), argument...)
	}
	return slices.Concat(t.noteDeviation(), t.noteLapses(), t.noteScatteredVotes(), argument, t.noteOtherLosses())
}

// noteLapses names the highest vote, or else promise, that each acceptor has lost.
func (t *ballotTable) noteLapses() (notes []chart.Forms) {
	for k, id := range t.c.acceptors {
		what, i := "its vote in ", t.find(func(a *attempt) bool { return a.responses[k].vote.lapse != "" })
		if i < 0 {
			what, i = "its promise of ", t.find(func(a *attempt) bool { return a.responses[k].promise.lapse != "" })
		}
		if i < 0 {
			continue
		}
		r, lost := t.attempts[i].responses[k], what+t.ballotName(t.attempts[i].ballot)
		event := " overwrote " + lost + " with a lower one."
		if cmp.Or(r.vote.lapse, r.promise.lapse) == forgotten {
			event = " crashed and forgot " + lost + "."
		}
		notes = append(notes, chart.Forms{chart.Say(chart.Plain, t.name(id)+event)})
	}
	return notes
}

// noteScatteredVotes explains each value that a node has learned by adding up the votes of several ballots.
func (t *ballotTable) noteScatteredVotes() (notes []chart.Forms) {
	if t.c.countPerBallot || t.Violations == nil {
		return nil
	}

	var values []string
	for f := range t.w.Facts().Of(factLearnt) {
		isChosen := slices.ContainsFunc(t.decided, func(a *attempt) bool { return a.value == f.Value })
		if !isChosen && !slices.Contains(values, f.Value) {
			values = append(values, f.Value)
		}
	}

	for _, value := range slices.Backward(values) { // in the order of time
		var ballots []string
		for _, a := range t.attempts {
			if voters := a.voters(); a.value == value && voters != 0 {
				ballots = append(ballots, t.ballotName(a.ballot)+" "+t.formatSet(voters))
			}
		}
		if len(ballots) > 1 {
			cause := "The votes for " + value + " are from different ballots"
			notes = append(notes, plainNote(cause+": "+prose.List(ballots)+".", cause+".")...)
		}
	}
	return notes
}

// noteReports compares the different votes that were reported to the current proposal.
func (t *ballotTable) noteReports() []chart.Forms {
	if len(t.path) == 0 || !t.path[0].picked.Cast() {
		return nil
	}
	a := t.path[0]
	var reports []Vote
	for k, r := range a.responses {
		if a.quorum.Has(k) && r.report.Cast() {
			reports = append(reports, r.report)
		}
	}
	slices.SortFunc(reports, func(x, y Vote) int { return y.Compare(x) })
	reports = slices.Compact(reports)
	if !slices.ContainsFunc(reports, func(v Vote) bool { return v.Value != reports[0].Value }) {
		return nil
	}
	order := t.ballotName(reports[0].Ballot) + " " + reports[0].Value
	for i, v := range reports[1:] {
		sign := " > "
		if v.Ballot == reports[i].Ballot {
			sign = " = "
		}
		order += sign + t.ballotName(v.Ballot) + " " + v.Value
	}
	if reports[0].Ballot == reports[1].Ballot {
		return plainNote("The highest reported ballot has two values: " + order + ".")
	}
	if a.value != reports[0].Value {
		return []chart.Forms{{chart.Say(chart.Plain, "Reported: "+order+".").And(chart.Bad, t.name(a.proposer)+" takes "+a.value+" instead.")}}
	}

	// A correct adoption can show how a second value came to be chosen. Beside any other violation, it would seem to be the cause.
	if t.Violations != nil && len(t.decided) < 2 {
		return nil
	}
	return []chart.Forms{{chart.Say(chart.Plain, "The highest reported ballot wins:").And(chart.Lit, order+".")}}
}

// noteMiss says why a chosen value did not reach a later proposal of another value. It blames the first
// ballot through which that other value came.
func (t *ballotTable) noteMiss(first, second *attempt) []chart.Forms {
	t.cited = append(t.cited, first, second)
	isBetween := func(a *attempt) bool { return a.ballot.Less(second.ballot) && !a.ballot.Less(first.ballot) }
	for source := t.sourceOf(second); source != nil && isBetween(source); source = t.sourceOf(source) {
		second = source
	}
	t.cited = append(t.cited, second)
	proposer, later := t.name(second.proposer), t.ballotName(second.ballot)
	choosers := "the quorum that chose " + first.value + " " + t.formatSet(first.chosenBy)
	promisers := "promise quorum of " + later + " " + t.formatSet(second.quorum)
	both := first.chosenBy & second.quorum
	switch {
	case second.ballot == first.ballot:
		return plainNote("Ballot " + later + " was used for two proposals.")
	case second.wanted == "":
		return nil
	case second.quorum == 0:
		return plainNote(proposer + " asked for no promises, so no acceptor could report " + first.value + ".")
	case slices.ContainsFunc(second.quorum.Members(), func(k int) bool { return first.isCarriedBy(second.responses[k].report) }):
		return plainNote(proposer + " was told of " + first.value + ", but proposed " + second.value + ".")
	case !t.c.quorum1.Has(second.quorum):
		return plainNote(proposer + " counted a promise twice: " + t.formatSet(second.quorum) + " is not a quorum.")
	case both == 0:
		return plainNote("The "+promisers+" does not overlap "+choosers+".",
			later+"'s promise quorum misses the quorum that chose "+first.value+".")
	}
	k := both.Members()[0]
	t.blamed = &second.responses[k]
	who, silence := t.name(t.c.acceptors[k]), describeSilence(first, second, k)
	return plainNote(
		who+" is in both "+choosers+" and the "+promisers+", but "+silence+".",
		who+" accepted "+first.value+" and is in "+later+"'s quorum, but "+silence+".",
	)
}

// plainNote returns one note in several lengths.
func plainNote(sentences ...string) []chart.Forms {
	var forms chart.Forms
	for _, s := range sentences {
		forms = append(forms, chart.Say(chart.Plain, s))
	}
	return []chart.Forms{forms}
}

// formatSet returns some acceptors as "(A1, A2)".
func (t *ballotTable) formatSet(s set) string { return "(" + strings.Join(t.names(s), ", ") + ")" }

// describeSilence says why acceptor k's promise in a later attempt did not report its vote in a chosen one.
func describeSilence(chosen, later *attempt, k int) string {
	switch r := later.responses[k]; {
	case r.isOlder:
		return "an older promise was counted"
	case r.promise.step < chosen.responses[k].vote.step:
		return "accepted " + chosen.value + " after its promise"
	}
	return "did not report that vote"
}

// noteLaterQuorums returns the notes below the history table that answer the question "Can the Phase 1 quorum
// of a later ballot miss the chosen value?". Each note is a chart.Forms: a list of wordings for different widths.
func (t *ballotTable) noteLaterQuorums(chosen *attempt) []chart.Forms {
	contradictsChosen := func(a *attempt) bool {
		proposesOtherValue := a.value != "" && a.value != chosen.value
		return proposesOtherValue && !a.ballot.Less(chosen.ballot)
	}

	// A quorum has missed the value already.
	if attemptIndex := t.find(contradictsChosen); attemptIndex >= 0 {
		rival := t.attempts[attemptIndex]
		conflict := chosen.value + " is chosen, but ballot " + t.ballotName(rival.ballot) + " proposes " + rival.value + "."
		warning := chart.Forms{chart.Say(chart.Bad, conflict)}
		whyRivalMissedIt := t.noteMiss(chosen, rival)
		return append([]chart.Forms{warning}, whyRivalMissedIt...)
	}

	// A quorum can miss the value if it avoids all acceptors that still hold a vote for it.
	holders := t.holders(chosen)
	if blind := t.blindQuorum(chosen, holders); blind.Size() > 0 {
		reason := "the quorum " + t.formatSet(blind) + " need not report it."
		return []chart.Forms{formatQuestionAndAnswer(chosen, chart.Bad, "Yes:", reason)}
	}

	if t.Violations != nil { // a reassurance would seem to contradict the verdict
		return nil
	}
	return t.explainWhyNoQuorumMisses(chosen, holders)
}

// formatQuestionAndAnswer returns a note such as "Can a later quorum miss fig? No: each contains A1 or A2." The
// reasons are alternative wordings, longest first, so that the view can pick one that fits.
func formatQuestionAndAnswer(chosen *attempt, tone chart.Tone, answer string, reasons ...string) (forms chart.Forms) {
	question := chart.Say(chart.Plain, "Can a later quorum miss "+chosen.value+"?")
	for _, reason := range reasons {
		forms = append(forms, question.And(tone, answer).And(chart.Plain, reason))
	}
	return forms
}

// explainWhyNoQuorumMisses returns notes such as "Can a later quorum miss fig? No: each contains A1 or A2, which
// chose it." winner is the ballot in which the value was chosen, and holders are the acceptors that still store a
// vote for the value.
func (t *ballotTable) explainWhyNoQuorumMisses(winner *attempt, holders set) []chart.Forms {
	reason, shortReason := t.describeOverlap(winner, holders)

	// If the proof of Paxos does not cover the run, qualify the answer, as in "But a disk was lost."
	if doubt := t.describeDoubt(); doubt != "" {
		return []chart.Forms{formatQuestionAndAnswer(winner, chart.Strong, "Not as it is:", reason+" "+doubt, reason)}
	}

	notes := []chart.Forms{formatQuestionAndAnswer(winner, chart.Good, "No:", reason, shortReason)}
	hasFewQuorums := len(t.c.acceptors) <= 3
	if hasFewQuorums {
		notes = append(notes, chart.Forms{t.listQuorums(winner.chosenBy)})
	}
	conclusion := "By induction, every later ballot adopts " + winner.value + ", the highest reported vote."
	return append(notes, chart.Forms{chart.Say(chart.Faint, conclusion)})
}

// describeOverlap returns a long and a short ending for "Can a later quorum miss fig? No: ...". winner is the ballot
// in which the value was chosen, and holders are the acceptors that still store a vote for the value.
func (t *ballotTable) describeOverlap(winner *attempt, holders set) (long, short string) {
	voters := winner.chosenBy

	// Name the ballot if several have reached a quorum of votes.
	inBallot := ""
	isOtherWinner := func(a *attempt) bool { return a != winner && a.chosenBy.Size() > 0 }
	if slices.ContainsFunc(t.attempts, isOtherWinner) {
		inBallot = " in " + t.ballotName(winner.ballot)
	}
	short = fmt.Sprintf("each overlaps the %d that chose it%s.", voters.Size(), inBallot)

	// The overlap is mere luck if a voter has lost its vote, or if the configured quorums need not intersect.
	hasLostVote := voters&^holders != 0
	quorumsMayBeDisjoint := t.w.System().Lacks(meetingQuorums)
	if hasLostVote || quorumsMayBeDisjoint {
		long = fmt.Sprintf("each happens to contain %s.", prose.ListWith(t.names(holders), "or"))
		short = "each happens to contain a vote."
	} else {
		long = fmt.Sprintf("each contains %s, which chose it%s.", prose.ListWith(t.names(voters), "or"), inBallot)
	}
	return long, short
}

// unneededForAgreement lists the rules that only liveness or learning depends on.
var unneededForAgreement = []string{"retry", "round-first", "quorum-of-votes", "count-per-ballot"}

// describeDoubt says why the proof of Paxos does not cover the run, or returns "" if it does.
func (t *ballotTable) describeDoubt() string {
	switch sys := t.w.System(); {
	case sys.Lacks(meetingQuorums):
		return "But these quorums need not overlap."
	case sys.Lacks(oneValue):
		causes := slices.DeleteFunc(slices.Clone(sys.Config().Off), func(id string) bool { return slices.Contains(unneededForAgreement, id) })
		return "But that is not enough with " + prose.List(causes) + " off."
	case sys.Lacks(faultModel):
		return "But the start lines have an unsafe vote."
	case t.deviation != nil:
		return "But a rule was broken."
	case t.hasLostDisk:
		return "But a disk was lost."
	case t.w.Resting() != "":
		return "But the run depends on " + t.w.Resting() + "."
	case t.c.own.isUsed():
		return "The rest depends on your code."
	}
	return ""
}

// holders returns the acceptors whose promise would now report a chosen value from its ballot or a
// higher one.
func (t *ballotTable) holders(chosen *attempt) (s set) {
	for _, id := range t.c.acceptors {
		if chosen.isCarriedBy(t.w.Node(id).(acceptor).voted) {
			s |= t.c.acceptors.Bit(id)
		}
	}
	return s
}

// isCarriedBy reports whether v is a vote for the attempt's value in its ballot or a higher one.
func (a *attempt) isCarriedBy(v Vote) bool { return v.Value == a.value && !v.Ballot.Less(a.ballot) }

// blindQuorum returns a Phase 1 quorum that need not report a chosen value, or 0. Its members do not
// hold the value, or did not when they promised a ballot that is still in Phase 1.
func (t *ballotTable) blindQuorum(chosen *attempt, holders set) set {
	candidates := []set{t.c.acceptors.All() &^ holders}
	for _, a := range t.attempts {
		if a.value != "" || !chosen.ballot.Less(a.ballot) || !t.isRunning(a, t.w) {
			continue
		}
		blind := candidates[0]
		for k, r := range a.responses {
			if r.hasReport && !chosen.isCarriedBy(r.report) {
				blind |= 1 << k
			}
		}
		candidates = append(candidates, blind)
	}
	for _, blind := range candidates {
		if i := slices.IndexFunc(t.c.quorum1.Minimal(), blind.Holds); i >= 0 {
			return t.c.quorum1.Minimal()[i]
		}
	}
	return 0
}

// listQuorums lists the smallest Phase 1 quorums, with the holders marked.
func (t *ballotTable) listQuorums(holders set) chart.Text {
	list := chart.Say(chart.Faint, "Quorums:")
	for _, quorum := range t.c.quorum1.Minimal() {
		members := t.c.acceptors.List(quorum)
		for i, id := range members {
			list = list.And(holderTone(holders, t.c.acceptors.Bit(id)), punctuate(t.name(id), i, members))
		}
	}
	return list
}

func holderTone(holders, member set) chart.Tone {
	if holders.Holds(member) {
		return chart.Good
	}
	return chart.Faint
}

// punctuate returns the name of member i as it appears in "(A1, A2)".
func punctuate(name string, i int, members []engine.NodeID) string {
	if i == 0 {
		name = "(" + name
	}
	if i == len(members)-1 {
		return name + ")"
	}
	return name + ","
}
