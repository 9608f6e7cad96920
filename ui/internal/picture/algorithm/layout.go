package algorithm

import (
	"fmt"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/internal/prose/styled"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/text/signs"
	"synod/ui/internal/text/textwidth"
)

// Options say how a page is laid out.
type Options struct {
	W, H     int
	ASCII    bool
	Selected Stop

	FlagsSwitches bool // a line of code that has a switch gets a dot
	AllowsColumns bool // code that is too long for H may go on in a second column
}

// switchFlag follows the number of a line that can be switched off.
const switchFlag = "·"

// Unlimited is a width or a height that every page fits into.
const Unlimited = 1 << 20

// The columns of a page: a mark, a number and a flag, the code, and the values.
const (
	gutterWidth   = 4
	codeWidth     = 46 // of most lines
	valueGap      = 2
	minValueWidth = 20 // with less, a value goes below its line

	// MinWidth is the width at which no line wraps with the default settings and names.
	MinWidth = 57
	// IdealWidth is the width at which most values fit beside their lines.
	IdealWidth = 80
)

// Placed is one line of a page's layout.
type Placed struct {
	Line network.Line
	Stop Stop // what a click on it selects

	rect canvas.Rect
}

// looks has the symbol and the colour of each mark, and the word for it.
var looks = [...]struct {
	symbol, ascii string
	style         styled.Style
	word          string
}{
	unmarked: {" ", " ", styled.Plain, ""},
	noted:    {" ", " ", styled.Bold, ""},
	skipped:  {"–", "-", styled.Plain, " does not apply"},
	failed:   {"✗", "x", styled.Danger | styled.Bold, " fails"},
	waiting:  {"○", "o", styled.Fresh | styled.Bold, " waits"},
	ran:      {"▶", "*", styled.Good | styled.Bold, " runs"},
	broken:   {"!", "!", styled.Danger | styled.Subject, " goes wrong"},
}

// spellOperators spells out the symbols whose usual fallback of one character would change the meaning of the code.
func spellOperators(code string) string { return signs.Spell(strings.ReplaceAll(code, "←", ":=")) }

// emptyPageText replaces a page without rows.
const emptyPageText = "This protocol has no pseudocode, and no rule that can be switched off. The rules that a step applies appear here."

// Layout returns the lines that fit into o.W by o.H cells, in reading order. If rows are left out, their heading says
// how many.
func (p *Page) Layout(o Options) (placed []Placed) {
	if len(p.rows) == 0 {
		lines := layOutSentence(emptyPageText, o.W, styled.Plain)
		for y, line := range lines[:min(len(lines), o.H)] {
			placed = append(placed, Placed{Line: line, rect: canvas.Rect{Y: y, W: o.W, H: 1}})
		}
		return placed
	}

	hasColumns := o.AllowsColumns && o.W >= minColumnsWidth && len(p.listing.rows) > o.H
	if hasColumns {
		o.W = (o.W - columnGap) / 2
	}
	l := rowLayout{Page: p, Options: o, selected: p.rowOf(o.Selected)}
	l.valueColumn = l.findValueColumn()

	lines, heights := make([][]network.Line, len(p.rows)), make([]int, len(p.rows))
	for i := range p.rows {
		lines[i] = l.layOutRow(i, 0)
		heights[i] = len(lines[i])
	}

	var isShown []bool
	columnBreak := len(p.rows)
	if hasColumns {
		isShown, columnBreak = p.foldIntoColumns(heights, l.selected, o.H)
	} else {
		isShown = p.fold(heights, l.selected, o.H)
	}

	next := canvas.Rect{W: o.W, H: 1}
	for i := range p.rows {
		if i == columnBreak {
			next.X, next.Y = o.W+columnGap, 0
		}
		if !isShown[i] {
			continue
		}
		if hidden := p.countHidden(i, isShown); hidden > 0 {
			if counted := l.layOutRow(i, hidden); len(counted) == heights[i] {
				lines[i] = counted
			}
		}

		stop := append(p.stopsOf(i), Stop{})[0]
		if i == l.selected {
			stop = o.Selected
		}
		for _, line := range lines[i] {
			placed = append(placed, Placed{line, stop, next})
			next.Y++
		}
	}
	return placed
}

