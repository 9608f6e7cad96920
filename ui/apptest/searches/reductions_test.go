package searches_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/engine/script"
	"synod/internal/testenv"
)

// reductionCases are small cases with and without violations. They include a requester that is
// down, cut off, or on the same host as the responder.
var reductionCases = []struct {
	settings, off string
	network       engine.Network
	menu          engine.Menu
	properties    string // to check; those in broken are violated
	broken        string
}{
	{"acceptors=2", "", engine.SentSet, engine.Menu{NoFire: true}, "AGREE LEARN P1a LEARN-AGREE", ""},
	{"acceptors=2", "adopt-highest-vote", engine.SentSet, engine.Menu{NoFire: true},
		"AGREE LEARN P1a LEARN-AGREE P2c", "AGREE LEARN-AGREE P2c"},
	{"acceptors=2 nacks=true", "", engine.SentSet, engine.Menu{NoFire: true}, "AGREE LEARN P1a", ""},
	{"acceptors=2 nacks=true", "check-promise", engine.SentSet, engine.Menu{NoFire: true}, "AGREE LEARN P1a", "AGREE P1a"},
	{"acceptors=2 learners=2 quorum1=1", "quorum-of-votes", engine.SentSet,
		engine.Menu{NoFire: true}, "LEARN LEARN-AGREE", "LEARN LEARN-AGREE"},
	{"acceptors=2 learners=2 proposers=1", "", engine.SentSet, engine.Menu{NoFire: true}, "AGREE LEARN LEARN-AGREE SOME-LEARNT", ""},
	{"acceptors=2 learners=0", "persist-promise", engine.SentSet, engine.Menu{NoFire: true, Crashes: 1},
		"PROMISE-MONO ONE-VALUE-PER-BALLOT P1a", "PROMISE-MONO P1a"},
	{"acceptors=2 learners=0", "", engine.SentSet, engine.Menu{NoFire: true, Crashes: 1}, "PROMISE-MONO AGREE P1a", ""},
	{"acceptors=2 learners=0 proposers=1", "", engine.SentSet, engine.Menu{NoFire: true, Crashes: 1, NoRepair: true}, "AGREE VALID", ""},
	{"acceptors=2 hosts=true", "adopt-highest-vote", engine.SentSet, engine.Menu{NoFire: true}, "AGREE P2c", "AGREE P2c"},
	{"acceptors=2 learners=0", "adopt-highest-vote", engine.SentSet, engine.Menu{NoFire: true, Cuts: 1}, "AGREE P2c", "AGREE P2c"},
	{"acceptors=2 learners=0", "adopt-highest-vote", engine.Bag, engine.Menu{NoFire: true}, "AGREE P2c LEARN", "AGREE P2c"},
}

// No combination of reductions changes a verdict.
func TestReductionsKeepVerdicts(t *testing.T) {
	mixes := []int{0b01011, 0b10100, 0b11111} // each bit enables one reduction
	if testenv.Long() {
		mixes = nil
		for mix := range 1 << 5 {
			mixes = append(mixes, mix)
		}
	}
	for _, c := range reductionCases {
		setup := enginetest.Setup{Settings: c.settings, Off: c.off, Network: c.network, Menu: c.menu, Calls: pearOrApple}
		if strings.Contains(c.settings, "proposers=1") {
			setup.Calls = "P1 propose pear"
		}
		w := setup.World(t, findProtocol("paxos"))
		for property := range strings.FieldsSeq(c.properties) {
			want := strings.Contains(" "+c.broken+" ", " "+property+" ")
			for _, mix := range mixes {
				reduce := explore.Reductions{Advisory: mix&1 != 0, Sinks: mix&2 != 0,
					RPC: mix&4 != 0, Symmetry: mix&8 != 0, Slow: mix&16 != 0}
				r := exploretest.Search(t, w, explore.Options{Property: property, Reduce: reduce})
				if (r.Broken != nil) != want || (!want && !r.Exhausted && !r.Found) {
					t.Errorf("%s, off %s, %s, %v: broken %v in %d steps, exhausted %v", c.settings, c.off,
						property, r.Reduced, r.Broken != nil, r.Length, r.Exhausted)
				}
			}
		}
	}
}

