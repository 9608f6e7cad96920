package apptest

import (
	"os"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/storage/recfile"
	"synod/ui/tui"
)

// loadChanged loads a stored recording, after replacing pairs of texts in it.
func loadChanged(t *testing.T, path string, oldNew ...string) *script.Script {
	t.Helper()
	text, err := os.ReadFile("../../presets/testdata/" + path)
	if err != nil {
		t.Fatal(err)
	}
	s, _, err := recfile.Load(path, []byte(strings.NewReplacer(oldNew...).Replace(string(text))))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func TestFileWithANoticeOpensWhereItWouldWithout(t *testing.T) {
	const path = "recordings/2027-01-05/paxos-undone-delay-saved.synod"
	for _, trim := range []string{"", "begin: 3\n"} {
		for _, at := range []string{"", "4", tui.AtEnd} {
			open := func(encoding string) *program {
				s := loadChanged(t, path, "encoding: 10\n", trim+"encoding: "+encoding+"\n")
				return start(t, 120, 35, Options{Open: s, Name: "recording", At: at, NoRecord: true})
			}

			got, want := open("99").expect("encoding 99").session().Timeline, open("10").session().Timeline
			if got.Cursor().ID() != want.Cursor().ID() || got.CurrentBranch().Name != want.CurrentBranch().Name {
				t.Errorf("%q at %q: got point %s, want %s", trim, at, got.Cursor().ID(), want.Cursor().ID())
			}
		}
	}
}

func TestRunThatDiffersFromItsFilePlaysToItsEndAndSaysSo(t *testing.T) {
	open := func(at string) *program {
		s := loadChanged(t, "corrected/raft/rejects-acknowledged.synod")
		return start(t, 200, 60, Options{Open: s, Name: "recording", At: at, NoRecord: true})
	}

	for name, p := range map[string]*program{"@end": open(tui.AtEnd), "the key end": open("").pressAndWait("end")} {
		if entry := p.expect("a rule was corrected").session().NextUnrevealedMove(); entry != nil {
			t.Errorf("%s: got a stop before line %d, want the end", name, entry.Line)
		}
	}
}

func TestScreenNamesTheMissingCorrectionUntilANewClusterStarts(t *testing.T) {
	s := loadChanged(t, "corrected/write-all/new-chain.synod")
	p := start(t, 80, 24, Options{Open: s, Name: "recording", At: tui.AtEnd, NoRecord: true})
	p.expect("before the correction new-chain").press("left").expect("uncorrected: new-chain")

	old := p.session()
	cluster, _, err := old.Inquiry.EmptyScriptUnder(old.Script.Head.Config, presets.Protocols())
	if err != nil || !cluster.Head.Config.Edition.IsCurrent() {
		t.Errorf("got the error %v, or a new cluster without every correction", err)
	}
}
