package network

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/ui/internal/narrate/outlook"
)

// This file shows a takeover below the log of the new leader, down to its card's bottom edge. Each open slot gets two
// lines if it can: what the promises have reported, and what follows. Otherwise it gets one, or the slots share them.
//
//	┃▏x=fig                                    ┃
//	┃▏3.S3                                     ┃
//	┃ #1 S3 reported x=fig 2.S2, S1 x=pear 1.S1┃
//	┗ proposes the highest: x=fig (2.S2 > 1.S1)┛

// declaredTakeover returns the slots that a node has to settle, or nil.
func (f *facts) declaredTakeover(id engine.NodeID) []subject.OpenSlot {
	if f.World.Up(id) {
		return outlook.ListOpenSlots(f.World, id)
	}
	return nil
}

// readTakeover returns the slots that a card reports on. They go once another host has voted in the new ballot, unless
// the caption still tells the takeover, or the leader has ignored a report.
func (t *logColumns) readTakeover(c *content) []subject.OpenSlot {
	id := c.host.nodes[0]
	slots := t.layer.declaredTakeover(id)
	if slots == nil || slots[0].Reports == nil || !c.hasActiveRound { // a preempted candidate has none
		return nil
	}

	hasVoted := func(other *content) bool {
		isNew := func(e logEntry) bool { return e.Tint == engine.Tint{Round: c.round, By: id} }
		return other != c && slices.ContainsFunc(other.log.entries, isNew)
	}
	isTakeover := func(s recentStep) bool {
		return s.isTold && s.step.Choice.Actor() == id && s.step.Quorums != nil && s.step.Quorums[0].Reads
	}
	isIgnored := func(s subject.OpenSlot) bool {
		return s.Highest.Text != "" && s.Proposal.Text != "" && s.Proposal.Value != s.Highest.Value
	}
	if slices.ContainsFunc(t.cards, hasVoted) && !slices.ContainsFunc(t.layer.recent, isTakeover) && !slices.ContainsFunc(slots, isIgnored) {
		return nil
	}
	return slots
}

// describeTakeover returns up to count lines about the open slots. Each is a list of wordings, longest first.
func (t *logColumns) describeTakeover(slots []subject.OpenSlot, count int) (lines [][]Line) {
	var highest, values, gaps, fills []Line
	for _, slot := range slots {
		reports, conclusions, summaries := t.describeSlot(slot)
		switch number := "#" + itoa(slot.Index); {
		case t.layer.HasOpenQuestion: // the conclusion may be the answer
			lines = append(lines, reports)
		case count >= 2*len(slots):
			lines = append(lines, reports, conclusions)
		case count >= len(slots):
			lines = append(lines, append([]Line{slices.Concat(reports[0], bold(" → "), conclusions[0])}, summaries...))
		case slot.Highest.Text == "":
			gaps = append(gaps, bold(number))
			fills = append(fills, bold(number+" "+t.layer.net.displayText(slot.Proposal.Text)))
		default:
			highest = append(highest, slices.Concat(bold(number+" "), t.formatVote(slot, slot.Highest)))
			values = append(values, bold(number+" "+t.layer.net.displayText(slot.Highest.Text)))
		}
	}

	// A slot is free only once a quorum has reported no vote. Until then, further promises may change the outcome.
	long, short, free := "highest reported: ", "highest: ", " free"
	ofGaps := []Line{joinAfter("no vote reported, so ", fills), joinAfter("no vote, so ", fills), joinAfter("no vote: ", gaps)}
	if slices.ContainsFunc(slots, func(s subject.OpenSlot) bool { return s.Proposal.Text == "" }) {
		long, short, free = "highest so far: ", "so far: ", " without a vote"
		ofGaps = []Line{joinAfter("no vote so far: ", gaps), joinAfter("none so far: ", gaps)}
	}

	withBallots, bare, empty := joinAfter(short, highest), joinAfter(short, values), joinAfter("no vote: ", gaps)
	switch {
	case highest != nil && gaps != nil && count == 1:
		dot, counted := bold(" · "), bold(itoa(len(gaps))+free)
		return [][]Line{{slices.Concat(withBallots, dot, empty), slices.Concat(bare, dot, empty), slices.Concat(bare, dot, counted)}}
	case highest != nil:
		lines = append(lines, []Line{joinAfter(long, highest), withBallots, bare})
	}
	if gaps != nil {
		lines = append(lines, ofGaps)
	}
	return lines[:min(len(lines), count)]
}

func bold(text string) Line { return Line{{Text: text, Style: Bold}} }

func joinAfter(start string, items []Line) (line Line) {
	for _, item := range items {
		line, start = slices.Concat(line, bold(start), item), ", "
	}
	return line
}

// formatVote returns a reported vote with its ballot. The vote that the leader proposes again is filled.
func (t *logColumns) formatVote(slot subject.OpenSlot, vote engine.Entry) Line {
	text := strings.TrimSpace(t.layer.net.displayText(vote.Text) + " " + t.formatTag(vote.Tint))
	if text != "" && vote == slot.Highest && slot.Proposal.Value == vote.Value && !t.layer.HasOpenQuestion {
		return Line{{Text: text, Style: t.layer.net.tintHue(vote.Tint) | Filled | Bold}}
	}
	return bold(cmp.Or(text, "no vote"))
}

