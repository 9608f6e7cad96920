package primarybackup

import (
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/internal/persistent"
)

// The kinds of facts that the properties read.
const (
	factElected   = "elected"   // the authority chose the leader of an epoch
	factInSync    = "in-sync"   // the authority announced the ISR
	factJoined    = "joined"    // a member entered the ISR; with the epoch of its copy
	factLeads     = "leads"     // the node became leader of an epoch; with its log
	factCommitted = "committed" // the node learned that the record at an offset is committed
	factAcked     = "acked"     // the leader acknowledged the record at an offset
	factTruncated = "truncated" // the node truncated its log at an offset; with the removed records
	factFenced    = "fenced"    // the node rejected a sender of an old epoch
	factServed    = "served"    // the node served a read; with the client's epoch and its own
	factRefused   = "refused"   // the node refused a request; with the reason
)

// factKinds declares the events that nodes record for the properties to check, with the text that shows each.
//
// Says describes one event, and Done completes "nothing was ...". Headline, Reason and Mark present a key moment.
// Decision labels the step's quorum in the network view, so "committed" appears there when a write is acknowledged,
// and not each time that another node learns of the commit.
func factKinds() []engine.FactKind {
	return []engine.FactKind{
		{ID: factElected, Glyph: "♛", Milestone: true, Says: "epoch {key} is led by {value}"},
		{ID: factInSync, Milestone: true, Says: "in sync in configuration {key}: {value}"},
		{ID: factJoined, Says: "admitted, with its previous epoch: {value}"},
		{ID: factLeads, Says: "{node} leads epoch {key} with the log {value}"},
		{ID: factCommitted, Done: "committed", Says: "{node} knows that {value} is committed, at {key}"},
		{ID: factAcked, Done: "acknowledged", Glyph: "★", Milestone: true, Decision: "committed",
			Says: "acknowledged: {value} at offset {key}", Predicate: "acknowledged"},
		{ID: factTruncated, Glyph: "✂", Milestone: true, Says: "{node} truncates its log at offset {key}, dropping {value}",
			Headline: "{node} truncates its log at offset {key}.",
			Reason:   "It drops {value}, to be sure that it holds nothing that its leader lacks.", Mark: "truncate"},
		{ID: factFenced, Glyph: "⊘", Milestone: true, Says: "{node} refuses {value}, which is still in epoch {key}"},
		{ID: factServed, Done: "read", Says: "{node}, in epoch {value}, answers a read of epoch {key}"},
		{ID: factRefused, Says: "{node} refuses the request {key}: {value}"},
	}
}

const (
	replicationSources = "PacificA; Kafka documentation, Design, Replication; The Google File System §3.1; Apache Hadoop, " +
		"DataStreamer; RabbitMQ 3.13, Classic Queue Mirroring"
	ackSources = "Kafka documentation, Design, Replication; The Google File System §3.1; Apache Hadoop, " +
		"DataStreamer; RabbitMQ 3.13, Classic Queue Mirroring"
)

// properties declares the invariants, then the reachability properties. Package presets adds those
// that check the client history.
func (s *settings) properties() []engine.Property {
	return append(s.invariants(), s.reachability()...)
}

// invariants declares the safety properties.
func (s *settings) invariants() []engine.Property {
	return []engine.Property{
		{ID: "ACK-DURABLE", Name: "acknowledged records survive", Breach: "a lost write", Source: ackSources,
			Statement: "Every leader of a later epoch has every record that was acknowledged.",
			Reads:     []string{factLeads, factAcked}, OnFact: s.checkAckDurable},
		{ID: "AGREE", Name: "one record per offset", Breach: "a conflicting commit", Source: replicationSources,
			Statement: "No two members consider different records committed at the same offset.",
			Reads:     []string{factCommitted}, OnFact: checkAgreement},
		{ID: "PREFIX", Name: "committed stays", Breach: "a forgotten commit", Source: replicationSources,
			Statement: "The records that a member knows to be committed remain a prefix of its log, unless it loses its disk.",
			OnNode:    checkCommittedPrefix},
		{ID: "PRIMARY-ORDER", Name: "primary order", Breach: "a write out of order",
			Source:    "KIP-101; The Google File System §3.1; Apache Hadoop, DataStreamer; RabbitMQ 3.13, Classic Queue Mirroring",
			Statement: "No member appends a record from one leader after a record from a later leader.", OnNode: checkPrimaryOrder},
		{ID: "ONE-LEADER-PER-EPOCH", Name: "one leader per epoch", Source: replicationSources,
			Statement: "No two members lead the same epoch.", Reads: []string{factLeads}, OnFact: checkOneLeader},
		{ID: "EPOCH-CURRENT", Name: "only current copies", Breach: "a stale copy in use",
			Source: "The Google File System §4.5; KIP-320; Apache Hadoop, BlockManager",
			Statement: "No member counts as in sync with a copy older than the authority's epoch, " +
				"and none answers a client from a copy older than the epoch that the client knows.",
			Reads: []string{factJoined, factServed}, OnFact: checkEpochCurrent},
		{ID: "IN-SYNC-HAS-ALL", Name: "in sync means complete", Breach: "an incomplete copy", Source: replicationSources,
			Statement: "Every member that the authority counts as in sync has every record that was acknowledged.",
			OnWorld:   s.checkInSyncHasAll, AtRest: true},
		{ID: "SAME-COPIES", Name: "copies are identical", Breach: "a diverged copy",
			Source:    "The Google File System §2.7; Apache Hadoop, DataStreamer",
			Statement: "No two members in sync hold different records at the same offset.", OnWorld: s.checkSameCopies, AtRest: true},
		{ID: "ONCE", Name: "no duplicate records", Breach: "a duplicate", Source: "The Google File System §2.7",
			Statement: "No record appears twice in one log.", OnNode: checkNoDuplicates},
	}
}

