package pace

import (
	"slices"
	"time"

	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/action"
	"synod/ui/run"
)

// Player moves a session along a schedule of the same run.
type Player struct {
	Schedule *Schedule

	session *run.Session
	at      Position
	points  map[*timeline.Point]*timeline.Point // from the schedule's timeline to the session's
	ending  action.Result                       // what the session reported at the last step
}

// NewPlayer returns a player at the start of a schedule. It does not move the session yet.
func NewPlayer(schedule *Schedule, session *run.Session) *Player {
	return &Player{Schedule: schedule, session: session, points: map[*timeline.Point]*timeline.Point{}}
}

// Step returns the current step.
func (p *Player) Step() *Step { return p.Schedule.Step(p.at.Step) }

// Position returns the current instant.
func (p *Player) Position() Position { return p.at }

// IsAtEnd reports whether the schedule has been played to its end.
func (p *Player) IsAtEnd() bool {
	_, on := p.Schedule.Advance(p.at, 0)
	return !on
}

// FindCursor moves the player to the session's cursor, unless it is there. It reports false if the
// schedule does not pass through that point.
func (p *Player) FindCursor() bool {
	cursor := p.session.Time.Cursor()
	if st := p.Step(); st != nil && p.find(st.Point) == cursor {
		return true
	}
	found := false
	for i := 0; p.Schedule.Step(i) != nil; i++ {
		point := p.find(p.Schedule.Step(i).Point)
		if point == cursor {
			p.at, p.ending, found = Position{Step: i}, action.Result{}, true
		}
		// Of several visits to a point, a script that is under way has made the last one so far.
		if (found && !p.session.AtScript()) || (point == nil && p.session.Coming() != nil) {
			break
		}
	}
	return found
}

// Rewind moves the player and the session to the start of the schedule.
func (p *Player) Rewind() {
	p.at, p.ending = Position{}, action.Result{}
	if steps := p.Schedule.Steps(); len(steps) > 0 {
		p.jumpTo(steps[len(steps)-1].Point) // selects the line
		p.jumpTo(steps[0].Point)
	}
}

// Elapse plays on for some time. on is false at the end, and if the session has something to report,
// such as a breakpoint.
func (p *Player) Elapse(d time.Duration) (result action.Result, on bool) {
	to, on := p.Schedule.Advance(p.at, d)
	for p.at.Step < to.Step {
		p.settleQuestions(len(p.Step().Holds))
		result, goesOn := p.takeStep()
		if p.Schedule.Step(p.at.Step+1) == nil {
			p.ending = result
		} else if !goesOn {
			return result, false
		}
	}
	p.MoveTo(to)
	if !on {
		return p.ending, false
	}
	return action.Result{}, true
}

// MoveTo moves forward to a position, whatever the session reports on the way.
func (p *Player) MoveTo(to Position) {
	for p.at.Step < to.Step {
		p.takeStep()
	}
	p.settleQuestions(to.Phase)
	p.at = to
	if to.Phase == len(p.Step().Holds) && to.Elapsed > 0 {
		simulated := float64(to.Elapsed.Milliseconds()) * float64(p.Step().delay) / float64(p.Step().Travel)
		p.session.Sim.Pass(p.session.Sim.Until(timeline.Timing{Delay: int64(simulated)}))
	}
}

// settleQuestions asks and answers the questions of the current step up to a phase.
func (p *Player) settleQuestions(phase int) {
	for n := p.at.Phase + 1; n <= min(phase, len(p.Step().Holds)-1); n++ {
		if n%2 == 1 {
			p.session.Pose()
		} else {
			p.session.Tell()
			p.session.Turn++
		}
	}
}

// takeStep moves the player and the session to the schedule's next step, and reports whether playback goes on.
// It uses the session's autoplay where it can, because autoplay notices reasons to pause, such as a breakpoint.
func (p *Player) takeStep() (result action.Result, goesOn bool) {
	p.at = Position{Step: p.at.Step + 1}
	target := p.Step().Point
	if !p.canAutoplayTo(target) {
		p.jumpTo(target)
		return action.Result{}, true
	}

	s := p.session
	result, goesOn = s.Autoplay()
	p.jumpTo(target) // does nothing if autoplay has got there

	// Autoplay pauses at a violated invariant, but playback shows a caption for it and goes on.
	isViolation := s.Broke(s.Time.Cursor()) != ""
	return result, goesOn || isViolation
}

// canAutoplayTo reports whether the session is a replay whose autoplay can take the step to target. Autoplay can
// either repeat a step that is already on the session's timeline, or play a new step from the script.
func (p *Player) canAutoplayTo(target *timeline.Point) bool {
	canPlayFromScript := p.session.AtScript()
	canRepeatStep := p.canRepeatStepTo(target)
	return p.session.Replay && (canRepeatStep || canPlayFromScript)
}

// canRepeatStepTo reports whether autoplay can reach target by repeating the next step on the session's timeline.
// target is on the schedule's own timeline, so it has to be translated to the session's.
func (p *Player) canRepeatStepTo(target *timeline.Point) bool {
	next := p.session.Time.Next()
	reachesTarget := next != nil && next == p.find(target)
	return reachesTarget && !p.wouldStopEarlyAt(next)
}

// wouldStopEarlyAt reports whether autoplay would stop at a point of the session although the schedule goes on.
// Autoplay stops at the script's final point, but a script that rewinds may also pass through that point earlier.
func (p *Player) wouldStopEarlyAt(point *timeline.Point) bool {
	isScriptOver := p.session.Coming() == nil
	scriptPosition := p.session.Player.At()
	isFinalPoint := isScriptOver && point == scriptPosition
	if !isFinalPoint {
		return false
	}

	hasMoreScheduledSteps := p.Schedule.Step(p.at.Step+1) != nil
	return hasMoreScheduledSteps
}

// jumpTo moves the session to a point of the schedule, and plays the script until it has that point.
func (p *Player) jumpTo(want *timeline.Point) {
	s := p.session
	for p.find(want) == nil && s.Coming() != nil {
		s.Follow()
	}
	if point := p.find(want); point != nil && point != s.Time.Cursor() {
		s.Jump(point)
	}
}

// find returns the session's point for one of the schedule, or nil if the session has not taken that
// step or has removed its branch.
func (p *Player) find(want *timeline.Point) *timeline.Point {
	var path []*timeline.Point
	for ; p.points[want] == nil && want.Parent != nil; want = want.Parent {
		path = append(path, want)
	}
	point := p.points[want]
	if point == nil {
		point = p.session.Time.Start()
	}
	for _, step := range slices.Backward(path) {
		point = recfile.ChildLike(point, step)
		if point == nil {
			return nil
		}
		p.points[step] = point
	}
	return point
}
