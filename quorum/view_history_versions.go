package quorum

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/chart"
	"synod/internal/prose"
	"synod/quorum/version"
)

// maxGraphVersions is the number of latest versions that the graph has.
const maxGraphVersions = 16

// latestVersions returns up to n of the key's latest versions, oldest first.
func (c *keyChart) latestVersions(n int) (versions []*writtenVersion) {
	for v := c.lineage.newest; v != nil && len(versions) < n; v = v.previous {
		versions = append(versions, v)
	}
	slices.Reverse(versions)
	return versions
}

// versions returns the graph of which version of the key replaced which.
func (c *keyChart) versions() *chart.Chart {
	shown := c.latestVersions(maxGraphVersions)
	title := chart.Say(chart.Strong, "versions of "+c.key)
	g := &chart.Graph{Title: chart.Forms{title, title.And(chart.Faint, "["+strings.Join(prose.FormatEach(c.writers, c.name), " ")+"]")}}
	if c.Viewer != "" {
		shown = slices.DeleteFunc(shown, func(v *writtenVersion) bool { return !slices.Contains(c.holders(v), engine.NodeID(c.Viewer)) })
	} else if len(shown) > 0 {
		g.Omitted = shown[0].index
	}
	for _, v := range shown {
		g.Versions = append(g.Versions, c.describeNode(v, shown))
	}
	out := &chart.Chart{Name: versionsChart, Graph: g, Empty: "Nothing has been written."}
	if x := c.compared; x != nil && x.held.key == c.key && !c.hides(x.by) && !c.Covers {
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
func (c *keyChart) describeNode(v *writtenVersion, shown []*writtenVersion) chart.Version {
	newest := shown[len(shown)-1]
	node := chart.Version{
		Value:  chart.Span{Text: v.value, Owner: string(v.client), Style: chart.Strong | chart.Filled},
		Vector: c.listVectorForms(v),
		IsLive: true,
		IsLit:  v == newest || c.replaces(newest, v), // highlight the newest version and its ancestors
	}

	isInitial := v.op == ""
	if isInitial {
		node.Writer = chart.Say(chart.Faint, "at the start")
	} else {
		node.Writer = chart.Say(chart.Plain, c.name(v.client)+" via "+c.name(v.coordinator))
	}
	if request := c.findRequestOf(v); request != nil {
		node.Step = request.writtenAt
	}

	for _, parent := range v.parents {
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
func (c *keyChart) listVectorForms(v *writtenVersion) (forms chart.Forms) {
	timestamp := ""
	if v.timestamp > 0 {
		timestamp = "t=" + strconv.Itoa(v.timestamp) + " "
	}

	for _, withNames := range []bool{true, false} {
		vector := c.formatVector(v.vector(), v.starred, withNames)
		forms = append(forms, chart.Say(chart.Plain, timestamp+vector))
	}
	return forms
}

// findRequestOf returns the put or delete that wrote v. It returns nil if v is part of the initial state, or if the
// history no longer keeps the request.
func (c *keyChart) findRequestOf(v *writtenVersion) *requestRecord { return c.find(v.op) }

// addFate labels the box of version v in the graph with what has become of it, such as "lost" or "at A, B". It dims
// the box if the version is obsolete. A lost version is not dimmed, because it should still exist.
func (c *keyChart) addFate(box *chart.Version, v *writtenVersion) {
	const unfilled = chart.Strong // the usual style of a value, without its background
	holders := strings.Join(prose.FormatEach(c.holders(v), c.name), ", ")
	isStored := holders != ""
	isReplaced := c.isReplaced(v) // a client has seen v and written over it
	missingPut := c.lostPut(v)    // not nil if v was acknowledged and should be stored, but is on no node

	box.IsLive = !isReplaced // false dims the frame
	switch {
	case missingPut != nil:
		// A message that carries the version may still save it.
		if recipient := findInFlightRecipient(c.w, missingPut); recipient != "" {
			box.Fate = chart.Say(c.lossTone(), "only in flight")
		} else {
			box.Value = chart.Span{Text: "✗ " + v.value, Style: c.lossTone() | chart.Filled}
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
	if deviation := c.deviated; deviation != nil && deviation.victim() == v {
		box.Fate = box.Fate.With(c.DeviationMark(string(deviation.by), 0))
	}
}

// isOverwrittenByTimestamp reports whether a replica has dropped v in favour of another write under last-writer-wins.
func (c *keyChart) isOverwrittenByTimestamp(v *writtenVersion) bool {
	if c.Scheme != version.LastWriter {
		return false
	}
	dropReason := c.describeDrop(c.findRequestOf(v))
	return dropReason != ""
}

// replaces reports whether v was written over other. A context may also cover a version that its client
// never saw, as when a counter is used twice.
func (c *keyChart) replaces(v, other *writtenVersion) bool {
	return v.descendsFrom(other) && c.sightOf(v, other) != unseen
}

// isReplaced reports whether a later version replaces v.
func (c *keyChart) isReplaced(v *writtenVersion) bool {
	for later := c.lineage.newest; later.index > v.index; later = later.previous {
		if c.replaces(later, v) {
			return true
		}
	}
	return false
}

func (c *keyChart) isLost(v *writtenVersion) bool { return c.lostPut(v) != nil }

// lostPut returns the put of v if NO-SILENT-LOSS finds it lost, or else nil. That property is off with
// last-writer-wins, where a put that began after v had finished replaces it too.
func (c *keyChart) lostPut(v *writtenVersion) *ackedPut {
	if i := slices.IndexFunc(c.lost, func(p *ackedPut) bool { return p.ID == v.op }); i >= 0 {
		return c.lost[i]
	}
	r := c.find(v.op)
	if c.Scheme != version.LastWriter || r == nil || r.op.Name != "put" || r.op.Outcome != engine.OK || c.isReplaced(v) || len(c.holders(v)) > 0 {
		return nil
	}
	for later := c.lineage.newest; later.index > v.index; later = later.previous {
		if !c.areRivals(v, later) {
			return nil
		}
	}
	return &ackedPut{Op: r.op, dot: version.ParseDot(r.op.Detail)}
}

// lossTone returns the colour of a lost write.
func (c *keyChart) lossTone() chart.Tone { return c.toneOf("NO-SILENT-LOSS", "ACK-DURABLE") }

// holders returns the nodes that store a version.
func (c *keyChart) holders(v *writtenVersion) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(c.shape.Nodes), func(id engine.NodeID) bool { return !slices.Contains(c.heldBy(id), v) })
}

// heldBy returns the distinct versions of the key that a node stores, for itself or for others.
func (c *keyChart) heldBy(id engine.NodeID) (versions []*writtenVersion) {
	for _, e := range c.w.Node(id).(replica).store.ofKey(c.key) {
		for _, v := range versionsIn(c.lineage, e.object) {
			if !slices.Contains(versions, v) {
				versions = append(versions, v)
			}
		}
	}
	return versions
}

// formatVector returns all counters of a vector: [A:2 B:0 C:1*], or without names [2 0 1*].
func (c *keyChart) formatVector(v version.Vector, starred []engine.NodeID, named bool) string {
	counters := make([]string, len(c.writers))
	for i, id := range c.writers {
		counters[i] = formatCounter(v, starred, id)
		if named {
			counters[i] = c.name(id) + ":" + counters[i]
		}
	}
	return "[" + strings.Join(counters, " ") + "]"
}

func formatCounter(v version.Vector, starred []engine.NodeID, id engine.NodeID) string {
	if slices.Contains(starred, id) {
		return strconv.Itoa(v.At(id)) + "*"
	}
	return strconv.Itoa(v.At(id))
}

// judgeVersions names the latest write that was lost, and says why.
func (c *keyChart) judgeVersions(shown []*writtenVersion) (verdict chart.Forms, notes []chart.Forms) {
	for _, v := range slices.Backward(shown) {
		if c.isLost(v) {
			why := cmp.Or(c.describeDrop(c.find(v.op)), "No writer that had seen "+v.value+" replaced it.")
			return c.describeLoss(v), []chart.Forms{{chart.Say(chart.Plain, why)}}
		}
	}
	return chart.Forms{chart.Say(chart.Good, "✓ None of these writes is lost.")}, nil
}

// describeLoss returns the verdict on an acknowledged version that no node holds, in a long and a short form.
func (c *keyChart) describeLoss(v *writtenVersion) chart.Forms {
	fact := v.value + " was acknowledged, but no node holds it"
	long := "Lost write: " + fact + "."
	short := v.value + " is lost."

	// A message in flight may still save the version.
	if receiver := findInFlightRecipient(c.w, c.lostPut(v)); receiver != "" {
		long = fact + onItsWay(c.name(receiver)) + "."
		short = v.value + " is only in flight."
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
		return c.describeWinner(x.merge.basis, x.held)
	}
	return c.describeWinner(x.merge.basis, x.arrived)
}

// noteForgetting says what the first replica that stores less than the true vectors has forgotten.
func (c *keyChart) noteForgetting() []chart.Forms {
	for _, id := range c.shape.Nodes {
		o := c.w.Node(id).(replica).ownObject(c.key)
		versions := versionsIn(c.lineage, o)
		var all version.Vector
		for _, v := range versions {
			all = all.Merge(v.vector())
		}
		stores := c.name(id) + " stores only " + c.formatVector(o.Clock, nil, false)
		var what, why string
		switch {
		case len(versions) == 0:
			continue
		case c.Scheme == version.LastWriter:
			what, why = "Replicas store only the timestamps.", "The vectors show what each writer had seen."
		case c.truncate > 0 && !o.Clock.Descends(all):
			what, why = stores+".", "Truncation has dropped a counter."
		case c.Scheme == version.Latest && !all.Descends(o.Clock):
			what, why = c.name(id)+" stores "+c.formatVector(o.Clock, nil, false)+".", "That also covers the dropped writes."
		case c.Scheme == version.Vectors && len(versions) > 1:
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
		values := prose.FormatEach(c.heldBy(id), func(v *writtenVersion) string { return v.value })
		if list != nil {
			list = list.And(chart.Faint, "·")
		}
		list = list.And(chart.Strong, c.name(id)).And(chart.Plain, "has "+cmp.Or(strings.Join(values, ", "), version.Nothing))
	}
	return []chart.Forms{{list}}
}
