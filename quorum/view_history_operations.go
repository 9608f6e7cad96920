package quorum

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/chart"
	"synod/internal/prose"
	"synod/quorum/version"
)

// keyChart writes the history of the current key as a chart.
type keyChart struct {
	*storeHistory
	chart.Query
	w       *engine.World
	lineage lineage
	ofKey   []*requestRecord
}

// maxColumns is the number of latest requests that the table of operations has.
const maxColumns = 5

// Chart implements [chart.Observer].
func (h *storeHistory) Chart(w *engine.World, q chart.Query) *chart.Chart {
	c := &keyChart{storeHistory: h, Query: q, w: w, lineage: h.lineageOf(w, h.key)}
	for _, r := range h.requests {
		if r.key() == h.key && c.isKnown(r) {
			c.ofKey = append(c.ofKey, r)
		}
	}
	if q.Name == versionsChart || q.Name == "" && c.isAboutVersions() {
		return c.versions()
	}
	return c.operations()
}

// isKnown reports whether the viewer has taken part in a request.
func (c *keyChart) isKnown(r *requestRecord) bool {
	viewer := engine.NodeID(c.Viewer)
	i := c.index(viewer)
	return viewer == "" || viewer == r.op.Client || i >= 0 && r.parts[i].stage == served
}

// isAboutVersions reports whether the latest versions are in conflict, unless a stale read is more recent.
func (c *keyChart) isAboutVersions() bool {
	const recent = 4
	if stale := c.staleRead(); stale != nil && stale == c.ofKey[len(c.ofKey)-1] || !c.Observes() {
		return false
	}
	versions := c.latestVersions(recent)
	for i, v := range versions {
		if c.isLost(v) || slices.ContainsFunc(versions[:i], func(older *writtenVersion) bool { return areConcurrent(older, v) && c.areRivals(older, v) }) {
			return true
		}
	}
	return slices.Contains(c.Violated, "BOUNDED-SIBLINGS")
}

// areRivals reports whether two concurrent versions are a conflict. With timestamps a put has no context,
// so it is one only if neither request finished before the other began.
func (c *keyChart) areRivals(older, newer *writtenVersion) bool {
	a, b := c.find(older.op), c.find(newer.op)
	return c.Scheme != version.LastWriter || a != nil && b != nil && !a.op.HappensBefore(b.op)
}

// staleRead returns the latest of the shown gets that was stale, or nil.
func (c *keyChart) staleRead() *requestRecord {
	for _, r := range slices.Backward(c.ofKey[max(0, len(c.ofKey)-maxColumns):]) {
		if r.missed != "" && c.Observes() {
			return r
		}
	}
	return nil
}

// operations returns the table of the key's puts and gets.
func (c *keyChart) operations() *chart.Chart {
	read := c.explainedRead()
	write := c.writeBefore(read)
	t, nodes := &chart.Table{}, c.involvedNodes()
	for _, id := range nodes {
		t.Rows = append(t.Rows, chart.Row{Node: string(id), Name: c.name(id), Down: !c.w.Up(id) && !c.hides(id)})
	}
	var shown []*requestRecord
	if start, exists := c.startColumn(nodes); exists {
		t.Columns, shown = append(t.Columns, start), append(shown, nil)
	}
	omitted := 0
	for i, r := range c.ofKey {
		column := chart.Column{Key: r.op.ID, Omitted: omitted}
		switch {
		case r == read || r == write:
			column.Rank = chart.Evidence
		case r.op.ID == c.current:
			column.Rank = chart.Current
		case i < len(c.ofKey)-maxColumns:
			omitted++
			continue
		}
		for detail := range chart.Details {
			column.Forms[detail] = chart.ColumnForm{Head: c.head(r, detail), Lanes: []chart.Lane{c.lane(r, nodes, detail, r == read || r == write)}}
		}
		t.Columns, shown, omitted = append(t.Columns, column), append(shown, r), 0
	}
	out := &chart.Chart{Name: operationsChart, Table: t, Empty: "No request has been made."}
	if write == nil || !c.Observes() {
		return out
	}
	for _, id := range overlap(write, read) {
		if c.includes(c.w, read.parts[c.index(id)].object, write) {
			t.Arrows = append(t.Arrows, chart.Arrow{Row: slices.Index(nodes, id), From: slices.Index(shown, write), To: slices.Index(shown, read), Tone: chart.Lit})
		}
	}
	out.Verdict, out.Notes = c.judgeRead(write, read), c.explainRead(write, read)
	if out.IsViolation() && read == c.ofKey[len(c.ofKey)-1] {
		out.Evidence = staleEvidence(write, read)
	}
	return out
}

