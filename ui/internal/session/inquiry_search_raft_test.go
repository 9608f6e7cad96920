package session

import (
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/engine/explore"
	"synod/internal/testenv"
)

// runToStep lets the cluster run until it has taken so many steps.
func (c cluster) runToStep(step int) {
	for c.Timeline.Cursor().Step < step {
		c.run(time.Millisecond.Seconds())
	}
}

func TestCheckDecidesDefaultRaft(t *testing.T) {
	testenv.NeedLong(t, "it searches five servers")
	for step, states := range map[int]string{0: "113,503", 2: "84,258", 20: "82,534"} {
		c := play(t, "raft", 1)
		c.runToStep(step)
		answer, _ := c.answerSafetyCheck()
		if !strings.HasPrefix(answer.Short, "No: they hold in all "+states) || !strings.Contains(answer.Short, "bare majority and no crash") {
			t.Errorf("step %d: got %q, want a verdict on %s states, with its bounds", step, answer.Short, states)
		}
	}
}

// A late leader of an earlier term would not do. The successor has to inherit the client's entry.
//
//synod:release
func TestSmallestRaftModelHasASecondLeaderAfterACommit(t *testing.T) {
	testenv.NeedLong(t, "it searches five servers")
	hasSuccessor := func(w *engine.World) (bool, error) {
		for commit := range w.Facts().Of("committed") {
			for leader := range w.Facts().Of("leads") {
				if leader.Node != commit.Node && strings.Contains(commit.Value, "pear") && strings.Contains(leader.Value, "pear") {
					return true, nil
				}
			}
		}
		return false, nil
	}

	for _, step := range []int{0, 2, 20, 40} {
		c := play(t, "raft", 1)
		c.runToStep(step)
		model := c.askSmallest(checkplan.StateBudget)
		options := explore.Options{Goal: hasSuccessor, Reads: &engine.Reads{Facts: true}, Budget: checkplan.StateBudget, Reduce: model.Options.Reduce}
		if r, err := explore.Search(t.Context(), model.World, options); err != nil || !r.Found || !model.Report.Exhausted {
			t.Errorf("step %d: got no second leader (error %v), want one in a model that is decided", step, err)
		}
	}
}
