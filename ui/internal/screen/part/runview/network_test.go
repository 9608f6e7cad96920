package runview_test

import (
	"maps"
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/presets/maelstrom"
	"synod/presets/maelstrom/maelstromtest"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/screen/part/runview"
)

// lopsidedBroadcast never delivers the message from n0 to n2.
const lopsidedBroadcast = `synod: 1
protocol: own
params: {revision: 2}
---
call c1 broadcast 7
deliver c1>n0
deliver n0>c1
deliver n0>n1
`

func TestMessagesThatAreNeverDeliveredAreDimmed(t *testing.T) {
	s, err := script.Parse("found.run", []byte(lopsidedBroadcast))
	if err != nil {
		t.Fatal(err)
	}
	r, err := runview.Open(s, "found.run",
		&runview.Env{Protocols: script.Registry{maelstrom.Protocol(maelstromtest.Ask("once"))}, NoRecord: true})
	if err != nil {
		t.Fatal(err)
	}
	r.Step()
	for _, want := range []map[engine.NodeID]bool{
		{"c1": false, "n1": false, "n2": true}, // in the step that sends it
		{"n1": false, "n2": true},
	} {
		r.Step()
		r.Refresh()
		dimmed := map[engine.NodeID]bool{}
		for _, chip := range r.Network().Layout(r.NetworkView(&r.View), 80, 17).Chips {
			if chip.Messages != nil && slices.ContainsFunc(r.View.World.Flight(), func(e engine.Envelope) bool {
				return e.Message == chip.Messages[0].Message
			}) {
				dimmed[chip.Messages[0].To] = slices.ContainsFunc(chip.Line, isGrey)
			}
		}
		if !maps.Equal(dimmed, want) {
			t.Errorf("step %d: dimmed, by receiver = %v, want %v", r.View.World.Steps(), dimmed, want)
		}
	}
}

func isGrey(s network.Span) bool { return s.Style&^(network.Filled|network.Bold) == network.Muted }

func TestAbandonedMessagesAreOnlyCountedExceptAtAQuestion(t *testing.T) {
	const start = "synod: 1\nprotocol: paxos\nparams: {acceptors: 5}\n---\ncall P1 propose fig\ndeliver P1>A1\n"
	const question = "? Is fig chosen?\n+ No\n- Yes\n"
	for _, c := range []struct {
		rest string
		want int // A1's Promise, and the Prepares that are drawn
	}{
		{"deliver A1>P1\n", 1},
		{"drop P1>A2\n", 2},
		{"deliver A1>P1\n> The Prepare to A3 is slow.\n", 2},
		{question, 5},
		{question + "drop P1>A2\n", 5},
	} {
		s, err := script.Parse("test.synod", []byte(start+c.rest))
		if err != nil {
			t.Fatal(err)
		}
		r, err := runview.Open(s, "test.synod", &runview.Env{Protocols: presets.Protocols(), NoRecord: true})
		if err != nil {
			t.Fatal(err)
		}
		r.Lesson.DefersQuestions = false
		r.Step()
		r.Step()
		r.Refresh()

		pic := r.Network().Layout(r.NetworkView(&r.View), 80, 17)
		if len(pic.Chips) != c.want || len(pic.Undrawn) != 5-c.want {
			t.Errorf("before %q: got %d messages drawn and %d counted, want %d of 5 drawn",
				c.rest, len(pic.Chips), len(pic.Undrawn), c.want)
		}
	}
}
