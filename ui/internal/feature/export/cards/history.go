package cards

import (
	"strings"

	"synod/engine/timeline"
	"synod/ui/internal/picture"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/session"
)

// showsHistory reports whether a card's picture is its protocol's history.
func showsHistory(c session.Card) bool {
	return c.Diagram == "" && picture.Choose(c.Grid, c.Point) == picture.History
}

// haveHistories reports whether two runs are compared by their histories.
func haveHistories(points [2]*timeline.Point) bool {
	return picture.Choose(true, points[:]...) == picture.History
}

// historyView returns the input for the history at a point, with what v hides and mentions.
func historyView(at *timeline.Point, name string, v *diagram.View) history.View {
	return history.View{
		At:               at,
		Name:             name,
		HidesGlobalFacts: v.HidesGlobalFacts,
		HasOpenQuestion:  v.HasOpenQuestion,
		MentionedNodes:   v.MentionedNodes,
		MentionedColumns: v.MentionedColumns,
	}
}

// drawHistory draws a history into a card, for both orientations.
func drawHistory(out *Card, v history.View) {
	picture := history.Of(v)
	portrait, landscape := paintHistory(picture, exhibit.PortraitHistoryWidth), paintHistory(picture, exhibit.LandscapeHistoryWidth)
	out.Shapes, out.Wide, out.High, out.Landscape = portrait.Shapes, portrait.Wide, portrait.High, &landscape
	out.Description = strings.Join(picture.Sentences(), " ")
}

func paintHistory(picture *history.Picture, width int) Drawing {
	d := exhibit.PaintHistory(picture, ink, width)
	return Drawing{Shapes: []string{d.Elements}, Wide: d.W, High: d.H}
}
