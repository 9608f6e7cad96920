package export

import (
	"fmt"
	"io"
	"math"
	"strconv"
	"strings"

	"synod/ui/internal/feature/export/glyph"
	"synod/ui/internal/picture/canvas"
)

// SVG writes the last frame as an SVG image. Letters are text in the viewer's font; lines and marks
// are paths, so they connect in any font.
func (f *Film) SVG(out io.Writer) error {
	var last *Frame
	for frame := range f.Frames {
		last = frame
	}
	if last == nil {
		return nil
	}
	title, description := escapeXML(f.maybeASCII(f.Title)), escapeXML(f.maybeASCII(last.caption()))
	_, err := fmt.Fprintf(out, screenDocument, f.W*glyph.W, f.H*glyph.H, title, description, f.drawScreen(last, last.H))
	return err
}

// drawScreen returns the SVG elements of a frame's top rows, one per line.
func (f *Film) drawScreen(frame *Frame, rows int) string {
	s := &screenSVG{film: f, styles: map[canvas.Style]*styleLayer{}}
	for y := range rows {
		s.addRow(y, frame.Row(y))
	}
	s.flushBars()
	var b strings.Builder
	fmt.Fprintf(&b, screenOpening, hexColour(f.Theme.Background()))
	for _, l := range s.order {
		l.writeElements(&b, f.Theme)
	}
	return b.String() + "</g>\n"
}

// screenSVG collects the shapes and text of a frame for drawScreen.
type screenSVG struct {
	film       *Film
	styles     map[canvas.Style]*styleLayer
	order      []*styleLayer // in order of first use
	horizontal layerBar      // the horizontal line being extended
	vertical   []layerBar    // the vertical lines being extended
}

// styleLayer holds the SVG fragments of one style.
type styleLayer struct {
	style                      canvas.Style
	backgrounds, shapes, texts []byte
}

type layerBar struct {
	glyph.Bar
	layer *styleLayer
}

func (s *screenSVG) layerFor(st canvas.Style) *styleLayer {
	l := s.styles[st]
	if l == nil {
		l = &styleLayer{style: st}
		s.styles[st] = l
		s.order = append(s.order, l)
	}
	return l
}

func (s *screenSVG) addRow(y int, row []canvas.Glyph) {
	for x := 0; x < len(row); {
		n := styleRunLength(row[x:])
		s.addStyleRun(x, y, row[x:x+n])
		x += n
	}
}

// styleRunLength returns the number of leading cells that have the same style.
func styleRunLength(row []canvas.Glyph) int {
	n := 1
	for n < len(row) && row[n].Style == row[0].Style {
		n++
	}
	return n
}

func (s *screenSVG) addStyleRun(x, y int, cells []canvas.Glyph) {
	l, n := s.layerFor(cells[0].Style), float64(len(cells))
	left, top := float64(x*glyph.W), float64(y*glyph.H)
	if l.style.IsReverse() || l.style.IsShaded() {
		l.backgrounds = appendPath(l.backgrounds, glyph.Rect(left, top, left+n*glyph.W, top+glyph.H))
	}
	if l.style.IsUnderlined() {
		l.shapes = appendPath(l.shapes, glyph.Rect(left, top+textBaseline+1, left+n*glyph.W, top+textBaseline+2))
	}
	for i := 0; i < len(cells); {
		x, text := left+float64(i*glyph.W), cells[i].Text
		if bars, shape := glyph.Bars(text), glyph.Of(text); bars != nil {
			s.addBars(l, bars, x, top)
			i++
		} else if shape != nil {
			l.shapes = appendPath(l.shapes, shape.At(x, top, 1))
			i++
		} else {
			i += s.addText(l, cells[i:], x, top)
		}
	}
}

// textBaseline is the y coordinate of the text baseline in a cell.
const textBaseline = 14

