package canvas

import (
	"testing"

	"github.com/charmbracelet/x/ansi"

	"synod/ui/internal/text/textwidth"
)

// The fast path agrees with the library on widths and cluster boundaries.
func TestSimpleGlyphsAgreeWithLibrary(t *testing.T) {
	var singles []string
	for r := rune(' '); r < 0x3000; r++ {
		if s := string(r); textwidth.SimpleGlyphLen(s) == len(s) {
			singles = append(singles, s)
		}
	}
	if len(singles) < 500 {
		t.Fatalf("the fast path covers %d characters, want at least 500", len(singles))
	}
	for i, s := range singles {
		next := singles[(i*7+1)%len(singles)]
		if w := ansi.StringWidth(s); w != 1 {
			t.Errorf("%q takes %d cells, want 1", s, w)
		}
		if cluster, _ := ansi.FirstGraphemeCluster(s+next, ansi.GraphemeWidth); cluster != s {
			t.Errorf("%q and %q are one character", s, next)
		}
	}
}

// Width must agree with ansi.StringWidth.
func FuzzWidth(f *testing.F) {
	for _, s := range []string{"", "plain", "P1─1a 1.P1▸", "★ chosen: 梨", "e\u0301", "▸\ufe0f",
		"\x1b[31mred\x1b[m", "a\tb\r\n", "🇫🇷🇫", "\xff\xfe", "\u200d·", "«é»"} {
		f.Add(s)
	}
	f.Fuzz(func(t *testing.T, s string) {
		if got, want := textwidth.Cells(s), ansi.StringWidth(s); got != want {
			t.Errorf("textwidth.Cells(%q) = %d, want %d", s, got, want)
		}
	})
}
