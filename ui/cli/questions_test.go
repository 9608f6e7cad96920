package cli

import (
	"bytes"
	"encoding/json"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/presets"
)

// checkQuestions runs synod check --questions on a script.
func checkQuestions(t *testing.T, text string, args ...string) (status int, out, errs string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "x.synod")
	if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
	var o, e bytes.Buffer
	status = Main(append([]string{"check", file, "--questions"}, args...), strings.NewReader(""), &o, &e)
	return status, o.String(), e.String()
}

// An answer that is marked wrongly is reported, with exit status 1.
func TestWronglyMarkedAnswerFails(t *testing.T) {
	p, _ := presets.Find("promise-lost")
	right := string(p.Source)
	if status, out, errs := checkQuestions(t, right); status != 0 || !strings.Contains(out, "proved     + Accept pear") ||
		!strings.Contains(out, "x: 1 question, 2 claims of the narration\n") {
		t.Errorf("unexpected result with status %d:\n%s%s", status, out, errs)
	}
	turned := strings.Replace(right, "- Refuse", "+ Refuse", 1)
	if status, out, errs := checkQuestions(t, turned); status != 1 || !strings.Contains(out, "FALSE      + Refuse") ||
		!strings.Contains(out, "1 answer not as marked") {
		t.Errorf("unexpected result with status %d:\n%s%s", status, out, errs)
	}
	var all proofJSON
	status, out, _ := checkQuestions(t, turned, "--json")
	if err := json.Unmarshal([]byte(out), &all); err != nil || status != 1 || all.OK {
		t.Fatalf("status %d, %v\n%s", status, err, out)
	}
	if a := all.Files[0].Answers[0]; a.Verdict != "false" || a.Holds || !a.Right || a.Claim == "" {
		t.Errorf("answer = %+v, want a false claim marked as right", a)
	}
}

// Questions without claims are counted as unproved, and a stopped search proves nothing.
func TestUnprovedQuestionsAreCounted(t *testing.T) {
	const file = "synod: 1\nprotocol: paxos\nmenu:\n  calls:\n    - P1 propose pear\n---\n? Is pear chosen one day?\n+ perhaps\n%- no\n"
	if status, out, errs := checkQuestions(t, strings.Replace(file, "%", "", 1)); status != 0 ||
		!strings.Contains(out, "1 question, 1 unproved") {
		t.Errorf("unexpected result with status %d:\n%s%s", status, out, errs)
	}
	if status, out, errs := checkQuestions(t, strings.Replace(file, "%", ": can chosen() == \"pear\"\n", 1), "--max-states",
		"10"); status != 3 || !strings.Contains(out, "unfinished + perhaps") {
		t.Errorf("unexpected result with status %d:\n%s%s", status, out, errs)
	}
	// Without a proposal nothing is chosen, so agreement holds vacuously. That is not a proof.
	const vacuous = "untested   - no : can break AGREE with calls=none (nothing was chosen in 1 state)\nx: 1 question, 1 unproved\n"
	if status, out, errs := checkQuestions(t,
		strings.Replace(file, "%", ": can chosen() == \"pear\"\n", 1)+": can break AGREE with calls=none\n"); status != 1 ||
		!strings.Contains(out, vacuous) {
		t.Errorf("unexpected result with status %d:\n%s%s", status, out, errs)
	}
}

// Claims in the narration are proved too, and counted separately from answers.
func TestNarrationClaimsAreProved(t *testing.T) {
	const file = "synod: 1\nprotocol: paxos\n---\n> Nothing is chosen.\n: chosen() == \"\"\n>\n> Go on.\n: no claim because it is a wish\n"
	status, out, errs := checkQuestions(t, file)
	if want := "4 > Nothing is chosen.\n  proved     : chosen() == \"\" (holds)\n4 > Go on.\n" +
		"  unproved   : no claim because it is a wish\nx: 0 questions, 2 claims of the narration\n"; status != 0 || out != want {
		t.Errorf("unexpected result with status %d:\n%s%s", status, out, errs)
	}
	status, out, errs = checkQuestions(t, strings.Replace(file, "==", "!=", 1))
	if status != 1 || !strings.Contains(out, "FALSE      : chosen() != ") || !strings.Contains(out, ", 1 claim not proved\n") {
		t.Errorf("unexpected result with status %d:\n%s%s", status, out, errs)
	}
}

// A liveness claim is refuted by a cycle, and a limit does not keep it from being decided.
func TestLivenessClaimsAreChecked(t *testing.T) {
	const (
		oneCopy = "synod: 1\nprotocol: write-all\nparams:\n  copies: 1\ncheck:\n  limits:\n    changes: 1\n"
		raft    = "synod: 1\nprotocol: raft\ncheck:\n  crashes: 1\n  limits:\n    terms: 1\n"
	)
	for _, c := range []struct {
		head, claim string
		status      int
		line        string
	}{
		{oneCopy, `will up("c1") and crashed("c1")`, 0, "(does not hold: a run of "},
		{oneCopy, `must up("c1")`, 1, "FALSE      - yes : must up(\"c1\") (holds: "},
		{raft, `will len(facts("leads")) > 0`, 1, "no timeout fires early; "},
	} {
		if status, out, errs := checkQuestions(t, c.head+"---\n? Is that so one day?\n- yes\n: "+c.claim+"\n+ no\n"); status != c.status ||
			!strings.Contains(out, c.line) {
			t.Errorf("%s: got status %d, want %d and %q:\n%s%s", c.claim, status, c.status, c.line, out, errs)
		}
	}
}

func TestQuestionsRejectsOtherFlags(t *testing.T) {
	for _, c := range []struct{ args, want string }{
		{"promise-lost --questions --goal true", "remove --goal"},
		{"promise-lost --questions --crashes 1", "remove --crashes"},
		{"promise-lost --questions --all", "a name or --all, not both"},
		{"promise-lost --all", "--all requires --questions"},
		{"--questions", "missing scenario"},
		{"", "missing scenario"},
	} {
		var out, errs bytes.Buffer
		status := Main(append([]string{"check"}, strings.Fields(c.args)...), strings.NewReader(""), &out, &errs)
		if status != 2 || !strings.Contains(errs.String(), c.want) {
			t.Errorf("check %s: got status %d and %q, want 2 and %q", c.args, status, &errs, c.want)
		}
	}
}
