package history

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/chart"
	"synod/internal/subject"
	"synod/ui/show"
)

// cardsChart is the name of the chart that replaces a history where a protocol has none.
const cardsChart = "state"

// logMargin is how many entries such a chart has before and after the end of the shorter run's logs.
const logMargin = 12

// logKeyPrefix begins the key of each column of a log.
const logKeyPrefix = "c "

// chartOfCards returns a table with a row for each server. The columns come from the server's card: its state, such
// as "leader", its first few values, and the log entries near the index around.
func chartOfCards(w *engine.World, around int) *chart.Chart {
	sys := w.System()
	t := cardTable{Table: &chart.Table{}, around: around, isCommitted: map[[2]int]bool{}}
	isServer := func(id engine.NodeID) bool { return !sys.Role(id).Client }
	for _, host := range sys.Hosts() {
		if slices.ContainsFunc(sys.NodesOn(host), isServer) {
			t.Rows = append(t.Rows, chart.Row{Node: string(host), Name: show.OnScreen(sys, string(host)), Down: !w.HostUp(host)})
		}
	}

	for k, row := range t.Rows {
		for _, id := range sys.NodesOn(engine.HostID(row.Node)) {
			t.addNode(k, w, id)
		}
	}
	slices.SortFunc(t.Columns, func(a, b chart.Column) int { return cmp.Compare(a.Key, b.Key) })
	return &chart.Chart{Name: cardsChart, Table: t.Table}
}

// Columns are sorted by their keys, so these put a node's state before its values.
const (
	stateKey       = "a"
	valueKeyPrefix = "b "
)

// cardTable is a chart of cards under construction. The keys of its columns sort from left to right.
type cardTable struct {
	*chart.Table
	around      int
	isCommitted map[[2]int]bool // by row and index; a host may have a log for each of its roles
}

// findLogEnd returns the last index of the longest log at p.
func findLogEnd(p *timeline.Point) (last int) {
	w := p.State()
	for _, n := range w.System().Nodes() {
		node, hasCard := w.Node(n.ID).(engine.CardNode)
		if !hasCard {
			continue
		}
		for _, row := range node.Card().Rows {
			if log, isLog := row.Value.(engine.Log); isLog {
				last = max(last, log.Last)
			}
		}
	}
	return last
}

// addNode fills row k with a node's state and the values on its card. A node without a card shows its fields.
func (t cardTable) addNode(k int, w *engine.World, id engine.NodeID) {
	node, hasCard := w.Node(id).(engine.CardNode)
	if !hasCard {
		for _, field := range w.Protocol().Shown(w.Node(id).Fields()) {
			t.setCell(k, valueKeyPrefix+field.ID, w.Protocol().FieldName(field.ID), chart.Old, chart.Say(chart.Plain, field.Text))
		}
		return
	}

	card := node.Card()
	words := w.Protocol().LabelSet(w.System().Labels()).Words
	state := chart.Say(chart.Plain, engine.Reword(card.State, words))
	if !w.Up(id) {
		state = chart.Say(chart.Fault, "down")
	}
	t.setCell(k, stateKey, "", chart.Cited, state)

	hasLog := slices.ContainsFunc(card.Rows, func(r engine.Row) bool { _, isLog := r.Value.(engine.Log); return isLog })
	for i, row := range card.Rows {
		if log, isLog := row.Value.(engine.Log); isLog {
			numbers, _ := node.(subject.Numbered)
			t.addLog(k, log, numbers)
			continue
		}

		// Beside a log there is room only for the first value, which is the term or the ballot.
		if !hasLog || i == 0 {
			value := chart.Say(chart.Plain, show.OnScreenIn(w, formatCardValue(row)))
			t.setCell(k, valueKeyPrefix+row.Label, w.Reword(row.Label, words), chart.Evidence, value)
		}
	}
}

// formatCardValue returns the value in a row of a card as plain text.
func formatCardValue(row engine.Row) string {
	switch value := row.Value.(type) {
	case engine.Vote:
		return value.Ballot + " " + value.Value
	case engine.Version:
		return value.Value
	}
	return row.Text
}

