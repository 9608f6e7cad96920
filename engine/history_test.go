package engine_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
)

// respond returns a reaction that completes the operation op.
func respond(op string, o engine.Outcome, value string) func(fx *engine.Effects) {
	return func(fx *engine.Effects) { fx.Return(op, o, value, "") }
}

var clientReactions = reactions{
	"c1 c1.1 put x": respond("c1.1", engine.OK, "done"),
	"c2 c2.1 put y": respond("c2.1", engine.OK, "done"),
	"c3 c3.1 get":   send("s late"),
	"s c3:late":     respond("c3.1", engine.Failed, "no"),
}

func formatHistory(w *engine.World) string {
	ops := w.History().Ops()
	var lines []string
	for _, op := range ops {
		line := op.ID + " " + op.Outcome.String()
		for _, o := range ops {
			if o.HappensBefore(op) {
				line += " after " + o.ID
			}
		}
		lines = append(lines, line)
	}
	recent := slices.Collect(w.History().Recent())
	slices.Reverse(recent)
	if !slices.Equal(recent, ops) {
		lines = append(lines, "Recent is not the reverse of Ops")
	}
	return strings.Join(lines, ", ")
}

func TestHistoryRecordsHappensBefore(t *testing.T) {
	p := newProbes(clientReactions, "c1", "c2", "c3", "s")
	w := play(t, newWorld(t, p, engine.Config{}), "call c3 get", "call c1 put x", "call c2 put y")
	checkEqual(t, "history", formatHistory(w), "c1.1 ok, c2.1 ok after c1.1, c3.1 pending")
	checkEqual(t, "waits", mustRefuse(t, w, "call c3 get"), "c3 is still waiting for its get")
	w = play(t, w, "dup c3>s late", "deliver c3>s late", "deliver c3>s late")
	checkEqual(t, "a late reply", formatHistory(w), "c1.1 ok, c2.1 ok after c1.1, c3.1 failed")
	w = play(t, w, "call c3 get")
	checkEqual(t, "the next", formatHistory(w), "c1.1 ok, c2.1 ok after c1.1, c3.1 failed, c3.2 pending after c1.1 after c2.1 after c3.1")
}

// The interleaving of concurrent operations does not affect state equality.
func TestConcurrentOperationsHaveNoOrder(t *testing.T) {
	does := reactions{
		"c1 c1.1 get": send("s m/1"), "c2 c2.1 get": send("s m/2"),
		"s c1:m/1": respond("c1.1", engine.OK, "x"), "s c2:m/2": respond("c2.1", engine.OK, "x"),
	}
	first := newWorld(t, newProbes(does, "c1", "c2", "s"), engine.Config{})
	one := play(t, first, "call c1 get", "call c2 get", "deliver c1>s", "deliver c2>s", "crash s lose=disk")
	two := play(t, first, "call c2 get", "call c1 get", "deliver c2>s", "deliver c1>s", "crash s lose=disk")
	if one.Fingerprint() != two.Fingerprint() || string(one.AppendTo(nil)) != string(two.AppendTo(nil)) {
		t.Error("states differ by the interleaving of concurrent operations, want equal")
	}
	after := play(t, first, "call c1 get", "deliver c1>s", "call c2 get", "deliver c2>s", "crash s lose=disk")
	if one.Fingerprint() == after.Fingerprint() || string(one.AppendTo(nil)) == string(after.AppendTo(nil)) {
		t.Error("sequential and concurrent operations give equal states, want different")
	}
}

func TestInvalidCallsAreRefused(t *testing.T) {
	w := newWorld(t, newProbes(nil, "c1", "t:timed"), engine.Config{})
	checkEqual(t, "no argument", mustRefuse(t, w, "call c1 put"), "write call c1 put value [how]")
	checkEqual(t, "too many", mustRefuse(t, w, "call c1 get x"), "write call c1 get")
	checkEqual(t, "no operation", mustRefuse(t, w, "call c1 pot x"), "c1 has no operation 'pot'; expected 'put'?")
	checkEqual(t, "no calls", mustRefuse(t, w, "call t put x"), "t accepts no calls; expected one of c1")
	checkEqual(t, "no node", mustRefuse(t, w, "call c9 get"), "there is no node c9; expected 'c1'?")
}

func TestFactsAreDeduplicatedAndDerived(t *testing.T) {
	known := func(value string) func(*engine.Effects) {
		return func(fx *engine.Effects) { fx.Fact("known", "k", value); fx.Fact("known", "k", value) }
	}
	does := reactions{"a a.1 put x": known("x"), "b b.1 put x": known("x"), "b b.1 put y": known("y")}
	first := newWorld(t, newProbes(does, "a", "b"), engine.Config{})
	w := play(t, first, "call a put x", "call b put x")
	if n := w.Facts().Len(); n != 3 || !w.Facts().Has(engine.Fact{Kind: "twice", Key: "k", Value: "x"}) {
		t.Errorf("got %d facts, want 3: two recorded and one derived", n)
	}
	if n := play(t, first, "call a put x", "call b put y").Facts().Len(); n != 2 {
		t.Errorf("got %d facts, want the 2 recorded ones", n)
	}
}

func TestWhyNotNamesTheRule(t *testing.T) {
	p := newProbes(reactions{
		"a a.1 put x": send("b m", "b n"),
		"b a:m":       func(fx *engine.Effects) { fx.Fact("known", "", "m") },
		"b a:n":       func(fx *engine.Effects) { fx.Why("stale", "7") },
	}, "a", "b")
	p.Rules = engine.MustRules("[stale]\nwhy: {node} has seen {1}.")
	build := p.Build
	p.Build = func(cfg engine.Config) (engine.Setup, error) {
		setup, err := build(cfg)
		b := setup.Nodes[1].Node.(probe)
		setup.Nodes[1].Node = stateless{b}
		return setup, err
	}
	w := play(t, newWorld(t, p, engine.Config{}), "call a put x")
	choice := func(line string) engine.Choice { c, _ := engine.ParseChoice(line); return c }
	checkEqual(t, "it does something", w.WhyNot(choice("deliver a>b m")), "")
	checkEqual(t, "it does nothing", w.WhyNot(choice("deliver a>b n")), "b has seen 7.")
}

// stateless reacts like its probe but never changes its own state.
type stateless struct{ probe }

func (s stateless) Step(in engine.Input, fx *engine.Effects) engine.Node {
	s.probe.Step(in, fx)
	return s
}
