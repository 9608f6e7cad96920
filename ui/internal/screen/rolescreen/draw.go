package rolescreen

import (
	"strconv"

	"synod/engine"
	"synod/ui/internal/feature/course/roleplay"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/screen"
	"synod/ui/internal/text/textwidth"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/keymap"
	"synod/ui/internal/widget/layout"
)

const (
	textRows       = 6 // that the picture leaves free, so that it does not move
	maxTextWidth   = 100
	maxPictureRows = 30
	maxWidth       = 140

	minOneRowTitleWidth = 78
)

// MinSize returns the smallest window for a picture and a question.
func (s *Screen) MinSize() (w, h int) { return 48, 20 }

// showsHistory reports whether the history takes the place of the network. It does so by itself once the
// consequence of a broken rule is known and has played.
func (s *Screen) showsHistory() bool {
	outcome := s.round.Current.Outcome
	isOver := (outcome == roleplay.Harmful || outcome == roleplay.Harmless) && !s.isUnfolding()
	return isOver != s.isSwapped
}

// paragraphs returns the question, the step that is playing, or the verdict.
func (s *Screen) paragraphs() []widget.Paragraph {
	d := s.round.Current
	if !s.isDecided() {
		return []widget.Paragraph{{Text: s.round.Role.Notation, Style: canvas.Plain}, {Text: d.Question, Style: canvas.Plain.Bold()}}
	}
	headline, proof := d.Verdict()
	style := canvas.Danger.Bold()
	switch d.Outcome {
	case roleplay.Right:
		style = canvas.Good.Bold()
	case roleplay.Needless:
		style = canvas.Fresh.Bold()
	}
	if s.isUnfolding() {
		proof = []string{d.DescribeStep(s.run.Timeline.Cursor())}
	}
	if s.isUnfolding() && d.Outcome == roleplay.Harmful {
		headline = "✗ That breaks a rule. Watch what the network makes of it."
	}
	paragraphs := []widget.Paragraph{{Text: headline, Style: style}}
	for _, part := range proof {
		paragraphs = append(paragraphs, widget.Paragraph{Text: part, Style: canvas.Plain})
	}
	return paragraphs
}

// title returns who the user is, and what the picture shows.
func (s *Screen) title() (who, what string) {
	who = "You are " + s.round.Current.Name() + "."
	if !s.isDecided() {
		return who, "You see only what reaches you."
	}
	return who, "This is the whole cluster."
}

// drawTitle draws the title and the progress, and returns the number of rows: two in a narrow window.
func (s *Screen) drawTitle(c *canvas.Canvas, w int) int {
	progress := s.round.Position()
	if score := s.round.Score(); score != "" {
		progress += " · " + score
	}
	c.Text(w-textwidth.Cells(progress)-1, 0, progress, canvas.Plain)
	who, what := s.title()
	room := w - textwidth.Cells(progress) - 3
	if w >= minOneRowTitleWidth {
		c.TextMax(1, 0, room, who+" "+what, canvas.Plain.Bold())
		return 1
	}
	c.TextMax(1, 0, room, who, canvas.Plain.Bold())
	c.Text(1, 1, what, canvas.Plain.Bold())
	return 2
}

// Draw draws the current decision or the closing card, centred above the status bar.
func (s *Screen) Draw(window *canvas.Canvas) {
	windowW, windowH := window.Size()
	bar := layout.Empty(windowW, windowH).Bar
	bodyW := min(windowW, maxWidth)
	body := window.In(canvas.Rect{X: (windowW - bodyW) / 2, W: bodyW, H: bar.Status.Y})

	if s.isOver {
		s.drawClosingCard(body)
	} else {
		s.drawDecision(body)
	}
	s.host.DrawStatusBar(window, bar)
}

// drawDecision draws the title, the picture, the text and, until the user has decided, the numbered options.
func (s *Screen) drawDecision(c *canvas.Canvas) {
	const margins = 2
	w, h := c.Size()
	top := s.drawTitle(c, w)

	var options []string
	if !s.isDecided() && !s.touch { // a touch screen has buttons instead
		options = s.round.Current.Options
	}
	lines := widget.WrapParagraphs(s.paragraphs(), min(w-margins, maxTextWidth))
	neededRows := len(lines) + len(options)

	// At least textRows are reserved for the text, so that the picture rarely changes its size.
	reservedRows := max(textRows, neededRows)
	pictureRows := min(maxPictureRows, h-top-reservedRows)
	s.drawPicture(c, canvas.Rect{Y: top, W: w, H: pictureRows})

	y := top + pictureRows
	if neededRows < reservedRows {
		y++
	}
	y = widget.DrawLines(c, y, lines)
	drawOptions(c, y, options)
}

// drawPicture draws the history chart or the network in an area of c.
func (s *Screen) drawPicture(c *canvas.Canvas, area canvas.Rect) {
	if s.showsHistory() {
		chart := s.round.Current.History().Place(cells.Ruler, area.W, area.H)
		cells.Draw(c.In(area), chart, nil)
		return
	}
	terminal.Draw(c.In(area), terminal.Layout(c, s.network, *s.networkView(), area.W, area.H))
}

// drawOptions draws a numbered list from row y down. A click on an option presses its number key.
func drawOptions(c *canvas.Canvas, y int, options []string) {
	const keyX, textX = 3, 6
	for i, option := range options {
		key := keymap.Digits[i]
		clickable := c.WithTarget(keymap.Button(key))
		clickable.Text(keyX, y+i, key+"  ", canvas.Select.Bold())
		clickable.Text(textX, y+i, option, canvas.Plain)
	}
}

// Buttons returns the options or, after a decision, the ways to go on.
func (s *Screen) Buttons() (buttons []screen.Button) {
	if s.isDecided() {
		buttons = []screen.Button{{Key: "enter", Text: narrate.Capitalize(s.describeAdvance())}}
	} else {
		for i, option := range s.round.Current.Options {
			buttons = append(buttons, screen.Button{Key: keymap.Digits[i], Text: option, Line: true})
		}
	}
	if s.canTakeBack() {
		buttons = append(buttons, screen.Button{Key: "left", Text: "Take back"})
	}
	return append(buttons, screen.Button{Key: "q", Text: "Leave"})
}

func (s *Screen) networkView() *network.View {
	v := s.round.Current.NetworkView()
	v.UsesBoxDrawing, v.ASCII = s.env.BoxLinks, s.env.ASCII
	v.Highlight = []engine.NodeID{s.round.Current.You}
	if s.env.Motion && s.isPlaying && v.At != nil {
		v.Remaining = max(0, 1-float64(s.shownFor)/float64(glideTime))
	}
	return v
}

// ScreenReaderText returns the picture and the text in sentences.
func (s *Screen) ScreenReaderText() (text []string, selected string) {
	if s.isOver {
		for _, p := range s.closingParagraphs() {
			text = append(text, p.Text)
		}
		return text, ""
	}

	who, what := s.title()
	text = []string{s.host.Status(), who + " " + what}
	if s.showsHistory() {
		text = append(text, s.round.Current.History().Sentences()...)
	} else if !s.isDecided() {
		text = append(text, s.network.Describe(s.networkView())...)
	}
	for _, p := range s.paragraphs() {
		text = append(text, p.Text)
	}
	if !s.isDecided() {
		for i, option := range s.round.Current.Options {
			text = append(text, strconv.Itoa(i+1)+": "+option+".")
		}
	}
	return text, ""
}
