package apptest

import (
	"fmt"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/screen"
	"synod/ui/internal/session"
)

// BenchmarkAnswer measures from the key w or W to the answer on the screen. The target for 100,000 states
// is half a second on two cores.
func BenchmarkAnswer(b *testing.B) {
	for _, c := range []struct{ name, preset, goal string }{
		{"w", "basic-paxos", ""}, {"w", "promise-lost", ""}, {"W", "basic-paxos", `learnt("L1") == "apple" && crashed("A1")`},
	} {
		b.Run(c.name+" "+c.preset, func(b *testing.B) { benchmarkAnswer(b, c.preset, c.goal) })
	}
}

func benchmarkAnswer(b *testing.B, name, goal string) {
	preset, ok := presets.Find(name)
	if !ok {
		b.Fatal("no preset " + name)
	}
	best, states := time.Hour, 0
	for b.Loop() {
		m, err := New(Options{Open: preset.Script, Name: name, NoRecord: true})
		if err != nil {
			b.Fatal(err)
		}
		m.Init()
		m.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
		if goal != "" {
			m.Update(keyMsg("W"))
			for _, r := range goal {
				m.Update(tea.KeyPressMsg{Code: r, Text: string(r)})
			}
		}
		began := time.Now()
		_, cmd := m.Update(keyMsg(map[bool]string{true: "w", false: "enter"}[goal == ""]))
		found := cmd().(tea.BatchMsg)[0]().(screen.Delivery).Result.(session.SearchResult)
		m.Update(found)
		m.View()
		best, states = min(best, time.Since(began)), found.Report.States
	}
	b.ReportMetric(float64(states), "states")
	b.ReportMetric(float64(best.Milliseconds()), "ms")
	b.ReportMetric(best.Seconds()*1e3*1e5/float64(states), "ms/100k-states")
}

// BenchmarkModes draws a comparison, the tree and the fog at 200×60.
func BenchmarkModes(b *testing.B) {
	set, _ := presets.Find("promise-lost")
	for name, keys := range map[string][]string{"beside": {"B", "enter"}, "tree": {"T"}, "fog": {"f"}} {
		b.Run(name, func(b *testing.B) {
			m, err := New(Options{Open: set.Script, NoRecord: true, At: session.AtEnd})
			if err != nil {
				b.Fatal(err)
			}
			m.Update(tea.WindowSizeMsg{Width: 200, Height: 60})
			for _, k := range keys {
				m.Update(keyMsg(k))
			}
			b.ReportAllocs()
			for b.Loop() {
				*m.app.UpToDate = false
				m.View()
			}
		})
	}
}

// BenchmarkPaste pastes 100 KB into each prompt. The target is 16 ms, as for a key.
func BenchmarkPaste(b *testing.B) {
	src, _ := presets.Find("chosen-but-unknown")
	for _, text := range []struct{ name, text string }{
		{"line", strings.Repeat("deliver A1>P1 水 ", 6000)}, {"lines", strings.Repeat("> a remark\n", 9000)},
	} {
		for _, key := range []string{":", "/", "W", "e", "B", "m", "ctrl+p", "E"} {
			b.Run(text.name+" at "+key, func(b *testing.B) {
				m, err := New(Options{Open: src.Script, NoRecord: true})
				if err != nil {
					b.Fatal(err)
				}
				m.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
				for b.Loop() {
					m.Update(keyMsg(key))
					m.View()
					m.Update(tea.PasteMsg{Content: text.text})
					m.View()
					m.Update(keyMsg("esc"))
				}
			})
		}
	}
}

// openCrowdedRun opens a run of eleven nodes with forty distinct messages in flight, at 200×60.
func openCrowdedRun(b testing.TB) *Model {
	b.Helper()
	head := "synod: 1\ntitle: a crowd\nprotocol: paxos\nparams: {proposers: 4, acceptors: 5, learners: 2}\nmenu: {drops: any}\n---\n"
	var lines strings.Builder
	for p := 1; p <= 4; p++ {
		fmt.Fprintf(&lines, "call P%d propose v%d\nfire P%d retry\n", p, p, p)
	}
	s, err := script.Parse("crowd.synod", []byte(head+lines.String()))
	if err != nil {
		b.Fatal(err)
	}
	m, err := New(Options{Open: s, At: session.AtEnd, NoRecord: true, Layout: "study"})
	if err != nil {
		b.Fatal(err)
	}
	m.Update(tea.WindowSizeMsg{Width: 200, Height: 60})
	if n := len(m.app.CurrentRun().Timeline.Cursor().World.Flight()); n != 40 || m.app.Status() != "" {
		b.Fatalf("got %d messages in flight and status %q, want 40 and none", n, m.app.Status())
	}
	return m
}

