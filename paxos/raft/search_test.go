package raft_test

import (
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/explore"
	"synod/engine/explore/exploretest"
	"synod/engine/history"
	"synod/paxos/raft"
)

// budget returns a fault model with the given number of crashes and the given highest term.
func budget(crashes, terms int) *engine.Menu {
	return &engine.Menu{Crashes: crashes, Bounds: []engine.Bound{{Limit: "terms", N: terms}}}
}

// figure8 is stage (b) of figure 8 in the paper, after S5 has campaigned in one more term.
const figure8 = "S1 log a@1 b@2, S2 log a@1 b@2, S3 log a@1, S4 log a@1, S5 log a@1 c@3, S1 term 3, S2 term 4, S3 term 4, S4 term 4, S5 term 4"

// figure8c is stage (c): S1 leads again and has replicated b to S3.
const figure8c = "S1 log a@1 b@2, S2 log a@1 b@2, S3 log a@1 b@2, S4 log a@1, S5 log a@1 c@3, S1 term 4, S2 term 4, S3 term 4, S4 term 5, S5 term 4, S1 leads"

// staleLeader is a script after which S1 leads term 1 with its first entry committed, and does not
// know that S2 leads term 2.
const staleLeader = `
fire S1 election
deliver S1>S2 vote
deliver S2>S1
deliver S1>S2 append
deliver S2>S1
drop S1>S3 vote
drop S1>S3 append
fire S2 election
deliver S2>S3 vote
deliver S3>S2`

// leaseAcquired is a script after which S1 holds a read lease, confirmed by S2.
const leaseAcquired = `
fire S1 beat
deliver S1>S2 append
deliver S2>S1
call c2 read
deliver c2>S1
deliver S1>S2 confirm
deliver S2>S1
deliver S1>c2`

// snapshotInFlight is a script after which S2 has the entry that a snapshot on its way to it covers.
const snapshotInFlight = `
fire S1 beat
deliver S1>S3
deliver S3>S1
deliver S1>S2
deliver S2>S1
fire S1 compact
fire S1 beat
deliver S1>S2 append
deliver S2>S1`

// leaseSettings enables lease reads.
const leaseSettings = "clients=2 check-quorum=true reads=lease"

// noQuorumChecks returns a fault model without crashes or quorum checks, up to the given term.
func noQuorumChecks(terms int) *engine.Menu {
	return &engine.Menu{Bounds: []engine.Bound{{Limit: "terms", N: terms}, {Limit: "quorum-checks", N: 0}}}
}

