package group

import (
	"strconv"

	"synod/engine"
	"synod/internal/prose"
)

// This file narrates the steps whose sentences say who is waiting for whom. A remark is an optional
// sentence, with the space that joins it to its template.

// explainAppend narrates that the leader appends a client's record, and whom the client has to wait for. The
// record must not be in the log yet.
func (m member) explainAppend(client engine.NodeID, r record, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	remark := ""
	if others := m.effectiveISR() &^ m.setOf(m.id); others != 0 && m.waitForAll {
		remark = " " + string(client) + " has to wait until " + r.value + " has reached " + prose.List(m.idsOf(others)) + " too."
	}
	fx.Why("append", r.value, strconv.Itoa(len(m.log)), r.String(), string(client), remark)
}

// explainPosition narrates what the leader has learned from a follower's fetch or ack, and which records the
// follower lacks.
func (m member) explainPosition(from engine.NodeID, b position, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	rule := "count-position"
	if b.ack {
		rule = "count-ack"
	}
	reply := "no new records"
	if b.end < len(m.log) {
		reply = m.log[b.end:].describe()
	}
	fx.Why(rule, string(from), strconv.Itoa(b.end), strconv.Itoa(len(m.log)), m.log[:b.end].describeExtent(), m.uncommittedRemark(), reply)
}

// uncommittedRemark names the followers that hold up the first record that cannot be committed yet.
func (m member) uncommittedRemark() string {
	offset := max(m.minLogEnd(), m.committed)
	if offset >= len(m.log) {
		return ""
	}

	var lacking set
	for _, id := range m.idsOf(m.effectiveISR() &^ m.setOf(m.id)) {
		if m.logEnds[m.indexOf(id)] <= offset {
			lacking |= m.setOf(id)
		}
	}
	return m.waitingRemark(lacking, offset)
}

// explainInPlaceAck narrates that a member has written the record at offset, and which members have yet to do so.
func (m member) explainInPlaceAck(from engine.NodeID, offset int, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	var lacking set
	for _, w := range m.pending {
		if w.offset == offset {
			lacking = m.conf.inSync &^ w.writtenBy
		}
	}
	fx.Why("applied", string(from), strconv.Itoa(offset), m.waitingRemark(lacking, offset))
}

// waitingRemark returns a sentence to append to a caption: " R1 still waits for R3 to acknowledge tea." It returns
// "" if no member lacks the record at offset.
func (m member) waitingRemark(lacking set, offset int) string {
	if lacking == 0 {
		return ""
	}
	return " " + string(m.id) + " still waits for " + prose.List(m.idsOf(lacking)) + " to acknowledge " + m.log[offset].value + "."
}

// explainElection narrates the outcome of an election with the given rule of rules.txt. before is the previous
// configuration, and leader is "" if no member could be elected.
func (a authority) explainElection(rule string, leader engine.NodeID, before config, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	remark := ""
	if before.leader != "" && a.lost&a.setOf(before.leader) != 0 {
		remark = string(before.leader) + " has been silent for too long. "
	}
	fx.Why(rule, string(leader), strconv.Itoa(a.conf.epoch), a.formatSet(before.inSync), a.formatSet(a.lost), a.formatSet(a.conf.inSync), remark)
}

// explainRestart narrates that the member restarts, and what its disk holds.
func (m member) explainRestart(fx *engine.Effects) {
	clause := ""
	if hasNoCopy := m.epoch == 0 && len(m.log) == 0; hasNoCopy {
		clause = " with an empty disk"
	}
	fx.Why("member-back", strconv.Itoa(m.epoch), m.log.String(), clause)
}

// explainNewInSync narrates why the leader's in-sync set has changed from before, and what that means for new
// records.
func (m member) explainNewInSync(before set, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	cause := ""
	if dropped := before &^ m.conf.inSync; dropped != 0 {
		cause = prose.List(m.idsOf(dropped)) + prose.Plural(dropped.Size(), " was", " were") + " too slow, or unreachable. "
	}
	effect := "From now on, " + m.describeCommitRule(m.id, m.conf.inSync)
	fx.Why("config-leader", m.conf.number(), m.formatSet(m.conf.inSync), cause+effect)
}

// describeCommitRule returns a clause on how a leader with the given in-sync set treats a new record.
func (s *settings) describeCommitRule(leader engine.NodeID, inSync set) string {
	followers := s.idsOf(inSync &^ s.setOf(leader))
	switch {
	case inSync.Size() < s.minInSync:
		return string(leader) + " refuses writes, because it needs " + strconv.Itoa(s.minInSync) + " members in sync"
	case len(followers) == 0:
		return string(leader) + " commits each record alone, without waiting for a second copy"
	}
	return string(leader) + " commits a record when it has reached " + prose.List(followers)
}

// explainAck narrates that the leader acknowledges an append, and which members it has waited for.
func (m member) explainAck(w pendingAppend, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	acked := m.log[w.offset]
	inSync := m.effectiveISR()
	reason := "Every member in sync (" + m.formatSet(inSync) + ") has stored it. That is required because any of them may take over"
	if inSync.Size() == 1 {
		reason = string(m.id) + " counts no other member as in sync, so it waits for no second copy"
	}
	fx.Why("acknowledge", w.id, acked.String(), strconv.Itoa(w.offset), m.formatSet(inSync), clientOf(w.id), acked.value, reason)
}

// explainLag narrates that the leader asks to remove a slow follower, which would leave the given members in sync.
func (m member) explainLag(follower engine.NodeID, remaining set, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	symptom := "lacks nothing so far, but has been silent for too long"
	if end := m.logEnds[m.indexOf(follower)]; end < len(m.log) {
		symptom = "has not acknowledged " + m.log[end].value + " in time"
	}
	fx.Why("ask-authority", string(follower), m.formatSet(remaining), symptom)
}
