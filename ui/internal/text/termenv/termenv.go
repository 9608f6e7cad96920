// Package termenv reads what the environment says about the terminal.
package termenv

import (
	"cmp"
	"os"
	"strconv"
	"strings"
)

// HasWideSymbols reports whether the terminal is declared to draw characters of ambiguous width in two cells.
func HasWideSymbols() bool {
	isAmbiguousWide, _ := strconv.ParseBool(os.Getenv("RUNEWIDTH_EASTASIAN"))
	return isAmbiguousWide
}

// HasLegacyCharset reports whether the locale names a character set other than UTF-8. A locale that names none, such as
// C, is common in containers, whose terminals do understand UTF-8.
func HasLegacyCharset() bool {
	locale := cmp.Or(os.Getenv("LC_ALL"), os.Getenv("LC_CTYPE"), os.Getenv("LANG")) // as in de_DE.ISO-8859-15@euro
	locale, _, _ = strings.Cut(locale, "@")
	_, charset, _ := strings.Cut(locale, ".")
	isUTF8 := strings.EqualFold(charset, "UTF-8") || strings.EqualFold(charset, "UTF8")

	return charset != "" && !isUTF8
}

// IsLinuxConsole reports whether the terminal is the Linux console, whose fonts draw ★, ✓, ◉ and □ alike.
func IsLinuxConsole() bool { return os.Getenv("TERM") == "linux" }

// IsGNUScreen reports whether the terminal is GNU screen, which shows a painted background only in patches, because it
// erases cells without their colour.
func IsGNUScreen() bool { return os.Getenv("STY") != "" }

// MayReduceColours reports whether the terminal is GNU screen without 256 colours. It accepts those all the same, but
// turns pink and orange into the red of a crash.
func MayReduceColours() bool {
	return IsGNUScreen() && !strings.Contains(os.Getenv("TERM"), "256color")
}

// KeepsOwnBackground reports whether to leave the background unpainted even if the terminal does not report it. Either
// the environment tells its colour, or the terminal cannot paint it.
func KeepsOwnBackground() bool {
	_, isKnown := declaredBackground()
	return isKnown || IsLinuxConsole() || IsGNUScreen()
}

// HasLightBackground reports whether COLORFGBG names a light background.
func HasLightBackground() bool {
	const white, darkGrey, brightWhite = 7, 8, 15

	background, isKnown := declaredBackground()
	return isKnown && background >= white && background <= brightWhite && background != darkGrey
}

// declaredBackground returns the last field of COLORFGBG, which is the background's number among the ANSI colours, as
// in "0;15". A terminal whose background is none of them writes "default".
func declaredBackground() (colour int, isKnown bool) {
	colours := os.Getenv("COLORFGBG")
	colour, err := strconv.Atoi(colours[strings.LastIndex(colours, ";")+1:])
	return colour, err == nil
}
