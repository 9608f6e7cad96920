package apptest

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"github.com/cockroachdb/datadriven"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/session"
	"synod/ui/tui"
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
	o.Open, o.Name, o.NoRecord, o.At = s, name, true, session.AtEnd
	p := start(t, w, h, o)
	for n := range 14 {
		flight := p.session().Timeline.Cursor().World.Flight()
		for k := range flight {
			c := flight[(n*7+k)%len(flight)].Choice(engine.DeliverMsg)
			if p.session().Timeline.Cursor().World.Legal(c) == nil {
				p.session().Take(c)
				break
			}
		}
	}
	return p
}

var (
	sweepSizes     = [][2]int{{76, 20}, {80, 24}, {100, 30}, {120, 40}, {200, 60}}
	presenterSizes = [][2]int{{64, 20}, {80, 24}, {120, 40}}
	viewKeys       = []string{"", "z", "v", "L", "p", "tab", "tab", "tab", "z", "T", "f", "ctrl+p", "?"}
)

func TestCrowdedRunsFit(t *testing.T) {
	testenv.NeedLong(t, "it draws large clusters at every size")
	for _, name := range slices.Sorted(maps.Keys(crowdedScripts)) {
		for _, layout := range tui.Layouts {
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
			text, _ := p.m.app.Canvas().Cell(x, y)
			_, machine := p.m.app.Canvas().TargetAt(x, y).(pane.NodeTarget)
			if text == string(of) && (machine || !strings.ContainsRune("┏┓┗┛", of)) {
				n++
			}
		}
	}
	return n
}

// TestScreens compares frames with those in testdata/screens, of a preset or of one of crowdedScripts:
//
//	screen chosen-but-unknown steps=11 size=80x24 [layout=presenter] [ascii] [keys=(z,v)]
func TestScreens(t *testing.T) {
	datadriven.Walk(t, "testdata/screens", func(t *testing.T, path string) {
		datadriven.RunTest(t, path, func(t *testing.T, d *datadriven.TestData) string {
			p, steps := openTestCase(t, d), 0
			d.MaybeScanArgs(t, "steps", &steps)
			p.stepTo(steps)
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
	for i, preset := range allPresets() {
		for j, size := range sweepSizes {
			cases = append(cases, testCase{preset, size, tui.Layouts[(i+j)%len(tui.Layouts)]})
		}
	}
	for _, c := range testenv.Sample(t, cases, 907) {
		p := start(t, c.size[0], c.size[1], Options{Open: c.preset.Script, Name: c.preset.Name, NoRecord: true, Layout: c.layout})
		for round := range 2 {
			p.expectAllViewsFit(fmt.Sprintf("%s, %s at %v, round %d", c.preset.Name, c.layout, c.size, round))
			for n := 0; n < 30 && p.step() < 7*(round+1); n++ { // a scenario may be shorter
				p.press("right")
			}
		}
	}
}

// expectFit checks that the frame fits the window, and that no box is drawn over another.
func (p *program) expectFit(where string) {
	p.t.Helper()
	p.expectValidFrame()
	if p.m.app.Overlay() != nil {
		return
	}
	boxes := []string{"╔╗╚╝", "╭╮╰╯"}
	if p.m.app.RunScreen.ShowsNetwork() || p.m.app.RunScreen.ShowsHistory() { // its links have corners too; package network checks its cards
		boxes = nil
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
}