// staleEvidence returns the quorums of a stale get and of the put that it has missed, and its client.
func staleEvidence(write, read *requestRecord) (marks []chart.Mark) {
	for i, members := range [][]engine.NodeID{write.quorum, read.quorum, overlap(write, read), {read.op.Client}} {
		for _, id := range members {
			marks = append(marks, chart.Mark{Node: string(id), Text: [...]string{"write quorum", "read quorum", "in both quorums", "stale read"}[i]})
		}
	}
	return marks
}

// explainedRead returns a stale get, or else the latest one that has a quorum. It may be nil.
func (c *keyChart) explainedRead() *requestRecord {
	if stale := c.staleRead(); stale != nil {
		return stale
	}
	for _, r := range slices.Backward(c.ofKey[max(0, len(c.ofKey)-maxColumns):]) {
		if r.op.Name == "get" && r.quorum != nil {
			return r
		}
	}
	return nil
}

// writeBefore returns the put that a get has missed, or else the latest that had finished when it began.
// Either may be nil.
func (c *keyChart) writeBefore(read *requestRecord) *requestRecord {
	if read == nil {
		return nil
	}
	if read.missed != "" {
		return c.find(read.missed)
	}
	for _, r := range slices.Backward(c.ofKey) {
		if r.writtenAt > 0 && r.op.Outcome == engine.OK && r.op.HappensBefore(read.op) {
			return r
		}
	}
	return nil
}

// overlap returns the nodes that are in the quorums of both requests.
func overlap(a, b *requestRecord) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(a.quorum), func(id engine.NodeID) bool { return !slices.Contains(b.quorum, id) })
}

// involvedNodes returns the key's replicas, and the other nodes that have taken part in its requests.
func (c *keyChart) involvedNodes() []engine.NodeID {
	replicas := c.replicasOf(c.key, c.latestView(c.w))
	return slices.DeleteFunc(slices.Clone(c.shape.Nodes), func(id engine.NodeID) bool {
		tookPart := slices.ContainsFunc(c.ofKey, func(r *requestRecord) bool { return r.parts[c.index(id)].stage != notAsked })
		return !tookPart && !slices.Contains(replicas, id)
	})
}

// hides reports whether a node is outside the local view.
func (c *keyChart) hides(id engine.NodeID) bool { return c.Viewer != "" && c.Viewer != string(id) }

// startColumn returns what the nodes held at the start, if any held the key and no request is omitted.
func (c *keyChart) startColumn(nodes []engine.NodeID) (column chart.Column, exists bool) {
	column.Key = startOp
	for detail := range chart.Details {
		var lane chart.Lane
		for _, id := range nodes {
			held := c.start.Node(id).(replica).ownObject(c.key)
			text := chart.Say(chart.Plain, c.describeObject(held, detail))
			if c.hides(id) {
				text = chart.Say(chart.Faint, "?")
			}
			lane.Cells, exists = append(lane.Cells, chart.Cell{Text: text}), exists || !held.Empty()
		}
		column.Forms[detail] = chart.ColumnForm{Head: []chart.Text{chart.Say(chart.Plain, chart.Pick(detail, "at the start", "at first"))}, Lanes: []chart.Lane{lane}}
	}
	return column, exists && !c.dropped && len(c.ofKey) <= maxColumns
}

// head returns the client and its request, the coordinator or a concurrent write, and the outcome.
func (c *keyChart) head(r *requestRecord, detail int) []chart.Text {
	call := describeCall(r)
	if r.op.Name != "put" {
		call += chart.Pick(detail, " "+r.key(), "")
	}
	lines := []chart.Text{{{Text: c.name(r.op.Client), Owner: string(r.op.Client)}, {Text: call, Tone: chart.Strong}}, nil, nil}
	if write := c.writeDuring(r); write != nil {
		lines[1] = chart.Say(chart.Plain, "during "+chart.Pick(detail, describeCall(write), describeCall(write), describeCall(write), write.op.Name))
	} else if r.coordinator != "" {
		lines[1] = chart.Say(chart.Faint, "via "+c.name(r.coordinator))
	}
	switch {
	case c.hides(r.op.Client):
	case r.op.Outcome == engine.Pending:
		lines[2] = chart.Say(chart.Faint, "waits")
	case r.op.Outcome == engine.Unknown:
		lines[2] = chart.Say(chart.Plain, chart.Pick(detail, "outcome unknown", "unknown"))
	case r.op.Outcome == engine.Failed:
		lines[2] = chart.Say(chart.Plain, "failed")
	case r.op.Name != "get":
		lines[2] = chart.Say(chart.Plain, "→ ok")
	case r.missed != "" && c.Observes():
		lines[2] = chart.Say(c.staleTone(), "→ "+strings.Join(strings.Fields(r.op.Value), ", ")+chart.Pick(detail, ": stale", ": stale", ""))
	default:
		lines[2] = chart.Say(chart.Plain, "→ "+strings.Join(strings.Fields(r.op.Value), ", "))
	}
	return lines
}

