package view

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/internal/prose"
	"synod/quorum/internal/check"
	"synod/quorum/internal/evidence"
	"synod/quorum/internal/wording"
	"synod/quorum/version"
)

// This file argues why a get has found or missed the write before it.

// finds reports whether o has the version of a write, or one that was written over it. An older version
// with a later timestamp does not count.
func (c *keyChart) finds(o version.Object, write *requestRecord) bool {
	if o.Empty() {
		return write.op.Name == "delete" && !c.cluster.Tombstones
	}
	return slices.ContainsFunc(versionsIn(c.lineage, o), func(v *evidence.WrittenVersion) bool {
		return v.Op == write.op.ID || c.replaces(v, write.version) || (!c.areRivals(write.version, v) && v.Index > write.version.Index)
	})
}

// judgeRead returns the verdict on whether a get has found the write that had finished before it.
func (c *keyChart) judgeRead(write, read *requestRecord) chart.Forms {
	found := wording.ListWords(read.object.Live())
	switch {
	case read.op.Outcome != engine.OK:
		return nil
	case read.isStaleRead():
		tone := c.staleTone(read)
		name := "Stale read"
		if read.outdated.kind == overruledDelete {
			name = "Outdated read"
		}
		return chart.Forms{
			chart.SayViolated(tone, fmt.Sprintf("%s: %s gets %s, although the %s had finished.",
				name, c.name(read.op.Client), found, wording.NameWrite(writtenValue(read.missed)))),
			chart.SayViolated(tone, name+": "+found+"."),
		}
	case read.outdated == nil && c.finds(read.object, write):
		return chart.Forms{chart.Say(chart.Good, "✓ The get returns "+found+": it is not stale.")}
	}
	return nil
}

// staleTone returns the colour of a stale get, which is a violation only if the run's properties say so.
func (c *keyChart) staleTone(read *requestRecord) chart.Tone {
	if read.missed.Name == "delete" {
		return c.toneOf(check.NoResurrectID)
	}
	return c.toneOf(check.NoStaleReadID)
}

// explainRead says where the quorums of a write and a later get meet, and whether they had to.
func (c *keyChart) explainRead(write, read *requestRecord) []chart.Forms {
	if write.quorum == nil || read.quorum == nil {
		return noteCause(read)
	}
	g := wording.OverlapOf(c.cluster.Settings, &write.quorum.Operation, &read.quorum.Operation)
	if write.quorum.Epoch != read.quorum.Epoch {
		g = wording.Guarantee{Reason: "their coordinators used different rings"}
	}
	both := overlap(write, read)
	names := prose.List(prose.FormatEach(both, c.name)) + prose.Plural(len(both), " is", " are")
	writeQuorum := write.version.Value + "'s write quorum"
	if write.op.Name == "delete" {
		writeQuorum = "the delete's write quorum"
	}
	readQuorum := c.name(read.op.Client) + "'s read quorum"
	what, why := names+" in both "+writeQuorum+" and "+readQuorum, ""
	switch {
	case len(both) == 0:
		what, why = readQuorum+" and "+writeQuorum+" share no node", "Nothing makes them overlap: "+g.Reason+"."
	case !slices.ContainsFunc(both, func(id engine.NodeID) bool { return c.finds(read.parts[c.history.index(id)].object, write) }):
		what, why = what+", but did not reply with that write", cmp.Or(c.describePurge(write, both), c.describeDrop(write))
	case !c.finds(read.quorum.Object, write) && isDelete(write.op) && !c.cluster.Tombstones:
		why = "But the delete left no tombstone, so it cannot win the merge."
	case !c.finds(read.quorum.Object, write):
		why = "But the merge of the replies dropped that write."
	case g.MustOverlap:
		why = g.Reason + ", so they must overlap."
	default:
		why = "They happen to overlap: " + g.Reason + "."
	}
	if read.outdated != nil && read.outdated.missed != nil {
		why = read.cause // the caption has the same
	}
	claim := chart.Say(chart.Strong, what+".")
	return []chart.Forms{{claim.And(chart.Plain, why), claim}}
}

// noteCause returns a note with the cause for which a get is outdated, or nil if none is known.
func noteCause(read *requestRecord) []chart.Forms {
	if read.cause == "" {
		return nil
	}
	return []chart.Forms{{chart.Say(chart.Plain, read.cause)}}
}

// describePurge says which of the nodes have purged the tombstone of a write, or returns "".
func (c *keyChart) describePurge(write *requestRecord, nodes []engine.NodeID) string {
	if write.op.Name != "delete" {
		return ""
	}

	purgers := c.cluster.listPurgers(c.w, nodes, c.history.key, c.cluster.recordOf(c.w, write.op))
	if purgers == nil {
		return ""
	}
	return prose.List(prose.FormatEach(purgers, c.name)) + " had purged the tombstone."
}

