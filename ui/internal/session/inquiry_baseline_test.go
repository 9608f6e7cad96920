package session

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/presets"
	"synod/ui/internal/storage/recfile"
)

// changesOf returns the changes that users make to a scenario of Paxos or the store: larger quorums, more acceptors,
// and each rule switched.
func changesOf(sys *engine.System) (changes []engine.Config) {
	var overrides []string
	switch cfg := sys.Config(); sys.Protocol().Name {
	case "quorum":
		overrides = []string{fmt.Sprint("r=", cfg.Int("r")+1), fmt.Sprint("w=", cfg.Int("w")+1)}
	case "paxos":
		overrides = []string{"acceptors=5"}
	default:
		return nil
	}

	for _, words := range overrides {
		if cfg, err := script.Changed(sys, words); err == nil {
			changes = append(changes, cfg)
		}
	}
	for _, rule := range sys.Protocol().Switches() {
		changes = append(changes, script.Flipped(sys.Config(), rule))
	}
	return changes
}

func endOfVariant(t *testing.T, v *Variant) *timeline.Point {
	s := beginSession(t, v.Script)
	if problem := s.PlayTo(AtEnd); problem != "" {
		t.Fatalf("%s: %s", v.Change, problem)
	}
	return s.Timeline.Cursor()
}

func countViolations(p *timeline.Point) (n int) {
	for _, tally := range p.Score {
		if tally.Broken != "" {
			n++
		}
	}
	return n
}

// The author's order alone leaves requests open, and the scheduler alone destroys the races that scenarios are about.
func TestVariantsFinishRequestsAndKeepViolations(t *testing.T) {
	var unfinished, harmless []string
	variants := 0
	for _, p := range samplePresets(t, 36) {
		if lesson := p.Script.Head.Lesson; lesson.ID != "" || lesson.Goal != "" {
			continue
		}

		s := beginSession(t, p.Script)
		for s.Timeline.Cursor().Step < s.LastStep() {
			s.FollowScript()
		}
		original := s.Timeline.Cursor().World

		for _, cfg := range changesOf(original.System()) {
			v, err := s.Inquiry.VariantUnder(cfg, presets.Protocols())
			if err != nil || v.Change == "" {
				continue
			}
			inOrder, _ := s.Inquiry.newVariant(cfg, presets.Protocols(), onlyOriginalSteps)

			variants++
			end := endOfVariant(t, v)
			if countFinished(end.World) < countFinished(original) {
				unfinished = append(unfinished, p.Name+": "+v.Change)
			}
			if countViolations(end) < countViolations(endOfVariant(t, inOrder)) {
				harmless = append(harmless, p.Name+": "+v.Change)
			}
		}
	}

	t.Logf("of %d variants, these leave a request open: %q; these lose a violation: %q", variants, unfinished, harmless)
	if variants == 0 || len(unfinished) > 2 || len(harmless) > 1 {
		t.Errorf("got %d with an open request and %d that lose a violation, want at most 2 and 1", len(unfinished), len(harmless))
	}
}

