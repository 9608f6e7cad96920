package multipaxos

import (
	_ "embed"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/checkplan"
	"synod/engine/vocabulary"
	"synod/paxos/ballot"
	"synod/paxos/internal/guarded"
	"synod/paxos/members"
)

//go:embed about.txt
var aboutText string

//go:embed terms.txt
var termsText string

// Role IDs.
const (
	roleClient   = "client"
	roleServer   = "server"
	roleAcceptor = "acceptor"
	roleResource = "resource"
)

// Protocol returns multi-decree Paxos (Multi-Paxos).
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "multi-paxos",
		Title: "Multi-Paxos", About: aboutText,
		Terms:  vocabulary.MustTerms(termsText, guarded.Terms, ballot.Terms),
		Params: paramSpecs(),
		Roles:  roleSpecs(),
		IsNoOp: func(value string) bool { return value == noOp },
		Kinds:  messageKinds(),
		Facts:  factKinds(),
		Rules:  engine.MustRules(rulesText + guarded.Rules),
		Labels: vocabulary.MustLabels(labelsText),
		Limits: []engine.Limit{
			{Name: "ballots", Help: "the highest round a server may lead with", Default: 1, Over: exceedsRoundLimit},
			{Name: "retries", Help: "how many times a client may retry", Default: 1, Over: exceedsRetryLimit},
			{Name: "heartbeats", Help: "0: leaders send no heartbeats", Default: 1, Over: exceedsHeartbeatLimit},
		},
		Play:  engine.Config{Settings: playSettings()},
		Build: buildSetup,
	}
}

// playSettings returns the settings of a new cluster, with which it recovers from a change of leader by itself.
func playSettings() []engine.Setting {
	return []engine.Setting{
		{Name: "resend", Values: []string{"overdue"}},
		{Name: "announce", Values: []string{"true"}},
		{Name: "nacks", Values: []string{"true"}},
	}
}

// paramSpecs declares the protocol's configuration parameters.
func paramSpecs() []engine.Param {
	return []engine.Param{
		{Name: "servers", Singular: "server", Help: "number of servers, each with an acceptor",
			Kind: engine.Int, Default: "3", Min: 1, Max: maxNodes},
		{Name: "clients", Singular: "client", Help: "number of clients", Kind: engine.Int, Default: "2", Min: 1, Max: maxNodes},
		{Name: "candidates", Singular: "candidate", Kind: engine.Int, Default: "0", Max: maxNodes, Most: "0",
			Help: "number of servers that may try to lead; 0: all"},
		{Name: "voters", Help: "the initial voting acceptors, or all", Kind: engine.Words, Default: "all"},
		{Name: "window", Kind: engine.Int, Default: "3", Min: 1, Max: 10,
			Help: "α: how many slots may be in progress, counted from the first that is not known to be chosen"},
		{Name: "commit", Kind: engine.Word, Default: "decide", Choices: []string{"decide", "index", "heartbeat"},
			Help: "how followers learn what is chosen: a Decide for each slot, an index on the next Accept, " +
				"or only when a heartbeat shows that they lag"},
		{Name: "gaps", Kind: engine.Word, Default: "no-op", Choices: []string{"no-op", "command"},
			Help: "what a new leader fills gaps with: no-ops, or pending commands if there are any"},
		{Name: "timeout", Kind: engine.Int, Default: "0", Max: 1000, Ticks: true,
			Help: "election timeout of S1 in ticks; S2 waits twice as long, and so on; 0: any time"},
		{Name: "reads", Kind: engine.Word, Default: "log", Choices: []string{"log", "lease"},
			Help: "how a get is served: through the log, or locally by a leader that holds a lease"},
		{Name: "lease", Help: "lease duration in ticks", Kind: engine.Int, Default: "10", Min: 1, Max: 1000, Ticks: true},
		{Name: "resource", Help: "add a resource, D1, that the lock protects", Kind: engine.Bool, Default: "false"},
		{Name: "nacks", Kind: engine.Bool, Default: "false",
			Help: "a rejected request, or the heartbeat of a replaced leader, gets a Nack"},
		{Name: "hosts", Help: "run S1 and A1 on one host, and so on", Kind: engine.Bool, Default: "true"},
		{Name: "resend", Kind: engine.Word, Default: "open", Choices: []string{"open", "overdue"},
			Help: "which Accepts a heartbeat resends: all open ones, or those that were already open at the previous heartbeat"},
		{Name: "announce", Kind: engine.Bool, Default: "false",
			Help: "a new leader sends a heartbeat to the clients, which resend their requests to it"},
		{Name: "opening", Kind: engine.Word, Default: "none", Choices: []string{"none", "log"},
			Help: "whether the clients of a running cluster race, or begin with two commands in turn; log needs all rules and hosts"},
	}
}

