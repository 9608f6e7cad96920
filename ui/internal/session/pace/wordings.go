package pace

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
)

// A saved file has a scenario's narration and the user's notes in the same form. To tell them apart after the scenario
// is reworded, wordings.txt remembers each earlier text. A line has a scenario's name, the digests of its wordings with commas
// between them, and the hash of each paragraph that any of them has. A test keeps the file up to date.

// The numbers of hexadecimal digits that wordings.txt has of a digest and of a paragraph's hash.
const digestDigits, hashDigits = 8, 6

// findWording returns hashes that include those of all paragraphs in a wording of a scenario, if that wording is listed.
func findWording(name, digest string) (hashes []string, isListed bool) {
	_, line, _ := strings.Cut("\n"+wordings, "\n"+name+" ")
	line, _, _ = strings.Cut(line, "\n")
	digests, rest, _ := strings.Cut(line, " ")

	isListed = len(digest) >= digestDigits && slices.Contains(strings.Split(digests, ","), digest[:digestDigits])
	return strings.Fields(rest), isListed
}

func hashParagraph(paragraph string) string {
	sum := sha256.Sum256([]byte(paragraph))
	return hex.EncodeToString(sum[:])[:hashDigits]
}
