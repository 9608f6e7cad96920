package pane_test

import (
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/session"
)

// fixture is a run with the state that a screen would keep for it.
type fixture struct {
	run     *timeline.Timeline
	player  *script.Player
	entries []*script.Entry
	answers map[*script.Entry]int
	word    string
	scroll  int
	space   pane.SequenceOptions
	chosen  string // a prefix of the selected choice
	cache   pane.Cache
	still   pane.ScrollState
}

func newFixture(t testing.TB, p *engine.Protocol, cfg engine.Config) *fixture {
	w, err := engine.New(p, cfg)
	if err != nil {
		t.Fatal(err)
	}
	return &fixture{run: timeline.New(w), answers: map[*script.Entry]int{}}
}

func (f *fixture) takeChoices(t testing.TB, lines string) {
	for l := range strings.SplitSeq(strings.TrimSpace(lines), "\n") {
		c, err := engine.ParseChoice(l)
		if err == nil {
			_, err = f.run.Take(c)
		}
		if err != nil {
			t.Fatalf("%s: %v", l, err)
		}
	}
}

func (f *fixture) view() *pane.View {
	f.cache.Invalidate()
	p := f.run.Cursor()
	v := &pane.View{
		Title: "a title", World: p.World, Point: p, Timeline: f.run, Step: p.Explain(),
		Script: f.entries, Answers: f.answers, SearchText: f.word, Scroll: f.scroll, SequenceOptions: f.space,
		Focus: pane.OnLog, Cache: &f.cache, ScrollState: &f.still,
	}
	if f.player != nil {
		v.Source = f.player.Script()
	}
	if f.player != nil && f.player.At() == p {
		v.End, v.NextMove = p.Step+f.player.Left(), f.player.Upcoming()
	}
	if p.Parent != nil {
		v.Before = p.Parent.World
	}
	for _, c := range p.World.Enabled(&engine.Menu{}, nil) {
		v.Rows = append(v.Rows, session.NextStep{Choice: c})
	}
	if specs := p.World.System().CallSpecs("P2"); len(specs) > 0 {
		v.Rows = append(v.Rows, session.NextStep{Choice: engine.Choice{Verb: engine.CallOp, From: "P2", Kind: specs[0].Name},
			NeedsArguments: true, Spec: &specs[0]})
	}
	for _, m := range p.World.Waiting() {
		v.Rows = append(v.Rows, session.NextStep{Choice: m.Choice(engine.DeliverMsg), Blocked: p.World.Blocked(m.Message)})
	}
	for i, r := range v.Rows {
		if f.chosen != "" && strings.HasPrefix(r.Choice.Line(), f.chosen) {
			v.Selected = i
			v.Rows[i].Scripted = r.Blocked == "" && !r.NeedsArguments
			break
		}
	}
	if len(v.Rows) > 0 && v.Rows[v.Selected].Blocked == "" && !v.Rows[v.Selected].NeedsArguments {
		v.Preview, _ = p.World.Explain(v.Rows[v.Selected].Choice)
	}
	return v
}

var panes = map[string]func(*canvas.Canvas, *pane.View){
	"what": pane.DrawCaption, "next": pane.DrawNextSteps, "properties": pane.DrawProperties,
	"timeline": pane.DrawTimeline, "space-time": pane.DrawSequence, "log": pane.DrawLog,
}

// drawPane returns a pane as text, between two lines that show its edges.
func drawPane(s *fixture, name string, w, h int, ascii bool) string {
	c := canvas.New(w+2, h, canvas.Mono(), ascii)
	c.VLine(0, 0, h, "│", canvas.Plain)
	c.VLine(w+1, 0, h, "│", canvas.Plain)
	panes[name](c.In(canvas.Rect{X: 1, W: w, H: h}), s.view())
	return c.String()
}

// The files in testdata/frames take steps and show panes. The input of a command consists of
// choices, narration or questions.
func TestFrames(t *testing.T) {
	datadriven.Walk(t, "testdata/frames", func(t *testing.T, path string) {
		var s *fixture
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			if s == nil {
				s = newFixture(t, poll(), engine.Config{About: "AGREE"})
			}
			return s.runCommand(t, d)
		})
	})
}

