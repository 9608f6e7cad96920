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

// HeadingAt returns the heading at the cursor of t, which is a run of s.
func (x *Index) HeadingAt(s *script.Script, t *timeline.Timeline) Heading {
	at, line := t.Cursor(), t.Line()
	var start *timeline.Point
	var titles []string
	for p := range x.notes {
		if p.Step > at.Step || (start != nil && p.Step < start.Step) || !p.On(line) {
			continue
		}
		if found := listTitles(x.TextAt(p, t)); found != nil {
			start, titles = p, found
		}
	}

	if start == nil || !recfile.HasHeadingsAt(s, start) {
		return Heading{}
	}
	return Heading{Title: show.Clean(strings.Join(titles, " · ")), IsNew: start == at}
}

// listTitles returns the titles of the chapters among some entries.
func listTitles(entries []*script.Entry) (titles []string) {
	for _, e := range entries {
		if IsChapter(e) {
			titles = append(titles, e.Text)
		}
	}
	return titles
}

// HasHeadingAt reports whether a heading begins at a point of a run of s.
func (x *Index) HasHeadingAt(s *script.Script, p *timeline.Point) bool {
	return slices.ContainsFunc(x.notes[p], IsChapter) && recfile.HasHeadingsAt(s, p)
}
