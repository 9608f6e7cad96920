package multipaxos

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/paxos/ballot"
)

// worldWithLeader returns a state in which S1 leads.
func worldWithLeader(t *testing.T) *engine.World {
	t.Helper()
	w := enginetest.Setup{Settings: "clients=1"}.World(t, Protocol())
	return enginetest.Deliver(t, enginetest.Play(t, w, "fire S1 lead")).World
}

// In the steady state a command needs only Phase 2. With three servers that is 6 messages (4 if the
// leader's acceptor is on its host) and 2 delays until the leader learns the outcome, plus a Decide
// for each other server. Phase 1 costs the same, without the Decides.
func TestCostOfACommand(t *testing.T) {
	for _, test := range []struct {
		settings         string
		remote           int // acceptors on other hosts
		decides, accepts int
	}{
		{"servers=3 hosts=false", 3, 2, 6},
		{"servers=3", 2, 2, 4},
		{"servers=3 commit=index", 2, 0, 4},
		{"servers=5 hosts=false", 5, 4, 10},
		{"servers=5", 4, 4, 8},
	} {
		w := enginetest.Setup{Settings: "clients=1 " + test.settings}.World(t, Protocol())
		cost := enginetest.Deliver(t, enginetest.Play(t, w, "fire S1 lead"))
		if cost.Kinds[kindPrepare] != test.remote || cost.Kinds[kindPromise] != test.remote || cost.Delays != 2 {
			t.Errorf("%v: becoming leader: %v in %d delays; want %d of each in 2", test.settings, cost.Kinds, cost.Delays, test.remote)
		}
		for i := range 3 {
			cost = enginetest.Deliver(t, enginetest.Play(t, cost.World, fmt.Sprintf("call c1 put lunch %d\ndeliver c1>S1", i)))
			accepts := cost.Messages(kindAccept, kindAccepted)
			if accepts != test.accepts || cost.Kinds[kindPrepare] != 0 || cost.Kinds[kindDecide] != test.decides {
				t.Errorf("%v: a command: %v; want %d accepts and answers and %d decides",
					test.settings, cost.Kinds, test.accepts, test.decides)
			}
			if cost.Delays != 3 {
				t.Errorf("%v: %d delays; want 2 until the leader knows, and one more until the client and the others do",
					test.settings, cost.Delays)
			}
		}
		if op := cost.World.History().Last(); op == nil || op.Value != "2" {
			t.Errorf("%v: last operation = %+v, want the response 2", test.settings, op)
		}
	}
}

// After each command, every server's state equals that of a reference machine that executes its log
// from the start.
func TestStateMatchesReplayedLog(t *testing.T) {
	w := worldWithLeader(t)
	for i, call := range []string{"put lunch soup", "cas lunch soup pasta", "cas lunch soup pear", "add n 5", "add n 7", "get n"} {
		w = enginetest.Deliver(t, enginetest.Play(t, w, "call c1 "+call)).World
		for _, id := range []engine.NodeID{"S1", "S2", "S3"} {
			s := w.Node(id).(server)
			var reference machine
			for slot, value := range s.log.All() {
				reference, _, _ = reference.applyOnce(s.c, slot, parseCommand(value))
			}
			if s.applied != i+1 || string(reference.appendTo(nil)) != string(s.state.appendTo(nil)) {
				t.Errorf("after %s, %s has %s at slot %d, want %s at slot %d", call, id, s.state, s.applied, reference, i+1)
			}
		}
	}
	if got := w.Node("S2").(server).state.String(); got != "lunch pasta, n 12" {
		t.Errorf("final state = %q, want %q", got, "lunch pasta, n 12")
	}
}

// Commands and ballot/slot keys survive a round trip through text.
func FuzzParse(f *testing.F) {
	for _, s := range []string{"c1.2 put lunch soup", "no-op", "c1.x put", "", "c1.2", "x y", "1.S1/3", "1.S1", "/"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		cmd := parseCommand(s)
		if back := strings.Join(strings.Fields(cmd.id+" "+cmd.opText()), " "); back != strings.Join(strings.Fields(s), " ") {
			t.Errorf("parseCommand(%q) formats as %q, want the same words", s, back)
		}
		if n, slot := ballot.ParseAt(s); n.Round > 0 && slot > 0 {
			if n2, slot2 := ballot.ParseAt(ballot.At(n, slot)); n2 != n || slot2 != slot {
				t.Errorf("%q: got %v/%d after a round trip, want %v/%d", s, n2, slot2, n, slot)
			}
		}
	})
}

