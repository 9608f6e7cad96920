package whatif

import (
	"cmp"
	"iter"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/storage/recfile"
)

// Author is who has caused a step.
type Author uint8

// The authors. Script includes the steps with which a what-if keeps up with its script.
const (
	Scheduler Author = iota
	Script
	User
)

// InputLog records who has caused each step of a tree of runs, and what is still to come.
type InputLog struct {
	// ContinuesScripts is set if a new fault turns a script into a what-if. Otherwise the fault leaves it. A what-if that
	// the open file has goes on in either case.
	ContinuesScripts bool
	RunsOnFrom       *timeline.Point // where the run leaves its untimed steps for simulated time, or nil

	steps        map[*timeline.Point]stepRecord
	userSteps    []*timeline.Point // the steps that have, or have had, an input of the user
	pending      map[*timeline.Point]Pending
	deferredKeys map[*timeline.Point]string // see sim.Sim.DeferKey; unlike an input, no step uses one up
	forecast     forecast
}

// stepRecord is the log's entry for the step to a point. It is zero for a step of the scheduler.
type stepRecord struct {
	author        Author
	isInOpenFile  bool            // the open file has the step; in a recording, its author may still be the user
	inputs        []script.Entry  // the lines that precede the step
	queueBefore   []Request       // the requests that waited when the step was taken
	queue         []Request       // those that wait after it
	userDelays    []engine.Choice // the deliveries that the user has delayed just before the step
	startedWhatIf *Runner         // the initial state of the what-if that begins with the step, or nil
	whatIfAfter   *Runner         // the state of the what-if after the step, or its final state, or nil
}

// Pending is what has been done at a point since the step to it.
type Pending struct {
	Lines      []script.Entry  // the inputs as a recording has them; the next two fields follow from these
	Delays     []engine.Choice // the deliveries that the user has delayed
	NewWhatIf  *Runner         // the what-if that those delays begin, or nil
	LatencyKey string          // see sim.Instructions
	// LeavesScript is set if the open file's next step does not expect these inputs.
	LeavesScript bool

	rest *Runner // what the script has left, even if nothing has departed from it yet
}

// forecast is the result of looking one step ahead in a what-if.
type forecast struct {
	from    *timeline.Point
	whatIf  Runner // after the step, or at the end of the script if there is no step
	hasStep bool
}

// NewInputLog returns the log of a run that is at the start of its script.
func NewInputLog(start *timeline.Point) *InputLog {
	return &InputLog{
		steps:        map[*timeline.Point]stepRecord{start: {isInOpenFile: true}},
		pending:      map[*timeline.Point]Pending{},
		deferredKeys: map[*timeline.Point]string{},
	}
}

// AuthorOf returns who has caused the step to p.
func (l *InputLog) AuthorOf(p *timeline.Point) Author { return l.steps[p].author }

// ListDrops returns the steps of a line at which the user has dropped a message.
func (l *InputLog) ListDrops(line []*timeline.Point) (steps []int) {
	for _, p := range l.userSteps {
		if p.Choice.Verb == engine.DropMsg && l.AuthorOf(p) == User && p.On(line) {
			steps = append(steps, p.Step)
		}
	}
	return steps
}

// InvolvesUser reports whether the user has taken the step to p, or has delayed a message or queued a request before it.
func (l *InputLog) InvolvesUser(p *timeline.Point) bool {
	record := l.steps[p]
	return record.author == User || slices.ContainsFunc(record.inputs, recfile.IsByUser)
}

// StatedAuthor returns the author that a recording names for the step to p. It names the user, and the script where a
// reader could take a fault for the user's.
func (l *InputLog) StatedAuthor(p *timeline.Point) script.Author {
	author, isTimed := l.steps[p].author, p.Timing.Timed()
	mayBeFault := isTimed && (p.Choice.Verb == engine.DropMsg || p.Choice.Verb == engine.FireTimer)

	switch {
	case author == User:
		return script.You
	case author == Script && (mayBeFault || recfile.IsEvidentFault(p.Choice, isTimed)):
		return script.Scripted
	}
	return 0
}

