package timeline_test

import "testing"

func TestLeadsToFollowsParentsAmongConcealedPoints(t *testing.T) {
	tl := newTimeline(t)
	for range 20 {
		takeAll(t, tl, "crash K", "restart K")
	}
	points := tl.Cursor().Line()
	tl.Seek(14)
	takeAll(t, tl, "call c1 lock")
	for range 10 {
		takeAll(t, tl, "crash K", "restart K")
	}
	points = append(points, tl.Cursor().Line()[15:]...)

	tl.Conceal()
	for _, revealed := range []int{0, 9, 20, 45} {
		tl.Reveal(points[revealed])
		for i, p := range points {
			for j, later := range points {
				if got, want := p.LeadsTo(later), p.On(later.Line()); got != want {
					t.Fatalf("with point %d revealed, %d leads to %d: got %v, want %v", revealed, i, j, got, want)
				}
			}
		}
	}
}
