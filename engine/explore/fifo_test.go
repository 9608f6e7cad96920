package explore_test

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
)

// bareMessage is a message that consists only of its kind.
type bareMessage string

func (m bareMessage) Kind() string { return string(m) }
func (bareMessage) Key() string    { return "" }
func (bareMessage) Text() string   { return "" }

// responses maps a kind of message to the kinds that its receiver sends back, in order.
type responses map[string][]string

// responder answers each message from a table, and records the order of arrival.
type responder struct {
	responses responses
	received  string
}

func (r responder) AppendTo(b []byte) []byte { return engine.AppendString(b, r.received) }
func (r responder) Fields() []engine.Field   { return nil }
func (r responder) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Begin:
		fx.Send("server", bareMessage("request"))
	case engine.Deliver:
		r.received = strings.TrimSpace(r.received + " " + in.Body.Kind())
		for _, kind := range r.responses[in.Body.Kind()] {
			fx.Send(in.From, bareMessage(kind))
		}
	}
	return r
}

func respondersProtocol(table responses) *engine.Protocol {
	return &engine.Protocol{
		Name:  "responders",
		Roles: []engine.Role{{ID: "responder"}},
		Kinds: []engine.Kind{{ID: "request"}, {ID: "notice"}, {ID: "reply", Reply: true}, {ID: "ack", Reply: true}},
		Build: func(engine.Config) (engine.Setup, error) {
			return engine.Setup{Nodes: []engine.NodeSpec{
				{ID: "client", Role: "responder", Node: responder{responses: table}, Begins: true},
				{ID: "server", Role: "responder", Node: responder{responses: table}},
			}}, nil
		},
	}
}

func TestRPCReductionKeepsFIFOOrder(t *testing.T) {
	for _, c := range []struct {
		table      responses
		receiver   engine.NodeID
		wantOrder  string
		wantStates int // one more than the moves, because there is only one run
	}{
		{responses{"request": {"notice", "reply"}}, "client", "notice reply", 4},
		{responses{"request": {"reply", "notice"}}, "client", "reply notice", 3},
		{responses{"request": {"reply", "notice", "ack"}}, "client", "reply notice ack", 4},

		// The second step of a merged move sends the pair.
		{responses{"request": {"reply"}, "reply": {"notice", "ack"}}, "server", "request notice ack", 4},
		{responses{"request": {"reply"}, "reply": {"ack", "notice"}}, "server", "request ack notice", 4},
	} {
		t.Run(c.wantOrder, func(t *testing.T) {
			start := enginetest.Setup{Network: engine.Fifo}.World(t, respondersProtocol(c.table))
			arrivedInOrder := func(w *engine.World) (bool, error) {
				return w.Node(c.receiver).(responder).received == c.wantOrder, nil
			}

			r := exploretest.Search(t, start, explore.Options{Goal: arrivedInOrder, Reduce: explore.Reductions{RPC: true}})
			if !r.Found || r.States != c.wantStates {
				t.Errorf("got found = %v in %d states, want true in %d", r.Found, r.States, c.wantStates)
			}
		})
	}
}
