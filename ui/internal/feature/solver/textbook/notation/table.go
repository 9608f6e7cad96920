package notation

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"synod/internal/usertext"
)

// This file reads the header of a table, and rewrites each row with the names of its fields:
// "| S1 | 1 2 | 4 |" below "| Server | Log | Current term |" becomes "S1: log 1 2, term 4".

// column is a meaning that a header can have.
type column struct {
	header func() *regexp.Regexp // matches a header without spaces, punctuation and capitals
	label  string                // precedes the cell in the rewritten row
	rank   int                   // orders the cells of the rewritten row
}

// Ranks of columns. Those of a history are in the order of "write x 1, 0..10".
const (
	nameRank = iota
	fieldRank
	keyRank
	valueRank
	startRank
	endRank
	entryRank // one entry of a log, or one component of a vector
)

func headerPattern(words string) func() *regexp.Regexp { return compile("^(?:" + words + ")$") }

var columns = []column{
	{headerPattern(`|server|node|acceptor|client|process|replica|site|peer|thread|name|id|version|event`), "", nameRank},
	{headerPattern(`(?:current)?term`), "term ", fieldRank},
	{headerPattern(`last(?:log|entry)?term|termof(?:the)?last(?:log)?entry`), "last term ", valueRank},
	{headerPattern(`last(?:log|entry)?index|indexof(?:the)?last(?:log)?entry|(?:log)?length`), "last index ", valueRank},
	{headerPattern(`log|logentries|logterms|entries|terms`), "log ", valueRank},
	{headerPattern(`role|state|status|op|operation|type`), "", fieldRank},
	{headerPattern(`(?:highest|last|max)?(?:` + promiseWords + `)(?:ballot|proposal|number|seen)?`), "promised ", fieldRank},
	{headerPattern(`(?:last)?(?:accepted|voted?)?(?:v|val|value)|` + valueWords + `|result|returns|returned`), "value ", valueRank},
	{
		headerPattern(`(?:highest|last)?(?:` + acceptWords + `)(?:ballot|proposal|number)?|ballot|proposal|proposalnumber|b|n`),
		"accepted ",
		keyRank,
	},
	{headerPattern(`key|register|variable|object`), "", keyRank},
	{headerPattern(`(?:start|begin|call|invoke|invoked|invocation)(?:time)?|interval|time`), "from ", startRank},
	{headerPattern(`(?:end|finish|return|response)(?:time)?`), "to ", endRank},
	{vectorHeader, "", entryRank},
	{headerPattern(`weights?|votes`), "votes ", fieldRank},
}

var (
	notInHeader  = compile(`\(m?s\)|[^\pL\pN]`)
	vectorHeader = headerPattern(`(?:version)?vector(?:clock|timestamp)?|clock|timestamp|vc|vv`)
	indexHeader  = headerPattern(`(?:log)?index|idx|slot|entry|position|i`)
	wideGap      = compile(`\s{2,}|\t|:\s`)
)

func foldHeader(cell string) string { return strings.ToLower(notInHeader().ReplaceAllString(cell, "")) }

func findColumn(cell string) (column, bool) {
	i := slices.IndexFunc(columns, func(c column) bool { return c.header().MatchString(foldHeader(cell)) })
	return columns[max(i, 0)], i >= 0
}

// isField reports whether a cell is the header of anything but the names.
func isField(cell string) bool {
	c, known := findColumn(cell)
	return known && c.rank != nameRank && !strings.ContainsAny(cell, "0123456789:=")
}

func isNumber(cell string) bool { return cell != "" && cell == number().FindString(cell) }

