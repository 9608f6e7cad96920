package narrate

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/internal/persistent"
)

// Change is a field that a step changed. If the field is a long log, both of its texts may lack the same start.
type Change struct {
	Node   engine.NodeID
	Who    string       // the node's display name
	Name   string       // the field's display name
	Field  engine.Field // the field after the step
	Before string       // its text before the step; empty if the field is new
}

// maxWholeField is the length, in bytes, above which a Change prints only the part of a field that has changed.
const maxWholeField = 100

// String returns the change as one line: "A2 promised ■ 2.P2, was 1.P1". Of a long list, it has only the items that have
// changed: "S1 log ■ gains 9: put x tea".
func (c Change) String() string {
	if max(len(c.Before), len(c.Field.Text)) > maxWholeField {
		c.Before, c.Field.Text = omitSharedItems(c.Before, c.Field.Text)
	}

	s := c.Who + " " + c.Name + " " + Field(c.Field)
	if c.Before != "" && c.Before != "-" {
		s += ", was " + c.Before
	}
	return s
}

// omitSharedItems returns two lists without the items at their start and end that both have. If only one has items left,
// is says what was gained or lost, and was is empty.
func omitSharedItems(before, after string) (was, is string) {
	separator := " "
	if strings.Contains(before, ", ") && strings.Contains(after, ", ") {
		separator = ", "
	}
	old, now := strings.Split(before, separator), strings.Split(after, separator)

	start, end := persistent.CommonPrefix(old, now), 0
	old, now = old[start:], now[start:]
	for len(old) > 0 && len(now) > 0 && old[len(old)-1] == now[len(now)-1] {
		old, now = old[:len(old)-1], now[:len(now)-1]
		end++
	}

	switch {
	case len(old) == 0:
		return "", Phrase("field-gains", strings.Join(now, separator))
	case len(now) == 0:
		return "", Phrase("field-loses", strings.Join(old, separator))
	}

	opening, closing := slices.Repeat([]string{"…"}, min(start, 1)), slices.Repeat([]string{"…"}, min(end, 1))
	join := func(items []string) string { return strings.Join(slices.Concat(opening, items, closing), separator) }
	return join(old), join(now)
}

// Changes returns the fields that a step changed, node by node.
func Changes(s *engine.Step) []Change {
	var out []Change
	p := s.World().Protocol()
	for _, id := range s.Changed() {
		was, is := s.From.Node(id), s.After(id)
		before, after := p.Shown(fieldsAgainst(was, is)), p.Shown(fieldsAgainst(is, was))

		oldTexts := make(map[string]string, len(before))
		for _, f := range slices.Backward(before) { // of several fields with one ID, the first counts
			oldTexts[f.ID] = f.Text
		}

		for _, f := range after[persistent.CommonPrefix(before, after):] {
			if old, known := oldTexts[f.ID]; !known || old != f.Text {
				out = append(out, Change{id, p.NodeName(id), p.FieldName(f.ID), f, old})
			}
		}
	}
	return out
}

// fieldsAgainst returns the fields of n, as far as they are needed for a comparison with other.
func fieldsAgainst(n, other engine.Node) []engine.Field {
	if long, isLong := n.(subject.LongLog); isLong {
		return long.FieldsAgainst(other)
	}
	return n.Fields()
}
