package primarybackup

import (
	_ "embed"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/vocabulary"
)

//go:embed about.txt
var aboutText string

//go:embed terms.txt
var termsText string

//go:embed rules.txt
var rulesText string

// lossDisk is the kind of crash that also loses the disk.
const lossDisk = "disk"

// Role IDs.
const (
	roleAuthority = "authority"
	roleMember    = "member"
	roleClient    = "client"
)

// maxNodes limits the number of members, and that of clients.
const maxNodes = 5

// Protocol returns the declaration of the write-all group.
func Protocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "write-all",
		Title: "Primary-backup replication with an in-sync set", About: aboutText,
		Terms:  vocabulary.MustTerms(termsText),
		Params: params(),
		Roles:  roles(),
		Kinds:  messageKinds(),
		Facts:  factKinds(),
		Rules:  engine.MustRules(rulesText),
		Limits: []engine.Limit{
			{Name: "epochs", Default: 2, Over: overEpochs,
				Help: "the highest epoch that the authority may start after suspecting a failure"},
			{Name: "changes", Help: "how many times the in-sync set may change within an epoch", Default: 2, Over: overChanges},
			{Name: "heartbeats", Help: "0: members send no heartbeats", Default: 1, Over: overHeartbeats},
		},
		Labels: labelSets,
		Play: engine.Config{
			Settings: []engine.Setting{{Name: "steady", Values: []string{"true"}}},
			Network:  engine.Fifo, // the authority does not resend a lost configuration
		},
		Build: build,
	}
}

// build returns the nodes, the properties and the views of a group with the given configuration.
func build(cfg engine.Config) (engine.Setup, error) {
	s, err := newSettings(cfg)
	if err != nil {
		return engine.Setup{}, err
	}

	return engine.Setup{
		Nodes:      s.nodeSpecs(),
		Facts:      []engine.Fact{s.initialLeaderFact()},
		Properties: s.properties(),
		Status:     s.summarize,
		Display:    s.declareDisplay(),
		Checks:     s.planChecks(),
		Card:       s.observedCard,
		Notation:   recordNotation(labelSet(cfg.Labels)),
		Format:     formatCaptionArg,
		Schema:     schema(),
		Moot:       s.mootProperties(),
		Needs:      s.needs(),
		Panels: []engine.Panel{
			{ID: "logs", Title: "the log of each member", Draw: s.drawLogs},
			{ID: "views", Title: "each node's view", Draw: s.drawViews},
		},
		Notes:     s.configNotes(),
		ClockTick: s.clockTick(),
		Clockless: s.lease == 0,
	}, nil
}

// initialLeaderFact returns the fact that the first leader starts its epoch with an empty log. That leader is never
// elected, so no step records this fact for the properties to check.
func (s *settings) initialLeaderFact() engine.Fact {
	conf := s.initialConfig()
	var emptyLog entries
	return engine.Fact{Kind: factLeads, Node: conf.leader, Key: strconv.Itoa(conf.epoch), Value: emptyLog.String()}
}

// clockTick returns how much simulated time passes in one tick of the hosts' clocks. A lease lasts only a few clock
// ticks, which keeps the state space small. The ticks are stretched so that heartbeats can renew it in time.
func (s *settings) clockTick() int {
	const minLeaseTime = 100 // in simulated time, where a heartbeat is sent every 30

	leaseTicks := int(max(1, s.lease))                  // s.lease is 0 without leases
	return (minLeaseTime + leaseTicks - 1) / leaseTicks // rounded up
}

func (s *settings) nodeSpecs() []engine.NodeSpec {
	a := engine.NodeSpec{ID: s.authority, Role: roleAuthority, Node: newAuthority(s)}
	for _, id := range s.members {
		a.Arm = append(a.Arm, lostPrefix+string(id))
	}
	specs := []engine.NodeSpec{}
	for _, id := range s.clients {
		specs = append(specs, engine.NodeSpec{ID: id, Role: roleClient, Node: client{settings: s, id: id, conf: s.initialConfig()}})
	}
	for i, id := range s.members {
		m := newMember(s, id)
		spec := engine.NodeSpec{ID: id, Role: roleMember, Node: m}
		if m.conf.leader != "" && !s.chain && !s.inPlace { // those modes never fetch: losses are retransmitted or reported
			spec.Arm = []string{fetchTimer}
		}
		if i == 0 {
			spec.Arm = nil
			for _, other := range s.idsOf(s.initialConfig().inSync &^ s.setOf(id)) {
				spec.Arm = append(spec.Arm, lagPrefix+string(other))
			}
		}
		if s.deleteStale || (i == 0 && s.lease > 0) {
			spec.Arm = append(spec.Arm, heartbeatTimer)
		}
		specs = append(specs, spec)
	}
	return append(specs, a)
}