// addLog writes into row k the entries of a log that are near the index t.around, each in its own column. An entry
// that is not committed is in parentheses. numbers is nil unless the protocol numbers its entries in its own way.
func (t cardTable) addLog(k int, log engine.Log, numbers subject.Numbered) {
	for index := max(log.First, t.around-logMargin); index <= min(log.Last, t.around+logMargin); index++ {
		entry := log.At(index)

		// The nodes of one host share a row, in which a committed entry wins.
		cell := [2]int{k, index}
		if t.isCommitted[cell] {
			continue
		}
		t.isCommitted[cell] = entry.Committed

		text := chart.Say(chart.Plain, entry.Text)
		if entry.Text != "" && !entry.Committed {
			text = chart.Say(chart.Plain, "("+entry.Text+")")
		}

		number := strconv.Itoa(index)
		if numbers != nil {
			number = numbers.EntryNumber(index)
		}

		// Logs that have diverged may have different numbers at one index, and each gets a column.
		key := fmt.Sprintf("%s%09d %s", logKeyPrefix, index, number)
		column := t.setCell(k, key, number, chart.Old, text)
		if column != nil && !entry.Committed {
			for detail := range column.Forms {
				column.Forms[detail].Legend = []string{"( ) not known to be committed"}
			}
		}
	}
}

// setCell writes a text in row k of a column, which it adds if necessary and returns. It ignores an empty text.
func (t cardTable) setCell(k int, key, head string, rank chart.Rank, text chart.Text) *chart.Column {
	if len(text) == 0 {
		return nil
	}

	i := slices.IndexFunc(t.Columns, func(c chart.Column) bool { return c.Key == key })
	if i < 0 {
		i = len(t.Columns)
		t.Columns = append(t.Columns, chart.Column{Key: key, Rank: rank})
	}

	column := &t.Columns[i]
	for detail := range column.Forms {
		form := &column.Forms[detail]
		if form.Lanes == nil {
			form.Head = []chart.Text{chart.Say(chart.Faint, head)}
			form.Lanes = []chart.Lane{{Cells: make([]chart.Cell, len(t.Rows))}}
		}
		form.Lanes[0].Cells[k].Text = text
	}
	return column
}

// moveStateToCaptions frees the table's width for the logs: the columns before them become a caption above each
// row, such as "leader · term 2". A row then takes two lines, so a large cluster is left as it is.
func (p *Picture) moveStateToCaptions() {
	const maxRows = 5
	t := p.chart.Table
	firstLog := slices.IndexFunc(t.Columns, func(c chart.Column) bool { return strings.HasPrefix(c.Key, logKeyPrefix) })
	if firstLog < 0 || len(t.Rows) > maxRows {
		return
	}

	p.captions = make([]chart.Text, len(t.Rows))
	for _, column := range t.Columns[:firstLog] {
		p.appendToCaptions(column.Forms[0])
	}
	t.Columns = t.Columns[firstLog:]
}

// appendToCaptions adds each cell of a column, after the column's heading, to the caption of its row.
func (p *Picture) appendToCaptions(column chart.ColumnForm) {
	for _, lane := range column.Lanes {
		for row, cell := range lane.Cells {
			if cell.Text == nil {
				continue
			}
			if p.captions[row] != nil {
				p.captions[row] = p.captions[row].And(chart.Faint, "·")
			}
			p.captions[row] = slices.Concat(p.captions[row], column.Head[0], cell.Text)
		}
	}
}

// fitCardRows sets the y of each row in a table of cards, below one line of headings. The rows get a blank line
// between them if that leaves room for the notes.
func (l *tableLayout) fitCardRows() {
	const noteLines = 4
	rowLines := 1
	if l.captions != nil {
		rowLines = 2
	}

	stride := rowLines
	heightWithGaps := (len(l.Rows)*(rowLines+1) + noteLines) * l.r.Line
	if heightWithGaps <= l.h {
		stride++
	}

	for k := range l.Rows {
		y := (rowLines + k*stride) * l.r.Line
		l.rowY = append(l.rowY, y)
		l.footY = y // there is no footer, so the table ends with its last row
	}
}
