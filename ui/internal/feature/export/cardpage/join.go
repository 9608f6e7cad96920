package cardpage

import (
	"fmt"
	"io"
	"strings"

	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/picture/webtimeline"
)

// RunCards is the cards of one run.
type RunCards struct {
	*cards.Lesson
	Lines []Line `json:"lines,omitempty"` // the list of its overview, if it has one

	Recordings []Recording `json:"recordings,omitempty"` // none for a scenario; several only after joining
}

// Recording is what the page of a recording shows around its cards.
type Recording struct {
	About       string   `json:"about"`           // what the page is, in one sentence
	First       int      `json:"first"`           // the index of its first card, from which the timelines count
	HidesFuture bool     `json:"hides,omitempty"` // the timeline names only what has happened
	Portrait    Timeline `json:"portrait"`
	Landscape   Timeline `json:"landscape"`
}

// Timeline is the timeline of a recording at one width.
type Timeline struct {
	webtimeline.Row
	Columns []int `json:"columns"` // of the cursor, for each card
}

// Line is an entry of an overview's list. It leads to a card.
type Line struct {
	cards.Remark
	Step     int  `json:"step"`
	Card     int  `json:"card"`
	IsBefore bool `json:"before,omitempty"` // it happened before the first card, and leads nowhere
}

// The values of cards.Card.Kind that only the page of a recording or a playlist has.
const (
	Overview = "overview" // it opens a recording, with the Lines
	Closing  = "closing"  // it sums up an ending
	Slide    = "slide"    // it has the paragraphs of a playlist's slide in Says, and no picture
)

// deck is the data of an exported page.
type deck struct {
	RunCards
	Runs map[int]string `json:"runs,omitempty"` // if it has several runs, their headings by their first cards
}

// WriteRuns is Write for several runs, each of which becomes a chapter. It modifies their cards.
func WriteRuns(out io.Writer, title string, runs []*RunCards, theme string, ascii bool) error {
	return writeDeck(out, join(title, runs), theme, ascii)
}

// join returns the cards of several runs as one deck. An address starts with the number of its run, as in 2-a7.
// Slides are counted apart, as in slide-1, so that adding one changes no link to a step.
func join(title string, runs []*RunCards) deck {
	joined := deck{Lesson: &cards.Lesson{Title: title}, Runs: map[int]string{}}
	slides := 0
	for i, run := range runs {
		number := i + 1 - slides
		heading, prefix := fmt.Sprintf("%d. %s", number, run.Title), fmt.Sprintf("@%d-", number)
		if len(run.Cards) > 0 && run.Cards[0].Kind == Slide {
			slides++
			heading, prefix = run.Title, fmt.Sprintf("@slide-%d", slides)
		}

		joined.Runs[len(joined.Cards)] = heading
		for _, line := range run.Lines {
			line.Card += len(joined.Cards)
			joined.Lines = append(joined.Lines, line)
		}
		for _, recording := range run.Recordings {
			recording.First += len(joined.Cards)
			joined.Recordings = append(joined.Recordings, recording)
		}
		for _, c := range run.Cards {
			c.At = prefix + strings.TrimPrefix(c.At, "@")
			shiftShapes(&c, len(joined.Shapes))
			joined.Cards = append(joined.Cards, c)
		}
		joined.Shapes = append(joined.Shapes, run.Shapes...)
	}
	return joined
}

// shiftShapes adds offset to the indexes by which a card's pictures refer to their shapes.
func shiftShapes(c *cards.Card, offset int) {
	shift := func(picture []int) {
		for i := range picture {
			picture[i] += offset
		}
	}

	shift(c.Picture)
	if c.Landscape != nil {
		shift(c.Landscape.Picture)
	}
	if c.Revealed != nil {
		shiftShapes(c.Revealed, offset)
	}
}
