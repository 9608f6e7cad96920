package whatif

import (
	"cmp"
	"math"
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/sim"
	"synod/ui/show"
)

// Fault is one of the user's faults, together with its repair.
type Fault struct {
	Name   string          // such as "the drop of A's put to B"
	Remark string          // such as "enough by itself"; may be empty
	Choice engine.Choice   // for a delay, the delivery
	Before *timeline.Point // where the user has injected it
	// IsEnough is set if it belongs to a smallest set of the faults that reproduces the difference.
	IsEnough bool
}

// Nodes returns the nodes that the fault concerns. The receiver of a message comes before its sender.
func (f Fault) Nodes() []engine.NodeID {
	if f.Choice.Verb == engine.PartitionHosts {
		return smallestSide(f.Choice)
	}
	return slices.DeleteFunc([]engine.NodeID{f.Choice.To, f.Choice.From}, func(id engine.NodeID) bool { return id == "" })
}

// input is something that the user has done, and that other runs can repeat.
type input struct {
	at            moment
	choice        engine.Choice
	kind          inputKind
	before, after *sim.Fork // the user's run
	faults        []int     // it is repeated along with any of these, or always if there are none
}

type inputKind uint8

const (
	plainInput inputKind = iota // a request, a repair, or a step that the user has picked
	faultInput
	delayInput
	queuedInput
)

// experiment is the part of the user's run that a comparison covers.
type experiment struct {
	account *Account
	line    []*timeline.Point // from the step before the first covered fault
	origin  Run               // at line[0]
	present sim.Settings
	after   sim.Conditions // what applies after the line
	during  sim.Conditions
	// isExplicit is set if no conditions reproduce the line, as when the user has changed them on the way.
	// Its requests and losses then count as inputs.
	isExplicit bool

	hasOlderFaults bool // they stay on both sides
	isCut          bool // the user's run goes on after the line

	own          *side  // the user's run
	end          moment // of the line
	faults       []Fault
	inputs       []input
	isHandPicked bool // the user has chosen some deliveries
	isReproduced bool
}

// newExperiment returns the experiment around the user's last fault on the way to the cursor.
func newExperiment(a *Account, s *sim.Sim, t *timeline.Timeline) *experiment {
	x := &experiment{account: a, present: s.Settings, after: s.Conditions()}
	x.selectLine(t)
	x.findOrigin(s)

	x.readLine()

	// A comparison is fair only under conditions (loss rate, automatic clients) that reproduce the user's own
	// run. The present ones, x.after, are tried first, because the run would go on with them after an undo.
	recorded := sim.ParseConditions(x.tip().Timing.Keyed, x.origin.World().System())
	for _, conditions := range []sim.Conditions{x.after, recorded} {
		x.during = conditions
		if x.reproduce() {
			return x
		}
	}

	// Neither fits, so the user has changed them on the way. The line is read again, now with each request and
	// each loss as an explicit input.
	x.isExplicit = true
	x.during = sim.Conditions{Slow: recorded.Slow}
	x.readLine()
	x.reproduce() // sets x.isReproduced
	return x
}

func (x *experiment) tip() *timeline.Point { return x.line[len(x.line)-1] }

// selectLine sets x.line to the part of the user's run that is compared. It starts just before the user first
// departs from the baseline, and reaches at most MaxRequestSteps to either side of the last fault. It may go
// beyond the cursor, since playing on would take those steps.
func (x *experiment) selectLine(t *timeline.Timeline) {
	a, line := x.account, t.Line()
	lastFault := a.Last(t).Fault.Step
	end := min(len(line)-1, lastFault+MaxRequestSteps)
	x.isCut = end < len(line)-1

	first := end
	whatIfStartsAtEnd := a.pending[line[end]].Start != nil // then all earlier steps belong to the baseline
	if !whatIfStartsAtEnd {
		for _, p := range a.ownSteps(line[:end+1]) {
			switch {
			case !a.departsFromBaseline(p):
				continue
			case p.Step < lastFault-MaxRequestSteps:
				x.hasOlderFaults = true
			default:
				first = min(first, p.Step-1)
			}
		}
	}
	x.line = slices.Clone(line[first : end+1])
}

// departsFromBaseline reports whether a comparison has to start before the step to p: the step is a fault of the
// user, follows a delay, starts a what-if, or changes how random durations are drawn.
func (a *Account) departsFromBaseline(p *timeline.Point) bool {
	s := a.steps[p]
	isFault := s.author == User && IsFault(p.Choice, p.Timing.Timed())
	changesDraws := p.Timing.Keyed != p.Parent.Timing.Keyed
	return isFault || s.delays != nil || s.start != nil || changesDraws
}

// findOrigin sets the run from which all sides start.
func (x *experiment) findOrigin(s *sim.Sim) {
	a, from := x.account, x.line[0]

	// What the user has done at that point is still pending, unless a next step has recorded it.
	pending := a.pending[from]
	if len(x.line) > 1 {
		pending = a.PendingBefore(x.line[1])
	}

	// The baseline is the scheduler, unless a what-if begins there or is under way.
	x.origin = newFreeRun(s.Fork(from))
	whatIf := cmp.Or(pending.Start, a.steps[from].run)
	followsScript := whatIf != nil && whatIf.phase != free
	if followsScript && a.IsWhatIf(x.tip()) {
		x.origin = *whatIf
	}
	x.origin.Keyed = cmp.Or(x.origin.Keyed, pending.Keyed)
}

