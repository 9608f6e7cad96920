package lineedit

import (
	"maps"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	"pgregory.net/rapid"

	"synod/internal/testenv"
	"synod/ui/internal/text/textwidth"
)

// parseLine returns a line with the cursor at the "|" in text.
func parseLine(text string) *Line {
	before, after, _ := strings.Cut(text, "|")
	return &Line{before + after, len(before)}
}

func (l *Line) withCursor() string { return l.text[:l.at] + "|" + l.text[l.at:] }

func TestKeys(t *testing.T) {
	for _, c := range []struct{ line, keys, want string }{
		{"crash A1|", "left ctrl+b", "crash |A1"},
		{"crash |A1", "right ctrl+f right", "crash A1|"},
		{"crash |A1", "home", "|crash A1"},
		{"crash |A1", "ctrl+a", "|crash A1"},
		{"crash |A1", "end", "crash A1|"},
		{"|crash A1", "ctrl+e", "crash A1|"},
		{"cut P1  A2|", "ctrl+left", "cut P1  |A2"},
		{"cut P1  |A2", "alt+b", "cut |P1  A2"},
		{"c|ut P1  A2", "alt+f", "cut| P1  A2"},
		{"cut| P1  A2", "ctrl+right alt+right", "cut P1  A2|"},
		{"cut P1  A2|", "alt+left ctrl+left", "cut |P1  A2"},
		{"ab|", "left alt+d", "a|"},
		{"a|b cd", "alt+d", "a| cd"},
		{"a| cd", "alt+delete", "a|"},
		{"a|", "alt+d", "a|"},
		{"|", "alt+d ctrl+d ctrl+w ctrl+k ctrl+u backspace", "|"},
		{"cut P1 A2|", "ctrl+w", "cut P1 |"},
		{"cut P1 |A2", "alt+backspace", "cut |A2"},
		{"cut P1 A|2", "ctrl+backspace", "cut P1 |2"},
		{"cut| P1", "ctrl+k", "cut|"},
		{"cut| P1", "ctrl+u", "| P1"},
		{"cut| P1", "backspace ctrl+h", "c| P1"},
		{"cut| P1", "delete ctrl+d", "cut|1"},
		{"水e\u0301|", "backspace", "水|"},
		{"a👩‍👩‍👧|b", "backspace", "a|b"},
		{"a👩‍👩‍👧|b", "left", "a|👩‍👩‍👧b"},
		{"a|👍🏽b", "delete", "a|b"},
	} {
		l := parseLine(c.line)
		for key := range strings.FieldsSeq(c.keys) {
			if !l.Key(key) {
				t.Errorf("Key(%q) = false, want true", key)
			}
		}
		if l.withCursor() != c.want {
			t.Errorf("%s: %s: %q, want %q", c.line, c.keys, l.withCursor(), c.want)
		}
	}
	if l := parseLine("a|"); l.Key("x") || l.Key("enter") {
		t.Error("Key = true for x or enter, want false")
	}
}

// A combining accent joins the preceding letter, and the cursor follows both.
func TestCombiningMarkJoinsLetter(t *testing.T) {
	l := parseLine("e|t")
	l.Insert("\u0301")
	if l.withCursor() != "e\u0301|t" {
		t.Errorf("got %q, want the cursor after the accented letter", l.withCursor())
	}
}

func TestInsertStopsAtLongest(t *testing.T) {
	l := parseLine("ab|cd")
	if left := l.Insert(strings.Repeat("水", Longest)); utf8.RuneCountInString(left) != 4 || utf8.RuneCountInString(l.text) != Longest {
		t.Errorf("got %d runes left over and %d in the line, want 4 and %d",
			utf8.RuneCountInString(left), utf8.RuneCountInString(l.text), Longest)
	}
	if !strings.HasSuffix(l.withCursor(), "水|cd") {
		t.Errorf("the line ends in %q, want the cursor before cd", l.withCursor()[len(l.text)-10:])
	}
}

func TestWindow(t *testing.T) {
	for _, c := range []struct {
		line  string
		cells int
		want  string
	}{
		{"crash A1|", 20, "crash A1|"},
		{"cr|ash A1", 20, "cr|ash A1"},
		{"0123456789|", 11, "0123456789|"},
		{"0123456789|", 10, "…6789|"},
		{"012345678|9", 10, "012345678|9"},
		{"0123456789abcdef|ghijklmnopq", 10, "…bcdef|ghijkl"},
		{"水水水水水水|", 10, "…水水水|"},
	} {
		l := parseLine(c.line)
		text, cursor := l.Window(c.cells)
		i := 0
		for textwidth.Cells(text[:i]) < cursor {
			i += len(firstCluster(text[i:]))
		}
		if got := text[:i] + "|" + text[i:]; got != c.want {
			t.Errorf("%s in %d cells: %q, want %q", c.line, c.cells, got, c.want)
		}
	}
}