func changeSettings(t *testing.T, old *Session, overrides string) *Session {
	t.Helper()
	cfg, err := script.Changed(old.Timeline.Cursor().World.System(), overrides)
	if err != nil {
		t.Fatal(err)
	}
	v, err := old.Inquiry.VariantUnder(cfg, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}

	s, err := Open(v.Script, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", "", nil)
	s.Journal.Resume(v, old)
	return s
}

func beginScenarioAt(t *testing.T, name, at string) *Session {
	p, _ := presets.Find(name)
	s := beginSession(t, p.Script)
	s.Inputs.ContinuesScripts = true
	s.Journal.Start("test", name, nil)
	s.PlayTo(at)
	return s
}

func playOut(s *Session) *engine.World {
	for s.HasStepsToReplay() {
		s.Step()
	}
	return s.Timeline.Cursor().World
}

func TestStaleReadBecomesFreshWithALargerReadQuorum(t *testing.T) {
	end := playOut(changeSettings(t, beginScenarioAt(t, "stale-read", "0"), "r=2"))
	if read := end.History().Last(); len(end.History().AllPending()) > 0 || read.Outcome != engine.OK || read.Value != "pasta" {
		t.Errorf("got the last read %+v, want pasta and no open request", read)
	}
}

func TestFaultsStayTheUsersUnderOtherSettings(t *testing.T) {
	for _, c := range []struct{ scenario, at, fault, change string }{
		{"stale-read", "1", "crash C", "r=2"},
		{"promise-lost", "4", "crash A3", "+persist-promise"},
		{"basic-paxos", "1", "delay P1>A2", "acceptors=5"},
	} {
		old := beginScenarioAt(t, c.scenario, c.at)
		old.Execute(c.fault)
		old.Step()
		old.Execute("mark here")
		want := old.LastIntervention().Noun

		s := changeSettings(t, old, c.change)
		if got := s.LastIntervention().Noun; got != want || s.Inquiry.CompareWithoutFaults() == nil || !s.HasStepsToReplay() || s.Timeline.Cursor().Name != "here" {
			t.Errorf("%s: got %q to undo at %q, want %q at the mark, a comparison and more steps", c.scenario, got, s.Timeline.Cursor().Name, want)
		}

		s.Undo()
		undisturbed := playOut(changeSettings(t, beginScenarioAt(t, c.scenario, "0"), c.change))
		if got := playOut(s); got.Fingerprint() != undisturbed.Fingerprint() {
			t.Errorf("%s: after the undo, the script ends differently than without the fault", c.scenario)
		}

		// With --with, the file's steps are played as they are.
		saved, _ := old.Journal.Snapshot()
		overridden, _, err := saved.Under("drops=1", presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		s = beginSession(t, overridden)
		s.PlayTo(AtEnd)
		if got := s.LastIntervention().Noun; got != want {
			t.Errorf("%s with overrides: got %q to undo, want %q", c.scenario, got, want)
		}
	}
}

func TestRecordingResumesAfterItsScenarioIsReworded(t *testing.T) {
	old := beginScenarioAt(t, "sloppy-quorum", "3")
	recording, _ := script.Parse("", []byte(old.Journal.CompleteText()))
	recording.Head.From = "sloppy-quorum 0123456789abcdef"
	for i := range recording.Entries {
		if e := &recording.Entries[i]; isAnnotation(e) {
			e.Text = "As it was worded before."
		}
	}

	source := SourceOf(recording, nil, "", presets.Protocols())
	if source == nil {
		t.Fatal("got no script to resume")
	}
	s := beginSession(t, source)
	s.Journal.RestoreRecording(recording)
	if s.Timeline.Cursor().Step != 3 || s.LastStep() != old.LastStep() || s.Journal.Edits() > 0 {
		t.Errorf("got step %d of %d with %d notes of the user, want 3 of %d and none", s.Timeline.Cursor().Step, s.LastStep(), s.Journal.Edits(), old.LastStep())
	}

	first := slices.IndexFunc(recording.Entries, func(e script.Entry) bool { return e.Kind == script.Choose })
	recording.Entries[first], _ = script.ParseEntry("scripted crash A")
	if SourceOf(recording, nil, "", presets.Protocols()) != nil {
		t.Error("got a script to resume, although its steps differ")
	}
}

func TestWhatIfKeepsALimitedNumberOfStepsAndSaysSo(t *testing.T) {
	long, err := script.Parse("", []byte("synod: 1\nprotocol: paxos\n---\n"+strings.Repeat("crash A1\nrestart A1\n", recfile.MaxRest/2+1)))
	if err != nil {
		t.Fatal(err)
	}
	s := beginSession(t, long)
	s.Inputs.ContinuesScripts = true
	s.Journal.Start("test", "", nil)
	s.Execute("crash A2")

	var last string
	for s.HasStepsToReplay() {
		last = s.Step().Text
	}
	if kept := strings.Count(s.Journal.Text(), "\n| "); kept != recfile.MaxRest || !strings.Contains(last, "keeps only 2000 steps") {
		t.Errorf("got %d steps in the recording and the message %q, want %d and a notice", kept, last, recfile.MaxRest)
	}
}

func TestDeliverAllAtThePromptLeavesDelayedMessagesOut(t *testing.T) {
	s := beginScenarioAt(t, "basic-paxos", "1")
	for _, line := range []string{"delay P1>A2", "deliver all prepare", "release P1>A2"} {
		if _, problem := s.Execute(line); problem != "" {
			t.Fatalf("%s: %s", line, problem)
		}
	}
	if at := s.Timeline.Cursor(); at.Step != 4 || at.Choice.To != "A2" || s.LastIntervention().Noun != "release" {
		t.Errorf("got %s as step %d, want the release to A2 as step 4", at.Choice.Line(), at.Step)
	}
}

func TestVariantSaysThatItTakesFurtherSteps(t *testing.T) {
	preset, _ := presets.Find("promise-lost")
	for overrides, want := range map[string]bool{"acceptors=5": true, "learners=1": false} {
		opening := changeSettings(t, beginSession(t, preset.Script), overrides).Script.Entries[0].Text
		if got := strings.Contains(opening, "further steps"); got != want {
			t.Errorf("%s: got %q, want further steps to be mentioned: %t", overrides, opening, want)
		}
	}
}
