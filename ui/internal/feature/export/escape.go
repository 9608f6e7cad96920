package export

import (
	"fmt"
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"synod/ui/internal/narrate"
	"synod/ui/internal/text/fallback"
	"synod/ui/internal/text/textwidth"
)

// markdownEscaper escapes text so that every Markdown renderer shows it as written, with URLs as
// links. It escapes only where necessary, since many people read the Markdown source.
type markdownEscaper struct {
	ascii bool // write only ASCII
}

// escapeText escapes s for any position in a line.
func (p markdownEscaper) escapeText(s string) string {
	s = narrate.Clean(s)
	var out strings.Builder
	for s != "" {
		at, end := findURL(s)
		before := p.escapeInline(s[:at])
		if at < end {
			if rest, found := strings.CutSuffix(before, "!"); found {
				before = rest + `\!` // it would turn the link into an image
			}
			before += p.formatLink(s[at:end], end == len(s) || strings.ContainsRune(" .,)", rune(s[end])))
		}
		out.WriteString(before)
		s = s[end:]
	}
	return escapeLineStart(out.String())
}

// escapeCell escapes s for a table cell.
func (p markdownEscaper) escapeCell(s string) string {
	return strings.ReplaceAll(p.escapeText(s), "|", `\|`)
}

// escapeHeading escapes s for a heading, where trailing # characters would be dropped.
func (p markdownEscaper) escapeHeading(s string) string {
	return trailingHashes.ReplaceAllString(p.escapeText(s), `$1\$2`)
}

// codeSpan returns s as inline code, with enough backticks around it.
func (p markdownEscaper) codeSpan(s string) string {
	s = narrate.Clean(s)
	if p.ascii {
		s = fallback.Text(s)
	}
	fence := "`"
	for strings.Contains(s, fence) {
		fence += "`"
	}
	if len(fence) > 1 {
		return fence + " " + s + " " + fence
	}
	return fence + s + fence
}

