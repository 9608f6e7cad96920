package raft

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/variant"
	"synod/internal/relay"
	"synod/internal/testenv"
	"synod/paxos/internal/formula"
)

// mutationSetups reach every site between them.
var mutationSetups = []enginetest.Setup{
	{Settings: "compact-every=1 batch=1 fast-backup=true", Calls: appendCalls},
	{Settings: "servers=5 members=3 learners=1 pre-vote=true compact-every=2",
		Start: "S1 log -@1, S2 log -@1, S3 log -@1, S1 leads", Calls: learnerCalls},
	{Settings: "machine=keys clients=3 resource=true compact-every=2", Start: "S1 term 1, S1 leads", Calls: lockCalls},
	{Settings: "clients=2 check-quorum=true reads=lease forward=true",
		Start: "S1 log -@1, S2 log -@1, S1 snapshot 1, S1 leads", Calls: leaseCalls},
	{Settings: "pre-vote=true", Start: "S1 log a@2, S3 log x@1 y@1, S1 snapshot 1, S1 leads",
		Before: "fire S1 beat\ndeliver S1>S3\ndeliver S3>S1\nfire S3 election", Calls: appendCalls},
	{Settings: "servers=1 machine=keys compact-every=1", Start: "S1 log put:k:a@1 put:k:b@1, S1 leads", Calls: "c1 put k c, c1 get k"},
	{Settings: "servers=1", Start: "S1 term 1, S1 leads", Calls: "c1 append a, c1 read"},
	{Start: "S1 log a@1 b@1, S2 log a@1 b@1, S3 log a@1 b@1, S1 snapshot 1, S1 leads",
		Settings: "compact-every=1", Calls: "c1 transfer S2"},
}

// playRandomly calls visit for each state of a random run. A step that panics fails the test.
func playRandomly(t *testing.T, setup enginetest.Setup, seed uint64, steps int, visit func(*engine.World)) {
	t.Helper()
	setup.Menu = engine.Menu{Crashes: 2, Drops: 6, Dups: 6}
	w, random := setup.World(t, Protocol()), enginetest.Dice(seed)
	menu := w.System().Config().Menu
	for range steps {
		visit(w)
		choices := w.Enabled(&menu, nil)
		if len(choices) == 0 {
			return
		}
		step, err := w.Explain(enginetest.Draw(random, choices, 8))
		if err != nil {
			t.Fatalf("with %s and %q: %v", setup.Settings, setup.Mutate, err)
		}
		w = step.World()
	}
}

// sampleStep is a server of a cluster without mutations, an input, and what it then does.
type sampleStep struct {
	server  server
	input   engine.Input
	outcome string
}

// describeOutcome formats everything that a step does, apart from the state that only mutants have.
func describeOutcome(s server, fx *engine.Effects) string {
	plain := *s.cluster
	plain.mutations, s.cluster = nil, &plain
	return fmt.Sprint(s.AppendTo(nil), s.config, s.learners, s.isHalted(), fx.Lines())
}

// sampleSteps returns steps from random runs, by the name of their handler.
func sampleSteps(t *testing.T) map[string][]sampleStep {
	samples := map[string][]sampleStep{}
	add := func(n engine.Node, in engine.Input) {
		if s, ok := n.(server); ok {
			var fx engine.Effects
			next := s.Step(in, &fx).(server)
			samples[handlerName(in)] = append(samples[handlerName(in)], sampleStep{s, in, describeOutcome(next, &fx)})
		}
	}
	for i, setup := range slices.Repeat(mutationSetups, 2) {
		playRandomly(t, setup, uint64(i), 60, func(w *engine.World) {
			for _, m := range w.Flight() {
				add(w.Node(m.To), engine.Input{Kind: engine.Deliver, From: m.From, Body: m.Body})
			}
			for _, n := range w.System().Nodes() {
				for _, timer := range w.Timers(n.ID) {
					add(w.Node(n.ID), engine.Input{Kind: engine.Fire, Timer: timer.Name})
				}
			}
			add(w.Node("S1"), engine.Input{Kind: engine.Crash})
			add(w.Node("S1"), engine.Input{Kind: engine.Fire, Timer: timerBackground})
			add(w.Node("S1").Step(engine.Input{Kind: engine.Crash}, &engine.Effects{}), engine.Input{Kind: engine.Restart})
		})
	}
	return samples
}

// mutableValues returns every name that a mutation may set, apart from extra variables.
func mutableValues() (all []siteValue) {
	for _, at := range sites {
		for _, v := range at.allValues() {
			all = append(all, siteValue{name: at.name + "." + v.name, kind: v.kind})
		}
		for _, v := range stateVariables() {
			if v.assign != nil && at.assigns >= v.needs {
				all = append(all, siteValue{name: at.name + "." + v.name, kind: v.kind})
			}
		}
	}
	return all
}

