package enginetest_test

import (
	"context"
	"fmt"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/panel"
	"synod/engine/timeline"
)

// buggyKeeper wraps the lock keeper. Its function does runs first, and may replace the step.
type buggyKeeper struct {
	engine.Node
	seen []int
	told string // omitted from the encoding
	does func(s buggyKeeper, in engine.Input, fx *engine.Effects) (engine.Node, bool)
}

func (k buggyKeeper) Step(in engine.Input, fx *engine.Effects) engine.Node {
	if k.does != nil {
		if next, done := k.does(k, in, fx); done {
			return next
		}
	}
	k.Node = k.Node.Step(in, fx)
	return k
}

type testBody struct{ kind, key, text string }

func (b testBody) Kind() string { return b.kind }
func (b testBody) Key() string  { return b.key }
func (b testBody) Text() string { return b.text }

var globalToggle int // global state that a Step must not read

// onAsk returns a mutation that runs do when the keeper receives a message.
func onAsk(do func(s buggyKeeper, in engine.Input, fx *engine.Effects) engine.Node) func(*engine.Protocol, *engine.Setup) {
	return func(_ *engine.Protocol, s *engine.Setup) {
		s.Nodes[2].Node = buggyKeeper{Node: s.Nodes[2].Node, seen: []int{0},
			does: func(s buggyKeeper, in engine.Input, fx *engine.Effects) (engine.Node, bool) {
				if in.Kind != engine.Deliver {
					return nil, false
				}
				next := do(s, in, fx)
				return next, next != nil || in.Body == nil
			}}
	}
}

