package history

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/chart"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/whatif"
)

// The indexes of the two runs in a comparison.
const (
	withoutFaults = iota
	withFaults
)

// OfComparison returns the pictures of both runs of a comparison at one of its steps: without the user's faults,
// and with them. They have the same rows and columns, and only what differs is bright. name selects the kind of
// history; "" chooses the best.
func OfComparison(c *whatif.Comparison, step int, name string) (sides [2]*Picture) {
	if name == "" {
		name = chooseHistory(c)
	}
	leftPoint := pointToShow(c, step, withoutFaults, name)
	rightPoint := pointToShow(c, step, withFaults, name)

	left := Of(View{At: leftPoint, Beside: rightPoint, Name: name})
	left.adaptToComparison(c, step, withoutFaults)
	right := Of(View{At: rightPoint, Beside: leftPoint, Name: name, isRightHalf: true})
	right.adaptToComparison(c, step, withFaults)

	if right.hasAlignedTable() {
		shareLayout(left, right, c.Cited)
		right.numberFaults(c.Faults)
		left.otherRowMarks = right.rowMarks // leave the same room for the numbers, so that the columns line up
	}
	return [2]*Picture{left, right}
}

// hasAlignedTable reports whether p is a table that has been aligned with the table of another run.
func (p *Picture) hasAlignedTable() bool { return p.otherTable != nil }

// pointToShow returns the point at which to draw one run at a step of a comparison. The last step shows the verdict.
// If the verdict cites a request, the run is rewound as far as needed for that request to appear in the named history.
func pointToShow(c *whatif.Comparison, step, run int, name string) *timeline.Point {
	point := c.Steps[step][run]
	isLastStep := step == len(c.Steps)-1
	if !isLastStep || c.Cited == nil {
		return point
	}

	start := c.Steps[0][run]
	return rewindToRequest(point, start, name, c.Cited[run])
}

// adaptToComparison makes p the picture of run 0 or 1 of a comparison at a step. The comparison explains the
// outcome itself, so the chart drops its own notes and keeps only the last, shortest wording of its verdict.
func (p *Picture) adaptToComparison(c *whatif.Comparison, step, run int) {
	p.isCompared = true
	p.chart.Notes = nil
	if wordings := p.chart.Verdict; len(wordings) > 1 {
		p.chart.Verdict = wordings[len(wordings)-1:]
	}

	// pointToShow may have rewound the picture to an earlier request, because the verdict is about that request.
	isRewound := p.At != c.Steps[step][run]
	switch {
	case p.chart.Name == cardsChart: // it shows only servers, so the clients' results go below it
		p.chart.Notes = listRequests(c.Requests(step), run)
		p.moveStateToCaptions()
	case isRewound:
		p.chart.Notes = []chart.Forms{{chart.Say(chart.Faint, "Later requests are not shown.")}}
	}
}

// shareLayout makes the two tables of a comparison line up when they are drawn. left is the run without the user's
// faults, and right is the run with them. citedRequests has the IDs of the requests that the verdict is about.
func shareLayout(left, right *Picture, citedRequests []string) {
	// Equal widths: a picture makes each column wide enough for its counterpart in otherTable. Until now that was
	// a private copy, which would miss later changes.
	left.otherTable = right.chart.Table
	right.otherTable = left.chart.Table

	// Equal hidden columns: a narrow window hides columns by rank, and then by their distance from the focus. The
	// comparison is about the effect of the faults, so the evidence of a violation in that run keeps its rank.
	isViolatedWithFaults := right.IsViolation()
	rankColumns(left.chart.Table, right.chart.Table, citedRequests, isViolatedWithFaults)

	focus := chooseFocus(left.chart, right.chart)
	left.setFocus(focus)
	right.setFocus(focus)
}

// numberFaults marks each fault that has happened so far with its number in the table, counting from 1.
func (p *Picture) numberFaults(faults []whatif.Fault) {
	// Each number is put in front of the others in its cell, so the last fault goes first.
	for i, fault := range slices.Backward(faults) {
		if fault.Before.Step < p.At.Step {
			p.markFault(fault, chart.Span{Text: strconv.Itoa(i + 1), Style: chart.Fault | chart.Filled})
		}
	}
}

