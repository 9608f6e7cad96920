package ballot_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"synod/internal/testenv"
	"synod/paxos/ballot"
)

func TestBallotsAreOrdered(t *testing.T) {
	order := []ballot.Ballot{{}, {1, "P1"}, {1, "P2"}, {2, "P1"}, {2, "P9"}, {10, "P1"}}
	for i, a := range order {
		for j, b := range order {
			if a.Less(b) != (i < j) {
				t.Errorf("%v.Less(%v) = %v, want %v", a, b, a.Less(b), i < j)
			}
		}
		if a != (ballot.Ballot{}) && ballot.Parse(a.String()) != a {
			t.Errorf("Parse(%q) = %v, want %v", a.String(), ballot.Parse(a.String()), a)
		}
	}
}

func FuzzParse(f *testing.F) {
	for _, s := range []string{"1.P1", "-", "", "2", "x.P1", "3.", ".P1", "-1.S2"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		if b := ballot.Parse(s); b != (ballot.Ballot{}) && ballot.Parse(b.String()) != b {
			t.Errorf("Parse(%q) = %v after a round trip, want %v", s, ballot.Parse(b.String()), b)
		}
	})
}

var voteGen = rapid.Custom(func(t *rapid.T) ballot.Vote {
	return ballot.Vote{ballot.Ballot{rapid.IntRange(1, 3).Draw(t, "round"), "P1"}, rapid.SampledFrom([]string{"x", "y"}).Draw(t, "value")}
})

// The reference implementation is a map from slot to last vote.
func TestVotesKeepLastVotePerSlot(t *testing.T) {
	testenv.CheckProperty(t, func(t *rapid.T) {
		var votes ballot.Votes
		reference := map[int]ballot.Vote{}
		for range rapid.IntRange(0, 8).Draw(t, "votes") {
			slot, vote := rapid.IntRange(1, 5).Draw(t, "slot"), voteGen.Draw(t, "vote")
			before, text := votes, votes.String()
			votes, reference[slot] = votes.With(slot, vote), vote
			if before.String() != text {
				t.Fatalf("%s was changed in place", text)
			}
		}
		last := 0
		for slot := range 7 {
			if votes.At(slot) != reference[slot] {
				t.Fatalf("slot %d: got %v, want %v", slot, votes.At(slot), reference[slot])
			}
			if reference[slot].Cast() {
				last = slot
			}
			want := slices.DeleteFunc(slices.Clone(votes), func(e ballot.Entry) bool { return e.Slot < slot })
			if got := votes.From(slot); !slices.Equal(got, want) {
				t.Fatalf("From(%d) = %v, want %v", slot, got, want)
			}
		}
		if votes.Last() != last || len(votes) != len(reference) {
			t.Fatalf("got %v, want %v", votes, reference)
		}
	})
}

// The vote with the higher ballot wins in each slot, whichever report arrives first.
func TestHighestMergesPerSlot(t *testing.T) {
	a := ballot.Votes{{1, ballot.Vote{ballot.Ballot{1, "P1"}, "x"}}, {3, ballot.Vote{ballot.Ballot{2, "P2"}, "y"}}}
	b := ballot.Votes{{1, ballot.Vote{ballot.Ballot{2, "P2"}, "z"}}, {2, ballot.Vote{ballot.Ballot{1, "P1"}, "x"}}, {3, ballot.Vote{ballot.Ballot{1, "P1"}, "x"}}}
	const want = "1: 2.P2 z, 2: 1.P1 x, 3: 2.P2 y"
	if a.Highest(b).String() != want || b.Highest(a).String() != want {
		t.Errorf("got %v and, reversed, %v; want %s", a.Highest(b), b.Highest(a), want)
	}
}

// Under every correct combination of rules, an acceptor never votes below its promise, and its
// promise never decreases.
func TestCorrectRulesSatisfyP1a(t *testing.T) {
	testenv.CheckProperty(t, func(t *rapid.T) {
		r := ballot.Rules{CheckPromise: true, RaiseOnAccept: rapid.Bool().Draw(t, "raise"), KeepHighestVote: true, EqualOnly: rapid.Bool().Draw(t, "equal")}
		r.Answer = rapid.SampledFrom([]ballot.Answer{ballot.Strict, ballot.OrEqual, ballot.Always}).Draw(t, "answer")
		var promised, top ballot.Ballot
		var voted ballot.Vote
		for range 6 {
			n := voteGen.Draw(t, "n")
			if rapid.Bool().Draw(t, "prepare") && r.MayPromise(promised, n.Ballot) {
				promised = n.Ballot
			} else if r.MayVote(promised, n.Ballot) {
				if n.Ballot.Less(promised) {
					t.Fatalf("a vote in %v after %v was promised", n.Ballot, promised)
				}
				promised, voted = r.Raise(promised, n.Ballot), r.Keep(voted, n)
			}
			if promised.Less(top) {
				t.Fatalf("the promise went down from %v to %v", top, promised)
			}
			top = promised
		}
	})
}
