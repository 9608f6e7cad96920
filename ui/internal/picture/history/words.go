package history

import (
	"slices"

	"synod/internal/chart"
	"synod/ui/internal/text/shortword"
)

// terseDetail is the level of detail from which a column may lack a ballot or a vector.
const terseDetail = 2

// fitWords fits the table into the width. As in the network, a part of a value that no card would keep whole gives
// way before a ballot, a vector or a column does. The notes keep whole words.
func (l *tableLayout) fitWords() {
	l.fitColumns()
	if l.measureLoss() < terseDetail {
		return
	}

	var words shortword.Set
	words.Add(l.At.State())
	if !words.HasLong() {
		return
	}

	whole := l.Table
	best, least := whole, l.measureLoss()
	for _, width := range []int{shortword.Card, shortword.Roomy, shortword.Usual} {
		l.Table = shortenTable(whole, func(text string) string { return words.ShortenBeyond(text, shortword.Card, width) })
		l.fitColumns()
		if loss := l.measureLoss(); loss < least && least >= terseDetail {
			best, least = l.Table, loss
		}
	}
	l.Table = best
	l.fitColumns()
}

// measureLoss returns the level of detail of the fullest column, plus more than any level for each hidden column.
func (l *tableLayout) measureLoss() int {
	detail := strippedDetail
	for _, sl := range l.slots {
		if !sl.isPlaceholder() {
			detail = min(detail, sl.detail)
		}
	}
	return detail + l.hiddenColumns*(strippedDetail+1)
}

// shortenTable returns a copy of a table with shorten applied to the texts of its columns.
func shortenTable(table *chart.Table, shorten func(string) string) *chart.Table {
	shortenText := func(text chart.Text) chart.Text {
		return mapSlice(text, func(span *chart.Span) { span.Text = shorten(span.Text) })
	}
	shortenLane := func(lane *chart.Lane) {
		lane.Foot = shortenText(lane.Foot)
		lane.Cells = mapSlice(lane.Cells, func(cell *chart.Cell) { cell.Text = shortenText(cell.Text) })
	}

	short := *table
	short.Columns = mapSlice(table.Columns, func(column *chart.Column) {
		for i := range column.Forms {
			form := &column.Forms[i]
			form.Head = mapSlice(form.Head, func(line *chart.Text) { *line = shortenText(*line) })
			form.Lanes = mapSlice(form.Lanes, shortenLane)
		}
	})
	return &short
}

// mapSlice returns a copy of a slice with change applied to each element.
func mapSlice[S ~[]E, E any](s S, change func(*E)) S {
	s = slices.Clone(s)
	for i := range s {
		change(&s[i])
	}
	return s
}
