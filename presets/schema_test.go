package presets_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
)

// A schema that lacks a field or a key would reject valid expressions.
func TestStatesConformToTheSchema(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	for _, p := range testenv.Sample(t, allPresets(), 12) {
		start, err := p.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		for _, n := range start.System().Nodes() {
			if start.System().Schema().Fields[n.Role] == nil {
				t.Errorf("%s: the schema has no fields for the role %s", p.Name, n.Role)
			}
		}
		check := func(w *engine.World) {
			if err := w.CheckSchema(); err != nil {
				t.Fatalf("%s: %v", p.Name, err)
			}
		}
		player := script.NewPlayer(p.Script, start)
		for ev, more := player.Next(); more; ev, more = player.Next() {
			if ev.Entry.Moves() {
				check(ev.Point.World)
			}
		}
		menu := player.Menu()
		menu.Crashes, menu.NoFire = 2, false
		for range testenv.PickCase(1, 2) {
			w, _ := player.At().World.Under(menu)
			for range testenv.PickCase(20, 50) {
				if choices := w.Enabled(&menu, nil); len(choices) > 0 {
					if next, _, err := w.Take(choices[random.IntN(len(choices))]); err == nil {
						w = next
					}
					check(w)
				}
			}
		}
	}
}

// playFile plays a file with the given protocol, header lines and body, and returns its first error.
func playFile(protocol, body string) error {
	if !strings.Contains(body, "---\n") {
		body = "---\n" + body
	}
	s, err := script.Parse("", []byte("synod: 1\nprotocol: "+protocol+"\n"+body+"\n"))
	if err != nil {
		return err
	}
	w, err := s.World(presets.Protocols())
	if err != nil {
		return err
	}
	player := script.NewPlayer(s, w)
	for ev, more := player.Next(); more; ev, more = player.Next() {
		if ev.Err != nil {
			return ev.Err
		}
	}
	return nil
}

func TestExpressionsAboutNothingAreRejected(t *testing.T) {
	for _, c := range []struct{ protocol, expression, want string }{
		{"paxos", `outcome("P1") != "ok"`, `there is no operation 'P1'; expected 'P1.1'?`},
		{"paxos", `outcome("p1.1") != "ok"`, `there is no operation 'p1.1'; expected 'P1.1'?`},
		{"paxos", `outcome("P1.0") != "ok"`, `there is no operation 'P1.0'; expected 'P1.1'?`},
		{"paxos", `result("A1.1") == ""`, `there is no operation 'A1.1'; expected 'P1.1'?`},
		{"paxos", `all(["P1.1", "P2"], outcome(#) != "ok")`, `there is no operation 'P2'`},
		{"paxos", `outcome("P1.1") != "OK"`, `an outcome is never 'OK'; expected 'ok'?`},
		{"paxos", `"success" != outcome("P1.1")`, `expected one of 'pending', 'ok', 'failed', 'unknown'`},
		{"paxos", `outcome("P1.1") not in ["ok", "faild"]`, `expected 'failed'?`},
		{"paxos", `chosen("1") == ""`, `no 'chosen' fact can have the key '1'; expected one of '1.P1', '1.P2'`},
		{"paxos", `learnt("A1") == ""`, `A1 has the role acceptor and learns nothing; expected one of L1, P1, P2`},
		{"paxos", `not armed("P1", "retyr")`, `P1 has no timer 'retyr'; expected 'retry'?`},
		{"paxos", `not armed("A1", "retry")`, `A1 has no timers`},
		{"paxos", `field("A1", "tried") == "-"`, `A1 has no field 'tried'; expected one of 'promised', 'voted'`},
		{"paxos", `field("A1", "accepted") == "-"`, `the field shown as 'accepted' is called 'voted' in expressions`},
		{"paxos", `field("A1", "promised") != ""`, `expected "-" for no value`},
		{"paxos", `field("A1", "promised") != "1"`, `expected one of '1.P1', '1.P2'`},
		{"paxos", `field("A1", "promised") != 1`, `is not a number`},
		{"paxos", `not inflight("P1", "A1", "prepare", "1")`, `no message can have the key '1'`},
		{"paxos", `leader() == ""`, `protocol paxos has no leader`},
		{"raft", `true or field("S2", "rol") == "leads 2"`, `S2 has no field 'rol'; expected 'role'?`},
		{"raft", `field("S2", "role") != "leader"`, `field 'role' is never 'leader'; expected one of 'follows', `},
		{"raft", `not (field("S2", "role") contains "Leads")`, `never contains 'Leads'`},
		{"raft", `field("c1", "term") == "-"`, `c1 has no field 'term'`},
		{"raft", `all(["S1", "S2"], field(#, "trem") != "9")`, `has no field 'trem'`},
		{"raft", `field("S1", "log") != 2`, `is not a number`},
		{"raft", `facts("leads", "S1") == []`, `no 'leads' fact can have the key 'S1'; expected a number`},
		{"raft", `leader() != "c1"`, `leader() is never 'c1'`},
		{"raft", `"S4" not in leaders()`, `is never 'S4'`},
		{"write-all", `field("R1", "epoc") == "-"`, `expected 'epoch'?`},
		{"zab", `not armed("p1", "miss-c9")`, `has no timer 'miss-c9'`},
		{"two-phase-commit", `facts("yes", "D1") == []`, `'yes' facts have no key`},
		{"two-phase-commit", `field("D1", "state") != "commited"`, `expected 'committed'?`},
		{"quorum", "field(\"dev1\", \"lunhc\") == \"-\"\ncall c1 put lunch soup", `no operation uses it as a key; expected 'lunch'?`},
		{"quorum", `facts("acked", "lunch") == []`, `no operation uses the key 'lunch'`},
	} {
		if err := playFile(c.protocol, "expect "+c.expression); !strings.Contains(fmt.Sprint(err), c.want) {
			t.Errorf("%s: %s:\n got %v\nwant %s", c.protocol, c.expression, err, c.want)
		}
	}
}

