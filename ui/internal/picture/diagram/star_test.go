package diagram_test

import (
	"slices"
	"testing"

	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/vector"
)

// In Figure 8, S4 has no entry at index 2 and S5 has another one than the committed b.
func TestStarLineTouchesOnlyHolders(t *testing.T) {
	p, _ := presets.Find("raft-figure-8")
	r, err := transcript.Play(p.Script, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	plan := diagram.Of(&diagram.View{World: r.Line()[11].World}).Place(vector.Ruler, 800, 800, diagram.SharedLayout{})
	var touched []string
	for _, lane := range plan.Placed {
		if lane.Kind == diagram.Lane && slices.ContainsFunc(plan.Placed, func(j diagram.Placed) bool {
			return j.Kind == diagram.Join && j.Key == "2" && j.Y <= lane.Y+lane.H && lane.Y <= j.Y+j.H
		}) {
			touched = append(touched, string(lane.Node))
		}
	}
	if want := []string{"S1", "S2", "S3"}; !slices.Equal(touched, want) {
		t.Errorf("the line touches %v, want %v", touched, want)
	}
}
