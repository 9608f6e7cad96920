package session

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/moments"
)

// CardKind is what a card asks of the student.
type CardKind uint8

// The kinds of cards.
const (
	TextCard     CardKind = iota // text to read
	QuestionCard                 // a question to answer
	TrialCard                    // a model checker run to start, perhaps with a rule toggled
	ExerciseCard                 // the exercise: the student chooses the steps
	SolvedCard                   // the exercise is solved
	RecapCard                    // the recap of the lesson
)

// The values of Card.Diagram. A script selects one with a line such as "show history".
const (
	DiagramEvents  = "events"  // the events and messages of each node
	DiagramLamport = "lamport" // the same with Lamport timestamps
	DiagramVectors = "vectors" // the same with Lamport and vector timestamps
	DiagramHistory = "history" // the clients' reads and writes as bars
)

// Card is one screen of a lesson: a point of the run, a paragraph, and one thing to do.
type Card struct {
	Kind  CardKind
	Title string          // set on the first card of a chapter
	Text  string          // the paragraph; usually empty if Entry is set
	Entry *script.Entry   // the question or the search, or nil
	Point *timeline.Point // the point that the picture shows
	// Diagram, if set, is the textbook diagram of the run that replaces the picture of the state,
	// or "compare" and two version vectors, or "algorithm" and the rules of an excerpt.
	Diagram string
	// Grid is set if the state is drawn as the grid instead of the network.
	Grid bool
	// History is the form of the grid that the script asks for, such as "versions", or "".
	History string
	// Hidden is what the network leaves out: the arguments of the last hide line.
	Hidden string
	// Crash, if set, is the host that the student crashes to go on. Reader.Advance takes that step.
	Crash engine.HostID
	// Verdict is set on the violating step of a counterexample. It names the invariant and how it is
	// violated. Explanation is then the lesson's account of it, which follows the verdict.
	Verdict, Explanation string
	// Routine is set on a step that has no narration and shows nothing new. A Reader passes over it.
	Routine bool

	subject string          // see Subject
	cursor  *timeline.Point // where the run is while the card is shown, if that is not Point
}

// position returns where the run is while the card is shown.
func (c Card) position() *timeline.Point { return cmp.Or(c.cursor, c.Point) }

// Subject returns what the card's paragraph or question is about.
func (c Card) Subject() script.Subject {
	return script.SubjectOf(c.subject, c.Point.State().System())
}

// Cards splits the script, as far as it has been played, into cards: one per paragraph, question
// and search, and one per step without narration. All front ends use it, so that they agree.
func (l *Lesson) Cards() []Card {
	s := l.session
	d, x := cardBuilder{moments: s.Moments, describe: l.describeForCard}, &l.exercise
	var events []script.Event
	for _, v := range s.History.Opened().Visits()[:s.furthest.ID+1] {
		events = v.AppendEvents(events)
	}

	d.addEvents(events)
	if x.announced {
		d.addEpilogue(x, x.held)
	}
	if len(d.cards) == 0 {
		d.addCard(Card{Text: narrate.Clean(s.Script.Head.Summary), Point: s.Timeline.Start()})
	}
	if next := s.NextUnrevealedMove(); next != nil {
		d.awaitCrash(next)
	} else {
		d.cards[len(d.cards)-1].Routine = false
	}
	return d.cards
}

// describeForCard returns SummarizeStep(p). The result is cached, because each key in a lesson asks for all cards several times.
func (l *Lesson) describeForCard(p *timeline.Point) string {
	key := labelledPoint{p, p.State().System()}
	if _, isKnown := l.cardTexts[key]; !isKnown {
		if l.cardTexts == nil {
			l.cardTexts = map[labelledPoint]string{}
		}
		l.cardTexts[key] = SummarizeStep(p)
	}
	return l.cardTexts[key]
}

// labelledPoint is a point with the system that gives it its labels, which the user can change.
type labelledPoint struct {
	point  *timeline.Point
	system *engine.System
}

// cardBuilder turns the events of a script into cards.
type cardBuilder struct {
	moments    *moments.Index
	describe   func(*timeline.Point) string // like SummarizeStep
	cards      []Card
	title      string
	staging    staging
	unnarrated *timeline.Point // the last step, until it is narrated
}

func (b *cardBuilder) addEvents(events []script.Event) {
	for _, event := range events {
		b.addEvent(event)
	}
	b.flushStep()
}

// addEpilogue adds the card of a solved exercise, in the picture that the script selects next, and the
// cards of the events after it. A search starts where the exercise did, so from there on they show that state.
func (b *cardBuilder) addEpilogue(x *exercise, events []script.Event) {
	if len(events) > 0 && isStatePicture(events[0].Entry) {
		b.addEvent(events[0])
	}
	b.addCard(Card{Kind: SolvedCard, Text: SummarizeStep(x.reached), Point: x.reached})
	first := len(b.cards)
	b.addEvents(events)
	isRewound := false
	for i := first; i < len(b.cards); i++ {
		c := &b.cards[i]
		if c.Kind == TrialCard {
			isRewound, c.Text = true, noteTrialFromStart
		}
		if isRewound {
			c.cursor, c.Point = c.Point, x.set.Start()
		}
	}
}