func FuzzStart(f *testing.F) {
	enginetest.FuzzStart(f, Protocol(), enginetest.Setup{},
		"A1 voted 3 1.S1 put lunch soup", "A1 promised 2.S2", "S1 tried 3.S1", "S2 knows 1 c9.1 config A2",
		"S1 snapshot 134", "S1 knows 1 add", "A1", "", "S9 x y")
}

func TestSlotsFormat(t *testing.T) {
	for _, test := range []struct {
		slots slotSet
		want  string
	}{
		{slotSet{From: 1}, "from 1"},
		{slotSet{Holes: []int{2}, From: 4}, "2 and from 4"},
		{slotSet{Holes: []int{135, 136, 137}, From: 140}, "135-137 and from 140"},
		{slotSet{Holes: []int{1, 3, 4}, From: 9}, "1, 3-4 and from 9"},
	} {
		if got := test.slots.String(); got != test.want {
			t.Errorf("String() = %q, want %q", got, test.want)
		}
	}
}

func TestEncodingsTellNodesApart(t *testing.T) {
	c := worldWithLeader(t).Node("S1").(server).c
	s := server{c: c, id: "S1"}
	others := slices.Repeat([]server{s}, 10)
	others[1].phase = leading
	others[2].applied = 1
	others[3].log = entries{}.withEntry(1, "x")
	others[4].log = entries{}.withEntry(2, "x")
	others[5].queue = []string{"x"}
	others[6].proposals = []proposal{{slot: 1, value: "x"}}
	others[7].state = machine{}.put("x", "y")
	others[8].state = machine{sessions: []session{{"c1", 1, "y"}}}
	others[9].state = machine{configs: []config{{1, 1}}}
	var nodes []engine.Node
	for _, x := range others {
		nodes = append(nodes, x)
	}
	enginetest.TellApart(t, nodes...)
}

func TestTranscripts(t *testing.T) { enginetest.Transcripts(t, Protocol(), "testdata") }

func TestWritesAreShownAsOutcomesAndKeepTheirResults(t *testing.T) {
	w := worldWithLeader(t)
	for _, test := range []struct{ call, result, shown string }{
		{"put door free", "free", "ok"},
		{"get door", "free", "free"},
		{"cas door free Ann", "Ann", "ok"},
		{"cas door free Bob", "kept Ann", "failed (kept Ann)"},
		{"cas door free Ann via S1", "kept Ann", "failed (kept Ann)"},
		{"cas door Ann kept", "kept", "ok"},
		{"add n 5", "5", "5"},
	} {
		w = enginetest.Play(t, w, "call c1 "+test.call+"\ndeliver c1>S1\ndeliver S1>A2 accept\ndeliver A2>S1 accepted")
		replies := slices.DeleteFunc(slices.Clone(w.Flight()), func(m engine.Envelope) bool { return m.Kind != kindReply })
		if got := replies[0].Body.(clientReply); got.Text() != test.result || got.Chip().Details[0] != test.shown {
			t.Errorf("%s: reply = %q with the label %q, want %q with %q", test.call,
				got.Text(), got.Chip().Details, test.result, test.shown)
		}

		w = enginetest.Deliver(t, w).World
		op := w.History().Last()
		card, _ := w.Card("c1")
		if got := card.Request().Response(op); op.Value != test.result || got != test.shown {
			t.Errorf("%s: result = %q, shown as %q, want %q and %q", test.call, op.Value, got, test.result, test.shown)
		}
	}
}

func TestSequentialSpecification(t *testing.T) {
	for _, row := range []struct{ before, call, key, after, answer string }{
		{"", "get x", "x", "", "nothing"},
		{"x soup y tea", "get y via S2", "y", "x soup y tea", "tea"},
		{"x soup", "add n 2", "n", "n 2 x soup", "2"},
		{"x soup", "lock x", "", "x soup", "as recorded"},
	} {
		words := strings.Fields(row.call)
		op := &engine.Op{Name: words[0], Args: words[1:], Value: "as recorded"}
		if after, answer := Sequential(row.before, op); after != row.after || answer != row.answer || KeyOf(op) != row.key {
			t.Errorf("%s on %q: got %q, the answer %q and the key %q, want %q, %q and %q",
				row.call, row.before, after, answer, KeyOf(op), row.after, row.answer, row.key)
		}
	}
}
