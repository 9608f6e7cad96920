package cards

import (
	"slices"

	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
)

// Pair is the second run of a comparison that a presenter shows.
type Pair struct {
	Second   *session.SecondRun
	At       *timeline.Point
	Asks     bool               // a question of either script is on the screen
	Contrast narrate.AnswerPair // otherwise: what the runs answer differently
}

// Compared is the card of a comparison: a question, and a side for each run instead of one picture.
type Compared struct {
	Card
	Sides [2]Side `json:"sides"`
}

// Side is one run of a comparison. Its card has a title, a picture, the last step and the narration (Says), and
// the step's outcomes; Text and Because are the run's answer to the question, and the reason.
type Side struct {
	Card
	Asking bool `json:"asking,omitempty"` // the question is from this run's script
}

// Compare returns the card for a comparison, given the one that Card returns for the first run.
func (s *Shown) Compare(first Card, sess *session.Session, p Pair) Compared {
	points := [2]*timeline.Point{sess.Timeline.Cursor(), p.At}
	if s.second != p.Second {
		s.second, s.sidePainters = p.Second, newSidePainters(sess, p.Second)
	}
	c := Compared{At: first.At, Title: first.Title, Text: p.Contrast.Question}
	if p.Asks {
		c.Kind, c.Text, c.Answers, c.Because, c.Counts, c.Given = first.Kind, first.Text, first.Answers, first.Because, first.Counts, first.Given
	}
	heard := sess.Lesson.VisibleEntries()
	if open := slices.Index(heard, sess.Lesson.Question()); open >= 0 {
		heard = heard[:open]
	}
	narration := [2][]string{narrationTexts(heard), narrationTexts(p.Second.Narration(p.At, sess.Lesson.Answers))}
	for i, title := range [2]string{sess.Script.Head.Title, p.Second.Title} {
		side := &c.Sides[i]
		side.Title, side.Text, side.Because = comparedTitle(title, points[i]), p.Contrast.Answers[i].Word, p.Contrast.Answers[i].Why
		side.Asking = p.Asks && (i == 1) == (sess.Lesson.GuestQuestion() != nil)
		withhold := sess.Lesson.HasOpenQuestion() && (side.Asking || p.Second.Moments == nil)
		if did := narrate.Tell(points[i]).Did; did != "" {
			side.Says = []string{narrate.Clean(did)}
		}
		side.Says = append(side.Says, narration[i]...)
		if !withhold {
			outcomes, _ := describeOutcomes(points[i])
			side.Outcomes = withoutAnswer(outcomes, p.Contrast.Answers[i])
		}
		if haveHistories(points) {
			drawHistory(&side.Card, history.View{At: points[i], Compared: points[1-i], HasOpenQuestion: withhold, HidesGlobalFacts: withhold})
		} else {
			s.sidePainters[i].illustrate(&side.Card, &network.View{
				HasOpenQuestion: withhold, HidesGlobalFacts: withhold,
				At: points[i],
			})
		}
		side.Landscape = nil // a wide page has the two side by side
	}
	return c
}

// maxMeasuredSteps is how much of each run of a presenter's comparison is measured.
const maxMeasuredSteps = 400

// newSidePainters measures both runs of a presenter's comparison. A second run that takes the steps
// of the first is measured along the first's script.
func newSidePainters(sess *session.Session, second *session.SecondRun) (painters [2]*networkPainter) {
	lines := [2][]*timeline.Point{{sess.Timeline.Start()}, second.Points}
	if story, err := session.StoryOf(sess.Inquiry.OriginalScript()); err == nil && story.Line != nil {
		lines[0] = story.Line
	}
	if second.Points == nil {
		lines[1] = slices.Concat([]*timeline.Point{second.Counterpart(sess.Timeline.Start())}, lines[0][1:])
	}
	for i, line := range lines {
		painters[i] = newComparedPainter(line[:min(len(line), maxMeasuredSteps)], followedSizes)
	}
	return painters
}
