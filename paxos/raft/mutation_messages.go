package raft

import (
	"slices"

	"synod/engine"
	"synod/paxos/internal/formula"
)

// messageType gives mutations the fields of a message, under the names of the paper's figure 2.
type messageType struct {
	name   string
	fields []messageField
}

// messageField is a field of a message. write is nil if mutations can only read it.
type messageField struct {
	name  string
	kind  formula.Kind
	read  func(s *server, body engine.Body) int
	write func(s *server, body engine.Body, value int) engine.Body
}

// intField returns a field that is stored as it is.
func intField[M engine.Body](name string, kind formula.Kind, at func(*M) *int) messageField {
	return computedField(name, kind, func(_ *server, m M) int { return *at(&m) }, func(_ *server, m *M, value int) { *at(m) = value })
}

func computedField[M engine.Body](name string, kind formula.Kind, read func(*server, M) int, write func(*server, *M, int)) messageField {
	f := messageField{name: name, kind: kind, read: func(s *server, body engine.Body) int { return read(s, body.(M)) }}
	if write != nil {
		f.write = func(s *server, body engine.Body, value int) engine.Body {
			m := body.(M)
			write(s, &m, value)
			return m
		}
	}
	return f
}

var messageTypes = []messageType{
	{"RequestVote", requestVoteFields()},
	{"RequestVoteReply", requestVoteReplyFields()},
	{"PreVote", requestVoteFields()[:3]},
	{"PreVoteReply", requestVoteReplyFields()},
	{"AppendEntries", appendEntriesFields()},
	{"AppendEntriesReply", appendEntriesReplyFields()},
	{"InstallSnapshot", installSnapshotFields()},
	{"ReadHeartbeat", []messageField{intField("term", formula.Term, func(m *confirmLeader) *int { return &m.term })}},
	{"ReadHeartbeatReply", []messageField{intField("term", formula.Term, func(m *confirmLeaderReply) *int { return &m.term })}},
	{"TimeoutNow", []messageField{intField("term", formula.Term, func(m *timeoutNow) *int { return &m.term })}},
	{"ClientRequest", clientRequestFields()},
}

// messageName returns the name of the body's messageType, or "" if it has none.
func messageName(body engine.Body) string {
	switch m := body.(type) {
	case requestVote:
		return requestVoteReply{preVote: m.preVote}.pickWording("RequestVote", "PreVote")
	case requestVoteReply:
		return m.pickWording("RequestVoteReply", "PreVoteReply")
	case appendEntries:
		return "AppendEntries"
	case appendEntriesReply:
		return "AppendEntriesReply"
	case installSnapshot:
		return "InstallSnapshot"
	case confirmLeader:
		return "ReadHeartbeat"
	case confirmLeaderReply:
		return "ReadHeartbeatReply"
	case timeoutNow:
		return "TimeoutNow"
	case clientRequest:
		return "ClientRequest"
	}
	return ""
}

// findField returns a field of the named message, or nil.
func findField(message, name string) *messageField {
	for _, m := range messageTypes {
		if m.name != message {
			continue
		}
		if i := slices.IndexFunc(m.fields, func(f messageField) bool { return f.name == name }); i >= 0 {
			return &m.fields[i]
		}
	}
	return nil
}

func requestVoteFields() []messageField {
	return []messageField{
		intField("term", formula.Term, func(m *requestVote) *int { return &m.term }),
		intField("lastLogIndex", formula.Number, func(m *requestVote) *int { return &m.lastLog.index }),
		intField("lastLogTerm", formula.Term, func(m *requestVote) *int { return &m.lastLog.term }),
		computedField("transfer", formula.Bool,
			func(_ *server, m requestVote) int { return formula.FromBool(m.transfer) },
			func(_ *server, m *requestVote, value int) { m.transfer = value != 0 }),
	}
}

// requestVoteReplyFields presents a reply with one term, as implementations have it: that of the
// request if the vote is granted, and otherwise the voter's.
func requestVoteReplyFields() []messageField {
	return []messageField{
		computedField("granted", formula.Bool,
			func(_ *server, m requestVoteReply) int { return formula.FromBool(m.granted) },
			func(s *server, m *requestVoteReply, value int) {
				m.granted, m.voterTerm, m.omitsTerm = value != 0, s.term, false
				if m.granted {
					m.voterTerm = m.term
				}
			}),
		computedField("term", formula.Term,
			func(_ *server, m requestVoteReply) int {
				if m.granted {
					return m.term
				}
				return m.voterTerm
			},
			func(_ *server, m *requestVoteReply, value int) {
				m.voterTerm, m.omitsTerm = value, false
				if m.granted {
					m.term = value
				}
			}),
	}
}

func appendEntriesFields() []messageField {
	return []messageField{
		intField("term", formula.Term, func(m *appendEntries) *int { return &m.term }),
		intField("prevLogIndex", formula.Number, func(m *appendEntries) *int { return &m.prevLog.index }),
		intField("prevLogTerm", formula.Term, func(m *appendEntries) *int { return &m.prevLog.term }),
		intField("leaderCommit", formula.Number, func(m *appendEntries) *int { return &m.leaderCommit }),
		computedField("entries", formula.Number, func(_ *server, m appendEntries) int { return len(m.entries) }, nil),
	}
}

func appendEntriesReplyFields() []messageField {
	return []messageField{
		intField("term", formula.Term, func(m *appendEntriesReply) *int { return &m.term }),
		computedField("success", formula.Bool,
			func(_ *server, m appendEntriesReply) int { return formula.FromBool(!m.rejected) },
			func(_ *server, m *appendEntriesReply, value int) { m.rejected, m.retryFrom = value == 0, 0 }),
		intField("index", formula.Number, func(m *appendEntriesReply) *int { return &m.index }),
		intField("retryFrom", formula.Number, func(m *appendEntriesReply) *int { return &m.retryFrom }),
	}
}

func installSnapshotFields() []messageField {
	return []messageField{
		intField("term", formula.Term, func(m *installSnapshot) *int { return &m.term }),
		computedField("lastIncludedIndex", formula.Number, func(_ *server, m installSnapshot) int { return m.snapshot.index }, nil),
		computedField("lastIncludedTerm", formula.Term, func(_ *server, m installSnapshot) int { return m.covers.lastEntryID().term }, nil),
	}
}

func clientRequestFields() []messageField {
	isOneOf := func(name string, ops ...string) messageField {
		return computedField(name, formula.Bool,
			func(_ *server, m clientRequest) int { return formula.FromBool(slices.Contains(ops, m.op)) }, nil)
	}
	return []messageField{
		isOneOf("read", opRead, opGet, opOwn),
		isOneOf("add", opAdd, opAddLearner, opPromote),
		isOneOf("remove", opRemove),
		isOneOf("transfer", opTransfer),
		computedField("server", formula.Set, func(s *server, m clientRequest) int { return int(s.servers.Bit(engine.NodeID(m.args))) }, nil),
	}
}
