package caspaxos

import (
	_ "embed"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
	"synod/paxos/internal/votes"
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

// Protocol returns CASPaxos.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "caspaxos",
		Title: "CASPaxos", About: aboutText,
		Terms: vocabulary.MustTerms(termsText, ballot.Terms),
		Params: []engine.Param{
			{Name: "proposers", Singular: "proposer", Help: "number of proposers",
				Kind: engine.Int, Default: "2", Min: 1, Max: members.Most},
			{Name: "acceptors", Singular: "acceptor", Help: "number of acceptors",
				Kind: engine.Int, Default: "3", Min: 1, Max: members.Most},
			{Name: "quorum", Help: "quorums: " + sets.Forms, Kind: engine.Words, Default: "majority"},
			{Name: "piggyback", Kind: engine.Bool, Default: "false",
				Help: "piggyback the proposer's next Prepare on its Accept, which saves a round trip"},
		},
		Roles: []engine.Role{
			{ID: "proposer", Plural: "proposers", Workload: proposerWorkload(), Column: 0, Hue: true, Calls: callSpecs(),
				Says: declare.Phrases("{phase}", "{tried} wants {preparing}", "{tried} proposes {accepting}", "removes {collecting}",
					"promises {promises}", "accepted {accepted}", "removed {removed}", "result: {told}"),
				Timers: []engine.TimerSpec{{Name: giveUpTimer, Ticks: [2]int{70, 70}, Bar: true,
					Help: "stop waiting and report the outcome to the client"}}},
			{ID: "acceptor", Plural: "acceptors", Column: 1, Hub: true, Alike: true, Strip: votes.Strip(acceptorHeld, "promised", "voted")},
		},
		Kinds:  messageKinds(),
		Facts:  factKinds(),
		Rules:  engine.MustRules(rulesText),
		Limits: []engine.Limit{{Name: "ballots", Help: "the highest round a proposer may use", Default: 3, Over: exceedsRoundLimit}},
		Build:  buildSetup,
	}
}

// callSpecs declares the client operations.
func callSpecs() []engine.CallSpec {
	argSpecs := func(names ...string) (out []engine.ArgSpec) {
		for _, n := range names {
			out = append(out, engine.ArgSpec{Name: n})
		}
		return out
	}
	return []engine.CallSpec{
		{Name: "read", Help: "return the state without changing it"},
		{Name: "set", Args: argSpecs("value"), Help: "set the state to a value"},
		{Name: "add", Args: argSpecs("number"), Help: "add to the state; a state that is not a number counts as 0", Refuse: validateAdd},
		{Name: "cas", Args: argSpecs("old", "new"),
			Help: "compare-and-set: replace the old value with the new one; 'nothing' is the empty state"},
		{Name: "delete", Help: "set the state to nothing"},
		{Name: opCollect, Help: "garbage-collect a deleted register"},
	}
}

// messageKinds declares the protocol's message types.
func messageKinds() []engine.Kind {
	return []engine.Kind{
		{ID: kindPrepare, Short: "prepare", Alias: "1a", Name: "Prepare"},
		{ID: kindPromise, Short: "promise", Alias: "1b", Name: "Promise", Reply: true},
		{ID: kindAccept, Short: "accept", Alias: "2a", Name: "Accept", Plain: true},
		{ID: kindAccepted, Short: "accepted", Alias: "2b", Name: "Accepted", Reply: true},
		{ID: kindConflict, Short: "conflict", Name: "Conflict", Advisory: true, Reply: true},
		{ID: kindCollect, Short: "collect", Alias: "remove", Name: "Collect"},
		{ID: kindCollected, Short: "collected", Alias: "removed", Name: "Collected", Reply: true},
	}
}

// buildSetup returns the initial nodes, the properties and the panels for a configuration.
func buildSetup(cfg engine.Config) (engine.Setup, error) {
	c, err := newCluster(cfg)
	if err != nil {
		return engine.Setup{}, err
	}
	d, err := c.parseStart(cfg.Start)
	if err != nil {
		return engine.Setup{}, err
	}
	setup := engine.Setup{
		Facts:      d.facts,
		Properties: c.properties(),
		Status:     c.summarize,
		Display:    &declare.Display{UsesMajorities: card.AreMajorities(c.quorum), RemarkOn: remarkOn},
		Checks:     checkplan.Fixed(checkplan.CompetingWrites("set")),
		Schema:     schema(),
		Needs:      c.progressNeeds(),
		Panels:     []engine.Panel{{ID: "states", Title: "the chain of states (observer)", Draw: c.drawStates}},
		Derive:     votes.Choose(c.acceptors, c.quorum),
		Lacks:      c.missingGuarantees(),
	}
	d.seedHistory(c, &setup)
	if !c.quorum.Alike() {
		setup.Unlike = []string{"acceptor"}
	}
	for i, id := range c.proposers {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "proposer", Node: proposer{c: c, tried: d.tried[i]}})
	}
	for i, id := range c.acceptors {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "acceptor", Node: d.acceptors[i]})
	}
	return setup, nil
}

// exceedsRoundLimit reports whether the choice starts a ballot with a round above n.
func exceedsRoundLimit(on engine.HostView, choice engine.Choice, n int) bool {
	p, ok := on.Node(choice.From).(proposer)
	if !ok || choice.Verb != engine.CallOp {
		return false
	}
	if p.next != (Ballot{}) {
		return p.next.Round > n
	}
	return p.nextBallot(choice.From).Round > n
}
