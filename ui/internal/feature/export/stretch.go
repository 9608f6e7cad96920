package export

import (
	_ "embed"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/usertext"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
)

// Stretch is a range of a run, measured in two ways. Moments count every change of the screen,
// including going back. Steps count along the path to the run's end.
type Stretch struct {
	First, Last int    // the first and last moment, inclusive; 0 is the start
	From, To    int    // the first and last step, inclusive, counting from 1
	Away        string // the name of an endpoint that is off the path to the end, if any
	One         bool   // a single moment was named rather than a range
}

// Whole returns the range that covers all of r.
func Whole(r *transcript.PlayedRun) Stretch {
	m := newMomentIndex(r)
	return Stretch{Last: len(m.points) - 1, From: 1, To: r.End.Step}
}

// momentIndex lists the points that the screen shows as a script plays, and the chapters among
// them.
type momentIndex struct {
	run      *transcript.PlayedRun
	points   []*timeline.Point
	chapters []chapter
}

type chapter struct {
	title string
	at    int // the index of its first moment
}

func newMomentIndex(r *transcript.PlayedRun) *momentIndex {
	m := &momentIndex{run: r, points: []*timeline.Point{r.Line()[0]}}
	for i := range r.Events {
		switch ev := &r.Events[i]; ev.Entry.Kind {
		case script.Choose, script.Back:
			if ev.Err == nil {
				m.points = append(m.points, ev.Point)
			}
		case script.Chapter:
			m.chapters = append(m.chapters, chapter{narrate.Clean(ev.Entry.Text), len(m.points) - 1})
		}
	}
	return m
}

// ListNarratedMoments returns the moments of r that have narration or a question.
func ListNarratedMoments(r *transcript.PlayedRun) (at []int) {
	moment := 0
	for i := range r.Events {
		switch ev := &r.Events[i]; ev.Entry.Kind {
		case script.Choose, script.Back:
			if ev.Err == nil {
				moment++
			}
		case script.Narrate, script.Ask:
			if len(at) == 0 || at[len(at)-1] != moment {
				at = append(at, moment)
			}
		}
	}
	return at
}

// Find parses a range such as 3..12, ..12 or chosen..b7, or a single endpoint. An endpoint is a
// step number, a mark, a point or a chapter title.
func Find(r *transcript.PlayedRun, text string) (Stretch, error) {
	m := newMomentIndex(r)
	if at := m.findChapter(text); at >= 0 {
		return m.stretchBetween(m.chapterEndpoint(at), m.chapterEndpoint(at))
	}
	a, b, dots := strings.Cut(text, "..")
	switch {
	case !dots:
		b = a
	case strings.TrimSpace(a+b) == "":
		return Stretch{}, fmt.Errorf("both ends are missing; expected a range such as 3..12, 3.. or ..12")
	}
	from, to := endpoint{first: 0, last: 0}, endpoint{last: len(m.points) - 1}
	for _, end := range []struct {
		text string
		*endpoint
	}{{a, &from}, {b, &to}} {
		if strings.TrimSpace(end.text) == "" && dots {
			continue
		}
		p, err := m.findEndpoint(strings.TrimSpace(end.text))
		if err != nil {
			return Stretch{}, err
		}
		*end.endpoint = p
	}
	s, err := m.stretchBetween(from, to)
	s.One = !dots && !from.isChapter
	return s, err
}

// endpoint is the moments that one end of a range names: a single moment, or a whole chapter. A
// chapter's first moment is the state before its first step.
type endpoint struct {
	name        string
	first, last int
	isChapter   bool
}

func (m *momentIndex) stretchBetween(from, to endpoint) (Stretch, error) {
	s := Stretch{First: from.first, Last: to.last, From: m.points[from.first].Step, To: m.points[to.last].Step}
	if from.isChapter {
		s.From++
	}
	for _, p := range []struct {
		endpoint
		at int
	}{{from, s.First}, {to, s.Last}} {
		if p.name != "" && !m.isOnFinalPath(m.points[p.at]) {
			s.Away = p.name
		}
	}
	if s.First > s.Last {
		return s, fmt.Errorf("'%s' comes after '%s'; expected the earlier one first", from.name, to.name)
	}
	return s, nil
}

func (m *momentIndex) isOnFinalPath(p *timeline.Point) bool { return p.On(m.run.Line()) }

// findEndpoint resolves name as a step on the path to the end, a chapter, a mark or point, or the former
// title of a chapter, in that order.
func (m *momentIndex) findEndpoint(name string) (endpoint, error) {
	if n, err := strconv.Atoi(name); err == nil && n >= 0 {
		if n > m.run.End.Step {
			return endpoint{}, fmt.Errorf("there is no step %d; the run has steps 1 to %d", n, m.run.End.Step)
		}
		return m.endpointAt(name, m.run.Line()[n]), nil
	}
	if i := m.findChapter(name); i >= 0 {
		return m.chapterEndpoint(i), nil
	}
	if p := m.run.Find(name); p != nil {
		return m.endpointAt(name, p), nil
	}
	var known []string
	for _, c := range m.chapters {
		known = append(known, c.title)
	}
	for _, p := range m.points {
		if p.Name != "" && !slices.Contains(known, p.Name) {
			known = append(known, p.Name)
		}
	}
	return endpoint{}, fmt.Errorf("there is no step, mark or chapter '%s'; expected a step such as 3, or %s",
		narrate.Clean(name), usertext.Nearest(name, known))
}

// endpointAt returns the endpoint for the first moment at which the run reaches p.
func (m *momentIndex) endpointAt(name string, p *timeline.Point) endpoint {
	i := max(0, slices.Index(m.points, p))
	return endpoint{name, i, i, false}
}

func (m *momentIndex) chapterEndpoint(i int) endpoint {
	last := len(m.points) - 1
	if i+1 < len(m.chapters) {
		last = m.chapters[i+1].at
	}
	return endpoint{m.chapters[i].title, m.chapters[i].at, last, true}
}

// findChapter returns the index of the chapter that title names, or -1.
func (m *momentIndex) findChapter(title string) int {
	var titles []string
	for _, c := range m.chapters {
		titles = append(titles, c.title)
	}
	return matchTitle(titles, title)
}

// matchTitle returns the index of the title that text is, or else of the only one that it begins, ignoring case.
// It returns -1 if there is none.
func matchTitle(titles []string, text string) int {
	if i := slices.IndexFunc(titles, func(title string) bool { return strings.EqualFold(title, text) }); i >= 0 {
		return i
	}

	found := -1
	for i, title := range titles {
		if text != "" && len(text) <= len(title) && strings.EqualFold(title[:len(text)], text) {
			if found >= 0 {
				return -1
			}
			found = i
		}
	}
	return found
}
