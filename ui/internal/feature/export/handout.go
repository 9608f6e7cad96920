package export

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/quiz"
)

// Handout is a printable lesson or lecture. It lists the runs step by step, with each question
// where it is asked, and ends with the answers and the steps that demonstrate them.
type Handout struct {
	Title  string // defaults to the title of the first run
	Runs   []*transcript.PlayedRun
	ASCII  bool                                     // write only ASCII
	Blank  bool                                     // omit the answers
	Beside func(p Picture) (file string, err error) // saves a diagram and returns its file name; nil omits diagrams

	comparisons map[*transcript.PlayedRun]*Figure // by the run at whose end each is shown
}

// Compare adds to the answers a comparison of the end of r, one of h.Runs, with a second run; see
// Figure.Compare.
func (h *Handout) Compare(r *transcript.PlayedRun, words string, other *script.Script, protocols script.Registry) error {
	f, err := FigureOf(r, "")
	if err != nil {
		return err
	}
	if h.comparisons == nil {
		h.comparisons = map[*transcript.PlayedRun]*Figure{}
	}
	f.ASCII, h.comparisons[r] = h.ASCII, f
	return f.Compare(words, other, protocols)
}

// Write writes the handout as Markdown that also reads well as plain text.
func (h Handout) Write(out io.Writer) error {
	w := &handoutWriter{Writer: bufio.NewWriter(out), markdownEscaper: markdownEscaper{h.ASCII}, askedAt: map[*timeline.Point]bool{}}
	w.saveDiagram, w.blank, w.chapterMarker = h.Beside, h.Blank, "##"
	first := h.Runs[0].Script.Head
	w.writeHeading("#", cmp.Or(h.Title, strings.TrimPrefix("Lesson "+first.Lesson.ID+" · "+first.Title, "Lesson  · ")))
	var solved [][]*script.Event
	for i, r := range h.Runs {
		if i > 0 || h.Title != "" {
			w.writeSection(r.Script.Head.Title)
			w.chapterMarker = "###"
		}
		w.writeLabelled("Aim", w.escapeText(r.Script.Head.Lesson.Aim))
		solved = append(solved, w.writeRun(r))
	}
	if !h.Blank {
		w.writeSection("Answers")
		w.writeAnswers()
		for i, r := range h.Runs {
			w.writeSolution(r)
			w.writeEvents(solved[i])
			w.writeComparison(h.comparisons[r])
			w.writeLabelled("Summary", w.escapeText(r.Script.Head.Lesson.Recap))
		}
	}
	var sources []string
	for _, r := range h.Runs {
		for _, s := range r.Script.Head.Lesson.Sources {
			if !slices.Contains(sources, s) {
				sources = append(sources, s)
			}
		}
	}
	w.writeLabelled("Sources", w.escapeText(strings.Join(sources, " · ")))
	return cmp.Or(w.diagramErr, w.Flush())
}

type handoutWriter struct {
	*bufio.Writer
	markdownEscaper
	questions     []*deferredAnswer
	saveDiagram   func(Picture) (string, error)
	askedAt       map[*timeline.Point]bool // the points at which a question is asked
	blank         bool
	chapterMarker string // the heading marker for chapters, such as "##"
	diagramErr    error  // the first error from saving a diagram
}

func (h *handoutWriter) writeLine(text string) { h.WriteString(text + "\n") }

// writeParagraph writes wrapped text with a hanging indent under lead. It skips empty text.
func (h *handoutWriter) writeParagraph(lead, text string) {
	if text == "" {
		return
	}
	for _, l := range wrapHanging(lead, text) {
		h.writeLine(l)
	}
}

func (h *handoutWriter) writeHeading(marker, text string) {
	h.writeLine(marker + " " + h.escapeHeading(text))
	h.writeLine("")
}

func (h *handoutWriter) writeSection(text string) { h.writeHeading("##", text) }

func (h *handoutWriter) writeLabelled(label, text string) {
	if text != "" {
		h.writeParagraph("", label+": "+text)
		h.writeLine("")
	}
}

