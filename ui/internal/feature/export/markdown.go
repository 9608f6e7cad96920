package export

import (
	"bufio"
	"cmp"
	"fmt"
	"io"
	"strconv"
	"strings"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/session/quiz"
	"synod/ui/internal/storage/recfile"
)

// Page is a range of a run to be written as Markdown.
type Page struct {
	Run      *transcript.PlayedRun
	From, To int  // the first and last step, inclusive, counting from 1
	ASCII    bool // write only ASCII
}

// Markdown writes the narration, each step with its reason and changes, the final state as a table,
// and the steps as a fenced script. It also tells the other endings that fork within the range, as a
// presenter's clicker does, each with its final state.
func (p Page) Markdown(out io.Writer) error {
	m := &markdownWriter{Writer: bufio.NewWriter(out), Page: p, markdownEscaper: markdownEscaper{p.ASCII}, line: p.Run.Line()}
	m.To = min(m.To, len(m.line)-1)
	m.From = max(1, m.From)
	m.isTrimmed = recfile.IsTrimmed(&p.Run.Script.Head) && m.From == p.Run.Script.Head.Begin+1
	events := m.selectEndings()

	m.writeHeader(events)
	for i, inputs := range explain.ListInputs(events) {
		ev := &events[i]
		if ev.Point != nil && selectsPicture(ev.Entry) {
			m.algorithm = shownAlgorithm{listing: algorithm.RequestedListing(ev.Entry.Text, ev.Point)}
		}

		if ev.Point != nil && m.includesEvent(ev) {
			m.followJump(events[i:], inputs != nil)
			for _, input := range inputs {
				m.printf("**%s**\n\n", m.escapeText(input.String()))
			}
			m.writeEvent(ev)
			m.writeAlgorithm(events[i:])
		}
	}

	m.writeLastEnding()
	m.writeScript()
	return m.Flush()
}

type markdownWriter struct {
	*bufio.Writer
	Page
	markdownEscaper
	markdownEndings
	line         []*timeline.Point
	isTrimmed    bool // the range is the user's trim, which opens with the text before its first step
	algorithm    shownAlgorithm
	afterHeading bool   // a chapter heading has come since the last step
	partial      string // an unfinished line
}

// includesEvent reports whether ev is in the step range. Entries after a chapter heading count as
// part of the next step. It must be called for the events in order.
func (m *markdownWriter) includesEvent(ev *script.Event) bool {
	if !ev.Point.On(m.line) {
		m.afterHeading = m.afterHeading && !m.inOtherEnding[ev.Point]
		return m.inOtherEnding[ev.Point]
	}
	switch ev.Entry.Kind {
	case script.Choose:
		m.afterHeading = false
	case script.Chapter:
		m.afterHeading = true
	}
	step := ev.Point.Step
	precedesStep := ev.Entry.Kind == script.Delay || ev.Entry.Kind == script.Queue || ev.Entry.Kind == script.WhatIf
	if (m.afterHeading || precedesStep) && step < len(m.line)-1 {
		step++
	}
	opensTrim := m.isTrimmed && step == m.From-1 && recfile.IsText(*ev.Entry)
	return step <= m.To && (step >= m.From || m.From == 1 || opensTrim)
}

// printf formats Markdown and wraps each line once it is complete.
func (m *markdownWriter) printf(format string, args ...any) {
	for line := range strings.Lines(fmt.Sprintf(format, args...)) {
		text, end := strings.CutSuffix(m.partial+line, "\n")
		m.partial = ""
		if !end {
			m.partial = text // the line continues in a later call
			continue
		}
		for _, l := range wrapMarkdownLine(text) {
			m.WriteString(l + "\n")
		}
	}
}

// writeHeader writes the title and the cluster and, for a trimmed run, the chapter that it begins in.
func (m *markdownWriter) writeHeader(events []script.Event) {
	head, sys := m.Run.Script.Head, m.Run.Start.System()
	m.printf("# %s\n\n", m.escapeHeading(cmp.Or(head.Title, sys.Protocol().Title)))
	if head.Summary != "" {
		m.printf("%s\n\n", m.escapeText(head.Summary))
	}
	m.printf("*%s: %s; %s*\n\n", m.escapeText(sys.Protocol().Name),
		m.escapeText(narrate.DescribeRoles(sys)), m.escapeText(narrate.RulesInForce(sys)))
	for _, note := range sys.Notes() {
		m.printf("*%s*\n\n", m.escapeText(note))
	}

	if m.isTrimmed {
		for _, chapter := range m.findOpeningHeadings(events) {
			m.printf("## %s\n\n", m.escapeHeading(chapter.Text))
		}
	}
}

