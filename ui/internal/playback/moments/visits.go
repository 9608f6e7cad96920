package moments

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
)

// A script that rewinds can come to a point several times, with another text each time. This file keeps those visits
// apart, and decides which one a line of the timeline shows:
//
//	call P1 propose pear
//	> Alpha.              the first pass visits step 1, and goes on to a2
//	deliver P1>A1
//	back 1
//	> Charlie.            the second pass visits it again, and goes on to b2
//	deliver P1>A2
//
// Step 1 has "Alpha." on the line to a2, and "Charlie." on the line to b2. Where the line does not tell two visits
// apart, the pass that was selected for it does.

// visit is what a pass says at a point.
type visit struct {
	pass *Pass
	text []*script.Entry
}

// SelectText selects a pass that has the given narration and questions at the cursor of t, unless they are shown already.
// The entries may be those of a copy of the script.
func (x *Index) SelectText(text []*script.Entry, t *timeline.Timeline) {
	at := t.Cursor()
	if len(x.visits[at]) < 2 || joinText(x.TextAt(at, t)) == joinText(text) {
		return
	}

	for i, v := range x.visits[at] {
		if joinText(x.textOfVisit(at, i)) == joinText(text) {
			x.SelectPass(v.pass, t)
			return
		}
	}
}

func joinText(entries []*script.Entry) (text string) {
	for _, e := range entries {
		if e.Kind == script.Narrate || e.Kind == script.Ask {
			text += e.Text + "\n"
		}
	}
	return text
}

// AddText attaches an entry of s that has just been played to its point. On a later visit, a heading replaces the headings
// of the first visit, and any other text replaces the rest.
func (x *Index) AddText(s *script.Script, p *timeline.Point, e *script.Entry) {
	visits := x.addVisit(x.visits[p], p)
	if last := len(visits) - 1; last > 0 {
		if len(visits) > len(x.visits[p]) {
			visits[last-1].text = x.notes[p]
			x.notes[p] = visits[0].text
		}

		isHeading := func(e *script.Entry) bool { return IsChapter(e) && recfile.HasHeadingsAt(s, p) }
		isReplaced := func(old *script.Entry) bool {
			return slices.Contains(visits[0].text, old) && isHeading(old) == isHeading(e)
		}
		x.notes[p] = slices.DeleteFunc(slices.Clone(x.notes[p]), isReplaced)
	}

	x.visits[p] = visits
	if !slices.Contains(x.notes[p], e) {
		x.notes[p] = append(x.notes[p], e)
	}
}

// AddTitles attaches the titles of chapters to the point that the script has just come to.
func (x *Index) AddTitles(p *timeline.Point, titles []*script.Entry) {
	x.titles[p] = x.addVisit(x.titles[p], p)
	latest := &x.titles[p][len(x.titles[p])-1]
	latest.text = append(latest.text, titles...)
}

// addVisit returns the visits to p with that of the current pass last. The first visit is listed even if it has no text.
func (x *Index) addVisit(visits []visit, p *timeline.Point) []visit {
	if visits == nil {
		visits = []visit{{pass: x.FindFirstPass(p)}}
	}
	if visits[len(visits)-1].pass != x.CurrentPass() {
		visits = append(visits, visit{pass: x.CurrentPass()})
	}
	return visits
}

// TextAt returns the narration, the questions and the chapters that the line of t has at p.
func (x *Index) TextAt(p *timeline.Point, t *timeline.Timeline) []*script.Entry {
	return x.textOnLine(p, endOfLine(t))
}

func (x *Index) textOnLine(p, lineEnd *timeline.Point) []*script.Entry {
	visits, lineEnd := x.visits[p], x.findEnding(lineEnd)
	i := x.findVisit(visits, lineEnd)
	text := x.textOfVisit(p, i)

	// An ending without text of its own borrows that of another visit, but not the title of that visit's steps.
	isBorrowed := len(visits) > 1 && p != visits[i].pass.End && lastSharedStep(visits[i].pass.End, lineEnd) == p.Step
	if isBorrowed && !recfile.HasHeadingsAt(nil, p) { // p has a successor, so no script is needed
		return slices.DeleteFunc(slices.Clone(text), IsChapter)
	}
	return text
}

// textOfVisit returns the text of visit i to p. That of the latest is in x.notes.
func (x *Index) textOfVisit(p *timeline.Point, i int) []*script.Entry {
	if i < len(x.visits[p])-1 {
		return x.visits[p][i].text
	}
	return x.notes[p]
}

// TitlesAtCursor returns the titles that AddTitles has attached to the cursor of t, for its line.
func (x *Index) TitlesAtCursor(t *timeline.Timeline) (titles []string) {
	if visits := x.titles[t.Cursor()]; visits != nil {
		for _, e := range visits[x.findVisit(visits, endOfLine(t))].text {
			titles = append(titles, e.Text)
		}
	}
	return titles
}

// ShownVisit is the visit whose text is on the screen, and which an edit changes.
type ShownVisit struct {
	Text           []*script.Entry
	Earlier, Later int   // the numbers of other visits; the first one and those with text count
	Pass           *Pass // nil if there is no other visit
}

// VisitAtCursor returns the visit to the cursor of t that its line shows.
func (x *Index) VisitAtCursor(t *timeline.Timeline) ShownVisit {
	visits := x.visits[t.Cursor()]
	if len(visits) < 2 {
		return ShownVisit{Text: x.notes[t.Cursor()]}
	}
	i := x.findVisit(visits, endOfLine(t))
	return ShownVisit{Text: x.textOfVisit(t.Cursor(), i), Earlier: i, Later: len(visits) - 1 - i, Pass: visits[i].pass}
}

// SetText replaces the text of VisitAtCursor.
func (x *Index) SetText(t *timeline.Timeline, text []*script.Entry) {
	if shown := x.VisitAtCursor(t); shown.Later > 0 {
		x.visits[t.Cursor()][shown.Earlier].text = text
		return
	}
	x.notes[t.Cursor()] = text
}

// HasOwnText reports whether a pass has text of its own at p.
func (x *Index) HasOwnText(pass *Pass, p *timeline.Point) bool {
	return slices.ContainsFunc(x.visits[p], func(v visit) bool { return v.pass == pass })
}

// findVisit returns the index of the visit that a line shows: that of the selected pass, or else the one whose pass
// follows the line furthest. In a tie, the earliest wins, unless it was undone or a later one ends on the line. A pass
// without a step is no other ending, so its text applies to all lines.
func (x *Index) findVisit(visits []visit, lineEnd *timeline.Point) (found int) {
	lineEnd = x.findEnding(lineEnd)
	selected := x.selected.pass
	if x.selected.lineEnd != nil && x.selected.lineEnd != lineEnd {
		selected = nil
	}

	furthest := -1
	for i, v := range visits {
		if v.pass == selected {
			return i
		}
		if selected != nil && v.pass.Number > selected.Number {
			break
		}

		shared := lastSharedStep(v.pass.End, lineEnd)
		winsTie := shared == v.pass.End.Step || x.IsHidden(visits[found].pass.End)
		hasNoStep := v.pass.start == v.pass.End && v.pass.BackTo != nil
		if shared > furthest || (shared == furthest && winsTie) || hasNoStep {
			found, furthest = i, max(furthest, shared)
		}
	}
	return found
}
