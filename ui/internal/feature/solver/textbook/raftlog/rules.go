package raftlog

import (
	"slices"

	"synod/internal/consistency/verdict"
	"synod/internal/prose"
)

// Names of the rules that can forbid a state. Sections are those of the Raft paper.
const (
	RuleTermsGrow   = "terms never decrease (§5.1)"
	RuleLogMatching = "Log Matching (§5.3)"
	RuleOneLeader   = "one leader per term (§5.2)"
	RuleMajority    = "a leader needs a majority of votes (§5.2)"
	RuleAppendOnly  = "Leader Append-Only (§5.3)"
	RuleUpToDate    = "the election restriction (§5.4.1)"
)

// CheckOrder returns a violation if terms decrease along a log, or a server is in an earlier term
// than its last entry. The simulator cannot even start from such a state.
func (st State) CheckOrder() *verdict.Violation {
	for _, s := range st {
		for i := 1; i < len(s.Log); i++ {
			if s.Log[i] < s.Log[i-1] {
				return verdict.Violationf(RuleTermsGrow, "%s has an entry of term %d at index %d, after one of term %d. The leader of term %d cannot have had an entry of a later term in its log.",
					s.Name, s.Log[i], i+1, s.Log[i-1], s.Log[i])
			}
		}
		if s.CurrentTerm() < s.Log.LastTerm() {
			return verdict.Violationf(RuleTermsGrow,
				"%s is in term %d, but has an entry of term %d. A server adopts the term of the leader that sends it an entry.",
				s.Name, s.Term, s.Log.LastTerm())
		}
	}
	return nil
}

// CheckLogs returns a violation if two logs cannot exist side by side, whatever the elections were.
func (st State) CheckLogs() *verdict.Violation {
	for _, check := range []func(a, b Server) *verdict.Violation{checkLogMatching, checkTermStarts, checkLeaderLog} {
		for _, a := range st {
			for _, b := range st {
				if v := check(a, b); v != nil {
					return v
				}
			}
		}
	}
	return nil
}

// CheckEachLog returns at most one violation per server: a fault of its own log, or else a conflict
// with the log of an earlier server that has no violation.
func (st State) CheckEachLog() (violations []*verdict.Violation) {
	var valid State
	for _, s := range st {
		v := State{s}.CheckOrder()
		if v == nil {
			v = append(slices.Clip(valid), s).CheckLogs()
		}
		if v == nil {
			valid = append(valid, s)
		} else {
			violations = append(violations, v)
		}
	}
	return violations
}

func checkLogMatching(a, b Server) *verdict.Violation {
	shared := a.Log.Shared(b.Log)
	for i := range min(len(a.Log), len(b.Log)) {
		switch {
		case a.Log[i] != b.Log[i]:
		case i > shared:
			return verdict.Violationf(RuleLogMatching,
				"%s and %s both have an entry of term %d at index %d, so their logs must be identical up to there. They differ at index %d.",
				a.Name, b.Name, a.Log[i], i+1, shared+1)
		case i < min(len(a.Commands), len(b.Commands)) && a.Commands[i] != "" && b.Commands[i] != "" && a.Commands[i] != b.Commands[i]:
			return verdict.Violationf(RuleLogMatching,
				"%s and %s have different commands at index %d, both of term %d. A leader creates at most one entry per index.",
				a.Name, b.Name, i+1, a.Log[i])
		}
	}
	return nil
}

func checkTermStarts(a, b Server) *verdict.Violation {
	for i, term := range a.Log {
		if j := slices.Index(b.Log, term); j >= 0 && j != i && slices.Index(a.Log, term) == i {
			return verdict.Violationf(RuleOneLeader, "Term %d starts at index %d in the log of %s, but at index %d in that of %s. Both would be copies of the log of the one leader of term %d, which only appends.",
				term, i+1, a.Name, j+1, b.Name, term)
		}
	}
	return nil
}

func checkLeaderLog(leader, s Server) *verdict.Violation {
	for i, term := range s.Log {
		if leader.Leads && !leader.Unknown && term == leader.CurrentTerm() && !leader.Log.HasPrefix(s.Log[:i+1]) {
			return verdict.Violationf(RuleAppendOnly,
				"%s has an entry of term %d at index %d that %s lacks. %s leads that term, so it created the entry, and a leader never removes one.",
				s.Name, term, i+1, leader.Name, leader.Name)
		}
	}
	return nil
}

// checkMajority returns a violation if too few servers have reached a term that had a leader.
func (st State) checkMajority(term int, limits []int) *verdict.Violation {
	reached := serversReaching(term, limits)
	if len(reached) >= st.Majority() {
		return nil
	}
	return verdict.Violationf(RuleMajority,
		"The leader of term %d needed %d votes, and a server that votes adopts the term. Only %s %s reached term %d.",
		term, st.Majority(), st.List(reached), prose.Plural(len(reached), "has", "have"), term)
}
