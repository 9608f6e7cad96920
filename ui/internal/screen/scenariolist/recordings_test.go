package scenariolist

import (
	"strings"
	"testing"

	"synod/engine/script"
	"synod/presets"
)

func TestHeadlineNamesWorstViolationOrFinalOutcome(t *testing.T) {
	for name, want := range map[string]string{
		"promise-lost":        "✗ agreement violated", // a promise is lost first
		"basic-paxos":         "pear chosen",
		"concurrent-siblings": "siblings · c",
	} {
		preset, _ := presets.Find(name)
		w, err := preset.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		player := script.NewPlayer(preset.Script, w)
		for more := true; more; {
			_, more = player.Next()
		}

		if got := summarizePlayed(preset.Script, player, w.System()).headline; !strings.Contains(got, want) {
			t.Errorf("%s: got %q, want %q", name, got, want)
		}
	}
}
