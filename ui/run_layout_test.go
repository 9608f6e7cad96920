package ui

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
	p := openSampleInStudy(t, 150, 44).repeat(3, "right")
	x0, y0 := p.locate("─ > next")
	if x, _ := p.repeat(3, "shift+right").locate("─ > next"); x != x0+6 {
		t.Errorf("the choices start at column %d, want %d", x, x0+6)
	}
	if x, _ := p.repeat(40, "shift+left").locate("─ > next"); x != layout.MinPictureWidth+1 {
		t.Errorf("picture width = %d, want the minimum, %d", x-1, layout.MinPictureWidth)
	}
	p.expect("The border cannot move further.").repeat(2, "shift+up")
	if _, y := p.locate("─ > next"); y != y0-2 {
		t.Errorf("the choices start at row %d, want %d", y, y0-2)
	}
	if x, y := p.press("Z").expect("back in their places").locate("─ > next"); x != x0 || y != y0 {
		t.Errorf("after the reset the choices are at %d,%d, want %d,%d", x, y, x0, y0)
	}
	small := openSampleInStudy(t, 80, 24).repeat(3, "right")
	_, y0 = small.locate("─ > next")
	if _, y := small.repeat(2, "shift+up").locate("─ > next"); y >= y0 {
		t.Errorf("the choices start at row %d, want above %d", y, y0)
	}
	small.press("z", "shift+up").expect("This pane has no border to move.")
}

// countNodeMoves takes steps and counts how often each node changes its row.
func (p *program) countNodeMoves(steps int) map[engine.NodeID]int {
	moved, was := map[engine.NodeID]int{}, map[engine.NodeID]int{}
	for range steps {
		p.press("right")
		for _, n := range p.session().Time.Cursor().World.System().Nodes() {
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
	for _, size := range [][2]int{{100, 30}, {120, 40}, {200, 60}} {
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

func TestLongNarrationDoesNotMovePicture(t *testing.T) {
	p := openPresetInStudy(t, 120, 40, "votes-ignored")
	for range 11 {
		p.press("right")
	}
	p.expect("step 11 of 14", "can ‘agreement’ be violated from here?")
	_, top := p.locate("─ cluster")
	_, end := p.locate("─ invariants")
	p.press("right").expect("step 12 of 14", "✗ an unsafe proposal (P2c)", "─ timeline")
	_, topNow := p.locate("─ cluster")
	if _, endNow := p.locate("─ invariants"); topNow != top || endNow != end {
		t.Errorf("the picture is in rows %d to %d, want %d to %d", topNow, endNow, top, end)
	}
}

func TestChoicesRegainRowsAfterQuestion(t *testing.T) {
	p := openPresetInStudy(t, 80, 24, "chosen-but-unknown").repeat(9, "right").expect("3) An error", "○ script … 10 more")
	p.repeat(3, "right").expect("step 12 of 16", "> deliver P2▸A1 Prepare 2.P2", " more")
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
		for p.advanceClock(frames); p.session().Player.Upcoming() != nil && len(bytes) < steps; {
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
	for _, name := range testenv.Sample(t, presets.Names(), 40) {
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
	for p.session().Player.Upcoming() != nil {
		p.press("right").expect(" S1  ", " S2  ", " S3  ")
	}
	p.expect("slot 1 ", "slot 2 ", "★ fruit=pear")
}

func TestPictureAndDiagramShareTallWindow(t *testing.T) {
	for _, name := range []string{"raft-figure-8", "sloppy-quorum", "seen-tail", "naive-paxos"} {
		p := openPresetInStudy(t, 160, 50, name)
		for p.session().Player.Upcoming() != nil {
			p.press("right").expect("─ space-time · time runs down")
			if !strings.Contains(p.screenText(), "╭") {
				t.Errorf("%s has no frames at step %d:\n%s", name, p.session().Time.Cursor().Step, p.screenText())
			}
		}
	}
}

func TestLongMessageKeepsSenderAndReceiver(t *testing.T) {
	openPresetWith(t, 64, 20, "raft-figure-8", Options{Layout: "presenter"}).press("F").repeat(11, "right").expect("◂ S5 ", "◂ S1 ")
	openPresetWith(t, 64, 20, "reconfiguration", Options{Layout: "presenter"}).press("F").repeat(12, "right").expect("c2 ", "◂ S1 reply: soup")
	openPresetWith(t, 200, 60, "raft-figure-8", Options{Layout: "presenter"}).press("F").repeat(8, "right").expect("◂ S5 vote for me, term 5", "◂ S3 yes, term 5").expectNot("in flight")
}

func TestSmallPicturesDropBoxesBeforeFacts(t *testing.T) {
	openPresetWith(t, 64, 20, "raft-figure-8", Options{Layout: "presenter"}).press("F").repeat(11, "right").expect("→ index", " S5  ┃", "leads term 5")
	openPresetWith(t, 64, 20, "sloppy-quorum", Options{Layout: "presenter"}).press("F").repeat(5, "right").expect("for dev2", "for dev3").expectNot("…")
	openPresetWith(t, 80, 24, "raft-figure-8", Options{Layout: "study"}).press("F").repeat(8, "right").expect(" S4  │", " S5  │", "vote for me, term 5").expectNot("(z)")
}

func TestAllHostsFitAt80By24(t *testing.T) {
	for name, steps := range map[string]int{"sloppy-quorum": 9, "unseen-tail": 5, "last-in-sync": 8, "fast-collision": 8, "leader-change": 10} {
		p := openPresetWith(t, 80, 24, name, Options{}).repeat(steps, "right").expectNot("(z)")
		for _, h := range p.session().Time.Cursor().World.System().Hosts() {
			p.expect(string(h))
		}
	}
}

func TestCountOfOmittedFactsIsNotTruncated(t *testing.T) {
	for _, w := range []int{64, 70, 80} {
		p := openPresetWith(t, w, 24, "lock-herd", Options{Layout: "presenter"}).press("F")
		for p.session().Player.Upcoming() != nil {
			for line := range strings.Lines(p.press("right").screenText()) {
				if before, after, _ := strings.Cut(line, "★"); strings.TrimSpace(before) == "" && strings.Contains(after, "  … ") && !strings.Contains(after, " more") {
					t.Errorf("at step %d of %d cells a count is truncated: %s", p.session().Time.Cursor().Step, w, line)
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

func TestZoomShowsOmittedLines(t *testing.T) {
	p := openPresetInStudy(t, 80, 24, "read-repair").press("right", "right")
	p.expect("more · z").expectNot("NO-STALE-AFTER-ACK")
	p.press("z").expect("no stale read", "monotonic writes", "dev2 counts its own ack for").expectNot("more · z")
}

func TestSmallWindowShowsAllAnswers(t *testing.T) {
	p := openPreset(t, 80, 24, "quorum-read-write")
	for range 18 {
		p.press("right")
	}
	p.expect("step 18 of", "What does c1 know", "1) it failed", "2) it is done", "3) nothing: it may take effect")
	p.expect("dev1", "dev2", "dev3", "dev4", "dev5", "c1", "c2")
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

func TestEverySizeShowsThePanes(t *testing.T) {
	for w := layout.MinStudyW; w < 220; w += testenv.Pick(39, 13) {
		for h := layout.MinStudyH; h < 70; h += testenv.Pick(15, 5) {
			openSampleInStudy(t, w, h).press("right", "right").expect("what just happened", "next ·", "step 2 of 9", "? menu")
		}
	}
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
