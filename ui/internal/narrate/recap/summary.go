package recap

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/delay"
)

// Kind is what a finding is about. The kinds are in the order of their severity, in which safety comes before liveness.
type Kind uint8

// The kinds.
const (
	Violation       Kind = iota // of a guarantee that a client or a learner relies on; Subject is its ID
	FalseLock                   // Size clients believe that they hold a lock that they have lost
	LostWrite                   // a committed entry or an acknowledged value is on no node
	StaleRead                   // a response that a property would rule out, if the run promised it
	Duplicate                   // a log has the value of one request more than once
	Unprotected                 // a later request can overturn the chosen value
	LesserViolation             // of another guarantee, or one that the run has got over; Subject is its ID
	Blocked                     // the cluster or a key has no quorum at the end
	Outage                      // it had none for Size seconds, in periods that are over
	Failed                      // the last attempt at a request has ended without success
	Waiting                     // a request is being retried, or a fault holds it up
	Overwritten                 // a concurrent write has displaced an acknowledged value; Subject is the key, as below
	Split                       // the sides of a partition hold different values
	Siblings                    // a replica keeps concurrent values
	FewCopies                   // an acknowledged value lacks Size of its copies
	Uninformed                  // Size learners lack the chosen value
	Takeover                    // the leader has changed Size times
	Retried                     // a request has succeeded after Size attempts that did not
	Duration                    // a request has succeeded at once, after Size seconds
)

// Finding is a fact about a run.
type Finding struct {
	Kind    Kind
	Subject string // tells the findings of a kind apart, in any run
	Size    int
	At      *timeline.Point // the evidence: the step that brought it about, or else the last one
	Request Request         // may be nil
	Write   progress.Write  // the fate of that request's value; may be zero
}

// Is reports whether two findings, which may be of different runs, are about the same thing.
func (f Finding) Is(other Finding) bool { return f.Kind == other.Kind && f.Subject == other.Subject }

// IsViolation reports whether a finding is about a guarantee.
func (f Finding) IsViolation() bool { return f.Kind == Violation || f.Kind == LesserViolation }

// Summary is what has come of a line of steps.
type Summary struct {
	End       *timeline.Point
	Findings  []Finding // the most severe first
	Chosen    []string  // by single-value consensus
	Succeeded int       // requests
	Requests  Requests  // all that were made up to End

	delayed delay.Set // at End
}

// summarizer is a summary under construction.
type summarizer struct {
	Summary
	line          []*timeline.Point
	w             *engine.World
	called, ended map[string]*timeline.Point // by the ID of an operation, if that has happened on the line
	logs          logReader
}

// Summarize returns the summary of consecutive points, of which the first is only the starting state. delayed has the
// messages that are held back at the last one.
//
// The line may be any part of any branch. Requests, stale reads, outages and takeovers count only if they end on it. What is
// still true at its end, such as a violation or a blockage, counts whenever it began.
func Summarize(line []*timeline.Point, delayed delay.Set) Summary {
	end := line[len(line)-1]
	s := &summarizer{line: line, w: end.State(), logs: logReader{}}
	s.Summary = Summary{End: end, Chosen: ChosenValues(s.w), Requests: ListRequests(s.w), delayed: delayed}

	s.readViolations()
	s.readSteps()
	s.readEnd()
	s.readRequests()

	slices.SortStableFunc(s.Findings, func(a, b Finding) int { return cmp.Compare(a.Kind, b.Kind) })
	return s.Summary
}

func (s *summarizer) add(f Finding) {
	f.At = cmp.Or(f.At, s.End)
	s.Findings = append(s.Findings, f)
}

// Has reports whether a summary has a finding of one of some kinds.
func (s Summary) Has(kinds ...Kind) bool {
	return slices.ContainsFunc(s.Findings, func(f Finding) bool { return slices.Contains(kinds, f.Kind) })
}

// ExpectRetries returns the summary of a run whose automatic clients go on. A request that may yet be repeated is then
// Waiting, and not Failed.
func (s Summary) ExpectRetries() Summary {
	unsettled := ListUnsettled(s.End.State())
	s.Findings = slices.Clone(s.Findings)
	for i, f := range s.Findings {
		if f.Kind == Failed && unsettled.Find(f.Request[0].ID) != nil {
			s.Findings[i].Kind = Waiting
		}
	}

	slices.SortStableFunc(s.Findings, func(a, b Finding) int { return cmp.Compare(a.Kind, b.Kind) })
	return s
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
