package presets_test

import (
	"math/rand"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/presets"
)

// longWorkload describes runs of any length of one protocol.
type longWorkload struct {
	name, protocol, settings string
	off                      string // the rules that are switched off
	network                  engine.Network
	encoding                 int      // the edition of the rules; 0 means the current one
	before                   string   // steps that prepare the cluster
	calls                    []string // made in turn; # is a new number each time
	timers                   []string // "NODE TIMER", fired in turn while a call waits in a calm run
}

var longWorkloads = []longWorkload{
	{name: "raft", protocol: "raft", settings: "clients=3", before: "fire S1 election",
		calls: []string{"c1 append v# via ?", "c2 append v# via ?", "c3 read via ?"}},
	{name: "raft-keys", protocol: "raft", settings: "clients=2 machine=keys members=3 forward=true", before: "fire S1 election",
		calls: []string{"c1 put a v#", "c2 put b v#", "c2 get a", "c1 get b"}},
	{name: "raft-new-keys", protocol: "raft", settings: "machine=keys", before: "fire S1 election", calls: []string{"c1 put k# v"}},
	{name: "raft-compacted", protocol: "raft", settings: "batch=8 fast-backup=true compact-every=20 compact-keep=10", before: "fire S1 election",
		calls: []string{"c1 append v# via ?", "c1 read via ?"}},
	{name: "multi-paxos", protocol: "multi-paxos", settings: "clients=3", before: "fire S1 lead",
		calls: []string{"c1 put k v#", "c2 add n 1", "c3 get k", "c2 put k v#"}},
	{name: "multi-paxos-new-keys", protocol: "multi-paxos", before: "fire S1 lead", calls: []string{"c1 put k# v"}},
	{name: "pmmc", protocol: "pmmc", before: "fire L1 scout", calls: []string{"k1 request v#"}},
	{name: "zab", protocol: "zab", settings: "clients=2", network: engine.Fifo, calls: []string{"c1 write v#", "c2 write v#", "c1 read"}},
	{name: "journal", protocol: "journal", calls: []string{"NN1 edit", "NN1 edit", "NN1 getListing", "NN1 rollEdits"}},
	{name: "journal-one-segment", protocol: "journal", calls: []string{"NN1 edit", "NN1 getListing"}},
	{name: "write-all", protocol: "write-all", settings: "clients=2", calls: []string{"c1 append v#", "c2 append v#", "c1 read"},
		timers: []string{"R2 fetch", "R3 fetch"}},
	{name: "quorum", protocol: "quorum", calls: []string{"c1 get k", "c1 put k v#", "c2 get k", "c2 put k v#"}},
	{name: "quorum-puts", protocol: "quorum", calls: []string{"c1 put k v#"}},
	{name: "quorum-lww", protocol: "quorum", settings: "versions=lww", calls: []string{"c1 put a v#", "c2 put b v#", "c2 get a", "c1 get b", "c1 delete b"}},
	{name: "quorum-new-keys", protocol: "quorum", calls: []string{"c1 put k# v"}},
	{name: "naive-quorum", protocol: "naive-quorum", calls: []string{"F1 put k v#", "F2 get k"}, timers: []string{"F1 next"}},
	{name: "abd", protocol: "abd", calls: []string{"W1 write v#", "R1 read", "R2 read"}},
	{name: "caspaxos", protocol: "caspaxos", calls: []string{"P1 set #", "P1 add 1", "P2 read"}, timers: []string{"P1 give-up", "P2 give-up"}},
	{name: "lightweight-transactions", protocol: "lightweight-transactions", calls: []string{"X1 insert v", "X2 update v w", "X1 read", "X1 update w v"},
		timers: []string{"X1 retry", "X2 retry"}},
	{name: "paxos", protocol: "paxos", calls: []string{"P1 propose v#", "P2 propose v#"}, timers: []string{"P1 retry", "P2 retry"}},
	{name: "fast-paxos", protocol: "fast-paxos", before: "fire C1 open", calls: []string{"P1 propose v#", "P2 propose v#"}, timers: []string{"C1 recover"}},
	{name: "naive-paxos", protocol: "naive-paxos", calls: []string{"C1 propose v", "C2 propose v"}, timers: []string{"C1 round", "C2 round"}},
}

