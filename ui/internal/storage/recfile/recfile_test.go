package recfile

import (
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
)

const (
	header  = "synod: 1\nprotocol: paxos\nencoding: 4\n---\n"
	crashA1 = "you crash A1  #0000000000000001\n"
	crashA2 = "you crash A2  #0000000000000002\n"
	crashA3 = "you crash A3  #0000000000000003\n"
)

func resolveText(t *testing.T, body string) *script.Script {
	t.Helper()
	s, _, err := Load("x", []byte(header+body))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func bodyOf(s *script.Script) string {
	bare := *s
	bare.Entries = slices.DeleteFunc(slices.Clone(s.Entries), func(e script.Entry) bool { return IsTrace(e) && !IsAppliedTrim(e) })
	_, body, _ := strings.Cut(bare.Print(), "---\n")
	return body
}

func TestEditsApplyWhereTheyPoint(t *testing.T) {
	for body, want := range map[string]string{
		crashA1 + crashA2 + "# edit a1 note \"x\"\n# edit a1 chapter \"T\"\n":  crashA1 + "== T\n> x\n" + crashA2,
		crashA1 + "> old\n" + crashA2 + "# edit a1 note \"\"\n":                crashA1 + crashA2,
		crashA1 + "back 1\n" + crashA2 + "back a1\n# edit b1 note \"a\\nb\"\n": crashA1 + "back 1\n" + crashA2 + "> a\n>\n> b\nback a1\n",
		crashA1 + "# edit a9 note \"nowhere\"\n":                               crashA1 + "# edit a9 note \"nowhere\"\n",
		crashA1 + "# edit a1 note \"\\x1b[2J\"\n":                              crashA1 + "# edit a1 note \"\\x1b[2J\"\n",
	} {
		if got := bodyOf(resolveText(t, body)); got != want {
			t.Errorf("for\n%sgot\n%swant\n%s", body, got, want)
		}
	}
}

func TestEditChangedByHandIsReadOrReportedWithItsLine(t *testing.T) {
	for line, want := range map[string]string{
		`# Edit a1 note "x"`:          "",
		"# edit\ta1\tnote\t\"x\"":     "",
		`#edit a1  note  "x"`:         "",
		`# edit a1 note "say "x"."`:   "not quoted properly",
		`# edit a1 note “x”`:          "not quoted properly",
		`# edit a1 note x`:            "not quoted properly",
		`# edit title My run`:         "not quoted properly",
		`# edit a9 note "x"`:          "no point 'a9'",
		`# edit a1 notes "x"`:         "it is damaged",
		`# edit note "x"`:             "it is damaged",
		`# edit 1 note "x"`:           "it is damaged",
		`# eidt a1 note "x"`:          "it is damaged",
		`# edit trim 1 to 2`:          "it is damaged",
		`# edit trim 2 1`:             "expected a step after 2",
		`# edit speed fast`:           "not a number",
		`# edit pauses no`:            "expected true or false",
		`# edit a1 question "? Why?"`: "at least two answers",
	} {
		s, warnings, err := Load("x", []byte(header+crashA1+line+"\n# edit this later\n"))
		switch {
		case err != nil:
			t.Errorf("%s: %v", line, err)
		case want == "" && (warnings != nil || !strings.Contains(bodyOf(s), "> x")):
			t.Errorf("%s: got the warnings %q, want the note in:\n%s", line, warnings, bodyOf(s))
		case want != "" && (len(warnings) != 1 || !strings.HasPrefix(warnings[0], "x:6:") || !strings.Contains(warnings[0], want)):
			t.Errorf("%s: got the warnings %q, want %q at line 6", line, warnings, want)
		}
	}
}

func TestRemarkIsNoEdit(t *testing.T) {
	for _, remark := range []string{
		"Edit 2: moved the crash earlier", "edit 3", "EDIT: note the crash", "Edit title before Monday", "edit: trim this later",
		"edit a1 later", "edit question 2 for the exam", "Edit speed if it drags", "edit 2 note the crash", "edit v2: shorter",
	} {
		s, warnings, err := Load("x", []byte(header+crashA1+"# "+remark+"\n"))
		if err != nil || warnings != nil || slices.ContainsFunc(s.Entries, IsEdit) {
			t.Errorf("%s: got the warnings %q and the error %v, want an ordinary comment", remark, warnings, err)
		}
	}
}

func TestRemarkBeforeAFingerprintHidesNothing(t *testing.T) {
	const first = "you crash A2  #0000000000000002 +1s seed=5 latency=1s\n"
	for line, want := range map[string]string{
		"you crash A1  # look here  #0000000000000001 +0s draws=clients=true&loss=0": "you crash A1  #0000000000000001 +0s draws=clients=true&loss=0  # look here",
		"deliver P1>A1 accept (fig)  # a # b #0000000000000001 +2s  # c":             "deliver P1>A1 accept (fig)  #0000000000000001 +2s  # a # b  # c",
		"you crash A1  #0000000000000001  # look here +0.5s":                         "you crash A1  #0000000000000001 +0.5s  # look here",
		"you crash A1  #0000000000000001 +1s  # not +2s":                             "you crash A1  #0000000000000001 +1s  # not +2s",
	} {
		if got := bodyOf(resolveText(t, first+line+"\n")); got != first+want+"\n" {
			t.Errorf("got\n%swant\n%s%s", got, first, want)
		}
	}
}

func TestRewoundRecordingEndsAtTipOfItsLine(t *testing.T) {
	twoBranches := crashA1 + crashA2 + "back 1\n" + crashA3
	for body, want := range map[string]string{
		crashA1 + crashA2 + "back 2\n":   crashA1 + crashA2,
		twoBranches + "undo 1\n":         twoBranches + "undo 1\nback a2\n",
		twoBranches + "back 2\nmark m\n": twoBranches + "back 2\nmark m\nback b2\n",
		twoBranches + "back 2\n":         twoBranches,
		twoBranches + "back a2\n":        twoBranches + "back a2\n",
	} {
		s := resolveText(t, body)
		EndAt(s, "")
		if got := bodyOf(s); got != want {
			t.Errorf("for\n%sgot\n%swant\n%s", body, got, want)
		}
	}
}

func TestNewStepOnAnUndoneBranchLetsTheRecordingEndThere(t *testing.T) {
	body := crashA1 + "undo 1\nback a1\n" + crashA2 + "undo 1\n"
	s := resolveText(t, body)
	EndAt(s, "")
	if got := bodyOf(s); got != body {
		t.Errorf("got\n%swant no jump to the undone crash of A2", got)
	}
}

func TestOnlyTruncatedLastLineIsDropped(t *testing.T) {
	for body, want := range map[string]bool{
		crashA1 + "expect steps() == 9":                  false,
		crashA1 + "? Why?\n- a\n+ b":                     false,
		crashA1 + "# the end of the recording\ncrash A2": false,
		"crash A1":                false,
		crashA1 + "crash A2":      true,
		crashA1 + "crash A2  #00": true,
		crashA1 + "cra":           true,
	} {
		if _, truncated, err := Parse("x", []byte(header+body)); truncated != want || err != nil {
			t.Errorf("%q: truncated = %t with the error %v, want %t", body, truncated, err, want)
		}
	}
}

func TestOversizedFileIsRefused(t *testing.T) {
	src := make([]byte, script.MaxFileSize+1)
	copy(src, header+crashA1)
	if _, _, err := Parse("x", src); err == nil || !strings.Contains(err.Error(), "too large; expected at most 64 MB") {
		t.Errorf("got the error %v, want one that names the limit", err)
	}
}

// FuzzEdits checks that a recording with edits applied is still one that can be read.
func FuzzEdits(f *testing.F) {
	f.Add(crashA1 + "> a\nback 1\n" + crashA2 + "# edit a1 note \"b\"\n# edit b1 chapter \"c\"\n# edit trim 1 2\nback a0\n")
	f.Fuzz(func(t *testing.T, body string) {
		s, _, err := Parse("x", []byte(header+body))
		if err != nil {
			return
		}
		ApplyEdits(s)
		EndAt(s, "")
		if _, err := script.Parse("x", []byte(s.Print())); err != nil {
			t.Errorf("the edited recording cannot be read: %v", err)
		}
	})
}

func TestTrimAfterARewindLeavesNoJump(t *testing.T) {
	s := resolveText(t, crashA1+crashA2+"back 1\n# edit trim 1 0 a1\n")
	EndAt(s, "")
	if got := bodyOf(s); got != crashA1+crashA2 || s.Head.Begin != 1 {
		t.Errorf("got the start %d and\n%swant 1 and only the two steps", s.Head.Begin, got)
	}
}
