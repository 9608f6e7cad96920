package broadcast

import (
	"cmp"
	"encoding/json"
	"strings"

	"synod/ui/cards"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/network/svg"
	"synod/ui/internal/screen/runview"
	"synod/ui/live"
)

// publishCard sends the projector's view as a self-contained card, for pages that do not run the program.
func (l *Lecture) publishCard(r *runview.Run, shown *exhibit.Exhibit, pair *runview.Pairing, poll int) {
	if l.config.Cards == nil {
		return
	}
	if l.cards == nil {
		l.cards = cards.Show(r.Session)
	}

	l.lastCard = live.Event{Run: cmp.Or(r.Name, "run"), At: l.lastEvent.At, Ask: poll, Card: encodeCard(l.buildCard(r, shown, pair))}
	_ = l.config.Cards.Put(l.lastCard) // this feed is in memory and cannot fail
}

func encodeCard(card any) json.RawMessage {
	encoded, err := json.Marshal(card)
	if err != nil {
		panic(err) // a card holds only strings and numbers
	}
	return encoded
}

// buildCard returns what the audience's pages show: a cards.Card for one run, or a cards.Compared for two.
// It starts from the script's card, which has the poll, and puts in the text and pictures of the projector.
func (l *Lecture) buildCard(r *runview.Run, shown *exhibit.Exhibit, pair *runview.Pairing) any {
	scriptCard := l.cards.Card(r.Session, l.counts)
	if shown == nil {
		return scriptCard
	}

	portrait, landscape := choosePictureSizes(scriptCard, r, shown)
	card := withProjectorText(scriptCard, shown)
	if isComparison := len(shown.Panels) > 1; isComparison {
		return l.buildComparedCard(card, r, shown, pair, portrait)
	}

	illustrate(&card, &shown.Panels[0], portrait)
	card.Landscape = paint(&shown.Panels[0], landscape)
	return card
}

// choosePictureSizes returns the sizes of the projector's picture on an upright and on a wide phone. A network
// keeps the sizes that it has on the script's card, which are measured to fit the whole run.
func choosePictureSizes(scriptCard cards.Card, r *runview.Run, shown *exhibit.Exhibit) (portrait, landscape cellSize) {
	bothShowNetwork := shown.Panels[0].Network != nil && !r.ShowsGrid()
	if !bothShowNetwork {
		return defaultPortrait, defaultLandscape
	}
	return toCells(scriptCard.Wide, scriptCard.High), toCells(scriptCard.Landscape.Wide, scriptCard.Landscape.High)
}

// withProjectorText returns card with the text that the projector shows. A conclusion is about the whole run, so
// it replaces everything that the card says about the step.
func withProjectorText(card cards.Card, shown *exhibit.Exhibit) cards.Card {
	switch {
	case shown.IsConclusion:
		card = cards.Card{At: card.At, Title: shown.Headline, Says: shown.Text}
	case shown.Headline != "":
		card.Says = append([]string{shown.Headline}, shown.Text...)
	}

	if shown.Notice != "" {
		card.Status = []cards.Remark{{Text: shown.Notice, Tone: "warning"}}
	}
	return card
}

// buildComparedCard returns the audience's card for two runs that the projector shows side by side. card is that of
// the first run. While two scripts play as a pair, each side has its own narration and questions. Otherwise, and at
// the conclusion, the card has only the projector's text.
func (l *Lecture) buildComparedCard(card cards.Card, r *runview.Run, shown *exhibit.Exhibit, pair *runview.Pairing, size cellSize) cards.Compared {
	compared := cards.Compared{Card: cards.Card{At: card.At, Title: shown.Headline, Says: shown.Text}}
	if pair != nil && !shown.IsConclusion {
		compared = l.cards.Compare(card, r.Session, cards.Pair{Second: pair.Second, At: pair.Right, Asks: pair.Question != nil, Contrast: pair.Contrast})
	}
	compared.Status = card.Status

	for i := range compared.Sides {
		side := &compared.Sides[i].Card
		side.Title = cmp.Or(side.Title, shown.Panels[i].Title)
		illustrate(side, &shown.Panels[i], size)
	}
	return compared
}

type cellSize struct{ columns, rows int }

// The default sizes of a picture on an upright and on a wide screen.
var defaultPortrait, defaultLandscape = cellSize{52, 32}, cellSize{88, 27}

// toCells converts a size in SVG pixels to terminal cells.
func toCells(width, height int) cellSize {
	return cellSize{width / svg.CellWidth, height / svg.CellHeight}
}

// illustrate sets a card's picture, and its description for screen readers, from a panel of the projector.
func illustrate(card *cards.Card, panel *exhibit.Panel, size cellSize) {
	d := paint(panel, size)
	card.Shapes = d.Shapes
	card.Wide = d.Wide
	card.High = d.High
	card.Description = panel.Describe()
}

// paint draws a panel of the projector as SVG, with one shape for each line of the markup.
func paint(panel *exhibit.Panel, size cellSize) *cards.Drawing {
	d := panel.Paint(exhibit.PagePalette, size.columns, size.rows)
	return &cards.Drawing{Shapes: strings.Split(strings.TrimSpace(d.Elements), "\n"), Wide: d.W, High: d.H}
}

// describeConclusion returns the projector's summary of the whole run as JSON, or nil if the projector shows none.
// Followers rebuild their screen from the recording, which lacks this text.
func describeConclusion(shown *exhibit.Exhibit) json.RawMessage {
	if !shown.IsConclusion {
		return nil
	}
	return encodeCard(cards.Card{Title: shown.Headline, Says: shown.Text})
}
