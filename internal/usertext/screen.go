package usertext

import (
	"slices"
	"strings"
	"unicode/utf8"
)

// FromScreen converts the symbols of the screen to those of the language and removes row
// decorations. Each arrow becomes one character, so that error columns stay correct.
func FromScreen(line string) string {
	if !slices.ContainsFunc([]byte(line), func(c byte) bool { return c >= utf8.RuneSelf }) {
		return line
	}
	line, _, _ = strings.Cut(line, "○") // "○ script" marks the end of a row
	line = arrowReplacer.Replace(normalizeWire(line))
	if before, _, cut := strings.Cut(line, "…"); cut { // the screen truncated the row here
		line = before
	}
	if i := strings.LastIndex(line, " ×"); i >= 0 && strings.Trim(line[i+len(" ×"):], "0123456789 ") == "" {
		line = line[:i]
	}
	return line
}

var arrowReplacer = strings.NewReplacer("▸", ">", "►", ">", "▶", ">", "→", ">", "⇒", ">", "➔",
	">", "➜", ">", "⟶", ">", "◂", "<", "◄", "<", "◀", "<", "←", "<")

// normalizeWire converts a message drawn as a wire, P1─1a 1.P1▸A1 or P1◂1b 1.P1─A1, to the form
// with sender>receiver first. ▼ is the arrowhead at a host that is down.
func normalizeWire(line string) string {
	verb, wire, _ := strings.Cut(line, " ")
	at := strings.IndexAny(wire, "─━╌")
	if at < 0 {
		return line
	}
	tip := strings.IndexAny(wire, "▸◂▼")
	if tip < 0 {
		return line
	}
	if tip > at { // the sender is on the left
		return verb + " " + wire[:at] + ">" + wire[tip+len("▸"):] + " " + strings.Trim(wire[at:tip], "─━╌")
	}
	end := strings.LastIndexAny(wire, "─━╌")
	return verb + " " + wire[end+len("─"):] + ">" + wire[:tip] + " " + strings.Trim(wire[tip+len("▸"):end], "─━╌")
}
