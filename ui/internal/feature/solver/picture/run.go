package picture

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/consistency"
	"synod/ui/internal/feature/solver/textbook/clocks"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
)

// stampLevels maps the diagrams of events to what they show.
var stampLevels = map[string]stampLevel{
	session.DiagramEvents:  noStamps,
	session.DiagramLamport: lamportStamps,
	session.DiagramVectors: bothStamps,
}

// The fields of nodes that diagrams show, if a protocol has them.
const (
	lamportField = "lamport" // replaces the computed Lamport timestamps, so that a broken clock shows
	copyField    = "copy"    // is drawn below a history
)

// OfCard draws the run up to a card as the card's diagram. On a verdict it marks what is at fault.
func OfCard(c session.Card) *Picture {
	if page := AlgorithmOf(c); page != nil {
		return drawAlgorithm(page)
	}
	if g, ok := comparisonOf(c); ok {
		return g.draw()
	}
	if c.Diagram != session.DiagramHistory {
		d := eventsOf(c.Point)
		return drawDiagram(d, stampLevels[c.Diagram], findEventsAtFault(c, d))
	}
	h := historyOf(c.Point)
	p := drawHistory(h, findCulprits(c, h))
	if copies := copiesOf(c); copies.columns != nil {
		p.addBelow(copies.draw())
	}
	return p
}

// findEventsAtFault returns, for a verdict, the last event and the send of the message that it receives.
func findEventsAtFault(c session.Card, d *clocks.Stamped) []int {
	last := len(d.Events) - 1
	if c.Verdict == "" || last < 0 {
		return nil
	}
	return []int{last, d.Sender[last]}
}

// findCulprits returns, for a verdict, the clients that it is about and the operation that has just returned.
func findCulprits(c session.Card, h consistency.History) (found culprits) {
	if c.Verdict == "" {
		return found
	}
	for _, id := range c.Subject().Nodes {
		found.clients = append(found.clients, slices.Index(h.Clients, c.Point.State().System().Protocol().NodeName(id)))
	}
	for i, o := range h.Ops {
		if o.End == float64(c.Point.Step) {
			found.ops = append(found.ops, i)
		}
	}
	return found
}

// copiesOf returns a column for each node that has a copy, with the rows of text on its card. It has no
// columns if the card hides the copies.
func copiesOf(c session.Card) grid {
	g, w := grid{corner: "now", padding: 14}, c.Point.State()
	if slices.Contains(strings.Fields(c.Hidden), copyField) {
		return g
	}
	nodes := w.System().Nodes()
	for _, n := range nodes {
		node, ok := w.Node(n.ID).(engine.CardNode)
		if !ok || fieldText(w.Node(n.ID), copyField) == "" {
			continue
		}
		card := node.Card()
		for _, row := range card.Rows {
			if row.Text == "" {
				continue
			}
			if !slices.Contains(g.names, row.Label) {
				g.names = append(g.names, row.Label)
				g.cells = append(g.cells, make(network.Line, len(nodes)))
			}
			g.cells[slices.Index(g.names, row.Label)][len(g.columns)].Text = row.Text
		}
		g.columns = append(g.columns, strings.TrimSpace(card.State+" "+w.System().Protocol().NodeName(n.ID)))
	}
	g.remarks = make([]string, len(g.names))
	return g
}

// fieldText returns the value of a node's field, or "" if it has no such field.
func fieldText(n engine.Node, id string) string {
	for _, f := range n.Fields() {
		if f.ID == id {
			return f.Text
		}
	}
	return ""
}

