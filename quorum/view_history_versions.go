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

// describeNode returns a version as a node of the graph of the versions in shown.
func (c *keyChart) describeNode(v *writtenVersion, shown []*writtenVersion) chart.Version {
	newest := shown[len(shown)-1]
	node := chart.Version{
		Value:  chart.Span{Text: v.value, Owner: string(v.client), Tone: chart.Strong, Chip: true},
		Writer: chart.Say(chart.Faint, "at the start"),
		IsLive: !c.isReplaced(v), IsLit: v == newest || newest.descendsFrom(v),
	}
	for _, named := range []bool{true, false} {
		vector := chart.Say(chart.Plain, c.formatVector(v.vector(), v.starred, named))
		if v.timestamp > 0 {
			vector = chart.Text{{Text: "t=" + strconv.Itoa(v.timestamp) + " " + vector[0].Text}}
		}
		node.Vector = append(node.Vector, vector)
	}
	if v.op != "" {
		node.Writer = chart.Say(chart.Plain, c.name(v.client)+" via "+c.name(v.coordinator))
	}
	if r := c.find(v.op); r != nil {
		node.Step = r.writtenAt
	}
	for _, parent := range v.parents {
		if i := slices.Index(shown, parent); i >= 0 {
			node.Parents = append(node.Parents, i)
		}
	}
	holders := strings.Join(prose.FormatEach(c.holders(v), c.name), ", ")
	switch {
	case !c.Observes():
		node.IsLive = true
	case c.isLost(v):
		node.Value.Owner, node.Value.Tone = "", c.lossTone()
		node.Value.Text, node.Fate = "✗ "+v.value, chart.Say(c.lossTone(), "lost")
	case !node.IsLive && holders != "":
		node.Value.Chip, node.Fate = false, chart.Say(chart.Plain, "still at "+holders)
	case !node.IsLive:
		node.Value.Chip, node.Fate = false, chart.Say(chart.Faint, "replaced")
	case holders != "":
		node.Fate = chart.Say(chart.Plain, "at "+holders)
	case c.Scheme == version.LastWriter && v != newest:
		node.IsLive, node.Value.Chip, node.Fate = false, false, chart.Say(chart.Faint, "overwritten")
	default:
		node.Fate = chart.Say(chart.Faint, "on no node")
	}
	if x := c.deviated; x != nil && x.victim() == v && c.Observes() {
		node.Fate = node.Fate.With(c.DeviationMark(string(x.by), 0))
	}
	return node
}

// isReplaced reports whether a later writer had seen v.
func (c *keyChart) isReplaced(v *writtenVersion) bool {
	for later := c.lineage.newest; later != v; later = later.previous {
		if later.descendsFrom(v) {
			return true
		}
	}
	return false
}

// isLost reports whether an acknowledged put is on no node, although no writer that had seen it replaced
// it. With timestamps, a put that began after it had finished replaces it too.
func (c *keyChart) isLost(v *writtenVersion) bool {
	r := c.find(v.op)
	if r == nil || r.op.Name != "put" || r.op.Outcome != engine.OK || c.isReplaced(v) || len(c.holders(v)) > 0 {
		return false
	}
	for later := c.lineage.newest; later != v; later = later.previous {
		if !c.areRivals(v, later) {
			return false
		}
	}
	return true
}

// lossTone returns the colour of a lost write, which is a violation only if the run's properties say so.
func (c *keyChart) lossTone() chart.Tone {
	if slices.Contains(c.Violated, "NO-SILENT-LOSS") || slices.Contains(c.Violated, "ACK-DURABLE") {
		return chart.Bad
	}
	return chart.Lit
}

// holders returns the nodes that store a version.
func (c *keyChart) holders(v *writtenVersion) []engine.NodeID {
	return slices.DeleteFunc(slices.Clone(c.shape.Nodes), func(id engine.NodeID) bool { return !slices.Contains(c.heldBy(id), v) })
}

