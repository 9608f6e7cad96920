// Package replicas is the protocol of the lesson on consistency models: processes that each keep a
// copy of some registers. Depending on its settings it is linearizable, sequentially consistent,
// causally consistent, or none of these.
package replicas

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
	//go:embed about.txt
	aboutText string
	//go:embed terms.txt
	termsText string
	//go:embed rules.txt
	rulesText string
)

const (
	primaryID = engine.NodeID("S")
	// initialValue is what a register holds before its first write.
	initialValue = "0"

	opWrite = "write"
	opRead  = "read"

	writesAtPrimary = "primary"
	writesLocal     = "local"
)

// Protocol returns the protocol.
func Protocol() *engine.Protocol {
	copies := declare.Phrases("{copy}", "holds back {waiting}")
	return &engine.Protocol{
		Name: "replicas", Title: "Replicated registers", About: aboutText,
		Terms: vocabulary.MustTerms(termsText), Rules: engine.MustRules(rulesText), Build: buildSetup,
		Params: []engine.Param{
			{Name: "processes", Singular: "process", Help: "number of processes", Kind: engine.Int, Default: "3", Min: 1, Max: 6},
			{Name: "writes", Help: "where a write takes effect first: primary, at the server S, which orders all writes; local, " +
				"in the writer's own copy",
				Kind: engine.Word, Default: writesAtPrimary, Choices: []string{writesAtPrimary, writesLocal}},
		},
		Roles: []engine.Role{
			{ID: "process", Plural: "processes", Hue: true, Says: copies,
				Workload: engine.Workload{Think: [2]int{30, 120}, Next: nextRequest},
				Calls: []engine.CallSpec{
					{Name: opWrite, Args: []engine.ArgSpec{{Name: "key"}, {Name: "value"}},
						Help: "write a value to a register", Refuse: validateWrite},
					{Name: opRead, Args: []engine.ArgSpec{{Name: "key"}}, Help: "read a register"},
				}},
			{ID: "primary", Plural: "primaries", Column: 1, Hub: true, Says: copies},
		},
		Kinds: []engine.Kind{
			{ID: kindWrite, Short: "write", Name: "Write", Plain: true},
			{ID: kindUpdate, Short: "update", Name: "Update", Plain: true},
			{ID: kindRead, Short: "read", Name: "Read", Plain: true},
			{ID: kindValue, Short: "value", Name: "Value", Plain: true, Reply: true},
		},
	}
}

// group is the immutable configuration that all nodes share.
type group struct {
	processes                                []engine.NodeID
	hasPrimary, readAtPrimary, waitForCauses bool
}

func buildSetup(cfg engine.Config) (engine.Setup, error) {
	for _, line := range cfg.Start {
		err := fmt.Errorf("'%s'; all registers start at 0, so leave the line out", line)
		return engine.Setup{}, &engine.ConfigError{Key: "start", Item: line, Err: err}
	}
	g := &group{hasPrimary: cfg.Word("writes") == writesAtPrimary, waitForCauses: cfg.On("wait-for-causes")}
	g.readAtPrimary = g.hasPrimary && cfg.On("read-at-primary")
	for i := range cfg.Int("processes") {
		g.processes = append(g.processes, engine.NodeID("P"+strconv.Itoa(i+1)))
	}
	setup := engine.Setup{Clockless: true, Status: g.summarize, Properties: properties(),
		Schema: engine.Schema{Fields: map[string]engine.FieldForms{
			"process": {"copy": engine.AnyText, "waiting": engine.AnyText}, "primary": {"copy": engine.AnyText},
		}, MessageKeys: "{op}"}}
	setup.Checks = checkplan.Fixed(checkplan.Calls("write "+checkplan.Key+" "+checkplan.Value, "read "+checkplan.Key))
	for i, id := range g.processes {
		setup.Nodes = append(setup.Nodes,
			engine.NodeSpec{ID: id, Role: "process", Node: process{group: g, index: i, applied: make([]int, len(g.processes))}})
	}
	if g.hasPrimary {
		setup.Nodes = append(setup.Nodes,
			engine.NodeSpec{ID: primaryID, Role: "primary", Node: primary{group: g, taken: make([]int, len(g.processes))}})
	}
	return setup, nil
}

func validateWrite(_ engine.Node, args []string) string {
	if args[1] == initialValue {
		return "0 is reserved for a read before the first write; write another value"
	}
	return ""
}

// nextRequest picks the next operation of a process that runs in simulated time.
func nextRequest(t engine.Turn) string {
	if t.Random%3 == 0 {
		return opWrite + " x " + t.Value
	}
	return opRead + " x"
}

// assignment is the value of one register.
type assignment struct{ key, value string }

func (a assignment) String() string { return a.key + "=" + a.value }

// registers holds the registers that were written, sorted by key.
type registers []assignment

func (r registers) get(key string) string {
	if i := slices.IndexFunc(r, func(a assignment) bool { return a.key == key }); i >= 0 {
		return r[i].value
	}
	return initialValue
}

func (r registers) with(a assignment) registers {
	r = slices.DeleteFunc(slices.Clone(r), func(old assignment) bool { return old.key == a.key })
	i := slices.IndexFunc(append(r, a), func(other assignment) bool { return other.key >= a.key })
	return slices.Insert(r, i, a)
}

func (r registers) String() string {
	if len(r) == 0 {
		return "-"
	}
	text := fmt.Sprint([]assignment(r))
	return text[1 : len(text)-1]
}
