package apptest

import (
	"testing"

	"synod/ui/tui"
)

// adoptChosen leads to the step at which P2 adopts a value that is chosen.
var adoptChosen = []string{
	"call P1 propose pear", "deliver P1>A1", "deliver P1>A2", "deliver A1>P1", "deliver A2>P1",
	"deliver P1>A1 accept", "deliver P1>A2 accept",
	"call P2 propose fig", "deliver P2>A1", "deliver P2>A2", "deliver A1>P2", "deliver A2>P2",
}

func TestQuizKeepsTheCaptionOfAKeyMoment(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space", "g").runCommands(adoptChosen...).press("Q").expect("P2 must propose pear", "That value is chosen")
	})
}

func TestPredictionInALocalViewHasNoGlobalCaption(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space", "g").runCommands(adoptChosen[:7]...).expect("is chosen")
		p.press("f", "Q", "right").expect("What will happen?").expectNot("is chosen", "A2 accepts")
	})
}

func TestLocalViewShowsAScenariosQuestionAndItsAnswer(t *testing.T) {
	for _, layout := range []string{"", "presenter"} {
		p := openPresetWith(t, 80, 24, "chosen-but-unknown", Options{At: "8", Layout: layout, NoRecord: true})
		p.press("f").pressUntil("right", "1)").press("2").expect("· right")
	}
}

func TestCoveredPreviewIsRevealedAtOnce(t *testing.T) {
	experiment(t, "paxos", tui.Simulation{Seed: 1}, func(p *program) {
		p.press("space", "g").runCommands(adoptChosen[:2]...).press("C", "right").expect("↓ select a step").expectNot("another")
		p.press("down").expect("what will happen?").press("b").expectNot("what will happen?")
	})
}
