package cli

import (
	"io/fs"
	"os"
	"path/filepath"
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
	for _, args := range [][]string{{"lab", "raft", "x"}, {"lab", "paxos", "x", "--part", "leader"}, {"lab", "paxos"}} {
		var out, errs strings.Builder
		if status := Main(args, nil, &out, &errs); status != exitUsage || strings.Count(errs.String(), "\n") != 1 {
			t.Errorf("%v: got status %d and %q, want 2 and one line", args, status, &errs)
		}
	}
}
