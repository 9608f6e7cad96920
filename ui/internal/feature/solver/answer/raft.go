package answer

import (
	"fmt"
	"slices"

	"synod/internal/consistency/verdict"
	"synod/internal/prose"
	"synod/ui/internal/feature/solver/textbook/raftlog"
	"synod/ui/internal/feature/solver/textbook/witness"
)

type raftFields struct {
	Electable     []string            `json:"electable"`
	Voters        map[string][]string `json:"voters"`
	Safe          *int                `json:"safe"`
	Reachable     verdict.Verdict     `json:"reachable"`
	LogsReachable verdict.Verdict     `json:"logs_reachable"`
	Rule          string              `json:"rule,omitempty"`
}

func (r *Report) solveRaft(st raftlog.State) {
	r.Reading = fmt.Sprintf("the Raft logs of %s, each entry as its term; a majority is %d",
		prose.Count(len(st), "server", "servers"), st.Majority())
	fields := &raftFields{}
	r.fields = fields
	if st.IsComplete() {
		fields.Electable, fields.Voters = verdict.Pick(st.Names(), st.Electable()), map[string][]string{}
		for _, i := range st.Electable() {
			fields.Voters[st[i].Name] = verdict.Pick(st.Names(), st.Candidacy(i).Voters)
		}
		r.Sections = []Section{Election(st)}
	} else {
		r.Sections = []Section{{
			Question:  "Who can win the next election, and which entries can never be overwritten?",
			Answer:    "Not decided: that depends on the logs that are not given.",
			Undecided: true,
		}}
	}

	if st.HasOnlyLast() {
		r.Reading = fmt.Sprintf("the last entries of %s; a majority is %d", prose.Count(len(st), "Raft server", "Raft servers"), st.Majority())
		fields.Reachable, fields.LogsReachable = verdict.Undecided, verdict.Undecided
		r.Sections = append(r.Sections, Section{
			Question:  "Which entries can never be overwritten, and can this state occur?",
			Answer:    "Not decided: that depends on the earlier entries, which are not given.",
			Undecided: true,
		})
		return
	}
	if st.IsComplete() {
		fields.Safe = new(st.Safety().Index)
		r.Sections = append(r.Sections, Safety(st))
	}

	reach := st.Reach()
	logs := reach
	if reach.Verdict != verdict.Yes && slices.ContainsFunc(st, isTermOmitted) {
		logs = st.ReachLogs()
	}
	if logs.Verdict == verdict.No {
		reach = logs // this reason holds whatever the terms are
	}
	fields.Reachable, fields.LogsReachable = reach.Verdict, logs.Verdict
	if reach.Verdict == verdict.No {
		fields.Rule = reach.Violation.Rule
	}
	r.Sections, r.isImpossible = append(r.Sections, explainReachability(st, reach, logs)), logs.Verdict == verdict.No
	if st.CheckOrder() == nil {
		r.witness = func(name string) (witness.File, error) {
			return witness.Raft(st, logs.Plan, logs.Verdict == verdict.Yes, name)
		}
	}
}

func isTermOmitted(s raftlog.Server) bool { return !s.HasTerm && !s.Unknown }

func isDown(s raftlog.Server) bool { return s.Down }

// Election explains who can win the next election.
func Election(st raftlog.State) Section {
	s := Section{Question: "Who can win the next election?", Answer: "Nobody.", Conventions: []string{
		fmt.Sprintf("The election has a term above all others, so no vote is spent yet, and it takes %d of all %d servers.",
			st.Majority(), len(st))}}
	if electable := st.Electable(); len(electable) > 0 {
		s.Answer = st.List(electable) + "."
	}
	for i := range st {
		s.Details = append(s.Details, Candidacy(st, i))
	}
	addIf(&s.Conventions, slices.ContainsFunc(st, isDown), "A server that is down does not vote.")
	return s
}

// Candidacy explains why a server can or cannot win the next election.
func Candidacy(st raftlog.State, i int) string {
	c, name := st.Candidacy(i), st[i].Name
	switch {
	case st[i].Down:
		return name + " cannot: it is down."
	case c.Wins:
		return fmt.Sprintf("%s can, with the %s of %s.", name, prose.Plural(len(c.Voters), "vote", "votes"), st.List(c.Voters))
	case len(c.Voters)+len(c.Refusers) < st.Majority():
		return fmt.Sprintf("%s cannot: fewer than %d servers are up, and %s.", name, st.Majority(), raftlog.RuleMajority)
	}
	var later, longer []int
	for _, v := range c.Refusers {
		if st[v].Log.LastTerm() > st[i].Log.LastTerm() {
			later = append(later, v)
		} else {
			longer = append(longer, v)
		}
	}
	var reasons []string
	addIf(&reasons, len(later) > 0, st.List(later)+prose.Plural(len(later), " has", " have")+" a later last term")
	addIf(&reasons, len(longer) > 0, st.List(longer)+prose.Plural(len(longer), " has", " have")+" the same last term and a longer log")
	return fmt.Sprintf("%s cannot: by %s it gets only %s, because %s.",
		name, raftlog.RuleUpToDate, prose.Count(len(c.Voters), "vote", "votes"), prose.List(reasons))
}

