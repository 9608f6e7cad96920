package naive

import (
	_ "embed"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
	"synod/paxos/internal/votes"
	"synod/paxos/members"
	"synod/quorum/sets"
)

//go:embed algorithm.txt
var algorithmText string

//go:embed about.txt
var aboutText string

//go:embed terms.txt
var termsText string

// Role IDs.
const (
	roleClient = "client"
	roleNode   = "node"
)

// rulesText holds each rule's ID, source and narration.
//
//go:embed rules.txt
var rulesText string

// Protocol returns the incorrect Paxos of the popular account.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "naive-paxos",
		Title: "Paxos as popularly described", About: aboutText,
		Terms:  vocabulary.MustTerms(termsText),
		Params: paramSpecs(),
		Roles:  roleSpecs(),
		Kinds:  messageKinds(),
		Facts:  factKinds(),
		Rules:  engine.MustRules(rulesText),
		Limits: []engine.Limit{{Name: "rounds", Help: "how many rounds a client may run", Default: 1, Over: exceedsRoundLimit}},
		Build:  buildSetup,
	}
}

// paramSpecs declares the protocol's configuration parameters.
func paramSpecs() []engine.Param {
	return []engine.Param{
		{Name: "nodes", Singular: "node", Help: "number of nodes", Kind: engine.Int, Default: "3", Min: 1, Max: members.Most},
		{Name: "clients", Singular: "client", Help: "number of clients", Kind: engine.Int, Default: "2", Min: 1, Max: members.Most},
		{Name: "decide", Kind: engine.Word, Default: "first", Choices: []string{"first", "most"},
			Help: "what decides: the first node that accepts, or the most votes among those the client has received"},
	}
}

// roleSpecs declares the node roles with their client operations and timers.
func roleSpecs() []engine.Role {
	return []engine.Role{
		{
			ID: roleClient, Plural: "clients", Workload: engine.Workload{Next: proposeOnce}, Column: 0, Hue: true, Client: true,
			Says: declare.Phrases("wants {asks}", "votes: {votes}", "decided {told} ✓"),
			Calls: []engine.CallSpec{{
				Name: "propose", Args: []engine.ArgSpec{{Name: "value"}},
				Help: "ask all nodes to decide on a value",
			}},
			Timers: []engine.TimerSpec{{Name: roundTimer, Ticks: [2]int{30, 50}, Bar: true, Help: "run a round with all nodes"}},
		},
		{ID: roleNode, Plural: "nodes", Column: 1, Hub: true, Alike: true, Strip: nodeStrip(), Says: nodeSays},
	}
}

// messageKinds declares the protocol's message types.
func messageKinds() []engine.Kind {
	return []engine.Kind{
		{ID: kindRequest, Short: "request", Name: "Request", Plain: true},
		{ID: kindRound, Short: "round", Name: "Round", Plain: true},
		{ID: kindDecided, Short: "decided", Name: "Decided", Plain: true, Reply: true},
		{ID: kindVote, Short: "vote", Name: "Vote", Plain: true},
	}
}

// buildSetup returns the initial nodes, the properties and the panels for a configuration.
func buildSetup(cfg engine.Config) (engine.Setup, error) {
	c := newCluster(cfg)
	var specs []engine.NodeSpec
	for _, id := range c.clients {
		specs = append(specs, engine.NodeSpec{ID: id, Role: roleClient, Node: client{c: c}})
	}
	for _, id := range c.nodes {
		specs = append(specs, engine.NodeSpec{ID: id, Role: roleNode, Node: node{c: c}})
	}
	return engine.Setup{
		Nodes:      specs,
		Properties: c.properties(),
		Status:     c.summarize,
		Display:    &declare.Display{Algorithm: algorithmText},
		Checks:     checkplan.Fixed(checkplan.CompetingWrites("propose")),
		Schema:     schema(),
		Needs:      c.progressNeeds(),
		Panels:     []engine.Panel{{ID: "majority", Title: "majorities, and P = n/k", Draw: c.drawMajority}},
		Derive:     votes.Choose(c.nodes, c.majority),
	}, nil
}

// exceedsRoundLimit reports whether the choice makes a client run more than n rounds.
func exceedsRoundLimit(on engine.HostView, choice engine.Choice, n int) bool {
	cl, ok := on.Node(choice.From).(client)
	return ok && choice.Verb == engine.FireTimer && cl.round >= n
}

// cluster is the immutable configuration that all nodes share.
type cluster struct {
	clients, nodes members.Group
	// majority is used only by the observer and by clients that count votes. A node consults no
	// other before it accepts.
	majority    sets.System
	byPlurality bool // decide=most: the most votes win, instead of the first node that accepts
}

func newCluster(cfg engine.Config) *cluster {
	n := cfg.Int("nodes")
	return &cluster{
		clients:     members.Named("C", cfg.Int("clients")),
		nodes:       members.Named("N", n),
		majority:    sets.Majority(n),
		byPlurality: cfg.Word("decide") == "most",
	}
}