// overlap returns the nodes that are in the quorums of both requests.
func overlap(a, b *requestRecord) []engine.NodeID {
	return slices.DeleteFunc(a.members(), func(id engine.NodeID) bool { return !b.counts(id) })
}

// staleGet returns the get that the chart is about if that was stale, or else the latest of the shown gets that
// was, or nil.
func (c *keyChart) staleGet() *requestRecord {
	if r := c.history.find(c.About); r != nil && r.missed != nil && slices.Contains(c.ofKey, r) {
		return r
	}
	for _, r := range slices.Backward(c.ofKey[max(0, len(c.ofKey)-maxColumns):]) {
		if r.missed != nil && c.Observes() {
			return r
		}
	}
	return nil
}

// findFailedPutRead returns the latest of the shown gets that has returned the value of a failed put, and that put.
// Both are nil unless the run has violated "failed means failed", and the table has no outdated get to explain.
func (c *keyChart) findFailedPutRead() (put, get *requestRecord) {
	if !c.Observes() || c.toneOf("HONEST") != chart.Bad {
		return nil, nil
	}
	if read := c.explainedRead(); read != nil && read.outdated != nil {
		return nil, nil
	}

	for _, get := range slices.Backward(c.recentRequests()) {
		if get.op.Name != "get" {
			continue
		}
		for _, put := range slices.Backward(c.ofKey) {
			hadFailed := put.op.Name == "put" && put.op.Outcome == engine.Failed && put.op.HappensBefore(get.op)
			if hadFailed && slices.Contains(strings.Fields(get.op.Value), put.op.Args[1]) {
				return put, get
			}
		}
	}
	return nil, nil
}

// staleEvidence returns the quorums of a stale get and of the put that it has missed, and its client.
func staleEvidence(write, read *requestRecord) (marks []chart.Mark) {
	for i, members := range [][]engine.NodeID{write.members(), read.members(), overlap(write, read), {read.op.Client}} {
		for _, id := range members {
			marks = append(marks, chart.Mark{Node: string(id), Text: [...]string{"write quorum", "read quorum", "in both quorums", "stale read"}[i]})
		}
	}
	return marks
}

// explainedRead returns an outdated get, or else one that has a quorum: the first that is or follows the request that
// the chart is about, or else the latest. It may be nil. In a brief table, a newer request ends the explanation.
func (c *keyChart) explainedRead() *requestRecord {
	hasJustReturned := func(r *requestRecord) bool { return r.outdated != nil && r.op.ID == c.w.History().Last().ID }
	if i := slices.IndexFunc(c.ofKey, hasJustReturned); i >= 0 && c.About == "" && c.Observes() {
		return c.ofKey[i]
	}
	if stale := c.staleGet(); stale != nil {
		return stale
	}
	if about := c.history.find(c.About); about != nil {
		for _, r := range c.ofKey {
			if r.op.Name == "get" && r.quorum != nil && (r == about || c.history.writeBefore(r) == about) {
				return r
			}
		}
		return nil
	}

	for _, r := range slices.Backward(c.recentRequests()) {
		if r.op.Name == "get" && r.quorum != nil {
			return r
		}
		if c.Brief {
			break
		}
	}
	return nil
}

// writeBefore returns the put that a get has missed, or else the latest that had finished when it began. Of puts that
// overlap in time, it prefers one that the result lacks, and then one whose value is the whole result. Either may be nil.
func (h *storeHistory) writeBefore(read *requestRecord) *requestRecord {
	if read == nil {
		return nil
	}
	if read.outdated != nil && read.outdated.missed != nil {
		return h.find(read.outdated.missed.ID)
	}

	var latest, returned *requestRecord
	for _, r := range slices.Backward(h.requests) {
		isFinishedWrite := r.writtenAt > 0 && r.quorum != nil && r.op.Outcome == engine.OK
		if !isFinishedWrite || r.key() != read.key() || !r.op.HappensBefore(read.op) {
			continue
		}

		latest = cmp.Or(latest, r)
		if read.quorum == nil || r.op.HappensBefore(latest.op) {
			break
		}

		result := read.quorum.Object
		if !h.cluster.Scheme.Merge(result, r.quorum.Object).Equal(result) {
			return r
		}
		if r.quorum.Value == result.Values() {
			returned = cmp.Or(returned, r)
		}
	}
	return cmp.Or(returned, latest)
}
