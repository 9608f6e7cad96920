package staleness

import (
	"encoding/csv"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// row is the cells of one line of a file.
type row []cell

// series is the measurements that a file gives for some messages.
type series struct {
	which string // the messages, as letters of WARS
	cells []cell
	unit  float64 // in ms, for cells without their own unit; 0 means ms
}

// line is a numbered line of a file, without its comment.
type line struct {
	text string
	n    int
}

// detectSeparator returns the cell separator of the lines: a tab, a semicolon, a comma or a space.
// Commas count as part of numbers if most words that contain one are numbers.
func detectSeparator(lines []line) rune {
	for _, sep := range "\t;" {
		if slices.ContainsFunc(lines, func(l line) bool { return strings.ContainsRune(l.text, sep) }) {
			return sep
		}
	}
	within, between := 0, 0
	for i, l := range lines {
		if !strings.Contains(l.text, ",") {
			continue
		}
		headings := i == 0 && len(lines) > 1 && !strings.ContainsAny(l.text, "0123456789") &&
			!slices.ContainsFunc(lines[1:], func(o line) bool { return strings.Count(o.text, ",") != strings.Count(l.text, ",") })
		if headings || strings.Contains(l.text, ", ") {
			return ','
		}
		for word := range strings.FieldsSeq(l.text) {
			if c := newCell(strings.Trim(word, `"`), l.n); !strings.Contains(word, ",") {
				continue
			} else if c.isNumber() {
				within++
			} else {
				between++
			}
		}
	}
	if between > within {
		return ','
	}
	return ' '
}

// splitLine splits a line into cells. A unit joins the number before it.
func splitLine(l line, sep rune) (r row) {
	words := []string{}
	switch {
	case sep == ' ':
		for w := range strings.FieldsSeq(l.text) {
			if last := len(words) - 1; last >= 0 && unitInMs(w) != 0 && endsInDigit(words[last]) {
				words[last] += w
				continue
			}
			words = append(words, strings.Trim(w, `"`))
		}
	case strings.Contains(l.text, `"`):
		in := csv.NewReader(strings.NewReader(l.text))
		in.Comma, in.LazyQuotes, in.TrimLeadingSpace = sep, true, sep != '\t'
		words, _ = in.Read()
	default:
		words = strings.Split(l.text, string(sep))
	}
	for _, w := range words {
		r = append(r, newCell(w, l.n))
	}
	return r
}

func endsInDigit(s string) bool { return s != "" && s[len(s)-1] >= '0' && s[len(s)-1] <= '9' }

// extractSeries finds the measurements in a list or a table, which may have headings.
func extractSeries(which string, lines []line, notes *parseNotes) ([]series, error) {
	for _, filter := range []func([]line, *parseNotes) ([]line, error){extractPingTimes, removeMarkup, removePercentiles, removeListMarkers} {
		var err error
		if lines, err = filter(lines, notes); err != nil {
			return nil, err
		}
	}
	sep := detectSeparator(lines)
	var rows []row
	var headings, first row
	for _, l := range lines {
		r := splitLine(l, sep)
		switch {
		case !slices.ContainsFunc(r, func(c cell) bool { return !c.isMissing() }) && sep == ' ':
			notes.missing += len(r)
		case len(rows) == 0 && !slices.ContainsFunc(r, func(c cell) bool { return !c.canBeHeading() }):
			headings = r
			if first == nil {
				first = r
			}
		default:
			rows = append(rows, r)
		}
	}
	switch {
	case len(rows) == 0 && len(headings) > 0 && first[0].line < headings[0].line:
		return nil, fmt.Errorf("no line contains a time; expected numbers in ms below '%s'", first[0].text)
	case len(rows) == 0 && len(headings) > 0:
		return nil, headings[0].notANumberError()
	case len(rows) == 0:
		return nil, nil
	}
	if err := rejectSummaryTable(rows, headings); err != nil {
		return nil, err
	}
	if isTable(rows, headings, sep) {
		return seriesFromTable(which, rows, headings, notes)
	}
	return seriesFromList(which, rows, headings, sep)
}

// seriesFromList returns every cell of the rows as a measurement.
func seriesFromList(which string, rows []row, headings row, sep rune) ([]series, error) {
	if err := rejectNumberedPairs(rows); err != nil {
		return nil, err
	}
	f := series{which: which}
	for _, r := range rows {
		for _, c := range r {
			if sep == ',' && strings.Contains(c.text, " ") { // a list may mix commas and spaces
				f.cells = append(f.cells, splitLine(line{c.text, c.line}, ' ')...)
			} else {
				f.cells = append(f.cells, c)
			}
		}
	}
	if len(headings) > 0 {
		f.unit = headings.headingUnit(len(headings) - 1)
		if err := rejectIndexColumn(headings[0], f.cells); err != nil {
			return nil, err
		}
	}
	if sep == ' ' && hasRowNumberPrefix(f.cells) {
		return nil, f.cells[0].errorf("may be %s, or a row number and a time; use a decimal point, or separate columns with semicolons",
			strings.Replace(f.cells[0].text, ",", ".", 1))
	}
	return []series{f}, nil
}

// canBeHeading reports whether the cell is empty or a word, and not a number or a mistyped one.
func (c *cell) canBeHeading() bool {
	return c.text == "" || c.text == "#" || (!c.isNumber() && !c.isMissing() && !looksNumeric.MatchString(c.text))
}

var looksNumeric = regexp.MustCompile(`^-?\d|[.,]\d|(?i)^-?(inf|infinity|∞)$`)

// isTable reports whether the rows form columns. Space-separated rows are a list, unless they have
// headings or the first column numbers the rows.
func isTable(rows []row, headings row, sep rune) bool {
	width := len(rows[0])
	if width < 2 || slices.ContainsFunc(rows, func(r row) bool { return len(r) != width }) {
		return false
	}
	if sep != ' ' {
		return len(rows) > 1 || len(headings) == width
	}
	return len(headings) == width || (len(rows) > 2 && isConsecutive(columnCells(rows, 0)))
}

func columnCells(rows []row, j int) []cell {
	cells := make([]cell, len(rows))
	for i, r := range rows {
		cells[i] = r[j]
	}
	return cells
}

// isConsecutive reports whether the cells are at least two consecutive integers.
func isConsecutive(cells []cell) bool {
	first, err := strconv.Atoi(cells[0].text)
	for i, c := range cells {
		if n, cellErr := strconv.Atoi(c.text); err != nil || cellErr != nil || n != first+i {
			return false
		}
	}
	return len(cells) > 1
}

// hasRowNumberPrefix reports whether the parts before each cell's comma are consecutive integers.
func hasRowNumberPrefix(cells []cell) bool {
	before := make([]cell, len(cells))
	for i, c := range cells {
		n, _, comma := strings.Cut(c.text, ",")
		if !comma {
			return false
		}
		before[i].text = n
	}
	return len(cells) > 1 && isConsecutive(before)
}

// indexHeading matches the heading of a column of row numbers.
var indexHeading = regexp.MustCompile(`(?i)^(nr|no|n|i|id|index|idx|row|#|seq|line|run|trial|sample|lfd|zeile)\.?$`)

// rejectIndexColumn returns an error if the cells are only row numbers.
func rejectIndexColumn(head cell, cells []cell) error {
	if !indexHeading.MatchString(head.text) || !isConsecutive(cells) {
		return nil
	}
	return head.errorf("only numbers the rows; expected a column of times next to it")
}

// summaryLabel matches the label of a spreadsheet's summary row.
var summaryLabel = regexp.MustCompile(`(?i)^((grand |sub)?total|sum|average|avg|mean|median|min(imum)?|max(imum)?|count|std\.? ?dev|summe|gesamt|mittelwert|durchschnitt|somme|moyenne|suma|media|合计|总计|平均|合計|総計)\b?[.:]?$`)

// dropSummaryRows removes the totals and averages at the end of a table.
func dropSummaryRows(rows []row, notes *parseNotes) []row {
	for len(rows) > 1 {
		last := rows[len(rows)-1]
		i := slices.IndexFunc(last, func(c cell) bool { return summaryLabel.MatchString(c.text) })
		if i < 0 {
			break
		}
		notes.summary, rows = last[i].text, rows[:len(rows)-1]
	}
	return rows
}

// seriesFromTable extracts measured latencies from a table. which names the measured messages with letters of
// "WARS": write, ack, read and response. The table must have one column of times, unless which has all four
// letters and each heading names its messages. Guesses about the layout are recorded in notes.
func seriesFromTable(which string, rows []row, headings row, notes *parseNotes) ([]series, error) {
	if len(headings) != len(rows[0]) { // headings that do not match the columns are ignored
		headings = make(row, len(rows[0]))
	}
	rows = dropSummaryRows(rows, notes)
	numeric := findNumericColumns(rows)

	if which == allLegs {
		if all := seriesPerMessage(rows, headings, numeric); all != nil {
			return all, nil
		}
	}

	if len(numeric) > 1 {
		numeric = dropIndexColumn(rows, headings, numeric, notes)
	}
	switch {
	case len(numeric) == 0:
		return nil, rows[0][0].notANumberError()
	case len(numeric) > 1:
		return nil, &lineError{
			rows[0][0].line,
			fmt.Sprintf("%s and %s both contain numbers; keep one column of times, or label the columns W, A, R and S",
				headings.columnName(numeric[0]), headings.columnName(numeric[1])),
		}
	}

	column := numeric[0]
	times := columnCells(rows, column)
	if err := rejectIndexColumn(headings[column], times); err != nil {
		return nil, err
	}
	if len(rows[0]) > 1 { // tell the user which column was chosen
		notes.column = headings.columnName(column)
	}
	return []series{{which: which, cells: times, unit: headings.headingUnit(column)}}, nil
}

// dropIndexColumn removes from columns the first one that only numbers the rows, if any, and records it in notes.
// Such a column is recognized by its heading or, if it is the leftmost, by its consecutive numbers.
func dropIndexColumn(rows []row, headings row, columns []int, notes *parseNotes) []int {
	for i, column := range columns {
		countsRows := i == 0 && isConsecutive(columnCells(rows, column))
		if countsRows || indexHeading.MatchString(headings[column].text) {
			notes.indexColumn = column + 1 // the user counts columns from 1
			return slices.Delete(columns, i, i+1)
		}
	}
	return columns
}

// findNumericColumns returns the indices of the columns that have more numbers than words.
func findNumericColumns(rows []row) (columns []int) {
	for j := range rows[0] {
		var numbers, words int
		for _, r := range rows {
			if r[j].isNumber() {
				numbers++
			} else if !r[j].isMissing() {
				words++
			}
		}

		if numbers > words {
			columns = append(columns, j)
		}
	}
	return columns
}

// seriesPerMessage returns one series of latencies for each of the given columns, in a table whose headings name
// the measured messages, such as "W" for writes and "A" for acks. It returns nil if any heading is something else.
func seriesPerMessage(rows []row, headings row, columns []int) (all []series) {
	for _, j := range columns {
		heading := strings.ToUpper(headings[j].text)
		if !namesMessages(heading) {
			return nil
		}
		all = append(all, series{which: heading, cells: columnCells(rows, j)})
	}
	return all
}

// namesMessages reports whether a heading, such as "W" or "ARS", consists only of the letters for the four messages
// (legs) of the WARS model: write, ack, read and response.
func namesMessages(heading string) bool {
	isOtherCharacter := func(r rune) bool { return !strings.ContainsRune(allLegs, r) }
	return heading != "" && !strings.ContainsFunc(heading, isOtherCharacter)
}

// columnName names column j for a message, with its heading if it has one.
func (r row) columnName(j int) string {
	if r[j].text != "" {
		return fmt.Sprintf("column %d ('%s')", j+1, r[j].text)
	}
	return fmt.Sprintf("column %d", j+1)
}

// headingUnit returns the length in ms of the unit that ends heading j, or 0.
func (r row) headingUnit(j int) float64 {
	words := strings.FieldsFunc(r[j].text, func(c rune) bool { return strings.ContainsRune(" _()[]/,-", c) })
	if len(words) == 0 {
		return 0
	}
	return unitInMs(words[len(words)-1])
}
