package cli

import (
	"bytes"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/share/clip"
)

// An export replaces an earlier one of the same format, unless the user has edited that.
func TestExportReplacesOnlyUneditedOutput(t *testing.T) {
	t.Chdir(t.TempDir())
	formats := testenv.Sample(t, clip.Formats, 4)
	for _, fm := range formats {
		name := "run." + fm.Name
		runExport := func(extra ...string) (int, string) {
			args := append([]string{"export", "stale-read", "-f", fm.Name, "-o", name}, extra...)
			if fm.WriteFilm != nil && fm.WriteRun == nil {
				args = append(args, "--size", "80x24")
			}
			return runForStderr(args...)
		}
		for _, steps := range []string{"1", "2"} {
			if status, output := runExport("--steps", steps); status != 0 {
				t.Errorf("%s, step %s: %s", name, steps, output)
			}
		}
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		text = append(text, "Bring copies for everybody.\n"...)
		if err := os.WriteFile(name, text, 0o644); err != nil {
			t.Fatal(err)
		}
		if status, output := runExport("--steps", "1"); status != exitUsage || strings.Count(output, "\n") != 1 || !strings.Contains(output, "--force") {
			t.Errorf("%s: got status %d and %q, want 2 and one line that mentions --force", name, status, output)
		}
		if got, _ := os.ReadFile(name); !bytes.Equal(got, text) {
			t.Errorf("the user's edit to %s was overwritten", name)
		}
		if status, output := runExport("--steps", "1", "--force"); status != 0 {
			t.Errorf("%s, by force: %s", name, output)
		}
	}
	if all, err := os.ReadDir("."); err != nil || len(all) != len(formats) {
		t.Errorf("files = %v, %v; want one per format", all, err)
	}
}

// An export that was redirected to a file has no marker, but is still recognized.
func TestExportReplacesPipedOutput(t *testing.T) {
	testenv.NeedLong(t, "it exports every format")
	t.Chdir(t.TempDir())
	for _, name := range []string{"stale-read", "chosen-but-unknown", "ring-tour", "first-steps"} {
		for _, fm := range []string{"md", "svg", "mermaid", "shiviz", "itf", "json"} {
			args := []string{"export", name, "-f", fm}
			if err := os.WriteFile("run."+fm, []byte(mustRun(t, args...)), 0o644); err != nil {
				t.Fatal(err)
			}
			if status, output := runForStderr(append(args, "-o", "run."+fm)...); status != 0 {
				t.Errorf("%v: %s", args, output)
			}
		}
	}
	for _, fm := range []string{"html", "txt", "cast", "cast3", "png", "gif"} {
		args := []string{"export", "stale-read", "-f", fm, "--steps", "2", "--size", "80x24"}
		if err := os.WriteFile("run."+fm, []byte(mustRun(t, args...)), 0o644); err != nil {
			t.Fatal(err)
		}
		if status, output := runForStderr(append(args, "-o", "run."+fm)...); status != 0 {
			t.Errorf("%v: %s", args, output)
		}
	}
}

// Even --force does not overwrite a file that is being read as standard input.
func TestStandardInputFileIsNeverOverwritten(t *testing.T) {
	file := filepath.Join(t.TempDir(), "mine.synod")
	const mine = "synod: 1\nprotocol: paxos\n---\ncrash A1\n"
	if err := os.WriteFile(file, []byte(mine), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, args := range [][]string{{"fmt", "-", "-o", file}, {"export", "-", "-f", "md", "-o", file}, {"walk", "-", "--trace", file}, {"trim", "-", "--steps", "1", "-o", file}} {
		in, err := os.Open(file)
		if err != nil {
			t.Fatal(err)
		}
		var out, errs bytes.Buffer
		status := Main(append(args, "--force"), in, &out, &errs)
		in.Close()
		if got, _ := os.ReadFile(file); status != exitUsage || !strings.Contains(errs.String(), "is the run itself") || string(got) != mine {
			t.Errorf("%v: got status %d and %q, want 2 and the file unchanged", args, status, &errs)
		}
	}
}
