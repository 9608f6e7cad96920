package pane

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine/script"
	"synod/internal/prose/styled"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session/quiz"
	"synod/ui/internal/text/textwidth"
)

// cleanParagraphs is narrate.Clean for each line of text.
func cleanParagraphs(text string) string {
	parts := strings.Split(text, "\n")
	for i := range parts {
		parts[i] = narrate.Clean(parts[i])
	}
	return strings.Join(parts, "\n")
}

// narrationLines splits the script's entries at the cursor into three parts: earlier narration, the
// last answered question with what follows it, and the open question, search or goal. Entries after
// an open question are omitted, since they might give the answer away.
func narrationLines(v *View, w int) (earlier, answered, asked []line) {
	for _, e := range v.Script {
		l := entryLines(v, e, w)
		switch {
		case e.Kind == script.Ask && v.Answers[e] == 0:
			return earlier, answered, l
		case e.Kind == script.Try && v.Trials[e] == "":
			return earlier, answered, l
		case v.Terse && (e.Kind == script.Ask || e.Kind == script.Try): // what precedes it has been read
			earlier, answered = nil, l
		case e.Kind == script.Ask:
			earlier, answered = append(earlier, answered...), l
		case answered != nil:
			answered = append(answered, l...)
		default:
			earlier = append(earlier, l...)
		}
	}
	return earlier, answered, goalLines(v, w)
}

// entryLines renders one script entry at width w.
func entryLines(v *View, e *script.Entry, w int) []line {
	switch e.Kind {
	case script.Chapter:
		return chapterLines(v, e.Text, w)
	case script.Narrate:
		if v.showsOnlyAuthorText() {
			return boldQuoteLines(e.Text, w)
		}
		return quoteLines(e.Text, w)
	case script.Evidence:
		const indent = 2
		evidence := line{text: cleanParagraphs(e.Text), ink: canvas.Frame}
		return evidence.withMark("@", canvas.Frame, indent).wrap(w)
	case script.Ask:
		return questionLines(v, e, w)
	case script.Try:
		return searchTaskLines(v, e, w)
	}
	return nil
}

// chapterLines renders the title of the chapter that begins with the next step.
func chapterLines(v *View, title string, w int) []line {
	title = cleanParagraphs(title)
	if v.isShortCaption() && !v.isBeforeFirstStep() { // a bare title would seem to describe the step in the picture
		return line{text: "Next chapter: " + title, ink: canvas.Frame}.wrap(w)
	}
	return line{text: title, ink: canvas.Plain.Bold()}.wrap(w)
}

// searchTaskLines renders a lesson's task to run the model checker. It shows the instruction while the lesson is
// waiting, and the result afterwards.
func searchTaskLines(v *View, task *script.Entry, w int) []line {
	const indent = 3
	render := func(bullet, text string) []line {
		return line{text: text, ink: canvas.Plain.Bold()}.withMark(bullet, canvas.Select.Bold(), indent).wrap(w)
	}

	if result := v.Trials[task]; result != "" {
		return render("·", cleanParagraphs(result))
	}
	instruction := v.TrialPrompt
	return render("◇", instruction)
}

// goalLines renders the goal of the exercise, its parts, and whether it has become unreachable.
func goalLines(v *View, w int) []line {
	const indent = 3
	if v.Goal == "" {
		return nil
	}

	mark, text := styled.CutMark(v.Goal) // the goal may bring its own bullet, such as a check mark
	goal := line{text: text, ink: canvas.Plain.Bold()}.withMark(cmp.Or(mark, "◇"), canvas.Select.Bold(), indent)
	out := goal.wrap(w)

	var parts []line
	for _, part := range v.GoalParts {
		parts = append(parts, goalPartLine(part))
	}
	out = append(out, arrangeItems(parts, w)...)

	if whyUnreachable := v.GoalLostReason; whyUnreachable != "" {
		warning := line{text: whyUnreachable}.withMark("✗", canvas.Danger.Bold(), indent)
		out = append(out, warning.wrap(w)...)
	}
	return out
}

// goalPartLine renders one part of an exercise's goal, coloured by whether it is achieved, failed or still open.
func goalPartLine(part GoalPart) line {
	const indent = 2
	switch part.Mark {
	case styled.Check:
		return line{text: part.Text, ink: canvas.Good}.withMark(part.Mark, canvas.Good.Bold(), indent)
	case styled.Cross:
		return line{text: part.Text, ink: canvas.Danger}.withMark(part.Mark, canvas.Danger.Bold(), indent)
	}
	return line{text: part.Text}.withMark(part.Mark, canvas.Select, indent)
}

// GoalPart is a part of an exercise's goal. Mark is ✓ if it holds, · if it does not yet, and ✗ if it
// has become unreachable.
type GoalPart struct{ Mark, Text string }

// Question returns the open question at the cursor, or nil.
func (v *View) Question() *script.Entry { return narrate.FindOpenQuestion(v.Script, v.Answers) }

// VisibleEntries returns the script's entries at the cursor, up to and including the open question. Later
// ones might give the answer away.
func (v *View) VisibleEntries() []*script.Entry {
	if i := slices.Index(v.Script, v.Question()); i >= 0 {
		return v.Script[:i+1]
	}
	return v.Script
}

func (v *View) hasOpenQuestion() bool { return v.Question() != nil }

// isAnsweredQuestion reports whether e is a question that the user has answered. Answers are numbered from 1.
func (v *View) isAnsweredQuestion(e *script.Entry) bool {
	return e.Kind == script.Ask && v.Answers[e] != 0
}

// isPendingSearch reports whether e tells the user to try a search with the model checker, and has no result yet.
func (v *View) isPendingSearch(e *script.Entry) bool {
	return e.Kind == script.Try && v.Trials[e] == ""
}

