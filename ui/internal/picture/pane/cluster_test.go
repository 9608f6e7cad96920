package pane_test

import (
	"strings"
	"testing"

	"synod/engine"
	"synod/presets"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/text/textwidth"
)

// duelRun returns a run in which A3 is down, A2 is cut off from P1, and P2 has pre-empted P1.
func duelRun(t testing.TB) *fixture {
	s := newFixture(t, presets.Protocols().Find("paxos"), engine.Config{Menu: engine.Menu{Crashes: engine.Any, Cuts: engine.Any}})
	s.takeChoices(t, "call P1 propose pear\ndeliver P1>A1\ndeliver P1>A2\ncrash A3\ndeliver A1>P1\ndeliver A2>P1\n"+
		"call P2 propose apple\ncut P1 A2\ndeliver P2>A2")
	return s
}

// drawCluster returns a canvas with the picture and its click targets.
func drawCluster(v *pane.View, w, h int) *canvas.Canvas {
	c := canvas.New(w, h, canvas.Dark(), false)
	pane.DrawGrid(c, v)
	return c
}

// findText returns the position of text on the canvas.
func findText(t *testing.T, c *canvas.Canvas, text string) (x, y int) {
	t.Helper()
	for y, line := range strings.Split(c.String(), "\n") {
		if before, _, ok := strings.Cut(line, text); ok {
			return textwidth.Cells(before), y
		}
	}
	t.Fatalf("missing %q:\n%s", text, c.String())
	return 0, 0
}

// At every size the picture shows all hosts, their values and their inboxes.
func TestClusterShowsAllHosts(t *testing.T) {
	s := duelRun(t)
	s.chosen = "deliver P1>A1 2a"
	for _, size := range [][2]int{{78, 7}, {78, 12}, {118, 20}, {196, 40}} {
		c := drawCluster(s.view(), size[0], size[1])
		got := c.String()
		for _, want := range []string{" 1.P1 ", " 1.P2", "[pear]", "▼ stopped", "‖ P1 ", "cut off from P1", "◂ P1 accept", "█*"} {
			if !strings.Contains(got, want) {
				t.Errorf("at %d×%d missing %q:\n%s", size[0], size[1], want, got)
			}
		}
		if _, st := c.Cell(findText(t, c, "◂ P1 accept")); st.Role() != canvas.Select.Role() {
			t.Errorf("at %d×%d the selected message does not stand out", size[0], size[1])
		}
	}
}

// A click on a message selects its delivery, and any other click selects the host.
func TestClusterClickTargets(t *testing.T) {
	s := duelRun(t)
	s.chosen = "deliver P1>A1 2a"
	v := s.view()
	for _, size := range [][2]int{{78, 9}, {118, 38}} {
		c := drawCluster(v, size[0], size[1])
		if got, want := c.TargetAt(findText(t, c, "◂ P1 accept")), pane.RowTarget(v.Selected); got != want {
			t.Errorf("a click on the selected message hits %v, want %v", got, want)
		}
		for text, node := range map[string]pane.NodeTarget{"P1  ": "P1", "A2  │": "A2", "█*": "A2", "accepted ○": "P1"} {
			if got := c.TargetAt(findText(t, c, text)); got != node {
				t.Errorf("a click on %q hits %v, want %v", text, got, node)
			}
		}
	}
}

// If not all hosts fit, the active ones are shown and the others counted.
func TestClusterCountsHiddenHosts(t *testing.T) {
	s := duelRun(t)
	s.chosen = "deliver P1>A1 2a"
	got := drawCluster(s.view(), 78, 5).String()
	if !strings.Contains(got, "◂ P1 accept") || !strings.Contains(got, "… ") || !strings.Contains(got, " more (z)") {
		t.Errorf("in five lines, want the selected message and a count of hidden rows, got:\n%s", got)
	}
}

func TestClusterMarksDifferences(t *testing.T) {
	s := duelRun(t)
	v, other := s.view(), duelRun(t)
	other.takeChoices(t, "deliver P1>A1 2a")
	if got := drawCluster(v, 118, 20).String(); strings.Contains(got, "≠") {
		t.Errorf("without a comparison, want no ≠, got:\n%s", got)
	}
	v.Diff = &pane.Diff{Other: other.view().World}
	if got := drawCluster(v, 118, 20).String(); !strings.Contains(got, "[pear≠") ||
		!strings.Contains(got, "◂ ≠P1 accept") || strings.Contains(got, "█≠") {
		t.Errorf("compared with a vote for pear, want ≠ on the value and the message but not the wall, got:\n%s", got)
	}
}
