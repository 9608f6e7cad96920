package pane

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session"
	"synod/ui/internal/text/textwidth"
)

// NextTitle returns the title of the Next pane, with the number of choices.
func NextTitle(v *View) string {
	n := 0
	for i := range v.Rows {
		if v.Rows[i].Blocked == "" {
			n++
		}
	}
	text := "next · " + narrate.FormatCount(n) + " choices"
	if n == 1 {
		text = "next · 1 choice"
	}
	if waits := len(v.Rows) - n; waits > 0 {
		text += ", " + narrate.FormatCount(waits) + " blocked"
	}
	return text
}

// DrawNextSteps draws the possible next steps, then the blocked ones with their reasons, and a preview of
// the selected one.
func DrawNextSteps(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	p := newPalette(v.World.System())
	if len(v.Rows) == 0 {
		drawNoChoices(c, v)
		return
	}
	if w >= sideBySideWidth {
		drawNextSideBySide(c, &p, v)
		return
	}
	preview := previewLines(v, w)
	below := min(len(preview), maxPreviewHeight(h, len(v.Rows)))
	list := h - below
	if below > 0 && (list > len(v.Rows) || h >= 10) {
		list-- // a blank line in between
	}
	drawChoices(c.In(canvas.Rect{X: 0, Y: 0, W: w, H: list}), &p, v)
	y := min(h-below, len(v.Rows)+1)
	for i, l := range preview[:below] {
		x := l.draw(c, &p, y+i)
		if left := len(preview) - below; left > 0 && i == below-1 {
			hint := " " + moreText(left)
			c.Text(min(x, w-textwidth.Cells(hint)), y+i, hint, canvas.Select)
		}
	}
	drawPhase(c, v, y+below-1, preview, below)
}

// sideBySideWidth is the width from which the preview is drawn beside the list instead of below it.
const sideBySideWidth = 106

// drawNextSideBySide is DrawNextSteps for a wide pane.
func drawNextSideBySide(c *canvas.Canvas, p *palette, v *View) {
	w, h := c.Size()
	at := w * 52 / 100
	drawChoices(c.In(canvas.Rect{W: at, H: h}), p, v)
	right := c.In(canvas.Rect{X: at + 3, W: w - at - 3, H: h})
	preview := previewLines(v, w-at-3)
	n := min(len(preview), h)
	for y, l := range preview[:n] {
		x := l.draw(right, p, y)
		if left := len(preview) - n; left > 0 && y == n-1 {
			hint := " " + moreText(left)
			right.Text(min(x, w-at-3-textwidth.Cells(hint)), y, hint, canvas.Select)
		}
	}
	drawPhase(right, v, n-1, preview, n)
}

// maxPreviewHeight returns how many of h lines the preview may take: what the list leaves, up to
// two thirds, but at least half, and in a small pane up to three.
func maxPreviewHeight(h, rows int) int {
	return max(min(h-rows-1, h*2/3), h/2, min(3, h-1))
}

// previewLines returns the preview of the selected choice, wrapped to width w.
func previewLines(v *View, w int) []line {
	if v.Cache == nil {
		return newPreview(v, w)
	}
	return v.Cache.frame.previews.get(w, func() []line { return newPreview(v, w) })
}

func newPreview(v *View, w int) []line {
	row := v.Row()
	switch {
	case row == nil:
		return nil
	case row.Blocked != "":
		return wrapLine(line{text: "blocked: " + narrate.WithDisplayNames(v.World.System(), row.Blocked), ink: canvas.Muted}, w, false)
	case row.NeedsArguments && row.Spec != nil && (v.Preview == nil || v.Quiz || v.isCovered(CoverPreview) || v.awaitsAnswer()):
		return wrapLine(line{text: describePrompt(row), ink: canvas.Plain}, w, false)
	case v.Preview == nil:
		return nil
	case v.Quiz:
		return wrapLine(line{text: "if taken: " + v.keyOf("forward") + " asks what will happen.", ink: canvas.Select}, w, false)
	case v.isCovered(CoverPreview):
		return wrapLine(line{text: v.coverText(coverPreview), ink: canvas.Select}, w, false)
	case v.AsksLater:
		return wrapLine(line{text: "A question comes first: " + v.keyOf("forward") + " shows it.", ink: canvas.Muted}, w, false)
	case v.hasOpenQuestion():
		return wrapLine(line{text: "if taken: answer the question first, by its number.", ink: canvas.Muted}, w, false)
	}
	return wrapLine(line{text: "if taken: " + v.selectedPreview().text}, w, false)
}

func describePrompt(row *session.NextStep) string {
	var names []string
	for _, a := range row.Spec.Args {
		if a.Optional {
			names = append(names, "["+a.Name+"]")
		} else {
			names = append(names, a.Name)
		}
	}
	s := "asks for " + strings.Join(names, " ")
	if row.Spec.Help != "" {
		s += ": " + row.Spec.Help
	}
	return s
}