// Each row switches one rule off and then on, under the smallest fault model that shows the
// difference. A length counts a request and its reply as one step. State counts change only if the
// rules or the fault model do.
func TestEveryRuleIsNeeded(t *testing.T) {
	exploretest.Table{
		Protocol: raft.Protocol(), Reduce: explore.Reductions{RPC: true},
		Setup: enginetest.Setup{Network: engine.SentSet, Judges: []engine.Property{history.LIN(history.LastRecord)}},
		Rows: []exploretest.Row{
			{Off: "one-vote", Settings: "noop=false", Menu: budget(0, 1), Property: "ONE-LEADER-PER-EPOCH", Length: 4, Right: 68},
			{Off: "persist-vote", Settings: "noop=false", Menu: budget(1, 1), Property: "ONE-LEADER-PER-EPOCH", Length: 5, Right: 247},
			{Off: "up-to-date", Menu: budget(0, 2), Property: "LEADER-COMPLETE", Length: 5, Right: 48_630},
			{Off: "persist-log", Menu: budget(1, 2), Property: "LEADER-COMPLETE", Depth: 8, Length: 6, Right: 19_788},
			{Off: "refuse-old-term", Menu: budget(0, 2), Property: "LEADER-COMPLETE", Length: 5, Right: 48_630},
			{Off: "check-previous", Start: "S1 log a@1 b@1, S2 log a@1 c@2, S3 log a@1", Menu: budget(0, 3), Property: "LOG-MATCH", Length: 3, Right: 15_854},
			{Off: "commit-own-term", Settings: "servers=5 noop=false", Start: figure8, Menu: budget(0, 5), Property: "LEADER-COMPLETE", Depth: 9, Length: 9, Right: 24_743},
			{Off: "commit-own-term", Settings: "servers=5 noop=false", Start: figure8c, Menu: budget(0, 5), Property: "LEADER-COMPLETE", Length: 6, Right: 20_107},
			{Off: "cap-commit", Settings: "noop=false", Start: "S1 log a@1 b@2, S2 log a@1 b@2, S3 log a@1 x@1, S1 leads", Menu: budget(0, 2), Property: "SMS", Length: 4, Right: 70},
			{Off: "persist-term", Settings: "noop=false", Start: threeServers, Calls: "c1 append a", Menu: budget(1, 2), Depth: 7, Property: "LEADER-COMPLETE", Length: 6, Right: 6_730},
			{Off: "keep-tail", Settings: "noop=false compact-every=1", Start: "S1 log a@1, S3 log a@1, S1 leads", Before: snapshotInFlight, OnBag: true, Calls: "c1 append b", Menu: budget(0, 2), Depth: 7, Property: "ACK-DURABLE", Length: 6, Right: 3_518},
			{Off: "leader-heard", Settings: leaseSettings, Start: threeServers, Before: leaseAcquired, OnBag: true, Calls: "c2 append a via S3, c1 read", Menu: noQuorumChecks(2), Property: "LIN", Length: 9, Right: 118_055},
			{Off: "read-index", Settings: "clients=2", Before: staleLeader, OnBag: true, Calls: "c1 append a via S2, c2 read via S1", Menu: budget(0, 2), Depth: 8, Property: "LIN", Length: 8, Right: 11_388},
			{Off: "drop-lease", Settings: leaseSettings, Start: threeServers, Before: leaseAcquired + "\ncall c2 transfer S2\ndeliver c2>S1\ndeliver S1>c2", OnBag: true, Calls: "c2 append a via S2, c1 read", Menu: noQuorumChecks(2), Depth: 9, Property: "LIN", Length: 9, Right: 35_392},
			{Off: "quiet-restart", Settings: leaseSettings, Start: threeServers, Before: leaseAcquired + "\ncrash S2\nrestart S2", OnBag: true, Calls: "c2 append a via S3, c1 read", Menu: noQuorumChecks(2), Property: "LIN", Length: 9, Right: 118_055},
		},
	}.Run(t)
}

// Start states. A single server is enough to show the failures of locks and queues.
const (
	singleServer = "S1 log -@1, S1 leads"
	threeServers = "S1 log -@1, S2 log -@1, S3 log -@1, S1 leads"
)

// twoRemoved is a script that removes two of three members in turn. S2 has logged the second
// change, and crashes and restarts before it learns that the change is committed.
const twoRemoved = `
call c1 append x
deliver c1>S1
deliver S1>S2 append
deliver S2>S1
deliver S1>c1
call c1 remove-member S3
deliver c1>S1
deliver S1>S2 append
deliver S2>S1
deliver S1>c1
call c1 remove-member S2
deliver c1>S1
deliver S1>S2 append
deliver S2>S1
deliver S1>c1
crash S2
restart S2`

// stalledLeader is a script in which S1 stalls as leader while its lease timers run out. S2 then
// takes over and gives each lease a full TTL.
const stalledLeader = `
fire S1 election
deliver S1>S2 vote
deliver S2>S1
deliver S1>S2 append
deliver S2>S1
deliver S1>S3 vote
wait 5
fire S2 election
deliver S2>S3 vote
deliver S3>S2`

// onePublished is a start state with one message in the queue.
const onePublished = "S1 log -@1 publish:m1@1, S1 leads"

