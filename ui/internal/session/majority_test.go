package session

import (
	"fmt"
	"strings"
	"testing"

	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
)

func TestQuorumsOfANewClusterAreMajoritiesUnlessGiven(t *testing.T) {
	for cluster, want := range map[string]string{
		"quorum":                      "2 2 0",
		"quorum nodes=5":              "2 2 0",
		"quorum n=5":                  "3 3 0",
		"quorum N = 4":                "3 3 0",
		"quorum n=5,R=2":              "2 3 0",
		"quorum n=7 pw=1 crashes=1":   "4 4 0",
		"cassandra n=5":               "3 3 0",
		"cassandra nodes=6 centres=2": "4 4 0",
		"riak":                        "2 2 2",
		"riak n=5":                    "3 3 3",
		"riak n=5 dw=1":               "3 3 1",
		"riak n=1":                    "1 1 1",
	} {
		name, overrides, _ := strings.Cut(cluster, " ")
		s, err := OpenFreePlay(name, overrides, 1, presets.Protocols())
		if err != nil {
			t.Errorf("%s: %v", cluster, err)
			continue
		}

		config := s.Timeline.Start().World.System().Config()
		if got := fmt.Sprint(config.Int("r"), config.Int("w"), config.Int("dw")); got != want {
			t.Errorf("%s: R, W and DW = %s, want %s", cluster, got, want)
		}
		if title := s.Script.Head.Title; strings.Contains(title, " w=") {
			t.Errorf("%s: title = %q, want only the user's settings in it", cluster, title)
		}
	}
}

func TestRiakKeepsItsDefaultWithAMajorityOfAnyN(t *testing.T) {
	for overrides, want := range map[string]bool{"n=5": false, "n=5 r=2": true} {
		s, err := OpenFreePlay("riak", overrides, 1, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		first := playbook.CompareWithDefaults(s.Timeline.Start().World.System())[0].Text
		if got := strings.Contains(first, "departs"); got != want {
			t.Errorf("%s: got %q, want a departure: %v", overrides, first, want)
		}
	}
}

func TestWrongQuorumIsBlamedOnTheUsersSetting(t *testing.T) {
	if _, err := OpenFreePlay("riak", "n=1 w=3", 1, presets.Protocols()); err == nil || !strings.Contains(err.Error(), "w is 3") {
		t.Errorf("got the error %v, want one about w", err)
	}
}
