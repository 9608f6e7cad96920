package prose_test

import (
	"slices"
	"strings"
	"testing"

	"synod/internal/prose"
)

func TestSentencesEndWhereAReaderEndsThem(t *testing.T) {
	for _, marked := range []string{ // "|" follows each sentence but the last
		"It cannot.| A2 has promised 1.P2.| c1 waits.",
		"Paxos vs. Raft: both need a majority.| Next week we compare them.",
		"Ask Dr. Lamport, e.g. about Fig. 2 (i.e. Phase 1).| See Terry et al. 1994.",
		"P1 proposes Fig.| A1 accepts fig.| 2 votes are enough.",
		"It takes 5 ms.| Then come votes, acks etc. and a reply, etc.| Done.",
		"1. Prepare.| 2. Accept.",
		"1. Prepare 2. Accept 3. Learn.| That is all.",
		"Two phases: 1. Prepare, 2. Accept.| That is all.",
		"Votes: 1.| It needs 2 more.| It waits.",
		"Can it fail?| No!| Why?| c1 says \"wait.\"| (It does.)| The end.",
		"A1 accepts hello! in 1.P1.| B keeps why? [1 0 0].",
		"Press ? For help, or . to reveal.",
		"可以吗？|可以。|好。",
	} {
		want := strings.Split(strings.ReplaceAll(marked, "| ", "|"), "|")
		if got := slices.Collect(prose.Sentences(strings.ReplaceAll(marked, "|", ""))); !slices.Equal(got, want) {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestFirstSentencesKeepsAtLeastOne(t *testing.T) {
	const text = "A vs. B. Two. Three."
	for length, want := range map[int]string{0: "A vs. B.", 12: "A vs. B.", 13: "A vs. B. Two.", 20: text} {
		if got := prose.FirstSentences(text, length); got != want {
			t.Errorf("FirstSentences(%d) = %q, want %q", length, got, want)
		}
	}
}
