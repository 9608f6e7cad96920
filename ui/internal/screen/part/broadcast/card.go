package broadcast

import (
	"cmp"
	"encoding/json"
	"slices"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/lecture/live"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/exhibit"
	"synod/ui/internal/picture/network/svg"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/session/quiz"
	"synod/ui/internal/storage/playlist"
)

// publishCard sends the projector's view as a self-contained card, for pages that do not run the program, and
// remembers it in l.lastCard. openPollID identifies the question that is open for voting, or is 0.
func (l *Lecture) publishCard(r *runview.Run, projected *exhibit.Exhibit, pair *runview.Pairing, openPollID int) {
	feed := l.config.Cards
	if feed == nil {
		return
	}

	if l.cardMaker == nil { // buildCard needs it; it is created once for each run
		l.cardMaker = cards.Show(r.Session)
	}
	card := l.buildCard(r, projected, pair)
	card.Order = orderAnswers(&card.Card)
	if !r.IsCovered() {
		card.Poll = l.polls[findShownQuestion(r)]
		card.Predicted = l.trackPrediction(r)
	}

	l.lastCard = live.Event{
		Run:  cmp.Or(r.Name, "run"),
		At:   r.Timeline.Cursor().ID(), // unlike the feed, a card can show a covered step
		Ask:  openPollID,
		Card: encodeCard(card),
	}
	_ = feed.Put(l.lastCard) // this feed is in memory and cannot fail
}

func encodeCard(card any) json.RawMessage {
	encoded, err := json.Marshal(card)
	if err != nil {
		panic(err) // a card holds only strings and numbers
	}
	return encoded
}

// audienceCard is the content of the audience's pages. Only a comparison has sides.
type audienceCard struct {
	cards.Card
	Sides *[2]cards.Side `json:"sides,omitempty"`
	Order []int          `json:"order,omitempty"` // of the answers on the projector; votes use their order in the card
	Poll  int            `json:"poll,omitempty"`  // of the card's question, even after voting has closed

	// Predicted has the question that the card's step has answered, with its solution.
	Predicted *audienceCard `json:"predicted,omitempty"`
}

// findShownQuestion returns the open question at the cursor, or else the last one there, or nil.
func findShownQuestion(r *runview.Run) (shown *script.Entry) {
	for _, e := range r.Lesson.VisibleEntries() {
		if e.Kind == script.Ask {
			shown = e
		}
	}
	return cmp.Or(r.Lesson.Question(), shown)
}

// prediction is a question about the step that follows a point.
type prediction struct {
	question *script.Entry
	at       *timeline.Point
}

// trackPrediction notes an open prediction. It returns the one that the step to the cursor has answered, or nil.
func (l *Lecture) trackPrediction(r *runview.Run) *audienceCard {
	latest, cursor := l.predicted, r.Timeline.Cursor()
	if q := r.Lesson.Question(); q != nil && isPrediction(r, q) {
		l.predicted = prediction{q, cursor}
	}
	if latest.question == nil || latest.at != cursor.Parent {
		return nil
	}

	answered := &audienceCard{Text: latest.question.Text, Poll: l.polls[latest.question]}
	for _, a := range latest.question.Answers {
		answered.Answers = append(answered.Answers, cards.Answer{Text: a.Text, Right: a.Right})
	}
	return answered
}

// orderAnswers returns the display order of a card's answers.
func orderAnswers(card *cards.Card) []int {
	q := script.Entry{Text: card.Text}
	for _, a := range card.Answers {
		q.Answers = append(q.Answers, script.Answer{Text: a.Text})
	}
	return quiz.Order(&q)
}

