package pace

import (
	"cmp"
	"iter"
	"math"
	"strings"
	"time"

	"synod/engine/script"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session/rundoc"
)

// Schedule decides when a viewer sees the stops of a tour, and with which captions. Playing, the clicker, the editor, pages and
// animations all follow it, so they agree. It is computed only as far as it is asked for.
//
// Steps keep their recorded time, or take a second, divided by the header's speed. The picture stands
// still until the author's text can be read. Unless the header turns pauses off, each stop has a hold.
type Schedule struct {
	reader      *stepReader
	first, last int // the indexes in the tour of the first and the last step
	speed       float64
	pauses      bool

	introduction introductionMode
	closingTime  time.Duration // for which an animation shows the outcome after the last step

	steps      []*Step
	isComplete bool
	motion     time.Duration // the length of the steps without any pause
	hold       hold          // the latest
	advanced   time.Duration // how much of hold.advance the steps have used
	stops      stopFinder
	captions   captionTrack
	action     string
	actionLeft time.Duration
}

// introductionMode is how a recording begins: without an introduction, with one in passing, or waiting for it to be read.
type introductionMode uint8

const (
	noIntroduction introductionMode = iota
	passingIntroduction
	heldIntroduction
)

// ToEnd is the last stop of a schedule that ends with its tour.
const ToEnd = math.MaxInt

const (
	untimedStep = time.Second
	maxIdle     = time.Second             // how much is shown of a stretch without messages
	actionTime  = 2500 * time.Millisecond // how long a fault's key is shown
)

// NewSchedule returns the schedule of a tour, at the speed and with the pauses that its header has.
func NewSchedule(t *rundoc.Tour) *Schedule {
	head := t.Doc.Head()
	whole := Schedule{reader: newStepReader(t), last: ToEnd, speed: cmp.Or(head.Speed, 1), pauses: !head.NoPauses}
	return whole.From(0)
}

// ScheduleOfMoves returns the schedule from one move of a run's file to another; 0 is the start. It ignores the trim.
func ScheduleOfMoves(d *rundoc.Doc, first, last int) *Schedule {
	whole := NewSchedule(d.Tour(rundoc.View{Verbatim: true}))
	whole.last = last
	return whole.From(first)
}

// WithoutPauses returns the schedule for a viewer who plays it faster than it is meant to be.
func (s *Schedule) WithoutPauses() *Schedule {
	hurried := *s
	hurried.pauses = false
	return hurried.From(0)
}

// WithIntroduction returns the schedule of a replay, in which a recording begins with what its author has done.
func (s *Schedule) WithIntroduction() *Schedule {
	replay := s.From(0)
	replay.introduction = passingIntroduction
	if replay.pauses {
		replay.introduction = heldIntroduction
	}
	return replay
}

// AtSpeed returns a copy of a script for a viewer who plays it at a multiple of its own speed; 0 means 1.
// Like a running cluster, it does not pause above normal speed.
func AtSpeed(s *script.Script, factor float64, noPauses bool) *script.Script {
	adjusted := *s
	adjusted.Head.Speed = cmp.Or(s.Head.Speed, 1) * cmp.Or(factor, 1)
	adjusted.Head.NoPauses = s.Head.NoPauses || noPauses || factor > 1
	return &adjusted
}

// From returns the schedule that starts at step i of this one.
func (s *Schedule) From(i int) *Schedule {
	stops := stopFinder{hasNotes: s.reader.hasNotes}
	captions := captionTrack{holds: s.pauses, isReplay: true}
	return &Schedule{reader: s.reader, first: s.first + i, last: s.last, speed: s.speed, pauses: s.pauses, stops: stops, captions: captions}
}

// WithoutMotion returns the schedule for an animation in which each step is one frame with a caption of its own. The
// frame of a stop then has to stay for the whole hold.
func (s *Schedule) WithoutMotion() *Schedule {
	still := s.From(0)
	still.captions.standsStill = true
	return still
}

// ForCast returns the schedule of a recording's cast, which shows its closing for the given time. Its viewer can pause,
// so the introduction takes no time, and every step keeps its own.
func (s *Schedule) ForCast(closingTime time.Duration) *Schedule {
	cast := s.From(0)
	cast.introduction, cast.closingTime = passingIntroduction, closingTime
	return cast
}

// ForGIF is ForCast for a viewer who can neither pause nor seek. It waits for the introduction, and skips routine.
// It keeps the steps that the closing explains.
func (s *Schedule) ForGIF(closingTime time.Duration, explained StepRange) *Schedule {
	gif := s.From(0)
	gif.introduction, gif.closingTime = heldIntroduction, closingTime
	gif.abridge(explained)
	return gif
}

// ClosingTime returns the part of Length that follows the last step.
func (s *Schedule) ClosingTime() time.Duration { return s.closingTime }

// Script returns the tour as a script. It may go on beyond the last step.
func (s *Schedule) Script() *script.Script { return s.reader.script }

// Tour returns the tour that the schedule plays.
func (s *Schedule) Tour() *rundoc.Tour { return s.reader.tour }

// MarksMoments reports whether every key moment is worth a caption. It is not where an author has chosen what to tell.
func (s *Schedule) MarksMoments() bool { return s.reader.marksMoments }

// Step returns step i, from 0, or nil if there is none.
func (s *Schedule) Step(i int) *Step {
	for !s.isComplete && len(s.steps) <= i {
		s.planStep()
	}
	if i >= len(s.steps) {
		return nil
	}
	return s.steps[i]
}

