package canvas

import (
	_ "embed" // for go:embed
	"strings"
)

// LargeTextHeight is the height in rows of the large letters used for projectors. They are made of half
// blocks, two pixels per cell.
const LargeTextHeight = 4

// lettersText is the bitmap font: lines of characters, each followed by their pixels ('#' or '.')
// in columns of eight.
//
//go:embed letters.txt
var lettersText string

// letter is the bitmap of a character, as rows of equal length.
type letter [2 * LargeTextHeight]string

var letters = readLetters()

func readLetters() map[rune]letter {
	const column = 8
	all, lines := map[rune]letter{}, strings.Split(strings.TrimRight(lettersText, "\n"), "\n")
	for ; len(lines) > 2*LargeTextHeight; lines = lines[1+2*LargeTextHeight:] {
		for i, name := range strings.Fields(lines[0]) {
			var l letter
			for y := range l {
				row := lines[1+y]
				l[y] = strings.TrimRight(row[min(len(row), i*column):min(len(row), i*column+column)], " ")
			}
			all[[]rune(name)[0]] = l
		}
	}
	all[' '] = letter{"..", "..", "..", "..", "..", "..", "..", ".."}
	return all
}

// LargeTextWidth returns the width of s in large letters, or 0 if the font lacks any of its
// characters.
func LargeTextWidth(s string) (w int) {
	for _, r := range s {
		l, known := letters[r]
		if !known {
			return 0
		}
		w += len(l[0]) + 1
	}
	return max(0, w-1)
}

// CanDrawLarge reports whether s can be drawn in large letters. On an ASCII screen it cannot.
func (c *Canvas) CanDrawLarge(s string) bool { return !c.g.ascii && LargeTextWidth(s) > 0 }

// LargeText draws s in large letters, optionally struck out, and returns the x after it.
func (c *Canvas) LargeText(x, y int, s string, st Style, struck bool) int {
	end := x + LargeTextWidth(s)
	if struck {
		x, end = x+1, end+2
		c.HLine(x-1, y+2, end-x+1, "▀", st)
	}
	for _, r := range s {
		l := letters[r]
		for row := range LargeTextHeight {
			for k := range l[0] {
				up, low := l[2*row][k] == '#', l[2*row+1][k] == '#'
				up = up || (struck && row == 2)
				if up || low {
					c.Put(x+k, y+row, map[[2]bool]string{{true, true}: "█", {true, false}: "▀", {false, true}: "▄"}[[2]bool{up, low}], st)
				}
			}
		}
		x += len(l[0]) + 1
	}
	return end
}
