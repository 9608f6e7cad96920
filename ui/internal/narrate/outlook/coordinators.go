package outlook

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/subject"
	"synod/engine/timeline"
)

// Coordinators reports which nodes of a store still act as coordinators in one state. A node cannot tell that by itself,
// because it may wait for a reply that can never arrive.
type Coordinators struct {
	subject.Coordination
	world *engine.World

	HidesQuorums bool // a lesson has yet to introduce the term

	// Both may be nil.
	LastStep  *engine.Step               // a message that it has delivered still counts
	Abandoned func(*engine.Message) bool // reports whether a script will never deliver a message
}

// FindCoordinators returns those of the state w, or nil if its protocol has none. at is the point of w, or nil if unknown.
func FindCoordinators(w *engine.World, at *timeline.Point) *Coordinators {
	history := declare.Of(w.System()).History
	if history == nil || history.Coordination == nil {
		return nil
	}

	if at == nil {
		return &Coordinators{Coordination: history.Coordination(history.Observe(w)), world: w}
	}
	return &Coordinators{Coordination: history.Coordination(ObserverAt(at)), world: w}
}

// IsServing reports whether a coordinator has yet to answer, or a message that concerns it can arrive or just has.
func (cs *Coordinators) IsServing(c subject.Coordinator) bool {
	if !c.HasAnswered {
		return c.Outcome == nil
	}

	last := cs.LastStep
	hasJustArrived := last != nil && last.Choice.Verb == engine.DeliverMsg && last.Taken != nil && c.Concerns(last.Taken)
	return hasJustArrived || cs.canAnyArrive(c.Concerns)
}

// HasTraffic reports whether a message can arrive that belongs to any request which a node has coordinated.
func (cs *Coordinators) HasTraffic(node engine.NodeID) bool {
	return cs.canAnyArrive(func(m *engine.Message) bool {
		_, by := cs.ServedBy(m)
		return by == node
	})
}

func (cs *Coordinators) canAnyArrive(matches func(*engine.Message) bool) bool {
	w, sys := cs.world, cs.world.System()
	return slices.ContainsFunc(w.Flight(), func(m engine.Envelope) bool {
		if !matches(m.Message) || !w.Up(m.To) || w.Cut(sys.HostOf(m.From), sys.HostOf(m.To)) {
			return false
		}
		return cs.Abandoned == nil || sys.Role(m.To).Client || !cs.Abandoned(m.Message) // a client waits all the same
	})
}

// ListTallies returns the requests for which a node has a tally to show: those that it serves, and the latest one if that
// compares replies. Such a read is last. Each tally names its request, or else its client; beside other keys, it also
// names its key. isLocal limits them to those that the node itself remembers.
func (cs *Coordinators) ListTallies(node engine.NodeID, isLocal bool, hasOtherKey func(string) bool) (served []subject.Coordinator) {
	w := cs.world
	for _, name := range w.System().NodeNames() {
		id := engine.NodeID(name)
		if !w.System().Role(id).Client || !w.Up(node) {
			continue
		}

		c := cs.CoordinatorOf(w, id)
		isShown := c.Stage == subject.Open
		if !isLocal {
			isShown = cs.IsServing(c) || (c.Compares && c.IsCurrent && c.HasAnswered)
		}
		switch {
		case !isShown || c.Node != node || c.Tally.Value == nil:
		case c.Compares:
			served = append(served, c)
		default:
			c.Written, c.Replies = nil, nil // the node's own versions say enough
			served = slices.Insert(served, 0, c)
		}
	}

	areAlike := len(served) > 1 && served[0].Request == served[1].Request
	for i, c := range served {
		owner, counted := c.Request, c.Tally.Label
		if c.HasTimedOut { // those words need their subject
			owner, counted = "", c.Request+" timed out"
		} else if c.HasReadQuorum && !cs.HidesQuorums {
			owner, counted = "read", "quorum"
		}

		switch {
		case areAlike:
			owner = string(c.Tally.Tint.By) + "'s"
		case c.Request == "" || !hasOtherKey(c.Key):
		case c.Compares || c.HasTimedOut:
			owner = c.Key + "'s"
		case len(c.Request+" "+c.Key) <= len("read quorum"): // a longer label would displace who has answered
			owner, counted = c.Request, c.Key
		}
		served[i].Tally.Label = strings.TrimSpace(owner + " " + counted)
	}
	return served
}
