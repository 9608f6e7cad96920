// Package picture draws textbook problems: Raft logs, Paxos acceptors, histories, message
// diagrams, version vectors and quorums. Each picture has lines of text for a terminal, and shapes for SVG and TikZ.
package picture

import (
	"slices"
	"strings"

	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/text/textwidth"
)

// Picture is the drawing of a problem.
type Picture struct {
	Lines         []network.Line
	Width, Height int // of the shapes, in pixels
	shapes        []shape
}

// faultHue is the colour of what has violated an invariant.
const faultHue = network.Danger | network.Bold

// faultMark follows the label of what has violated an invariant, for screens without colour.
const faultMark = "✗"

// hueOf returns the colour of the i-th of several things.
func hueOf(i int) network.Style { return network.Hue0 + network.Style(i%network.Hues) }

// Of draws a problem without anything that answers it.
func Of(p *notation.Problem) *Picture {
	switch p.Kind {
	case notation.Raft:
		return drawLogs(p.Raft)
	case notation.Paxos:
		return drawAcceptors(p.Paxos)
	case notation.History:
		return drawHistory(p.History, culprits{})
	case notation.Vectors:
		return drawVectors(p.Vectors)
	case notation.Quorum:
		return drawReplicas(p.Quorum)
	}
	return drawDiagram(p.Diagram, noStamps, nil)
}

// Solved is like Of, but a message diagram shows its timestamps.
func Solved(p *notation.Problem) *Picture {
	if p.Kind == notation.Clocks {
		return drawDiagram(p.Diagram, bothStamps, nil)
	}
	return Of(p)
}

// Fit returns at most rows lines: the heading, and the latest events.
func (p *Picture) Fit(rows int) []network.Line {
	if extra := len(p.Lines) - max(rows, 1); extra > 0 {
		return slices.Concat(p.Lines[:1], p.Lines[1+extra:])
	}
	return p.Lines
}

// Text returns the lines without colours.
func (p *Picture) Text() []string {
	lines := make([]string, len(p.Lines))
	for i, line := range p.Lines {
		lines[i] = strings.TrimRight(line.String(), " ")
	}
	return lines
}

// put writes text at a column of a line. Columns must not decrease within a line.
func (p *Picture) put(line, column int, text string, hue network.Style) {
	for len(p.Lines) <= line {
		p.Lines = append(p.Lines, nil)
	}
	gap := strings.Repeat(" ", max(column-p.Lines[line].Width(), 0))
	p.Lines[line] = append(p.Lines[line], network.Span{Text: gap}, network.Span{Text: text, Style: hue})
}

// addBelow adds another picture below p, after an empty line.
func (p *Picture) addBelow(other *Picture) {
	p.Lines = append(append(p.Lines, nil), other.Lines...)
	for _, s := range other.shapes {
		s.y += p.Height
		s.y2 += p.Height
		p.shapes = append(p.shapes, s)
	}
	p.Width = max(p.Width, other.Width)
	p.Height += other.Height
}

// widest returns the greatest width of the texts by some measure.
func widest(measure func(string) int, texts []string) int {
	return measure(slices.MaxFunc(texts, func(a, b string) int { return measure(a) - measure(b) }))
}

// centre pads text to a width, with any odd filler on the left.
func centre(text, filler string, cells int) string {
	space := max(cells-textwidth.Cells(text), 0)
	return strings.Repeat(filler, space-space/2) + text + strings.Repeat(filler, space/2)
}

type shapeKind uint8

const (
	box       shapeKind = iota // from one corner to the other
	stroke                     // from one end to the other
	guide                      // a faint stroke
	arrow                      // a stroke with a head at its second end
	dot                        // at the first point
	textLeft                   // text that starts at the point, vertically centred
	textMid                    // text centred on the point
	textSmall                  // small text centred on the point
)

// shape is an element of a drawing. y grows downward.
type shape struct {
	kind         shapeKind
	x, y, x2, y2 int
	hue          network.Style
	text         string
}

// Sizes in pixels.
const (
	margin    = 8
	rowHeight = 34
)

func (p *Picture) addLine(kind shapeKind, x, y, x2, y2 int, hue network.Style) {
	p.shapes = append(p.shapes, shape{kind, x, y, x2, y2, hue, ""})
	p.Width, p.Height = max(p.Width, x+margin, x2+margin), max(p.Height, y+margin, y2+margin)
}

func (p *Picture) addText(kind shapeKind, x, y int, text string, hue network.Style) {
	if text == "" {
		return
	}
	p.shapes = append(p.shapes, shape{kind, x, y, x, y, hue, text})
	right := x + vector.PlainWidth(text)/2
	if kind == textLeft {
		right = x + vector.PlainWidth(text)
	}
	p.Width, p.Height = max(p.Width, right+margin), max(p.Height, y+10+margin)
}
