package journal

import (
	"synod/engine"
	"synod/engine/panel"
	"synod/internal/persistent"
)

// editLogStrip lays out the JournalNodes' logs by transaction ID, with a mark after each node's
// last finalized segment.
func editLogStrip() *engine.Strip {
	return &engine.Strip{
		Axis: "transaction", Wall: "finalized to its left, as far as this JournalNode knows", Log: true,
		Cells: func(n engine.Node) (out []engine.Cell) {
			for _, s := range n.(journalnode).segments.All() {
				out = append(out, s.stripCells()...)
			}
			return out
		},
		Marks: func(n engine.Node) []engine.Mark {
			for _, s := range persistent.Backward(n.(journalnode).segments.Map) {
				if s.finalized && len(s.epochs) > 0 {
					return []engine.Mark{{Key: itoa(s.lastTxID()), Behind: true, Settles: true}}
				}
			}
			return []engine.Mark{{Behind: true, Settles: true}}
		},
		Lands: func(m *engine.Message) []engine.Cell {
			switch b := m.Body.(type) {
			case journalEdits:
				return segment{first: b.first}.withEdits(b.epoch, b.n).stripCells()
			case startLogSegment:
				return segment{first: b.segment}.withEdits(headerEpoch, 1).stripCells()
			case segmentData:
				return b.stripCells()
			}
			return nil
		},
		Known:   []string{factDecided},
		Foot:    decidedCell,
		Settled: "decided",
		Shows:   []string{"segments"},
	}
}

// stripCells returns the transactions as cells of the state grid, each with its writer's epoch.
func (s segment) stripCells() []engine.Cell {
	out := make([]engine.Cell, len(s.epochs))
	for i, epoch := range s.epochs {
		out[i] = engine.Cell{Key: itoa(s.first + i), Text: "epoch " + itoa(epoch)}
		if epoch == headerEpoch {
			out[i].Text = "begins"
		}
	}
	return out
}

// decidedCell returns the cell for a decided segment, in the column of its last transaction.
func decidedCell(f engine.Fact) engine.Cell {
	all := parseTxRanges(f.Value)
	if len(all) == 0 {
		return engine.Cell{}
	}
	last := all[len(all)-1]
	c := segment{first: last.last}.withEdits(last.epoch, 1).stripCells()[0]
	c.Is, c.Text = c.Text, formatRange(all[0].first, last.last)
	return c
}

// drawLog draws every JournalNode's transactions with their writers' epochs. Finalized transactions
// are bold, and those that differ from the decided segment are highlighted.
func (c *cluster) drawLog(w *engine.World, selected engine.NodeID) panel.Doc {
	grid := panel.Grid{Columns: []string{"promised", "writer", "accepted"}}
	last := 0
	for _, id := range c.journalnodes {
		for _, s := range w.Node(id).(journalnode).segments.All() {
			last = max(last, s.lastTxID())
		}
	}
	for tx := range last {
		grid.Columns = append(grid.Columns, itoa(tx+1))
	}
	for _, id := range c.journalnodes {
		j := w.Node(id).(journalnode)
		row := panel.GridRow{Label: panel.Span{Text: string(id), Node: string(id), Bold: id == selected}}
		row.Cells = append(row.Cells, panel.Span{Text: itoa(j.lastPromisedEpoch)},
			panel.Span{Text: itoa(j.lastWriterEpoch)}, panel.Span{Text: j.recoveries.String()})
		for tx := range last {
			row.Cells = append(row.Cells, j.txCell(w.Facts(), tx+1))
		}
		grid.Rows = append(grid.Rows, row)
	}
	return panel.Doc{grid, panel.Text{{Text: "Below each transaction: its writer's epoch. s: start of a segment, the same on each node. " +
		"f: finalized. Highlighted: differs from what was decided."}}}
}

func (j journalnode) txCell(facts engine.Facts, tx int) panel.Span {
	for _, s := range j.segments.All() {
		if tx < s.first || tx > s.lastTxID() {
			continue
		}
		cell := panel.Span{Text: itoa(s.epochs[tx-s.first]), Bold: s.finalized}
		if s.epochs[tx-s.first] == headerEpoch {
			cell.Text = "s"
		}
		if s.finalized {
			cell.Text += " f"
		}
		for f := range facts.With(factDecided, itoa(s.first)) {
			cell.Mark = cell.Mark || parseTxRanges(f.Value).firstMissing(txRange{tx, tx, s.epochs[tx-s.first]}) > 0
		}
		return cell
	}
	return panel.Span{Text: "-"}
}
