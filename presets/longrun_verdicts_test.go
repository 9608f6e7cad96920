package presets_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/enginetest"
	"synod/internal/testenv"
)

// tally returns the status of a property so far.
func (r *longRun) tally(id string) engine.Tally {
	return r.score[slices.IndexFunc(r.world.System().Properties(), func(p engine.Property) bool { return p.ID == id })]
}

// play takes the steps, which are separated by commas. "settle" delivers everything in flight.
func (r *longRun) play(steps string) {
	r.tb.Helper()
	for line := range strings.SplitSeq(steps, ", ") {
		if line == "settle" {
			r.runCalm(0)
		} else if c := enginetest.Choice(r.tb, line); !r.take(c) {
			r.tb.Fatalf("%s: %v", line, r.world.Legal(c))
		}
	}
}

func TestTimeoutsAndCrashesDoNotEndJudging(t *testing.T) {
	for _, workload := range testenv.Sample(t, longWorkloads, 4) {
		r := newLongRun(t, workload)
		if !slices.ContainsFunc(r.world.System().Properties(), func(p engine.Property) bool { return p.ID == "LIN" }) {
			continue
		}
		steps := testenv.PickCase(1500, 10_000)
		r.runFaulty(steps, 2)
		for i, p := range r.world.System().Properties() {
			if tally := r.score[i]; tally.Unjudged != "" {
				t.Errorf("%s: %s is not judged since step %d of %d: %s", workload.name, p.ID, tally.Since, steps, tally.Unjudged)
			}
		}
	}
}

// Each run is calm for longer than any check scans, and then goes wrong.
func TestViolationsAreFoundLateInARun(t *testing.T) {
	puts := []string{"c1 put k v# via dev1"}
	for _, c := range []struct {
		workload      longWorkload
		steps, broken string
	}{
		{longWorkload{protocol: "quorum", settings: "r=1 w=1", calls: puts},
			"call c1 put k last via dev1, deliver c1>dev1, deliver dev1>c1, call c2 get k via dev2, deliver c2>dev2, deliver dev2>c2",
			"NO-STALE-AFTER-ACK REGULAR LIN"},
		{longWorkload{protocol: "quorum", settings: "w=1", calls: puts},
			"call c1 put k a via dev1, deliver c1>dev1, deliver dev1>c1, call c2 put k b via dev2, deliver c2>dev2, deliver dev2>c2",
			"WRITES-MEET"},
		{longWorkload{protocol: "quorum", settings: "w=1 versions=lww", calls: puts},
			"call c1 put k a via dev1, deliver c1>dev1, deliver dev1>c1, call c2 put k c via dev3, deliver c2>dev3, deliver dev3>c2",
			"WRITES-MEET"},
		{longWorkload{protocol: "quorum", settings: "w=1", calls: puts},
			"call c1 put k last via dev1, deliver c1>dev1, deliver dev1>c1, crash dev1 lose=disk",
			"ACK-DURABLE NO-SILENT-LOSS"},
		{longWorkload{protocol: "quorum", settings: "w=1", calls: []string{"c1 put k# v"}},
			"call c1 put k a via dev1, deliver c1>dev1, deliver dev1>c1, call c2 put k b via dev2, deliver c2>dev2, deliver dev2>c2, crash dev2 lose=disk",
			"WRITES-MEET ACK-DURABLE NO-SILENT-LOSS"},
		// In a stored run of encoding 11, a node that has lost its disk repeats its counters.
		{longWorkload{protocol: "quorum", encoding: 11, calls: []string{"c1 put k# v via dev1"}},
			"crash dev1 lose=disk, restart dev1, call c1 put k7 x via dev2, settle, crash dev1 lose=disk, restart dev1, " +
				"call c2 put k7 new via dev1, settle, call c1 get k7, settle",
			"ACK-DURABLE NO-SILENT-LOSS"},
		// The coordinator counts from 1 again, so the old vectors seem to supersede its write.
		{longWorkload{protocol: "quorum", encoding: 11, calls: puts},
			"crash dev1 lose=disk, restart dev1, call c2 put k new via dev1, settle, call c1 get k, settle",
			"NO-STALE-AFTER-ACK ACK-DURABLE NO-SILENT-LOSS REGULAR LIN"},
		{longWorkload{protocol: "multi-paxos", before: "fire S1 lead", off: "lease-expires", settings: "reads=lease", calls: []string{"c1 put k v#"}},
			"wait 20, partition S1 c1 | S2 S3 c2, fire S2 lead, settle, call c2 put k new via S2, settle, call c1 get k via S1, settle",
			"LIN"},
		{longWorkload{protocol: "journal", calls: []string{"NN1 edit"}},
			"call NN2 transitionToActive, settle, call NN2 edit, settle, call NN1 getListing",
			"NO-STALE-AFTER-ACK"},
		{longWorkload{protocol: "write-all", calls: []string{"c1 append v#"}, timers: []string{"R2 fetch", "R3 fetch"}},
			"crash R2 lose=disk", "IN-SYNC-HAS-ALL"},
	} {
		r := newLongRun(t, c.workload)
		r.runCalm(120)
		calm := r.world.Steps()
		r.play(c.steps)
		for id := range strings.FieldsSeq(c.broken) {
			if got := r.tally(id); got.At <= calm {
				t.Errorf("%s %s: got %s %s at step %d, want it broken after step %d", c.workload.protocol, c.workload.settings, id, got.State(), got.At, calm)
			}
		}
	}
}

func TestSecondCopyOfAMessageNeedsItsOwnConsumer(t *testing.T) {
	r := newLongRun(t, longWorkload{protocol: "raft", settings: "machine=queue delivery-limit=1", before: "fire S1 election"})
	r.play("settle, call c1 consume, settle, call c1 publish m, settle, call c1 ack, settle")
	r.play("call c1 publish m, settle, call c1 nack, settle, call c1 nack, settle")
	if got := r.tally("AT-LEAST-ONCE").State(); got != engine.Broken {
		t.Errorf("got %s, want broken", got)
	}
}
