package canvas

import (
	"image/color"
	"math"

	"github.com/charmbracelet/x/ansi"
)

// resolve returns the style in which t draws s.
func (t *Theme) resolve(s Style) Style {
	switch {
	case t == nil:
		return s
	case t.boldColours && s.Role() >= Select && s.Role() != Faint:
		s |= boldBit
	}

	switch {
	case !s.isTint():
		return s
	case t.shade == nil || t.projected:
		return s &^ shadeBit
	case t.light:
		return s &^ boldBit
	}
	return s | boldBit // thin white text does not carry to the back row
}

// inkOf returns the colour of the text in a resolved style, or nil for the terminal's own.
func (t *Theme) inkOf(s Style) color.Color {
	const black, white = ansi.IndexedColor(16), ansi.IndexedColor(231)
	switch {
	case s.isTint() && t.light:
		return black
	case s.isTint():
		return white
	case s.IsShaded() && t.shade != nil && t.colours[s.Role()] != nil:
		return strengthenInk(t.colours[s.Role()], t.light)
	}
	return t.colours[s.Role()]
}

// strengthenInk returns ink, or a slightly stronger colour if it lacks a contrast of 4.5:1 with a theme's shade.
func strengthenInk(ink color.Color, isLight bool) color.Color {
	const brightestOnLight, darkestOnDark = 0.15, 0.27
	c := color.RGBAModel.Convert(ink).(color.RGBA)
	_, _, luminance := analyse(c)

	switch {
	case isLight && luminance > brightestOnLight:
		return color.RGBA{c.R - c.R/10, c.G - c.G/10, c.B - c.B/10, c.A}
	case !isLight && luminance < darkestOnDark:
		return color.RGBA{c.R + (0xff-c.R)/10, c.G + (0xff-c.G)/10, c.B + (0xff-c.B)/10, c.A}
	}
	return ink
}

// paperOf returns the colour behind the text in a resolved style, or nil for the terminal's own.
func (t *Theme) paperOf(s Style) color.Color {
	switch {
	case s.isTint() && t.tints[s.Role()] != nil:
		return t.tints[s.Role()]
	case s.isTint():
		return findTint(t.Foreground(s.Role()), t.light)
	case s.IsShaded():
		return t.shade
	}
	return nil
}

// findTint returns the background of a tint: of the 256 colours, that nearest in hue to ink which both stands
// out from the ground and gives white text, or in a light theme black text, a contrast of 4.5:1.
func findTint(ink color.RGBA, isLight bool) ansi.IndexedColor {
	const cubeStart, cubeEnd, leastChroma, calmChroma = 16, 232, 30, 90
	best, darkest, brightest := ansi.IndexedColor(239), 0.07, 0.18
	if isLight {
		best, darkest, brightest = 251, 0.5, 0.75
	}

	hue, chroma, _ := analyse(ink)
	least := math.Inf(1)
	for n := ansi.IndexedColor(cubeStart); n < cubeEnd && chroma >= leastChroma; n++ {
		h, c, luminance := analyse(color.RGBAModel.Convert(n).(color.RGBA))
		distance := math.Abs(h[0]-hue[0]) + math.Abs(h[1]-hue[1]) + math.Abs(h[2]-hue[2]) + math.Abs(c-calmChroma)/400
		if c > 0 && darkest <= luminance && luminance <= brightest && distance < least {
			best, least = n, distance
		}
	}
	return best
}

// analyse returns the channels of c stretched to run from 0 to 1, their original spread, and its luminance by WCAG.
func analyse(c color.RGBA) (hue [3]float64, chroma, luminance float64) {
	low, weights := min(c.R, c.G, c.B), [3]float64{0.2126, 0.7152, 0.0722}
	chroma = float64(max(c.R, c.G, c.B) - low)
	for i, v := range [3]uint8{c.R, c.G, c.B} {
		hue[i] = float64(v-low) / max(1, chroma)
		luminance += weights[i] * math.Pow((float64(v)/0xff+0.055)/1.055, 2.4)
	}
	return hue, chroma, luminance
}
