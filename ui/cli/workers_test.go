package cli

import (
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/searchplan"
)

func TestVerdictUnderMaxStatesIgnoresTheWorkers(t *testing.T) {
	testenv.NeedLong(t, "it runs the follow-up searches twice")
	useEmptyHome(t)
	defer func(states int) { followUpStates = states }(followUpStates)
	followUpStates = searchplan.FollowUpBudget

	want, _ := runMain("check", "raft-figure-8", "--max-states", "15000", "--workers", "1")
	if got, output := runMain("check", "raft-figure-8", "--max-states", "15000", "--workers", "2"); got != want {
		t.Errorf("got status %d with two workers, want %d as with one:\n%s", got, want, output)
	}
}
