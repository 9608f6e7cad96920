// Package byballot orders facts by the ballot in their key, so that a property can compare a new
// fact with its neighbours instead of scanning the run.
package byballot

import (
	"encoding/binary"
	"iter"
	"slices"

	"synod/engine"
	"synod/internal/persistent"
	"synod/paxos/ballot"
	"synod/paxos/internal/votes"
)

// Index finds the facts of one kind by their ballot.
type Index struct {
	fold engine.FactFold[persistent.Map[string, []engine.Fact]]
}

// New returns an index of the facts of a kind. If keep is set, it has only those that match.
func New(kind string, keep func(engine.Fact) bool) *Index {
	x := &Index{}
	x.fold.Kind = kind
	x.fold.Add = func(all persistent.Map[string, []engine.Fact], f engine.Fact) persistent.Map[string, []engine.Fact] {
		if keep != nil && !keep(f) {
			return all
		}
		key := sortKey(ballot.Parse(f.Key))
		return all.Set(key, append([]engine.Fact{f}, all.Get(key)...))
	}
	return x
}

// sortKey returns a string that sorts as the ballot does.
func sortKey(b ballot.Ballot) string {
	return string(binary.BigEndian.AppendUint64(make([]byte, 0, 8), uint64(b.Round))) + string(b.By)
}

// From yields the facts in ballot b and higher ones, lowest ballot first.
func (x *Index) From(facts engine.Facts, b ballot.Ballot) iter.Seq[engine.Fact] {
	return flatten(x.fold.Over(facts).From(sortKey(b)))
}

// Below yields the facts in the ballots below b, highest ballot first.
func (x *Index) Below(facts engine.Facts, b ballot.Ballot) iter.Seq[engine.Fact] {
	return flatten(persistent.Below(x.fold.Over(facts), sortKey(b)))
}

// Highest returns the newest fact in the highest ballot below b.
func (x *Index) Highest(facts engine.Facts, b ballot.Ballot) (engine.Fact, bool) {
	for f := range x.Below(facts, b) {
		return f, true
	}
	return engine.Fact{}, false
}

func flatten(lists iter.Seq2[string, []engine.Fact]) iter.Seq[engine.Fact] {
	return func(yield func(engine.Fact) bool) {
		for _, list := range lists {
			for _, f := range list {
				if !yield(f) {
					return
				}
			}
		}
	}
}

// few is the number of facts of a kind up to which a scan is cheaper than an index.
const few = 16

// AreFew reports whether it is cheapest to scan the facts of the given kinds.
func AreFew(facts engine.Facts, kinds ...string) bool {
	return !slices.ContainsFunc(kinds, func(kind string) bool { return facts.Count(kind) > few })
}

// Chain checks a transitive relation between each chosen ballot and the facts in higher ballots,
// such as "has the same value". Since every chosen ballot was itself checked against the lower
// ones, the first violation involves the nearest one.
type Chain struct {
	chosen *Index
	later  []*Index
	kinds  []string // of later
}

// NewChain returns a Chain over the facts of the given kinds. If keep is set, other facts are
// exempt.
func NewChain(keep func(engine.Fact) bool, kinds ...string) *Chain {
	c := &Chain{chosen: New(votes.Chosen, keep), kinds: kinds}
	for _, kind := range kinds {
		c.later = append(c.later, New(kind, keep))
	}
	return c
}

// Check is [votes.Pairs], but in a long run judges only the pairs that can be the first violation.
func (c *Chain) Check(before engine.Facts, fresh engine.Fact, judge func(chosen, f engine.Fact) engine.Verdict) engine.Verdict {
	if AreFew(before, votes.Chosen) && AreFew(before, c.kinds...) {
		return votes.Pairs(before, fresh, judge, c.kinds...)
	}
	verdict, b := engine.Verdict{}, ballot.Parse(fresh.Key)
	if nearest, found := c.chosen.Highest(before, b); found && slices.Contains(c.kinds, fresh.Kind) {
		// If ballots are not unique, one can choose several values.
		verdict = Worst(verdict, before.With(votes.Chosen, nearest.Key), func(chosen engine.Fact) engine.Verdict { return judge(chosen, fresh) })
	}
	if fresh.Kind == votes.Chosen {
		for _, later := range c.later {
			verdict = Worst(verdict, later.From(before, b), func(f engine.Fact) engine.Verdict { return judge(fresh, f) })
		}
	}
	return verdict
}

// Worst returns the worst of verdict and those of judge on the facts. It stops at a violation.
func Worst(verdict engine.Verdict, facts iter.Seq[engine.Fact], judge func(engine.Fact) engine.Verdict) engine.Verdict {
	for f := range facts {
		if verdict.State == engine.Broken {
			break
		}
		if v := judge(f); v.State != engine.Untested {
			verdict = v
		}
	}
	return verdict
}
