package raster

import (
	"fmt"
	"image"
	"image/draw"
	"strconv"
	"unicode"
	"unicode/utf8"

	"github.com/go-fonts/dejavu/dejavusansmono"
	"github.com/go-fonts/dejavu/dejavusansmonobold"
	"golang.org/x/image/font"
	"golang.org/x/image/font/opentype"
	"golang.org/x/image/math/fixed"
	"golang.org/x/image/vector"

	"synod/ui/internal/feature/export/glyph"
	"synod/ui/internal/picture/canvas"
)

// The font size at which a letter is one cell wide, and the y coordinate of the baseline in a cell.
const (
	fontSize = 15
	baseline = 14
)

// maskKey is everything that determines the pixels of a character, apart from colour.
type maskKey struct {
	text             string
	bold, underlined bool
	width            uint8
}

// maskCache renders characters to coverage masks and caches them.
type maskCache struct {
	scale         int
	regular, bold font.Face
	fallback      *Fonts
	rendered      map[maskKey][]uint8 // coverage levels in row-major order
}

func newMaskCache(scale int) (*maskCache, error) {
	m := &maskCache{scale: scale, rendered: map[maskKey][]uint8{}}
	for _, f := range []struct {
		face *font.Face
		ttf  []byte
	}{{&m.regular, dejavusansmono.TTF}, {&m.bold, dejavusansmonobold.TTF}} {
		parsed, err := opentype.Parse(f.ttf)
		if err != nil {
			return nil, err
		}
		if *f.face, err = opentype.NewFace(parsed, &opentype.FaceOptions{Size: float64(fontSize * scale), DPI: 72}); err != nil {
			return nil, err
		}
	}
	return m, nil
}

// maskFor returns the coverage mask of a cell, rendering it on first use.
func (m *maskCache) maskFor(g *canvas.Glyph) []uint8 {
	c := maskKey{g.Text, g.Style.IsBold(), g.Style.IsUnderlined(), g.Width}
	mask, ok := m.rendered[c]
	if !ok {
		mask = m.renderMask(c)
		m.rendered[c] = mask
	}
	return mask
}

func (m *maskCache) renderMask(c maskKey) []uint8 {
	a := image.NewAlpha(image.Rect(0, 0, int(c.width)*glyph.W*m.scale, glyph.H*m.scale))
	m.fallback.noteScripts(c.text)
	switch shape := glyph.Of(c.text); {
	case shape != nil:
		m.fillPath(a, shape)
	case !m.drawWithFont(a, c) && !m.drawWithFallback(a, c):
		m.fillPath(a, codePointBox(c.text, int(c.width)))
	}
	if c.underlined {
		m.fillPath(a, glyph.Rect(0, baseline+1, float64(c.width)*glyph.W, baseline+2))
	}
	mask := make([]uint8, len(a.Pix))
	for i, alpha := range a.Pix {
		mask[i] = uint8((int(alpha)*(levels-1) + 127) / 255)
	}
	return mask
}

func (m *maskCache) fillPath(a *image.Alpha, shape glyph.Path) {
	r := vector.NewRasterizer(a.Rect.Dx(), a.Rect.Dy())
	r.DrawOp = draw.Over
	at := func(p glyph.Point) (x, y float32) {
		return float32(p.X) * float32(m.scale), float32(p.Y) * float32(m.scale)
	}
	for i := range shape {
		op := &shape[i]
		x, y := at(op.To[0])
		switch op.Verb {
		case glyph.Move:
			r.MoveTo(x, y)
		case glyph.Line:
			r.LineTo(x, y)
		case glyph.Curve:
			bx, by := at(op.To[1])
			cx, cy := at(op.To[2])
			r.CubeTo(x, y, bx, by, cx, cy)
		case glyph.Close:
			r.ClosePath()
		}
	}
	r.Draw(a, a.Rect, image.Opaque, image.Point{})
}

// drawWithFont overlays the runes of a character using the font. If the font lacks one of them, it
// draws nothing and returns false.
func (m *maskCache) drawWithFont(a *image.Alpha, c maskKey) bool {
	face := m.regular
	if c.bold {
		face = m.bold
	}
	for _, r := range c.text {
		if _, _, has := face.GlyphBounds(r); !has {
			return false
		}
	}
	dot := fixed.P(0, baseline*m.scale)
	for _, r := range c.text {
		bounds, mask, at, _, _ := face.Glyph(dot, r)
		draw.DrawMask(a, bounds, image.Opaque, image.Point{}, mask, at, draw.Over)
	}
	return true
}

// fallbackSize is the font size at which a square character fills two cells, with a margin.
const fallbackSize = 16

// drawWithFallback draws a character in the middle of its cells with other fonts. It reports false if
// they lack one of its runes.
func (m *maskCache) drawWithFallback(a *image.Alpha, c maskKey) bool {
	for _, r := range c.text {
		if unicode.In(r, unicode.Variation_Selector, unicode.Join_Control) {
			continue
		}
		found := m.fallback.find(r)
		if found == nil {
			return false
		}
		face, err := opentype.NewFace(found, &opentype.FaceOptions{Size: float64(fallbackSize * m.scale), DPI: 72})
		if err != nil {
			return false
		}
		advance, _ := face.GlyphAdvance(r)
		dot := fixed.P(max(0, a.Rect.Dx()-advance.Round())/2, (baseline+1)*m.scale)
		bounds, mask, at, _, _ := face.Glyph(dot, r)
		draw.DrawMask(a, bounds, image.Opaque, image.Point{}, mask, at, draw.Over)
		if c.bold { // a second coat darkens the edges, and keeps dense strokes apart
			draw.DrawMask(a, bounds, image.Opaque, image.Point{}, mask, at, draw.Over)
		}
	}
	return true
}

// hexDigits are the bitmaps of the digits 0 to F, three dots wide and five high.
var hexDigits = [...]string{
	"###.#.##.##.###", ".#.##..#..#.###", "##...#.#.#..###", "##...#.#...###.",
	"#.##.####..#..#", "####..##...###.", ".###..####.####", "###..#.#..#..#.",
	"####.####.#####", "####.####..###.", ".#.#.#####.##.#", "##.#.###.#.###.",
	".###..#..#...##", "##.#.##.##.###.", "####..##.#..###", "####..##.#..#..",
}

// codePointBox returns the placeholder for a character that the font lacks: a box around its code
// point in hexadecimal.
func codePointBox(text string, width int) glyph.Path {
	r, _ := utf8.DecodeRuneInString(text)
	code := fmt.Sprintf("%04X", r)
	w := float64(width * glyph.W)
	p := glyph.Frame(0.5, 2, w-0.5, 16)
	row := (len(code) + 1) / 2
	for i, c := range code {
		n, _ := strconv.ParseInt(string(c), 16, 8)
		x := w/2 - float64(row*4-1)/2 + float64(i%row*4)
		p = append(p, digitPath(int(n), x, 3.5+float64(i/row)*6)...)
	}
	return p
}

func digitPath(n int, x, y float64) (p glyph.Path) {
	for i, dot := range hexDigits[n] {
		if dot == '#' {
			dx, dy := x+float64(i%3), y+float64(i/3)
			p = append(p, glyph.Rect(dx, dy, dx+1, dy+1)...)
		}
	}
	return p
}
