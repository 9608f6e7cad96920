package cards

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/scriptuse"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/quiz"
)

// Scenario is a played script as cards: a scenario, a recording or a counterexample. It draws a
// card only on request, so that a long run opens quickly.
type Scenario struct {
	name    string
	head    *script.Head
	cards   []session.Card
	problem string // why the script stops early, if it does
	network *networkPainter
	grid    *painter // nil until a card needs it
	session *session.Session
	use     scriptuse.Use
	beside  *comparison // nil unless a second run is shown

	schedule *pace.Schedule
	timings  []cardTiming    // parallel to cards
	authored map[string]bool // the paragraphs of the script's narration
	ownNotes map[string]bool // those that the user has added to a recording

	// Progress, if set, is told the fraction of its work that Illustrated has done, and reports
	// whether it should go on.
	Progress func(done float64) bool
}

// OpenScenario plays a script. The addresses of its cards start with name.
func OpenScenario(name string, s *script.Script) (*Scenario, error) {
	sess, err := session.Open(s, presets.Protocols())
	if err != nil {
		return nil, err
	}
	sc := &Scenario{name: name, head: &sess.Script.Head, session: sess}
	sess.Begin()
	for e := sess.NextUnrevealedMove(); e != nil; e = sess.NextUnrevealedMove() {
		before := sess.Timeline.Cursor()
		if msg := sess.FollowScript(); e.Kind != script.Back && sess.Timeline.Cursor() == before && sess.NextUnrevealedMove() == nil {
			sc.problem = narrate.Clean(msg)
		}
	}
	start := sess.Timeline.Start()
	isLeftOut := func(c session.Card) bool { return c.Kind == session.TrialCard || (c.Text == "" && c.Entry == nil) }
	sc.cards = slices.DeleteFunc(sess.Lesson.Cards(), isLeftOut)
	if len(sc.cards) == 0 || sc.cards[0].Point != start {
		intro := session.Card{Text: cmp.Or(narrate.Clean(sc.head.Summary), "The start of the run."), Point: start}
		sc.cards = slices.Insert(sc.cards, 0, intro)
	}
	sc.schedule = pace.ScheduleOfMoves(sess.History.Doc(), 0, pace.ToEnd)
	_, sc.use = scriptuse.Scan(sess.Script, start.State())
	sc.addGuidance()
	worlds := []*engine.World{start.State()}
	for _, c := range sc.cards {
		worlds = append(worlds, c.Point.World)
	}
	sc.network = newNetworkPainter(worlds)
	sc.network.hasWires = true
	return sc, nil
}

// Title returns the script's title, or else its protocol's. The name of a real system comes first.
func (sc *Scenario) Title() string {
	sys := sc.cards[0].Point.State().System()
	return narrate.Clean(explain.TitleWithSystem(sys, cmp.Or(sc.head.Title, sys.Protocol().Title)))
}

// Outline returns the cards with their text and addresses, but without pictures.
func (sc *Scenario) Outline() *Lesson {
	out := &Lesson{ID: sc.name, Title: sc.Title()}
	for i := range sc.cards {
		out.Cards = append(out.Cards, sc.outlineCard(i))
	}
	return out
}

// Illustrated returns all cards with their pictures.
func (sc *Scenario) Illustrated() *Lesson {
	out, table := &Lesson{ID: sc.name, Title: sc.Title()}, shapeTable{}
	for i := range sc.cards {
		if sc.Progress != nil && !sc.Progress(float64(i)/float64(len(sc.cards))) {
			break
		}
		c := sc.Card(i)
		table.internCard(&c)
		out.Cards = append(out.Cards, c)
	}
	out.Shapes = table.shapes
	return out
}

func (sc *Scenario) outlineCard(i int) Card {
	c := sc.cards[i]
	out := Card{
		Kind:  kindNames[c.Kind],
		Title: c.Title,
		Text:  withButtonNames(c.Text),
		At:    sc.name + "@" + c.Point.ID(),
		Step:  c.Point.Step,
		Mark:  c.Point.Name,
	}
	if c.Kind == session.QuestionCard {
		fillQuestion(&out, c.Entry)
		order := quiz.Order(c.Entry)
		if sc.session.Script.Head.Lesson.ID != "" {
			order = narrate.ShuffleAnswers("", c.Entry)
		}
		inFile := slices.Clone(out.Answers)
		for place, i := range order {
			out.Answers[place] = inFile[i]
		}
	}
	if sc.ownNotes[c.Text] {
		out.Kind = pace.NoteKind
	}
	if verb := c.Point.Choice.Verb; verb == engine.DeliverMsg || verb == engine.DropMsg {
		out.Arrival = c.Point.Choice.Line()
	}
	out.Routine = c.Point.Timing.Timed() && sc.isPlainStep(i)
	out.Hold = int(sc.timings[i].hold.Milliseconds())
	if step := sc.timings[i].step; !sc.isAuthored(&c) {
		caption := pace.CaptionText(step.Caption)
		if step.Text != nil {
			caption = strings.Join(step.Chapters, " · ")
		}
		out.Caption = &caption
	}
	return out
}

