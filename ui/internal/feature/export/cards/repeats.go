package cards

import (
	"slices"
	"strings"

	"synod/internal/prose"
)

// A card's title, caption, outcomes and reason are worded separately, so they may share a sentence. The card prints it
// only where it comes first.

// sentenceSet holds the sentences that a card has printed so far, without their full stops and an outcome's arrow.
type sentenceSet map[string]bool

// add adds the sentences of text, and returns the text without those that the set had already.
func (printed sentenceSet) add(text string) string {
	var rest []string
	for sentence := range prose.Sentences(text) {
		key := strings.TrimPrefix(strings.TrimRight(sentence, "."), "→ ")
		if !printed[key] {
			rest = append(rest, sentence)
		}
		printed[key] = true
	}
	return strings.Join(rest, " ")
}

// sentencesOfTitle returns the sentences of a title, which may join several chapters.
func sentencesOfTitle(title string) sentenceSet {
	printed := sentenceSet{}
	for chapter := range strings.SplitSeq(title, " · ") {
		printed.add(chapter)
	}
	return printed
}

// DropRepeatedSentences removes from the outcomes and the reason of c what the card has said before.
func (c *Card) DropRepeatedSentences() {
	printed := sentencesOfTitle(c.Title)
	printed.add(c.Text)

	for i := range c.Outcomes {
		c.Outcomes[i].Text = printed.add(c.Outcomes[i].Text)
	}
	c.Outcomes = slices.DeleteFunc(c.Outcomes, func(r Remark) bool { return r.Text == "" })
	c.Why = printed.add(c.Why)
}