// describeSlot returns the wordings of what the promises have reported in a slot, of what follows, and of both in short.
func (t *logColumns) describeSlot(slot subject.OpenSlot) (reports, conclusions, summaries []Line) {
	var votes []engine.Entry // the distinct ones
	var rival engine.Entry   // a vote for another command than the highest
	names := map[engine.Entry]string{}
	for _, r := range slot.Reports {
		if names[r.Vote] == "" {
			votes = append(votes, r.Vote)
		}
		if r.Vote.Text != "" && r.Vote.Value != slot.Highest.Value {
			rival = r.Vote
		}
		names[r.Vote] += t.layer.net.byID[r.From].name + " "
	}

	var named, unnamed []Line
	evidence := bold(" by " + strings.Join(strings.Fields(names[slot.Highest]), ", "))
	names[votes[0]] += "reported "
	for _, vote := range votes {
		unnamed = append(unnamed, t.formatVote(slot, vote))
		named = append(named, slices.Concat(bold(names[vote]), t.formatVote(slot, vote)))
	}
	long, short, winner := "slot "+itoa(slot.Index)+": ", "#"+itoa(slot.Index)+" ", t.formatVote(slot, slot.Highest)
	brief := slices.Concat(bold(short), winner) // "#1 reported" would read as a server
	reports = []Line{joinAfter(long, named), joinAfter(short, named), slices.Concat(brief, evidence), brief}
	if rival.Text != "" {
		reports[2], evidence = joinAfter(short+"votes: ", unnamed), slices.Concat(bold(" > "), t.formatVote(slot, rival))
	}

	var outcomes []string
	highest, proposal, verdict := t.layer.net.displayText(slot.Highest.Text), t.layer.net.displayText(slot.Proposal.Text), "highest vote "
	switch {
	case highest == "" && proposal == "":
		outcomes, verdict = []string{"a gap so far"}, "no vote so far"
	case highest == "" && slot.IsGap:
		outcomes, verdict = []string{"a gap, so it proposes " + proposal}, "no vote, a gap: proposes "+proposal
	case highest == "":
		outcomes, verdict = []string{"so it is free to propose " + proposal}, "no vote, so free for "+proposal
	case proposal == "":
		outcomes, verdict = []string{"highest so far: " + highest}, "so far "
	case slot.Proposal.Value != slot.Highest.Value:
		outcomes, verdict, evidence = []string{"ignores it, and proposes " + proposal}, "ignores ", nil
	case rival.Text != "":
		ballots := t.formatTag(slot.Highest.Tint) + " > " + t.formatTag(rival.Tint)
		outcomes = []string{"proposes the highest: " + highest + " (" + ballots + ")", "proposes the highest: " + ballots}
	default:
		outcomes = []string{"proposes the highest vote: " + highest, "proposes the highest vote"}
	}
	for _, text := range outcomes {
		conclusions = append(conclusions, bold(text))
	}

	if highest == "" {
		winner, evidence = nil, nil
	}
	brief = slices.Concat(bold(short+verdict), winner)
	return reports, conclusions, []Line{slices.Concat(bold(long+verdict), winner, evidence), slices.Concat(brief, evidence), brief}
}

// drawTakeover writes a takeover from line y on, and returns the part of the bottom edge that is still free. If it
// can, it leaves room in the edge for a violation, a new refusal or a spare width.
func (r *rowCard) drawTakeover(y int, bottom freeStretch, spare int) freeStretch {
	isRefusal := r.note.refusal && r.note.style != Muted
	isHarm := isRefusal || r.note.frame == Danger
	if !isHarm {
		r.note = &cardNote{} // the decision is in these lines
	}

	count, isEdgeTaken := bottom.y-y, isRefusal || slices.Contains(r.layer.wallRows, bottom.y)
	if !isEdgeTaken || (count == 0 && r.content.leads) { // a leader's decision always gets a line
		count++
	}

	room := bottom.width() - 1
	for _, wordings := range r.layer.logs.describeTakeover(r.content.log.takeover, count) {
		shortest := wordings[len(wordings)-1].String()
		if isHarm {
			spare = r.note.format(room - Width(shortest+" ")).Width()
		}
		if y == bottom.y && spare > 0 && Width(shortest+" ") <= room-spare {
			room -= spare + Width(" ")
		}

		wordings = append(wordings, bold(r.layer.net.shortenText(shortest, room)))
		line := slices.Concat(bold(" "), wordings[slices.IndexFunc(wordings, func(line Line) bool { return line.Width() <= room })])
		if line.Width() < bottom.width() {
			line = append(line, bold(" ")...)
		}
		r.add(bottom.left, y, bottom.right, line)
		if y == bottom.y {
			bottom.left += line.Width()
		}
		y++
	}
	return bottom
}
