package pace

import (
	"iter"
	"time"
)

// Position is an instant of a schedule. The zero value is its start.
type Position struct {
	Step    int
	Phase   int           // an index into the step's Holds, or their number during its Travel
	Elapsed time.Duration // of that phase
}

// phaseLength returns the length of one of the step's holds, or of its travel.
func (st *Step) phaseLength(phase int) time.Duration {
	if phase < len(st.Holds) {
		return st.Holds[phase]
	}
	return st.Travel
}

// Advance returns the position that is d later. on is false if that is the end.
func (s *Schedule) Advance(p Position, d time.Duration) (later Position, on bool) {
	p.Elapsed += d
	for st := s.Step(p.Step); st != nil; st = s.Step(p.Step) {
		length := st.phaseLength(p.Phase)
		switch {
		case p.Elapsed < length:
			return p, true
		case p.Phase < len(st.Holds):
			p = Position{p.Step, p.Phase + 1, p.Elapsed - length}
		case s.Step(p.Step+1) == nil:
			return Position{p.Step, p.Phase, length}, false
		default:
			p = Position{p.Step + 1, 0, p.Elapsed - length}
		}
	}
	return p, false
}

// TimeAt returns the time from the start to a position.
func (s *Schedule) TimeAt(p Position) time.Duration {
	at := p.Elapsed
	for i := range p.Step {
		at += s.Step(i).Length()
	}
	for phase := range p.Phase {
		at += s.Step(p.Step).phaseLength(phase)
	}
	return at
}

const (
	// maxGlide is the time in which the messages of a step without timing move to their new places, under a note.
	maxGlide = 3 * time.Second
	// maxGlideFrames and maxSlowInterval limit the frames of slow movements, most of which would repeat the one before.
	maxGlideFrames  = 15
	maxSlowInterval = 250 * time.Millisecond
)

// glideLength returns how long the messages at a position's step glide, or 0 if they do not.
func (s *Schedule) glideLength(p Position) time.Duration {
	st := s.Step(p.Step)
	if p.Step == 0 || p.Phase > 0 || !st.isForward || st.isTimed() {
		return 0
	}

	length := multiply(st.Holds[0], 0.75)
	if st.Text == nil { // only an author's text may hold the picture still for long
		return length
	}
	return min(maxGlide, length)
}

// RemainingMotion returns the part of that movement which is still to come at a position, from 1 down to 0. It begins fast,
// because the picture shows what the caption says only once the step's own message has arrived.
func (s *Schedule) RemainingMotion(p Position) float64 {
	length := s.glideLength(p)
	if p.Elapsed >= length {
		return 0
	}
	left := 1 - float64(p.Elapsed)/float64(length)
	return left * left
}

// FrameLength returns how long the picture at a position stays: up to the end of a hold or, while messages
// move, for the interval or up to the next hold. Slow movements get longer intervals.
func (s *Schedule) FrameLength(p Position, interval time.Duration) time.Duration {
	st := s.Step(p.Step)
	left := st.phaseLength(p.Phase) - p.Elapsed
	switch glide := s.glideLength(p); {
	case p.Elapsed < glide:
		return min(left, max(interval, multiply(glide, 1.0/maxGlideFrames)))
	case p.Phase < len(st.Holds):
		return left
	case p.Elapsed < st.slow.length():
		slowness := float64(st.slow.length()) / float64(st.slow.advance)
		interval = max(interval, min(maxSlowInterval, multiply(interval, slowness)))
	}

	for i := p.Step + 1; left < interval && s.Step(i) != nil && s.Step(i).Holds[0] == 0; i++ {
		left += s.Step(i).Travel
	}
	return min(left, interval)
}

// Frames yields the position and the length of each frame of an animation, up to its closing. An introduction has a
// frame even if it has no time.
func (s *Schedule) Frames(interval time.Duration) iter.Seq2[Position, time.Duration] {
	return func(yield func(Position, time.Duration) bool) {
		if first := s.Step(0); first != nil && first.Announcement != nil && first.Length() == 0 && !yield(Position{}, 0) {
			return
		}

		var length time.Duration
		for p, on := s.Advance(Position{}, 0); on; p, on = s.Advance(p, length) {
			length = s.FrameLength(p, interval)
			if !yield(p, length) {
				return
			}
		}
	}
}