// countHidden returns how many rows are left out under row i, if that is a heading.
func (p *Page) countHidden(i int, isShown []bool) (hidden int) {
	for j := i + 1; p.rows[i].isHeading && j < len(p.rows) && !p.rows[j].isHeading; j++ {
		if !isShown[j] {
			hidden++
		}
	}
	return hidden
}

// Draw draws a layout. A click on a line has its Stop as the target.
func Draw(c *canvas.Canvas, layout []Placed) {
	for _, placed := range layout {
		on := c
		if placed.Stop != (Stop{}) {
			on = c.WithTarget(placed.Stop)
			on.Blank(placed.rect)
		}
		terminal.DrawLine(on, placed.rect.X, placed.rect.Y, placed.Line)
	}
}

// rowLayout lays out the rows of a page.
type rowLayout struct {
	*Page
	Options
	selected    int // a row, or -1
	valueColumn int
}

func (l *rowLayout) spell(text string) string {
	if l.ASCII {
		return spellOperators(text)
	}
	return text
}

// findValueColumn returns the column of the values. An unusually long line pushes only its own value aside.
func (l *rowLayout) findValueColumn() int {
	usual := gutterWidth + codeWidth + valueGap
	spare := max(0, l.W-IdealWidth)

	column := usual
	for i := range l.rows {
		column = max(column, gutterWidth+textwidth.Cells(l.spell(l.rows[i].text))+valueGap)
	}
	if l.W-usual < minValueWidth {
		return 2 * gutterWidth
	}
	return min(column, usual+spare)
}

// layOutRow returns the lines of row i. hidden is the number of rows that are left out under a heading.
func (l *rowLayout) layOutRow(i, hidden int) []network.Line {
	r := &l.rows[i]
	if r.isRemark {
		return layOutSentence(r.text, l.W, styled.Muted)
	}

	text, value, valueStyle := l.spell(r.text), r.value, looks[r.mark].style
	if value == "" && len(r.off) > 0 {
		remark := prose.List(r.off) + prose.Plural(len(r.off), " is off", " are off")
		room := max(l.W, IdealWidth)                                   // a narrower column has the remark below its line
		if gutterWidth+textwidth.Cells(text+remark)+valueGap <= room { // otherwise the flag is enough
			value, valueStyle = remark, styled.Danger
		}
	}

	var phrase string
	if i == l.selected {
		var preview string
		phrase, preview = l.previewSwitch(r, l.Selected.rule)
		if preview != "" && r.value == "" {
			value, valueStyle = preview, styled.Select
		}
	}

	if r.isHeading {
		return l.addValue([]network.Line{l.formatHeading(i, hidden)}, value, styled.Bold)
	}

	var lines []network.Line
	gutter, style := l.formatGutter(i)
	for _, part := range wrapCode(text, l.W-gutterWidth) {
		lines = append(lines, slices.Concat(gutter, underline(part, l.spell(phrase), style)))
		gutter = network.Line{{Text: strings.Repeat(" ", gutterWidth)}}
	}
	return l.addValue(lines, l.spell(value), valueStyle)
}

// layOutSentence returns the lines of a text that is not code, in a pane of width w.
func layOutSentence(text string, w int, style styled.Style) (lines []network.Line) {
	for _, part := range textwidth.Wrap(text, max(1, w-1)) {
		lines = append(lines, network.Line{{Text: " " + part, Style: style}})
	}
	return lines
}

func (l *rowLayout) formatHeading(i, hidden int) network.Line {
	r := &l.rows[i]
	heading := styled.Span{Text: " " + r.text, Style: styled.Muted | styled.Bold}
	switch {
	case i == l.selected:
		heading = styled.Span{Text: ">" + r.text, Style: styled.Select | styled.Bold}
	case r.value != "":
		heading.Style = styled.Bold
	}

	if hidden == 0 {
		return network.Line{heading}
	}
	return network.Line{heading, {Text: " (+" + prose.Count(hidden, "line", "lines") + ")", Style: styled.Muted}}
}

