package canvas

import (
	"image/color"
	"math"
	"testing"

	"github.com/charmbracelet/x/ansi"
)

// visionModels simulate colour vision: Machado, Oliveira and Fernandes 2009, severity 1.
var visionModels = map[string][9]float64{
	"full":         {1, 0, 0, 0, 1, 0, 0, 0, 1},
	"deuteranopia": {0.367322, 0.860646, -0.227968, 0.280085, 0.672501, 0.047413, -0.011820, 0.042940, 0.968881},
	"protanopia":   {0.152286, 1.052583, -0.204868, 0.114503, 0.786281, 0.099216, -0.003882, -0.048116, 1.051998},
}

// perceivedLab returns colour c under the vision model m, in L*a*b*.
func perceivedLab(c color.Color, m [9]float64) [3]float64 {
	r, g, b, _ := c.RGBA()
	in := [3]float64{linearize(r), linearize(g), linearize(b)}
	var rgb [3]float64
	for i := range 3 {
		rgb[i] = math.Max(0, math.Min(1, m[3*i]*in[0]+m[3*i+1]*in[1]+m[3*i+2]*in[2]))
	}
	x := labCurve((0.4124*rgb[0] + 0.3576*rgb[1] + 0.1805*rgb[2]) / 0.9505)
	y := labCurve(0.2126*rgb[0] + 0.7152*rgb[1] + 0.0722*rgb[2])
	z := labCurve((0.0193*rgb[0] + 0.1192*rgb[1] + 0.9505*rgb[2]) / 1.089)
	return [3]float64{116*y - 16, 500 * (x - y), 200 * (y - z)}
}

func linearize(v uint32) float64 {
	x := float64(v) / 0xffff
	if x <= 0.04045 {
		return x / 12.92
	}
	return math.Pow((x+0.055)/1.055, 2.4)
}

func labCurve(t float64) float64 {
	if t > 0.008856 {
		return math.Cbrt(t)
	}
	return 7.787*t + 16.0/116
}

// contrastRatio returns the contrast of two colours as defined by WCAG 2.2.
func contrastRatio(a, b color.Color) float64 {
	light := func(c color.Color) float64 {
		r, g, b, _ := c.RGBA()
		return 0.2126*linearize(r) + 0.7152*linearize(g) + 0.0722*linearize(b) + 0.05
	}
	x, y := light(a), light(b)
	return max(x, y) / min(x, y)
}

// With red-green colour blindness, the node hues, the meanings, and nodes against meanings remain
// distinguishable, and all are readable.
func TestThemesAreSafeForColourBlindEyes(t *testing.T) {
	const apart, alike, readable = 25, 13, 40
	for _, name := range []string{"dark", "light", "contrast", "contrast-light"} {
		theme := Named(name)
		background := 0.0
		if theme.light {
			background = 100
		}
		for sight, m := range visionModels {
			at := func(s Style) [3]float64 { return perceivedLab(theme.colours[s], m) }
			pairs := [][2]Style{{Good, Danger}, {Select, Danger}, {Select, Good}}
			for a := Hue0; a <= Hue4; a++ {
				for b := a + 1; b <= Hue4; b++ {
					pairs = append(pairs, [2]Style{a, b})
				}
			}
			far := len(pairs)
			for _, meaning := range []Style{Select, Danger, Good, Fresh} {
				for h := Hue0; h <= Hue4; h++ {
					pairs = append(pairs, [2]Style{meaning, h})
				}
			}
			for i, p := range pairs {
				a, b, least := at(p[0]), at(p[1]), float64(apart)
				if i >= far {
					least = alike
				}
				if d := math.Sqrt(sq(a[0]-b[0]) + sq(a[1]-b[1]) + sq(a[2]-b[2])); d < least {
					t.Errorf("%s, %s: %s and %s are %.0f apart, want at least %.0f", name, sight, roleNames[p[0]-1], roleNames[p[1]-1], d, least)
				}
			}
			for s := Frame; s < Faint; s++ {
				if l := at(s)[0]; math.Abs(l-background) < readable {
					t.Errorf("%s, %s: %s is too near the background", name, sight, roleNames[s-1])
				}
			}
		}
	}
}

func TestNoNodeLooksLikePlainText(t *testing.T) {
	for hue := Hue0; hue <= Hue4; hue++ {
		if lab := perceivedLab(Dark().colours[hue], visionModels["full"]); math.Hypot(lab[1], lab[2]) < 25 {
			t.Errorf("%s is nearly grey or white: %.0f", roleNames[hue-1], lab)
		}
	}
}

// Text has the contrast that WCAG 1.4.3 requires, also in exported pictures.
func TestThemesHaveContrast(t *testing.T) {
	for _, name := range []string{"dark", "light", "contrast", "contrast-light"} {
		theme := Named(name)
		for s := Frame; s < Faint; s++ {
			if c := contrastRatio(theme.colours[s], theme.Background()); c < 4.5 {
				t.Errorf("%s: %s has a contrast of %.1f:1, want at least 4.5:1", name, roleNames[s-1], c)
			}
			if c := contrastRatio(theme.Foreground(s.Shade()), theme.shade); c < 4.5 {
				t.Errorf("%s: shaded %s has a contrast of %.1f:1, want at least 4.5:1", name, roleNames[s-1], c)
			}
		}
	}
}

func sq(x float64) float64 { return x * x }

