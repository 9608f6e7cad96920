package explore_test

import (
	"strconv"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
)

// runner is a client that makes its own calls: the first before any step, the second when the first
// returns.
type runner struct{ left int }

func (r runner) AppendTo(b []byte) []byte { return engine.AppendInt(b, int64(r.left)) }
func (r runner) Fields() []engine.Field {
	return []engine.Field{{ID: "left", Text: strconv.Itoa(r.left)}}
}

func (r runner) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Begin:
		fx.Call("fetch", "milk")
	case engine.Call:
		fx.Send("shop", errand(in.Op.Args[0]))
	case engine.Deliver:
		if r.left == 0 {
			break // a duplicate reply
		}
		r.left--
		if r.left == 0 {
			fx.Return(string(in.Self)+".2", engine.OK, in.Body.Text(), "")
			break
		}
		fx.Return(string(in.Self)+".1", engine.OK, in.Body.Text(), "")
		fx.Call("fetch", "bread")
	}
	return r
}

type shop struct{ sold int }

func (s shop) AppendTo(b []byte) []byte { return engine.AppendInt(b, int64(s.sold)) }
func (s shop) Fields() []engine.Field   { return nil }
func (s shop) Step(in engine.Input, fx *engine.Effects) engine.Node {
	if in.Kind == engine.Deliver && s.sold < 4 {
		s.sold++
		fx.Send(in.From, in.Body)
	}
	return s
}

type errand string

func (errand) Kind() string   { return "errand" }
func (errand) Key() string    { return "" }
func (e errand) Text() string { return string(e) }

func errandsProtocol() *engine.Protocol {
	return &engine.Protocol{
		Name:  "errands",
		Roles: []engine.Role{{ID: "runner", Calls: []engine.CallSpec{{Name: "fetch", Args: []engine.ArgSpec{{Name: "what"}}}}}, {ID: "shop"}},
		Kinds: []engine.Kind{{ID: "errand"}},
		Limits: []engine.Limit{{Name: "bread", Over: func(on engine.HostView, _ engine.Choice, n int) bool {
			return n == 0 && on.Body() != nil && on.Body().Text() == "bread"
		}}},
		Build: func(engine.Config) (engine.Setup, error) {
			return engine.Setup{Nodes: []engine.NodeSpec{
				{ID: "r1", Role: "runner", Node: runner{2}, Begins: true}, {ID: "r2", Role: "runner", Node: runner{2}, Begins: true}, {ID: "shop", Role: "shop", Node: shop{}},
			}, Properties: []engine.Property{{ID: "DONE", Sometimes: true, OnHistory: func(h engine.History) engine.Verdict {
				if h.Len() == 4 && h.Last().Value == "bread" {
					return engine.Holds()
				}
				return engine.Verdict{}
			}}}}, nil
		},
	}
}

// The search agrees with the reference implementation on nodes that make their own calls: on every
// network, with and without no-op deliveries, and under a bound that reads a message.
func TestSelfDrivenNodesMatchReferenceSearch(t *testing.T) {
	for _, network := range []engine.Network{engine.Bag, engine.SentSet, engine.Fifo} {
		worlds := map[string]int{}
		for name, menu := range map[string]engine.Menu{"all": {}, "without idle ones": {NoIdle: true}, "with doubles": {Dups: 1}, "with doubles, without idle ones": {NoIdle: true, Dups: 1}, "no bread": {Bounds: []engine.Bound{{Limit: "bread"}}}} {
			w := enginetest.Setup{Network: network, Menu: menu}.World(t, errandsProtocol())
			if w.Steps() != 0 || w.InFlight() != 2 || w.History().Len() != 2 || w.Fingerprint() == 0 {
				t.Fatalf("%v: start has %d steps, %d messages, %d operations; want 0, 2, 2", network, w.Steps(), w.InFlight(), w.History().Len())
			}
			r, ref := search(t, w, explore.Options{}), enginetest.Search{}.Run(w)
			if r.States != ref.Worlds || ref.Prints != ref.Worlds || len(r.Never) != len(ref.Never) || (len(r.Never) > 0) != (name == "no bread") {
				t.Errorf("%v, %s: got %d states, unreached %v; reference has %s, unreached %v", network, name, r.States, r.Never, ref, ref.Never)
			}
			worlds[name] = r.States
		}
		if all, less := worlds["with doubles"], worlds["with doubles, without idle ones"]; (less < all) != (network == engine.Bag) {
			t.Errorf("%v: got %d states with no-op deliveries and %d without, want fewer only on a bag", network, all, less)
		}
	}
}

func TestEffectsOfOneStepCanBeInspected(t *testing.T) {
	var fx engine.Effects
	next := runner{2}.Step(engine.Input{Kind: engine.Deliver, Self: "r1", From: "shop", Body: errand("milk")}, &fx)
	if got := strings.Join(fx.Lines(), ", "); got != "return r1.1 ok milk, call fetch bread" || next != (runner{1}) {
		t.Errorf("got effects %q and node %v, want a return, a call and one errand left", got, next)
	}
	fx = engine.Effects{}
	shop{}.Step(engine.Input{Kind: engine.Deliver, From: "r1", Body: errand("milk")}, &fx)
	if sent := fx.Sent(); len(sent) != 1 || sent[0].To != "r1" || sent[0].Body != errand("milk") || fx.Lines()[0] != "send r1 errand (milk)" {
		t.Errorf("got messages %v and lines %q, want the errand sent back to r1", sent, fx.Lines())
	}
}
