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

// OfComparison returns the pictures of both runs of a comparison at one of its steps: without the user's faults,
// and with them. They have the same rows and columns, and only what differs is bright. name selects the kind of
// history; "" chooses the best.
func OfComparison(c *whatif.Comparison, step int, name string) (sides [2]*Picture) {
	if name == "" {
		name = chooseHistory(c)
	}

	// At the end, the request that the verdict cites has to be in the picture.
	points := c.Steps[step]
	if step == len(c.Steps)-1 && c.Cited != nil {
		for i := range points {
			points[i] = rewindToRequest(points[i], c.Steps[0][i], name, c.Cited[i])
		}
	}

	for i := range sides {
		sides[i] = Of(View{At: points[i], Beside: points[1-i], Name: name, isSecond: i == 1})
		sides[i].adaptToComparison(c, step, i)
	}

	without, with := sides[0], sides[1]
	if areAlignedTables := with.twin != nil; areAlignedTables {
		pairTables(without, with, c)
	}
	return sides
}

// adaptToComparison makes p the picture of run 0 or 1 of a comparison at a step. The comparison explains the
// outcome itself, so the chart drops its own notes and keeps only the last, shortest wording of its verdict.
func (p *Picture) adaptToComparison(c *whatif.Comparison, step, run int) {
	p.isCompared = true
	p.chart.Notes = nil
	p.chart.Verdict = p.chart.Verdict[max(0, len(p.chart.Verdict)-1):]

	isRewound := p.At != c.Steps[step][run]
	switch {
	case p.chart.Name == cardsChart: // it shows only servers, so the clients' results go below it
		p.chart.Notes = listRequests(c.Requests(step), run)
		p.moveStateToCaptions()
	case isRewound:
		p.chart.Notes = []chart.Forms{{chart.Say(chart.Faint, "Later requests are not shown.")}}
	}
}

// pairTables gives the tables of the runs without and with the user's faults the same layout, and numbers the
// faults so far in the second.
func pairTables(without, with *Picture, c *whatif.Comparison) {
	without.twin = with.chart.Table
	with.twin = without.chart.Table

	rankColumns(without.chart.Table, with.chart.Table, c.Cited, with.IsViolation())
	shareFocus(without, with)

	// Each number is put in front of the others, so the last fault goes first.
	for i, fault := range slices.Backward(c.Faults) {
		if fault.Before.Step < with.At.Step {
			with.markFault(fault, chart.Span{Text: strconv.Itoa(i + 1), Style: chart.Fault | chart.Filled})
		}
	}
	without.twinMarks = with.rowMarks // the other table leaves room for the numbers too, so that the columns line up
}

// shareFocus gives two aligned tables the same focus, the column whose neighbours are hidden last when the width
// runs out. That is the last column that the verdict cites, or else the first in which the runs differ.
func shareFocus(without, with *Picture) {
	focus := findFirstDifference(without.chart.Table, with.chart.Table)
	for i, column := range with.chart.Table.Columns {
		// In a table of cards, the nodes' states always have this rank, whatever the verdict says.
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

// rewindToRequest returns the latest point between start and end at which the named history has a column for the
// request opID, or else end. A history shows only some requests, so later ones may have displaced it.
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

// rankColumns gives each column the same rank in both tables of a comparison, so that both hide the same ones when
// the width runs out. From lowest to highest, the ranks are Old, Evidence, Current and Cited. cited has the
// requests that the comparison's verdict is about, and isViolation indicates whether b shows a violation.
func rankColumns(a, b *chart.Table, cited []string, isViolation bool) {
	firstDecisions := []int{slices.IndexFunc(a.Columns, isDecision), slices.IndexFunc(b.Columns, isDecision)}
	for i := range a.Columns {
		rank := max(a.Columns[i].Rank, b.Columns[i].Rank)

		// A single table ranks highest the column of its last step (Current) and those that its own verdict cites.
		// In a comparison they are demoted, unless they show a violation or the comparison cites nothing instead.
		isCitedByOwnVerdict := rank == chart.Cited && cited != nil && !isViolation
		if rank == chart.Current || isCitedByOwnVerdict {
			rank = chart.Evidence
		}

		// The two highest ranks go to each run's first differing decision, and to the requests in cited.
		if slices.Contains(firstDecisions, i) {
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
	// A decision is a footer with the tone Good. One that both runs share has been faded, and has lost that tone.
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
	if c.Verb.OfMessage() {
		if isMarked := p.markMessage(fault, number); isMarked {
			return
		}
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
		if c.Verb.OfMessage() { // one of its two ends is enough
			return
		}
	}
}

// markMessage puts a fault's number into the cell that shows its message, and reports whether there is such a cell.
func (p *Picture) markMessage(fault whatif.Fault, number chart.Span) (isMarked bool) {
	// Cells do not know their messages. So the table before the fault is built twice, once with the message
	// delayed, and the cell that differs is the one.
	view := View{At: fault.Before}
	plain := view.chartAt(view.At, p.chart.Name).Table
	view.Delayed = delay.After(view.At).With(fault.Choice)
	delayed := view.chartAt(view.At, p.chart.Name).Table
	if plain == nil || len(plain.Columns) != len(delayed.Columns) {
		return false
	}

	for i := range plain.Columns {
		lane, row, differs := findChangedCell(&plain.Columns[i].Forms[0], &delayed.Columns[i].Forms[0])

		// The picture is of a later step, so it may have the column elsewhere, or not at all.
		column := slices.IndexFunc(p.chart.Table.Columns, func(c chart.Column) bool { return c.Key == plain.Columns[i].Key })
		if differs && column >= 0 {
			return p.markCell(column, lane, plain.Rows[row].Node, number)
		}
	}
	return false
}

// markCell puts a fault's number into a node's cell in a column, and reports whether there is such a cell.
func (p *Picture) markCell(index, lane int, node string, number chart.Span) bool {
	// In both tables, the column of a fault stays visible longer than those that merely differ.
	column := &p.chart.Table.Columns[index]
	column.Rank = max(column.Rank, chart.Current)
	p.twin.Columns[index].Rank = column.Rank

	row := slices.IndexFunc(p.chart.Table.Rows, func(r chart.Row) bool { return r.Node == node })
	if row < 0 {
		return false
	}
	return prependToCell(column, lane, row, number)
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
