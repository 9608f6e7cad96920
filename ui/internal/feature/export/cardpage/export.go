package cardpage

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"html"
	"io"
	"regexp"
	"slices"
	"strings"
	"unicode/utf16"

	"synod/internal/prose"
	"synod/ui/internal/feature/export/cards"
)

// Write writes the cards of a run as one self-contained page. It makes no network requests, and its Content
// Security Policy allows only its own script. theme is "light", "dark", or empty to follow the
// reader's preference. With ascii, all other characters are escaped.
func Write(out io.Writer, run *RunCards, theme string, ascii bool) error {
	return writeDeck(out, deck{RunCards: *run}, theme, ascii)
}

// commentsAndIndents matches what a script can do without: its lines of comment, and the tabs that start the others.
var commentsAndIndents = regexp.MustCompile(`(?m)^\t*(?:(?://.*|/\*\*(?:[^*\n]|\*[^/\n])*\*/|/\*\*| \*.*)\n)?`)

// Compact returns a script without its comments and indentation.
func Compact(script string) string { return commentsAndIndents.ReplaceAllString(script, "") }

func writeDeck(out io.Writer, d deck, theme string, ascii bool) error {
	data, err := Pack(d)
	if err != nil {
		return err
	}
	script := Compact(asset("card.js") + asset("question.js") + asset("scenario.js"))
	script = prose.EscapeNonASCII(script, escapeForScript)
	style, title := styleFor(theme), html.EscapeString(d.Title)
	replacer := strings.NewReplacer("{title}", title, "{uplink}", "", "{terminallink}", "", "{picture}", "", "{text}", "")
	body := replacer.Replace(asset("scenario.html"))
	page := strings.NewReplacer(
		"{title}", title, "{body}", body, "{transcript}", transcript(d), "{data}", data,
		"{style}", style, "{style hash}", PolicyHash(style), "{script}", script, "{script hash}", PolicyHash(script),
	).Replace(asset("export.html"))
	if ascii {
		page = prose.EscapeNonASCII(page, prose.CharacterReference)
	}
	_, err = io.WriteString(out, page)
	return err
}

func asset(name string) string {
	text, err := Assets.ReadFile(name)
	if err != nil {
		panic(err) // the names are constants
	}
	return string(text)
}

// styleFor returns the style sheet with the colours of a theme.
func styleFor(theme string) string {
	condition, forced := map[string]string{"dark": "all", "light": "not all"}[theme]
	if !forced {
		return cards.Looks() + asset("lesson.css")
	}
	colours := strings.Replace(cards.Looks(), "(prefers-color-scheme: dark)", condition, 1)
	return colours + asset("lesson.css") + ":root { color-scheme: " + theme + " }\n"
}

// PolicyHash returns the Content Security Policy hash of an inline script or style sheet.
func PolicyHash(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "sha256-" + base64.StdEncoding.EncodeToString(sum[:])
}

func escapeForScript(r rune) (escaped string) {
	for _, unit := range utf16.AppendRune(nil, r) {
		escaped += fmt.Sprintf(`\u%04x`, unit)
	}
	return escaped
}

// transcript returns the text of all cards, for printing and for browsers without JavaScript.
func transcript(d deck) string {
	var b strings.Builder
	addElement := func(tag, text string) {
		if text != "" {
			fmt.Fprintf(&b, "<%s>%s</%[1]s>\n", tag, html.EscapeString(text))
		}
	}
	for at, c := range d.Cards {
		addElement("h1", d.Runs[at])
		for _, recording := range d.Recordings {
			if recording.First == at {
				addElement("p", recording.About)
			}
		}
		addElement("h2", c.Title)
		if c.Kind == Overview || c.Kind == Closing || c.Kind == Slide {
			addElement("p", c.Text)
		} else {
			addElement("p", fmt.Sprintf("Step %d: %s", c.Step, c.Text))
		}
		for _, paragraph := range c.Says {
			addElement("p", paragraph)
		}
		for _, outcome := range c.Outcomes {
			addElement("p", outcome.Text)
		}
		for _, line := range d.linesOf(at) {
			if line.Tone != "aside" { // the count of omitted events has no step
				line.Text = fmt.Sprintf("Step %d: %s", line.Step, line.Text)
			}
			addElement("p", line.Text)
		}
		solution := ""
		for i, a := range c.Answers {
			addElement("p", fmt.Sprintf("%d) %s", i+1, a.Text))
			if a.Right {
				solution += a.Text + ". " + a.Because
			}
		}
		if solution != "" {
			b.WriteString("<details><summary>Answer</summary>\n")
			addElement("p", solution+c.Because)
			b.WriteString("</details>\n")
		}
	}
	return b.String()
}

// linesOf returns the list of the card at an index, which has none unless it is an overview.
func (d deck) linesOf(at int) (lines []Line) {
	if d.Cards[at].Kind != Overview {
		return nil
	}

	end := at + 1
	for end < len(d.Cards) && d.Runs[end] == "" {
		end++
	}
	return slices.DeleteFunc(slices.Clone(d.Lines), func(line Line) bool { return line.Card < at || line.Card >= end })
}