var (
	inlineEscaper  = strings.NewReplacer(`\`, `\\`, "`", "\\`", "*", `\*`, "_", `\_`, "[", `\[`, "~", `\~`)
	entityStart    = regexp.MustCompile(`&([a-zA-Z#])`)
	tagStart       = regexp.MustCompile(`<([a-zA-Z/!?])`)
	mathSpan       = regexp.MustCompile(`\$[^\s$]([^$]*[^\s$])?\$([^0-9]|$)`)
	trailingHashes = regexp.MustCompile(`(^| )(#+)$`)
)

// escapeInline escapes inline markup in text that contains no URL.
func (p markdownEscaper) escapeInline(s string) string {
	if p.ascii {
		s = fallback.Text(s)
	}
	s = tagStart.ReplaceAllString(entityStart.ReplaceAllString(inlineEscaper.Replace(s), "&amp;$1"), "&lt;$1")
	if mathSpan.MatchString(s) {
		s = strings.ReplaceAll(s, "$", "&#36;")
	}
	return s
}

// These match the start of a line that Markdown would read as a heading, list, rule, table or
// heading underline.
var (
	listNumber = regexp.MustCompile(`^(\d+)([.)])( |$)`)
	blockStart = regexp.MustCompile(`^([-+=#]+( |$)|:-|-+[|:]|\|)`)
)

// escapeLineStart escapes s so that it cannot open a block at the start of a line.
func escapeLineStart(s string) string {
	switch {
	case s == "":
	case s[0] == '>':
		return "&gt;" + s[1:]
	case blockStart.MatchString(s):
		return `\` + s
	}
	return listNumber.ReplaceAllString(s, `$1\$2$3`)
}

var urlStart = regexp.MustCompile(`(?i)(?:^|[^a-z])((?:https?://|ftp://|www\.)[^\s<>])`)

// findURL returns the bounds of the first URL in s, excluding trailing punctuation. If there is
// none, both are len(s).
func findURL(s string) (at, end int) {
	if !strings.Contains(s, "://") && !strings.Contains(strings.ToLower(s), "www.") { // much cheaper than the pattern
		return len(s), len(s)
	}
	found := urlStart.FindStringSubmatchIndex(s)
	if found == nil {
		return len(s), len(s)
	}
	at, end = found[2], len(s)
	if i := strings.IndexFunc(s[at:], func(r rune) bool {
		return unicode.IsSpace(r) || r == '<' || r == '>' || r == '"' ||
			(r >= 0x80 && !unicode.IsLetter(r) && !unicode.IsDigit(r) && !unicode.IsMark(r))
	}); i >= 0 {
		end = at + i
	}
	for end > found[1] {
		last := s[end-1]
		unopened := last == ')' && strings.Count(s[at:end], ")") > strings.Count(s[at:end], "(")
		if !unopened && !strings.ContainsRune("?!.,:;*_~'", rune(last)) {
			break
		}
		end--
	}
	return at, end
}

var (
	entityReference = regexp.MustCompile(`&#?\w+;`)
	linkEscaper     = strings.NewReplacer(`\`, `\\`, "`", "\\`")
	simpleWWW       = regexp.MustCompile(`^www\.[a-zA-Z0-9./-]+$`)
)

// formatLink returns url as a Markdown link. It uses the explicit [text](url) form where renderers
// disagree about autolinks: for a URL that contains an entity such as &lt;, and for one without a
// scheme unless it is simple and delimited.
func (p markdownEscaper) formatLink(url string, delimited bool) string {
	if p.ascii {
		var b strings.Builder
		for _, c := range []byte(url) {
			if c < 0x80 {
				b.WriteByte(c)
			} else {
				fmt.Fprintf(&b, "%%%02X", c)
			}
		}
		url = b.String()
	}
	to := url
	switch {
	case delimited && simpleWWW.MatchString(url):
		return url
	case strings.EqualFold(url[:4], "www."):
		to = "http://" + url
	case !entityReference.MatchString(url):
		return "<" + url + ">"
	}
	return "[" + strings.ReplaceAll(p.escapeInline(url), "]",
		`\]`) + "](<" + entityStart.ReplaceAllString(linkEscaper.Replace(to), "&amp;$1") + ">)"
}

// markdownWidth is the line width of Markdown output. Tables, headings, code blocks and long words
// may exceed it.
const markdownWidth = 78

// wrapMarkdownLine wraps a line at word boundaries, preserving its block quote or list indentation.
func wrapMarkdownLine(line string) []string {
	if strings.HasPrefix(line, "|") || strings.HasPrefix(line, "#") {
		return []string{line}
	}
	first := blockPrefix.FindString(line)
	return wrapHanging(first, line[len(first):])
}

var blockPrefix = regexp.MustCompile(`^(> |- |\d+\. )?`)

// wrapHanging wraps text with a hanging indent. The first line starts with first; the others start
// with as many spaces or, in a block quote, with first again.
func wrapHanging(first, text string) (lines []string) {
	if textwidth.Cells(first+text) <= markdownWidth {
		return []string{first + text}
	}
	rest := first
	if !strings.HasPrefix(first, ">") {
		rest = strings.Repeat(" ", len(first))
	}
	line, empty := first, true
	for _, word := range splitWords(text) {
		if !empty && textwidth.Cells(line)+1+textwidth.Cells(word) >= markdownWidth {
			lines, line, empty = append(lines, line), rest, true
			word = escapeLineStart(word)
		}
		if !empty {
			line += " "
		}
		line, empty = line+word, false
	}
	return append(lines, line)
}

// splitWords splits text where it may be wrapped. It never splits between two wide characters: some
// Markdown renderers drop a line break between Chinese characters, which would lose the author's
// space.
func splitWords(text string) (words []string) {
	isWide := func(r rune, _ int) bool { return r >= 0x80 && textwidth.Cells(string(r)) == 2 }
	for word := range strings.FieldsSeq(text) {
		if n := len(words) - 1; n >= 0 && isWide(utf8.DecodeLastRuneInString(words[n])) && isWide(utf8.DecodeRuneInString(word)) {
			words[n] += " " + word
			continue
		}
		words = append(words, word)
	}
	return words
}
