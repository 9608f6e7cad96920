package pane_test

import (
	"testing"

	"synod/engine"
	"synod/presets"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
)

// crowdedRun returns a run of eleven nodes with at least forty messages in flight, padded to the
// given number of steps.
func crowdedRun(t testing.TB, steps int) *fixture {
	three := []string{"3"}
	s := newFixture(t, presets.Protocols().Find("paxos"), engine.Config{Settings: []engine.Setting{
		{Name: "proposers", Values: three}, {Name: "acceptors", Values: []string{"5"}}, {Name: "learners", Values: three},
	}})
	s.takeChoices(t, "call P1 propose pear\ncall P2 propose apple\ncall P3 propose plum")
	for n := 0; len(s.run.Cursor().World.Flight()) < 40; n++ {
		choices := s.run.Cursor().World.Enabled(&engine.Menu{}, nil)
		if _, err := s.run.Take(choices[n*7%len(choices)]); err != nil {
			t.Fatal(err)
		}
	}

	// The padding is no crash: the caption of each fault looks ahead, which would take a millisecond per step.
	for s.run.Cursor().Step < steps {
		if _, err := s.run.Take(engine.Choice{Verb: engine.AdvanceClock, From: "A1", N: 1}); err != nil {
			t.Fatal(err)
		}
	}
	return s
}

func drawFrame(c *canvas.Canvas, v *pane.View) {
	c.Clear()
	at := func(x, y, w, h int) *canvas.Canvas { return c.In(canvas.Rect{X: x, Y: y, W: w, H: h}) }
	pane.DrawSequence(at(0, 0, 130, 40), v)
	pane.DrawNextSteps(at(131, 0, 69, 40), v)
	pane.DrawCaption(at(0, 41, 200, 6), v)
	pane.DrawProperties(at(0, 48, 200, 3), v)
	pane.DrawTimeline(at(0, 52, 200, 7), v)
}

func BenchmarkFrame(b *testing.B) {
	for _, n := range []int{0, 100_000} {
		s := crowdedRun(b, n)
		b.Run(map[bool]string{true: "short", false: "long"}[n == 0], func(b *testing.B) {
			v := s.view()
			c := canvas.New(200, 60, canvas.Dark(), false)
			for b.Loop() {
				drawFrame(c, v)
			}
		})
	}
}

// BenchmarkJump draws frames far apart, with an empty cache.
func BenchmarkJump(b *testing.B) {
	s := crowdedRun(b, 100_000)
	c := canvas.New(200, 60, canvas.Dark(), false)
	for i := 0; b.Loop(); i++ {
		s.run.Seek(i * 977 % 100_000)
		s.cache, s.still = pane.Cache{}, pane.ScrollState{}
		drawFrame(c, s.view())
	}
}

// BenchmarkCluster draws the picture with a new scene, as after a key, and with a cached one, as
// during an animation.
func BenchmarkCluster(b *testing.B) {
	s := crowdedRun(b, 0)
	for _, anew := range []bool{true, false} {
		b.Run(map[bool]string{true: "anew", false: "again"}[anew], func(b *testing.B) {
			v, c := s.view(), canvas.New(200, 60, canvas.Dark(), false)
			for b.Loop() {
				if anew {
					v.Cache.Invalidate()
				}
				c.Clear()
				pane.DrawGrid(c, v)
			}
		})
	}
}

func BenchmarkPane(b *testing.B) {
	s := crowdedRun(b, 0)
	v := s.view()
	for name, draw := range panes {
		b.Run(name, func(b *testing.B) {
			c := canvas.New(200, 60, canvas.Dark(), false)
			b.ReportAllocs()
			for b.Loop() {
				c.Clear()
				draw(c, v)
			}
		})
	}
}
