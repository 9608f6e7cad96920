package naive

import (
	_ "embed"
	"fmt"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
)

//go:embed algorithm.txt
var algorithmText string

//go:embed about.txt
var aboutText string

//go:embed terms.txt
var termsText string

//go:embed rules.txt
var rulesText string

// cluster is the immutable configuration.
type cluster struct {
	nodes    []engine.NodeID
	smallest bool // a get takes the smallest hash instead of the first value
	divisor  int  // the k in the formula Q = n/k
}

// Protocol returns the declaration of the naive quorum store.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "naive-quorum",
		Title: "A quorum store as popularly described", About: aboutText,
		Terms: vocabulary.MustTerms(termsText),
		Params: []engine.Param{
			{Name: "nodes", Singular: "node", Help: "nodes", Default: "3", Min: 1, Max: 9},
			{Name: "fronts", Help: "the nodes that receive puts and gets", Default: "2", Min: 1, Max: 5},
			{Name: "take", Help: "a get returns the first reply, or the reply with the smallest hash",
				Kind: engine.Word, Default: "first", Choices: []string{"first", "smallest"}},
			{Name: "k", Help: "k in the description's formula Q = n/k; used by the arithmetic panel", Default: "2", Min: 1, Max: 9},
		},
		Roles: []engine.Role{
			{ID: "front", Plural: "fronts", Workload: engine.Workload{Think: [2]int{10, 60}, Next: nextRequest},
				Column: 0, Hue: true, Says: declare.Phrases("{work}"),
				Timers: []engine.TimerSpec{{Name: nextWriteTimer, Ticks: [2]int{5, 10}, Help: "write to the next node"}},
				Calls: []engine.CallSpec{
					{Name: "put", Args: []engine.ArgSpec{{Name: "key"}, {Name: "value"}}, Help: "write a value", Refuse: validatePut},
					{Name: "get", Args: []engine.ArgSpec{{Name: "key"}}, Help: "read a key"},
				}},
			{ID: "node", Plural: "nodes", Column: 1, Hub: true, Strip: newStrip()},
		},
		Kinds: []engine.Kind{
			{ID: "write", Short: "write", Name: "write", Plain: true},
			{ID: "read", Short: "read", Name: "read", Plain: true},
			{ID: "reply", Short: "reply", Alias: "has", Name: "a node's value", Plain: true, Reply: true},
		},
		Facts: []engine.FactKind{
			{ID: "finished", Says: "{node} has sent {key} = {value} to all nodes"},
			{ID: "kept", Says: "{node} stores {key} = {value}"},
			{ID: "answered", Glyph: "◇", Milestone: true, Says: "{node} answers for {key}: {value}", FormatValue: withoutRequest},
		},
		Rules: engine.MustRules(rulesText),
		Build: build,
	}
}

// withoutRequest returns a fact's value without the request ID that it starts with.
func withoutRequest(value string) string {
	_, rest, _ := strings.Cut(value, " ")
	return rest
}

func validatePut(_ engine.Node, args []string) string {
	if args[1] == nothing {
		return "'nothing' is reserved for a key without a value; write another value"
	}
	return ""
}

func build(cfg engine.Config) (engine.Setup, error) {
	c := &cluster{smallest: cfg.Word("take") == "smallest", divisor: cfg.Int("k")}
	if len(cfg.Start) > 0 {
		return engine.Setup{}, fmt.Errorf("the store starts empty; expected no start lines")
	}
	setup := engine.Setup{
		Schema:  schema(),
		Display: &declare.Display{Algorithm: algorithmText},
		Checks:  checkplan.Fixed(checkplan.Calls("put "+checkplan.Key+" "+checkplan.Value, "get "+checkplan.Key)),
	}
	for i := range cfg.Int("nodes") {
		id := engine.NodeID("N" + strconv.Itoa(i+1))
		c.nodes = append(c.nodes, id)
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "node", Node: node{}})
	}
	for i := range cfg.Int("fronts") {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: engine.NodeID("F" + strconv.Itoa(i+1)), Role: "front", Node: front{c: c}})
	}
	setup.Properties, setup.Status = c.properties(), c.summarize
	setup.Panels = []engine.Panel{{ID: "formula", Title: "formula", Draw: c.drawFormula}}
	setup.Notes = []string{"There are no versions and no acknowledgements: a node keeps whichever write arrives last, " +
		"and the sender never learns what arrived."}
	return setup, nil
}
