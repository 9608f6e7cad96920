package practice

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"

	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/feature/solver/textbook/clocks"
	"synod/ui/internal/feature/solver/textbook/notation"
)

// randomDiagram returns an execution of three processes in which every message is received, or nil.
// Events are labelled a, b, c and so on, process by process.
func randomDiagram(r *rand.Rand) *clocks.Stamped {
	d := clocks.Diagram{Nodes: []string{"P1", "P2", "P3"}}
	var inFlight []clocks.Event
	for sent, total := 0, 3+r.IntN(2); sent < total || len(inFlight) > 0; {
		switch node, action := r.IntN(len(d.Nodes)), r.IntN(5); {
		case action == 0:
			d.Events = append(d.Events, clocks.Event{Node: node})
		case action <= 2 && sent < total:
			sent++
			message := fmt.Sprint("m", sent)
			d.Events = append(d.Events, clocks.Event{Node: node, Kind: clocks.Send, Message: message})
			inFlight = append(inFlight, clocks.Event{Node: (node + 1 + r.IntN(2)) % len(d.Nodes), Kind: clocks.Receive, Message: message})
		case len(inFlight) > 0:
			i := r.IntN(len(inFlight))
			d.Events = append(d.Events, inFlight[i])
			inFlight = slices.Delete(inFlight, i, i+1)
		}
	}
	slices.SortStableFunc(d.Events, func(a, b clocks.Event) int { return a.Node - b.Node })
	counts := make([]int, len(d.Nodes))
	for i, e := range d.Events {
		d.Events[i].Name = string(rune('a' + i))
		counts[e.Node]++
	}
	if len(d.Events) > 10 || slices.Min(counts) < 2 || slices.Max(counts) > 4 {
		return nil
	}
	stamped, _ := d.Stamp()
	return stamped
}

func clocksProblem(d *clocks.Stamped) *notation.Problem {
	return &notation.Problem{Kind: notation.Clocks, Diagram: d}
}

// stampWith returns the timestamp of an event if receives merged clocks in another way. merge gets
// the receiver's clock, the message's, and the two nodes.
func stampWith(d *clocks.Stamped, event, size int, merge func(own, message []int, receiver, sender int)) []int {
	stamps := make([][]int, len(d.Events))
	for _, i := range d.Order {
		stamps[i] = make([]int, size)
		if previous := d.Previous[i]; previous >= 0 {
			copy(stamps[i], stamps[previous])
		}
		if node, send := d.Events[i].Node%size, d.Sender[i]; send >= 0 {
			merge(stamps[i], stamps[send], node, d.Events[send].Node%size)
		} else {
			stamps[i][node]++
		}
	}
	return stamps[event]
}

func mergeWithoutTick(own, message []int, _, _ int) {
	for i := range own {
		own[i] = max(own[i], message[i])
	}
}

// randomReceive returns a random diagram and one of its receives. The diagram is nil if the draw is
// of no use.
func randomReceive(r *rand.Rand) (*clocks.Stamped, int) {
	d := randomDiagram(r)
	if d == nil {
		return nil, 0
	}
	event := r.IntN(len(d.Events))
	if d.Sender[event] < 0 || d.Lamport[event] < firstPlainNumber {
		return nil, 0
	}
	return d, event
}

// describeChain lists the timestamps of the events that happen before an event.
func describeChain(d *clocks.Stamped, event int, format func(i int) string) string {
	text := "The events that happen before it have these timestamps:"
	for _, i := range d.Order {
		if d.HappensBefore(i, event) {
			text += " " + d.Events[i].Name + " " + format(i) + ","
		}
	}
	return text[:len(text)-1] + "."
}

