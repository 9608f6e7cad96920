package session_test

import (
	"regexp"
	"strings"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/session"
)

// verdictPattern matches the start of a verdict, up to its count of steps or states.
var verdictPattern = regexp.MustCompile(`^The invariant '(.*?)' (holds in all [\d,]+ states|is violated after \d+ steps?)`)

// Each "Try it" card has the verdict that its lesson goes on to discuss, as a sentence that needs no
// question.
func TestVerdictOfEachTryItCard(t *testing.T) {
	want := map[string]string{
		"L2":  "agreement holds in all 40 states",
		"L3":  "agreement holds in all 381 states",
		"L4":  "agreement is violated after 3 steps",
		"L5":  "learned is chosen is violated after 1 step; agreement is violated after 4 steps",
		"L6":  "agreement holds in all 291 states; agreement is violated after 9 steps",
		"L7":  "one value per ballot is violated after 7 steps",
		"L8":  "agreement holds in all 504 states",
		"L9":  "agreement holds in all 2,338 states",
		"L10": "in order holds in all 493 states",
		"L11": "agreement holds in all 1,060 states",
		"L12": "no stale read holds in all 12 states",
		"L14": "replicas converge is violated after 4 steps",
		"L16": "deleted stays deleted holds in all 256 states",
		"L17": "one holder at a time holds in all 278 states",
		"L18": "acknowledged records survive is violated after 4 steps",
		"L19": "leader completeness is violated after 2 steps",
		"L21": "the clock condition is violated after 2 steps",
		"L22": "linearizable is violated after 4 steps; causally consistent is violated after 7 steps",
		"L23": "election safety is violated after 3 steps",
		"L24": "state machine safety is violated after 2 steps",
		"L25": "leader completeness is violated after 2 steps",
		"L26": "linearizable is violated after 2 steps",
	}
	for _, l := range testenv.Sample(t, presets.Course(), 20) {
		r, err := session.NewReader(l, 0, openPreset)
		if err != nil {
			t.Fatal(err)
		}
		var verdicts []string
		for p, over := (&student{T: t, r: r}), false; !over; over = p.advance() {
			if r.PendingTrial() == nil {
				continue
			}
			entry := r.Card().Entry
			search, err := r.Run.Lesson.StartTrial(entry, presets.Protocols())
			if err != nil {
				t.Fatal(err)
			}
			r.Run.Lesson.StoreTrial(search())
			verdict := r.Run.Lesson.Trials[entry]
			if parts := verdictPattern.FindStringSubmatch(verdict); parts != nil {
				verdict = parts[1] + " " + parts[2]
			}
			verdicts = append(verdicts, verdict)
		}
		if got := strings.Join(verdicts, "; "); got != want[l.ID] {
			t.Errorf("%s: got %q, want %q", l.ID, got, want[l.ID])
		}
	}
}
