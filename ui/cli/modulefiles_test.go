package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// writeFiles writes files, given by their paths below dir.
func writeFiles(t *testing.T, dir string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// textOf returns the content of a file, or "" if there is none.
func textOf(path ...string) string {
	text, _ := os.ReadFile(filepath.Join(path...))
	return string(text)
}

// writeSmallSource returns the folder of a source that is much quicker to copy than synod's.
func writeSmallSource(t *testing.T) string {
	dir := t.TempDir()
	files := map[string]string{"go.mod": "module synod\n\ngo 1.27.0\n\nrequire a.org/lib v1.2.0\n", "go.sum": "a.org/lib v1.2.0 h1:new\n"}
	for _, name := range strings.Fields("LICENSE main.go main_js.go docs/a.md engine/a.go paxos/a.go presets/a.go quorum/a.go ui/a.go") {
		files[name] = "new\n"
	}
	writeFiles(t, dir, files)
	return dir
}

func TestForceUpdatesAModuleAndKeepsTheUsersWork(t *testing.T) {
	source := writeSmallSource(t)
	for solution, command := range map[string]string{"protocol.go": "new", "learner.go": "lab paxos"} {
		dir := filepath.Join(t.TempDir(), "mine")
		writeFiles(t, dir, map[string]string{
			solution: "my solution\n", "main.go": "my main\n", "go.sum": "b.org/own v0.1.0 h1:own\n",
			"go.mod":       "module mine\n\ngo 1.25\n\nrequire (\n\ta.org/lib v1.1.0\n\tb.org/own v0.1.0\n)\n",
			"synod/go.mod": "module synod\n", "synod/engine/old.go": "old\n",
		})

		output := mustRun(t, append(strings.Fields(command), dir, "--force", "--source", source)...)
		if want := "Kept your main.go and " + solution + "."; !strings.Contains(output, want) {
			t.Errorf("%s: output lacks %q:\n%s", command, want, output)
		}
		for _, row := range [][2]string{
			{solution, "my solution"}, {"main.go", "my main"}, {"main_test.go", "enginetest"}, {"synod/engine/a.go", "new"},
			{"go.mod", "b.org/own v0.1.0"}, {"go.mod", "a.org/lib v1.2.0"}, {"go.mod", "go 1.27.0"}, {"go.mod", "synod => ./synod"},
			{"go.sum", "h1:own"}, {"go.sum", "h1:new"},
		} {
			if got := textOf(dir, row[0]); !strings.Contains(got, row[1]) {
				t.Errorf("%s: %s lacks %q:\n%s", command, row[0], row[1], got)
			}
		}
		if textOf(dir, "synod/engine/old.go") != "" || textOf(dir, "acceptor.go") != "" {
			t.Errorf("%s: got a file of the old source or a second part, want neither", command)
		}
	}
}

func TestForceChangesNothingIfItCannotUpdate(t *testing.T) {
	source := writeSmallSource(t)
	for name, text := range map[string]string{"go.mod": "require (\n", "synod/.git/HEAD": "main\n", "learner.go": "my solution\n"} {
		dir := filepath.Join(t.TempDir(), "mine")
		writeFiles(t, dir, map[string]string{name: text, "synod/go.mod": "module synod\n"})

		status, errs := runForStderr("lab", "paxos", dir, "--part", "acceptor", "--force", "--source", source)
		if status != exitUsage || strings.Count(errs, "\n") != 1 {
			t.Errorf("%s: got status %d and %q, want 2 and one line", name, status, errs)
		}
		if textOf(dir, name) != text || textOf(dir, "main.go") != "" || textOf(dir, "synod/go.mod") != "module synod\n" {
			t.Errorf("%s: the folder has changed", name)
		}
	}
}

func TestForceKeepsTheProgramsOfALab(t *testing.T) {
	dir := t.TempDir()
	writeFiles(t, dir, map[string]string{"python/run": "my script\n"})

	output := mustRun(t, "lab", "programs", dir, "--force")
	if !strings.Contains(output, "Kept your python/run.") || textOf(dir, "python/run") != "my script\n" || textOf(dir, "go/run") == "" {
		t.Errorf("got python/run = %q and the output %q, want it kept and named, and go/run added", textOf(dir, "python/run"), output)
	}
}
