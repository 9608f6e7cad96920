package recfile

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
)

// HasHeadingsAt reports whether the chapters at p are headings. A heading stays beside the text until the next chapter,
// and replaces nothing. The chapters of a run in simulated time are headings. A written scenario instead shows a title
// once, with the next step, because the title may give that step away.
func HasHeadingsAt(s *script.Script, p *timeline.Point) bool {
	switch {
	case p.Parent != nil:
		return p.Timing.Timed()
	case len(p.Children()) > 0:
		return p.Children()[0].Timing.Timed()
	}
	return StartsTimed(s)
}

// StartsTimed reports whether the first step of a script is in simulated time.
func StartsTimed(s *script.Script) bool {
	first := slices.IndexFunc(s.Entries, func(e script.Entry) bool { return e.Kind == script.Choose })
	return first >= 0 && IsTimed(s.Entries[first])
}

// HeadingsBefore returns the titles of the chapter that a path is in at a step, if that chapter has begun earlier and
// they are headings. events are the results of playing s.
func HeadingsBefore(s *script.Script, events []script.Event, path []*timeline.Point, step int) (titles []*script.Entry) {
	var start *timeline.Point
	for i, ev := range events {
		if ev.Entry == nil || ev.Entry.Kind != script.Chapter || ev.Point.Step > step || !ev.Point.On(path) {
			continue
		}
		if headsOtherEnding(events, i, path) || (start != nil && ev.Point.Step < start.Step) {
			continue
		}

		if ev.Point != start || followsJump(events, i) {
			start, titles = ev.Point, nil
		}
		titles = append(titles, ev.Entry)
	}

	if start == nil || start.Step == step || !HasHeadingsAt(s, start) {
		return nil
	}
	return titles
}

// followsJump reports whether the last move before event i is a jump.
func followsJump(events []script.Event, i int) bool {
	for _, ev := range slices.Backward(events[:i]) {
		if isMove(ev) {
			return ev.Entry.Kind == script.Back
		}
	}
	return false
}

// headsOtherEnding reports whether event i is between a jump and a step that leaves the path.
func headsOtherEnding(events []script.Event, i int, path []*timeline.Point) bool {
	next := slices.IndexFunc(events[i:], isMove)
	return next >= 0 && followsJump(events, i) && !events[i+next].Point.On(path)
}

func isMove(ev script.Event) bool { return ev.Entry != nil && ev.Entry.Moves() }
