package abd

import (
	_ "embed"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
	"synod/paxos/internal/card"
	"synod/paxos/members"
	"synod/quorum/sets"
)

//go:embed about.txt
var aboutText string

//go:embed terms.txt
var termsText string

// rulesText holds each rule's ID, switch, source and narration.
//
//go:embed rules.txt
var rulesText string

// Protocol returns the ABD register.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "abd",
		Title: "The ABD register", About: aboutText,
		Terms: vocabulary.MustTerms(termsText),
		Params: []engine.Param{
			{Name: "writers", Singular: "writer", Kind: engine.Int, Default: "1", Min: 1, Max: members.Most,
				Help: "number of writers; a single writer skips the query phase"},
			{Name: "readers", Singular: "reader", Help: "number of readers", Kind: engine.Int, Default: "2", Max: members.Most},
			{Name: "servers", Singular: "server", Help: "number of servers", Kind: engine.Int, Default: "3", Min: 1, Max: members.Most},
			{Name: "read", Help: "read quorums: " + sets.Forms, Kind: engine.Words, Default: "majority"},
			{Name: "write", Help: "write quorums, in the same notation", Kind: engine.Words, Default: "majority"},
		},
		Roles: []engine.Role{
			{ID: "writer", Plural: "writers", Workload: engine.Workload{Think: [2]int{10, 60}, Next: nextWrite},
				Column: 0, Hue: true, Timers: clientTimers(), Says: clientSays(),
				Calls: []engine.CallSpec{{Name: "write", Args: []engine.ArgSpec{{Name: "value"}},
					Help: "write a value", Refuse: validateWrite}}},
			{ID: "server", Plural: "servers", Column: 1, Hub: true, Alike: true, Strip: serverStrip()},
			{ID: "reader", Plural: "readers", Workload: engine.Workload{Think: [2]int{20, 90}, Next: nextRead},
				Column: 0, Hue: true, Timers: clientTimers(), Says: clientSays(),
				Calls: []engine.CallSpec{{Name: "read", Help: "read the register"}}},
		},
		Kinds: []engine.Kind{
			{ID: kindQuery, Short: "query", Name: "Query"},
			{ID: kindQueryReply, Short: "reply", Alias: "has", Name: "QueryReply", Plain: true, Reply: true},
			{ID: kindUpdate, Short: "update", Name: "Update", Plain: true},
			{ID: kindAck, Short: "ack", Name: "Ack", Reply: true},
		},
		Facts: factKinds(),
		Rules: engine.MustRules(rulesText),
		Build: buildSetup,
	}
}

func clientTimers() []engine.TimerSpec {
	return []engine.TimerSpec{{Name: giveUpTimer, Ticks: [2]int{70, 70}, Bar: true, Help: "stop waiting for the servers"}}
}

// validateWrite returns an error message if the value is the reserved word [Nothing], and ""
// otherwise.
func validateWrite(_ engine.Node, args []string) string {
	if args[0] == Nothing {
		return "'nothing' is reserved for a register that was never written; write another value"
	}
	return ""
}

// buildSetup returns the initial nodes, the properties and the panels for a configuration.
func buildSetup(cfg engine.Config) (engine.Setup, error) {
	c, err := newCluster(cfg)
	if err != nil {
		return engine.Setup{}, err
	}
	start, err := c.parseStart(cfg.Start)
	if err != nil {
		return engine.Setup{}, err
	}
	setup := engine.Setup{
		Properties: c.properties(),
		Status:     c.summarize,
		Display:    &declare.Display{UsesMajorities: card.AreMajorities(c.readQuorum, c.writeQuorum)},
		Checks:     checkplan.Fixed(checkplan.Calls("write "+checkplan.Value, "read")),
		Schema:     schema(),
		Needs:      c.progressNeeds(),
		Panels: []engine.Panel{
			{ID: "held", Title: "all values ever stored (observer)", Draw: c.drawHeld},
			{ID: "arithmetic", Title: "quorum arithmetic", Draw: c.drawArithmetic},
		},
		Derive: c.deriveFacts,
		Notes:  c.configNotes(),
		Lacks:  c.missingGuarantees(),
	}
	c.recordStart(start, &setup)
	if !c.readQuorum.Alike() || !c.writeQuorum.Alike() {
		setup.Unlike = []string{"server"}
	}
	for _, id := range c.writers {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "writer", Node: client{c: c}})
	}
	for _, id := range c.servers {
		s := server{c: c}
		if start.holders&c.servers.Bit(id) != 0 {
			s.held = start.value
		}
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "server", Node: s})
	}
	for _, id := range c.readers {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "reader", Node: client{c: c}})
	}
	return setup, nil
}
