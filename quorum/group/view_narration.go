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
		cause = prose.List(m.idsOf(dropped)) + " did not keep up, or went down. "
	}
	effect := "From now on, " + string(m.id) + " waits only for this set before it commits a record"
	if m.conf.inSync.Size() < m.minInSync {
		effect = "The set is below its minimum size, " + strconv.Itoa(m.minInSync) + ", so " + string(m.id) + " refuses new records"
	}
	fx.Why("config-leader", m.conf.number(), m.formatSet(m.conf.inSync), cause+effect)
}
