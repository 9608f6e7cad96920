package raft

import (
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/engine/history"
	"synod/internal/testenv"
)

// Every rule must be applied in a transcript or in a random run.
func TestTranscripts(t *testing.T) {
	enginetest.Transcripts(t, Protocol(), "testdata", checkRandomRuns(t))
	enginetest.Phases(t, Protocol())
}

const coreProperties = "ONE-LEADER-PER-EPOCH LEADER-APPEND-ONLY LOG-MATCH LEADER-COMPLETE SMS SOME-LEADER SOME-COMMITTED"

const appendCalls = `c1 append a
c1 append b via S2
c1 append c via S3
c1 append d
c1 read
c1 read via S3
c1 read via S2
c1 append e via S2
c1 append f
c1 append g via S3`

const lockCalls = `c1 lock door
c2 lock door via S2
c3 lock door
c1 write x
c2 write y
c1 unlock
c1 put a b owner
c2 put a c via S2
c3 put a d owner via S3
c2 unlock via S2
c3 get a
c2 peek a via S3
c1 grant
c1 lock door via S3`

const queueCalls = `c1 publish m1
c1 publish m2 via S2
c1 publish m3 via S3
c2 consume
c3 consume via S2
c2 nack
c2 write x
c3 write y
c2 ack
c3 ack via S2
c2 ack via S2
c3 nack via S2
c3 ack via S3
c2 write z`

const memberCalls = `c1 add-member S4
c1 append a
c1 remove-member S1
c1 add-member S5 via S2
c1 append b via S2
c1 remove-member S3 via S2
c1 append c via S3
c1 read
c1 add-member S4 via S3
c1 append d`

const learnerCalls = `c1 append a
c1 promote S4
c1 add-learner S5
c1 append b via S2
c1 add-learner S1
c1 promote S5 via S2
c1 append c via S2
c1 promote S1 via S2
c1 remove-member S2 via S2
c1 append d`

const leaseCalls = `c1 read
c2 append a via S2
c1 read
c1 transfer S2
c2 append b via S2
c1 read
c2 read via S2
c2 transfer S3 via S2
c1 append c via S3
c1 read via S2
c2 read via S3`

// checkRandomRuns plays random runs with every kind of fault and returns the rules that were
// applied. It checks that each explanation is complete and that each promised property is exercised
// and holds.
func checkRandomRuns(t *testing.T) enginetest.Said {
	rules := enginetest.Said{}
	for seed, s := range []enginetest.Setup{
		{Promised: coreProperties + " SOME-LATER"},
		{Settings: "pre-vote=true", Promised: coreProperties},
		{Settings: "servers=5 noop=false", Promised: coreProperties},
		{Off: "one-vote up-to-date persist-vote", Promised: "SOME-LEADER"},
		{Settings: "noop=false", Off: "commit-own-term check-previous", Promised: "SOME-LEADER"},
		{Off: "refuse-old-term persist-log read-index", Promised: "SOME-LEADER"},
		{Settings: "machine=keys clients=3 resource=true check-quorum=true", Calls: lockCalls, Promised: coreProperties + " ACK-DURABLE LOCK-OWNER"},
		{Settings: "machine=queue clients=3 resource=true", Start: "S1 log -@1, S2 log -@1, S3 log -@1, S1 leads", Calls: queueCalls, Promised: coreProperties + " ACK-DURABLE SOME-AGAIN"},
		{Settings: "clients=2 check-quorum=true reads=lease forward=true", Calls: leaseCalls, Promised: coreProperties + " LIN", Judges: []engine.Property{history.LIN(history.LastRecord)}},
		{Settings: "servers=5 members=3", Calls: memberCalls, Promised: coreProperties + " QUORUM-KEPT"},
		{Settings: "compact-every=1 batch=1 fast-backup=true", Promised: coreProperties + " ACK-DURABLE LIN", Judges: []engine.Property{history.LIN(history.LastRecord)}},
		{Settings: "machine=keys clients=3 resource=true compact-every=2 compact-keep=1", Calls: lockCalls, Promised: coreProperties + " ACK-DURABLE"},
		{Settings: "servers=5 members=3 learners=1 witnesses=1 compact-every=2", Start: "S1 log -@1, S2 log -@1, S3 log -@1, S1 leads", Calls: learnerCalls, Promised: coreProperties + " ACK-DURABLE QUORUM-KEPT"},
		{Settings: "compact-every=1 batch=1 fast-backup=true", Off: "keep-tail cap-commit persist-term check-previous", Promised: "SOME-LEADER"},
		{Settings: "pre-vote=true compact-every=1", Off: "keep-vote compare-terms current-votes distinct-votes pre-vote-log reply-term keep-entries current-acks discard-log commit-before-read", Promised: "SOME-LEADER"},
	} {
		s.Menu = engine.Menu{Crashes: 4, Cuts: 1, Drops: 20, Dups: 20}
		if s.Calls == "" {
			s.Calls = appendCalls
		} else {
			s.Menu = engine.Menu{Crashes: 1, Cuts: 1, Drops: 2, Dups: 2}
		}
		enginetest.Random{Runs: testenv.Pick(8, 60), Steps: 300, Again: 12, Look: testenv.Pick(10, 1)}.Hold(t, Protocol(), s, seed, rules)
	}
	return rules
}

// Whichever rule is off, servers do not panic and their explanations stay true.
//
//synod:release
func TestRandomRunsWithEachRuleOff(t *testing.T) {
	testenv.NeedLong(t, "it plays random runs for each switch")
	for seed, rule := range Protocol().Switches() {
		for _, s := range []enginetest.Setup{
			{Settings: "compact-every=1 batch=1 fast-backup=true", Calls: appendCalls},
			{Settings: "servers=5 members=3 learners=1 pre-vote=true compact-every=2", Calls: learnerCalls},
			{Settings: "machine=keys clients=3 resource=true compact-every=2", Calls: lockCalls},
		} {
			s.Off, s.Menu = rule, engine.Menu{Crashes: 3, Drops: 10, Dups: 10}
			enginetest.Random{Runs: 4, Steps: 300, Again: 12, Look: 50}.Play(t, s.World(t, Protocol()), uint64(seed), enginetest.Said{})
		}
	}
}

func FuzzStart(f *testing.F) {
	enginetest.FuzzStart(f, Protocol(), enginetest.Setup{},
		"S1 term 2", "S1 log x@1 y@2\nS2 term 4", "S1 term 1\nS1 leads", "S1 leads", "S1 log x", "S9 term 1", "S1 term -1", "", "S1 log x@1 y@2\nS1 snapshot 2", "S1 snapshot 1")
}
