package keymap

import (
	"cmp"
	"unicode"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"
)

// NonLatinScript returns the name of the script of a key's letter, combining mark or digit, such as
// "Cyrillic". It returns "" for a Latin letter and for any other key.
func NonLatinScript(key string) string {
	letter, _ := utf8.DecodeRuneInString(key)
	isWordCharacter := unicode.In(letter, unicode.Letter, unicode.Mark, unicode.Digit)
	isLatinOrShared := unicode.In(letter, unicode.Latin, unicode.Common, unicode.Inherited)
	if !isWordCharacter || isLatinOrShared {
		return ""
	}

	for name, letters := range unicode.Scripts {
		if unicode.Is(letters, letter) {
			return name
		}
	}
	return ""
}

// shiftedPunctuation has the keys of a US keyboard on which other layouts have letters.
var shiftedPunctuation = map[rune]rune{'`': '~', '[': '{', ']': '}', '\\': '|', ';': ':', '\'': '"', ',': '<', '.': '>', '/': '?'}

// Shortcut returns the key at the same place on a US keyboard for an unbound non-Latin letter, if the
// terminal has reported it. It returns any other key as it is.
func (t Table) Shortcut(msg tea.KeyPressMsg) tea.KeyPressMsg {
	base := msg.BaseCode
	if base == 0 || NonLatinScript(msg.Text) == "" || t.Lookup(msg.Text) != nil {
		return msg
	}
	if msg.Mod.Contains(tea.ModShift) {
		base = cmp.Or(shiftedPunctuation[base], unicode.ToUpper(base))
	}
	return tea.KeyPressMsg{Code: base, Text: string(base)}
}