// BenchmarkFrame draws a short, crowded run.
func BenchmarkFrame(b *testing.B) { benchmarkRedraw(b, openCrowdedRun(b)) }

// BenchmarkStripFrame redraws a frame, and takes a step, in a window with a strip and in one with boxed panes. The
// strip must not cost more.
func BenchmarkStripFrame(b *testing.B) {
	for _, name := range []string{"duelling-proposers", "stale-read"} {
		for layout, size := range map[string]tea.WindowSizeMsg{"strip": {Width: 120, Height: 35}, "boxes": {Width: 132, Height: 43}} {
			preset, _ := presets.Find(name)
			m, err := New(Options{Open: preset.Script, NoRecord: true, At: "8"})
			if err != nil {
				b.Fatal(err)
			}
			m.Update(size)

			b.Run(name+"/"+layout+"/redraw", func(b *testing.B) { benchmarkRedraw(b, m) })
			b.Run(name+"/"+layout+"/step", func(b *testing.B) {
				b.ReportAllocs()
				for i := 0; b.Loop(); i++ {
					m.Update(keyMsg([]string{"left", "right"}[i%2]))
					m.View()
				}
			})
		}
	}
}

func benchmarkRedraw(b *testing.B, m *Model) {
	b.ReportAllocs()
	for b.Loop() {
		*m.app.UpToDate = false
		m.View()
	}
}

// openLongRun opens a run of ten thousand steps with two hundred messages in flight. For a quick
// test it is shorter.
func openLongRun(b testing.TB) *Model {
	m := openCrowdedRun(b)
	steps := 10_000
	if _, isTest := b.(*testing.T); isTest {
		steps = testenv.Pick(500, steps)
	}
	tl := m.app.CurrentRun().Timeline
	take := func(c engine.Choice) {
		before := tl.Cursor()
		if result := m.app.CurrentRun().Take(c); tl.Cursor() == before {
			b.Fatal(result.Text)
		}
	}
	for n := 0; tl.Cursor().Step < steps || len(tl.Cursor().World.Flight()) < 200; n++ {
		switch flight := tl.Cursor().World.Flight(); {
		case len(flight) < 200:
			take(engine.Choice{Verb: engine.FireTimer, From: engine.NodeID(fmt.Sprintf("P%d", 1+n%4)), Kind: "retry"})
		default:
			take(flight[0].Choice(engine.DeliverMsg))
		}
	}
	return m
}

// BenchmarkBusyFrame draws all panes of a long, crowded run: unchanged, and after a key.
func BenchmarkBusyFrame(b *testing.B) {
	m := openLongRun(b)
	b.Run("nothing changed", func(b *testing.B) {
		b.ReportAllocs()
		for b.Loop() {
			*m.app.UpToDate = false
			m.View()
		}
	})
	b.Run("after a key", func(b *testing.B) {
		b.ReportAllocs()
		for i := 0; b.Loop(); i++ {
			m.Update(keyMsg([]string{"down", "up"}[i%2]))
			m.View()
		}
	})
}

// BenchmarkThousandKeys handles a thousand keys with a frame after each, which is more than a terminal
// would draw.
func BenchmarkThousandKeys(b *testing.B) {
	for name, run := range map[string]func(testing.TB) *Model{"short": openCrowdedRun, "long": openLongRun} {
		b.Run(name, func(b *testing.B) {
			m := run(b)
			for b.Loop() {
				for i := range 1000 {
					m.Update(keyMsg([]string{"left", "down", "right", "up"}[i%4]))
					m.View()
				}
			}
		})
	}
}

func BenchmarkPresenterFrame(b *testing.B) {
	m := openCrowdedRun(b)
	m.Update(keyMsg("P"))
	m.Tell("")
	benchmarkRedraw(b, m)
}
