package network

import (
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/charmbracelet/x/ansi"

	"synod/internal/styled"
	"synod/ui/internal/text/textwidth"
)

// Style is a colour role with attributes.
type Style = styled.Style

// The colour roles and attributes that the network uses.
const (
	Plain      = styled.Plain
	Muted      = styled.Muted
	Faint      = styled.Faint
	Select     = styled.Select
	Danger     = styled.Danger
	Good       = styled.Good
	Fresh      = styled.Fresh
	Hue0       = styled.Hue0
	Hues       = styled.Hues
	Bold       = styled.Bold
	Filled     = styled.Filled
	Underlined = styled.Underlined
	Unbroken   = styled.Unbroken
	Arrow      = styled.Arrow
)

// Span is text in one style. Here it contains no control characters.
type Span = styled.Span

// Line is a sequence of spans.
type Line []Span

// Width returns the width of the line in cells.
func (l Line) Width() (cells int) {
	for _, s := range l {
		cells += Width(s.Text)
	}
	return cells
}

func (l Line) String() string {
	var b strings.Builder
	for _, s := range l {
		b.WriteString(s.Text)
	}
	return b.String()
}

// Width returns the width of a text in cells.
func Width(s string) int { return textwidth.Cells(s) }

// maxTextBytes bounds the work for a text that no card could show.
const maxTextBytes = 200

// sanitize returns s without characters that could move the cursor or reorder the line.
func sanitize(s string) string {
	if len(s) > maxTextBytes {
		s = s[:maxTextBytes] + "…"
	}
	s = strings.Map(func(r rune) rune {
		switch {
		case r == '\t' || r == '\n':
			return ' '
		case r == utf8.RuneError || unicode.IsControl(r) || (r > unicode.MaxASCII && unicode.In(r, unicode.Cf, unicode.Zl, unicode.Zp)):
			return -1
		}
		return r
	}, s)
	return strings.TrimLeftFunc(s, unicode.IsMark) // it would join the preceding span
}

// truncateText returns s, or as much of it as fits with an ellipsis.
func truncateText(s string, width int) string {
	if Width(s) <= width {
		return s
	}
	return ansi.Truncate(s, max(0, width), "…")
}

// truncate returns the line, or as much of it as fits with an ellipsis.
func (l Line) truncate(width int) Line {
	if l.Width() <= width {
		return l
	}
	var out Line
	for _, s := range l {
		if w := Width(s.Text); w < width {
			out, width = append(out, s), width-w
			continue
		}
		return append(out, Span{Text: truncateText(s.Text+"  ", width), Style: s.Style})
	}
	return out
}

// minIndentedWidth is the width below which wrapped lines look better without an indent.
const minIndentedWidth = 10

// wrap breaks the line at spaces, or within a word that is too long. Later lines are indented if there
// is room.
func (l Line) wrap(width int) []Line {
	if l.Width() <= width || width < 4 {
		return []Line{l}
	}

	const spansPerLine = 8 // usually enough, which saves growing each line
	lines, used := []Line{make(Line, 0, spansPerLine)}, 0
	add := func(s Span) {
		last := &lines[len(lines)-1]
		*last = append(*last, s)
		used += Width(s.Text)
	}
	startLine := func(indented bool) {
		lines = append(lines, make(Line, 0, spansPerLine))
		used = 0
		if indented {
			add(Span{Text: " "})
		}
	}

	for word := range l.words {
		switch w := word.Width(); {
		case used > 0 && used+1+w > width:
			startLine(w < width && width >= minIndentedWidth)
		case used > 0:
			add(Span{Text: " "})
		}
		for _, s := range word {
			for {
				head := prefixWithin(s.Text, width-used)
				fitsNoLine := head == "" && used <= 1 // not even one character fits after the indent
				if head == s.Text || fitsNoLine {
					break
				}
				add(Span{Text: head, Style: s.Style})
				s.Text = s.Text[len(head):]
				startLine(true)
			}
			add(s)
		}
	}
	return lines
}

// prefixWithin returns the longest prefix of s that fits into a width.
func prefixWithin(s string, width int) string {
	if Width(s) <= width {
		return s
	}

	for end := 0; end < len(s); {
		cluster, w := ansi.FirstGraphemeCluster(s[end:], ansi.GraphemeWidth)
		width -= w
		if width < 0 {
			return s[:end]
		}
		end += len(cluster)
	}
	return s
}

// longestWord returns the width of the longest word.
func (l Line) longestWord() (width int) {
	for word := range l.words {
		width = max(width, word.Width())
	}
	return width
}

// words yields the parts of the line between spaces. It runs for every frame, so it reuses one buffer: a
// word is valid only until the next.
func (l Line) words(yield func(word Line) bool) {
	word := make(Line, 0, len(l))
	for _, s := range l {
		if s.Style&Unbroken != 0 {
			word = append(word, s)
			continue
		}

		for s.Text != "" {
			part, rest, endsWord := strings.Cut(s.Text, " ")
			s.Text = rest
			if part != "" {
				word = append(word, Span{Text: part, Style: s.Style})
			}
			if endsWord && len(word) > 0 {
				if !yield(word) {
					return
				}
				word = word[:0]
			}
		}
	}

	if len(word) > 0 {
		yield(word)
	}
}

func spaces(n int) string { return strings.Repeat(" ", max(0, n)) }

func itoa(n int) string { return strconv.Itoa(n) }

func abs(n int) int { return max(n, -n) }
