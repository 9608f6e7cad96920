// Package fallback replaces characters with ASCII, for terminals and files that must do without Unicode.
package fallback

import (
	"strings"

	"synod/ui/internal/text/signs"
	"synod/ui/internal/text/textwidth"
)

// Text returns s in ASCII. It grows by a cell for each sign such as ≤, so use it before the layout.
func Text(s string) string { return Cells(signs.Spell(s)) }

// Cells returns s with each character replaced by ASCII of the same width.
func Cells(s string) string {
	var b strings.Builder
	for len(s) > 0 {
		cluster, w := textwidth.FirstCluster(s)
		for range max(1, w) {
			b.WriteString(Char(cluster))
		}
		s = s[len(cluster):]
	}
	return b.String()
}

// Char returns the ASCII replacement for one character. Every glyph that synod draws has
// one; any other character becomes "?".
func Char(text string) string {
	if len(text) == 1 {
		return text
	}
	if t, ok := replacements[text]; ok {
		return t
	}
	return "?"
}

var replacements = map[string]string{
	"─": "-", "│": "|", "╭": "+", "╮": "+", "╰": "+", "╯": "+", "┌": "+", "┐": "+", "└": "+", "┘": "+",
	"├": "+", "┤": "+", "┬": "+", "┴": "+", "┼": "+",
	"━": "=", "┃": "!", "┏": "+", "┓": "+", "┗": "+", "┛": "+", "╌": "-", "╎": "'",
	"═": "=", "║": "H", "‖": "=", "╔": "#", "╗": "#", "╚": "#", "╝": "#",
	"●": "o", "○": ".", "◉": "O", "◆": "+", "◇": "+", "◈": "%", "★": "@", "☆": "*", "✓": "v", "✗": "x", "▼": "V", "▲": "^",
	"♛": "W", "⚿": "K", "✂": "&", "⊘": "0", "⊲": "<",
	"╳": "X", "╲": "\\", "╱": "/", "▸": ">", "◂": "<", "→": ">", "←": "<", "↑": "^", "↓": "v", "⇒": ">", "■": "#", "□": "~",
	"…": ".", "·": ".", "•": "*", "×": "x", "–": "-", "—": "-", "█": "#", "░": ":", "▒": "%", "▓": "&", "┊": ".", "▏": "|", "▌": "|",
	"▶": ">", "◀": "<", "↗": "^", "↖": "^", "↘": "V", "↙": "V", "♥": "*", "┣": "+", "┫": "+", "┳": "+", "┻": "+", "╋": "+",
	"▁": "_", "▂": "_", "▃": "-", "▄": "-", "▅": "=", "▆": "=", "▇": "#",
	"\u00a0": " ", "“": "\"", "”": "\"", "‘": "'", "’": "'", "§": "S", "≥": ">", "≤": "<", "≠": "!", "¹": "1", "α": "a", "ç": "c",
}
