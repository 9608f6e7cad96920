package cli

import (
	"archive/zip"
	"bytes"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/paxos"
)

// studentAcceptor returns a lab's Phase 2(b), which is correct only if checksPromise is set.
func studentAcceptor(checksPromise bool) paxos.Own {
	return paxos.Own{Vote: func(has paxos.Acceptor, m paxos.Accept) (paxos.Acceptor, *paxos.Accepted) {
		if checksPromise && m.N.Less(has.Promised) {
			return has, nil
		}
		has.Promised, has.Voted = m.N, paxos.Vote{Ballot: m.N, Value: m.Value}
		return has, &paxos.Accepted{N: m.N, Value: m.Value}
	}}
}

// runLabProgram runs the main function of a student's lab module and exits.
func runLabProgram(own paxos.Own) {
	files, err := fs.Sub(labFiles, "lab")
	if err != nil {
		panic(err)
	}
	p := Program{Protocols: []*engine.Protocol{paxos.Lab(own)}, Presets: files}
	os.Exit(p.Main(os.Args[1:], os.Stdin, os.Stdout, os.Stderr))
}

func TestLabWritesModuleForEachRole(t *testing.T) {
	rules := map[string]string{"acceptor": "func vote(", "proposer": "func keep(", "learner": "func learn("}
	for _, part := range testenv.Sample(t, labParts, 3) {
		dir := filepath.Join(t.TempDir(), "mine")
		if output := mustRun(t, "lab", "paxos", dir, "--part", part, "--source", "../.."); !strings.Contains(output, "implement "+part+".go") {
			t.Errorf("output = %q, want the next step", output)
		}
		for name, want := range map[string]string{part + ".go": rules[part], "main.go": "protocol := Lab()", "main_test.go": "Lab())", "two-proposers.synod": "protocol: lab"} {
			if text, err := os.ReadFile(filepath.Join(dir, name)); err != nil || !strings.Contains(string(text), want) {
				t.Errorf("%s lacks %q (error: %v)", name, want, err)
			}
		}
	}
	for _, args := range [][]string{{"lab", "raft", "x"}, {"lab", "paxos", "x", "--part", "leader"}, {"lab", "paxos"}, {"lab", "programs", "x", "--part", "learner"}} {
		var out, errs strings.Builder
		if status := Main(args, nil, &out, &errs); status != exitUsage || strings.Count(errs.String(), "\n") != 1 {
			t.Errorf("%v: got status %d and %q, want 2 and one line", args, status, &errs)
		}
	}
}

// readLab returns the files of a lab, without what running and linting it leaves behind.
func readLab(t *testing.T, dir string) (files [][2]string) {
	t.Helper()
	err := fs.WalkDir(os.DirFS(dir), ".", func(name string, d fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case d.IsDir() && (d.Name() == "bin" || strings.Contains(d.Name(), "cache")):
			return fs.SkipDir
		case d.IsDir() || name == "synod" || strings.HasSuffix(name, ".run"):
			return nil
		}
		text, err := os.ReadFile(filepath.Join(dir, name))
		files = append(files, [2]string{name, string(text)})
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return files
}

func writeLabArchive(t *testing.T, files [][2]string) {
	t.Helper()
	var packed bytes.Buffer
	archive := zip.NewWriter(&packed)
	for _, f := range files {
		w, err := archive.Create(f[0])
		if err == nil {
			_, err = io.WriteString(w, f[1])
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(programLabArchive, packed.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

func TestLabArchiveIsTheExampleLab(t *testing.T) {
	want := readLab(t, "../../examples/lab")
	if embedded, _ := programLabFiles(); *update && !slices.Equal(embedded, want) { // an invalid archive is regenerated too
		writeLabArchive(t, want)
		return
	}
	dir := filepath.Join(t.TempDir(), "lab")
	mustRun(t, "lab", "programs", dir)
	if !slices.Equal(readLab(t, dir), want) {
		t.Errorf("the lab differs from examples/lab: run go test ./ui/cli -run LabArchive -update")
	}
	for _, script := range []string{"check", "go/run", "python/run"} {
		if info, err := os.Stat(filepath.Join(dir, script)); err != nil || (info.Mode()&0o100 == 0 && runtime.GOOS != "windows") {
			t.Errorf("%s is not executable (error: %v)", script, err)
		}
	}
	if status, output := runMain("lab", "programs", dir); status != exitUsage || !strings.Contains(output, "already exists") {
		t.Errorf("a second copy: got status %d and %q, want a refusal", status, output)
	}
}