// describeCall returns the name of a request, and the value of a put.
func describeCall(r *requestRecord) string {
	if r.op.Name == "put" {
		return "put " + r.op.Args[1]
	}
	return r.op.Name
}

// writeDuring returns the latest write that began before a get but succeeded only after the get had begun,
// or nil. The order of the columns would suggest that the get came after it.
func (c *keyChart) writeDuring(read *requestRecord) *requestRecord {
	if read.op.Name != "get" || !c.Observes() {
		return nil
	}
	for _, r := range slices.Backward(c.ofKey[:slices.Index(c.ofKey, read)]) {
		if isWriteOp(r.op) && r.op.Outcome == engine.OK && !r.op.HappensBefore(read.op) {
			return r
		}
	}
	return nil
}

// staleTone returns the colour of a stale read, which is a violation only if the run's properties say so.
func (c *keyChart) staleTone() chart.Tone {
	if slices.Contains(c.Violated, "NO-STALE-AFTER-ACK") {
		return chart.Bad
	}
	return chart.Lit
}

// lane returns each node's part in a request, and its quorum. isExplained says that the notes are about it.
func (c *keyChart) lane(r *requestRecord, nodes []engine.NodeID, detail int, isExplained bool) chart.Lane {
	lane := chart.Lane{Rail: chart.Span{Owner: string(r.op.Client)}}
	if isExplained && c.staleRead() != nil && c.staleTone() == chart.Bad {
		lane.Rail = chart.Span{Tone: chart.Bad}
	}
	for _, id := range nodes {
		p := r.parts[c.index(id)]
		cell := chart.Cell{Step: p.step, Member: slices.Contains(r.quorum, id) && c.Viewer == ""}
		switch {
		case c.hides(id):
			cell = chart.Cell{Text: chart.Say(chart.Faint, "?")}
		case p.stage != served:
			cell.Text = chart.Say(chart.Faint, c.describeUnserved(r, id, detail))
		default:
			cell.Text = c.describePart(r, p, detail, cell.Member, lane.Rail)
		}
		if stale := c.staleRead(); stale != nil && stale.missed == r.op.ID && p.stage == served && isAfter(p, stale.parts[c.index(id)]) {
			cell.Text = chart.Say(chart.Faint, chart.Pick(detail, "after the get", "after the get", "too late"))
		}
		if write := c.writeBefore(r); isExplained && r.op.Name == "get" && cell.Member && write != nil && c.Observes() && slices.Contains(write.quorum, id) {
			cell.Text = cell.Text.And(chart.Lit, chart.Pick(detail, "in both", "in both", "in both", ""))
		}
		lane.Cells = append(lane.Cells, cell)
	}
	if r.quorum != nil && c.Viewer == "" {
		foot := lane.Rail
		foot.Text = map[bool]string{true: "write", false: "read"}[isWriteOp(r.op)] + chart.Pick(detail, " quorum", " quorum", " quorum", "")
		lane.Foot = chart.Text{foot}
	}
	return lane
}

// isAfter reports whether a node served one request after another.
func isAfter(p, other part) bool { return other.stage == served && p.step > other.step }

// describePart returns the version that a node stored or replied with. A member of the quorum has it on
// a chip of the given colour.
func (c *keyChart) describePart(r *requestRecord, p part, detail int, isMember bool, colour chart.Span) chart.Text {
	value, remark := chart.Span{Text: c.describeObject(p.object, detail)}, ""
	written := c.versionOf(r)
	switch {
	case r.op.Name == "get" && !isMember && r.quorum != nil && c.Viewer == "":
		value.Tone, remark = chart.Faint, chart.Pick(detail, "not awaited", "too late", "late")
	case r.op.Name == "get":
	case written == nil || p.object.Empty():
		value.Text = "removed"
	case !slices.Contains(versionsIn(c.lineage, p.object), written):
		value.Text = "keeps " + c.describeObject(p.object, chart.Details)
	default:
		value.Text = c.describeVersion(written, detail)
	}
	if isMember {
		colour.Text, colour.Chip = value.Text, true
		value = colour
	}
	text := chart.Text{value}
	if p.standsFor != "" {
		text = text.And(chart.Plain, "for "+c.name(p.standsFor))
	}
	switch {
	case p.later == forgottenLater:
		return text.And(chart.Bad, p.later)
	case p.later != "":
		return text.And(chart.Plain, chart.Pick(detail, p.later, p.later, p.later, ""))
	}
	return text.And(chart.Faint, remark)
}

