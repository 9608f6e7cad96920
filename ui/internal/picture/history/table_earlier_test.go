package history

import (
	"fmt"
	"strings"
	"testing"

	"synod/engine"
)

func TestStoreFillsTheWidthAndCountsTheOtherRequests(t *testing.T) {
	const puts = 20 // of each key; together, more than the history keeps
	source := "synod: 1\nprotocol: quorum\n---\n"
	for i := range 2 * puts {
		source += fmt.Sprintf("call c1 put k%d v%d via dev1\nuntil flight() == 0\n", i%2, i)
	}
	end := last(playScript(t, source))

	for _, viewer := range []engine.NodeID{"", "dev2", "c1"} {
		picture := drawIn(View{At: end, Name: "operations", Viewer: viewer}, 200, 16)
		shown := strings.Count(picture, "c1 put")
		if shown < 8 {
			t.Errorf("got %d requests in 200 columns, want at least 8:\n%s", shown, picture)
		}
		expect(t, picture, fmt.Sprint(puts-shown, " earlier"))
	}
}
