package story

import (
	"testing"
	"time"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
)

// replayStoreWithACrash returns a function that replays a store to its end. The store has run for some time without one
// of its replicas, and no request has failed.
func replayStoreWithACrash(t testing.TB, duration time.Duration) func() *session.Session {
	s, err := session.OpenFreePlay("quorum", "", 9, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", "quorum", nil)
	s.ToggleCrash("dev2")
	s.Elapse(duration)
	recording, err := s.Journal.Snapshot()
	if err != nil {
		t.Fatal(err)
	}

	return func() *session.Session {
		replay, err := session.Open(recording, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		for replay.Begin(); replay.NextUnrevealedMove() != nil; {
			replay.FollowScript()
		}
		return replay
	}
}

// A comparison ends some steps after the last fault, so the closing must not pay for one of the whole run.
func TestClosingGrowsNoFasterThanItsReplay(t *testing.T) {
	testenv.NeedLong(t, "it replays twenty minutes")
	measure := func(length time.Duration) (replaying, closing float64) {
		replay := replayStoreWithACrash(t, length)
		replaying = testing.AllocsPerRun(1, func() { replay() })
		return replaying, testing.AllocsPerRun(1, func() { Close(replay()) }) - replaying
	}
	shortReplay, shortClosing := measure(10 * time.Minute)
	longReplay, longClosing := measure(20 * time.Minute)

	const maxAllocations = 400_000 // most are for the comparison, whose length is bounded
	if shortClosing > maxAllocations {
		t.Errorf("allocations of the closing = %v, want at most %d", shortClosing, maxAllocations)
	}
	if closing, replaying := longClosing-shortClosing, longReplay-shortReplay; closing > replaying {
		t.Errorf("ten more minutes add %v allocations to the closing, want at most the %v that they add to the replay", closing, replaying)
	}
}

// BenchmarkEndOfLongReplay measures the work behind G in ten minutes of a store. The target is half a second.
func BenchmarkEndOfLongReplay(b *testing.B) {
	replay := replayStoreWithACrash(b, 10*time.Minute)
	for b.Loop() {
		Close(replay())
	}
}
