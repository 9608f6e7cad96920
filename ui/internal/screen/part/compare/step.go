package compare

import (
	"slices"

	tea "charm.land/bubbletea/v2"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/whatif"
	"synod/ui/internal/widget/keymap"
)

// Two scripts are aligned at shared moments. Between those, both take one step at a time, and the run
// that arrives first waits for the other. A second run without a script just follows the first.

// move is what a key does with both runs.
type move uint8

const (
	nextStep  move = iota
	nextClick      // nextStep, but it reveals the answer to a question instead of skipping it
	nextMoment
	previousStep
	previousMoment
)

// pause is how far the comparison has come while the first run is at one point.
type pause struct {
	at                *timeline.Point
	lag               int      // the steps that the second run has yet to take
	narrating         bool     // the narration of a moment is shown, before the runs are compared
	hasSteppedPastEnd bool     // the user has stepped on to the outcome
	outcome           *Outcome // nil until it is needed
}

// currentPause returns the pause at the first run's cursor.
func (c *SideBySide) currentPause() *pause {
	if here := c.host.Run().Timeline.Cursor(); c.pause.at != here {
		c.pause = pause{at: here}
	}
	return &c.pause
}

// locateSecond returns the second run's point and the index of the current moment, or nil and -1 if
// the runs are not aligned at moments here.
func (c *SideBySide) locateSecond() (p *timeline.Point, moment int) {
	p, moment = c.second.LocateInMoments(c.host.Run().Timeline.Cursor())
	if moment < 0 {
		return nil, -1
	}
	return p.Up(c.currentPause().lag), moment
}

// isAtMoment reports whether both runs have arrived at a shared moment.
func (c *SideBySide) isAtMoment() bool {
	p, moment := c.locateSecond()
	return moment >= 0 && c.second.Moments[moment].At == [2]int{c.host.Run().Timeline.Cursor().Step, p.Step}
}

// stepBoth makes a move in two aligned scripts. At the end of the first run it moves the second
// alone. Otherwise it calls stepFirst, and the second run follows.
func (c *SideBySide) stepBoth(m move, stepFirst keymap.Handler) tea.Cmd {
	if c.pinned != nil {
		return stepFirst()
	}
	r, by, moved := c.host.Run(), 1, false
	if m >= previousStep {
		r.Lesson.AskGuestQuestion(nil)
		by, moved = -1, c.moveBack(m)
	} else {
		moved = c.stepText(m) || c.moveForward(m)
	}
	if moved {
		c.viewAt = nil
		return c.host.Notify("")
	}
	if !r.IsScriptNext() && r.Timeline.Next() == nil && !c.hasWhatIfStep() {
		c.updateView()
		if c.stepSecondAlone(by) || (m != nextClick && c.stepToOutcome(by)) {
			return c.host.Notify("")
		}
	}
	return stepFirst()
}

// hasWhatIfStep reports whether the script goes on after a fault of the user.
func (c *SideBySide) hasWhatIfStep() bool {
	r := c.host.Run()
	_, ok := r.NextChoice()
	return ok && r.IsInWhatIf()
}

// moveForward takes a step in both runs or, for nextMoment, steps up to the next moment or question.
// It reports whether it took any.
func (c *SideBySide) moveForward(m move) (moved bool) {
	r := c.host.Run()
	for c.takeStep() {
		moved = true
		if m == nextMoment {
			r.Lesson.OpenDeferredQuestion()
		}
		if r.Lesson.HasOpenQuestion() || r.Lesson.HasDeferredQuestion() || c.askSecond() {
			break
		}
		if m != nextMoment {
			c.currentPause().narrating = c.isAtMoment() && c.hasNarration()
			break
		}
		if c.isAtMoment() {
			break
		}
	}
	return moved
}

// takeStep moves each run that does not wait for the other by one step, and reports whether any moved.
func (c *SideBySide) takeStep() bool {
	r, now := c.host.Run(), c.currentPause()
	from := r.Timeline.Cursor()
	shown, moment := c.locateSecond()
	switch {
	case moment < 0:
		return false
	case now.lag > 0:
		now.lag--
		return true
	case from.Step+1 >= len(c.second.FirstRun):
		return false
	}
	c.seekFirst(from.Step + 1)
	if place, _ := c.second.LocateInMoments(r.Timeline.Cursor()); place != nil {
		c.currentPause().lag = max(0, place.Step-shown.Step-1)
	}
	return r.Timeline.Cursor() != from
}

// hasNarration reports whether either script has narration at its current point.
func (c *SideBySide) hasNarration() bool {
	r := c.host.Run()
	p, _ := c.locateSecond()
	entries := slices.Concat(r.Lesson.VisibleEntries(), c.second.Narration(p, r.Lesson.Answers))
	return slices.ContainsFunc(entries, func(e *script.Entry) bool { return e.Kind == script.Narrate })
}

