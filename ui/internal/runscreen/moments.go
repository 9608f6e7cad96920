package runscreen

import (
	"fmt"
	"math"
	"strconv"

	tea "charm.land/bubbletea/v2"

	"synod/ui/canvas"
	"synod/ui/internal/moments"
	"synod/ui/internal/pace"
	"synod/ui/internal/runview"
	"synod/ui/pane"
	"synod/ui/run"
)

// This file has the keys for key moments, and draws the timeline's row and the list of moments.

// previousMoment goes back to the last key moment that is not routine.
func (s *Screen) previousMoment() tea.Cmd {
	if s.run.Time.Cursor().Step == 0 {
		return s.Back()
	}
	return s.seekStep(s.run.Pace.PreviousStop())
}

// nextMoment goes to the next key moment, and takes new steps if it must.
func (s *Screen) nextMoment() tea.Cmd {
	r := s.run
	step, known := r.Pace.NextStop()
	switch here := r.Time.Cursor().Step; {
	case known || step-here > pace.MaxSearchSteps && r.Timed():
		return s.seekAhead(step)
	case r.Asks() || r.AsksLater() || r.Quizzing || s.config.Follower.HasStarted():
		return s.Forward()
	}
	before := r.Time.Cursor()
	result, found := r.Pace.PlayToNext()
	status := s.describeResult(result)
	switch {
	case found:
	case r.Timed() && r.Idle():
		status = msgNoMoreMoments
	case status == "" && r.Time.Cursor() != before:
		status = fmt.Sprintf(msgNoMomentSoon, pace.MaxSearchSteps)
	}
	return s.Notify(status)
}

// clickerBack is the clicker's way back: by key moments in a cluster that runs by itself, and else by steps.
func (s *Screen) clickerBack() tea.Cmd {
	if s.clicksByMoments() {
		return s.previousMoment()
	}
	return s.Back()
}

// clicksByMoments reports whether a clicker moves between key moments, because no author has chosen the steps.
func (s *Screen) clicksByMoments() bool {
	r := s.run
	return r.Timed() && s.mode == nil && !s.config.Follower.HasStarted() && !r.Asks() && !r.AsksLater()
}

func (s *Screen) toggleHolds() tea.Cmd {
	s.config.NoHold = !s.config.NoHold
	s.run.Pace.Release()
	if s.config.NoHold {
		return s.keepPlaying(msgHoldsOff)
	}
	return s.keepPlaying(msgHoldsOn)
}

// heldMoment returns the moment that a running cluster is holding at, or nil, and how much of the hold is left.
func (s *Screen) heldMoment() (m *moments.Moment, left float64) {
	if !s.run.Running {
		return nil, 0
	}
	return s.run.Pace.Holding()
}

// showsMomentCaption reports whether the caption is that of a key moment, because the steps follow
// each other too fast to be read. A note has its turn while the picture holds for it.
func (s *Screen) showsMomentCaption() bool {
	held, _ := s.heldMoment()
	return s.run.Running && (held == nil || held.Note == nil)
}

// lookAhead finds some of the key moments that the script has yet to play, unless an audience is to
// predict them.
func (s *Screen) lookAhead() {
	if s.covering || s.predicting || s.config.Follower != nil {
		s.run.Pace.ForgetForecast()
		return
	}
	s.run.Pace.LookAhead()
}

// seekAhead is seekStep for a step that the script may not have played yet.
func (s *Screen) seekAhead(step int) tea.Cmd {
	r := s.run
	switch {
	case step < len(r.Time.Line()) || s.config.Follower.HasStarted():
		return s.seekStep(step)
	case r.Script.Head.Lesson.ID != "":
		return s.Notify(msgLessonStepByStep)
	}
	return s.playScript(func() int { return step - r.Player.At().Step }, nil)
}

// playToEnd plays the rest of the script, with all its branches. then may be nil.
func (s *Screen) playToEnd(then func()) tea.Cmd {
	return s.playScript(func() int { return math.MaxInt }, then)
}

// playScript plays the script until it ends or no steps remain, in the background if that takes long.
func (s *Screen) playScript(remaining func() int, then func()) tea.Cmd {
	const stride = 25
	r := s.run
	return s.startTask(task{
		advance: func() (status string, done bool) {
			steps := min(stride, remaining(), r.Player.Left())
			switch {
			case steps > 0:
				status = r.PlayTo(strconv.Itoa(r.Player.At().Step + steps))
			case r.Player.Turns():
				r.Jump(r.Player.At())
				r.Follow()
			default:
				status = r.PlayTo(run.AtEnd)
			}
			r.Moments.At(r.Time.Cursor()) // while the states are at hand
			return status, status != "" || r.Coming() == nil || remaining() <= 0
		},
		progress: func() string {
			at := r.Player.At().Step
			return fmt.Sprintf(msgSeeking, at, at+min(remaining(), r.Player.Left()))
		},
		finish: then,
	})
}

// drawTimelineRow draws the timeline, and the step at its right. The room for that does not depend on
// the cursor, so the timeline stays in place while it is dragged.
func (s *Screen) drawTimelineRow(f *runview.Frame) {
	v := s.run.View
	outline := v.Outline()
	v.Outline = func() moments.Outline { return outline }
	row := f.Canvas.In(s.layout.Timeline)
	reserved := len(describePosition(outline.Span(), outline.Span(), false))
	pane.Timeline(row.In(canvas.Rect{X: 1, W: f.W - reserved - 3, H: 1}), &v)
	if held, left := s.heldMoment(); held != nil {
		drawHold(row.Aim(s.buttonFor("holds")).In(canvas.Rect{X: f.W - 1 - reserved, W: reserved, H: 1}), left)
		return
	}
	position := describePosition(v.Point.Step, outline.End, outline.Growing && s.run.Timed())
	row.Text(f.W-1-len(position), 0, position, canvas.Muted)
}

// describePosition returns "step 3 of 9", or only the step at the end of a run that is growing.
func describePosition(step, end int, growing bool) string {
	if growing && step == end {
		return fmt.Sprintf("step %d", step)
	}
	return fmt.Sprintf("step %d of %d", step, end)
}

// drawHold says that the picture stands still on purpose, with a bar for the time that is left.
func drawHold(c *canvas.Canvas, left float64) {
	w, _ := c.Size()
	x := c.Text(0, 0, "holding ", canvas.Select)
	c.HLine(x, 0, w-x, "·", canvas.Frame)
	c.HLine(x, 0, int(math.Ceil(left*float64(w-x))), "■", canvas.Select)
}

// drawMomentList lists the latest key moments up to the cursor, the newest last. A click goes there.
func (s *Screen) drawMomentList(c *canvas.Canvas) {
	r := s.run
	w, h := c.Size()
	at := r.View.Point
	if at.Parent != nil && (r.View.Held || r.View.Covered != 0) {
		at = at.Parent
	}
	c.Text(0, 0, "KEY MOMENTS", canvas.Frame)
	list, line := r.Moments.Line(at), r.Time.Line()
	list = list[max(0, len(list)-(h-1)):]
	digits := len(strconv.Itoa(at.Step))
	for i, m := range list {
		style := canvas.Muted
		switch class := m.Class(); {
		case class <= moments.Fault:
			style = canvas.Danger
		case m.IsStop():
			style = canvas.Plain
		}
		row := c.Aim(pane.PointTarget{Point: line[m.Stop]})
		x := row.Text(0, 1+i, fmt.Sprintf("%*d ", digits, m.Stop), canvas.Frame)
		row.TextMax(x, 1+i, w-x, m.Headline, style)
	}
}
