package canvas

import (
	"fmt"
	"image/color"
	"slices"
	"strconv"
	"strings"
	"sync/atomic"

	"github.com/charmbracelet/x/ansi"

	"synod/internal/usertext"
)

// roleNames are the names of the roles after Plain, as used in the settings.
var roleNames = []string{"frame", "muted", "select", "danger", "good", "fresh", "hue1", "hue2", "hue3", "hue4", "hue5", "faint"}

// Themes returns the names of the built-in themes.
func Themes() []string { return []string{"dark", "light", "contrast", "contrast-light", "mono"} }

// Named returns the built-in theme with that name, or nil.
func Named(name string) *Theme {
	switch name {
	case "dark":
		return Dark()
	case "light":
		return Light()
	case "contrast":
		return HighContrast()
	case "contrast-light":
		return HighContrastLight()
	case "mono":
		return Mono()
	}
	return nil
}

// HighContrast returns a theme for dark backgrounds and weak projectors, with only the brightest
// colours.
func HighContrast() *Theme {
	return Theme{projected: true, shade: mustParseColour("235"),
		colours: newPalette("255", "255", "226", "202", "120", "229", "147", "184", "225", "42", "135", "247")}.withNewCache()
}

// HighContrastLight is like HighContrast, for light backgrounds.
func HighContrastLight() *Theme {
	return Theme{light: true, projected: true, shade: mustParseColour("255"),
		colours: newPalette("16", "16", "127", "124", "23", "89", "21", "130", "54", "29", "52", "242")}.withNewCache()
}

// With16Colours returns t for a terminal with 16 colours, keeping the user's overrides. The colours are
// fixed, because the nearest match for a grey is often unreadable. Many such terminals draw bold
// text in the bright variant of its colour, so the first nodes share neither variant with a
// meaning. On a light background few colours are readable, and weight and symbols alone show what
// is selected, new or holding.
func (t *Theme) With16Colours() *Theme {
	few := [numRoles]color.Color{
		nil, nil, nil, ansi.BrightYellow, ansi.BrightRed, ansi.BrightGreen, ansi.BrightYellow,
		ansi.BrightCyan, ansi.BrightMagenta, ansi.Yellow, ansi.BrightBlue, ansi.Cyan,
	}
	if t.light {
		few = [numRoles]color.Color{
			nil, nil, nil, nil, ansi.Red, nil, nil,
			ansi.Blue, ansi.Magenta, ansi.BrightBlack, ansi.Cyan, ansi.Green,
		}
	}
	for s := range numRoles {
		if t.mono || t.overridden[s] || (s == Fresh && t.overridden[Select]) {
			few[s] = t.colours[s]
		}
	}
	return Theme{colours: few, light: t.light, overridden: t.overridden, mono: t.mono, dims: t.dims ||
		t.colours[Muted] != nil}.withNewCache()
}

// With returns a copy of t in which role has the colour value: 0 to 255, or #rrggbb. The role "fresh" follows "select"
// until it gets a colour of its own.
func (t *Theme) With(role, value string) (*Theme, error) {
	i := slices.Index(roleNames, role)
	if i < 0 {
		return nil, fmt.Errorf("there is no '%s' to colour; expected %s", role, usertext.Nearest(role, roleNames))
	}
	c, err := parseColour(value)
	if err != nil {
		return nil, err
	}
	other := *t
	changed := Style(i + 1)
	other.overridden[changed], other.colours[changed], other.tints[changed] = true, c, nil
	if changed == Select && !t.overridden[Fresh] { // themes rely on their accent to colour warnings too
		other.colours[Fresh], other.tints[Fresh] = c, nil
	}
	return other.withNewCache(), nil
}

func parseColour(value string) (ansi.Color, error) {
	if hex, ok := strings.CutPrefix(value, "#"); ok && len(hex) == 6 {
		if n, err := strconv.ParseUint(hex, 16, 32); err == nil {
			return color.RGBA{uint8(n >> 16), uint8(n >> 8), uint8(n), 0xff}, nil
		}
	}
	if n, err := strconv.ParseUint(value, 10, 8); err == nil {
		return ansi.IndexedColor(n), nil
	}
	return nil, fmt.Errorf("'%s' is not a colour; expected a number from 0 to 255, or one such as \"#ff8700\"", value)
}

// mustParseColour is parseColour for the built-in themes.
func mustParseColour(value string) ansi.Color {
	c, err := parseColour(value)
	if err != nil {
		panic(err)
	}
	return c
}

