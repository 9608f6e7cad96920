package raftlog

import (
	"fmt"
	"slices"

	"synod/internal/consistency/verdict"
	"synod/internal/prose"
)

// Plan is a history: the terms that had a leader, in order.
type Plan []Term

// Term is what happens in one term.
type Term struct {
	Number   int
	Leader   int
	Voters   []int // the other servers that vote for it
	Start    Log   // its log when it is elected
	Appended int   // the number of entries that it appends
	// Copies holds, by server, the length of the prefix of the leader's log that becomes the
	// server's log, or 0 if its log does not change.
	Copies []int
}

// End returns the leader's log at the end of the term.
func (t Term) End() Log { return slices.Concat(t.Start, slices.Repeat(Log{t.Number}, t.Appended)) }

// Describe narrates the term, with the given names for the servers.
func (t Term) Describe(names []string) string {
	text := names[t.Leader] + " is elected"
	if len(t.Voters) > 0 {
		text += " by " + prose.List(verdict.Pick(names, t.Voters))
	}
	switch first, last := len(t.Start)+1, len(t.Start)+t.Appended; {
	case first == last:
		text += fmt.Sprintf(", and appends index %d", first)
	case first < last:
		text += fmt.Sprintf(", and appends indexes %d to %d", first, last)
	}
	for n := len(t.End()); n > 0; n-- {
		var followers []string
		for s, copied := range t.Copies {
			if copied == n {
				followers = append(followers, names[s])
			}
		}
		if len(followers) > 0 {
			text += fmt.Sprintf(". %s %s its log up to index %d", prose.List(followers), prose.Plural(len(followers), "gets", "get"), n)
		}
	}
	return text + "."
}

// SplitsSuffix reports whether a follower gets only some of the entries that its leader was elected
// with. That takes a limit on the size of AppendEntries.
func (p Plan) SplitsSuffix() bool {
	return slices.ContainsFunc(p, func(t Term) bool {
		return slices.ContainsFunc(t.Copies, func(n int) bool { return 0 < n && n < len(t.Start) })
	})
}

// After returns the state with each current term raised to the last in which the plan involves the
// server, and with the logs that the plan gives to unknown servers.
func (p Plan) After(st State) State {
	st = slices.Clone(st)
	for i := range st {
		s := &st[i]
		s.Term, s.HasTerm, s.Unknown = s.CurrentTerm(), true, false
		for _, t := range p {
			switch {
			case t.Leader == i:
				s.Log = t.End()
			case t.Copies[i] > 0:
				s.Log = t.End()[:t.Copies[i]]
			case !slices.Contains(t.Voters, i):
				continue
			}
			s.Term = max(s.Term, t.Number)
		}
	}
	return st
}

// complete plays the plan by Raft's rules, and fills in each leader's log and voters. It reports
// whether the plan leads to the state. No server takes part in a term above its limit.
func (p Plan) complete(st State, limits []int) bool {
	logs := make([]Log, len(st))
	for i := range p {
		t := &p[i]
		t.Start = logs[t.Leader]
		t.Voters = st.chooseVoters(*t, logs, limits)
		if len(t.Voters) < st.Majority()-1 || limits[t.Leader] < t.Number {
			return false
		}
		end := t.End()
		logs[t.Leader] = end
		for s, n := range t.Copies {
			if n == 0 {
				continue
			}
			if n > len(end) || logs[s].HasPrefix(end[:n]) || limits[s] < t.Number {
				return false
			}
			logs[s] = end[:n]
		}
	}
	for i, s := range st {
		isOwnTerm := func(t Term) bool { return t.Leader == i && t.Number == s.CurrentTerm() }
		if (!s.Unknown && !slices.Equal(s.Log, logs[i])) || (s.Leads && !slices.ContainsFunc(p, isOwnTerm)) {
			return false
		}
	}
	return true
}

// chooseVoters returns up to the needed number of other servers that can vote for a term's leader.
// It prefers those in the highest current terms, so that few omitted terms must be raised.
func (st State) chooseVoters(t Term, logs []Log, limits []int) (voters []int) {
	for s, log := range logs {
		if s != t.Leader && limits[s] >= t.Number && log.Compare(t.Start) <= 0 {
			voters = append(voters, s)
		}
	}
	slices.SortStableFunc(voters, func(a, b int) int { return st[b].CurrentTerm() - st[a].CurrentTerm() })
	voters = voters[:min(len(voters), st.Majority()-1)]
	slices.Sort(voters)
	return voters
}

// simplify returns the plan without the terms, entries and copies that it does not need.
func (p Plan) simplify(st State, limits []int) Plan {
	for i := len(p) - 1; i >= 0; i-- {
		for _, q := range p.simplerAt(i) {
			if q.complete(st, limits) && (p.SplitsSuffix() || !q.SplitsSuffix()) {
				p, i = q, len(q)
				break
			}
		}
	}
	return p
}

// simplerAt returns the plans in which one term does less, or does not happen.
func (p Plan) simplerAt(i int) []Plan {
	plans := []Plan{slices.Delete(slices.Clone(p), i, i+1)}
	edit := func(change func(*Term)) {
		q := slices.Clone(p)
		q[i].Copies = slices.Clone(q[i].Copies)
		change(&q[i])
		plans = append(plans, q)
	}
	if p[i].Appended > 0 {
		edit(func(t *Term) { t.Appended-- })
	}
	for s, n := range p[i].Copies {
		if n > 0 {
			edit(func(t *Term) { t.Copies[s] = 0 })
		}
	}
	return plans
}
