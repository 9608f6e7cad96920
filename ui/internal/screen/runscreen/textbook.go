package runscreen

import (
	"strings"

	"synod/engine/script"
	problempicture "synod/ui/internal/feature/solver/picture"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session"
)

// textbookView is the diagram of a lesson's cards. In a lecture, it replaces the picture while the lesson's text describes it.
var textbookView = &paneKind{title: "Diagram", draw: (*frame).drawTextbookDiagram}

// hasTextbookDiagram reports whether the script asks for such a diagram before a class.
func (c *viewChoices) hasTextbookDiagram(r *runview.Run) bool {
	_, isAskedFor := r.Lesson.ScriptedDiagram()
	return isAskedFor && (c.IsPresenting() || c.followsLecture)
}

// showsTextbookDiagram reports whether there is such a diagram, and the user has chosen no other view.
func (c *viewChoices) showsTextbookDiagram(r *runview.Run) bool {
	return c.hasTextbookDiagram(r) && c.isLeftToScript()
}

// fitTextToDiagram leaves out the description of the step where it does not belong beside the diagram. It is not about two
// compared vectors, and has the timestamp that a diagram of bare events leaves to the class.
func (p *plan) fitTextToDiagram(r *runview.Run) {
	card, _ := r.Lesson.ScriptedDiagram()
	hasBareEvents := card.Diagram == session.DiagramEvents
	if p.mainView != textbookView || (!hasBareEvents && !strings.HasPrefix(card.Diagram, "compare ")) {
		return
	}

	p.view.ForViewer, p.view.FitsLargeText = true, false
	if events := problempicture.DescribeCard(card); hasBareEvents && len(p.view.Script) == 0 && len(events) > 0 {
		p.view.Script = []*script.Entry{{Kind: script.Narrate, Text: events[len(events)-1]}}
	}
}

func textbookDiagramOf(r *runview.Run) *problempicture.Picture {
	card, _ := r.Lesson.ScriptedDiagram()
	return problempicture.OfCard(card)
}

// textbookMargin is the number of columns left of the diagram.
const textbookMargin = 1

func (f *frame) drawTextbookDiagram(c *canvas.Canvas, _ *pane.View) {
	_, h := c.Size()
	lines := textbookDiagramOf(f.Run).Fit(h)
	gap := min(1, h-len(lines))
	for y, line := range lines {
		terminal.DrawLine(c, textbookMargin, gap+y, line)
	}
}

// describeTextbookDiagram returns a panel that is wide enough for the diagram, even on a phone.
func (f *frame) describeTextbookDiagram(v *pane.View) exhibit.Panel {
	panel := f.describeTextPane(textbookView, v)
	for _, line := range textbookDiagramOf(f.Run).Lines {
		panel.MinColumns = max(panel.MinColumns, textbookMargin+line.Width())
	}
	return panel
}
