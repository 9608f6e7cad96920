package runview

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
)

// scriptUse records the steps that a script takes, and how long it needs each message.
type scriptUse struct {
	choices  map[engine.Choice]bool
	lastStep map[engine.Choice]int // by a message's delivery: the last step that takes or mentions the message
}

// addStep records the step to p.
func (u scriptUse) addStep(p *timeline.Point) {
	u.choices[p.Choice] = true
	if p.Choice.Verb.OfMessage() {
		u.extend(p.Choice, p.Step)
	}
}

// addNote records the messages in flight that a note at p mentions: it has their name, and names one of their ends.
func (u scriptUse) addNote(p *timeline.Point, text string) {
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
func (u scriptUse) extend(c engine.Choice, step int) {
	key := deliveryOf(c)
	u.lastStep[key] = max(u.lastStep[key], step)
}

// isAbandoned reports whether the script neither takes nor mentions a message from a step on.
func (u scriptUse) isAbandoned(m *engine.Message, step int) bool {
	return u.lastStep[deliveryOf(m.Choice(engine.DeliverMsg))] < step
}

// deliveryOf returns the delivery of the message that a choice acts on.
func deliveryOf(c engine.Choice) engine.Choice {
	return engine.Choice{Verb: engine.DeliverMsg, From: c.From, To: c.To, Kind: c.Kind, Key: c.Key, Text: c.Text}
}
