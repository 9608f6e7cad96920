package quorum

import (
	"fmt"
	"slices"
	"strconv"

	"synod/engine"
	"synod/quorum/arithmetic"
	"synod/quorum/ring"
	"synod/quorum/sets"
	"synod/quorum/version"
)

// drawArithmetic draws what N, R and W guarantee, and whether each key currently has a quorum.
func (s *settings) drawArithmetic(w *engine.World, _ engine.NodeID) engine.Doc {
	reads, writes := sets.Threshold(s.totalReplicas(), s.r), sets.Threshold(s.totalReplicas(), s.w)
	doc := arithmetic.Question{
		Reads: reads, Writes: writes, P: 0.01, Workload: arithmetic.Workload{Reads: 0.5},
		Names: func(i int) string { return "#" + strconv.Itoa(i+1) },
	}.Panel()
	if s.r+s.w <= s.totalReplicas() || 2*s.w <= s.totalReplicas() {
		doc = slices.Insert(doc, 2, engine.Block(engine.Text{{Text: "#1 is the first node on a key's preference list, #2 the next."}}))
	}
	if s.standIn == FallbackStandsIn {
		doc = slices.Insert(doc, 2, engine.Block(engine.Text{{Text: "Fallback nodes replace suspected replicas (sloppy quorum), " +
			"so even quorums that intersect by this count can miss each other."}}))
	}
	if keys := s.storedKeys(w); len(keys) > 0 {
		doc = slices.Insert(doc, 2, engine.Block(s.availabilityTable(w, keys, reads, writes)))
	}
	return doc
}

// availabilityTable shows for each key how many replicas are up and whether they form a read and a
// write quorum.
func (s *settings) availabilityTable(w *engine.World, keys []string, reads, writes sets.System) engine.Table {
	t := engine.Table{Head: []string{"key", "replicas up", "to read", "to write"}}
	for _, key := range keys {
		var up sets.Set
		for i, id := range s.replicasOf(key, s.latestView(w)) {
			if w.Up(id) {
				up |= sets.Of(i)
			}
		}
		t.Rows = append(t.Rows, []engine.Span{
			{Text: key}, {Text: strconv.Itoa(up.Size()) + " of " + strconv.Itoa(s.totalReplicas())}, quorumSpan(reads.Has(up)), quorumSpan(writes.Has(up)),
		})
	}
	return t
}

func quorumSpan(hasQuorum bool) engine.Span {
	if hasQuorum {
		return engine.Span{Text: "enough"}
	}
	return engine.Span{Text: "too few", Bold: true, Mark: true}
}

// replyOrders lists the distinct arrival orders of three replies: n is not found, v is the value.
var replyOrders = []string{"nnv", "nvn", "vnn", "nvv", "nnn"}

// decisionRow is one combination of read options in the decision table.
type decisionRow struct {
	r               int
	notfound, basic bool
}

// level formats the row as per-request options.
func (row decisionRow) level() string {
	bit := map[bool]string{false: "0", true: "1"}
	return "r:" + strconv.Itoa(row.r) + "+notfound:" + bit[row.notfound] + "+basic:" + bit[row.basic]
}

// drawDecisions draws the result of a read of three replicas, and the reply that decides it, for
// each combination of options and each reply order. The configured row is marked.
func (s *settings) drawDecisions(*engine.World, engine.NodeID) engine.Doc {
	doc := engine.Doc{engine.Text{{Text: "n is a not-found reply and v a reply with the value, in order of arrival; @2: decided at the second reply. " +
		"Marked: the current parameters."}}}
	grid := engine.Grid{Columns: replyOrders}
	for _, row := range s.decisionRows() {
		configured := row.r == s.r && row.notfound == s.notfoundOK && (row.notfound || row.basic == s.basicQuorum)
		out := engine.GridRow{Label: engine.Span{Text: row.String(), Mark: configured}}
		for _, order := range replyOrders {
			out.Cells = append(out.Cells, engine.Span{Text: s.simulateRead(row, order), Mark: configured})
		}
		grid.Rows = append(grid.Rows, out)
	}
	return append(doc, grid)
}

// decisionRows returns the combinations of read options. basic-quorum has no effect with
// notfound-ok, so that pair is omitted.
func (s *settings) decisionRows() (rows []decisionRow) {
	for r := range s.totalReplicas() {
		rows = append(rows, decisionRow{r + 1, true, false}, decisionRow{r + 1, false, false}, decisionRow{r + 1, false, true})
	}
	return rows
}

func (row decisionRow) String() string {
	switch {
	case row.notfound:
		return fmt.Sprintf("R %d, notfound-ok", row.r)
	case row.basic:
		return fmt.Sprintf("R %d, not ok, basic", row.r)
	}
	return fmt.Sprintf("R %d, not ok", row.r)
}

// simulateRead feeds replies in the given order to the coordinator's decision rule, and returns the
// result with the number of the deciding reply.
func (s *settings) simulateRead(row decisionRow, order string) string {
	op := operation{level: row.level(), asked: len(order)}
	for i := range order {
		op.seats = append(op.seats, ring.Seat{Node: engine.NodeID(strconv.Itoa(i + 1))})
	}
	for i, reply := range order {
		x := response{from: op.seats[i].Node}
		if reply == 'v' {
			x.object = version.Object{Siblings: []version.Sibling{{Value: "v"}}}
		}
		op.responses = op.responses.addOnce(x)
		if result := s.formatReadResult(&op); result != "" {
			return result + " @" + strconv.Itoa(i+1)
		}
	}
	return "nothing yet"
}

// formatReadResult returns the client's result given the replies so far, or "" if the read is
// undecided.
func (s *settings) formatReadResult(op *operation) string {
	holding := len(op.responses.filter(func(x response) bool { return !x.isNotFound() }))
	switch outcome := s.decideRead(op); {
	case outcome == readPending:
		return ""
	case outcome == readNoQuorum:
		return fmt.Sprintf("error (%d,%d)", s.largestRequirement(op).count, s.countReceived(op, s.firstUnmet(op)))
	case outcome == readNotFound || holding == 0:
		return "notfound"
	}
	return "value"
}
