package primarybackup

import (
	"fmt"
	"strconv"

	"synod/engine"
	"synod/engine/panel"
)

// newStrip declares the state grid: one column per offset, with each member's high watermark as its
// bound.
func newStrip() *engine.Strip {
	return &engine.Strip{
		Axis: "offset", Wall: "committed to its left, as far as this member knows", Log: true,
		Cells: func(n engine.Node) []engine.Cell {
			m := n.(member)
			return m.log.cells(0, m.flushed, m.flushBeforeAck)
		},
		Marks: func(n engine.Node) []engine.Mark {
			m := n.(member)
			switch {
			case m.inPlace:
				return nil
			case m.committed == 0:
				return []engine.Mark{{Settles: true, Behind: true}}
			}
			return []engine.Mark{{Key: strconv.Itoa(m.committed - 1), Behind: true, Settles: true}}
		},
		Lands: func(m *engine.Message) []engine.Cell {
			if r, ok := m.Body.(records); ok {
				return r.log.cells(r.from, 0, true)
			}
			return nil
		},
		Known:   []string{factAcked},
		Settled: "acknowledged",
		Shows:   []string{"log", "committed"},
	}
}

// cells returns the records as grid cells, starting at offset first. Unless allDurable is set,
// those after flushed are volatile.
func (es entries) cells(first, flushed int, allDurable bool) []engine.Cell {
	out := make([]engine.Cell, len(es))
	for i, r := range es {
		out[i] = engine.Cell{Key: strconv.Itoa(first + i), Text: r.String(), Volatile: !allDurable && i >= flushed}
	}
	return out
}

// drawLogs draws each member's log by offset. It stars the committed records and marks those that
// differ from the leader's.
func (s *settings) drawLogs(w *engine.World, selected engine.NodeID) panel.Doc {
	a := w.Node(s.authority).(authority)
	grid := panel.Grid{Columns: []string{"in sync", "epoch", "end"}}
	longest := 0
	for _, id := range s.members {
		longest = max(longest, len(w.Node(id).(member).log))
	}
	for offset := range longest {
		grid.Columns = append(grid.Columns, strconv.Itoa(offset))
	}
	var leader entries
	if a.conf.leader != "" {
		leader = w.Node(a.conf.leader).(member).log
	}
	for _, id := range s.members {
		grid.Rows = append(grid.Rows, s.logRow(a, w.Node(id).(member), leader, longest, id == selected))
	}
	return panel.Doc{grid, ackedTable(w.Facts(), longest),
		panel.Text{{Text: "* known by that member to be committed. Highlighted: " +
			"differs from the log of the leader that the authority named."}}}
}

func (s *settings) logRow(a authority, m member, leader entries, longest int, selected bool) panel.GridRow {
	name := string(m.id)
	if a.conf.leader == m.id {
		name += " leads"
	}
	row := panel.GridRow{Label: panel.Span{Text: name, Node: string(m.id), Bold: selected}}
	in := "no"
	switch {
	case a.conf.inSync&s.setOf(m.id) != 0:
		in = "yes"
	case a.eligible&s.setOf(m.id) != 0:
		in = "eligible"
	}
	row.Cells = append(row.Cells, panel.Span{Text: in}, panel.Span{Text: strconv.Itoa(m.epoch)}, panel.Span{Text: strconv.Itoa(len(m.log))})
	for offset := range longest {
		cell := panel.Span{Text: "-"}
		if offset < len(m.log) {
			cell.Text = m.log[offset].String()
			cell.Mark = offset >= len(leader) || leader[offset] != m.log[offset]
		}
		if offset < m.committed {
			cell.Text, cell.Bold = cell.Text+" *", true
		}
		row.Cells = append(row.Cells, cell)
	}
	return row
}

// ackedTable lists the acknowledged records by offset.
func ackedTable(facts engine.Facts, longest int) panel.Block {
	table := panel.Table{Head: []string{"offset", "acknowledged (observer)"}}
	for offset := range longest {
		for f := range facts.With(factAcked, strconv.Itoa(offset)) {
			table.Rows = append(table.Rows, []panel.Span{{Text: f.Key}, {Text: "★ " + f.Value, Node: string(f.Node), Bold: true}})
		}
	}
	if len(table.Rows) == 0 {
		return panel.Text{{Text: "Nothing has been acknowledged yet."}}
	}
	return table
}

// drawViews draws the authority's configuration and each member's and client's copy of it.
func (s *settings) drawViews(w *engine.World, selected engine.NodeID) panel.Doc {
	a := w.Node(s.authority).(authority)
	table := panel.Table{Head: []string{"node", "config", "leader", "in sync", ""}}
	row := func(id engine.NodeID, c config, more string) {
		inSync := s.formatSet(c.inSync)
		if c.epoch == 0 {
			inSync = "-"
		}
		table.Rows = append(table.Rows, []panel.Span{
			{Text: string(id), Node: string(id), Bold: id == selected},
			{Text: c.number(), Mark: !c.sameNumber(a.conf)}, {Text: leaderName(c.leader)}, {Text: inSync}, {Text: more}})
	}
	more := "lost: " + s.formatSet(a.lost)
	if a.eligible != 0 {
		more += "; eligible: " + s.formatSet(a.eligible)
	}
	row(s.authority, a.conf, more)
	for _, id := range s.members {
		m := w.Node(id).(member)
		row(id, m.conf, s.describeLease(w, m))
	}
	for _, id := range s.clients {
		row(id, w.Node(id).(client).conf, "")
	}
	return panel.Doc{table, panel.Text{{Text: "Highlighted: differs from what the authority has decided."}}}
}

// describeLease describes a leader's lease against its clock. It returns "" for a follower or
// without leases.
func (s *settings) describeLease(w *engine.World, m member) string {
	switch clock := w.Clock(engine.HostID(m.id)); {
	case s.lease == 0 || !m.isLeader():
		return ""
	case clock >= m.conf.leaseExpiry:
		return fmt.Sprintf("lease expired: clock %d, until %d", clock, m.conf.leaseExpiry)
	default:
		return fmt.Sprintf("lease until %d, clock %d", m.conf.leaseExpiry, clock)
	}
}

func (m records) Says() string {
	if len(m.log) == 0 {
		return "nothing new"
	}
	return "records " + m.log.String()
}

func (m appended) Says() string { return "reply: " + m.Text() }

func (m readOK) Says() string { return "reply: " + m.Text() }