// Theme maps each role to a colour, and each style to its SGR escape sequence.
type Theme struct {
	colours [numRoles]color.Color
	codes   *[numRoles * attributeCombos]atomic.Value // the cached results of SGR
	mono    bool                                      // no colours except the user's overrides
	// behind shaded styles, or nil; grey, because 256 colours include no dim hues
	shade       color.Color
	tints       [numRoles]color.Color // behind tints, where chosen by hand; findTint finds the others
	dims        bool                  // it has no grey, and uses the faint attribute instead
	projected   bool                  // tints are solid, to carry to the back row
	boldColours bool                  // coloured text is bold, for the same reason
	light       bool                  // for light backgrounds
	overridden  [numRoles]bool        // the roles that the user has overridden
}

// IsLight reports whether the theme is for a light background.
func (t *Theme) IsLight() bool { return t.light }

// Background returns the background colour for exported pictures.
func (t *Theme) Background() color.RGBA {
	if t.light {
		return lightBackground
	}
	return darkBackground
}

// Foreground returns the foreground colour of a style in exported pictures.
func (t *Theme) Foreground(s Style) color.RGBA {
	switch c := t.inkOf(t.resolve(s)); {
	case c != nil:
		return color.RGBAModel.Convert(c).(color.RGBA)
	case t.light:
		return lightForeground
	}
	return darkForeground
}

// StyleBackground returns the background colour of a style that is not a solid fill, in exported pictures.
func (t *Theme) StyleBackground(s Style) color.RGBA {
	if c := t.paperOf(t.resolve(s)); c != nil {
		return color.RGBAModel.Convert(c).(color.RGBA)
	}
	return t.Background()
}

// withNewCache returns a copy of t with an empty SGR cache.
func (t Theme) withNewCache() *Theme {
	t.codes = new([numRoles * attributeCombos]atomic.Value)
	return &t
}

// SGR returns the escape sequence that switches s on, or "" if none is needed.
func (t *Theme) SGR(s Style) string {
	at := &t.codes[s.cacheIndex()]
	if code, isCached := at.Load().(string); isCached {
		return code
	}
	code := t.formatSGR(s)
	at.Store(code)
	return code
}

// ForProjector returns t without grey text, without tints, with stronger lines and with coloured text in bold, for a projector.
func (t *Theme) ForProjector() *Theme {
	b := *t
	b.dims, b.projected, b.boldColours = false, true, t.shade != nil
	b.colours[Frame], b.colours[Muted], b.colours[Faint] = nil, nil, t.colours[Frame]
	return b.withNewCache()
}

// attributeCombos is the number of combinations of bold, reverse, underline and shade.
const attributeCombos = 16

// newPalette assigns colours to the roles after Plain, in order.
func newPalette(names ...string) (p [numRoles]color.Color) {
	for i, name := range names {
		p[i+1] = mustParseColour(name)
	}
	return p
}

// Dark returns the default theme for dark backgrounds. Like all built-in themes it is tested for
// red-green colour blindness.
func Dark() *Theme {
	// The 256 colours have no dark orange and no calm dark blue. A terminal with only those takes the nearest.
	tints := [numRoles]color.Color{
		Select: mustParseColour("53"), Hue0: mustParseColour("#1d459c"), Hue1: mustParseColour("#853c10"), Hue3: mustParseColour("23"),
	}
	colours := newPalette("246", "248", "206", "203", "121", "228", "75", "214", "175", "123", "180", "242")
	return Theme{shade: mustParseColour("235"), tints: tints, colours: colours}.withNewCache()
}

// Light returns the default theme for light backgrounds.
func Light() *Theme {
	return Theme{light: true, shade: mustParseColour("255"),
		colours: newPalette("240", "241", "127", "124", "23", "89", "27", "130", "54", "29", "52", "246")}.withNewCache()
}

// Mono returns a theme without colours. Weight and glyphs carry the same information.
func Mono() *Theme { return Theme{mono: true, dims: true}.withNewCache() }

// The default background and foreground colours of exported pictures. A terminal has its own.
var (
	darkBackground, darkForeground   = color.RGBA{0x16, 0x19, 0x1f, 0xff}, color.RGBA{0xe4, 0xe6, 0xea, 0xff}
	lightBackground, lightForeground = color.RGBA{0xff, 0xff, 0xff, 0xff}, color.RGBA{0x1b, 0x1f, 0x24, 0xff}
)
