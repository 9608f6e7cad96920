package explore_test

import (
	"context"
	"errors"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/explore"
)

// A long level can be observed and canceled before it is done.
func TestProgressIsReportedWithinALevel(t *testing.T) {
	ctx, cancel := context.WithCancelCause(context.Background())
	defer cancel(nil)
	var within, last explore.Progress
	o := explore.Options{Workers: 2, Property: "CONSISTENT", Progress: func(p explore.Progress) {
		if last.States > p.States || last.Steps > p.Steps || p.Share() < 0 || p.Share() > 1 {
			t.Errorf("progress %+v is followed by %+v, want growing counts and a share from 0 to 1", last, p)
		}
		last = p
		if p.Done > 0 && p.Done < p.Level && within.Level == 0 {
			within = p
			cancel(errors.New("that is enough"))
		}
	}}
	r, err := explore.Search(ctx, twoPhaseWorld(t, 10), o)
	if err != nil {
		t.Fatal(err)
	}
	switch {
	case within.Level == 0:
		t.Error("no progress was reported within a level")
	case r.Exhausted || r.Passed() || r.Stopped != "that is enough":
		t.Errorf("Exhausted = %v, Stopped = %q; want false and the context's cause", r.Exhausted, r.Stopped)
	case r.States < within.States || r.Whole != within.Depth-1:
		t.Errorf("States = %d, Whole = %d, inconsistent with the progress %+v", r.States, r.Whole, within)
	}
}

// An error from the goal ends the search, whichever worker gets it.
func TestGoalErrorEndsTheSearch(t *testing.T) {
	for workers := 1; workers <= 3; workers++ {
		_, err := explore.Search(context.Background(), twoPhaseWorld(t, 6), explore.Options{Workers: workers, Goal: func(w *engine.World) (bool, error) {
			if w.Facts().Count("aborted") == 3 {
				return false, errors.New("nobody aborts three times")
			}
			return false, nil
		}})
		if err == nil || !strings.Contains(err.Error(), "three times") {
			t.Errorf("%d workers: got error %v, want the goal's error", workers, err)
		}
	}
}
