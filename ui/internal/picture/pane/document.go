package pane

import (
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/panel"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/signs"
	"synod/ui/internal/text/table"
	"synod/ui/internal/text/textwidth"
)

// DrawDocument draws a protocol's custom panel, one block below the other.
func DrawDocument(c *canvas.Canvas, doc panel.Doc, v *View) {
	p := docWriter{sheet{c: c, y: -max(0, v.Scroll)}}
	if v.World != nil {
		p.palette = newPalette(v.World.System())
	}
	for i, b := range doc {
		if i > 0 {
			p.y++
		}
		p.drawBlock(b)
	}
	p.drawOverflowHint(v.keyForMore(OnCluster, "panels"))
}

// docWriter draws the blocks of a document.
type docWriter struct{ sheet }

func (d *docWriter) drawBlock(b panel.Block) {
	switch b := b.(type) {
	case panel.Text:
		d.drawText(b)
	case panel.Table:
		d.drawTable(b.Head, len(b.Rows), func(i int) (panel.Span, []panel.Span) { return panel.Span{}, b.Rows[i] }, 0)
	case panel.Grid:
		d.drawTable(b.Columns, len(b.Rows), func(i int) (panel.Span, []panel.Span) { return b.Rows[i].Label, b.Rows[i].Cells }, 1)
	case panel.Tree:
		d.drawTree(b, "", "")
	case panel.Plot:
		d.drawPlot(b)
	case panel.Bars:
		d.drawBars(b)
	}
}

// drawSpan draws a span in at most maxWidth cells and returns the x after it. A span with a node
// has that node's colour and click target.
func (d *docWriter) drawSpan(x, maxWidth int, sp panel.Span) int {
	c, st := d.c, canvas.Plain
	if sp.Node != "" {
		c, st = c.WithTarget(NodeTarget(sp.Node)), d.palette.styleOf(engine.NodeID(sp.Node))
	}
	if sp.Bold {
		st = st.Bold()
	}
	if sp.Mark {
		st = st.Reverse()
	}
	if st == canvas.Plain {
		return d.palette.drawText(c, x, d.y, maxWidth, sp.Text, st)
	}
	return c.TextMax(x, d.y, maxWidth, sp.Text, st)
}

// drawText draws a paragraph, wrapped at spaces.
func (d *docWriter) drawText(t panel.Text) {
	w, _ := d.c.Size()
	x, blank := 0, false
	for _, sp := range t {
		for rest := sp.Text; rest != ""; {
			word := rest[:wordEnd(rest)]
			rest = rest[len(word):]
			if strings.TrimSpace(word) == "" {
				blank = true
				continue
			}
			switch n := textwidth.Cells(signs.Spell(word)); {
			case blank && x > 0 && x+1+n > w:
				x, d.y = 0, d.y+1
			case blank && x > 0:
				x++
			}
			one := sp
			one.Text, blank = word, false
			x = d.drawSpan(x, w-x, one)
		}
	}
	d.y++
}

// wordEnd returns the length of the word, or the run of spaces, at the start of s.
func wordEnd(s string) int {
	blank := s[0] == ' ' || s[0] == '\n'
	i := strings.IndexFunc(s, func(r rune) bool { return (r == ' ' || r == '\n') != blank })
	if i < 0 {
		return len(s)
	}
	return i
}

// drawTable draws a header, a rule and n rows. labels is 1 if the rows have a label column, else 0.
func (d *docWriter) drawTable(head []string, n int, row func(int) (label panel.Span, cells []panel.Span), labels int) {
	widths := make([]int, labels+len(head))
	for i, h := range head {
		widths[labels+i] = textwidth.Cells(h)
	}
	for k := range n {
		label, cells := row(k)
		if labels > 0 {
			widths[0] = max(widths[0], textwidth.Cells(label.Text))
		}
		for i := range min(len(cells), len(head)) {
			widths[labels+i] = max(widths[labels+i], textwidth.Cells(cells[i].Text))
		}
	}
	d.shrinkColumns(widths)
	d.drawHeader(head, widths, labels)
	_, h := d.c.Size()
	for k := range n {
		if d.y >= 0 && d.y < h { // visible
			label, cells := row(k)
			d.drawRow(label, cells, widths, labels)
		}
		d.y++
	}
}

const columnGap = 2 // between the columns of a table

// shrinkColumns narrows the widest columns until the table fits.
func (d *docWriter) shrinkColumns(widths []int) {
	w, _ := d.c.Size()
	for {
		total, widest := 0, 0
		for i, n := range widths {
			total += n + columnGap
			if n > widths[widest] {
				widest = i
			}
		}
		if len(widths) == 0 || total-columnGap <= w || widths[widest] <= 4 {
			return
		}
		widths[widest]--
	}
}

func (d *docWriter) drawHeader(head []string, widths []int, labels int) {
	if strings.Join(head, "") == "" {
		return
	}
	x := 0
	if labels > 0 {
		x = widths[0] + columnGap
	}
	for i, h := range head {
		st := d.palette.styleOf(engine.NodeID(h))
		if st == canvas.Plain {
			st = canvas.Frame
		}
		d.c.TextMax(x, d.y, widths[labels+i], h, st.Bold())
		x += widths[labels+i] + columnGap
	}
	d.c.HLine(0, d.y+1, x-columnGap, "─", canvas.Frame)
	d.y += 2
}