// chooseFocus returns the index of the column to keep in view in two aligned tables. That is the last column that the
// comparison's verdict is about, or else the first in which the runs differ.
func chooseFocus(left, right *chart.Chart) int {
	// A verdict is about requests or ballots. The cards chart lists the servers' state, and has no such columns.
	if right.Name == cardsChart {
		return findFirstDifference(left.Table, right.Table)
	}

	// rankColumns has given the verdict's columns the highest priority in both tables, so one table is enough.
	for i, column := range slices.Backward(right.Table.Columns) {
		if column.Rank == highestRank {
			return i
		}
	}
	return findFirstDifference(left.Table, right.Table)
}

// setFocus keeps a column and its neighbours visible for longer when the width runs out. Columns of a low rank are
// hidden first, so it raises the column's rank. Among equal ranks, the columns nearest to p.focus are hidden last.
func (p *Picture) setFocus(column int) {
	p.focus = column
	if columns := p.chart.Table.Columns; len(columns) > 0 {
		columns[column].Rank = max(columns[column].Rank, middleRank)
	}
}

// rewindToRequest returns the latest point between start and end at which the named chart shows the request opID,
// or else end. A chart has columns for only some requests, so by the end of a run newer requests may have
// displaced the one that the user should see.
func rewindToRequest(end, start *timeline.Point, name, opID string) *timeline.Point {
	if !Exists(end.State().System()) {
		return end
	}

	// Only a new request displaces a column, so it is enough to look at the end, and just before each request.
	if hasRequestColumn(end, name, opID) {
		return end
	}
	for _, p := range pointsBeforeRequests(start, end) {
		isPending := slices.ContainsFunc(p.State().History().AllPending(), func(op *engine.Op) bool { return op.ID == opID })
		if isPending {
			break // from here on back, the column would lack the result
		}
		if hasRequestColumn(p, name, opID) {
			return p
		}
	}
	return end
}

// pointsBeforeRequests returns the point just before each client request between start and end, the latest first.
func pointsBeforeRequests(start, end *timeline.Point) (points []*timeline.Point) {
	for p := end; p.Step > start.Step; p = p.Parent {
		if p.Choice.Verb == engine.CallOp {
			points = append(points, p.Parent)
		}
	}
	return points
}

// hasRequestColumn reports whether the named chart at p is a table with a column for the request opID.
func hasRequestColumn(p *timeline.Point, chartName, opID string) bool {
	view := View{At: p}
	table := view.chartAt(p, chartName).Table
	return table != nil && hasKey(table.Columns, opID)
}

// chooseHistory returns the name of the history that shows a comparison best. If only one run ends in a violation,
// that is the history which shows the violation. Otherwise it is the first table, because a graph cannot show the
// results of requests or the places of faults.
func chooseHistory(c *whatif.Comparison) string {
	const defaultHistory = "" // the protocol chooses
	ends := c.Steps[len(c.Steps)-1]
	view := View{At: ends[withFaults]}

	without := view.chartAt(ends[withoutFaults], defaultHistory)
	with := view.chartAt(ends[withFaults], defaultHistory)
	switch {
	case with.IsViolation() && !without.IsViolation():
		return with.Name
	case without.IsViolation() && !with.IsViolation():
		return without.Name
	}

	for _, name := range Names(view.At.State().System()) {
		if view.chartAt(view.At, name).Table != nil {
			return name
		}
	}
	return defaultHistory
}

