package link_test

import (
	"cmp"
	"os"
	"path"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/recfile"
)

// These are so long that their links name each message with as few words as identify it.
var abbreviatedInLink = []string{"multi-paxos-five-split-note-saved", "multi-paxos-nacks-saved", "first-steps-earlier-visit-note-automatic-log"}

func TestReleasedLinksStillDecode(t *testing.T) {
	checkReleasedLinks(t, "2026-12-25", "basic-paxos", "raft-figure-8", "concurrent-siblings")
	checkReleasedLinks(t, "2026-12-26", "play-paxos", "play-quorum")
	checkReleasedLinks(t, "2026-12-26b", "play-paxos", "trimmed-with-notes")
	checkReleasedLinks(t, "2026-12-29", "whatif-crash", "paxos-delay-release", "store-queued-request")
	checkReleasedLinks(t, "2026-12-29b", "algorithm-whatif-saved", "paxos-two-endings-trim", "store-clock-skew")
	checkReleasedLinks(t, "2026-12-30", "paxos-undo-after-rewind-since", "store-counterexample-saved", "whatif-goto-note-saved",
		"kafka-unclean-election", "whatif-goto-note-saved")
	checkReleasedLinks(t, "2026-12-30b", "store-lecture-chapters-saved", "raft-line-off-counterexample-saved", "paxos-delay-duplicate-undo")
	checkReleasedLinks(t, "2026-12-31", "store-opening-during-conflict-saved", "store-lecture-two-endings-saved",
		"paxos-five-long-values-undo-saved")
	checkReleasedLinks(t, "2026-12-31b", "paxos-opening-adoption-saved", "store-five-typed-partition-open-saved",
		"first-class-what-if-saved")
	checkReleasedLinks(t, "2026-12-31c", "store-five-partition-note-title-saved", "paxos-lost-disk-note-saved",
		"20261231-230939.979-one-put-one-get")
	checkReleasedLinks(t, "2027-01-01", "store-differing-replies-repair-note-saved", "multi-paxos-opening-saved",
		"20270101-155711.210-lock-in-store")
	checkReleasedLinks(t, "2027-01-02", "multi-paxos-five-split-note-saved", "guided-what-if-saved", "kafka-failover-typed-request-saved")
	checkReleasedLinks(t, "2027-01-02b", "paxos-five-split-note-saved", "store-stale-read-saved", "lock-in-log-what-if-saved")
	checkReleasedLinks(t, "2027-01-03", "multi-paxos-nacks-saved", "basic-paxos-adapted-what-if-saved", "paxos-drop-offer-note-saved")
	checkReleasedLinks(t, "2027-01-04", "kafka-steady-resend-saved", "hdfs-steady-first-datanode-down-saved",
		"promise-lost-shuffled-answer-saved", "half-accepted-five-what-if-saved")
	checkReleasedLinks(t, "2027-01-05", "store-three-endings-saved", "paxos-undone-delay-saved",
		"first-steps-earlier-visit-note-automatic-log", "paxos-fork-saved-in-place")
	checkReleasedLinks(t, "2027-01-09", "store-quiz-two-endings-saved", "paxos-undo-trim-chapter-saved", "store-named-nodes-saved",
		"stale-read-what-if-saved", "zab-leader-partition-automatic-log")
}

// checkReleasedLinks compares a release's links with the recordings that it exported them from.
func checkReleasedLinks(t *testing.T, release string, recordings ...string) {
	text, err := os.ReadFile("testdata/" + release + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	links := strings.Fields(string(text))
	for i, name := range recordings {
		want, _, err := recfile.Read("../../../../presets/testdata/recordings/" + release + "/" + name + ".synod")
		if err != nil {
			t.Fatal(err)
		}
		_, fragment, _ := strings.Cut(links[i], "#")
		fragment, _, _ = strings.Cut(fragment, "@") // the step to open at
		got, err := link.Read(fragment)
		if err != nil {
			t.Fatalf("%s: %v", name, err)
		}

		gotSteps, wantSteps := stepLines(got), stepLinesUpToTrim(t, want)
		hasUndoneSteps := slices.ContainsFunc(want.Entries, func(e script.Entry) bool { return e.Kind == script.Back && e.Hides != 0 })
		if hasUndoneSteps || slices.Contains(abbreviatedInLink, name) {
			gotSteps, wantSteps = stepLinesToEnd(t, got), stepLinesToEnd(t, want) // a link lacks the undone steps
		}
		if !slices.Equal(gotSteps, wantSteps) {
			t.Errorf("%s: steps = %q, want %q", name, gotSteps, wantSteps)
		}
	}
}

// stepLinesToEnd returns the steps of the branch on which a script ends, up to the end of its trim.
func stepLinesToEnd(t *testing.T, s *script.Script) (lines []string) {
	played, err := transcript.Play(s, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range played.End.Branch.Tip().Line()[1:] {
		lines = append(lines, p.Choice.Line())
	}
	return lines[:cmp.Or(s.Head.End, len(lines))]
}

// stepLinesUpToTrim returns the steps of a recording, without those after the end of its trim, which a link lacks.
func stepLinesUpToTrim(t *testing.T, s *script.Script) []string {
	steps := stepLines(s)
	if s.Head.End == 0 {
		return steps
	}

	played, err := transcript.Play(s, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	cut := played.End.Branch.Tip().Step - s.Head.End
	return steps[:len(steps)-cut]
}

// If a corrected rule makes a step of a link impossible, the link keeps its edition.
func TestLinksOfCorrectedRunsPlayToTheirEnd(t *testing.T) {
	text, err := os.ReadFile("testdata/corrected.txt")
	if err != nil {
		t.Fatal(err)
	}

	uncorrected := 0
	for line := range strings.Lines(string(text)) {
		if strings.HasPrefix(line, "#") {
			continue
		}

		s := readLink(t, line)
		playWhole(t, s)

		name, _, _ := strings.Cut(line, " ")
		rule, _, _ := strings.Cut(path.Base(name), ".")
		if edition := s.Head.Config.Edition; edition.Missing == rule {
			uncorrected++
		} else if !edition.IsCurrent() {
			t.Errorf("%s: edition = %v, want one that lacks %s, or the current one", name, edition, rule)
		}
	}
	if uncorrected < 10 {
		t.Errorf("got %d links of an earlier edition, want at least 10", uncorrected)
	}
}

func TestLinkWithAnImpossibleStepFailsUnlessARuleWasCorrected(t *testing.T) {
	s, err := script.Parse("link", []byte("synod: 1\nprotocol: paxos\n---\ncall P1 propose pear\ndeliver A1>P1 promise\n"))
	if err != nil {
		t.Fatal(err)
	}
	s.FromLink, s.LacksEncoding = true, true
	if _, err := playForNotices(s); err == nil {
		t.Error("got no error, want one for step 2")
	}
}

// playForNotices plays a script to its end, or to its first error.
func playForNotices(s *script.Script) (notices string, err error) {
	w, err := s.World(presets.Protocols())
	if err != nil {
		return "", err
	}

	player := script.NewPlayer(s, w)
	for ev, more := player.Next(); more && err == nil; ev, more = player.Next() {
		notices, err = notices+ev.Notice, ev.Err
	}
	return notices, err
}
