package export

import (
	"slices"

	"synod/engine/script"
	"synod/ui/internal/picture/algorithm"
)

// shownAlgorithm is what a script's last line "show algorithm" has asked for.
type shownAlgorithm struct {
	listing   *algorithm.Listing // nil while the script shows another picture
	isWritten bool               // the show line may precede the exported steps
}

// formatCodeBlock returns the lines of a listing as a block of Markdown, or nil if it has no code.
func formatCodeBlock(listing *algorithm.Listing, ascii bool) []string {
	if !listing.HasCode() {
		return nil
	}
	return slices.Concat([]string{"```text"}, listing.Code(ascii), []string{"```", ""})
}

// writeAlgorithm follows the first of the remaining events, if that is a step or a show line. It writes the listing once,
// and then the lines that each step has marked, except before a question.
func (m *markdownWriter) writeAlgorithm(remaining []script.Event) {
	shown, ev := &m.algorithm, &remaining[0]
	if shown.listing == nil || (ev.Entry.Kind != script.Choose && !selectsPicture(ev.Entry)) {
		return
	}

	if !shown.isWritten {
		shown.isWritten = true
		for _, line := range formatCodeBlock(shown.listing, m.ASCII) {
			m.WriteString(line + "\n")
		}
	}

	if !asksBeforeNextStep(remaining[1:]) {
		for _, sentence := range shown.listing.At(ev.Point.Explain()).DescribeMarkedLines() {
			m.printf("%s\n\n", m.escapeText(sentence))
		}
	}
}

func asksBeforeNextStep(events []script.Event) bool {
	i := slices.IndexFunc(events, func(ev script.Event) bool {
		return ev.Entry != nil && (ev.Entry.Kind == script.Ask || ev.Entry.Moves())
	})
	return i >= 0 && events[i].Entry.Kind == script.Ask
}
