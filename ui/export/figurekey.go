package export

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/explain"
	"synod/ui/show"
)

// addKeyPanel adds the panel of the step that the header names, or else of the default key point.
func (f *Figure) addKeyPanel(m *momentIndex) error {
	at := keyPoint(m)
	if name := m.run.Script.Head.Figure; name != "" {
		named, err := m.findEndpoint(name)
		if err != nil {
			return fmt.Errorf("in the header's figure: %w", err)
		}
		at = m.points[named.last]
	}
	f.Panels = []Panel{keyPanel(m, at)}
	return nil
}

// keyPanel returns the panel of a run's default figure: its key step, below the narration there.
func keyPanel(m *momentIndex, at *timeline.Point) Panel {
	p := Panel{At: at, Since: m.points[0], showsStep: at.Parent != nil}
	if at.Parent != nil {
		p.Title = "Step " + strconv.Itoa(at.Step)
		p.note = cmp.Or(narrationAt(m, at), describeStep(at))
	}
	return p
}

// keyPoint returns the first violation of the invariant that the run is about, or else of any, or else
// the end of the run.
func keyPoint(m *momentIndex) *timeline.Point {
	head := &m.run.Script.Head
	about := slices.IndexFunc(m.run.Start.System().Properties(), func(p engine.Property) bool { return p.ID == head.Config.About })
	isBroken := func(t engine.Tally) bool { return t.Broken != "" }
	first := slices.IndexFunc(m.points, func(p *timeline.Point) bool { return about >= 0 && isBroken(p.Score[about]) })
	if first < 0 {
		first = slices.IndexFunc(m.points, func(p *timeline.Point) bool { return slices.ContainsFunc(p.Score, isBroken) })
	}
	if first < 0 || m.points[first].Step < head.Begin {
		return m.run.End
	}
	return m.points[first]
}

// maxCaptionLength is the length in bytes, about two lines of a figure, to which narration is shortened.
const maxCaptionLength = 230

// narrationAt returns the first sentences of the first narration at a point, or "".
func narrationAt(m *momentIndex, at *timeline.Point) string {
	for _, ev := range m.run.Events {
		if ev.Point == at && ev.Entry.Kind == script.Chapter {
			break // what follows is about the next steps
		}
		if ev.Point != at || ev.Entry.Kind != script.Narrate {
			continue
		}
		text, _, _ := strings.Cut(ev.Entry.Text, "\n")
		return show.Clean(firstSentences(text, maxCaptionLength))
	}
	return ""
}

// describeStep says what the step to a point did, in the words of its key moment if it is one. A
// violation is left to the panel, which names it in red.
func describeStep(at *timeline.Point) string {
	step := at.Explain()
	m, isMoment := explain.MomentAt(at)
	outcomes := show.Outcomes(step.From, at.State())
	switch {
	case isMoment && m.Kind != explain.Violation && m.Kind != explain.Request:
		return m.Headline
	case step.Returned() && len(outcomes) > 0:
		return show.Clean(outcomes[len(outcomes)-1]) + "."
	}
	return newVocabulary(at).reword(firstSentences(show.Step(step).Did, maxCaptionLength/2))
}

// firstSentences returns as many whole sentences of text as fit in a length, and at least one.
func firstSentences(text string, length int) string {
	for len(text) > length && strings.Contains(text, ". ") {
		text = text[:strings.LastIndex(text, ". ")+1]
	}
	return text
}
