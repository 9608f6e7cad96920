// Package shellword quotes file names and other arguments in the commands that synod suggests.
package shellword

import (
	"regexp"
	"strings"
)

// safeWord matches a word that needs no quoting.
var safeWord = regexp.MustCompile(`^[\w./=:@%+,-]+$`)

// Quote quotes word for a shell if necessary. It prefers double quotes, which also work in the Windows command
// prompt, unless word has characters that are special inside them.
func Quote(word string) string {
	if safeWord.MatchString(word) {
		return word
	}

	const specialInDoubleQuotes = "\"$`\\!%"
	withoutNotEqual := strings.ReplaceAll(word, "!=", "") // no shell expands the ! of the operator !=
	if !strings.ContainsAny(withoutNotEqual, specialInDoubleQuotes) {
		return `"` + word + `"`
	}

	const escapedQuote = `'\''` // close the quotes, add an escaped quote, and reopen them
	return "'" + strings.ReplaceAll(word, "'", escapedQuote) + "'"
}

// QuotePath is Quote for a path, whose leading ~/ the shell has to expand.
func QuotePath(path string) string {
	if rest, isAtHome := strings.CutPrefix(path, "~/"); isAtHome {
		return "~/" + Quote(rest)
	}
	return Quote(path)
}
