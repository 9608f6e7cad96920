package twophase

import (
	"synod/engine"
	"synod/engine/panel"
)

// databaseStrip returns the state grid for databases: a single column with the transaction's state.
func databaseStrip() *engine.Strip {
	return &engine.Strip{
		Cells: func(n engine.Node) []engine.Cell {
			d := n.(database)
			c := engine.Cell{Key: engine.Sole, Text: d.state.String(), Volatile: !d.isDurable()}
			if end := d.state.knownOutcome(); end != undecided {
				c.Text = end.String()
			}
			if d.state == working {
				return nil
			}
			return []engine.Cell{c}
		},
		Lands: func(m *engine.Message) []engine.Cell {
			if o, ok := m.Body.(Outcome); ok {
				return []engine.Cell{{Key: engine.Sole, Text: o.Is.String()}}
			}
			return nil
		},
		Known:   []string{factDecided},
		Foot:    func(f engine.Fact) engine.Cell { return engine.Cell{Key: engine.Sole, Text: f.Value} },
		Settled: "decided",
		Shows:   []string{"state"},
	}
}

// drawOutcome draws a table of each node's vote, its transaction state, and the outcome that it
// would report.
func (c *cluster) drawOutcome(w *engine.World, selected engine.NodeID) panel.Doc {
	t := panel.Table{Head: []string{"node", "vote", "transaction", "answers queries"}}
	for _, id := range append([]engine.NodeID{coordinatorID}, c.databases...) {
		voted, at := "-", "-"
		if d, ok := w.Node(id).(database); ok {
			at = d.state.String()
		}
		if w.Facts().Has(engine.Fact{Kind: factYes, Node: id}) {
			voted = "yes"
		}
		tells := c.outcomeIfAsked(w, id).String()
		if !w.Up(id) {
			tells = "down"
		}
		row := []panel.Span{{Text: string(id), Node: string(id)}, {Text: voted}, {Text: at}, {Text: tells}}
		for i := range row {
			row[i].Mark = id == selected
		}
		t.Rows = append(t.Rows, row)
	}
	return panel.Doc{t}
}
