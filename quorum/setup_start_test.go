package quorum_test

import (
	"context"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/quorum"
)

// worldWithStart returns a store with the given start lines.
func worldWithStart(t *testing.T, params string, start ...string) *engine.World {
	t.Helper()
	w := newWorld(t, params, nil, "RYW")
	cfg := w.System().Config()
	cfg.Start = start
	w, err := engine.New(w.System().Protocol(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// New writes supersede the start state, whichever nodes wrote it and coordinate them, so a client
// reads its own write.
func TestWritesAreNewerThanTheStart(t *testing.T) {
	for _, row := range []struct{ versions, held string }{
		{"lww", "mint@dev3:1"},
		{"lww", "mint@dev2:41"},
		{"latest", "mint@41 {dev3:1}"},
		{"latest", "mint@41 {dev1:3}"},
		{"dotted", "mint {dev1:3}"},
		{"vectors", "mint {dev1:3}"},
		{"clients", "mint {c1:3}"},
	} {
		w := worldWithStart(t, "w=3 r=1 repair=none versions="+row.versions, "dev2 holds tea "+row.held, "dev3 holds tea "+row.held)
		w, _ = playScript(t, w, putScript("c1.1", "c1 put tea sage via dev1", "dev1", "dev3", true)+
			"call c1 get tea via dev2\ndeliver c1>dev2\ndeliver dev2>c1")
		if got := w.History().Last().Value; !strings.Contains(got, "sage") {
			t.Errorf("%s, starting with %s: get = %s, want sage", row.versions, row.held, got)
		}
	}
}

// New writes also supersede assumed values, and work on a node that has lost its disk.
func TestWritesAreNewerThanAssumedValues(t *testing.T) {
	for _, assume := range []string{"assume dev2 holds tea mint@dev3:9", "assume dev1 wiped\nrestart dev1"} {
		w := worldWithStart(t, "w=3 r=1 repair=none versions=lww", "dev2 holds tea mint@dev3:4", "dev3 holds tea mint@dev3:4")
		w, _ = playScript(t, w, assume+"\n"+
			putScript("c1.1", "c1 put tea sage via dev1", "dev1", "dev3", true)+"call c1 get tea via dev2\ndeliver c1>dev2\ndeliver dev2>c1")
		if got := w.History().Last().Value; got != "sage" {
			t.Errorf("%s: get = %s, want sage", assume, got)
		}
	}
}

// With skewed clocks, a write from the slower coordinator loses at once. The step narrates that for
// the coordinator's own copy too.
func TestLostWriteIsNarratedAtOnce(t *testing.T) {
	w := worldWithStart(t, "versions=lww", "dev1 holds tea mint@dev3:41")
	w, _ = playScript(t, w, "clock dev3 +4\n"+putScript("c1.1", "c1 put tea sage via dev3", "dev3", "dev1", false)+"call c1 put tea plum via dev1")
	c, err := w.Resolve(engine.Choice{Verb: engine.DeliverMsg, From: "c1", To: "dev1"})
	if err != nil {
		t.Fatal(err)
	}
	s, err := w.Explain(c)
	if err != nil {
		t.Fatal(err)
	}
	var sentences []string
	for _, why := range s.Whys {
		sentences = append(sentences, why.Fill(engine.Catalogue(w.System().Protocol().Rules).Find(why.Rule).Did))
	}
	if text := strings.Join(sentences, " "); !strings.Contains(text, "dev1 keeps its version of tea, sage@dev3:44, and ignores plum@dev1:42.") {
		t.Errorf("narration = %q, want that dev1 keeps sage over plum", text)
	}
}

// A read may miss a start value that only some replicas have. If the scenario declares the value
// acknowledged, reads must return it and some disk must keep it.
func TestAcknowledgedStartValueMustSurvive(t *testing.T) {
	held := []string{"dev1 holds k v {dev1:1}", "dev2 holds k v {dev1:1}"}
	for _, row := range []struct {
		property string
		acked    bool
		length   int // of the shortest counterexample, or 0 if there is none
	}{{"LIN", false, 0}, {"LIN", true, 3}, {"ACK-DURABLE", false, 0}, {"ACK-DURABLE", true, 2},
		{"NO-STALE-AFTER-ACK", false, 0}, {"NO-STALE-AFTER-ACK", true, 3}, {"NO-SILENT-LOSS", false, 0}, {"NO-SILENT-LOSS", true, 2}} {
		start := held
		if row.acked {
			start = append(held[:2:2], "k  v was acknowledged")
		}
		w := worldWithStart(t, "nodes=3 clients=1 r=1 w=2 n=3", start...)
		m := engine.Menu{Calls: enginetest.Choices(t, "call c1 get k"), Crashes: 2, Losses: []string{"disk"}, NoFire: true}
		if row.property == "LIN" || row.property == "NO-STALE-AFTER-ACK" {
			m.Crashes = 0
		}
		w, err := w.Under(m)
		if err != nil {
			t.Fatal(err)
		}
		r, err := explore.Search(context.Background(), w.On(engine.SentSet), explore.Options{Property: row.property, Workers: 1})
		if err != nil {
			t.Fatal(err)
		}
		if (!r.Exhausted && r.Broken == nil) || r.Length != row.length {
			t.Errorf("%s, acknowledged %v: counterexample of %d steps, want %d; %s\n%s",
				row.property, row.acked, r.Length, row.length, r.Why, enginetest.Lines(r.Trace))
		}
	}
	w := worldWithStart(t, "nodes=3 clients=1 n=3", held...)
	cfg := w.System().Config()
	for line, want := range map[string]string{
		"k w was acknowledged": "no node has that value in the initial state; expected 'k v'?",
		"was acknowledged":     "expected a line such as",
	} {
		cfg.Start = append(held[:2:2], line)
		if _, err := engine.New(w.System().Protocol(), cfg); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: error = %v, want %s", line, err, want)
		}
	}
}

func FuzzStart(f *testing.F) {
	enginetest.FuzzStart(f, quorum.Protocol(), enginetest.Setup{},
		"dev1 holds k v {dev1:1}", "dev1 holds k v {dev1:1}\nk v was acknowledged", "k v was acknowledged", "dev2 suspects dev1",
		"dev1 holds k a [1 0 0] and b [2* 0 0]\nc1 saw k ([A,1])", "c1 saw k {dev1:1}\nwas acknowledged")
}
