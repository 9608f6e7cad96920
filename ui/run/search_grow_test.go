package run

import (
	"math/rand/v2"
	"strings"
	"testing"

	"synod/engine/explore"
	"synod/internal/testenv"
	"synod/ui/ask"
	"synod/ui/internal/playback/workload"
)

// askSmallest returns the question of w at the cursor, stopped as soon as it has any result.
func (c cluster) askSmallest(budget int) *ask.Case {
	c.t.Helper()
	if _, err := c.CanBreak(); err != nil {
		c.t.Fatal(err)
	}

	q := c.Asked
	q.model.Options.Budget = budget
	q.model.Options.Early = func(explore.Early) { q.cancel() }
	if _, err := q.model.Grow(q.ctx, true); err != nil {
		c.t.Fatal(err)
	}
	return q.model
}

func TestSmallestQuestionNeedsTheCentralRule(t *testing.T) {
	for _, settings := range []string{"paxos -adopt-highest-vote", "quorum r=1 w=1", "multi-paxos -adopt-highest-vote", "raft servers=3 -up-to-date"} {
		asked := play(t, settings, 1).askSmallest(workload.StateBudget)
		if asked.Report.Broken == nil || asked.Menu.Crashes != 0 {
			t.Errorf("%s: got %q with %d crashes, want a counterexample to the first question", settings, ask.Say(asked.Report, asked.World, asked.About).Short, asked.Menu.Crashes)
		}
	}
}

func TestSmallestQuestionFinishesAtRandomMoments(t *testing.T) {
	const twoSeconds = workload.StateBudget / 5
	random := rand.New(rand.NewPCG(1, 2))
	for _, protocol := range []string{"paxos", "quorum"} {
		for seed := range uint64(testenv.Pick(2, 5)) {
			c := play(t, protocol, 1+seed)
			c.run(float64(random.IntN(20)))
			if r := c.askSmallest(twoSeconds).Report; !r.Exhausted || r.Vacuous() {
				t.Errorf("%s, seed %d: got no verdict in %d states", protocol, 1+seed, r.States)
			}
		}
	}
}

func TestUnfinishedQuestionSaysWhatWasTried(t *testing.T) {
	asked := play(t, "paxos", 1).askSmallest(10)
	const want = "Not decided: the search with 2 requests (propose), ballots up to 1 and no crash"
	if got := ask.Say(asked.Report, asked.World, asked.About).Short; !strings.HasPrefix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSecondCheckSearchesOnWithoutABudget(t *testing.T) {
	c := play(t, "paxos -adopt-highest-vote", 1)
	search, _ := c.CanBreak()
	c.Asked.cancel() // stands for a budget that is spent
	if answer, _, err := c.Learn(search()); err != nil || !strings.HasSuffix(answer.Short, msgSearchOn) {
		t.Fatalf("got %q, %v; want an offer to search on", answer.Short, err)
	}

	if msg := c.walkToAnswer(c.CanBreak()); !strings.HasPrefix(msg, "✗") || c.Asked.model.Menu.Crashes != 1 {
		t.Errorf("the second search ends with %q, want a violation in the whole question", msg)
	}
}
