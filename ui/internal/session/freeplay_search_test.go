package session

import (
	"strings"
	"testing"

	"synod/engine/timeline"
	"synod/internal/testenv"
)

// walkToAnswer answers a query, and steps through the run that it finds.
func (c cluster) walkToAnswer(search func() SearchResult, err error) (lastMsg string) {
	c.t.Helper()
	if err != nil {
		c.t.Fatal(err)
	}
	answer, _, err := c.Inquiry.StoreResult(search())
	if err != nil || !c.Inquiry.OffersFoundRun() {
		c.t.Fatalf("answer = %q, %v; want a run", answer.Short, err)
	}
	for c.Inquiry.AddFoundRun(); c.Timeline.Next() != nil; {
		c.Forward()
	}
	return c.DescribeViolation(c.Timeline.Cursor())
}

func TestSearchFromFreePlayUsesTheClientsRequests(t *testing.T) {
	testenv.NeedLong(t, "the search is large")
	c := play(t, "paxos -adopt-highest-vote", 1)
	if msg := c.walkToAnswer(c.Inquiry.StartSafetyQuery()); !strings.HasPrefix(msg, "✗") {
		t.Errorf("the counterexample ends with %q, want a violation", msg)
	}
}

func TestSearchFromALongRunOpensABranchThatRunsOn(t *testing.T) {
	c := play(t, "raft servers=3", 1)
	for c.Timeline.Cursor().Step < 3*timeline.Window {
		c.run(10)
	}
	c.do("crash " + string(c.leader()))
	c.run(4)
	c.walkToAnswer(c.Inquiry.StartReachabilityQuery(`leader() != ""`))
	c.wantProgress(2, 120)
	if msg := openText(t, c.Journal.Text()).PlayTo(AtEnd); msg != "" {
		t.Errorf("the recording does not replay: %s", msg)
	}
}