// Like TestEveryRuleIsNeeded, for the rules of clients, state machines and membership.
func TestEveryStateMachineRuleIsNeeded(t *testing.T) {
	misses := func(n int) *engine.Menu {
		return &engine.Menu{Bounds: []engine.Bound{{Limit: "terms", N: 1}, {Limit: "misses", N: n}}}
	}
	exploretest.Table{
		Protocol: raft.Protocol(), Setup: enginetest.Setup{Network: engine.SentSet}, Reduce: explore.Reductions{RPC: true},
		Rows: []exploretest.Row{
			{Off: "wait-for-commit", Settings: "noop=false", Menu: budget(0, 2), Calls: "c1 append a", Property: "ACK-DURABLE", Depth: 6, Length: 6, Right: 1_843},
			{Off: "reread-own-key", Settings: "machine=keys servers=1 clients=2", Start: singleServer, Menu: misses(1), Calls: "c1 lock door, c2 lock door, c1 unlock", Property: "LOCK-OWNER", Length: 11, Right: 2_829},
			{Off: "check-token", Settings: "machine=keys servers=1 clients=2 resource=true", Start: singleServer, Menu: misses(1), Calls: "c1 lock door, c2 lock door, c1 write pear, c2 write fig", Property: "MUTEX", Length: 11, Right: 4_770},
			{Off: "manual-ack", Settings: "machine=queue servers=1 clients=2", Start: singleServer, Menu: misses(1), Calls: "c1 publish m1, c2 consume, c2 ack", Property: "AT-LEAST-ONCE", Length: 4, Right: 769},
			{Settings: "machine=queue servers=1 clients=2 delivery-limit=1", Start: onePublished, Menu: misses(0), Calls: "c1 consume, c2 consume, c1 nack, c2 nack", Property: "AT-LEAST-ONCE", Length: 12},
			{Name: "no limit", Settings: "machine=queue servers=1 clients=2", Start: onePublished, Menu: misses(0), Calls: "c1 consume, c2 consume, c1 nack, c2 nack", Property: "AT-LEAST-ONCE"},
			{Off: "check-token", Settings: "machine=queue servers=1 clients=2 resource=true", Start: singleServer, Menu: misses(1), Calls: "c1 publish m1, c1 consume, c2 consume, c1 write pear, c2 write fig", Property: "MUTEX", Length: 16, Right: 115_547},
			{Off: "strict-reconfig", Settings: "servers=4 members=3 check-quorum=true", Start: threeServers, Menu: budget(0, 1), Calls: "c1 add-member S4", Property: "QUORUM-KEPT", Length: 5, Right: 20_571},
			{Off: "one-change", Settings: "servers=5 members=3 clients=2 noop=false", Start: threeServers + ", S4 log -@1, S5 log -@1", Menu: budget(0, 2), Calls: "c1 add-member S4, c2 add-member S5", Property: "LEADER-COMPLETE", Depth: 7, Length: 8, Right: 5_741},
			{Off: "stop-lease-clock", Settings: "machine=keys ttl=5 forward=true", Before: stalledLeader, OnBag: true, Menu: noQuorumChecks(2), Property: "LEASE-KEPT", Length: 3, Right: 1_872},
			{Name: "two removed", Settings: "members=3 change-counts=committed check-quorum=true pre-vote=true", Start: threeServers, Before: twoRemoved, OnBag: true, Menu: budget(0, 3), Property: "ACK-DURABLE", Worlds: 116},
			{Settings: "machine=keys servers=1 clients=2 resource=true", Start: singleServer, Menu: misses(1), Calls: "c1 lock door, c2 lock door, c1 write pear, c2 write fig, c1 unlock", Property: "all", Worlds: 53_258, Never: "SOME-LEADER SOME-LATER"},
			{Settings: "machine=queue servers=1 clients=2", Start: singleServer, Menu: misses(1), Calls: "c1 publish m1, c1 consume, c2 consume, c2 ack", Property: "all", Worlds: 33_758, Never: "SOME-LEADER SOME-LATER"},
		},
	}.Run(t)
}

func TestGrowingFromOneVoterToTwoViolatesNothing(t *testing.T) {
	exploretest.Table{
		Protocol: raft.Protocol(), Setup: enginetest.Setup{Network: engine.SentSet}, Reduce: explore.Reductions{RPC: true},
		Rows: []exploretest.Row{{Settings: "servers=2 members=1", Menu: budget(1, 2), Calls: "c1 add-member S2", Property: "all"}},
	}.Run(t)
}

// With three servers, an entry costs two messages and two replies and commits after two message
// delays. Followers learn of the commit with the next message. An election costs the same.
func TestMessageCostOfElectionAndCommit(t *testing.T) {
	w := enginetest.Setup{Settings: "noop=false"}.World(t, raft.Protocol())
	cost := enginetest.Deliver(t, enginetest.Play(t, w, "fire S1 election"))
	if cost.Kinds["vote"] != 2 || cost.Kinds["voted"] != 2 {
		t.Errorf("messages of an election = %v, want 2 vote and 2 voted", cost.Kinds)
	}
	w = enginetest.Play(t, cost.World, "call c1 append a\ndeliver c1>S1")
	cost = enginetest.Deliver(t, w, "S1")
	if n := cost.Messages("append", "appended"); n != 4 || cost.Known["committed"] != 2 {
		t.Errorf("%d messages of %v, committed after %d delays; want 4 and 2", n, cost.Kinds, cost.Known["committed"])
	}
}
