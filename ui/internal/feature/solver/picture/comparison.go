package picture

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/session"
)

// comparisonOf returns the two versions of a card's "show compare" line, one above the other. The counters of the nodes
// that the card is about are compared, and the one that is ahead is marked. A dot has a column of its own. It reports
// false for any other diagram.
func comparisonOf(c session.Card) (g grid, ok bool) {
	pair, ok := strings.CutPrefix(c.Diagram, "compare ")
	if !ok {
		return g, false
	}

	g = grid{corner: "counter", padding: 24}
	var counts [2][]int
	var dots [2]string
	for row := range counts { // the parser has checked the form
		version, rest, _ := strings.Cut(pair, "]")
		dots[row], pair, _ = strings.Cut(rest, " ")
		name, vector, _ := strings.Cut(version, " [")
		g.names, g.columns = append(g.names, name), nil
		for counter := range strings.FieldsSeq(vector) {
			node, digits, _ := strings.Cut(counter, ":")
			count, _ := strconv.Atoi(digits)
			g.columns, counts[row] = append(g.columns, node), append(counts[row], count)
		}
	}

	g.cells = make([]network.Line, 2)
	var remarks [2][]string
	for i, node := range g.columns {
		isCompared := slices.Contains(c.Subject().Nodes, engine.NodeID(c.Point.State().System().ID(node)))
		for row := range counts {
			cell := network.Span{Text: " " + strconv.Itoa(counts[row][i]) + " "}
			order := cmp.Compare(counts[row][i], counts[1-row][i])
			if isCompared {
				g.columns[i] = "▸" + node
				remarks[row] = append(remarks[row], [...]string{"behind", "equal", "ahead"}[order+1]+" in "+node)
			}
			if isCompared && order > 0 {
				cell.Style = hueOf(i)
			}
			g.cells[row] = append(g.cells[row], cell)
		}
	}

	if dots != [2]string{} {
		g.columns = append(g.columns, "dot")
		for row, dot := range dots {
			g.cells[row] = append(g.cells[row], network.Span{Text: dot})
		}
	}
	g.remarks = []string{strings.Join(remarks[0], ", "), strings.Join(remarks[1], ", ")}
	return g, true
}
