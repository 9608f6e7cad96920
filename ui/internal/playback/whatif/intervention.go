package whatif

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/explain"
	"synod/ui/show"
)

// Intervention is the user's last fault or request on the way to a point.
type Intervention struct {
	Noun  string          // such as "drop" or "request"; "" if there is none
	Point *timeline.Point // the step that it took; nil for a request that is still queued, and for a delay
	Fault *timeline.Point // the step of the last fault, or at which a message was delayed; or nil

	Delay   engine.Choice   // if it is a delay, the delivery that waits
	Carrier *timeline.Point // and the first step after it, if there is one
	Faults  int             // how many faults lead to the point, without their repairs
}

// IsDelay reports whether the intervention has delayed a message.
func (i Intervention) IsDelay() bool { return i.Delay.Verb == engine.DeliverMsg }

// IsFault reports whether the user's choice c is a fault or a repair. Outside simulated time, firing a
// timer is only a choice among the steps that would happen anyway.
func IsFault(c engine.Choice, isTimed bool) bool {
	switch c.Verb {
	case engine.CallOp:
		return false
	case engine.FireTimer:
		if !isTimed {
			return false
		}
	}
	return Noun(c) != "" // only interventions have a noun
}

func isRepair(c engine.Choice) bool { return c.Verb == engine.RestartHost || c.Verb == engine.HealLink }

// ownSteps returns the steps on a line that have an input of the user, in order. Those before the last
// what-if belong to its baseline.
func (a *Account) ownSteps(line []*timeline.Point) (steps []*timeline.Point) {
	for _, p := range a.own {
		if p.On(line) {
			steps = append(steps, p)
		}
	}
	slices.SortFunc(steps, func(p, q *timeline.Point) int { return p.Step - q.Step })

	for i, p := range slices.Backward(steps) {
		if a.steps[p].start != nil {
			return steps[i:]
		}
	}
	return steps
}

// Last returns the user's last fault or request on the way to the cursor. Its Fault is a restart or a
// heal only if the user has broken nothing.
func (a *Account) Last(t *timeline.Timeline) Intervention {
	at, next := t.Cursor(), t.Next()

	// A delay is no step. One at the cursor is still pending, or the next step has recorded it.
	here := a.pending[at]
	if next != nil {
		here = a.PendingBefore(next)
	}

	// If that delay starts a what-if, the earlier inputs belong to the baseline.
	var last Intervention
	if startsHere := here.Start != nil && len(here.Delays) > 0; !startsHere {
		for _, p := range a.ownSteps(t.Line()[:at.Step+1]) {
			last.addDelays(a.steps[p].delays, p.Parent, p)
			if a.AuthorOf(p) == User {
				last.addStep(p)
			}
		}
	}
	last.addDelays(here.Delays, at, next)

	// A queued request has no step yet, but may be the most recent input.
	if n := len(a.Queued); n > 0 {
		request, latest := a.Queued[n-1], cmp.Or(last.Point, last.Fault)
		if latest == nil || request.Step >= latest.Step {
			return Intervention{Noun: Noun(request.Choice), Fault: last.Fault, Faults: last.Faults}
		}
	}
	return last
}

// addDelays counts each delay at a point as a fault, and makes the last of them the intervention. carrier
// is the next step, which records them, or nil.
func (i *Intervention) addDelays(deliveries []engine.Choice, at, carrier *timeline.Point) {
	for _, c := range deliveries {
		*i = Intervention{Noun: delayNoun, Fault: at, Delay: c, Carrier: carrier, Faults: i.Faults + 1}
	}
}

// addStep makes the user's step to p the last intervention, unless it is an ordinary step that was picked by hand.
func (i *Intervention) addStep(p *timeline.Point) {
	c := p.Choice
	next := Intervention{Noun: Noun(c), Point: p, Fault: i.Fault, Faults: i.Faults}
	switch {
	case delay.IsRelease(p):
		next.Noun = "release"
	case c.Verb == engine.CallOp:
		// A request can be undone, but is no fault.
	case !IsFault(c, p.Timing.Timed()):
		return
	case !isRepair(c):
		next.Fault = p
		next.Faults++
	case i.Faults == 0: // a repair of what the script has broken
		next.Fault = p
	}
	*i = next
}

const delayNoun = "delay"

var nouns = map[engine.Verb]string{
	engine.DropMsg: "drop", engine.DupMsg: "duplicate", engine.CrashHost: "crash", engine.RestartHost: "restart",
	engine.CutLink: "cut", engine.PartitionHosts: "partition", engine.HealLink: "heal", engine.FireTimer: "timeout",
	engine.AdvanceClock: "clock change", engine.CallOp: "request",
}

// Noun returns the name of an intervention that takes the choice c.
func Noun(c engine.Choice) string { return nouns[c.Verb] }

// Describe returns a phrase such as "the drop of P1's Prepare to A1". w is the state before c.
func Describe(w *engine.World, c engine.Choice) string {
	phrase := "the " + Noun(c)
	switch {
	case c.Verb == engine.CallOp:
		return nameRequest(w, c)
	case c.Verb == engine.DeliverMsg:
		return "the release of " + NameMessage(w, c)
	case c.Verb.OfMessage():
		return phrase + " of " + NameMessage(w, c)
	case c.Verb == engine.PartitionHosts:
		names := prose.FormatEach(smallestSide(c), func(host engine.NodeID) string { return nameNode(w, host) })
		return phrase + " that cuts off " + prose.List(names)
	case c.Verb == engine.CrashHost && c.Kind != "":
		return "the loss of " + nameNode(w, c.From) + "'s " + c.Kind
	case c.To != "":
		return phrase + " between " + nameNode(w, c.From) + " and " + nameNode(w, c.To)
	case c.From != "":
		return phrase + " of " + nameNode(w, c.From)
	}
	return phrase
}

// DescribeDelay is like Describe for the delay of the delivery c.
func DescribeDelay(w *engine.World, c engine.Choice) string {
	return "the delay of " + NameMessage(w, c)
}

func nameNode(w *engine.World, id engine.NodeID) string { return show.OnScreen(w.System(), string(id)) }

// smallestSide returns the hosts of the first side of a partition that no other is smaller than.
func smallestSide(partition engine.Choice) (smallest []engine.NodeID) {
	for side := range strings.SplitSeq(partition.Key, "|") {
		var hosts []engine.NodeID
		for host := range strings.FieldsSeq(side) {
			hosts = append(hosts, engine.NodeID(host))
		}
		if smallest == nil || len(hosts) < len(smallest) {
			smallest = hosts
		}
	}
	return smallest
}

// NameMessage returns the message that a choice in w acts on, such as "P1's Prepare to A1".
func NameMessage(w *engine.World, c engine.Choice) string {
	kind := c.Kind
	for _, e := range w.Flight() {
		if e.Choice(c.Verb).SameAddress(c) {
			kind = explain.NameKind(w.System(), e.Message)
		}
	}
	return nameNode(w, c.From) + "'s " + kind + " to " + nameNode(w, c.To)
}

// UndoHint describes what the undo key does, or returns "" if it does nothing.
func (i Intervention) UndoHint() string {
	if i.Noun == "" {
		return ""
	}
	return "undo the " + i.Noun
}

// CompareHint describes the comparison, to follow UndoHint, or returns "" if there is no fault.
func (i Intervention) CompareHint() string {
	switch {
	case i.Fault == nil:
		return ""
	case i.Faults > 1:
		return "compare with the run without your faults"
	case i.Fault == i.Point || i.IsDelay():
		return "compare with the run without it"
	}
	return "compare with the run without your fault"
}
