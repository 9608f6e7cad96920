package card

import (
	"testing"

	"synod/paxos/ballot"
)

func TestShortNackComparesItsBallotsTruly(t *testing.T) {
	low, high := ballot.Ballot{Round: 1, By: "P1"}, ballot.Ballot{Round: 2, By: "P2"}
	for _, c := range []struct {
		rejected, promised ballot.Ballot
		want               string
	}{
		{low, high, "< 2.P2"},
		{low, low, "= 1.P1"},  // a repeated Prepare
		{high, low, "> 1.P1"}, // an Accept that was not prepared, where only the promised ballot is accepted
	} {
		payloads := Nack(c.rejected, c.promised).Payload
		if got := payloads[len(payloads)-1]; got != c.want {
			t.Errorf("Nack(%s, %s) ends with %q, want %q", c.rejected, c.promised, got, c.want)
		}
	}
}
