package ui

import (
	"regexp"
	"strings"
	"testing"

	tea "charm.land/bubbletea/v2"
)

func TestClickSelectsAndSecondClickTakes(t *testing.T) {
	p := openSampleInStudy(t, 150, 44).press("right", "right")
	p.clickNode("A3").expect("A3 · acceptor")
	x, y := p.locate("Prepare 1.P1 ▶─")
	p.m.Update(tea.MouseClickMsg{X: x, Y: y, Button: tea.MouseLeft})
	p.expect("> deliver P1▸A3")
	p.click("deliver P1▸A3").expect("step 3", "off the script")
	x, y = p.locate("timeline")
	p.m.Update(tea.MouseWheelMsg{X: x, Y: y + 1, Button: tea.MouseWheelUp})
	p.expect("step 2")
}

func TestClickedNodeStaysSelectedUntilSecondClick(t *testing.T) {
	p := openPresetInStudy(t, 150, 44, "basic-paxos").press("right")
	for _, want := range []string{"A3", "A1"} {
		p.clickNode("A3").press("right").expect(want + " · acceptor").press("left")
	}
}

func TestDragBorders(t *testing.T) {
	p := openSampleInStudy(t, 150, 44).repeat(3, "right")
	x, y := p.locate("─ > next")
	p.drag(x-1, y+3, x-9, y+3)
	if got, _ := p.locate("─ > next"); got != x-8 {
		t.Errorf("the side column starts at %d, want %d", got, x-8)
	}
	_, picture := p.locate("─ cluster")
	p.drag(30, picture, 30, picture+3)
	if _, got := p.locate("─ cluster"); got != picture+3 {
		t.Errorf("the picture starts at row %d, want %d", got, picture+3)
	}
	p.expectNot("switches ·") // the drag was not taken for a click
	wide := openSampleInStudy(t, 200, 60).repeat(3, "right")
	x, y = wide.locate("─ timeline")
	wide.drag(x-1, y+2, x+9, y+2)
	if got, _ := wide.locate("─ timeline"); got != x+10 {
		t.Errorf("the timeline starts at column %d, want %d", got, x+10)
	}
}

func TestDraggedNodeKeepsItsPlaceUntilReset(t *testing.T) {
	p := openPresetInStudy(t, 120, 40, "log-basic").press("F").stepTo(3)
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
	lanes := regexp.MustCompile(`(?m) (S\d) {4,}(S\d) {4,}(S\d) `)
	p := openPresetInStudy(t, 200, 60, "log-basic").press("F").stepTo(3)
	order := func() string {
		t.Helper()
		found := lanes.FindStringSubmatch(p.screenText())
		if found == nil {
			t.Fatalf("no names above the lifelines:\n%s", p.screenText())
		}
		return strings.Join(found[1:], " ")
	}
	x, a1 := p.locateNode("S1")
	_, a3 := p.locateNode("S3")
	p.drag(x, a1, x, a3)
	if got := order(); got != "S2 S3 S1" {
		t.Errorf("lifeline order = %s, want S2 S3 S1:\n%s", got, p.screenText())
	}
	a2, y := p.press("v").locateNode("S2")
	x, _ = p.locateNode("S1")
	p.drag(x, y, a2, y).expect("S1 has moved; Z puts everything back.")
	if got := order(); got != "S1 S2 S3" {
		t.Errorf("lifeline order after dragging back = %s, want S1 S2 S3:\n%s", got, p.screenText())
	}
	if _, y := p.press("esc").locateNode("S1"); y != a1 {
		t.Errorf("S1 is at row %d, want %d:\n%s", y, a1, p.screenText())
	}
}

func TestDragTimeline(t *testing.T) {
	p := openSampleInStudy(t, 120, 40).repeat(6, "right")
	_, y := p.locate("─ timeline")
	p.drag(70, y+1, 42, y+1).expect("step 2 of 9")
}

func TestContextMenus(t *testing.T) {
	p := openSampleInStudy(t, 120, 40).repeat(3, "right")
	x, y := p.locate("deliver P1▸A3 Prepare")
	p.rightClick(x+2, y).expect("╭─ P1▸A3 Prepare 1.P1 ─", "d drop", "cut link P1–A3", "what is this?")
	dx, dy := p.locate("> d drop")
	p.m.Update(tea.MouseClickMsg{X: dx, Y: dy, Button: tea.MouseLeft})
	p.expect("The network loses Prepare 1.P1")
	x, y = p.locateNode("A1")
	p.rightClick(x, y).expect("╭─ A1 ─", "x crash A1", "isolate A1").press("x").expect("A1 crashes")
	_, y = p.locate("─ timeline")
	p.rightClick(66, y+1).expect("─ step 3 ─").press("enter").expect("step 3 of")
}

func TestContextMenuExplainsMarkUnderMouse(t *testing.T) {
	p := openPresetInStudy(t, 120, 40, "paxos-old-entry").press("F").stepTo(10)
	x, y := p.locate("░")
	p.rightClick(x, y).press("?").expect("Under the mouse: ░ closed to new writes", "▼ the node is down", "★ chosen or committed").expectNot("║ a wall")
	p.press("q")
	x, y = p.locate("★ b")
	p.rightClick(x, y).press("?").expect("Under the mouse: ★ chosen")
	p.press("q")
	x, y = p.locate("▼")
	plain := openPresetWith(t, 120, 40, "paxos-old-entry", Options{Layout: "study", ASCII: true}).press("F").stepTo(10).rightClick(x, y).press("?")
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
