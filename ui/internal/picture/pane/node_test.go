package pane_test

import (
	"strings"
	"testing"

	"synod/engine/panel"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/pane"
)

func drawNode(v *pane.View, w, h int) string {
	c := canvas.New(w, h, canvas.Mono(), false)
	pane.DrawNode(c, v)
	return c.String()
}

func TestNode(t *testing.T) {
	v := paxosRun(t)
	checkGolden(t, "node-changed", drawNode(v, 40, 12))
	v.Node = "A3"
	checkGolden(t, "node-down", drawNode(v, 40, 12))
	v.Node = ""
	if got := drawNode(v, 40, 2); !strings.Contains(got, "No node is selected") {
		t.Errorf("without a selection, got %q, want a note that says so", got)
	}
}

func TestNodeHintsAtOverflow(t *testing.T) {
	v := paxosRun(t)
	if got := drawNode(v, 30, 3); !strings.Contains(got, "… more below") {
		t.Errorf("missing the hint that more is below:\n%s", got)
	}
}

func TestDocument(t *testing.T) {
	v := paxosRun(t)
	doc := panel.Doc{
		panel.Text{{Text: "R + W is 4, more than N: every read quorum meets "}, {Text: "P1", Node: "P1"}, {Text: "'s write quorum."}},
		panel.Table{Head: []string{"replica", "cart"},
			Rows: [][]panel.Span{{{Text: "A1", Node: "A1"}, {Text: "pear", Bold: true}}, {{Text: "A2", Node: "A2"}, {Text: "nothing"}}}},
		panel.Grid{Columns: []string{"A1", "A2"},
			Rows: []panel.GridRow{{Label: panel.Span{Text: "1.P1", Node: "P1"}, Cells: []panel.Span{{Text: "pear"}, {Text: "-"}}}}},
		panel.Tree{Label: panel.Span{Text: "start"},
			Below: []panel.Tree{{Label: panel.Span{Text: "a"}, Below: []panel.Tree{{Label: panel.Span{Text: "a1"}}}},
				{Label: panel.Span{Text: "b"}}}},
		panel.Plot{Title: "staleness", Values: []float64{0, 1, 2, 3, 5, 8, 5, 3}},
		panel.Bars{Title: "load",
			Bars: []panel.Bar{{Label: panel.Span{Text: "P1", Node: "P1"}, Value: 3},
				{Label: panel.Span{Text: "P2", Node: "P2"}, Value: 1.5}}},
	}
	c := canvas.New(44, 34, canvas.Mono(), false)
	pane.DrawDocument(c, doc, v)
	checkGolden(t, "document", c.String())
	if got := c.TargetAt(findText(t, c, "A1")); got != pane.NodeTarget("A1") {
		t.Errorf("a click on A1 hits %v, want A1", got)
	}
	for w := range 40 {
		pane.DrawDocument(canvas.New(w, 5, canvas.Mono(), false), doc, v)
	}
}
