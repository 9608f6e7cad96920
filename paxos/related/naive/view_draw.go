package naive

import (
	_ "embed"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/panel"
	"synod/paxos/internal/votes"
	"synod/quorum/sets"
)

// majorityText holds the paragraphs of the majority panel.
//
//go:embed majority.txt
var majorityText string

// drawMajority draws a reply to the account's formula P = n/k: what matters is not the number of
// nodes per value, but whether any two deciding sets intersect.
func (c *cluster) drawMajority(*engine.World, engine.NodeID) panel.Doc {
	paragraphs := strings.Split(strings.TrimSpace(majorityText), "\n\n")
	n := len(c.nodes)
	return panel.Doc{unwrapParagraph(paragraphs[0]), c.intersectionTable(n), unwrapParagraph(paragraphs[1]),
		majorityTable(n), unwrapParagraph(paragraphs[2])}
}

// unwrapParagraph returns s as panel text, with line breaks replaced by spaces.
func unwrapParagraph(s string) panel.Text {
	return panel.Text{{Text: strings.ReplaceAll(s, "\n", " ")}}
}

// intersectionTable shows, for each k, whether two sets of k out of n nodes can be disjoint.
func (c *cluster) intersectionTable(n int) panel.Table {
	t := panel.Table{Head: []string{"k", "P = n/k", "two sets of k", "in common"}}
	for k := 1; k <= n; k++ {
		a, b := sets.First(k), sets.First(k)<<(n-k)
		both, mark := strings.Join(c.nodes.Words(a&b), " "), k == n/2+1
		if both == "" {
			both = "nobody"
		}
		t.Rows = append(t.Rows, []panel.Span{
			{Text: strconv.Itoa(k), Mark: mark}, {Text: formatRatio(n, k), Mark: mark},
			{Text: strings.Join(c.nodes.Words(a), " ") + " | " + strings.Join(c.nodes.Words(b), " "), Mark: mark},
			{Text: both, Bold: true, Mark: mark},
		})
	}
	return t
}

// formatRatio formats n/k, with two decimals unless it is an integer.
func formatRatio(n, k int) string {
	if n%k == 0 {
		return strconv.Itoa(n / k)
	}
	return strconv.FormatFloat(float64(n)/float64(k), 'f', 2, 64)
}

// majorityTable shows the majority size and the failures tolerated for 1 to 9 nodes, and highlights
// the current size.
func majorityTable(current int) panel.Table {
	t := panel.Table{Head: []string{"nodes", "a majority", "may fail"}}
	for n := 1; n <= 9; n++ {
		mark := n == current
		t.Rows = append(t.Rows, []panel.Span{
			{Text: strconv.Itoa(n), Mark: mark}, {Text: strconv.Itoa(n/2 + 1), Mark: mark}, {Text: strconv.Itoa((n - 1) / 2), Mark: mark},
		})
	}
	return t
}

// nodeStrip returns the state grid for nodes. It has a single column, because the account has no
// ballots.
func nodeStrip() *engine.Strip {
	one := func(value string) []engine.Cell {
		if value == "" {
			return nil
		}
		return []engine.Cell{{Key: engine.Sole, Text: value}}
	}
	return &engine.Strip{
		Cells: func(n engine.Node) []engine.Cell { return one(n.(node).accepted) },
		Lands: func(m *engine.Message) []engine.Cell {
			switch b := m.Body.(type) {
			case Request:
				return one(b.Value)
			case Round:
				return one(b.Value)
			}
			return nil
		},
		Known:   []string{votes.Chosen},
		Foot:    func(f engine.Fact) engine.Cell { return engine.Cell{Key: engine.Sole, Text: f.Value} },
		Settled: "chosen",
		Shows:   []string{"accepted"},
	}
}

// nodeSays returns a node's caption: its proposal, until it has accepted one.
func nodeSays(n engine.Node) []string {
	if x := n.(node); x.proposed != "" && x.accepted == "" {
		return []string{"proposal: " + x.proposed}
	}
	return nil
}