func (d *docWriter) drawRow(label panel.Span, cells []panel.Span, widths []int, labels int) {
	x := 0
	if labels > 0 {
		d.drawSpan(0, widths[0], label)
		x = widths[0] + columnGap
	}
	for i := range min(len(cells), len(widths)-labels) {
		d.drawSpan(x, widths[labels+i], cells[i])
		x += widths[labels+i] + columnGap
	}
}

// drawTree draws t's label after the prefix first, and its subtrees after the prefix rest.
func (d *docWriter) drawTree(t panel.Tree, first, rest string) {
	w, _ := d.c.Size()
	x := d.c.Text(0, d.y, first, canvas.Frame)
	d.drawSpan(x, w-x, t.Label)
	d.y++
	for i, b := range t.Below {
		if i == len(t.Below)-1 {
			d.drawTree(b, rest+"└─ ", rest+"   ")
		} else {
			d.drawTree(b, rest+"├─ ", rest+"│  ")
		}
	}
}

var eighths = [...]string{" ", "▁", "▂", "▃", "▄", "▅", "▆", "▇", "█"}

const plotHeight = 6

// drawPlot draws values as columns, scaled from zero to their maximum.
func (d *docWriter) drawPlot(g panel.Plot) {
	w, _ := d.c.Size()
	if g.Title != "" {
		d.c.Text(0, d.y, g.Title, canvas.Plain.Bold())
		d.y++
	}
	top := 0.0
	for _, v := range g.Values {
		top = max(top, v)
	}
	label := formatNumber(top)
	d.c.Text(0, d.y, label, canvas.Frame)
	d.c.Text(max(0, len(label)-1), d.y+plotHeight-1, "0", canvas.Frame)
	x := len(label) + 1
	points := min(len(g.Values), w-x)
	for i := range points {
		d.drawPlotColumn(x+i, columnMax(g.Values, i, points), top)
	}
	d.y += plotHeight
	if g.From != "" || g.To != "" {
		d.c.Text(x, d.y, g.From, canvas.Frame)
		d.c.Text(max(x+textwidth.Cells(g.From)+1, x+points-textwidth.Cells(g.To)), d.y, g.To, canvas.Frame)
		d.y++
	}
}

// columnMax returns the largest of the values that fall into column i of n.
func columnMax(values []float64, i, n int) float64 {
	v := 0.0
	for _, u := range values[i*len(values)/n : (i+1)*len(values)/n] {
		v = max(v, u)
	}
	return v
}

func (d *docWriter) drawPlotColumn(x int, v, top float64) {
	if top <= 0 {
		return
	}
	n := int(v / top * plotHeight * 8)
	for y := range plotHeight {
		fill := min(8, max(0, n-8*y))
		d.c.Put(x, d.y+plotHeight-1-y, eighths[fill], canvas.Plain)
	}
}

// drawBars draws a horizontal bar chart.
func (d *docWriter) drawBars(g panel.Bars) {
	w, _ := d.c.Size()
	if g.Title != "" {
		d.c.Text(0, d.y, g.Title, canvas.Plain.Bold())
		d.y++
	}
	label, top := 0, 0.0
	for _, b := range g.Bars {
		label, top = max(label, textwidth.Cells(b.Label.Text)), max(top, b.Value)
	}
	label = min(label, w/3)
	room := w - label - 10
	for _, b := range g.Bars {
		d.drawSpan(0, label, b.Label)
		n := 0
		if top > 0 && room > 0 {
			n = int(b.Value/top*float64(room) + 0.5)
		}
		d.c.HLine(label+1, d.y, n, "█", d.palette.styleOf(engine.NodeID(b.Label.Node)))
		d.c.Text(label+2+n, d.y, formatNumber(b.Value), canvas.Plain)
		d.y++
	}
}

// formatNumber formats v with at most five significant digits.
func formatNumber(v float64) string { return strconv.FormatFloat(v, 'g', 5, 64) }

// Print renders a document as plain text of the given width.
func Print(doc panel.Doc, width int, ascii bool) string {
	var text strings.Builder
	for i, b := range doc {
		if i > 0 {
			text.WriteString("\n")
		}
		switch b := b.(type) {
		case panel.Table:
			text.WriteString(printTable(b.Head, b.Rows, width, ascii))
		default:
			c := canvas.New(width, blockHeight(b, width, ascii), canvas.Mono(), ascii)
			DrawDocument(c, panel.Doc{b}, &View{})
			text.WriteString(c.String())
		}
	}
	return text.String()
}

// printTable renders a table as text, wrapping cells within their columns.
func printTable(head []string, rows [][]panel.Span, width int, ascii bool) string {
	texts := make([][]string, len(rows))
	for i, row := range rows {
		for _, cell := range row {
			if ascii {
				cell.Text = signs.Spell(cell.Text)
			}
			texts[i] = append(texts[i], narrate.Clean(cell.Text))
		}
	}
	text := strings.Join(table.Lines(width, head, texts), "\n") + "\n"
	if ascii {
		text = canvas.ASCII(text)
	}
	return text
}

// blockHeight returns the number of lines that a block needs.
func blockHeight(b panel.Block, width int, ascii bool) int {
	p := docWriter{sheet{c: canvas.New(width, 0, canvas.Mono(), ascii)}}
	p.drawBlock(b)
	return p.y
}
