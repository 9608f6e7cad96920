package raft_test

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/engine/history"
	"synod/internal/testenv"
	"synod/paxos/raft"
)

// delayedAck is a script after which S1 leads again, in term 3. A reply of S2 from term 1 is still in
// flight. It acknowledges index 2, where S1 now has another entry. S3 is about to win term 4.
const delayedAck = `
fire S1 beat
deliver S1>S2 append
drop S1>S3
drop S1>S4
drop S1>S5
fire S3 election
deliver S3>S4 vote
deliver S3>S5 vote
deliver S4>S3
deliver S5>S3
deliver S3>S1 append
drop S3>S1
drop S1>S3
drop S3>S2 vote
drop S3>S2 append
drop S3>S4
drop S3>S5
fire S1 election
deliver S1>S4 vote
deliver S1>S5 vote
deliver S4>S1
deliver S5>S1
drop S1>S2 vote
deliver S1>S3 vote
deliver S1>S4 append
deliver S4>S1
deliver S1>S4 append
fire S3 election
deliver S3>S2
deliver S3>S5
deliver S2>S3`

// Like TestEveryRuleIsNeeded, for the mistakes that recur in bug reports.
func TestCommonMistakesAreFound(t *testing.T) {
	exploretest.Table{
		Protocol: raft.Protocol(), Reduce: explore.Reductions{RPC: true},
		Setup: enginetest.Setup{Network: engine.SentSet, Judges: []engine.Property{history.LIN(history.LastRecord)}},
		Rows: []exploretest.Row{
			{Off: "keep-vote", Settings: "noop=false", Menu: budget(0, 1), Property: "ONE-LEADER-PER-EPOCH", Length: 5, Right: 68},
			{Off: "distinct-votes", Settings: "servers=4 noop=false", Menu: budget(0, 1), Property: "ONE-LEADER-PER-EPOCH", Length: 6, Right: 300},
			{Off: "compare-terms", Settings: "noop=false", Start: "S1 log a@1 b@2, S2 log a@1 b@2, S3 log a@1 x@1, S1 leads", Menu: budget(0, 3), Property: "LEADER-COMPLETE", Depth: 5, Length: 5, Right: 231},
			{Off: "keep-entries", Settings: "noop=false", Start: emptyLeader, Calls: "c1 append a", Menu: budget(0, 2), Property: "ACK-DURABLE", Depth: 7, Length: 7, Right: 1_128},
			{Off: "count-voters", Settings: "servers=4 learners=1", Start: emptyLeader, Calls: "c1 append a", Menu: budget(0, 2), Property: "LEADER-COMPLETE", Depth: 5, Length: 5, Right: 696},
			{Off: "commit-before-read", Settings: "clients=2", Start: emptyLeader, Calls: "c1 append a, c2 read via S2", Menu: budget(0, 2), Property: "LIN", Depth: 10, Length: 10},
		},
	}.Run(t)
}

// These mistakes need a reply that is delayed, so a request and its reply are separate steps.
func TestDelayedRepliesMustNotCount(t *testing.T) {
	exploretest.Table{
		Protocol: raft.Protocol(), Setup: enginetest.Setup{Network: engine.SentSet},
		Rows: []exploretest.Row{
			{Off: "current-votes", Settings: "noop=false", Menu: budget(0, 2), Property: "ONE-LEADER-PER-EPOCH", Depth: 7, Length: 7, Right: 8_771},
			{Off: "current-acks", Settings: "servers=5", Start: "S1 log a@1 b@1, S2 log a@1 b@1, S1 leads", Before: delayedAck, OnBag: true, Menu: budget(0, 4), Property: "LEADER-COMPLETE", Depth: 3, Length: 3, Right: 238},
		},
	}.Run(t)
}

// Start states.
const (
	emptyLeader   = "S1 term 1, S1 leads"
	addedTwo      = "S1 log members:S1+S2+S3@1, S2 log members:S1+S2+S3@1"
	settledLeader = "S1 log -@1, S2 log -@1, S1 snapshot 1, S1 leads" // its first entry is committed
)