// Card returns card i, counting from 0, with its pictures. The outcome of a step is withheld until
// the questions at that step have been answered.
func (sc *Scenario) Card(i int) Card {
	out := sc.outlineCard(i)
	asks := sc.cards[i].Kind == session.QuestionCard
	sc.illustrate(&out, i, asks || sc.precedesQuestion(i))
	if asks && !sc.precedesQuestion(i) {
		out.Revealed = &Card{}
		sc.illustrate(out.Revealed, i, false)
		out.Revealed.Why = "" // below an answer, the step's rule would pass for the answer's reason
	}
	return out
}

// precedesQuestion reports whether a question that the step's outcome might answer follows card i before the next step.
func (sc *Scenario) precedesQuestion(i int) bool {
	for _, c := range sc.cards[i+1:] {
		if c.Point != sc.cards[i].Point {
			break
		}
		if c.Kind == session.QuestionCard && !sc.followsViolation(c) {
			return true
		}
	}
	return false
}

// followsViolation reports whether a question comes after its step's violation has been shown, as on the screen. In a
// lesson, the author decides what is seen first.
func (sc *Scenario) followsViolation(question session.Card) bool {
	return sc.head.Lesson.ID == "" && narrate.FindNewViolation(question.Point) >= 0 &&
		narrate.OutcomeComesFirst(question.Point, question.Entry)
}

// nameEnding returns the name of the ending that card i belongs to, or "". A card on the way to a what-if has none:
// its page counts the steps up to the end of the what-if, which would pass for the length of the script.
func (sc *Scenario) nameEnding(i int) string {
	p := sc.timings[i].step.Point
	tour := sc.schedule.Tour()
	name := tour.NameEnding(p)
	if name == "" || tour.Doc.IsWhatIf(p) {
		return name
	}

	for i++; i < len(sc.cards) && sc.cards[i].Point.Step >= sc.cards[i-1].Point.Step; i++ {
		if tour.Doc.IsWhatIf(sc.timings[i].step.Point) {
			return ""
		}
	}
	return name
}

// illustrate fills out with the picture, the status and the outcomes of card i. With hidesAnswer, it leaves out
// everything that would answer an upcoming question.
func (sc *Scenario) illustrate(out *Card, i int, hidesAnswer bool) {
	c := sc.cards[i]
	if comparison := sc.beside; comparison != nil {
		comparison.illustrate(out, c.Point, sc.revealsStep(i), hidesAnswer)
		return
	}

	v := sc.viewOfCard(i, hidesAnswer)
	sc.drawPicture(out, c, v)

	out.Status = sc.network.summarize(v)
	ending := sc.nameEnding(i)
	if ending != "" && !sc.session.Script.BuiltIn { // a built-in scenario explains its branches in its narration
		out.Status = slices.Insert(out.Status, 0, Remark{Text: ending})
	}
	if action := sc.schedule.NameAction(sc.timings[i].step); action != "" {
		out.Status = slices.Insert(out.Status, 0, Remark{action, toneAction})
	}

	if !hidesAnswer {
		out.Outcomes, out.Why = sc.outcomesOfCard(i)
		out.DropRepeatedSentences()
	}
	if i == len(sc.cards)-1 && sc.problem != "" {
		out.Outcomes = append(out.Outcomes, Remark{"The run stops early: " + sc.problem, toneBad})
	}
}

// outcomesOfCard returns the outcomes of the step on card i, and the rule behind that step. It leaves out a
// violation that the card's caption already states.
func (sc *Scenario) outcomesOfCard(i int) (outcomes []Remark, why string) {
	outcomes, why = describeOutcomes(sc.cards[i].Point)
	violation := slices.IndexFunc(outcomes, func(r Remark) bool { return r.Tone == toneBad })
	if violation >= 0 && sc.hasViolationCaption(i) {
		outcomes = slices.Delete(outcomes, violation, violation+1)
	}
	return outcomes, why
}

// revealsStep reports whether the step of card i is news to the reader: the previous card was about another
// step, or it had to hide the outcome because a question was still to come.
func (sc *Scenario) revealsStep(i int) bool {
	isFirstCardOfStep := i == 0 || sc.cards[i-1].Point != sc.cards[i].Point
	return isFirstCardOfStep || sc.precedesQuestion(i-1)
}

