// Package vector draws scenes and sequence diagrams as SVG. Text stays text, but symbols are drawn
// as shapes, because few fonts have them.
package vector

import (
	"encoding/xml"
	"fmt"
	"strings"

	"synod/ui/internal/picture/diagram"
)

// Ruler measures in pixels.
var Ruler = &diagram.Ruler{
	Text:              BoldWidth,
	ProseWidth:        PlainWidth,
	Line:              21,
	Lane:              32,
	RowPadding:        13,
	Edge:              9,
	BracketWidth:      9,
	Gap:               16,
	Margin:            12,
	MinInboxWidth:     210,
	EqualColumnsLimit: 620,
	CentresValues:     true,
}

// Ink is a colour palette.
type Ink struct {
	Paper, Black, Faint, Frame, Shut, Good, Bad string
	Hues                                        [6]string // by hue; 0 is the neutral colour
}

var (
	// Light is the palette for paper and light slides.
	Light = &Ink{"#ffffff", "#16191d", "#4b5563", "#9ca3af", "#e1e5ea", "#15703a", "#b91c1c",
		[6]string{"#16191d", "#0b5cad", "#b04a00", "#6d35a8", "#00736a", "#a82358"}}
	// Dark is the palette for dark slides.
	Dark = &Ink{"#14171b", "#f1f3f5", "#b6bec8", "#6b7480", "#363d46", "#5fd08a", "#ff8a80",
		[6]string{"#f1f3f5", "#7ab8ff", "#ffb066", "#c9a2ff", "#5fd6c9", "#ff9cc2"}}
)

// Writer accumulates SVG elements.
type Writer struct {
	*Ink
	b strings.Builder
}

// Add appends a formatted line of SVG. It does not escape its arguments.
func (w *Writer) Add(format string, args ...any) { fmt.Fprintf(&w.b, format+"\n", args...) }

// String returns the elements written so far.
func (w *Writer) String() string { return w.b.String() }

// Rect draws a rectangle with rounded corners. look holds further SVG attributes.
func (w *Writer) Rect(x, y, wide, high, round int, look string) {
	w.Add(`<rect x="%d" y="%d" width="%d" height="%d" rx="%d" %s/>`, x, y, wide, high, round, look)
}

// Text writes a line of text between y and y+21 and returns the x at which it ends. A fallback font
// is stretched to the measured width.
func (w *Writer) Text(x, y int, s, colour string, bold bool) (end int) {
	weight, width := "", PlainWidth
	if bold {
		weight, width = ` font-weight="700"`, BoldWidth
	}
	run := ""
	flush := func() {
		if word := strings.TrimSpace(run); word != "" {
			w.Add(`<text x="%d" y="%d" fill="%s"%s textLength="%d" lengthAdjust="spacingAndGlyphs">%s</text>`,
				x+width(run[:strings.Index(run, word)]), y+16, colour, weight, width(word), escapeXML(word))
		}
		x += width(run)
		run = ""
	}
	for _, r := range s {
		if shape := shapes[r]; shape != "" {
			flush()
			w.Add(`<path transform="translate(%d %d)" fill="%s" fill-rule="evenodd" d="%s"/>`, x+symbolWidth/2, y+11, colour, shape)
			x += symbolWidth
			continue
		}
		run += string(r)
	}
	flush()
	return x
}

func escapeXML(s string) string {
	var b strings.Builder
	_ = xml.EscapeText(&b, []byte(s)) // a strings.Builder never fails
	return b.String()
}

// Draw draws a plan.
func (w *Writer) Draw(p *diagram.Plan) {
	for _, layer := range []func(*diagram.Placed) bool{
		func(t *diagram.Placed) bool { return t.Kind < diagram.Join },
		func(t *diagram.Placed) bool { return t.Kind == diagram.Join || t.Kind == diagram.Stroke },
		func(t *diagram.Placed) bool { return t.Kind > diagram.Join && t.Kind != diagram.Stroke },
	} {
		for i := range p.Placed {
			if t := &p.Placed[i]; layer(t) {
				w.drawElement(t)
			}
		}
	}
}

// outline marks a row or a column's heading that the narration mentions.
func (w *Writer) outline(t *diagram.Placed) {
	switch style := fmt.Sprintf(`fill="none" stroke="%s" stroke-width="2.5"`, w.Black); t.Kind {
	case diagram.Lane:
		w.Rect(t.X, t.Y, t.W, t.H, 5, style)
	case diagram.Phrase:
		w.Rect(t.X-5, t.Y-1, t.W+10, t.H+2, 5, style)
	case diagram.ColumnHeading:
		w.Rect(t.X-2, t.Y-3, t.W-Ruler.BracketWidth+4, t.H, 5, style)
	}
}