// moveBack returns to the previous moment or, for previousStep, undoes a step that only the second run
// took. It reports whether it did.
func (c *SideBySide) moveBack(m move) bool {
	here := c.host.Run().Timeline.Cursor()
	shown, moment := c.locateSecond()
	if moment < 0 || here.Parent == nil {
		return false
	}
	now := c.currentPause()
	now.narrating = false
	if m == previousStep {
		before, _ := c.second.LocateInMoments(here.Parent)
		tookStepAlone := before != nil && shown.Step > before.Step+1
		if tookStepAlone {
			now.lag++
		}
		return tookStepAlone
	}
	if moment > 0 && here.Step == c.second.Moments[moment].At[0] {
		moment--
	}
	c.seekFirst(c.second.Moments[moment].At[0])
	return true
}

// seekFirst moves the first run to a step, playing its script as far as necessary.
func (c *SideBySide) seekFirst(step int) {
	r := c.host.Run()
	if step < len(r.Timeline.Line()) {
		r.Seek(step)
		return
	}
	for r.Timeline.Cursor().Step < step && r.NextUnrevealedMove() != nil {
		if r.Timeline.Next() != nil {
			r.Forward()
		} else {
			r.FollowScript()
		}
	}
}

// stepSecondAlone moves within the part of the second run that is longer than the first, and
// reports whether it could.
func (c *SideBySide) stepSecondAlone(by int) bool {
	point, steps := c.host.Run().View.Point, c.second.Points
	beat := *c.second.Pairs.At(point)
	from, beyond := slices.Index(steps, beat.Right), c.view.ExtraSteps+by
	_, moment := c.locateSecond()
	if steps == nil || c.adapted != nil || moment >= 0 || c.viewAt != point || beyond < 0 || from+beyond >= len(steps) {
		return false
	}
	c.view.ExtraSteps, beat.Right = beyond, steps[from+beyond]
	c.showBeat(&beat)
	return true
}

// endsWithPendingRequest reports whether the comparison has run out of steps while a client of the second run still
// waits for a response. That can happen when the second run repeats the first one's steps under other settings:
// with a larger quorum, for example, it needs more replies than the first run has delivered.
func (c *SideBySide) endsWithPendingRequest() bool {
	first := c.host.Run()
	secondState := c.view.Beat.Right.State()

	hasOwnSteps := c.second.Points != nil && c.adapted == nil
	isFromModelChecker := c.validAt != nil
	isFromPresenter := c.pinned != nil
	if hasOwnSteps || isFromModelChecker || isFromPresenter {
		return false
	}
	if secondState.Protocol().Name != first.View.World.Protocol().Name {
		return false
	}

	hasNextStep := first.Running || first.IsScriptNext() || first.Timeline.Next() != nil || c.hasWhatIfStep()
	if hasNextStep {
		return false
	}

	// An open question, a step that the presenter has covered, or a demonstration's conclusion is still to be shown.
	if c.view.Question != nil || first.IsCovered() || first.Concluded() != nil {
		return false
	}
	return len(secondState.History().AllPending()) > 0
}

// hasReachedOutcome reports whether the user has arrived at the outcome page. That page follows the last step of a
// comparison that ends with a pending request, and shows how both runs would end.
func (c *SideBySide) hasReachedOutcome() bool {
	if !c.endsWithPendingRequest() {
		return false
	}
	if c.currentPause().hasSteppedPastEnd {
		return true
	}

	// The page opens by itself, unless it would hide the script's notes or cover only the beginning of a long run.
	r := c.host.Run()
	hasNotes := slices.ContainsFunc(r.Script.Entries, func(e script.Entry) bool { return e.Kind == script.Narrate })
	coversWholeRun := r.Timeline.Cursor().Step <= whatif.MaxRequestSteps
	return !hasNotes && coversWholeRun
}

// stepToOutcome tries to move from the last step to the page that shows how both runs would end, or back from that
// page if by is negative. It reports whether the page has opened or closed as a result.
func (c *SideBySide) stepToOutcome(by int) bool {
	wasOpen := c.hasReachedOutcome()
	c.currentPause().hasSteppedPastEnd = by > 0
	return c.hasReachedOutcome() != wasOpen
}

// currentOutcome returns both runs played out from the first one's cursor.
func (c *SideBySide) currentOutcome() *Outcome {
	r, now := c.host.Run(), c.currentPause()
	if now.outcome == nil {
		start := c.second.Pairs.At(r.Timeline.Start()).Right
		now.outcome = NewOutcome(whatif.CompareWithSettings(r.Sim, start, now.at, c.second.Selector), now.at)
	}
	return now.outcome
}
