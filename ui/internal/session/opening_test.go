package session

import (
	"slices"
	"testing"
	"time"

	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/freeplay/playbook"
)

const openingStore = "quorum opening=conflict"

// findOverlap returns the first point at which two requests are pending, or nil.
func findOverlap(c cluster) *timeline.Point {
	line := c.Timeline.Line()
	i := slices.IndexFunc(line, func(p *timeline.Point) bool { return len(p.State().History().AllPending()) > 1 })
	if i < 0 {
		return nil
	}
	return line[i]
}

func TestOpeningHasOneConflict(t *testing.T) {
	for _, settings := range testenv.Sample(t, []string{"", "nodes=5", "n=5 r=3 w=3", "n=4 r=3 w=3", "clients=3", "versions=lww"}, 3) {
		c := play(t, openingStore+" "+settings, 3)
		c.Elapse(2 * time.Minute)
		overlaps := 0
		for _, p := range c.Timeline.Line()[1:] {
			if len(p.State().History().AllPending()) == 2 && len(p.Parent.State().History().AllPending()) == 1 {
				overlaps++
			}
		}
		if overlaps != 1 {
			t.Errorf("%q: got %d pairs of simultaneous requests, want 1", settings, overlaps)
		}
	}
}

func TestOpeningLeavesADisturbedStoreAlone(t *testing.T) {
	for _, input := range testenv.Sample(t, []string{"crash C", "partition C", "call c2 put hat red"}, 3) {
		c := play(t, openingStore, 1)
		c.Elapse(3 * time.Second)
		c.Execute(input)
		since := c.Timeline.Cursor().Step
		c.Elapse(time.Minute)
		for _, p := range c.Timeline.Line()[since+1:] {
			if len(p.State().History().AllPending()) > len(p.Parent.State().History().AllPending()) && len(p.Parent.State().History().AllPending()) > 0 {
				t.Errorf("after %q, a client joins another's request at step %d", input, p.Step)
			}
		}
	}
}

func TestUsersRequestEndsTheOpeningUntilItIsUndone(t *testing.T) {
	c := play(t, openingStore, 1)
	c.Execute("call c1 put lunch pear via dev1") // just what c1 would ask a little later
	c.Elapse(time.Minute)
	if p := findOverlap(c); p != nil {
		t.Fatalf("two requests overlap at step %d", p.Step)
	}

	c.Undo()
	c.Elapse(time.Minute)
	if findOverlap(c) == nil {
		t.Error("got no conflict after the undo")
	}
}

func TestConflictIsTheFirstOfferAfterTheOpening(t *testing.T) {
	challenges := playbook.Of("quorum").Challenges
	for seed := range testenv.Pick[uint64](3, 20) {
		c := play(t, openingStore, seed+1)
		isOffered := func(challenge playbook.Challenge) bool { _, ok := c.Lesson.SuggestChallenge(&challenge); return ok }
		for c.Timeline.Cursor().Step < 200 && !slices.ContainsFunc(challenges, isOffered) {
			c.Step()
		}

		first := slices.IndexFunc(challenges, isOffered)
		if first < 0 || challenges[first].Title != "Can you make two writes conflict?" {
			t.Fatalf("seed %d: got the offer %d, want the conflict", seed+1, first)
		}
		if merge := c.Timeline.Cursor().World.History().Ops()[7]; merge.Name != "put" || merge.Outcome.String() != "ok" {
			t.Errorf("seed %d: the offer comes before the merge has succeeded", seed+1)
		}

		c.begin(&challenges[first])
		status, moves := c.followHints(time.Second)
		if status.Verdict != playbook.Met || moves != 2 {
			t.Errorf("seed %d: got the verdict %v after %d moves, want success after 2", seed+1, status.Verdict, moves)
		}
		if isOffered(challenges[first]) {
			t.Errorf("seed %d: the conflict is offered again after the user has made one", seed+1)
		}
	}
}
