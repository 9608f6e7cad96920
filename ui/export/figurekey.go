package export

import (
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/explain"
	"synod/ui/show"
)

// addKeyPanel adds the panel of the step that the header names, or else of the default key point.
// The run's summary says what the figure is about.
func (f *Figure) addKeyPanel(m *momentIndex) error {
	at := keyPoint(m)
	if name := m.run.Script.Head.Figure; name != "" {
		named, err := m.findEndpoint(name)
		if err != nil {
			return fmt.Errorf("in the header's figure: %w", err)
		}
		at = m.points[named.last]
	}
	p := Panel{At: at, Since: m.points[0], showsStep: at.Parent != nil}
	if at.Parent != nil {
		p.note = "Step " + strconv.Itoa(at.Step) + ": " + describeStep(at)
	}
	f.isDefault = true
	f.Panels, f.summary = []Panel{p}, m.run.Script.Head.Summary
	return nil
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

// maxCaptionLength is the length in bytes to which the description of a step is shortened.
const maxCaptionLength = 120

// describeStep says what the step to a point did, in the words of its key moment if it is one. A
// violation is left to the panel, which names it in red.
func describeStep(at *timeline.Point) string {
	step := at.Explain()
	m, isMoment := explain.MomentAt(at)
	outcomes := show.Outcomes(step.From, at.State())
	text := prose.FirstSentences(show.Step(step).Did, maxCaptionLength)
	switch {
	case isMoment && m.Kind == explain.Failure: // the step says more than that the request has failed
	case isMoment && m.Kind == explain.Decided:
		text = m.Headline
	case isMoment && m.Kind != explain.Violation && m.Kind != explain.Request:
		return m.Headline
	case step.Returned() && len(outcomes) > 0:
		return show.Clean(outcomes[len(outcomes)-1]) + "."
	}
	return newVocabulary(at).reword(text)
}
