package pmmc

import (
	_ "embed"
	"fmt"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
	"synod/paxos/ballot"
)

//go:embed about.txt
var aboutText string

//go:embed terms.txt
var termsText string

//go:embed rules.txt
var rulesText string

// Role IDs.
const (
	roleClient    = "client"
	roleReplica   = "replica"
	roleLeader    = "leader"
	roleScout     = "scout"
	roleCommander = "commander"
	roleAcceptor  = "acceptor"
)

// Protocol returns the protocol of Paxos Made Moderately Complex.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "pmmc",
		Title: "Paxos Made Moderately Complex", About: aboutText,
		Terms:  vocabulary.MustTerms(termsText),
		Params: paramSpecs(),
		Roles:  roleSpecs(),
		Kinds:  messageKinds(),
		Facts:  factKinds(),
		Rules:  engine.MustRules(rulesText),
		Limits: []engine.Limit{{Name: "ballots", Help: "the highest round a leader may use", Default: 2, Over: exceedsRoundLimit}},
		Play:   engine.Config{Network: engine.Fifo}, // the paper assumes reliable links
		Build:  buildSetup,
	}
}

// paramSpecs declares the protocol's configuration parameters.
func paramSpecs() []engine.Param {
	return []engine.Param{
		{Name: "failures", Kind: engine.Int, Default: "1", Min: 1, Max: 3,
			Help: "failures tolerated, f: there are f+1 replicas, f+1 leaders and 2f+1 acceptors"},
		{Name: "clients", Singular: "client", Help: "number of clients", Kind: engine.Int, Default: "1", Min: 1, Max: 3},
		{Name: "window", Kind: engine.Int, Default: "5", Min: 1, Max: 9,
			Help: "WINDOW: how many slots a replica may propose beyond those it has performed"},
		{Name: "scouting", Kind: engine.Word, Default: "by-timer", Choices: []string{"by-timer", "at-once"},
			Help: "when a preempted leader spawns a new scout: when its timer fires, or immediately, as in the paper's first version"},
	}
}

// roleSpecs declares the node roles with their client operations and timers.
func roleSpecs() []engine.Role {
	resendTimers := func(ticks int, help string) []engine.TimerSpec {
		return []engine.TimerSpec{{Name: resendTimer, Periodic: true, Ticks: [2]int{ticks, ticks}, Help: help}}
	}
	return []engine.Role{
		{ID: roleClient, Plural: "clients", Workload: engine.Workload{Next: nextRequest}, Column: 0, Client: true,
			Says: declare.Phrases("pending: {waiting}", "result: {told}"), Timers: resendTimers(100, "resend the command to the replicas"),
			Calls: []engine.CallSpec{{Name: "request", Args: []engine.ArgSpec{{Name: "op"}},
				Help: "send a command to all replicas", Refuse: validateRequest}}},
		{ID: roleReplica, Plural: "replicas", Column: 1, Summary: []string{"slot_out", "proposals", "state"}, Strip: replicaStrip(),
			Says: declare.Phrases("proposes {proposals}"), Timers: resendTimers(70, "resend undecided proposals to the leaders")},
		{ID: roleLeader, Plural: "leaders", Suspends: suspendsScout, Early: suspendsScout,
			Column: 2, Hue: true, Leads: isActiveLeader, Says: leaderSays,
			Timers: []engine.TimerSpec{{Name: scoutTimer, Ticks: [2]int{50, 100}, Bar: true, Help: "spawn a scout with a higher ballot"}}},
		{ID: roleScout, Plural: "scouts", Column: 2, Says: declare.Phrases("scout {scout}"),
			Timers: resendTimers(40, "resend p1a to acceptors that have not replied")},
		{ID: roleCommander, Plural: "commanders", Column: 2, Says: declare.Phrases("commander {commander}"),
			Timers: resendTimers(40, "resend p2a to acceptors that have not replied")},
		{ID: roleAcceptor, Plural: "acceptors", Column: 3, Hub: true, Alike: true,
			Strip: acceptorStrip(), Says: declare.Phrases("promised {ballot_num}")},
	}
}

// isActiveLeader reports whether the leader n considers its ballot adopted.
func isActiveLeader(n engine.Node) bool { return n.(leader).active }

