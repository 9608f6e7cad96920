package enginetest

import (
	"fmt"
	"testing"

	"synod/engine"
)

// Random configures a batch of random runs: Runs runs of up to Steps steps.
type Random struct {
	Runs, Steps int
	Again       int // see Draw
	Look        int // draw the panels every Look steps; must be positive
}

// Play plays the runs from w under its fault model. It checks that each applied rule is declared,
// fills all its placeholders and meets its condition, and it exercises the panels and needs. It
// counts the applied rules in said, and returns the combined score of all runs.
func (r Random) Play(t *testing.T, w *engine.World, seed uint64, said Said) engine.Score {
	t.Helper()
	score := make(engine.Score, len(w.System().Properties()))
	reasons := Reasons{Brief: 50}
	for run := range uint64(r.Runs) {
		reasons.Where = fmt.Sprintf("run %d of %v", run, w.System().Config().Off)
		score = r.playRun(t, w, Dice(seed<<32|run), score, said, &reasons)
	}
	reasons.Report(t)
	return score
}

// Hold plays the runs from a setup, and checks that each of its properties was exercised and holds.
func (r Random) Hold(t *testing.T, p *engine.Protocol, s Setup, seed int, said Said) {
	t.Helper()
	w := s.World(t, p)
	score := r.Play(t, w, uint64(seed), said)
	for i, p := range w.System().Properties() {
		if score[i].State() != engine.Held {
			t.Errorf("%s, off %s: %s %s %s", s.Settings, s.Off, p.ID, score[i].State(), score[i].Broken)
		}
	}
}

func (r Random) playRun(t *testing.T, w *engine.World, rng func(int) int, score engine.Score, said Said, reasons *Reasons) engine.Score {
	t.Helper()
	at := Place{World: w}
	menu := w.System().Config().Menu
	var choices []engine.Choice
	for n := range r.Steps {
		choices = w.Enabled(&menu, choices[:0])
		if len(choices) == 0 {
			return score
		}
		w.Stuck()
		at = reasons.Take(t, at, Draw(rng, choices, r.Again))
		w = at.World
		s := at.moment.Step
		said.recordRules(t, s)
		score = s.Judge(score, w)
		if n%r.Look == r.Look-1 {
			drawPanels(w, s.Changed())
		}
	}
	return score
}

// drawPanels draws every panel with the first of the nodes selected.
func drawPanels(w *engine.World, nodes []engine.NodeID) {
	for _, panel := range w.System().Panels() {
		panel.Draw(w, append(nodes, "")[0])
	}
}

// Dice returns a deterministic random source for a seed. The function returns a number in [0, n).
func Dice(seed uint64) func(n int) int {
	seed *= 0x9e3779b97f4a7c15
	return func(n int) int {
		seed = seed*6364136223846793005 + 1442695040888963407
		return int(seed>>33) % n
	}
}

// Draw picks a random choice. To favour progress, it redraws up to again times while the choice is
// neither a delivery nor a call.
func Draw(rng func(int) int, choices []engine.Choice, again int) engine.Choice {
	c := choices[rng(len(choices))]
	for ; again > 0 && c.Verb != engine.DeliverMsg && c.Verb != engine.CallOp; again-- {
		c = choices[rng(len(choices))]
	}
	return c
}