func (w *Writer) drawElement(t *diagram.Placed) {
	if t.IsMentioned {
		defer w.outline(t)
	}
	switch t.Kind {
	case diagram.Lane:
		w.Rect(t.X, t.Y, t.W, t.H, 5, fmt.Sprintf(`fill="%s" stroke="%s"`, w.Paper, w.Frame))
	case diagram.ClosedColumn:
		w.Rect(t.X, t.Y+1, t.W+4, t.H-2, 3, fmt.Sprintf(`fill="%s"`, w.Shut))
	case diagram.Join:
		w.Rect(t.X-2, t.Y-2, 4, t.H+4, 0, fmt.Sprintf(`fill="%s"`, w.Good))
	case diagram.WallEdge:
		w.drawWall(t)
	case diagram.Value:
		w.drawValue(t)
	case diagram.Star:
		if t.Gone {
			w.drawStruckText(t.X+(t.W+Ruler.Edge)/2, t.Y+1, t.Text)
			return
		}
		text := "★ " + t.Text
		w.Text(t.X+(t.W+Ruler.Edge-BoldWidth(text)-BoldWidth("★ "))/2, t.Y+1, text, w.Good, true)
	case diagram.ColumnHeading:
		w.Text(t.X+(t.W-Ruler.BracketWidth-BoldWidth(t.Text))/2, t.Y-3, t.Text, w.Hues[t.Hue], true)
	case diagram.Name:
		w.Text(t.X, t.Y, t.Text, w.Hues[t.Hue], true)
	case diagram.OrderSign:
		w.Text(t.X-4, t.Y-3, t.Text, w.Faint, false)
	case diagram.AxisCaption:
		w.Text(t.X, t.Y-3, t.Text, w.Faint, false)
	case diagram.Phrase, diagram.Chip:
		w.drawPhrase(t)
	case diagram.Stroke:
		w.drawStroke(t)
	case diagram.Frame:
	case diagram.StatusText:
		w.Text(t.X, t.Y, t.Text, w.Black, false)
	default:
		w.Text(t.X, t.Y, t.Text, w.Faint, false)
	}
}

// drawWall draws a wall slightly taller than its host: dashed if it is not enforced, hollow if it
// is volatile.
func (w *Writer) drawWall(t *diagram.Placed) {
	look := fmt.Sprintf(`fill="%s"`, w.Black)
	switch {
	case t.Wall.IsRuleOff:
		look = fmt.Sprintf(`fill="none" stroke="%s" stroke-dasharray="3 3"`, w.Black)
	case t.Wall.Volatile:
		look = fmt.Sprintf(`fill="%s" stroke="%s" stroke-width="2"`, w.Paper, w.Black)
	}
	w.Rect(t.X-1, t.Y-4, 7, t.H+8, 1, look)
}

// drawValue draws a value as a chip: solid if it is new, hollow if it is volatile, dashed if it is
// in flight, struck out if it is forgotten, and ringed if it is decided.
func (w *Writer) drawValue(t *diagram.Placed) {
	h, hue := t.Held, w.Hues[t.Hue]
	look, ink := fmt.Sprintf(`fill="%s" fill-opacity=".15" stroke="%s" stroke-width="1.5"`, hue, hue), hue
	switch {
	case h.InFlight:
		look = fmt.Sprintf(`fill="%s" stroke="%s" stroke-width="1.5" stroke-dasharray="4 3"`, w.Paper, hue)
	case h.Gone:
		look, ink = `fill="none"`, w.Faint
	case h.Volatile:
		look = fmt.Sprintf(`fill="%s" stroke="%s" stroke-width="1.5"`, w.Paper, hue)
	case h.New:
		look, ink = fmt.Sprintf(`fill="%s"`, hue), w.Paper
	}
	text := h.Text
	if h.Known {
		text += "✓"
	}
	wide := max(BoldWidth(text)+2*Ruler.BracketWidth-4, 30)
	middle := t.X + (t.W-2)/2
	if h.Decided {
		w.Rect(middle-wide/2-3, t.Y+1, wide+6, t.H-2, 9, fmt.Sprintf(`fill="%s" stroke="%s" stroke-width="2.5"`, w.Paper, w.Good))
	}
	w.Rect(middle-wide/2, t.Y+4, wide, t.H-8, 6, look)
	w.Text(middle-BoldWidth(text)/2, t.Y+5, text, ink, true)
	if h.Gone {
		w.strikeOut(middle, t.Y+t.H/2, text)
	}
}

// drawStruckText writes text centred on middle and struck out.
func (w *Writer) drawStruckText(middle, y int, text string) {
	w.Text(middle-BoldWidth(text)/2, y, text, w.Faint, true)
	w.strikeOut(middle, y+11, text)
}

func (w *Writer) strikeOut(middle, y int, text string) {
	w.Rect(middle-BoldWidth(text)/2-2, y, BoldWidth(text)+4, 2, 0, fmt.Sprintf(`fill="%s"`, w.Faint))
}
