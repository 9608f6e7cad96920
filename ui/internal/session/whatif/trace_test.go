package whatif_test

import (
	"testing"

	"synod/engine"
	"synod/engine/declare"
)

// A comparison traces every put, and each step of a trace is computed again. So a trace to the end of the run would
// make the comparison quadratic.
func TestTraceOfAPutStopsWhenItHasReachedItsReplicas(t *testing.T) {
	s := play(t, "quorum", 1)
	do(t, s, "crash B; 60s")
	end := s.Timeline.Cursor()
	w, traced := end.State(), 0

	write := declare.Of(w.System()).TraceWrite(w, w.History().Ops()[0], func(yield func(*engine.Step) bool) {
		for _, p := range end.Line()[1:] {
			traced++
			if !yield(p.Explain()) {
				return
			}
		}
	})
	if write.Label != "reached 2 of 3" || traced > 10 {
		t.Errorf("got %q after %d of %d steps, want \"reached 2 of 3\" after at most 10", write.Label, traced, end.Step)
	}
}