// Safety explains which entries can never be overwritten.
func Safety(st raftlog.State) Section {
	safety := st.Safety()
	s := Section{Question: "Which entries can never be overwritten?", Answer: "None."}
	var leaders []int
	for _, t := range safety.Leaders {
		leaders = append(leaders, t.Candidate)
	}
	if safety.Index > 0 {
		var holders []int
		for i, server := range st {
			if server.Log.HasPrefix(safety.Prefix) {
				holders = append(holders, i)
			}
		}
		s.Answer = fmt.Sprintf("Those up to index %d, which is of term %d, in the %s of %s.",
			safety.Index, safety.Prefix.LastTerm(), prose.Plural(len(holders), "log", "logs"), st.List(holders))
		s.Details = []string{fmt.Sprintf(
			"By %s only %s can become leader, and %s them. A leader never removes its own entries, so every later leader has them too.",
			raftlog.RuleUpToDate, st.List(leaders), prose.Plural(len(leaders), "it has", "each has"))}
	}
	if t := safety.Overwriter; t != nil {
		s.Details = append(s.Details, describeOverwrite(st, safety))
	}
	addIf(&s.Conventions, slices.ContainsFunc(st, isDown), "A server that is down can restart with its log.")
	isAheadOfLog := func(s raftlog.Server) bool { return s.CurrentTerm() > s.Log.LastTerm() }
	addIf(&s.Conventions, st.Leader() < 0 && slices.ContainsFunc(st, isAheadOfLog),
		"No server is still a leader unless its line says so.")
	addIf(&s.Conventions, safety.NeedsWholeSuffix,
		"A leader sends all entries from nextIndex on in one AppendEntries. If it may send only some, fewer entries may be safe.")
	return s
}

func describeOverwrite(st raftlog.State, safety raftlog.Safety) string {
	t, term := safety.Overwriter, st[safety.Holder].Log[safety.Index]
	var holders []int
	for i, s := range st {
		if len(s.Log) > safety.Index && s.Log[safety.Index] == term {
			holders = append(holders, i)
		}
	}
	text := fmt.Sprintf("Index %d of term %d, which %s %s, can be overwritten: %s lacks it, and can win with the votes of %s",
		safety.Index+1, term, st.List(holders), prose.Plural(len(holders), "has", "have"), st[t.Candidate].Name, st.List(t.Voters))
	switch {
	case t.Appends:
		text += " once it has appended an entry in the term that it leads"
	case len(t.Repaired) > 0:
		text += " once the leader has replaced the log of " + st.List(t.Repaired)
	}
	return text + "."
}

// explainReachability explains whether the state can occur. If only the omitted current terms prevent it, it
// answers for the logs alone, which is what a problem without terms asks.
func explainReachability(st raftlog.State, reach, logs raftlog.Reachability) Section {
	s := RaftOccurrence(st, reach)
	if violations := st.CheckEachLog(); len(violations) > 1 && reach.Verdict == verdict.No {
		for _, v := range violations {
			addIf(&s.Details, *v != *reach.Violation, "It also breaks the rule: "+v.Rule+". "+v.Reason)
		}
	}
	if reach.Verdict == logs.Verdict {
		addIf(&s.Conventions, reach.Verdict == verdict.Yes && slices.ContainsFunc(st, isTermOmitted),
			"An omitted current term is that of the server's last entry.")
		addIf(&s.Details, reach.Verdict == verdict.No && st.CheckOrder() != nil,
			"The other answers apply the rules to the logs as they are. The simulator cannot hold such logs, so they have no witness.")
		return s
	}
	s = RaftOccurrence(st, logs)
	s.Question = "Can these logs occur?"
	s.Conventions = append(s.Conventions, "An omitted current term may be any. To give one, write 'S1 (term 4): 1 1'.")
	if logs.Verdict == verdict.Yes {
		var raised []string
		for i, after := range logs.Plan.After(st) {
			addIf(&raised, isTermOmitted(st[i]) && after.Term > st[i].CurrentTerm(), fmt.Sprintf("%s in term %d", after.Name, after.Term))
		}
		s.Answer = "Yes, if some servers are in a later term than their last entry. This history ends with " + prose.List(raised) + ":"
	}
	return s
}

// RaftOccurrence explains how the state can occur, or which rule forbids it.
func RaftOccurrence(st raftlog.State, reach raftlog.Reachability) Section {
	s := Section{Question: "Can this state occur?"}
	switch reach.Verdict {
	case verdict.No:
		s.Answer = denial(reach.Violation)
		addIf(&s.Conventions, len(st) == 2 && (reach.Violation.Rule == raftlog.RuleUpToDate || reach.Violation.Rule == raftlog.RuleMajority),
			"The cluster has only these two servers. If it has more, add a line such as 'servers: 5'.")
	case verdict.Undecided:
		s.Undecided = true
		s.Answer = fmt.Sprintf("Not decided. The search is limited to %d elections in a row that leave no entry, and to %d million steps; it found neither a history nor a proof that there is none.",
			raftlog.MaxHiddenElections, raftlog.MaxSteps/1_000_000)
	case verdict.Yes:
		s.Answer = "Yes. For example:"
		if len(reach.Plan) == 0 {
			s.Answer = "Yes: no server has been leader yet."
		}
		for _, t := range reach.Plan {
			s.Details = append(s.Details, fmt.Sprintf("Term %d: %s", t.Number, t.Describe(st.Names())))
		}
		addIf(&s.Conventions, reach.Plan.SplitsSuffix(), "A leader may send a follower only some of the entries that it lacks.")
	}
	return s
}