func (s *settings) reachability() []engine.Property {
	some := func(id, name, statement string, kind string, reached func(engine.Fact) bool) engine.Property {
		return engine.Property{ID: id, Name: name, Statement: statement, Source: ackSources, Sometimes: true, Reads: []string{kind},
			OnFact: func(_ engine.Facts, f engine.Fact) engine.Verdict {
				if reached(f) {
					return engine.Holds()
				}
				return engine.Verdict{}
			}}
	}
	every := func(engine.Fact) bool { return true }
	return []engine.Property{
		some("SOME-ACKED", "a record is acknowledged", "Some record is acknowledged.", factAcked, every),
		some("SOME-LEADER", "the leader changes", "Some later epoch has a leader.", factLeads,
			func(f engine.Fact) bool { return f.Key != "1" }),
		some("SOME-OUT", "a member is removed", "Fewer than all members are in sync.", factInSync, func(f engine.Fact) bool {
			return len(strings.Fields(f.Value)) < len(s.members)
		}),
		some("SOME-BACK", "a member is readmitted", "A member that was removed is in sync again.", factJoined, every),
		some("SOME-CUT", "a log is truncated", "Some member truncates its log.", factTruncated, every),
		some("SOME-FENCED", "an old epoch is refused", "Some member refuses a request from an old epoch.", factFenced, every),
		some("SOME-TOO-FEW", "too few are in sync", "A record is refused because too few members are in sync.",
			factRefused, func(f engine.Fact) bool { return f.Value == "too-few-in-sync" }),
	}
}

// mootProperties returns the IDs of the reachability properties that these settings rule out.
func (s *settings) mootProperties() (ids []string) {
	if s.minInSync == 1 { // the leader alone is enough
		ids = append(ids, "SOME-TOO-FEW")
	}
	if s.replacement == "never" {
		ids = append(ids, "SOME-BACK")
	}
	if len(s.members) == 1 {
		ids = append(ids, "SOME-OUT", "SOME-BACK", "SOME-CUT", "SOME-FENCED")
	}
	return ids
}

// checkAckDurable checks that leaders of later epochs start with every acknowledged record. The two
// facts may occur in either order.
func (s *settings) checkAckDurable(before engine.Facts, fresh engine.Fact) engine.Verdict {
	if fresh.Kind == factLeads {
		return s.checkLeaderHasAll(before, fresh, before.Of(factAcked))
	}
	if parseRecord(fresh.Value).epoch >= lastEpoch.Over(before) {
		return engine.Verdict{}
	}
	for leads := range before.Of(factLeads) {
		if v := s.checkLeaderHasAll(before, leads, slices.Values([]engine.Fact{fresh})); v.State == engine.Broken {
			return v
		}
	}
	return engine.Holds()
}

