package story

import (
	"slices"
	"sort"

	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/picture/webtimeline"
	"synod/ui/internal/session/pace"
)

// This file makes the timeline of a recording's page. It runs through the visits in the order in which the page plays
// them, so a second ending follows the first, after a fork.

// layOutTimelines returns the timeline for a phone and that for a laptop. The page must have been assembled.
func (st *story) layOutTimelines() (portrait, landscape cardpage.Timeline) {
	shown := slices.DeleteFunc(slices.Clone(st.visits), func(v *visit) bool { return v.isCut })
	outline := st.outlineVisits(shown)
	return st.layOutTimeline(outline, shown, webtimeline.PortraitWidth), st.layOutTimeline(outline, shown, webtimeline.LandscapeWidth)
}

// outlineVisits returns an outline whose steps are indexes into visits.
func (st *story) outlineVisits(visits []*visit) *moments.Outline {
	outline := &moments.Outline{End: len(visits) - 1, IsEven: true, FaultsFirst: true, ForkLabels: map[int]string{}}
	var byStop map[int][]moments.Moment // on the way to the end of the visit's branch
	var drops []int
	for i, v := range visits {
		if i == 0 || v.isJump {
			tip := v.findBranchEnd().point
			byStop, drops = map[int][]moments.Moment{}, st.session.Inputs.ListDrops(tip.Line())
			for _, m := range st.session.Moments.Line(tip) {
				byStop[m.Stop] = append(byStop[m.Stop], *m)
			}
		}
		if v.isJump {
			outline.Forks, outline.ForkLabels[i] = append(outline.Forks, i), " back"
			continue
		}

		if slices.Contains(drops, v.point.Step) {
			outline.Drops = append(outline.Drops, i)
		}
		for _, m := range byStop[v.point.Step] {
			if m.Note != nil && !moments.IsChapter(m.Note) {
				m.Mark = v.markNote()
			}
			m.Stop = i
			outline.Moments = append(outline.Moments, &m)
		}
	}
	return outline
}

// markNote returns the word for the user's note at v. A scenario's narration gets none.
func (v *visit) markNote() string {
	if slices.ContainsFunc(v.cards, func(c cards.Card) bool { return c.Kind == pace.NoteKind }) {
		return "note"
	}
	return ""
}

// layOutTimeline returns the outline of some visits at a width.
func (st *story) layOutTimeline(outline *moments.Outline, visits []*visit, width int) cardpage.Timeline {
	row := outline.LayOut(width)
	t := cardpage.Timeline{Row: webtimeline.Of(&row), Columns: make([]int, len(st.page.Cards))}
	for i, v := range visits {
		for n := range len(v.cards) + len(v.closing) {
			t.Columns[v.first+n] = placeCursor(&row, i)
		}
	}

	for i, l := range row.Labels {
		complete := visits[l.Step] // a label may stand for several steps
		if l.Moment != nil {
			complete = visits[min(len(visits)-1, l.Step+l.Moment.Step-complete.point.Step)]
		}

		t.Labels[i].Card, t.Labels[i].From = visits[l.Step].first, complete.first
		for n, c := range complete.cards {
			if c.Kind == cards.Ask { // the step's outcome is withheld until then
				t.Labels[i].From = complete.first + n
			}
		}
	}
	return t
}

// placeCursor returns the cursor's column at a step. It reaches each label at that label's step, and moves evenly
// from there to the next.
func placeCursor(row *moments.Row, step int) int {
	from, to := moments.Label{}, moments.Label{X: row.Width - 1, Step: row.Span}
	next := sort.Search(len(row.Labels), func(i int) bool { return row.Labels[i].Step > step })
	if next > 0 {
		from = row.Labels[next-1]
	}
	if next < len(row.Labels) {
		to = row.Labels[next]
	}
	return from.X + (to.X-from.X)*(step-from.Step)/max(1, to.Step-from.Step)
}
