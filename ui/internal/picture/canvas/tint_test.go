package canvas

import (
	"fmt"
	"image/color"
	"math"
	"testing"

	"charm.land/lipgloss/v2"
	"github.com/charmbracelet/x/ansi"
)

// Whatever colour a user gives a node, its tint stands out from the ground, and text on it is readable.
func TestTintsAreVisibleAndReadable(t *testing.T) {
	tint := Hue0.Reverse().Shade()
	for _, base := range []*Theme{Dark(), Light()} {
		for n := range 256 {
			theme, err := base.With("hue1", fmt.Sprint(n))
			if err != nil {
				t.Fatal(err)
			}
			paper := theme.StyleBackground(tint)
			if text, fill := contrastRatio(theme.Foreground(tint), paper), contrastRatio(paper, theme.Background()); text < 4.5 || fill < 1.3 {
				t.Errorf("colour %d: contrast of the text = %.1f and of the tint %v = %.1f, want at least 4.5 and 1.3", n, text, paper, fill)
			}
		}
	}
}

func TestTintsAreSolidWithFewColoursAndOnAProjector(t *testing.T) {
	for _, theme := range []*Theme{Mono(), Dark().With16Colours(), Light().With16Colours(), Dark().ForProjector(), Light().ForProjector(), HighContrast(), HighContrastLight()} {
		if got, want := theme.SGR(Hue0.Reverse().Shade()), theme.SGR(Hue0.Reverse()); got != want {
			t.Errorf("SGR of a tint = %q, want the solid %q", got, want)
		}
	}
}

// That holds with 24-bit colours, and with the nearest of the 256.
func TestTextIsReadableOnTintsAndOnThePanel(t *testing.T) {
	check := func(theme *Theme, s Style) {
		for _, paper := range []color.Color{theme.StyleBackground(s), ansi.Convert256(theme.StyleBackground(s))} {
			if c := contrastRatio(theme.Foreground(s), paper); c < 4.5 {
				t.Errorf("style %#x has a contrast of %.1f on %v, want at least 4.5", s, c, paper)
			}
		}
	}
	for role := range Faint {
		check(Dark(), role.Shade())
		check(Dark(), role.Reverse().Shade())
		check(Light(), role.Reverse().Shade())
	}
}

func TestNodesHaveDifferentTints(t *testing.T) {
	for _, theme := range []*Theme{Dark(), Light()} {
		owners := map[ansi.IndexedColor]Style{}
		for hue := Hue0; hue <= Hue4; hue++ {
			tint := ansi.Convert256(theme.StyleBackground(hue.Reverse().Shade()))
			if other, isTaken := owners[tint]; isTaken {
				t.Errorf("%s and %s have the tint %d", roleNames[other-1], roleNames[hue-1], tint)
			}
			owners[tint] = hue
		}
	}
}

func TestWarningsFollowTheUsersAccentUnlessTheyHaveAColour(t *testing.T) {
	const accent, own = "\x1b[38;5;33m", "\x1b[38;5;208m"
	for _, c := range []struct {
		colours [][2]string
		want    string
	}{
		{[][2]string{{"select", "33"}}, accent},
		{[][2]string{{"select", "33"}, {"fresh", "208"}}, own},
		{[][2]string{{"fresh", "208"}, {"select", "33"}}, own},
	} {
		theme := Dark()
		for _, colour := range c.colours {
			theme, _ = theme.With(colour[0], colour[1])
		}
		if got, few := theme.SGR(Fresh), theme.With16Colours().SGR(Fresh); got != c.want || few != c.want {
			t.Errorf("%v: SGR(Fresh) = %q, and with 16 colours %q, want %q", c.colours, got, few, c.want)
		}
	}
}

// A cast may be played in a terminal of any colour, and a user may switch the terminal's colours during a run.
func TestTextOnAFixedBackgroundHasAFixedColour(t *testing.T) {
	own, err := Dark().With("hue1", "#ff8700")
	if err != nil {
		t.Fatal(err)
	}
	themes := map[string]*Theme{"a user's": own}
	for _, name := range Themes() {
		themes[name], themes[name+", bright"] = Named(name), Named(name).ForProjector()
	}

	var unset color.Color = lipgloss.NoColor{}
	for name, theme := range themes {
		for role := range Faint {
			for _, s := range []Style{role.Shade(), role.Reverse(), role.Reverse().Shade()} {
				drawn := theme.Lipgloss(s)
				ink, paper := drawn.GetForeground(), drawn.GetBackground()
				if drawn.GetReverse() {
					ink, paper = paper, ink
				}
				if paper != unset && (ink == unset || contrastRatio(ink, paper) < 3.9) {
					t.Errorf("%s: style %#x is %v on %v, want a fixed and readable colour", name, s, ink, paper)
				}
			}
		}
	}
}

func TestNoneOfThreeNodesLooksChosen(t *testing.T) {
	chosen := perceivedLab(Dark().colours[Good], visionModels["full"])
	for hue := Hue0; hue <= Hue2; hue++ {
		node := perceivedLab(Dark().colours[hue], visionModels["full"])
		if got := math.Hypot(node[1]-chosen[1], node[2]-chosen[2]); got < 60 {
			t.Errorf("%s is %.0f from the colour of a chosen value, want at least 60", roleNames[hue-1], got)
		}
	}
}
