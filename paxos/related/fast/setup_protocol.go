package fast

import (
	_ "embed"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
	"synod/paxos/ballot"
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

// Protocol returns Fast Paxos.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "fast-paxos",
		Title: "Fast Paxos", About: aboutText,
		Terms:  vocabulary.MustTerms(termsText, ballot.Terms),
		Params: paramSpecs(),
		Roles:  roleSpecs(),
		Kinds:  messageKinds(),
		Facts:  factKinds(),
		Rules:  engine.MustRules(rulesText),
		Limits: []engine.Limit{{Name: "ballots", Help: "the highest round a coordinator may use", Default: 2, Over: exceedsRoundLimit}},
		Build:  buildSetup,
	}
}

// paramSpecs declares the protocol's configuration parameters.
func paramSpecs() []engine.Param {
	return []engine.Param{
		{Name: "coordinators", Singular: "coordinator", Help: "number of coordinators",
			Kind: engine.Int, Default: "1", Min: 1, Max: members.Most},
		{Name: "proposers", Singular: "proposer", Help: "number of proposers", Kind: engine.Int, Default: "2", Min: 1, Max: members.Most},
		{Name: "acceptors", Singular: "acceptor", Help: "number of acceptors", Kind: engine.Int, Default: "4", Min: 1, Max: members.Most},
		{Name: "learners", Singular: "learner", Help: "number of learners", Kind: engine.Int, Default: "1", Max: members.Most},
		{Name: "classic", Help: "quorums of Phase 1 and of classic ballots: " + sets.Forms, Kind: engine.Words, Default: "majority"},
		{Name: "fast", Kind: engine.Words, Default: smallestFastQuorums,
			Help: "fast quorums, in the same notation; 'enough': " +
				"the smallest size at which any classic quorum intersects any two fast quorums"},
		{Name: "wait", Kind: engine.Bool, Default: "false",
			Help: "a coordinator with a quorum of promises waits for more until its timer fires"},
	}
}

// roleSpecs declares the node roles with their client operations and timers.
func roleSpecs() []engine.Role {
	return []engine.Role{
		{ID: "coordinator", Plural: "coordinators", Suspends: suspendsCoordinator, Early: declare.BeforeCalls,
			Column: 0, Hue: true, Says: coordinatorSays(), Timers: []engine.TimerSpec{
				{Name: openTimer, Ticks: [2]int{30, 50}, Help: "start a fast ballot, open to all proposals"},
				{Name: recoverTimer, Ticks: [2]int{80, 120}, Bar: true, Help: "start a classic ballot to recover from a collision"},
				{Name: chooseTimer, Ticks: [2]int{6, 6}, Help: "stop waiting for promises and use those received"},
			}},
		{ID: "proposer", Plural: "proposers", Workload: engine.Workload{Think: [2]int{55, 70}, Next: proposeOnce}, Column: 0, Hue: true,
			Says: declare.Phrases("wants {proposes}", "accepted: {heard}", "learned {knows} ✓"),
			Calls: []engine.CallSpec{{
				Name: "propose",
				Args: []engine.ArgSpec{{Name: "value"}},
				Help: "send a value directly to the acceptors",
			}},
			Timers: []engine.TimerSpec{{Name: retryTimer, Ticks: [2]int{40, 60}, Bar: true, Help: "resend the value"}}},
		{ID: "acceptor", Plural: "acceptors", Column: 1, Hub: true, Alike: true, Strip: votes.Strip(acceptorHeld, "promised", "voted"),
			Says: declare.Phrases("{open} is open")},
		{ID: "learner", Plural: "learners", Column: 2, Sink: true, SinkFacts: []string{factLearnt}, Alike: true,
			Says: declare.Phrases("accepted: {heard}", "learned {learnt} ✓")},
	}
}

// messageKinds declares the protocol's message types.
func messageKinds() []engine.Kind {
	return []engine.Kind{
		{ID: kindPrepare, Short: "prepare", Alias: "1a", Name: "Prepare"},
		{ID: kindPromise, Short: "promise", Alias: "1b", Name: "Promise", Reply: true},
		{ID: kindAny, Short: "any", Name: "Any"},
		{ID: kindPropose, Short: "propose", Name: "Propose", Plain: true},
		{ID: kindAccept, Short: "accept", Alias: "2a", Name: "Accept", Plain: true},
		{ID: kindAccepted, Short: "accepted", Alias: "2b", Name: "Accepted", Plain: true, Reply: true},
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
	return engine.Setup{
		Nodes:      c.nodeSpecs(d),
		Facts:      d.facts,
		Properties: c.properties(),
		Status:     c.summarize,
		Checks:     checkplan.Fixed(checkplan.CompetingWrites("propose")),
		Schema:     schema(),
		Moot:       c.mootProperties(),
		Needs:      c.progressNeeds(),
		Panels:     []engine.Panel{{ID: "votes", Title: "votes ever cast (observer)", Draw: c.drawVotes}},
		Derive:     c.deriveFacts,
		Unlike:     c.asymmetricRoles(),
		Notes:      c.configNotes(),
		Lacks:      c.missingGuarantees(),
	}, nil
}

// nodeSpecs returns every node in its initial state.
func (c *cluster) nodeSpecs(d startState) (specs []engine.NodeSpec) {
	for i, id := range c.coordinators {
		co := coordinator{c: c, tried: d.tried[i]}
		if d.open[i] {
			co.phase = opened
		}
		specs = append(specs, engine.NodeSpec{ID: id, Role: "coordinator", Node: co, Arm: []string{openTimer, recoverTimer}})
	}
	for _, id := range c.proposers {
		specs = append(specs, engine.NodeSpec{ID: id, Role: "proposer", Node: proposer{c: c}})
	}
	for i, id := range c.acceptors {
		specs = append(specs, engine.NodeSpec{ID: id, Role: "acceptor", Node: d.acceptors[i]})
	}
	for _, id := range c.learners {
		specs = append(specs, engine.NodeSpec{ID: id, Role: "learner", Node: learner{c: c}})
	}
	return specs
}

// asymmetricRoles returns the roles whose nodes are not interchangeable in this configuration,
// which rules out symmetry reduction for them.
func (c *cluster) asymmetricRoles() []string {
	if c.classicQuorum.Alike() && c.fastQuorum.Alike() {
		return nil
	}
	return []string{"acceptor"}
}

// exceedsRoundLimit reports whether the choice starts a ballot with a round above n.
func exceedsRoundLimit(on engine.HostView, choice engine.Choice, n int) bool {
	co, ok := on.Node(choice.From).(coordinator)
	starts := ok && choice.Verb == engine.FireTimer && choice.Kind != chooseTimer
	return starts && nextBallot(co.tried, choice.From, choice.Kind).Round > n
}