// rankColumns gives each column the same rank in both tables of a comparison, so that both hide the same columns
// when the width runs out. The requests that the comparison's verdict cites rank highest. Next comes the first
// decision in which each run differs from the other.
func rankColumns(a, b *chart.Table, citedRequests []string, showsViolation bool) {
	firstDecisionA := slices.IndexFunc(a.Columns, hasDifferingDecision)
	firstDecisionB := slices.IndexFunc(b.Columns, hasDifferingDecision)

	// The tables arrive ranked for being shown alone. Their top columns stay on top only if they prove a violation,
	// or if the verdict cites nothing to take their place.
	keepsTopColumns := showsViolation || citedRequests == nil

	for i := range a.Columns {
		rank := max(a.Columns[i].Rank, b.Columns[i].Rank)
		staysOnTop := keepsTopColumns && rank == highestRank
		switch {
		case staysOnTop || slices.Contains(citedRequests, a.Columns[i].Key):
			rank = highestRank
		case i == firstDecisionA || i == firstDecisionB:
			rank = highRank
		default:
			rank = min(rank, middleRank)
		}

		a.Columns[i].Rank = rank
		b.Columns[i].Rank = rank
	}
}

// hasDifferingDecision reports whether a column ends in a decision that the other run does not have there.
func hasDifferingDecision(c chart.Column) bool {
	// A decision is a footer with the tone Good. One that both runs share has been faded, and has lost that tone.
	hasGoodFoot := func(l chart.Lane) bool { return len(l.Foot) > 0 && l.Foot[0].Tone() == chart.Good }
	return slices.ContainsFunc(c.Forms[0].Lanes, hasGoodFoot)
}

// findFirstDifference returns the first column that both tables have with different contents, or else the
// last one that both have.
func findFirstDifference(a, b *chart.Table) (column int) {
	for i := range a.Columns {
		isPadding := a.Columns[i].Forms[0].Lanes == nil || b.Columns[i].Forms[0].Lanes == nil
		if isPadding { // only one run has this column
			continue
		}
		column = i
		if describeColumn(a, &a.Columns[i]) != describeColumn(b, &b.Columns[i]) {
			break
		}
	}
	return column
}

// listRequests returns a note with the result of each request in run 0 or 1 of a comparison. Results that differ
// between the runs are bold.
func listRequests(requests []whatif.RequestRow, run int) []chart.Forms {
	var all, differing []chart.Forms
	for _, r := range requests {
		isUnsentInBoth := r.Results[withoutFaults] == "" && r.Results[withFaults] == ""
		if isUnsentInBoth {
			continue
		}

		text := r.Name + " " + cmp.Or(r.Results[run], "is not sent yet")
		if r.Results[withoutFaults] == r.Results[withFaults] {
			all = append(all, chart.Forms{chart.Say(chart.Faint, text)})
		} else {
			note := chart.Forms{chart.Say(chart.Strong, text)}
			all = append(all, note)
			differing = append(differing, note)
		}
	}
	return shortenRequestList(all, differing)
}

// shortenRequestList cuts a long list of notes about requests to the first few and a count of the others. If some
// requests have differing results in the two compared runs, it keeps only notes about those.
func shortenRequestList(all, differing []chart.Forms) []chart.Forms {
	const maxLines = 3
	if len(all) <= maxLines {
		return all
	}

	candidates := all
	if len(differing) > 0 {
		candidates = differing
	}
	shown := candidates[:min(len(candidates), maxLines-1)] // the count takes the last line
	count := fmt.Sprintf("and %d other requests", len(all)-len(shown))
	return append(shown, chart.Forms{chart.Say(chart.Faint, count)})
}

// markFault puts a fault's number into the table. A fault of nodes or links is marked beside the name of each node.
// A fault of a message is marked once: in the message's cell, or else beside its sender or receiver.
func (p *Picture) markFault(fault whatif.Fault, number chart.Span) {
	if !fault.Choice.Verb.OfMessage() {
		for _, id := range fault.Nodes() {
			p.markRow(id, number)
		}
		return
	}

	if p.markMessage(fault, number) {
		return
	}
	for _, id := range fault.Nodes() {
		if p.markRow(id, number) {
			return
		}
	}
}

// markRow puts a fault's number beside the row of a node or of its host, and reports whether there is such a row.
func (p *Picture) markRow(id engine.NodeID, number chart.Span) bool {
	row := slices.IndexFunc(p.chart.Table.Rows, func(r chart.Row) bool {
		return r.Node == string(id) || p.sys.HostIndex(engine.NodeID(r.Node)) == p.sys.HostIndex(id)
	})
	if row < 0 {
		return false
	}

	if p.rowMarks == nil {
		p.rowMarks = map[int]chart.Text{}
	}
	p.rowMarks[row] = slices.Insert(p.rowMarks[row], 0, number)
	return true
}

