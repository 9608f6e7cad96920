package raster_test

import (
	"image"
	"slices"
	"testing"

	"synod/internal/testenv"
	"synod/ui/internal/feature/export/glyph"
	"synod/ui/internal/feature/export/raster"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

func drawPicture(t testing.TB, w, h, scale int, draw func(*canvas.Canvas)) (*raster.Picture, *canvas.Shot) {
	t.Helper()
	c := canvas.New(w, h, canvas.Dark(), false)
	draw(c)
	p, err := raster.New(w, h, scale, canvas.Dark())
	if err != nil {
		t.Fatal(err)
	}
	shot := &canvas.Shot{}
	c.Capture(shot)
	p.Draw(shot)
	return p, shot
}

// countRegions returns the number of connected background regions in p.
func countRegions(p *raster.Picture) (n int) {
	left := map[image.Point]bool{}
	for y := range p.Image.Rect.Max.Y {
		for x := range p.Image.Rect.Max.X {
			if p.Image.ColorIndexAt(x, y) == 0 {
				left[image.Pt(x, y)] = true
			}
		}
	}
	for start := range left {
		n++
		next := []image.Point{start}
		for len(next) > 0 {
			at := next[len(next)-1]
			next = next[:len(next)-1]
			if !left[at] {
				continue
			}
			delete(left, at)
			for _, d := range []image.Point{{1, 0}, {-1, 0}, {0, 1}, {0, -1}} {
				next = append(next, at.Add(d))
			}
		}
	}
	return n
}

// Box-drawing lines connect across cells, so a border separates its inside from its outside.
func TestBoxLinesConnect(t *testing.T) {
	for _, scale := range []int{1, 2} {
		for border, want := range map[canvas.Border]int{canvas.Round: 2, canvas.Heavy: 2, canvas.Double: 3} {
			p, _ := drawPicture(t, 7, 5, scale, func(c *canvas.Canvas) {
				c.Box(canvas.Rect{X: 1, Y: 1, W: 5, H: 3}, "", border, canvas.Plain, canvas.Plain)
			})
			if n := countRegions(p); n != want {
				t.Errorf("border %s: got %d background regions, want %d", border, n, want)
			}
		}
		p, _ := drawPicture(t, 5, 5, scale, func(c *canvas.Canvas) {
			for y, row := range []string{"┌─┬─┐", "│ │ │", "├─┼─┤", "│ │ │", "└─┴─┘"} {
				c.Text(0, y, row, canvas.Plain)
			}
		})
		if n := countRegions(p); n != 5 {
			t.Errorf("grid: got %d background regions, want 5", n)
		}
	}
}

func TestUICharactersHaveGlyphs(t *testing.T) {
	const drawn = "─│╭╮╰╯┌┐└┘├┤┬┴┼━┃┏┓┗┛╌╎═║╔╗╚╝●○◉◆◇◈★☆✓✗▼▲╳▸◂→←↑↓⇒■□…·•×–—█░▏▁▂▃▄▅▆▇“”‘’§≥≤≠α∞╱╲⊲éäöüß"
	for _, r := range drawn {
		if raster.Lacks(string(r), false) || raster.Lacks(string(r), true) {
			t.Errorf("%c is drawn as a box", r)
		}
	}
	for _, text := range []string{"世", "👍🏽", "\ue000"} {
		if !raster.Lacks(text, false) {
			t.Errorf("%s is not drawn as a box", text)
		}
	}
}

// No character is blank, overflows its cells, or looks like another.
func TestCharactersDiffer(t *testing.T) {
	texts := append(glyph.Has(), "a", "b", "é", "世", "界", "\ue000", "👍🏽")
	seen := map[string]string{}
	for _, text := range testenv.Sample(t, texts, 4) {
		p, _ := drawPicture(t, 4, 3, 1, func(c *canvas.Canvas) { c.Text(1, 1, text, canvas.Plain) })
		w := max(1, textwidth.Cells(text))
		inside := image.Rect(glyph.W, glyph.H, (1+w)*glyph.W, 2*glyph.H)
		ink := 0
		for y := range p.Image.Rect.Max.Y {
			for x := range p.Image.Rect.Max.X {
				if p.Image.ColorIndexAt(x, y) == 0 {
					continue
				}
				ink++
				if !image.Pt(x, y).In(inside) {
					t.Fatalf("%s is drawn at %d,%d, outside of its cell", text, x, y)
				}
			}
		}
		if ink < 4 {
			t.Errorf("%s has %d pixels, want at least 4", text, ink)
		}
		if other, ok := seen[string(p.Image.Pix)]; ok {
			t.Errorf("%s looks like %s", text, other)
		}
		seen[string(p.Image.Pix)] = text
	}
}

// Each style renders differently, and a reversed cell is the negative of a normal one.
func TestStylesRenderDifferently(t *testing.T) {
	styles := []canvas.Style{canvas.Plain, canvas.Danger, canvas.Plain.Bold(), canvas.Plain.Underline(),
		canvas.Plain.Reverse(), canvas.Danger.Reverse()}
	var all [][]uint8
	for _, st := range styles {
		p, _ := drawPicture(t, 3, 1, 1, func(c *canvas.Canvas) { c.Text(0, 0, "Rap", st) })
		for _, other := range all {
			if slices.Equal(other, p.Image.Pix) {
				t.Errorf("style %x looks like another", st)
			}
		}
		all = append(all, p.Image.Pix)
	}
	p, _ := drawPicture(t, 1, 1, 1, func(c *canvas.Canvas) { c.Text(0, 0, "█", canvas.Good.Reverse()) })
	if slices.Max(p.Image.Pix) != 0 {
		t.Error("the negative of a full cell is not empty")
	}
}

func TestIncrementalDrawMatchesFullDraw(t *testing.T) {
	first := func(c *canvas.Canvas) { c.Text(0, 0, "a pear 世界", canvas.Plain) }
	then := func(c *canvas.Canvas) {
		c.Text(0, 0, "a PEAR 世", canvas.Plain)
		c.Text(3, 1, "x", canvas.Good)
	}
	p, _ := drawPicture(t, 12, 3, 1, first)
	whole, shot := drawPicture(t, 12, 3, 1, then)
	before := slices.Clone(p.Image.Pix)
	changed, where := p.Draw(shot)
	if !slices.Equal(p.Image.Pix, whole.Image.Pix) {
		t.Error("the incrementally drawn picture differs from a fresh one")
	}
	if want := image.Rect(2*glyph.W, 0, 11*glyph.W, 2*glyph.H); where != want {
		t.Errorf("changed bounds = %v, want %v", where, want)
	}
	part := p.Change(nil, changed, where)
	for i, pix := range part {
		at := p.Image.PixOffset(where.Min.X+i%where.Dx(), where.Min.Y+i/where.Dx())
		if pix != raster.Clear {
			before[at] = pix
		}
	}
	if !slices.Equal(before, whole.Image.Pix) {
		t.Error("applying Change to the old picture does not give the new one")
	}
	if n := slices.Index(changed, true); n != 2 {
		t.Errorf("first changed cell = %d, want 2", n)
	}
	if _, where := p.Draw(shot); !where.Empty() {
		t.Errorf("redrawing the same screen changed %v, want nothing", where)
	}
}

func TestShadeOfAMonochromePictureDiffersFromItsGround(t *testing.T) {
	c, shot := canvas.New(2, 1, canvas.Mono(), false), &canvas.Shot{}
	c.Text(0, 0, " ", canvas.Plain.Shade())
	c.Capture(shot)
	p, err := raster.New(2, 1, 1, canvas.Mono())
	if err != nil {
		t.Fatal(err)
	}
	p.Draw(shot)
	if p.Image.At(1, 1) == p.Image.At(glyph.W+1, 1) {
		t.Errorf("the shade and the ground are both %v", p.Image.At(1, 1))
	}
}

func TestShadedBlankHasABackground(t *testing.T) {
	p, _ := drawPicture(t, 2, 1, 1, func(c *canvas.Canvas) { c.Text(0, 0, " ", canvas.Hue0.Shade()) })
	if shaded, plain := p.Image.At(1, 1), p.Image.At(glyph.W+1, 1); shaded == plain {
		t.Errorf("got the colour %v behind a shaded and a plain blank, want two colours", plain)
	}
}
