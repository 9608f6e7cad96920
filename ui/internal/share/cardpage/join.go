package cardpage

import (
	"fmt"
	"io"
	"strings"

	"synod/ui/cards"
)

// deck is the data of an exported page.
type deck struct {
	*cards.Lesson
	Runs map[int]string `json:"runs,omitempty"` // if it has several runs, their headings by their first cards
}

// WriteRuns is Write for several runs, each of which becomes a chapter. It modifies their cards.
func WriteRuns(out io.Writer, title string, runs []*cards.Lesson, theme string, ascii bool) error {
	return writeDeck(out, join(title, runs), theme, ascii)
}

// join returns the cards of several runs as one deck. An address starts with the number of its run, as in 2-a7.
func join(title string, runs []*cards.Lesson) deck {
	joined := deck{Lesson: &cards.Lesson{Title: title}, Runs: map[int]string{}}
	for i, run := range runs {
		joined.Runs[len(joined.Cards)] = fmt.Sprintf("%d. %s", i+1, run.Title)
		for _, c := range run.Cards {
			c.At = fmt.Sprintf("@%d-%s", i+1, strings.TrimPrefix(c.At, "@"))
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
