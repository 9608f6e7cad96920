package pace_test

import (
	"maps"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/session"
	"synod/ui/internal/session/adapt"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rehearsal"
	"synod/ui/internal/storage/recfile"
)

// recordWhatIf plays a script for a few steps, adds a note, crashes a node, and adds another.
func recordWhatIf(t *testing.T, source *script.Script, name string) *script.Script {
	t.Helper()
	s, err := session.Open(source, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", name, nil)
	s.PlayTo(strconv.Itoa(source.Head.Begin + 3))
	if err := s.Journal.Annotate(script.Narrate, strings.TrimSpace(s.Journal.Annotation(script.Narrate)+"\nBefore.")); err != nil {
		t.Fatal(err)
	}

	w := s.Timeline.Cursor().State()
	for _, n := range w.System().Nodes() {
		if w.Up(n.ID) && !w.System().Role(n.ID).Client {
			for _, line := range []string{"crash " + string(w.System().HostOf(n.ID)), "> After."} {
				if _, problem := s.Execute(line); problem != "" {
					t.Fatalf("%s: %s: %s", name, line, problem)
				}
			}
			break
		}
	}

	recording, err := script.Parse("test", []byte(s.Journal.CompleteText()))
	if err == nil {
		recording, _, err = recfile.Resolve(recording)
	}
	if err != nil {
		t.Fatal(err)
	}
	return recording
}

func expectOwnNotes(t *testing.T, recording *script.Script, want ...string) {
	t.Helper()
	if got := slices.Sorted(maps.Keys(pace.OwnNotes(recording))); !slices.Equal(got, want) {
		t.Errorf("from %q: got the notes %q, want %q", recording.Head.From, got, want)
	}
}

func TestNarrationOfAGuidedScenarioIsNoNote(t *testing.T) {
	names := []string{"present-short-1", "present-quorum-5-no-contrast"}
	for _, listing := range playbook.Listings() {
		for _, g := range playbook.ListGuided(listing.Protocol) {
			names = append(names, g.Name)
		}
	}

	for _, name := range testenv.Sample(t, names, 4) {
		guided := rehearsal.FindScript(name)
		recording := recordWhatIf(t, guided, name)
		expectOwnNotes(t, recording, "After.", "Before.")
		if session.SourceOf(recording, guided, name, presets.Protocols()) == nil {
			t.Errorf("%s: the recording does not resume in its scenario", name)
		}

		// The narration of another wording is unknown, so only an edit and a note after the user's fault are certainly theirs.
		recording.Head.From = name + " 0123456789abcdef"
		for i, e := range recording.Entries {
			if e.Kind == script.Narrate && e.Text != "After." && e.Text != "Before." {
				recording.Entries[i].Text = "Once, " + e.Text
			}
		}
		expectOwnNotes(t, recording, "After.", "Before.")

		// A saved copy no longer shows that a note was an edit, and wordings.txt does not list this wording.
		saved, _, err := recfile.Load("saved", []byte(recording.Print()))
		if err != nil {
			t.Fatal(err)
		}
		expectOwnNotes(t, saved, "After.")
	}
}

func TestNarrationUnderOtherSettingsIsNoNote(t *testing.T) {
	scenario, _ := presets.Find("one-round")
	changed, _, err := scenario.Script.Under("learners=2", presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	recording := recordWhatIf(t, changed, "one-round")
	expectOwnNotes(t, recording, "After.", "Before.")

	recording.Head.From = "one-round 0123456789abcdef"
	if recfile.HasOtherSteps(recording) || session.SourceOf(recording, nil, "one-round", presets.Protocols()) == nil {
		t.Error("after its scenario is reworded, the recording does not resume")
	}
}

func TestFileWithTheNameOfAGuidedScenarioKeepsItsNotes(t *testing.T) {
	const name = "present-paxos-1"
	own, err := script.Parse(name+".synod", []byte(rehearsal.FindScript(name).Print()))
	if err != nil {
		t.Fatal(err)
	}
	if recording := recordWhatIf(t, own, name); recording.Head.From != "" || len(pace.OwnNotes(recording)) < 3 {
		t.Errorf("got the origin %q and the notes %v, want no origin, and all narration as notes", recording.Head.From, pace.OwnNotes(recording))
	}
}

func TestNotesSurviveARewordedScenario(t *testing.T) {
	for file, want := range map[string][]string{
		"2026-12-28/whatif-note-in-place":         {"Still a majority."},
		"2026-12-24/leader-change":                nil, // its crash is no longer the scenario's
		"2026-12-28/whatif-undone":                nil,
		"2026-12-27b/scenario-undo-automatic-log": {"Back on the script."},
	} {
		recording, _, err := recfile.Read("../../../../presets/testdata/recordings/" + file + ".synod")
		if err != nil {
			t.Fatal(err)
		}
		name, _ := recfile.OriginOf(recording)
		recording.Head.From = name + " 0123456789abcdef"
		expectOwnNotes(t, recording, want...)
	}
}

func TestSavedNoteOnTheScriptSurvivesARewordedScenario(t *testing.T) {
	saved, _, err := recfile.Read("testdata/released/2027-01-04-stale-read-notes.synod")
	if err != nil || !recfile.IsOfOtherWording(saved) {
		t.Fatalf("got the error %v, want a recording of an earlier wording", err)
	}
	expectOwnNotes(t, saved, "Early remark", "Late remark")
}

func TestNarrationOfAChangeIsNoNote(t *testing.T) {
	scenario, _ := presets.Find("stale-read")
	changed, _, err := scenario.Script.Under("r=3", presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	expectOwnNotes(t, recordWhatIf(t, adapt.Scenario(scenario.Script, changed, presets.Protocols()), "stale-read"), "After.", "Before.")
}

func TestNoteIsTheUsersUntilTheRunReturnsToTheScript(t *testing.T) {
	const header = "synod: 1\nprotocol: paxos\nencoding: 6\nfrom: one-round 0123456789abcdef\n---\ncall P1 propose pear\n> Old.\n"
	for body, want := range map[string][]string{
		"you crash A1\ndeliver P1>A2\n> Mine.\n":                                          {"Mine."},
		"you crash A1\ndeliver P1>A2\nback 1\n> Mine.\nback 1\ndeliver P1>A2\n> Older.\n": {"Mine."},
		"you crash A1\nback 1\ndeliver P1>A2\n> Older.\nback a2\n> Mine.\n":               {"Mine."},
		"what-if\n| deliver P1>A1\nyou delay P1>A1\ndeliver P1>A2\n> Mine.\n":             {"Mine."},
		"you delay P1>A1\nundo delay\ndeliver P1>A2\n> Older.\n":                          nil,
		"deliver P1>A2\n# what-if: steps left in the script: 999\n> Mine.\n":              {"Mine."},
		"# edit a1 note \"Old.\\nMine.\"\n# edit a1 note \"Old.\\nMine.\\nMore.\"\n":      {"Mine.", "More."},
	} {
		recording, _, err := recfile.Load("test", []byte(header+body))
		if err != nil {
			t.Fatal(err)
		}
		t.Run(body, func(t *testing.T) { expectOwnNotes(t, recording, want...) })
	}
}