// drawPhase writes the step's name in the paper at the right of the preview's last line, if the
// whole preview is shown and there is space.
func drawPhase(c *canvas.Canvas, v *View, y int, preview []line, below int) {
	if v.Preview == nil || below == 0 || below < len(preview) || v.awaitsAnswer() || v.isCovered(CoverPreview) {
		return
	}
	w, _ := c.Size()
	s := v.selectedPreview().phase
	if last := preview[below-1]; textwidth.Cells(last.text)+2+textwidth.Cells(s) <= w {
		drawRightAligned(c, y, s, canvas.Frame)
	}
}

// Row returns the selected row, or nil.
func (v *View) Row() *session.NextStep {
	if v.Selected < 0 || v.Selected >= len(v.Rows) {
		return nil
	}
	return &v.Rows[v.Selected]
}

// drawChoices draws the list of choices, scrolled to the selected one.
func drawChoices(c *canvas.Canvas, p *palette, v *View) {
	w, h := c.Size()
	n := len(v.Rows)
	first := v.firstRow(h, n)
	for y := 0; y < h && first+y < n; y++ {
		room := w
		hidden := ""
		if y == 0 && first > 0 {
			hidden = "… " + narrate.FormatCount(first) + " above"
		}
		if y == h-1 && first+h < n {
			hidden = moreText(n - first - h)
		}
		if h == 1 && n > 1 { // count those above and below
			hidden = moreText(n - 1)
		}
		if hidden != "" {
			room = drawRightAligned(c, y, hidden, canvas.Frame) - 1
		}
		drawChoice(c.WithTarget(RowTarget(first+y)), p, v, first+y, y, room)
	}
}

// firstRow returns the first of n rows to show in a height of h. The list scrolls only when the
// selection reaches its edge.
func (v *View) firstRow(h, n int) int {
	if v.ScrollState == nil {
		return FirstVisibleLine(v.Selected, h, n)
	}
	first := &v.ScrollState.row
	if (v.Selected < *first+1 && *first > 0) || v.Selected > *first+h-2 || *first > n-h {
		*first = FirstVisibleLine(v.Selected, h, n)
	}
	return *first
}

func drawChoice(c *canvas.Canvas, p *palette, v *View, i, y, width int) {
	r := &v.Rows[i]
	c.Blank(canvas.Rect{Y: y, W: width, H: 1}) // make the whole row clickable
	st := canvas.Plain
	if r.Blocked != "" {
		st = canvas.Muted
	}
	if i == v.Selected {
		st = canvas.Select.Bold()
		c.Text(0, y, ">", st)
	}
	prefix := ""
	if r.Blocked != "" {
		prefix = "later: "
	}
	room := width - 2 - len(prefix)
	text := prefix + v.describeRow(r, room, room)
	if r.Scripted {
		width = drawScriptMark(c, y, width, 2+textwidth.Cells(text))
	}
	p.drawText(c, 2, y, width-2, text, st)
}

// drawScriptMark marks the script's next choice at the right of a row whose text ends at end, and
// returns the remaining width.
func drawScriptMark(c *canvas.Canvas, y, width, end int) int {
	words := "○ script"
	if end+2+textwidth.Cells(words) > width {
		words = "○"
	}
	x := width - textwidth.Cells(words)
	c.Text(x, y, words, canvas.Good.Bold())
	return x - 1
}

// drawNoChoices says that no step is possible, and what blocks progress.
func drawNoChoices(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	lines := wrapLine(line{text: describeNoChoices(v), ink: canvas.Plain.Bold()}, w, false)
	for _, s := range v.World.Stuck() {
		lines = append(lines, wrapLine(line{mark: "·", x: 2, text: narrate.WithDisplayNamesIn(v.World, s)}, w, false)...)
	}
	p := newPalette(v.World.System())
	for y, l := range lines[:min(h, len(lines))] {
		l.draw(c, &p, y)
	}
}

func describeNoChoices(v *View) string {
	if v.GoesBack() {
		return "The script rewinds here: " + v.keyOf("forward") + " follows it."
	}
	return "No message or timer is pending."
}

// GoesBack reports whether the script is at the cursor and its next entry goes back.
func (v *View) GoesBack() bool { return v.NextMove != nil && v.NextMove.Kind == script.Back }

// deliveryRow returns the index of the row that delivers m, or -1.
func (v *View) deliveryRow(m *engine.Message) int {
	c := m.Choice(engine.DeliverMsg)
	return slices.IndexFunc(v.Rows, func(r session.NextStep) bool { return r.Choice == c })
}
