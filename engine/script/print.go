package script

import (
	"fmt"
	"strconv"
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/internal/prose"
)

// wrapWidth is the column at which prose is wrapped.
const wrapWidth = 100

// Print returns the script in canonical form, which Parse reads back to the same script.
func (s *Script) Print() string {
	var b strings.Builder
	b.WriteString(s.Head.format())
	b.WriteString(separator + "\n")
	last := Blank
	for i := range s.Entries {
		e := &s.Entries[i]
		if e.Kind == last && (e.Kind == Narrate || e.Kind == Note) {
			b.WriteByte('\n') // or the two entries would be parsed as one
		}
		e.writeTo(&b)
		last = e.Kind
	}
	b.WriteString(FormatResponses(s.Head.Config.Heard))
	return b.String()
}

// transcriptPrefix starts a line with a response of an external program. Such lines may appear
// anywhere after the header. They are not entries, so a player never visits them.
const transcriptPrefix = "< "

// FormatResponses returns the lines that a file has for the responses of external programs.
func FormatResponses(lines []string) string {
	var b strings.Builder
	for _, l := range lines {
		b.WriteString(transcriptPrefix + l + "\n")
	}
	return b.String()
}

// Hear plays the script and stores the responses of external programs in it, so that it can be
// replayed without them. It returns s.
func (s *Script) Hear(start *engine.World) *Script {
	if !start.System().Protocol().Outside {
		return s
	}
	heard := map[string]bool{}
	s.Head.Config.Heard = nil
	hear := func(w *engine.World) {
		for _, text := range w.Kept() {
			if !heard[text] {
				heard[text] = true
				s.Head.Config.Heard = append(s.Head.Config.Heard, strings.Split(text, "\n")...)
			}
		}
	}
	hear(start)
	for p := NewPlayer(s, start); ; {
		event, ok := p.Next()
		if !ok {
			return s
		}
		hear(event.Point.World)
	}
}

// String returns the entry as it is written in a file, without the final newline.
func (e *Entry) String() string {
	var b strings.Builder
	e.writeTo(&b)
	return strings.TrimSuffix(b.String(), "\n")
}

// writeTo prints the entry with its final newline. Prose may take several lines, and has no trailing comment.
func (e *Entry) writeTo(b *strings.Builder) {
	switch e.Kind {
	case Narrate:
		e.printNarration(b)
	case Note:
		writeWrapped(b, "!", e.Text)
	case Ask:
		e.printQuestion(b)
	case Choose:
		e.printChoice(b)
		b.WriteString(formatComment(e.Comment) + "\n")
	default:
		b.WriteString(e.formatAuthor() + e.formatDirective() + formatComment(e.Comment) + "\n")
		for i := range e.Rest {
			b.WriteString(restSign + " ")
			e.Rest[i].writeTo(b)
		}
	}
}

// printChoice prints a step, with its fingerprint and timing if it was recorded.
func (e *Entry) printChoice(b *strings.Builder) {
	if e.ByUser {
		b.WriteString("try ")
	}
	b.WriteString(e.formatAuthor())
	switch {
	case e.EndsDelay && e.Choice.Verb == engine.DropMsg:
		b.WriteString(e.formatChoiceAfter("drop delayed"))
	case e.EndsDelay:
		b.WriteString(e.formatChoiceAfter("release"))
	default:
		b.WriteString(e.Choice.Line())
	}

	if e.Printed {
		fmt.Fprintf(b, "  #%016x%s", e.Print, e.timing)
	}
	b.WriteString(e.timing.formatSchedulerComment())
}

// formatAuthor returns the word that names the entry's author with a space after it, or "".
func (e *Entry) formatAuthor() string {
	if e.Author == 0 {
		return ""
	}
	return authorWords[e.Author] + " "
}

// formatChoiceAfter returns the line of the entry's choice with a keyword in place of its verb.
func (e *Entry) formatChoiceAfter(keyword string) string {
	return keyword + strings.TrimPrefix(e.Choice.Line(), e.Choice.Verb.String())
}

