package readback

import (
	"fmt"
	"image"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"

	tea "charm.land/bubbletea/v2"
)

// This file checks the evidence for comparing the store's versions: the counters that are filled, and the labels of siblings.

// shownVersion is a value with its vector on a card.
type shownVersion struct {
	value   string
	bracket map[string]int // by replica, such as dev1
	filled  []shownCounter
}

// shownCounter is a counter in a bracket, or a dot.
type shownCounter struct {
	replica string
	count   int
}

// findVersions returns the versions in a part of the screen.
func (f *frame) findVersions(area image.Rectangle) (versions []shownVersion) {
	screen := f.run.model.Canvas()
	for y := area.Min.Y; y < min(area.Max.Y, len(f.rows)); y++ {
		for _, found := range f.locateAll(`VALUE +\[[A-F:\d ]*\](\+[A-F]:\d+)?`, y, area.Min.X, area.Max.X) {
			v := shownVersion{value: findFirst(found.text, `VALUE`), bracket: map[string]int{}}
			_, bracketStyle := screen.Cell(found.x+strings.IndexByte(found.text, '['), y)
			for position, at := range compile(`([A-F]:)?\d+`).FindAllStringIndex(found.text, -1) {
				text := found.text[at[0]:at[1]]
				if has(text, `:`) {
					position = int(text[0] - 'A')
				}

				c := shownCounter{fmt.Sprint("dev", position+1), number(text)}
				if at[0] < strings.IndexByte(found.text, ']') {
					v.bracket[c.replica] = c.count
				}
				_, style := screen.Cell(found.x+utf8.RuneCountInString(found.text[:at[0]]), y)
				if style.IsReverse() && !bracketStyle.IsReverse() {
					v.filled = append(v.filled, c)
				}
			}
			versions = append(versions, v)
		}
	}
	return versions
}

// checkHighlights checks that each filled counter on a card is one in which its version is ahead: of all its siblings
// there, or else of another version of its key.
func (f *frame) checkHighlights(name string, card image.Rectangle) {
	versions := f.findVersions(card)
	for _, v := range versions {
		key := f.requestOf(v.value).Args[0]
		stored := valuesIn(f.field(name, key))
		for _, c := range v.filled {
			isReachedBySibling := slices.ContainsFunc(versions, func(other shownVersion) bool {
				areSiblings := other.value != v.value && isSubset([]string{v.value, other.value}, stored)
				return areSiblings && other.bracket[c.replica] >= c.count
			})
			isAhead := len(f.factsOf("put", key)) == 1 // of nothing
			for _, put := range f.factsOf("put", key) {
				isAhead = isAhead || counterIn(findFirst(put.Value, `\{.*\}`), c.replica) < c.count
			}
			f.check("card highlight", isAhead && !isReachedBySibling, v.value, c.replica, f.textIn(card))
		}
	}
}

// checkLabelSiblings checks the number of siblings in a label, and the vector that covers them.
func (f *frame) checkLabelSiblings(text string, candidates messages) {
	const siblings = `(?:\((VALUE(?:, VALUE)+)\)|(\d+) values|\((\d+)\)) ?(?:\[([A-F:\d ]+)\])?`
	f.checkEach("label siblings", text, siblings, func(m []string) bool {
		count := len(valuesIn(m[1])) + number(m[2]+m[3])
		return slices.ContainsFunc(candidates, func(c message) bool {
			return len(valuesIn(c.Text)) == count && (m[4] == "" || f.countersIn(m[4]) == f.vectorIn(c.Text))
		})
	})
	f.check("label bare siblings", !has(remove(text, siblings), `VALUE, VALUE`), text)
}

// readFrames enters lines in a paused cluster, and checks the frames of the steps that follow each.
func readFrames(t *testing.T, cluster string, steps int, lines ...string) *tally {
	r, claims := startCluster(t, cluster, windows[0], 1), newTally(t)
	for _, line := range lines {
		r.enter(line)
		checkFrame(r, claims)
	}
	for range steps {
		r.model.Update(tea.KeyPressMsg{Code: tea.KeyRight})
		checkFrame(r, claims)
	}
	return claims
}

// Both siblings have A's first write, and only one has its second.
func TestSiblingsWithACommonAncestorMarkOnlyWhereEachIsAhead(t *testing.T) {
	claims := readFrames(t, "quorum", 12, "c1 put lunch oak via A", "deliver c1>A", "deliver A>B", "deliver A>C", "deliver B>A", "deliver A>c1",
		"c2 get lunch via B", "deliver c2>B", "deliver B>C", "deliver C>B", "deliver B>c2",
		"c1 put lunch elm via A", "c2 put lunch ash via B", "deliver c1>A", "deliver c2>B",
		"deliver B>A put", "deliver A>B put", "deliver B>A putack", "deliver A>c1", "c1 get lunch via A")
	for _, kind := range []string{"quorum card highlight", "quorum label siblings"} {
		if claims.counts[kind] == 0 {
			t.Errorf("got no claim of the kind %q, want some", kind)
		}
	}
}
