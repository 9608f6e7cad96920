package view

import (
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/panel"
	"synod/quorum/calculator/arithmetic"
	"synod/quorum/internal/model"
	"synod/quorum/ring"
	"synod/quorum/sets"
	"synod/quorum/version"
)

// drawArithmetic draws what N, R and W guarantee, and whether each key currently has a quorum.
func (s *Cluster) drawArithmetic(w *engine.World, _ engine.NodeID) panel.Doc {
	reads, writes := sets.Threshold(s.TotalReplicas(), s.R), sets.Threshold(s.TotalReplicas(), s.W)
	doc := arithmetic.Question{
		Reads: reads, Writes: writes, P: 0.01, Workload: arithmetic.Workload{Reads: 0.5},
		Names: func(i int) string { return "#" + strconv.Itoa(i+1) },
	}.Panel()
	if s.R+s.W <= s.TotalReplicas() || 2*s.W <= s.TotalReplicas() {
		doc = slices.Insert(doc, 2, panel.Block(panel.Text{{Text: "#1 is the first node on a key's preference list, #2 the next."}}))
	}
	if s.StandIn == model.SloppyQuorum {
		doc = slices.Insert(doc, 2, panel.Block(panel.Text{{Text: "Fallback nodes replace suspected replicas (sloppy quorum), " +
			"so even quorums that intersect by this count can miss each other."}}))
	}
	if keys := s.StoredKeys(w); len(keys) > 0 {
		doc = slices.Insert(doc, 2, panel.Block(s.availabilityTable(w, keys, reads, writes)))
	}
	return doc
}

// availabilityTable shows for each key how many replicas are up and whether they form a read and a
// write quorum.
func (s *Cluster) availabilityTable(w *engine.World, keys []string, reads, writes sets.System) panel.Table {
	t := panel.Table{Head: []string{"key", "replicas up", "to read", "to write"}}
	for _, key := range keys {
		var up sets.Set
		for i, id := range s.ReplicasOf(key, s.LatestView(w)) {
			if w.Up(id) {
				up |= sets.Of(i)
			}
		}
		t.Rows = append(t.Rows, []panel.Span{
			{Text: key}, {Text: strconv.Itoa(up.Size()) + " of " + strconv.Itoa(s.TotalReplicas())},
			quorumSpan(reads.Has(up)), quorumSpan(writes.Has(up)),
		})
	}
	return t
}

func quorumSpan(hasQuorum bool) panel.Span {
	if hasQuorum {
		return panel.Span{Text: "enough"}
	}
	return panel.Span{Text: "too few", Bold: true, Mark: true}
}

// replyOrders lists the distinct arrival orders of three replies: n is not found, v is the value.
var replyOrders = []string{"nnv", "nvn", "vnn", "nvv", "nnn"}

// decisionRow is one combination of read options in the decision table.
type decisionRow struct {
	R               int
	Notfound, Basic bool
}

// level formats the row as per-request options.
func (row decisionRow) level() string {
	bit := map[bool]string{false: "0", true: "1"}
	return "r:" + strconv.Itoa(row.R) + "+notfound:" + bit[row.Notfound] + "+basic:" + bit[row.Basic]
}

// drawDecisions draws the result of a read of three replicas, and the reply that decides it, for
// each combination of options and each reply order. The configured row is marked.
func (s *Cluster) drawDecisions(*engine.World, engine.NodeID) panel.Doc {
	doc := panel.Doc{panel.Text{{Text: "n is a not-found reply and v a reply with the value, " +
		"in order of arrival; @2: decided at the second reply. " +
		"Marked: the current parameters."}}}
	grid := panel.Grid{Columns: replyOrders}
	for _, row := range s.decisionRows() {
		configured := row.R == s.R && row.Notfound == s.NotfoundOK && (row.Notfound || row.Basic == s.BasicQuorum)
		out := panel.GridRow{Label: panel.Span{Text: row.String(), Mark: configured}}
		for _, order := range replyOrders {
			out.Cells = append(out.Cells, panel.Span{Text: s.simulateRead(row, order), Mark: configured})
		}
		grid.Rows = append(grid.Rows, out)
	}
	return append(doc, grid)
}

// decisionRows returns the combinations of read options. basic-quorum has no effect with
// notfound-ok, so that pair is omitted.
func (s *Cluster) decisionRows() (rows []decisionRow) {
	for r := range s.TotalReplicas() {
		rows = append(rows, decisionRow{r + 1, true, false}, decisionRow{r + 1, false, false}, decisionRow{r + 1, false, true})
	}
	return rows
}

func (row decisionRow) String() string {
	switch {
	case row.Notfound:
		return fmt.Sprintf("R %d, notfound-ok", row.R)
	case row.Basic:
		return fmt.Sprintf("R %d, not ok, basic", row.R)
	}
	return fmt.Sprintf("R %d, not ok", row.R)
}

// simulateRead feeds replies in the given order to the coordinator's decision rule, and returns the
// result with the number of the deciding reply.
func (s *Cluster) simulateRead(row decisionRow, order string) string {
	op := model.Operation{Level: row.level(), Asked: len(order)}
	for i := range order {
		op.Seats = append(op.Seats, ring.Seat{Node: engine.NodeID(strconv.Itoa(i + 1))})
	}
	for i, reply := range order {
		x := model.Response{From: op.Seats[i].Node}
		if reply == 'v' {
			x.Object = version.Object{Siblings: []version.Sibling{{Value: "v"}}}
		}
		op.Responses = op.Responses.AddOnce(x)
		if result := s.formatReadResult(&op); result != "" {
			return result + " @" + strconv.Itoa(i+1)
		}
	}
	return "nothing yet"
}

// formatReadResult returns the client's result given the replies so far, or "" if the read is
// undecided.
func (s *Cluster) formatReadResult(op *model.Operation) string {
	holding := len(op.Responses.Filter(func(x model.Response) bool { return !x.IsNotFound() }))
	switch outcome := s.DecideRead(op); {
	case outcome == model.ReadPending:
		return ""
	case outcome == model.ReadNoQuorum:
		return fmt.Sprintf("error (%d,%d)", s.LargestRequirement(op).Count, s.CountReceived(op, s.FirstUnmet(op)))
	case outcome == model.ReadNotFound || holding == 0:
		return "notfound"
	}
	return "value"
}
