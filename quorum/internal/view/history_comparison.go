package view

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/quorum/internal/evidence"
	"synod/quorum/internal/wording"
	"synod/quorum/version"
)

// comparison is a merge, narrowed to one version that the replica held and one that arrived.
type comparison struct {
	by                      engine.NodeID
	merge                   evidence.Merge
	held, arrived           *evidence.WrittenVersion
	keepsHeld, keepsArrived bool
}

// newComparison returns the pair of a merge that is most worth showing, or nil if nothing new met a
// stored version. A deviation is shown even then.
func newComparison(l evidence.Lineage, by engine.NodeID, m evidence.Merge) *comparison {
	held, arrived, kept := versionsIn(l, m.Held), versionsIn(l, m.Arrived), versionsIn(l, m.Kept)
	fresh := slices.DeleteFunc(slices.Clone(arrived), func(v *evidence.WrittenVersion) bool { return slices.Contains(held, v) })
	if len(fresh) == 0 && m.Basis == evidence.ByDeviation {
		fresh = arrived
	}
	if len(held) == 0 || len(fresh) == 0 {
		return nil
	}
	x := &comparison{by: by, merge: m, held: held[len(held)-1], arrived: fresh[len(fresh)-1]}
	x.keepsArrived = slices.Contains(kept, x.arrived)
	for _, v := range held {
		if (x.keepsArrived && areConcurrent(v, x.arrived)) || (!x.keepsArrived && v.DescendsFrom(x.arrived)) {
			x.held = v
		}
	}
	x.keepsHeld = slices.Contains(kept, x.held)
	return x
}

// comparedVersion is one side of a comparison, with the vector that the replica had for it.
type comparedVersion struct {
	*evidence.WrittenVersion
	label    string
	clock    version.Vector // with its own write
	bracket  version.Vector // clock, or only its context if it has a gap
	dots     []version.Dot  // its own write, if it has a gap
	isShared bool           // the vector also stands for other siblings, kept or dropped
}

// side returns v, which is a version of the object o, as it is compared with other.
func (c *keyChart) side(v, other *evidence.WrittenVersion, o version.Object) comparedVersion {
	side := comparedVersion{WrittenVersion: v, label: v.Value, clock: v.Vector()}
	side.bracket, side.dots = v.Notation()
	if v.Value == other.Value && v.Client != other.Client && v.Client != "" {
		side.label = c.name(v.Client) + "'s " + v.Value
	}
	if !c.cluster.TellsSiblingsApart() {
		side.clock, side.isShared = o.Clock, len(o.Siblings) > 1 || !v.Vector().Descends(o.Clock)
	}
	if side.isShared || side.dots == nil {
		side.bracket, side.dots = side.clock, nil
	}

	isTruncated := func(d version.Dot) bool { return !side.clock.Covers(d) } // the replica never got that counter
	side.bracket = slices.DeleteFunc(slices.Clone(side.bracket), isTruncated)
	return side
}

// describeComparison returns the counters or the timestamps of two versions, and what the replica did.
func (c *keyChart) describeComparison(x *comparison) *chart.VersionComparison {
	a, b := c.side(x.held, x.arrived, x.merge.Held), c.side(x.arrived, x.held, x.merge.Arrived)
	heading := func(v comparedVersion, shared string) chart.Text {
		if a.isShared || b.isShared {
			return chart.Say(chart.Strong, shared)
		}
		return chart.Text{{Text: v.label, Owner: string(v.Client), Style: chart.Strong}}
	}
	title := c.name(x.by) + " compares"
	if x.merge.Basis == evidence.ByArrival && !c.cluster.CompareVersions {
		title = c.name(x.by) + " does not compare"
	}
	out := &chart.VersionComparison{Title: chart.Say(chart.Strong, title)}
	out.Rows = [][]chart.Text{{chart.Say(chart.Faint, "counter"), heading(a, "stored"), nil, heading(b, "incoming")}}
	if c.cluster.Scheme == version.LastWriter {
		out.Rows[0][0] = nil
		out.Rows = append(out.Rows,
			compareRow(chart.Span{Text: "timestamp"}, strconv.Itoa(a.Timestamp), strconv.Itoa(b.Timestamp), cmp.Compare(a.Timestamp, b.Timestamp)))
	} else {
		out.Rows = append(out.Rows, c.compareCounters(a, b)...)
	}
	out.Remarks = []chart.Text{chart.Say(chart.Plain, c.describeRelation(a, b)), chart.Say(chart.Lit, c.describeDecision(x, a, b))}
	compared := a.label + " and " + b.label
	if c.cluster.Scheme == version.LastWriter {
		compared = "the timestamps of " + compared
	}
	summary := chart.Say(chart.Strong, title+" "+compared+".")
	out.Summary = chart.Forms{slices.Concat(summary, out.Remarks[0], out.Remarks[1]), slices.Concat(summary, out.Remarks[1])}
	return out
}

