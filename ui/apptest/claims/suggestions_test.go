package claims

import (
	"slices"
	"strings"
	"testing"

	"synod/engine/enginetest"
	"synod/presets"
	"synod/ui/internal/session"
)

func TestSuggestionChangesOnlyIfItCannotSucceed(t *testing.T) {
	const failedGet = "call c1 get lunch via dev4; fire c1 timeout; "
	for _, row := range []struct{ name, settings, steps, want string }{
		{"another node is down", "", "crash dev3", "call c1 put lunch pear via dev1"},
		{"the coordinator has no quorum", "", "cut dev1 dev2; cut dev1 dev3", "call c1 put lunch pear via dev2"},
		{"the coordinator cannot write", "r=1 w=2", "cut dev1 dev2; cut dev1 dev3", "call c1 put lunch pear via dev2"},
		{"the coordinator can still read", "r=1 w=2", "cut dev1 dev2; cut dev1 dev3", "call c1 get lunch via dev1"},
		{"no coordinator has a quorum", "", "cut dev1 dev2; crash dev3", "call c1 put lunch pear via dev1"},
		{"every replica is down", "nodes=5", "crash dev2; crash dev3; crash dev4", "call c1 get lunch via dev1"},
		{"the key has failed once", "nodes=5", failedGet + "crash dev2; crash dev3", "call c1 get lunch via dev4"},
		{"the key has failed twice", "nodes=5", failedGet + failedGet + "crash dev2; crash dev3", "call c1 get dinner via dev4"},
		{"the key has failed twice, but has a quorum", "nodes=5", failedGet + failedGet + "crash dev2", "call c1 get lunch via dev3"},
	} {
		s, err := session.OpenFreePlay("quorum", row.settings, 1, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		for step := range strings.SplitSeq(row.steps, "; ") {
			s.Take(enginetest.Choice(t, step))
		}

		var got []string
		for _, r := range s.Requests() {
			got = append(got, r.Choice.Line())
		}
		if !slices.Contains(got, row.want) {
			t.Errorf("%s: got %q, want %q among them", row.name, got, row.want)
		}
	}
}