// palettes are the default 16 colours of the Linux console and of xterm.
var palettes = map[string][16]uint32{
	"console": {0, 0xaa0000, 0x00aa00, 0xaa5500, 0x0000aa, 0xaa00aa, 0x00aaaa, 0xaaaaaa, 0x555555, 0xff5555, 0x55ff55, 0xffff55, 0x5555ff, 0xff55ff, 0x55ffff, 0xffffff},
	"xterm":   {0, 0xcd0000, 0x00cd00, 0xcdcd00, 0x0000ee, 0xcd00cd, 0x00cdcd, 0xe5e5e5, 0x7f7f7f, 0xff0000, 0x00ff00, 0xffff00, 0x5c5cff, 0xff00ff, 0x00ffff, 0xffffff},
}

// With 16 colours everything is readable on a dark background, and on a light one all but the
// fourth and fifth hues.
func TestSixteenColoursAreReadable(t *testing.T) {
	const readable = 39
	for name, must := range map[string][]Style{
		"dark": {Frame, Muted, Select, Danger, Good, Fresh, Hue0, Hue1, Hue2, Hue3, Hue4}, "light": {Frame, Muted, Select, Danger, Good, Fresh, Hue0, Hue1, Hue2},
	} {
		theme, background := Named(name).With16Colours(), 0.0
		if theme.light {
			background = 100
		}
		for _, s := range must {
			c := theme.colours[s]
			if c == nil {
				continue // the terminal's default colour
			}
			for terminal, palette := range palettes {
				v := palette[c.(ansi.BasicColor)]
				for sight, m := range visionModels {
					if l := perceivedLab(color.RGBA{uint8(v >> 16), uint8(v >> 8), uint8(v), 0xff}, m)[0]; math.Abs(l-background) < readable {
						t.Errorf("%s, %s, %s: %s is too near the background", name, terminal, sight, roleNames[s-1])
					}
				}
			}
		}
	}
}

// Even if bold is drawn as bright, the first two hues differ from every meaning.
func TestSixteenColoursSeparateNodesFromMeanings(t *testing.T) {
	for _, name := range []string{"dark", "light"} {
		colours := Named(name).With16Colours().colours
		meaning := map[ansi.BasicColor]Style{}
		for _, s := range []Style{Select, Danger, Good, Fresh} {
			if c := colours[s]; c != nil {
				meaning[c.(ansi.BasicColor)%8] = s
			}
		}
		for h := Hue0; h <= Hue1; h++ {
			if s, taken := meaning[colours[h].(ansi.BasicColor)%8]; taken {
				t.Errorf("%s: %s looks like %s", name, roleNames[h-1], roleNames[s-1])
			}
		}
	}
}

func TestSixteenColoursKeepOverrides(t *testing.T) {
	mine, err := Dark().With("danger", "#ff8700")
	if err != nil {
		t.Fatal(err)
	}
	theme := mine.With16Colours()
	if got := theme.SGR(Danger); got != "\x1b[38;2;255;135;0m" {
		t.Errorf("SGR(Danger) = %q, want the user's #ff8700", got)
	}
	if got := theme.SGR(Frame); got != "" {
		t.Errorf("SGR(Frame) = %q, want the default colour, since a grey may become black", got)
	}
	if got := Mono().With16Colours().SGR(Danger); got != "" {
		t.Errorf("SGR(Danger) = %q in Mono, want none", got)
	}
}

func TestThemeOverrides(t *testing.T) {
	theme, err := Mono().With("danger", "#ff8700")
	if err != nil {
		t.Fatal(err)
	}
	if got := theme.SGR(Danger); got != "\x1b[38;2;255;135;0m" {
		t.Errorf("SGR(Danger) = %q, want the user's #ff8700", got)
	}
	if got := theme.SGR(Good); got != "" {
		t.Errorf("SGR(Good) = %q in Mono, want none", got)
	}
	for _, bad := range [][2]string{{"dangr", "1"}, {"danger", "256"}, {"danger", "#12"}, {"danger", "-1"}, {"danger", ""}} {
		if _, err := Dark().With(bad[0], bad[1]); err == nil {
			t.Errorf("%v is accepted", bad)
		}
	}
}

// Idle links are quieter than any text, yet visible to everybody. They carry no information that a
// label does not repeat, so they need only come close to the contrast that WCAG asks of graphics.
func TestFaintLinesAreVisibleAndQuiet(t *testing.T) {
	for _, name := range []string{"dark", "light", "contrast", "contrast-light"} {
		theme := Named(name)
		faint, muted := contrastRatio(theme.colours[Faint], theme.Background()), contrastRatio(theme.colours[Muted], theme.Background())
		if faint < 2.9 || faint >= muted {
			t.Errorf("%s: contrast of faint lines = %.1f, want from 2.9 to below the %.1f of muted text", name, faint, muted)
		}
	}
}

func TestShadeKeepsTextReadableAndYieldsToFewColours(t *testing.T) {
	for _, theme := range []*Theme{Dark(), Light(), HighContrast(), HighContrastLight()} {
		for _, s := range []Style{Plain, Muted, Danger, Good, Hue0, Hue1, Hue2, Hue3, Hue4} {
			if ratio := contrastRatio(theme.Foreground(s.Shade()), theme.StyleBackground(s.Shade())); ratio < 4.5 {
				t.Errorf("role %d on its shade has a contrast of %.1f, want at least 4.5", s, ratio)
			}
		}
		if theme.SGR(Hue0.Shade()) == theme.SGR(Hue0) {
			t.Error("a shaded style has no background")
		}
	}
	for _, theme := range []*Theme{Mono(), Dark().With16Colours(), Light().With16Colours()} {
		if got, want := theme.SGR(Hue0.Shade()), theme.SGR(Hue0); got != want {
			t.Errorf("SGR of a shaded style = %q, want %q", got, want)
		}
	}
}
