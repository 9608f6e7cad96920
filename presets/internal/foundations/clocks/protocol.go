// Package clocks is the protocol of the lesson on logical clocks: processes that do nothing but
// local events, sends and receives, and stamp each with a Lamport clock and a vector clock.
package clocks

import (
	_ "embed" // for go:embed
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
)

var (
	//go:embed terms.txt
	termsText string
	//go:embed rules.txt
	rulesText string
)

// Kinds of facts. The key of each is an event, such as B2 for the second event of B.
const (
	factLamport  = "lamport"  // the event's Lamport timestamp
	factVector   = "vector"   // its vector timestamp
	factReceived = "received" // the Lamport timestamp of a receive of its message
)

// Protocol returns the protocol.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name: "clocks", Title: "Logical clocks",
		About: "Processes A, B, C and so on stamp their events with a Lamport clock and a vector\nclock. " +
			"B2 is the second event of B. A receive is an event of its own.\n",
		Terms: vocabulary.MustTerms(termsText), Rules: engine.MustRules(rulesText), Build: buildSetup,
		Params: []engine.Param{{Name: "processes", Singular: "process", Help: "number of processes",
			Kind: engine.Int, Default: "3", Min: 2, Max: 6}},
		Roles: []engine.Role{{
			ID: "process", Plural: "processes", Hub: true, Hue: true, Says: declare.Phrases("clock {lamport}", "{vector}"),
			Workload: engine.Workload{Think: [2]int{20, 80}, Next: nextEvent},
			Calls: []engine.CallSpec{
				{Name: "local", Help: "a local event"},
				{Name: "send", Args: []engine.ArgSpec{{Name: "process"}}, Help: "send a message to another process", Refuse: validateSend},
			},
		}},
		Kinds: []engine.Kind{{ID: kindMessage, Short: "msg", Name: "Message", Plain: true}},
		Facts: []engine.FactKind{
			{ID: factLamport, Says: "{key} has the Lamport timestamp {value}"},
			{ID: factVector, Says: "{key} has the vector timestamp {value}"},
			{ID: factReceived, Says: "the message of {key} is received at time {value}"},
		},
	}
}

// group is the immutable configuration that all processes share.
type group struct {
	ids         []engine.NodeID
	takeMaximum bool
}

func buildSetup(cfg engine.Config) (engine.Setup, error) {
	for _, line := range cfg.Start {
		err := fmt.Errorf("'%s'; all clocks start at 0, so leave the line out", line)
		return engine.Setup{}, &engine.ConfigError{Key: "start", Item: line, Err: err}
	}
	g := &group{[]engine.NodeID{"A", "B", "C", "D", "E", "F"}[:cfg.Int("processes")], cfg.On("take-maximum")}
	setup := engine.Setup{
		Clockless: true,
		Checks:    checkplan.Fixed(checkplan.Calls("send "+string(g.ids[len(g.ids)-1]), "local")),
		Schema:    engine.Schema{Fields: map[string]engine.FieldForms{"process": {"lamport": "{n}", "vector": engine.AnyText}}},
		Properties: []engine.Property{{
			ID: "CLOCK", Name: "the clock condition", Short: "clock",
			Breach: "a receive that is stamped no later than its send", Source: "Lamport 1978",
			Statement: "If one event happens before another, its Lamport timestamp is smaller. " +
				"Within a process that always holds, so it is checked for each send and its receive.",
			Reads: []string{factReceived}, OnFact: checkClockCondition,
		}},
	}
	for i, id := range g.ids {
		n := len(g.ids)
		p := process{group: g, index: i, vector: make(vector, n), sent: make([]int, n), inboxes: make([]inbox, n)}
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "process", Node: p})
	}
	return setup, nil
}

func checkClockCondition(before engine.Facts, received engine.Fact) engine.Verdict {
	for sent := range before.With(factLamport, received.Key) {
		from, _ := strconv.Atoi(sent.Value)
		if to, _ := strconv.Atoi(received.Value); to <= from {
			return engine.Breaks(fmt.Sprintf("the send %s has timestamp %d, and its receive at %s has timestamp %d",
				sent.Key, from, received.Node, to))
		}
	}
	return engine.Holds()
}

func validateSend(n engine.Node, args []string) string {
	p := n.(process)
	if i := slices.Index(p.ids, engine.NodeID(args[0])); i < 0 || i == p.index {
		return fmt.Sprintf("'%s' is not another process; expected one such as %s", args[0], p.ids[(p.index+1)%len(p.ids)])
	}
	return ""
}

// nextEvent picks the next event of a process that runs in simulated time.
func nextEvent(t engine.Turn) string {
	ids := t.World.Node(t.Node).(process).ids
	if to := ids[t.Random%len(ids)]; to != t.Node {
		return "send " + string(to)
	}
	return "local"
}
