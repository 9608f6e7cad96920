package chart

import (
	"slices"
	"strings"
)

// Tone is the meaning of a colour.
type Tone uint8

// The tones.
const (
	Plain Tone = iota
	Faint      // it is over, or does not matter now
	Strong
	Good // chosen, or proved safe
	Bad  // a violation and its evidence
	Lit  // the path of the current value
)

// Span is some words in one colour.
type Span struct {
	Text  string
	Tone  Tone
	Owner string // if set, the span has this node's colour instead of that of Tone
	Chip  bool   // the colour fills its background
	// IsOptional lets a table leave the span out of a cell rather than fold a column.
	IsOptional bool
}

// Text is a line of spans with a space between each two.
type Text []Span

// Say returns a text of one span, or of none if words is empty.
func Say(tone Tone, words string) Text { return Text(nil).And(tone, words) }

// And returns the text followed by words, which may be empty.
func (t Text) And(tone Tone, words string) Text { return t.With(Span{Text: words, Tone: tone}) }

// With returns the text followed by s, unless s is empty.
func (t Text) With(s Span) Text {
	if s.Text == "" {
		return t
	}
	return append(slices.Clip(t), s)
}

func (t Text) String() string {
	words := make([]string, len(t))
	for i, s := range t {
		words[i] = s.Text
	}
	return strings.Join(words, " ")
}

// Forms is one statement in several lengths, longest first.
type Forms []Text

// At returns the form for a level of detail, as Pick does.
func (f Forms) At(detail int) Text { return Pick(detail, f...) }

// Pick returns the alternative for a level of detail. The last one serves all remaining levels.
func Pick[T any](detail int, alternatives ...T) (picked T) {
	if len(alternatives) == 0 {
		return picked
	}
	return alternatives[min(detail, len(alternatives)-1)]
}

// Nothing is the text of a cell whose node takes no part.
const Nothing = "–"