// viewOfCard returns the input for the network picture of card i. With hidesAnswer, the picture leaves out three
// clues to an upcoming question: the quorum counts, the outcome, and the mark on the next step.
func (sc *Scenario) viewOfCard(i int, hidesAnswer bool) *network.View {
	c := sc.cards[i]
	v := NetworkView(c, stateView(c))
	v.HasOpenQuestion = hidesAnswer // a question is open, so counts such as "2 of 3" are not spelled out

	// This hides what no node knows, such as that a value is chosen, unless the previous card has shown it.
	v.HidesGlobalFacts = hidesAnswer && (c.Kind != session.QuestionCard || sc.revealsStep(i) || !sc.followsViolation(c))
	sc.use.MarkAbandoned(v, c.Point)

	// The messages of the next few steps always keep their labels, because the text is about to mention them.
	v.Awaited = sc.comingChoices(i)

	// The next step is marked, for the reader to tap.
	isStepNext := i+1 < len(sc.cards) && sc.cards[i+1].Point.Parent == c.Point
	if isStepNext && !hidesAnswer && sc.showsCursor() {
		v.Next = sc.cards[i+1].Point.Choice
	}
	return v
}

// drawPicture draws the picture that a card asks for, which is the network by default.
func (sc *Scenario) drawPicture(out *Card, c session.Card, v *network.View) {
	switch {
	case c.Diagram != "":
		drawing := picture.OfCard(c)
		out.Shapes = drawing.Elements(ink)
		out.Wide, out.High = drawing.Width, drawing.Height
		out.Description = cmp.Or(strings.Join(picture.DescribeCard(c), " "), sc.network.describe(v))
	case showsHistory(c):
		drawHistory(out, historyView(c.Point, c.History, &v.View))
	case c.Grid:
		sc.drawGrid(out, v.View)
		out.Description = sc.network.describe(v)
	default:
		sc.network.illustrate(out, v)
	}
}

// comingChoices returns the steps of the few cards after card i.
func (sc *Scenario) comingChoices(i int) (choices []engine.Choice) {
	const lookAhead = 8
	for _, c := range sc.cards[i+1 : min(i+1+lookAhead, len(sc.cards))] {
		choices = append(choices, c.Point.Choice)
	}
	return choices
}

// showsCursor reports whether pictures mark the next step, for the reader to tap. Exports and recordings
// are there to be watched.
func (sc *Scenario) showsCursor() bool { return sc.name != "" && sc.head.Encoding == 0 }

// stateView returns the state of a card, with what its text is about.
func stateView(c session.Card) *diagram.View {
	subject := c.Subject()
	v := &diagram.View{World: c.Point.State(), MentionedNodes: subject.Nodes, MentionedColumns: subject.Columns}
	if c.Point.Parent != nil {
		v.Before = c.Point.Parent.State()
	}
	return v
}

// drawGrid draws the state grid, at a size that suits all cards that show it.
func (sc *Scenario) drawGrid(out *Card, v diagram.View) {
	if sc.grid == nil {
		sc.grid = &painter{axis: &diagram.Axis{}}
		var views []*diagram.View
		for _, c := range sc.cards {
			if c.Grid {
				views = append(views, stateView(c))
				sc.grid.axis.Add(c.Point.State())
			}
		}
		var all []*diagram.Scene
		for _, v := range views {
			v.Axis = sc.grid.axis
			all = append(all, diagram.Of(v))
		}
		sc.grid.fitScenes(all)
	}
	v.Axis = sc.grid.axis
	shapes, plan := sc.grid.drawScene(diagram.Of(&v), anyHeight)
	out.Shapes, out.Wide, out.High = shapes, sc.grid.width, max(sc.grid.height, plan.H)
}

// describeOutcomes returns what the step to a point brought about, and the rule behind the step.
func describeOutcomes(at *timeline.Point) (outcomes []Remark, why string) {
	account := narrate.Tell(at)
	for _, e := range account.EventsBesideReason() {
		var tone string
		switch {
		case e.IsAside: // a side remark has no colour
		case e.IsDecision && narrate.Violations(at) == nil: // a decision after a violation is no success
			tone = toneGood
		case e.Kind == narrate.Violated:
			tone = toneBad
		case e.Kind == narrate.Blocked:
			tone = toneWarning
		}
		outcomes = append(outcomes, Remark{narrate.Clean(e.String()), tone})
	}
	return outcomes, narrate.Clean(strings.TrimSpace(account.Why + " " + account.Consequence))
}
