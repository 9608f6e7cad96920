package transcript

import (
	"bufio"
	"fmt"
	"io"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/text/fallback"
	"synod/ui/internal/text/textwidth"
)

// Options controls how a run is printed.
type Options struct {
	ASCII bool // print only ASCII
	Why   bool // also print the choice, reason and source of each step
}

// wrapWidth is the width of paragraphs. Events are never wrapped.
const wrapWidth = 80

// Text writes the run as plain text.
func (r *PlayedRun) Text(out io.Writer, o Options) error {
	t := &textPrinter{out: bufio.NewWriter(out), Options: o, run: r}
	t.printHeader()

	var tracker explain.InputTracker
	for i, inputs := range explain.ListInputs(r.Events) {
		t.printRemarks(tracker.Add(&r.Events[i]))
		for _, input := range inputs {
			t.printLine("   -  %s", input)
		}
		t.printEvent(&r.Events[i])
	}
	if r.Err == nil {
		t.printRemarks(tracker.Finish(r.End.State()))
	}

	t.printSummary()
	return t.out.Flush()
}

type textPrinter struct {
	Options
	out      *bufio.Writer
	run      *PlayedRun
	needsGap bool // the last line was not blank
}

// printLine prints one line, without any control characters that a file may have supplied.
func (t *textPrinter) printLine(format string, args ...any) {
	s := narrate.Clean(fmt.Sprintf(format, args...))
	if t.ASCII {
		s = fallback.Text(s)
	}
	t.out.WriteString(strings.TrimRight(s, " "))
	t.out.WriteByte('\n')
	t.needsGap = true
}

// printRemarks prints sentences about inputs, in the column of the steps.
func (t *textPrinter) printRemarks(sentences []string) {
	for _, sentence := range sentences {
		t.printLine("   -  %s", sentence)
	}
}

// printGap prints a blank line, unless the last line was blank.
func (t *textPrinter) printGap() {
	if t.needsGap {
		t.printLine("")
	}
	t.needsGap = false
}

// printParagraph prints wrapped text between blank lines.
func (t *textPrinter) printParagraph(prefix, s string) {
	t.printGap()
	for i, paragraph := range strings.Split(s, "\n") {
		if i > 0 {
			t.printLine("%s", strings.TrimRight(prefix, " "))
		}
		t.printWrapped(prefix, paragraph)
	}
	t.printGap()
}

func (t *textPrinter) printWrapped(prefix, s string) { t.printHanging(prefix, prefix, s) }

// printHanging prints wrapped text, with the prefix first on its first line and rest on the others.
func (t *textPrinter) printHanging(first, rest, s string) {
	for _, part := range textwidth.Wrap(narrate.Clean(s), wrapWidth-len(first)) {
		t.printLine("%s%s", first, part)
		first = rest
	}
}

func (t *textPrinter) printHeader() {
	s, sys := t.run.Script, t.run.Start.System()
	if s.Head.Title != "" {
		t.printLine("%s", s.Head.Title)
	}
	t.printLine("%s · %s · %s · %s", sys.Protocol().Name, narrate.DescribeRoles(sys), sys.Config().Network, narrate.RulesInForce(sys))
	if set := sys.Protocol().LabelSet(sys.Labels()); len(set.Differs) > 0 {
		t.printWrapped("", narrate.Phrase("names-of", set.Title, sys.Protocol().Name, set.Name))
	}
	for _, note := range sys.Notes() {
		t.printLine("%s", note)
	}
	for _, notice := range t.run.listOpeningNotices() {
		t.printLine("%s", notice)
	}
	t.printGap()
}

func (t *textPrinter) printEvent(ev *script.Event) {
	e := ev.Entry
	if e == nil {
		t.printProblems(ev)
		return
	}
	switch e.Kind {
	case script.Choose:
		if ev.Skipped {
			t.printProblems(ev)
			return
		}
		t.printStep(ev)
	case script.Narrate:
		t.printParagraph("> ", e.Text)
	case script.Evidence:
		t.printHanging("      @ ", "        ", e.Text)
	case script.Chapter:
		t.printParagraph("", "== "+e.Text)
	case script.Ask:
		t.printQuestion(e)
	case script.Expect:
		t.printExpectation(ev)
	case script.Back:
		t.printLine("  <-  %s", narrate.Phrase(jumpPhrases[e.Hides], labelWithMark(ev.Point)))
	case script.Mark:
		t.printLine("      mark %s", e.Text)
	case script.Unlock:
		t.printUnlock(e)
	}
	t.printProblems(ev)
}

// jumpPhrases has the phrase in words.txt for each kind of jump.
var jumpPhrases = [...]string{0: "back", script.Undone: "back-undone", script.Removed: "back-removed"}

// printExpectation prints an expectation that holds. printProblems reports a failed one.
func (t *textPrinter) printExpectation(ev *script.Event) {
	if ev.Err == nil && !ev.Skipped {
		t.printLine("      ✓ expect %s", ev.Entry.Text)
	}
}

