package network

import (
	"slices"
	"strings"

	"synod/engine"
)

// noteQueued writes each host's next queued request on its card, unless that shows a notable decision.
func (f *frame) noteQueued() {
	for _, call := range slices.Backward(f.Queued) { // the oldest request is written last, and stays
		h := f.byID[call.From]
		if h == nil || f.notes[h.index].notable {
			continue
		}
		args, _ := engine.SplitVia(call.Args())
		words := append([]string{call.Kind}, args...)
		texts := []string{sanitize("then: " + strings.Join(words, " ")), sanitize("then: " + words[len(words)-1]), "queued"}
		f.notes[h.index] = cardNote{texts: texts, style: Select | Bold}
	}
}