func roles() []engine.Role {
	authorityTimers := []engine.TimerSpec{
		{Name: expireTimer, Help: "the previous leader's lease has expired: elect another"},
		{Name: lostPrefix + engine.AnyNode, Ticks: [2]int{50, 60}, Bar: true,
			Help: engine.AnyNode + " has been silent for too long: consider it lost"},
	}
	memberTimers := []engine.TimerSpec{
		{Name: fetchTimer, Periodic: true, Ticks: [2]int{25, 35}, Help: "fetch new records from the leader"},
		{Name: pushTimer, Ticks: [2]int{45, 45}, Help: "send each member the records it may be missing"},
		{Name: alterTimer, Ticks: [2]int{40, 40}, Help: "resend the request to the authority"},
		{Name: heartbeatTimer, Periodic: true, Ticks: [2]int{30, 30}, Help: "send a heartbeat to the authority"},
		{Name: reconnectTimer, Ticks: [2]int{30, 30},
			Help: "resume the heartbeats, which the model leaves out while they would change nothing"},
		{Name: flushTimer, Ticks: [2]int{5, 10}, Help: "flush unwritten data to disk"},
		{Name: lagPrefix + engine.AnyNode, Ticks: [2]int{70, 80}, Bar: true,
			Help: engine.AnyNode + " has lagged for too long: ask the authority to remove it"},
	}
	return []engine.Role{
		{ID: roleClient, Plural: "clients", Workload: engine.Workload{Next: nextRequest},
			Column: 0, Hue: true, Client: true, Calls: clientCalls(),
			Says: declare.Phrases("pending: {waits}", "result: {told}"),
			Timers: []engine.TimerSpec{{Name: timeoutTimer, Timeout: true, Ticks: [2]int{120, 120},
				Bar: true, Help: "stop waiting for a reply"}}},
		{ID: roleMember, Plural: "members", Implied: impliedTimers, Suspends: suspendsMemberTimer, Early: isEarly,
			Column: 1, Peers: true, Hub: true, Clock: true, Timers: memberTimers,
			Losses:  []engine.Loss{{ID: lossDisk, Help: "the disk is replaced by an empty one"}},
			Summary: []string{"log", "committed", "role"}, Says: declare.Phrases("{role}", "in sync: {in-sync}"), Strip: newStrip(),
			Leads: func(n engine.Node) bool { return n.(member).isLeader() }},
		{ID: roleAuthority, Plural: "authority", Suspends: suspendsAuthorityTimer,
			Early: isEarly, Column: 2, Clock: true, Timers: authorityTimers,
			Summary: []string{"config", "leader", "in-sync"},
			Says:    declare.Phrases("leader: {leader}", "in sync: {in-sync}", "lost: {lost|none}")},
	}
}

func messageKinds() []engine.Kind {
	return []engine.Kind{
		{ID: "append", Short: "append", Name: "append request", Plain: true},
		{ID: "read", Short: "read", Name: "read request", Plain: true},
		{ID: "locate", Short: "locate", Alias: "where", Name: "leader lookup"},
		{ID: "appended", Short: "ok", Alias: "done", Name: "the record is committed", Plain: true},
		{ID: "read-ok", Short: "reply", Alias: "is", Name: "what is committed", Plain: true},
		{ID: "incomplete", Short: "failed", Alias: "error", Name: "a member failed to store it", Plain: true},
		{ID: "refused", Short: "refused", Alias: "no", Name: "request refused", Plain: true},
		{ID: "located", Short: "leader", Alias: "here", Name: "the current leader", Plain: true},
		{ID: "fetch", Short: "fetch", Name: "fetch", Plain: true},
		{ID: "records", Short: "records", Alias: "recs", Name: "records", Plain: true},
		{ID: "push", Short: "push", Name: "records pushed by the leader", Plain: true},
		{ID: "ack", Short: "ack", Name: "acknowledgement", Plain: true},
		{ID: "too-far", Short: "log-ends", Alias: "ends", Name: "fetch beyond the end of the leader's log", Plain: true},
		{ID: "where-ends", Short: "end?", Name: "request for the end of an epoch", Plain: true},
		{ID: "epoch-end", Short: "epoch-ends", Alias: "end", Name: "the end of an epoch", Plain: true},
		{ID: "alter", Short: "alter", Name: "request to change the in-sync set", Plain: true},
		{ID: "config", Short: "config", Name: "configuration", Plain: true},
		{ID: "recruit", Short: "add-replica", Alias: "one more", Name: "request for another member", Plain: true},
		{ID: "discard", Short: "delete", Name: "delete the copy", Plain: true},
		{ID: "heartbeat", Short: "heartbeat", Alias: "alive", Name: "heartbeat", Plain: true},
	}
}

// labelsText maps the protocol's terms to those of real systems, and lists how they differ.
//
//go:embed labels.txt
var labelsText string

var labelSets = vocabulary.MustLabels(labelsText)

// labelSet returns the named label set, which is empty if there is none.
func labelSet(name string) vocabulary.LabelSet {
	return (&engine.Protocol{Labels: labelSets}).LabelSet(name)
}