// splitCells splits at a delimiter outside quotes and brackets. A space stands for any wide gap.
func splitCells(l line, delimiter string) (cells []string) {
	s := l.text
	if l.aside == "" && delimiter != "|" && delimiter != " " {
		s = l.raw // it still has its quotes and tabs
	}
	s = strings.TrimSuffix(strings.TrimPrefix(strings.Trim(s, " "), "|"), "|")
	if delimiter == " " {
		s, delimiter = wideGap().ReplaceAllString(s, "\t"), "\t"
	}
	start, quoted := 0, false
	for i := range len(s) + 1 {
		quoted = quoted != (i < len(s) && s[i] == '"')
		if i == len(s) || (s[i] == delimiter[0] && !quoted && !isInBrackets(s[start:], i-start)) {
			cells = append(cells, strings.TrimSpace(normalize(s[start:i])))
			start = i + 1
		}
	}
	return cells
}

// table is a header with its rows.
type table struct {
	line
	header []string
	rows   []tableRow
}

type tableRow struct {
	line
	cells []string
}

// applyHeaders rewrites the rows of each table whose header names fields, and removes the header.
func applyHeaders(lines []line) (out []line, err error) {
	for i := 0; i < len(lines); i++ {
		t, found := findTable(lines[i:])
		if !found {
			out = append(out, lines[i])
			continue
		}
		i += len(t.rows)
		rewritten, err := t.toLines()
		if err != nil {
			return nil, err
		}
		out = append(out, rewritten...)
	}
	return out, nil
}

// findTable returns the table whose header is the first line, if that has to be read.
func findTable(lines []line) (t table, found bool) {
	for _, delimiter := range []string{"|", "\t", ",", ";", " "} {
		t = table{line: lines[0], header: splitCells(lines[0], delimiter)}
		isNotField := func(w string) bool { return !isField(w) }
		if words := strings.Fields(t.text); delimiter == " " && len(t.header) == 1 && !slices.ContainsFunc(words[1:], isNotField) {
			t.header = words
		}
		if len(t.header) < 2 || !t.looksLikeHeader() {
			continue
		}
		for _, l := range lines[1:] {
			cells := splitCells(l, delimiter)
			if delimiter == " " && len(cells) < len(t.header) {
				cells = splitCells(line{text: strings.ReplaceAll(l.text, " ", "  ")}, delimiter)
			}
			isLater := len(t.rows) > 0 && !areSiblings(cells[0], t.rows[0].cells[0]) && len(cells) != len(t.rows[0].cells)
			if len(cells) < 2 || (isLater && delimiter != "|") || (strings.HasSuffix(l.text, "?") && isSentence(l.text)) {
				break
			}
			t.rows = append(t.rows, tableRow{l, cells})
		}
		if len(t.rows) > 0 {
			return t.withoutEmptyColumn(), true
		}
	}
	return t, false
}

// withoutEmptyColumn removes the last column if it is what a delimiter at the end of each line leaves.
func (t table) withoutEmptyColumn() table {
	last := len(t.header) - 1
	fillsLast := func(row tableRow) bool { return strings.Join(row.cells[min(last, len(row.cells)):], "") != "" }
	if last < 2 || t.header[last] != "" || slices.ContainsFunc(t.rows, fillsLast) {
		return t
	}
	t.header = t.header[:last]
	for i, row := range t.rows {
		t.rows[i].cells = row.cells[:min(last, len(row.cells))]
	}
	return t
}

// looksLikeHeader reports whether the first line of a table, t.header, names the columns and is not a row of data.
func (t table) looksLikeHeader() bool {
	if t.hasDataInHeader() {
		return false
	}

	if corner := t.header[0]; isNameHeader(corner) || indexHeader().MatchString(foldHeader(corner)) {
		return t.hasColumnTitles()
	}
	if t.namesSizes() { // N | R | W
		return true
	}

	// Otherwise every cell must be a known title, as in "term | log".
	isUnknown := func(cell string) bool { return !isField(cell) && !isNameHeader(cell) }
	mayStartWithNode := len(t.header[0]) <= 1 // "B" is more likely a node than short for "ballot"
	return !mayStartWithNode && !slices.ContainsFunc(t.header, isUnknown)
}

