package export

import (
	"slices"

	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/session/pace"
	"synod/ui/internal/session/rundoc"
	"synod/ui/internal/storage/recfile"
)

// markdownEndings is what a markdownWriter knows of a run with several endings. It is zero if the page has only one.
type markdownEndings struct {
	inOtherEnding map[*timeline.Point]bool // the selected points that are off the line
	endings       []*timeline.Point        // the last point of each ending, in order
	finished      int                      // the endings whose state has been written
	hasWhatIf     bool                     // one of them is an aside, which gets no heading

	at    *timeline.Point   // what the text so far is about
	steps []*timeline.Point // those written so far
}

// selectEndings finds the endings of the page, and returns the events to write.
func (m *markdownWriter) selectEndings() []script.Event {
	r := m.Run
	if !slices.ContainsFunc(r.Events, func(ev script.Event) bool { return ev.Point != nil && !ev.Point.On(m.line) }) {
		return r.Events
	}

	if r.Doc.IsCut(r.End) { // the user has asked for undone steps
		return r.Events
	}

	presented := r.Show(rundoc.View{Untrimmed: true, SkipAsides: true}, rundoc.ScriptOptions{End: r.End})
	events, line := presented.Events, presented.Line()
	m.findEndings(events, line)
	if len(m.inOtherEnding) == 0 {
		m.markdownEndings = markdownEndings{}
		return r.Events
	}
	m.line, m.hasWhatIf = line, slices.ContainsFunc(m.endings, presented.Doc.IsWhatIf)
	return events
}

// findEndings selects the branches that leave the line within the range.
func (m *markdownWriter) findEndings(events []script.Event, line []*timeline.Point) {
	firstFork, lastFork := m.From, m.To-1
	if m.From == 1 || m.isTrimmed {
		firstFork--
	}
	if m.From == m.To && m.To < len(line)-1 && !m.isTrimmed { // a single step
		return
	}

	m.inOtherEnding = map[*timeline.Point]bool{}
	for _, ev := range events {
		p := ev.Point
		if ev.Entry.Kind != script.Choose || ev.Err != nil {
			continue
		}

		forksInRange := p.Parent.On(line) && p.Parent.Step >= firstFork && (p.Parent.Step <= lastFork || p.Parent == line[len(line)-1])
		isInOther := !p.On(line) && (forksInRange || m.inOtherEnding[p.Parent])
		if isInOther {
			m.inOtherEnding[p] = true
		}

		isLast := len(p.Children()) == 0 || (p == line[m.To] && m.To < len(line)-1)
		if isLast && (isInOther || p == line[m.To]) && !slices.Contains(m.endings, p) {
			m.endings = append(m.endings, p)
		}
	}
}

// followJump precedes the first of the remaining events. If that has something to tell about another point than the
// text before it, followJump finishes the ending that the run has left, and announces the jump.
func (m *markdownWriter) followJump(remaining []script.Event, hasInputs bool) {
	ev := &remaining[0]
	isStep := ev.Entry.Kind == script.Choose && ev.Err == nil
	isTold := isStep || hasInputs || recfile.IsText(*ev.Entry) || ev.Entry.Kind == script.Evidence
	if m.endings == nil || !isTold {
		return
	}

	origin := ev.Point
	if isStep {
		origin = ev.Point.Parent
		m.steps = append(m.steps, ev.Point)
	}

	// A title that is no heading belongs to the next step, although the jump to that step may follow it.
	isLastEnding := m.finished >= len(m.endings)-1
	if ev.Entry.Kind == script.Chapter && !isLastEnding && !recfile.HasHeadingsAt(m.Run.Script, origin) {
		m.finishEnding()
	}

	if m.at != nil && m.at != origin {
		hasLeftEnding := m.finishEnding()
		if ev.Entry.Kind == script.Chapter { // the announcement belongs under it
			return
		}
		if hasLeftEnding && !isLastEnding && !m.hasWhatIf {
			m.printf("## Ending %d\n\n", m.finished+1)
		}

		next := stepAfter(remaining)
		if next != nil && origin.Children()[0].LeadsTo(next) { // no other ending begins here
			next = nil
		}
		m.printf("*%s*\n\n", m.escapeText(pace.DescribeRewind(m.at, origin, next)))
	}
	m.at = ev.Point
}

// finishEnding writes the final state if the text is at the end of the next ending, and reports whether it is.
func (m *markdownWriter) finishEnding() bool {
	if m.finished >= len(m.endings) || m.endings[m.finished] != m.at {
		return false
	}
	m.writeOutcome(m.at)
	m.finished++
	return true
}

// writeLastEnding writes the final state that no jump has followed.
func (m *markdownWriter) writeLastEnding() {
	if m.endings == nil {
		m.writeOutcome(m.line[m.To])
	}
	m.finishEnding()
}

func (m *markdownWriter) writeOutcome(end *timeline.Point) {
	name := ""
	if len(m.endings) > 1 {
		name = rundoc.NameEnding(m.endings, end)
	}
	m.writeState(end, name)
	m.writeProperties(end)
}

// listSteps returns the steps for the page's script. Each follows the one before it, or an ancestor of that.
func (m *markdownWriter) listSteps() (steps []*timeline.Point) {
	if m.endings == nil {
		return m.line[m.From : max(m.From-1, m.To)+1]
	}

	for _, p := range m.steps {
		if n := len(steps); n > 0 && p.Parent != steps[n-1] { // an earlier ending may have to be entered again
			left := steps[n-1].Line()
			steps = append(steps, slices.DeleteFunc(slices.Clone(p.Parent.Line()), func(q *timeline.Point) bool { return q.On(left) })...)
		}
		steps = append(steps, p)
	}
	return steps
}