var viaArgs = members.ViaArgs("server")

// configArgSpecs declares the arguments of the config operation: one or more acceptors, and an
// optional server.
func configArgSpecs() []engine.ArgSpec {
	args := []engine.ArgSpec{{Name: "acceptor"}}
	for range maxNodes - 1 {
		args = append(args, engine.ArgSpec{Name: "acceptor", Optional: true})
	}
	return append(args, viaArgs...)
}

// roleSpecs declares the node roles with their client operations and timers.
func roleSpecs() []engine.Role {
	return []engine.Role{
		{ID: roleClient, Plural: "clients", Workload: clientWorkload(), Column: 0, Client: true,
			Timers:  []engine.TimerSpec{{Name: retryTimer, Ticks: [2]int{55, 55}, Bar: true, Help: "retry at another server"}},
			Summary: []string{"waits", "told"},
			Says:    declare.Phrases("pending: {waits}", "result: {told}", "holds {token}"),
			Calls: []engine.CallSpec{
				{Name: opPut, Args: append([]engine.ArgSpec{{Name: "key"}, {Name: "value"}}, viaArgs...),
					Help: "set a key to a value", Refuse: validateArgs(2), Via: contactableServers},
				{Name: opGet, Args: append([]engine.ArgSpec{{Name: "key"}}, viaArgs...),
					Help: "read a key", Refuse: validateArgs(1), Via: contactableServers},
				{Name: opCAS, Args: append([]engine.ArgSpec{{Name: "key"}, {Name: "old"}, {Name: "new"}}, viaArgs...),
					Help:   "compare-and-set: replace the key's old value with the new one",
					Refuse: validateArgs(3), Via: contactableServers},
				{Name: opAdd, Args: append([]engine.ArgSpec{{Name: "key"}, {Name: "number"}}, viaArgs...),
					Help: "add a number to a key's value", Refuse: validateAdd, Via: contactableServers},
				{Name: opConfig, Args: configArgSpecs(), Help: "change the voting acceptors, taking effect α slots later",
					Refuse: validateConfig, Via: contactableServers},
				{Name: opLock, Args: append([]engine.ArgSpec{{Name: "lock"}}, viaArgs...),
					Help: "acquire a free lock", Refuse: validateArgs(1), Via: contactableServers},
				{Name: opSeize, Args: append([]engine.ArgSpec{{Name: "lock"}}, viaArgs...),
					Help: "take over a lock whose holder is presumed dead", Refuse: validateArgs(1), Via: contactableServers},
				{Name: opUnlock, Args: append([]engine.ArgSpec{{Name: "lock"}}, viaArgs...),
					Help: "release a lock", Refuse: validateArgs(1), Via: contactableServers},
				{Name: opWrite, Args: []engine.ArgSpec{{Name: "value"}},
					Help: "write to the resource while holding the lock", Refuse: validateWrite},
			}},
		{ID: roleServer, Plural: "servers", Suspends: suspendsElection, Column: 1, Peers: true, Hue: true, Clock: true,
			Timers: []engine.TimerSpec{
				{Name: leadTimer, Ticks: [2]int{55, 120}, Bar: true,
					Help: "the leader was silent for too long: try to lead with a higher ballot"},
				{Name: heartbeatTimer, Periodic: true, Ticks: [2]int{30, 30}, Help: "send a heartbeat, and resend unanswered Accepts"},
			},
			Summary: []string{"role", "log"},
			Says:    serverSays,
			Strip:   serverStrip(),
			Early:   isEarly,
			Leads:   func(n engine.Node) bool { return n.(server).phase == leading },
			Calls:   []engine.CallSpec{{Name: "snapshot", Help: "take a snapshot and truncate the log"}}},
		{ID: roleAcceptor, Plural: "acceptors", Column: 2, Hub: true, Clock: true,
			Summary: []string{"promised", "votes"}, Strip: acceptorStrip(),
			Says: declare.Phrases("promised {promised}", "lease: {lease}")},
		{ID: roleResource, Plural: "resources", Column: 3, Strip: guarded.Strip(slotAxis)},
	}
}