// compareCounters returns a row for each counter in the brackets of two versions, and one for their dots if either has
// a gap. A dot is lit if the other version lacks that write.
func (c *keyChart) compareCounters(a, b comparedVersion) (rows [][]chart.Text) {
	for _, id := range c.listWriters(a.clock.Merge(b.clock)) {
		x, y := a.bracket.At(id), b.bracket.At(id)
		rows = append(rows, compareRow(chart.Span{Text: c.name(id), Owner: string(id)}, strconv.Itoa(x), strconv.Itoa(y), cmp.Compare(x, y)))
	}
	if !a.skipsWrite() && !b.skipsWrite() {
		return rows
	}

	describeDot := func(v, other comparedVersion) chart.Text {
		switch {
		case v.dots == nil:
			return nil
		case other.bracket.Descends(v.dots), slices.Equal(v.dots, other.dots):
			return chart.Say(chart.Plain, c.formatDots(v.dots))
		}
		return chart.Say(chart.Lit, c.formatDots(v.dots))
	}
	return append(rows, []chart.Text{chart.Say(chart.Faint, "dot"), describeDot(a, b), nil, describeDot(b, a)})
}

// describeRelation says how the vectors of two versions relate, and what the run has recorded about
// their writers. Counters alone do not tell what a writer had seen.
func (c *keyChart) describeRelation(a, b comparedVersion) string {
	// Let b be the later version: the one whose writer saw the other, or else the one written last.
	aSawB := c.history.sightOf(a.WrittenVersion, b.WrittenVersion) == seen
	bSawA := c.history.sightOf(b.WrittenVersion, a.WrittenVersion) == seen
	if aSawB || (!bSawA && a.Index > b.Index) {
		a, b = b, a
	}
	sight := c.history.sightOf(b.WrittenVersion, a.WrittenVersion)

	switch {
	case a.WrittenVersion == b.WrittenVersion:
		return "They are the same version."
	case a.Op == b.Op && a.Op != "":
		return "One request was handled twice."
	case c.cluster.Scheme == version.LastWriter:
		return describeWriters(a, b, sight)
	}

	return cmp.Or(c.describeFaultyVector(b), c.describeAncestry(a, b, sight), describeConcurrency(a, b, sight))
}

// describeWriters describes whether the client that wrote later had seen earlier. It is used under
// last-writer-wins, where versions have no vectors to compare. It returns "" if the history does not tell.
func describeWriters(earlier, later comparedVersion, sightOfEarlier sight) string {
	// Without vectors, a write's parent is the version in the last reply that its client received.
	isFromLastReply := later.DescendsFrom(earlier.WrittenVersion)

	switch {
	case sightOfEarlier == seen && isFromLastReply:
		return "The writer of " + later.label + " had seen " + earlier.label + "."
	case sightOfEarlier == seen:
		return "The writer of " + later.label + " knew of " + earlier.label + ", but not from its last reply."
	case sightOfEarlier == unseen: // and the earlier writer cannot have seen the later value
		return "Neither writer had seen the other value."
	}
	return ""
}

