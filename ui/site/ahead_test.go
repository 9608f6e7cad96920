package site

import (
	"errors"
	"io"
	"strings"
	"testing"

	"synod/internal/testenv"
)

func TestRenderingAheadChangesNoFile(t *testing.T) {
	few := []Scene{{Name: "basic-paxos"}, {Name: "duelling-proposers"}}
	s := Settings{Layout: "network", Scenes: testenv.Pick(few, nil)}
	files := Folder(&Program{}, s)
	rendered, stop := RenderAhead(files)
	defer stop()

	for i, f := range files {
		var got, want strings.Builder
		if err := errors.Join(rendered[i].Write(&got), f.Write(&want)); err != nil {
			t.Fatal(err)
		}
		if rendered[i].Name != f.Name || got.String() != want.String() {
			t.Errorf("%s: got %d other bytes in %s, want the same %d", f.Name, got.Len(), rendered[i].Name, want.Len())
		}
	}
}

func TestFileThatIsRenderedAheadKeepsItsError(t *testing.T) {
	want := errors.New("the scenario has an impossible step")
	rendered, stop := RenderAhead([]File{{Write: func(io.Writer) error { return want }}})
	defer stop()

	if got := rendered[0].Write(io.Discard); got != want {
		t.Errorf("got the error %v, want %v", got, want)
	}
}
