package story

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/presets"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/storage/playlist"
)

// This file makes the page of a playlist's entry show what the presenter shows; see runscreen/clicker.go.

// maxSlideCard is how many characters of a slide fit on a phone. A longer slide gets several cards.
const maxSlideCard = 800

// OfSlide returns the page of a slide.
func OfSlide(slide playlist.Slide) *cardpage.RunCards {
	title := narrate.Clean(slide.Title)
	all := []cards.Card{{Kind: cardpage.Slide, At: "@"}}
	for _, paragraph := range slide.Paragraphs {
		paragraph = narrate.Clean(paragraph)
		if said := strings.Join(all[len(all)-1].Says, ""); said != "" && len([]rune(said+paragraph)) > maxSlideCard {
			all = append(all, cards.Card{Kind: cardpage.Slide, At: "@", Title: title})
		}
		all[len(all)-1].Says = append(all[len(all)-1].Says, paragraph)
	}

	for i := range all {
		all[i].Hold = readingTime(title, strings.Join(all[i].Says, " "))
	}
	return &cardpage.RunCards{Lesson: &cards.Lesson{Title: title, Cards: all}}
}

// followClicker makes the page's buttons stop where page down stops, and adds the cards that close an entry.
func (st *story) followClicker() {
	schedule := pace.ScheduleOfMoves(st.session.History.Opened(), 0, pace.ToEnd)
	st.markStops(schedule)
	st.hideRiskBeforeQuestion()
	if isRecording(st.session.Script) {
		st.closeEndings()
	}

	if st.Demonstration != nil {
		st.explainPrediction()
		st.closeDemonstration()
		return
	}
	st.closeScript()
	if both, ok := schedule.TwoEndings(); ok && st.session.Script.Head.Lesson.ID == "" {
		st.compareEndings(both)
	}
}

// markStops marks as routine the cards of each step that a clicker passes over.
func (st *story) markStops(schedule *pace.Schedule) {
	steps, isFirst := schedule.Steps(), true
	for _, v := range st.visits {
		isStop, request := isFirst, ""
		for ; len(steps) > 0 && steps[0].Point.ID() == v.point.ID(); steps = steps[1:] {
			isStop = isStop || steps[0].IsStop
			if steps[0].Text != nil {
				request = pace.CaptionText(steps[0].Caption)
			}
		}
		if st.Demonstration != nil && !v.isOwn && !v.isJump {
			isStop = isFirst || slices.Contains(st.Demonstration.Stops, v.point.Step)
		}

		// A request that a note would hide has a card of its own. The note's card gets the headline instead.
		for i := range v.cards {
			isRequest := v.cards[i].Text == request && i < len(v.cards)-1
			v.cards[i].Routine = !isStop || isRequest
			if v.cards[i].Kind == pace.NoteKind { // in a lecture, it is narration like any other
				v.cards[i].Kind = ""
			}
		}
		if isStop && !isFirst && !v.isJump {
			st.addHeadline(v)
		}
		isFirst = isFirst && len(v.cards) == 0
	}
}

// addHeadline makes the first card of a stop say what the presenter says of its step, because the reader has skipped the
// steps before it. A note gets a headline only after a request or a fault: the effect of a delivery is among its outcomes.
func (st *story) addHeadline(v *visit) {
	at := slices.IndexFunc(v.cards, func(c cards.Card) bool { return !c.Routine })
	m := st.session.Moments.AtPause(v.point)
	isAsking := slices.ContainsFunc(v.cards, func(c cards.Card) bool { return c.Kind == cards.Ask })
	if at < 0 || m == nil || m.Step != v.point.Step || m.Kind == explain.Violation || isAsking || st.IsCompared {
		return
	}

	switch c, isAuthored := &v.cards[at], v.cards[at].Caption == nil; {
	case c.Title != "":
	case !isAuthored:
		c.Text = pace.CaptionText(m)
	case v.point.Choice.Verb != engine.DeliverMsg:
		c.Title = m.Headline
	}
	v.cards[at].DropRepeatedSentences()
}

// hideRiskBeforeQuestion removes a warning such as "may be stale" from the status, until a demonstration's prediction
// has been answered.
func (st *story) hideRiskBeforeQuestion() {
	for _, v := range st.visits {
		if st.Demonstration == nil || v.point.Step > st.Demonstration.PredictStep || len(v.cards) == 0 {
			continue
		}

		for _, item := range listStatusItems(v.point.State()) {
			if item.Condition == network.AtRisk {
				removeFirstWarning(v.cards) // a standing condition precedes all other items
			}
		}
	}
}

// removeFirstWarning removes the first warning from the status of each card.
func removeFirstWarning(all []cards.Card) {
	for i, c := range all {
		if at := slices.IndexFunc(c.Status, func(r cards.Remark) bool { return r.Tone == toneWarning }); at >= 0 {
			all[i].Status = slices.Delete(c.Status, at, at+1)
		}
	}
}

