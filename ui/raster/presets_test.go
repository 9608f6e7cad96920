package raster_test

import (
	"testing"

	"synod/internal/testenv"
	"synod/presets"
	"synod/ui"
	"synod/ui/export"
	"synod/ui/plain"
	"synod/ui/raster"
)

// The animation of every scenario has all its frames, and no character on them is drawn as a
// placeholder box.
func TestScenarioScreensHaveNoMissingGlyphs(t *testing.T) {
	known := map[string]bool{"水": true} // one scenario uses 水 as a value
	for _, p := range testenv.Sample(t, presets.All(), 48) {
		r, err := plain.Play(p.Script, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		whole := export.Whole(r)
		film, err := ui.Film(ui.Options{Open: p.Script, Layout: "presenter", Speed: 1}, 64, 20, whole)
		if err != nil {
			t.Fatal(err)
		}
		frames := 0
		var last *export.Frame
		for f := range film.Frames {
			frames++
			last = f
			for i := range f.Cells {
				text := f.Cells[i].Text
				if f.Cells[i].Width == 0 || known[text] {
					continue
				}
				known[text] = true
				if raster.Lacks(text, false) || raster.Lacks(text, true) {
					t.Errorf("%s, step %d: %q is drawn as a box", p.Name, f.Step, text)
				}
			}
		}
		if frames != film.Count || last.Step != r.End.Step || last.Branch != r.End.Branch.Name {
			t.Errorf("%s: got %d frames ending at %s%d, want %d ending at %s", p.Name, frames, last.Branch, last.Step, film.Count, r.End.ID())
		}
	}
}