// writeRun writes a run, with its exercise at the mark where that begins. The events between a
// question and the next question or chapter would reveal the answer, so they move to the answer
// section. It returns the events after the exercise, which belong with the solution.
func (h *handoutWriter) writeRun(r *transcript.PlayedRun) (solved []*script.Event) {
	lesson := &r.Script.Head.Lesson
	for _, ev := range r.Events {
		h.askedAt[ev.Point] = h.askedAt[ev.Point] || ev.Entry.Kind == script.Ask
	}
	var pending *deferredAnswer // the question that collects the current events, or nil to write them in place
	var inPlace []*script.Event
	var exercise *deferredAnswer
	for i := range r.Events {
		ev := &r.Events[i]
		switch e := ev.Entry; {
		case e.Kind == script.Mark && e.Text == lesson.Begins && lesson.Goal != "":
			if pending.hasOnlyNarration() {
				inPlace, pending = pending.events, nil // this narration introduces the exercise
			}
			h.writeEvents(inPlace)
			h.writeAnswerReference(pending)
			h.writeExercise(lesson)
			exercise = &deferredAnswer{}
			inPlace, pending = nil, exercise
		case e.Kind == script.Choose || e.Kind == script.Narrate || (e.Kind == script.Show && isAlgorithm(e.Text)):
			if pending != nil {
				pending.events = append(pending.events, ev)
			} else {
				inPlace = append(inPlace, ev)
			}
		case e.Kind == script.Ask || e.Kind == script.Chapter || e.Kind == script.Back:
			h.writeEvents(inPlace)
			h.writeAnswerReference(pending)
			inPlace, pending = nil, nil
			if e.Kind == script.Ask {
				pending = h.writeQuestion(e)
			} else {
				h.writeChapterOrBack(r.Events, i)
			}
		}
	}
	h.writeEvents(inPlace)
	h.writeAnswerReference(pending)
	if exercise == nil {
		h.writeExercise(lesson)
		return nil
	}
	return exercise.events
}

// deferredAnswer is a question and the events after it, which are printed with its answer.
type deferredAnswer struct {
	entry  *script.Entry // nil for the exercise
	events []*script.Event
}

// hasOnlyNarration reports whether q is non-nil and no step follows it.
func (d *deferredAnswer) hasOnlyNarration() bool {
	return d != nil && !slices.ContainsFunc(d.events, func(ev *script.Event) bool { return ev.Entry.Kind == script.Choose })
}

// writeAnswerReference tells the reader where to continue if events were moved to the answer of q.
func (h *handoutWriter) writeAnswerReference(q *deferredAnswer) {
	if q == nil || q.entry == nil || len(q.events) == 0 || h.blank {
		return
	}
	h.writeParagraph("", fmt.Sprintf("(Continue at answer %d, then return here.)", len(h.questions)))
	h.writeLine("")
}

// writeChapterOrBack writes event i: a chapter heading, or a note that the run goes back to an earlier step.
func (h *handoutWriter) writeChapterOrBack(events []script.Event, i int) {
	ev := &events[i]
	if ev.Entry.Kind == script.Chapter {
		h.writeHeading(h.chapterMarker, ev.Entry.Text)
		return
	}
	h.writeParagraph("", h.escapeText(pace.DescribeRewind(events[max(0, i-1)].Point, ev.Point, stepAfter(events[i+1:]))))
	h.writeLine("")
}

// stepAfter returns the point of the first step among events, other than a wait. It returns nil if text or a jump
// comes first.
func stepAfter(events []script.Event) *timeline.Point {
	for _, ev := range events {
		switch e := ev.Entry; {
		case e.Kind == script.Narrate, e.Kind == script.Ask, e.Kind == script.Chapter, e.Kind == script.Back:
			return nil
		case e.Kind == script.Choose && e.Choice.Verb != engine.Wait:
			return ev.Point
		}
	}
	return nil
}

// writeEvents writes steps and narration, followed by their diagram.
func (h *handoutWriter) writeEvents(all []*script.Event) {
	for i, ev := range all {
		if ev.Entry.Kind == script.Choose {
			h.writeStep(ev.Point.Step, ev.Point)
			if i+1 == len(all) || all[i+1].Entry.Kind != script.Choose {
				h.writeLine("")
			}
			continue
		}
		if ev.Entry.Kind == script.Show {
			for _, line := range formatCodeBlock(algorithm.RequestedListing(ev.Entry.Text, ev.Point), true) {
				h.writeLine(line)
			}
			continue
		}
		for part := range strings.SplitSeq(ev.Entry.Text, "\n") {
			h.writeParagraph("", h.escapeText(part))
			h.writeLine("")
		}
	}
	h.writeDiagram(all)
}

