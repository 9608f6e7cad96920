package zab

import (
	_ "embed"

	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/vocabulary"
	"synod/paxos/internal/guarded"
)

//go:embed about.txt
var aboutText string

//go:embed terms.txt
var termsText string

//go:embed rules.txt
var rulesText string

//go:embed labels.txt
var labelsText string

const maxGroupSize = 5

// Protocol returns the definition of Zab.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "zab",
		Title: "FIFO majority broadcast (Zab)", About: aboutText,
		Terms:  vocabulary.MustTerms(termsText, guarded.Terms),
		Params: paramSpecs(),
		Roles:  roleSpecs(),
		Kinds:  messageKinds(),
		Facts:  factKinds(),
		Rules:  engine.MustRules(rulesText + guarded.Rules),
		Labels: vocabulary.MustLabels(labelsText),
		Limits: []engine.Limit{
			{Name: "rounds", Help: "the highest election round a peer may start", Default: 1, Over: exceedsRounds},
			{Name: "misses", Help: "how many sessions a leader may expire, counted in its history", Default: 1, Over: exceedsExpiries},
			{Name: "reconnects", Default: 1, Over: exceedsReconnects,
				Help: "how many connections a client may lose while acquiring a lock"},
			{Name: "epochs", Help: "from this epoch on, no peer abandons its leader", Default: 2, Over: exceedsEpochs},
		},
		Play:  engine.Config{Network: engine.Fifo},
		Build: buildSetup,
	}
}

func paramSpecs() []engine.Param {
	return []engine.Param{
		{Name: "peers", Singular: "peer", Help: "servers", Kind: engine.Int, Default: "3", Min: 1, Max: maxGroupSize},
		{Name: "clients", Singular: "client", Help: "clients", Kind: engine.Int, Default: "1", Min: 1, Max: maxGroupSize},
		{Name: "begin", Kind: engine.Word, Default: "led", Choices: []string{"led", "looking"},
			Help: "led: p1 leads epoch 1 and all peers follow it; looking: there is no leader yet"},
		{Name: "election", Kind: engine.Word, Default: "votes", Choices: []string{"votes", "oracle"},
			Help: "votes: the peers elect the one with the most recent history, as ZooKeeper does; oracle: " +
				"the first peer to look becomes leader, as Zab does not specify elections"},
		{Name: "catch-up", Kind: engine.Word, Default: "trunc", Choices: []string{byTrunc, bySnap, asZooKeeper},
			Help: "how a follower drops transactions that the leader lacks: trunc truncates them; " +
				"snap fetches the whole history; zookeeper picks as ZooKeeper does"},
		{Name: "tree", Kind: engine.Bool, Default: "false",
			Help: "servers keep a tree of znodes (here only lock nodes), and clients have sessions"},
		{Name: "resource", Help: "add a resource, D1, that the lock protects", Kind: engine.Bool, Default: "false"},
		{Name: "committed-log", Kind: engine.Int, Default: "500", Min: 1, Max: 500,
			Help: "with catch-up: zookeeper, how many recent transactions a leader keeps in memory"},
	}
}

func roleSpecs() []engine.Role {
	return []engine.Role{
		{ID: "client", Plural: "clients", Workload: clientWorkload(), Suspends: suspendsTimeout, Column: 0, Hue: true,
			Client: true, Calls: append(registerCallSpecs(), lockCallSpecs()...),
			Says: clientCaption,
			Timers: []engine.TimerSpec{{Name: timerTimeout, Timeout: true, Ticks: [2]int{80, 80}, Bar: true,
				Help: "stop waiting for a reply; with tree: true, connect to the next server"}}},
		{ID: "resource", Plural: "resources", Column: 2, Says: guarded.Says()},
		{ID: "peer", Plural: "peers", Suspends: suspendsTimer, Early: suspendsTimer, Column: 1, Peers: true, Hub: true,
			Summary: []string{"history", "tree", "delivered", "role"}, Strip: historyStrip(),
			Says: declare.Phrases("{role}"), Leads: isEstablishedLeader,
			Timers: []engine.TimerSpec{
				{Name: timerLook, Ticks: [2]int{35, 60}, Bar: true, Help: "start a leader election"},
				{Name: timerLost, Ticks: [2]int{40, 55}, Bar: true, Help: "no contact for too long: abandon the leader, or step down"},
				{Name: expiryTimerPrefix + engine.AnyNode, Help: engine.AnyNode + " was silent for too long: expire its session"},
			}},
	}
}

