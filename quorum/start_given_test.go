package quorum_test

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/quorum"
)

func TestPutBecomesASiblingOfAGivenVersionThatItsClientHasNotSeen(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 1))
		counters := []int{random.IntN(4), random.IntN(4), random.IntN(4)}
		counters[random.IntN(3)]++
		line := fmt.Sprintf("dev%d holds k tea %v", 1+random.IntN(3), counters)
		put := fmt.Sprintf("call c1 put k milk via dev%d", 1+random.IntN(3))

		cfg := engine.Config{Settings: enginetest.Settings([]string{"versions=dotted", "versions=vectors"}[random.IntN(2)])}
		steps := "assume " + line + "\n" + put
		if random.IntN(2) == 0 {
			cfg.Start, steps = []string{line}, put
		}
		w, err := engine.New(quorum.Protocol(), cfg)
		if err != nil {
			t.Fatal(err)
		}

		w = enginetest.Deliver(t, enginetest.Play(t, w, steps)).World
		w = enginetest.Deliver(t, enginetest.Play(t, w, "call c1 get k at ALL")).World
		if got := w.History().Last().Value; got != "milk tea" {
			t.Errorf("seed %d: after %q and %q, got %q, want milk and tea", seed, line, put, got)
		}
	}
}