// writeDiagram saves and links the pictures of the steps in all: a sequence diagram if there are at
// least two, and the network after the last.
func (h *handoutWriter) writeDiagram(all []*script.Event) {
	steps := slices.DeleteFunc(slices.Clone(all), func(ev *script.Event) bool { return ev.Entry.Kind != script.Choose })
	if h.saveDiagram == nil || len(steps) == 0 {
		return
	}
	from, to := steps[0].Point.Step, steps[len(steps)-1].Point
	p := Picture{Title: fmt.Sprintf("Steps %d to %d", from, to.Step), Line: to.Line(), From: from, To: to.Step, ASCII: h.ascii}
	if len(steps) > 1 {
		h.writePicture(p)
	}
	p.Title, p.network, p.asks = fmt.Sprintf("After step %d", to.Step), true, h.askedAt[to]
	h.writePicture(p)
}

// writeComparison writes what the two runs of a figure answer differently, and links the figure,
// which may be nil.
func (h *handoutWriter) writeComparison(f *Figure) {
	if f == nil {
		return
	}
	h.writeParagraph("", "**Comparison.** "+h.escapeText(cmp.Or(f.Panels[0].heading, "Both runs have the same outcome.")))
	h.writeLine("")
	for _, p := range f.Panels {
		h.writeParagraph("- ", h.escapeText(strings.TrimSpace(p.Title+". "+p.note+" "+describeViolations(p.At, p.Since))))
	}
	h.writeLine("")
	if h.saveDiagram != nil {
		h.writePicture(Picture{Title: "Both runs at their end", figure: f})
	}
}

func (h *handoutWriter) writePicture(p Picture) {
	file, err := h.saveDiagram(p)
	h.diagramErr = cmp.Or(h.diagramErr, err)
	if err == nil {
		h.writeLine("![" + p.Title + "](" + file + ")")
		h.writeLine("")
	}
}

// writeStep writes a numbered step and its outcomes.
func (h *handoutWriter) writeStep(number int, p *timeline.Point) {
	report, lead := narrate.Tell(p), fmt.Sprintf("%3d. ", number)
	h.writeParagraph(lead, h.escapeText(explain.DescribeDelaysBefore(p)+report.Did))
	for _, e := range report.Events {
		if e.Kind != narrate.Blocked { // students are asked who can still decide
			h.writeParagraph(strings.Repeat(" ", len(lead))+"- ", h.escapeText(e.String()))
		}
	}
}

// writeQuestion writes a question with its options and a blank line for the student's reason, and
// queues its answer.
func (h *handoutWriter) writeQuestion(e *script.Entry) *deferredAnswer {
	q := &deferredAnswer{entry: e}
	h.questions = append(h.questions, q)
	h.writeParagraph("", fmt.Sprintf("**Question %d.** %s", len(h.questions), h.escapeText(e.Text)))
	h.writeLine("")
	for i, a := range quiz.Options(e) {
		h.writeParagraph("- "+optionLetter(i)+") ", h.escapeText(a.Text))
	}
	h.writeLine("")
	h.writeLine("Because: " + strings.Repeat("_", markdownWidth-len("Because: ")))
	h.writeLine("")
	return q
}

func optionLetter(i int) string { return string(rune('a' + i)) }

func (h *handoutWriter) writeAnswers() {
	for n, q := range h.questions {
		var right []string
		for i, a := range quiz.Options(q.entry) {
			if a.Right {
				right = append(right, optionLetter(i)+") "+h.escapeText(a.Text))
			}
		}
		h.writeParagraph("", fmt.Sprintf("**Answer %d.** %s. %s", n+1,
			strings.TrimSuffix(strings.Join(right, "; "), "."), h.escapeText(q.entry.Reason())))
		h.writeLine("")
		h.writeEvents(q.events)
	}
}

func (h *handoutWriter) writeExercise(l *script.Lesson) {
	if l.Goal == "" {
		return
	}
	h.writeHeading(h.chapterMarker, "Exercise")
	h.writeLabelled("From the mark "+h.escapeText(l.Begins), h.escapeText(l.Task))
	h.writeLabelled("Goal", h.codeSpan(l.Goal))
	if l.Par > 0 {
		h.writeParagraph("", fmt.Sprintf("It can be done in %d steps.", l.Par))
		h.writeLine("")
	}
}

// writeSolution describes each step of the exercise's solution.
func (h *handoutWriter) writeSolution(r *transcript.PlayedRun) {
	l := r.Script.Head.Lesson
	if len(l.Solution) == 0 {
		return
	}
	h.writeParagraph("", fmt.Sprintf("The exercise, in %d steps:", len(l.Solution)))
	h.writeLine("")
	from := r.Find(l.Begins)
	if from == nil {
		return
	}
	run := timeline.New(from.World)
	for i, c := range l.Solution {
		p, err := run.Take(c)
		if err != nil {
			break
		}
		h.writeStep(i+1, p)
	}
	h.writeLine("")
}
