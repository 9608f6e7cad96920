package web

import (
	"strings"
	"unicode"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"
)

// specialKeys maps the browser's names of non-printing keys to key codes.
var specialKeys = map[string]rune{
	"Enter": tea.KeyEnter, "Tab": tea.KeyTab, "Escape": tea.KeyEscape, "Backspace": tea.KeyBackspace, "Delete": tea.KeyDelete, "Insert": tea.KeyInsert,
	"ArrowUp": tea.KeyUp, "ArrowDown": tea.KeyDown, "ArrowLeft": tea.KeyLeft, "ArrowRight": tea.KeyRight,
	"Home": tea.KeyHome, "End": tea.KeyEnd, "PageUp": tea.KeyPgUp, "PageDown": tea.KeyPgDown, "F1": tea.KeyF1, "F2": tea.KeyF2, "F3": tea.KeyF3, "F4": tea.KeyF4,
}

// ctrlLetters are the letters that the program handles with ctrl. The browser keeps the others, for
// copy, paste, find, reload and tabs.
const ctrlLetters = "abdehkpu"

// altWordLetters are the letters that move or delete by word with alt. On a Mac they would
// otherwise type symbols that are of no use here. With other letters, alt still types its symbol.
const altWordLetters = "bdf"

// Key converts a browser's keyboard event (its key, code and modifiers) to a key press. ours is
// false if the key should be left to the browser.
func Key(key, code string, ctrl, alt, shift, meta bool) (k tea.KeyPressMsg, ours bool) {
	if letter, ok := strings.CutPrefix(code, "Key"); ok && alt && !ctrl {
		letter = strings.ToLower(letter)
		if strings.Contains(altWordLetters, letter) {
			key = letter
		} else if len(key) != 1 || !unicode.IsLetter(rune(key[0])) {
			alt = false // the key types a symbol, such as @ on a Mac
		}
	}
	if shift {
		k.Mod |= tea.ModShift
	}
	if ctrl {
		k.Mod |= tea.ModCtrl
	}
	if alt {
		k.Mod |= tea.ModAlt
	}
	k.Code = specialKeys[key]
	if k.Code != 0 {
		return k, !meta
	}
	r, n := utf8.DecodeRuneInString(key)
	switch {
	case n == 0 || n < len(key) || meta:
		return k, false
	case ctrl && !alt:
		k.Code = unicode.ToLower(r)
		return k, strings.ContainsRune(ctrlLetters, k.Code)
	case alt && !ctrl && unicode.IsLetter(r):
		k.Code = r
		return k, true
	case r > unicode.MaxASCII && len(code) == len("KeyA") && strings.HasPrefix(code, "Key"):
		return tea.KeyPressMsg{Code: r, Text: key, Mod: k.Mod & tea.ModShift, BaseCode: unicode.ToLower(rune(code[3]))}, true
	}
	return tea.KeyPressMsg{Code: r, Text: key}, true
}