// takeRPCStep is the reference for the RPC reduction. It takes a choice; after a request it also
// delivers the reply if it can, and after a crash it restarts the host.
func takeRPCStep(w *engine.World, c engine.Choice) *engine.World {
	next, step, err := w.Take(c)
	if err != nil {
		panic(err)
	}
	menu := w.System().Config().Menu
	switch c.Verb {
	case engine.CrashHost:
		back := engine.Choice{Verb: engine.RestartHost, From: c.From}
		if slices.Contains(next.Enabled(&menu, nil), back) {
			next, _, _ = next.Take(back)
		}
	case engine.DeliverMsg:
		reply := soleReply(w, step.Taken)
		if reply == nil || !slices.Contains(next.Enabled(&menu, nil), reply.Choice(engine.DeliverMsg)) {
			return next
		}
		if next, _, err = next.Take(reply.Choice(engine.DeliverMsg)); err != nil {
			panic(err)
		}
		return removeIfNew(next, reply, w)
	}
	return next
}

// soleReply returns the reply that delivering m causes, or nil if there is not exactly one.
func soleReply(w *engine.World, m *engine.Message) *engine.Message {
	parts := w.Checker().Apart()
	parts.Flight = []*engine.Message{m}
	_, step, err := w.Checker().Build(parts).Take(m.Choice(engine.DeliverMsg))
	if err != nil {
		panic(err)
	}
	var replies []*engine.Message
	asker, _ := w.Checker().Ends(m)
	for _, sent := range step.Sent {
		if _, to := w.Checker().Ends(sent); to == asker && w.System().Protocol().Kind(sent.Kind).Reply {
			replies = append(replies, sent)
		}
	}
	if len(replies) != 1 {
		return nil
	}
	return replies[0]
}

// removeIfNew removes m from the messages in flight, unless it was already there in before.
func removeIfNew(w *engine.World, m *engine.Message, before *engine.World) *engine.World {
	if slices.ContainsFunc(before.Flight(), func(e engine.Envelope) bool { return e.Same(m) }) {
		return w
	}
	parts := w.Checker().Apart()
	parts.Flight = slices.DeleteFunc(slices.Clone(parts.Flight), m.Same)
	return w.Checker().Build(parts)
}

// rpcCases cover a requester that shares a host, is down, is cut off, cannot receive yet, or has
// moved on.
var rpcCases = []struct {
	name, settings string
	network        engine.Network
	menu           engine.Menu
	depth          int
	oneWay         bool // the link from A1 to P1 is cut from the start
}{
	{"plain", "acceptors=3", engine.SentSet, engine.Menu{NoFire: true}, 8, false},
	{"one host each", "hosts=true acceptors=2", engine.SentSet, engine.Menu{NoFire: true}, 12, false},
	{"crashes that stay", "acceptors=2", engine.SentSet, engine.Menu{NoFire: true, Crashes: 1, NoRepair: true}, 8, false},
	{"crashes and restarts", "acceptors=2", engine.SentSet, engine.Menu{NoFire: true, Crashes: 1}, 7, false},
	{"cuts", "acceptors=2", engine.SentSet, engine.Menu{NoFire: true, Cuts: 1}, 6, false},
	{"refusals and retries", "acceptors=2 nacks=true", engine.SentSet,
		engine.Menu{Bounds: []engine.Bound{{Limit: "ballots", N: 2}}}, 6, false},
	{"a bag", "acceptors=2 nacks=true", engine.Bag,
		engine.Menu{Bounds: []engine.Bound{{Limit: "ballots", N: 2}}, Dups: 1, Drops: 1}, 5, false},
	{"only answers are cut off", "acceptors=2", engine.SentSet, engine.Menu{NoFire: true}, 7, true},
	{"answers wait on their link", "acceptors=2 nacks=true", engine.Fifo,
		engine.Menu{Bounds: []engine.Bound{{Limit: "ballots", N: 2}}}, 7, true},
	{"links in order", "acceptors=2 nacks=true", engine.Fifo,
		engine.Menu{Bounds: []engine.Bound{{Limit: "ballots", N: 2}}, Cuts: 1}, 7, false},
}

