package picture

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/consistency"
	"synod/ui/internal/textbook/clocks"
	"synod/ui/run"
)

// stampLevels maps the diagrams of events to what they show.
var stampLevels = map[string]stampLevel{run.DiagramEvents: noStamps, run.DiagramLamport: lamportStamps, run.DiagramVectors: bothStamps}

// OfRun draws the run up to a point as one of the diagrams of run.Card.
func OfRun(diagram string, at *timeline.Point) *Picture {
	if diagram == run.DiagramHistory {
		return drawHistory(historyOf(at))
	}
	return drawDiagram(eventsOf(at), stampLevels[diagram])
}

// DescribeRun returns what OfRun draws as sentences.
func DescribeRun(diagram string, at *timeline.Point) (lines []string) {
	if diagram == run.DiagramHistory {
		h := historyOf(at)
		for i, o := range h.Ops {
			when := fmt.Sprintf("from step %v to step %v", o.Start, o.End)
			if o.End == consistency.Pending {
				when = fmt.Sprintf("since step %v", o.Start)
			} else if o.End == o.Start {
				when = fmt.Sprintf("at step %v", o.Start)
			}
			lines = append(lines, strings.Replace(h.Label(i), ":", ": ", 1)+", "+when+".")
		}
		return lines
	}
	d := eventsOf(at)
	for i, e := range d.Events {
		lines = append(lines, strings.Join(append([]string{e.Name + ": " + e.Action()}, stampLevels[diagram].format(d, i)...), ", ")+".")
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
				o := consistency.Op{Client: slices.Index(clients, op.Client), Key: op.Args[0], Value: "?", Start: float64(p.Step), End: consistency.Pending}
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
	add := func(node int, kind clocks.Kind, message string) {
		counts[node]++
		d.Events = append(d.Events, clocks.Event{Node: node, Name: fmt.Sprint(d.Nodes[node], counts[node]), Kind: kind, Message: message})
	}
	for _, p := range at.Line()[1:] {
		step, node := p.Explain(), slices.Index(nodes, p.Choice.Actor())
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
	}
	stamped, _ := d.Stamp() // a run has no cycle
	slices.Sort(stamped.Order)
	return stamped
}
