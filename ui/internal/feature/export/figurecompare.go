package export

import (
	"errors"
	"fmt"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose/styled"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/session"
	"synod/ui/internal/session/adapt"
)

// Compare puts beside each panel the corresponding state of a second run, below the question that
// the two answer differently. The second run is the script other, or else the branch or the change
// of settings that words names.
func (f *Figure) Compare(words string, other *script.Script, protocols script.Registry) error {
	if f.Time != nil {
		return errors.New("a sequence diagram shows one run; name single steps, such as --steps 3,7")
	}
	session, err := session.Open(f.Run.Script, protocols)
	if err != nil {
		return err
	}
	session.History.Reveal(len(session.History.Doc().Visits()))
	second, err := session.Inquiry.OpenSecond(words, other, protocols)
	if err != nil {
		return err
	}
	adapt.FinishRequests(session, second, protocols)

	if f.isDefault { // two runs differ most at their ends
		f.Panels = []Panel{{At: f.Run.End}}
	}
	var panels []Panel
	for _, p := range f.Panels {
		left := session.Timeline.Find(p.At.ID())
		panels = append(panels, f.comparePoints(second, [2]*timeline.Point{left, second.Counterpart(left)})...)
	}
	f.Panels, f.Grid = panels, true
	return nil
}

func (f *Figure) isComparison() bool { return len(f.Panels) > 0 && f.Panels[0].side > 0 }

// comparePoints returns two panels that show two runs side by side, at the given points. If a question tells the
// runs apart, that question is their common heading, and each panel has the answer for its run.
func (f *Figure) comparePoints(second *session.SecondRun, at [2]*timeline.Point) []Panel {
	shortNames := [2]func(string) string{diagram.Measure(at[0].Line()).ShortName, diagram.Measure(at[1].Line()).ShortName}
	contrast := second.Compare(at[0], at[1], shortNames)
	titles := [2]string{f.Run.Script.Head.Title, second.Title}

	panels := make([]Panel, 2)
	for i, p := range at {
		panels[i] = Panel{
			At:      p,
			Since:   p.Line()[0],
			Title:   fmt.Sprintf("%s (step %d)", explain.TitleWithSystem(p.State().System(), titles[i]), p.Step),
			heading: contrast.Question,
			side:    i + 1,   // 0 would mean no comparison
			beside:  at[1-i], // the other run's point
		}

		answer := contrast.Answers[i]
		isViolation := answer.Kind == narrate.GistViolation // which the panel's caption states anyway
		if contrast.Question != "" && !isViolation {
			_, word := styled.CutMark(answer.Word)
			panels[i].note = "Answer: " + word + ". " + newVocabulary(p).reword(answer.Why)
		}
	}
	return panels
}