// readLine plays the user's side to the end of the line, and collects its inputs and faults.
func (x *experiment) readLine() {
	a := x.account
	x.own = x.newSide()
	x.faults, x.inputs = nil, nil
	own := x.own

	for _, p := range x.line[1:] {
		x.addDelays(a.steps[p].delays)
		before := own.Fork
		isInput := x.isInput(&before, p)
		isScripted := own.follow(p, isInput)
		own.extendTrail()

		// Every side takes the script's steps and advances its clocks by itself.
		isClockWait := p.Choice.Verb == engine.Wait && p.Timing.Timed()
		if isInput && !isScripted && !isClockWait {
			after := own.Fork
			x.addStep(input{at: own.moment, choice: p.Choice, before: &before, after: &after})
		}
	}

	x.end = own.moment
	own.isPastLine = true
	if !x.isCut {
		x.addPendingInputs()
	}
}

// addPendingInputs adds the delays and the queued requests at the end of the line, which no step has recorded yet.
func (x *experiment) addPendingInputs() {
	a, own := x.account, x.own
	own.Keyed = a.InstructionsAt(x.tip()).Keyed
	x.addDelays(a.pending[x.tip()].Delays)

	for _, request := range a.Queued {
		own.inputs = append(own.inputs, input{at: x.end, choice: request.Choice, kind: queuedInput})
	}
	x.inputs = append(x.inputs, own.inputs...)
}

// isInput reports whether other runs have to be given the step to p, unless their script has it.
func (x *experiment) isInput(before *sim.Fork, p *timeline.Point) bool {
	author := x.account.AuthorOf(p)
	isUnscheduled := !p.Timing.Timed() || delay.IsRelease(p)
	if author == User || isUnscheduled {
		return true
	}
	if author == Script && before.IsInjected(p) {
		return true
	}

	// Normally, the scheduler of each run repeats the automatic requests and the random losses.
	isRequest := p.Choice.Verb == engine.CallOp
	isRandomLoss := p.Choice.Verb == engine.DropMsg && before.CanArrive(p.Choice)
	return x.isExplicit && (isRequest || isRandomLoss)
}

// addDelays adds the delays at the end of the user's side.
func (x *experiment) addDelays(deliveries []engine.Choice) {
	before := x.own.Fork
	for _, c := range deliveries {
		in := input{at: x.own.moment, choice: c, kind: delayInput, before: &before}
		x.addFault(in, DescribeDelay(before.World(), c))
	}
	x.own.delayAll(deliveries)
}

func (x *experiment) addFault(in input, name string) {
	in.faults = []int{len(x.faults)}
	x.faults = append(x.faults, Fault{Name: show.Clean(name), Choice: in.choice, Before: in.before.Point})
	x.inputs = append(x.inputs, in)
}

// addStep adds an input that is a step. A repair is tied to the faults that it ends, so that a run without
// them omits it too. The user's repair of what the script has broken counts as a fault itself.
func (x *experiment) addStep(in input) {
	p := in.after.Point
	in.faults = x.findEnded(p)
	isOwn := x.account.AuthorOf(p) == User
	mayEndOlderFault := isRepair(p.Choice) && x.hasOlderFaults // findEnded knows only those on the line
	endsFault := in.faults != nil || mayEndOlderFault

	if isOwn && IsFault(p.Choice, p.Timing.Timed()) && !endsFault {
		in.kind = faultInput
		x.addFault(in, Describe(in.before.World(), p.Choice))
		return
	}
	if isOwn && p.Choice.Verb == engine.DeliverMsg && !endsFault {
		x.isHandPicked = true
	}
	if p.Choice.Verb == engine.HealLink && len(x.origin.World().Cuts()) > 0 {
		in.faults = nil // every run starts with cut links, so every run gets this heal
	}
	x.inputs = append(x.inputs, in)
}

// findEnded returns the indexes of the faults that the step to p repairs or releases.
func (x *experiment) findEnded(p *timeline.Point) (ended []int) {
	c := p.Choice
	for i, fault := range slices.Backward(x.faults) {
		f := fault.Choice
		switch {
		case c.Verb == engine.RestartHost && f.Verb == engine.CrashHost && f.From == c.From:
			return []int{i}
		case f == c && delay.IsRelease(p):
			return []int{i}
		case c.Verb == engine.HealLink && (f.Verb == engine.CutLink || f.Verb == engine.PartitionHosts):
			ended = append(ended, i)
		}
	}
	return ended
}

// rerun returns a side at the origin that has only some of the faults.
func (x *experiment) rerun(has func(fault int) bool) *side {
	s := x.newSide()
	for _, in := range x.inputs {
		if in.faults == nil || slices.ContainsFunc(in.faults, has) {
			s.inputs = append(s.inputs, in)
		}
	}
	return s
}

// reproduce replays the baseline with all inputs, and reports whether that takes the same steps as the user's
// run. It also stores the answer in x.isReproduced.
func (x *experiment) reproduce() bool {
	s := x.rerun(func(int) bool { return true })
	endless := horizon{position: math.MaxInt, requests: math.MaxInt, playsOn: true, until: math.MaxInt64}

	x.isReproduced = true
	for x.isReproduced && s.Point.Step < x.tip().Step {
		hasMoved := s.advance(endless)
		i := s.Point.Step - x.line[0].Step
		x.isReproduced = hasMoved && i < len(x.line) && s.Point.Choice == x.line[i].Choice
	}
	return x.isReproduced
}