func params() []engine.Param {
	return []engine.Param{
		{Name: "members", Singular: "member", Help: "number of members", Kind: engine.Int, Default: "3", Min: 1, Max: maxNodes},
		{Name: "clients", Singular: "client", Help: "clients", Kind: engine.Int, Default: "1", Min: 1, Max: maxNodes},
		{Name: "copies", Singular: "copy", Kind: engine.Int, Default: "0", Max: maxNodes, Most: "0",
			Help: "replication factor: the initial and maximum number of members in sync; the others start empty; 0: all"},
		{Name: "min-in-sync", Kind: engine.Int, Default: "1", Min: 1, Max: maxNodes,
			Help: "minimum number of members in sync for an append to be accepted"},
		{Name: "replication", Help: "followers pull records from the leader, " +
			"or the leader pushes them to all followers or to the head of a chain",
			Kind: engine.Word, Default: "pull", Choices: []string{"pull", "push", "chain"}},
		{Name: "on-failure", Help: "a record that a member failed to store is resent, or is reported to the client and left in place",
			Kind: engine.Word, Default: "repeat", Choices: []string{"repeat", "report"}},
		{Name: "epochs", Help: "a new epoch starts with each new leader, or with each change of the in-sync set, " +
			"as it always does in a chain",
			Kind: engine.Word, Default: "leader", Choices: []string{"leader", "change"}},
		{Name: "stale", Help: "a copy that is out of sync catches up, restarts empty, or is deleted if it is from an old epoch; " +
			"only one that catches up stays eligible to lead",
			Kind: engine.Word, Default: "catch-up", Choices: []string{"catch-up", "empty", "delete"}},
		{Name: "partitions", Help: "what a leader does when it loses contact with members: asks the authority; continues without them, " +
			"even when they return; continues, and yields when they return; asks, and pauses when it sees no majority",
			Kind: engine.Word, Default: "ask", Choices: []string{"ask", "ignore", "autoheal", "pause-minority"}},
		{Name: "replacement", Help: "while copies are missing, when a member that has caught up is admitted: always; " +
			"if half of them are missing, or something was acknowledged; never",
			Kind: engine.Word, Default: "always", Choices: []string{"always", "half-or-acked", "never"}},
		{Name: "reads", Kind: engine.Word, Default: "leader", Choices: []string{"leader", "any"},
			Help: "which members serve reads: the leader, or any"},
		{Name: "steady", Help: "clients resend an append whose outcome is unknown, and a broken chain is repaired; with stale: " +
			"delete, idle timers rest and the file is shown",
			Kind: engine.Bool, Default: "false"},
		{Name: "member-names", Help: "prefix of the members' names", Kind: engine.Word, Default: "R"},
		{Name: "authority-name", Help: "name of the authority", Kind: engine.Word, Default: "auth"},
		{Name: "lease", Kind: engine.Int, Default: "0", Max: 99, Ticks: true,
			Help: "how many ticks a leader may lead without hearing from the authority; 0: no leases"},
	}
}

// overEpochs reports whether c could start an epoch after n: through a failure timer, an expired
// lease or, if every ISR change starts an epoch, such a change.
func overEpochs(on engine.HostView, c engine.Choice, n int) bool {
	at := c.From
	if c.Verb == engine.DeliverMsg {
		at = c.To
	}
	a, ok := on.Node(at).(authority)
	if !ok || a.conf.epoch < n {
		return false
	}
	switch {
	case c.Verb == engine.FireTimer:
		return a.changeStartsEpoch() || c.Kind == expireTimer || c.Kind == lostPrefix+string(a.conf.leader)
	case c.Verb == engine.DeliverMsg:
		return (a.changeStartsEpoch() && c.Kind == "alter") || (c.Kind == "locate" && a.leaseExpired(on.Now()))
	}
	return false
}

// overHeartbeats reports whether c fires a heartbeat timer although the limit is 0.
func overHeartbeats(_ engine.HostView, c engine.Choice, n int) bool {
	return c.Verb == engine.FireTimer && c.Kind == heartbeatTimer && n == 0
}

// overChanges reports whether c, a timer or an alter request, would change the ISR more than n
// times in one epoch.
func overChanges(on engine.HostView, c engine.Choice, n int) bool {
	switch {
	case c.Verb == engine.FireTimer && strings.HasPrefix(c.Kind, lostPrefix):
		a := on.Node(c.From).(authority)
		return a.conf.version >= n && !a.changeStartsEpoch() && c.Kind != lostPrefix+string(a.conf.leader)
	case c.Verb == engine.FireTimer && strings.HasPrefix(c.Kind, lagPrefix):
		m, ok := on.Node(c.From).(member)
		return ok && m.conf.version >= n && !m.changeStartsEpoch() && m.partitionMode != "pause-minority"
	case c.Verb == engine.DeliverMsg && c.Kind == "alter":
		a := on.Node(c.To).(authority)
		return a.conf.version >= n && !a.changeStartsEpoch()
	}
	return false
}
