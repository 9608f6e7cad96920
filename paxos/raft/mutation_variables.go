package raft

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/variant"
	"synod/paxos/internal/formula"
	"synod/quorum/sets"
)

// The names that the expression of a mutation may read.

// The enumerations.
const (
	kindRole  formula.Kind = "a role"
	kindEvent formula.Kind = "a handler"
)

var roleConstants = [...]string{follower: "follower", preCandidate: "preCandidate", candidate: "candidate", leader: "leader"}

type variable = formula.Variable[*frame]

// frame is the environment in which a mutation is evaluated.
type frame struct {
	s *server
	siteSubject
	correct int
}

// siteSubject is what a site is dealing with.
type siteSubject struct {
	peer    engine.NodeID // if empty, the sender of the message that is being handled
	index   int
	servers sets.Set    // acks or config
	out     engine.Body // the message that is being sent
}

// stateVariable is a variable of a server. peer is a position among the servers, or -1.
type stateVariable struct {
	name, help string
	kind       formula.Kind
	read       func(s *server, peer int) int
	assign     func(s server, peer, value int) server // nil if mutations can only read it
	needs      access
	perPeer    bool
}

func stateVariables() []stateVariable {
	return slices.Concat(assignableVariables(), readOnlyVariables())
}

func assignableVariables() []stateVariable {
	field := func(name, help string, kind formula.Kind, read func(*server, int) int, assign func(server, int, int) server) stateVariable {
		return stateVariable{name: name, help: help, kind: kind, read: read, assign: assign, needs: assignsFields}
	}
	perPeer := func(v stateVariable) stateVariable { v.perPeer = true; return v }
	atEnd := func(v stateVariable) stateVariable { v.needs = assignsAll; return v }
	return []stateVariable{
		field("currentTerm", "the server's term", formula.Term, func(s *server, _ int) int { return s.term }, server.assignTerm),
		field("votedFor", "a server, or none", formula.Set,
			func(s *server, _ int) int { return int(s.servers.Bit(s.votedFor)) }, server.assignVote),
		field("votes", "the servers that have voted for a candidate", formula.Set, func(s *server, _ int) int { return int(s.votes) },
			func(s server, _, v int) server { s.votes = sets.Set(v); return s }),
		perPeer(field("nextIndex", "a leader's, for peer", formula.Number,
			func(s *server, peer int) int { return indexOrZero(s.nextIndex, peer) },
			func(s server, peer, v int) server {
				s.nextIndex = withIndex(s.nextIndex, peer, s.requireRange("nextIndex", v, 1, maxMutatedValue))
				return s
			})),
		perPeer(field("matchIndex", "a leader's, for peer", formula.Number,
			func(s *server, peer int) int { return indexOrZero(s.matchIndex, peer) },
			func(s server, peer, v int) server {
				s.matchIndex = withIndex(s.matchIndex, peer, s.requireRange("matchIndex", v, 0, maxMutatedValue))
				return s
			})),
		field("voters", "the voting members; an assignment lasts until the next configuration entry or crash",
			formula.Set, func(s *server, _ int) int { return int(s.config) },
			func(s server, _, v int) server {
				return s.overrideConfig(configuration{sets.Set(v), s.learners &^ sets.Set(v)})
			}),
		field("learners", "likewise, the non-voting members", formula.Set, func(s *server, _ int) int { return int(s.learners) },
			func(s server, _, v int) server {
				return s.overrideConfig(configuration{s.config &^ sets.Set(v), sets.Set(v)})
			}),
		field("heardLeader", "a leader has made contact since the last election timeout", formula.Bool,
			func(s *server, _ int) int { return formula.FromBool(s.heardLeader) },
			func(s server, _, v int) server { s.heardLeader = v != 0; return s }),
		field("active", "the servers that a leader has heard from since its last quorum check", formula.Set,
			func(s *server, _ int) int { return int(s.recentlyActive) },
			func(s server, _, v int) server { s.recentlyActive = sets.Set(v); return s }),
		atEnd(field("role", "follower, preCandidate, candidate or leader", kindRole,
			func(s *server, _ int) int { return int(s.role) }, server.assignRole)),
		atEnd(field("commitIndex", "entries are applied as soon as it rises, and undone if it falls", formula.Number,
			func(s *server, _ int) int { return s.commitIndex }, server.assignCommitIndex)),
		atEnd(field("lastLogIndex", "lowering it truncates the log, and discards a snapshot that reaches further", formula.Number,
			func(s *server, _ int) int { return len(s.log) }, server.assignLastIndex)),
	}
}