func (f *fixture) runCommand(t *testing.T, d *datadriven.TestData) string {
	arg := func(i int) string {
		if i < len(d.CmdArgs) {
			return d.CmdArgs[i].Key
		}
		return ""
	}
	switch d.Cmd {
	case "new":
		var off []string
		if arg(0) != "" {
			off = []string{arg(0)}
		}
		*f = *newFixture(t, poll(), engine.Config{About: "AGREE", Off: off})
	case "take":
		f.takeChoices(t, d.Input)
	case "repeat":
		n, _ := strconv.Atoi(arg(0))
		for range n {
			f.takeChoices(t, d.Input)
		}
	case "fan":
		n, _ := strconv.Atoi(arg(0))
		for from := f.run.Cursor(); n > 0; n-- {
			f.run.Jump(from)
			f.takeChoices(t, "call P2 ask v"+strconv.Itoa(n))
		}
	case "go":
		f.run.Jump(f.run.Find(arg(0)))
	case "mark":
		if err := f.run.Mark(arg(0)); err != nil {
			t.Fatal(err)
		}
	case "select":
		f.chosen = d.Input
	case "find":
		f.word = d.Input
	case "scroll":
		f.scroll, _ = strconv.Atoi(arg(0))
	case "space":
		f.space = pane.SequenceOptions{Causes: d.HasArg("causes"), Clocks: d.HasArg("clocks"), IsHorizontal: d.HasArg("right")}
		if d.HasArg("far") {
			d.ScanArgs(t, "far", &f.space.Zoom)
		}
	case "script":
		f.playScript(t, d.Input)
	case "answer":
		n, _ := strconv.Atoi(arg(0))
		for _, e := range f.entries {
			f.answers[e] = n
		}
	default:
		w, _ := strconv.Atoi(arg(0))
		h, _ := strconv.Atoi(arg(1))
		return drawPane(f, d.Cmd, w, h, arg(2) == "ascii")
	}
	return "ok"
}

// playScript plays a script up to its first note, and keeps the entries at that point.
func (f *fixture) playScript(t *testing.T, text string) {
	sc, err := script.Parse("test", []byte("synod: 1\ntitle: a title\nsummary: what it is about\nprotocol: poll\nabout: AGREE\n---\n"+text))
	if err != nil {
		t.Fatal(err)
	}
	w, err := sc.World(script.Registry{poll()})
	if err != nil {
		t.Fatal(err)
	}
	*f = fixture{player: script.NewPlayer(sc, w), answers: map[*script.Entry]int{}}
	f.run = f.player.Timeline()
	for e := f.player.Upcoming(); e != nil && e.Kind != script.Note; e = f.player.Upcoming() {
		ev, _ := f.player.Next()
		if ev.Err != nil {
			t.Fatal(ev.Err)
		}
		if ev.Entry.Kind == script.Choose {
			f.entries = nil
			continue
		}
		f.entries = append(f.entries, ev.Entry)
	}
}

func TestPanesDoNotPanicAtAnySize(t *testing.T) {
	s := newFixture(t, poll(), engine.Config{})
	s.takeChoices(t, "call P1 ask pear\ndeliver P1>A1\ndeliver P1>A2\ncrash A3\ncut P2 A1\ncall P2 ask fig\ndrop P2>A2\nfire P1 again")
	for name := range panes {
		for w := 0; w < 40; w += testenv.Pick(3, 1) {
			for h := range 12 {
				for step := range 3 {
					s.run.Seek(step * 4)
					drawPane(s, name, w, h, false)
				}
			}
		}
	}
}

// A click on a row or a step selects it.
func TestClicks(t *testing.T) {
	s := newFixture(t, poll(), engine.Config{})
	s.takeChoices(t, "call P1 ask pear\ndeliver P1>A1\ndeliver P1>A2")
	v := s.view()
	c := canvas.New(80, 10, canvas.Mono(), false)
	pane.DrawNextSteps(c, v)
	if got := c.TargetAt(4, 1); got != pane.RowTarget(1) {
		t.Errorf("a click on the second row hits %v, want row 1", got)
	}
	c.Clear()
	pane.DrawTimeline(c, v)
	line := s.run.Line()
	if got := c.TargetAt(60, 0); got != (pane.PointTarget{Point: line[2]}) {
		t.Errorf("a click on the second step hits %v, want step 2", got)
	}
	c.Clear()
	pane.DrawSequence(c, v)
	if got := c.TargetAt(1, 3); got != (pane.PointTarget{Point: line[2]}) {
		t.Errorf("a click on the number of the second step hits %v, want step 2", got)
	}
	for _, as := range []pane.SequenceOptions{{IsHorizontal: true}, {Zoom: 1}, {IsHorizontal: true, Zoom: 1}} { // the step's dot is clickable in every mode
		s.space = as
		c.Clear()
		pane.DrawSequence(c, s.view())
		hit := false
		for x := range 80 {
			for y := range 10 {
				sign, _ := c.Cell(x, y)
				hit = hit || (sign == "●" && c.TargetAt(x, y) == pane.PointTarget{Point: line[2]})
			}
		}
		if !hit {
			t.Errorf("%+v: no dot leads to the second step:\n%s", as, c)
		}
	}
}
