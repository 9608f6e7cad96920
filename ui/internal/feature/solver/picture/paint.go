package picture

import (
	"fmt"
	"html"
	"math"
	"strings"

	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/network"
)

// inkIndex returns the index of the shape's colour in vector.Ink.Hues, where 0 is that of plain text.
func (s shape) inkIndex() int { return max(0, int(s.hue.Role())-int(network.Hue0)+1) }

// Elements returns the shapes as SVG elements in the colours of a palette.
func (p *Picture) Elements(ink *vector.Ink) (elements []string) {
	add := func(format string, args ...any) { elements = append(elements, fmt.Sprintf(format, args...)) }
	for _, s := range p.shapes {
		colour := ink.Bad
		if s.hue != faultHue {
			colour = ink.Hues[s.inkIndex()]
		}
		switch s.kind {
		case box:
			add(`<rect x="%d" y="%d" width="%d" height="%d" rx="3" fill="%s" fill-opacity="0.14" stroke="%[5]s"/>`,
				s.x, s.y, s.x2-s.x, s.y2-s.y, colour)
		case guide:
			add(`<path d="M%d %dL%d %d" stroke="%s"/>`, s.x, s.y, s.x2, s.y2, ink.Frame)
		case stroke:
			add(`<path d="M%d %dL%d %d" stroke="%s" stroke-width="1.6"/>`, s.x, s.y, s.x2, s.y2, colour)
		case arrow:
			length := math.Hypot(float64(s.x2-s.x), float64(s.y2-s.y))
			angle := math.Atan2(float64(s.y2-s.y), float64(s.x2-s.x)) * 180 / math.Pi
			add(`<path transform="translate(%d %d) rotate(%.1f)" d="M0 0H%.1fl-9 -3.5v7l9 -3.5" stroke="%s" stroke-width="1.6" fill="%[5]s"/>`,
				s.x, s.y, angle, length-6, colour)
		case dot:
			add(`<circle cx="%d" cy="%d" r="4" fill="%s"/>`, s.x, s.y, colour)
		default:
			look := map[shapeKind]string{textMid: ` text-anchor="middle"`, textSmall: ` text-anchor="middle" font-size="13"`}[s.kind]
			add(`<text x="%d" y="%d" fill="%s"%s>%s</text>`, s.x, s.y+5, colour, look, html.EscapeString(s.text))
		}
	}
	return elements
}

// SVG returns the picture as an SVG file for a light page.
func (p *Picture) SVG() string {
	return fmt.Sprintf(`<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" viewBox="0 0 %[1]d %[2]d" font-family="Helvetica, Arial, sans-serif" font-size="15">`+"\n"+
		`<rect width="%[1]d" height="%[2]d" fill="%[3]s"/>`+"\n%s\n</svg>\n",
		p.Width, p.Height, vector.Light.Paper, strings.Join(p.Elements(vector.Light), "\n"))
}

// TikZColours returns the LaTeX definitions of the colours that TikZ uses.
func TikZColours() string {
	var b strings.Builder
	for hue, colour := range vector.Light.Hues {
		fmt.Fprintf(&b, "\\definecolor{hue%d}{HTML}{%s}\n", hue, strings.ToUpper(colour[1:]))
	}
	return b.String()
}

// TikZ returns the picture as a tikzpicture that fits the width of a page. escape converts its text.
func (p *Picture) TikZ(escape func(string) string) string {
	const lineWidth = 380.0 // in points
	var b strings.Builder
	unit := min(0.7, lineWidth/float64(p.Width))
	fmt.Fprintf(&b, "\\begin{tikzpicture}[x=%.2fpt, y=-%.2[1]fpt, inner sep=0pt, font=\\sffamily\\small]\n", unit)
	for _, s := range p.shapes {
		switch s.kind {
		case box:
			fmt.Fprintf(&b, "\\draw[hue%d, fill=hue%[1]d!14] (%d,%d) rectangle (%d,%d);\n", s.inkIndex(), s.x, s.y, s.x2, s.y2)
		case guide, stroke, arrow:
			look := map[shapeKind]string{guide: "opacity=0.4", stroke: "thick", arrow: "thick, -latex, shorten >=3pt"}[s.kind]
			fmt.Fprintf(&b, "\\draw[hue%d, %s] (%d,%d) -- (%d,%d);\n", s.inkIndex(), look, s.x, s.y, s.x2, s.y2)
		case dot:
			fmt.Fprintf(&b, "\\fill[hue%d] (%d,%d) circle[radius=2.5pt];\n", s.inkIndex(), s.x, s.y)
		default:
			look := map[shapeKind]string{textLeft: ", anchor=west", textSmall: `, font=\sffamily\footnotesize`}[s.kind]
			fmt.Fprintf(&b, "\\node[hue%d%s] at (%d,%d) {%s};\n", s.inkIndex(), look, s.x, s.y, escape(s.text))
		}
	}
	return b.String() + "\\end{tikzpicture}\n"
}
