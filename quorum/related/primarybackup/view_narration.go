package primarybackup

import (
	"strconv"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/engine/declare/subject"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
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

// explainPosition narrates that a follower has reported the end of its log to the leader m, in a fetch or an ack.
// For example: "R1 hears that R2 has everything up to pear." For a fetch, it also names the records sent in reply.
func (m member) explainPosition(follower engine.NodeID, report position, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	captionID := "count-position" // for a fetch
	if report.ack {
		captionID = "count-ack"
	}

	followerLogEnd := strconv.Itoa(report.end)
	leaderLogEnd := strconv.Itoa(len(m.log))
	copiedRecords := m.log[:report.end].describeExtent() // "everything up to pear"
	stillWaitingRemark := m.uncommittedRemark()          // " R1 still waits for R3 to acknowledge tea."
	missingRecords := "no new records"
	if report.end < len(m.log) {
		missingRecords = m.log[report.end:].describe()
	}

	// Both captions take the same arguments, and each uses those that it needs.
	fx.Why(captionID, string(follower), followerLogEnd, leaderLogEnd, copiedRecords, stillWaitingRemark, missingRecords)
}

// uncommittedRemark returns a sentence about the first record that the leader m cannot commit yet: " R1 still waits
// for R3 to acknowledge tea." It returns "" if there is no such record.
func (m member) uncommittedRemark() string {
	// A record can be committed once it is in every in-sync log, so the first blocked record is at the end of
	// the shortest log. Records that are committed already wait for no follower, so skip those.
	blockedOffset := max(m.minLogEnd(), m.committed)
	if blockedOffset >= len(m.log) || m.inPlace { // in-place writes are not committed in order
		return ""
	}

	var laggingFollowers set // a bit set
	for _, id := range m.idsOf(m.effectiveISR()) {
		isFollower := id != m.id
		reportedLogEnd := m.logEnds[m.indexOf(id)]
		if isFollower && reportedLogEnd <= blockedOffset {
			laggingFollowers |= m.setOf(id)
		}
	}
	return m.waitingRemark(laggingFollowers, blockedOffset)
}

// explainInPlaceAck narrates that a member has written the record at offset, and which members have yet to do so.
func (m member) explainInPlaceAck(from engine.NodeID, offset int, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	var lacking set
	for _, w := range m.pending {
		if w.offset == offset {
			lacking = m.effectiveISR() &^ w.writtenBy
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
	fx.Why(rule, string(leader), strconv.Itoa(a.conf.epoch), a.formatSet(before.inSync),
		a.formatSet(a.lost), a.formatSet(a.conf.inSync), remark)
}

// explainRestart narrates that the member restarts, and what its disk holds.
func (m member) explainRestart(fx *engine.Effects) {
	clause := ""
	if m.epoch == 0 && len(m.log) == 0 {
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
	fx.Why("config-leader", m.conf.number(), m.formatInOrder(m.id, m.conf.inSync), cause+effect)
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
	reason := "Every member in sync (" + m.formatInOrder(m.id, inSync) +
		") has stored it. That is required because any of them may take over"
	if inSync.Size() == 1 {
		reason = string(m.id) + " counts no other member as in sync, so it waits for no second copy"
	}
	fx.Why("acknowledge", w.id, acked.String(), strconv.Itoa(w.offset), m.formatInOrder(m.id, inSync), clientOf(w.id), acked.value, reason)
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

// explainOldEpoch adds the caption for a message that is refused because its epoch is over.
func (m member) explainOldEpoch(from engine.NodeID, kind string, epoch int, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	args := []string{kind, string(from), strconv.Itoa(epoch), strconv.Itoa(m.conf.epoch)}
	isOnlyLate := m.push && m.conf.inSync&m.setOf(from) != 0 // the sender has the new epoch too, or soon will
	if !isOnlyLate {
		fx.Why("refuse-old-epoch", args...)
		return
	}
	fx.Why("late-epoch", args...)
	fx.Because(subject.Rewording{"refuse-old-epoch"})
}

// remarkOn implements [declare.Display.RemarkOn]. Without origins, ONCE cannot tell a retry from a second send.
func (s *settings) remarkOn(step *engine.Step, rule string, _ func() progress.Recollection) ranked.Text {
	_, isMember := step.From.Node(step.Choice.Actor()).(member)
	if rule != "ONCE" || s.isSteady || !isMember {
		return nil
	}
	return ranked.New(ranked.Risk, "The check counts a repeated value as a retry, even if it was sent twice on purpose.")
}