func readOnlyVariables() []stateVariable {
	return []stateVariable{
		{name: "lastLogTerm", help: "the term of the last entry", kind: formula.Term,
			read: func(s *server, _ int) int { return s.log.termAt(len(s.log)) }},
		{name: "snapshotIndex", help: "the last entry in the snapshot, or 0", kind: formula.Number,
			read: func(s *server, _ int) int { return s.snapshot.index }},
		{name: "configIndex", help: "the last configuration entry, or 0", kind: formula.Number,
			read: func(s *server, _ int) int { return s.lastConfigIndex(len(s.log)) }},
		{name: "transferee", help: "the target of a leadership transfer, or none", kind: formula.Set,
			read: func(s *server, _ int) int { return int(s.servers.Bit(s.transferee)) }},
	}
}

func indexOrZero(indexes []int, peer int) int {
	if peer < 0 || peer >= len(indexes) {
		return 0
	}
	return indexes[peer]
}

func withIndex(indexes []int, peer, value int) []int {
	indexes = slices.Clone(indexes)
	indexes[peer] = value
	return indexes
}

// peerPosition returns the position of the frame's peer among the servers, or -1.
func (f *frame) peerPosition() int {
	if f.peer != "" {
		return f.s.servers.Index(f.peer)
	}
	return f.s.servers.Index(f.s.step.from)
}

func readableState() (all []variable) {
	for _, v := range stateVariables() {
		all = append(all,
			variable{Name: v.name, Kind: v.kind, Read: func(f *frame) int { return v.read(f.s, f.peerPosition()) }},
			variable{Name: "old." + v.name, Kind: v.kind, Read: func(f *frame) int { return v.read(&f.s.step.old, f.peerPosition()) }})
	}
	return all
}

func localVariables(at *site) []variable {
	all := []variable{
		{Name: "self", Kind: formula.Set, Read: func(f *frame) int { return int(f.s.servers.Bit(f.s.id)) }},
		{Name: "peer", Kind: formula.Set, Read: func(f *frame) int { return 1 << (f.peerPosition() + 1) >> 1 }},
		{Name: "event", Kind: kindEvent, Read: func(f *frame) int { return f.s.step.event }},
	}
	for _, name := range at.locals {
		if name == "index" {
			all = append(all, variable{Name: name, Kind: formula.Number, Read: func(f *frame) int { return f.index }})
		} else {
			all = append(all, variable{Name: name, Kind: formula.Set, Read: func(f *frame) int { return int(f.servers) }})
		}
	}
	return all
}

// readableFields returns the fields of the message that is being sent, as out.NAME, and of the one
// that is being handled, as msg.NAME. Outside a handler that may be any message or none, and a field
// that it lacks is 0.
func readableFields(at *site) (all []variable) {
	for _, m := range messageTypes {
		for _, field := range m.fields {
			if m.name == at.sends {
				all = append(all, variable{Name: "out." + field.name, Kind: field.kind,
					Read: func(f *frame) int { return field.read(f.s, f.out) }})
			}
			name := "msg." + field.name
			if (m.name == at.receives || at.did == "") && !slices.ContainsFunc(all, func(v variable) bool { return v.Name == name }) {
				all = append(all, variable{Name: name, Kind: field.kind, Read: func(f *frame) int { return f.readReceived(field.name) }})
			}
		}
	}
	return all
}

func (f *frame) readReceived(name string) int {
	if field := findField(sites[f.s.step.event].receives, name); field != nil {
		return field.read(f.s, f.s.step.body)
	}
	return 0
}

