package export

import (
	"synod/ui/internal/picture"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/history"
)

// historyWidths are the widths of a history in a figure of one, two and more panels.
var historyWidths = [...]int{900, 640, 430}

// showsHistory reports whether a panel is drawn as its protocol's history.
func (f *Figure) showsHistory(p *Panel) bool {
	return !f.showsAlgorithm() && picture.Choose(f.Grid, p.At) == picture.History
}

// drawHistories draws the panels as histories. In a comparison, each is coloured where it differs from
// the other.
func (f *Figure) drawHistories(panels []*Panel, ink *vector.Ink, _ *legend) (drawings []drawing) {
	width := historyWidths[min(len(f.Panels), len(historyWidths))-1]
	for _, p := range panels {
		plan := f.historyOf(p).Place(vector.Ruler, width, history.Unlimited)
		w := &vector.Writer{Ink: ink}
		w.Draw(plan)
		drawings = append(drawings, drawing{elements: w.String(), width: plan.W, height: plan.H})
	}
	return drawings
}

// historyOf returns the history picture of a panel. The explanation below the picture is left out if it would
// answer a question that follows. In a series of more than two panels, only the last has an explanation.
func (f *Figure) historyOf(p *Panel) *history.Picture {
	if p.fromScreen != nil {
		return p.fromScreen.History
	}

	precedesQuestion := p.asks
	isEarlyInSeries := len(f.Panels) > 2 && p.At != f.Panels[len(f.Panels)-1].At
	return history.Of(history.View{
		At:               p.At,
		Compared:         p.beside,
		Name:             f.history,
		HidesGlobalFacts: precedesQuestion,                    // hides what only an observer knows
		HasOpenQuestion:  precedesQuestion || isEarlyInSeries, // hides the explanation
	})
}
