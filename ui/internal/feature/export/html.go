package export

import (
	"cmp"
	"io"
	"slices"
	"strconv"
	"strings"

	"synod/ui/internal/feature/export/cardpage"
	"synod/ui/internal/feature/export/cards"
	"synod/ui/internal/feature/export/glyph"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session/pace"
)

// HTML writes a self-contained page that plays the frames by keyboard, by touch or automatically,
// with a text description of each. It is the site's page of cards, with the screens as pictures.
func (f *Film) HTML(out io.Writer) error {
	deck, indexes := &cards.Lesson{Title: narrate.Clean(f.Title)}, map[string]int{}
	var ownNotes map[string]bool
	if f.Run != nil {
		ownNotes = pace.OwnNotes(f.Run.Script)
	}

	for frame := range f.Frames {
		picture := cards.Card{
			At:   "@" + frame.Branch + strconv.Itoa(frame.Step),
			Step: frame.Step,
			Wide: f.W * glyph.W,
			High: (f.H - f.Foot) * glyph.H,
		}
		for shape := range strings.Lines(f.drawScreen(frame, f.H-f.Foot)) {
			n, known := indexes[shape]
			if !known {
				n = len(deck.Shapes)
				indexes[shape], deck.Shapes = n, append(deck.Shapes, shape)
			}
			picture.Picture = append(picture.Picture, n)
		}
		picture.Description = frame.caption()
		for _, c := range f.cardsOf(frame, picture) {
			if slices.ContainsFunc(frame.Said, func(line string) bool { return ownNotes[line] && strings.Contains(c.Text, line) }) {
				c.Kind = cmp.Or(c.Kind, pace.NoteKind)
			}
			deck.Cards = append(deck.Cards, c)
		}
	}
	theme := "dark"
	switch {
	case f.Auto:
		theme = ""
	case f.Theme.IsLight():
		theme = "light"
	}
	return cardpage.Write(out, &cardpage.RunCards{Lesson: deck}, theme, f.ASCII)
}

// cardsOf returns the cards of a frame, which share a picture: one for each question, and one for the
// text before, between and after them.
func (f *Film) cardsOf(frame *Frame, picture cards.Card) (all []cards.Card) {
	addText := func(lines ...string) {
		if c := picture; len(lines) > 0 {
			c.Text = narrate.Clean(strings.Join(lines, " "))
			all = append(all, c)
		}
	}
	var questions []Question
	if frame.Asked != nil {
		questions = frame.Asked()
	}
	at := 0
	for _, q := range questions {
		addText(frame.Said[at:q.At]...)
		c := picture
		c.Kind, c.Text, c.Because = cards.Ask, frame.Said[q.At], q.Because
		for _, a := range q.Answers {
			c.Answers = append(c.Answers, cards.Answer{Text: a.Text, Right: a.Right})
		}
		all, at = append(all, c), q.At+1+len(q.Answers)
	}
	addText(frame.Said[at:]...)
	if all == nil {
		addText(cmp.Or(frame.Did, "The start of the run."))
	}
	all[0].Title = narrate.Clean(strings.Join(frame.chapterTitles(), " · "))
	last := &all[len(all)-1]
	if last.Kind != cards.Ask {
		last.Why, last.Outcomes = frame.Why, f.describeOutcomes(frame)
	}
	for i := range all {
		all[i].Hold = int(frame.Hold.Milliseconds()) / len(all)
	}
	return all
}

// describeOutcomes returns the outcomes of the step that led to a frame.
func (f *Film) describeOutcomes(frame *Frame) (outcomes []cards.Remark) {
	if f.Run == nil {
		return nil
	}
	if at := f.Run.Find(frame.Branch + strconv.Itoa(frame.Step)); at != nil {
		account := narrate.Tell(at)
		for _, e := range account.EventsBesideReason() {
			outcomes = append(outcomes, cards.Remark{Text: narrate.Clean(e.String())})
		}
	}
	return outcomes
}
