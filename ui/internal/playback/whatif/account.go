package whatif

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/sim"
)

// Author is who has caused a step.
type Author uint8

// The authors. Script includes the steps with which a what-if keeps up with its script.
const (
	Scheduler Author = iota
	Script
	User
)

// Account records who has caused each step of a tree of runs, and what is still to come.
type Account struct {
	// ContinuesScripts is set if a fault turns a script into a what-if. Otherwise the fault leaves it.
	ContinuesScripts bool
	Follows          bool            // stepping forward prefers the script to the current line
	RunsOnFrom       *timeline.Point // where the run leaves its untimed steps for simulated time, or nil
	Queued           []Request

	steps    map[*timeline.Point]step
	own      []*timeline.Point // the steps that have, or have had, an input of the user
	pending  map[*timeline.Point]Pending
	forecast forecast
}

// step is what the account knows about the step to a point. That of the scheduler is zero.
type step struct {
	author     Author
	isScripted bool            // the open file has it; in a recording, its author may still be the user
	delays     []engine.Choice // the deliveries that the user has delayed just before it
	start      *Run            // the what-if that begins with it, as it was before; or nil
	run        *Run            // the what-if after it, or where that has ended; or nil
}

// Request is a call of the user that waits until its client is idle.
type Request struct {
	Choice engine.Choice
	Step   int // at which it was queued; going back further cancels it
}

// Pending is what the user has done at a point that the next step has yet to record.
type Pending struct {
	Keyed  string
	Delays []engine.Choice
	Start  *Run // the what-if that begins here, or nil
	// LeavesScript is set unless it comes from the open file, whose next step then records it.
	LeavesScript bool
}

// forecast caches a what-if's next step, which every frame asks for.
type forecast struct {
	at      *timeline.Point
	run     Run
	hasStep bool
}

// NewAccount returns the account of a run that is at the start of its script.
func NewAccount(start *timeline.Point) *Account {
	return &Account{
		Follows: true,
		steps:   map[*timeline.Point]step{start: {isScripted: true}},
		pending: map[*timeline.Point]Pending{},
	}
}

// AuthorOf returns who has caused the step to p.
func (a *Account) AuthorOf(p *timeline.Point) Author { return a.steps[p].author }

// SetAuthor corrects the author of the step to p.
func (a *Account) SetAuthor(p *timeline.Point, author Author) {
	s := a.steps[p]
	s.author = author
	a.store(p, s)
}

// IsScripted reports whether the open file has taken the step to p.
func (a *Account) IsScripted(p *timeline.Point) bool { return a.steps[p].isScripted }

// NoteScripted records that a scenario has taken the step to p.
func (a *Account) NoteScripted(p *timeline.Point) {
	if !a.bypassesDelays(p) {
		delete(a.pending, p.Parent)
	}
	a.store(p, step{author: Script, isScripted: true})
}

// NoteRecorded records that a recording has taken the step to p, with the best guess at its author.
func (a *Account) NoteRecorded(p *timeline.Point, guess Author) {
	// Note consumes the parent's pending delays. Those of another branch are set aside until it is done.
	if pending := a.pending[p.Parent]; a.bypassesDelays(p) {
		delete(a.pending, p.Parent)
		defer a.SetPending(p.Parent, pending)
	}
	const staysInWhatIf = true
	a.Note(p, guess, staysInWhatIf)

	s := a.steps[p]
	s.isScripted = true
	a.store(p, s)
}

// bypassesDelays reports whether a file's step to p lacks some of the delays that are pending at its parent.
// Those delays belong to another branch, and must stay pending in case the file returns to it.
func (a *Account) bypassesDelays(p *timeline.Point) bool {
	return !RecordsDelays(p.Timing, a.pending[p.Parent].Delays)
}

// RecordsDelays reports whether a step keeps all the given deliveries back.
func RecordsDelays(timing timeline.Timing, deliveries []engine.Choice) bool {
	return !slices.ContainsFunc(deliveries, func(delivery engine.Choice) bool {
		return !delay.Set(timing.Delayed).Has(delivery)
	})
}

// Note records a step that has been taken. It stays in the what-if of its parent if staysInWhatIf is set.
func (a *Account) Note(p *timeline.Point, author Author, staysInWhatIf bool) {
	// The step takes over what was pending before it.
	start := a.pending[p.Parent].Start
	delete(a.pending, p.Parent)
	a.forecast = forecast{}
	if a.IsScripted(p) {
		return
	}

	s := step{author: author, delays: delay.Before(p)}
	if a.AuthorOf(p) == User { // the user's step stays theirs when it is taken again
		s.author = User
	}
	if staysInWhatIf {
		s.start = start
		s.continueWhatIf(cmp.Or(start, a.steps[p.Parent].run), p)
	}
	a.store(p, s)
}