// heldBy returns the versions of the key that a node stores, for itself or for others.
func (c *keyChart) heldBy(id engine.NodeID) (versions []*writtenVersion) {
	for _, e := range c.w.Node(id).(replica).store.ofKey(c.key) {
		versions = append(versions, versionsIn(c.lineage, e.object)...)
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

// describeComparison returns the counters or the timestamps of two versions, and what the replica did.
func (c *keyChart) describeComparison(x *comparison) *chart.Comparison {
	a, b := x.held, x.arrived
	value := func(v *writtenVersion) chart.Text {
		return chart.Text{{Text: c.label(v), Owner: string(v.client), Tone: chart.Strong}}
	}
	out := &chart.Comparison{Title: chart.Say(chart.Strong, c.name(x.by)+" compares")}
	out.Rows = [][]chart.Text{{chart.Say(chart.Faint, "counter"), value(a), nil, value(b)}}
	if c.Scheme == version.LastWriter {
		out.Rows[0][0] = nil
		out.Rows = append(out.Rows, compareRow(chart.Span{Text: "timestamp"}, strconv.Itoa(a.timestamp), strconv.Itoa(b.timestamp), cmp.Compare(a.timestamp, b.timestamp)))
	}
	for _, id := range c.writers {
		if order := cmp.Compare(a.vector().At(id), b.vector().At(id)); c.Scheme != version.LastWriter {
			out.Rows = append(out.Rows, compareRow(chart.Span{Text: c.name(id), Owner: string(id)}, formatCounter(a.vector(), a.starred, id), formatCounter(b.vector(), b.starred, id), order))
		}
	}
	relation, decision := c.describeRelation(a, b), c.describeDecision(x)
	out.Remarks = []chart.Text{chart.Say(chart.Plain, relation), chart.Say(chart.Lit, decision)}
	summary := chart.Say(chart.Strong, c.name(x.by)+" compares "+c.label(a)+" and "+c.label(b)+".")
	out.Summary = chart.Forms{slices.Concat(summary, out.Remarks[0], out.Remarks[1]), slices.Concat(summary, out.Remarks[1])}
	return out
}

// label returns the value of one of the compared versions, with its writer if the other has the same.
func (c *keyChart) label(v *writtenVersion) string {
	if c.compared.held.value == c.compared.arrived.value && c.compared.held.client != c.compared.arrived.client && v.client != "" {
		return c.name(v.client) + "'s " + v.value
	}
	return v.value
}

// compareRow returns two counters with the sign between them. The greater one is lit.
func compareRow(name chart.Span, a, b string, order int) []chart.Text {
	tones := [3][2]chart.Tone{{chart.Plain, chart.Lit}, {chart.Faint, chart.Faint}, {chart.Lit, chart.Plain}}[order+1]
	sign := chart.Say(max(tones[0], tones[1]), [3]string{"<", "=", ">"}[order+1])
	return []chart.Text{{name}, chart.Say(tones[0], a), sign, chart.Say(tones[1], b)}
}

// describeRelation says whether the writer of one version had seen the other.
func (c *keyChart) describeRelation(a, b *writtenVersion) string {
	if a.descendsFrom(b) {
		a, b = b, a
	}
	switch {
	case b.descendsFrom(a) && c.Scheme == version.LastWriter:
		return "The writer of " + c.label(b) + " had seen " + c.label(a) + "."
	case b.descendsFrom(a) && c.Scheme == version.Latest: // a may have been dropped unseen
		return "No counter of " + c.label(b) + " is behind: its context covers " + c.label(a) + "."
	case b.descendsFrom(a):
		return "No counter of " + c.label(b) + " is behind: its writer had seen " + c.label(a) + "."
	case c.Scheme == version.LastWriter:
		return "Neither writer had seen the other value."
	case c.truncate > 0:
		return "Neither context covers the other version, but contexts are truncated."
	case a.vector().Concurrent(b.vector()):
		return "Each is ahead in one counter: neither writer had seen the other."
	}
	if len(a.starred)+len(b.starred) == 0 {
		return "Neither writer had seen the other, but a counter was used twice."
	}
	return "Neither writer had seen the other: * skips a write."
}

// describeDecision says which of the two versions the replica has kept, and whether their vectors agree.
func (c *keyChart) describeDecision(x *comparison) string {
	winner, loser := x.arrived, x.held
	if x.keepsHeld {
		winner, loser = loser, winner
	}
	switch {
	case x == c.deviated && x.victim() == nil:
		return c.name(x.by) + " keeps both all the same."
	case x.keepsHeld && x.keepsArrived && areConcurrent(winner, loser):
		return "Concurrent: keep both."
	case x.keepsHeld && x.keepsArrived:
		return c.name(x.by) + " cannot tell, and keeps both."
	case !x.keepsHeld && !x.keepsArrived:
		return "A third version replaces both."
	case !c.compareVersions:
		return "The last to arrive wins: " + c.label(winner) + "."
	case c.Scheme == version.LastWriter || c.Scheme == version.Latest && !winner.descendsFrom(loser):
		return "The timestamp decides: " + c.label(loser) + " is dropped."
	case !winner.descendsFrom(loser):
		return c.name(x.by) + " drops " + c.label(loser) + " all the same."
	case x.keepsHeld:
		return "Older: ignore " + c.label(loser) + "."
	}
	return "Newer: " + c.label(winner) + " replaces " + c.label(loser) + "."
}

// judgeVersions names the latest write that was lost, and says why.
func (c *keyChart) judgeVersions(shown []*writtenVersion) (verdict chart.Forms, notes []chart.Forms) {
	for _, v := range slices.Backward(shown) {
		if !c.isLost(v) {
			continue
		}
		why := "No writer that had seen " + v.value + " replaced it."
		if i := slices.IndexFunc(shown, func(other *writtenVersion) bool { return other.timestamp > v.timestamp && len(c.holders(other)) > 0 }); i >= 0 {
			why = shown[i].value + " has the later timestamp."
		}
		verdict = chart.Forms{
			chart.Say(c.lossTone(), "✗ Lost write: "+v.value+" was acknowledged, but no node holds it."),
			chart.Say(c.lossTone(), "✗ "+v.value+" is lost."),
		}
		return verdict, []chart.Forms{{chart.Say(chart.Plain, why)}}
	}
	return chart.Forms{chart.Say(chart.Good, "✓ None of these writes is lost.")}, nil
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
		case !o.Clock.Descends(all):
			what, why = stores+".", "Truncation has dropped a counter."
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