// formatInput returns the line of a delay or a queued request, or of its cancellation.
func (e *Entry) formatInput(keyword string) string {
	if e.Hides == Undone {
		return "undo " + keyword
	}
	return e.formatChoiceAfter(keyword) + e.timing.formatDraws()
}

var jumpWords = []string{0: "back", Undone: "undo", Removed: "remove"}

// formatDirective returns the line of an entry that is neither a single step nor prose.
func (e *Entry) formatDirective() string {
	switch e.Kind {
	case All:
		return e.Choice.AllLine()
	case Until:
		return "until " + e.Text
	case Expect:
		return "expect " + e.Text
	case Mark:
		return "mark " + e.Text
	case Back:
		return jumpWords[e.Hides] + " " + e.backArgument()
	case Delay:
		return e.formatInput("delay")
	case Queue:
		return e.formatInput("queue")
	case WhatIf:
		return "what-if"
	case Keep:
		return "keep"
	case Chapter:
		return "== " + e.Text
	case Unlock:
		if e.N == engine.Any {
			return "unlock " + e.Text
		}
		return "unlock " + e.Text + " " + strconv.Itoa(e.N)
	case Try:
		return "try " + e.Text
	case Show:
		return "show " + e.Text
	case Highlight:
		return "highlight " + e.Text
	case Hide:
		return "hide " + e.Text
	case Answered:
		return "answer " + strconv.Itoa(e.N)
	case Evidence:
		return "@ " + e.Text
	case Comment:
		return strings.TrimRight("# "+e.Text, " ")
	}
	return ""
}

func (e *Entry) backArgument() string {
	if e.Text != "" {
		return e.Text
	}
	return strconv.Itoa(e.N)
}

func (e *Entry) printNarration(b *strings.Builder) {
	for i, paragraph := range strings.Split(e.Text, "\n") {
		if i > 0 {
			b.WriteString(">\n")
		}
		writeWrapped(b, ">", paragraph)
		for _, c := range e.Claims {
			if c.Below == i {
				b.WriteString(": " + c.String() + formatComment(c.Comment) + "\n")
			}
		}
	}
}

func (e *Entry) printQuestion(b *strings.Builder) {
	writeWrapped(b, "?", e.Text)
	for _, a := range e.Answers {
		sign := "- "
		if a.Right {
			sign = "+ "
		}
		b.WriteString(sign + a.Text + "\n")
		if a.Claim != nil {
			b.WriteString(": " + a.Claim.String() + formatComment(a.Claim.Comment) + "\n")
		}
		if a.Because != "" {
			writeWrapped(b, "=", a.Because)
		}
	}
	if e.Because != "" {
		writeWrapped(b, "=", e.Because)
	}
}

// writeWrapped writes paragraphs wrapped at wrapWidth, starting each line with sign.
func writeWrapped(b *strings.Builder, sign, text string) {
	for i, paragraph := range strings.Split(text, "\n") {
		if i > 0 {
			b.WriteString(sign + "\n")
		}
		lines := prose.Fill(strings.Fields(paragraph), func(line string) bool { return utf8.RuneCountInString(sign+" "+line) <= wrapWidth })
		if len(lines) == 0 {
			b.WriteString(sign + "\n")
		}
		for _, line := range lines {
			b.WriteString(sign + " " + line + "\n")
		}
	}
}

// Spell rewrites choices that were typed as the screen shows them into the language's own spelling,
// as far as the script can be played. It leaves recordings unchanged.
func (s *Script) Spell(protocols Registry) {
	if s.Head.Encoding > 0 {
		return
	}
	system := &Script{Head: s.Head} // header only: errors in expectations do not matter here
	system.Head.Lesson = Lesson{}
	w, err := system.World(protocols)
	if err != nil {
		return
	}
	p := NewPlayer(s, w)
	for i := range s.Entries {
		e := &s.Entries[i]
		if e.Kind == Choose || e.Kind == Delay || e.Kind == Queue {
			e.Choice = p.At().World.Spell(e.Choice)
		}
		p.Next()
	}
}