// hasColumnTitles reports whether the first line of a table, which starts with a title such as "node" or "index",
// goes on with titles for the other columns.
func (t table) hasColumnTitles() bool {
	namesProblemKind := t.findKind() != ""
	switch {
	case slices.ContainsFunc(t.header, isField): // node | promised
		return true
	case t.namesNodes(): // index | S1 | S2
		return true
	case namesProblemKind: // "acceptor | 1 | 2" can only be about Paxos
		return true
	case slices.ContainsFunc(t.header, isNumber): // "index | 1 | 2" is left to the parser of Raft logs
		return false
	}

	// "node | foo | bar" counts, so that the user gets an error about the unknown columns. One unknown word is too
	// little evidence of a table.
	unknownTitles := t.header[1:]
	return len(unknownTitles) > 1
}

// hasDataInHeader reports whether the first line of a table, t.header, contains data, and so cannot be the titles
// of the columns.
func (t table) hasDataInHeader() bool {
	headerLine := t.line.text
	hasRowLabel := strings.Contains(headerLine, ":")
	if hasRowLabel { // "A1: 3 | x"
		return true
	}

	for _, cell := range t.header {
		if strings.ContainsAny(cell, "=:?") { // a field with its value, such as "n=3", or "?" for an unknown value
			return true
		}
		mixesDigitsAndText := strings.ContainsAny(cell, "0123456789") && !isNumber(cell)
		if mixesDigitsAndText && !t.namesNodes() { // "x@1" is data, but "S1 | S2" are titles
			return true
		}
	}

	// A cell such as "-" or "none" is an empty value, unless it is beside a title such as "term". The first column
	// is left out, because it holds the names of the rows and no values.
	valueCells := t.header[1:]
	return slices.ContainsFunc(valueCells, isNone) && !slices.ContainsFunc(valueCells, isField)
}

func isNameHeader(cell string) bool {
	c, known := findColumn(cell)
	return known && c.rank == nameRank
}

// namesNodes reports whether the headers after the first are a series such as S1, S2, S3.
func (t table) namesNodes() bool {
	names := t.header[1:]
	isOdd := func(name string) bool {
		isLettered := len(name) == 2 && len(names[0]) == 2 && name[0] == names[0][0] && !isField(name) // Sx, Sy
		return (!areSiblings(name, names[0]) && !isLettered) || isNumber(name)
	}
	return len(names) > 1 && !t.namesSizes() && !slices.ContainsFunc(names, isOdd) &&
		slices.ContainsFunc(names, func(name string) bool { return !isField(name) })
}

// namesSizes reports whether the header is N, R and W in any order.
func (t table) namesSizes() bool {
	return slices.Equal(slices.Sorted(slices.Values(t.header)), []string{"N", "R", "W"})
}

// classifyColumns returns the meaning of each column, and the line of indexes that the header holds, if any.
func (t table) classifyColumns() (meanings []column, indexes string, err error) {
	for i, cell := range t.header {
		c, known := findColumn(cell)
		switch {
		case t.namesSizes():
			c = column{label: cell + "=", rank: fieldRank}
		case i > 0 && t.namesNodes():
			c = column{label: cell + ":", rank: entryRank}
		case isNumber(cell):
			c, indexes = column{rank: entryRank}, indexes+" "+cell
		case i == 0 && indexHeader().MatchString(foldHeader(cell)):
		case !known && i == 1 && len(t.header) > 3 && (table{header: t.header[:3]}).namesNodes():
			isOdd := func(name string) bool { return !(table{header: []string{"", cell, name}}).namesNodes() }
			odd := t.header[1+slices.IndexFunc(t.header[1:], isOdd)]
			return nil, "", t.errorf("the column '%s' is not a node like %s; remove it", usertext.Short(odd), cell)
		case !known:
			return nil, "", t.errorf(
				"the column '%s' is not known; remove it, or use headers such as log, term, last term, last index, promised, accepted, value, start, end or vector",
				usertext.Short(cell))
		}
		meanings = append(meanings, c)
	}
	return meanings, indexes, nil
}