// confirmedLate is a script after which S1 has answered a read, and the confirmation of S3 for it is
// still in flight.
const confirmedLate = `
call c1 read
deliver c1>S1
deliver S1>S2 confirm
deliver S1>S3 confirm
deliver S2>S1
deliver S1>c1`

// runMistakes runs rows with linearizability among the properties.
func runMistakes(t *testing.T, reduce explore.Reductions, rows []exploretest.Row) {
	exploretest.Table{
		Protocol: raft.Protocol(), Reduce: reduce, Rows: rows,
		Setup: enginetest.Setup{Network: engine.SentSet, Judges: []engine.Property{history.LIN(history.LastRecord)}},
	}.Run(t)
}

func TestMistakesInFigure2AreFound(t *testing.T) {
	runMistakes(t, explore.Reductions{RPC: true}, []exploretest.Row{
		{Off: "request-term", Settings: "noop=false", Menu: budget(0, 1), Property: "ONE-LEADER-PER-EPOCH", Length: 4, Right: 68},
		{Off: "leader-yields", Start: emptyLeader, Calls: "c1 append a", Menu: budget(0, 2), Property: "LOG-MATCH", Depth: 4, Length: 4, Right: 158},
		{Off: "self-vote", Settings: "noop=false", Menu: budget(0, 1), Property: "ONE-LEADER-PER-EPOCH", Length: 4, Right: 68},
		{Off: "refuse-old-candidate", Settings: "noop=false", Start: "S2 log a@1, S3 log a@1", Menu: budget(0, 3), Property: "ONE-LEADER-PER-EPOCH", Depth: 6, Length: 6, Right: 976},
		{Off: "vote-majority", Settings: "servers=4 noop=false", Menu: budget(0, 1), Property: "ONE-LEADER-PER-EPOCH", Length: 4, Right: 300},
		{Off: "check-heartbeat", Settings: "noop=false", Start: "S1 log a@1, S1 leads", Menu: budget(0, 2), Property: "LEADER-COMPLETE", Depth: 4, Length: 4, Right: 67},
		{Off: "compare-entries", Start: "S1 log x@1, S2 term 1, S3 term 1", Menu: budget(0, 2), Property: "SMS", Depth: 5, Length: 5, Right: 97},
		{Off: "drop-suffix", Start: "S1 log x@1 y@1, S2 term 1, S3 term 1", Menu: budget(0, 3), Property: "LOG-MATCH", Depth: 7, Length: 7, Right: 1_920},
		{Off: "skip-duplicates", Start: emptyLeader, Calls: "c1 append a, c1 append b", Menu: budget(0, 1), Property: "LOG-MATCH", Depth: 7, Length: 7, Right: 649},
		{Off: "ack-matched", Start: "S1 log x@1, S2 term 2, S2 leads", Calls: "c1 append a via S2", Menu: budget(0, 3), Property: "LEADER-COMPLETE", Depth: 6, Length: 6, Right: 773},
		{Off: "match-from-reply", Start: emptyLeader, Calls: "c1 append a", Menu: budget(0, 2), Property: "LEADER-COMPLETE", Depth: 6, Length: 6, Right: 877},
		{Off: "reset-match", Menu: budget(0, 2), Property: "LEADER-COMPLETE", Depth: 4, Length: 4, Right: 206},
		{Off: "commit-majority", Menu: budget(0, 2), Property: "LEADER-COMPLETE", Depth: 4, Length: 4, Right: 206},
		{Off: "replay-committed", Menu: budget(1, 2), Property: "SMS", Depth: 6, Length: 6, Right: 3_950},
	})
}