// buildCard returns the audience's card for one run, or for two. It starts from the script's card, which has the poll,
// and puts in the text and pictures that are on the projector. projected is nil if the presenter's screen supplies none.
func (l *Lecture) buildCard(r *runview.Run, projected *exhibit.Exhibit, pair *runview.Pairing) audienceCard {
	if slide, isSlide := playlist.SlideOf(r.Script); isSlide {
		return audienceCard{
			Kind: cardpage.Slide, Title: narrate.Clean(slide.Title), Says: prose.FormatEach(slide.Paragraphs, narrate.Clean),
		}
	}

	scriptCard := l.cardMaker.Card(r.Session, l.counts)
	if projected == nil {
		return audienceCard{Card: scriptCard}
	}

	portrait, landscape := choosePictureSizes(scriptCard, r, projected)
	if r.IsCovered() { // only the projector's text and picture hide the step
		scriptCard = cards.Card{At: scriptCard.At}
	}
	card := withProjectorText(scriptCard, projected)
	isComparison := len(projected.Panels) > 1
	if isComparison {
		compared := l.buildComparedCard(card, r, projected, pair, portrait)
		return audienceCard{Card: compared.Card, Sides: &compared.Sides}
	}

	// The card's main picture is for an upright phone. A second version is for a phone that is held sideways.
	panel := &projected.Panels[0]
	setPicture(&card, panel, portrait)
	card.Landscape = renderPanel(panel, landscape)
	return audienceCard{Card: card}
}

// choosePictureSizes returns the sizes of the projector's picture on an upright and on a wide phone. A network
// keeps the sizes that it has on the script's card, which are measured to fit the whole run.
func choosePictureSizes(scriptCard cards.Card, r *runview.Run, shown *exhibit.Exhibit) (portrait, landscape cellSize) {
	bothShowNetwork := shown.Panels[0].Network != nil && !r.Lesson.ShowsGrid()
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
		card.Says = shown.StepThenNote()
	}

	if shown.Notice != "" {
		card.Status = []cards.Remark{{Text: shown.Notice, Tone: "warning"}}
	}
	return card
}

// buildComparedCard returns the audience's card for two runs that the projector shows side by side. first is the
// card of the left run, r. pair is set while the scripts of both runs play in step.
func (l *Lecture) buildComparedCard(
	first cards.Card, r *runview.Run, projected *exhibit.Exhibit, pair *runview.Pairing, size cellSize,
) cards.Compared {
	var result cards.Compared
	if pair == nil || projected.IsConclusion {
		// The projector's text covers both runs.
		result.Card = cards.Card{At: first.At, Title: projected.Headline, Says: projected.Text}
	} else {
		// Each side has the narration and the questions of its own script.
		rightRun := cards.Pair{
			Second:   pair.Second,
			At:       pair.Right, // the current point of the right run
			Asks:     pair.Question != nil,
			Contrast: pair.Contrast,
		}
		result = l.cardMaker.Compare(first, r.Session, rightRun)
	}
	result.Status = first.Status

	// The card always has two sides, which show the projector's left and right panel.
	for i := range result.Sides {
		side := &result.Sides[i].Card
		panel := &projected.Panels[i]
		side.Title = cmp.Or(side.Title, panel.Title)
		if projected.IsConclusion {
			side.Text = panel.Text
		}
		setPicture(side, panel, size)
	}
	return result
}

type cellSize struct{ columns, rows int }

// The default sizes of a picture on an upright and on a wide screen.
var defaultPortrait, defaultLandscape = cellSize{52, 32}, cellSize{88, 27}

// toCells converts a size in SVG pixels to terminal cells.
func toCells(width, height int) cellSize {
	return cellSize{width / svg.CellWidth, height / svg.CellHeight}
}

// setPicture sets a card's picture, and its description for screen readers, from a panel of the projector.
func setPicture(card *cards.Card, panel *exhibit.Panel, size cellSize) {
	d := renderPanel(panel, size)
	card.Shapes = d.Shapes
	card.Wide = d.Wide
	card.High = d.High
	card.Description = panel.Describe()
}

// renderPanel draws a panel of the projector as SVG, with one shape for each line of the markup.
func renderPanel(panel *exhibit.Panel, size cellSize) *cards.Drawing {
	d := panel.Paint(exhibit.PagePalette, size.columns, size.rows)
	return &cards.Drawing{Shapes: strings.Split(strings.TrimSpace(d.Elements), "\n"), Wide: d.W, High: d.H}
}

// describeConclusion returns the projector's summary of the whole run as JSON, or nil if the projector shows none.
// Followers rebuild their screen from the recording, which lacks this text.
func describeConclusion(shown *exhibit.Exhibit) json.RawMessage {
	if !shown.IsConclusion {
		return nil
	}

	says := shown.Text
	if page := shown.Panels[0].History; page != nil {
		says = slices.Concat(says, page.LedgerSentences())
	}
	return encodeCard(cards.Card{Title: shown.Headline, Says: says})
}
