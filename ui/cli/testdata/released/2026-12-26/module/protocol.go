package main

import (
	"fmt"
	"slices"

	"synod/engine"
)

// Commit returns two-phase commit: a coordinator asks the banks whether they can carry out a
// transfer, and either all of them commit or none does.
func Commit() *engine.Protocol {
	return &engine.Protocol{
		Name: "commit", Title: "Two-phase commit", Build: buildCommit, Rules: engine.MustRules(commitRules),
		Params: []engine.Param{{Name: "banks", Help: "number of banks", Default: "2", Min: 1, Max: 5}},
		Roles: []engine.Role{
			{ID: "coordinator", Plural: "coordinators", Hub: true, Calls: []engine.CallSpec{{Name: "transfer", Help: "commit at all banks or at none"}}},
			{ID: "bank", Plural: "banks", Column: 1, Timers: []engine.TimerSpec{{Name: "give-up", Help: "stop waiting and abort"}}},
		},
		Kinds: []engine.Kind{{ID: "prepare", Name: "Prepare"}, {ID: "yes", Name: "Yes"}, {ID: "no", Name: "No"}, {ID: "commit", Name: "Commit"}, {ID: "abort", Name: "Abort"}},
		Facts: []engine.FactKind{{ID: "committed", Glyph: "★", Milestone: true, Says: "{node} commits"}, {ID: "aborted", Glyph: "✗", Milestone: true, Says: "{node} aborts"}},
	}
}

const commitRules = `
[wait-for-word switch]
name: wait for the decision
did: {node} has voted yes. It waits for the coordinator.
why: The coordinator may already have told other banks to commit.
off: A bank that has voted yes aborts after a timeout.`

func buildCommit(cfg engine.Config) (engine.Setup, error) {
	var s engine.Setup
	c := coordinator{}
	for i := range cfg.Int("banks") {
		id := engine.NodeID(fmt.Sprint("B", i+1))
		c.banks = append(c.banks, id)
		s.Nodes = append(s.Nodes, engine.NodeSpec{ID: id, Role: "bank", Node: bank{"asked for nothing", cfg.On("wait-for-word")}, Arm: []string{"give-up"}})
	}
	s.Nodes = append(s.Nodes, engine.NodeSpec{ID: "C", Role: "coordinator", Node: c})
	s.Properties = []engine.Property{{ID: "ATOMIC", Name: "all or none", Reads: []string{"committed", "aborted"}, OnFact: allOrNone}}
	return s, nil
}

// allOrNone checks each commit or abort against the earlier ones.
func allOrNone(before engine.Facts, fresh engine.Fact) engine.Verdict {
	other := map[string]string{"committed": "aborted", "aborted": "committed"}[fresh.Kind]
	for f := range before.Of(other) {
		return engine.Breaks(fmt.Sprintf("%s has %s, and %s has %s", f.Node, f.Kind, fresh.Node, fresh.Kind))
	}
	return engine.Holds()
}

// word is a message that consists only of its kind.
type word string

func (w word) Kind() string { return string(w) }
func (w word) Key() string  { return "" }
func (w word) Text() string { return "" }

// Chip labels a message in the network view. Without it, the label is its kind, key and text.
func (w word) Chip() engine.Chip {
	if w == "yes" || w == "no" {
		return engine.Chip{Name: "Vote " + string(w), Short: string(w)}
	}
	return engine.Chip{}
}

type coordinator struct {
	banks []engine.NodeID `state:"-"` // never changes, so AppendState can leave it out
	op    string          // the operation that the client is waiting for
	yes   []engine.NodeID // the banks that voted yes, sorted
}

func (c coordinator) AppendTo(b []byte) []byte { return engine.AppendState(b, c) }

func (c coordinator) Fields() []engine.Field {
	return []engine.Field{{ID: "yes", Text: fmt.Sprintf("%d of %d", len(c.yes), len(c.banks)), Durable: true}}
}

// Card is what the network view shows of a node. Without it, the view lists the Fields.
func (c coordinator) Card() engine.Card {
	return engine.Card{Rows: []engine.Row{
		{Value: engine.Request{}},
		{Label: "yes votes", Value: engine.Count{Have: len(c.yes), Need: len(c.banks)}},
	}}
}

func (c coordinator) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch {
	case in.Kind == engine.Call:
		c.op, c.yes = in.Op.ID, nil
		fx.Broadcast(c.banks, word("prepare"))
	case in.Kind == engine.Deliver && in.Body == word("no"):
		fx.Broadcast(c.banks, word("abort"))
		fx.Return(c.op, engine.Failed, "aborted", "")
	case in.Kind == engine.Deliver && !slices.Contains(c.yes, in.From):
		c.yes = append(slices.Clone(c.yes), in.From) // clone: earlier states share the old slice
		slices.Sort(c.yes)
		if len(c.yes) == len(c.banks) {
			fx.Broadcast(c.banks, word("commit"))
			fx.Return(c.op, engine.OK, "committed", "")
		}
	}
	return c
}

type bank struct {
	state string
	waits bool // the rule wait-for-word is on
}

func (k bank) AppendTo(b []byte) []byte { return engine.AppendState(b, k) }

func (k bank) Fields() []engine.Field {
	return []engine.Field{{ID: "state", Text: k.state, Durable: true}}
}

func (k bank) Step(in engine.Input, fx *engine.Effects) engine.Node {
	open := k.state != "committed" && k.state != "aborted"
	switch {
	case in.Kind == engine.Fire && open:
		k.state = "aborted"
		fx.Fact("aborted", "", "")
		fx.Send("C", word("no"))
	case in.Kind == engine.Deliver && in.Body == word("prepare") && k.state == "asked for nothing":
		k.state = "said yes"
		fx.Send("C", word("yes"))
		if k.waits {
			fx.Why("wait-for-word")
			fx.Disarm("give-up")
		}
	case in.Kind == engine.Deliver && in.Body != word("prepare") && open:
		k.state = map[engine.Body]string{word("commit"): "committed", word("abort"): "aborted"}[in.Body]
		fx.Fact(k.state, "", "")
		fx.Disarm("give-up")
	}
	return k
}
