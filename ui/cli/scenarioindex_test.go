package cli

import (
	"bytes"
	"maps"
	"slices"
	"strings"
	"testing"
)

// A search phrase finds its scenario ahead of those that merely contain its words. For a topic
// without a scenario, the list says so.
func TestListFindsScenariosByCommonPhrases(t *testing.T) {
	cases := map[string]string{
		"split-brain":                  "quorums-or-paxos",
		"what about distributed locks": "lock-paused-holder",
		"GC pause":                     "fenced-writer",
		"etcd distributed lock":        "etcd-lock-is-a-lease",
		"Did my write succeed?":        "error-is-not-failure",
		"an odd number of nodes":       "flexible-quorums",
		"Kleppmann":                    "shopping-cart",
		"redlock":                      "There is no scenario about 'redlock' yet",
		"Postgres":                     "There is no scenario about 'postgres' yet",
	}
	for _, typed := range slices.Sorted(maps.Keys(cases)) {
		want := cases[typed]
		var out bytes.Buffer
		err := (&app{out: &out, errs: &out}).listMatches(typed, false)
		first, _, _ := strings.Cut(out.String(), "\n")
		if err != nil {
			first = err.Error()
		}
		if !strings.Contains(first, want) {
			t.Errorf("%q: first result = %q, want %q", typed, first, want)
		}
	}
}
