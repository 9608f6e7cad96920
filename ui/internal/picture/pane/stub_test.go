package pane_test

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"synod/engine"
	"synod/internal/testenv"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/session"
)

var update = flag.Bool("update", false, "regenerate the golden files")

// stubNode is a node without logic, for pictures: it shows the fields that it was given and sends
// what it is called to send.
type stubNode struct{ fields []engine.Field }

func (n stubNode) AppendTo(b []byte) []byte {
	for _, f := range n.fields {
		b = engine.AppendString(b, f.ID+f.Text)
	}
	return b
}

func (n stubNode) Fields() []engine.Field { return n.fields }

func (n stubNode) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch {
	case in.Kind == engine.Call && in.Op.Name == "send":
		a := in.Op.Args
		fx.Send(engine.NodeID(a[0]), stubMessage{a[1], a[2], strings.Join(a[3:], " ")})
		fx.Return(in.Op.ID, engine.OK, "", "")
	case in.Kind == engine.Call && in.Op.Name == "agree":
		fx.Quorum(engine.NodeID(in.Op.Args[0]), engine.NodeID(in.Op.Args[1]))
		fx.Return(in.Op.ID, engine.OK, "", "")
	case in.Kind == engine.Call:
		fields := append([]engine.Field(nil), n.fields...)
		fields[0].Text = in.Op.Args[0]
		n.fields = fields
		fx.Fact("set", in.Op.Args[0], "it")
		fx.Return(in.Op.ID, engine.OK, "", "")
	}
	return n
}

type stubMessage struct{ kind, key, text string }

func (m stubMessage) Kind() string { return m.kind }
func (m stubMessage) Key() string  { return m.key }
func (m stubMessage) Text() string { return m.text }

// stubSystem declares how many nodes of each role there are.
type stubSystem struct {
	isRing              bool
	left, hub, right    int
	leftName, rightName string
	fields              []engine.Field
}