func askLamport(r *rand.Rand, variant int) *Question {
	d, event := randomReceive(r)
	if d == nil {
		return nil
	}
	reason, _ := answer.Stamps(d, event)
	prompt := fmt.Sprintf("Every clock starts at 0, and each send, receive or local event adds 1. What is the Lamport timestamp of event %s?",
		d.Events[event].Name)
	format := func(i int) string { return strconv.Itoa(d.Lamport[i]) }
	q := newQuestion(clocksProblem(d), prompt, format(event), reason, describeChain(d, event, format))
	add := func(stamp int, misconception string) { q.addNumber(stamp, strconv.Itoa, misconception, reason) }
	add(stampWith(d, event, 1, mergeWithoutTick)[0], "a receive only takes the maximum, and adds nothing")
	add(stampWith(d, event, 1, func(own, message []int, _, _ int) { own[0] = message[0] + 1 })[0],
		"a receive always takes the message's timestamp plus 1")
	add(sum(d.Vector[event]), "a timestamp counts all the events that lead to it")
	q.addNumbers(d.Lamport[event], strconv.Itoa, reason)
	return q.selectOptions(variant)
}

func askVector(r *rand.Rand, variant int) *Question {
	d, event := randomReceive(r)
	if d == nil {
		return nil
	}
	senderOnly := stampWith(d, event, len(d.Nodes), func(own, message []int, receiver, sender int) {
		own[sender] = max(own[sender], message[sender])
		own[receiver]++
	})
	if slices.Equal(senderOnly, d.Vector[event]) {
		return nil
	}
	_, reason := answer.Stamps(d, event)
	prompt := fmt.Sprintf(
		"Every vector starts at [0,0,0], and each send, receive or local event counts. What is the vector timestamp [P1,P2,P3] of event %s?",
		d.Events[event].Name)
	format := func(i int) string { return picture.FormatVector(d.Vector[i]) }
	q := newQuestion(clocksProblem(d), prompt, format(event), reason, describeChain(d, event, format))
	senderTicks := stampWith(d, event, len(d.Nodes), func(own, message []int, receiver, sender int) {
		mergeWithoutTick(own, message, receiver, sender)
		own[receiver]++
		own[sender]++
	})
	traps := []vectorTrap{
		{senderOnly, "a message carries only its sender's entry"},
		{stampWith(d, event, len(d.Nodes), mergeWithoutTick), "a receive only takes the maximum, and adds nothing"},
		{senderTicks, "a receive also adds 1 to the sender's entry"},
	}
	return q.withVectorOptions(r, variant, d.Vector[event], traps, picture.FormatVector, reason)
}

// The options of a question on two events or versions.
const before, after, concurrent = 0, 1, 2

func askRelation(r *rand.Rand, variant int) *Question {
	d := randomDiagram(r)
	if d == nil {
		return nil
	}
	a, b := r.IntN(len(d.Events)), r.IntN(len(d.Events))
	if d.Events[a].Node >= d.Events[b].Node || d.Lamport[a] == d.Lamport[b] {
		return nil
	}
	byLamport := before
	if d.Lamport[a] > d.Lamport[b] {
		byLamport = after
	}
	key, trap, misconception := concurrent, byLamport, "a smaller Lamport timestamp means that an event happened before another"
	if !d.AreConcurrent(a, b) {
		if hasDirectMessage(d, a, b) || hasDirectMessage(d, b, a) {
			return nil
		}
		key, trap, misconception = byLamport, concurrent, "only a direct message between two processes orders their events"
	}
	if key != variant%3 {
		return nil
	}
	x, y, reason := d.Events[a].Name, d.Events[b].Name, answer.Relation(d, a, b)
	q := &Question{Problem: clocksProblem(d), Explanation: []string{reason},
		Prompt: fmt.Sprintf("The Lamport timestamp of event %s is %d, and that of event %s is %d. How are the two events related?",
			x, d.Lamport[a], y, d.Lamport[b])}
	return q.withFixedOptions([]string{x + " happens before " + y, y + " happens before " + x, "they are concurrent"},
		key, trap, misconception, reason)
}

// hasDirectMessage reports whether one message orders a before b. Events are sorted by node.
func hasDirectMessage(d *clocks.Stamped, a, b int) bool {
	for receive, send := range d.Sender {
		if send >= a && receive <= b && d.Events[send].Node == d.Events[a].Node && d.Events[receive].Node == d.Events[b].Node {
			return true
		}
	}
	return false
}
