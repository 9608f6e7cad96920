package document_test

import (
	"errors"
	"math/rand/v2"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/session/document"
)

const scenario = `# my lecture
synod: 1
title: Old title   # change me
protocol:   paxos
menu: {crashes: any}
---
# phase 1
call P1 propose pear    # the request
> First paragraph,
> wrapped by hand.
: 1 < 2
>
> Second paragraph.

deliver all prepare
until chosen() != ""
expect chosen() == "pear"
`

// openFile writes a file, and returns its document and a session that has played it.
func openFile(t *testing.T, text string) (*document.Document, *session.Session) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "mine.synod")
	if err := os.WriteFile(path, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := session.ReadRecording(path)
	if err != nil {
		t.Fatal(err)
	}
	sess, err := session.Open(s, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	sess.Journal.Start("test", "mine", nil)
	sess.Begin()
	sess.PlayTo(session.AtEnd)
	d := document.Open(s, sess.History.Opened())
	return &d, sess
}

func save(t *testing.T, d *document.Document, s *session.Session) (text string, needsCopy bool) {
	t.Helper()
	u, err := d.Prepare(document.RunState{History: s.History, Position: s.Journal.SavedPosition(), Snapshot: s.Journal.Snapshot})
	if err == nil {
		err = d.Write(u)
	}
	written, readErr := os.ReadFile(d.Path)
	if err := errors.Join(err, readErr); err != nil {
		t.Fatalf("saving %s: %v", s.Script.Head.Title, err)
	}
	return string(written), u.NeedsCopy
}

func annotate(t *testing.T, s *session.Session, step int, kind script.EntryKind, text string) {
	t.Helper()
	s.Seek(step)
	if err := s.Journal.Annotate(kind, text); err != nil {
		t.Fatal(err)
	}
}

func TestEditsChangeOnlyTheirLines(t *testing.T) {
	for _, lineEnding := range []string{"\n", "\r\n"} {
		d, s := openFile(t, strings.ReplaceAll(scenario, "\n", lineEnding))
		annotate(t, s, 1, script.Narrate, "First paragraph, wrapped by hand.\n领导者崩溃了。")
		annotate(t, s, 4, script.Chapter, "Promises")
		s.Journal.SetTrim(1, 6)
		if err := s.Journal.EditHeader(script.Head{Title: "新: title", Speed: 1.5, NoPauses: true}); err != nil {
			t.Fatal(err)
		}
		want := strings.NewReplacer(
			"Old title", `"新: title"`, "Second paragraph.", "领导者崩溃了。", "all prepare\n", "all prepare\n== Promises\n",
			"---", "begin: 1\nend: 6\nspeed: 1.5\npauses: false\n---",
		).Replace(scenario)
		if got, _ := save(t, d, s); got != strings.ReplaceAll(want, "\n", lineEnding) {
			t.Errorf("got\n%s\nwant\n%s", got, want)
		}
	}
}

func TestClaimsOutliveTheirParagraph(t *testing.T) {
	d, s := openFile(t, scenario)
	annotate(t, s, 1, script.Narrate, "Reworded.\nSecond paragraph.")
	if got, _ := save(t, d, s); !strings.Contains(got, "> Reworded.\n: 1 < 2\n>\n> Second") {
		t.Errorf("the claim is not below the reworded paragraph:\n%s", got)
	}
	annotate(t, s, 1, script.Narrate, "Second paragraph.")
	if got, _ := save(t, d, s); !strings.Contains(got, "request\n# : 1 < 2\n> Second") {
		t.Errorf("the claim of the deleted paragraph is not a comment:\n%s", got)
	}
}

func TestNoteAmongStepsOfOneLine(t *testing.T) {
	d, s := openFile(t, scenario)
	annotate(t, s, 2, script.Narrate, "One has it.")
	if got, _ := save(t, d, s); !strings.Contains(got, "\ndeliver P1>A1 prepare 1.P1\n> One has it.\ndeliver all prepare\n") {
		t.Errorf("the note is not after the first delivery:\n%s", got)
	}
}

func TestNewStepsGoToRecordingsOnly(t *testing.T) {
	d, s := openFile(t, scenario)
	annotate(t, s, 0, script.Narrate, "Welcome.")
	s.Execute("crash A1")
	s.Journal.SetTrim(0, 1)
	if got, needsCopy := save(t, d, s); !needsCopy || got != strings.Replace(scenario, "---\n", "---\n> Welcome.\n", 1) {
		t.Errorf("needsCopy = %t, want true and only the note in\n%s", needsCopy, got)
	}
	snapshot, _ := s.Journal.Snapshot()
	d, s = openFile(t, snapshot.Print())
	s.Execute("crash A2")
	if got, needsCopy := save(t, d, s); needsCopy || !strings.Contains(got, "crash A2") {
		t.Errorf("needsCopy = %t, want false and the new step in\n%s", needsCopy, got)
	}
}

func TestTrimOnEarlierBranchIsSaved(t *testing.T) {
	d, s := openFile(t, scenario+"back 3\ncrash A1\n")
	s.CycleEndings(s.Endings(), 1)
	s.Journal.SetTrim(2, len(s.Timeline.Line())-1)
	want := s.History.Doc().Trim().Through.ID()
	s.CycleEndings(s.Endings(), 1)
	text, _ := save(t, d, s)
	if _, reopened := openFile(t, text); reopened.History.Doc().Trim().Through.ID() != want {
		t.Errorf("the trim ends at %s, want %s, in\n%s", reopened.History.Doc().Trim().Through.ID(), want, text)
	}
}

func TestChangeOnDiskIsNoticed(t *testing.T) {
	d, _ := openFile(t, scenario)
	before := d.HasChangedOnDisk()
	if err := os.WriteFile(d.Path, []byte(scenario+"# more\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if before || !d.HasChangedOnDisk() {
		t.Errorf("HasChangedOnDisk = %t before the change and %t after it", before, d.HasChangedOnDisk())
	}
}

// The built-in scenarios stand for hand-written files, with their branches, questions and claims.
func TestRandomEditsOfScenariosSaveInPlace(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	stride := testenv.Pick(12, 2)
	for i, name := range presets.Names() {
		if i%stride != 0 {
			continue
		}
		p, _ := presets.Find(name)
		d, s := openFile(t, string(p.Source))
		if text, _ := save(t, d, s); text != string(p.Source) {
			t.Errorf("saving %s without an edit changes it", name)
		}
		for _, text := range []string{"", "One.", "One.\nTwo.", ""} {
			s.CycleEndings(s.Endings(), 1)
			annotate(t, s, random.IntN(len(s.Timeline.Line())), script.Narrate, text)
			annotate(t, s, random.IntN(len(s.Timeline.Line())), script.Chapter, strings.ReplaceAll(text, "\n", " "))
		}
		text, needsCopy := save(t, d, s)
		if got, want := strings.Count(text, "\n#"), strings.Count(string(p.Source), "\n#"); needsCopy || got < want {
			t.Errorf("%s: needsCopy = %t with %d comments, want false with %d", name, needsCopy, got, want)
		}
	}
}

func TestNoteInsideDeliverAllIsSavedInPlace(t *testing.T) {
	d, s := openFile(t, "synod: 1\nprotocol: paxos\n---\ncall P1 propose x\ndeliver all\n")
	annotate(t, s, 2, script.Narrate, "One has it.")

	want := "# deliver all\ndeliver P1>A1 prepare 1.P1\n> One has it.\ndeliver P1>A2 prepare 1.P1\ndeliver P1>A3 prepare 1.P1\n"
	if got, _ := save(t, d, s); !strings.HasSuffix(got, want) {
		t.Errorf("got\n%s\nwant it to end with\n%s", got, want)
	}
}

func TestSavingKeepsTheByteOrderMarkAndUnifiesLineEndings(t *testing.T) {
	d, s := openFile(t, "\ufeffsynod: 1\nprotocol: paxos\r\n---\ncall P1 propose x\ndeliver all")
	annotate(t, s, 1, script.Narrate, "New.")

	const want = "\ufeffsynod: 1\r\nprotocol: paxos\r\n---\r\ncall P1 propose x\r\n> New.\r\ndeliver all\r\n"
	if got, _ := save(t, d, s); got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
