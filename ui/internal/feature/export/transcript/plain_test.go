package transcript_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/go-cmp/cmp"

	"synod/engine/enginetest"
	"synod/engine/script"
	"synod/ui/internal/feature/export/transcript"
)

var update = flag.Bool("update", false, "write the golden files")

func playLockScript(t *testing.T, more string) *transcript.PlayedRun {
	t.Helper()
	src, err := os.ReadFile(filepath.Join("testdata", "lock.synod"))
	if err != nil {
		t.Fatal(err)
	}
	s, err := script.Parse("lock.synod", append(src, more...))
	if err != nil {
		t.Fatal(err)
	}
	r, err := transcript.Play(s, script.Registry{enginetest.Lock()})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func checkGolden(t *testing.T, name string, got []byte) {
	t.Helper()
	path := filepath.Join("testdata", name)
	if *update {
		if err := os.WriteFile(path, got, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if diff := cmp.Diff(string(want), string(got)); diff != "" {
		t.Errorf("%s differs (-want +got; -update regenerates it):\n%s", name, diff)
	}
}

func TestText(t *testing.T) {
	for name, o := range map[string]transcript.Options{
		"text.golden":  {},
		"why.golden":   {Why: true},
		"ascii.golden": {ASCII: true, Why: true},
	} {
		var out bytes.Buffer
		if err := playLockScript(t, "").Text(&out, o); err != nil {
			t.Fatal(err)
		}
		checkGolden(t, name, out.Bytes())
		if o.ASCII && strings.IndexFunc(out.String(), func(r rune) bool { return r > '~' }) >= 0 {
			t.Errorf("%s is not plain ASCII", name)
		}
	}
}

func TestJSON(t *testing.T) {
	var out bytes.Buffer
	if err := transcript.JSON(&out, playLockScript(t, "").Document()); err != nil {
		t.Fatal(err)
	}
	checkGolden(t, "json.golden", out.Bytes())
	var d transcript.Document
	if err := json.Unmarshal(out.Bytes(), &d); err != nil {
		t.Fatal(err)
	}
	if d.OK || !strings.HasPrefix(d.Problem, "lock.synod:26:") {
		t.Errorf("got ok = %v and problem %q, want a failure in line 26", d.OK, d.Problem)
	}
}

func TestRefusedChoiceEndsTheRun(t *testing.T) {
	r := playLockScript(t, "deliver K>c9\ncall c1 lock\n")
	var out bytes.Buffer
	if err := r.Text(&out, transcript.Options{}); err != nil {
		t.Fatal(err)
	}
	if r.Err == nil || r.End.Step != 4 {
		t.Fatalf("got error %v at step %d, want an error at step 4", r.Err, r.End.Step)
	}
	if !strings.Contains(out.String(), "✗ lock.synod:28: step 5: cannot deliver K>c9: there is no node c9") {
		t.Errorf("the refusal is not printed:\n%s", &out)
	}
	last := r.Document().Events
	if e := last[len(last)-1]; e.Choice != "deliver K>c9" || e.Problem == "" || e.Did != "" {
		t.Errorf("last event = %+v, want the refused choice with its problem", e)
	}
}

func TestNoControlCharacterIsPrinted(t *testing.T) {
	r := playLockScript(t, "")
	r.Script.Head.Title = "title \x1b[31m\u202e\a"
	for i := range r.Script.Entries {
		r.Script.Entries[i].Text += "\x1b]0;x\a\r\u009b1m"
	}
	var out bytes.Buffer
	for _, o := range []transcript.Options{{}, {Why: true}, {ASCII: true}} {
		if err := r.Text(&out, o); err != nil {
			t.Fatal(err)
		}
	}
	if err := transcript.JSON(&out, r.Document()); err != nil {
		t.Fatal(err)
	}
	for _, c := range out.String() {
		if (c < ' ' && c != '\n') || (c >= 0x7f && c < 0xa0) || c == 0x202e {
			t.Fatalf("%q is printed", c)
		}
	}
}

// Escaping does not change the document, however the writes are split.
func TestJSONInASCII(t *testing.T) {
	value := map[string]string{"梨 ★": "é 👍🏽 \"q\" \\ <b>"}
	var whole, parted strings.Builder
	if err := transcript.JSON(&whole, value); err != nil {
		t.Fatal(err)
	}
	escaped := transcript.Escaped(&parted)
	for i := range len(whole.String()) {
		if _, err := escaped.Write([]byte{whole.String()[i]}); err != nil {
			t.Fatal(err)
		}
	}
	var got map[string]string
	if err := json.Unmarshal([]byte(parted.String()), &got); err != nil || !maps.Equal(got, value) {
		t.Errorf("%s decodes to %v with error %v, want %v", &parted, got, err, value)
	}
	if strings.ContainsFunc(parted.String(), func(r rune) bool { return r >= 0x80 }) {
		t.Errorf("output is not ASCII: %s", &parted)
	}
}
