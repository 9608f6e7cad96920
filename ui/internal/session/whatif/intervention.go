package whatif

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/recap"
)

// Intervention is the user's last fault or request on the way to a point.
type Intervention struct {
	Noun  string          // such as "drop" or "request"; "" if there is none
	Point *timeline.Point // the step that it took; nil for a request that is still queued, and for a delay
	Fault *timeline.Point // the step of the last fault, or at which a message was delayed; or nil

	Delay          engine.Choice   // if it is a delay, the delivery that waits
	StepAfterDelay *timeline.Point // and the first step after it, if there is one
	FaultCount     int             // how many faults lead to the point, without their repairs

	wipe *timeline.Point // the last one, or nil; see isWipe
}

// ComparedPoint returns the point that a comparison is about: the last fault or wipe, or nil.
func (i Intervention) ComparedPoint() *timeline.Point {
	if i.wipe != nil && (i.Fault == nil || i.wipe.Step > i.Fault.Step) {
		return i.wipe
	}
	return i.Fault
}

// IsDelay reports whether the intervention has delayed a message. i.Delay is then that message's delivery, and otherwise zero.
func (i Intervention) IsDelay() bool { return i.Delay.Verb == engine.DeliverMsg }

// IsFault reports whether the user's choice c disturbs the run. Repairs, such as a restart, count too.
func IsFault(c engine.Choice, isTimed bool) bool {
	switch c.Verb {
	case engine.CallOp:
		return false
	case engine.FireTimer:
		// In simulated time, the user makes the timer fire early. Otherwise timers have no due time, and firing
		// one is an ordinary step.
		return isTimed
	default:
		return fault.Of(c.Verb) != nil
	}
}

// isWipe reports whether c assumes that a node has lost its disk. A comparison takes that for a fault. Undo skips it, like
// any assumption.
func isWipe(c engine.Choice) bool { return c.Verb == engine.Assume && c.Key == engine.Wiped }

// isComparedFault reports whether a comparison leaves the user's step to p out of its baseline.
func isComparedFault(p *timeline.Point) bool {
	return IsFault(p.Choice, p.Timing.Timed()) || isWipe(p.Choice)
}

func isRepair(c engine.Choice) bool { return fault.Of(c.Verb).IsRepair() }

// userStepsSinceWhatIfStart returns the steps on a line in which the user has had a part, in order. If what-ifs start on the
// line, the list begins with the latest start, because a what-if takes all earlier steps as given.
func (l *InputLog) userStepsSinceWhatIfStart(line []*timeline.Point) (steps []*timeline.Point) {
	for _, p := range l.userSteps {
		if p.On(line) {
			steps = append(steps, p)
		}
	}
	slices.SortFunc(steps, func(p, q *timeline.Point) int { return p.Step - q.Step })

	for i, p := range slices.Backward(steps) {
		if l.steps[p].startedWhatIf != nil {
			return steps[i:]
		}
	}
	return steps
}

// LastIntervention returns the user's last fault or request on the way to the cursor, which is the action that undo takes back.
func (l *InputLog) LastIntervention(t *timeline.Timeline) Intervention {
	last := l.lastApplied(t)
	queue := l.Queued(t)
	if len(queue) == 0 {
		return last
	}

	// A request that is queued for a busy client has no step yet, but may be more recent.
	queued := queue[len(queue)-1]
	if at := last.appliedAt(); at != nil && at.Step > queued.Step {
		return last
	}
	return last.followedBy(queued.Choice)
}

// appliedAt returns the point at which the intervention has taken effect, or nil if there is none. That is normally
// i.Point, the result of the intervention's own step.
func (i Intervention) appliedAt() *timeline.Point {
	if i.IsDelay() { // a delay takes no step, and Fault is the point at which the message was held back
		return i.Fault
	}
	return i.Point
}

// followedBy returns a new intervention for the user's choice c, which comes after i. The point of the latest
// fault and the number of faults describe the whole run so far, so they carry over.
func (i Intervention) followedBy(c engine.Choice) Intervention {
	return Intervention{Noun: Noun(c), Fault: i.Fault, FaultCount: i.FaultCount, wipe: i.wipe}
}

// lastApplied returns the user's last intervention up to the cursor: a fault, a repair, a request that has been
// sent, or the delay of a message. It returns the zero Intervention if there is none.
func (l *InputLog) lastApplied(t *timeline.Timeline) Intervention {
	cursor, next := t.Cursor(), t.Next()
	upToCursor := t.Line()[:cursor.Step+1]

	// Delaying a message takes no step, so the latest delays lie between the cursor and the next step.
	atCursor := l.actionsBetween(cursor, next)
	if len(atCursor.Delays) == 0 {
		return l.lastOnLine(upToCursor)
	}

	// The result also counts the earlier faults. But if the delays start a what-if, the earlier
	// steps are only its setup, and the count starts at zero.
	var earlier Intervention
	if atCursor.NewWhatIf == nil {
		earlier = l.lastOnLine(upToCursor)
	}
	return earlier.followedByDelays(cursor, next, atCursor.Delays)
}

// lastOnLine returns the user's last intervention on a line of steps, since the start of the what-if. It visits the
// user's steps in order. Each intervention replaces the previous one, but carries over the running count of faults.
func (l *InputLog) lastOnLine(line []*timeline.Point) (last Intervention) {
	for _, p := range l.userStepsSinceWhatIfStart(line) {
		// The user has delayed messages just before the step, or has taken the step, or both.
		record := l.steps[p]
		last = last.followedByDelays(p.Parent, p, record.userDelays)
		if record.author == User {
			last = last.afterStep(p)
		}
	}
	return last
}

