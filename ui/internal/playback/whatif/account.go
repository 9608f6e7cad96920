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

	steps     map[*timeline.Point]stepRecord
	userSteps []*timeline.Point // the steps that have, or have had, an input of the user
	pending   map[*timeline.Point]Pending
	forecast  forecast
}

// stepRecord is the account's entry for the step to a point. It is zero for a step of the scheduler.
type stepRecord struct {
	author        Author
	isInOpenFile  bool            // the open file has the step; in a recording, its author may still be the user
	userDelays    []engine.Choice // the deliveries that the user has delayed just before the step
	startedWhatIf *Run            // the initial state of the what-if that begins with the step, or nil
	whatIfAfter   *Run            // the state of the what-if after the step, or its final state, or nil
}

// Request is a call of the user that waits until its client is idle.
type Request struct {
	Choice engine.Choice
	Step   int // at which it was queued; going back further cancels it
}

// Pending is what the user has done at a point that the next step has yet to record.
type Pending struct {
	LatencyKey string // see sim.Instructions
	Delays     []engine.Choice
	NewWhatIf  *Run // the what-if that begins here, or nil
	// LeavesScript is set unless it comes from the open file, whose next step then records it.
	LeavesScript bool
}

// forecast is the result of looking one step ahead in a what-if.
type forecast struct {
	from    *timeline.Point
	whatIf  Run // after the step, or at the end of the script if there is no step
	hasStep bool
}

