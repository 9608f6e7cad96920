package apptest

import (
	"regexp"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
)

func TestClickSelectsAMessageAndOpensItsMenu(t *testing.T) {
	p := openFile(t, 200, 60, "testdata/lesson.synod", Options{Layout: "study"}).press("right", "right")
	p.clickNode("A3").press("esc").expect("A3 · acceptor")
	x, y := p.locate("Promise 1.P1 ─")
	p.m.Update(tea.MouseClickMsg{X: x, Y: y, Button: tea.MouseLeft})
	p.expect("deliver now").press("esc").expect("> A1's Promise 1.P1 reaches P1")
	p.click("reaches P1").click("deliver now").expect("step 3", "off the script")
	p.m.Update(tea.MouseWheelMsg{X: x, Y: p.height() - 6, Button: tea.MouseWheelUp})
	p.expect("step 2")
}

func TestClickedNodeStaysSelectedUntilSecondClick(t *testing.T) {
	p := openPreset(t, 200, 60, "basic-paxos").press("right", "shift+tab")
	for _, want := range []string{"A3", "A1"} {
		x, y := p.locate("   A3 ") // its lane of the sequence diagram
		p.drag(x+3, y, x+3, y).press("right").expect(want + " · acceptor").press("left")
	}
}

func TestDraggedNodeKeepsItsPlaceUntilReset(t *testing.T) {
	p := openPreset(t, 120, 40, "log-basic").press("F").stepTo(3)
	x, a1 := p.locateNode("S1")
	_, a3 := p.locateNode("S3")
	p.drag(x, a1, x, a3).expect("S1 has moved; Z puts everything back.")
	rows := regexp.MustCompile(`(S\d)  [│┃]`)
	order := func() string {
		var all []string
		for _, row := range rows.FindAllStringSubmatch(p.screenText(), -1) {
			all = append(all, row[1])
		}
		return strings.Join(all, " ")
	}
	if got := order(); !strings.HasPrefix(got, "S2 S3 S1") {
		t.Errorf("node order = %s, want S2 S3 S1:\n%s", got, p.screenText())
	}
	p.press("R").stepTo(3)
	if got := order(); !strings.HasPrefix(got, "S2 S3 S1") {
		t.Errorf("node order after a restart = %s, want S2 S3 S1", got)
	}
	p.press("Z")
	if got := order(); !strings.HasPrefix(got, "S1 S2 S3") {
		t.Errorf("node order after the reset = %s, want S1 S2 S3", got)
	}
}

func TestLifelinesFollowNodeOrderAndCanBeDragged(t *testing.T) {
	lanes := regexp.MustCompile(`(?m) (S\d) {4,}(S\d) {4,}(S\d)\b`)
	p := openPreset(t, 200, 60, "log-basic").press("F").stepTo(3)
	order := func() string {
		t.Helper()
		found := lanes.FindStringSubmatch(p.screenText())
		if found == nil {
			t.Fatalf("no names above the lifelines:\n%s", p.screenText())
		}
		return strings.Join(found[1:], " ")
	}
	x, a1 := p.press("z").locateNode("S1")
	_, a3 := p.locateNode("S3")
	p.drag(x, a1, x, a3).press("v")
	if got := order(); got != "S2 S3 S1" {
		t.Errorf("lifeline order = %s, want S2 S3 S1:\n%s", got, p.screenText())
	}
	a2, y := p.locateNode("S2")
	x, _ = p.locateNode("S1")
	p.drag(x, y, a2, y).expect("S1 has moved; Z puts everything back.")
	if got := order(); got != "S1 S2 S3" {
		t.Errorf("lifeline order after dragging back = %s, want S1 S2 S3:\n%s", got, p.screenText())
	}
	if _, y := p.press("v").locateNode("S1"); y != a1 {
		t.Errorf("S1 is at row %d, want %d:\n%s", y, a1, p.screenText())
	}
}

func TestDragTimeline(t *testing.T) {
	p := openSample(t, 120, 40).stepTo(6)
	p.drag(70, 34, 1, 34).expect("step 0 of 9")
}

func TestContextMenus(t *testing.T) {
	p := openSample(t, 200, 60).repeat(3, "right").press("shift+tab")
	x, y := p.locate("Prepare 1.P1 reaches A3")
	p.rightClick(x+2, y).expect("╭─ P1's Prepare 1.P1 to A3", "d drop", "cut link P1–A3", "what is this?")
	dx, dy := p.locate("> d drop")
	p.m.Update(tea.MouseClickMsg{X: dx, Y: dy, Button: tea.MouseLeft})
	p.expect("You dropped P1's Prepare")
	x, y = p.locateNode("A1")
	p.rightClick(x, y).expect("╭─ A1 ─", "x crash A1", "isolate A1").press("x").expect("A1 crashes")
	p.rightClick(1, 54).expect("─ step 0 ─").press("enter").expect("step 0 of")
}

func TestContextMenuExplainsMarkUnderMouse(t *testing.T) {
	p := openPreset(t, 120, 40, "paxos-old-entry").press("F").stepTo(10)
	x, y := p.locate("░")
	p.rightClick(x, y).press("?").expect("Under the mouse: ░ closed to new writes", "▼ the node is down", "★ chosen or committed").expectNot("║ a wall")
	p.press("q")
	x, y = p.locate("★ b")
	p.rightClick(x, y).press("?").expect("Under the mouse: ★ chosen")
	p.press("q")
	x, y = p.locate("▼")
	plain := openPresetWith(t, 120, 40, "paxos-old-entry", Options{ASCII: true}).press("F").stepTo(10).rightClick(x, y).press("?")
	plain.expect("Under the mouse: V the node is down")
}

func TestMouseCanBeLeftToTerminal(t *testing.T) {
	p := openSample(t, 80, 24)
	if p.m.View().MouseMode == tea.MouseModeNone {
		t.Error("the mouse is off from the start")
	}
	p.press("M")
	if p.m.View().MouseMode != tea.MouseModeNone {
		t.Error("M does not free the mouse")
	}
	if quiet := openFile(t, 80, 24, "testdata/lesson.synod", Options{NoMouse: true}); quiet.m.View().MouseMode != tea.MouseModeNone {
		t.Error("NoMouse leaves the mouse on")
	}
}

func TestLegendExplainsTheDot(t *testing.T) {
	withIdleCluster(t, "quorum", "c1 put cart milk via A; c2 put cart bread via A", func(p *program) {
		x, y := p.stepUntilIdle().locate("+A:2")
		p.rightClick(x, y).press("?").expect("Under the mouse: + after a vector: this write's dot")
	})
}