// Steps returns all steps.
func (s *Schedule) Steps() []*Step {
	s.Step(ToEnd)
	return s.steps
}

// CountStopsAfter returns how many stops of the tour follow the schedule's last step.
func (s *Schedule) CountStopsAfter() int { return len(s.Tour().Stops) - s.first - len(s.Steps()) }

// Length returns how long playing takes.
func (s *Schedule) Length() time.Duration { return lengthOf(s.Steps()) + s.closingTime }

// Pauses returns how much longer playing takes because the picture waits or slows down for a text to be read.
func (s *Schedule) Pauses() time.Duration {
	length := s.Length() // it plans the steps
	return length - s.motion
}

// planStep adds the next step.
func (s *Schedule) planStep() {
	moves := s.first + len(s.steps)
	st, next := s.read(moves), s.readAfter(moves)
	s.isComplete = next == nil
	if st == nil {
		return
	}
	st.findMoment(next)
	s.reader.addChapter(st)
	var previous *Step
	if len(s.steps) > 0 {
		previous = s.steps[len(s.steps)-1]
		s.reader.announceRewind(st, moves)
	}
	st.IsStop = s.stops.visit(previous, st, next)

	st.Holds = readingTimes(st.Text)
	if previous == nil && s.introduction != noIntroduction {
		s.introduce(st)
	}
	switch {
	case next != nil && s.reader.isPassedOver(moves): // it takes no time
	case next != nil && next.isTimed():
		st.delay, st.Travel = delayOf(next.Point), s.travelTime(next)
		s.motion += st.Travel
	default:
		st.Holds[0] = max(st.Holds[0], s.scale(untimedStep))
		s.motion += s.scale(untimedStep)
	}

	s.planCaption(st, moves)
	s.steps = append(s.steps, st)

	if st.Action != "" {
		s.action, s.actionLeft, st.hasAction = st.Action, actionTime, true
	}
	if s.actionLeft > 0 {
		st.Action = s.action
	}
	s.actionLeft -= st.Length()
}

// read returns the step after so many moves, or nil.
func (s *Schedule) read(moves int) *Step {
	st := s.reader.read(moves)
	if st != nil && st.isAutomatic {
		isFirstOfKind := st.likeRequest < max(1, s.first)
		st.TellsRequest = isFirstOfKind && s.pauses
	}
	return st
}

// readAfter returns the step that follows so many moves, or nil if the schedule ends there.
func (s *Schedule) readAfter(moves int) *Step {
	if moves >= s.last {
		return nil
	}
	return s.read(moves + 1)
}

// planCaption chooses the caption of st, the step after so many moves, and gives the viewer time to read it.
func (s *Schedule) planCaption(st *Step, moves int) {
	if h := s.captions.visit(st, s.stepsAfter(moves)); h.length() > 0 {
		s.hold, s.advanced = h, 0
		if s.captions.isHeld(st) {
			st.Holds[0] = max(st.Holds[0], h.still)
		} else { // the step's own time has been counted already
			st.Holds[0] += h.still
		}
	}
	s.slowDown(st)

	st.Caption = s.captions.shown
	if st.TellsRequest && st.Text != nil && st.Moment != nil {
		st.Caption = shorten(st.Moment, 0)
		st.Holds[0] += readingTime(st.Caption)
	}

	s.captions.unread -= st.Length()
	if s.isComplete {
		st.Holds[0] += max(0, s.captions.unread)
	}
}

// stepsAfter yields the steps that follow so many moves, with their intervals.
func (s *Schedule) stepsAfter(moves int) iter.Seq[*Step] {
	return func(yield func(*Step) bool) {
		for n := moves; ; n++ {
			st := s.readAfter(n)
			if st == nil {
				return
			}

			st.interval = s.scale(untimedStep)
			if st.isTimed() {
				st.interval = s.travelTime(st)
			}
			st.unhurried = st.interval
			if !yield(st) {
				return
			}
		}
	}
}

// slowDown lengthens the part of a step's Travel that lies within the latest hold.
func (s *Schedule) slowDown(st *Step) {
	advance := min(st.Travel, s.hold.advance-s.advanced)
	st.slow = hold{slow: s.hold.timeFor(s.advanced+advance) - s.hold.timeFor(s.advanced), advance: advance}
	st.Travel += st.slow.length() - advance
	s.advanced += advance
}

// travelTime returns the time from the step before a timed one to that step, without slow motion.
func (s *Schedule) travelTime(to *Step) time.Duration { return s.scale(shownDelay(to.Point, maxIdle)) }

// scale returns how long d lasts at the schedule's speed.
func (s *Schedule) scale(d time.Duration) time.Duration { return multiply(d, 1/s.speed) }

// readingTimes returns the Holds for the author's text at a step.
func readingTimes(text []*script.Entry) []time.Duration {
	holds := []time.Duration{0}
	for _, e := range text {
		if e.Kind == script.Ask {
			holds[0] = max(holds[0], untimedStep) // for the step's outcome
			question := e.Text
			for _, a := range e.Answers {
				question += " " + a.Text
			}
			holds = append(holds, moments.ReadingTime(question), moments.ReadingTime(e.Reason()))
			continue
		}
		for paragraph := range strings.SplitSeq(e.Text, "\n") {
			holds[len(holds)-1] += moments.ReadingTime(paragraph)
		}
	}
	return holds
}