func messageKinds() []engine.Kind {
	return append([]engine.Kind{
		{ID: "vote", Short: "vote", Name: "vote for a leader", Plain: true},
		{ID: "followerinfo", Short: "followerinfo", Alias: "finfo", Name: "FOLLOWERINFO"},
		{ID: "leaderinfo", Short: "leaderinfo", Alias: "linfo", Name: "LEADERINFO"},
		{ID: "ackepoch", Short: "ackepoch", Alias: "acke", Name: "ACKEPOCH", Plain: true},
		{ID: byDiff, Short: "diff", Name: "DIFF", Plain: true},
		{ID: byTrunc, Short: "trunc", Name: "TRUNC", Plain: true},
		{ID: bySnap, Short: "snap", Name: "SNAP", Plain: true},
		{ID: "newleader", Short: "newleader", Alias: "newl", Name: "NEWLEADER"},
		{ID: "ackleader", Short: "ack-newleader", Alias: "ackl", Name: "ACK of NEWLEADER"},
		{ID: "uptodate", Short: "uptodate", Alias: "uptd", Name: "UPTODATE", Plain: true},
		{ID: "request", Short: "request", Alias: "req", Name: "REQUEST", Plain: true},
		{ID: "proposal", Short: "proposal", Alias: "prop", Name: "PROPOSAL", Plain: true},
		{ID: "ack", Short: "ack", Name: "ACK"},
		{ID: "commit", Short: "commit", Alias: "com", Name: "COMMIT"},
		{ID: "sync", Short: "sync", Name: "SYNC"},
		{ID: "synced", Short: "synced", Name: "SYNC reply"},
		{ID: "client-write", Short: "write", Name: "write request", Plain: true},
		{ID: "client-read", Short: "read", Name: "read request"},
		{ID: "client-sync", Short: "client-sync", Alias: "sync?", Name: "sync request"},
		{ID: "done", Short: "reply", Alias: "done", Name: "answer", Plain: true},
		{ID: "refused", Short: "refused", Alias: "no", Name: "request refused", Plain: true},
		{ID: "client-create", Short: "create", Name: "create a node", Plain: true},
		{ID: "client-delete", Short: "delete", Name: "delete a node", Plain: true},
		{ID: "client-children", Short: "children", Name: "list the children", Plain: true},
		{ID: "client-exists", Short: "exists", Name: "check existence and set a watch", Plain: true},
		{ID: "client-connect", Short: "connect", Name: "open a session", Plain: true},
		{ID: "event", Short: "event", Name: "watch event", Plain: true},
	}, guarded.Kinds()...)
}

func buildSetup(cfg engine.Config) (engine.Setup, error) {
	c := newCluster(cfg)
	setup := engine.Setup{
		Properties: c.properties(),
		Status:     c.summarize,
		Display:    c.declareDisplay(),
		Checks:     c.planChecks(),
		Schema:     schema(),
		Moot:       c.unreachableGoals(),
		Timed:      c.timedProperties(),
		Needs:      c.progressNeeds(),
		Lacks:      c.lostGuarantees(cfg.Network),
		Panels:     []engine.Panel{{ID: "histories", Title: "the history of each peer", Draw: c.drawHistories}},
		Notes:      networkNotes(cfg),
	}
	for _, id := range c.clients {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "client", Node: c.newClient(id)})
	}
	if c.resource {
		setup.Nodes = append(setup.Nodes,
			engine.NodeSpec{ID: guarded.ID, Role: "resource", Node: guarded.Resource{CheckToken: c.checkToken}})
	}
	timer := timerLook
	if c.startsWithLeader {
		timer = timerLost
		setup.Facts = []engine.Fact{{Kind: factEstablished, Node: c.peers[0], Key: "1", Value: "nothing"}}
	}
	for _, id := range c.peers {
		setup.Nodes = append(setup.Nodes, engine.NodeSpec{ID: id, Role: "peer", Node: newPeer(c, id), Arm: c.initialTimers(id, timer)})
	}
	err := c.applyStartLines(cfg.Start, setup.Nodes)
	declareInitialValues(&setup)
	return setup, err
}

// networkNotes warns the user if the network is not FIFO.
func networkNotes(cfg engine.Config) []string {
	if cfg.Network != engine.Fifo {
		return []string{"This network reorders messages, but Zab requires FIFO links; write network: fifo."}
	}
	return nil
}

// exceedsRounds reports whether c would start an election round above n.
func exceedsRounds(on engine.HostView, c engine.Choice, n int) bool {
	p, ok := on.Node(c.From).(peer)
	return ok && c.Verb == engine.FireTimer && c.Kind == timerLook && p.round >= n
}

// exceedsEpochs reports whether c would make a peer that has accepted epoch n or higher abandon its
// leader.
func exceedsEpochs(on engine.HostView, c engine.Choice, n int) bool {
	p, ok := on.Node(c.From).(peer)
	return ok && c.Verb == engine.FireTimer && c.Kind == timerLost && p.acceptedEpoch >= n
}

func (c *cluster) newClient(id engine.NodeID) engine.Node {
	if c.hasTree {
		return lockClient{cluster: c, id: id, via: c.peers[0], lockState: lockState{session: initialSessionID(id)}}
	}
	return client{cluster: c, id: id}
}

// initialTimers returns the given timer and, for an initial leader, one expiry timer per session.
func (c *cluster) initialTimers(id engine.NodeID, timer string) []string {
	timers := []string{timer}
	if c.startsWithLeader && c.hasTree && id == c.peers[0] {
		for _, client := range c.clients {
			timers = append(timers, expiryTimerPrefix+string(client))
		}
	}
	return timers
}

// exceedsExpiries reports whether c would expire more than n sessions.
func exceedsExpiries(on engine.HostView, c engine.Choice, n int) bool {
	p, ok := on.Node(c.From).(peer)
	return ok && c.Verb == engine.FireTimer && strings.HasPrefix(c.Kind, expiryTimerPrefix) && p.history.countExpiries() >= n
}

// exceedsReconnects reports whether c would make a client lose more than n connections.
func exceedsReconnects(on engine.HostView, c engine.Choice, n int) bool {
	lc, ok := on.Node(c.From).(lockClient)
	return ok && c.Verb == engine.FireTimer && c.Kind == timerTimeout && lc.reconnects >= n
}