// followedByDelays returns the intervention that replaces i as the user's latest when the user delays some
// deliveries at the point p. It describes the last of the delays, and counts each as a fault. next is the step
// after p, or nil. Without deliveries, the result is i.
func (i Intervention) followedByDelays(p, next *timeline.Point, deliveries []engine.Choice) Intervention {
	if len(deliveries) == 0 {
		return i
	}

	return Intervention{
		Noun:           delayNoun, // for hints such as "undo the delay"
		Delay:          deliveries[len(deliveries)-1],
		StepAfterDelay: next, // undo needs this step, because the delay is stored with it
		Fault:          p,    // where the latest fault has happened; a comparison covers the steps around it
		FaultCount:     i.FaultCount + len(deliveries),
	}
}

// afterStep returns the user's last intervention after the user has taken the step to p. i is the previous intervention.
// The result's Fault is the point that a comparison is about: the user's latest fault or, if there is none, latest repair.
func (i Intervention) afterStep(p *timeline.Point) Intervention {
	c := p.Choice
	next := i.followedBy(c)
	next.Point = p

	switch {
	case delay.IsRelease(p):
		next.Noun = fault.Release.Noun
	case c.Verb == engine.CallOp:
		// A request is an intervention, but not a fault.
	case isRepair(c):
		if i.FaultCount == 0 { // the user repairs the script's fault
			next.Fault = p
		}
	case IsFault(c, p.Timing.Timed()):
		next.Fault = p
		next.FaultCount++
	case isWipe(c):
		next = i
		next.wipe = p
	default: // an ordinary step that the user has picked is not an intervention
		return i
	}
	return next
}

var delayNoun = fault.Delay.Noun

// Noun returns the name of an intervention that takes the choice c.
func Noun(c engine.Choice) string {
	if kind := fault.Of(c.Verb); kind != nil {
		return kind.Noun
	}
	if c.Verb == engine.CallOp {
		return "request"
	}
	return ""
}

// Describe returns a phrase such as "the drop of P1's Prepare to A1". w is the state before c.
func Describe(w *engine.World, c engine.Choice) string {
	phrase := "the " + Noun(c)
	switch {
	case c.Verb == engine.CallOp:
		return recap.NameRequest(w, c)
	case c.Verb == engine.DeliverMsg: // of a message that the user had delayed
		return "the " + fault.Release.Noun + " of " + explain.NameMessage(w, c)
	case c.Verb.OfMessage():
		return phrase + " of " + explain.NameMessage(w, c)
	case c.Verb == engine.PartitionHosts:
		names := prose.FormatEach(smallestGroup(w, c), func(host engine.HostID) string { return recap.NameNode(w, engine.NodeID(host)) })
		return phrase + " that cuts off " + prose.List(names)
	case c.Verb == engine.CrashHost && c.Kind != "": // Kind is the storage that the crash destroys
		return "the loss of " + recap.NameNode(w, c.From) + "'s " + c.Kind
	case c.Late():
		return "a late message from " + recap.NameNode(w, c.From) + " to " + recap.NameNode(w, c.To)
	case isWipe(c):
		return "the loss of " + recap.NameNode(w, c.From) + "'s disk"
	case c.Verb == engine.Assume:
		return "the state “" + narrate.WithDisplayNames(w.System(), string(c.From)+" "+c.Key) + "”"
	case c.Verb == engine.CutLink && c.N == engine.OneWay:
		return phrase + " from " + recap.NameNode(w, c.From) + " to " + recap.NameNode(w, c.To)
	case c.To != "": // "the cut between A and B"
		return phrase + " between " + recap.NameNode(w, c.From) + " and " + recap.NameNode(w, c.To)
	case c.From != "": // "the restart of A"
		return phrase + " of " + recap.NameNode(w, c.From)
	}
	return phrase
}

// DescribeDelay is like Describe for the delay of the delivery c.
func DescribeDelay(w *engine.World, c engine.Choice) string {
	return "the " + fault.Delay.Noun + " of " + explain.NameMessage(w, c)
}

// smallestGroup returns the side of a partition that weighs least: C for "A B | C", and also for "A B". The status
// line calls the same side cut off. In a tie, that is the side without the first voter.
func smallestGroup(w *engine.World, partition engine.Choice) []engine.HostID {
	sys, sides := w.System(), partition.Groups()
	named := slices.Concat(sides...)
	if rest := slices.DeleteFunc(slices.Clone(sys.Hosts()), func(h engine.HostID) bool { return slices.Contains(named, h) }); len(rest) > 0 {
		sides = append(sides, rest)
	}

	weigh := func(side []engine.HostID) []int {
		isVoterInside := func(n engine.NodeSpec) bool { return outlook.IsVoter(sys, n.ID) && slices.Contains(side, n.Host) }
		return []int{outlook.WeighSide(w, side), -slices.IndexFunc(sys.Nodes(), isVoterInside)}
	}
	return slices.MinFunc(sides, func(a, b []engine.HostID) int { return slices.Compare(weigh(a), weigh(b)) })
}

// UndoHint describes what the undo key does, or returns "" if it does nothing.
func (i Intervention) UndoHint() string {
	if i.Noun == "" {
		return ""
	}
	return "undo the " + i.Noun
}

// CompareHint describes what the compare key does, or returns "" if there is no fault. The text follows a hint
// such as "undo the crash", so it says "it" if the intervention to undo is the fault itself.
func (i Intervention) CompareHint() string {
	lastFaultAt := i.Fault
	undoesTheFault := i.appliedAt() == lastFaultAt

	switch {
	case lastFaultAt == nil:
		return ""
	case i.FaultCount > 1 || i.wipe != nil:
		return "compare with the run without your faults"
	case undoesTheFault:
		return "compare with the run without it"
	}
	return "compare with the run without your fault"
}
