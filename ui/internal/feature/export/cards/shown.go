package cards

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/scriptuse"
	"synod/ui/internal/session"
)

// Shown makes the cards of a run that a presenter shows to an audience. They never reveal the
// answer to an open question.
type Shown struct {
	painter
	net          *networkPainter
	use          scriptuse.Use
	second       *session.SecondRun // of the latest comparison
	sidePainters [2]*networkPainter
}

// Show returns a Shown for session s.
func Show(s *session.Session) *Shown {
	f := &Shown{width: pictureWidth, axis: &diagram.Axis{}}
	worlds := []*engine.World{s.Timeline.Start().World}
	if story, err := session.StoryOf(s.Inquiry.OriginalScript()); err == nil { // cannot fail: s was opened from it
		f.axis = diagram.Measure(story.Line)
		for _, p := range story.Line {
			worlds = append(worlds, p.World)
		}
	}
	f.net = newNetworkPainter(worlds)
	_, f.use = scriptuse.Scan(s.Script, worlds[0])
	return f
}

// Card returns the card for the cursor of s. counts holds the votes per answer, for questions whose
// votes are shown.
func (s *Shown) Card(sess *session.Session, counts map[*script.Entry][]int) Card {
	at, open := sess.Timeline.Cursor(), sess.Lesson.Question()
	heading := sess.Moments.HeadingAt(sess.Script, at)
	c := Card{At: at.ID(), Title: cmp.Or(heading.Title, narrate.Clean(strings.Join(sess.Lesson.Titles(), " · ")))}
	for _, e := range sess.Lesson.VisibleEntries() {
		switch e.Kind {
		case script.Narrate:
			for text := range strings.SplitSeq(e.Text, "\n") {
				c.Says = append(c.Says, narrate.Clean(text))
			}
		case script.Ask: // drop the narration, which may give the answer away
			c.Says, c.Kind, c.Text, c.Counts = nil, Ask, narrate.Clean(e.Text), counts[e]
			c.Answers, c.Because, c.Given = nil, "", sess.Lesson.Answers[e]
			for _, a := range e.Answers {
				c.Answers = append(c.Answers, Answer{Text: narrate.Clean(a.Text)})
			}
			if e == open {
				s.addPicture(sess, &c, true)
				return c
			}
			for i, a := range e.Answers {
				c.Answers[i].Right, c.Answers[i].Because = a.Right, narrate.Clean(a.Because)
			}
			c.Because = narrate.Clean(e.Because)
		}
	}
	if c.Kind == "" && c.Says == nil && at.Parent != nil {
		c.Says = []string{session.SummarizeStep(at)}
	}
	if c.Kind == "" && c.Says == nil {
		c.Says = []string{narrate.Clean(sess.Script.Head.Summary)}
	}
	s.addPicture(sess, &c, false)
	return c
}

// addPicture draws the state at the cursor into c. While a question is open, it hides what might
// answer it.
func (s *Shown) addPicture(sess *session.Session, c *Card, asks bool) {
	at, v := sess.Timeline.Cursor(), diagram.View{HasOpenQuestion: asks, HidesGlobalFacts: asks && sess.Lesson.HidesOutcome()}
	switch picture.Choose(sess.Lesson.ShowsGrid(), at) {
	case picture.History:
		drawHistory(c, historyView(at, sess.Lesson.ScriptedHistory(), &v))
	case picture.StateGrid:
		s.drawGrid(c, at, &v)
	default:
		view := &network.View{View: v, At: at, Highlight: sess.Lesson.Subject().Nodes}
		if !sess.HasLeftScript() && !sess.IsTimed() {
			s.use.MarkAbandoned(view, at)
		}
		s.net.illustrate(c, view)
	}
}

// drawGrid draws the state grid of a point into c. It completes v.
func (p *painter) drawGrid(c *Card, at *timeline.Point, v *diagram.View) {
	v.World, v.Axis = at.State(), p.axis
	p.axis.Add(v.World)
	if at.Parent != nil {
		v.Before = at.Parent.State()
	}
	picture := diagram.Of(v)
	for p.width < maxPictureWidth && p.isTooNarrow(picture) {
		p.width += 10
	}
	var plan *diagram.Plan
	c.Shapes, plan = p.drawScene(picture, pictureHeight*p.width/pictureWidth)
	p.stage.Density, p.stage.Top = max(p.stage.Density, plan.Density), max(p.stage.Top, plan.Top) // never shrink, so that little moves
	p.height = max(p.height, plan.H)
	c.Wide, c.High = p.width, p.height
}

// Masked returns a copy of q without its solution and explanations, for the audience.
func Masked(q *script.Entry) *script.Entry {
	out := *q
	out.Because, out.Answers = "", slices.Clone(q.Answers)
	for i := range out.Answers {
		out.Answers[i] = script.Answer{Text: q.Answers[i].Text, Right: true} // a script needs a correct answer, so mark them all
	}
	return &out
}

// IsMasked reports whether q looks like a result of Masked.
func IsMasked(q *script.Entry) bool {
	return q != nil && !slices.ContainsFunc(q.Answers, func(a script.Answer) bool { return !a.Right })
}