func (sys stubSystem) world(t testing.TB) *engine.World {
	t.Helper()
	calls := []engine.CallSpec{
		{Name: "send", Args: []engine.ArgSpec{{Name: "to"}, {Name: "kind"}, {Name: "key"},
			{Name: "text", Optional: true}, {Name: "more", Optional: true}}},
		{Name: "set", Args: []engine.ArgSpec{{Name: "value"}}},
		{Name: "agree", Args: []engine.ArgSpec{{Name: "one"}, {Name: "other"}}},
	}
	leads := func(n engine.Node) bool { return n.Fields()[0].Text == "leads" }
	p := &engine.Protocol{
		Name: "props", Ring: sys.isRing,
		Roles: []engine.Role{
			{ID: "left", Plural: "senders", Column: 0, Hue: true, Leads: leads, Calls: calls},
			{ID: "hub", Plural: "keepers", Column: 1, Hub: true, Calls: calls},
			{ID: "right", Plural: "hearers", Column: 2, Client: sys.isRing, Calls: calls},
		},
		Kinds: []engine.Kind{{ID: "ask", Short: "1a", Name: "Ask"}, {ID: "tell", Short: "2b", Name: "Tell"}, {ID: "put-ok"}},
		Facts: []engine.FactKind{{ID: "set", Glyph: "★", Milestone: true, Says: "{node} was set to {key}"}},
	}
	p.Build = func(engine.Config) (engine.Setup, error) {
		var s engine.Setup
		for _, g := range []struct {
			role, name string
			n          int
		}{{"left", sys.leftName, sys.left}, {"hub", "A", sys.hub}, {"right", sys.rightName, sys.right}} {
			for i := range g.n {
				s.Nodes = append(s.Nodes,
					engine.NodeSpec{ID: engine.NodeID(fmt.Sprint(g.name, i+1)), Role: g.role, Node: stubNode{sys.fields}})
			}
		}
		return s, nil
	}
	w, err := engine.New(p, engine.Config{Menu: engine.Menu{Crashes: engine.Any, Cuts: engine.Any}})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

// viewAfter takes the given choices and returns a view of the result.
func viewAfter(t testing.TB, w *engine.World, lines ...string) *pane.View {
	t.Helper()
	v := &pane.View{World: w}
	for _, l := range lines {
		c, err := engine.ParseChoice(l)
		if err != nil {
			t.Fatal(err)
		}
		s, err := v.World.Explain(c)
		if err != nil {
			t.Fatal(err)
		}
		v.Before, v.Step, v.World = v.World, s, s.World()
	}
	for _, c := range v.World.Enabled(&engine.Menu{}, nil) {
		v.Rows = append(v.Rows, session.NextStep{Choice: c})
	}
	v.Selected = -1
	return v
}

// selectChoice selects the row of a choice.
func selectChoice(t testing.TB, v *pane.View, line string) *pane.View {
	t.Helper()
	for i, r := range v.Rows {
		if r.Choice.Line() == line {
			v.Selected = i
			return v
		}
	}
	t.Fatalf("no choice %q", line)
	return nil
}

func drawPicture(v *pane.View, w, h int) string {
	c := canvas.New(w, h, canvas.Mono(), false)
	pane.DrawGrid(c, v)
	return c.String()
}

var (
	paxosLike = stubSystem{left: 2, hub: 3, right: 2, leftName: "P", rightName: "L",
		fields: []engine.Field{{ID: "promised", Text: "1.P1", Durable: true}, {ID: "heard", Text: "-"}}}
	ringLike = stubSystem{isRing: true, left: 6, right: 2, leftName: "dev", rightName: "c",
		fields: []engine.Field{{ID: "foo/bar", Text: "v1 {dev2:1}", Durable: true}, {ID: "acks", Text: "2 of W 2"}}}
)

// paxosRun returns a view of a Paxos-like run with a crash, a cut link and messages in flight.
func paxosRun(t testing.TB) *pane.View {
	w := paxosLike.world(t)
	v := viewAfter(t, w,
		"call A1 send P1 tell 1.P1 pear", "call A1 send L1 tell 1.P1 pear", "call P2 send A1 ask 2.P2",
		"call P1 send A3 ask 1.P1", "crash A3", "cut P1 A2", "call A2 send P2 tell 2.P2 1.P1 pear", "call A2 set 2.P2")
	v.Node = "A2"
	return selectChoice(t, v, "deliver A2>P2 tell 2.P2 (1.P1 pear)")
}

func checkGolden(t *testing.T, name, got string) {
	t.Helper()
	path := filepath.Join("testdata", "cluster", name+".txt")
	if *update {
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(got), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if got != string(want) {
		t.Errorf("%s: got\n%s\nwant\n%s", name, got, want)
	}
}

func TestNothingIsDrawnOutside(t *testing.T) {
	ring := viewAfter(t, ringLike.world(t), "call dev5 send c2 put-ok r1", "crash dev2", "cut dev1 c1")
	for _, v := range []*pane.View{paxosRun(t), ring} {
		for w := 0; w < 90; w += 7 {
			for h := 0; h < 30; h += testenv.Pick(3, 1) {
				c := canvas.New(w+2, h+2, canvas.Mono(), false)
				in := c.In(canvas.Rect{X: 1, Y: 1, W: w, H: h})
				pane.DrawGrid(in, v)
				pane.DrawNode(in, v)
				checkBorderIsBlank(t, c, w+2, h+2)
			}
		}
	}
}

func checkBorderIsBlank(t *testing.T, c *canvas.Canvas, w, h int) {
	t.Helper()
	for y := range h {
		for x := range w {
			inside := x > 0 && y > 0 && x < w-1 && y < h-1
			if text, _ := c.Cell(x, y); !inside && text != " " {
				t.Fatalf("at %d×%d the pane drew outside its rectangle, at %d,%d", w-2, h-2, x, y)
			}
		}
	}
}

// findText returns the position of text on the canvas.
func TestHostileTextStaysInItsCells(t *testing.T) {
	k := paxosLike
	k.fields = []engine.Field{{ID: "evil", Text: "a\x1b[2Jb\u202e世界" + strings.Repeat("x", 300)}}
	got := drawPicture(viewAfter(t, k.world(t)), 100, 30)
	if strings.ContainsAny(got, "\x1b\u202e") || !strings.Contains(got, "a[2Jb") {
		t.Errorf("got %q, want the field without its control characters", got)
	}
}
