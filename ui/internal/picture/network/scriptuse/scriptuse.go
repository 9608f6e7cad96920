// Package scriptuse finds the messages that a script has no further use for, so that its pictures can set them aside.
package scriptuse

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/picture/network"
)

// MaxEntries is how much of a script is played in advance.
const MaxEntries = 400

// Use records the steps that a script takes, and how long it needs each message.
type Use struct {
	choices  map[engine.Choice]bool
	lastStep map[engine.Choice]int // by a message's delivery: the last step that takes or mentions the message
}

// Scan returns the states on all branches of a script, up to its first step in simulated time. A recording of a
// running cluster thus looks as the cluster did. If that is the whole script, it also returns what the script uses.
func Scan(s *script.Script, start *engine.World) ([]*engine.World, Use) {
	states := []*engine.World{start}
	use := Use{choices: map[engine.Choice]bool{}, lastStep: map[engine.Choice]int{}}
	player := script.NewPlayer(s, start)
	for range MaxEntries {
		event, more := player.Next()
		if !more {
			return states, use
		}
		if event.Point.Timing.Timed() {
			break
		}

		if w := event.Point.World; w != states[len(states)-1] {
			states = append(states, w)
			use.addStep(event.Point)
		}
		if e := event.Entry; e != nil && (e.Kind == script.Narrate || e.Kind == script.Ask) {
			use.addNote(event.Point, e.Text)
		}
	}
	return states, Use{}
}

// MarkAbandoned tells the view of p which messages the script has abandoned, if the script has chosen that step. It tells
// nothing while a question is open, because what a script does later might answer it.
func (u Use) MarkAbandoned(view *network.View, p *timeline.Point) {
	if view.HasOpenQuestion || !u.choices[p.Choice] {
		return
	}

	view.Abandoned = func(m *engine.Message) bool { return u.isAbandoned(m, p.Step) }
	if p.State().System().Protocol().Outside { // a shrunk counterexample abandons so many that even new ones are grey
		view.IsObsolete = view.Abandoned
	}
}

// addStep records the step to p.
func (u Use) addStep(p *timeline.Point) {
	u.choices[p.Choice] = true
	if p.Choice.Verb.OfMessage() {
		u.extend(p.Choice, p.Step)
	}
}

// addNote records the messages in flight that a note at p mentions: it has their name, and names one of their ends.
func (u Use) addNote(p *timeline.Point, text string) {
	sys := p.World.System()
	named := script.SubjectOf(text, sys).Nodes
	isNamed := func(id engine.NodeID) bool {
		return slices.ContainsFunc(named, func(other engine.NodeID) bool { return sys.HostIndex(other) == sys.HostIndex(id) })
	}

	text = strings.ToLower(text)
	for _, m := range p.World.Flight() {
		hasName := func(name string) bool { return name != "" && strings.Contains(text, strings.ToLower(name)) }
		if (isNamed(m.From) || isNamed(m.To)) && slices.ContainsFunc(namesOf(sys, m.Message), hasName) {
			u.extend(m.Choice(engine.DeliverMsg), p.Step)
		}
	}
}

// namesOf returns the names that an author may use for a message.
func namesOf(sys *engine.System, m *engine.Message) []string {
	names := []string{m.Kind}
	if kind := sys.Protocol().Kind(m.Kind); kind != nil {
		names = append(names, kind.Name)
	}
	return names
}

// extend records that the message of a choice is needed at a step.
func (u Use) extend(c engine.Choice, step int) {
	key := deliveryOf(c)
	u.lastStep[key] = max(u.lastStep[key], step)
}

// isAbandoned reports whether the script neither takes nor mentions a message from a step on.
func (u Use) isAbandoned(m *engine.Message, step int) bool {
	return u.lastStep[deliveryOf(m.Choice(engine.DeliverMsg))] < step
}

// deliveryOf returns the delivery of the message that a choice acts on.
func deliveryOf(c engine.Choice) engine.Choice {
	return engine.Choice{Verb: engine.DeliverMsg, From: c.From, To: c.To, Kind: c.Kind, Key: c.Key, Text: c.Text}
}
