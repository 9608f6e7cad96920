package rundoc

import (
	"slices"

	"synod/engine/timeline"
)

// TourLike returns the tour of d that has, index by index, the stops of a tour of one of its copies. A copy has other
// visits, so the same view may select other stops there. nameInCopy returns the name that a point of d has in the copy.
func (d *Doc) TourLike(ofCopy *Tour, nameInCopy func(*timeline.Point) string) *Tour {
	points := map[string]*timeline.Point{}
	for _, v := range d.visits {
		points[nameInCopy(v.At)] = v.At
	}

	t := d.newTour(ofCopy.View)
	rest := d.Tour(View{Untrimmed: true}).Stops
	for _, copied := range ofCopy.Stops {
		at := points[copied.At.ID()]
		stop := Stop{Visit: d.FirstVisit(at), Entries: copied.Entries}
		if i := slices.IndexFunc(rest, func(s Stop) bool { return s.At == at && s.IsJump() == copied.IsJump() }); i >= 0 {
			stop, rest = rest[i], rest[i+1:]
		}

		stop.From = nil
		t.add(stop)
	}

	t.findEndings()
	return t
}
