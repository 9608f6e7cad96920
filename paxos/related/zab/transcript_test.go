package zab

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/internal/testenv"
)

// Every rule must be applied in a transcript or in a random run.
func TestTranscripts(t *testing.T) {
	enginetest.Transcripts(t, Protocol(), "testdata", checkRandomRuns(t), checkOverflow(t))
	enginetest.Phases(t, Protocol())
}

const coreProperties = "AGREE ONE-TXN-PER-ZXID PRIMARY-ORDER PREFIX ONE-LEADER-PER-EPOCH LEADER-COMPLETE SOME-DELIVERED SOME-LEADER"

const registerCalls = `c1 write a
c1 write b via p2
c1 write c via p3
c1 write d
c1 read
c1 read via p3
c1 sync via p2
c1 sync
c1 write e via p2
c1 write f`

// checkOverflow cuts p2 off until its link loses the first proposal, which takes too many steps for a transcript. It
// returns the rules of the step in which the next proposal arrives.
func checkOverflow(t *testing.T) enginetest.Said {
	const write = "call c1 write a\ndeliver c1>p1\ndeliver p1>p3\ndeliver p3>p1\ndeliver p1>p3\ndeliver p1>c1\n"
	steps := "cut p1 p2\n" + strings.Repeat(write, 1+engine.FifoBuffer/2) + "drop p1>p2 proposal 1.1\nheal\ndeliver p1>p2"
	w := enginetest.Setup{Network: engine.Fifo, Before: steps}.World(t, Protocol())

	step := engine.Step{Explain: true}
	if err := w.Try(enginetest.Choice(t, "deliver p1>p2"), &step); err != nil {
		t.Fatal(err)
	}
	if got := step.After("p2").(peer); len(got.history) > 0 || got.phase != phaseLooking {
		t.Errorf("p2 has the history %v and is in the role %q, want it empty and looking for a leader", got.history, got.describeRole())
	}
	return enginetest.Said{step.Whys[0].Rule: 1}
}

// lockCalls are the operations for "tree: true", where those of the register are refused.
const lockCalls = `c1 lock door
c2 lock door via p2
c3 lock door via p3
c1 store a
c2 store b
c3 store c
c1 unlock
c2 unlock
c3 unlock
c1 connect
c2 connect
c1 lock hall via p3
c2 lock hall
c1 store d
c2 store e`

// checkRandomRuns plays random runs with crashes and partitions and returns the rules that were
// applied. It checks that each explanation is complete and that each promised property is exercised
// and holds.
func checkRandomRuns(t *testing.T) enginetest.Said {
	rules := enginetest.Said{}
	rare := testenv.Pick("", " SOME-CUT") // takes dozens of runs to reach
	playSetups(t, 60, registerCalls, rules, []randomCase{
		{12, enginetest.Setup{Promised: coreProperties + " SOME-INHERITED SOME-CUT"}},
		{4, enginetest.Setup{Settings: "catch-up=snap begin=looking", Off: "refuse-behind", Promised: coreProperties + rare}},
		{4, enginetest.Setup{Settings: "catch-up=zookeeper committed-log=2", Promised: coreProperties + rare}},
		{4, enginetest.Setup{Settings: "peers=5", Promised: "AGREE PRIMARY-ORDER PREFIX ONE-LEADER-PER-EPOCH LEADER-COMPLETE SOME-DELIVERED"}},
		{4, enginetest.Setup{Off: "best-history-leads", Promised: coreProperties}},
		{4, enginetest.Setup{Off: "best-history-leads never-behind", Promised: "SOME-DELIVERED"}},
		{4, enginetest.Setup{Off: "truncate-unseen persist-history", Promised: "SOME-DELIVERED"}},
		{16, enginetest.Setup{Off: "accept-once persist-epoch", Promised: "SOME-DELIVERED"}},
		{4, enginetest.Setup{Off: "wait-for-quorum wait-for-newleader", Promised: "SOME-DELIVERED"}},
	})
	const tree = "tree=true resource=true clients=3"
	playSetups(t, 30, lockCalls, rules, []randomCase{
		{12, enginetest.Setup{Settings: tree, Promised: "AGREE PRIMARY-ORDER PREFIX MUTEX NO-HERD SOME-LOCKED SOME-WOKEN"}},
		{4, enginetest.Setup{Settings: tree, Off: "watch-next-lower check-token", Promised: "SOME-LOCKED"}},
		{4, enginetest.Setup{Settings: tree, Off: "guid-in-name", Promised: "SOME-LOCKED"}},
	})
	return rules
}

// randomCase is a setup for random runs. quickRuns is the number of runs without SYNOD_LONG: enough
// to exercise the setup's properties and rules with the fixed seeds.
type randomCase struct {
	quickRuns int
	setup     enginetest.Setup
}

