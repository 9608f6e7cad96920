package view

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/internal/prose"
	"synod/quorum/internal/check"
	"synod/quorum/internal/evidence"
	"synod/quorum/internal/model"
	"synod/quorum/version"
)

// maxGraphVersions is the number of latest versions that the graph has.
const maxGraphVersions = 16

// latestVersions returns up to n of the key's latest versions, oldest first.
func (c *keyChart) latestVersions(n int) (versions []*evidence.WrittenVersion) {
	for v := c.lineage.Newest; v != nil && len(versions) < n; v = v.Previous {
		versions = append(versions, v)
	}
	slices.Reverse(versions)
	return versions
}

// versions returns the graph of which version of the key replaced which.
func (c *keyChart) versions() *chart.Chart {
	shown := c.latestVersions(maxGraphVersions)
	title := chart.Say(chart.Strong, "versions of "+c.history.key)
	g := &chart.Graph{Title: chart.Forms{title}}
	if !c.cluster.HasSparseVectors() {
		g.Title = append(g.Title, title.And(chart.Faint, "["+prose.JoinFunc(c.listWriters(nil), " ", c.name)+"]"))
	}
	if c.Viewer != "" {
		shown = slices.DeleteFunc(shown, func(v *evidence.WrittenVersion) bool { return !slices.Contains(c.holders(v), engine.NodeID(c.Viewer)) })
	} else if len(shown) > 0 {
		g.Omitted = shown[0].Index
	}
	for _, v := range shown {
		g.Versions = append(g.Versions, c.describeNode(v, shown))
	}
	out := &chart.Chart{Name: versionsChart, Graph: g, Empty: "Nothing has been written."}
	if x := c.history.compared; x != nil && x.held.Key == c.history.key && !c.hides(x.by) && !c.Covers {
		g.Comparison = c.describeComparison(x)
	}
	if c.Observes() && len(shown) > 0 {
		out.Verdict, out.Notes = c.judgeVersions(shown)
		out.Notes = slices.Concat(c.noteDeviation(), out.Notes, c.noteForgetting(), c.noteHolders())
	}
	return out
}

// describeNode returns the box that represents v in the graph of which version replaced which. shown lists the
// versions in the graph, oldest first.
func (c *keyChart) describeNode(v *evidence.WrittenVersion, shown []*evidence.WrittenVersion) chart.Version {
	newest := shown[len(shown)-1]
	node := chart.Version{
		Value:  chart.Span{Text: v.Value, Owner: string(v.Client), Style: chart.Strong | chart.Filled},
		Vector: c.listVectorForms(v),
		IsLive: true,
		IsLit:  v == newest || c.replaces(newest, v), // highlight the newest version and its ancestors
	}

	switch {
	case v.IsAssumed:
		node.Writer = chart.Say(chart.Faint, "assumed")
	case v.Op == "":
		node.Writer = chart.Say(chart.Faint, "at the start")
	default:
		node.Writer = chart.Say(chart.Plain, c.name(v.Client)+" via "+c.name(v.Coordinator))
	}
	if request := c.findRequestOf(v); request != nil {
		node.Step = request.writtenAt
	}

	for _, parent := range v.Parents {
		if i := slices.Index(shown, parent); i >= 0 && c.replaces(v, parent) {
			node.Parents = append(node.Parents, i)
		}
	}

	// A single node cannot know whether a version is lost or replaced elsewhere.
	if c.Observes() {
		c.addFate(&node, v)
	}
	return node
}

// listVectorForms returns the vector of v in a long form, "[A:2 B:0]", and in a short form, "[2 0]". Both begin
// with the version's timestamp, if it has one.
func (c *keyChart) listVectorForms(v *evidence.WrittenVersion) (forms chart.Forms) {
	timestamp := ""
	if v.Timestamp > 0 {
		timestamp = "t=" + strconv.Itoa(v.Timestamp) + " "
	}

	for _, withNames := range []bool{true, false} {
		vector := c.formatVersion(v, withNames)
		forms = append(forms, chart.Say(chart.Plain, timestamp+vector))
	}
	return forms
}

// findRequestOf returns the put or delete that wrote v. It returns nil if v is part of the initial state, or if the
// history no longer keeps the request.
func (c *keyChart) findRequestOf(v *evidence.WrittenVersion) *requestRecord {
	return c.history.find(v.Op)
}

