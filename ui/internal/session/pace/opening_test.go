package pace_test

import (
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
)

// listOpeningHolds returns the captions that an untouched store holds in its first 80 seconds.
func listOpeningHolds(t *testing.T, settings string, seed uint64) (captions []string) {
	s, err := session.OpenFreePlay("quorum", "opening=conflict "+settings, seed, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}

	const frame = 50 * time.Millisecond
	pacer := pace.New(s, func(*engine.Message) (string, bool) { return "", false })
	var last *moments.Moment
	for now := time.Duration(0); now < 80*time.Second; now += frame {
		pacer.Elapse(frame, 1)
		if held, _ := pacer.Holding(); held != nil && held != last {
			last, captions = held, append(captions, pace.CaptionText(held))
		}
	}
	return captions
}

func TestOpeningOfTheStoreExplainsVersionVectors(t *testing.T) {
	for seed := range testenv.Pick[uint64](3, 200) {
		captions := listOpeningHolds(t, "", seed+1)
		untold := []string{
			"overlaps every write quorum", "The context says what", "and replaces it", "neither write has seen",
			"so neither replaces", "so the store cannot choose", "is ahead of both",
		}
		for _, caption := range captions {
			if len(untold) > 0 && strings.Contains(caption, untold[0]) {
				untold = untold[1:]
			}
		}
		if len(untold) > 0 {
			t.Errorf("seed %d: no hold has %q within 80 s", seed+1, untold[0])
		}

		concurrent := slices.DeleteFunc(captions, func(caption string) bool { return !strings.Contains(caption, "are concurrent") })
		if len(concurrent) != 1 {
			t.Errorf("seed %d: got the holds %q, want one", seed+1, concurrent)
		}
	}
}