// EntriesFor returns the lines that a recording has for the step to p: its inputs and the step, with their authors.
func (l *InputLog) EntriesFor(p *timeline.Point) []script.Entry {
	record := l.steps[p]
	entries := append(recfile.WithoutKind(record.inputs, script.Delay), script.EntriesFor(p)...)
	for i, e := range entries {
		if e.Kind == script.Choose {
			entries[i].Author = l.StatedAuthor(p)
		} else if e.Kind == script.Delay && slices.Contains(record.userDelays, e.Choice) {
			entries[i].Author = script.You
		}
	}
	return entries
}

// IsScripted reports whether the step to p has been played from the open scenario or recording.
func (l *InputLog) IsScripted(p *timeline.Point) bool { return l.steps[p].isInOpenFile }

// RecordPlayedStep is like RecordStep for a step of the open file. A step that the file repeats keeps its author, unless isStated.
func (l *InputLog) RecordPlayedStep(p *timeline.Point, author Author, isStated bool) (used []script.Entry) {
	// A file may delay a message, jump away, and later take a step from there without the delay. The delay stays
	// pending, because the file may still end at that point.
	if setAside := l.pending[p.Parent]; !RecordsDelays(p.Timing, setAside.Delays) {
		delete(l.pending, p.Parent)
		defer func() { l.pending[p.Parent] = setAside }()
	}

	record := l.steps[p]
	if !record.isInOpenFile { // it does not matter whether the user has taken the same step before
		record = stepRecord{author: author, isInOpenFile: true}
	} else if isStated {
		record.author = author
	}
	l.deferPlayedKey(p)
	return l.consumePending(p, record, true)
}

