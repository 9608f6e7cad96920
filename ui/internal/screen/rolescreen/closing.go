package rolescreen

import (
	tea "charm.land/bubbletea/v2"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
)

// This file has the card that ends a round: the score, the rules that were missed, and what comes next.

// ContinueWith makes the closing card announce what follows the round, and lead there.
func (s *Screen) ContinueWith(announcement string, open keymap.Handler) {
	s.sequel = announcement
	s.openSequel = open
}

// IsFinished reports whether the user has played the round to its end, and not left it early.
func (s *Screen) IsFinished() bool { return s.isOver && s.round.IsLast() }

// showClosingCard ends the round, and shows its score and the missed rules.
func (s *Screen) showClosingCard() tea.Cmd {
	s.Close()
	s.isOver = true
	return s.host.Notify("")
}

// leave returns to where the user came from. A user who quits early after a mistake first sees the closing card,
// which explains the missed rule. A user who quits early without a mistake sees the score in the status bar.
func (s *Screen) leave() tea.Cmd {
	quitsEarly := !s.isOver
	if quitsEarly && s.round.Missed() != nil {
		return s.showClosingCard()
	}

	s.Close()
	cmd := s.back()
	if quitsEarly && s.round.Score() != "" {
		scoreSentence := s.round.Result()[0]
		s.host.SetStatus(scoreSentence)
	}
	return cmd
}

func (s *Screen) closingParagraphs() (paragraphs []widget.Paragraph) {
	for _, text := range s.round.Result() {
		paragraphs = append(paragraphs, widget.Paragraph{Text: text, Style: canvas.Plain})
	}
	paragraphs[0].Style = canvas.Plain.Bold()

	if s.sequel != "" {
		paragraphs = append(paragraphs, widget.Paragraph{Text: s.sequel, Style: canvas.Plain.Bold()})
	}
	return paragraphs
}

// drawClosingCard draws the role's title and the paragraphs, with blank rows between them if all fit.
func (s *Screen) drawClosingCard(c *canvas.Canvas) {
	const margin, titleRows = 1, 1
	w, h := c.Size()
	textWidth := min(w-2*margin, maxTextWidth)
	paragraphs := s.closingParagraphs()

	gap := 0
	rowsWithGaps := titleRows + len(widget.WrapParagraphs(paragraphs, textWidth)) + len(paragraphs)
	if rowsWithGaps <= h {
		gap = 1
	}

	c.Text(margin, 0, "Decide · "+s.round.Role.Title, canvas.Plain.Bold())
	y := titleRows
	for i := range paragraphs {
		lines := widget.WrapParagraphs(paragraphs[i:i+1], textWidth)
		y = widget.DrawLines(c, y+gap, lines)
	}
}