// addFate labels the box of version v in the graph with what has become of it, such as "lost" or "at A, B". It dims
// the box if the version is obsolete. A lost version is not dimmed, because it should still exist.
func (c *keyChart) addFate(box *chart.Version, v *evidence.WrittenVersion) {
	const unfilled = chart.Strong // the usual style of a value, without its background
	holders := strings.Join(prose.FormatEach(c.holders(v), c.name), ", ")
	isStored := holders != ""
	isReplaced := c.isReplaced(v) // a client has seen v and written over it
	missingPut := c.lostPut(v)    // not nil if v was acknowledged and should be stored, but is on no node

	box.IsLive = !isReplaced // false dims the frame
	switch {
	case missingPut != nil:
		// A message that carries the version may still save it.
		if recipient := check.FindInFlightRecipient(c.w, missingPut); recipient != "" {
			box.Fate = chart.Say(c.lossTone(), "only in flight")
		} else {
			box.Value = chart.Span{Text: "✗ " + v.Value, Style: c.lossTone() | chart.Filled}
			box.Fate = chart.Say(c.lossTone(), "lost")
		}

	case isReplaced && isStored:
		box.Value.Style = unfilled
		box.Fate = chart.Say(chart.Plain, "still at "+holders)
	case isReplaced:
		box.Value.Style = unfilled
		box.Fate = chart.Say(chart.Faint, "replaced")
	case isStored:
		box.Fate = chart.Say(chart.Plain, "at "+holders)

	case c.isOverwrittenByTimestamp(v):
		// Under last-writer-wins, a write makes v obsolete even if its client has never seen v.
		box.IsLive = false
		box.Value.Style = unfilled
		box.Fate = chart.Say(chart.Faint, "overwritten")

	default: // for example, a new write that has not reached a replica yet
		box.Fate = chart.Say(chart.Faint, "on no node")
	}

	// If the user has made a replica drop this version against the rules, point that out.
	if deviation := c.history.deviated; deviation != nil && deviation.victim() == v {
		box.Fate = box.Fate.With(c.DeviationMark(string(deviation.by), 0))
	}
}

// isOverwrittenByTimestamp reports whether a replica has dropped v in favour of another write under last-writer-wins.
func (c *keyChart) isOverwrittenByTimestamp(v *evidence.WrittenVersion) bool {
	if c.cluster.Scheme != version.LastWriter {
		return false
	}
	dropReason := c.describeDrop(c.findRequestOf(v))
	return dropReason != ""
}

// replaces reports whether v was written over other. A context may also cover a version that its client
// never saw, as when a counter is used twice.
func (c *keyChart) replaces(v, other *evidence.WrittenVersion) bool {
	return v.DescendsFrom(other) && c.history.sightOf(v, other) != unseen
}

// isReplaced reports whether a later version replaces v.
func (c *keyChart) isReplaced(v *evidence.WrittenVersion) bool {
	for later := c.lineage.Newest; later.Index > v.Index; later = later.Previous {
		if c.replaces(later, v) {
			return true
		}
	}
	return false
}

func (c *keyChart) isLost(v *evidence.WrittenVersion) bool { return c.lostPut(v) != nil }

// lostPut returns the put of v if NO-SILENT-LOSS finds it lost, or else nil. That property is off with
// last-writer-wins, where a put that began after v had finished replaces it too.
func (c *keyChart) lostPut(v *evidence.WrittenVersion) *check.AckedPut {
	if i := slices.IndexFunc(c.lost, func(p *check.AckedPut) bool { return p.ID == v.Op }); i >= 0 {
		return c.lost[i]
	}
	r := c.history.find(v.Op)
	if c.cluster.Scheme != version.LastWriter || r == nil || r.op.Name != "put" ||
		r.op.Outcome != engine.OK || c.isReplaced(v) || len(c.holders(v)) > 0 {
		return nil
	}
	for later := c.lineage.Newest; later.Index > v.Index; later = later.Previous {
		if !c.areRivals(v, later) {
			return nil
		}
	}
	return &check.AckedPut{Op: r.op, Dot: version.ParseDot(r.op.Detail)}
}

// lossTone returns the colour of a lost write.
func (c *keyChart) lossTone() chart.Tone { return c.toneOf("NO-SILENT-LOSS", "ACK-DURABLE") }

// holders returns the nodes that store a version.
func (c *keyChart) holders(v *evidence.WrittenVersion) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(c.cluster.Shape.Nodes), func(id engine.NodeID) bool { return !slices.Contains(c.heldBy(id), v) })
}

// heldBy returns the distinct versions of the key that a node stores, for itself or for others.
func (c *keyChart) heldBy(id engine.NodeID) (versions []*evidence.WrittenVersion) {
	for _, e := range model.ReplicaOf(c.w.Node(id)).Store.OfKey(c.history.key) {
		for _, v := range versionsIn(c.lineage, e.Object) {
			if !slices.Contains(versions, v) {
				versions = append(versions, v)
			}
		}
	}
	return versions
}

// formatVersion returns the vector of a version, followed by any dot: [A:2 B:0 C:0]+C:2, or without names [2 0 0]+C:2.
func (c *keyChart) formatVersion(v *evidence.WrittenVersion, named bool) string {
	bracket, dots := v.Notation()
	return c.formatVector(bracket, named) + c.formatDots(dots)
}