//synod:release
func TestMistakesInExtensionsAreFound(t *testing.T) {
	testenv.NeedLong(t, "the searches are deep")
	runMistakes(t, explore.Reductions{RPC: true}, []exploretest.Row{
		{Off: "clear-tally", Settings: "servers=5 noop=false", Menu: budget(0, 2), Property: "ONE-LEADER-PER-EPOCH", Depth: 7, Length: 7, Right: 67_847},
		{Off: "pre-vote-tally", Settings: "servers=4 pre-vote=true noop=false", Menu: budget(0, 1), Property: "ONE-LEADER-PER-EPOCH", Depth: 8, Length: 8, Right: 2_905},
		{Off: "snapshot-term", Settings: "compact-every=1", Start: "S1 log a@1, S2 log a@1, S3 log a@1", Menu: budget(0, 3), Property: "LEADER-COMPLETE", Depth: 6, Length: 6, Right: 1_836},
		{Off: "snapshot-config", Settings: "members=1", Start: addedTwo + ", S1 snapshot 1", Menu: budget(1, 2), Property: "ONE-LEADER-PER-EPOCH", Depth: 4, Length: 4, Right: 116},
		{Off: "restore-config", Settings: "members=1", Start: addedTwo, Menu: budget(1, 2), Property: "ONE-LEADER-PER-EPOCH", Depth: 4, Length: 4, Right: 118},
		{Off: "commit-before-change", Settings: "servers=4 members=4", Start: "S1 log members:S1+S2+S3@1, S2 term 1, S3 term 1, S4 term 1", Calls: "c1 remove-member S1 via S2", Menu: budget(0, 3), Property: "LEADER-COMPLETE", Depth: 9, Length: 9, Right: 64_189},
		{Off: "count-members", Settings: "servers=4 members=4", Start: "S1 log members:S2+S3+S4@1 a@1, S2 log members:S2+S3+S4@1 a@1, S3 log members:S2+S3+S4@1, S1 leads", Menu: budget(0, 2), Property: "LEADER-COMPLETE", Depth: 4, Length: 4, Right: 200},
		{Off: "request-once", Settings: "servers=1", Start: emptyLeader, Calls: "c1 append a, c1 append b, c1 read", Menu: budget(0, 1), Property: "LIN", Length: 10, Right: 321},
		{Off: "unknown-outcome", Start: emptyLeader, Calls: "c1 append a, c1 read via S2", Menu: budget(0, 2), Property: "LIN", Depth: 13, Length: 13, Right: 100_290},
		{Off: "keep-uncommitted", Start: emptyLeader, Settings: "noop=false", Calls: "c1 append a", Menu: budget(0, 3), Property: "LEADER-COMPLETE", Depth: 7, Length: 7, Right: 4_027},
		{Off: "own-entry", Start: emptyLeader, Calls: "c1 append a, c1 read via S2", Menu: budget(0, 2), Property: "LIN", Depth: 12, Length: 12, Right: 65_390},
		{Off: "read-majority", Start: settledLeader, Calls: "c1 append a via S2, c1 read", Menu: budget(0, 2), Property: "LIN", Depth: 10, Length: 10, Right: 43_223},
		{Off: "read-round", Settings: "clients=2", Start: settledLeader, Before: confirmedLate, OnBag: true, Calls: "c2 append a via S2, c2 read", Menu: budget(0, 2), Property: "LIN", Depth: 11, Length: 11, Right: 59_472},
	})
	runMistakes(t, explore.Reductions{}, []exploretest.Row{
		{Off: "skip-covered", Settings: "servers=2 compact-every=1", Start: emptyLeader, Calls: "c1 append a, c1 append b", Menu: budget(0, 1), Property: "LOG-MATCH", Depth: 11, Length: 11, Right: 1_315},
		{Off: "fresh-read-id", Settings: "noop=false", Start: "S1 log -@1, S2 log -@1, S3 log -@1, S1 snapshot 1, S1 leads", Calls: "c1 transfer S2, c1 read, c1 append a via S2, c1 read", Menu: &engine.Menu{NoFire: true}, Property: "LIN", Depth: 23, Length: 23, Right: 220_192},
		{Off: "term-rises", Start: "S1 log a@1, S2 log a@1, S3 log a@1, S1 leads", Settings: "noop=false", Menu: budget(0, 2), Property: "ONE-LEADER-PER-EPOCH", Depth: 9, Length: 9, Right: 3_741},
	})
}

// Only a leader commits by counting replicas, with or without these rules.
func TestMistakesInCommittingAreTheLeaders(t *testing.T) {
	for _, id := range []string{"commit-own-term", "commit-majority"} {
		if got := raft.Protocol().Rule(id).Off; !strings.HasPrefix(got, "A leader commits") {
			t.Errorf("without %s: got %q, want a sentence about what a leader commits", id, got)
		}
	}
}
