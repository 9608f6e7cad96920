package quorum

import (
	"cmp"
	"slices"
	"strconv"

	"synod/engine"
	"synod/internal/chart"
	"synod/quorum/version"
)

// comparison is a merge, narrowed to one version that the replica held and one that arrived.
type comparison struct {
	by                      engine.NodeID
	merge                   merge
	held, arrived           *writtenVersion
	keepsHeld, keepsArrived bool
}

// newComparison returns the pair of a merge that is most worth showing, or nil if nothing new met a
// stored version. A deviation is shown even then.
func newComparison(l lineage, by engine.NodeID, m merge) *comparison {
	held, arrived, kept := versionsIn(l, m.held), versionsIn(l, m.arrived), versionsIn(l, m.kept)
	fresh := slices.DeleteFunc(slices.Clone(arrived), func(v *writtenVersion) bool { return slices.Contains(held, v) })
	if len(fresh) == 0 && m.basis == byDeviation {
		fresh = arrived
	}
	if len(held) == 0 || len(fresh) == 0 {
		return nil
	}
	x := &comparison{by: by, merge: m, held: held[len(held)-1], arrived: fresh[len(fresh)-1]}
	x.keepsArrived = slices.Contains(kept, x.arrived)
	for _, v := range held {
		if (x.keepsArrived && areConcurrent(v, x.arrived)) || (!x.keepsArrived && v.descendsFrom(x.arrived)) {
			x.held = v
		}
	}
	x.keepsHeld = slices.Contains(kept, x.held)
	return x
}

// comparedVersion is one side of a comparison, with the vector that the replica had for it.
type comparedVersion struct {
	*writtenVersion
	label    string
	clock    version.Vector
	stars    []engine.NodeID
	isShared bool // the vector also stands for other siblings, kept or dropped
}

// side returns v, which is a version of the object o, as it is compared with other.
func (c *keyChart) side(v, other *writtenVersion, o version.Object) comparedVersion {
	side := comparedVersion{writtenVersion: v, label: v.value, clock: v.vector(), stars: v.starred}
	if v.value == other.value && v.client != other.client && v.client != "" {
		side.label = c.name(v.client) + "'s " + v.value
	}
	if !c.tellsSiblingsApart() {
		side.clock, side.isShared = o.Clock, len(o.Siblings) > 1 || !v.vector().Descends(o.Clock)
	}
	if side.isShared {
		side.stars = nil
	}
	return side
}

// describeComparison returns the counters or the timestamps of two versions, and what the replica did.
func (c *keyChart) describeComparison(x *comparison) *chart.Comparison {
	a, b := c.side(x.held, x.arrived, x.merge.held), c.side(x.arrived, x.held, x.merge.arrived)
	heading := func(v comparedVersion, shared string) chart.Text {
		if a.isShared || b.isShared {
			return chart.Say(chart.Strong, shared)
		}
		return chart.Text{{Text: v.label, Owner: string(v.client), Style: chart.Strong}}
	}
	title := c.name(x.by) + " compares"
	if x.merge.basis == byArrival && !c.compareVersions {
		title = c.name(x.by) + " does not compare"
	}
	out := &chart.Comparison{Title: chart.Say(chart.Strong, title)}
	out.Rows = [][]chart.Text{{chart.Say(chart.Faint, "counter"), heading(a, "stored"), nil, heading(b, "incoming")}}
	if c.Scheme == version.LastWriter {
		out.Rows[0][0] = nil
		out.Rows = append(out.Rows, compareRow(chart.Span{Text: "timestamp"}, strconv.Itoa(a.timestamp), strconv.Itoa(b.timestamp), cmp.Compare(a.timestamp, b.timestamp)))
	}
	for _, id := range c.writers {
		if order := cmp.Compare(a.clock.At(id), b.clock.At(id)); c.Scheme != version.LastWriter {
			out.Rows = append(out.Rows, compareRow(chart.Span{Text: c.name(id), Owner: string(id)}, formatCounter(a.clock, a.stars, id), formatCounter(b.clock, b.stars, id), order))
		}
	}
	out.Remarks = []chart.Text{chart.Say(chart.Plain, c.describeRelation(a, b)), chart.Say(chart.Lit, c.describeDecision(x, a, b))}
	summary := chart.Say(chart.Strong, title+" "+a.label+" and "+b.label+".")
	out.Summary = chart.Forms{slices.Concat(summary, out.Remarks[0], out.Remarks[1]), slices.Concat(summary, out.Remarks[1])}
	return out
}

