package talk_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/ui/run"
	"synod/ui/talk"
)

func TestOpeningNamesTheLineThatCannotBePlayed(t *testing.T) {
	path := filepath.Join(t.TempDir(), "mine.synod")
	if err := os.WriteFile(path, []byte("synod: 1\nprotocol: paxos\n---\ncall P1 propose pear\nrestart A1\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	s, err := run.ReadRecording(path)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	_, err = talk.Run(talk.Options{Open: s, NoRecord: true}, strings.NewReader(""), &out, false, nil)
	if want := "line 5 of the file cannot be played"; err != nil || !strings.Contains(out.String(), want) {
		t.Errorf("got %v and %q, want %q", err, &out, want)
	}
}
