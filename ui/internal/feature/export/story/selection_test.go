package story

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/internal/testenv"
	"synod/ui/internal/feature/export/cardpage"
)

func TestListHasEveryFaultRepairAndNote(t *testing.T) {
	const outages = 20
	body := pearIsChosen + "call P2 propose fig\nuntil flight() == 0\n" + strings.Repeat("you crash A1\nyou restart A1\n", outages) + "> Why?\n"
	for _, clipStart := range []string{"0", "45"} {
		page, _ := tell(t, written(t, "", body), clipStart, Options{})
		got := formatLines(page)
		for text, want := range map[string]int{"Crash A1": outages, "Restart A1": outages, "note: Why?": 1, "P2 must propose": 1, "is chosen": 1} {
			if n := strings.Count(got, text); n != want {
				t.Errorf("from step %s: got the list\n%s\nwant %q %d times, not %d", clipStart, got, text, want, n)
			}
		}
	}
}

func TestListHasTheStepsThatTheClosingSpeaksOf(t *testing.T) {
	for _, c := range []struct{ config, lines, want string }{
		{"paxos", "clients off; crash A3; call P1 propose oak; 9s; call P2 propose elm; 9s; call P1 propose ash; 9s", "★ oak is chosen in ballot 1.P1."},
		{"raft", "20s; crash NEW; 30s", "good: S5 commits"},
		{"gfs steady=true", "10s; crash NEW; 50s", "append("},
		{"riak", "20s; partition dev1 c1; 25s; heal; 30s", "tale read"},
	} {
		s := startClusterFor(t, c.config, 3, 0)
		disturb(t, s, c.lines)
		page, _ := tell(t, recordingOf(t, s), "0", Options{})
		expectText(t, formatLines(page), c.want, "chosen again")
	}
}

func TestListOfRandomFaultsHasTheEvidenceAndStaysShort(t *testing.T) {
	testenv.NeedLong(t, "it draws the pages of long runs")
	for _, config := range []string{"paxos", "quorum r=1 w=1", "raft", "kafka", "etcd"} {
		for seed := range uint64(3) {
			s, random := startCluster(t, config, seed), rand.New(rand.NewPCG(seed, 1))
			var steps []int
			for range 3 {
				if _, problem := s.Execute(randomFault(random, s.Timeline.Cursor().State())); problem == "" {
					steps = append(steps, s.Timeline.Cursor().Step)
				}
				s.Elapse(15 * time.Second)
			}
			for _, st := range conclude(s, 0, s.Timeline.Cursor(), nil).Statements {
				steps = append(steps, st.Findings[0].At.Step)
			}

			page, _ := tell(t, recordingOf(t, s), "0", Options{})
			isMissing := func(step int) bool {
				return !slices.ContainsFunc(page.Lines, func(l cardpage.Line) bool { return l.Step == step && l.Tone != toneAside })
			}
			if slices.ContainsFunc(steps, isMissing) || len(page.Lines) > longList+len(steps) {
				t.Errorf("%s: got the list\n%s\nwant a short one with the steps %v", fmt.Sprint(config, " ", seed), formatLines(page), steps)
			}
		}
	}
}