// describeFaultyVector says why the vector of a version is misleading: a counter was used twice, or was dropped to
// keep the vector short. It returns "" if neither has happened.
func (c *keyChart) describeFaultyVector(v comparedVersion) string {
	if v.ReusesDot {
		return c.name(v.Dot.Node) + "'s counter " + strconv.Itoa(v.Dot.Count) + " was used twice: " + v.label + " got it again."
	}
	if c.cluster.Truncate <= 0 {
		return ""
	}

	untruncated := v.Vector()
	sent := c.sentVector(v)
	dropped := wording.WritersAhead(untruncated, sent)
	if len(dropped) == 0 {
		return ""
	}
	return "Truncation has dropped " + c.name(dropped[0]) + "'s counter: " + v.label + " was sent as " + c.formatVector(sent, false) + "."
}

// sentVector returns the vector with which the coordinator sent v to the replicas. If the history has no record of
// that message, it returns the vector that the comparing replica had for v.
func (c *keyChart) sentVector(v comparedVersion) version.Vector {
	if request := c.findRequestOf(v.WrittenVersion); request != nil && request.sentClock != nil {
		return request.sentClock
	}
	return v.clock
}

// describeAncestry says that one version descends from the other, which means that the causal context of its put
// covers the other. Failing that, it says why b does not descend from a although its writer had seen a. It returns
// "" if neither applies.
func (c *keyChart) describeAncestry(a, b comparedVersion, sightOfA sight) string {
	bCoversA := b.DescendsFrom(a.WrittenVersion)
	aCoversB := a.DescendsFrom(b.WrittenVersion)
	writerSawA := sightOfA == seen

	// The vectors on the screen can hide the ancestry, because they may be truncated or shared by siblings.
	countersShowAncestry := b.bracket.Descends(a.clock)

	switch {
	case bCoversA && writerSawA && countersShowAncestry:
		return "No counter of " + b.label + " is behind: its writer had seen " + a.label + "."
	case bCoversA:
		return "The context of " + b.label + " covers " + a.label + "."
	case aCoversB:
		return "The context of " + a.label + " covers " + b.label + "."
	case writerSawA && a.Client == b.Client && len(b.Context) == 0:
		return c.name(b.Client) + " wrote both, but sent no context with " + b.label + "."
	case writerSawA:
		return "The writer of " + b.label + " knew of " + a.label + ", but its context does not cover it."
	}
	return ""
}

// describeConcurrency explains why two versions are concurrent, and points to the evidence in their vectors.
// sightOfA tells whether the writer of b had seen a.
func describeConcurrency(a, b comparedVersion, sightOfA sight) string {
	reason := "Neither context covers the other version"
	if sightOfA == unseen {
		reason = "Neither writer had seen the other"
	}

	switch {
	case a.skipsWrite() || b.skipsWrite(): // as with [1 0] and [0 0]+A:2
		return "Neither bracket covers the other version."
	case a.clock.Concurrent(b.clock): // as with [1 0] and [0 1]
		return "Each is ahead in one counter: " + strings.ToLower(reason) + "."
	case a.isShared || b.isShared: // the replica stores a single vector, such as [1 1], for all siblings
		return reason + ", but one vector covers both."
	}
	return reason + "."
}

// skipsWrite reports whether v's causal history has a gap. For example, [0 0]+A:2 is a coordinator's second write,
// whose client had not seen the first.
func (v comparedVersion) skipsWrite() bool { return len(v.dots) > 0 }

