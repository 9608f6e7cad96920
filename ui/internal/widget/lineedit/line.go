// Package lineedit is a single-line text editor with the usual terminal (readline) keys. It edits whole
// grapheme clusters.
package lineedit

import (
	"strings"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"synod/ui/internal/text/textwidth"
)

// Longest is the maximum length of a line in runes. It keeps every key fast, whatever is pasted.
const Longest = 4_000

// Line is a text with a cursor, which is always on a cluster boundary. The zero value is an empty
// line.
type Line struct {
	text string
	at   int // the cursor, in bytes
}

// String returns the text.
func (l *Line) String() string { return l.text }

// Split returns the text before and after the cursor.
func (l *Line) Split() (before, after string) { return l.text[:l.at], l.text[l.at:] }

// Set replaces the text and puts the cursor at its end.
func (l *Line) Set(text string) {
	*l = Line{}
	l.Insert(text)
}

// Insert inserts text at the cursor, and returns the part that did not fit.
func (l *Line) Insert(text string) (left string) {
	space := Longest - utf8.RuneCountInString(l.text)
	for i := range text {
		space--
		if space < 0 {
			text, left = text[:i], text[i:]
			break
		}
	}
	l.replace(l.at, l.at, text)
	return left
}

// replace replaces the bytes [from, to) by text, and puts the cursor on the first cluster boundary
// at or after its end.
func (l *Line) replace(from, to int, text string) {
	l.text = l.text[:from] + text + l.text[to:]
	for l.at = 0; l.at < from+len(text); {
		l.at = l.nextBoundary()
	}
}

// motion returns the position that a key leads to from the cursor.
type motion func(*Line) int

// moveKeys move the cursor, and deleteKeys delete the text that the same motion would cross.
var (
	moveKeys = map[string]motion{
		"left": (*Line).prevBoundary, "ctrl+b": (*Line).prevBoundary, "right": (*Line).nextBoundary, "ctrl+f": (*Line).nextBoundary,
		"home": (*Line).lineStart, "ctrl+a": (*Line).lineStart, "end": (*Line).lineEnd, "ctrl+e": (*Line).lineEnd,
		"ctrl+left": (*Line).prevWordStart, "alt+left": (*Line).prevWordStart, "alt+b": (*Line).prevWordStart,
		"ctrl+right": (*Line).nextWordEnd, "alt+right": (*Line).nextWordEnd, "alt+f": (*Line).nextWordEnd,
	}
	deleteKeys = map[string]motion{
		"backspace": (*Line).prevBoundary, "ctrl+h": (*Line).prevBoundary, "delete": (*Line).nextBoundary, "ctrl+d": (*Line).nextBoundary,
		"ctrl+u": (*Line).lineStart, "ctrl+k": (*Line).lineEnd,
		"ctrl+w": (*Line).prevWordStart, "alt+backspace": (*Line).prevWordStart, "ctrl+backspace": (*Line).prevWordStart,
		"alt+d": (*Line).nextWordEnd, "alt+delete": (*Line).nextWordEnd, "ctrl+delete": (*Line).nextWordEnd,
	}
)

// Key applies the named key, such as "ctrl+w", and reports whether it is an editing key.
func (l *Line) Key(name string) bool {
	if to := moveKeys[name]; to != nil {
		l.at = to(l)
		return true
	}
	if to := deleteKeys[name]; to != nil {
		other := to(l)
		l.replace(min(l.at, other), max(l.at, other), "")
		return true
	}
	return false
}

func (l *Line) lineStart() int    { return 0 }
func (l *Line) lineEnd() int      { return len(l.text) }
func (l *Line) nextBoundary() int { return l.at + len(firstCluster(l.text[l.at:])) }

func (l *Line) prevBoundary() int {
	last := 0
	for i := 0; i < l.at; i += len(firstCluster(l.text[i:])) {
		last = i
	}
	return last
}

// prevWordStart returns the start of the word that the cursor is in or after.
func (l *Line) prevWordStart() int {
	start, within := 0, false
	for i := 0; i < l.at; {
		c := firstCluster(l.text[i:])
		if !within && !isBlank(c) {
			start = i
		}
		within = !isBlank(c)
		i += len(c)
	}
	return start
}

// nextWordEnd returns the end of the word that the cursor is in or before.
func (l *Line) nextWordEnd() int {
	within := false
	for i := l.at; i < len(l.text); {
		c := firstCluster(l.text[i:])
		if within && isBlank(c) {
			return i
		}
		within = within || !isBlank(c)
		i += len(c)
	}
	return len(l.text)
}

func isBlank(character string) bool { return strings.TrimSpace(character) == "" }

// Window returns the part of the line to show in the given number of cells, and the cursor's column
// in it. A long line scrolls by half a window. If the line continues to the right, text is slightly
// wider than the window.
func (l *Line) Window(cells int) (text string, cursor int) {
	cells = max(cells, 1)
	from, hidden, cursor := 0, 0, textwidth.Cells(l.text[:l.at])
	if over := cursor - cells; over >= 0 {
		half := max(1, cells/2)
		for hide := (over/half+1)*half + 1; hidden < hide && from < l.at; {
			c := firstCluster(l.text[from:])
			from, hidden = from+len(c), hidden+textwidth.Cells(c)
		}
		text, cursor = "…", min(cursor-hidden+1, cells-1)
	}
	to := from
	for seen := 0; to < len(l.text) && seen <= cells; {
		c := firstCluster(l.text[to:])
		to, seen = to+len(c), seen+textwidth.Cells(c)
	}
	return text + l.text[from:to], cursor
}

// firstCluster returns the first grapheme cluster of text.
func firstCluster(text string) string {
	if len(text) < 2 || (text[0] < utf8.RuneSelf && text[1] < utf8.RuneSelf) {
		return text[:min(1, len(text))]
	}
	c, _ := ansi.FirstGraphemeCluster(text, ansi.GraphemeWidth)
	return c
}
