package link_test

import (
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"github.com/rogpeppe/go-internal/txtar"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/variant"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/link"
	"synod/ui/internal/storage/recfile"
)

// testdata/editions/RULE.txtar has what the last release without a corrected rule made of a run that meets it: the
// recording, its link, and the results and violations that it printed.

// firstTestedEncoding is the encoding from which every correction needs such a file.
const firstTestedEncoding = 10

// Every step of these links is possible under the correction too, but with other results.
var ambiguousLinks = []string{"lease-lost-first"}

func TestStoredRunsKeepTheirStepsAndResultsAfterACorrection(t *testing.T) {
	for _, p := range presets.Protocols() {
		for _, rule := range p.Rules {
			archive, err := txtar.ParseFile("testdata/editions/" + rule.ID + ".txtar")
			if rule.Corrected == 0 || (os.IsNotExist(err) && rule.Corrected < firstTestedEncoding) {
				continue
			}

			t.Run(rule.ID, func(t *testing.T) {
				if err != nil {
					t.Fatal(err)
				}
				checkStoredRun(t, rule, archive.Files[0].Data, string(archive.Files[1].Data), string(archive.Files[2].Data))
			})
		}
	}
}

func checkStoredRun(t *testing.T, rule engine.Rule, text []byte, address, wantResults string) {
	recording, _, err := recfile.Load("recording", text)
	if err != nil {
		t.Fatal(err)
	}
	wantEdition := variant.Edition{Encoding: rule.Corrected - 1, Missing: rule.ID}
	if got := recording.Head.Config.Edition; got != wantEdition {
		t.Errorf("edition = %v, want %v", got, wantEdition)
	}
	recorded := playWhole(t, recording) // compares the fingerprints
	if got := listResults(recorded); got != wantResults {
		t.Errorf("results of the recording:\n%swant:\n%s", got, wantResults)
	}

	old := playWhole(t, readLink(t, address))
	isAmbiguous := slices.Contains(ambiguousLinks, rule.ID)
	if got := listResults(old); (got != wantResults) != isAmbiguous || (old.Notice != "") != isAmbiguous {
		t.Errorf("got the notice %q and these results of the link:\n%swant:\n%s", old.Notice, got, wantResults)
	}

	// A link that states its encoding leaves no doubt, and neither does one that this release makes of the recording.
	stated := *recording
	stated.Head.Config.Edition = variant.Edition{}
	stated.ChooseEditionOfLink(presets.Protocols())
	if got := stated.Head.Config.Edition; got != wantEdition {
		t.Errorf("edition of a link with the encoding %d = %v, want %v", recording.Head.Encoding, got, wantEdition)
	}

	address, err = link.Of(recorded.Doc.Tour(rundoc.View{}).Script(rundoc.ScriptOptions{ShortSteps: true}))
	if err != nil {
		t.Fatal(err)
	}
	if got := playWhole(t, readLink(t, "#"+address)); got.End.State().Fingerprint() != recorded.End.State().Fingerprint() {
		t.Errorf("got a new link that ends in another state, with the results:\n%s", listResults(got))
	}
}

func readLink(t *testing.T, address string) *script.Script {
	t.Helper()
	_, fragment, _ := strings.Cut(strings.TrimSpace(address), "#")
	fragment, _, _ = strings.Cut(fragment, "@")
	s, err := link.Read(fragment)
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// playWhole plays a script, and fails the test if a step fails, is skipped or differs from its fingerprint.
func playWhole(t *testing.T, s *script.Script) *transcript.PlayedRun {
	t.Helper()
	r, err := transcript.Play(s, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	for _, ev := range r.Events {
		if ev.Err != nil || ev.Notice != "" {
			t.Fatalf("%s: got the error %v and the notice %q, want neither", s.File, ev.Err, ev.Notice)
		}
	}
	return r
}

func listResults(r *transcript.PlayedRun) string {
	var lines, violated []string
	for _, op := range r.End.State().History().Ops() {
		lines = append(lines, strings.TrimSpace(fmt.Sprint(op.ID, " ", op.Outcome, " ", op.Value))+"\n")
	}
	for i, p := range r.Start.System().Properties() {
		if r.End.Score[i].State() == engine.Broken {
			violated = append(violated, "violated "+p.ID+"\n")
		}
	}

	slices.Sort(violated)
	return strings.Join(append(lines, violated...), "")
}

func TestLinkOfTodayHasEveryCorrection(t *testing.T) {
	archive, err := txtar.ParseFile("testdata/editions/new-chain.txtar")
	if err != nil {
		t.Fatal(err)
	}
	s := readLink(t, string(archive.Files[1].Data))
	s.Head.Config.Edition = variant.Edition{}

	address, err := link.Of(s)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := playForNotices(readLink(t, "#"+address)); err == nil {
		t.Error("got no error, want one for the step that only an earlier edition has")
	}
}

func TestLinkOfAnOldRecordingPlaysAlthoughAMessageWasReworded(t *testing.T) {
	const path = "../../../../presets/testdata/recordings/2026-11-28/fifo-broadcast.synod" // Zab's reply has since gained a zxid
	text, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	s, err := script.Parse(path, text)
	if err != nil {
		t.Fatal(err)
	}

	address, err := link.Of(s)
	if err != nil {
		t.Fatal(err)
	}
	if got := playWhole(t, readLink(t, "#"+address)).End.Step; got != 22 {
		t.Errorf("got a link that ends at step %d, want 22", got)
	}
}