// DescribeCard returns what OfCard draws as sentences.
func DescribeCard(c session.Card) (lines []string) {
	if page := AlgorithmOf(c); page != nil {
		return page.DescribeAllLines()
	}
	if g, ok := comparisonOf(c); ok {
		return g.describe()
	}
	if c.Diagram == session.DiagramHistory {
		h := historyOf(c.Point)
		for i, o := range h.Ops {
			when := fmt.Sprintf("from step %v to step %v", o.Start, o.End)
			if o.End == consistency.Pending {
				when = fmt.Sprintf("since step %v", o.Start)
			} else if o.End == o.Start {
				when = fmt.Sprintf("at step %v", o.Start)
			}
			lines = append(lines, strings.Replace(h.Label(i), ":", ": ", 1)+", "+when+".")
		}
		return append(lines, copiesOf(c).describe()...)
	}
	d := eventsOf(c.Point)
	for i, e := range d.Events {
		lines = append(lines, strings.Join(append([]string{e.Name + ": " + e.Action()}, stampLevels[c.Diagram].format(d, i)...), ", ")+".")
	}
	return lines
}

// historyOf returns the reads and writes of a run, timed by their steps. An operation is a read if
// it has one argument, its key, and a write if it has a key and a value.
func historyOf(at *timeline.Point) consistency.History {
	h, sys := consistency.History{Timed: true}, at.World.System()
	var clients []engine.NodeID
	for _, n := range sys.Nodes() {
		if len(sys.Role(n.ID).Calls) > 0 {
			clients, h.Clients = append(clients, n.ID), append(h.Clients, sys.Protocol().NodeName(n.ID))
		}
	}
	var ids []string
	for _, p := range at.Line() {
		for _, op := range p.State().History().Ops() {
			if len(op.Args) == 0 {
				continue
			}
			if !slices.Contains(ids, op.ID) {
				o := consistency.Op{
					Client: slices.Index(clients, op.Client),
					Key:    op.Args[0],
					Value:  "?",
					Start:  float64(p.Step),
					End:    consistency.Pending,
				}
				if len(op.Args) > 1 {
					o.Write, o.Value = true, op.Args[1]
				}
				ids, h.Ops = append(ids, op.ID), append(h.Ops, o)
			}
			if o := &h.Ops[slices.Index(ids, op.ID)]; op.Outcome == engine.OK && o.End == consistency.Pending {
				o.End = float64(p.Step)
				if !o.Write {
					o.Value = op.Value
				}
			}
		}
	}
	return h
}

// eventsOf returns the calls, timeouts and deliveries of a run as events, in the order of its steps.
// What a step sends counts as one message.
func eventsOf(at *timeline.Point) *clocks.Stamped {
	var d clocks.Diagram
	var nodes []engine.NodeID
	sys := at.World.System()
	for _, n := range sys.Nodes() {
		nodes, d.Nodes = append(nodes, n.ID), append(d.Nodes, sys.Protocol().NodeName(n.ID))
	}
	counts, messages, sends := make([]int, len(nodes)), map[string]string{}, 0
	ownStamps := map[int]int{} // by event
	add := func(node int, kind clocks.Kind, message string) {
		counts[node]++
		d.Events = append(d.Events, clocks.Event{Node: node, Name: fmt.Sprint(d.Nodes[node], counts[node]), Kind: kind, Message: message})
	}
	for _, p := range at.Line()[1:] {
		step, node := p.Explain(), slices.Index(nodes, p.Choice.Actor())
		known := len(d.Events)
		switch verb := p.Choice.Verb; {
		case verb == engine.DeliverMsg && messages[step.Taken.Line()] != "":
			add(node, clocks.Receive, messages[step.Taken.Line()])
		case (verb == engine.CallOp || verb == engine.FireTimer) && len(step.Sent) == 0:
			add(node, clocks.Local, "")
		}
		if node >= 0 && len(step.Sent) > 0 {
			sends++
			add(node, clocks.Send, fmt.Sprint("m", sends))
			for _, m := range step.Sent {
				messages[m.Line()] = fmt.Sprint("m", sends)
			}
		}
		if len(d.Events) > known {
			stamp, err := strconv.Atoi(fieldText(p.State().Node(nodes[node]), lamportField))
			if err == nil {
				ownStamps[len(d.Events)-1] = stamp
			}
		}
	}
	stamped, _ := d.Stamp() // a run has no cycle
	for event, stamp := range ownStamps {
		stamped.Lamport[event] = stamp
	}
	slices.Sort(stamped.Order)
	return stamped
}
