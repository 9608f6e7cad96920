package network_test

import (
	"cmp"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/picture/network"
)

// pictureSizes are what terminals of 80x24, 120x40 and 200x60 leave for the picture.
var pictureSizes = [][2]int{{80, 16}, {120, 26}, {200, 44}}

// phoneSize is the picture of a running cluster on a page that is 390 pixels wide.
var phoneSize = [2]int{56, 33}

// smallestSize is what a terminal of 48x14 leaves.
var smallestSize = [2]int{48, 10}

// internalName matches request IDs such as c1.2, and the no-op -@1.
var internalName = regexp.MustCompile(`\b[a-zA-Z]{1,2}\d\.\d+\b|-@\d`)

func allScenarios() []presets.Preset {
	all := slices.Clone(allPresets())
	for _, lesson := range allLessons() {
		all = append(all, lesson.Scenes...)
	}
	return all
}

func TestEveryStepOfEveryScenarioIsDrawnInFull(t *testing.T) {
	var pictures, hidden [4]int
	cutNotes := map[string]bool{}
	for _, scenario := range testenv.Sample(t, allScenarios(), 126) {
		r := playScript(t, scenario.Script)
		isAbandoned := r.newAbandonedFilter()
		for i, size := range append(pictureSizes[:3:3], smallestSize) {
			first, seen := r.net.Layout(&network.View{At: r.points[0]}, size[0], size[1]), newLabelWatch()
			for _, p := range r.points {
				v := &network.View{At: p}
				if next := p.Children(); len(next) > 0 {
					v.Next = next[0].Choice
				}
				if (p.Step+i)%2 == 0 { // the other steps are drawn as if the user had left the script
					v.Abandoned = isAbandoned
				}
				pic := r.net.Layout(v, size[0], size[1])
				defect := cmp.Or(findDefect(pic, p.World), findMovedCard(first, pic))
				if size != smallestSize {
					defect = cmp.Or(defect, findBrokenRule(pic, v), findCutCard(pic), findUnlabelledNext(pic, v.Next), findMisplacedLabel(pic), findLostPayload(pic, p.World), seen.findChangedNotation(pic))
				}
				if i == 1 {
					defect = cmp.Or(defect, internalName.FindString(paint(pic, false).String()))
				}
				if defect != "" {
					t.Errorf("%s, %s at %v: %s\n%s", scenario.Name, p.ID(), size, defect, paint(pic, false))
					break
				}
				for _, c := range pic.Cards {
					if text := c.Footer.Line.String(); i == 0 && strings.HasSuffix(text, "…") {
						cutNotes[scenario.Name+": "+text] = true
					}
				}
				pictures[i]++
				if slices.ContainsFunc(pic.Cards, func(c network.Card) bool { return c.Hidden > 0 }) {
					hidden[i]++
				}
			}
		}
	}
	t.Logf("pictures by size: %v; with a row left out: %v", pictures, hidden)
	t.Logf("decisions that are truncated at 80x24: %q", slices.Sorted(maps.Keys(cutNotes)))
	if hidden[2] > 0 {
		t.Errorf("got %d pictures with a row left out at the largest size, want none", hidden[2])
	}
}

func findUnlabelledNext(pic *network.Picture, next engine.Choice) string {
	if !next.Verb.OfMessage() || slices.ContainsFunc(pic.Chips, func(c network.Chip) bool {
		return c.Labelled && slices.ContainsFunc(c.Messages, func(m engine.Envelope) bool { return m.From == next.From && m.To == next.To && m.Kind == next.Kind })
	}) {
		return ""
	}
	return "the next message has no label"
}

