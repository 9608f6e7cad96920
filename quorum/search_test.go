package quorum_test

import (
	"context"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/history"
	"synod/internal/testenv"
	"synod/quorum"
)

// newWorld returns a store with the history properties added. Its only steps are the given calls
// and message deliveries.
func newWorld(t *testing.T, params string, off []string, about string, calls ...string) *engine.World {
	t.Helper()
	p := quorum.Protocol()
	build := p.Build
	p.Build = func(cfg engine.Config) (engine.Setup, error) {
		setup, err := build(cfg)
		setup.Properties = append(setup.Properties,
			history.LIN(history.KeyValue), history.RYW(history.KeyValue), history.MR(history.KeyValue))
		return setup, err
	}
	cfg := engine.Config{Off: off, Promised: []string{about}, About: about, Menu: engine.Menu{NoFire: true}}
	for setting := range strings.FieldsSeq(params) {
		name, value, _ := strings.Cut(setting, "=")
		cfg.Settings = append(cfg.Settings, engine.Setting{Name: name, Values: []string{value}})
	}
	for _, line := range calls {
		c, err := engine.ParseChoice("call " + line)
		if err != nil {
			t.Fatal(err)
		}
		cfg.Menu.Calls = append(cfg.Menu.Calls, c)
	}
	w, err := engine.New(p, cfg)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// countRPCs counts the replica responses that reach a coordinator in trace, including its own.
func countRPCs(t *testing.T, w *engine.World, trace []engine.Choice) int {
	t.Helper()
	n := 0
	for _, c := range trace {
		s, err := w.Explain(c)
		if err != nil {
			t.Fatal(err)
		}
		for _, m := range append(s.Local, s.Taken) {
			if m != nil && c.Verb == engine.DeliverMsg && (m.Kind == "putack" || m.Kind == "getreply") {
				n++
			}
		}
		w = s.World()
	}
	return n
}

// With R+W <= N, the shortest stale read takes W+R requests to replicas.
func TestShortestStaleReadWithoutOverlap(t *testing.T) {
	for _, row := range []struct {
		params string
		rpcs   int
	}{
		{"nodes=3 n=3 w=1 r=1", 2},
		{"nodes=3 n=3 w=2 r=1", 3},
		{"nodes=3 n=3 w=1 r=2", 3},
		{"nodes=4 n=4 w=2 r=2", 4},
	} {
		calls := []string{"c1 put k v via dev1", "c2 get k via dev3"}
		w := newWorld(t, "repair=none "+row.params, nil, "NO-STALE-AFTER-ACK", calls...)
		r := enginetest.Search{Property: "NO-STALE-AFTER-ACK"}.Run(w)
		if r.Broken == "" {
			t.Errorf("%s: no stale read found: %s", row.params, r)
		} else if got := countRPCs(t, w, r.Trace); got != row.rpcs {
			t.Errorf("%s: %d requests, want %d\n%s", row.params, got, row.rpcs, r.Lines())
		}
	}
}

// With R+W > N, an exhaustive search of one write and one read finds no stale read.
func TestNoStaleReadWithOverlap(t *testing.T) {
	for _, params := range testenv.Sample(t, []string{
		"n=3 w=2 r=2", "n=3 w=3 r=1", "n=3 w=1 r=3", "n=3 w=2 r=2 repair=before",
		"n=3 w=2 r=2 versions=vectors", "n=3 w=2 r=2 versions=lww",
	}, 3) {
		if !strings.Contains(params, "repair") {
			params += " repair=none"
		}
		w := newWorld(t, params, nil, "NO-STALE-AFTER-ACK", "c1 put k v via dev1", "c2 get k via dev3")
		r := enginetest.Search{}.Run(w)
		if !r.Exhausted || r.Held["NO-STALE-AFTER-ACK"] == 0 || r.Worlds != r.Prints {
			t.Errorf("%s: got %s, held %v; want an exhaustive search in which the property holds", params, r, r.Held)
		}
		t.Logf("%s: %s", params, r)
	}
}

// The properties hold under any loss, duplication and reordering. The state counts are pinned so
// that a change to the protocol is noticed.
func TestStateCountsOnDuplicatingNetwork(t *testing.T) {
	for _, row := range []struct {
		property, calls string
		worlds          int
	}{
		{"NO-STALE-AFTER-ACK", "c1 put k v via dev1, c2 get k via dev3", 1816},
		{"CONVERGE", "c1 put k v via dev1, c2 put k w via dev2", 350},
		{"CONVERGE", "c1 put k v via dev1, c1 put k w via dev2", 89},
	} {
		w := newWorld(t, "repair=after", nil, row.property, strings.Split(row.calls, ", ")...)
		cfg := w.System().Config()
		cfg.Network = engine.SentSet
		w, err := engine.New(w.System().Protocol(), cfg)
		if err != nil {
			t.Fatal(err)
		}
		r := enginetest.Search{}.Run(w)
		if !r.Exhausted || r.Held[row.property] == 0 || r.Worlds != row.worlds || r.Worlds != r.Prints {
			t.Errorf("%s: %s, want %d states; held %v", row.calls, r, row.worlds, r.Held)
		}
	}
}

// playScript takes one choice per line and returns the final state and the verdicts.
func playScript(t *testing.T, w *engine.World, lines string) (*engine.World, engine.Score) {
	t.Helper()
	score := make(engine.Score, len(w.System().Properties()))
	for line := range strings.Lines(strings.TrimSpace(lines)) {
		c, err := engine.ParseChoice(strings.TrimSpace(line))
		if err != nil {
			t.Fatal(err)
		}
		next, step, err := w.Take(c)
		if err != nil {
			t.Fatal(err)
		}
		score = step.Judge(score, next)
		w = next
	}
	return w, score
}

// A client's second write is acknowledged and then lost, because the first coordinator's clock is
// ahead. Neither waiting for all replicas nor blocking read repair helps.
func TestLastWriterLosesToASkewedClock(t *testing.T) {
	for _, params := range []string{"w=2 r=2 repair=none", "w=2 r=2 repair=before", "w=3 r=3 repair=before"} {
		w := newWorld(t, "n=3 versions=lww "+params, nil, "RYW")
		all := strings.Contains(params, "w=3")
		lines := "clock dev1 +9\n" +
			putScript("c1.1", "c1 put k v1 via dev1", "dev1", "dev3", all) + putScript("c1.2", "c1 put k v2 via dev2", "dev2", "dev3", all) +
			"call c1 get k via dev3\ndeliver c1>dev3\ndeliver dev3>dev1 get\ndeliver dev1>dev3 getreply\n"
		if all {
			lines += "deliver dev3>dev2 get\ndeliver dev2>dev3 getreply\n"
		}
		lines += "deliver dev3>c1"
		after, score := playScript(t, w, lines)
		if got, want := countScriptRPCs(lines), map[bool]int{false: 6, true: 9}[all]; got != want {
			t.Errorf("%s: %d requests, want %d", params, got, want)
		}
		if op := after.History().Last(); op.Value != "v1" || score[0].State() != engine.Broken {
			t.Errorf("%s: get = %s with RYW %s, want v1 and a violation", params, op.Value, score[0].State())
		}
	}
}

// countScriptRPCs counts the replica responses in a script, plus one local response per call.
func countScriptRPCs(lines string) int {
	return strings.Count(lines, " putack ") + strings.Count(lines, " getreply") + strings.Count(lines, "call ")
}

// putScript returns the script of a put that reaches its coordinator and one other replica, or all
// replicas.
func putScript(id, call, at, other string, all bool) string {
	to := []string{other}
	for _, dev := range []string{"dev1", "dev2", "dev3"} {
		if all && dev != at && dev != other {
			to = append(to, dev)
		}
	}
	lines := "call " + call + "\ndeliver c1>" + at + "\n"
	for _, dev := range to {
		lines += "deliver " + at + ">" + dev + " put " + id + "\ndeliver " + dev + ">" + at + " putack " + id + "\n"
	}
	return lines + "deliver " + at + ">c1\n"
}

// Switching a rule off violates the property that it protects. With the rule on, the same search
// finds nothing.
func TestDisabledRulesViolateProperties(t *testing.T) {
	for _, row := range []struct {
		rule, property, quorums string
		dups                    int
		calls                   []string
	}{
		{"count-replicas", "NO-STALE-AFTER-ACK", "w=3 r=1", 1, []string{"c1 put k v via dev1", "c2 get k via dev3"}},
		{"compare-versions", "CONVERGE", "w=2 r=2", 0, []string{"c1 put k v via dev1", "c2 put k w via dev2"}},
		{"compare-versions", "NO-STALE-AFTER-ACK", "w=2 r=2", 0, []string{"c1 put k v via dev1", "c1 put k w via dev1", "c2 get k via dev3"}},
	} {
		for _, off := range [][]string{{row.rule}, nil} {
			w := newWorld(t, "n=3 repair=none "+row.quorums, off, row.property, row.calls...)
			menu := w.System().Config().Menu
			menu.Dups = row.dups
			w, err := w.Under(menu)
			if err != nil {
				t.Fatal(err)
			}
			r, err := explore.Search(context.Background(), w, explore.Options{MaxStates: 20_000})
			if err != nil || (r.Broken != nil) != (off != nil) {
				t.Errorf("off %v, %s: violated = %v after %d states, error %v; want %v", off, row.property, r.Broken != nil, r.States, err, off != nil)
			}
		}
	}
}

// With allow_mult = false, an acknowledged write can be lost silently for any R and W. Keeping
// siblings loses none.
func TestOnlyLatestLosesWritesSilently(t *testing.T) {
	for _, row := range []struct {
		params string
		lost   bool
	}{
		{"versions=latest w=2 r=2", true},
		{"versions=latest w=3 r=3 pw=3", true},
		{"versions=vectors w=2 r=2", false},
		{"versions=dotted w=2 r=2", false},
	} {
		w := newWorld(t, "n=3 repair=none "+row.params, nil, "NO-SILENT-LOSS", "c1 put k v via dev1", "c2 put k w via dev2")
		r := enginetest.Search{Property: "NO-SILENT-LOSS"}.Run(w)
		if (r.Broken != "") != row.lost || (!row.lost && r.Held["NO-SILENT-LOSS"] == 0) {
			t.Errorf("%s: got %s, held %v; want violated = %v", row.params, r, r.Held, row.lost)
		}
	}
}

// With W <= N/2, two writes can both succeed although no node has seen both, so no node can order
// them.
func TestSmallWriteQuorumsMayBeDisjoint(t *testing.T) {
	for _, row := range []struct {
		params string
		apart  bool
	}{
		{"nodes=4 n=4 w=2 r=2", true},
		{"nodes=4 n=4 w=3 r=3", false},
		{"nodes=4 n=4 w=3 r=3 versions=lww", false},
		{"nodes=3 n=3 w=1 r=1 versions=lww", true},
	} {
		w := newWorld(t, "repair=none "+row.params, nil, "WRITES-MEET", "c1 put k v via dev1", "c2 put k w via dev3")
		r := enginetest.Search{Property: "WRITES-MEET"}.Run(w)
		if (r.Broken != "") != row.apart || (!row.apart && r.Held["WRITES-MEET"] == 0) {
			t.Errorf("%s: got %s, held %v; want violated = %v", row.params, r, r.Held, row.apart)
		}
	}
}

// A write that has timed out may take effect after any later one, and that violates nothing.
func TestTimedOutWriteMayTakeEffectLater(t *testing.T) {
	for _, params := range []string{"versions=lww", "versions=latest"} {
		for _, late := range []string{"put k a", "delete k"} {
			for _, property := range []string{"ACK-DURABLE", "NO-STALE-AFTER-ACK", "NO-RESURRECT"} {
				w := newWorld(t, "nodes=1 n=1 r=1 w=1 "+params, nil, property)
				_, score := playScript(t, w, "call c1 "+late+`
					fire c1 timeout
					call c2 put k b
					deliver c2>dev1
					deliver dev1>c2
					deliver c1>dev1
					call c2 get k
					deliver c2>dev1
					deliver dev1>c2`)
				if score[0].Broken != "" {
					t.Errorf("%s, late %s: %s is violated: %s", params, late, property, score[0].Broken)
				}
			}
		}
	}
}

// With equal timestamps the tombstone wins, whichever coordinator wrote it, and the replicas agree.
func TestTombstoneWinsATimestampTie(t *testing.T) {
	for _, via := range [][2]string{{"dev1", "dev2"}, {"dev2", "dev1"}} {
		calls := []string{"c1 delete k via " + via[0], "c2 put k v via " + via[1]}
		w := newWorld(t, "versions=lww", nil, "CONVERGE", calls...)
		if r := (enginetest.Search{}).Run(w); !r.Exhausted || r.Broken != "" || r.Held["CONVERGE"] == 0 {
			t.Errorf("%v: got %s, want CONVERGE to hold", calls, r)
		}
		end, _ := playScript(t, w, "call "+calls[0]+"\ncall "+calls[1]+"\ndeliver c1>"+via[0]+"\ndeliver c2>"+via[1]+
			"\ndeliver dev1>dev3\ndeliver dev2>dev3")
		if got, want := end.Node("dev3").Fields()[0].Text, "deleted@"+via[0]+":1"; got != want {
			t.Errorf("%v: dev3 holds %s, want %s", calls, got, want)
		}
	}
}

// Even after a write to all replicas, a sloppy read may ask a fallback node that has nothing. The
// search needs no call to suspect a node for that. Counting only primaries prevents it.
func TestSearchSuspectsANode(t *testing.T) {
	for params, wantStale := range map[string]bool{"r=1": true, "r=1 pr=1": false} {
		w := newWorld(t, "nodes=5 w=3 stand-in=fallback "+params, nil, "NO-STALE-AFTER-ACK")
		w, _ = playScript(t, w, `call c1 put lunch v via dev2
			deliver c1>dev2
			deliver dev2>dev3
			deliver dev2>dev4
			deliver dev3>dev2
			deliver dev4>dev2
			deliver dev2>c1`)
		w, err := w.Under(engine.Menu{Calls: []engine.Choice{{Verb: engine.CallOp, From: "c2", Kind: "get", Key: "lunch via dev1"}}})
		if err != nil {
			t.Fatal(err)
		}
		r, err := explore.Search(context.Background(), w.On(engine.SentSet), explore.Options{})
		if err != nil || (r.Broken != nil) != wantStale || r.Stopped != "" {
			t.Errorf("%s: stale read = %v after %d states (%s, %v), want %v", params, r.Broken != nil, r.States, r.Stopped, err, wantStale)
		}
	}
}

// A client that numbers its own writes replaces its earlier one even without a context, and has seen it.
func TestClientMayReplaceItsOwnWriteBlindly(t *testing.T) {
	w := newWorld(t, "nodes=1 n=1 r=1 w=1 versions=clients", nil, "NO-SILENT-LOSS", "c1 put k a", "c1 put k b blind")
	if r := (enginetest.Search{}).Run(w); !r.Exhausted || r.Broken != "" || r.Held["NO-SILENT-LOSS"] == 0 {
		t.Errorf("got %s, want NO-SILENT-LOSS to hold", r)
	}
}