// checkLeaderHasAll checks that a new leader has the records that were acknowledged in earlier epochs. If there
// are no such records, the property is untested. acks are newest first, and a violation names the oldest that is
// missing: the newest ack may not have reached its client, which then sends the record again. The facts do not say
// whether any ack has arrived, so the violation also names its sender.
func (s *settings) checkLeaderHasAll(before engine.Facts, election engine.Fact, acks iter.Seq[engine.Fact]) engine.Verdict {
	leaderEpoch, _ := strconv.Atoi(election.Key)
	var leaderLog []string // parsed on first use

	verdict := engine.Verdict{State: engine.Untested}
	for ack := range acks {
		acked := parseRecord(ack.Value)
		if acked.epoch >= leaderEpoch {
			continue
		}
		if leaderLog == nil {
			leaderLog = strings.Fields(election.Value)
		}

		offset, _ := strconv.Atoi(ack.Key)
		hasRecord := offset < len(leaderLog) && leaderLog[offset] == ack.Value
		if !hasRecord && s.isSteady && hasLedAfter(before, ack.Node, leaderEpoch) {
			continue // a resent record may be acknowledged long after its own epoch
		}
		if !hasRecord {
			why := fmt.Sprintf("%s was acknowledged by %s, but %s leads epoch %s without it", acked.value, ack.Node, election.Node, election.Key)
			verdict = breaksAt(offset, acked, subject.Lost, why)
		} else if verdict.State != engine.Broken {
			verdict = engine.Holds()
		}
	}
	return verdict
}

// hasLedAfter reports whether a member has led an epoch after the given one.
func hasLedAfter(facts engine.Facts, id engine.NodeID, epoch int) bool {
	return slices.ContainsFunc(slices.Collect(facts.Of(factLeads)), func(leads engine.Fact) bool {
		led, _ := strconv.Atoi(leads.Key)
		return leads.Node == id && led > epoch
	})
}

// lastEpoch finds the highest epoch that a member has led.
var lastEpoch = &engine.FactFold[int]{Kind: factLeads, Add: func(last int, f engine.Fact) int {
	epoch, _ := strconv.Atoi(f.Key)
	return max(last, epoch)
}}

func checkAgreement(before engine.Facts, fresh engine.Fact) engine.Verdict {
	verdict := engine.Verdict{}
	for f := range before.With(factCommitted, fresh.Key) {
		if f.Value != fresh.Value && f.Node == fresh.Node {
			return engine.Breaks(fmt.Sprintf("%s considered %s committed, but now has %s",
				f.Node, f.Value, fresh.Value)).At("at offset " + fresh.Key)
		}
		if f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("%s considers %s committed, but %s has %s", f.Node,
				f.Value, fresh.Node, fresh.Value)).At("at offset " + fresh.Key)
		}
		verdict = engine.Holds()
	}
	return verdict
}

// checkCommittedPrefix checks that a member keeps the records that it knew to be committed, unless
// it has lost its copy.
func checkCommittedPrefix(id engine.NodeID, before, after engine.Node) engine.Verdict {
	was, ok := before.(member)
	if !ok || was.committed == 0 {
		return engine.Verdict{State: engine.Untested}
	}

	now := after.(member)
	hasLostCopy := now.epoch == 0                                                             // the epoch is stored with the copy, and starts at 1
	hasDiscardedCopy := now.inPlace && len(now.log) == 0 && now.corrections.Has("new-copies") // as a stale copy in GFS is deleted
	if hasLostCopy || hasDiscardedCopy {
		return engine.Verdict{State: engine.Untested}
	}

	if kept := persistent.CommonPrefix(was.log, now.log); kept < was.committed {
		return engine.Breaks(fmt.Sprintf("%s has lost %s, which it knew to be committed", id, was.log[kept:was.committed].describe()))
	}
	return engine.Holds()
}

func checkPrimaryOrder(id engine.NodeID, before, after engine.Node) engine.Verdict {
	was, ok := before.(member)
	if !ok || len(was.log) == 0 {
		return engine.Verdict{}
	}
	latest, log := was.index.prefix(len(was.log)).highest, after.(member).log
	verdict := engine.Verdict{}
	for offset := persistent.CommonPrefix(was.log, log); offset < len(log); offset++ {
		r := log[offset]
		if (offset < len(was.log) && was.log[offset] == r) || r.epoch == 0 {
			continue
		}
		if r.epoch < latest.epoch {
			return engine.Breaks(fmt.Sprintf("%s appends %s, at offset %d, after %s", id, r, offset, latest))
		}
		verdict, latest = engine.Holds(), r
	}
	return verdict
}

func checkOneLeader(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factLeads, fresh.Key) {
		if f.Node != fresh.Node {
			return engine.Breaks(fmt.Sprintf("%s and %s both lead epoch %s", f.Node, fresh.Node, fresh.Key))
		}
	}
	return engine.Holds()
}

// checkEpochCurrent checks that a member that joins the ISR or serves a read has a copy at least as
// new as the epoch of the authority or the client.
func checkEpochCurrent(_ engine.Facts, fresh engine.Fact) engine.Verdict {
	id, own := fresh.Node, fresh.Value
	if fresh.Kind == factJoined {
		words := strings.Fields(fresh.Value)
		id, own = engine.NodeID(words[0]), words[1]
	}
	known, _ := strconv.Atoi(fresh.Key)
	switch epoch, _ := strconv.Atoi(own); {
	case epoch >= known:
		return engine.Holds()
	case fresh.Kind == factJoined:
		return engine.Breaks(fmt.Sprintf("the authority counts %s as in sync in epoch %d, but its copy is from epoch %d", id, known, epoch))
	default:
		return engine.Breaks(fmt.Sprintf("%s answered a client that knows of epoch %d from a copy of epoch %d", id, known, epoch))
	}
}

