package picture

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/ui/internal/feature/solver/textbook/acceptors"
	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/feature/solver/textbook/quorums"
	"synod/ui/internal/feature/solver/textbook/raftlog"
	"synod/ui/internal/feature/solver/textbook/vectors"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/text/textwidth"
)

// grid is a table with a box in some of its cells, and a remark after each row.
type grid struct {
	corner  string
	columns []string
	names   []string
	cells   []network.Line // by row; an empty text has no box
	remarks []string
	padding int // extra pixels in each box, for long texts in a wide font
}

// drawLogs draws each entry as a box with its term, coloured by term as in the Raft paper.
func drawLogs(st raftlog.State) *Picture {
	g, terms := grid{corner: "index", names: st.Names()}, []int{}
	for _, s := range st {
		if s.HasOnlyLast {
			continue
		}
		terms = append(terms, s.Log...)
		for len(g.columns) < len(s.Log) {
			g.columns = append(g.columns, strconv.Itoa(len(g.columns)+1))
		}
	}
	slices.Sort(terms)
	terms = slices.Compact(terms)
	for _, s := range st {
		var cells network.Line
		remark := notation.FormatStatus(s)
		switch {
		case s.Unknown:
			remark = "log not given"
		case s.HasOnlyLast:
			remark = strings.TrimSuffix(notation.FormatLastEntry(s.Log)+"; "+remark, "; ")
		case len(s.Log) == 0:
			remark = cmp.Or(remark, "empty")
		default:
			for _, term := range s.Log {
				cells = append(cells, network.Span{Text: strconv.Itoa(term), Style: hueOf(slices.Index(terms, term))})
			}
		}
		g.cells, g.remarks = append(g.cells, cells), append(g.remarks, remark)
	}
	if len(g.columns) == 0 && st.HasOnlyLast() {
		g.corner = "server"
	}
	return g.draw()
}

// drawAcceptors draws each vote as a box in the column of its ballot, coloured by value.
func drawAcceptors(st acceptors.State) *Picture {
	g := grid{corner: "ballot", names: st.Names()}
	var values []string
	for _, v := range st.Proposals() {
		if ballot := st.Format(v.Ballot); !slices.Contains(g.columns, ballot) {
			g.columns = append(g.columns, ballot)
		}
		if !slices.Contains(values, v.Value) {
			values = append(values, v.Value)
		}
	}
	for i, a := range st.Acceptors {
		cells := make(network.Line, len(g.columns))
		for _, v := range st.Proposals() {
			if st.Voters(v).Has(i) {
				cells[slices.Index(g.columns, st.Format(v.Ballot))] = network.Span{Text: v.Value, Style: hueOf(slices.Index(values, v.Value))}
			}
		}
		g.cells, g.remarks = append(g.cells, cells), append(g.remarks, notation.FormatAcceptor(st.Numbering, a))
	}
	return g.draw()
}

// drawVectors draws each vector as a row, with a colour for each component.
func drawVectors(s vectors.Set) *Picture {
	g := grid{corner: "version", columns: s.Components, remarks: make([]string, len(s.Versions))}
	for row, v := range s.Versions {
		g.remarks[row] = s.FormatDot(v)
		var cells network.Line
		for i, count := range v.Vector {
			cells = append(cells, network.Span{Text: strconv.Itoa(count), Style: hueOf(i)})
			if i == len(g.columns) {
				g.columns = append(g.columns, strconv.Itoa(i+1))
			}
		}
		g.names, g.cells = append(g.names, v.Name), append(g.cells, cells)
	}
	return g.draw()
}

// drawReplicas draws each replica as a box with its votes.
func drawReplicas(s quorums.Sizes) *Picture {
	var cells network.Line
	for _, votes := range s.Weights {
		cells = append(cells, network.Span{Text: strconv.Itoa(votes), Style: hueOf(0)})
	}
	return grid{
		corner:  "replica",
		columns: s.Names,
		names:   []string{"votes"},
		cells:   []network.Line{cells},
		remarks: []string{notation.FormatSizes(s)},
	}.draw()
}

// describe returns a sentence for each row, with the column and the text of each box.
func (g grid) describe() (lines []string) {
	for row, name := range g.names {
		var boxes []string
		for i, column := range g.columns {
			if text := g.cells[row][i].Text; text != "" {
				boxes = append(boxes, column+" "+strings.TrimSpace(text))
			}
		}
		lines = append(lines, name+": "+strings.Join(boxes, ", ")+".")
	}
	return lines
}

func (g grid) draw() *Picture {
	p, labels, texts := &Picture{}, append([]string{g.corner}, g.names...), append([]string{""}, g.columns...)
	for _, cell := range slices.Concat(g.cells...) {
		texts = append(texts, cell.Text)
	}
	left, step := widest(textwidth.Cells, labels)+2, widest(textwidth.Cells, texts)+2
	x0, dx := margin+widest(vector.PlainWidth, labels)+10, max(26, widest(vector.PlainWidth, texts)+8+g.padding)
	for row, label := range labels {
		y := margin + 10 + row*rowHeight - min(row, 1)*8
		p.put(row, 0, label, 0)
		p.addText(textLeft, margin, y, label, 0)
		for i, column := range g.columns {
			x := x0 + i*dx
			if row == 0 {
				p.put(row, left+i*step+1, centre(column, " ", step-2), 0)
				p.addText(textSmall, x+dx/2, y, column, 0)
			} else if cells := g.cells[row-1]; i < len(cells) && cells[i].Text != "" {
				p.put(row, left+i*step, "["+centre(cells[i].Text, " ", step-2)+"]", cells[i].Style)
				p.addLine(box, x+1, y-13, x+dx-1, y+13, cells[i].Style)
				p.addText(textMid, x+dx/2, y, cells[i].Text, cells[i].Style)
			}
		}
		if row > 0 {
			p.put(row, left+len(g.columns)*step+2, g.remarks[row-1], 0)
			p.addText(textLeft, x0+len(g.columns)*dx+12, y, g.remarks[row-1], 0)
		}
	}
	return p
}
