package presets_test

import (
	"regexp"
	"strings"
	"testing"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
)

// readsScreen matches a claim about what every picture shows: a node's state or a message.
var readsScreen = regexp.MustCompile(`\b(field|says|inflight)\(|fact\("(free|bound)"`)

// A question about the effect of a step comes before that step, with a claim that starts with "next".
// After the step, its sentence and the picture would give the answer away.
func TestNoQuestionFollowsItsAnswer(t *testing.T) {
	for _, p := range testenv.Sample(t, allScenarioFiles(), 8) {
		w, err := p.Script.World(presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		player := script.NewPlayer(p.Script, w)
		for ev, more := player.Next(); more; ev, more = player.Next() {
			if ev.Entry == nil || ev.Entry.Kind != script.Ask {
				continue
			}
			for _, a := range ev.Entry.Answers {
				if a.Right && wasJustShown(t, a.Claim, ev.Point) {
					t.Errorf("%s:%d: got the question after the step that shows '%s', want it before", p.Name, ev.Entry.Line, a.Text)
				}
			}
		}
	}
}

// wasJustShown reports whether a claim describes a message that a node has sent, or a visible change
// made by the step that led to at.
func wasJustShown(t *testing.T, c *script.Claim, at *timeline.Point) bool {
	if c == nil || c.Way != script.Now || c.Start || len(c.After)+len(c.With) > 0 || at.Parent == nil || !readsScreen.MatchString(c.Test) {
		return false
	}
	x, err := script.Compile(c.Test, at.World.System())
	if err != nil {
		t.Fatal(err)
	}
	heldBefore, _ := x.HoldsAt(at.Parent) // an error means that its subject did not exist yet
	return !heldBefore || strings.HasPrefix(c.Test, "says(")
}

func TestMissedQuestionIsFoundByItsReleasedWording(t *testing.T) {
	l, _ := presets.FindLesson("L1")
	const released = "Why more than half? Why not any two, out of five?"
	if got, want := l.CurrentWording(released), l.Questions()[2].Text; got != want || got == released {
		t.Errorf("got %q, want %q", got, want)
	}
	if got := l.CurrentWording("Why more than half?"); got != "Why more than half?" {
		t.Errorf("got %q for a question that never existed, want it unchanged", got)
	}
}
