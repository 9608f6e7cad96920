package pane

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

// palette maps the nodes that have their own colour to that colour.
type palette struct {
	ids    []string // node IDs
	names  []string // display names
	styles []canvas.Style
}

// newPalette assigns colours, in node order, to the nodes whose role has Hue set.
func newPalette(sys *engine.System) palette {
	var p palette
	for _, n := range sys.Nodes() {
		if sys.Role(n.ID).Hue {
			p.styles = append(p.styles, canvas.Hue(len(p.ids)))
			p.ids = append(p.ids, string(n.ID))
			p.names = append(p.names, sys.Protocol().NodeName(n.ID))
		}
	}
	return p
}

// captionPalette returns the colours of the node names in the text. If a protocol has leaders, the network picture
// colours its nodes by term. A caption below that picture gets no colours, since they would match the wrong nodes.
func (v *View) captionPalette() palette {
	sys := v.World.System()
	hasLeaders := slices.ContainsFunc(sys.Protocol().Roles, func(r engine.Role) bool { return r.Leads != nil })
	isBelowPicture := v.isShortCaption()
	if isBelowPicture && hasLeaders {
		return palette{}
	}
	return newPalette(sys)
}

// styleOf returns the colour of a node, or Plain if it has none.
func (p *palette) styleOf(id engine.NodeID) canvas.Style {
	for i, n := range p.ids {
		if n == string(id) {
			return p.styles[i]
		}
	}
	return canvas.Plain
}

// mentionedStyle returns the colour of the first coloured node that word mentions: "2.P2" mentions
// P2, and "{dev2:1}" dev2.
func (p *palette) mentionedStyle(word string) (canvas.Style, bool) {
	start := -1
	for i := 0; i <= len(word); i++ {
		if i < len(word) && isNameByte(word[i]) {
			if start < 0 {
				start = i
			}
			continue
		}
		if start >= 0 {
			for k, n := range p.ids {
				if word[start:i] == n || word[start:i] == p.names[k] {
					return p.styles[k], true
				}
			}
		}
		start = -1
	}
	return canvas.Plain, false
}

func isNameByte(b byte) bool {
	return (b|0x20 >= 'a' && b|0x20 <= 'z') || (b >= '0' && b <= '9') || b == '_' || b == '-'
}

// drawText draws text in at most maxWidth cells and returns the x after it. If st has no colour,
// words that mention a node get that node's colour.
func (p *palette) drawText(c *canvas.Canvas, x, y, maxWidth int, text string, st canvas.Style) int {
	return p.drawColoured(c, x, y, maxWidth, text, st, false)
}

// drawLabel is like drawText, but the word after a coloured one, such as the value after a ballot,
// gets the colour too.
func (p *palette) drawLabel(c *canvas.Canvas, x, y, maxWidth int, text string, st canvas.Style) int {
	return p.drawColoured(c, x, y, maxWidth, text, st, true)
}

func (p *palette) drawColoured(c *canvas.Canvas, x, y, maxWidth int, text string, st canvas.Style, carry bool) int {
	if st.Role() != canvas.Plain || len(p.ids) == 0 {
		return c.TextMax(x, y, maxWidth, text, st)
	}
	end, cut := x+maxWidth, textwidth.Cells(text) > maxWidth
	if cut {
		end--
	}
	carried := false
	hue := st
	for text != "" && x < end {
		word, rest, _ := strings.Cut(text, " ")
		if own, ok := p.mentionedStyle(word); ok {
			hue, carried = own|st, carry
		} else if carried {
			carried = false
		} else {
			hue = st
		}
		x = drawClipped(c, x, y, end, word, hue)
		if after, isUnequal := strings.CutPrefix(rest, "≠ "); isUnequal { // on its own, the sign would pass for a mark
			x = drawClipped(c, x, y, end, " ≠ ", st)
			rest = after
		} else if rest != "" && x < end {
			c.Put(x, y, " ", st)
			x++
		}
		if word != "" && strings.IndexByte("),;:", word[len(word)-1]) >= 0 {
			hue, carried = st, false
		}
		text = rest
	}
	if cut {
		c.Put(x, y, "…", st)
		x++
	}
	return x
}

// drawClipped draws as much of word as fits before column end, without an ellipsis.
func drawClipped(c *canvas.Canvas, x, y, end int, word string, st canvas.Style) int {
	if textwidth.Cells(word) > end-x {
		for textwidth.Cells(word) > end-x && word != "" {
			word = word[:len(word)-1]
		}
		word = strings.ToValidUTF8(word, "")
	}
	return c.TextMax(x, y, end-x, word, st)
}
