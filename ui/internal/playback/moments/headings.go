package moments

import (
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
	"synod/ui/show"
)

// Heading is the title of the chapter that a recorded run is in; see recfile.HasHeadingsAt. It is zero outside one.
type Heading struct {
	Title string
	IsNew bool // the chapter begins at this step
}

// IsChapter reports whether e is the title of a chapter.
func IsChapter(e *script.Entry) bool { return e.Kind == script.Chapter }

// WithoutHeadings returns the entries at a point of a run of s, without those that are headings.
func WithoutHeadings(s *script.Script, p *timeline.Point, entries []*script.Entry) []*script.Entry {
	if !slices.ContainsFunc(entries, IsChapter) || !recfile.HasHeadingsAt(s, p) {
		return entries
	}
	return slices.DeleteFunc(slices.Clone(entries), IsChapter)
}

// Observe follows the events of a script as they are played. It notes the chapters that come after a jump, because
// each of them heads only the ending that follows it.
func (x *Index) Observe(event script.Event) {
	switch e := event.Entry; {
	case IsChapter(e) && len(event.Point.Children()) > 0:
		x.endingOf[e] = nil
	case e.Moves():
		for chapter, first := range x.endingOf {
			if first == nil {
				x.endingOf[chapter] = event.Point
			}
		}
	}
}

// HeadingAt returns the heading at the cursor of t, which is a run of s.
func (x *Index) HeadingAt(s *script.Script, t *timeline.Timeline) Heading {
	at, line := t.Cursor(), t.Line()
	var start *timeline.Point
	var titles []string
	for p := range x.notes {
		if p.Step > at.Step || (start != nil && p.Step < start.Step) || !p.On(line) {
			continue
		}
		if found := x.listTitles(p, line); found != nil {
			start, titles = p, found
		}
	}

	if start == nil || !recfile.HasHeadingsAt(s, start) {
		return Heading{}
	}
	return Heading{Title: show.Clean(strings.Join(titles, " · ")), IsNew: start == at}
}

// listTitles returns the titles of the chapters that begin at a point of line.
func (x *Index) listTitles(p *timeline.Point, line []*timeline.Point) (titles []string) {
	var ofEnding []string
	for _, e := range x.notes[p] {
		switch first, followsJump := x.endingOf[e]; {
		case !IsChapter(e):
		case !followsJump:
			titles = append(titles, e.Text)
		case first == nil || first.On(line):
			ofEnding = append(ofEnding, e.Text)
		}
	}

	if ofEnding != nil {
		return ofEnding
	}
	return titles
}

// HasHeadingAt reports whether a heading begins at a point of a run of s.
func (x *Index) HasHeadingAt(s *script.Script, p *timeline.Point) bool {
	return slices.ContainsFunc(x.notes[p], IsChapter) && recfile.HasHeadingsAt(s, p)
}
