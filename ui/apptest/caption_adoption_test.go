package apptest

import (
	"testing"

	"synod/internal/testenv"
)

// Both promises report the same vote here, so P2 could tell that the value is chosen.
func TestAdoptionOfAChosenValueGivesTheOverlap(t *testing.T) {
	const (
		choose = "; deliver P1>A1; deliver P1>A2; deliver A1>P1; deliver A2>P1; deliver P1>A1 accept; deliver P1>A2 accept; "
		adopt  = "call P2 propose fig; deliver P2>A1; deliver P2>A2; deliver A1>P2; deliver A2>P2"
	)
	for _, value := range testenv.Sample(t, []string{"pear", "tiramisu"}, 2) {
		captionCase{"paxos", 1, "call P1 propose " + value + choose + adopt, "because quorums overlap.", "cannot tell"}.check(t, false)
	}
}
