package outlook

import (
	"fmt"
	"reflect"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/narrate/delay"
)

// The clusters of the tables, as the header of a scenario.
const (
	paxos3 = "protocol: paxos\nparams: {proposers: 2, acceptors: 3, learners: 1}"
	paxos5 = "protocol: paxos\nparams: {proposers: 2, acceptors: 5, learners: 1}"
	store  = "protocol: quorum\nparams: {nodes: 3, n: 3, r: 2, w: 2}"
	strict = "protocol: quorum\nparams: {nodes: 3, n: 3, r: 1, w: 3}"
)

// The starts of their runs.
const (
	prepared = "call P1 propose pear; "
	promised = prepared + "deliver P1>A1 prepare; deliver P1>A2 prepare; deliver A1>P1 promise; deliver A2>P1 promise; "
	putting  = "call c1 put lunch soup via dev1; deliver c1>dev1; "
)

// play takes the steps, which semicolons separate, and returns the last one with the states around it.
func play(t *testing.T, cluster, steps string) (before, after *engine.World, last engine.Choice) {
	t.Helper()
	s, err := script.Parse("test", []byte("synod: 1\n"+cluster+"\n---\n"))
	if err != nil {
		t.Fatal(err)
	}
	if after, err = s.World(presets.Protocols()); err != nil {
		t.Fatal(err)
	}

	for line := range strings.SplitSeq(steps, "; ") {
		before, last = after, parseStep(t, line)
		if after, _, err = before.Take(last); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return before, after, last
}

func parseStep(t *testing.T, line string) engine.Choice {
	t.Helper()
	c, err := engine.ParseChoice(line)
	if err != nil {
		t.Fatal(err)
	}
	return c
}

// forecast is what a consequence says, without its words.
type forecast struct {
	waiter          string // the node whose attempt it is about
	missing, coming int    // replies
	canFinish       bool

	blocks, isHarmless, isSilent bool
}

func forecastOf(c Consequence) forecast {
	f := forecast{blocks: c.Blocks, isHarmless: c.IsHarmless, isSilent: c.Text == ""}
	if c.Wait != nil {
		f.waiter, f.missing, f.coming, f.canFinish = c.Wait.Node, c.Wait.Missing, len(c.Wait.Coming), c.Wait.CanFinish
	}
	return f
}

func TestDescribeForecastsWhatAStepChanges(t *testing.T) {
	for _, c := range []struct {
		name, cluster, steps string
		want                 forecast
	}{
		{"an ordinary step", paxos3, prepared + "deliver P1>A1 prepare", forecast{isSilent: true}},
		{"one Prepare is lost", paxos3, prepared + "drop P1>A1 prepare", forecast{waiter: "P1", missing: 2, coming: 2, canFinish: true}},
		{"two are lost", paxos3, prepared + "drop P1>A1 prepare; drop P1>A2 prepare", forecast{waiter: "P1", missing: 2, coming: 1}},
		{
			"two of five are lost", paxos5, prepared + "drop P1>A1 prepare; drop P1>A2 prepare",
			forecast{waiter: "P1", missing: 3, coming: 3, canFinish: true},
		},
		{"a Prepare is lost after the quorum", paxos3, promised + "drop P1>A3 prepare", forecast{isHarmless: true}},
		{"a Prepare to a crashed node is lost", paxos3, prepared + "crash A1; drop P1>A1 prepare", forecast{isSilent: true}},
		{"one of two copies is lost", paxos3, prepared + "dup P1>A1 prepare; drop P1>A1 prepare", forecast{isSilent: true}},
		{"a copy brings no second promise", paxos3, prepared + "dup P1>A1 prepare", forecast{}},
		{"a minority crashes", paxos3, prepared + "crash A1", forecast{waiter: "P1", missing: 2, coming: 2, canFinish: true}},
		{
			"a promise outlives its sender", paxos3, prepared + "deliver P1>A1 prepare; crash A1",
			forecast{waiter: "P1", missing: 2, coming: 3, canFinish: true},
		},
		{"a majority crashes", paxos3, prepared + "crash A1; crash A2", forecast{blocks: true}},
		{"a blocked cluster is not blocked again", paxos3, prepared + "crash A1; crash A2; crash A3", forecast{}},
		{"the proposer crashes, and waits no more", paxos3, prepared + "crash P1", forecast{}},
		{
			"a restart brings the quorum back", paxos3, prepared + "crash A1; crash A2; restart A2",
			forecast{waiter: "P1", missing: 2, coming: 2, canFinish: true},
		},
		{
			"a rival carries on where a ballot is lost", paxos3, prepared + "call P2 propose apple; drop P1>A1 prepare; cut P1 A2",
			forecast{waiter: "P2", missing: 2, coming: 3, canFinish: true},
		},
		{"no side has a majority", paxos3, prepared + "partition A1 P1 | A2 P2 | A3 L1", forecast{blocks: true}},
		{"a write with a spare replica is lost", store, putting + "drop dev1>dev2", forecast{waiter: "dev1", missing: 1, coming: 1, canFinish: true}},
		{"a write without one is lost", strict, putting + "drop dev1>dev2", forecast{waiter: "dev1", missing: 2, coming: 1}},
		{"two of three replicas crash", store, "crash dev2; crash dev3", forecast{blocks: true}},
	} {
		t.Run(c.name, func(t *testing.T) {
			before, after, step := play(t, c.cluster, c.steps)
			consequence := Describe(before, after, step, "")
			if got := forecastOf(consequence); got != c.want {
				t.Errorf("got %+v, want %+v; the text is %q", got, c.want, consequence.Text)
			}
		})
	}
}

func TestDescribeCountsNoDelayedReply(t *testing.T) {
	before, after, step := play(t, paxos3, prepared+"drop P1>A1 prepare")
	delayed := delay.Set("").With(after.Flight()[0].Choice(engine.DeliverMsg))
	if got := forecastOf(Describe(before, after, step, delayed)); got.waiter != "P1" || got.coming != 1 {
		t.Errorf("got %+v, want one reply on its way to P1", got)
	}
}

func TestCureIsTheLeastThatEndsAnOutage(t *testing.T) {
	hosts := func(ids ...engine.HostID) []engine.HostID { return ids }
	for _, c := range []struct {
		cluster, steps string
		isBlocked      bool
		want           Cure
	}{
		{paxos3, "crash A1", false, Cure{}},
		{paxos3, "crash A1; crash L1", false, Cure{}},
		{paxos3, "partition A1", false, Cure{}},
		{paxos3, "crash A1; crash A2", true, Cure{Restarts: hosts("A1", "A2")}},
		{paxos3, "crash A1; crash A2; crash L1", true, Cure{Restarts: hosts("A1", "A2")}},
		{paxos3, "crash A1; crash A2; crash A3", true, Cure{Restarts: hosts("A1", "A2"), NeedsAll: true}},
		{paxos3, "crash A1; partition A2", true, Cure{Heals: true, Restarts: hosts("A1")}},
		{paxos3, "partition A1 | A2 | A3", true, Cure{Heals: true}},
		{paxos3, "crash A1; crash A2; partition A1 | A2 | A3", true, Cure{Heals: true, Restarts: hosts("A1"), NeedsAll: true}},
		{paxos5, "crash A1; crash A2", false, Cure{}},
		{store, "crash dev3", false, Cure{}},
		{store, "crash dev2; crash dev3", true, Cure{Restarts: hosts("dev2", "dev3")}},
		{strict, "crash dev3", false, Cure{Restarts: hosts("dev3"), IsPartial: true}},
	} {
		_, w, _ := play(t, c.cluster, c.steps)
		where := fmt.Sprintf("%q after %s", c.cluster, c.steps)
		if got := FindCure(w); !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: got the cure %+v, want %+v", where, got, c.want)
		}
		if got, inStatus := IsBlocked(w), Summarize(w).IsBlocked; got != c.isBlocked || inStatus != c.isBlocked {
			t.Errorf("%s: got blocked = %t, and %t in the status line, want %t", where, got, inStatus, c.isBlocked)
		}
	}
}

func TestPartitionGetsAClientOnEachSide(t *testing.T) {
	for _, c := range []struct{ cluster, line, want string }{
		{store, "partition dev1 dev2 | dev3", "partition dev1 dev2 c1 | dev3 c2"},
		{store, "partition dev1 dev2 c2 | dev3", "partition dev1 dev2 c2 | dev3 c1"},
		{store, "partition dev1 | dev2 | dev3", "partition dev1 c1 | dev2 c2 | dev3"},
		{paxos3, "partition A1 | A2 A3", "partition A1 P1 | A2 A3 P2 L1"},
		{store, "partition dev1 dev2 c1 | dev3 c2", ""},
		{store, "partition dev1 | dev2", ""},
		{store, "partition dev1 dev2 dev3", ""},
		{store, "crash dev1", ""},
	} {
		w, _, step := play(t, c.cluster, c.line)
		if got := CompletePartition(w.System(), step); got != c.want {
			t.Errorf("%s: got %q, want %q", c.line, got, c.want)
		}
	}
}
