// Package quiz orders the options of a question for display. Those of the built-in scenarios are shuffled, in one fixed
// order, so that an option's place is no clue. Files, recordings, pipes and votes use an option's number in the file.
package quiz

import (
	"regexp"
	"slices"
	"strings"
	"sync"

	"synod/engine/script"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate"
)

// Order returns the display order of q's options, as indexes into q.Answers. A user's own question keeps its order.
// The caller must not modify the result.
func Order(q *script.Entry) []int {
	if order, ok := builtInOrders()[keyOf(q)]; ok {
		return order
	}

	order := make([]int, len(q.Answers))
	for i := range order {
		order[i] = i
	}
	return order
}

// Options returns q's options in display order.
func Options(q *script.Entry) (options []script.Answer) {
	for _, i := range Order(q) {
		options = append(options, q.Answers[i])
	}
	return options
}

// NumberAt returns the number in the file of the option that is shown at a place. Both count from 1. It returns place
// itself if q is nil or has no such option.
func NumberAt(q *script.Entry, place int) int {
	if q == nil || place < 1 || place > len(q.Answers) {
		return place
	}
	return Order(q)[place-1] + 1
}

// PlaceOf returns the place at which the option with a number in the file is shown. Both count from 1.
func PlaceOf(q *script.Entry, number int) int { return slices.Index(Order(q), number-1) + 1 }

// keyOf identifies a question by its words. They are all that a lecture's audience gets before the answer is revealed.
func keyOf(q *script.Entry) string {
	key := narrate.Clean(q.Text)
	for _, a := range q.Answers {
		key += "\n" + narrate.Clean(a.Text)
	}
	return key
}

// questionLines matches a question in a scenario's file. Parsing the whole files would delay the first question.
var questionLines = regexp.MustCompile(`(?m)\n\?.*(?:\n\?.*)*(?:\n[-+:=](?: .*)?$)+`)

// refersToOthers matches an option that makes sense only after the others.
var refersToOthers = regexp.MustCompile(`^(?i:both|neither)\b`)

// shuffleOptions returns the fixed display order of a built-in question. Options that refer to the others come last.
func shuffleOptions(q *script.Entry) []int {
	var first, last []int
	for _, i := range narrate.ShuffleAnswers("", q) {
		if refersToOthers.MatchString(q.Answers[i].Text) {
			last = append(last, i)
		} else {
			first = append(first, i)
		}
	}
	return append(first, last...)
}

// builtInOrders maps the key of each question of the written and guided scenarios to its order.
var builtInOrders = sync.OnceValue(func() map[string][]int {
	orders := map[string][]int{}
	add := func(q script.Entry, err error) {
		if err == nil {
			orders[keyOf(&q)] = shuffleOptions(&q)
		}
	}

	for _, p := range presets.Cards() {
		for _, lines := range questionLines.FindAll(p.Source, -1) {
			add(script.ParseEntry(string(lines[1:])))
		}
	}
	for _, protocol := range presets.Protocols() {
		for _, c := range playbook.Of(protocol.Name).Challenges {
			for _, n := range protocol.Play.Names { // a guided scenario plays in the default cluster
				c.Predict.Question = strings.ReplaceAll(c.Predict.Question, n.ID, n.Name)
				c.Predict.Answers = strings.ReplaceAll(c.Predict.Answers, n.ID, n.Name)
			}
			add(c.Predict.Entry(protocol))
		}
	}
	return orders
})