// longRun drives the engine directly, with every property checked at every step.
type longRun struct {
	tb       testing.TB
	workload longWorkload
	world    *engine.World
	score    engine.Score
	step     engine.Step
	calls    int // attempted so far
	observe  func(*longRun)
}

func newLongRun(tb testing.TB, workload longWorkload) *longRun {
	tb.Helper()
	setup := enginetest.Setup{Settings: workload.settings, Off: workload.off, Before: workload.before, Network: workload.network, OnBag: workload.network == engine.Bag}
	setup.Encoding = workload.encoding
	w := setup.World(tb, presets.Protocols().Find(workload.protocol))
	return &longRun{tb: tb, workload: workload, world: w, score: make(engine.Score, len(w.System().Properties()))}
}

// take takes a step, and reports whether it was legal.
func (r *longRun) take(c engine.Choice) bool {
	if r.world.Try(c, &r.step) != nil {
		return false
	}
	if err := r.step.Legible(); err != nil {
		r.tb.Fatal(err)
	}
	r.world = r.step.World()
	r.score = r.step.Judge(r.score, r.world)
	if r.observe != nil {
		r.observe(r)
	}
	return true
}

// callNext makes the workload's next call. A "?" in it stands for the leader.
func (r *longRun) callNext() bool {
	call := r.workload.calls[r.calls%len(r.workload.calls)]
	r.calls++
	via := "S1"
	for _, n := range r.world.System().Nodes() {
		if leads := r.world.System().Role(n.ID).Leads; leads != nil && leads(r.world.Node(n.ID)) {
			via = string(n.ID)
		}
	}
	call = strings.ReplaceAll(strings.ReplaceAll(call, "#", strconv.Itoa(r.calls)), "?", via)
	words := strings.SplitN(call+" ", " ", 3)
	return r.take(engine.Choice{Verb: engine.CallOp, From: engine.NodeID(words[0]), Kind: words[1], Key: strings.TrimSpace(words[2])})
}

// runCalm makes the given number of calls one after another, without faults.
func (r *longRun) runCalm(calls int) {
	deliverAll := func() {
		for slices.ContainsFunc(r.world.Flight(), func(e engine.Envelope) bool { return r.take(e.Choice(engine.DeliverMsg)) }) {
		}
	}
	isWaiting := func(n engine.NodeSpec) bool { return r.world.History().Pending(n.ID) != nil }
	deliverAll()
	for range calls {
		if !r.callNext() {
			r.tb.Fatalf("%s: call %d is refused", r.workload.name, r.calls)
		}
		deliverAll()
		for i := 0; slices.ContainsFunc(r.world.System().Nodes(), isWaiting); i++ {
			if i == 4*len(r.workload.timers) {
				r.tb.Fatalf("%s: call %d does not return", r.workload.name, r.calls)
			}
			node, timer, _ := strings.Cut(r.workload.timers[i%len(r.workload.timers)], " ")
			r.take(engine.Choice{Verb: engine.FireTimer, From: engine.NodeID(node), Kind: timer})
			deliverAll()
		}
	}
}

// runFaulty takes random steps with concurrent calls, reordering, loss, timeouts and crashes.
func (r *longRun) runFaulty(steps int, seed int64) {
	rng := rand.New(rand.NewSource(seed))
	nodes := r.world.System().Nodes()
	for r.world.Steps() < steps {
		w, n := r.world, nodes[rng.Intn(len(nodes))]
		switch roll := rng.Intn(1000); {
		case !w.Up(n.ID) && roll < 100:
			r.take(engine.Choice{Verb: engine.RestartHost, From: engine.NodeID(n.Host)})
		case roll < 3:
			r.take(engine.Choice{Verb: engine.CrashHost, From: engine.NodeID(n.Host)})
		case roll < 8 || (w.InFlight() == 0 && roll < 150):
			if timers := w.Timers(n.ID); len(timers) > 0 {
				r.take(engine.Choice{Verb: engine.FireTimer, From: n.ID, Kind: timers[rng.Intn(len(timers))].Name})
			}
		case w.InFlight() == 0 || roll < 200:
			r.callNext()
		default:
			m := w.Flight()[rng.Intn(min(4, w.InFlight()))]
			if roll >= 985 || !r.take(m.Choice(engine.DeliverMsg)) {
				r.take(m.Choice(engine.DropMsg))
			}
		}
	}
}