// labelWithMark returns the label of p, followed by its mark if it has one.
func labelWithMark(p *timeline.Point) string {
	if p.Name != "" {
		return pointLabel(p) + " " + p.Name
	}
	return pointLabel(p)
}

// printProblems prints the error and the notice of an event, if any.
func (t *textPrinter) printProblems(ev *script.Event) {
	if ev.Err != nil {
		t.printLine("      ✗ %s", ev.Err)
	}
	if ev.Notice != "" {
		t.printLine("      %s", ev.Notice)
	}
}

func (t *textPrinter) printStep(ev *script.Event) {
	switch {
	case ev.Err != nil:
	case t.Why:
		t.printStory(ev)
	default:
		t.printAction(ev)
	}
}

// printAction prints what a step did, its outcomes, and what it means.
func (t *textPrinter) printAction(ev *script.Event) {
	account := narrate.Tell(ev.Point)
	if account.Step == nil {
		return
	}

	t.printLine("%4s  %s", pointLabel(ev.Point), explain.WithAuthor(account.Did, ev.Entry.Author == script.You))
	if comparison := narrate.Refusal(account.Step); comparison != "" {
		t.printLine("      refused: %s", comparison)
	}
	for _, e := range account.Events {
		t.printLine("      %s", e)
	}
	if account.Consequence != "" {
		t.printLine("      %s", account.Consequence)
	}
}

// printStory prints a step's caption, the reasons of its rules, and its outcomes.
func (t *textPrinter) printStory(ev *script.Event) {
	story := explain.StoryAt(ev.Point)
	if story.Step == nil {
		return
	}

	t.printLine("%4s  %s", pointLabel(ev.Point), explain.WithAuthor(story.Headline, ev.Entry.Author == script.You))
	t.printLine("        %s", story.Step.Choice.Line())
	for _, paragraph := range []string{story.Reason, story.Details} {
		if paragraph != "" {
			t.printWrapped("        ", paragraph)
		}
	}
	if cite := story.Cite(); cite != "" {
		t.printLine("        %s", cite)
	}
	for _, e := range story.Events {
		t.printLine("      %s", e)
	}
}

func (t *textPrinter) printQuestion(e *script.Entry) {
	t.printGap()
	t.printHanging("? ", "  ", e.Text)
	for i, a := range e.Answers {
		right := ""
		if a.Right {
			right = "  ✓ " + narrate.Phrase("right")
		}
		t.printLine("  %d. %s%s", i+1, a.Text, right)
		if a.Because != "" {
			t.printWrapped("     ", a.Because)
		}
	}
	if e.Because != "" {
		t.printWrapped("  ", e.Because)
	}
	t.printGap()
}

func (t *textPrinter) printUnlock(e *script.Entry) {
	if e.N == engine.Any {
		t.printLine("      %s", narrate.Phrase("unlock", e.Text))
		return
	}
	t.printLine("      %s", narrate.Phrase("unlock-n", e.Text, narrate.FormatTimes(e.N)))
}

func (t *textPrinter) printSummary() {
	r := t.run
	t.printGap()
	if props := r.Start.System().Properties(); len(props) > 0 {
		t.printLine("%s", narrate.Phrase("properties"))
		judged := r.judgedPoint()
		for i, p := range props {
			status := narrate.Property(p, judged.Score[i])
			if at := r.firstViolation(i); at != nil && judged.Score[i].Broken == "" {
				status = narrate.Phrase("broke-elsewhere", status, pointLabel(at))
			}
			t.printLine("  %s", status)
		}
		if on := narrate.DescribeAssumptions(judged.World); on != "" {
			t.printLine("  %s", on)
		}
		t.printGap()
	}
	t.printLine("%s", strings.Join(r.summaryParts(), ", "))
}

// firstViolation returns where the ith property was first violated, on any branch, or nil.
func (r *PlayedRun) firstViolation(i int) *timeline.Point {
	for _, ev := range r.Events {
		if ev.Point != nil && ev.Point.Score[i].Broken != "" {
			return ev.Point
		}
	}
	return nil
}

// summaryParts returns the number of steps, the result of the expectations, and the final
// fingerprint.
func (r *PlayedRun) summaryParts() []string {
	steps := narrate.Phrase("steps", strconv.Itoa(r.Steps))
	if r.Steps == 1 {
		steps = narrate.Phrase("step")
	}
	out := []string{steps}
	switch all := r.Held + r.Failed; {
	case all == 1 && r.Failed == 0:
		out = append(out, narrate.Phrase("expectation"))
	case all == 1:
		out = append(out, narrate.Phrase("expectation-failed"))
	case all > 1:
		out = append(out, narrate.Phrase("expectations", strconv.Itoa(r.Held), strconv.Itoa(all)))
	}
	return append(out, fmt.Sprintf("#%016x", r.End.World.Fingerprint()))
}

// Total summarises the run in one line: "16 steps, 9 of 9 expectations hold".
func (r *PlayedRun) Total() string {
	all := r.summaryParts()
	return strings.Join(all[:len(all)-1], ", ")
}
