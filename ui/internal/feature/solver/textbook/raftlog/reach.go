package raftlog

import (
	"fmt"
	"math"
	"slices"

	"synod/internal/consistency/verdict"
	"synod/internal/prose"
)

// Limits of the search for a history.
const (
	// MaxHiddenElections is the number of elections in a row that may have left no entry.
	MaxHiddenElections = 4
	// MaxSteps is the number of steps of the SAT solver.
	MaxSteps = 25_000_000
	// maxCells limits servers × terms × entries, the size of a formula.
	maxCells = 150_000
)

// anyTerm is the limit of a server whose current term is not constrained.
const anyTerm = math.MaxInt32

// Reachability is the answer to whether a state can occur.
type Reachability struct {
	Verdict   verdict.Verdict
	Plan      Plan               // for Yes
	Violation *verdict.Violation // for No
}

// Reach reports whether the state can occur. An omitted current term is that of the last entry.
func (st State) Reach() Reachability {
	return st.reach(func(s Server) bool { return s.Unknown && !s.HasTerm })
}

// ReachLogs is like Reach, but a server whose current term is omitted may be in any later term,
// unless it leads.
func (st State) ReachLogs() Reachability {
	return st.reach(func(s Server) bool { return !s.HasTerm && !s.Leads })
}

func (st State) reach(isTermOpen func(Server) bool) Reachability {
	limits := make([]int, len(st))
	for i, s := range st {
		limits[i] = s.CurrentTerm()
		if isTermOpen(s) {
			limits[i] = anyTerm
		}
	}
	v := st.CheckOrder()
	if v == nil {
		v = st.CheckLogs()
	}
	if known := st.knownTerms(); v == nil && len(known) > 0 {
		v = st.checkMajority(known[len(known)-1], limits)
	}
	if v != nil {
		return Reachability{Verdict: verdict.No, Violation: v}
	}
	return (&search{st, limits, st.stages(limits), MaxSteps}).run()
}

// stage is a known term, or a stretch of hidden terms that the same servers have reached. A term is
// known if it has an entry or the current leader.
type stage struct {
	term, count int // the first term, and the number of terms
	known       bool
	reached     []int
}

// stages divides the terms that a majority has reached into stages.
func (st State) stages(limits []int) (stages []stage) {
	known, starts := st.knownTerms(), []int{1}
	for _, t := range known {
		starts = append(starts, t, t+1)
	}
	for _, t := range limits {
		starts = append(starts, min(t, anyTerm-1)+1)
	}
	slices.Sort(starts)
	starts = slices.Compact(starts)
	for i, term := range starts[:len(starts)-1] {
		s := stage{term, starts[i+1] - term, slices.Contains(known, term), serversReaching(term, limits)}
		if len(s.reached) >= st.Majority() {
			stages = append(stages, s)
		}
	}
	return stages
}

func serversReaching(term int, limits []int) (servers []int) {
	for s, limit := range limits {
		if limit >= term {
			servers = append(servers, s)
		}
	}
	return servers
}

// knownTerms returns the terms that certainly had a leader, ascending.
func (st State) knownTerms() []int {
	var terms []int
	for _, s := range st {
		terms = append(terms, s.Log...)
		if s.Leads {
			terms = append(terms, s.CurrentTerm())
		}
	}
	slices.Sort(terms)
	return slices.Compact(terms)
}

// leaderLog returns the log of the leader of a known term, up to its last entry that a server has.
func (st State) leaderLog(term int) (longest Log) {
	for _, s := range st {
		if s.Leads && s.CurrentTerm() == term {
			return s.Log
		}
		if n, _ := slices.BinarySearch(s.Log, term+1); n > len(longest) && s.Log[n-1] == term {
			longest = s.Log[:n]
		}
	}
	return longest
}

// search looks for a history of a state that passes the rules on single logs and on pairs.
type search struct {
	state  State
	limits []int // by server: the last term in which it can have taken part
	stages []stage
	steps  int // the remaining budget
}

