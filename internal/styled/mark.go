package styled

import "strings"

// The marks that mean the same in every protocol. They are the values of fields such as FactKind.Glyph
// and Event.Mark.
const (
	Star  = "★" // decided, or reached
	Check = "✓" // known, or holding
	Cross = "✗" // violated, or out of reach
)

// CutMark splits a text into its leading mark, if it has one, and its words. It is only for texts whose
// released form starts with the mark: an author's note, Session.Goal and a comparison's answer. Other code
// keeps a mark apart from its words.
func CutMark(text string) (mark, words string) {
	mark, words, _ = strings.Cut(text, " ")
	if mark != Star && mark != Check && mark != Cross {
		return "", text
	}
	return mark, words
}