// explainPrediction gives the answer to a demonstration's prediction the caption of the step that decides it, as its reason.
func (st *story) explainPrediction() {
	findVisit := func(step int) int {
		return slices.IndexFunc(st.visits, func(v *visit) bool { return !v.isOwn && v.point.Step == step })
	}
	asking, deciding := findVisit(st.Demonstration.PredictStep), findVisit(st.Demonstration.DecidingStep)
	if asking < 0 || deciding < 0 {
		return
	}

	at := st.visits[deciding].point
	reason := narrate.Clean(narrate.Tell(at).Why)
	if m := st.session.Moments.AtPause(at); m != nil && m.Step == at.Step {
		reason = pace.CaptionText(m)
	}
	for _, c := range st.visits[asking].cards {
		if c.Revealed != nil && c.Because == "" {
			c.Revealed.Why = reason
		}
	}
}

// endsOnHistory reports whether a run may close with its history at v.
func (st *story) endsOnHistory(v *visit) bool {
	return !st.IsCompared && len(v.cards) > 0 && v.point.Step > 0 && history.Exists(v.point.State().System())
}

// closeScript adds the summary of a script: its history, with its last note or else its header's summary. Neither need
// be true of a what-if.
func (st *story) closeScript() {
	last, s := st.visits[len(st.visits)-1], st.session.Script
	st.session.Jump(last.point)
	showsAlgorithm := new(algorithm.ShowLines).Current(s, st.session.Lesson.HasRevealedPane) != ""
	endsInWhatIf := st.session.History.Doc().IsWhatIf(last.point)
	if !st.endsOnHistory(last) || showsAlgorithm || endsInWhatIf || !pace.ClosesOnHistory(st.session) {
		return
	}

	c := st.newClosingCard(last, "summary", historyOf(history.View{At: last.point}))
	note := narrate.Clean(strings.ReplaceAll(st.session.Journal.Annotation(script.Narrate), "\n", " "))
	if note != "" {
		c.Title, c.Text = prose.CutSentence(note)
	} else {
		c.Title, c.Text = st.page.Title, narrate.Clean(s.Head.Summary)
	}
	last.closing = append(last.closing, c)
}

// closeDemonstration puts the summary in the place of the last step, and adds the contrast. A recording that stops
// earlier has neither.
func (st *story) closeDemonstration() {
	demo := st.Demonstration
	at := slices.IndexFunc(st.visits, func(v *visit) bool { return !v.isOwn && v.point.Step == demo.Stops[len(demo.Stops)-1] })
	if at < 0 || !st.endsOnHistory(st.visits[at]) {
		return
	}

	v := st.visits[at]
	named := v.point.State().Protocol().Named
	summary := st.newClosingCard(v, "summary", historyOf(history.View{At: v.point}))
	summary.Title, summary.Text = demo.Title, named(demo.Recap)
	for i := range v.cards {
		v.cards[i].Routine = true
	}
	v.closing = append(v.closing, summary)

	// Each run has a card of its own, because two histories are too small to read on a phone.
	if other := st.playContrast(v.point); other != nil {
		contrast := st.newClosingCard(v, "contrast", historyOf(history.View{At: other, Compared: v.point}))
		contrast.Title, contrast.Text = narrate.Capitalize(demo.Contrast.After), named(demo.Contrast.Recap)
		contrast.Status = []cards.Remark{{Text: demo.Contrast.After, Tone: toneWarning}}
		v.closing = append(v.closing, contrast)
	}
}

// playContrast returns the end of the run that a demonstration is contrasted with. It returns nil if there is none, or
// if the text about it would be untrue.
func (st *story) playContrast(end *timeline.Point) *timeline.Point {
	contrast := st.Demonstration.Contrast
	if contrast == nil {
		return nil
	}

	st.session.Jump(end)
	second, err := st.session.Inquiry.OpenSecond(contrast.With, nil, presets.Protocols())
	if err != nil {
		return nil
	}
	if other := second.Counterpart(end); contrast.HoldsAt(other) {
		return other
	}
	return nil
}

// compareEndings closes a user's lecture with the history of each of its two endings.
func (st *story) compareEndings(both [2]pace.Ending) {
	last := st.visits[len(st.visits)-1]
	var closing []cards.Card
	for i, ending := range both {
		at := slices.IndexFunc(st.visits, func(v *visit) bool { return v.point.ID() == ending.Last.ID() })
		if at < 0 || len(st.visits[at].cards) == 0 || st.IsCompared {
			return
		}

		v := st.visits[at]
		other := st.session.Timeline.Find(both[1-i].Last.ID())
		c := st.newClosingCard(v, "contrast", historyOf(history.View{At: v.point, Compared: other, Independent: true}))
		c.Title = narrate.Capitalize(ending.Title)
		c.Text = cmp.Or(narrate.Clean(strings.ReplaceAll(ending.Note, "\n", " ")), conclude(st.session, st.findBegin(), v.point, nil).Headline)
		closing = append(closing, c)
	}
	last.closing = append(last.closing, closing...)
}