// Every symbol has an ASCII form, and the animation of a step overprints nothing.
func TestScenariosInASCIIAndInMotion(t *testing.T) {
	for _, scenario := range testenv.Sample(t, allScenarios(), 120) {
		r := playScript(t, scenario.Script)
		for i, p := range r.points {
			v := &network.View{At: p, ASCII: true, Remaining: float64(i%5) / 5}
			pic := r.net.Layout(v, 100, 22)
			text, plain := paint(pic, false).String(), paint(pic, true).String()
			if defect := findOverlap(pic); defect != "" || strings.Count(plain, "?") != strings.Count(text, "?") {
				t.Fatalf("%s, %s: %s\n%s", scenario.Name, p.ID(), cmp.Or(defect, "a symbol has no ASCII form"), plain)
			}
		}
	}
}

// Each protocol runs through a crash, a partition and losses, and no card moves or changes its size.
func TestRunningClustersAreDrawnInFull(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.Protocols(), 16) {
		if !p.Outside {
			t.Run(p.Name, func(t *testing.T) { runThroughFaults(t, p, p.Play) })
		}
	}
	for _, name := range testenv.Sample(t, []string{"paxos acceptors 5", "quorum nodes 5", "raft servers 3"}, 3) {
		words := strings.Fields(name)
		p := presets.Protocols().Find(words[0])
		t.Run(name, func(t *testing.T) { runThroughFaults(t, p, withSetting(p.Play, words[1], words[2])) })
	}
}

func withSetting(cfg engine.Config, name, value string) engine.Config {
	cfg.Settings = slices.DeleteFunc(slices.Clone(cfg.Settings), func(s engine.Setting) bool { return s.Name == name })
	cfg.Settings = append(cfg.Settings, engine.Setting{Name: name, Values: []string{value}})
	return cfg
}

func runThroughFaults(t *testing.T, p *engine.Protocol, cfg engine.Config) {
	const frameTime, frames = 370 * time.Millisecond, 120
	c := startCluster(t, p, cfg)
	hosts := c.line.Cursor().World.System().HostNames()
	faults := map[int]string{30: "crash " + hosts[len(hosts)/2], 55: "restart " + hosts[len(hosts)/2], 70: "partition " + hosts[1], 100: "heal"}
	var first [4]*network.Picture
	seen := [4]*labelWatch{newLabelWatch(), newLabelWatch(), newLabelWatch(), newLabelWatch()}
	c.sim.Loss = 0.05
	for frame := range frames {
		c.advance(frameTime)
		if faults[frame] != "" {
			c.inject(faults[frame])
		}
		v := c.view()
		v.Running = frame%10 != 9
		for i, size := range append(pictureSizes[:3:3], phoneSize) {
			pic := c.net.Layout(v, size[0], size[1])
			first[i] = cmp.Or(first[i], pic)
			defect := cmp.Or(findDefect(pic, v.At.World), findMovedCard(first[i], pic), findCutCard(pic))
			defect = cmp.Or(defect, findBrokenRule(pic, v), findMisplacedLabel(pic), findLostPayload(pic, v.At.World), seen[i].findChangedNotation(pic))
			if v.Running {
				defect = cmp.Or(defect, seen[i].findChangedLabel(pic, v.At.World))
			}
			machines := func(p *network.Picture) []network.Card { return p.Cards[:len(hosts)] } // roles come and go
			if !slices.EqualFunc(machines(pic), machines(first[i]), func(a, b network.Card) bool { return a.H == b.H }) {
				defect = "a card changed its height"
			}
			if defect != "" {
				t.Fatalf("%s, frame %d at %v: %s\n%s", p.Name, frame, size, defect, paint(pic, false))
			}
		}
	}
}

// largestConfig returns a protocol's configuration with as many nodes of each role as it allows.
func largestConfig(p *engine.Protocol) engine.Config {
	cfg := p.Play
	countHosts := func(cfg engine.Config) int {
		if w, err := engine.New(p, cfg); err == nil {
			return len(w.System().Hosts())
		}
		return 0
	}
	for _, param := range p.Params {
		if param.Kind != engine.Int {
			continue
		}
		larger := withSetting(cfg, param.Name, strconv.Itoa(param.Max))
		if countHosts(larger) > countHosts(cfg) {
			cfg = larger
		}
	}
	return cfg
}