// No protocol may let a field or a timer pass that it does not have.
func TestEveryProtocolRejectsUnknownFieldsAndTimers(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.Protocols(), 3) {
		if p.Outside {
			continue // its programs name their own fields
		}
		w, err := engine.New(p, engine.Config{})
		if err != nil {
			t.Fatal(err)
		}
		for _, node := range w.System().NodeNames() {
			for _, format := range []string{`expect true or field(%q, "nonesuch") == "-"`, `expect not armed(%q, "nonesuch")`} {
				if line := fmt.Sprintf(format, node); playFile(p.Name, line) == nil {
					t.Errorf("%s: %s passed, want an error", p.Name, line)
				}
			}
		}
	}
}

func TestValidExpressionsHold(t *testing.T) {
	const elect = "fire S1 election\nuntil leader() == \"S1\"\n"
	for _, c := range []struct{ protocol, body string }{
		{"paxos", "call P1 propose 42\nexpect chosen() != 42\nuntil chosen() == 42\nexpect chosen() > 9 and 42 in facts(\"chosen\") and chosen() == \"42\""},
		{"paxos", "off: [unique-ballots]\n---\nexpect chosen(\"1\") == \"\""},
		{"paxos", "encoding: 3\n---\nexpect outcome(\"P1\") != \"ok\""}, // a recording
		{"quorum", "expect field(\"dev1\", \"town\") == \"-\"\ncall c1 put town x"},
		{"raft", `start: [S1 term 10, S2 term 9]
---
expect field("S1", "term") > 9 and field("S1", "term") == 10 and field("S1", "term") == "10" and 9 < field("S1", "term")
expect field("S1", "term") > field("S2", "term") and field("S2", "term") + 1 == field("S1", "term")
expect field("S1", "term") - field("S2", "term") == 1 and field("S1", "term") in [10, 11]
expect field("S1", "committed") == 0 and field("S1", "committed") == "0 of 0"
expect not (field("S1", "alone") >= 0) and field("S1", "alone") != 0`},
		{"raft", "names: {S1: west}\n---\nexpect leader() == \"\"\n" + elect + `expect leader() == "west" and "west" in leaders() and up(leader())`},
		{"raft", elect + "crash S1\nexpect leader() == \"\" and len(facts(\"leads\")) == 1"},
		{"raft", elect + `partition S1 | S2 S3
fire S2 election
until len(leaders()) == 2
expect leader() == "S2"
crash S2
expect leader() == "" and leaders() == ["S1"]`},
		{"multi-paxos", "call c1 put k v\nuntil leader() != \"\""},
		{"pmmc", `until leader() != ""`},
		{"zab", `until leader() != ""`},
		{"journal", "call NN1 edit\nexpect leader() == \"NN1\""},
		{"write-all", "expect leader() == \"R1\"\ncrash R1\nexpect leader() == \"\"\nuntil leader() != \"\""},
	} {
		if err := playFile(c.protocol, c.body); err != nil {
			t.Errorf("%s:\n%s\ngot %v, want no error", c.protocol, c.body, err)
		}
	}
}