// run allows more and more hidden elections, until it finds a history or the relaxed model has none.
func (s *search) run() Reachability {
	for hidden := range MaxHiddenElections + 1 {
		proof := model{hidden: hidden, relaxed: true}
		if plan, ok := s.findPlan(model{hidden: hidden, wholeSuffix: true}); ok {
			return Reachability{Verdict: verdict.Yes, Plan: plan}
		}
		if v, _ := s.solve(proof); v == verdict.No {
			return Reachability{Verdict: verdict.No, Violation: s.explain(proof)}
		}
		if plan, ok := s.findPlan(model{hidden: hidden}); ok {
			return Reachability{Verdict: verdict.Yes, Plan: plan}
		}
	}
	return Reachability{}
}

func (s *search) findPlan(m model) (Plan, bool) {
	v, e := s.solve(m)
	if v != verdict.Yes {
		return nil, false
	}
	plan := e.decode()
	if !plan.complete(s.state, s.limits) {
		return nil, false
	}
	return plan.simplify(s.state, s.limits), true
}

// solve encodes and solves a model with up to half of the remaining budget.
func (s *search) solve(m model) (verdict.Verdict, *encoding) {
	terms, entries := 0, 0
	for _, st := range s.stages {
		terms += min(st.count, m.hidden+1)
		if st.known {
			log := s.state.leaderLog(st.term)
			first, _ := slices.BinarySearch(log, st.term)
			entries += len(log) - first
		}
	}
	if s.steps <= 0 || len(s.state)*terms*(terms+entries) > maxCells {
		return verdict.Undecided, nil
	}
	e := encode(s.state, s.stages, m)
	v := e.Solve(s.steps / 2)
	s.steps -= e.Steps()
	return v, e
}

// explain returns the reason why the relaxed model has no history. It blames a single election if the model has
// one when that election ignores the logs.
func (s *search) explain(m model) *verdict.Violation {
	var terms []string
	for _, st := range slices.Backward(s.stages) {
		if !st.known {
			continue
		}
		terms = slices.Insert(terms, 0, fmt.Sprint(st.term))
		if violation := s.explainElection(st); violation != nil {
			m.waived = st.term
			if v, _ := s.solve(m); v == verdict.Yes {
				return violation
			}
		}
	}
	return verdict.Violationf(RuleUpToDate,
		"A leader keeps its entries until a later leader overwrites them, and until then it cannot vote for a less up-to-date log. "+
			"Every choice of leaders and voters for %s %s, and for terms that left no entry, lacks a majority in some election or ends with other logs.",
		prose.Plural(len(terms), "term", "terms"), prose.List(terms))
}

// explainElection returns a violation if the leader of a known term lacked votes, unless later
// leaders supplied the other servers' older entries.
func (s *search) explainElection(st stage) *verdict.Violation {
	before := func(l Log) Log {
		n, _ := slices.BinarySearch(l, st.term)
		return l[:n]
	}
	start := before(s.state.leaderLog(st.term))
	var ahead, behind []int
	for i, server := range s.state {
		if !slices.Contains(st.reached, i) {
			behind = append(behind, i)
		} else if before(server.Log).Compare(start) > 0 {
			ahead = append(ahead, i)
		}
	}
	if len(st.reached)-len(ahead) >= s.state.Majority() {
		return nil
	}
	v := verdict.Violationf(RuleUpToDate, "The leader of term %d was elected with %s, and needed %d votes. %s %s more up-to-date entries from before that term. Later leaders cannot have supplied %s, so too few servers could vote for it.",
		st.term, start.Describe(), s.state.Majority(), s.state.List(ahead),
		prose.Plural(len(ahead), "has", "have"), prose.Plural(len(ahead), "them", "enough of them"))
	if len(behind) > 0 {
		v.Reason += fmt.Sprintf(" %s %s not reached term %d.", s.state.List(behind), prose.Plural(len(behind), "has", "have"), st.term)
	}
	return v
}
