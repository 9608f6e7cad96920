package command_test

import (
	"os"
	"strings"
	"testing"

	"synod/ui/internal/session/command"
)

// captionTerms lists the technical terms in each protocol's captions. After "=" is a word that the answer must have,
// if that is not the term itself.
var captionTerms = []struct{ protocol, state, terms string }{
	{"paxos", "P0", `accept, accepted, acceptor, adopt, ballot, blocked, chosen, client, cluster, crash, cut, delayed, disk,
		drop, duplicated=duplicate, free, heal, healed=heal, flight, learn, learner, link, message, partitioned=partition,
		preempted=preempt, promise, promised, propose, proposer, quorum, restart, retry=starts again, value, violated, vote`},
	{"quorum", "S0", `ack, acknowledged=acknowledge, behind, blocked, clock, concurrent, context, coordinator, copy, counter, data centre, delete=tombstone, descends,
		detector, digest, diverge, dot, fallback, get, handoff=hand-off, hash, hint, hinted handoff, key, level, LOCAL_ONE, LOCAL_QUORUM,
		merge, node, overlap, primaries, put, quorum, read, repair, replica, ring, sibling, sloppy, speculative, stale, suspect,
		timeout, timestamp, tombstone, unknown, value, vector, version, virtual node, vnode, write`},
}

func TestTermsOfTheCaptionsAreDefined(t *testing.T) {
	catalogue, err := os.ReadFile("../../../apptest/testdata/captions/shapes.txt")
	if err != nil {
		t.Fatal(err)
	}

	for _, c := range captionTerms {
		var captions strings.Builder
		for line := range strings.Lines(string(catalogue)) {
			if _, sentence, ok := strings.Cut(line, " "+c.protocol+": "); ok {
				captions.WriteString(strings.ToLower(sentence))
			}
		}

		s := openState(t, c.state)
		for entry := range strings.SplitSeq(strings.ToLower(c.terms), ",") {
			term, want, ok := strings.Cut(strings.TrimSpace(entry), "=")
			if !ok {
				want = term
			}
			if !strings.Contains(captions.String(), term) {
				t.Errorf("got no caption of %s with %q, want only terms that occur", c.protocol, term)
			}

			got := command.Parse("what is "+term, s, command.Screen)
			if !strings.Contains(strings.ToLower(strings.Join(got.Definitions, " ")), want) {
				t.Errorf("what is %s, in %s: got %+v, want a definition with %q", term, c.protocol, got, want)
			}
		}
	}
}

// The catalogue is a sample, which has no request at this level.
func TestLevelForEveryDataCentreIsDefined(t *testing.T) {
	got := command.Parse("what is each_quorum", openState(t, "S0"), command.Screen)
	if !strings.Contains(strings.Join(got.Definitions, " "), "EACH_QUORUM") {
		t.Errorf("got %+v, want a definition of EACH_QUORUM", got)
	}
}
