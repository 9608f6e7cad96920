package transcript_test

import (
	"regexp"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
)

var (
	placeholder = regexp.MustCompile(`\{(node|key|value|[0-9]+)\}`)
	// singularHave matches a single node name with a plural verb.
	singularHave = regexp.MustCompile(`(^|[.:;] )\pL+[0-9]+ have `)
)

// countQuestionMarks counts the "?" in a run's text. In ASCII, each character without a fallback
// adds one.
func countQuestionMarks(t *testing.T, r *transcript.PlayedRun, o transcript.Options) int {
	t.Helper()
	var out strings.Builder
	o.Why = true
	if err := r.Text(&out, o); err != nil {
		t.Fatal(err)
	}
	return strings.Count(out.String(), "?")
}

// This finds rules without a sentence, templates with a missing argument, facts without a template,
// and characters without an ASCII fallback.
func TestEveryStepHasAWellFormedSentence(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.All(), 15) {
		r, err := transcript.Play(p.Script, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		if marks, asciiMarks := countQuestionMarks(t, r, transcript.Options{}), countQuestionMarks(t, r, transcript.Options{ASCII: true}); marks != asciiMarks {
			t.Errorf("%s: %d characters have no ASCII fallback", p.Name, asciiMarks-marks)
		}
		protocol := r.Start.System().Protocol()
		for _, ev := range r.Events {
			if ev.Entry.Kind != script.Choose {
				continue
			}
			s := ev.Point.Explain()
			for _, y := range s.Whys {
				if protocol.Rule(y.Rule) == nil {
					t.Errorf("%s:%d: the catalogue has no rule %s", p.Name, ev.Entry.Line, y.Rule)
				}
			}
			sentence := narrate.Step(s)
			texts := []string{sentence.Did, sentence.Why, narrate.Preview(s)}
			for _, f := range s.Facts {
				texts = append(texts, narrate.Fact(protocol, f))
			}
			for _, text := range texts {
				if placeholder.MatchString(text) || strings.Contains(text, "  ") || strings.Contains(text, "..") || singularHave.MatchString(text) {
					t.Errorf("%s:%d: malformed sentence %q", p.Name, ev.Entry.Line, text)
				}
			}
			if !strings.HasSuffix(sentence.Did, ".") {
				t.Errorf("%s:%d: %q does not end in a full stop", p.Name, ev.Entry.Line, sentence.Did)
			}
		}
	}
}
