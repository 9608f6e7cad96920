package ui

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/canvas"
	"synod/ui/pane"
	"synod/ui/run"
)

// crowdedScripts are hard to draw: wide characters, long values, many nodes, many messages.
var crowdedScripts = map[string]string{
	"wide words":    "params: {proposers: 2, acceptors: 3, learners: 2}\n---\n> 二人の提案者が競い合う。水は選ばれるか、それとも誰も選ばれないか。これは長い文で、行の終わりを越える。日本語の文には空白がない。\ncall P1 propose 水\ncall P2 propose お茶漬け\n> 水\n",
	"long values":   "params: {proposers: 2, acceptors: 3, learners: 2}\n---\ncall P1 propose a-pear-of-a-kind-unknown\ncall P2 propose apple\n",
	"nine":          "params: {proposers: 2, acceptors: 9, learners: 2}\n---\ncall P1 propose pear\ncall P2 propose apple\n",
	"sixty":         "params: {proposers: 4, acceptors: 5, learners: 2}\n---\ncall P1 propose pear\ncall P2 propose apple\ncall P3 propose plum\ncall P4 propose fig\nfire P1 retry\nfire P2 retry\nfire P3 retry\nfire P4 retry\nfire P1 retry\nfire P2 retry\nfire P3 retry\nfire P4 retry\n",
	"long names":    "names: {P1: frontend-eu-west-1, A1: database-eu-west-1a, A2: database-eu-west-1b, A3: database-us-east-2, L1: dashboard}\nparams: {proposers: 2, acceptors: 3, learners: 1}\n---\ncall P1 propose pear\ncall P2 propose apple\n",
	"nine on links": "params: {proposers: 3, acceptors: 9, learners: 3}\n---\ncall P1 propose pear\ncrash A9\ncut P1 A2\ncut P2 A1\ncall P2 propose apple\n",
}

// openCrowded opens one of crowdedScripts and delivers some messages.
func openCrowded(t *testing.T, name string, w, h int, o Options) *program {
	t.Helper()
	s, err := script.Parse(name+".synod", []byte("synod: 1\ntitle: "+name+" 値\nprotocol: paxos\nmenu: {crashes: any, drops: any, dups: any, cuts: any}\n"+crowdedScripts[name]))
	if err != nil {
		t.Fatal(err)
	}
	o.Open, o.Name, o.NoRecord, o.At = s, name, true, run.AtEnd
	p := start(t, w, h, o)
	for n := range 14 {
		flight := p.session().Time.Cursor().World.Flight()
		for k := range flight {
			c := flight[(n*7+k)%len(flight)].Choice(engine.DeliverMsg)
			if p.session().Time.Cursor().World.Legal(c) == nil {
				p.session().Choose(c)
				break
			}
		}
	}
	return p
}

var (
	sweepSizes     = [][2]int{{76, 20}, {80, 24}, {100, 30}, {120, 40}, {200, 60}}
	presenterSizes = [][2]int{{64, 20}, {80, 24}, {120, 40}}
	viewKeys       = []string{"", "z", "v", "L", "p", "tab", "T", "f", "ctrl+p", "?"}
	choicesTitle   = regexp.MustCompile(`next [·.] (\d+) choices?(?:, (\d+) blocked)?`)
	messageCount   = regexp.MustCompile(`[+×]\d+\b`)                       // stands for messages that are not drawn
	omittedCount   = regexp.MustCompile(`[….] ([\d,]+) (more|above)( ·)?`) // a count of text lines is followed by a key
)

func TestCrowdedRunsFit(t *testing.T) {
	testenv.NeedLong(t, "it draws large clusters at every size")
	for _, name := range slices.Sorted(maps.Keys(crowdedScripts)) {
		for _, layout := range Layouts {
			sizes := sweepSizes
			if layout == "presenter" {
				sizes = presenterSizes
			}
			for _, size := range sizes {
				p := openCrowded(t, name, size[0], size[1], Options{Layout: layout})
				p.expectAllViewsFit(fmt.Sprintf("%s, %s at %d×%d", name, layout, size[0], size[1]))
			}
		}
	}
}

