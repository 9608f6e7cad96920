package exhibit

import (
	"strings"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/svg"
	"synod/ui/internal/picture/network/terminal"
)

// PagePalette has the colours of a web page, whose style sheet defines them.
var PagePalette = svg.Palette{Select: "var(--select)", Ink: &vector.Ink{
	Paper: "var(--paper)",
	Black: "var(--black)",
	Faint: "var(--faint)",
	Frame: "var(--frame)",
	Shut:  "var(--shut)",
	Good:  "var(--good)",
	Bad:   "var(--bad)",
	Hues:  [6]string{"var(--black)", "var(--h1)", "var(--h2)", "var(--h3)", "var(--h4)", "var(--h5)"},
}}

// Drawing is SVG elements, one to a line, with their top left corner at the origin.
type Drawing struct {
	Elements string
	W, H     int
}

// Paint draws the panel as SVG, about columns cells wide. A network is networkRows high, and any other panel as
// high as its content.
func (p *Panel) Paint(palette svg.Palette, columns, networkRows int) Drawing {
	var pic *network.Picture
	switch {
	case p.History != nil:
		return PaintHistory(p.History, palette.Ink, columns*svg.CellWidth)
	case p.Network != nil:
		pic = p.Network.Layout(p.View, columns, networkRows)
	default:
		pic = toPicture(p.drawCells(max(columns, p.MinColumns)))
	}
	return Drawing{svg.Group(pic, palette), pic.W * svg.CellWidth, pic.H * svg.CellHeight}
}

// Describe returns the panel as text, for a screen reader.
func (p *Panel) Describe() string {
	switch {
	case p.History != nil:
		return strings.Join(p.History.Sentences(), " ")
	case p.Network != nil:
		return strings.Join(p.Network.Describe(p.View), " ")
	}
	return strings.Join(strings.Fields(p.drawCells(Columns).String()), " ")
}

// historyPadding is the room above and below a history for the outlines of its chips.
const historyPadding = 6

// The widths of a history on a page, for an upright and for a wide screen.
const PortraitHistoryWidth, LandscapeHistoryWidth = 470, 780

// PaintHistory draws a history as one element, which is at least width units wide.
func PaintHistory(picture *history.Picture, ink *vector.Ink, width int) Drawing {
	plan := picture.Place(vector.Ruler, width, history.Unlimited)

	w := &vector.Writer{Ink: ink}
	w.Add(`<g transform="translate(0 %d)">`, historyPadding)
	w.Draw(plan)
	w.Add(`</g>`)
	return Drawing{strings.ReplaceAll(w.String(), "\n", ""), max(width, plan.W), plan.H + 2*historyPadding}
}

// toPicture returns the cells of a canvas as the texts of a picture, without the blank rows at its end.
func toPicture(c *canvas.Canvas) *network.Picture {
	var shot canvas.Shot
	c.Capture(&shot)

	pic := &network.Picture{W: shot.W}
	for y := range shot.H {
		if c.IsRowBlank(y) {
			continue
		}

		var line network.Line
		for _, cell := range shot.Row(y) {
			style := toNetworkStyle(cell.Style)
			switch last := len(line) - 1; {
			case cell.Width == 0: // the second half of a wide character
			case last >= 0 && line[last].Style == style:
				line[last].Text += cell.Text
			default:
				line = append(line, network.Span{Text: cell.Text, Style: style})
			}
		}
		pic.Marks = append(pic.Marks, network.Mark{Y: y, Line: line})
		pic.H = y + 1
	}
	return pic
}

// colorRoleCount is the number of the network's colour roles. They are numbered from 0, with the hues last.
const colorRoleCount = network.Hue0 + network.Hues

// toNetworkStyle is the inverse of terminal.Style. A frame's colour, which the network lacks, becomes Muted.
func toNetworkStyle(s canvas.Style) network.Style {
	style := network.Muted
	for role := range colorRoleCount {
		if terminal.Style(role).Role() == s.Role() {
			style = role
			break
		}
	}

	if s.IsBold() {
		style |= network.Bold
	}
	if s.IsReverse() {
		style |= network.Filled
	}
	return style
}