// wrongExpressions are expressions of each kind that often differ from the correct value.
var wrongExpressions = map[formula.Kind][]string{
	formula.Bool:   {"not correct", "true", "false", "role == leader", "lastLogIndex > commitIndex"},
	formula.Number: {"correct + 1", "max(0, correct - 1)", "lastLogIndex", "commitIndex", "0", "1", "nthMatch(1)"},
	formula.Term:   {"correct + 1", "0", "old.currentTerm", "lastLogTerm"},
	formula.Set:    {"self in correct ? correct - self : self", "none", "peer", "servers", "votersAt(commitIndex)"},
	kindRole:       {"correct == follower ? candidate : follower", "old.role", "leader", "preCandidate"},
}

// mutateSample applies mutations to a sample. It returns what the step does, and whether it restarts
// the election timer.
func mutateSample(sample sampleStep, set *mutationSet) (outcome string, resetsTimer bool) {
	var fx engine.Effects
	s, c := sample.server, *sample.server.cluster
	c.mutations, s.cluster = set, &c
	s, resetsTimer = s.stepMutated(sample.input, &fx)
	return describeOutcome(s, &fx), resetsTimer
}

// sharedProtocol is Protocol with its rules parsed once.
var sharedProtocol = sync.OnceValue(Protocol)

func mustCompile(t *testing.T, lines ...variant.Mutation) *mutationSet {
	t.Helper()
	set, err := enginetest.Setup{}.World(t, sharedProtocol()).Node("S1").(server).compileMutations(lines)
	if err != nil {
		t.Fatal(err)
	}
	return set
}

// samplesFor returns the samples that may reach a site.
func samplesFor(samples map[string][]sampleStep, name string) (out []sampleStep) {
	at, _, _ := strings.Cut(name, ".")
	for _, handler := range siteNames() {
		if handler == at || findSite(at).did == "" {
			out = append(out, samples[handler]...)
		}
	}
	return out
}

//synod:release
func TestEveryMutableValueHasAnEffect(t *testing.T) {
	testenv.NeedLong(t, "it tries every value on thousands of steps")
	samples, identity := sampleSteps(t), mustCompile(t, variant.Mutation{Name: "step.role", Expression: "correct"})
	for _, v := range mutableValues() {
		if _, name, _ := strings.Cut(v.name, "."); name == "nextIndex" || name == "matchIndex" {
			if at := findSite(strings.TrimSuffix(v.name, "."+name)); at.assigns == assignsAll ||
				at.name == "becomeFollower" || at.name == "becomeCandidate" {
				continue // only a leader has them
			}
		}
		set := mustCompile(t, variant.Mutation{Name: v.name, Expression: wrongExpressions[v.kind][0]})
		if !slices.ContainsFunc(samplesFor(samples, v.name), func(sample sampleStep) bool {
			outcome, resetsTimer := mutateSample(sample, set)
			_, wouldReset := mutateSample(sample, identity)
			return outcome != sample.outcome || resetsTimer != wouldReset
		}) {
			t.Errorf("%s: %s changes no step", v.name, wrongExpressions[v.kind][0])
		}
	}
}

func TestMutatingToTheCorrectValueChangesNothing(t *testing.T) {
	samples, set := sampleSteps(t), &mutationSet{}
	for _, v := range mutableValues() {
		if !strings.HasPrefix(v.name, "onBackground.") { // that adds a timer
			set.all = append(set.all, mustCompile(t, variant.Mutation{Name: v.name, Expression: "correct"}).all...)
		}
	}
	for i, sample := range samplesFor(samples, "step") {
		if i%testenv.Pick(20, 1) != 0 {
			continue
		}
		if got, _ := mutateSample(sample, set); got != sample.outcome {
			t.Fatalf("%s: got %s, want %s", handlerName(sample.input), got, sample.outcome)
		}
	}
}

// Whatever is mutated, the simulator goes on, and the servers can be drawn.
//
//synod:release
func TestRandomMutationsDoNotBreakTheSimulator(t *testing.T) {
	values := mutableValues()
	ownValues := slices.DeleteFunc(slices.Clone(values), func(v siteValue) bool {
		return strings.HasSuffix(v.name, ".panics") || slices.ContainsFunc(stateVariables(), func(s stateVariable) bool {
			return strings.HasSuffix(v.name, "."+s.name)
		})
	})
	for seed := range uint64(testenv.Pick(8, 1000)) {
		random, setup := enginetest.Dice(seed), mutationSetups[int(seed)%len(mutationSetups)]
		setup.Before = "" // the mutations may rule these steps out
		for _, from := range [][]siteValue{values, values, ownValues, ownValues} {
			v := from[random(len(from))]
			setup.Mutate += v.name + ": " + wrongExpressions[v.kind][random(len(wrongExpressions[v.kind]))] + "\n"
		}
		playRandomly(t, setup, seed, 120, func(w *engine.World) { drawEverything(t, w, setup) })
	}
}

func drawEverything(t *testing.T, w *engine.World, setup enginetest.Setup) {
	defer func() {
		if p := recover(); p != nil {
			t.Fatalf("with %s and %q: %s", setup.Settings, setup.Mutate, relay.Panicked(p))
		}
	}()
	c := w.Node("S1").(server).cluster
	c.drawLogs(w, "S1")
	c.missingLeader(w)
	for _, id := range c.servers {
		s := w.Node(id).(server)
		s.Card()
		s.Fields()
		isEarly(w, id, timerElection)
		isEarly(w, id, timerCheckQuorum)
		renumberNode(s, func(n int) int { return 2 * n }).AppendTo(nil)
	}
}

