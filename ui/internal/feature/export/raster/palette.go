package raster

import (
	"image/color"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/emphasis"
)

// levels is the number of anti-aliasing levels, from background (0) to full foreground.
const levels = 16

// shadeLevel is the level up to which the edge of a shaded glyph takes the colour of the shade.
const shadeLevel = 2

// tintLevels is the number of levels from a tint's background to its text. A palette has no room for more.
const tintLevels = 4

// The palette index of the shade, and that of the first role's tint.
const (
	shadeIndex     = 2 + (int(canvas.Faint)+1)*(levels-1)
	firstTintIndex = shadeIndex + 1
)

// Clear is the palette index of transparent pixels, which keep their colour from the previous
// frame.
const Clear = 1

// themePalette returns the background, the transparent colour, and then levels-1 shades of each
// role's colour blended over the background. The shade and the levels of each role's tint follow.
func themePalette(t *canvas.Theme) color.Palette {
	background := t.Background()
	all := color.Palette{background, color.RGBA{}}
	for _, role := range canvas.Roles() {
		ink := t.Foreground(role)
		for level := 1; level < levels; level++ {
			all = append(all, blendColour(background, ink, level))
		}
	}

	shade := t.StyleBackground(canvas.Plain.Shade())
	if shade == background { // a picture has greys even if the theme's terminal has none
		shade = blendColour(background, t.Foreground(canvas.Plain), shadeLevel)
	}
	all = append(all, shade)
	for _, role := range canvas.Roles() {
		tint := emphasis.Tint(role)
		for level := range tintLevels {
			all = append(all, blendColour(t.StyleBackground(tint), t.Foreground(tint), level*(levels-1)/(tintLevels-1)))
		}
	}
	return all
}

func blendColour(background, ink color.RGBA, level int) color.RGBA {
	part := func(a, b uint8) uint8 { return uint8((int(a)*(levels-1-level) + int(b)*level) / (levels - 1)) }
	return color.RGBA{part(background.R, ink.R), part(background.G, ink.G), part(background.B, ink.B), 0xff}
}

// paletteIndexes returns the palette index of each coverage level for a style.
func paletteIndexes(st canvas.Style) (out [levels]uint8) {
	for level := range out {
		ink := level
		if st.IsReverse() {
			ink = levels - 1 - level
		}

		switch {
		case st.IsShaded() && st.IsReverse():
			out[level] = uint8(firstTintIndex + int(st.Role())*tintLevels + (level*(tintLevels-1)+levels/2)/(levels-1))
		case st.IsShaded() && ink <= shadeLevel:
			out[level] = uint8(shadeIndex)
		case ink > 0:
			out[level] = paletteIndex(st.Role(), ink)
		}
	}
	return out
}

// paletteIndex returns the index of a role's colour at a level above 0.
func paletteIndex(role canvas.Style, level int) uint8 {
	return uint8(2 + int(role)*(levels-1) + level - 1)
}