func (b *cardBuilder) addEvent(event script.Event) {
	e := event.Entry
	b.staging = b.staging.after(e)
	switch e.Kind {
	case script.Choose:
		b.flushStep()
		b.awaitCrash(e)
		showsAllSteps := isTextbookDiagram(b.staging.diagram)
		if !event.Skipped && event.Err == nil && !showsAllSteps {
			b.unnarrated = event.Point
		}
	case script.Back:
		b.flushStep()
	case script.Chapter:
		b.title = narrate.Clean(e.Text)
	case script.Narrate:
		b.unnarrated = nil
		for paragraph := range strings.SplitSeq(e.Text, "\n") {
			b.addCard(Card{Text: narrate.Clean(paragraph), Point: event.Point, subject: cmp.Or(b.staging.highlight, paragraph)})
		}
	case script.Ask: // no card for the step, which could give the answer away
		b.unnarrated = nil
		b.addCard(Card{Kind: QuestionCard, Entry: e, Point: event.Point, subject: cmp.Or(b.staging.highlight, e.Text)})
	case script.Try:
		b.unnarrated = nil
		b.addCard(Card{Kind: TrialCard, Entry: e, Point: event.Point})
	}
}

func (b *cardBuilder) addCard(c Card) {
	c.Title, b.title = b.title, ""
	c.Diagram, c.Hidden = b.staging.diagram, b.staging.hidden
	c.Grid, c.History = isGrid(b.staging.picture), historyName(b.staging.picture)
	b.cards = append(b.cards, c)
}

// awaitCrash makes the last card ask for the next step, if that is the student's to take.
func (b *cardBuilder) awaitCrash(next *script.Entry) {
	if last := len(b.cards) - 1; next.ByUser && last >= 0 && b.cards[last].Kind == TextCard {
		b.cards[last].Crash = engine.HostID(next.Choice.From)
		b.cards[last].Routine = false
	}
}

// flushStep adds a card for the last step if it had no narration.
func (b *cardBuilder) flushStep() {
	if at := b.unnarrated; at != nil {
		b.unnarrated = nil
		b.addCard(Card{Text: b.describe(at), Point: at, Routine: !b.isNews(at)})
	}
}

// isNews reports whether the step to at is a key moment, and a fault or the first of its kind.
func (b *cardBuilder) isNews(at *timeline.Point) bool {
	m := b.moments.At(at)
	return m != nil && m.First == at.Step && m.IsStop() && !m.HasPrecedent()
}

// maxDidLen is the length in bytes, about two lines, to which SummarizeStep shortens its text.
const maxDidLen = 150

// SummarizeStep briefly describes the step that led to at, without the reason: as many whole sentences as fit
// in two lines, and at least one.
func SummarizeStep(at *timeline.Point) string {
	step := at.Explain()
	if step == nil {
		return ""
	}
	return prose.FirstSentences(narrate.Preview(step), maxDidLen)
}

// didWithRefusal is SummarizeStep, followed by the first sentence of the reason if the step is a refusal.
func didWithRefusal(at *timeline.Point) string {
	step := at.Explain()
	if step == nil || narrate.Refusal(step) == "" {
		return SummarizeStep(at)
	}
	reason, _ := prose.CutSentence(narrate.Step(step).Why)
	if reason == "" {
		reason = narrate.Capitalize(narrate.Refusal(step))
	}
	return SummarizeStep(at) + " " + strings.TrimSuffix(reason, ".") + "."
}

// Story is a script played without detours, split into cards.
type Story struct {
	Cards []StoryCard
	Line  []*timeline.Point // every point that the script visits, and the solution of its exercise
}

// StoryCard is a card of a Story, with the choices that the script takes after it.
type StoryCard struct {
	Card
	Then []engine.Choice
}

// StoryOf plays a script to its end or its exercise. It fails if Open does.
func StoryOf(s *script.Script) (*Story, error) {
	ss, err := Open(s, presets.Protocols())
	if err != nil {
		return nil, err
	}
	out := &Story{}
	ss.Begin()
	out.addNewCards(ss)
	for ss.NextUnrevealedMove() != nil {
		ss.FollowScript()
		out.addNewCards(ss)
	}
	if x := ss.Lesson.exercise.set; x != nil {
		ss.Jump(x.Start())
		for _, c := range ss.Script.Head.Lesson.Solution {
			ss.Take(c)
			out.Line = append(out.Line, ss.Timeline.Cursor())
		}
	}
	return out, nil
}

// addNewCards adds the point and the cards that s has reached since the last call.
func (st *Story) addNewCards(s *Session) {
	if at := s.LastRevealedPoint(); !slices.Contains(st.Line, at) {
		st.Line = append(st.Line, at)
	}
	cards := s.Lesson.Cards()
	if len(cards) == len(st.Cards) {
		return
	}
	var then []engine.Choice
	all, next, reached := s.Script.Entries, s.NextUnrevealedMove(), false
	for i := range all {
		reached = reached || &all[i] == next
		if reached && all[i].Kind == script.Choose {
			then = append(then, all[i].Choice)
		}
	}
	for _, c := range cards[len(st.Cards):] {
		st.Cards = append(st.Cards, StoryCard{c, then})
	}
}