// formatDots returns the dots that follow a bracket, such as "+C:2".
func (c *keyChart) formatDots(dots []version.Dot) string {
	return prose.JoinFunc(dots, "", func(d version.Dot) string { return "+" + c.name(d.Node) + ":" + strconv.Itoa(d.Count) })
}

// formatVector returns a vector as [A:2 B:0 C:1], or without names as [2 0 1]. A sparse one is always [A:2 C:1].
func (c *keyChart) formatVector(v version.Vector, named bool) string {
	writers := c.listWriters(v)
	counters := make([]string, len(writers))
	for i, id := range writers {
		counters[i] = strconv.Itoa(v.At(id))
		if named || c.cluster.HasSparseVectors() {
			counters[i] = c.name(id) + ":" + counters[i]
		}
	}
	return "[" + strings.Join(counters, " ") + "]"
}

// listWriters returns the nodes whose counters are displayed for a vector.
func (c *keyChart) listWriters(v version.Vector) []engine.NodeID {
	writers := slices.Concat(c.cluster.Writers, c.lineage.NewIdentities)
	return slices.DeleteFunc(writers, func(id engine.NodeID) bool { return c.cluster.HasSparseVectors() && v.At(id) == 0 })
}

// judgeVersions names the latest write that was lost, and says why.
func (c *keyChart) judgeVersions(shown []*evidence.WrittenVersion) (verdict chart.Forms, notes []chart.Forms) {
	for _, v := range slices.Backward(shown) {
		if c.isLost(v) {
			why := cmp.Or(c.describeDrop(c.history.find(v.Op)), "No writer that had seen "+v.Value+" replaced it.")
			return c.describeLoss(v), []chart.Forms{{chart.Say(chart.Plain, why)}}
		}
	}
	return chart.Forms{chart.Say(chart.Good, "✓ None of these writes is lost.")}, nil
}

// describeLoss returns the verdict on an acknowledged version that no node holds, in a long and a short form.
func (c *keyChart) describeLoss(v *evidence.WrittenVersion) chart.Forms {
	fact := v.Value + " was acknowledged, but no node holds it"
	long := "Lost write: " + fact + "."
	short := v.Value + " is lost."

	// A message in flight may still save the version.
	if receiver := check.FindInFlightRecipient(c.w, c.lostPut(v)); receiver != "" {
		long = fact + check.OnItsWay(c.name(receiver)) + "."
		short = v.Value + " is only in flight."
	}

	tone := c.lossTone()
	return chart.Forms{chart.SayViolated(tone, long), chart.SayViolated(tone, short)}
}

// describeDrop quotes why a replica last dropped the version of a request, which may be nil, or returns "".
func (c *keyChart) describeDrop(r *requestRecord) string {
	if r == nil || r.droppedBy == nil {
		return ""
	}
	x := r.droppedBy
	if x.keepsHeld {
		return c.describeWinner(x.merge.Basis, x.held)
	}
	return c.describeWinner(x.merge.Basis, x.arrived)
}

// noteForgetting says what the first replica that stores less than the true vectors has forgotten.
func (c *keyChart) noteForgetting() []chart.Forms {
	for _, id := range c.cluster.Shape.Nodes {
		o := model.ReplicaOf(c.w.Node(id)).OwnObject(c.history.key)
		versions := versionsIn(c.lineage, o)
		var all version.Vector
		for _, v := range versions {
			all = all.Merge(v.Vector())
		}
		stores := c.name(id) + " stores only " + c.formatVector(o.Clock, false)
		var what, why string
		switch {
		case len(versions) == 0:
			continue
		case c.cluster.Scheme == version.LastWriter:
			what, why = "Replicas store only the timestamps.", "The vectors show what each writer had seen."
		case c.cluster.Truncate > 0 && !o.Clock.Descends(all):
			what, why = stores+".", "Truncation has dropped a counter."
		case c.cluster.Scheme == version.Latest && !all.Descends(o.Clock):
			what, why = c.name(id)+" stores "+c.formatVector(o.Clock, false)+".", "That also covers the dropped writes."
		case c.cluster.Scheme == version.Vectors && len(versions) > 1:
			what, why = stores+" for all siblings.", "It has forgotten who had seen what."
		default:
			continue
		}
		return []chart.Forms{{chart.Say(chart.Plain, what).And(chart.Faint, why), chart.Say(chart.Plain, what)}}
	}
	return nil
}

// noteHolders lists the versions that each node stores.
func (c *keyChart) noteHolders() []chart.Forms {
	var list chart.Text
	for _, id := range c.involvedNodes() {
		values := prose.FormatEach(c.heldBy(id), func(v *evidence.WrittenVersion) string { return v.Value })
		if list != nil {
			list = list.And(chart.Faint, "·")
		}
		list = list.And(chart.Strong, c.name(id)).And(chart.Plain, "has "+cmp.Or(strings.Join(values, ", "), version.Nothing))
	}
	return []chart.Forms{{list}}
}