// expectAllViewsFit opens one view after the other and calls expectFit for each.
func (p *program) expectAllViewsFit(where string) {
	p.t.Helper()
	for _, key := range viewKeys {
		if key != "" {
			p.press(key)
		}
		p.expectFit(where + " " + key)
		if key != "" && key != "z" && key != "tab" {
			p.press("esc")
		}
		if key == "z" {
			p.press("z")
		}
	}
}

// countCorners counts a corner glyph. A heavy one counts only as part of a node, because message paths use
// it too.
func (p *program) countCorners(of rune) (n int) {
	for y := range p.height() {
		for x := range p.width() {
			text, _ := p.m.app.canvas.Cell(x, y)
			_, machine := p.m.app.canvas.At(x, y).(pane.NodeTarget)
			if text == string(of) && (machine || !strings.ContainsRune("┏┓┗┛", of)) {
				n++
			}
		}
	}
	return n
}

// expectAllChoicesCounted checks that each choice is either visible or counted.
func (p *program) expectAllChoicesCounted(where string, r canvas.Rect) {
	p.t.Helper()
	if r.H < 2 || p.m.app.CurrentRun().View.Covered != 0 || len(p.session().Rows()) == 0 {
		return
	}
	if r.Y+r.H > p.height() || r.X+r.W > p.width() {
		p.t.Errorf("%s: the choices at %v exceed the window:\n%s", where, r, p.screenText())
		return
	}
	seen, more, title := map[any]bool{}, 0, 0
	for y := r.Y; y < r.Y+r.H; y++ {
		line := ""
		for x := r.X; x < r.X+r.W; x++ {
			if t, ok := p.m.app.canvas.At(x, y).(pane.RowTarget); ok {
				seen[t] = true
			}
			text, _ := p.m.app.canvas.Cell(x, y)
			line += text
		}
		if n := choicesTitle.FindStringSubmatch(line); y == r.Y && n != nil {
			can, _ := strconv.Atoi(n[1])
			not, _ := strconv.Atoi(n[2])
			title = can + not
		}
		more += sumOmitted(line)
	}
	all := len(p.session().Rows())
	if title != all {
		p.t.Errorf("%s: the title counts %d choices, want %d:\n%s", where, title, all, p.screenText())
	}
	if len(seen)+more != all {
		p.t.Errorf("%s: %d choices are visible and %d counted, want %d in all:\n%s", where, len(seen), more, all, p.screenText())
	}
}

// sumOmitted adds up the counts of omitted items in a row.
func sumOmitted(line string) (n int) {
	for _, m := range omittedCount.FindAllStringSubmatch(line, -1) {
		if k, _ := strconv.Atoi(strings.ReplaceAll(m[1], ",", "")); m[3] == "" {
			n += k
		}
	}
	return n
}

// expectAllNodesCounted checks that the picture has a count if it omits a node or a message.
func (p *program) expectAllNodesCounted(where string, r canvas.Rect) {
	p.t.Helper()
	if r.H < 2 {
		return
	}
	nodes, rows, more := map[any]canvas.Rect{}, map[any]bool{}, 0
	for y := r.Y; y < r.Y+r.H; y++ {
		line := ""
		for x := r.X; x < r.X+r.W; x++ {
			switch t := p.m.app.canvas.At(x, y).(type) {
			case pane.NodeTarget:
				b, known := nodes[t]
				if !known {
					b = canvas.Rect{X: x, Y: y}
				}
				b.X, b.W, b.H = min(b.X, x), max(b.W, x), max(b.H, y)
				nodes[t] = b
			case pane.RowTarget:
				rows[t] = true
			}
			text, _ := p.m.app.canvas.Cell(x, y)
			line += text
		}
		more += sumOmitted(line)
		more += len(messageCount.FindAllString(line, -1))
	}
	for id, b := range nodes {
		p.expectWholeBox(where, id, b)
	}
	all := len(p.session().Time.Cursor().World.System().Hosts()) // nodes on one host are drawn as one
	if len(nodes) < all && more == 0 {
		p.t.Errorf("%s: %d of %d nodes are visible, and the rest are not counted:\n%s", where, len(nodes), all, p.screenText())
	}
	wires := 0
	for _, row := range p.session().Rows() {
		if row.Choice.Verb == engine.DeliverMsg {
			wires++
		}
	}
	if len(rows) < wires && more == 0 {
		p.t.Errorf("%s: %d of %d messages are visible, and the rest are not counted:\n%s", where, len(rows), wires, p.screenText())
	}
}