func TestLargestClustersFit(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.Protocols(), 4) {
		c := startCluster(t, p, largestConfig(p))
		if !p.Outside {
			c.advance(9 * time.Second)
		}
		for _, size := range append(pictureSizes[:3:3], smallestSize) {
			for _, v := range []*network.View{c.view(), {At: c.line.Cursor()}} {
				pic := c.net.Layout(v, size[0], size[1])
				if defect := findDefect(pic, v.At.World); defect != "" {
					t.Errorf("%s at %v: %s\n%s", p.Name, size, defect, paint(pic, false))
				}
			}
		}
	}
}

// A window that is being resized passes through absurd sizes.
func TestAnySizeCanBeDrawn(t *testing.T) {
	for _, header := range testenv.Sample(t, []string{"protocol: paxos", "protocol: raft\nparams: {servers: 5}"}, 2) {
		first := map[bool]string{true: "call P1 propose pear", false: "fire S1 election"}[header == "protocol: paxos"]
		r := play(t, header, first, "partition "+strings.Fields(first)[1])
		for _, w := range []int{-1, 0, 1, 2, 5, 13, 30, 500} {
			for _, h := range []int{-1, 0, 1, 2, 4, 7, 150} {
				pic := r.net.Layout(r.view(), w, h)
				paint(pic, false)
				if w >= 30 && h >= 7 && findDefect(pic, r.last.World) != "" {
					t.Errorf("%dx%d: %s\n%s", w, h, findDefect(pic, r.last.World), paint(pic, false))
				}
			}
		}
	}
}

// BenchmarkFrame lays out and paints a 200x60 frame of a running cluster at step 10,000.
func BenchmarkFrame(b *testing.B) {
	for _, name := range []string{"raft", "multi-paxos", "quorum"} {
		var c *cluster
		b.Run(name, func(b *testing.B) {
			if c == nil {
				c = runCluster(b, name, 10_000)
			}
			views := make([]*network.View, 20)
			for i := range views {
				c.advance(230 * time.Millisecond)
				views[i] = c.view()
			}
			screen := paint(c.net.Layout(views[0], 200, 60), false)
			b.ReportAllocs()
			for i := 0; b.Loop(); i++ {
				screen.Clear()
				drawFrame(c.net, screen, views[i%len(views)])
			}
		})
	}
}

func runCluster(t testing.TB, protocol string, steps int) *cluster {
	p := presets.Protocols().Find(protocol)
	c := startCluster(t, p, p.Play)
	for c.line.Cursor().Step < steps {
		c.advance(time.Second)
	}
	return c
}

// The work for a frame does not depend on the length of the run.
func TestFrameCostDoesNotGrow(t *testing.T) {
	for _, name := range testenv.Sample(t, []string{"raft", "multi-paxos", "quorum"}, 3) {
		t.Run(name, func(t *testing.T) {
			var allocations []float64
			c := runCluster(t, name, 0)
			// By step 4,500 the logs fill their cards, and values such as naan12 are long enough to be shortened.
			for _, steps := range []int{4500, testenv.PickCase(6000, 13500)} {
				for c.line.Cursor().Step < steps {
					c.advance(time.Second)
				}
				const frames = 20 // the cost of one depends on the messages in flight
				mean := 0.0
				for range frames {
					c.advance(700 * time.Millisecond)
					v := c.view()
					screen := paint(c.net.Layout(v, 200, 60), false)
					mean += testing.AllocsPerRun(1, func() { drawFrame(c.net, screen, v) }) / frames
				}
				allocations = append(allocations, mean)
			}
			if allocations[1] > 1.5*allocations[0] {
				t.Errorf("allocations per frame = %v, want no growth", allocations)
			}
		})
	}
}

// allPresets returns every scenario, parsed once. Callers must not modify the result.
var allPresets = sync.OnceValue(presets.All)

// allLessons returns the course, parsed once. Callers must not modify the result.
var allLessons = sync.OnceValue(presets.Course)