// findKind returns the kind of problem that the header names, or "".
func (t table) findKind() Kind {
	corner := foldHeader(t.header[0])
	switch {
	case corner == "acceptor":
		return Paxos
	case corner == "version" && !slices.ContainsFunc(t.header[1:], isField), t.namesNodes() && len(t.rows) > 0:
		return Vectors
	case slices.ContainsFunc(t.header, func(cell string) bool { return vectorHeader().MatchString(foldHeader(cell)) }):
		return Vectors
	}
	return ""
}

func (t table) toLines() (lines []line, err error) {
	if !t.isComment() {
		return nil, t.errorf("'%s' is not a column; expected a header such as '| server | term | log |'", usertext.Short(t.aside))
	}
	isFieldRow := func(row tableRow) bool {
		return isNumber(row.cells[0]) || (isField(row.cells[0]) && len(row.cells[0]) > 1)
	}
	if t.namesNodes() && slices.ContainsFunc(t.rows, isFieldRow) {
		return nil, t.errorf("the table has a column for each node; expected a row for each, such as 'S1: 1 1 2' or 'A1: promised 22'")
	}
	if !slices.ContainsFunc(t.header, isNameHeader) && !t.namesSizes() && !t.namesNodes() && len(t.rows[0].cells) > len(t.header) {
		t.header = append([]string{""}, t.header...) // the corner is blank
	}
	meanings, indexes, err := t.classifyColumns()
	if err != nil {
		return nil, err
	}
	kind := t.findKind()
	if kind == Paxos && (indexes != "" || t.namesNodes()) {
		return nil, t.errorf("the column '%s' is not a field of an acceptor; use the headers promised, accepted and value, or rows such as 'A1: p1 a1X' without a header",
			usertext.Short(t.header[1]))
	}
	if indexes != "" && kind == "" {
		lines = append(lines, line{number: t.number, text: "index" + indexes})
	}
	for _, row := range t.rows {
		if last := len(meanings) - 1; len(row.cells) > len(meanings) && meanings[last].label == "log " {
			row.cells = append(row.cells[:last], strings.Join(row.cells[last:], ","))
		}
		if len(row.cells) > len(meanings) ||
			(len(row.cells) < len(meanings) && !strings.ContainsAny(row.raw, "|,;\t") && !isNone(strings.Join(row.cells[1:], ""))) {
			return nil, row.errorf("the row has %d cells, but the header in line %d has %d; separate the cells with | or commas",
				len(row.cells), t.number, len(meanings))
		}
		lines = append(lines, line{number: row.number, text: joinCells(meanings, row.cells), aside: row.aside, kind: kind})
	}
	return lines, nil
}

// joinCells returns a row as a line in which each cell follows the name of its field.
func joinCells(meanings []column, cells []string) string {
	isHistory := slices.ContainsFunc(cells, func(cell string) bool { return opStart().MatchString(cell + " ") })
	name, parts := "", make([][]string, entryRank+1)
	for i, cell := range cells {
		switch c := meanings[i]; {
		case c.rank == nameRank && name == "":
			name = strings.TrimSuffix(cell, ":") + ": "
		case c.rank == entryRank && c.label == "":
			parts[c.rank] = append(parts[c.rank], cmp.Or(cell, "-"))
		case cell == "" || (isNone(cell) && (c.label == "" || c.label == "term " || c.rank == entryRank)):
		case c.rank == valueRank && isHistory:
			parts[c.rank] = append(parts[c.rank], cell)
		case c.rank == endRank && isNone(cell):
			parts[c.rank] = append(parts[c.rank], "inf")
		default:
			parts[c.rank] = append(parts[c.rank], c.label+cell)
		}
	}
	return name + strings.Join(slices.Concat(parts...), "  ")
}
