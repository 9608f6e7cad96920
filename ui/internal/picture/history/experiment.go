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

// OfComparison returns the pictures of both runs of a comparison at one of its steps. They have the same
// rows and columns. Only what differs is bright, and the second has the numbers of the user's faults.
// name selects a history, as in View.
func OfComparison(c *whatif.Comparison, step int, name string) (sides [2]*Picture) {
	points := c.Steps[step]
	if name == "" {
		name = chooseHistory(c)
	}

	// At the end, the request that the verdict cites has to be in the picture.
	if step == len(c.Steps)-1 && c.Cited != nil {
		for i := range points {
			points[i] = rewindToRequest(points[i], c.Steps[0][i], name, c.Cited[i])
		}
	}

	for i := range sides {
		sides[i] = Of(View{At: points[i], Beside: points[1-i], Name: name, isSecond: i == 1})
		sides[i].isCompared = true

		// The comparison has a text of its own.
		content := sides[i].chart
		content.Notes = nil
		content.Verdict = content.Verdict[max(0, len(content.Verdict)-1):]
		if points[i] != c.Steps[step][i] {
			content.Notes = []chart.Forms{{chart.Say(chart.Faint, "Later requests are not shown.")}}
		}
		if content.Name == cardsChart {
			content.Notes = listRequests(c.Requests(step), i)
			sides[i].moveStateToCaptions()
		}
	}

	without, with := sides[0], sides[1]
	if with.twin == nil { // they are not tables that could be aligned
		return sides
	}
	without.twin = with.chart.Table
	with.twin = without.chart.Table

	rankColumns(without.chart.Table, with.chart.Table, c.Cited, with.IsViolation())
	shareFocus(without, with)

	for i, fault := range slices.Backward(c.Faults) {
		if fault.Before.Step < points[1].Step {
			with.markFault(fault, chart.Span{Text: strconv.Itoa(i + 1), Style: chart.Fault | chart.Filled})
		}
	}
	without.twinMarks = with.rowMarks
	return sides
}

// shareFocus gives two aligned tables the column around which they are folded: the last cited one, where a
// violation shows, or else the first that differs.
func shareFocus(without, with *Picture) {
	focus := findFirstDifference(without.chart.Table, with.chart.Table)
	for i, column := range with.chart.Table.Columns {
		if column.Rank == chart.Cited && with.chart.Name != cardsChart {
			focus = i
		}
	}

	for _, side := range []*Picture{without, with} {
		side.focus = focus
		if columns := side.chart.Table.Columns; len(columns) > 0 {
			columns[focus].Rank = max(columns[focus].Rank, chart.Evidence)
		}
	}
}

// rewindToRequest returns the last point of a run whose history has a column for a request. Later requests,
// above all for another key, may have displaced it. If there is none, it returns end.
func rewindToRequest(end, start *timeline.Point, name, opID string) *timeline.Point {
	// Only a new request displaces a column, so it is enough to look just before each one, latest first.
	candidates := []*timeline.Point{end}
	for p := end; p.Step > start.Step && Exists(p.State().System()); p = p.Parent {
		if p.Choice.Verb == engine.CallOp {
			candidates = append(candidates, p.Parent)
		}
	}

	for _, p := range candidates {
		isPending := slices.ContainsFunc(p.State().History().AllPending(), func(op *engine.Op) bool { return op.ID == opID })
		if isPending && p != end {
			break // from here on back, the column would lack the result
		}
		view := View{At: p}
		if t := view.chartAt(p, name).Table; t != nil && hasKey(t.Columns, opID) {
			return p
		}
	}
	return end
}

// chooseHistory returns the name of the history that shows a comparison best. Only a table has the results
// of requests and the places of faults, so a graph is chosen only for a violation.
func chooseHistory(c *whatif.Comparison) string {
	ends := c.Steps[len(c.Steps)-1]
	view := View{At: ends[1]}
	without, with := view.chartAt(ends[0], ""), view.chartAt(ends[1], "")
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
	return ""
}

// rankColumns has both tables fold the same columns. The request that the verdict is about is folded last,
// along with the evidence of a violation in the second.
func rankColumns(a, b *chart.Table, cited []string, isViolation bool) {
	decisive := []int{slices.IndexFunc(a.Columns, isDecision), slices.IndexFunc(b.Columns, isDecision)}
	for i := range a.Columns {
		rank := max(a.Columns[i].Rank, b.Columns[i].Rank)

		// A single history favours its last step and its own verdict, but a comparison is about neither.
		isCitedByOtherVerdict := rank == chart.Cited && cited != nil && !isViolation
		if rank == chart.Current || isCitedByOtherVerdict {
			rank = chart.Evidence
		}
		if slices.Contains(decisive, i) {
			rank = max(rank, chart.Current)
		}
		if slices.Contains(cited, a.Columns[i].Key) {
			rank = chart.Cited
		}

		a.Columns[i].Rank = rank
		b.Columns[i].Rank = rank
	}
}

