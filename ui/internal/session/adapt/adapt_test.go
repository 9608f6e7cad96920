package adapt

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/recfile"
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
	sess, err := session.Open(s, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	sess.Journal.StartWithHeader(s.Head, nil)
	sess.Begin()
	sess.FollowScript()

	recording, err := script.Parse(name, []byte(sess.Journal.Text()))
	if err != nil {
		t.Fatal(err)
	}
	if got := session.SourceOf(recording, nil, name, presets.Protocols()); got == nil || got.Print() != s.Print() {
		t.Errorf("%s: the recording goes on with another script", s.Head.Title)
	}
}

// summarizeEndings returns what each ending of a Paxos script has chosen, learned and violated, and its last note.
func summarizeEndings(t *testing.T, s *script.Script) (results, lastNotes []string) {
	t.Helper()
	sess, err := session.Open(s, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}

	for range sess.Inquiry.VisitBranchEnds {
		end, note := sess.Timeline.Cursor(), ""
		var found []string
		for _, kind := range []string{"chosen", "learnt"} {
			for f := range end.State().Facts().Of(kind) {
				found = append(found, fmt.Sprint(kind, " ", f.Node, " ", f.Value))
			}
		}
		for _, i := range narrate.Violations(end) {
			found = append(found, "violates "+end.State().System().Properties()[i].ID)
		}
		if says := sess.Lesson.VisibleEntries(); len(says) > 0 {
			note = says[len(says)-1].Text
		}

		slices.Sort(found)
		results, lastNotes = append(results, strings.Join(slices.Compact(found), ", ")), append(lastNotes, note)
	}
	return results, lastNotes
}

func TestPaxosScenarioKeepsItsOutcomeWithFiveAcceptors(t *testing.T) {
	var differing []string
	count, violations := 0, 0
	for _, name := range testenv.PickRows(t, []string{"one-round", "promise-lost", "basic-paxos"}, presets.Names()) {
		p, _ := presets.Find(name)
		if p.Script.Head.Protocol != "paxos" || p.Script.Head.Lesson.ID != "" {
			continue
		}
		w, _ := p.Script.World(presets.Protocols())
		_, adapted := adaptPreset(name, "acceptors=5")
		if adapted == nil || w.System().Config().Int("acceptors") >= 5 {
			continue
		}

		count++
		want, _ := summarizeEndings(t, p.Script)
		got, notes := summarizeEndings(t, adapted)
		isViolated := strings.Contains(strings.Join(want, ""), "violates")
		if isViolated {
			violations++
		}
		if slices.Equal(got, want) {
			continue
		}

		differing = append(differing, name)
		if said := strings.Join(notes, " "); isViolated || !(strings.Contains(said, "ends differently") || strings.Contains(said, "ends without")) {
			t.Errorf("%s: got %q with the notes %q, want %q", name, got, notes, want)
		}
	}

	t.Logf("of %d scenarios, %d with a violation, these end differently: %q", count, violations, differing)
	if count == 0 || len(differing) > count/17 {
		t.Errorf("got another outcome in %q, want at most 2 of 35", differing)
	}
}

func TestLastNoteSaysHowTheEndingDiffers(t *testing.T) {
	for _, c := range []struct{ name, with, want string }{
		{"promise-lost", "+persist-promise", "This run ends differently. In the original, ‘agreement’ is violated. Here, that does not happen."},
		{"stale-read", "r=3", "In the original, ‘no stale read’ is violated."},
		{"raft-snapshot-conflict", "servers=5", "is committed. Here, that does not happen."}, // none of its lines fails
		{"snapshot", "servers=5", "is violated, but the scenario assumes a start state that this cluster may never reach."},
		{"stale-read", "nodes=5", "Here it is not, but this is only one order of messages."},
		{"gap-and-no-op", "servers=5", "is chosen. Here, that does not happen."}, // both have chosen pear, one in its start state
		{"one-round", "acceptors=5", ""},
		{"concurrent-siblings", "nodes=4", ""}, // only the siblings in a put's reply differ
	} {
		_, adapted := adaptPreset(c.name, c.with)
		_, notes := summarizeEndings(t, adapted)
		if got := notes[len(notes)-1]; !strings.Contains(got, c.want) || (c.want == "" && got != "") {
			t.Errorf("%s: got the last note %q, want %q", c.name, got, c.want)
		}
	}
}

func TestRuleThatIsBackOnGetsAWarningAboutTheNotes(t *testing.T) {
	for with, want := range map[string]bool{"promise-lost +persist-promise": true, "no-retry +retry": true, "promise-lost acceptors=5": false} {
		name, overrides, _ := strings.Cut(with, " ")
		_, adapted := adaptPreset(name, overrides)
		if opening := adapted.Entries[0].Text; strings.Contains(opening, "with the rule off") != want {
			t.Errorf("%s: got %q, want a warning: %t", with, opening, want)
		}
	}
}
