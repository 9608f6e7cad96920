package searchplan_test

import (
	"testing"

	"synod/engine/explore"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/modelcheck/searchplan"
)

// searchBasicPaxos returns the scenario's query and its report. A maxStates of 0 sets no limit.
func searchBasicPaxos(t *testing.T, maxStates int) (*modelcheck.Case, *explore.Report) {
	t.Helper()
	preset, _ := presets.Find("basic-paxos")
	start, err := preset.Script.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	query := &modelcheck.Case{At: timeline.New(start).Start(), Menu: modelcheck.MenuAt(preset.Script.Head, start)}
	query.About.Property = modelcheck.Property(start.System(), "")
	query.Options.Reduce, query.Options.MaxStates = query.About.Reductions(), maxStates
	if query.World, err = query.About.Begin(start, query.Menu); err != nil {
		t.Fatal(err)
	}
	report, err := explore.Search(t.Context(), query.World, query.Options)
	if err != nil {
		t.Fatal(err)
	}
	return query, report
}

func TestSmallerModelsGetAllWorkersUnderMaxStates(t *testing.T) {
	query, report := searchBasicPaxos(t, 1000)
	query.Options.Workers = 3
	decided := searchplan.RunFollowUp(t.Context(), query, report, 5000).Tighter.Decided
	if len(decided) == 0 {
		t.Fatal("no smaller model was decided")
	}
	for _, smaller := range decided {
		if smaller.Report.Workers != 3 {
			t.Errorf("a smaller model had %d workers, want 3", smaller.Report.Workers)
		}
	}
}

func TestResultDependsOnlyOnTheBudget(t *testing.T) {
	testenv.NeedLong(t, "it repeats several searches")
	query, report := searchBasicPaxos(t, 0)

	describe := func(budget, workers int) string {
		query.Options.Workers = workers
		result := searchplan.RunFollowUp(t.Context(), query, report, budget)
		return result.Looser.Describe(query.About)
	}
	const budget = 60_000
	want := describe(budget, 1)
	if got := describe(budget, 3); got != want {
		t.Errorf("got %q with three workers, want %q", got, want)
	}
	if got := describe(1, 1); got == want {
		t.Errorf("got %q even without states to search", got)
	}
}