// isDecision reports whether a column ends in a decision that the other run does not have there.
func isDecision(c chart.Column) bool {
	// What both runs share has been faded, so only such a foot still has its colour.
	hasGoodFoot := func(l chart.Lane) bool { return len(l.Foot) > 0 && l.Foot[0].Tone() == chart.Good }
	return slices.ContainsFunc(c.Forms[0].Lanes, hasGoodFoot)
}

// findFirstDifference returns the first column that both tables have with different contents, or else the
// last one that both have.
func findFirstDifference(a, b *chart.Table) (column int) {
	for i := range a.Columns {
		if a.Columns[i].Forms[0].Lanes == nil || b.Columns[i].Forms[0].Lanes == nil {
			continue
		}
		column = i
		if describeColumn(a, &a.Columns[i]) != describeColumn(b, &b.Columns[i]) {
			break
		}
	}
	return column
}

// listRequests returns a note for each request of one run, in order. Of many, it prefers those that differ.
func listRequests(requests []whatif.RequestRow, run int) []chart.Forms {
	const maxRequests = 3
	var all, differing []chart.Forms
	for _, r := range requests {
		text := r.Name + " " + cmp.Or(r.Results[run], "is not sent yet")
		switch {
		case r.Results[0] != r.Results[1]:
			all = append(all, chart.Forms{chart.Say(chart.Strong, text)})
			differing = append(differing, all[len(all)-1])
		case r.Results[0] != "":
			all = append(all, chart.Forms{chart.Say(chart.Faint, text)})
		}
	}

	if len(all) <= maxRequests {
		return all
	}
	shown := differing
	if shown == nil {
		shown = all
	}
	shown = shown[:min(len(shown), maxRequests-1)]
	rest := fmt.Sprintf("and %d other requests", len(all)-len(shown))
	return append(shown, chart.Forms{chart.Say(chart.Faint, rest)})
}

// markFault puts a fault's number into the cell of its message, or else beside the nodes that it concerns.
func (p *Picture) markFault(fault whatif.Fault, number chart.Span) {
	c := fault.Choice
	if c.Verb.OfMessage() && p.markMessage(fault, number) {
		return
	}

	rows := p.chart.Table.Rows
	for _, id := range fault.Nodes() {
		isOfNode := func(r chart.Row) bool {
			return r.Node == string(id) || p.sys.HostIndex(engine.NodeID(r.Node)) == p.sys.HostIndex(id)
		}
		k := slices.IndexFunc(rows, isOfNode)
		if k < 0 {
			continue
		}

		if p.rowMarks == nil {
			p.rowMarks = map[int]chart.Text{}
		}
		p.rowMarks[k] = slices.Insert(p.rowMarks[k], 0, number)
		if c.Verb.OfMessage() {
			return
		}
	}
}

// markMessage numbers the cell of a fault's message, and reports whether it has one. That is the cell whose
// text changes if the message is delayed.
func (p *Picture) markMessage(fault whatif.Fault, number chart.Span) (isMarked bool) {
	view := View{At: fault.Before}
	plain := view.chartAt(view.At, p.chart.Name).Table
	view.Delayed = delay.After(view.At).With(fault.Choice)
	delayed := view.chartAt(view.At, p.chart.Name).Table
	if plain == nil || len(plain.Columns) != len(delayed.Columns) {
		return false
	}

	columns := p.chart.Table.Columns
	for i := range plain.Columns {
		lane, k, differs := findChangedCell(&plain.Columns[i].Forms[0], &delayed.Columns[i].Forms[0])

		// The picture is of a later step, so it may have the column and the row elsewhere.
		own := slices.IndexFunc(columns, func(c chart.Column) bool { return c.Key == plain.Columns[i].Key })
		if !differs || own < 0 {
			continue
		}
		row := slices.IndexFunc(p.chart.Table.Rows, func(r chart.Row) bool { return r.Node == plain.Rows[k].Node })

		isMarked = row >= 0 && prependToCell(&columns[own], lane, row, number)

		// The column of a fault is folded after those that merely differ.
		columns[own].Rank = max(columns[own].Rank, chart.Current)
		p.twin.Columns[own].Rank = columns[own].Rank
		return isMarked
	}
	return false
}

// prependToCell puts a span before a cell's text at every level of detail, and reports whether the column
// has any cells. A form with fewer lanes gets it in its last one.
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