func TestRPCReductionMatchesReferenceSearch(t *testing.T) {
	for _, c := range rpcCases {
		w := enginetest.Setup{Settings: c.settings, Network: c.network, Menu: c.menu, Calls: pearOrApple}.World(t, findProtocol("paxos"))
		if c.oneWay {
			w = takeStep(w, engine.Choice{Verb: engine.CutLink, From: "A1", To: "P1", N: engine.OneWay})
		}
		worlds, steps := countStatesWith(w, c.depth, takeRPCStep)
		for workers := 1; workers <= 2; workers++ {
			r := exploretest.Search(t, w,
				explore.Options{Property: "AGREE", Depth: c.depth, Workers: workers, Reduce: explore.Reductions{RPC: true}})
			if got, want := fmt.Sprint(r.States, r.Steps), fmt.Sprint(worlds, steps); got != want {
				t.Errorf("%s, %d workers: states and steps = %s, reference search has %s", c.name, workers, got, want)
			}
		}
	}
}

// Whatever can happen with cut links and crashed hosts can also happen if they are merely slow, so
// the Slow reduction, which omits such faults, gives the same verdicts.
//
//synod:release
func TestSlowReductionKeepsVerdicts(t *testing.T) {
	testenv.NeedLong(t, "it sweeps over all scenarios")
	compared := 0
	for _, p := range allPresets() {
		m := searchStart(t, p).System().Config().Menu
		m.Crashes, m.Cuts = 1, 1
		w, err := searchStart(t, p).Under(m)
		if err != nil {
			continue // no host can crash
		}
		var verdicts [2]string
		for slow := range verdicts {
			r, err := explore.Search(context.Background(), w,
				explore.Options{MaxStates: 40_000, Reduce: explore.Reductions{Slow: slow == 1}})
			if err != nil {
				t.Fatal(p.Name, err)
			}
			if r.Stopped != "" && r.Broken == nil {
				break
			}
			verdicts[slow] = "broken"
			if r.Broken == nil {
				verdicts[slow] = fmt.Sprint(r.Found, r.Held, r.Never, r.Idle)
			}
		}
		if verdicts[1] == "" {
			continue
		}
		compared++
		if verdicts[0] != verdicts[1] {
			t.Errorf("%s: %s with faults, %s with slowness", p.Name, verdicts[0], verdicts[1])
		}
	}
	if want := 5; compared < want {
		t.Errorf("compared %d scenarios, want at least %d", compared, want)
	}
}

// The Slow reduction must not hide a goal that mentions a fault.
func TestSlowReductionFindsFaultGoals(t *testing.T) {
	w := startWithFaults(t, "basic-paxos", 1, 1)
	for _, goal := range []string{`crashed("A1")`, `cut("A1", "P1")`, `crashed("A1") && cut("A2", "P1")`} {
		x, err := script.Compile(goal, w.System())
		if err != nil {
			t.Fatal(err)
		}
		o := explore.Options{Goal: x.Holds, Reads: x.Reads(), MaxStates: 1000, Reduce: explore.Reductions{Slow: true}}
		if r, err := explore.Search(context.Background(), w, o); err != nil || !r.Found {
			t.Errorf("%s is not found: %v", goal, err)
		}
	}
}

// A property marked AtRest must not depend on messages in flight or cut links, because the search
// checks it only once for states that differ only in those.
func TestAtRestPropertiesIgnoreNetwork(t *testing.T) {
	for _, p := range testenv.Sample(t, allPresets(), 15) {
		w := searchStart(t, p).On(engine.Bag)
		menu := w.System().Config().Menu
		menu.Crashes = 1
		for n := range 40 {
			choices := w.Enabled(&menu, nil)
			if len(choices) == 0 {
				break
			}
			next, _, err := w.Take(choices[(n*7+3)%len(choices)])
			if err != nil {
				t.Fatal(p.Name, err)
			}
			w = next
			parts := w.Checker().Apart()
			noNetwork := w.Checker().Build(engine.Parts{Hosts: parts.Hosts, Facts: parts.Facts, History: parts.History})
			for _, prop := range w.System().AllProperties() {
				if prop.OnWorld != nil && prop.AtRest && prop.OnWorld(w).State != prop.OnWorld(noNetwork).State {
					t.Fatalf("%s: after %d steps %s looks at what is in flight or cut", p.Name, n+1, prop.ID)
				}
			}
		}
	}
}
