package votes

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/members"
)

// Reached is the check of a reachability property that holds as soon as any fact that it reads is
// recorded.
func Reached(engine.Facts, engine.Fact) engine.Verdict { return engine.Holds() }

// P1a checks that no acceptor votes in a ballot after it has promised a higher one.
func P1a(before engine.Facts, fresh engine.Fact) engine.Verdict {
	top, promised := before.Top(Promise, fresh.Node)
	if b, _ := ballot.ParseAt(fresh.Key); promised && b.Less(ballot.Parse(top.Key)) {
		return engine.Breaks(fmt.Sprintf("%s accepted %s in %s after it had promised %s",
			fresh.Node, quoteIfSpaced(fresh.Value), fresh.Key, top.Key))
	}
	return engine.Holds()
}

// OneValue checks that all votes in one ballot (and slot) are for the same value.
func OneValue(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(Vote, fresh.Key) {
		if f.Value != fresh.Value && f.Node == fresh.Node {
			return engine.Breaks(fmt.Sprintf("%s accepted both %s and %s", f.Node, quoteIfSpaced(f.Value),
				quoteIfSpaced(fresh.Value))).At("in " + fresh.Key)
		}
		if f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("%s accepted %s but %s accepted %s", f.Node, quoteIfSpaced(f.Value),
				fresh.Node, quoteIfSpaced(fresh.Value))).At("in " + fresh.Key)
		}
	}
	return engine.Holds()
}

// quoteIfSpaced puts a value of several words in single quotes.
func quoteIfSpaced(value string) string {
	if strings.Contains(value, " ") {
		return "'" + value + "'"
	}
	return value
}

// PromiseMono returns a check that an acceptor's promised ballot never decreases. It compares node
// states, so it also covers crashes and restarts. The function promised returns a node's promise,
// or false if the node is not an acceptor.
func PromiseMono(promised func(engine.Node) (ballot.Ballot, bool)) func(engine.NodeID, engine.Node, engine.Node) engine.Verdict {
	return func(id engine.NodeID, before, after engine.Node) engine.Verdict {
		was, ok := promised(before)
		if !ok || was == (ballot.Ballot{}) {
			return engine.Verdict{}
		}
		if now, _ := promised(after); now == (ballot.Ballot{}) {
			return engine.Breaks(fmt.Sprintf("%s had promised %s, but has lost that promise", id, was))
		} else if now.Less(was) {
			return engine.Breaks(fmt.Sprintf("%s had promised %s, but its promise is now %s", id, was, now))
		}
		return engine.Holds()
	}
}

// Agree returns the check for agreement: no two different values are chosen.
func Agree(acceptors members.Group) func(before engine.Facts, fresh engine.Fact) engine.Verdict {
	return func(before engine.Facts, fresh engine.Fact) engine.Verdict {
		by := func(f engine.Fact) string { return acceptors.Names(For(acceptors, before, f.Key, f.Value)) }
		if f := newestChosen.Over(before).otherThan(fresh.Value); f.Kind != "" {
			return engine.Breaks(fmt.Sprintf("%s is chosen in %s (%s), and %s in %s (%s)",
				f.Value, f.Key, by(f), fresh.Value, fresh.Key, by(fresh)))
		}
		return engine.Holds()
	}
}

// newestTwo is the newest fact of a kind, and the newest with another value. Either may be zero.
type newestTwo struct{ last, other engine.Fact }

// otherThan returns the newest fact whose value is not the given one.
func (n newestTwo) otherThan(value string) engine.Fact {
	if n.last.Value != value {
		return n.last
	}
	return n.other
}

var (
	newestChosen = &engine.FactFold[newestTwo]{Kind: Chosen, Add: func(n newestTwo, f engine.Fact) newestTwo {
		return newestTwo{f, n.otherThan(f.Value)}
	}}
	proposedByValue = engine.NewFactIndex(Proposed, func(f engine.Fact) string { return f.Value })
)

// Valid checks validity: only a value that a client proposed is chosen.
func Valid(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for range proposedByValue.With(before, fresh.Value) {
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s is chosen in %s, but no client requested it", fresh.Value, fresh.Key))
}

// Learn checks that only a chosen value is learnt.
func Learn(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.Of(Chosen) {
		if f.Value == fresh.Value {
			return engine.Holds()
		}
	}
	return engine.Breaks(fmt.Sprintf("%s learned %s, which had not been chosen", fresh.Node, fresh.Value))
}

// Pairs calls judge on each pair of a Chosen fact and a fact of the given kinds in which one of the
// two is fresh. It returns the first violation or, without one, Holds if any pair holds.
func Pairs(before engine.Facts, fresh engine.Fact,
	judge func(chosen, f engine.Fact) engine.Verdict, kinds ...string) (verdict engine.Verdict) {
	judgePair := func(chosen, f engine.Fact) bool {
		if v := judge(chosen, f); v.State > verdict.State {
			verdict = v
		}
		return verdict.State == engine.Broken
	}
	if fresh.Kind == Chosen {
		for _, kind := range kinds {
			for f := range before.Of(kind) {
				if judgePair(fresh, f) {
					return verdict
				}
			}
		}
	}
	if slices.Contains(kinds, fresh.Kind) {
		for chosen := range before.Of(Chosen) {
			if judgePair(chosen, fresh) {
				return verdict
			}
		}
	}
	return verdict
}
