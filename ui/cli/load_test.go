package cli

import (
	"bytes"
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session/rundoc"
)

// A killed program may truncate a recording at any byte of its last line.
func TestTruncatedRecordingPlays(t *testing.T) {
	var whole bytes.Buffer
	writeSampleRecording(t, &whole)
	text := whole.String()
	last := strings.LastIndexByte(text[:len(text)-1], '\n') + 1
	for n := last; n <= len(text); n++ {
		var out, errs bytes.Buffer
		if status := Main([]string{"run", "-"}, strings.NewReader(text[:n]), &out, &errs); status != 0 {
			t.Fatalf("cut at %q: status %d, %s", text[last:n], status, &errs)
		}
		want := "2 steps"
		if strings.Contains(out.String(), "3 steps") {
			want = "3 steps"
		}
		if (n < len(text)-1 && want == "3 steps") || (n == len(text) && want != "3 steps") {
			t.Errorf("cut at %q: played %s, want 3 only if the last line is complete", text[last:n], want)
		}
		if told := strings.Contains(errs.String(), "incomplete"); told != (n > last && n < len(text)-1) {
			t.Errorf("cut at %q: stderr = %q, want a warning only for a partial line", text[last:n], &errs)
		}
	}
}

// A recording that is corrupted or truncated at any eleventh byte either opens up to the damage
// with a warning, or is rejected in one line. The file is never modified.
func TestDamagedRecordingOpensUpToTheDamage(t *testing.T) {
	var whole bytes.Buffer
	writeSampleRecording(t, &whole)
	body, path := strings.Index(whole.String(), "---")+4, filepath.Join(t.TempDir(), "mine.synod")
	for i := 0; i < whole.Len(); i += 11 {
		for _, damaged := range [][]byte{withByteAt(whole.Bytes(), i, 0x1b), withByteAt(whole.Bytes(), i, 'z'), whole.Bytes()[:i]} {
			if err := os.WriteFile(path, damaged, 0o600); err != nil {
				t.Fatal(err)
			}
			var out, errs bytes.Buffer
			status := Main([]string{"open", path}, strings.NewReader(""), &out, &errs)
			if status != 0 && strings.Count(errs.String(), "\n") != 1 {
				t.Fatalf("%q: status %d, stderr %q", damaged, status, &errs)
			}
			if strings.ContainsRune(out.String()+errs.String(), 0x1b) {
				t.Fatalf("%q: the output contains an escape character", damaged)
			}
			if i > body && i < whole.Len()-1 && len(damaged) == whole.Len() && damaged[i] == 0x1b && !strings.Contains(errs.String(), "everything before it is shown") {
				t.Errorf("%q: status %d, stderr %q", damaged, status, &errs)
			}
			if now, err := os.ReadFile(path); err != nil || !bytes.Equal(now, damaged) {
				t.Fatalf("the file was modified: %q, %v", now, err)
			}
		}
	}
}

func withByteAt(text []byte, at int, b byte) []byte {
	text = bytes.Clone(text)
	text[at] = b
	return text
}

func writeSampleRecording(t *testing.T, out *bytes.Buffer) {
	t.Helper()
	s, err := script.Parse("x", []byte("synod: 1\ntitle: Cut\nprotocol: paxos\n---\ncrash A1\ncrash A2\nrestart A1\n"))
	if err != nil {
		t.Fatal(err)
	}
	w, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	if _, err := io.WriteString(out, script.Record(s.Head, rundoc.Open(s, w).End()).Print()); err != nil {
		t.Fatal(err)
	}
}

// Given randomly corrupted scenarios, commands either succeed or print one line per error, and
// never print a control character.
func TestCorruptScriptsFailCleanly(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 2))
	commands := [][]string{{"run", "-"}, {"run", "--json", "-"}, {"fmt", "-"}, {"export", "-f", "md", "-"}, {"export", "-f", "svg", "-"}, {"export", "-f", "txt", "-"}}
	for _, p := range testenv.Sample(t, presets.All(), 12) {
		for range 4 {
			text := slices.Clone(p.Source)
			for range rng.IntN(4) {
				text[rng.IntN(len(text))] = byte(rng.IntN(256))
			}
			text = text[:rng.IntN(len(text)+1)]
			args := commands[rng.IntN(len(commands))]
			var out, errs bytes.Buffer
			status := Main(args, bytes.NewReader(text), &out, &errs)
			lines := strings.Count(errs.String(), "\n")
			failed := lines > strings.Count(errs.String(), " leaves out ") // that is only a warning
			if status > 1 || (status == 1) != failed || strings.Count("\n"+errs.String(), "\nsynod: ") != lines || lines > 21 {
				t.Fatalf("%v of %s: status %d, %q", args, p.Name, status, &errs)
			}
			if c := firstControlChar(out.String() + errs.String()); c != 0 {
				t.Fatalf("%v of %s prints %q\n%q", args, p.Name, c, text)
			}
		}
	}
}

func TestDamagedHeaderSalvagesNothing(t *testing.T) {
	var text bytes.Buffer
	writeSampleRecording(t, &text)
	src := source{name: "mine.synod", text: text.Bytes()}
	for line, want := range map[int]bool{0: false, 1: false, 2: false, bytes.Count(src.text, []byte("\n")): true} {
		if got := parseBeforeDamage(src, &script.Error{Line: line}); (got != nil) != want {
			t.Errorf("damage in line %d: got a script = %t, want %t", line, got != nil, want)
		}
	}
	if parseBeforeDamage(src, errors.New("no error of the file")) != nil {
		t.Error("got a script for an error without a line, want nil")
	}
}

func TestRunPrintsSlidesAsTheyWillAppear(t *testing.T) {
	list := filepath.Join(t.TempDir(), "monday.txt")
	if err := os.WriteFile(list, []byte("== Quorums\n== N is the # of replicas.\n== W (# of acks) is 2.\none-round\n"), 0o600); err != nil {
		t.Fatal(err)
	}

	var out, errs bytes.Buffer
	status := Main([]string{"run", list}, strings.NewReader(""), &out, &errs)
	if want := "== Quorums\n== N is the # of replicas.\n== W (# of acks) is 2.\n\n"; status != 0 || errs.String() != want {
		t.Errorf("got status %d and the errors %q, want 0 and %q", status, errs.String(), want)
	}
	if got := out.String(); !strings.HasPrefix(got, "ok      one-round") || strings.Count(got, "\n") != 1 {
		t.Errorf("got the output %q, want only the line for one-round", got)
	}
}

func TestLargePlaylistIsToldItsLimit(t *testing.T) {
	list := filepath.Join(t.TempDir(), "monday.txt")
	if err := os.WriteFile(list, []byte(strings.Repeat("== Größe\n", maxPlaylistSize/10)), 0o600); err != nil {
		t.Fatal(err)
	}

	for _, command := range testenv.Sample(t, []string{"run", "open", "notes"}, 3) {
		if status, got := runMain(command, list); status == 0 || !strings.Contains(got, "at most 256 KB") {
			t.Errorf("%s: got status %d and %q, want a failure that names the limit", command, status, got)
		}
	}
}