// RestoreWhatIf records that a what-if began with the step to p, which has just been noted.
func (a *Account) RestoreWhatIf(p *timeline.Point, start *Run) {
	s := a.steps[p]
	s.start = start
	s.continueWhatIf(start, p)
	a.store(p, s)
}

// continueWhatIf sets s.run to the what-if after the step to p, given the one before it, which may be nil. If
// the what-if would have taken that step by itself, the step is credited to the script.
func (s *step) continueWhatIf(before *Run, p *timeline.Point) {
	s.run = before
	if before == nil || before.phase == free {
		return
	}

	const isInput = true // a step that the what-if would not take counts as the user's

	// A recording that serves as the baseline may have delays of its own. If the what-if would take this
	// step without them, they are not the user's.
	if s.delays != nil {
		undisturbed := *before
		if isScripted := undisturbed.follow(p, isInput); isScripted {
			s.delays = nil
		}
	}

	after := *before
	after.delayAll(s.delays)
	if isScripted := after.follow(p, isInput); isScripted {
		s.author = Script
	}
	s.run = &after
}

// store enters the step to p in the account, and discards the forecast, which may depend on it.
func (a *Account) store(p *timeline.Point, s step) {
	isOwn := s.author == User || s.delays != nil
	if isOwn && !slices.Contains(a.own, p) {
		a.own = append(a.own, p)
	}

	// Most steps are the scheduler's, for which the map's zero value is right.
	if _, isKnown := a.steps[p]; isKnown || isOwn || s.isScripted || s.run != nil {
		a.steps[p] = s
	}
	a.forecast = forecast{}
}

// PendingAt returns what the user has done at p since the step to it.
func (a *Account) PendingAt(p *timeline.Point) Pending { return a.pending[p] }

// PendingBefore returns what was pending when the step to p was taken.
func (a *Account) PendingBefore(p *timeline.Point) Pending {
	s := a.steps[p]
	return Pending{Keyed: p.Timing.Keyed, Delays: s.delays, Start: s.start}
}

// SetPending replaces what is pending at p.
func (a *Account) SetPending(p *timeline.Point, pending Pending) {
	a.pending[p] = pending
	a.forecast = forecast{} // the cached next step may no longer be right
}

// InstructionsAt returns the scheduler's instructions for a new step after p.
func (a *Account) InstructionsAt(p *timeline.Point) sim.Instructions {
	in, pending := sim.InstructionsAfter(p), a.pending[p]
	in.Keyed = cmp.Or(in.Keyed, pending.Keyed)
	for _, c := range pending.Delays {
		in.Delayed = in.Delayed.With(c)
	}
	return in
}

func (a *Account) runAt(p *timeline.Point) *Run { return cmp.Or(a.pending[p].Start, a.steps[p].run) }

// IsWhatIf reports whether p is in a what-if, or after the end of one.
func (a *Account) IsWhatIf(p *timeline.Point) bool { return a.runAt(p) != nil }

// StepsLeft returns the number of steps of its script that a run has yet to take or skip.
func (r *Run) StepsLeft() int { return len(r.script.steps) - r.moment.position }

// Upcoming returns the step with which a what-if goes on from p, or false if there is none.
func (a *Account) Upcoming(p *timeline.Point) (sim.Event, bool) {
	r, f := a.runAt(p), &a.forecast
	if r == nil || r.phase == free {
		return sim.Event{}, false
	}

	// The step is tried on a copy of the what-if, and cached because every frame asks for it.
	if f.at != p {
		*f = forecast{at: p, run: *r}
		f.run.Instructions = a.InstructionsAt(p)
		f.hasStep = f.run.continueScript()
	}
	return sim.Event{Choice: f.run.Point.Choice, Timing: f.run.Point.Timing}, f.hasStep
}

// DescribeSkipped names the inputs of the script that a what-if has left out on its way to p, or returns "".
// If onlyLatest is set, it covers only the last step.
func (a *Account) DescribeSkipped(p *timeline.Point, onlyLatest bool) string {
	r := a.steps[p].run
	if r == nil {
		return ""
	}

	// If all remaining inputs are impossible, no later step will record them as skipped. They are only in
	// a.forecast, where Upcoming leaves its search for a next step.
	skipped := r.skipped
	if _, goesOn := a.Upcoming(p); !goesOn && r.phase != free {
		skipped = a.forecast.run.skipped
	}

	before := a.steps[p.Parent].run
	continuesWhatIf := before != nil && a.steps[p].start == nil
	if onlyLatest && continuesWhatIf {
		skipped = skipped[min(len(skipped), len(before.skipped)):]
	}
	return describeSkipped(skipped)
}
