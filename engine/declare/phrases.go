package declare

import (
	"strings"

	"synod/engine"
)

// Phrases returns a function for engine.Role.Says that fills templates with a node's fields, such as
// "{tried} asks for {accepting}". A template is omitted if one of its fields is missing, empty or
// "-". {role|follows} also omits it if the field role is "follows".
func Phrases(templates ...string) func(engine.Node) []string {
	return func(n engine.Node) (says []string) {
		fields := n.Fields()
		for _, t := range templates {
			if s := fillPhrase(t, fields); s != "" {
				says = append(says, s)
			}
		}
		return says
	}
}

// fillPhrase fills a template with fields, or returns "" if one has no text to show.
func fillPhrase(template string, fields []engine.Field) string {
	var b strings.Builder
	for {
		before, rest, more := strings.Cut(template, "{")
		b.WriteString(before)
		if !more {
			return b.String()
		}
		name, after, _ := strings.Cut(rest, "}")
		text := phraseFieldText(name, fields)
		if text == "" {
			return ""
		}
		b.WriteString(text)
		template = after
	}
}

// phraseFieldText returns the text for a placeholder "id" or "id|omitted". It returns "" if the
// field is missing, is "-" or has the omitted value.
func phraseFieldText(name string, fields []engine.Field) string {
	id, omitted, _ := strings.Cut(name, "|")
	for _, f := range fields {
		if f.ID == id && f.Text != "-" && f.Text != omitted {
			return f.Text
		}
	}
	return ""
}

// Spoken is implemented by a [engine.Body] that has a short description for pictures, such as "accept 2:
// soup". Other bodies are shown as their kind, key and text.
type Spoken interface {
	Says() string
}
