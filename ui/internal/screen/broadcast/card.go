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
	card := l.cards.Card(r.Session, l.counts)
	if shown == nil {
		return card
	}

	// The network keeps the size that it has on the script's card, which is measured to fit the whole run.
	portrait, landscape := defaultSizes[0], defaultSizes[1]
	if shown.Panels[0].Network != nil && !r.ShowsGrid() {
		portrait = toCells(card.Wide, card.High)
		landscape = toCells(card.Landscape.Wide, card.Landscape.High)
	}

	switch {
	case shown.IsConclusion:
		card = cards.Card{At: card.At, Title: shown.Headline, Says: shown.Text}
	case shown.Headline != "":
		card.Says = append([]string{shown.Headline}, shown.Text...)
	}
	if shown.Notice != "" {
		card.Status = []cards.Remark{{Text: shown.Notice, Tone: "warning"}}
	}

	if len(shown.Panels) == 1 {
		illustrate(&card, &shown.Panels[0], portrait)
		card.Landscape = paint(&shown.Panels[0], landscape)
		return card
	}
	return l.buildComparedCard(card, r, shown, pair, portrait)
}

// buildComparedCard extends the card of one run to the two runs that the projector shows side by side.
func (l *Lecture) buildComparedCard(card cards.Card, r *runview.Run, shown *exhibit.Exhibit, pair *runview.Pairing, size cellSize) cards.Compared {
	compared := cards.Compared{Card: cards.Card{At: card.At, Title: shown.Headline, Says: shown.Text}}
	if pair != nil && !shown.IsConclusion { // each script has its own narration and questions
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

// defaultSizes are those of a picture on an upright and on a wide screen.
var defaultSizes = [2]cellSize{{52, 32}, {88, 27}}

func toCells(width, height int) cellSize {
	return cellSize{width / svg.CellWidth, height / svg.CellHeight}
}

func illustrate(card *cards.Card, panel *exhibit.Panel, size cellSize) {
	d := paint(panel, size)
	card.Shapes = d.Shapes
	card.Wide = d.Wide
	card.High = d.High
	card.Description = panel.Describe()
}

func paint(panel *exhibit.Panel, size cellSize) *cards.Drawing {
	d := panel.Paint(exhibit.PagePalette, size.columns, size.rows)
	return &cards.Drawing{Shapes: strings.Split(strings.TrimSpace(d.Elements), "\n"), Wide: d.W, High: d.H}
}

// describeConclusion returns the text of a conclusion for followers who run the program, since the recording
// lacks it. It returns nil for any other exhibit.
func describeConclusion(shown *exhibit.Exhibit) json.RawMessage {
	if !shown.IsConclusion {
		return nil
	}
	return encodeCard(cards.Card{Title: shown.Headline, Says: shown.Text})
}