// addText adds one text element for the leading cells that need a font, and returns how many cells
// it consumed. The element ends at a space that no letter follows; a wide character gets its own.
func (s *screenSVG) addText(l *styleLayer, cells []canvas.Glyph, x, top float64) int {
	n, text := 0, ""
	for n < len(cells) {
		g := &cells[n]
		last := n == 0 || n+1 == len(cells) || cells[n+1].Text == " " || glyph.Of(cells[n+1].Text) != nil
		if (last && g.Text == " ") || glyph.Of(g.Text) != nil || (g.Width != 1 && n > 0) {
			break
		}
		text += g.Text
		n += max(1, int(g.Width))
		if g.Width != 1 {
			break
		}
	}
	if n == 0 {
		return 1 // a space
	}
	l.texts = fmt.Appendf(l.texts, `<text x="%g" y="%g" textLength="%d">%s</text>`+"\n",
		x, top+textBaseline, n*glyph.W, escapeXML(s.film.maybeASCII(text)))
	return n
}

// addBars adds the bars of a cell at (x, y), merging each with a line that it continues.
func (s *screenSVG) addBars(l *styleLayer, bars []glyph.Bar, x, y float64) {
	for _, b := range bars {
		b := layerBar{glyph.Bar{X0: x + b.X0, Y0: y + b.Y0, X1: x + b.X1, Y1: y + b.Y1}, l}
		if !b.Level() {
			s.addVerticalBar(b)
			continue
		}
		if s.horizontal.layer == l && s.horizontal.Y0 == b.Y0 && s.horizontal.Y1 == b.Y1 && b.X0 <= s.horizontal.X1 && b.X0 >= s.horizontal.X0 {
			s.horizontal.X1 = max(s.horizontal.X1, b.X1)
			continue
		}
		s.horizontal.addToLayer()
		s.horizontal = b
	}
}

// addVerticalBar adds b, merging it with a line from the row above if they touch.
func (s *screenSVG) addVerticalBar(b layerBar) {
	for i := range s.vertical {
		t := &s.vertical[i]
		if t.layer == b.layer && t.X0 == b.X0 && t.X1 == b.X1 && b.Y0 <= t.Y1 {
			t.Y1 = max(t.Y1, b.Y1)
			return
		}
	}
	s.vertical = append(s.vertical, b)
}

func (s *screenSVG) flushBars() {
	s.horizontal.addToLayer()
	for i := range s.vertical {
		s.vertical[i].addToLayer()
	}
}

func (b *layerBar) addToLayer() {
	if b.layer != nil {
		b.layer.shapes = appendPath(b.layer.shapes, glyph.Rect(b.X0, b.Y0, b.X1, b.Y1))
	}
}

// appendPath appends an outline as SVG path data.
func appendPath(d []byte, p glyph.Path) []byte {
	for i := range p {
		d = append(d, byte(p[i].Verb))
		for j, q := range p[i].Points() {
			if j > 0 {
				d = append(d, ' ')
			}
			d = appendNumber(d, q.X)
			d = append(d, ' ')
			d = appendNumber(d, q.Y)
		}
	}
	return d
}

func appendNumber(d []byte, x float64) []byte {
	return strconv.AppendFloat(d, math.Round(x*100)/100, 'f', -1, 64)
}

const screenDocument = `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %[1]d %[2]d" width="%[1]d" height="%[2]d" role="img">
<title>%s</title>
<desc>%s</desc>
%s</svg>
`

const screenOpening = `<rect width="100%%" height="100%%" fill="%s"/>
<g font-family="'DejaVu Sans Mono', 'Liberation Mono', Menlo, Consolas, 'Go Mono', monospace" font-size="15" xml:space="preserve">
`

func (l *styleLayer) writeElements(w io.Writer, theme *canvas.Theme) {
	ink, paper := hexColour(theme.Foreground(l.style)), hexColour(theme.StyleBackground(l.style))
	if l.style.IsReverse() && !l.style.IsShaded() { // a solid fill, not a tint
		ink, paper = paper, ink
	}
	if len(l.backgrounds) > 0 {
		fmt.Fprintf(w, "<path fill=%q d=%q/>\n", paper, l.backgrounds)
	}
	if len(l.shapes) > 0 {
		fmt.Fprintf(w, "<path fill=%q d=%q/>\n", ink, l.shapes)
	}
	if len(l.texts) > 0 {
		weight := ""
		if l.style.IsBold() {
			weight = ` font-weight="bold"`
		}
		fmt.Fprintf(w, "<g fill=%q%s>\n%s</g>\n", ink, weight, l.texts)
	}
}