// constants returns the names of the servers, roles and handlers.
func (c *cluster) constants() (all []variable) {
	add := func(name string, kind formula.Kind, value int) {
		all = append(all, variable{Name: name, Kind: kind, Read: func(*frame) int { return value }})
	}
	add("none", formula.Set, 0)
	add("servers", formula.Set, int(c.servers.All()))
	for _, id := range c.servers {
		add(string(id), formula.Set, int(c.servers.Bit(id)))
	}
	for i, name := range roleConstants {
		add(name, kindRole, i)
	}
	for i, at := range sites {
		if at.did != "" {
			add(at.name, kindEvent, i)
		}
	}
	return all
}

func mutationFunctions() []formula.Function[*frame] {
	return []formula.Function[*frame]{
		{Name: "termAt", Result: formula.Term, Call: func(f *frame, index int) int { return f.s.log.termAt(index) }},
		{Name: "votersAt", Result: formula.Set, Call: func(f *frame, index int) int { return int(f.s.latestConfig(index).voters) }},
		{Name: "learnersAt", Result: formula.Set, Call: func(f *frame, index int) int { return int(f.s.latestConfig(index).learners) }},
		{Name: "replicasOf", Result: formula.Set, Call: func(f *frame, index int) int { return int(f.s.replicasOf(index)) }},
		{Name: "nthMatch", Result: formula.Number, Call: func(f *frame, n int) int { return f.s.nthMatchIndex(n) }},
	}
}

// nthMatchIndex returns the n-th highest matchIndex of the voters, or 0 if there is none.
func (s server) nthMatchIndex(n int) int {
	var indexes []int
	for i, index := range s.matchIndex {
		if s.isVoter(s.servers[i]) {
			indexes = append(indexes, index)
		}
	}
	slices.Sort(indexes)
	return indexOrZero(indexes, len(indexes)-n)
}

// formatValue formats a value as an expression would write it.
func (c *cluster) formatValue(kind formula.Kind, value int) string {
	switch {
	case kind == formula.Bool:
		return [...]string{"false", "true"}[value]
	case kind == kindRole:
		return roleConstants[value]
	case kind == formula.Set && value == 0:
		return "none"
	case kind == formula.Set:
		return strings.Join(c.servers.Words(sets.Set(value)), "+")
	}
	return itoa(value)
}

// variableHelp returns the reference of the state variables and the other names.
func variableHelp() (help []variant.MutationHelp) {
	const other = "other names in an expression"
	for _, v := range stateVariables() {
		topic := "state variables that are set after a handler, or after " + listProcedures(assignsFields)
		switch {
		case v.assign == nil:
			topic = "state variables that can only be read"
		case v.needs == assignsAll:
			topic = "state variables that are set only after a handler"
		}
		help = append(help, variant.MutationHelp{Topic: topic, Name: v.name, Help: v.help})
	}
	for _, entry := range [][2]string{
		{"correct", "the value without this mutation"},
		{"old.NAME", "a state variable or an extra variable before the step"},
		{"msg.NAME", "a field of the message that is being handled; also entries, the number in an AppendEntries; " +
			"lastIncludedIndex and lastIncludedTerm of InstallSnapshot; and read, add, remove, transfer and server of a ClientRequest"},
		{"out.NAME", "a field of the message that is being sent"},
		{"self, none, servers, S1", "sets of servers, for +, -, in, len(A) and intersect(A, B)"},
		{"peer", "the receiver, or the sender of msg; becomeLeader, propose, step and handlers without a sender set " +
			"nextIndex and matchIndex for each other server in turn"},
		{"event", "the handler that is running, as in event == onRestart"},
		{"min(A, B), max(A, B)", "the smaller and the larger number"},
		{"termAt(I)", "the term of the entry at index I, or 0"},
		{"votersAt(I)", "the voters according to the log up to index I; likewise learnersAt(I)"},
		{"replicasOf(I)", "the servers whose matchIndex is at least I"},
		{"nthMatch(N)", "the N-th highest matchIndex of the voters, with the leader's own"},
	} {
		help = append(help, variant.MutationHelp{Topic: other, Name: entry[0], Help: entry[1]})
	}
	return help
}
