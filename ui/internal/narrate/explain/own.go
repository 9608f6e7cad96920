package explain

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/fault"
)

// userWording is the wording of a fault for the user who has injected it.
type userWording struct {
	headline string
	reason   ranked.Text
}

// AsOwnFault returns the moment of a fault as it is told to the user who has injected it. The usual
// wording blames the network for a lost or duplicated message.
func (m Moment) AsOwnFault() Moment {
	if m.byUser != nil {
		m.Headline, m.IsDeclared = m.byUser.headline, true
		m.SetReason(m.byUser.reason)
	}
	return m
}

// AsDeliberateDrop returns the moment of a user's drop, in the step to p, as it is told to others. It does not blame the network.
func (m Moment) AsDeliberateDrop(p *timeline.Point) Moment {
	if m.byUser != nil {
		m.Headline, m.IsDeclared = narrate.Clean(NameMessage(p.Parent.State(), p.Choice))+" is "+fault.Of(p.Choice.Verb).Past+".", true
	}
	return m
}

// describeIsolation returns a headline for a partition between one node and all others, and else "".
func (f momentFinder) describeIsolation() string {
	c := f.step.Choice
	if c.Verb != engine.PartitionHosts {
		return ""
	}

	sides := c.Groups()
	lone := slices.IndexFunc(sides, func(side []engine.HostID) bool { return len(side) == 1 })
	if len(sides) != 2 || lone < 0 || len(sides[1-lone]) != len(f.sys.Hosts())-1 {
		return ""
	}
	return narrate.Clean("The partition isolates " + nameNode(f.sys, engine.NodeID(sides[lone][0])) + ".")
}

// describeAsUserAction words a drop or a duplicate as the user's action: "You dropped A1's Promise to P1." The first
// sentence of its effect joins the headline if it fits. An effect that blocks the cluster stays whole, because a pane
// moves it to a line of its own.
func (f momentFinder) describeAsUserAction(effect ranked.Text, blocksCluster bool) *userWording {
	c := f.step.Choice
	action := narrate.Clean(fmt.Sprintf("You %s %s's %s", fault.Of(c.Verb).Past, nameNode(f.sys, c.From), NameKind(f.sys, f.step.Taken)))
	receiver := nameNode(f.sys, c.To)
	headline := action + " to " + receiver + "."
	why := narrate.Clean(narrate.Step(f.step).Why)

	first, rest := effect.CutFirst()
	fitsInHeadline := first != "" && len(headline+first) < maxHeadline
	if blocksCluster || !fitsInHeadline {
		return &userWording{headline: headline, reason: effect.Add(ranked.Background, why)}
	}

	// Do not name the receiver twice in a row: "… to P2. P2 can …" could be misread as the ballot number 2.P2.
	if strings.HasPrefix(first, receiver+" ") {
		headline = action + "."
	}
	return &userWording{headline: headline + " " + first, reason: rest.Add(ranked.Background, why)}
}
