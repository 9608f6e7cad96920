package story

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/whatif"
)

// This file makes the overview of a recording, and chooses the lines of its list.

// rank orders the lines of a list by importance. A list that is too long loses the last ranks first.
type rank uint8

const (
	// A list always has the author's notes, faults and repairs, its forks and violations, and the steps that a closing cites.
	rankEssential rank = iota
	rankSurprise       // and the first use of a prominent rule, such as an adoption

	rankTypedResponse // to a request of the author's
	rankTakeover
	rankResult // a decision, or a request that has failed

	// The remaining ranks only fill a short list.
	rankRepeatedSurprise
	rankResponse // it repeats its request, which would look unanswered without it
	rankRequest
	rankLesserViolation

	rankRoutine // only counted
)

// The lengths of a list, with the count of what it omits, unless more is essential. One of shortList lines fits on a phone,
// below the history.
const (
	shortList  = 7
	longList   = 12
	beforeList = 4 // the part of it for what precedes a clip
)

// line is a candidate for the list.
type line struct {
	cardpage.Line
	rank     rank
	request  string // the ID of the request that its step begins or ends, or ""
	surprise string // equal in surprises of one kind
}

func (l *line) isFailure() bool { return l.Tone == toneWarning }

// newOverview returns the first card of a recording that ends at last.
func (st *story) newOverview(last *visit) cards.Card {
	c := st.newEndingCard(last, "")
	c.Kind, c.At, c.Title, c.Text = cardpage.Overview, st.page.ID+"@", "", titleEnding+": "+c.Text

	// Without its name, the faults and the reasons of one ending would pass for those of all.
	var headlines []string
	var remarks []cards.Remark
	for _, end := range st.tour.Endings {
		if i := slices.IndexFunc(st.visits, func(v *visit) bool { return v.point == end && v.outcome != nil }); i >= 0 {
			headlines = append(headlines, labelEnding(st.tour, end, st.visits[i].outcome.Headline))
			if text := st.visits[i].outcome.describeIn(st.tour.NameEnding(end)); text != "" {
				remarks = append(remarks, cards.Remark{Text: text})
			}
		}
	}
	if len(headlines) > 1 {
		c.Text, c.Outcomes = joinSentences(headlines...), remarks
	}
	return c
}

// listLines returns the list of the overview. The page must have been assembled.
func (st *story) listLines() (lines []cardpage.Line) {
	var before, shown []*line
	var requests recap.Requests // at the end of the visit's branch
	cited := map[*timeline.Point]bool{}
	for _, v := range st.visits {
		for _, p := range cmp.Or(v.outcome, &Closing{}).cited {
			cited[p] = true
		}
	}

	for i, v := range st.visits {
		if i == 0 || v.isJump {
			requests = recap.ListRequests(v.findBranchEnd().point.State())
		}

		if candidates := mergeRetries(st.linesAt(v, cited[v.point]), requests); v.isCut {
			before = append(before, candidates...)
		} else {
			shown = append(shown, candidates...)
		}
	}

	demoteRepeats(before)
	demoteRepeats(shown)
	st.rankRequests(shown)
	before = slices.DeleteFunc(before, func(l *line) bool { return l.rank > rankResult })

	listed := selectLines(before, beforeList, beforeList)
	for _, l := range slices.Concat(listed, selectLines(shown, shortList, longList-len(listed))) {
		l.Card = min(l.Card, len(st.page.Cards)-1)
		lines = append(lines, l.Line)
	}
	return lines
}

// findBranchEnd returns the last visit from v on before the run goes back or stops.
func (v *visit) findBranchEnd() *visit {
	for v.next != nil && !v.next.isJump {
		v = v.next
	}
	return v
}

// mergeRetries makes one line of a request that fails several times, and says there whether a retry succeeds or is open.
func mergeRetries(lines []*line, requests recap.Requests) (merged []*line) {
	for _, l := range lines {
		var request recap.Request
		if l.isFailure() {
			request = requests.Find(l.request)
		}

		switch at := slices.IndexFunc(request, func(op *engine.Op) bool { return op.ID == l.request }); {
		case at > 0 && request[at].Outcome == engine.Failed && l.rank != rankEssential:
			continue
		case at == 0 && request.MayBeSeveral():
		case at == 0 && request.HasRecovered():
			l.Text += " It succeeds when retried."
		case at == 0 && request.Last().Outcome == engine.Pending:
			l.Text += " It is retried."
		}
		merged = append(merged, l)
	}
	return merged
}

// demoteRepeats lowers the rank of a surprise that has occurred before. It is routine unless something essential, such as a
// fault, lies between.
func demoteRepeats(lines []*line) {
	isKnown, isRecent := map[string]bool{}, map[string]bool{}
	for _, l := range lines {
		if l.rank == rankEssential {
			clear(isRecent)
		}
		if l.rank != rankSurprise {
			continue
		}

		if isRecent[l.surprise] {
			l.rank = rankRoutine
		} else if isKnown[l.surprise] {
			l.rank = rankRepeatedSurprise
		}
		isKnown[l.surprise], isRecent[l.surprise] = true, true
	}
}

// rankRequests raises the answers to the author's requests. In a long list with a fault, what goes well for automatic
// clients is routine.
func (st *story) rankRequests(lines []*line) {
	last := st.visits[len(st.visits)-1]
	w := last.point.State()
	isLong := len(slices.DeleteFunc(slices.Clone(lines), func(l *line) bool { return l.rank == rankRoutine })) > longList
	hasRoutine := isLong && hasClients(w.System()) && (last.outcome.faultLines != nil || recap.CountElections(w) > 0)

	isTyped := map[string]bool{}
	for _, l := range lines {
		switch {
		case l.rank == rankRequest && l.Tone == toneAction:
			isTyped[l.request] = true
		case l.rank == rankResponse && isTyped[l.request]:
			l.rank = rankTypedResponse
		case l.rank == rankEssential || isTyped[l.request] || !hasRoutine:
		case l.rank == rankRequest || l.rank == rankResponse || l.Tone == toneGood:
			l.rank = rankRoutine
		}
	}
}