// messageKinds declares the protocol's message types.
func messageKinds() []engine.Kind {
	return []engine.Kind{
		{ID: kindRequest, Short: "request", Alias: "req", Name: "request", Plain: true},
		{ID: kindPropose, Short: "propose", Alias: "prop", Name: "propose", Plain: true},
		{ID: kindP1a, Short: "p1a", Name: "p1a"},
		{ID: kindP1b, Short: "p1b", Name: "p1b", Reply: true},
		{ID: kindP2a, Short: "p2a", Name: "p2a", Plain: true},
		{ID: kindP2b, Short: "p2b", Name: "p2b", Reply: true},
		{ID: kindDecision, Short: "decision", Alias: "dec", Name: "decision", Plain: true},
		{ID: kindResponse, Short: "response", Alias: "resp", Name: "response", Plain: true},
		{ID: kindSpawnScout, Short: "scout", Name: "spawn a scout"},
		{ID: kindSpawnCommander, Short: "commander", Alias: "cmd", Name: "spawn a commander", Plain: true},
		{ID: kindAdopted, Short: "adopted", Name: "adopted"},
		{ID: kindPreempted, Short: "preempted", Alias: "pre", Name: "preempted"},
	}
}

// buildSetup returns the initial nodes, the properties and the panels for a configuration.
func buildSetup(cfg engine.Config) (engine.Setup, error) {
	if len(cfg.Start) > 0 {
		return engine.Setup{}, fmt.Errorf("pmmc starts with nothing adopted and nothing accepted; expected no start lines")
	}
	c := newCluster(cfg)
	return engine.Setup{
		Nodes:      c.nodeSpecs(),
		Properties: c.properties(),
		Status:     c.summarize,
		Display:    &declare.Display{UsesMajorities: true},
		Checks:     checkplan.Fixed(checkplan.CompetingWrites("request")),
		Schema:     schema(),
		Needs:      c.progressNeeds(),
		Panels:     []engine.Panel{{ID: "slots", Title: "slots (observer)", Draw: c.drawSlots}},
		Derive:     c.deriveFacts,
		Numbering:  numbering(),
	}, nil
}

// nodeSpecs returns every node in its initial state.
func (c *cluster) nodeSpecs() []engine.NodeSpec {
	var specs []engine.NodeSpec
	for _, id := range c.clients {
		specs = append(specs, engine.NodeSpec{ID: id, Role: roleClient, Node: client{c: c}})
	}
	for _, id := range c.replicas {
		specs = append(specs, engine.NodeSpec{ID: id, Role: roleReplica, Node: replica{c: c, slotIn: 1, slotOut: 1}})
	}
	for _, id := range c.leaders {
		host := engine.HostID(id)
		specs = append(specs,
			engine.NodeSpec{ID: id, Role: roleLeader, Host: host, Node: leader{c: c}, Arm: []string{scoutTimer}},
			engine.NodeSpec{ID: scoutOf(id), Role: roleScout, Host: host, Node: scout{c: c}},
			engine.NodeSpec{ID: commanderOf(id), Role: roleCommander, Host: host, Node: commander{c: c}})
	}
	for _, id := range c.acceptors {
		specs = append(specs, engine.NodeSpec{ID: id, Role: roleAcceptor, Node: acceptor{c: c}})
	}
	return specs
}

// exceedsRoundLimit reports whether the choice makes a leader use a round above n: by its timer or,
// with scouting=at-once, by delivering a higher ballot.
func exceedsRoundLimit(on engine.HostView, c engine.Choice, n int) bool {
	switch {
	case c.Verb == engine.FireTimer && c.Kind == scoutTimer:
		l, ok := on.Node(c.From).(leader)
		return ok && l.nextRound(ballot.Ballot{}) > n
	case c.Verb == engine.DeliverMsg && (c.Kind == kindP1b || c.Kind == kindP2b):
		l, ok := on.Node(leaderOf(c.To)).(leader)
		heard := ballot.Parse(c.Key)
		if c.Kind == kindP2b {
			heard = ballot.Parse(c.Text)
		}
		return ok && l.c.scoutAtOnce && l.ballot.Less(heard) && l.nextRound(heard) > n
	}
	return false
}