// checkInSyncHasAll checks that every in-sync member has every acknowledged record, so that any of them may lead
// next. Members that are down are checked too, and an unflushed record counts as present.
func (s *settings) checkInSyncHasAll(w *engine.World) engine.Verdict {
	acked := ackedRecords.Over(w.Facts())
	if acked == nil {
		return engine.Verdict{State: engine.Untested}
	}

	inSync := w.Node(s.authority).(authority).conf.inSync
	for _, id := range s.idsOf(inSync) {
		m := w.Node(id).(member)
		if missing := acked.findMissing(m); missing != nil {
			return engine.Breaks(fmt.Sprintf("%s counts as in sync, but lacks the acknowledged %s at offset %d",
				id, missing.record.value, missing.offset))
		}
	}
	return engine.Holds()
}

// ackedList is a linked list of the acknowledged records, newest first.
type ackedList struct {
	record record
	offset int
	prev   *ackedList
	end    int             // the length of a log that has them all
	found  persistent.Memo // the digests of the logs, up to end, that are known to have them all
}

var ackedRecords = &engine.FactFold[*ackedList]{Kind: factAcked, Add: func(prev *ackedList, f engine.Fact) *ackedList {
	offset, _ := strconv.Atoi(f.Key)
	l := &ackedList{record: parseRecord(f.Value), offset: offset, prev: prev, end: offset + 1}
	if prev != nil {
		l.end = max(l.end, prev.end)
	}
	return l
}}

// findMissing returns the newest record that m's log lacks, or nil.
func (l *ackedList) findMissing(m member) *ackedList {
	for a := l; a != nil && !a.wasFoundIn(m); a = a.prev {
		if a.offset >= len(m.log) || !m.log[a.offset].matches(a.record) {
			return a
		}
	}
	if !l.wasFoundIn(m) {
		l.found.Store(m.index.prefix(l.end).digest, nil)
	}
	return nil
}

func (l *ackedList) wasFoundIn(m member) (found bool) {
	if l.end <= len(m.log) {
		_, found = l.found.Load(m.index.prefix(l.end).digest)
	}
	return found
}

// checkSameCopies compares, offset by offset, the logs of the in-sync members that are aligned with
// the current epoch.
func (s *settings) checkSameCopies(w *engine.World) engine.Verdict {
	a, verdict := w.Node(s.authority).(authority), engine.Verdict{}
	var seen []member
	for _, id := range s.idsOf(a.conf.inSync) {
		m := w.Node(id).(member)
		if m.epoch != a.conf.epoch || !m.aligned {
			continue
		}
		for _, other := range seen {
			n := min(len(m.log), len(other.log))
			if m.index.prefix(n).digest != other.index.prefix(n).digest {
				offset := persistent.CommonPrefix(m.log, other.log)
				why := fmt.Sprintf("%s has %s but %s has %s", other.id, other.log[offset], id, m.log[offset])
				return breaksAt(offset, record{}, "the copies differ", why).At(fmt.Sprint("at offset ", offset))
			}
			if n > 0 {
				verdict = engine.Holds()
			}
		}
		seen = append(seen, m)
	}
	return verdict
}

// checkNoDuplicates checks that no record appears twice in a member's log, as it can after a client's retry.
func checkNoDuplicates(id engine.NodeID, _, after engine.Node) engine.Verdict {
	m, ok := after.(member)
	if !ok || len(m.log) == 0 {
		return engine.Verdict{State: engine.Untested}
	}

	if value := m.firstDuplicate(); value != "" {
		offset := len(m.log) - 1
		for m.log[offset].value != value {
			offset--
		}
		return breaksAt(offset, record{value: value}, "a duplicate", fmt.Sprintf("%s has %s twice in its log", id, value))
	}
	return engine.Holds()
}

// breaksAt is engine.Breaks for a violation that concerns the records at an offset, which the picture marks. It marks
// only those with the value and the epoch of like, as far as these are set.
func breaksAt(offset int, like record, fault, why string) engine.Verdict {
	verdict := engine.Breaks(why)
	verdict.Evidence = subject.WrongEntries{First: offset + 1, Last: offset + 1, Text: like.value, Term: like.epoch, Fault: fault}
	return verdict
}
