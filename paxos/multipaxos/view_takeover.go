package multipaxos

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/engine/declare/subject"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
	"synod/paxos/ballot"
)

// This file shows and narrates how a new leader settles the slots that its predecessors have left open.

// report is the votes in one promise.
type report struct {
	from  engine.NodeID
	votes ballot.Votes
}

// listOpenSlots implements [declare.Role.Takeover]. It covers the window, in which the server proposes at once.
func listOpenSlots(n engine.Node) (slots []subject.OpenSlot) {
	s := n.(server)
	first := s.firstUnknown()
	if s.phase == following || first <= s.truncatedElsewhere {
		return nil
	}

	last := s.reports.Last()
	for _, p := range s.proposals {
		if p.value == noOp || last >= first { // a gap, or a new command that goes out with the adopted ones
			last = max(last, p.slot)
		}
	}
	for slot := first; slot <= min(last, first+s.c.window-1); slot++ {
		if s.knowsSlot(slot) {
			continue
		}
		open := subject.OpenSlot{Index: slot, Highest: voteEntry(s.reports.At(slot)), Proposal: s.proposalEntry(slot)}
		open.IsGap = open.Proposal.Value == noOp
		for _, r := range s.heard {
			open.Reports = append(open.Reports, subject.Report{From: r.from, Vote: voteEntry(r.votes.At(slot))})
		}
		slots = append(slots, open)
	}
	return slots
}

// remarkOn implements [declare.Display.RemarkOn]. It says why a leader gives up its ballot, and why a server refuses its
// own new one.
func remarkOn(step *engine.Step, _ string, _ func() progress.Recollection) ranked.Text {
	s, isServer := step.From.Node(step.Choice.Actor()).(server)
	if !isServer || step.Choice.Verb != engine.FireTimer || step.Choice.Kind != leadTimer {
		return nil
	}

	stalled := ""
	if len(s.proposals) > 0 && !s.asContender(step.From).CanCommit() {
		stalled = "Its Accepts in " + s.tried.String() + " got no majority in time."
	}
	return ranked.New(ranked.Risk, stalled, s.explainOwnRefusal(step))
}

// explainOwnRefusal returns why the acceptor on the server's host refuses the ballot that the server starts in a step,
// or "". No other acceptor acts in that step.
func (s server) explainOwnRefusal(step *engine.Step) string {
	for _, why := range step.Whys {
		switch why.Rule {
		case "ignore-prepare":
			return string(s.id) + why.Fill("'s proposer does not know of {3}, so its own acceptor refuses {1}.")
		case "lease-binds":
			return string(s.id) + why.Fill("'s own acceptor refuses {1}, because its lease to {3} has not expired.")
		}
	}
	return ""
}

// proposalEntry returns the server's open proposal in a slot, or the zero value.
func (s server) proposalEntry(slot int) engine.Entry {
	if i := slices.IndexFunc(s.proposals, func(p proposal) bool { return p.slot == slot }); i >= 0 {
		return voteEntry(ballot.Vote{Ballot: s.tried, Value: s.proposals[i].value})
	}
	return engine.Entry{}
}

// whyTakeOffice narrates the end of Phase 1. It leads with the votes that bind the leader, or else with a gap.
func (s server) whyTakeOffice(fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	var adopted ballot.Votes
	for _, vote := range s.reports { // also those beyond the window
		if s.c.adoptHighestVote && !s.knowsSlot(vote.Slot) && s.firstUnknown() > s.truncatedElsewhere {
			adopted = append(adopted, vote)
		}
	}
	gap, hasGap := s.firstGap()
	unknown := slices.IndexFunc(s.reports, func(e ballot.Entry) bool { return !s.knowsSlot(e.Slot) })

	outcome, reason := "becomes the leader with ballot "+s.tried.String(), "From now on a command needs only Phase 2: one round trip"
	switch leads := "leads with " + s.tried.String() + ", and "; {
	case len(adopted) > 1:
		outcome, reason = leads+"must propose the highest votes in "+nameSlots(adopted), s.explainAdopted(adopted)
	case len(adopted) == 1:
		outcome, reason = leads+"must propose the highest vote in "+nameSlots(adopted)+": "+quoteVote(adopted[0].Vote),
			s.explainAdopted(adopted)
	case hasGap:
		outcome, reason = leads+"fills slot "+strconv.Itoa(gap)+" with a no-op",
			"No promise reports a vote there, and later slots wait for this gap"
	case unknown >= 0:
		reason = "A promise reports " + quoteVote(s.reports[unknown].Vote) + " in slot " +
			strconv.Itoa(s.reports[unknown].Slot) + ", which may be chosen"
	}
	if adopted != nil && hasGap {
		reason += ". Slot " + strconv.Itoa(gap) + " is a gap without a vote, so a no-op fills it"
	}

	// A short caption loses its last sentence. A leader that is bound by a vote must keep the reason for that.
	promisers := s.c.acceptors.Names(s.promised)
	first, last := "A majority has promised ("+promisers+")", reason
	if adopted != nil {
		first, last = last, first
	}
	fx.Why("take-office", s.tried.String(), promisers, first+". "+last, outcome)
}

// nameSlots lists the slots of a few votes, and counts those of many.
func nameSlots(votes ballot.Votes) string {
	const maxListed = 3
	if len(votes) > maxListed {
		return strconv.Itoa(len(votes)) + " slots"
	}

	numbers := prose.FormatEach(votes, func(e ballot.Entry) string { return strconv.Itoa(e.Slot) })
	return prose.Plural(len(votes), "slot ", "slots ") + prose.List(numbers)
}

func quoteVote(v ballot.Vote) string { return "'" + stripRequestID(v.Value) + "'" }

// explainAdopted returns why a new leader proposes some reported votes: they may be chosen. That sentence is short, so
// that a running cluster has time for it. The first vote that has beaten one for another command follows.
func (s server) explainAdopted(adopted ballot.Votes) string {
	reason := prose.Plural(len(adopted), "That command", "Those commands") + " may already be chosen"
	for _, winner := range adopted {
		for _, r := range s.heard {
			if loser := r.votes.At(winner.Slot); loser.Cast() && loser.Ballot.Less(winner.Ballot) && loser.Value != winner.Value {
				return reason + ". In slot " + strconv.Itoa(winner.Slot) + ", " + quoteVote(winner.Vote) + " in " + winner.Ballot.String() +
					" beats " + quoteVote(loser) + " in " + loser.Ballot.String()
			}
		}
	}
	if len(adopted) > 1 {
		return reason
	}
	return reason + ". Its vote is from ballot " + adopted[0].Ballot.String()
}

// listVoteWordings returns the wordings of several reported votes, longest first, such as "#1 x=a, #2 x=b 1.S1".
// Neighbours that have the same ballot share it.
func listVoteWordings(votes ballot.Votes) []string {
	var numbered, withBallots, bare []string
	for i, v := range votes {
		text := commandLabel(v.Value)
		bare = append(bare, text)
		if i == len(votes)-1 || votes[i+1].Ballot != v.Ballot {
			text += " " + v.Ballot.String()
		}
		withBallots = append(withBallots, text)
		numbered = append(numbered, "#"+strconv.Itoa(v.Slot)+" "+text)
	}

	count := strconv.Itoa(len(votes)) + " votes"
	return []string{prose.Join(numbered, ", "), prose.Join(withBallots, ", "), prose.Join(bare, ", "), count}
}
