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
	"synod/internal/prose"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/history"
)

// addKeyPanels adds the panels of the steps that the header names, or else of the default key point.
// The run's summary says what the figure is about.
func (f *Figure) addKeyPanels(m *momentIndex) error {
	word, points, err := parseKeySteps(m, m.run.Script.Head.Figure)
	if err != nil {
		return fmt.Errorf("in the header's figure: %w", err)
	}
	if scripted := scriptedPicture(m.run, points[0]); word == "" && isAlgorithm(scripted) {
		word = scripted
	}
	hasGrid := slices.ContainsFunc(m.run.Start.Protocol().Roles, func(r engine.Role) bool { return r.Strip != nil })
	if word == "" && (history.Exists(m.run.Start.System()) || hasGrid) { // a network is too fine for a slide
		word = "grid"
	}
	f.setPicture(cmp.Or(word, scriptedPicture(m.run, points[0])))
	since := m.points[0]
	for _, at := range points {
		p := Panel{At: at, Since: since, showsStep: at.Parent != nil}
		if at.Parent != nil && (len(points) > 1 || !f.showsHistory(&p)) {
			p.note = "Step " + strconv.Itoa(at.Step) + ": " + describeStep(at)
		}
		if !m.run.Script.BuiltIn { // a scenario's narration leads on to its next step, and its summary is the caption
			p.note = cmp.Or(noteAt(m.run, at), p.note)
		}
		f.Panels, since = append(f.Panels, p), at
	}
	f.isDefault, f.summary = true, m.run.Script.Head.Summary
	return nil
}

// parseKeySteps parses the header's figure: an optional picture, and steps with commas between them.
// Without steps it returns the key point.
func parseKeySteps(m *momentIndex, text string) (picture string, points []*timeline.Point, err error) {
	if whole, err := m.findEndpoint(text); err == nil && text != "" { // a chapter's title may have any words
		return "", []*timeline.Point{m.points[whole.last]}, nil
	}
	if first, rest, _ := strings.Cut(text, " "); slices.Contains(pictureWords, first) {
		picture, text = first, rest
	}
	if text == "" {
		return picture, []*timeline.Point{keyPoint(m)}, nil
	}
	for name := range strings.SplitSeq(text, ",") {
		named, err := m.findEndpoint(strings.TrimSpace(name))
		if err != nil {
			return "", nil, err
		}
		points = append(points, m.points[named.last])
	}
	return picture, points, nil
}

// keyPoint returns the first violation of the invariant that the run is about, or else of any that it
// promises, or else the end of the run.
func keyPoint(m *momentIndex) *timeline.Point {
	head := &m.run.Script.Head
	isAbout := func(p *timeline.Point) bool {
		i := narrate.FindNewViolation(p)
		return i >= 0 && m.run.Start.System().Properties()[i].ID == head.Config.About
	}
	first := slices.IndexFunc(m.points, isAbout)
	if first < 0 {
		first = slices.IndexFunc(m.points, func(p *timeline.Point) bool { return narrate.FindNewViolation(p) >= 0 })
	}
	if first < 0 || m.points[first].Step < head.Begin {
		return m.run.End
	}
	return m.points[first]
}

// noteAt returns the author's narration about a point, or "". What follows a later chapter title is about
// that chapter, unless it is all there is.
func noteAt(r *transcript.PlayedRun, at *timeline.Point) string {
	var paragraphs []string
	for _, ev := range r.Events {
		switch e := ev.Entry; {
		case e == nil:
		case paragraphs != nil && (e.Moves() || e.Kind == script.Chapter):
			return strings.Join(paragraphs, " ")
		case ev.Point == at && e.Kind == script.Narrate:
			paragraphs = append(paragraphs, strings.Split(e.Text, "\n")...)
		}
	}
	return strings.Join(paragraphs, " ")
}

// maxCaptionLength is the length in bytes to which the description of a step is shortened.
const maxCaptionLength = 120

// describeStep says what the step to a point did, in the words of its key moment if it is one. A
// violation is left to the panel, which names it in red.
func describeStep(at *timeline.Point) string {
	step := at.Explain()
	m, isMoment := explain.MomentAt(at)
	outcomes := narrate.Outcomes(step.From, at.State())
	text := prose.FirstSentences(narrate.Step(step).Did, maxCaptionLength)
	switch {
	case isMoment && m.Kind == explain.Failure: // the step says more than that the request has failed
	case isMoment && m.Kind == explain.Decided:
		text = m.Headline
	case isMoment && m.Kind != explain.Violation && m.Kind != explain.Request:
		return m.Headline
	case step.Returned() && len(outcomes) > 0:
		return narrate.Clean(outcomes[len(outcomes)-1]) + "."
	}
	return newVocabulary(at).reword(text)
}