// findOpeningHeadings returns the headings of the chapter that has begun before the page's first state.
func (m *markdownWriter) findOpeningHeadings(events []script.Event) (headings []*script.Entry) {
	var start *timeline.Point
	for _, ev := range events {
		if ev.Point == m.line[m.From-1] && ev.Entry.Kind == script.Chapter {
			return nil
		}
		if ev.Point.Step >= m.From {
			break
		}

		if ev.Entry.Kind == script.Chapter && recfile.HasHeadingsAt(m.Run.Script, ev.Point) {
			if ev.Point != start {
				start, headings = ev.Point, nil
			}
			headings = append(headings, ev.Entry)
		}
	}
	return headings
}

func (m *markdownWriter) writeEvent(ev *script.Event) {
	switch e := ev.Entry; e.Kind {
	case script.Choose:
		m.writeStep(ev.Point, e.Author == script.You)
	case script.Chapter:
		m.printf("## %s\n\n", m.escapeHeading(e.Text))
	case script.Narrate:
		var parts []string
		for part := range strings.SplitSeq(e.Text, "\n") {
			parts = append(parts, "> "+m.escapeText(part))
		}
		m.printf("%s\n\n", strings.Join(parts, "\n>\n"))
	case script.Evidence:
		m.printf("*%s*\n\n", m.escapeText(e.Text))
	case script.Ask:
		m.writeQuestion(e)
	}
}

func (m *markdownWriter) writeStep(p *timeline.Point, byUser bool) {
	report := narrate.Tell(p)
	if report.Step == nil {
		return
	}
	m.printf("**%d. %s**", p.Step, m.escapeText(explain.WithAuthor(report.Did, byUser)))
	if report.Why != "" {
		m.printf(" %s", m.escapeText(report.Why))
	}
	if cite := report.Cite(); cite != "" {
		m.printf(" *(%s)*", m.escapeText(cite))
	}
	m.printf("\n\n")
	lines := prose.FormatEach(narrate.Changes(report.Step), narrate.Change.String)
	for _, e := range report.EventsBesideReason() {
		lines = append(lines, e.String())
	}
	if report.Consequence != "" {
		lines = append(lines, report.Consequence)
	}
	for _, l := range lines {
		m.printf("- %s\n", m.escapeText(l))
	}
	if len(lines) > 0 {
		m.printf("\n")
	}
}

func (m *markdownWriter) writeQuestion(e *script.Entry) {
	m.printf("**%s**\n\n", m.escapeText(e.Text))
	for i, a := range quiz.Options(e) {
		right := ""
		if a.Right {
			right = " " + m.escapeText("✓")
		}
		m.printf("%d. %s%s\n", i+1, m.escapeText(a.Text), right)
	}
	m.printf("\n")
	if why := e.Reason(); why != "" {
		m.printf("%s\n\n", m.escapeText(why))
	}
}

// writeState writes the state at the last step of an ending, whose name may be empty.
func (m *markdownWriter) writeState(end *timeline.Point, name string) {
	w, heading := end.World, narrate.Phrase("state-after", strconv.Itoa(end.Step))
	if name != "" {
		heading += " (" + name + ")"
	}
	m.printf("## %s\n\n", heading)
	m.printf("| | %s |\n|---|---|\n", m.escapeCell(narrate.Phrase("state-legend")))
	for _, n := range w.System().Nodes() {
		m.printf("| **%s** | %s |\n", m.escapeCell(w.System().Protocol().NodeName(n.ID)), m.escapeCell(narrate.Node(w, n.ID)))
	}
	m.printf("\n")
	var flight []string
	for _, e := range w.Flight() {
		flight = append(flight, narrate.Message(w.Protocol(), e.Message))
	}
	if len(flight) > 0 {
		m.printf("%s: %s\n\n", narrate.Capitalize(narrate.Phrase("in-flight")), m.escapeText(strings.Join(flight, " · ")))
	}
}

func (m *markdownWriter) writeProperties(end *timeline.Point) {
	props := m.Run.Start.System().Properties()
	for i, p := range props {
		m.printf("- %s\n", m.escapeText(narrate.Property(p, end.Score[i])))
	}
	if on := narrate.DescribeAssumptions(end.World); on != "" {
		m.printf("\n%s\n", m.escapeText(on))
	}
	if len(props) > 0 {
		m.printf("\n")
	}
}

func (m *markdownWriter) writeScript() {
	m.printf("```synod\n")
	steps := m.listSteps()
	for i, p := range steps {
		if i > 0 && p.Parent != steps[i-1] {
			m.WriteString((&script.Entry{Kind: script.Back, N: steps[i-1].Step - p.Parent.Step}).String() + "\n")
		}
		for _, delivery := range delay.Before(p) {
			m.WriteString((&script.Entry{Kind: script.Delay, Choice: delivery}).String() + "\n")
		}
		m.WriteString((&script.Entry{Kind: script.Choose, Choice: p.Choice, EndsDelay: delay.IsRelease(p)}).String() + "\n")
	}
	m.printf("```\n")
}
