package recap

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
	"synod/internal/prose"
)

// This file finds what one run has beyond another.

// Subtract returns the findings that a run has beyond a baseline, including another chosen or final value. isTyped reports
// whether the user has made a request. Between automatic clients, the order of writes is a matter of chance.
func (s Summary) Subtract(baseline Summary, isTyped func(Request) bool) []Finding {
	extra := slices.DeleteFunc(SubtractFindings(s.Findings, baseline.Findings), func(f Finding) bool {
		return s.IsByChance(f, baseline, isTyped)
	})

	if len(s.Chosen) == 1 && !slices.Contains(baseline.Chosen, s.Chosen[0]) {
		choice := Finding{Kind: OtherChoice, Subject: s.Chosen[0], At: s.End}
		if len(baseline.Chosen) == 1 {
			choice.Instead = baseline.Chosen[0]
		}
		extra = append(extra, choice)
	}
	if end, exists := s.FindOtherEnd(baseline, isTyped); exists {
		extra = append(extra, end)
	}

	SortFindings(extra)
	return extra
}

// IsByChance reports whether a finding is about siblings of automatic clients that need no fault. A fault makes siblings by
// keeping a client from seeing a write. Otherwise it merely shifts the times at which they race. baseline may be zero.
func (s Summary) IsByChance(f Finding, baseline Summary, isTyped func(Request) bool) bool {
	if f.Kind != Siblings || isTyped(f.Request) {
		return false
	}

	cuts := func(p *timeline.Point) bool {
		return p.Choice.Verb == engine.PartitionHosts || p.Choice.Verb == engine.CutLink
	}
	mayHaveHiddenWrite := slices.ContainsFunc(s.line, cuts) || s.Has(Violation, StaleRead, Failed, Retried)
	return baseline.Has(Siblings) || !mayHaveHiddenWrite
}

// SubtractFindings returns those of some findings that another run lacks, or has in a smaller size. Of the durations, it returns only
// the one that has grown most, and by how much.
func SubtractFindings(findings, others []Finding) (extra []Finding) {
	const jitter = 4 // latencies, or seconds in a fast network
	var slower Finding
	unmatched := slices.Clone(others)
	for _, f := range findings {
		i, growth := slices.IndexFunc(unmatched, f.Is), 0
		if i >= 0 {
			growth = f.Size - unmatched[i].Size
			unmatched = slices.Delete(unmatched, i, i+1)
		}

		if f.Kind != Duration && (i < 0 || growth > 0) {
			extra = append(extra, f)
		} else if growth > max(slower.Size, jitter, jitter*int(f.At.Timing.Latency)/1000) {
			slower = f
			slower.Size = growth
		}
	}

	if slower.Size > 0 {
		return append(extra, slower)
	}
	return extra
}

// FindOtherEnd returns a finding if two logs have the same writes of a key, and a typed one is the last only in this run.
func (s Summary) FindOtherEnd(baseline Summary, isTyped func(Request) bool) (end Finding, exists bool) {
	listValues := func(writes []Finding) []string {
		return slices.Sorted(slices.Values(prose.FormatEach(writes, func(f Finding) string { return f.Write.Value })))
	}

	for _, f := range s.writes {
		if f.Write.Position == 0 || !isTyped(f.Request) {
			continue
		}

		key := f.Request[0].Args[0]
		own, others := s.listWritesOf(key), baseline.listWritesOf(key)
		isLast := own != nil && own[0].Request[0] == f.Request[0]
		if isLast && slices.Equal(listValues(own), listValues(others)) && others[0].Write.Value != f.Write.Value {
			f.Kind, f.Subject, f.Instead, f.At = OtherEnd, key, others[0].Write.Value, cmp.Or(f.At, s.End)
			return f, true
		}
	}
	return Finding{}, false
}

// listWritesOf returns the recent writes of a key that a log keeps, the last one first. It returns nil if another request,
// such as a compare-and-set or a delete, may have changed the key since.
func (s Summary) listWritesOf(key string) (writes []Finding) {
	isOfKey := func(r Request) bool { return cmp.Or(r[0].Args...) == key }
	for _, f := range s.writes {
		args, _ := engine.SplitVia(f.Request[0].Args)
		if isOfKey(f.Request) && len(args) > 1 && f.Write.Status == progress.Kept && f.Write.Position > 0 {
			writes = append(writes, f)
		}
	}
	if writes == nil {
		return nil
	}
	slices.SortFunc(writes, func(a, b Finding) int { return cmp.Compare(b.Write.Position, a.Write.Position) })

	for _, r := range s.Requests.Select(isOfKey) {
		args, _ := engine.SplitVia(r[0].Args)
		isAccountedFor := slices.ContainsFunc(writes, func(f Finding) bool {
			isRead := len(args) == 1 && r.Last().Value == f.Write.Value
			return isRead || f.Request[0] == r[0]
		})
		if !isAccountedFor && !r.Last().HappensBefore(writes[0].Request[0]) {
			return nil
		}
	}
	return writes
}