// describeRelation says how the vectors of two versions relate, and what the run has recorded about
// their writers. Counters alone do not tell what a writer had seen.
func (c *keyChart) describeRelation(a, b comparedVersion) string {
	// Let b be the later version: the one whose writer saw the other, or else the one written last.
	aSawB := c.sightOf(a.writtenVersion, b.writtenVersion) == seen
	bSawA := c.sightOf(b.writtenVersion, a.writtenVersion) == seen
	if aSawB || (!bSawA && a.index > b.index) {
		a, b = b, a
	}
	sight := c.sightOf(b.writtenVersion, a.writtenVersion)

	switch {
	case a.writtenVersion == b.writtenVersion:
		return "They are the same version."
	case a.op == b.op && a.op != "":
		return "One request was handled twice."
	case c.Scheme == version.LastWriter:
		return describeWriters(a, b, sight)
	}

	return cmp.Or(c.describeFaultyVector(b), c.describeAncestry(a, b, sight), describeConcurrency(a, b, sight))
}

// describeWriters describes whether the client that wrote b had seen a, as recorded in sightOfA. It is used under
// last-writer-wins, where versions have no vectors to compare. It returns "" if the history does not tell.
func describeWriters(a, b comparedVersion, sightOfA sight) string {
	switch {
	case sightOfA == seen && b.descendsFrom(a.writtenVersion):
		return "The writer of " + b.label + " had seen " + a.label + "."
	case sightOfA == seen:
		return "The writer of " + b.label + " knew of " + a.label + ", but not from its last reply."
	case sightOfA == unseen:
		return "Neither writer had seen the other value."
	}
	return ""
}

// describeFaultyVector says why the vector of a version is misleading, or returns "".
func (c *keyChart) describeFaultyVector(v comparedVersion) string {
	if v.reusesDot {
		return c.name(v.dot.Node) + "'s counter " + strconv.Itoa(v.dot.Count) + " was used twice: " + v.label + " got it again."
	}

	sent := v.clock
	if r := c.find(v.op); r != nil && r.sentClock != nil {
		sent = r.sentClock
	}
	if pruned := writersAhead(v.vector(), sent); len(pruned) > 0 && c.truncate > 0 {
		return "Truncation has dropped " + c.name(pruned[0]) + "'s counter: " + v.label + " was sent as " + c.formatVector(sent, nil, false) + "."
	}
	return ""
}

// describeAncestry says that one version descends from the other, or why b does not although its writer
// had seen a. Otherwise it returns "".
func (c *keyChart) describeAncestry(a, b comparedVersion, sightOfA sight) string {
	switch {
	case b.descendsFrom(a.writtenVersion) && b.clock.Descends(a.clock) && sightOfA == seen:
		return "No counter of " + b.label + " is behind: its writer had seen " + a.label + "."
	case b.descendsFrom(a.writtenVersion):
		return "The context of " + b.label + " covers " + a.label + "."
	case a.descendsFrom(b.writtenVersion):
		return "The context of " + a.label + " covers " + b.label + "."
	case sightOfA != seen:
		return ""
	case a.client == b.client && len(b.context) == 0:
		return c.name(b.client) + " wrote both, but sent no context with " + b.label + "."
	}
	return "The writer of " + b.label + " knew of " + a.label + ", but its context does not cover it."
}

