// Package textwidth measures text in terminal cells. A character of ambiguous width always takes one cell, so that
// exports are the same everywhere. The widths of package ansi depend on RUNEWIDTH_EASTASIAN instead.
package textwidth

import (
	"strings"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"
	"github.com/clipperhouse/displaywidth"
)

// Cells returns the number of cells that s takes.
func Cells(s string) int {
	cells := 0
	for i := 0; i < len(s); cells++ {
		if b := s[i]; b >= ' ' && b < 0x7f {
			i++
			continue
		}
		n := SimpleGlyphLen(s[i:])
		if n == 0 {
			// Like an invalid byte, NUL has no width and ends a cluster. Unlike it, NUL survives Strip.
			return displaywidth.String(ansi.Strip(strings.ToValidUTF8(s, "\x00")))
		}
		i += n
	}
	return cells
}

// FirstCluster returns the first grapheme cluster of s, and the number of cells that it takes.
func FirstCluster(s string) (cluster string, cells int) {
	clusters := displaywidth.StringGraphemes(s)
	if !clusters.Next() {
		return "", 0
	}
	return clusters.Value(), clusters.Width()
}

// SimpleGlyphLen returns the length in bytes of the first character of s if it is known to be one
// cell wide and not to combine with others of its kind, and otherwise 0. It lets common characters
// skip grapheme segmentation.
func SimpleGlyphLen(s string) int {
	if b := s[0]; b < utf8.RuneSelf {
		if b < ' ' || b == 0x7f {
			return 0
		}
		return 1
	}
	r, n := utf8.DecodeRuneInString(s)
	switch {
	case r >= 0x2010 && r <= 0x2027, // dashes, quotes, bullets, …
		r >= 0x2500 && r <= 0x25fc, // lines, blocks, shapes
		r >= 0x2800 && r <= 0x28ff, // braille
		r >= 0x2190 && r <= 0x2199, // arrows
		r >= 0xc0 && r <= 0x17f,    // accented Latin letters
		isPictureSymbol(r):
		return n
	}
	return 0
}

// isPictureSymbol reports whether r is one of the one-cell marks and superscript digits that the pictures use.
func isPictureSymbol(r rune) bool {
	switch r {
	case '·', '§', '★', '✓', '✗', '♛', '♥', '✂', '≠', '⊘',
		'⁰', '¹', '²', '³', '⁴', '⁵', '⁶', '⁷', '⁸', '⁹':
		return true
	}
	return false
}
