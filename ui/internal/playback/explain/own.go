package explain

import (
	"fmt"
	"strings"

	"synod/engine"
	"synod/ui/show"
)

// ownForm is the wording of a fault for the user who has injected it.
type ownForm struct{ headline, reason string }

// ForInjector returns the moment of a fault as it is told to the user who has injected it. The usual
// wording blames the network for a lost or duplicated message.
func (m Moment) ForInjector() Moment {
	if m.own != nil {
		m.Headline, m.Reason, m.IsDeclared = m.own.headline, m.own.reason, true
	}
	return m
}

// describeOwnFault words a drop or a duplicate as the user's action: "You dropped A1's Promise to P1." The
// first sentence of the consequence moves into the headline if it fits, unless the fault blocks the cluster.
func (f momentFinder) describeOwnFault(consequence string, blocks bool) *ownForm {
	c, verb := f.step.Choice, "dropped"
	if c.Verb == engine.DupMsg {
		verb = "duplicated"
	}

	name := func(id engine.NodeID) string { return nameNode(f.sys, id) }
	action := show.Clean(fmt.Sprintf("You %s %s's %s", verb, name(c.From), NameKind(f.sys, f.step.Taken)))
	headline := action + " to " + name(c.To) + "."

	verdict, rest := cutSentence(consequence)
	fitsOnLine := len(headline+verdict) < maxHeadline
	if verdict != "" && !blocks && fitsOnLine {
		if strings.HasPrefix(verdict, name(c.To)+" ") { // "to P2. P2" would read as a ballot
			headline = action + "."
		}
		headline += " " + verdict
		consequence = rest
	}
	return &ownForm{headline, strings.TrimSpace(consequence + " " + show.Clean(show.Step(f.step).Why))}
}
