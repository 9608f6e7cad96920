package view_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/chart"
	"synod/engine/declare/progress"
	"synod/engine/enginetest"
	"synod/quorum"
)

// observeSteps plays steps that are separated by semicolons, and returns the last one and the history up to it.
func observeSteps(t *testing.T, setup enginetest.Setup, steps string) (last *engine.Step, history chart.Observer) {
	t.Helper()
	w := setup.World(t, quorum.Protocol())
	history = declare.Of(w.System()).History.Observe(w)
	for line := range strings.SplitSeq(steps, "; ") {
		step, err := w.Explain(enginetest.Choice(t, line))
		if err != nil {
			t.Fatal(err)
		}
		last, w = step, step.World()
		history = history.After(step, w)
	}
	return last, history
}

func TestHeadlineBlamesACoordinatorOnlyForSiblingsThatItWrote(t *testing.T) {
	for held, want := range map[string]string{
		"tea [0 1 0]":                 "dev2 coordinated two concurrent writes of k, so eggs becomes a sibling.",
		"milk@dev1:1 {dev1:1 dev2:1}": "dev2 keeps eggs and milk as siblings.",
	} {
		step, _ := observeSteps(t, enginetest.Setup{Start: "dev2 holds k " + held}, "call c2 put k eggs via dev2; deliver c2>dev2")
		why := step.Whys[slices.IndexFunc(step.Whys, func(y engine.Why) bool { return y.Rule == "dotted-sibling" })]
		if got := why.Fill(quorum.Protocol().Rule(why.Rule).Headline); got != want {
			t.Errorf("with %s: got %q, want %q", held, got, want)
		}
	}
}

func TestReadComparesTheVersionsInWhichItsRepliesDiffer(t *testing.T) {
	const atB = "\ndev2 holds k a [1 0 0] and b [0 1 0]"
	for atA, want := range map[string]string{
		"z [2 0 0] and b [0 1 0]": "z [2 0 0] wins over dev2's a [1 0 0]",
		"z [2 0 0]":               "are concurrent",
	} {
		step, history := observeSteps(t, enginetest.Setup{Start: "dev1 holds k " + atA + atB},
			"call c2 get k via dev2; deliver c2>dev2; deliver dev2>dev1; deliver dev1>dev2")
		recall := func() progress.Recollection { return history.(progress.Recollection) }
		if got := declare.Of(step.World().System()).RemarkOn(step, "read-quorum", recall).String(); !strings.Contains(got, want) {
			t.Errorf("with %s: got %q, want %q in it", atA, got, want)
		}
	}
}

func TestHistoryShowsAnAssumedVersionLikeOneOfTheStart(t *testing.T) {
	describe := func(step *engine.Step, history chart.Observer) (text string) {
		c := history.Chart(step.World(), chart.Query{Name: "versions"})
		for _, v := range c.Graph.Versions {
			text += fmt.Sprintln(v.Value.Text, v.Vector[0], v.Parents, v.Fate)
		}
		return text + fmt.Sprint(c.Verdict, c.Notes)
	}
	const (
		rival = "call c2 put k milk via dev2; deliver c2>dev2"
		heir  = "call c1 get k via dev1; deliver c1>dev1; deliver dev1>dev3; deliver dev3>dev1; deliver dev1>c1; " +
			"call c1 put k jam via dev1; deliver c1>dev1"
	)
	for _, row := range []struct{ settings, held string }{
		{"", "tea [4 0 2]"},
		{"", "fig [1 0 0] and tea [0 0 1]"},
		{"versions=vectors", "fig and tea (one vector: [4 0 2])"},
		{"versions=latest", "tea [4 0 2] (t=3)"},
		{"versions=lww", "tea (t=3)"},
	} {
		line := "dev1 holds k " + row.held
		for _, steps := range []string{"crash dev3", rival, heir} {
			want := describe(observeSteps(t, enginetest.Setup{Settings: row.settings, Start: line}, steps))
			if steps == rival && (strings.Contains(want, "still at") || strings.Contains(want, "replaced")) {
				t.Errorf("%s; %s: got a replaced version, want only concurrent ones:\n%s", row.settings, line, want)
			}
			if got := describe(observeSteps(t, enginetest.Setup{Settings: row.settings}, "assume "+line+"; "+steps)); got != want {
				t.Errorf("%s; assume %s; %s: got\n%s\nwant\n%s", row.settings, line, steps, got, want)
			}
		}
	}
}

// What a replica stores does not say whether tea has seen the writes of dev1.
func TestAssumedSiblingsGetNoInventedVector(t *testing.T) {
	step, history := observeSteps(t, enginetest.Setup{}, "assume dev1 holds k fig [2 1 0] and tea [0 0 1]")
	versions := history.Chart(step.World(), chart.Query{Name: "versions"}).Graph.Versions
	if len(versions) != 2 {
		t.Fatalf("got %d versions, want 2", len(versions))
	}
	for _, v := range versions {
		if got := v.Vector[1].String(); got != "[2 1 1]" {
			t.Errorf("%s has the vector %s, want the stored one, [2 1 1]", v.Value.Text, got)
		}
	}
}
