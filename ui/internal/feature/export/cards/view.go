package cards

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
)

// View returns the input for drawing card c of a lesson. at is the card's index;
// those of the exercise and after it lie beyond the story.
func View(story *session.Story, c session.Card, at int) *diagram.View {
	v := &diagram.View{World: c.Point.World, HidesVersions: slices.Contains(strings.Fields(c.Hidden), "vectors")}
	subject := c.Subject()
	v.MentionedNodes, v.MentionedColumns = subject.Nodes, subject.Columns
	if c.Point.Parent != nil {
		v.Before = c.Point.Parent.World
	}
	if c.Kind != session.ExerciseCard && at < len(story.Cards) && len(v.World.Flight()) > maxUnabridgedMessages {
		then := story.Cards[at].Then
		v.IsObsolete = func(m *engine.Message) bool {
			return !isMentioned(m, v) && !slices.ContainsFunc(then, func(c engine.Choice) bool {
				return c.Verb == engine.DeliverMsg && c.From == m.From && c.To == m.To &&
					(c.Kind == "" || c.Kind == m.Kind) && (c.Key == "" || c.Key == m.Key)
			})
		}
	}
	return v
}

// maxUnabridgedMessages is the number of messages in flight up to which a card labels all of them.
const maxUnabridgedMessages = 3

// isMentioned reports whether the card's text names the sender of a request, or both ends of a reply.
func isMentioned(m *engine.Message, v *diagram.View) bool {
	kind := v.World.System().Protocol().Kind(m.Kind)
	return slices.Contains(v.MentionedNodes, m.From) && (slices.Contains(v.MentionedNodes, m.To) || (kind != nil && !kind.Reply))
}

// NetworkView returns the input for drawing card c as a network, given its View.
func NetworkView(c session.Card, v *diagram.View) *network.View {
	out := &network.View{View: *v, At: c.Point, Highlight: v.MentionedNodes, NamesDots: true}
	isPassedOver := func(h engine.HostID) bool {
		return !slices.Contains(v.MentionedNodes, engine.NodeID(h)) && !slices.Contains(strings.Fields(c.Hidden), string(h))
	}
	switch {
	case c.Verdict != "":
		out.Highlight, out.AtFault = nil, runningNodes(v.World, v.MentionedNodes)
	case c.Hidden != "" && !slices.ContainsFunc(v.World.System().Hosts(), isPassedOver):
		out.Highlight = nil // the text names every card, and so singles out none
	}
	if c.Crash != "" {
		out.Next = engine.Choice{Verb: engine.CrashHost, From: engine.NodeID(c.Crash)}
	}
	return out
}

// runningNodes returns those of the nodes that are up, or all of them if none is.
func runningNodes(w *engine.World, nodes []engine.NodeID) []engine.NodeID {
	up := slices.DeleteFunc(slices.Clone(nodes), func(id engine.NodeID) bool { return !w.Up(id) })
	if len(up) == 0 {
		return nodes
	}
	return up
}

const (
	noteTryAll  = "Try it: run the model checker, which tries every order of the messages. Can anything go wrong?"
	noteTryRule = "Try it: switch the rule “%s” %s, and let the model checker try every order of the messages."
)

// Trial returns the instruction for a card of kind session.TrialCard.
func Trial(c session.Card) string {
	rule, on := c.Entry.Rule()
	if rule == "" {
		return noteTryAll
	}
	name := rule
	if r := c.Point.World.System().Protocol().Rule(rule); r != nil && r.Name != "" {
		name = r.Name
	}
	return fmt.Sprintf(noteTryRule, narrate.Clean(name), map[bool]string{true: "on", false: "off"}[on])
}