// awaitsAnswer reports whether a question is open or deferred at the cursor. Until it is answered,
// reasons and previews are hidden.
func (v *View) awaitsAnswer() bool { return v.AsksLater || v.hasOpenQuestion() }

// quoteLines renders narration with a bar at its left.
func quoteLines(text string, w int) []line {
	return wrapLine(line{mark: "│", style: canvas.Muted, x: 2, text: cleanParagraphs(text)}, w, true)
}

// boldQuoteLines renders narration that is the main text on the screen: in bold, with a thick bar down its left side.
func boldQuoteLines(text string, w int) []line {
	const indent = 2
	quote := line{text: cleanParagraphs(text), ink: canvas.Plain.Bold()}
	return wrapLine(quote.withMark("┃", canvas.Muted.Bold(), indent), w, true)
}

// questionLines renders a question with its numbered answers and, once it is answered, the solution
// and its reason.
func questionLines(v *View, e *script.Entry, w int) []line {
	question := line{mark: "?", style: canvas.Select.Bold(), x: 3, text: cleanParagraphs(e.Text),
		ink: canvas.Plain.Bold(), hasMarkOnce: true}
	out := question.wrap(w)
	if given := cmp.Or(v.Answers[e], v.WrongAnswers[e]); given > 0 && e.Answers[given-1].Because != "" {
		for place, l := range answerLines(v, e) {
			out = append(out, wrapLine(l, w, false)...)
			if quiz.NumberAt(e, place+1) == given {
				out = append(out, wrapLine(line{x: 3, text: cleanParagraphs(e.Answers[given-1].Because)}, w, true)...)
			}
		}
		return out
	}
	answers := answerLines(v, e)
	if v.isShortCaption() && v.Answers[e] != 0 { // the verdict must fit on the first page
		answers = verdictLines(v, e)
	}
	out = append(out, v.arrangeAnswers(e, answers, w)...)
	if v.PollStatus != "" && v.Answers[e] == 0 {
		out = append(out, wrapLine(line{x: 3, text: v.PollStatus}, w, false)...)
	}
	return append(out, explanationLines(v, e, w)...)
}

// answerLines returns one unwrapped line per answer, in display order, with its verdict once answered and the
// audience's votes.
func answerLines(v *View, e *script.Entry) (out []line) {
	given := v.Answers[e]
	for place, i := range quiz.Order(e) {
		a := &e.Answers[i]
		l := line{mark: strconv.Itoa(place+1) + ")", style: canvas.Select.Bold(), x: 3, text: narrate.Clean(a.Text), hasMarkOnce: true}
		if given == 0 {
			l.answer = i + 1
		}
		switch {
		case given > 0 && a.Right:
			l.text, l.ink = l.text+" · right", canvas.Good.Bold()
		case given == i+1, v.WrongAnswers[e] == i+1:
			l.text, l.ink = l.text+" · wrong", canvas.Danger
		case given > 0:
			l.ink = canvas.Muted
		}
		if counts := v.Votes[e]; i < len(counts) {
			l.text = fmt.Sprintf("%3d %-*s %s", counts[i], longestBar, voteBar(counts, i), l.text)
		}
		out = append(out, l)
	}
	return out
}

// verdictLines returns the answers that matter once a question is answered: the given one, the right one, and any that
// the audience has voted on.
func verdictLines(v *View, e *script.Entry) (shown []line) {
	for place, l := range answerLines(v, e) {
		if n := quiz.NumberAt(e, place+1); e.Answers[n-1].Right || v.Answers[e] == n || v.Votes[e] != nil {
			shown = append(shown, l)
		}
	}
	return shown
}

// longestBar is the length of the bar for the answer with the most votes.
const longestBar = 12

// voteBar returns the bar for answer i, rounded up so that a single vote is visible.
func voteBar(counts []int, i int) string {
	most := max(1, slices.Max(counts))
	return strings.Repeat("━", (counts[i]*longestBar+most-1)/most)
}

// explanationLines renders the explanation of an answered question.
func explanationLines(v *View, e *script.Entry, w int) []line {
	if v.Answers[e] == 0 || e.Reason() == "" {
		return nil
	}
	return quoteLines(e.Reason(), w)
}

// solutionLines renders, for a projector, the last answered question at the cursor: the given
// answer, the correct one and the explanation.
func solutionLines(v *View, w int) (out []line) {
	for _, e := range v.Script {
		if e.Kind != script.Ask || v.Answers[e] == 0 {
			continue
		}
		out = append(out[:0], v.arrangeAnswers(e, verdictLines(v, e), w)...)
		out = append(out, explanationLines(v, e, w)...)
	}
	return out
}

// arrangeAnswers is like arrangeItems, but always stacks answers that have vote bars.
func (v *View) arrangeAnswers(e *script.Entry, answers []line, w int) (out []line) {
	if v.Votes[e] == nil {
		return arrangeItems(answers, w)
	}
	for _, l := range answers {
		out = append(out, wrapLine(l, w, false)...)
	}
	return out
}

// arrangeItems puts items side by side if they all fit on one line, and otherwise stacks them.
func arrangeItems(items []line, w int) []line {
	end := 0
	for i := range items {
		end += items[i].x + textwidth.Cells(items[i].text) + 2
	}
	var out []line
	if end-2 > w || len(items) == 0 {
		for _, l := range items {
			out = append(out, wrapLine(l, w, false)...)
		}
		return out
	}
	x := 0
	for i := range items {
		l := &items[i]
		l.at, l.x = x, x+l.x
		x = l.x + textwidth.Cells(l.text) + 2
		if i > 0 {
			items[i-1].beside = l
		}
	}
	return items[:1]
}