// messageKinds declares the protocol's message types.
func messageKinds() []engine.Kind {
	return append([]engine.Kind{
		{ID: kindRequest, Short: "request", Alias: "req", Name: "Request", Plain: true},
		{ID: kindReply, Short: "reply", Alias: "rep", Name: "Reply", Plain: true},
		{ID: kindPrepare, Short: "prepare", Alias: "1a", Name: "Prepare"},
		{ID: kindPromise, Short: "promise", Alias: "1b", Name: "Promise", Reply: true},
		{ID: kindAccept, Short: "accept", Alias: "2a", Name: "Accept", Plain: true},
		{ID: kindAccepted, Short: "accepted", Alias: "2b", Name: "Accepted", Plain: true, Reply: true},
		{ID: kindDecide, Short: "decide", Alias: "dec", Name: "Decide", Plain: true},
		{ID: kindHeartbeat, Short: "heartbeat", Alias: "hb", Name: "Heartbeat"},
		{ID: kindCatchUp, Short: "catch-up", Alias: "cu", Name: "CatchUp"},
		{ID: kindSnapshot, Short: "snapshot", Alias: "snap", Name: "Snapshot"},
		{ID: kindForget, Short: "forget", Alias: "fgt", Name: "Forget"},
		{ID: kindRenew, Short: "renew", Alias: "rn", Name: "Renew"},
		{ID: kindRenewed, Short: "renewed", Alias: "rnd", Name: "Renewed", Reply: true},
		{ID: kindRelease, Short: "release", Alias: "rl", Name: "Release"},
		{ID: kindReleased, Short: "released", Alias: "rld", Name: "Released", Reply: true},
		{ID: kindNack, Short: "nack", Name: "Nack", Advisory: true, Reply: true},
	}, guarded.Kinds()...)
}

// rulesText holds each rule's ID, switch, source and narration.
//
//go:embed rules.txt
var rulesText string

// labelsText holds the names that a paper and a course use for the same concepts.
//
//go:embed labels.txt
var labelsText string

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
		Nodes:      c.nodeSpecs(d),
		Facts:      d.facts,
		Properties: c.properties(),
		Status:     c.summarize,
		Display:    c.declareDisplay(),
		Checks:     checkplan.Fixed(checkplan.WithRead(checkplan.CompetingWrites(opPut+" "+checkplan.Key), opGet+" "+checkplan.Key)),
		Card:       c.buildCard,
		Schema:     schema(),
		Moot:       c.mootProperties(len(cfg.Start) > 0),
		Needs:      c.progressNeeds(),
		Panels:     []engine.Panel{{ID: "log", Title: "log: ✓ known to be chosen, ● executed; last accepted", Draw: c.drawLog}},
		Derive:     c.deriveFacts,
		ClockTick:  c.clockTick(),
		Numbering:  c.numbering(),
		Clockless:  !c.leases && c.timeout == 0,
		Lacks:      c.switches.missingGuarantees(c.acceptance),
	}
	d.seedHistory(&setup)
	return setup, nil
}

// nodeSpecs returns every node in its initial state.
func (c *cluster) nodeSpecs(d startState) []engine.NodeSpec {
	var specs []engine.NodeSpec
	for _, id := range c.clients {
		specs = append(specs, engine.NodeSpec{ID: id, Role: roleClient, Node: client{c: c, server: c.servers[0]}})
	}
	for i, s := range d.servers {
		spec := engine.NodeSpec{ID: s.id, Role: roleServer, Node: s}
		if i < c.candidates {
			spec.Arm = []string{leadTimer}
		}
		specs = append(specs, spec)
	}
	for i, a := range d.acceptors {
		spec := engine.NodeSpec{ID: c.acceptors[i], Role: roleAcceptor, Node: a}
		if c.shareHosts {
			spec.Host = engine.HostID(c.servers[i])
		}
		specs = append(specs, spec)
	}
	if c.resource {
		specs = append(specs, engine.NodeSpec{ID: guarded.ID, Role: roleResource, Node: guarded.Resource{CheckToken: c.checkToken}})
	}
	return specs
}

// exceedsRoundLimit reports whether the choice starts a ballot with a round above n.
func exceedsRoundLimit(on engine.HostView, choice engine.Choice, n int) bool {
	s, ok := on.Node(choice.From).(server)
	return ok && choice.Verb == engine.FireTimer && choice.Kind == leadTimer && s.nextBallot().Round > n
}

// exceedsRetryLimit reports whether the choice makes a client retry more than n times.
func exceedsRetryLimit(on engine.HostView, choice engine.Choice, n int) bool {
	cl, ok := on.Node(choice.From).(client)
	return ok && choice.Verb == engine.FireTimer && cl.retries >= n
}

// exceedsHeartbeatLimit reports whether the choice is a heartbeat although n is 0. Heartbeats are
// not counted, because repeating one changes nothing.
func exceedsHeartbeatLimit(_ engine.HostView, choice engine.Choice, n int) bool {
	return n == 0 && choice.Verb == engine.FireTimer && choice.Kind == heartbeatTimer
}
