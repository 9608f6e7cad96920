package algorithm

import (
	"slices"
	"testing"

	"synod/internal/testenv"
	"synod/presets"
)

// shownLines returns the positions of the lines of code in a layout, and checks that they are inside the pane.
func shownLines(t *testing.T, page *Page, o Options) (positions []int) {
	for _, placed := range page.Layout(o) {
		if r := placed.rect; r.Y >= o.H || r.X+r.W > o.W || placed.Line.Width() > r.W {
			t.Fatalf("got %q at %+v, want it within %d×%d", placed.Line.String(), r, o.W, o.H)
		}
		if placed.Stop.position > 0 {
			positions = append(positions, placed.Stop.position)
		}
	}
	return slices.Compact(positions)
}

func TestLeastHeightShowsAsManyLinesAsTheSmallWindow(t *testing.T) {
	lacksCode := func(p presets.Preset) bool { return settings[p.Script.Head.Protocol] == nil }
	for _, preset := range testenv.Sample(t, slices.DeleteFunc(slices.Clone(allPresets()), lacksCode), 40) {
		points := playScenario(t, preset.Script)
		listing := Of(points[0].State().System())
		for _, at := range points {
			page := listing.At(at.Explain())
			want := len(shownLines(t, page, Options{W: 80, H: 17}))
			for _, w := range []int{54, MinWidth, 72, 84, minColumnsWidth} {
				least, _ := listing.Heights(w)
				got := shownLines(t, page, Options{W: w, H: least, AllowsColumns: true})
				if len(got) < want {
					t.Errorf("%s@%d in %d×%d: got %d lines, want at least %d", preset.Name, at.Step, w, least, len(got), want)
				}
				for _, r := range page.rows {
					if r.line != nil && r.mark != unmarked && !slices.Contains(got, r.line.position) {
						t.Errorf("%s@%d in %d×%d: the page lacks %s", preset.Name, at.Step, w, least, r.quote())
					}
				}
			}
		}
	}
}
