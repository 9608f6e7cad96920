package adapt

import (
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/file/recfile"
	"synod/ui/run"
)

// adaptPreset returns a scenario with overrides, before and after adapting it. Both are nil if those do not apply.
func adaptPreset(name, with string) (changed, adapted *script.Script) {
	p, _ := presets.Find(name)
	changed, _, err := p.Script.Under(with, presets.Protocols())
	if err != nil {
		return nil, nil
	}
	changed = recfile.DropOutdatedNarration(p.Script, changed, presets.Protocols())
	return changed, Scenario(p.Script, changed, presets.Protocols())
}

func expectPlays(t *testing.T, s *script.Script) {
	t.Helper()
	w, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	player := script.NewPlayer(s, w)
	for event, more := player.Next(); more; event, more = player.Next() {
		if event.Err != nil {
			t.Errorf("%s: %v", s.Head.Title, event.Err)
		}
	}
}

func TestScenarioPlaysToItsResult(t *testing.T) {
	for _, c := range []struct{ name, with, result, says string }{
		{"stale-read", "r=3", `result("c2.1") == "pasta"`, "r is now 3"},
		{"basic-paxos", "acceptors=5", `result("P2.1") == "pear"`, "acceptors is now 5"},
		{"etcd-old-leader-reads", "+read-index", `outcome("c2.1") == "failed"`, "S1 and c2 are cut off"},
		{"naive-paxos-right", "-retry", `steps() > 0`, "the run ends without an answer to"},
		{"five-split-store", "w=5", `outcome("c1.1") != "ok"`, "w is now 5"},
	} {
		_, s := adaptPreset(c.name, c.with)
		if !strings.Contains(s.Print(), c.says) {
			t.Errorf("%s: got\n%s\nwant %q", c.name, s.Print(), c.says)
		}
		s.Entries = append(s.Entries, script.Entry{Kind: script.Expect, Text: c.result})
		expectPlays(t, s)
	}
}

func TestScenarioThatFitsIsUnchanged(t *testing.T) {
	if changed, adapted := adaptPreset("basic-paxos", "learners=2"); adapted != changed {
		t.Errorf("got\n%s\nwant the author's script", adapted.Print())
	}
}

func TestEveryAdaptedScenarioPlaysAndResumes(t *testing.T) {
	for _, name := range testenv.PickRows(t, []string{"promise-lost"}, presets.Names()) {
		p, _ := presets.Find(name)
		changes := []string{"acceptors=5", "quorum2=3", "servers=5", "r=3", "w=3", "mutate=none"}
		for _, rule := range p.Script.Head.Config.Off {
			changes = append(changes, "+"+rule)
		}

		for _, with := range changes {
			changed, adapted := adaptPreset(name, with)
			if changed == nil || changed.Head.Lesson.ID != "" {
				continue
			}
			expectPlays(t, adapted)
			if adapted != changed {
				expectResumes(t, name, adapted)
			}
		}
	}
}

// expectResumes checks that a recording of the first steps of a script goes on with that script.
func expectResumes(t *testing.T, name string, s *script.Script) {
	t.Helper()
	session, err := run.Open(s, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	session.Record.Start(s.Head, session.Player.At(), nil)
	session.Begin()
	session.Follow()

	recording, err := script.Parse(name, []byte(session.Record.Text()))
	if err != nil {
		t.Fatal(err)
	}
	if got := run.SourceOf(recording, nil, name, presets.Protocols()); got == nil || got.Print() != s.Print() {
		t.Errorf("%s: the recording goes on with another script", s.Head.Title)
	}
}
