package paxos

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/chart"
	"synod/internal/prose"
)

// This file writes the argument below the table of ballots.

// verdict says which values are chosen.
func (t *ballotTable) verdict() chart.Forms {
	values := prose.FormatEach(t.decided, func(a *attempt) string { return a.value })
	switch len(values) {
	case 0:
		return chart.Forms{chart.Say(chart.Plain, "Nothing is chosen yet.")}
	case 1:
		if t.Violated != nil {
			return chart.Forms{chart.Say(chart.Plain, "Only "+values[0]+" is chosen so far.")}
		}
		return chart.Forms{chart.Say(chart.Good, "✓ Only "+values[0]+" is chosen.")}
	}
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
			if a.voters().Has(k) && len(t.decided) > 1 {
				values = append(values, a.value)
			}
		}
		if values != nil {
			marks = append(marks, chart.Mark{Node: string(id), Text: "chose " + prose.List(values)})
		}
	}
	return marks
}

func (t *ballotTable) notes() []chart.Forms {
	switch len(t.decided) {
	case 0:
		return slices.Concat(t.noteLapses(), t.noteReports())
	case 1:
		return slices.Concat(t.noteLapses(), t.noteReports(), t.noteLaterQuorums(t.decided[0]))
	}
	return slices.Concat(t.noteLapses(), t.noteMiss(t.decided[0], t.decided[1]), t.noteReports())
}

// noteLapses names the highest promise or vote that each acceptor has lost, and explains the numbers.
func (t *ballotTable) noteLapses() (notes []chart.Forms) {
	for k, id := range t.c.acceptors {
		i := t.find(func(a *attempt) bool { return a.responses[k].vote.lapse != "" })
		what, x := "its vote in ", func(r response) action { return r.vote }
		if i < 0 {
			i = t.find(func(a *attempt) bool { return a.responses[k].promise.lapse != "" })
			what, x = "its promise of ", func(r response) action { return r.promise }
		}
		lost := ""
		if i >= 0 {
			lost = what + t.ballotName(t.attempts[i].ballot)
		}
		order := ""
		if t.timeOrder[k] != nil {
			order = "Numbers such as 2nd give the time order."
		}
		var event string
		switch {
		case i >= 0 && x(t.attempts[i].responses[k]).lapse == forgotten:
			event = t.name(id) + " crashed and forgot " + lost + "."
		case i >= 0:
			event = t.name(id) + " overwrote " + lost + " with a lower one."
		case t.timeOrder[k] != nil:
			event = t.name(id) + " acted in a lower ballot after a higher one."
		default:
			continue
		}
		notes = append(notes, chart.Forms{chart.Say(chart.Plain, event).And(chart.Faint, order), chart.Say(chart.Plain, event)})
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
	if a.value != reports[0].Value {
		return []chart.Forms{{chart.Say(chart.Plain, "Reported: "+order+".").And(chart.Bad, t.name(a.proposer)+" takes "+a.value+" instead.")}}
	}
	return []chart.Forms{{chart.Say(chart.Plain, "The highest reported ballot wins:").And(chart.Lit, order+".")}}
}

// noteMiss says why the proposer of a second chosen value did not propose the first.
func (t *ballotTable) noteMiss(first, second *attempt) []chart.Forms {
	if root := t.byID(second.root); root != nil && !root.ballot.Less(first.ballot) {
		second = root
	}
	both := first.voters() & second.quorum
	proposer, hasReport := t.name(second.proposer), false
	for _, k := range both.Members() {
		hasReport = hasReport || second.responses[k].report.Value == first.value
	}
	var why string
	switch {
	case second.ballot == first.ballot:
		why = "Ballot " + t.ballotName(first.ballot) + " was used for two proposals."
	case second.wanted == "":
		return nil
	case second.quorum == 0:
		why = proposer + " asked for no promises, so it never heard of " + first.value + "."
	case both == 0:
		why = fmt.Sprintf("%s's promise quorum (%s) has none of %s's voters.", proposer, strings.Join(t.names(second.quorum), ", "), first.value)
	case hasReport:
		why = proposer + " was told of " + first.value + ", but proposed " + second.value + "."
	default:
		k := both.Members()[0]
		why = t.name(t.c.acceptors[k]) + " is in both quorums, but " + describeSilence(first.responses[k], second.responses[k], first.value, proposer)
	}
	return []chart.Forms{{chart.Say(chart.Plain, why)}}
}

// describeSilence says why an acceptor's promise in a later attempt did not report its vote for value.
func describeSilence(voted, later response, value, proposer string) string {
	switch {
	case later.promise.outcome != granted:
		return proposer + " counted its promise for an older ballot."
	case later.promise.step < voted.vote.step:
		return "accepted " + value + " after its promise to " + proposer + "."
	}
	return "no longer reported " + value + "."
}

// noteLaterQuorums says whether a Phase 1 quorum of a higher ballot can miss a chosen value. It counts
// only the votes that are still stored, and allows for the promises that were made before them.
func (t *ballotTable) noteLaterQuorums(chosen *attempt) []chart.Forms {
	question := chart.Say(chart.Plain, "Can a later quorum miss "+chosen.value+"?")
	answer := func(tone chart.Tone, word string, reasons ...string) (forms chart.Forms) {
		for _, reason := range reasons {
			forms = append(forms, question.And(tone, word).And(chart.Plain, reason))
		}
		return forms
	}
	rival := t.find(func(a *attempt) bool {
		return !a.ballot.Less(chosen.ballot) && a.value != "" && a.value != chosen.value
	})
	if rival >= 0 {
		a := t.attempts[rival]
		danger := chart.Say(chart.Bad, chosen.value+" is chosen, but ballot "+t.ballotName(a.ballot)+" proposes "+a.value+".")
		return append([]chart.Forms{{danger}}, t.noteMiss(chosen, a)...)
	}
	holders := t.holders(chosen)
	if blind := t.blindQuorum(chosen, holders); blind != 0 {
		return []chart.Forms{answer(chart.Bad, "Yes:", "the quorum ("+strings.Join(t.names(blind), ", ")+") need not report it.")}
	}
	meets := "each contains " + prose.ListWith(t.names(holders), "or")
	others := t.c.acceptors.All() &^ holders
	switch n := others.Size(); {
	case n == 0:
		meets = "every acceptor stores it"
	case n > 1 && len(t.c.acceptors) > 3:
		meets = fmt.Sprintf("%d store it; the other %d are no quorum", holders.Size(), n)
	}
	if off := t.w.System().Config().Off; t.w.System().Lacks(oneValue) && len(off) > 0 {
		return []chart.Forms{answer(chart.Strong, "Not as it is:", meets+". But that is not enough with "+prose.List(off)+" off.", meets+", but a rule is off.")}
	}
	if t.deviation != nil {
		return []chart.Forms{answer(chart.Strong, "Not as it is:", meets+". But a rule was broken.")}
	}
	if t.c.own.isUsed() {
		return []chart.Forms{answer(chart.Strong, "Not as it is:", meets+". The rest depends on your code.")}
	}
	notes := []chart.Forms{answer(chart.Good, "No:", meets+".")}
	if len(t.c.acceptors) <= 3 && others != 0 {
		notes = append(notes, chart.Forms{t.listQuorums(holders)})
	}
	return append(notes, chart.Forms{chart.Say(chart.Faint, "So the highest vote that its promises report is for "+chosen.value+".")})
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
		if a.value != "" || !chosen.ballot.Less(a.ballot) {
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