// formatGutter returns the mark, the number and the flag of row i, and the style of its text.
func (l *rowLayout) formatGutter(i int) (gutter network.Line, style styled.Style) {
	r := &l.rows[i]
	look := looks[r.mark]
	symbol := styled.Span{Text: look.symbol, Style: look.style}
	if l.ASCII {
		symbol.Text = look.ascii
	}

	number := styled.Span{Text: "  ", Style: styled.Muted}
	if r.number > 0 {
		number.Text = fmt.Sprintf("%2d", r.number)
	}
	if r.mark > noted {
		style, number.Style = look.style, look.style
	}

	flag := styled.Span{Text: " "}
	switch {
	case i == l.selected:
		style = styled.Select | styled.Bold
		flag, number.Style = styled.Span{Text: ">", Style: style}, style|styled.Filled
	case len(r.off) > 0 || r.isAltered:
		flag = styled.Span{Text: "!", Style: styled.Danger | styled.Bold}
	case l.FlagsSwitches && r.number > 0 && len(r.switches) > 0:
		flag = styled.Span{Text: switchFlag, Style: styled.Select}
	}
	return network.Line{symbol, number, flag}, style
}

// wrapCode breaks a line that is wider than w. The rest is indented further than its start.
func wrapCode(text string, w int) []string {
	if textwidth.Cells(text) <= w {
		return []string{text}
	}

	const hanging = "   "
	code := strings.TrimLeft(text, " ")
	indent := text[:len(text)-len(code)]
	parts := textwidth.Wrap(code, max(1, w-len(indent)-len(hanging)))
	for i := range parts {
		if i > 0 {
			parts[i] = hanging + parts[i]
		}
		parts[i] = indent + parts[i]
	}
	return parts
}

// underline returns a text in which the first occurrence of a phrase, if any, is underlined.
func underline(text, phrase string, style styled.Style) network.Line {
	before, after, found := strings.Cut(text, phrase)
	if phrase == "" || !found {
		return network.Line{{Text: text, Style: style}}
	}
	return network.Line{{Text: before, Style: style}, {Text: phrase, Style: style | styled.Underlined}, {Text: after, Style: style}}
}

// addValue adds a value to the last of a row's lines. A long value starts further left, or else goes on below, broken
// at its semicolons. It is never cut.
func (l *rowLayout) addValue(lines []network.Line, value string, style styled.Style) []network.Line {
	if value == "" {
		return lines
	}
	put := func(column int, text string) {
		last := &lines[len(lines)-1]
		gap := strings.Repeat(" ", column-last.Width())
		*last = append(*last, styled.Span{Text: gap}, styled.Span{Text: text, Style: style})
	}

	firstFree := lines[len(lines)-1].Width() + valueGap
	if rightmost := l.W - textwidth.Cells(value); rightmost >= firstFree {
		put(max(firstFree, min(l.valueColumn, rightmost)), value)
		return lines
	}

	if l.valueColumn > 2*gutterWidth { // the column is narrow
		value = strings.ReplaceAll(value, "; ", ";\n")
	}
	for i, part := range textwidth.Wrap(value, max(1, l.W-l.valueColumn)) {
		if i > 0 || firstFree > l.valueColumn {
			lines = append(lines, nil)
		}
		put(l.valueColumn, part)
	}
	return lines
}

// DescribeMarkedLines returns a sentence for each marked line of the code, with its value. It spells operators in ASCII.
func (p *Page) DescribeMarkedLines() (sentences []string) {
	for i := range p.rows {
		if r := &p.rows[i]; r.number > 0 && r.mark != unmarked {
			sentences = append(sentences, r.quote())
		}
	}
	return sentences
}

// DescribeAllLines is like DescribeMarkedLines for all lines of the code, with their headings.
func (p *Page) DescribeAllLines() []string {
	sentences := prose.FormatEach(p.rows[:len(p.listing.rows)], func(r row) string { return r.quote() })
	if i := slices.IndexFunc(p.rows, func(r row) bool { return r.isRemark }); i >= 0 {
		sentences = append(sentences, p.rows[i].text)
	}
	return sentences
}

// DescribeStop is like DescribeMarkedLines for the row of a stop.
func (p *Page) DescribeStop(s Stop) string { return p.rows[p.rowOf(s)].quote() }

func (r *row) quote() string {
	text := strings.TrimSuffix(strings.TrimSpace(r.text), ":")
	if r.number > 0 {
		text = fmt.Sprintf(`Line %d%s: "%s"`, r.number, looks[r.mark].word, text)
	}
	if r.value != "" {
		text += " (" + r.value + ")"
	}
	return spellOperators(text) + "."
}
