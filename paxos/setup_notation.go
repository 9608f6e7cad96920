package paxos

import (
	"fmt"
	"regexp"
	"strings"

	"synod/engine"
)

// Words of the parameter notation, besides an entry such as 10.P1:10.
const (
	namedBallots  = "named"  // 3.P1
	dottedBallots = "dotted" // 3.1
)

var (
	ballotText  = regexp.MustCompile(`\b\d+\.P\d\b`)
	ballotAlias = regexp.MustCompile(`^(\d+\.P\d):(\d{1,7}(?:\.\d)?)$`)
)

// parseNotation returns the [engine.Setup.Notation] that shows ballots as a figure numbers them, or nil.
// A figure with plain numbers lists its ballots, so that another proposer's ballot of the same round
// still looks different.
func parseNotation(words []string) (func(string) string, error) {
	aliases, isDotted := map[string]string{}, false
	for _, word := range words {
		switch m := ballotAlias.FindStringSubmatch(word); {
		case word == namedBallots:
		case word == dottedBallots:
			isDotted = true
		case m != nil:
			aliases[m[1]] = m[2]
		default:
			return nil, &engine.ConfigError{Key: "params", Item: "notation",
				Err: fmt.Errorf("'%s' is not a notation for ballots; expected named, dotted, or a ballot and its number, such as 10.P1:10", word)}
		}
	}
	if !isDotted && len(aliases) == 0 {
		return nil, nil
	}
	format := func(b string) string {
		switch {
		case aliases[b] != "":
			return aliases[b]
		case isDotted:
			return strings.Replace(b, "P", "", 1)
		}
		return b
	}
	return func(text string) string { return ballotText.ReplaceAllStringFunc(text, format) }, nil
}

// sharesNumber reports whether a notation gives two ballots the same number.
func sharesNumber(words []string) bool {
	ballots := map[string]string{} // by number
	for _, word := range words {
		m := ballotAlias.FindStringSubmatch(word)
		if m == nil {
			continue
		}
		if other := ballots[m[2]]; other != "" && other != m[1] {
			return true
		}
		ballots[m[2]] = m[1]
	}
	return false
}
