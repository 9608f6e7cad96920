package answer

import (
	"fmt"
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/feature/solver/textbook/clocks"
)

type diagramFields struct {
	Nodes      []string      `json:"nodes"`
	Events     []eventFields `json:"events"`
	Concurrent [][2]string   `json:"concurrent"`
}

type eventFields struct {
	Name    string `json:"name"`
	Node    string `json:"node"`
	Action  string `json:"action"`
	Lamport int    `json:"lamport"`
	Vector  []int  `json:"vector"`
}

func (r *Report) solveDiagram(d *clocks.Stamped) {
	r.Reading = fmt.Sprintf("a message diagram with %s on %s; time runs down",
		prose.Count(len(d.Events), "event", "events"), prose.Count(len(d.Nodes), "process", "processes"))
	fields := diagramFields{Nodes: d.Nodes, Concurrent: [][2]string{}}
	lamport, vectors := make([][]string, len(d.Nodes)), make([][]string, len(d.Nodes))
	for i, e := range d.Events {
		fields.Events = append(fields.Events, eventFields{e.Name, d.Nodes[e.Node], e.Action(), d.Lamport[i], d.Vector[i]})
		lamport[e.Node] = append(lamport[e.Node], fmt.Sprint(d.Lamport[i]))
		vectors[e.Node] = append(vectors[e.Node], picture.FormatVector(d.Vector[i]))
	}
	byNode := func(stamps [][]string) (lines []string) {
		for node, name := range d.Nodes {
			addIf(&lines, len(stamps[node]) > 0, name+": "+strings.Join(stamps[node], " "))
		}
		return lines
	}
	concurrent := Section{Question: "Which events are concurrent?", Answer: "None: every two events are ordered by happens-before."}
	partners := make([][]string, len(d.Events))
	for _, pair := range d.ConcurrentPairs() {
		fields.Concurrent = append(fields.Concurrent, [2]string{d.Events[pair[0]].Name, d.Events[pair[1]].Name})
		partners[pair[0]] = append(partners[pair[0]], d.Events[pair[1]].Name)
		concurrent.Answer = prose.Count(len(fields.Concurrent), "pair", "pairs") +
			", in which neither vector is at most the other in every entry:"
	}
	for i, e := range d.Events {
		addIf(&concurrent.Details, len(partners[i]) > 0, e.Name+" with "+strings.Join(partners[i], ", "))
	}
	r.fields, r.Sections = fields, []Section{
		{Question: "What are the Lamport timestamps?", Details: byNode(lamport),
			Answer:      "Each event adds 1 to its process's clock. A receive first takes the maximum of that clock and the message's timestamp.",
			Conventions: []string{"Clocks start at 0, and a receive is an event of its own."}},
		{Question: "What are the vector timestamps?", Details: byNode(vectors),
			Answer: "Each event adds 1 to its process's own entry. A receive first takes the maximum with the message's vector, entry by entry."},
		concurrent,
	}
}

// Stamps explains how the Lamport and the vector timestamp of an event come about.
func Stamps(d *clocks.Stamped, i int) (lamport, vector string) {
	e, node := d.Events[i], d.Nodes[d.Events[i].Node]
	clock, entries := 0, make([]int, len(d.Nodes))
	if previous := d.Previous[i]; previous >= 0 {
		clock, entries = d.Lamport[previous], d.Vector[previous]
	}
	lamport = fmt.Sprintf("Before %s, the clock of %s is %d", e.Name, node, clock)
	vector = fmt.Sprintf("Before %s, the vector of %s is %s", e.Name, node, picture.FormatVector(entries))
	result := picture.FormatVector(d.Vector[i])
	send := d.Sender[i]
	if send < 0 {
		return fmt.Sprintf("%s. The event adds 1, which gives %d.", lamport, d.Lamport[i]),
			fmt.Sprintf("%s. The event adds 1 to the entry of %s, which gives %s.", vector, node, result)
	}
	from := d.Events[send].Name
	return fmt.Sprintf("%s. The message from %s carries %d. So %s gets max(%d, %[3]d) + 1 = %[6]d.",
			lamport, from, d.Lamport[send], e.Name, clock, d.Lamport[i]),
		fmt.Sprintf("%s. The message from %s carries %s. The maximum of each entry, with 1 added to the entry of %s, is %s.",
			vector, from, picture.FormatVector(d.Vector[send]), node, result)
}

// Relation explains whether one of two events happens before the other, and why.
func Relation(d *clocks.Stamped, a, b int) string {
	if d.HappensBefore(b, a) {
		a, b = b, a
	}
	vectors := fmt.Sprintf("Their vector timestamps are %s and %s", picture.FormatVector(d.Vector[a]), picture.FormatVector(d.Vector[b]))
	if d.AreConcurrent(a, b) {
		return fmt.Sprintf("No chain of events and messages leads from %s to %s, or back. %s: each is larger in some entry.",
			d.Events[a].Name, d.Events[b].Name, vectors)
	}
	chain := prose.JoinFunc(d.Chain(a, b), ", ", func(i int) string { return d.Events[i].Name })
	return fmt.Sprintf("A chain of events and messages leads from one to the other: %s. %s: the first is at most the second in every entry.",
		chain, vectors)
}
