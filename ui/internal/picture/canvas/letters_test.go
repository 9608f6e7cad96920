package canvas

import (
	"strings"
	"testing"
)

func TestLargeLetters(t *testing.T) {
	c := New(30, 4, Dark(), false)
	end := c.LargeText(0, 0, "apple", Plain, false)
	want := strings.Join([]string{
		"                  █",
		" ▀▀▀▄ █▀▀▀▄ █▀▀▀▄ █ ▄▀▀▀▄",
		"▄▀▀▀█ █▄▄▄▀ █▄▄▄▀ █ █▀▀▀▀",
		" ▀▀▀▀ █     █     ▀  ▀▀▀▀",
	}, "\n")
	var got []string
	for line := range strings.Lines(c.String()) {
		got = append(got, strings.TrimRight(line, " \n"))
	}
	if strings.Join(got, "\n") != want || end != 25 {
		t.Errorf("got width %d:\n%s\nwant width 25:\n%s", end, strings.Join(got, "\n"), want)
	}
	if New(9, 9, Dark(), true).CanDrawLarge("a") || c.CanDrawLarge("a漢") {
		t.Error("HasLetters = true for an ASCII screen or a character that the font lacks")
	}
}

// Each letter is a rectangular bitmap, at most seven wide, and no two are equal.
func TestFontIsWellFormed(t *testing.T) {
	seen := map[letter]rune{}
	for r, l := range letters {
		for _, row := range l {
			if len(row) != len(l[0]) || len(row) == 0 || len(row) > 7 || strings.Trim(row, "#.") != "" {
				t.Errorf("%c has the malformed row %q", r, row)
			}
		}
		if o, twice := seen[l]; twice {
			t.Errorf("%c looks like %c", r, o)
		}
		seen[l] = r
	}
	for r := 'a'; r <= 'z'; r++ {
		if LargeTextWidth(string(r)+strings.ToUpper(string(r))) == 0 {
			t.Errorf("%c is missing", r)
		}
	}
}