// markMessage puts a fault's number into a cell that shows its message, and reports whether it could. If several
// cells show the message, it takes the first whose column is still in the table. It also raises that column's rank,
// so that a narrow window hides other columns first.
func (p *Picture) markMessage(fault whatif.Fault, number chart.Span) (isMarked bool) {
	for _, cell := range findMessageCells(fault, p.chart.Name) {
		// The picture is of a later step than the fault, so it may no longer have the cell's column.
		column := slices.IndexFunc(p.chart.Table.Columns, func(c chart.Column) bool { return c.Key == cell.columnKey })
		if column >= 0 {
			p.raiseFaultColumnRank(column)
			return p.markCell(&p.chart.Table.Columns[column], cell, number)
		}
	}
	return false
}

// cellAddress identifies a table's cell in a way that stays valid when rows and columns are added.
type cellAddress struct {
	columnKey string
	subcolumn int // the index of a chart.Lane
	node      string
}

// findMessageCells returns the cells of the named chart that show the message hit by a fault.
//
// Cells do not record their messages, but a cell's text changes when its message is delayed. So the table just
// before the fault is built twice, with and without such a delay, and the two are compared.
func findMessageCells(fault whatif.Fault, chartName string) (cells []cellAddress) {
	plainView := View{At: fault.Before}
	delayedView := View{At: fault.Before, Delayed: delay.After(fault.Before).With(fault.Choice)}
	plain := plainView.chartAt(fault.Before, chartName).Table
	delayed := delayedView.chartAt(fault.Before, chartName).Table
	if plain == nil || len(plain.Columns) != len(delayed.Columns) {
		return nil
	}

	const fullDetail = 0 // a column has one form for each level of detail
	for i, column := range plain.Columns {
		subcolumn, row, differs := findChangedCell(&column.Forms[fullDetail], &delayed.Columns[i].Forms[fullDetail])
		if differs {
			cells = append(cells, cellAddress{columnKey: column.Key, subcolumn: subcolumn, node: plain.Rows[row].Node})
		}
	}
	return cells
}

// raiseFaultColumnRank raises the rank (priority) of a column that shows a fault, in the tables of both compared
// runs. When the width runs out, the column then stays visible longer than those that merely differ.
func (p *Picture) raiseFaultColumnRank(column int) {
	rank := max(p.chart.Table.Columns[column].Rank, highRank)
	p.chart.Table.Columns[column].Rank = rank
	p.otherTable.Columns[column].Rank = rank
}

// markCell puts a fault's number into a cell of a column, and reports whether there is such a cell.
func (p *Picture) markCell(column *chart.Column, cell cellAddress, number chart.Span) bool {
	row := slices.IndexFunc(p.chart.Table.Rows, func(r chart.Row) bool { return r.Node == cell.node })
	if row < 0 {
		return false
	}
	return prependToCell(column, cell.subcolumn, row, number)
}

// prependToCell puts a span before a cell's text, and reports whether the column has any cells. A column has a form
// for each level of detail, and all are changed. A form that lacks the given lane (sub-column) uses its last lane.
func prependToCell(column *chart.Column, lane, row int, span chart.Span) (hasCells bool) {
	for _, form := range column.Forms {
		if n := len(form.Lanes); n > 0 {
			cell := &form.Lanes[min(lane, n-1)].Cells[row]
			cell.Text = slices.Concat(chart.Text{span}, cell.Text)
			hasCells = true
		}
	}
	return hasCells
}

// findChangedCell returns the first cell whose text differs between two versions of a column.
func findChangedCell(a, b *chart.ColumnForm) (lane, row int, found bool) {
	for lane := range min(len(a.Lanes), len(b.Lanes)) {
		for row, cell := range a.Lanes[lane].Cells {
			if cell.Text.String() != b.Lanes[lane].Cells[row].Text.String() {
				return lane, row, true
			}
		}
	}
	return 0, 0, false
}