// ForgetAuthor makes the step to p the scheduler's again, after the user has undone it.
func (l *InputLog) ForgetAuthor(p *timeline.Point) {
	record := l.steps[p]
	record.author = Scheduler
	l.steps[p] = record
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

// RecordStep records who has taken the step to p, for undo and for comparisons. The step uses up the inputs that were pending
// before it, and RecordStep returns those that took effect.
//
// If staysInWhatIf is set, the record also stores how far a what-if has got, so that the next step can continue it.
// Otherwise its script is abandoned.
func (l *InputLog) RecordStep(p *timeline.Point, author Author, staysInWhatIf bool) (used []script.Entry) {
	// After a rewind, a step may be taken again. A step of the file or of the user keeps its author.
	record := l.steps[p]
	if !record.isInOpenFile && record.author != User {
		record.author = author
	}

	// Picking a step of the file departs from nothing, and a what-if that the file begins there stays as it is.
	keepsWhatIf := record.isInOpenFile && (author == User || record.startedWhatIf != nil)
	if pending := l.pending[p.Parent]; keepsWhatIf && pending.Delays == nil {
		pending.Lines, pending.rest = recfile.WithoutKind(pending.Lines, script.WhatIf), nil
		l.pending[p.Parent] = pending
	}
	return l.consumePending(p, record, staysInWhatIf || record.isInOpenFile)
}

// consumePending completes the record of the step to p with the inputs that were pending before it, and stores it. It
// returns those that took effect.
func (l *InputLog) consumePending(p *timeline.Point, record stepRecord, staysInWhatIf bool) (used []script.Entry) {
	pending := l.pending[p.Parent]
	delete(l.pending, p.Parent)

	// A message that is delayed and then delivered at once was never delayed.
	for _, e := range pending.Lines {
		if e.Kind != script.Delay || delay.Set(p.Timing.Delayed).Has(e.Choice) {
			used = append(used, e)
		}
	}

	rest := pending.rest
	if recfile.KeepsDeparture(record.inputs, used) { // the step is taken again
		rest = record.startedWhatIf
	}

	record.inputs = recfile.ReplaceInputs(record.inputs, used)
	record.queueBefore = l.queueAt(p.Parent, used)
	record.queue = queueAfterStep(record.queueBefore, p)
	record.userDelays = usersDelays(record.inputs)
	record.startedWhatIf, record.whatIfAfter = nil, nil
	if staysInWhatIf {
		record.continueWhatIf(rest, l.steps[p.Parent].whatIfAfter, p)
	}
	l.store(p, record)
	return used
}

// usersDelays returns the deliveries that the user delays among some inputs.
func usersDelays(inputs []script.Entry) (deliveries []engine.Choice) {
	for _, e := range inputs {
		if e.Kind == script.Delay && e.Author == script.You {
			deliveries = append(deliveries, e.Choice)
		}
	}
	return deliveries
}

// continueWhatIf stores the what-if after the step to p. rest is the script that the step may depart from, and ongoing
// the what-if that has led to the step. Either may be nil.
//
// Only a fault makes a script play on as a what-if. Until there is one, the script merely goes on as it is written,
// and any other step leaves it.
func (record *stepRecord) continueWhatIf(rest, ongoing *Runner, p *timeline.Point) {
	isFault := record.userDelays != nil || IsFault(p.Choice, p.Timing.Timed()) || (record.author == User && delay.IsRelease(p))
	precedesFault := p.Choice.Verb == engine.Wait && record.author == User
	if rest != nil && (isFault || precedesFault) {
		record.startedWhatIf = rest
		record.advanceWhatIf(rest, p)
		return
	}

	whatIf := cmp.Or(rest, ongoing)
	if whatIf != nil && (whatIf.isDisturbed || (whatIf.stepsLeft() > 0 && whatIf.wouldStepTo(p))) {
		record.advanceWhatIf(whatIf, p)
	}
}

// advanceWhatIf moves a copy of whatIf over the step to p, and saves the copy in the step's record. whatIf is the run
// that plays the rest of a script after the user's fault. Only that run knows what the script would do next, so this
// is also where the record credits the step, or its delays, to the script.
func (record *stepRecord) advanceWhatIf(whatIf *Runner, p *timeline.Point) {
	if !whatIf.isScriptActive() { // it is nil, or has ended
		record.whatIfAfter = whatIf
		return
	}

	// Earlier releases blamed the user for every delay. If the script reaches p without them, they are its own.
	areDelaysScripted := record.userDelays != nil && whatIf.wouldStepTo(p)
	if areDelaysScripted {
		record.userDelays = nil
	}

	// With the user's delays applied, the step is either the script's next step or an input from outside.
	advanced := *whatIf
	advanced.delayAll(record.userDelays)
	isScriptedStep := advanced.moveIfScripted(p)
	isUsersInFile := record.isInOpenFile && record.author == User // the script may be a recording of that step
	if !isScriptedStep {
		advanced.moveByInput(p)
	} else if !isUsersInFile {
		record.author = Script
	}
	record.whatIfAfter = &advanced
}

// store saves the record of the step to p, and lists the step in a.userSteps if the user has had a part in it.
func (l *InputLog) store(p *timeline.Point, record stepRecord) {
	involvesUser := record.author == User || record.userDelays != nil
	if involvesUser && !slices.Contains(l.userSteps, p) {
		l.userSteps = append(l.userSteps, p)
	}

	// Most steps are the scheduler's. They need no entry, because the map's zero value describes them.
	needsEntry := involvesUser || record.author == Script || record.isInOpenFile || record.whatIfAfter != nil ||
		len(record.inputs) > 0 || len(record.queueBefore) > 0
	if _, hasEntry := l.steps[p]; hasEntry || needsEntry {
		l.steps[p] = record
	}
	l.forecast = forecast{} // the cached next step may no longer be right
}

// PendingAt returns the user's actions at p that no step has recorded yet, such as delaying a message.
func (l *InputLog) PendingAt(p *timeline.Point) Pending { return l.pending[p] }

// DiscardPendingAfter discards the pending inputs at all descendants of p, and returns those points in any order.
func (l *InputLog) DiscardPendingAfter(p *timeline.Point) (points []*timeline.Point) {
	for later := range l.pending {
		if later != p && p.LeadsTo(later) {
			points = append(points, later)
			delete(l.pending, later)
		}
	}
	return points
}

// PendingBefore returns the user's actions that were pending when the step to p was taken, such as delaying
// a message. It rebuilds them from the step's record.
func (l *InputLog) PendingBefore(p *timeline.Point) Pending {
	s := l.steps[p]
	return Pending{Lines: s.inputs, LatencyKey: p.Timing.Keyed, Delays: s.userDelays, NewWhatIf: s.startedWhatIf}
}

// actionsBetween returns the user's actions, such as delaying a message, between the point p and its successor next.
// They are stored with the step to next. If next is nil, they are still pending at p.
func (l *InputLog) actionsBetween(p, next *timeline.Point) Pending {
	if next == nil {
		return l.PendingAt(p)
	}
	return l.PendingBefore(next)
}

// SetInputs replaces the inputs at p that no step has followed, and returns them with each delayed message named in
// full. s is the scheduler of p's timeline.
func (l *InputLog) SetInputs(s *sim.Sim, p *timeline.Point, lines []script.Entry, leavesScript bool) []script.Entry {
	pending := Pending{LatencyKey: l.pending[p].LatencyKey, LeavesScript: leavesScript}
	for _, e := range lines {
		switch e.Kind {
		case script.Delay:
			deliveries, err := e.Steps(p.State())
			if err != nil {
				continue
			}
			e.Choice = deliveries[0]
		case script.WhatIf:
			pending.rest = newWhatIf(s.Fork(p), e)
		}
		pending.Lines = append(pending.Lines, e)
		pending.LatencyKey = cmp.Or(e.Timing(&timeline.Point{}).Keyed, pending.LatencyKey)
	}

	pending.Delays = usersDelays(pending.Lines)
	if pending.Delays != nil {
		pending.NewWhatIf = pending.rest
	}
	l.setPending(p, pending)
	return pending.Lines
}

// SetLatencyKey selects the table of random latencies for the steps after p, unless the run has one already.
func (l *InputLog) SetLatencyKey(p *timeline.Point, key string) {
	pending := l.pending[p]
	pending.LatencyKey = key
	l.setPending(p, pending)
}

// SetDeferredKey stores the latency key that the step to p has deferred, or "".
func (l *InputLog) SetDeferredKey(p *timeline.Point, key string) {
	if key != l.deferredKeys[p] {
		l.deferredKeys[p] = key
	}
}

// deferPlayedKey passes the key of a fault that the open file has undone on to its step to p, if that has none.
func (l *InputLog) deferPlayedKey(p *timeline.Point) {
	if p.Timing.Keyed != "" || !p.Timing.Timed() {
		return
	}

	key, pendingKey := l.deferredKeys[p.Parent], l.pending[p.Parent].LatencyKey
	statesKey := func(other *timeline.Point) bool { return l.IsScripted(other) && other.Timing.Keyed == pendingKey }
	if pendingKey != "" && slices.ContainsFunc(p.Parent.Children(), statesKey) {
		key = sim.DeferredKey(pendingKey, p.Parent)
	}
	l.SetDeferredKey(p, key)
}

func (l *InputLog) setPending(p *timeline.Point, pending Pending) {
	l.pending[p] = pending
	l.forecast = forecast{} // the cached next step may no longer be right
}

// InstructionsAt returns the scheduler's instructions for a new step after p: those that are already in force,
// plus those that the user has given at p, such as to delay a message.
func (l *InputLog) InstructionsAt(p *timeline.Point) sim.Instructions {
	instructions := sim.InstructionsAfter(p)
	pending := l.pending[p]

	// LatencyKey selects the run's table of random latencies. The first fault sets it, and later faults keep it.
	instructions.LatencyKey = cmp.Or(instructions.LatencyKey, pending.LatencyKey, l.deferredKeys[p])
	for _, e := range pending.Lines {
		if e.Kind == script.Delay {
			instructions.Delayed = instructions.Delayed.With(e.Choice)
		}
	}
	return instructions
}

// whatIfAt returns the what-if that is about to start at p, or else the what-if that has led to p, or nil.
func (l *InputLog) whatIfAt(p *timeline.Point) *Runner {
	return cmp.Or(l.pending[p].rest, l.steps[p].whatIfAfter)
}

// IsWhatIf reports whether p is in a what-if, or after its end.
func (l *InputLog) IsWhatIf(p *timeline.Point) bool {
	return l.pending[p].NewWhatIf != nil || l.HasFaultInWhatIf(p)
}

// HasFaultInWhatIf is like IsWhatIf, but ignores the inputs that are pending at p.
func (l *InputLog) HasFaultInWhatIf(p *timeline.Point) bool {
	ongoing := l.steps[p].whatIfAfter
	return ongoing != nil && ongoing.isDisturbed
}

// RemainingScript returns what the script of a what-if has left at p, if no fault of that what-if is in force. That is
// so when the user has undone them in a reopened run, whose file is not that script.
func (l *InputLog) RemainingScript(p *timeline.Point) (whatIf script.Entry, ok bool) {
	r := l.whatIfAt(p)
	if r == nil || r.isDisturbed || l.pending[p].Delays != nil {
		return whatIf, false
	}
	return r.restOfScript(), true
}

// IsCutShort reports whether the what-if at p has kept only the first steps of its script.
func (l *InputLog) IsCutShort(p *timeline.Point) bool {
	r := l.whatIfAt(p)
	return r != nil && len(r.script.steps) == recfile.MaxRest
}

// IsByWhatIf reports whether a what-if has taken the step to p.
func (l *InputLog) IsByWhatIf(p *timeline.Point) bool {
	record := l.steps[p]
	return record.author == Script && record.whatIfAfter != nil
}

// PeekNextStep returns the next step of the what-if at p, without taking it. It returns false if there is none.
func (l *InputLog) PeekNextStep(p *timeline.Point) (sim.Event, bool) {
	r := l.whatIfAt(p)
	if !r.isScriptActive() || (!l.IsWhatIf(p) && r.stepsLeft() == 0) { // an undisturbed script just ends
		return sim.Event{}, false
	}

	f := l.forecastFrom(p)
	next := f.whatIf.Point
	return sim.Event{Choice: next.Choice, Timing: next.Timing}, f.hasStep
}

// StepsAfter yields the steps that the what-if at p would take, as points outside the timeline.
func (l *InputLog) StepsAfter(p *timeline.Point) iter.Seq[*timeline.Point] {
	return func(yield func(*timeline.Point) bool) {
		if _, hasStep := l.PeekNextStep(p); !hasStep {
			return
		}

		ahead := l.forecastFrom(p).whatIf
		for yield(ahead.Point) && ahead.stepAlongScript() {
			continue
		}
	}
}

// forecastFrom plays one step on a copy of the what-if at p, which must exist. The result is cached, because
// the screen asks for the next step in every frame.
func (l *InputLog) forecastFrom(p *timeline.Point) *forecast {
	f := &l.forecast
	if f.from != p {
		*f = forecast{from: p, whatIf: *l.whatIfAt(p)}
		f.whatIf.Instructions = l.InstructionsAt(p)
		f.hasStep = f.whatIf.stepAlongScript()
	}
	return f
}

// DescribeSkipped returns a sentence about the script's requests, faults and repairs that the user's faults have made
// impossible up to p, or "". If onlyLatest is set, it omits those that were skipped before the step to p.
func (l *InputLog) DescribeSkipped(p *timeline.Point, onlyLatest bool) string {
	skipped := l.skippedInputsAt(p) // oldest first
	if !onlyLatest {
		return describeSkipped(skipped)
	}

	olderCount := l.countSkippedBefore(p)
	if olderCount >= len(skipped) { // nothing is new
		return ""
	}
	return describeSkipped(skipped[olderCount:])
}

// DescribeRedirect returns a sentence if the step to p is a call of the script that avoids a crashed server, or "".
func (l *InputLog) DescribeRedirect(p *timeline.Point) string {
	if whatIf := l.steps[p].whatIfAfter; whatIf != nil && whatIf.redirectStep == p.Step {
		return whatIf.redirect
	}
	return ""
}

// skippedInputsAt returns the script's requests, faults and repairs that the screen lists as skipped at p, oldest
// first. A what-if skips those that the fault has made impossible.
//
// Normally the list ends at p. If every remaining step of the script is impossible, p is the what-if's last point,
// so the list covers the rest of the script too.
func (l *InputLog) skippedInputsAt(p *timeline.Point) []*timeline.Point {
	whatIf := l.steps[p].whatIfAfter
	if whatIf == nil {
		return nil
	}

	if whatIf.isScriptActive() {
		ahead := l.forecastFrom(p) // skips forward to the next possible step
		if !ahead.hasStep {
			return ahead.whatIf.skipped
		}
	}
	return whatIf.skipped
}

// countSkippedBefore returns how many of the script's inputs the what-if at p had skipped before the step to p.
func (l *InputLog) countSkippedBefore(p *timeline.Point) int {
	atParent := l.steps[p.Parent].whatIfAfter
	startsNewWhatIf := l.steps[p].startedWhatIf != nil
	if atParent == nil || startsNewWhatIf {
		return 0
	}
	return len(atParent.skipped)
}
