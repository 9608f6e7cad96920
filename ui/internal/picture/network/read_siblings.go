package network

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/internal/text/shortword"
)

// This file words the versions in a message's label. With siblings, the spaces give way first, and then all values at once:
//
//	reply (fig, pear) [1 1 0]
//	reply (fig,pear)[1 1 0]
//	reply 2 values [1 1 0]
//	reply (2) [1 1 0]

// The widest chips that list the values of siblings. In a small picture, a wider one would cover other wires.
const (
	maxSiblingsWidth        = 56
	maxCompactSiblingsWidth = 31
)

// versionPayloads returns the wordings of a message's versions, longest first: a single one with its vector, and without.
func (n *Network) versionPayloads(versions []engine.Version) []string {
	if len(versions) == 0 {
		return nil
	}

	var full, values []string
	vector := ""
	for _, v := range versions {
		n.noteWriters(v)
		vector = ""
		if len(v.Vector) > 0 {
			vector = n.formatVector(v, Plain, false).String()
		}
		if v.Value != "" {
			full, values = append(full, strings.TrimSpace(v.Value+" "+vector)), append(values, v.Value)
		}
	}

	switch {
	case len(values) == 0:
		return []string{vector}
	case len(values) == 1:
		return []string{full[0], values[0]}
	}

	// Parentheses tell siblings from a list of messages, and show that the last vector is not that of the last value.
	listed, counted, number := "("+strings.Join(full, ", ")+")", itoa(len(values))+" values", "("+itoa(len(values))+")"
	if len(values) == len(versions) { // no vector covers them
		return []string{listed, counted, number}
	}
	return []string{listed + " " + vector, counted + " " + vector, number + " " + vector, number + vector, counted, number}
}

func countValues(versions []engine.Version) (n int) {
	for _, v := range versions {
		if v.Value != "" {
			n++
		}
	}
	return n
}

// hasSiblings reports whether a message carries several versions.
func hasSiblings(chip *engine.Chip) bool { return len(chip.Versions) > 1 }

// withoutSpaces turns "(fig, pear) [1 1 0]" into "(fig,pear)[1 1 0]".
var withoutSpaces = strings.NewReplacer(", ", ",", ") [", ")[")

// addFormsWithSiblings lists the labels of a message with siblings. All have its name.
func (n *Network) addFormsWithSiblings(look *messageLook, chip *engine.Chip, payloads []string) {
	names := append(namesWithDetails(chip), chip.Name, cmp.Or(chip.Short, chip.Name))
	n.addFormsAtWidth(look, chip, names, payloads[0], shortword.Whole)
	if !slices.ContainsFunc(chip.Versions, func(v engine.Version) bool { return strings.Contains(v.Value, ",") }) {
		n.addFormsAtWidth(look, chip, names, withoutSpaces.Replace(payloads[0]), shortword.Whole)
	}
	for i := range look.forms {
		look.forms[i].listsSiblings, look.forms[i].dataKey = true, look.forms[0].dataKey
	}

	for _, payload := range append(slices.Clip(payloads[1:]), "") {
		n.addFormsAtWidth(look, chip, names, payload, shortword.Whole)
	}
}

// forSmallPicture returns the look without its widest lists of siblings.
func (look *messageLook) forSmallPicture() *messageLook {
	isTooWide := func(f labelForm) bool { return f.listsSiblings && f.width() > maxCompactSiblingsWidth }
	if !isTooWide(look.forms[0]) {
		return look
	}

	if look.compact == nil {
		compact := *look
		compact.forms = slices.DeleteFunc(slices.Clone(look.forms), isTooWide)
		look.compact = &compact
	}
	return look.compact
}

// maxCountedForms is the number of wordings that a list of messages tries for one that counts its siblings.
const maxCountedForms = 4

// countedForms returns the labels that have the number of a message's siblings and their vector, longest first.
func (look *messageLook) countedForms() (counted []labelForm) {
	for _, form := range look.forms {
		if look.versions > 1 && !form.listsSiblings && strings.Contains(form.dataKey, "[") {
			counted = append(counted, form)
		}
	}
	return counted
}

// labelSiblingsInSentence returns the label of a message with siblings for a line of text. It has their vector, and
// their values if those are short enough, or else their number.
func labelSiblingsInSentence(look *messageLook) string {
	if longest := look.forms[0].String(); Width(longest) <= maxLabelWidth {
		return longest
	}

	counted := slices.IndexFunc(look.forms, func(f labelForm) bool { return !f.listsSiblings })
	return look.forms[max(counted, 0)].String()
}

// countCutSiblings replaces the siblings in a client's result with their number, if more than one of them would be cut
// to a fragment, as in "mi…s, mi…m". It modifies the row's values.
func (n *Network) countCutSiblings(r *row, isCut func(word string) bool) {
	cut := 0
	for _, value := range r.siblings {
		if n.userWords.HasLongIn(value) && isCut(value) {
			cut++
		}
	}
	if cut < 2 {
		return
	}

	listed, counted := strings.Join(r.siblings, ", "), itoa(len(r.siblings))+" values"
	for _, value := range r.values {
		for i := range value {
			value[i].Text = strings.Replace(value[i].Text, listed, counted, 1)
		}
	}
}
