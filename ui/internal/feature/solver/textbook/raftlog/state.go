// Package raftlog answers exam questions about a set of Raft logs: who can win the next election,
// which entries can never be overwritten, and whether the state can occur.
//
// It works on terms, not on messages, and does not use the simulator. Package witness turns its
// plans into runs.
package raftlog

import (
	"cmp"
	"fmt"
	"slices"

	"synod/internal/consistency/verdict"
	"synod/internal/prose"
)

// Limits on a State. The simulator has at most nine servers, and terms below 1000.
const (
	MaxServers = 9
	MaxEntries = 200
	MaxTerm    = 900
	// MaxLastIndex limits a log of which only the last entry is given.
	MaxLastIndex = 100_000
)

// Log holds the term of each entry. Log[0] is the entry at index 1.
type Log []int

// LastTerm returns the term of the last entry, or 0 for an empty log.
func (l Log) LastTerm() int {
	if len(l) == 0 {
		return 0
	}
	return l[len(l)-1]
}

// Compare orders logs by how up-to-date they are (§5.4.1): by last term, then by length.
func (l Log) Compare(o Log) int {
	return cmp.Or(cmp.Compare(l.LastTerm(), o.LastTerm()), cmp.Compare(len(l), len(o)))
}

// Shared returns the length of the common prefix of two logs.
func (l Log) Shared(o Log) (n int) {
	for n < len(l) && n < len(o) && l[n] == o[n] {
		n++
	}
	return n
}

// HasPrefix reports whether l starts with p.
func (l Log) HasPrefix(p Log) bool { return l.Shared(p) == len(p) }

// Describe returns a phrase such as "a log that ends at index 3 in term 2".
func (l Log) Describe() string {
	if len(l) == 0 {
		return "an empty log"
	}
	return fmt.Sprintf("a log that ends at index %d in term %d", len(l), l.LastTerm())
}

// Server is one row of a problem.
type Server struct {
	Name     string
	Log      Log
	Commands []string // by entry, if the problem gives them
	Term     int      // the current term, if HasTerm
	HasTerm  bool
	Leads    bool // it is the leader of its current term; at most one server is
	Down     bool
	Unknown  bool // the problem does not give its log
	// HasOnlyLast is true if the problem gives only the last entry. Log then has the right length and last term,
	// which is all that an election compares, and its other entries mean nothing.
	HasOnlyLast bool
}

// CurrentTerm returns the given term, or else that of the last entry.
func (s Server) CurrentTerm() int {
	if s.HasTerm {
		return s.Term
	}
	return s.Log.LastTerm()
}

// State is a cluster at one moment. No message is in flight.
type State []Server

// Majority returns the number of votes that win an election.
func (st State) Majority() int { return len(st)/2 + 1 }

// Leader returns the index of the server that leads, or -1.
func (st State) Leader() int { return slices.IndexFunc(st, func(s Server) bool { return s.Leads }) }

// IsComplete reports whether every log is given.
func (st State) IsComplete() bool {
	return !slices.ContainsFunc(st, func(s Server) bool { return s.Unknown })
}

// HasOnlyLast reports whether only the last entry of some log is given.
func (st State) HasOnlyLast() bool {
	return slices.ContainsFunc(st, func(s Server) bool { return s.HasOnlyLast })
}

// HighestTerm returns the highest term of any server or entry.
func (st State) HighestTerm() (term int) {
	for _, s := range st {
		term = max(term, s.CurrentTerm(), slices.Max(append(Log{0}, s.Log...)))
	}
	return term
}

// Names returns the names of all servers.
func (st State) Names() []string {
	names := make([]string, len(st))
	for i, s := range st {
		names[i] = s.Name
	}
	return names
}

// List names some servers, as in "S1, S2 and S3".
func (st State) List(servers []int) string { return prose.List(verdict.Pick(st.Names(), servers)) }

// filter returns the indexes of the servers for which keep returns true.
func (st State) filter(keep func(Server) bool) (servers []int) {
	for i, s := range st {
		if keep(s) {
			servers = append(servers, i)
		}
	}
	return servers
}
