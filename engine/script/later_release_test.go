package script_test

import (
	"strings"
	"testing"
	"time"

	"synod/engine/script"
	"synod/presets"
)

func TestErrorInAFileFromALaterBuildSaysSo(t *testing.T) {
	script.BuiltAt = script.TimeOfVersion("v1.0.0 aaaaaaaaaaaa 2027-01-01T12:00:00Z")
	t.Cleanup(func() { script.BuiltAt = time.Time{} })

	for made, isLater := range map[string]bool{
		"synod v1.1.0 bbbbbbbbbbbb 2027-03-01T12:00:00Z": true,
		"synod v1.0.0 aaaaaaaaaaaa 2027-01-01T12:00:00Z": false,
		"synod v0.9.0 cccccccccccc 2026-12-01T12:00:00Z": false,
		"synod development": false,
	} {
		for _, rest := range []string{"params: batch=3\n---\n", "colour: red\n---\n", "---\nteleport A1\n"} {
			text := "synod: 1\nprotocol: paxos\nmade: \"" + made + "\"\n" + rest
			err := script.Check("a.synod", []byte(text), presets.Protocols())
			if err == nil || strings.Contains(err.Error(), "a newer synod wrote") != isLater {
				t.Errorf("%q: got %v, want an error that blames a newer synod: %t", text, err, isLater)
			}
		}
	}
}
