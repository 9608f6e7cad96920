package whatif_test

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/session/whatif"
)

// listFaultsAt returns commands that crash or isolate each host, and that drop each message or all of them.
func listFaultsAt(w *engine.World) (faults []string) {
	for _, host := range w.System().Hosts() {
		faults = append(faults, "partition "+string(host), "crash "+string(host))
	}

	var drops []string
	for _, m := range w.Flight() {
		drops = append(drops, m.Choice(engine.DropMsg).Line())
	}
	if len(drops) > 1 {
		faults = append(faults, strings.Join(drops, "; "))
	}
	return append(faults, drops...)
}

// forEachEarlyFault injects one fault at a time in the first steps of a cluster. It calls check with the end of the
// comparison's baseline, and with a late state of the same cluster left alone. Only every stride-th fault is tried.
func forEachEarlyFault(t *testing.T, config string, stride int, check func(name string, baseline, untouched *timeline.Point)) {
	const earlySteps, untouchedSteps = 30, 200
	count := 0
	for seed := range cmp.Or(*seeds, testenv.Pick[uint64](1, 2)) {
		alone := play(t, config, seed+1)
		forward(alone, untouchedSteps)
		line := alone.Timeline.Cursor().Line()

		for step, p := range line[:min(earlySteps, len(line))] {
			for _, fault := range listFaultsAt(p.State()) {
				count++
				if count%stride != 0 {
					continue
				}

				s := play(t, config, seed+1)
				forward(s, step)
				do(t, s, fault)
				forward(s, count/stride%3*15) // the user may watch for a while
				c := s.Inquiry.CompareWithoutFaults()
				wantSameRequests(t, c)

				baseline, _ := ends(c)
				name := fmt.Sprintf("%s, seed %d, %q after step %d, compared at step %d", config, seed+1, fault, step, s.Timeline.Cursor().Step)
				check(name, baseline, alone.Timeline.Cursor())
			}
		}
	}
}

func TestBaselineChoosesWhatTheUntouchedClusterChooses(t *testing.T) {
	forEachEarlyFault(t, "paxos opening=round", testenv.Pick(13, 1), func(name string, baseline, untouched *timeline.Point) {
		if got, want := recap.ChosenValues(baseline.State()), recap.ChosenValues(untouched.State()); !slices.Equal(got, want) {
			t.Errorf("%s: got %v without the fault, want %v", name, got, want)
		}
	})
}

// listRequests returns the requests up to end, in the order in which they were made.
func listRequests(end *timeline.Point) (requests []*engine.Op) {
	ops := end.State().History().Ops()
	for _, p := range end.Line()[1:] {
		if p.Choice.Verb == engine.CallOp {
			i := slices.IndexFunc(ops, func(op *engine.Op) bool { return op.Client == p.Choice.From })
			requests = append(requests, ops[i])
			ops = slices.Delete(ops, i, i+1)
		}
	}
	return requests
}

func TestBaselineAnswersAsTheUntouchedClusterDoes(t *testing.T) {
	for _, config := range []string{"quorum opening=conflict", "multi-paxos opening=log resend=overdue announce=true nacks=true"} {
		compared := 0
		forEachEarlyFault(t, config, testenv.Pick(61, 3), func(name string, baseline, untouched *timeline.Point) {
			gots, wants := listRequests(baseline), listRequests(untouched)
			for i := range min(len(gots), len(wants)) {
				got, want := gots[i], wants[i]
				gotArgs, _ := engine.SplitVia(got.Args)
				wantArgs, _ := engine.SplitVia(want.Args)
				if got.ID != want.ID || got.Name != want.Name || !slices.Equal(gotArgs, wantArgs) {
					break // the fault has changed what the automatic clients ask for
				}

				compared++
				if got.Outcome != want.Outcome || got.Value != want.Value {
					t.Errorf("%s: %s got %v %q without the fault, want %v %q", name, got.ID, got.Outcome, got.Value, want.Outcome, want.Value)
				}
			}
		})
		t.Logf("%s: compared %d answers", config, compared)
		if compared == 0 {
			t.Errorf("%s: got no answer to compare", config)
		}
	}
}

func TestAnotherLegalAnswerIsNoFinding(t *testing.T) {
	s := play(t, "multi-paxos resend=open announce=false", 3)
	forward(s, 20)
	do(t, s, "crash S1")
	c := s.Inquiry.CompareWithoutFaults()
	differs := func(row whatif.LedgerRow) bool { return row.Cells[0].Answer != row.Cells[1].Answer }
	if !slices.ContainsFunc(c.LedgerAt(len(c.Steps)-1).Rows, differs) || c.Lead.Kind() != recap.Success || strings.Contains(c.Headline, "rice") {
		t.Errorf("got %s, want the success first, and the other answer only in the ledger", readPage(c))
	}
	if !strings.Contains(readPage(c), "put(x, rice)") {
		t.Errorf("got %s, want a row for the write that the read has returned", readPage(c))
	}
}

func TestWipeIsTheFaultAndTheRestartItsRepair(t *testing.T) {
	for _, c := range []struct{ config, commands, undoes string }{
		{"paxos", "assume A1 wiped; restart A1", "restart"},
		{"multi-paxos", "assume S2 wiped", ""},
		{"multi-paxos", "assume S2 wiped; restart S2", "restart"},
	} {
		s := play(t, c.config, 7)
		forward(s, 14)
		do(t, s, c.commands)

		got := s.Inquiry.CompareWithoutFaults()
		if got == nil || len(got.Faults) != 1 || !strings.HasSuffix(got.Faults[0].Name, "'s disk") {
			t.Fatalf("%s: got %+v, want the loss of the disk as the only fault", c.commands, got)
		}
		if baseline, _ := ends(got); baseline.State().Resting() != "" {
			t.Errorf("%s: got a baseline that assumes %s", c.commands, baseline.State().Resting())
		}
		if noun := s.LastIntervention().Noun; noun != c.undoes {
			t.Errorf("%s: got %q to undo, want %q", c.commands, noun, c.undoes)
		}
	}
}

func TestComparisonWaitsForAReadRepair(t *testing.T) {
	s := open(t, parse(t, `synod: 1
protocol: quorum
params: {n: 3}
names: {dev1: A, dev2: B, dev3: C}
menu: {crashes: any, drops: any}
---
call c1 put lunch soup via A
deliver c1>A
drop A>C
until flight() == 0
call c2 get lunch via C
until flight() == 0
`), "missed-write")
	s.PlayTo("6")
	do(t, s, "crash B")
	playOut(s)

	c := s.Inquiry.CompareWithoutFaults()
	if page := c.Headline + drawPage(c, 120, 35); strings.Contains(page, "reached 2 of 3") || !strings.Contains(page, "then repaired") {
		t.Errorf("got %s\nwant C repaired on both sides", page)
	}
}
