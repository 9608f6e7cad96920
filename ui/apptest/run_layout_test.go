package apptest

import (
	"slices"
	"strings"
	"testing"
	"time"

	tea "charm.land/bubbletea/v2"

	"synod/engine"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/widget/layout"
)

func TestKeysResizePanes(t *testing.T) {
	p := openSample(t, 180, 50).repeat(3, "right").press("shift+tab")
	x0, _ := p.locate("╭─ History")
	_, y0 := p.locate("╭─ > What can")
	expectBorders := func(wantX, wantY int) {
		t.Helper()
		x, _ := p.locate("╭─ History")
		if _, y := p.locate("╭─ > What can"); x != wantX || y != wantY {
			t.Errorf("got the borders at column %d and row %d, want %d and %d", x, y, wantX, wantY)
		}
	}
	p.repeat(3, "shift+right").repeat(2, "shift+down")
	expectBorders(x0+6, y0+2)
	p.repeat(20, "shift+left").expect("The border cannot move further.")
	expectBorders(84, y0+2)
	p.press("Z").expect("back in their places")
	expectBorders(x0, y0)
	p.drag(x0, 5, x0-4, 5).drag(40, y0, 40, y0+3)
	expectBorders(x0-4, y0+3)
	p.resize(80, 24).press("shift+up").expect("This pane has no border to move.")
}

// countNodeMoves takes steps and counts how often each node changes its row.
func (p *program) countNodeMoves(steps int) map[engine.NodeID]int {
	moved, was := map[engine.NodeID]int{}, map[engine.NodeID]int{}
	for range steps {
		p.stepTo(p.step() + 1)
		for _, n := range p.session().Timeline.Cursor().World.System().Nodes() {
			_, y := p.locateNode(n.ID)
			if before, seen := was[n.ID]; seen && y != before {
				moved[n.ID]++
			}
			was[n.ID] = y
		}
	}
	return moved
}

func TestNodesRarelyMoveBetweenSteps(t *testing.T) {
	for _, size := range testenv.Sample(t, [][2]int{{100, 30}, {120, 40}, {200, 60}}, 3) {
		for _, name := range []string{"", "presenter"} {
			if name == "" && !layout.FitsBoxes(size[0], size[1]) {
				continue
			}
			p := openPresetWith(t, size[0], size[1], "chosen-but-unknown", Options{Layout: name}).press("right")
			for id, times := range p.countNodeMoves(14) {
				if times > 2 {
					t.Errorf("%v, %s: %s moved %d times in 15 steps, want at most 2", size, name, id, times)
				}
			}
		}
	}
}

func TestResizeKeysDoNothingInTinyWindow(t *testing.T) {
	p := openPreset(t, 120, 40, "chosen-but-unknown").press("right")
	before := p.screenText()
	for _, size := range [][2]int{{1, 1}, {2, 3}, {4, 4}} {
		p.m.Update(tea.WindowSizeMsg{Width: size[0], Height: size[1]})
		p.press("shift+right", "shift+left", "shift+up", "shift+down", "Z")
		p.m.View()
	}
	p.m.Update(tea.WindowSizeMsg{Width: 120, Height: 40})
	p.press("esc")
	if p.screenText() != before {
		t.Errorf("got\n%s\nwant\n%s", p.screenText(), before)
	}
}

// measureStepBytes runs a preset in a 120×40 terminal and returns the bytes sent for each of its first
// steps.
func measureStepBytes(t *testing.T, name string, steps int) (bytes []int) {
	var sent byteCounter
	inTerminal(t, &sent, func(t *testing.T) *program { return openPreset(t, 120, 40, name) }, func(p *terminalProgram) {
		const frames = 200 * time.Millisecond
		for p.advanceClock(frames); p.session().NextUnrevealedMove() != nil && len(bytes) < steps; {
			before := sent
			p.sendBytes("l")
			p.advanceClock(frames)
			bytes = append(bytes, int(sent-before))
		}
	})
	return bytes
}

// Slow links and recordings need small updates: few steps may send over 4 KB, and none a whole screen.
func TestStepSendsLittleOutput(t *testing.T) {
	var all []int
	for _, name := range testenv.Sample(t, presets.Names(), 80) {
		all = append(all, measureStepBytes(t, name, 20)...)
	}
	sum, many := 0, 0
	for _, n := range all {
		sum += n
		if n > 4096 {
			many++
		}
	}
	t.Logf("%d steps: %d bytes each, the median %d, the most %d; %d send more than 4096", len(all), sum/len(all), median(all), slices.Max(all), many)
	if most := slices.Max(all); many*100 > 10*len(all) || sum/len(all) > 2500 || most > 8000 {
		t.Errorf("of %d steps, %d send over 4096 bytes, the mean is %d and the maximum %d; want at most 10 %%, 2500 and 8000", len(all), many, sum/len(all), most)
	}
}

