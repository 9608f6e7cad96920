package apptest

import (
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/screen/part/runview"
)

func startBuiltInLecture(t *testing.T, motion bool) *program {
	return startWithHolds(t, 80, 24, Options{First: true, NoRecord: true, Motion: motion})
}

// watchStride returns the steps and the columns of a message's label that the screen shows in the next two seconds.
func (p *program) watchStride(label string) (steps, columns []int) {
	for range 2*time.Second/runview.FrameInterval + 2 {
		steps = append(steps, p.step())
		if strings.Contains(p.screenText(), label) {
			x, _ := p.locate(label)
			columns = append(columns, x)
		}
		p.wait(runview.FrameInterval)
	}
	return slices.Compact(steps), slices.Compact(columns)
}

func TestPageDownMovesMessagesAndPageUpCuts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startBuiltInLecture(t, true).pressUntil("pgdown", "Prepare 1.P2 ▶").wait(time.Second)
		from := p.step()

		steps, columns := p.press("pgdown").watchStride("Prepare 1.P2 ▶")
		if len(steps) < 3 || len(columns) < 3 {
			t.Errorf("page down shows the steps %v, with a Prepare at the columns %v; want several of each", steps, columns)
		}
		if p.expect("Predict:").press("pgup").step() != from {
			t.Errorf("page up leads to step %d, want %d at once", p.step(), from)
		}
	})
}

func TestPageDownMovesMessagesOutsideTheBuiltInLecture(t *testing.T) {
	basic, _ := presets.Find("basic-paxos")
	for name, begin := range map[string]func(t *testing.T) *program{
		"a scenario without timing": func(t *testing.T) *program {
			return start(t, 80, 24, Options{Open: basic.Script, Layout: "presenter", NoRecord: true, Motion: true})
		},
		"a cluster": func(t *testing.T) *program {
			return start(t, 80, 24, clusterOptions(t, "paxos", Options{Layout: "presenter", Motion: true})).press("space")
		},
		"a what-if": func(t *testing.T) *program {
			return startBuiltInLecture(t, true).repeat(9, "pgdown").press("x", "1")
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			p, most := begin(t), 0
			for i := 0; i < 10 && most < 3; i++ {
				steps, _ := p.press("pgdown").watchStride("Prepare")
				most = max(most, len(steps))
			}
			if most < 3 {
				t.Errorf("%s: a press shows at most %d steps, want several", name, most)
			}
		})
	}
}

func TestKeysDoTheSameDuringAMotionAsAfterIt(t *testing.T) {
	testenv.NeedLong(t, "it gives a lecture")
	keys := strings.Fields("pgdown pgdown pgdown pgdown x 2 pgdown pgdown pgup pgdown home pgdown pgdown pgdown pgdown pgdown pgdown pgdown pgdown")
	for _, pause := range []time.Duration{0, 300 * time.Millisecond, 3 * time.Second} {
		synctest.Test(t, func(t *testing.T) {
			moving, cutting := startBuiltInLecture(t, true), startBuiltInLecture(t, false)
			for _, key := range keys {
				moving.press(key).wait(pause)
				cutting.press(key)
			}

			if got, want := moving.wait(3*time.Second).screenText(), cutting.screenText(); got != want {
				t.Errorf("with %v between the keys, got\n%s\nwant\n%s", pause, got, want)
			}
		})
	}
}

func TestMotionTellsTheRequestAndNoOldCaption(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := startBuiltInLecture(t, true).repeat(10, "pgdown").wait(3 * time.Second).expect("Predict:")
		p.press("pgdown").wait(stillFrame).expectNot("starts ballot", "must propose")

		p.pressUntil("pgdown", "Next: c1 asks A").press("pgdown").wait(stillFrame).expect("c1 asks A to set lunch").expectNot("Next:")
	})
}

func TestWhatIfStopsAtTheReasonForItsOutcome(t *testing.T) {
	p := startBuiltInLecture(t, false).repeat(9, "pgdown").press("x", "1")
	p.pressUntil("pgdown", "P2 must propose pear").expect("what-if").pressUntil("pgdown", "pear is chosen")
}

func TestAudienceFollowsTheStepsBetweenStops(t *testing.T) {
	testenv.NeedLong(t, "it gives a lecture")
	synctest.Test(t, func(t *testing.T) {
		basic, _ := presets.Find("basic-paxos")
		p := startLecture(t, Options{Open: basic.Script, Name: "basic-paxos", Layout: "presenter", Motion: true})
		p.press("esc")
		p.pending = nil // the wait for news of the audience would never end
		student, mostSteps := p.join("ada"), 0

		for range 6 {
			p.press("pgdown")
			var steps []int
			for range 12 {
				steps = append(steps, student.receive().expectInSync().step())
				p.wait(stillFrame)
			}
			mostSteps = max(mostSteps, len(slices.Compact(steps)))
		}
		if mostSteps < 2 {
			t.Error("the audience sees only the stops, want the steps between them too")
		}
	})
}