// linesAt returns the candidates of a visit: what happened there, and what the user wrote about it. isCited is set if a
// closing speaks of its step.
func (st *story) linesAt(v *visit, isCited bool) (lines []*line) {
	add := func(r rank, text, tone string, card int) {
		l := cardpage.Line{Text: text, Tone: tone, Step: v.point.Step, Card: card, IsBefore: v.isCut}
		lines = append(lines, &line{Line: l, rank: r})
	}

	switch p := v.point; {
	case v.isJump && len(v.cards) > 0:
		add(rankEssential, v.cards[0].Text, "", v.first)
	case v.isJump:
	case p.Parent == nil:
		if altered := network.DescribeDepartures(p.State().System()); altered != "" {
			add(rankEssential, narrate.Clean(narrate.Capitalize(altered)), toneAction, v.first)
		}
	default:
		events := st.listEvents(p)
		if isCited && events == nil {
			events = []*line{{Text: narrate.Clean(narrate.Tell(p).Did)}}
		}
		for _, e := range events {
			if isCited {
				e.rank = rankEssential
			}
			e.Step, e.Card, e.IsBefore = p.Step, v.first, v.isCut
			lines = append(lines, e)
		}
	}

	for i, c := range v.cards {
		if c.Kind == pace.NoteKind {
			add(rankEssential, c.Text, toneNote, v.first+i)
		}
	}

	// A single ending has the overview's own text.
	if v.closing != nil && len(st.tour.Endings) > 1 {
		add(rankEssential, labelEnding(st.tour, v.point, v.outcome.Headline), "", v.first+len(v.cards))
	}

	for _, delivery := range st.listDelaysAfter(v) {
		add(rankEssential, narrate.Capitalize(fault.Delay.Verb)+" "+narrate.Clean(explain.NameMessage(v.point.State(), delivery)),
			toneAction, v.first)
	}
	return lines
}

// listDelaysAfter returns the deliveries that the user has delayed after the step of v.
func (st *story) listDelaysAfter(v *visit) []engine.Choice {
	if v.next == nil || v.next.isJump {
		return st.session.Inputs.PendingAt(v.point).Delays
	}
	return st.session.Inputs.PendingBefore(v.next.point).Delays
}

// listEvents returns what the user did in the step to p, and what that step brought about. The lines have no place yet.
func (st *story) listEvents(p *timeline.Point) (events []*line) {
	add := func(r rank, text, tone string) {
		l := cardpage.Line{Text: text, Tone: tone}
		events = append(events, &line{Line: l, rank: r, request: findRequestID(p)})
	}

	if st.session.Inputs.AuthorOf(p) == whatif.User {
		switch c := p.Choice; {
		case delay.IsRelease(p), fault.Of(c.Verb).IsRepair(), whatif.IsFault(c, p.Timing.Timed()), c.Verb == engine.Assume:
			add(rankEssential, pace.DescribeAction(p), toneAction)
		case c.Verb == engine.CallOp:
			add(rankRequest, "Request "+narrate.Clean(whatif.Describe(p.Parent.State(), c)), toneAction)
			return events
		}
	}

	m := st.session.Moments.At(p)
	if m == nil || m.First != p.Step {
		return events
	}
	switch isClient := len(m.Nodes) > 0 && p.State().System().Role(m.Nodes[0]).Client; {
	case m.Kind == explain.Violation && isWorstViolation(m, p):
		add(rankEssential, describeViolation(m.Moment, p), toneBad)
	case m.Kind == explain.Violation:
		add(rankLesserViolation, describeViolation(m.Moment, p), toneBad)
	case m.Kind == explain.Failure:
		add(rankResult, m.Headline, toneWarning)
	case recap.CountTakeovers(p.Parent.State(), p.State()) > 0:
		add(rankTakeover, m.Headline, "")
	case m.IsDecision() && recap.ChosenValues(p.Parent.State()) != nil: // a value is chosen only once
	case m.IsDecision() && narrate.Violations(p) == nil:
		add(rankResult, m.Headline, toneGood)
	case m.Kind == explain.Declared && m.IsProminent(p):
		add(rankSurprise, m.Headline, "")
		events[len(events)-1].surprise = cmp.Or(m.Mark, m.ID)
	case isClient && (m.Kind == explain.Response || m.Kind == explain.Declared) && narrate.Outcomes(p.Parent.State(), p.State()) != nil:
		add(rankResponse, m.Headline, "")
	case m.Kind == explain.Declared && p.Choice.Verb == engine.CallOp:
		add(rankRequest, m.Headline, "")
	}
	return events
}

// isWorstViolation reports whether the violation m at p is more important than any before it.
func isWorstViolation(m *moments.Moment, p *timeline.Point) bool {
	violations := narrate.Violations(p)
	return violations != nil && p.State().System().Properties()[violations[0]].ID == m.ID
}

// findRequestID returns the ID of the request that the step to p begins or ends, or "".
func findRequestID(p *timeline.Point) string {
	h := p.State().History()
	if op := h.Pending(p.Choice.From); op != nil && p.Choice.Verb == engine.CallOp {
		return op.ID
	}
	if ended, _ := pace.CountResults(p.Parent, p); ended > 0 {
		return h.Last().ID
	}
	return ""
}
