package answer

import (
	"fmt"
	"slices"
	"strings"

	"synod/internal/consistency"
	"synod/internal/consistency/verdict"
	"synod/internal/prose"
)

type historyFields struct {
	Linearizable verdict.Verdict `json:"linearizable"`
	Sequential   verdict.Verdict `json:"sequential"`
	Causal       verdict.Verdict `json:"causal"`
}

func (r *Report) solveHistory(h consistency.History) {
	var initial []string
	for _, key := range h.Keys() {
		initial = append(initial, key+" = "+h.Initial[key])
	}
	r.Reading = fmt.Sprintf("a history of %s by %s, with initially %s", prose.Count(len(h.Ops), "operation", "operations"),
		prose.Count(len(h.Clients), "client", "clients"), strings.Join(initial, ", "))
	results := h.Check()
	r.fields = historyFields{results[0].Verdict, results[1].Verdict, results[2].Verdict}
	for m := range results {
		r.Sections = append(r.Sections, Consistency(h, results, consistency.Model(m)))
	}
}

// Consistency explains why a history has a consistency model, or which operations conflict.
func Consistency(h consistency.History, results [3]consistency.Result, m consistency.Model) Section {
	s, result := Section{Question: "Is it " + m.String() + "?"}, results[m]
	switch {
	case result.Verdict == verdict.Yes && m > consistency.Linearizable && results[m-1].Verdict == verdict.Yes:
		s.Answer = fmt.Sprintf("Yes: every history that is %s is.", m-1)
	case result.Verdict == verdict.Yes && m == consistency.Causal:
		s.Answer = "Yes. Each client can order all writes and its own reads so that causes come first:"
		for client, view := range result.Views {
			if slices.ContainsFunc(view, func(op int) bool { return !h.Ops[op].Write }) {
				s.Details = append(s.Details, h.Clients[client]+" sees "+formatOps(h, view))
			}
		}
	case result.Verdict == verdict.Yes:
		respected := []string{"real time", "each client's own order"}[m]
		s.Answer = "Yes. This order respects " + respected + ", and each read returns the last value written:"
		s.Details = []string{formatOps(h, result.Order)}
	case result.Verdict == verdict.No:
		explainConflict(&s, h, result)
	case m == consistency.Linearizable && !h.Timed:
		s.Answer, s.Undecided = "Not decided: that depends on when the operations ran. Add intervals such as 0..10, or draw bars.", true
	default:
		s.Answer, s.Undecided = fmt.Sprintf("Not decided: the search is limited to %d partial orders.", consistency.MaxSteps), true
	}
	addIf(&s.Conventions, m == consistency.Linearizable && hasTouchingIntervals(h),
		"Operations of different clients whose intervals touch are concurrent.")
	addIf(&s.Conventions, m == consistency.Causal && results[m-1].Verdict != verdict.Yes, "This is causal memory (Ahamad et al. 1995).")
	return s
}

func explainConflict(s *Section, h consistency.History, result consistency.Result) {
	if i := slices.IndexFunc(result.Conflict, h.IsUnwritten); i >= 0 {
		read := h.Ops[result.Conflict[i]]
		s.Answer = fmt.Sprintf("No. %s returns a value that nobody wrote. If %s starts with it, add the line 'initially %[2]s = %s'.",
			h.Label(result.Conflict[i]), read.Key, read.Value)
		return
	}
	if result.Cycle == nil {
		s.Answer = "No. These operations conflict: in every order that the model allows, one of the reads would return another value."
		s.Details = []string{formatOps(h, result.Conflict)}
		return
	}
	s.Answer = "No. An order of the operations would have to contain this cycle:"
	if result.Viewer >= 0 {
		s.Answer = fmt.Sprintf("No. The order in which %s sees the operations would have to contain this cycle:", h.Clients[result.Viewer])
	}
	for _, c := range result.Cycle {
		s.Details = append(s.Details, fmt.Sprintf("%s before %s (%s)", h.Label(c.Before), h.Label(c.After), c.Reason))
	}
}

func formatOps(h consistency.History, ops []int) string {
	return prose.JoinFunc(ops, ", ", h.Label)
}

func hasTouchingIntervals(h consistency.History) bool {
	return h.Timed && slices.ContainsFunc(h.Ops, func(a consistency.Op) bool {
		return slices.ContainsFunc(h.Ops, func(b consistency.Op) bool { return a != b && a.End == b.Start })
	})
}