// model is the reference implementation: the clusters before and after the cursor.
type model struct{ before, after []string }

func splitClusters(text string) (out []string) {
	for len(text) > 0 {
		c := firstCluster(text)
		out, text = append(out, c), text[len(c):]
	}
	return out
}

func (m *model) set(before, after []string) {
	n := len(strings.Join(before, ""))
	m.before, m.after = nil, nil
	for _, c := range splitClusters(strings.Join(before, "") + strings.Join(after, "")) {
		if n > 0 {
			m.before = append(m.before, c)
		} else {
			m.after = append(m.after, c)
		}
		n -= len(c)
	}
}

// keyEffect returns by how many clusters a key moves, and whether it deletes them.
func (m *model) keyEffect(key string) (by int, deletes bool) {
	blank := func(c string) bool { return c == " " }
	word := func(list []string) int {
		n := 0
		for ; n < len(list) && blank(list[n]); n++ {
		}
		for ; n < len(list) && !blank(list[n]); n++ {
		}
		return n
	}
	back := slices.Clone(m.before)
	slices.Reverse(back)
	one := func(list []string) int { return min(1, len(list)) }
	switch key {
	case "left", "ctrl+b", "backspace", "ctrl+h":
		by = -one(back)
	case "right", "ctrl+f", "delete", "ctrl+d":
		by = one(m.after)
	case "home", "ctrl+a", "ctrl+u":
		by = -len(back)
	case "end", "ctrl+e", "ctrl+k":
		by = len(m.after)
	case "ctrl+left", "alt+left", "alt+b", "ctrl+w", "alt+backspace", "ctrl+backspace":
		by = -word(back)
	default:
		by = word(m.after)
	}
	return by, modelDeleteKeys[key]
}

var modelDeleteKeys = map[string]bool{
	"backspace": true, "ctrl+h": true, "delete": true, "ctrl+d": true, "ctrl+u": true, "ctrl+k": true, "ctrl+w": true,
	"alt+backspace": true, "ctrl+backspace": true, "alt+d": true, "alt+delete": true, "ctrl+delete": true,
}

func (m *model) applyKey(key string) {
	by, deletes := m.keyEffect(key)
	here := len(m.before)
	all := slices.Concat(m.before, m.after)
	from, to := min(here, here+by), max(here, here+by)
	if deletes {
		m.set(all[:from], all[to:])
	} else {
		m.set(all[:here+by], all[here+by:])
	}
}

func TestRandomEditsMatchModel(t *testing.T) {
	names := slices.Sorted(maps.Keys(moveKeys))
	names = append(names, slices.Sorted(maps.Keys(deleteKeys))...)
	pieces := []string{"a", "B", " ", "  ", "水", "e\u0301", "\u0301", "👩", "\u200d",
		"🏽", "🇩", "🇪", "한", "ᄒ", "ᅡ", "क", "्", "\xff", "pear "}
	testenv.CheckProperty(t, func(t *rapid.T) {
		l, m := &Line{}, &model{}
		for range rapid.IntRange(1, 40).Draw(t, "keys") {
			if rapid.Bool().Draw(t, "typed") {
				text := rapid.SampledFrom(pieces).Draw(t, "text")
				l.Insert(text)
				m.set(append(m.before, text), m.after)
			} else {
				key := rapid.SampledFrom(names).Draw(t, "key")
				l.Key(key)
				m.applyKey(key)
			}
			if want := strings.Join(m.before, "") + "|" + strings.Join(m.after, ""); l.withCursor() != want {
				t.Fatalf("got %q, want %q", l.withCursor(), want)
			}
			cells := rapid.IntRange(-1, 30).Draw(t, "cells")
			if text, cursor := l.Window(cells); cursor < 0 || cursor >= max(1, cells) || cursor > textwidth.Cells(text) {
				t.Fatalf("in %d cells the cursor of %q is at column %d, outside the window %q", cells, l.withCursor(), cursor, text)
			}
		}
	})
}