// describeConcurrency explains why two versions are concurrent, and points to the evidence in their vectors.
// sightOfA tells whether the writer of b had seen a. The chart puts a star on a counter that skips a write.
func describeConcurrency(a, b comparedVersion, sightOfA sight) string {
	neither := "context covers the other version"
	if sightOfA == unseen {
		neither = "writer had seen the other"
	}

	switch {
	case a.clock.Concurrent(b.clock):
		return "Each is ahead in one counter: neither " + neither + "."
	case len(a.stars)+len(b.stars) > 0:
		return "Neither " + neither + ": * skips a write."
	case a.isShared || b.isShared:
		return "Neither " + neither + ", but one vector covers both."
	}
	return "Neither " + neither + "."
}

// describeDecision returns the caption for a replica's choice between the version that it held and a version that
// arrived, such as "Newer: soup replaces tea."
func (c *keyChart) describeDecision(x *comparison, held, arrived comparedVersion) string {
	if x.victim() == nil {
		return c.describeKeepingBoth(x, held, arrived)
	}

	winner, loser := arrived, held
	if x.keepsHeld {
		winner, loser = loser, winner
	}

	replica := c.name(x.by)
	switch basis := x.merge.basis; {
	case basis == byDeviation:
		return replica + " drops " + loser.label + " all the same."
	case !x.keepsHeld && !x.keepsArrived:
		return replica + " drops both."
	case basis == byTimestamp:
		return "The timestamp decides: " + loser.label + " is dropped."
	case basis != byVectors:
		return c.describeWinner(basis, winner.writtenVersion)
	case !c.replaces(winner.writtenVersion, loser.writtenVersion): // "newer" would be untrue
		return replica + " drops " + loser.label + "."
	case x.keepsHeld:
		return "Older: ignore " + loser.label + "."
	}
	return "Newer: " + winner.label + " replaces " + loser.label + "."
}

// describeKeepingBoth says why a replica has dropped neither version. It calls them concurrent only if they
// are, and the chart shows it.
func (c *keyChart) describeKeepingBoth(x *comparison, held, arrived comparedVersion) string {
	skipsWrite := len(held.stars)+len(arrived.stars) > 0
	sharesVector := held.isShared || arrived.isShared
	looksConcurrent := held.clock.Concurrent(arrived.clock) || skipsWrite || sharesVector

	switch basis := x.merge.basis; {
	case basis == byDeviation:
		return c.name(x.by) + " keeps both all the same."
	case basis != byArrival && looksConcurrent && areConcurrent(x.held, x.arrived):
		return "Concurrent: keep both."
	case x.merge.arrived.Has(x.merge.held):
		return "The incoming version has both."
	}
	return c.name(x.by) + " cannot tell, and keeps both."
}

// describeWinner says why a version has won a merge that vectors did not decide, or else returns "".
func (c *keyChart) describeWinner(b basis, winner *writtenVersion) string {
	switch b {
	case byTimestamp:
		return winner.value + " has the later timestamp."
	case byTombstone:
		return "The timestamps tie, and a tombstone wins."
	case byCoordinator:
		return "The timestamps tie: " + winner.value + " wins, as its coordinator " + c.name(winner.coordinator) + " sorts last."
	case byValue:
		return "The timestamps tie: " + winner.value + " wins, as it sorts last."
	case byArrival:
		return "The order of arrival decides: " + winner.value + " wins."
	}
	return ""
}

// compareRow returns two counters with the sign between them. The greater one is lit.
func compareRow(name chart.Span, a, b string, order int) []chart.Text {
	tones := [3][2]chart.Tone{{chart.Plain, chart.Lit}, {chart.Faint, chart.Faint}, {chart.Lit, chart.Plain}}[order+1]
	sign := chart.Say(max(tones[0], tones[1]), [3]string{"<", "=", ">"}[order+1])
	return []chart.Text{{name}, chart.Say(tones[0], a), sign, chart.Say(tones[1], b)}
}
