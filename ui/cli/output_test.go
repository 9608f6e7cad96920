package cli

import (
	"bytes"
	"cmp"
	"encoding/json"
	"image/gif"
	"image/png"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/feature/export/clip"
	"synod/ui/internal/feature/export/generated"
	"synod/ui/internal/storage/userdata"
)

// checkReadable returns an error if a file is not valid in its format, as far as the standard library can tell.
func checkReadable(format string, file []byte) (err error) {
	switch format {
	case "png":
		_, err = png.Decode(bytes.NewReader(file))
	case "gif":
		_, err = gif.DecodeAll(bytes.NewReader(file))
	case "json", "itf":
		err = json.Unmarshal(file, new(any))
	case "cast", "cast3":
		for line := range bytes.Lines(file) {
			err = cmp.Or(err, json.Unmarshal(line, new(any)))
		}
	}
	return err
}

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
		if err := checkReadable(fm.Name, text); err != nil {
			t.Errorf("%s cannot be read with its checksum: %v", name, err)
		}

		middle := len(text) / 2
		for edit, edited := range map[string][]byte{
			"an inserted byte": slices.Concat(text[:middle], []byte("x"), text[middle:]),
			"an appended line": slices.Concat(text, []byte("Bring copies for everybody.\n")),
		} {
			if err := os.WriteFile(name, edited, 0o644); err != nil {
				t.Fatal(err)
			}
			status, output := runExport("--steps", "1")
			if status != exitUsage || strings.Count(output, "\n") != 1 || !strings.Contains(output, "--force") {
				t.Errorf("%s with %s: got status %d and %q, want 2 and one line that mentions --force", name, edit, status, output)
			}
			if got, _ := os.ReadFile(name); !bytes.Equal(got, edited) {
				t.Errorf("%s with %s was overwritten", name, edit)
			}
		}
		if status, output := runExport("--steps", "1", "--force"); status != 0 {
			t.Errorf("%s, by force: %s", name, output)
		}
	}
	if all, err := os.ReadDir("."); err != nil || len(all) != len(formats) {
		t.Errorf("files = %v, %v; want one per format", all, err)
	}
}

// runRedirected runs a command as a shell does with "> name", after the user's own text, and returns what the file then holds.
func runRedirected(t *testing.T, name, usersText string, args ...string) []byte {
	t.Helper()
	out, err := os.Create(name)
	if err != nil {
		t.Fatal(err)
	}
	defer out.Close()
	if _, err := out.WriteString(usersText); err != nil {
		t.Fatal(err)
	}

	var errs bytes.Buffer
	if status := Main(args, strings.NewReader(""), out, &errs); status != exitOK {
		t.Fatalf("%v: got status %d and %q", args, status, &errs)
	}
	text, err := os.ReadFile(name)
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// A file gets the same export from > as from -o, so -o may replace it. A pipe gets that export without its checksum.
func TestExportReplacesRedirectedOutput(t *testing.T) {
	t.Chdir(t.TempDir())
	for _, fm := range testenv.Sample(t, clip.Formats, 4) {
		name := "run." + fm.Name
		args := []string{"export", "chosen-but-unknown", "-f", fm.Name, "--steps", "2"}
		if fm.WriteFilm != nil && fm.WriteRun == nil {
			args = append(args, "--size", "80x24")
		}
		toFile := slices.Concat(args, []string{"-o", name})

		redirected := runRedirected(t, name, "", args...)
		if status, output := runForStderr(toFile...); status != exitOK {
			t.Errorf("%s: got status %d and %q, want the file replaced", name, status, output)
		}
		if got, _ := os.ReadFile(name); !bytes.Equal(got, redirected) {
			t.Errorf("%s: -o and > write different files", name)
		}

		var signed bytes.Buffer
		err := generated.Export(fm.Name).Write(&signed, userdata.Text(mustRun(t, args...)))
		if err != nil || !bytes.Equal(signed.Bytes(), redirected) {
			t.Errorf("%s: a pipe and a file differ in more than the checksum (error %v)", name, err)
		}

		mine := runRedirected(t, name, "My notes.\n", args...)
		status, _ := runForStderr(toFile...)
		if got, _ := os.ReadFile(name); status != exitUsage || !bytes.Equal(got, mine) {
			t.Errorf("%s after the user's text: got status %d, want 2 and the file unchanged", name, status)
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
