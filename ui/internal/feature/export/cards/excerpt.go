package cards

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"synod/engine/script"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/storage/recfile"
)

// addGuidance gives the cards of key moments generated captions and titles, where the author has written none.
func (sc *Scenario) addGuidance() {
	sc.authored = pace.Paragraphs(sc.session.Script)
	sc.ownNotes = pace.OwnNotes(sc.session.Script)
	sc.addAnnouncements()
	sc.assignTimes()

	hasOwnChapters := len(recfile.OfKind(sc.session.Script.Entries, script.Chapter)) > 0
	for i := range sc.cards {
		card, step := &sc.cards[i], sc.timings[i].step
		isFirstOfStep := i == 0 || sc.timings[i-1].step != step
		if sc.isAuthored(card) && isFirstOfStep && !hasOwnChapters { // a note replaces a key moment's caption, but not its title
			card.Title = strings.Join(step.Chapters, " · ")
		}
		if sc.isAuthored(card) || !sc.isKeyMoment(i) {
			continue
		}

		card.Text = pace.CaptionText(step.Moment)
		if card.Title == "" && step.Chapters != nil {
			card.Title = strings.Join(step.Chapters, " · ")
		}
		card.Text = sentencesOfTitle(card.Title).add(card.Text)
	}
}

// addAnnouncements inserts a card wherever the run goes back, and before an author's text that would hide a request. It
// counts as narration, so that it is never skipped.
func (sc *Scenario) addAnnouncements() {
	next := 0
	for _, step := range sc.schedule.Steps() {
		if text := findAnnouncement(step); text != "" {
			before := sc.cards[next-1] // the first step has a card
			card := session.Card{
				Text:    text,
				Point:   sc.session.Timeline.Find(step.Point.ID()),
				Diagram: before.Diagram,
				Grid:    before.Grid,
				History: before.History,
			}
			sc.cards = slices.Insert(sc.cards, next, card)
			sc.authored[text] = true
		}
		for next < len(sc.cards) && sc.cards[next].Point.ID() == step.Point.ID() {
			next++
		}
	}
}

// findAnnouncement returns the text that a replay puts before the author's at a step, or "".
func findAnnouncement(step *pace.Step) string {
	switch {
	case step.Announcement != nil:
		return step.Announcement.Text
	case step.Text != nil:
		return pace.CaptionText(step.Caption)
	}
	return ""
}

// hasViolationCaption reports whether card i has the automatic caption that announces a violated invariant.
func (sc *Scenario) hasViolationCaption(i int) bool {
	if sc.isAuthored(&sc.cards[i]) {
		return false // the card shows the author's narration or question instead of an automatic caption
	}

	step := sc.timings[i].step // the card's step in the playback schedule, which marks the key moments
	return sc.isKeyMoment(i) && step.Moment.Kind == explain.Violation
}

// isKeyMoment reports whether card i is at a key moment that is worth a caption. In narrated steps
// without timing, the author has chosen what is.
func (sc *Scenario) isKeyMoment(i int) bool {
	step := sc.timings[i].step
	if step.Moment == nil {
		return false
	}
	if step.Point.Timing.Timed() {
		return step.Moment.IsStop() || step.TellsRequest
	}
	return step.Moment.IsStop() && sc.schedule.MarksMoments()
}

// isAuthored reports whether a card shows narration or a question.
func (sc *Scenario) isAuthored(c *session.Card) bool { return c.Entry != nil || sc.authored[c.Text] }

// cardTiming is a card's part in the schedule.
type cardTiming struct {
	step *pace.Step
	hold time.Duration
}

// assignTimes divides the schedule among the cards. Those of one step share its time by the length of
// the author's text, and a step without a card prolongs the one before.
func (sc *Scenario) assignTimes() {
	sc.timings = make([]cardTiming, len(sc.cards))
	next := 0
	for _, step := range sc.schedule.Steps() {
		first, total := next, time.Duration(0)
		for ; next < len(sc.cards) && sc.cards[next].Point.ID() == step.Point.ID(); next++ {
			total += sc.readingTime(next)
		}
		left := step.Length()
		for i := first; i < next; i++ {
			share := float64(sc.readingTime(i)) / float64(max(1, total))
			sc.timings[i] = cardTiming{step, time.Duration(share * float64(step.Length())).Truncate(time.Millisecond)}
			left -= sc.timings[i].hold
		}
		sc.timings[max(0, next-1)].hold += left
	}
	for i := next; i < len(sc.cards); i++ { // the text after an exercise, which no replay reaches
		sc.timings[i] = cardTiming{&pace.Step{Point: sc.cards[i].Point}, sc.readingTime(i)}
	}
}

// readingTime returns how long the author's text on card i takes to read.
func (sc *Scenario) readingTime(i int) time.Duration {
	switch c := &sc.cards[i]; {
	case c.Entry != nil:
		return moments.ReadingTime(c.Entry.String())
	case sc.isAuthored(c):
		return moments.ReadingTime(c.Title + c.Text)
	}
	return 0
}

// Excerpt drops the cards before the first at a step number or a point such as b7. If more than most
// remain, it drops as many plain steps, evenly, as it takes, and returns their number. Cards with the
// author's text or a key moment always stay.
func (sc *Scenario) Excerpt(from string, most int) (dropped int) {
	first := slices.IndexFunc(sc.cards, func(c session.Card) bool { return c.Point.ID() == from || strconv.Itoa(c.Point.Step) == from })
	if first > 0 {
		sc.schedule = sc.schedule.From(max(0, slices.Index(sc.schedule.Steps(), sc.timings[first].step)))
		sc.keepHeading(first)
		sc.cards = sc.cards[first:]
		if summary := narrate.Clean(sc.head.Summary); summary != "" {
			sc.cards = slices.Insert(sc.cards, 0, session.Card{
				Text:    summary,
				Point:   sc.cards[0].Point,
				Diagram: sc.cards[0].Diagram,
				Grid:    sc.cards[0].Grid,
				History: sc.cards[0].History,
			})
		}
		sc.assignTimes()
	}
	if len(sc.cards) <= most {
		return 0
	}
	var kept []session.Card
	stride := len(sc.cards)/most + 1
	for i, c := range sc.cards {
		if i%stride == 0 || !sc.isPlainStep(i) {
			kept = append(kept, c)
		}
	}
	dropped, sc.cards = len(sc.cards)-len(kept), kept
	sc.assignTimes()
	return dropped
}

// keepHeading gives card i the heading of the recorded chapter that it is in, unless it has a title.
func (sc *Scenario) keepHeading(i int) {
	card := &sc.cards[i]
	sc.session.History.GoTo(card.Point)
	card.Title = cmp.Or(card.Title, sc.session.Moments.HeadingAt(sc.session.Script, card.Point).Title)
}

// isPlainStep reports whether card i is neither the first nor the last of an ending, and has neither the author's
// text nor a key moment.
func (sc *Scenario) isPlainStep(i int) bool {
	c := &sc.cards[i]
	isLast := i == len(sc.cards)-1 || sc.timings[i+1].step.Announcement != nil
	return i > 0 && !isLast && c.Title == "" && !sc.isAuthored(c) && !sc.isKeyMoment(i)
}
