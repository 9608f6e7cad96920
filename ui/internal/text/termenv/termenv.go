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

// ImpliesBackground reports whether the background is known without asking the terminal.
func ImpliesBackground() bool { return os.Getenv("COLORFGBG") != "" || IsLinuxConsole() }

// HasLightBackground reports whether COLORFGBG names a light background. Its last field is the background's number
// among the 16 ANSI colours, as in "0;15".
func HasLightBackground() bool {
	const white, darkGrey, brightWhite = 7, 8, 15

	colours := os.Getenv("COLORFGBG")
	background, err := strconv.Atoi(colours[strings.LastIndex(colours, ";")+1:])
	return err == nil && background >= white && background <= brightWhite && background != darkGrey
}
