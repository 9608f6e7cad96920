package web

import (
	"strings"
	"unicode"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"
)

// specialKeys maps the browser's names of non-printing keys to key codes.
var specialKeys = map[string]rune{
	"Enter": tea.KeyEnter, "Tab": tea.KeyTab, "Escape": tea.KeyEscape,
	"Backspace": tea.KeyBackspace, "Delete": tea.KeyDelete, "Insert": tea.KeyInsert,
	"ArrowUp": tea.KeyUp, "ArrowDown": tea.KeyDown, "ArrowLeft": tea.KeyLeft, "ArrowRight": tea.KeyRight,
	"Home": tea.KeyHome, "End": tea.KeyEnd, "PageUp": tea.KeyPgUp, "PageDown": tea.KeyPgDown,
	"F1": tea.KeyF1, "F2": tea.KeyF2, "F3": tea.KeyF3, "F4": tea.KeyF4,
}

// ctrlLetters are the letters that the program handles with ctrl. The browser keeps the others, for
// copy, paste, find, reload and tabs.
const ctrlLetters = "abdehkpu"

// altWordLetters are the letters that move or delete by word with alt. On a Mac they would
// otherwise type symbols that are of no use here. With other letters, alt still types its symbol.
const altWordLetters = "bdf"

// Key converts a browser's keyboard event (its key, code and modifiers) to a key press. ours is false if the key
// should be left to the browser, as are all combinations with Meta and most with Ctrl.
func Key(key, code string, ctrl, alt, shift, meta bool) (k tea.KeyPressMsg, ours bool) {
	// The code names the physical key, such as "KeyB", whatever the layout makes it type.
	letter, isLetterKey := strings.CutPrefix(code, "Key")
	if isLetterKey && alt && !ctrl {
		key, alt = resolveAltKey(key, strings.ToLower(letter))
	}

	k.Mod = combineModifiers(ctrl, alt, shift)
	k.Code = specialKeys[key]
	isSpecial := k.Code != 0
	if isSpecial { // such as Enter or an arrow
		return k, !meta
	}

	r, size := utf8.DecodeRuneInString(key)
	isCharacter := size > 0 && size == len(key) // and not a name, such as "Dead"
	if !isCharacter || meta {
		return k, false
	}

	// Ctrl or Alt alone makes a shortcut. Both together are AltGr, which types text.
	switch {
	case ctrl && !alt:
		k.Code = unicode.ToLower(r)
		return k, strings.ContainsRune(ctrlLetters, k.Code)
	case alt && !ctrl && unicode.IsLetter(r):
		k.Code = r
		return k, true
	}
	return withLatinBaseKey(tea.KeyPressMsg{Code: r, Text: key}, code, shift), true
}

// withLatinBaseKey makes shortcuts work in non-Latin layouts. If a letter key has typed a non-ASCII character, it
// adds the key's Latin letter and the state of Shift. For example, "и" on the physical key "KeyB" gets the base 'b'.
func withLatinBaseKey(typed tea.KeyPressMsg, physicalKey string, shift bool) tea.KeyPressMsg {
	letter, hasPrefix := strings.CutPrefix(physicalKey, "Key")
	isLetterKey := hasPrefix && len(letter) == 1
	if !isLetterKey || typed.Code <= unicode.MaxASCII {
		return typed
	}

	typed.BaseCode = unicode.ToLower(rune(letter[0]))
	if shift {
		typed.Mod = tea.ModShift
	}
	return typed
}

// resolveAltKey decides whether Alt with a letter key is a shortcut or types a symbol. On a Mac, Alt changes the
// character: Alt+B types "∫", and on some layouts Alt+L types "@". For the first it returns ("b", true), and for
// the second ("@", false).
func resolveAltKey(typed, letterOnKey string) (key string, isModifier bool) {
	// The shortcuts that move or delete by word matter more than the symbols on their keys.
	if strings.Contains(altWordLetters, letterOnKey) {
		return letterOnKey, true
	}

	typedASCIILetter := len(typed) == 1 && unicode.IsLetter(rune(typed[0]))
	return typed, typedASCIILetter
}

func combineModifiers(ctrl, alt, shift bool) (mod tea.KeyMod) {
	if shift {
		mod |= tea.ModShift
	}
	if ctrl {
		mod |= tea.ModCtrl
	}
	if alt {
		mod |= tea.ModAlt
	}
	return mod
}