// mistakes lists typical bugs, as mutations of the lock protocol, with the stage that must report
// each.
var mistakes = []struct {
	name string
	by   string // New, Check or Search
	want string
	do   func(p *engine.Protocol, s *engine.Setup) // mutates the protocol or the result of its Build
}{
	{"no Build", "New", "has no Build", func(p *engine.Protocol, s *engine.Setup) { p.Build = nil }},
	{"no node", "New", "c2 has no Node", func(_ *engine.Protocol, s *engine.Setup) { s.Nodes[1].Node = nil }},
	{"no nodes at all", "New", "Build returns 0 nodes", func(_ *engine.Protocol, s *engine.Setup) { s.Nodes = nil }},
	{"no judge", "New", "MUTEX has 0 checks", func(_ *engine.Protocol, s *engine.Setup) { s.Properties[0].OnFact = nil }},
	{"two judges", "New", "MUTEX has 2 checks", func(_ *engine.Protocol, s *engine.Setup) {
		s.Properties[0].OnWorld = func(*engine.World) engine.Verdict { return engine.Holds() }
	}},
	{"reads nothing", "New", "Reads is empty", func(_ *engine.Protocol, s *engine.Setup) { s.Properties[0].Reads = nil }},
	{"reads an unknown fact", "New", "'grantd', which is not declared; expected 'granted'?",
		func(_ *engine.Protocol, s *engine.Setup) { s.Properties[0].Reads = []string{"grantd"} }},
	{"an unknown role", "New", "K has the role 'keepr', which is not declared; expected 'keeper'?",
		func(_ *engine.Protocol, s *engine.Setup) { s.Nodes[2].Role = "keepr" }},
	{"one name twice", "New", "there is a duplicate node 'c1'", func(_ *engine.Protocol, s *engine.Setup) { s.Nodes[1].ID = "c1" }},
	{"a kind twice", "New", "there is a duplicate kind of message 'ask'",
		func(p *engine.Protocol, _ *engine.Setup) { p.Kinds = append(p.Kinds, p.Kinds[0]) }},
	{"a rule twice", "New", "there is a duplicate rule 'one-holder'",
		func(p *engine.Protocol, _ *engine.Setup) { p.Rules = append(p.Rules, p.Rules[0]) }},
	{"an impossible default", "New", "the default of the parameter 'clients': '9' is not a number from 1 to 3",
		func(p *engine.Protocol, _ *engine.Setup) {
			p.Params = []engine.Param{{Name: "clients", Default: "9", Min: 1, Max: 3}}
		}},
	{"a panic in Build", "New", "Build ends in a panic at mistakes_test.go:",
		func(p *engine.Protocol, s *engine.Setup) { s.Nodes[7].ID = "c8" }},
	{"a parameter that is not declared", "New", "Build asks for the parameter 'clints', which is not declared", nil},
	{"a rule that is not declared", "New", "Build asks for the rule 'one-holdr', which is not declared; expected 'one-holder'?", nil},
	{"a kind that is not declared", "Check", "K sends a message of the kind 'grnt', which is not declared; expected 'grant'?",
		onAsk(func(s buggyKeeper, in engine.Input, fx *engine.Effects) engine.Node {
			fx.Send(in.From, testBody{kind: "grnt"})
			return s
		})},
	{"a fact that is not declared", "Check", "K records a fact of the kind 'grnted', which is not declared",
		onAsk(func(s buggyKeeper, _ engine.Input, fx *engine.Effects) engine.Node {
			fx.Fact("grnted", "", "c1")
			return s
		})},
	{"a key of two words", "Check", "K sends grant with the key 'the lock'; expected one word",
		onAsk(func(s buggyKeeper, in engine.Input, fx *engine.Effects) engine.Node {
			fx.Send(in.From, testBody{kind: "grant", key: "the lock"})
			return s
		})},
	{"a reason that is not declared", "Check", "K applies the rule 'one-holdr', which is not declared",
		onAsk(func(s buggyKeeper, _ engine.Input, fx *engine.Effects) engine.Node {
			fx.Why("one-holdr")
			return s
		})},
	{"a receiver that is not there", "Check", "K sends to c3, which does not exist",
		onAsk(func(s buggyKeeper, _ engine.Input, fx *engine.Effects) engine.Node {
			fx.Send("c3", testBody{kind: "grant"})
			return s
		})},
	{"no next value", "Check", "K returns no Node", func(_ *engine.Protocol, s *engine.Setup) {
		s.Nodes[2].Node = buggyKeeper{Node: s.Nodes[2].Node,
			does: func(buggyKeeper, engine.Input, *engine.Effects) (engine.Node, bool) { return nil, true }}
	}},
	{"a panic in a step", "Check", "a panic at mistakes_test.go:",
		onAsk(func(s buggyKeeper, _ engine.Input, _ *engine.Effects) engine.Node { s.seen[5]++; return s })},
	{"a step that looks elsewhere", "Check", "Step may depend only on the node and the input",
		onAsk(func(s buggyKeeper, _ engine.Input, fx *engine.Effects) engine.Node {
			globalToggle++
			if globalToggle%2 == 0 {
				fx.Fact("granted", "", "c1")
			}
			return s
		})},
	{"a field that AppendTo leaves out", "Check", "AppendTo omits part of the state: look at the field 'told' of K",
		onAsk(func(s buggyKeeper, in engine.Input, fx *engine.Effects) engine.Node {
			if s.told == "" {
				fx.Fact("granted", "", string(in.From))
			}
			s.told = string(in.From)
			return s
		})},
	{"a judge that looks further than it says", "Check", "the property MUTEX judges otherwise once nothing is in flight",
		func(_ *engine.Protocol, s *engine.Setup) {
			s.Properties[0] = engine.Property{ID: "MUTEX", Name: "one message", AtRest: true,
				OnWorld: func(w *engine.World) engine.Verdict {
					if len(w.Flight()) > 1 {
						return engine.Breaks("two messages")
					}
					return engine.Holds()
				}}
		}},
	{"a judge that panics", "Search", "a panic at mistakes_test.go:", func(_ *engine.Protocol, s *engine.Setup) {
		s.Properties[0].OnFact = func(_ engine.Facts, f engine.Fact) engine.Verdict {
			return []engine.Verdict{engine.Holds()}[len(f.Value)]
		}
	}},
}

