package pane_test

import (
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/session"
)

// The list of choices scrolls only when the selection would leave it.
func TestListScrollsOnlyAtEdge(t *testing.T) {
	v := viewAfter(t, paxosLike.world(t))
	v.ScrollState = &pane.ScrollState{}
	crash := session.NextStep{Choice: engine.Choice{Verb: engine.CrashHost, From: "P1"}}
	isSelected := func(line string) bool { return strings.HasPrefix(line, ">") }

	for _, x := range []struct{ selected, rows, first int }{
		{0, 30, 0}, {5, 30, 0}, {6, 30, 0}, {7, 30, 3}, {6, 30, 3}, {4, 30, 3}, {3, 30, 0},
		{29, 30, 22}, {25, 26, 18}, {3, 4, 0}, {0, 1, 0},
	} {
		v.Rows = slices.Repeat([]session.NextStep{crash}, x.rows)
		v.Selected = x.selected
		c := canvas.New(200, 8, canvas.Mono(), false) // so wide that the preview takes no lines from the list
		pane.DrawNextSteps(c, v)

		y := slices.IndexFunc(strings.Split(c.String(), "\n"), isSelected)
		if first := x.selected - y; first != x.first {
			t.Errorf("with %d of %d selected the first row is %d, want %d", x.selected, x.rows, first, x.first)
		}
	}
}
