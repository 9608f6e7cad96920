package story

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/session"
	"synod/ui/internal/session/whatif"
)

// This file makes the card that closes an ending.

// maxClosedEndings is how many of a run's last endings get a closing card. Each may have to play the run again.
const maxClosedEndings = 12

const titleEnding, titleComparison = "How it ends", "The what-if, compared"

// closeEndings gives a closing card to each ending with a fault of the user's. Outside a lecture, every ending gets one.
// Beside a second run there are none, since they would seem to be about both.
func (st *story) closeEndings() {
	if st.IsCompared {
		return
	}
	for _, v := range st.listEndings() {
		st.session.Jump(v.point)
		recording := st.session.Inputs.OpenRecording(st.session.Sim, st.session.Timeline)
		if endsOnFaults(st.session, v.point, recording) || !st.IsListed {
			if st.lacksTiming { // a run without a fault would still have the timeouts and the losses that it has caused
				recording = nil
			}
			v.outcome = conclude(st.session, st.findBegin(), v.point, recording)
			v.closing = append(v.closing, st.newEndingCard(v, "end"))
		}
		if st.IsListed {
			st.compareWhatIf(v)
		}
	}
}

// compareWhatIf adds the comparison that page down shows a class after a what-if, if one has been played to its end at v. The
// cursor must be there.
func (st *story) compareWhatIf(v *visit) {
	if _, goesOn := st.session.Inputs.PeekNextStep(v.point); goesOn || !st.tour.Doc.IsWhatIf(v.point) {
		return
	}
	runs := st.session.Inputs.Compare(st.session.Sim, st.session.Timeline, whatif.ForAudience)
	if runs == nil {
		return
	}

	const anyHistory, noPosition = "", ""
	c := st.newClosingCard(v, "compared", nil)
	st.paintHistory(&c, history.OfComparison(runs, len(runs.Steps)-1, anyHistory, noPosition))
	c.Title, c.Text, c.Status = titleComparison, runs.Headline, nil
	v.closing = append(v.closing, c)
}

// endsOnFaults reports whether an ending tells what has come of the user's faults. recording may be nil.
func endsOnFaults(session *session.Session, end *timeline.Point, recording *whatif.Recording) bool {
	isByUser := func(f whatif.Fault) bool { return f.IsByUser }
	return recording != nil || (recap.CountElections(end.State()) > 0 && slices.ContainsFunc(session.Inputs.ListFaults(end), isByUser))
}

// listEndings returns the visits after which the run goes back or stops, the last one first.
func (st *story) listEndings() (endings []*visit) {
	for i, v := range slices.Backward(st.visits) {
		isLast := i == len(st.visits)-1
		endsBranch := !isLast && st.visits[i+1].isJump && !v.isJump && len(v.point.Children()) == 0
		if (isLast || endsBranch) && i > 0 && len(v.cards) > 0 && len(endings) < maxClosedEndings {
			endings = append(endings, v)
		}
	}
	return endings
}

// newClosingCard returns a card without text that follows those of v. Its picture is the history, if there is one. Its
// address is that of v with a suffix, so that it takes the place of no other card.
func (st *story) newClosingCard(v *visit, suffix string, picture *history.Picture) cards.Card {
	last := v.cards[len(v.cards)-1]
	if st.draw != nil {
		last = st.draw(v.end - 1)
	}
	if last.Revealed != nil {
		last = *last.Revealed
	}

	c := copyPicture(last)
	c.Kind, c.At, c.Step = cardpage.Closing, st.page.ID+"@"+v.point.ID()+"-"+suffix, v.point.Step
	c.Status = slices.DeleteFunc(slices.Clone(last.Status), func(r cards.Remark) bool { return r.Tone == toneAction })
	if !st.IsCompared && picture != nil {
		st.drawHistory(&c, picture, v.point)
	}
	return c
}

// historyOf returns the picture of a view, or nil if the protocol has no history.
func historyOf(v history.View) *history.Picture {
	if !history.Exists(v.At.State().System()) {
		return nil
	}
	return history.Of(v)
}

// newEndingCard returns a card with the outcome of v; see newClosingCard.
func (st *story) newEndingCard(v *visit, suffix string) cards.Card {
	c := st.newClosingCard(v, suffix, v.outcome.Picture)
	c.Title, c.Text = cmp.Or(nameEnding(st.tour, v.point), titleEnding), v.outcome.Headline
	for _, text := range v.outcome.listRemarks() {
		c.Outcomes = append(c.Outcomes, cards.Remark{Text: text})
	}
	return c
}

// joinSentences joins the texts that are not empty.
func joinSentences(texts ...string) string { return strings.Join(removeEmpty(texts), " ") }

func removeEmpty(texts []string) []string {
	return slices.DeleteFunc(slices.Clone(texts), func(text string) bool { return text == "" })
}

// hasClients reports whether a system serves clients, as opposed to agreeing on one value among its own nodes.
func hasClients(sys *engine.System) bool {
	return slices.ContainsFunc(sys.Nodes(), func(n engine.NodeSpec) bool { return sys.Role(n.ID).Client })
}

// describeViolation returns the headline of the violation at p.
func describeViolation(m explain.Moment, p *timeline.Point) string {
	return strings.TrimSuffix(explain.NameByClient(cmp.Or(m.Brief, m.Headline), p.State()), ".") + "."
}