// lockWith returns the lock protocol with a mutation applied.
func lockWith(name string, do func(*engine.Protocol, *engine.Setup)) *engine.Protocol {
	p := enginetest.Lock()
	build := p.Build
	p.Build = func(cfg engine.Config) (engine.Setup, error) {
		s, err := build(cfg)
		switch other := *p; {
		case do != nil:
			do(&other, &s)
		case strings.Contains(name, "rule"):
			cfg.On("one-holdr")
		default:
			cfg.Int("clints")
		}
		return s, err
	}
	if do != nil && (strings.Contains(name, "twice") || name == "no Build" || strings.Contains(name, "default")) {
		do(p, &engine.Setup{Nodes: make([]engine.NodeSpec, 3), Properties: make([]engine.Property, 1)})
	}
	return p
}

// Each bug is reported by the earliest stage that can detect it, without a panic, and no search
// returns a verdict for it.
func TestProtocolBugsAreReported(t *testing.T) {
	for _, m := range mistakes {
		t.Run(m.name, func(t *testing.T) {
			stage, message := "New", ""
			cfg := engine.Config{Network: engine.SentSet, Menu: engine.Menu{Calls: enginetest.Choices(t, "call c1 lock\ncall c2 lock")}}
			w, err := engine.New(lockWith(m.name, m.do), cfg)
			if err != nil {
				message = err.Error()
			} else {
				stage, message = "Check", enginetest.FindBug(w, 1)
				r, err := explore.Search(context.Background(), w, explore.Options{Workers: 1})
				// only narration is missing, or no two states here differ only in messages and cuts
				harmless := strings.Contains(message, "applies the rule") || strings.Contains(message, "judges otherwise")
				if err == nil && !harmless {
					t.Errorf("the search returned a verdict (%d states, violation %v), want an error", r.States, r.Broken)
				} else if message == "" {
					stage, message = "Search", err.Error()
				}
			}
			if stage != m.by || !strings.Contains(message, m.want) {
				t.Errorf("%s reported %q, want %q from %s", stage, message, m.want, m.by)
			}
		})
	}
}

// panickyKeeper panics in Fields once it has received a message.
type panickyKeeper struct{ senders []string }

func (k panickyKeeper) AppendTo(b []byte) []byte { return engine.AppendInt(b, int64(len(k.senders))) }
func (k panickyKeeper) Fields() []engine.Field {
	return []engine.Field{{ID: "holder", Text: []string{"nobody"}[len(k.senders)]}}
}
func (k panickyKeeper) Step(in engine.Input, _ *engine.Effects) engine.Node {
	return panickyKeeper{append(k.senders[:len(k.senders):len(k.senders)], string(in.From))}
}

// A panic in a panel, a need or Fields becomes a message with its location.
func TestDisplayPanicsAreRecovered(t *testing.T) {
	w, err := engine.New(lockWith("", func(_ *engine.Protocol, s *engine.Setup) {
		s.Nodes[2].Node = panickyKeeper{}
		s.Panels[0].Draw = func(*engine.World, engine.NodeID) panel.Doc { return []panel.Doc{}[len(s.Nodes)] }
		s.Needs = []engine.Need{{ID: "luck", Missing: func(*engine.World) []string { panic("none") }}}
	}), engine.Config{})
	if err != nil {
		t.Fatal(err)
	}
	if got := fmt.Sprint(w.System().Panels()[0].Draw(w, ""), w.Stuck()); strings.Count(got, "a panic at mistakes_test.go:") != 2 {
		t.Errorf("panel and need: got %s, want two panic locations", got)
	}
	tl := timeline.New(enginetest.Play(t, w, "call c1 lock"))
	if _, err := tl.Take(enginetest.Choice(t, "deliver c1>K ask")); err == nil ||
		!strings.Contains(err.Error(), "a panic at mistakes_test.go:") {
		t.Errorf("Fields panics: got error %v, want the panic location", err)
	}
}
