package script

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

// This file describes an engine.Form in error messages, and answers questions about all the texts
// of a form.

var (
	digitRun        = regexp.MustCompile(`[0-9]+`)
	formPlaceholder = regexp.MustCompile(`\{[^}]*\}`)
)

// examplesOf returns the texts of a form, with number for every number and each possible node.
// Placeholders for words and text become upper-case names.
func examplesOf(sys *engine.System, form engine.Form, number string) (all []string) {
	for _, alternative := range form.Alternatives() {
		placeholder := formPlaceholder.FindString(string(alternative))
		if placeholder == "" {
			all = append(all, string(alternative))
			continue
		}
		for _, filling := range fillingsOf(sys, engine.Form(placeholder), number) {
			all = append(all, examplesOf(sys, engine.Form(strings.Replace(string(alternative), placeholder, filling, 1)), number)...)
		}
	}
	return all
}

func fillingsOf(sys *engine.System, placeholder engine.Form, number string) (all []string) {
	switch placeholder {
	case engine.Number:
		return []string{number}
	case engine.AnyWord, engine.AnyText, "{key}":
		return []string{"VALUE"}
	}
	for _, id := range sys.NodeNames() {
		switch {
		case placeholder.Matches(sys, id):
			all = append(all, id)
		case placeholder == operationForm && operationForm.Matches(sys, id+".1"):
			all = append(all, id+"."+number)
		}
	}
	return all
}

// maxListedTexts is the most texts of a form that an error message lists.
const maxListedTexts = 16

// describeForm lists the texts of a form, with N for a number. If there are many, it names only the
// first node in each alternative.
func describeForm(sys *engine.System, form engine.Form) string {
	all := examplesOf(sys, form, "N")
	if len(all) > maxListedTexts {
		all = nil
		for _, alternative := range form.Alternatives() {
			examples := examplesOf(sys, alternative, "N")
			all = append(all, examples[:min(1, len(examples))]...)
		}
	}
	var distinct []string
	for _, text := range all {
		if quoted := "'" + text + "'"; !slices.Contains(distinct, quoted) {
			distinct = append(distinct, quoted)
		}
	}
	switch {
	case form == engine.Number:
		return "a number"
	case len(distinct) == 1:
		return distinct[0]
	case len(distinct) == 0:
		return usertext.Nearest("", nil)
	}
	return "one of " + strings.Join(distinct, ", ")
}

// nearestOfForm is like usertext.Nearest, with the texts of a form as the candidates.
func nearestOfForm(sys *engine.System, word string, form engine.Form) string {
	word = abbreviate(word)
	number := "1"
	for _, part := range strings.FieldsFunc(word, func(r rune) bool { return strings.ContainsRune(" ./-", r) }) {
		if digitRun.FindString(part) == part {
			number = cmp.Or(strings.TrimLeft(part, "0"), "1")
			break
		}
	}
	examples := examplesOf(sys, form, number)
	near := slices.DeleteFunc(slices.Clone(examples), func(e string) bool { // the word is incomplete
		return word == "" || !strings.HasPrefix(strings.ToLower(e), strings.ToLower(word))
	})
	if len(near) == 0 && form != engine.Number {
		near = usertext.Closest(word, examples)
	}
	switch {
	case len(near) == 1:
		return "'" + near[0] + "'?"
	case len(near) > 1 && len(near) <= maxListedTexts:
		return "one of '" + strings.Join(near, "', '") + "'"
	}
	return describeForm(sys, form)
}

// canContain reports whether some text of a form may contain part, or start or end with it,
// according to the operator. It does not compare numbers.
func canContain(sys *engine.System, form engine.Form, operator, part string) bool {
	test := textOperators[operator]
	part = digitRun.ReplaceAllString(part, "0")
	return slices.ContainsFunc(examplesOf(sys, form, "0"), func(example string) bool {
		return strings.Contains(example, "VALUE") || test(digitRun.ReplaceAllString(example, "0"), part)
	})
}

// isNumericForm reports whether every text of a form has numbers and nothing else that varies.
func isNumericForm(form engine.Form) bool {
	return !slices.ContainsFunc(form.Alternatives(), func(a engine.Form) bool {
		rest := strings.ReplaceAll(string(a), string(engine.Number), "")
		return rest == string(a) || strings.Contains(rest, "{")
	})
}

// isRankedForm reports whether the texts of a form have a number that orders them, as ballots do.
func isRankedForm(form engine.Form) bool {
	return strings.Contains(string(form), string(engine.Number))
}
