package naive

import (
	"cmp"
	"fmt"

	"synod/engine"
	"synod/engine/panel"
	"synod/quorum/calculator/arithmetic"
	"synod/quorum/sets"
)

// newStrip declares the state grid, with one column per key.
func newStrip() *engine.Strip {
	return &engine.Strip{
		Compare: cmp.Compare[string],
		Cells: func(n engine.Node) []engine.Cell {
			pairs := n.(node).pairs
			out := make([]engine.Cell, len(pairs))
			for i, p := range pairs {
				out[i] = engine.Cell{Key: p.key, Text: p.value}
			}
			return out
		},
		Lands: func(m *engine.Message) []engine.Cell {
			if w, ok := m.Body.(write); ok {
				return []engine.Cell{{Key: w.key, Text: w.value}}
			}
			return nil
		},
		Covers: func(_ engine.Node, field string) bool { return field != "store" },
		Shows:  []string{"store"},
	}
}

// drawFormula draws the consequences of the popular rule that a quorum is Q = n/k nodes.
func (c *cluster) drawFormula(*engine.World, engine.NodeID) panel.Doc {
	// Example values for the analysis of availability and load.
	const (
		nodeFailureProbability = 0.01
		readFraction           = 0.5
	)

	n := len(c.nodes)
	q := max(1, n/c.divisor)
	intro := fmt.Sprintf("Q = n/k = %d/%d is %d in whole nodes; k is a free parameter. With R = W = %d:", n, c.divisor, q, q)

	question := arithmetic.Question{
		Reads:    sets.Threshold(n, q),
		Writes:   sets.Threshold(n, q),
		P:        nodeFailureProbability,
		Workload: arithmetic.Workload{Reads: readFraction},
		Names:    func(i int) string { return string(c.nodes[i]) },
	}
	return append(panel.Doc{panel.Text{{Text: intro}}}, question.Panel()...)
}