// describeDecision returns the caption for a replica's choice between the version that it held and a version that
// arrived, such as "Newer: soup replaces tea."
func (c *keyChart) describeDecision(choice *comparison, held, arrived comparedVersion) string {
	if choice.keepsHeld && choice.keepsArrived {
		return c.describeKeepingBoth(choice, held, arrived)
	}

	winner, loser := arrived, held
	if choice.keepsHeld {
		winner, loser = loser, winner
	}

	replica := c.name(choice.by)
	switch basis := choice.merge.Basis; {
	case basis == evidence.ByDeviation: // the user has made the replica break the merge rule
		return replica + " drops " + loser.label + " all the same."
	case !choice.keepsHeld && !choice.keepsArrived:
		return replica + " drops both."
	case basis == evidence.ByTimestamp:
		return "The timestamp decides: " + loser.label + " is dropped."
	case basis != evidence.ByVectors: // a tie-break, or the order of arrival
		return c.describeWinner(basis, winner.WrittenVersion)
	}

	// The vectors have decided. They can mislead: a reused counter covers a version that the writer never saw.
	isReallyNewer := c.replaces(winner.WrittenVersion, loser.WrittenVersion)
	switch {
	case !isReallyNewer:
		return replica + " drops " + loser.label + "."
	case choice.keepsHeld:
		return "Older: ignore " + loser.label + "."
	}
	return "Newer: " + winner.label + " replaces " + loser.label + "."
}

// describeKeepingBoth returns the caption for a replica that keeps both the version that it held and the version
// that arrived.
func (c *keyChart) describeKeepingBoth(choice *comparison, held, arrived comparedVersion) string {
	m := choice.merge
	breaksMergeRule := m.Basis == evidence.ByDeviation // on the user's command
	hasCompared := m.Basis != evidence.ByArrival       // rather than just storing the last object to arrive
	messageHasBoth := m.Arrived.Has(m.Held)            // as siblings

	switch {
	case breaksMergeRule:
		return c.name(choice.by) + " keeps both all the same."
	case hasCompared && areVisiblyConcurrent(held, arrived):
		return "Concurrent: keep both."
	case messageHasBoth:
		return "The incoming version has both."
	}
	return c.name(choice.by) + " cannot tell, and keeps both."
}

// areVisiblyConcurrent reports whether a caption may call two versions concurrent. They must really be concurrent,
// and the vectors that the chart shows must not suggest that one version is newer.
func areVisiblyConcurrent(a, b comparedVersion) bool {
	if !areConcurrent(a.WrittenVersion, b.WrittenVersion) {
		return false
	}

	// Usually each vector is ahead in some counter, as with [1 0] and [0 1].
	if a.clock.Concurrent(b.clock) {
		return true
	}

	// [2 0] looks newer than [1 0]. But if write 2 was made without seeing write 1, the chart shows it as
	// [0 0]+A:2, whose bracket does not cover write 1.
	if a.skipsWrite() || b.skipsWrite() {
		return true
	}

	// Some stores keep one shared vector for all siblings. A higher counter in it may come from another
	// sibling, so it does not suggest that this version is newer either.
	return a.isShared || b.isShared
}

// describeWinner says why a version has won a merge that vectors did not decide, or else returns "".
func (c *keyChart) describeWinner(b evidence.Basis, winner *evidence.WrittenVersion) string {
	switch b {
	case evidence.ByTimestamp:
		return winner.Value + " has the later timestamp."
	case evidence.ByTombstone:
		return "The timestamps tie, and a tombstone wins."
	case evidence.ByCoordinator:
		return "The timestamps tie: " + winner.Value + " wins, as its coordinator " + c.name(winner.Coordinator) + " sorts last."
	case evidence.ByValue:
		return "The timestamps tie: " + winner.Value + " wins, as it sorts last."
	case evidence.ByArrival:
		return "The order of arrival decides: " + winner.Value + " wins."
	}
	return ""
}

// compareRow returns two counters with the sign between them. The greater one is lit.
func compareRow(name chart.Span, a, b string, order int) []chart.Text {
	tones := [3][2]chart.Tone{{chart.Plain, chart.Lit}, {chart.Faint, chart.Faint}, {chart.Lit, chart.Plain}}[order+1]
	sign := chart.Say(max(tones[0], tones[1]), [3]string{"<", "=", ">"}[order+1])
	return []chart.Text{{name}, chart.Say(tones[0], a), sign, chart.Say(tones[1], b)}
}
