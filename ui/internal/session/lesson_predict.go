package session

import (
	"cmp"
	"fmt"
	"hash/fnv"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

// maxWrongAnswers is the number of wrong answers that a prediction offers at most.
const maxWrongAnswers = 3

// makePrediction builds a multiple-choice question on what choice c will do, or what an observer
// will learn from it. Wrong answers come from the protocol with one rule toggled and from similar
// steps of the run. It returns nil if there is nothing to ask.
func (l *Lesson) makePrediction(c engine.Choice) *script.Entry {
	at := l.session.Timeline.Cursor()
	step, err := at.World.Explain(c)
	if err != nil || (c.Verb != engine.DeliverMsg && c.Verb != engine.FireTimer) {
		return nil
	}
	near, others := l.upcomingSteps(step.Choice), l.stepsWithRuleToggled(step.Choice)
	if e := l.makeMilestoneQuestion(step, near, others); e != nil {
		return e
	}
	node := step.Choice.Actor()
	q := answerSet{correct: narrate.Step(step).Did}
	for _, o := range others {
		if effectKey(o) == effectKey(step) {
			q.alsoTrue = append(q.alsoTrue, narrate.Step(o).Did)
		}
	}
	for _, o := range others {
		q.addIfDifferent(step, o)
	}
	for _, o := range append(near, l.recentSteps(step.Choice)...) {
		if isSameKindOfStep(step.Choice, o.Choice) {
			q.addIfDifferent(step, o)
		}
	}
	name := narrate.WithDisplayNames(at.World.System(), string(node))
	if !hasNoEffect(step) {
		q.addWrong(fmt.Sprintf(noteIgnores, name))
	}
	return q.toEntry(fmt.Sprintf(noteWhatNext, describeComing(step), name), at.Step)
}

// isSameKindOfStep reports whether the same node handles the same kind of message or timer in two steps. An answer about
// another kind would be wrong at a glance.
func isSameKindOfStep(a, b engine.Choice) bool {
	return a.Verb == b.Verb && a.Kind == b.Kind && a.Actor() == b.Actor()
}

// describeComing words a step that is yet to be taken, such as "B's ack reaches A".
func describeComing(step *engine.Step) string {
	w, c := step.From, step.Choice
	return explain.DescribeChoice(w.System(), c, cmp.Or(explain.LabelChoice(w, c), c.Kind))
}

// addIfDifferent adds the description of other as a wrong answer, unless it is also true of step.
func (as *answerSet) addIfDifferent(step, other *engine.Step) {
	did := narrate.Step(other).Did
	same := effectKey(step) == effectKey(other) && (other.Choice == step.Choice || !hasNoEffect(other))
	if !same && !strings.Contains(as.correct, strings.TrimSuffix(did, ".")) {
		as.addWrong(did)
	}
}

// effectKey returns a comparable summary of a step's effect: the new state of the acting host and
// the messages sent.
func effectKey(step *engine.Step) string {
	var b strings.Builder
	sys := step.From.System()
	for _, n := range sys.NodesOn(sys.HostOf(step.Choice.Actor())) {
		for _, f := range step.After(n).Fields() {
			b.WriteString(f.ID + " " + f.Text + "\n")
		}
	}
	for _, m := range slices.Concat(step.Local, step.Sent) {
		b.WriteString(m.Line() + "\n")
	}
	return b.String()
}

// hasNoEffect reports whether a step changes no displayed field on its host and sends nothing.
func hasNoEffect(step *engine.Step) bool {
	sys := step.From.System()
	for _, n := range sys.NodesOn(sys.HostOf(step.Choice.Actor())) {
		if !slices.Equal(step.From.Node(n).Fields(), step.After(n).Fields()) {
			return false
		}
	}
	return len(step.Sent)+len(step.Local) == 0
}

// milestoneLookahead is the number of steps before a milestone at which the question about it is
// asked.
const milestoneLookahead = 2

// makeMilestoneQuestion asks which global milestone a step reaches, if it reaches one or comes
// shortly before one. A fact that is true after the step is never a wrong answer.
func (l *Lesson) makeMilestoneQuestion(step *engine.Step, near, others []*engine.Step) *script.Entry {
	var q answerSet
	if m := globalMilestone(step); m != nil {
		q.correct = m.String()
	} else if len(step.Facts) > 0 {
		return nil // "nothing new" would be false
	}
	for _, o := range append(near[:min(milestoneLookahead, len(near)):min(milestoneLookahead, len(near))], others...) {
		if m := globalMilestone(o); m != nil && !slices.Contains(step.Facts, m.Fact) && !step.From.Facts().Has(m.Fact) {
			q.addWrong(m.String())
		}
	}
	if q.correct == "" {
		q.correct = noteNothingNew
	} else {
		q.addWrong(noteNothingNew)
	}
	return q.toEntry(fmt.Sprintf(noteWhatKnown, describeComing(step)), l.session.Timeline.Cursor().Step)
}

// globalMilestone returns the first milestone of a step that has a symbol and belongs to no single
// node, or nil.
func globalMilestone(step *engine.Step) *narrate.Milestone {
	for _, m := range narrate.Milestones(step) {
		if k := step.From.System().Protocol().Fact(m.Fact.Kind); m.Fact.Node == "" && k.Glyph != "" {
			return &m
		}
	}
	return nil
}

// stepsWithRuleToggled returns the step that c takes under each toggled rule, after replaying the
// run. It skips rules under which the acting node's state differs.
func (l *Lesson) stepsWithRuleToggled(c engine.Choice) []*engine.Step {
	at, node := l.session.Timeline.Cursor(), c.Actor()
	if at.Step > maxReplaySteps {
		return nil
	}
	var out []*engine.Step
	here := narrate.Node(at.World, node)
	for _, w := range l.toggled.statesAt(at) {
		if narrate.Node(w, node) != here {
			continue
		}
		if step, err := w.Explain(c); err == nil {
			out = append(out, step)
		}
	}
	return out
}

// toggledRuns replays a run once for each rule, with that rule toggled. It continues from the last point
// that it was asked for, so following a run costs one step of each replay.
type toggledRuns struct {
	at     *timeline.Point
	system *engine.System // that of the run; it changes with the labels
	states []*engine.World
}

// statesAt returns the state of each replay at p. A replay skips the choices that it cannot take.
func (r *toggledRuns) statesAt(p *timeline.Point) []*engine.World {
	line, sys := p.Line(), p.State().System()
	if r.system != sys || !r.at.On(line) {
		*r = toggledRuns{at: line[0], system: sys}
		for _, rule := range sys.Protocol().Switches() {
			if w, err := engine.New(sys.Protocol(), script.Flipped(sys.Config(), rule)); err == nil {
				r.states = append(r.states, w)
			}
		}
	}
	for _, next := range line[r.at.Step+1:] {
		for i, w := range r.states {
			if c, err := w.Match(next.Parent.State(), next.Choice); err == nil {
				r.states[i], _, _ = w.Take(c)
			}
		}
	}
	r.at = p
	return r.states
}

// upcomingSteps returns the steps that the next dozen scheduled choices would take after c.
func (l *Lesson) upcomingSteps(c engine.Choice) []*engine.Step {
	choices, here := l.session.Inquiry.plannedChoices()
	from := l.session.Timeline.Cursor().World
	w, _, err := from.Take(c)
	var out []*engine.Step
	for i := here; err == nil && i < min(len(choices), here+12); i++ {
		m, matchErr := w.Match(from, choices[i])
		if next, _, err := from.Take(choices[i]); err == nil {
			from = next
		}
		if matchErr != nil {
			continue // c already took it
		}
		step, explainErr := w.Explain(m)
		if explainErr != nil {
			continue
		}
		out, w = append(out, step), step.World()
	}
	return out
}

// recentSteps returns the last few steps of the same kind as c, newest first.
func (l *Lesson) recentSteps(c engine.Choice) []*engine.Step {
	var out []*engine.Step
	for p := l.session.Timeline.Cursor(); p.Parent != nil && len(out) < maxWrongAnswers; p = p.Parent {
		if isSameKindOfStep(c, p.Choice) {
			out = append(out, p.Explain())
		}
	}
	return out
}

// answerSet collects the answers of a prediction.
type answerSet struct {
	correct  string
	alsoTrue []string // other wordings of the correct answer
	wrong    []string
}

// addWrong adds a wrong answer, unless it is empty or a duplicate, or there are enough.
func (as *answerSet) addWrong(text string) {
	switch {
	case text == "" || text == as.correct || len(as.wrong) == maxWrongAnswers:
	case len(as.wrong) > 0 && as.totalLen()+len(text) > maxAnswersLen:
	case slices.Contains(as.wrong, text) || slices.Contains(as.alsoTrue, text):
	default:
		as.wrong = append(as.wrong, text)
	}
}

// maxAnswersLen limits the total length of the answers in bytes, so that a class can read them.
const maxAnswersLen = 500

func (as *answerSet) totalLen() int {
	n := len(as.correct)
	for _, a := range as.wrong {
		n += len(a)
	}
	return n
}

// toEntry returns the question, with its answers shuffled deterministically, or nil if it has no
// wrong answer.
func (as *answerSet) toEntry(text string, step int) *script.Entry {
	if len(as.wrong) == 0 {
		return nil
	}
	e := &script.Entry{Kind: script.Ask, Text: narrate.Clean(text)}
	for _, a := range append(as.wrong, as.correct) {
		e.Answers = append(e.Answers, script.Answer{Text: narrate.Clean(a), Right: a == as.correct})
	}
	place := func(a script.Answer) uint64 {
		h := fnv.New64a()
		fmt.Fprint(h, step, a.Text)
		return h.Sum64()
	}
	slices.SortFunc(e.Answers, func(a, b script.Answer) int { return cmp.Compare(place(a), place(b)) })
	return e
}

// Score counts a user's predictions.
type Score struct{ right, All int }

func (s Score) String() string { return fmt.Sprintf("predicted %d of %d", s.right, s.All) }

// prediction is a question about a choice that is yet to be taken.
type prediction struct {
	at     *timeline.Point
	choice engine.Choice
	entry  *script.Entry
}

// SetQuizzing turns quiz mode on or off. In it, the user predicts each step before it is taken.
func (l *Lesson) SetQuizzing(on bool) {
	l.Quizzing, l.predicted = on, prediction{}
	l.session.refresh()
}

// AskAboutNextStep calls AskAbout for the step that Forward would take, and reports whether it opened a
// question.
func (l *Lesson) AskAboutNextStep() bool {
	if !l.Quizzing || l.Question() != nil {
		return false // an open question can be skipped by going forward
	}
	c, ok := l.session.NextChoice()
	return ok && l.AskAbout(c)
}

// AskAbout opens a question on what choice c will do. It returns false outside quiz mode, if there is
// nothing to ask, or if c was just asked about.
func (l *Lesson) AskAbout(c engine.Choice) bool {
	at := l.session.Timeline.Cursor()
	if p := &l.predicted; !l.Quizzing || (p.at == at && p.choice == c) {
		return false
	}
	e := l.makePrediction(c)
	if e == nil {
		return false
	}
	l.predicted = prediction{at, c, e}
	return true
}

// scorePrediction scores answer n to the open prediction and takes the step.
func (l *Lesson) scorePrediction(n int) string {
	s := l.session
	p := l.predicted
	given := p.entry.Answers[n-1]
	l.Score.All++
	if given.Right {
		l.Score.right++
	}

	var msg string
	if next, _ := s.NextChoice(); next == p.choice { // it keeps its time and its author
		msg = s.Forward()
	} else {
		msg = s.Take(p.choice).Text
	}
	if msg != "" && s.Timeline.Cursor() == p.at {
		return msg
	}
	if given.Right {
		return "✓ Right; " + l.Score.String() + "."
	}
	return "✗ You said: " + strings.TrimSuffix(given.Text, ".") + "; " + l.Score.String() + "."
}
