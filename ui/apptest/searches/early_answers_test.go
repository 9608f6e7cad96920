package searches_test

import (
	"context"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/internal/testenv"
	"synod/ui/internal/modelcheck"
)

// A counterexample from a random run is reported at once, and is kept if the search for the
// shortest one is cancelled.
func TestRandomCounterexampleIsReportedEarly(t *testing.T) {
	for _, name := range testenv.Sample(t, []string{"last-in-sync", "serial-reads-disagree", "votes-ignored"}, 3) {
		w := startWithFaults(t, name, 3, 1)
		ctx, cancel := context.WithCancel(context.Background())
		defer cancel()
		early := 0
		o := explore.Options{Workers: 1, Early: func(e explore.Early) {
			early++
			if !e.Found() || !e.Dice {
				t.Errorf("%s: nothing was found", name)
			}
			cancel()
		}}
		r, err := explore.Search(ctx, w, o)
		if err != nil {
			t.Fatal(err)
		}
		if early != 1 || r.Broken == nil || !r.Longer || r.Stopped == "" {
			t.Fatalf("%s: got %d early answers, broken %v, longer %v; want 1, true, true", name, early, r.Broken != nil, r.Longer)
		}
		run, err := modelcheck.Run(w.On(engine.Bag), r.Trace)
		if err != nil {
			t.Fatalf("%s: the run cannot be taken: %v", name, err)
		}
		if at, err := firstViolation(w.On(engine.Bag), run, r.Broken.ID); err != nil || at != len(run)-1 {
			t.Errorf("%s: a run of %d steps violates the property at index %d, want the last (error: %v)", name, len(run), at, err)
		}
		at, why := w.On(engine.Bag), ""
		for _, c := range run {
			next, step, err := at.Take(c)
			if err != nil {
				t.Fatal(name, err)
			}
			at, why = next, step.Verdict(r.Broken, next).Why
		}
		if why != r.Why {
			t.Errorf("%s: the run says %q, the answer %q", name, why, r.Why)
		}
		if answer := modelcheck.Say(r, w, modelcheck.About{}); !strings.Contains(strings.Join(answer.More, " "), "A shorter run may exist") {
			t.Errorf("%s: answer = %+v, want a note that a shorter run may exist", name, answer)
		}
	}
}

// The preliminary searches do not change the final result. If the counterexample needs a request
// and its reply to be separate steps, the preliminary "no" is overturned, and the answer says so.
func TestPreliminarySearchesKeepResult(t *testing.T) {
	testenv.NeedLong(t, "runs two complete searches, for half a minute")
	w := startWithFaults(t, "number-used-twice", 2, 2)
	var whole string
	for _, staged := range []bool{false, true} {
		o := explore.Options{Full: true, Reduce: explore.Reductions{Advisory: true, Sinks: true}}
		if staged {
			o.Early = func(explore.Early) {}
		}
		r, err := explore.Search(context.Background(), w, o)
		if err != nil {
			t.Fatal(err)
		}
		got := fmt.Sprint(r.States, r.Steps, r.Depth, r.Length, enginetest.Lines(r.Trace))
		if whole == "" {
			whole = got
		}
		if got != whole {
			t.Errorf("in stages %s, and at once %s", got, whole)
		}
		if overturned := slices.ContainsFunc(modelcheck.Say(r, w, modelcheck.About{}).More, func(line string) bool { return strings.Contains(line, "searches missed this run") }); overturned != staged {
			t.Errorf("staged %v: overturned %v after %d stages", staged, overturned, len(r.Early))
		}
	}
}

// If no preliminary search finishes, the depth they covered is reported early.
func TestPartialDepthIsReportedEarly(t *testing.T) {
	testenv.NeedLong(t, "visits over 400,000 states")
	var early []string
	o := explore.Options{MaxStates: 400_000, Reduce: explore.Reductions{Advisory: true, Sinks: true}, Early: func(e explore.Early) { early = append(early, modelcheck.DescribeInterim(e)) }}
	if _, err := explore.Search(context.Background(), startWithFaults(t, "literal-paxos", 2, 1), o); err != nil {
		t.Fatal(err)
	}
	if len(early) == 0 || !regexp.MustCompile(`^Nothing found in random runs, or in any run of up to \d+ steps, with 2 crashes, 1 cut …$`).MatchString(early[0]) {
		t.Errorf("early answers = %q, want the first to give the depth covered so far", early)
	}
}

// A search that is cancelled before it catches up with the preliminary ones reports their progress.
func TestCancelledSearchKeepsPreliminaryProgress(t *testing.T) {
	testenv.NeedLong(t, "visits over 200,000 states")
	ctx, stop := context.WithCancelCause(context.Background())
	o := explore.Options{Reduce: explore.Reductions{Advisory: true, Sinks: true}, Early: func(explore.Early) { stop(errors.New("cancelled by test")) }}
	r, err := explore.Search(ctx, startWithFaults(t, "literal-paxos", 2, 1), o)
	if err != nil {
		t.Fatal(err)
	}
	if r.Stopped != "cancelled by test" || r.States < 200_000 || r.Whole < 5 {
		t.Errorf("stopped by %s after %d worlds, every run of up to %d steps tried", r.Stopped, r.States, r.Whole)
	}
}

// An inconclusive answer suggests how to shrink the fault model.
func TestInconclusiveAnswerSuggestsSmallerBudget(t *testing.T) {
	w := startWithFaults(t, "basic-paxos", 2, 1)
	r, err := explore.Search(context.Background(), w, explore.Options{MaxStates: 100})
	if err != nil {
		t.Fatal(err)
	}
	if answer := strings.Join(modelcheck.Say(r, w, modelcheck.About{}).More, " "); !strings.Contains(answer, "allow fewer than 2 crashes, or no cut") {
		t.Errorf("answer = %q, want advice to allow fewer crashes or no cut", answer)
	}
}