// expectWholeBox checks that a node's box, if it has one, has four corners. W and H of b are its last
// column and row.
func (p *program) expectWholeBox(where string, id any, b canvas.Rect) {
	p.t.Helper()
	corner := func(x, y int) bool {
		text, _ := p.m.app.canvas.Cell(x, y)
		return p.m.app.canvas.At(x, y) == id && text != "" && strings.Contains("╭╮╰╯┏┓┗┛╔╗╚╝┌┐└┘", text)
	}
	n := 0
	for _, y := range []int{b.Y, b.H} {
		for _, x := range []int{b.X, b.W} {
			if corner(x, y) {
				n++
			}
		}
	}
	if n != 4 && corner(b.X, b.Y) { // otherwise it has no box
		p.t.Errorf("%s: the box of %v is not whole:\n%s", where, id, p.screenText())
	}
}

// TestScreens compares frames with those in testdata/screens, of a preset or of one of crowdedScripts:
//
//	screen chosen-but-unknown steps=11 size=80x24 [layout=presenter] [ascii] [keys=(z,v)]
func TestScreens(t *testing.T) {
	datadriven.Walk(t, "testdata/screens", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			p, steps := openTestCase(t, d), 0
			d.MaybeScanArgs(t, "steps", &steps)
			p.repeat(steps, "right")
			for _, arg := range d.CmdArgs {
				if arg.Key == "keys" {
					p.press(arg.Vals...)
				}
			}
			p.expectFit(d.Pos)
			return p.screenText()
		})
	})
}

func openTestCase(t *testing.T, d *datadriven.TestData) *program {
	name, size, w, h := strings.ReplaceAll(d.CmdArgs[0].Key, "_", " "), "", 0, 0
	d.ScanArgs(t, "size", &size)
	if _, err := fmt.Sscanf(size, "%dx%d", &w, &h); err != nil {
		d.Fatalf(t, "%v", err)
	}
	o := Options{ASCII: d.HasArg("ascii")}
	d.MaybeScanArgs(t, "layout", &o.Layout)
	if _, ok := presets.Find(name); ok {
		return openPresetWith(t, w, h, name, o)
	}
	return openCrowded(t, name, w, h, o)
}

// Each scenario is drawn at each size, with the layouts taking turns.
func TestEveryScenarioFits(t *testing.T) {
	type testCase struct {
		preset presets.Preset
		size   [2]int
		layout string
	}
	var cases []testCase
	for i, preset := range presets.All() {
		for j, size := range sweepSizes {
			cases = append(cases, testCase{preset, size, Layouts[(i+j)%len(Layouts)]})
		}
	}
	for _, c := range testenv.Sample(t, cases, 307) {
		p := start(t, c.size[0], c.size[1], Options{Open: c.preset.Script, Name: c.preset.Name, NoRecord: true, Layout: c.layout})
		for round := range 2 {
			p.expectAllViewsFit(fmt.Sprintf("%s, %s at %v, round %d", c.preset.Name, c.layout, c.size, round))
			p.repeat(7, "right")
		}
	}
}

// expectFit checks that the frame fits the window, that no box is drawn over another, and that
// whatever is omitted is counted.
func (p *program) expectFit(where string) {
	p.t.Helper()
	p.expectValidFrame()
	if p.m.app.overlay != nil {
		return
	}
	choices, picture := p.m.app.runScreen.PaneRects()
	boxes := []string{"╔╗╚╝", "╭╮╰╯"}
	if p.m.app.runScreen.ShowsNetwork() { // its links have corners too; package network checks its cards
		boxes = nil
	}
	if picture.H > 0 && !strings.Contains(p.screenText(), "─ space-time") { // the diagram's bars start with a heavy corner
		boxes = append(boxes, "┏┓┗┛")
	}
	for _, box := range boxes {
		corners := []rune(box)
		want := p.countCorners(corners[0])
		for _, corner := range corners[1:] {
			if got := p.countCorners(corner); got != want {
				p.t.Errorf("%s: got %d corners %c, want %d as of %c:\n%s", where, got, corner, want, corners[0], p.screenText())
				return
			}
		}
	}
	p.expectAllChoicesCounted(where, choices)
	p.expectAllNodesCounted(where, picture)
}
