package raft

import (
	"fmt"
	"strings"

	"synod/engine"
)

func (s server) AppendTo(b []byte) []byte {
	b = s.log.appendTo(engine.AppendString(engine.AppendInt(b, int64(s.term)), string(s.votedFor)))
	b = engine.AppendInt(b, int64(len(s.lastRequests)))
	for _, id := range s.lastRequests {
		b = engine.AppendString(b, id)
	}
	b = engine.AppendInt(engine.AppendInt(b, int64(s.commitIndex)), int64(s.role))
	b = engine.AppendInt(engine.AppendBool(b, s.heardLeader), int64(s.votes))
	b = engine.AppendInt(b, int64(len(s.nextIndex)))
	for i := range s.nextIndex {
		b = engine.AppendInt(engine.AppendInt(b, int64(s.nextIndex[i])), int64(s.matchIndex[i]))
	}
	b = engine.AppendInt(b, int64(len(s.pending)))
	for _, w := range s.pending {
		b = engine.AppendInt(engine.AppendString(b, w.id), int64(w.index))
		b = engine.AppendInt(engine.AppendBool(b, w.isRead), int64(w.acks))
		b = engine.AppendString(engine.AppendString(b, w.op), w.args)
	}
	b = engine.AppendInt(b, int64(s.recentlyActive))
	b = s.appendSwitchState(b)
	if s.mutations != nil {
		b = s.appendMutantState(b)
	}
	if s.state != nil {
		b = s.state.appendTo(b)
	}
	if s.leaseReads {
		b = engine.AppendBool(engine.AppendInt(b, s.leaseExpiry), s.leaseGivenUp)
		for _, w := range s.pending {
			b = engine.AppendInt(b, w.askedAt)
		}
	}
	if s.forward {
		b = engine.AppendString(b, string(s.leaderID))
	}
	if s.snapshot.index > 0 { // the empty string tells it from a transferee
		b = engine.AppendInt(engine.AppendString(b, ""), int64(s.snapshot.index))
	}
	if s.transferee != "" {
		b = engine.AppendBool(engine.AppendString(b, string(s.transferee)), s.sentTimeoutNow)
	}
	return b
}

// appendSwitchState encodes the state that exists only with a rule switched off, or with mutations.
func (s server) appendSwitchState(b []byte) []byte {
	if !s.persistLog {
		b = engine.AppendInt(b, int64(s.flushed))
	}
	if !s.distinctVotes {
		b = engine.AppendInt(b, int64(s.repeatedVotes))
	}
	if !s.clearTally {
		b = engine.AppendInt(b, int64(s.refusals))
	}
	if !s.resendSnapshot {
		b = engine.AppendInt(b, int64(s.paused))
	}
	if !s.timerAfterSnapshot {
		b = engine.AppendBool(b, s.faultyIsUntimed())
	}
	if !s.discardLog || !s.resetLog {
		b = engine.AppendBool(b, s.snapshot.hidesConflict)
	}
	if !s.revertConfig || !s.restoreConfig || !s.snapshotConfig || s.mutations != nil {
		b = engine.AppendInt(b, int64(s.discarded.index))
		b = engine.AppendInt(engine.AppendInt(b, int64(s.discarded.voters)), int64(s.discarded.learners))
	}
	return b
}

func (s server) Fields() []engine.Field {
	voted := "-"
	if s.votedFor != "" {
		voted = string(s.votedFor)
	}
	fields := []engine.Field{
		{ID: "term", Text: itoa(s.term), Durable: s.persistTerm},
		{ID: "voted", Text: voted, Durable: s.persistVote && s.persistTerm},
		{ID: "log", Text: s.logText(), Durable: s.persistLog},
		engine.Count{Have: s.commitIndex, Need: len(s.log)}.Field("committed", s.configEffective == configOnCommit),
		{ID: "role", Text: s.roleText()},
	}
	if s.reconfigurable {
		fields = append(fields, engine.Field{ID: "members", Text: strings.Join(s.servers.Words(s.config), " ")})
	}
	if s.learners != 0 {
		fields = append(fields, engine.Field{ID: "learners", Text: strings.Join(s.servers.Words(s.learners), " ")})
	}
	if s.snapshot.index > 0 {
		fields = append(fields, engine.Field{ID: "snapshot", Text: itoa(s.snapshot.index), Durable: true})
	}
	if s.state != nil {
		fields = append(fields, engine.Field{ID: "state", Text: s.state.String()})
	}
	if s.role == leader {
		fields = append(fields, engine.Field{ID: "match", Text: s.formatIndexes(s.matchIndex)})
	}
	if s.role == leader && s.leaseReads {
		fields = append(fields, engine.Field{ID: "alone", Text: s.readLeaseText()})
	}
	if s.mutations != nil {
		fields = append(fields, s.mutantFields()...)
	}
	return fields
}

func (s server) roleText() string {
	switch s.role {
	case candidate, preCandidate:
		return roleNames[s.role] + ", " + s.quorumProgressText(s.votes)
	case leader:
		return "leads " + itoa(s.term)
	}
	return "follows"
}

// readLeaseText formats the expiry of the leader's read lease.
func (s server) readLeaseText() string {
	if s.leaseExpiry == 0 {
		return "-"
	}
	return "until " + itoa(int(s.leaseExpiry))
}

// formatIndexes formats the nextIndex or matchIndex of the other servers.
func (s server) formatIndexes(indexes []int) string {
	var words []string
	for i, id := range s.servers {
		if id != s.id {
			words = append(words, fmt.Sprintf("%s:%d", id, indexes[i]))
		}
	}
	if len(words) == 0 {
		return "-"
	}
	return strings.Join(words, " ")
}