func median(of []int) int {
	of = slices.Clone(of)
	slices.Sort(of)
	return of[len(of)/2]
}

func TestLogIsDrawnInSlotColumns(t *testing.T) {
	p := openPreset(t, 200, 60, "log-basic").press("F")
	for p.session().NextUnrevealedMove() != nil {
		p.press("right").expect("S1  ", "S2  ", "S3  ")
	}
	p.expect("slot 1 ", "slot 2 ", "★ fruit=pear")
}

func TestLongMessageKeepsSenderAndReceiver(t *testing.T) {
	openPresetWith(t, 64, 20, "raft-figure-8", Options{Layout: "presenter"}).press("F").stepTo(11).expect("◂ S5 ", "◂ S1 ")
	openPresetWith(t, 64, 20, "reconfiguration", Options{Layout: "presenter"}).press("F").repeat(12, "right").expect("c2 ", "◂ S1 reply: ok")
	openPresetWith(t, 200, 60, "raft-figure-8", Options{Layout: "presenter"}).press("F").stepTo(8).expect("◂ S5 vote for me, term 5", "◂ S3 yes, term 5").expectNot("in flight")
}

func TestSmallPicturesDropBoxesBeforeFacts(t *testing.T) {
	openPresetWith(t, 64, 20, "raft-figure-8", Options{Layout: "presenter"}).press("F").stepTo(11).expect("→ index", " S5  ┃", "leads term 5")
	openPresetWith(t, 64, 20, "sloppy-quorum", Options{Layout: "presenter"}).press("F").repeat(5, "right").expect("for B", "for C").expectNot("…")
	openPresetWith(t, 80, 24, "raft-figure-8", Options{}).press("F").stepTo(8).expect(" S4  │", " S5  │", "vote for me, term 5").expectNot("(z)")
}

func TestAllHostsFitAt80By24(t *testing.T) {
	for name, steps := range map[string]int{"sloppy-quorum": 9, "unseen-tail": 5, "last-in-sync": 8, "fast-collision": 8, "leader-change": 10} {
		p := openPresetWith(t, 80, 24, name, Options{}).stepTo(steps).expectNot("(z)")
		for _, h := range p.session().Timeline.Cursor().World.System().Hosts() {
			p.expect(p.session().Timeline.Cursor().World.Protocol().Named(string(h)))
		}
	}
}

func TestCountOfOmittedFactsIsNotTruncated(t *testing.T) {
	for _, w := range testenv.Sample(t, []int{64, 70, 80}, 3) {
		p := openPresetWith(t, w, 24, "lock-herd", Options{Layout: "presenter"}).press("F")
		for p.session().NextUnrevealedMove() != nil {
			for line := range strings.Lines(p.press("right").screenText()) {
				if before, after, _ := strings.Cut(line, "★"); strings.TrimSpace(before) == "" && strings.Contains(after, "  … ") && !strings.Contains(after, " more") {
					t.Errorf("at step %d of %d cells a count is truncated: %s", p.session().Timeline.Cursor().Step, w, line)
				}
			}
		}
	}
}

func TestVotesAreNeverTruncated(t *testing.T) {
	for _, size := range [][2]int{{64, 20}, {80, 24}, {100, 30}, {120, 40}} {
		openPresetWith(t, size[0], size[1], "chosen-but-unknown", Options{Layout: "presenter"}).press("F").repeat(11, "right").expect("accepted pear", "reports 1.P1 pear", "★ pear").expectNot("pe…")
	}
}

func TestSmallWindowShowsAllAnswers(t *testing.T) {
	p := openPreset(t, 80, 24, "quorum-read-write").stepTo(18)
	p.pressUntil("l", "What does c1 know").expect("step 18 of", "What does c1 know", "1) it is done", "2) it failed", "3) nothing: it may take effect")
	p.expect("A  ", "B  ", "C  ", "D  ", "E  ", "c1", "c2")
}

func TestTooSmallWindowSaysSoAndRecovers(t *testing.T) {
	p := openSample(t, 60, 12).expect("The screen is too small.", "It is 60×12; at least 48×14")
	if _, cmd := p.m.Update(keyMsg("q")); cmd == nil {
		t.Fatal("q does not leave")
	}
	p.m.Update(tea.WindowSizeMsg{Width: 80, Height: 24})
	p.expect("a small lesson")
	p.m.Update(tea.WindowSizeMsg{})
	p.m.View()
}

func TestASCIIModeDrawsOnlyASCII(t *testing.T) {
	p := openFile(t, 120, 40, "testdata/lesson.synod", Options{ASCII: true})
	for _, key := range []string{"right", "right", "right", "right", "v", "L", "p", "?"} {
		p.press(key)
		for _, r := range p.screenText() {
			if r > '~' {
				t.Fatalf("%q on an ASCII screen:\n%s", r, p.screenText())
			}
		}
	}
}