func playSetups(t *testing.T, longRuns int, calls string, rules enginetest.Said, cases []randomCase) {
	t.Helper()
	for seed, c := range cases {
		s := c.setup
		s.Network, s.Menu, s.Calls = engine.Fifo, engine.Menu{Crashes: 4, Cuts: 1}, calls
		enginetest.Random{Runs: testenv.Pick(c.quickRuns, longRuns), Steps: 300, Again: 12, Look: testenv.Pick(10, 1)}.Hold(t, Protocol(), s, seed, rules)
	}
}

// The choice between DIFF, TRUNC and SNAP depends only on the follower's last zxid: on whether the
// leader has that transaction, and still has it in memory.
func TestCatchUpDependsOnLastZxid(t *testing.T) {
	for _, c := range []struct {
		has, last       string
		log             int
		want, wantTrunc string // with catch-up set to zookeeper, and to trunc if that differs
	}{
		{"a@1.1 b@1.2 c@2.1", "2.1", 500, "diff (then nothing)", ""},
		{"a@1.1 b@1.2 c@2.1", "1.2", 500, "diff (then c@2.1)", ""},
		{"a@1.1 b@1.2 c@2.1", "1.2", 1, "snap (then a@1.1 b@1.2 c@2.1)", "diff (then c@2.1)"},
		{"a@1.1 b@1.2 c@2.1", "1.1", 2, "snap (then a@1.1 b@1.2 c@2.1)", "diff (then b@1.2 c@2.1)"},
		{"a@1.1 b@1.2 c@2.1", "2.2", 500, "trunc 2.1 (then nothing)", ""},
		{"a@1.1 b@1.2 c@2.1", "1.3", 500, "snap (then a@1.1 b@1.2 c@2.1)", "trunc 1.2 (then c@2.1)"},
		{"a@1.1 c@2.2 d@2.3", "2.1", 500, "trunc 1.1 (then c@2.2 d@2.3)", ""},
		{"a@1.1 b@1.2", "-", 500, "snap (then a@1.1 b@1.2)", "diff (then a@1.1 b@1.2)"},
		{"", "1.1", 500, "trunc - (then nothing)", ""},
		{"", "-", 500, "diff (then nothing)", ""},
	} {
		var h history
		for word := range strings.FieldsSeq(c.has) {
			h = append(h, parseTxn(word))
		}
		for by, want := range map[string]string{asZooKeeper: c.want, byTrunc: cmp.Or(c.wantTrunc, c.want)} {
			p := peer{cluster: &cluster{switches: switches{truncateUnseen: true}, catchUpBy: by, committedLog: c.log}, history: h}
			m := p.planCatchUp(parseZxid(c.last))
			if got := strings.Join(strings.Fields(m.Kind()+" "+m.Key()+" ("+m.Text()+")"), " "); got != want {
				t.Errorf("catch-up %s, committed log %d, leader history %q, follower's last zxid %s: got %s, want %s", by, c.log, c.has, c.last, got, want)
			}
		}
	}
}

// Messages are identified by their text, so different replies must have different text.
func TestDistinctRepliesHaveDistinctText(t *testing.T) {
	byText := map[string]clientReply{}
	for _, m := range []clientReply{
		{id: "c1.1", value: "a"}, {id: "c1.1", value: "a@1.1"}, {id: "c1.1", value: "a", lastZxid: zxid{1, 1}}, {id: "c1.1", value: "a", lastZxid: zxid{1, 2}},
	} {
		if o, ok := byText[m.Text()]; ok {
			t.Errorf("%#v and %#v have the same text %q", o, m, m.Text())
		}
		byText[m.Text()] = m
	}
}

func FuzzStart(f *testing.F) {
	enginetest.FuzzStart(f, Protocol(), enginetest.Setup{Network: engine.Fifo, Settings: "begin=looking"},
		"p1 logged tea@1.1", "p1 logged a@1.1\np1 logged b@1.2", "p1 logged a", "p9 logged a@1.1", "p1 has a@1.1", "p1 logged a@-1.1", "")
}

// Before encoding 12, a client lost its last zxid in a crash.
func TestDurabilityOfTheLastZxidFollowsTheEdition(t *testing.T) {
	const write = "call c1 write a\ndeliver c1>p1\ndeliver p1>p3\ndeliver p3>p1\ndeliver p1>c1"
	for encoding, want := range map[int]bool{11: false, 12: true} {
		w := enginetest.Setup{Encoding: encoding, Network: engine.Fifo, Before: write}.World(t, Protocol())
		fields := w.Node("c1").Fields()
		seen := fields[len(fields)-1]

		survives := slices.Contains(enginetest.Play(t, w, "crash c1").Node("c1").Fields(), seen)
		if seen.ID != "seen" || seen.Durable != want || survives != want {
			t.Errorf("encoding %d: got %+v, and survives a crash = %t, want both %t", encoding, seen, survives, want)
		}
	}
}
