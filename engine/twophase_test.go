package engine_test

import (
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
)

// Independent model checkers agree on these state counts for TwoPhase.
func TestTwoPhaseCommitHasTheKnownNumberOfStates(t *testing.T) {
	cases := []struct{ rms, states int }{{3, 288}, {5, 8832}}
	for _, c := range cases {
		r := enginetest.Search{}.Run(newWorld(t, enginetest.TwoPhase(c.rms), engine.Config{Network: engine.SentSet}))
		if r.Worlds != c.states || r.Prints != c.states || !r.Exhausted || r.Broken != "" || len(r.Never) > 0 {
			t.Errorf("%d resource managers: %v; fingerprints %d, never %v; want %d states", c.rms, r, r.Prints, r.Never, c.states)
		}
		if r.Held["CONSISTENT"] == 0 {
			t.Errorf("%d resource managers: CONSISTENT was never exercised", c.rms)
		}
	}
}

func TestTwoPhaseFingerprintsMatchRecompute(t *testing.T) {
	w := newWorld(t, enginetest.TwoPhase(3), engine.Config{Network: engine.SentSet})
	enginetest.Search{Stop: func(w *engine.World) bool {
		if engine.Recompute(w) != w.Fingerprint() {
			t.Errorf("Fingerprint() = %x, want the recomputed %x", w.Fingerprint(), engine.Recompute(w))
		}
		return false
	}}.Run(w)
}
