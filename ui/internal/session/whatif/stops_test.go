package whatif_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
)

func describeStop(p *timeline.Point) string {
	return fmt.Sprintf("%d %s #%x", p.Step, p.Choice.Line(), p.State().Fingerprint())
}

// clickThroughWhatIf plays the what-if at the cursor to its end as page down does, and returns its stops.
func clickThroughWhatIf(s *session.Session) (stops []string) {
	for pacer := pace.New(s, nil); s.HasStepsToReplay(); {
		pacer.StrideInWhatIf().Finish()
		stops = append(stops, describeStop(s.Timeline.Cursor()))
	}
	return stops
}

// savedStops saves the run with a note at the cursor, and returns that file's stops on the way there from a step.
func savedStops(t *testing.T, s *session.Session, after int) (stops []string) {
	if err := s.Journal.Annotate(script.Narrate, "The what-if ends."); err != nil {
		t.Fatal(err)
	}
	schedule := pace.NewSchedule(snapshotOfLine(t, s).Doc.Tour(rundoc.Lecture))

	steps := schedule.Steps()
	end := slices.IndexFunc(steps, func(st *pace.Step) bool {
		return slices.ContainsFunc(st.Text, func(e *script.Entry) bool { return e.Text == "The what-if ends." })
	})
	line := steps[end].Point.Line()
	for _, st := range steps[:end+1] {
		if st.IsStop && st.Point.Step > after && st.Point.On(line) {
			stops = append(stops, describeStop(st.Point))
		}
	}
	return stops
}

func TestWhatIfStopsWhereItWouldIfItWereSaved(t *testing.T) {
	compared := map[string]int{}
	for i, start := range walkStarts {
		for seed := range uint64(testenv.Pick(1, 60)) {
			s, source := beginWalk(t, start, seed)
			if source == nil { // a running cluster has no script, but its recording has
				s.Elapse(12 * time.Second)
				s = open(t, snapshotOfLine(t, s).Script, "")
				s.PlayTo(fmt.Sprint(1 + seed%11))
			}

			log := walk(s, rand.New(rand.NewPCG(seed, uint64(i))))
			from := s.Timeline.Cursor()
			if !s.Inputs.IsWhatIf(from) || !s.HasStepsToReplay() {
				continue
			}

			got := clickThroughWhatIf(s)
			if want := savedStops(t, s, from.Step); !slices.Equal(got, want) {
				t.Errorf("%s, seed %d, after %q: got the stops\n%s\nwant\n%s", start, seed, log, strings.Join(got, "\n"), strings.Join(want, "\n"))
			}
			for _, line := range log {
				verb, _, _ := strings.Cut(line, " ")
				compared[verb]++
			}
		}
	}

	if compared["delay"] == 0 || compared["drop"] == 0 || compared["crash"] == 0 {
		t.Errorf("the compared walks have %v, want delays, drops and crashes", compared)
	}
}
