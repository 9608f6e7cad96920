package replicas

import (
	"slices"

	"synod/engine"
)

// Card shows the process's operation, its copy and the updates that it holds back.
func (p process) Card() engine.Card {
	c := engine.Card{Width: 18, Lines: 3, Rows: []engine.Row{{Value: engine.Request{}}, copyRow(p.copy)}}
	if len(p.waiting) > 0 {
		c.Rows = append(c.Rows, engine.Row{Label: "holds back", Field: "waiting", Text: p.formatWaiting(), Rank: 1})
	}
	return c
}

// Card shows the primary's copy.
func (p primary) Card() engine.Card {
	return engine.Card{State: "primary", Width: 16, Rows: []engine.Row{copyRow(p.copy)}}
}

func copyRow(r registers) engine.Row {
	row := engine.Row{Label: "copy", Field: "copy", Text: r.String()}
	if len(r) == 0 {
		row.Text = "all " + initialValue
	}
	return row
}

// summarize reports that the primary is out of reach, or that reads may be stale.
func (g *group) summarize(w *engine.World) []engine.Status {
	reachesPrimary := func(id engine.NodeID) bool { return w.Connected(id, primaryID) && w.Connected(primaryID, id) }
	switch {
	case g.hasPrimary && !w.Up(primaryID):
		return []engine.Status{{Text: "no write can finish: the primary is down", Short: "the primary is down", Blocks: true}}
	case g.hasPrimary && len(w.Cuts()) > 0 && !slices.ContainsFunc(g.processes, reachesPrimary):
		return []engine.Status{{Text: "no write can finish: the primary is cut off", Short: "the primary is cut off", Blocks: true}}
	case !g.readAtPrimary:
		return []engine.Status{{Text: "local reads: may be stale", Risk: true}}
	}
	return nil
}

// Chip shows the write.
func (m writeRequest) Chip() engine.Chip { return m.assignment.chip() }

// Chip shows the write.
func (m update) Chip() engine.Chip { return m.assignment.chip() }

// Chip shows the register.
func (m readRequest) Chip() engine.Chip { return engine.Chip{Details: []string{m.key}} }

// Chip shows the value.
func (m readReply) Chip() engine.Chip { return m.assignment.chip() }

func (a assignment) chip() engine.Chip { return engine.Chip{Payload: []string{a.String()}} }