func TestTermsAreRenumberedUnlessAMutationComputesWithThem(t *testing.T) {
	for mutate, want := range map[string]bool{
		"onRequestVote.adoptsTerm: msg.term >= currentTerm":                    true,
		"becomeLeader.$led: currentTerm; AppendEntries.term: max($led, 0)":     true,
		"becomeLeader.$led: 0; step.$led: currentTerm":                         false,
		"becomeCandidate.currentTerm: currentTerm + 1":                         false,
		"AppendEntries.prevLogTerm: out.prevLogIndex":                          false,
		"onRequestVote.granted: correct or msg.lastLogTerm == lastLogTerm - 1": false,
	} {
		if got := (enginetest.Setup{Mutate: mutate}).World(t, Protocol()).System().Numbering() != nil; got != want {
			t.Errorf("%s: renumbered = %v, want %v", mutate, got, want)
		}
	}
	w := enginetest.Setup{Mutate: "becomeCandidate.$term: currentTerm; becomeCandidate.$count: $count + 1",
		Before: "fire S1 election"}.World(t, Protocol())
	fields := renumberNode(w.Node("S1"), func(n int) int { return 5 * n }).Fields()
	if got, want := fields[len(fields)-1].Text, "$term=5 $count=1"; got != want {
		t.Errorf("after renumbering, extra = %s, want %s", got, want)
	}
}

// The model checker merges equal encodings, so they must show whatever a mutation can change.
func TestMutatedStatesAreNotMerged(t *testing.T) {
	const compacts = "fire S1 election\nfire S1 compact"
	for _, c := range []struct{ name, one, other string }{
		{"becomeCandidate.$n", "1", "2"},
		{"becomeCandidate.panics", "true", "true or true"},
		{"onCompact.stateIndex", "0", "1"},
	} {
		var states, messages []string
		for _, expression := range []string{c.one, c.other} {
			setup := enginetest.Setup{Settings: "servers=1 machine=keys compact-every=1", Start: "S1 log put:k:a@1 put:k:b@1",
				Mutate: c.name + ": " + expression, Before: compacts}
			if strings.HasSuffix(c.name, ".panics") {
				setup.Before = "fire S1 election"
			}
			s := setup.World(t, Protocol()).Node("S1").(server)
			states = append(states, string(s.AppendTo(nil)))
			messages = append(messages, installSnapshot{s.term, s.snapshot, s.log[:s.snapshot.index]}.Text())
		}
		if states[0] == states[1] {
			t.Errorf("%s: got one encoding for %s and %s, want two", c.name, c.one, c.other)
		}
		if c.name == "onCompact.stateIndex" && messages[0] == messages[1] {
			t.Errorf("got InstallSnapshot %q for two different states, want two texts", messages[0])
		}
	}
}

// A timeout is not early if a mutation keeps the heartbeats from working.
func TestEarlyTimeoutsFollowTheMutations(t *testing.T) {
	for _, c := range []struct {
		mutate                string
		election, checkQuorum bool
	}{
		{"commit.index: correct", true, true},
		{"onAppendEntries.resetsTimer: msg.entries > 0", false, true},
		{"AppendEntries.sent: out.entries > 0", false, false},
		{"AppendEntriesReply.sent: false", true, false},
		{"onAppendEntriesReply.active: old.active", true, false},
	} {
		w := enginetest.Setup{Settings: "check-quorum=true", Mutate: c.mutate, Start: "S1 term 1, S1 leads",
			Before: "fire S1 check-quorum"}.World(t, Protocol())
		if election, check := isEarly(w, "S2", timerElection), isEarly(w, "S1", timerCheckQuorum); election != c.election ||
			check != c.checkQuorum {
			t.Errorf("%s: early election and quorum check = %v, %v; want %v, %v", c.mutate, election, check, c.election, c.checkQuorum)
		}
	}
}

// A mutation either gives an error of one line, or runs.
func FuzzMutation(f *testing.F) {
	f.Add("commit.index", "nthMatch(len(voters) / 2)")
	f.Add("onAppendEntries.$seen", "$seen + peer")
	f.Add("AppendEntries.prevLogIndex", "out.prevLogIndex - 1")
	f.Add("step.role", "event == onRestart ? leader : correct")
	f.Add("", "")
	f.Fuzz(func(t *testing.T, name, expression string) {
		if strings.ContainsAny(name+expression, "\n;") || strings.Contains(name, ":") {
			return
		}
		_, err := engine.New(Protocol(), engine.Config{Mutations: []variant.Mutation{{Name: name, Expression: expression}}})
		switch setup := mutationSetups[0]; {
		case err == nil:
			setup.Mutate = name + ": " + expression
			playRandomly(t, setup, 1, 60, func(*engine.World) {})
		case strings.Contains(err.Error(), "a panic"):
			t.Error(err)
		}
	})
}
