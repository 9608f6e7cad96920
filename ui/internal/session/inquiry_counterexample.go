package session

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

// stageCounterexample gives the cards of the counterexample being viewed the picture of the card that
// asked for it, and the last one its verdict. A counterexample has no routine steps, because it needs each one.
func (r *Reader) stageCounterexample(row []Card) {
	if r.Run.NextUnrevealedMove() == nil {
		r.explainViolation(&row[len(row)-1])
	}
	asking := r.parent.Card()
	for i := range row {
		row[i].Diagram, row[i].Hidden = asking.Diagram, asking.Hidden
		row[i].Grid, row[i].History = asking.Grid, asking.History
		row[i].Routine = false
	}
}

// explainViolation turns c, the last card of the counterexample being viewed, into its verdict. The
// card is then about the nodes that the script highlights for the explanation, or else those that the
// verdict names, or else those of the step.
func (r *Reader) explainViolation(c *Card) {
	sys := c.Point.State().System()
	checked, events := modelcheck.Property(sys, ""), narrate.Tell(c.Point).Events
	i := slices.IndexFunc(events, func(e narrate.Event) bool {
		return e.Kind == narrate.Violated && (checked == nil || e.Name == checked.Name)
	})
	if i < 0 {
		return
	}
	how := explain.SimplifyViolation(explain.ViolationOf(c.Point, events[i].Name), c.Point.State())
	c.Text = SummarizeStep(c.Point)
	c.Verdict = narrate.Clean(fmt.Sprintf(noteVerdict, events[i].Name, how))
	paragraph := r.parent.paragraphAfterTrial()
	subjects := []string{how, c.Text, "highlight " + string(c.Point.Choice.Actor())}
	if strings.HasPrefix(paragraph.subject, "highlight ") {
		subjects = slices.Insert(subjects, 0, paragraph.subject)
	}
	for _, subject := range subjects {
		c.subject = subject
		if len(c.Subject().Nodes) > 0 {
			break
		}
	}
	wayBack := noteReturn
	rule, on := r.parent.Card().Entry.Rule()
	if rule != "" && !on {
		wayBack = noteReturnRuleOn
	}
	c.Explanation = strings.TrimSpace(paragraph.Text + " " + wayBack)
}

// paragraphAfterTrial returns the paragraph that directly follows the current card's search in the
// script, or a card without text.
func (r *Reader) paragraphAfterTrial() Card {
	row, at := r.Cards(), r.CardIndex()
	if at+1 == len(row) {
		return Card{}
	}
	next := row[at+1]
	if next.Kind != TextCard || next.Point != row[at].Point || next.Title != "" || next.Crash != "" {
		return Card{}
	}
	return next
}

// reopenExperiment offers a search with a rule off again, if the reader has come back to it or to the
// paragraph after it. Its verdict and that paragraph are about the counterexample, not about this picture.
func (r *Reader) reopenExperiment() {
	row := r.Cards()
	for at := max(r.CardIndex()-1, 0); at <= r.CardIndex(); at++ {
		if row[at].Kind != TrialCard || row[at].Point != r.Card().Point {
			continue
		}
		if rule, on := row[at].Entry.Rule(); rule != "" && !on {
			delete(r.Run.Lesson.Trials, row[at].Entry)
			r.showCard(at)
		}
	}
}

// EnterCounterexample suspends the lesson to step through the counterexample in t. The lesson resumes after it.
func (r *Reader) EnterCounterexample(t TrialResult, open func(*script.Script) (*Session, error)) error {
	s, err := open(t.Counterexample)
	if err != nil {
		return err
	}
	s.Begin()
	s.PlayTo(fmt.Sprint(t.At))
	lesson := *r
	*r = Reader{Lesson: r.Lesson, Scene: r.Scene, Run: s, Seed: r.Seed, open: r.open, scenes: r.scenes, parent: &lesson}
	r.foundFirst = firstCard(s)
	r.showCard(r.foundFirst)
	return nil
}

// resumeLesson returns from the last card of a counterexample. It skips the paragraph that this card
// has shown already.
func (r *Reader) resumeLesson() (over bool, err error) {
	hasVerdict := r.Card().Verdict != ""
	*r = *r.parent
	if hasVerdict && r.paragraphAfterTrial().Text != "" {
		r.showCard(r.card + 1)
	}
	_, over, err = r.Advance()
	return over, err
}

// IsInCounterexample reports whether a counterexample is being viewed.
func (r *Reader) IsInCounterexample() bool { return r.parent != nil }
