package catalog_test

import (
	"fmt"
	"regexp"
	"testing"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/course/catalog"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/modelcheck/claimcheck"
	"synod/ui/internal/session"
	"synod/ui/internal/storage/playlist"
)

func TestRecordingOfLectureHasNothingToUndo(t *testing.T) {
	list, err := catalog.Lectures()[0].Playlist(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	play := func(source *script.Script) *session.Session {
		s, err := session.Open(source, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		s.Journal.Start("synod", "lecture", nil)
		s.PlayTo(session.AtEnd)
		return s
	}
	for _, scene := range list.Scenes {
		recording, err := play(scene.Script).Journal.Snapshot()
		if err != nil {
			t.Fatal(err)
		}
		if got := play(recording).LastIntervention().Noun; got != "" {
			t.Errorf("%s: last intervention = %q, want none", scene.Name, got)
		}
	}
}

func TestNoSlideAsksForTheScriptsNextMove(t *testing.T) {
	instruction := regexp.MustCompile(`(^|\. )(Let|Send|Crash|Restart|Read|Write|Take|Cut|Stop) `)
	for _, lecture := range testenv.Sample(t, catalog.Lectures(), 3) {
		list, err := lecture.Playlist(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}

		for _, scene := range list.Scenes {
			for _, e := range scene.Script.Entries {
				if e.Kind == script.Narrate && instruction.MatchString(e.Text) {
					t.Errorf("%s: got the slide %q, want no instruction", scene.Name, e.Text)
				}
			}
		}
	}
}

// A request that is sent again can put its command in a second slot, which no note explains.
func TestClientsOfAGuidedLogSendEachRequestOnce(t *testing.T) {
	for _, g := range playbook.ListGuided("multi-paxos") {
		scene, ok := catalog.FindScene(g.Name, presets.Protocols())
		if !ok {
			t.Fatalf("there is no scene %s", g.Name)
		}

		calls, requests := 0, 0
		for _, e := range scene.Script.Entries {
			switch c := e.Choice; {
			case e.Kind != script.Choose:
			case c.Verb == engine.CallOp:
				calls++
			case c.Verb == engine.DeliverMsg && c.Kind == "request":
				requests++
			}
		}
		if calls == 0 || requests != calls {
			t.Errorf("%s: got %d requests for %d calls, want one for each", g.Name, requests, calls)
		}
	}
}

func TestEveryPredictionHasProvedAnswers(t *testing.T) {
	for _, lecture := range testenv.Sample(t, catalog.Lectures(), 3) {
		list, err := lecture.Playlist(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}

		for _, scene := range list.Scenes {
			if scene.Name == "one-round" || scene.Name == "one-put-one-get" || playlist.IsSlide(scene.Script) { // they ask nothing
				continue
			}
			proofs, err := claimcheck.Questions(t.Context(), scene.Script, presets.Protocols(), explore.Options{})
			if err != nil || len(proofs) < 2 {
				t.Errorf("%s: got %d answers (%v), want at least 2", scene.Name, len(proofs), err)
			}
			for _, p := range proofs {
				if p.Verdict() != claimcheck.Proved {
					t.Errorf("%s: answer %q is %v, want proved", scene.Name, p.Said(), p.Verdict())
				}
			}
		}
	}
}

func TestReleasedAddressesOfTheClassKeepTheirScenes(t *testing.T) {
	testenv.NeedLong(t, "it loads the class for each address")
	for i, want := range []string{
		"One round of Paxos", "A late proposal for another value", "Five acceptors and a partition", "Two proposers duel",
		"A read after a missed write, with R = W = 2", "With R = W = 1, a read after a missed write",
		"Concurrent writes and version vectors", "Five replicas and a partition",
		"Why must nodes agree?", "Must every write wait for agreement?", "One put and one get", "Paxos or a quorum store?",
	} {
		address := fmt.Sprint("present-class-", i+1)
		list, ok := catalog.FindDemonstration(address, presets.Protocols())
		if !ok || list.Current().Script.Head.Title != want {
			t.Errorf("%s is not %q", address, want)
		}
	}
}

func TestReleasedAddressesOfTheSecondClassKeepTheirScenes(t *testing.T) {
	testenv.NeedLong(t, "it loads the class for each address")
	for i, want := range []string{
		"What must a crash not erase?", "A promise lost in a crash", "From one value to a log", "One server leads",
		"A leader and two commands", "What if the leader crashes?", "A leader change in the middle of a command",
		"A new leader finds a gap in the log", "How does a node catch up?", "A log with a stable leader",
		"Back to the quorum store", "A replica has missed a write", "Are overlapping quorums enough for a lock?",
		"A lock in the quorum store", "A lock in the log", "A real lock service: etcd", "A lock and a leader change",
		"Where real systems use each", "A promise and a crash", "A follower catches up", "Two owners, or one",
	} {
		address := fmt.Sprint("present-second-", i+1)
		list, ok := catalog.FindDemonstration(address, presets.Protocols())
		if !ok || list.Current().Script.Head.Title != want {
			t.Errorf("%s is not %q", address, want)
		}
	}
}

func TestAddressOfAReplacedSceneOpensItInItsFormerPlace(t *testing.T) {
	list, _ := catalog.FindDemonstration("present-second-10", presets.Protocols())
	if got := list.Source.Entries[list.Index]; got != "log-basic@22" || list.Current().Script.Head.Begin != 22 {
		t.Errorf("got %s from step %d, want log-basic@22", got, list.Current().Script.Head.Begin)
	}
	if got, want := list.Scenes[list.Index+1].Script.Head.Title, "Back to the quorum store"; got != want {
		t.Errorf("next scene = %q, want %q", got, want)
	}
}

// Beside a second run, a heading has room only for the start of a title.
func TestScenesOfTheClassHaveTitlesThatBeginDifferently(t *testing.T) {
	const scenes, shownLength = 12, 20
	titles := map[string]string{} // by their start
	list, _ := catalog.FindDemonstration("present-class-1", presets.Protocols())
	for i := range scenes {
		title := list.At(i).Script.Head.Title
		start := title[:min(len(title), shownLength)]
		if other, isTaken := titles[start]; isTaken {
			t.Errorf("%q begins like %q", title, other)
		}
		titles[start] = title
	}
}
