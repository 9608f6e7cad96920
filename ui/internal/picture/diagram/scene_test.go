package diagram_test

import (
	"fmt"
	"slices"
	"sync"

	"strings"
	"testing"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/text/textwidth"
)

// screens are typical sizes: a small terminal, a window, a projector, a wide screen and a phone.
var screens = [][2]int{{80, 24}, {100, 30}, {120, 40}, {200, 60}, {48, 40}}

// reservedLines is the minimum number of lines below the picture.
const reservedLines = 6

// playedRun is a scenario played to its end, with the scene of each step.
type playedRun struct {
	name string
	line []*timeline.Point
	axis *diagram.Axis
	all  []*diagram.Scene
}

func play(t testing.TB, name string, s *script.Script) *playedRun {
	t.Helper()
	w, err := s.World(presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	p := script.NewPlayer(s, w)
	for {
		if _, ok := p.Next(); !ok {
			break
		}
	}
	r := &playedRun{name: name, line: p.Timeline().Line()}
	r.axis = diagram.Measure(r.line)
	for _, at := range r.line {
		v := &diagram.View{World: at.World, Axis: r.axis}
		if at.Parent != nil {
			v.Before = at.Parent.World
		}
		r.all = append(r.all, diagram.Of(v))
	}
	return r
}

// sampleRuns plays a sample of the scenarios and lessons, or all of them with SYNOD_LONG=1.
func sampleRuns(t testing.TB) (out []*playedRun) {
	all := slices.Clone(allPresets())
	for _, l := range allLessons() {
		all = append(all, l.Scenes...)
	}
	for _, p := range testenv.Sample(t, all, 16) {
		out = append(out, play(t, p.Name, p.Script))
	}
	return out
}

// At every size, no two texts overlap, nothing leaves the picture, no column moves and no value is
// truncated.
func TestLayoutFitsEveryScreen(t *testing.T) {
	pictures, high, counted, folded := 0, 0, 0, 0
	var sizes [diagram.Densest + 1]int
	for _, r := range sampleRuns(t) {
		for _, wh := range testenv.Sample(t, screens, 3) {
			w, h := wh[0], wh[1]-reservedLines
			on := diagram.ChooseSharedLayout(cells.Ruler, w, r.all, func(int) int { return h })
			from := map[string]int{}
			for i, s := range r.all {
				plan := s.Place(cells.Ruler, w, h, on)
				name := fmt.Sprintf("%s@%d in %dx%d", r.name, i, wh[0], wh[1])
				pictures++
				sizes[plan.Density]++
				if plan.H > h {
					high++
				}
				if plan.Hidden > 0 {
					counted++
				}
				folded += checkPlan(t, name, plan, from)
			}
		}
	}
	t.Logf("%d pictures, sizes %v, %d too high, %d with messages counted, %d values folded away", pictures, sizes, high, counted, folded)
}

// An SVG figure stays narrow enough to be legible, and no two of its texts overlap.
func TestFigureTextsDoNotOverlap(t *testing.T) {
	for _, r := range sampleRuns(t) {
		for i, s := range r.all {
			plan := s.Place(vector.Ruler, 760, 1<<20, diagram.SharedLayout{})
			type box struct {
				x, y, w int
				text    string
			}
			var all []box
			for _, x := range plan.Placed {
				if x.Text == "" {
					continue
				}
				b := box{x.X, x.Y, vector.PlainWidth(x.Text), x.Text}
				if x.X+b.w > 1000 {
					t.Errorf("%s@%d: %q ends at x = %d, want at most 1000", r.name, i, x.Text, x.X+b.w)
				}
				for _, o := range all {
					if b.x < o.x+o.w && o.x < b.x+b.w && b.y < o.y+15 && o.y < b.y+15 {
						t.Errorf("%s@%d: %q touches %q", r.name, i, b.text, o.text)
					}
				}
				all = append(all, b)
			}
		}
	}
}

// checkPlan checks one picture and returns the number of values hidden in folded columns. columnX
// carries the column positions from one step to the next.
func checkPlan(t *testing.T, name string, p *diagram.Plan, columnX map[string]int) (folded int) {
	t.Helper()
	c := canvas.New(p.W, p.H, canvas.Mono(), false)
	cells.Draw(c, p, nil)
	if drawn := c.String(); strings.Contains(drawn, "…") && !strings.Contains(drawn, "… ") {
		t.Errorf("%s is truncated:\n%s", name, drawn)
	}
	gridX, shown := 0, 0
	taken := map[[2]int]string{}
	for _, x := range p.Placed {
		switch x.Kind {
		case diagram.Lane:
			gridX = x.X
		case diagram.Frame, diagram.ClosedColumn, diagram.Join, diagram.WallEdge:
			continue
		case diagram.Value:
			shown++
			if at, known := columnX[x.Key]; known && at != x.X-gridX {
				t.Errorf("%s: the column %s has moved from %d to %d", name, x.Key, at, x.X-gridX)
			}
			columnX[x.Key] = x.X - gridX
		}
		if x.Text == "" {
			continue
		}
		text := x.Text
		if x.Kind == diagram.Star {
			text = "★ " + text
		}
		if x.Kind == diagram.Value {
			text = " " + text + " "
		}
		for i := range textwidth.Cells(text) {
			at := [2]int{x.X + i, x.Y}
			if o, ok := taken[at]; ok || at[0] >= p.W || at[1] >= p.H {
				t.Errorf("%s: %q touches %q or leaves the picture:\n%s", name, x.Text, o, c.String())
				break
			}
			taken[at] = x.Text
		}
	}
	for _, x := range p.Scene.Rows {
		folded += len(x.Held)
	}
	return folded - shown
}

func playPreset(t *testing.T, name string) *playedRun {
	t.Helper()
	p, known := presets.Find(name)
	if !known {
		t.Fatalf("no scenario %q", name)
	}
	return play(t, name, p.Script)
}

// drawLastStep returns the picture of the last step as text, w cells wide.
func (r *playedRun) drawLastStep(w int) string {
	plan := r.all[len(r.all)-1].Place(cells.Ruler, w, 40, diagram.SharedLayout{})
	c := canvas.New(w, plan.H, canvas.Mono(), false)
	cells.Draw(c, plan, nil)
	return c.String()
}

func TestPictureShowsExpectedSymbols(t *testing.T) {
	for name, signs := range map[string][]string{
		"duelling-proposers": {"█ apple", "[pear]", "★ apple", "→ higher"},
		"sibling-dropped":    {"░█ jam", "·milk·", "A:1  / C:1"}, // no host holds milk any more
		"lock-with-tokens":   {"D1", "░█ fig", "lock✓"},
		"promise-lost":       {"║ pear", "║ apple"},
		"two-phase-commit":   {"abort"},
		"naive-vote":         {"pear", "apple"},
		"chosen-but-unknown": {"★ pear"},
	} {
		picture := playPreset(t, name).drawLastStep(100)
		for _, sign := range signs {
			if !strings.Contains(picture, sign) {
				t.Errorf("%s has no %q:\n%s", name, sign, picture)
			}
		}
	}
}

// If the axis is too long, the oldest columns fold into one that shows how many values it holds.
func TestLongLogIsFolded(t *testing.T) {
	r := playPreset(t, "gap-and-no-op")
	if picture := r.drawLastStep(80); !strings.Contains(picture, "… 3") || !strings.Contains(picture, "+3") ||
		!strings.Contains(picture, "lunch=soup") {
		t.Errorf("at width 80, want three folded columns and lunch=soup, got:\n%s", picture)
	}
	if picture := r.drawLastStep(140); strings.Contains(picture, "…") || !strings.Contains(picture, "fruit=pear") {
		t.Errorf("at width 140, want no folded columns and fruit=pear, got:\n%s", picture)
	}
}

// allPresets returns every scenario, parsed once. Callers must not modify the result.
var allPresets = sync.OnceValue(presets.All)

// allLessons returns the course, parsed once. Callers must not modify the result.
var allLessons = sync.OnceValue(presets.Course)