// NewAccount returns the account of a run that is at the start of its script.
func NewAccount(start *timeline.Point) *Account {
	return &Account{
		Follows: true,
		steps:   map[*timeline.Point]stepRecord{start: {isInOpenFile: true}},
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

// IsScripted reports whether the step to p has been played from the open scenario or recording.
func (a *Account) IsScripted(p *timeline.Point) bool { return a.steps[p].isInOpenFile }

// NoteScripted records that the open scenario has taken the step to p. The step consumes the user's pending
// actions at its parent, unless they belong to another branch.
func (a *Account) NoteScripted(p *timeline.Point) {
	if !a.isPendingForOtherBranch(p) {
		delete(a.pending, p.Parent)
	}
	a.store(p, stepRecord{author: Script, isInOpenFile: true})
}

// NoteRecorded records the author of the step to p, which is replayed from a recording, and marks the step as part
// of the open file. Recordings do not name the author of every step, so the caller supplies a guess.
func (a *Account) NoteRecorded(p *timeline.Point, guess Author) {
	// Noting a step clears the user's pending actions before it, such as a message's delay. But a recording may
	// take this step without the delay, and later rewind to branch off with it. The actions must survive for that branch.
	if a.isPendingForOtherBranch(p) {
		setAside := a.removePending(p.Parent)
		defer a.SetPending(p.Parent, setAside)
	}

	a.Note(p, guess, true)

	record := a.steps[p]
	record.isInOpenFile = true
	a.store(p, record)
}

// isPendingForOtherBranch reports whether a message is delayed at p's parent, but the step to p was taken without
// that delay. It is called when the step is replayed from a file.
//
// For example, a file delays a message at step 5, and then has a step 6 without the delay. The delay has to stay
// pending, because the file may go back to step 5 and continue from there with the delay.
func (a *Account) isPendingForOtherBranch(p *timeline.Point) bool {
	return !RecordsDelays(p.Timing, a.pending[p.Parent].Delays)
}

// RecordsDelays reports whether a step's timing lists all the given deliveries as delayed.
func RecordsDelays(timing timeline.Timing, deliveries []engine.Choice) bool {
	delayed := delay.Set(timing.Delayed)
	for _, delivery := range deliveries {
		if !delayed.Has(delivery) {
			return false
		}
	}
	return true
}

// Note records who has taken the step to p and which messages the user has delayed just before it, for undo and for
// comparisons. The record replaces the user's actions that were pending before the step.
//
// If staysInWhatIf is set, the record also stores how far the what-if's script has got, so that the next step can
// continue it. Otherwise the script is abandoned.
func (a *Account) Note(p *timeline.Point, author Author, staysInWhatIf bool) {
	pending := a.removePending(p.Parent)

	// After a rewind, a step may be taken again. A step of the file keeps its record, and a step of the user its author.
	oldRecord := a.steps[p]
	if oldRecord.isInOpenFile {
		return
	}
	if oldRecord.author == User {
		author = User
	}

	record := stepRecord{author: author, userDelays: delay.Before(p)}
	if staysInWhatIf {
		record.startedWhatIf = pending.NewWhatIf // nil unless a what-if begins with this step
		ongoingWhatIf := a.steps[p.Parent].whatIfAfter
		record.advanceWhatIf(cmp.Or(record.startedWhatIf, ongoingWhatIf), p)
	}
	a.store(p, record)
}

// RestoreWhatIf marks the step to p as the first step of the what-if start. It is used in loading a recording,
// where that fact is in a comment after the step.
func (a *Account) RestoreWhatIf(p *timeline.Point, start *Run) {
	record := a.steps[p]
	record.startedWhatIf = start
	record.advanceWhatIf(start, p)
	a.store(p, record)
}

// advanceWhatIf moves a copy of whatIf over the step to p, and saves the copy in the step's record. whatIf is the run
// that plays the rest of a script after the user's fault. Only that run knows what the script would do next, so this
// is also where the record credits the step, or its delays, to the script.
func (record *stepRecord) advanceWhatIf(whatIf *Run, p *timeline.Point) {
	if !whatIf.isScriptActive() { // it is nil, or has ended
		record.whatIfAfter = whatIf
		return
	}

	// So far, the record blames the user for every message that was delayed just before the step. But scripts
	// delay messages too. If the script reaches p before the user's delays are applied, the delays are its own.
	areDelaysScripted := record.userDelays != nil && whatIf.wouldStepTo(p)
	if areDelaysScripted {
		record.userDelays = nil
	}

	// With the user's delays applied, the step is either the script's next step or an input from outside.
	advanced := *whatIf
	advanced.delayAll(record.userDelays)
	isScriptedStep := advanced.moveIfScripted(p)
	if isScriptedStep {
		record.author = Script
	} else {
		advanced.moveByInput(p)
	}
	record.whatIfAfter = &advanced
}

// store saves the record of the step to p, and lists the step in a.userSteps if the user has had a part in it.
func (a *Account) store(p *timeline.Point, record stepRecord) {
	involvesUser := record.author == User || record.userDelays != nil
	if involvesUser && !slices.Contains(a.userSteps, p) {
		a.userSteps = append(a.userSteps, p)
	}

	// Most steps are the scheduler's. They need no entry, because the map's zero value describes them.
	needsEntry := involvesUser || record.author == Script || record.isInOpenFile || record.whatIfAfter != nil
	if _, hasEntry := a.steps[p]; hasEntry || needsEntry {
		a.steps[p] = record
	}
	a.forecast = forecast{} // the cached next step may no longer be right
}

// PendingAt returns the user's actions at p that no step has recorded yet, such as delaying a message.
func (a *Account) PendingAt(p *timeline.Point) Pending { return a.pending[p] }

// PendingBefore returns the user's actions that were pending when the step to p was taken, such as delaying
// a message. It rebuilds them from the step's record.
func (a *Account) PendingBefore(p *timeline.Point) Pending {
	s := a.steps[p]
	return Pending{LatencyKey: p.Timing.Keyed, Delays: s.userDelays, NewWhatIf: s.startedWhatIf}
}

// actionsBetween returns the user's actions, such as delaying a message, between the point p and its successor next.
// They are stored with the step to next. If next is nil, they are still pending at p.
func (a *Account) actionsBetween(p, next *timeline.Point) Pending {
	if next == nil {
		return a.PendingAt(p)
	}
	return a.PendingBefore(next)
}

// SetPending replaces the user's actions at p that no step has recorded yet.
func (a *Account) SetPending(p *timeline.Point, pending Pending) {
	a.pending[p] = pending
	a.forecast = forecast{} // the cached next step may no longer be right
}

// removePending removes and returns the user's actions at p that no step has recorded yet.
func (a *Account) removePending(p *timeline.Point) Pending {
	pending := a.pending[p]
	delete(a.pending, p)
	a.forecast = forecast{} // the cached next step may no longer be right
	return pending
}

// InstructionsAt returns the scheduler's instructions for a new step after p: those that are already in force,
// plus those that the user has given at p, such as to delay a message.
func (a *Account) InstructionsAt(p *timeline.Point) sim.Instructions {
	instructions := sim.InstructionsAfter(p)
	pending := a.pending[p]

	// LatencyKey selects the run's table of random latencies. The first fault sets it, and later faults keep it.
	instructions.LatencyKey = cmp.Or(instructions.LatencyKey, pending.LatencyKey)
	for _, delivery := range pending.Delays {
		instructions.Delayed = instructions.Delayed.With(delivery)
	}
	return instructions
}

// whatIfAt returns the what-if that is about to start at p, or else the what-if that has led to p, or nil.
func (a *Account) whatIfAt(p *timeline.Point) *Run {
	return cmp.Or(a.pending[p].NewWhatIf, a.steps[p].whatIfAfter)
}

// IsWhatIf reports whether p is in a what-if, or after its end.
func (a *Account) IsWhatIf(p *timeline.Point) bool { return a.whatIfAt(p) != nil }

// Upcoming returns the next step of the what-if at p, without taking it. It returns false if there is none.
func (a *Account) Upcoming(p *timeline.Point) (sim.Event, bool) {
	if !a.whatIfAt(p).isScriptActive() {
		return sim.Event{}, false
	}

	f := a.forecastFrom(p)
	next := f.whatIf.Point
	return sim.Event{Choice: next.Choice, Timing: next.Timing}, f.hasStep
}

// forecastFrom plays one step on a copy of the what-if at p, which must exist. The result is cached, because
// the screen asks for the next step in every frame.
func (a *Account) forecastFrom(p *timeline.Point) *forecast {
	f := &a.forecast
	if f.from != p {
		*f = forecast{from: p, whatIf: *a.whatIfAt(p)}
		f.whatIf.Instructions = a.InstructionsAt(p)
		f.hasStep = f.whatIf.stepAlongScript()
	}
	return f
}

// DescribeSkipped returns a sentence about the script's requests, faults and repairs that the user's faults have made
// impossible up to p, or "". If onlyLatest is set, it omits those that were skipped before the step to p.
func (a *Account) DescribeSkipped(p *timeline.Point, onlyLatest bool) string {
	skipped := a.skippedInputsAt(p) // oldest first
	if !onlyLatest {
		return describeSkipped(skipped)
	}

	olderCount := a.countSkippedBefore(p)
	if olderCount >= len(skipped) { // nothing is new
		return ""
	}
	return describeSkipped(skipped[olderCount:])
}

// skippedInputsAt returns the script's requests, faults and repairs that the screen lists as skipped at p, oldest
// first. A what-if skips those that the fault has made impossible.
//
// Normally the list ends at p. If every remaining step of the script is impossible, p is the what-if's last point,
// so the list covers the rest of the script too.
func (a *Account) skippedInputsAt(p *timeline.Point) []*timeline.Point {
	whatIf := a.steps[p].whatIfAfter
	if whatIf == nil {
		return nil
	}

	if whatIf.isScriptActive() {
		ahead := a.forecastFrom(p) // skips forward to the next possible step
		if !ahead.hasStep {
			return ahead.whatIf.skipped
		}
	}
	return whatIf.skipped
}

// countSkippedBefore returns how many of the script's inputs the what-if at p had skipped before the step to p.
func (a *Account) countSkippedBefore(p *timeline.Point) int {
	atParent := a.steps[p.Parent].whatIfAfter
	startsNewWhatIf := a.steps[p].startedWhatIf != nil
	if atParent == nil || startsNewWhatIf {
		return 0
	}
	return len(atParent.skipped)
}