// describeUnserved says why a node has no part in a request.
func (c *keyChart) describeUnserved(r *requestRecord, id engine.NodeID, detail int) string {
	isInFlight := slices.ContainsFunc(c.w.Flight(), func(e engine.Envelope) bool {
		return e.To == id && e.Key == r.op.ID && isReplicaRequest(e.Message)
	})
	switch p := r.parts[c.index(id)]; {
	case p.stage == notAsked && r.quorum != nil:
		return chart.Pick(detail, "not asked", "not asked", chart.Nothing)
	case p.stage == notAsked:
		return chart.Nothing
	case p.stage == nodeWasDown:
		return "was down"
	case !isInFlight:
		return chart.Pick(detail, "message lost", "lost")
	case !c.w.Up(id):
		return "down"
	case r.op.Name == "get" && r.quorum != nil:
		return "not awaited"
	}
	return "in flight"
}

// versionOf returns the version that a request has written, or nil.
func (c *keyChart) versionOf(r *requestRecord) *writtenVersion {
	for _, v := range c.latestVersions(maxRequests) {
		if v.op == r.op.ID {
			return v
		}
	}
	return nil
}

// describeObject returns an object's one version, or the values of its siblings.
func (c *keyChart) describeObject(o version.Object, detail int) string {
	if versions := versionsIn(c.lineage, o); len(versions) == 1 {
		return c.describeVersion(versions[0], detail)
	}
	return strings.ReplaceAll(o.Values(), " ", ", ")
}

// describeVersion returns a value and, in enough detail, its vector or its timestamp.
func (c *keyChart) describeVersion(v *writtenVersion, detail int) string {
	switch {
	case detail > 1:
		return v.value
	case c.Scheme == version.LastWriter:
		return v.value + " t=" + strconv.Itoa(v.timestamp)
	}
	return v.value + " " + c.formatVector(v.vector(), v.starred, false)
}

// judgeRead says whether a get has found the put that had finished before it.
func (c *keyChart) judgeRead(write, read *requestRecord) chart.Forms {
	found, written := listWords(read.object.Live()), c.describeWrite(write)
	switch {
	case read.op.Outcome != engine.OK:
		return nil
	case read.missed != "":
		return chart.Forms{
			chart.Say(c.staleTone(), fmt.Sprintf("✗ Stale read: %s gets %s, although %s had finished.", c.name(read.op.Client), found, written)),
			chart.Say(c.staleTone(), "✗ Stale read: "+found+"."),
		}
	case c.includes(c.w, read.object, write):
		return chart.Forms{chart.Say(chart.Good, "✓ The get returns "+found+": it is not stale.")}
	}
	return nil
}

func (c *keyChart) describeWrite(r *requestRecord) string {
	if r.op.Name == "delete" {
		return "the delete"
	}
	return "the put of " + r.op.Args[1]
}

// explainRead says where the quorums of a put and a later get meet, or why they do not.
func (c *keyChart) explainRead(write, read *requestRecord) []chart.Forms {
	both, n := overlap(write, read), c.totalReplicas()
	sum := fmt.Sprintf("%d + %d", len(write.quorum), len(read.quorum))
	hasFallback := slices.ContainsFunc(slices.Concat(write.quorum, read.quorum), func(id engine.NodeID) bool {
		return write.parts[c.index(id)].standsFor != "" || read.parts[c.index(id)].standsFor != ""
	})
	isLarge := len(write.quorum)+len(read.quorum) > n
	var what, why string
	switch {
	case len(both) > 0:
		what = prose.List(prose.FormatEach(both, c.name)) + prose.Plural(len(both), " is", " are") + " in both quorums"
		if !slices.ContainsFunc(both, func(id engine.NodeID) bool { return c.includes(c.w, read.parts[c.index(id)].object, write) }) {
			what += ", but did not reply with that write."
			break
		}
		what += "."
		if isLarge && !hasFallback {
			why = fmt.Sprintf("%s > N = %d, so they must overlap.", sum, n)
		}
	case hasFallback:
		what, why = "The two quorums share no node.", "A fallback node took part, and it is not one of the N replicas."
	case !isLarge:
		what, why = "The two quorums share no node.", fmt.Sprintf("Their sizes, %s, do not exceed N = %d.", sum, n)
	default:
		what = "The two quorums share no node."
	}
	return []chart.Forms{{chart.Say(chart.Strong, what).And(chart.Plain, why), chart.Say(chart.Strong, what)}}
}

func (c *keyChart) name(id engine.NodeID) string { return c.w.System().Protocol().NodeName(id) }
