package cli

import (
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestOutputFollowsLinksAsTheSystemDoes(t *testing.T) {
	t.Chdir(t.TempDir())
	writeFiles(t, ".", map[string]string{"deep/real/keep": "", "x.json": "unrelated\n"})
	for link, to := range map[string]string{"linked": "deep/real", "deep/real/out.json": "../x.json"} {
		if err := os.Symlink(to, link); err != nil {
			t.Fatal(err)
		}
	}

	for _, path := range []string{"linked/out.json", "linked/out.json", "linked/../x.json"} { // the first link dangles
		mustRun(t, "export", "one-round", "--format", "json", "-o", path, "--force")
		if textOf("x.json") != "unrelated\n" || !strings.Contains(textOf("deep/x.json"), "paxos") {
			t.Fatalf("-o %s: got x.json = %.20q and deep/x.json = %.20q, want the export in the second", path, textOf("x.json"), textOf("deep/x.json"))
		}
	}
}

func TestOutputMayNameAPipe(t *testing.T) {
	r, w, err := os.Pipe()
	if err != nil {
		t.Fatal(err)
	}
	defer r.Close()

	received := make(chan []byte, 1)
	go func() {
		text, _ := io.ReadAll(r)
		received <- text
	}()

	mustRun(t, "export", "one-round", "--format", "json", "-o", fmt.Sprint("/dev/fd/", w.Fd()))
	w.Close()
	if text := <-received; !strings.Contains(string(text), "paxos") {
		t.Errorf("got %.200q, want the export", text)
	}
}

func TestOutputToRedirectedStandardOutputKeepsWhatIsThere(t *testing.T) {
	path := filepath.Join(t.TempDir(), "log")
	log, err := os.Create(path)
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()

	fmt.Fprintln(log, "before")
	status := Main([]string{"export", "one-round", "--format", "json", "-o", fmt.Sprint("/dev/fd/", log.Fd())}, nil, log, log)
	if got := textOf(path); status != 0 || !strings.HasPrefix(got, "before\n") || !strings.Contains(got, "paxos") {
		t.Errorf("got status %d and %.200q, want the export after the first line", status, got)
	}
}
