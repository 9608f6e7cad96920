package acceptors

import (
	"math"
	"slices"
)

// This file fills in what a trace leaves open: the value of an Accept, and a row that is not given.

// OpenBallots returns the ballots whose value no Accept gives, in ascending order.
func (st State) OpenBallots() (open []Ballot) {
	proposals := st.Proposals()
	for _, v := range proposals {
		if !slices.ContainsFunc(proposals, func(other Vote) bool { return other.Ballot == v.Ballot && other.Value != "" }) {
			open = append(open, v.Ballot)
		}
	}
	return open
}

// NewValue returns a name for the value of an open ballot, if it differs from all that are given.
func (st State) NewValue(b Ballot) string {
	value := "v" + st.Format(b)
	for slices.Contains(st.Values(), value) {
		value += "_"
	}
	return value
}

// ValueOf returns the first value that the problem gives for a ballot, or "".
func (st State) ValueOf(b Ballot) string {
	for _, v := range st.Proposals() {
		if v.Ballot == b && v.Value != "" {
			return v.Value
		}
	}
	return ""
}

// Completions returns the ways to fill in a trace so that it can occur. If there is none, it returns
// the one whose first impossible entry has the highest ballot. A state is its own completion.
func (st State) Completions() (possible []State) {
	if !st.IsTrace() {
		return []State{st}
	}
	variants := []State{st}
	if st.Unknown() != 0 {
		variants = append(variants, st.withAllPromises())
	}
	var furthest State
	for _, variant := range variants {
		highest := Ballot(-1)
		for _, values := range st.listAssignments() {
			filled := variant.withValues(values)
			if _, impossible := filled.checkTrace(); impossible == nil {
				possible = append(possible, filled)
			} else if impossible.Ballot > highest {
				furthest, highest = filled, impossible.Ballot
			}
		}
	}
	if possible == nil {
		return []State{furthest}
	}
	return possible
}

// listAssignments returns every way to give the open ballots a value: one of the problem, that of a
// lower open ballot, or a new one. Each includes the values that are given.
func (st State) listAssignments() [][]Vote {
	assignments := [][]Vote{slices.DeleteFunc(st.Proposals(), func(v Vote) bool { return v.Value == "" })}
	values := st.Values()
	for _, b := range st.OpenBallots() {
		values = append(values, st.NewValue(b))
		var longer [][]Vote
		for _, assignment := range assignments {
			for i, value := range values {
				isUsed := slices.ContainsFunc(assignment, func(v Vote) bool { return v.Value == value })
				if isUsed || i == len(values)-1 || slices.Contains(st.Values(), value) {
					longer = append(longer, append(slices.Clone(assignment), Vote{b, value}))
				}
			}
		}
		assignments = longer
	}
	return assignments
}

// withValues returns the trace in which each Accept without a value has that of its ballot.
func (st State) withValues(values []Vote) State {
	st.Acceptors = slices.Clone(st.Acceptors)
	for i, old := range st.Acceptors {
		a := Acceptor{Name: old.Name, HasPromise: true, Unknown: old.Unknown}
		for _, e := range old.Trace {
			if e.Event == Accept && e.Value == "" {
				e.Vote = values[slices.IndexFunc(values, func(v Vote) bool { return v.Ballot == e.Ballot })]
			}
			a.Receive(e)
		}
		a.Down = old.Down
		st.Acceptors[i] = a
	}
	return st
}

// withAllPromises returns the trace in which the rows that are not given promise every ballot that has
// an Accept, as late as possible.
func (st State) withAllPromises() State {
	proposals := slices.CompactFunc(st.Proposals(), func(a, b Vote) bool { return a.Ballot == b.Ballot })
	st.Acceptors = slices.Clone(st.Acceptors)
	for _, i := range st.Unknown().Members() {
		for _, v := range proposals {
			st.Acceptors[i].Receive(Entry{Event: Prepare, Ballot: v.Ballot, Column: math.MaxInt})
		}
	}
	return st
}
