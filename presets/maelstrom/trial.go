package maelstrom

import (
	"fmt"
	"strconv"
	"strings"

	"synod/engine"
)

// Trial is a fault schedule that every program for a workload has to pass, whatever its own
// messages are. Its stages say which nodes are reachable and which messages are lost.
type Trial struct {
	Says   string // a description
	Config engine.Config
	stages []stage
}

// stage is a group of concurrent requests and the faults that they meet. Faults affect only messages
// between programs.
type stage struct {
	calls        []string
	need         requirement
	isolated     engine.NodeID // a node that cannot reach the others, or ""
	dropAllAfter int           // drop everything in flight after this many deliveries; 0 for never
	dropNth      int           // drop the message with this number; 0 for none
	rounds       int           // how often each node's timer fires after the requests, while the isolated node's messages are lost
}

// requirement says which calls of a stage are retried until they succeed.
type requirement int

const (
	noCall   requirement = iota
	someCall             // the calls are alternatives, and are tried one at a time
	everyCall
)

// trialList builds the trials of a workload.
type trialList struct {
	workload string
	all      []Trial
}

// add appends a trial with one client for each node.
func (l *trialList) add(says string, nodes int, topology string, stages ...stage) {
	t := Trial{Says: says, stages: stages}
	for _, s := range [][2]string{
		{"workload", l.workload}, {"nodes", strconv.Itoa(nodes)}, {"clients", strconv.Itoa(max(nodes, 3))}, {"topology", topology},
		{"service", "all"}, {"timeouts", "true"}, {"revision", "2"},
	} {
		t.Config.Settings = append(t.Config.Settings, engine.Setting{Name: s[0], Values: []string{s[1]}})
	}
	for _, s := range stages {
		if s.dropAllAfter+s.dropNth+s.rounds > 0 {
			t.Config.Menu.Drops = engine.Any
		}
	}
	l.all = append(l.all, t)
}

// Trials returns the trials of a workload, simplest first.
func Trials(workload string) []Trial {
	l := &trialList{workload: workload}
	switch wl := findWorkload(workload, options{}); {
	case wl.valueField != "":
		l.addReplicationTrials(wl.menuCalls[0], wl.menuCalls[1])
	case workload == "lin-kv":
		l.addRegisterTrials()
	case workload == "kafka":
		l.addLogTrials()
	case workload == "txn-rw-register":
		l.addAvailabilityTrials(wl.menuCalls[:2], append(wl.menuCalls[2:], "c3 txn r:2 w:2:5 r:1"))
	default:
		l.addAvailabilityTrials(wl.menuCalls, append(wl.menuCalls, strings.Replace(wl.menuCalls[0], "c1", "c3", 1)))
	}
	return l.all
}

func succeed(calls ...string) stage { return stage{calls: calls, need: everyCall} }

func attempt(calls ...string) stage { return stage{calls: calls} }

// addAvailabilityTrials adds the trials for workloads in which every node must always answer.
func (l *trialList) addAvailabilityTrials(first, second []string) {
	l.add("one request", 3, "total", succeed(first[0]))
	l.add("several requests", 3, "total", succeed(first[0]), succeed(first[1]), succeed(second...))
	l.add("one node is cut off", 3, "total",
		stage{calls: first, need: everyCall, isolated: "n1"}, stage{calls: second, need: everyCall, isolated: "n1"})
}

// addReplicationTrials adds the trials for workloads whose updates must reach all nodes.
func (l *trialList) addReplicationTrials(one, two string) {
	l.add("without faults", 3, "total", succeed(one))
	l.add("without faults, all clients read", 3, "total", succeed(one), succeed("c1 read", "c2 read", "c3 read"))
	l.add("two clients at once", 3, "total", succeed(one, two))
	if l.workload == "broadcast" {
		l.add("the nodes form a line", 3, "line", succeed(one))
		l.add("the nodes form a tree", 5, "tree", succeed(two))
	}
	for n := 1; n <= 4; n++ {
		l.add(fmt.Sprintf("message %d between nodes is lost", n), 2, "total", succeed(two), stage{calls: []string{one}, dropNth: n})
	}
	l.add("one node is cut off and comes back", 3, "total", succeed(one), stage{calls: []string{two}, isolated: "n2", rounds: 8})
	l.add("a node takes a request while it is cut off", 3, "total", succeed(one), stage{calls: []string{two}, isolated: "n1", rounds: 8})
}

// addLogTrials adds the trials for kafka, which Gossip Glomers runs without faults.
func (l *trialList) addLogTrials() {
	polls := succeed("c1 poll 1 0", "c2 poll 1 0", "c3 poll 2 0")
	l.add("one request after another", 3, "total", succeed("c1 send 1 7"),
		succeed("c2 send 1 8"), succeed("c3 send 2 9"), succeed("c1 send 1 10"), polls,
		succeed("c1 poll 1 1", "c2 poll 1 2"), succeed("c1 commit_offsets 1 1"),
		succeed("c1 list_committed_offsets 1", "c2 list_committed_offsets 1"))
	l.add("all clients at once", 3, "total", succeed("c1 send 1 7", "c2 send 1 8", "c3 send 1 9"),
		succeed("c1 send 1 10", "c2 poll 1 0", "c3 send 2 11"), polls)
}

// addRegisterTrials adds the trials for lin-kv. In most of them a write is interrupted, and then
// one client reads from nodes that may have the new value, and another from nodes that may not. Only
// some node has to serve requests, because the others may refer clients to a leader.
func (l *trialList) addRegisterTrials() {
	add := func(says string, stages ...stage) {
		write := stage{calls: []string{"c1 write 0 1", "c2 write 0 1", "c3 write 0 1"}, need: someCall}
		reads := []string{"c1 read 0", "c2 read 0", "c3 read 0"}
		l.add(says, 3, "total", append(append([]stage{write}, stages...), attempt(reads...), stage{calls: reads, need: someCall})...)
	}
	add("one request after another", attempt("c2 read 0"), attempt("c3 write 0 2"), attempt("c1 read 0"))
	add("all clients at once", attempt("c1 write 0 2", "c2 write 0 3", "c3 read 0"))
	add("compare and set", attempt("c1 cas 0 2 4"), attempt("c2 cas 0 1 2"), attempt("c3 cas 0 1 3"), attempt("c1 cas 0 1 5"))
	for n := 1; n <= 10; n++ {
		add(fmt.Sprintf("a write gets no further than %d messages, and others read", n), stage{calls: []string{"c1 write 0 2"}, dropAllAfter: n},
			stage{calls: []string{"c2 read 0"}, isolated: "n2"}, stage{calls: []string{"c3 read 0"}, isolated: "n0"})
	}
}
