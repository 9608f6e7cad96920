package whatif

import (
	"math/bits"
	"slices"
	"strconv"

	"synod/internal/prose"
	"synod/ui/internal/narrate/recap"
)

const (
	// maxSearchedFaults is the most faults whose subsets are tried.
	maxSearchedFaults = 6
	// maxSearchSteps bounds the steps of all those subsets together, so that the answer comes within a second.
	maxSearchSteps = 12_000
)

// faultSet is a bit set of indexes into experiment.faults.
type faultSet uint

// has reports whether the bit set contains the fault with the given index.
func (s faultSet) has(index int) bool { return s&(1<<index) != 0 }

// size returns the number of faults in the bit set.
func (s faultSet) size() int { return bits.OnesCount(uint(s)) }

// markSufficientFaults finds a smallest set of the user's faults that is enough for the outcome which the headline
// states, and marks them in x.faults. It may find none.
func (x *experiment) markSufficientFaults(runs *runPair) {
	if !x.canSearchSubsets() || !runs.hasDamage() || runs.caused[0].Kind() == recap.Takeover {
		return
	}

	hasSameHeadline := func(s *side) bool {
		summary := s.summarize(runs.changed.Clients)
		isSame := func(st recap.Statement) bool { return st.Clause == runs.caused[0].Clause }
		return slices.ContainsFunc(summary.DescribeFindings(recap.SubtractFindings(summary.Findings, runs.without.Findings)), isSame)
	}
	subset, found := x.findSmallestSubset(hasSameHeadline, runs.horizon)
	for i := range x.faults {
		x.faults[i].IsEnough = found && subset.has(i)
	}
}

// canSearchSubsets reports whether the run can be replayed for each subset, which needs faithful replays and few faults.
func (x *experiment) canSearchSubsets() bool {
	return x.isReproducible && len(x.faults) >= 2 && len(x.faults) <= maxSearchedFaults
}

// describeSufficientFaults returns a sentence such as "Fault 2 is enough for that.", or "" if no fault is marked, or all.
func (x *experiment) describeSufficientFaults() string {
	var numbers []string
	for i, fault := range x.faults {
		if fault.IsEnough {
			numbers = append(numbers, strconv.Itoa(i+1))
		}
	}
	if numbers == nil || len(numbers) == len(x.faults) {
		return ""
	}
	return prose.Plural(len(numbers), "Fault ", "Faults ") + prose.List(numbers) +
		prose.Plural(len(numbers), " is", " together are") + " enough for that."
}

// findSmallestSubset returns a smallest set of the user's faults whose replay has an effect, or false if the
// search takes too many steps. It tries all subsets in order of size. Removing faults one by one would not do,
// because a fault can cancel the effect of another.
func (x *experiment) findSmallestSubset(hasEffect func(*side) bool, h horizon) (smallest faultSet, found bool) {
	all := faultSet(1)<<len(x.faults) - 1
	totalSteps := 0
	for size := 1; size < len(x.faults); size++ {
		for subset := range all { // every smaller bit mask is a proper subset
			if subset.size() != size {
				continue
			}
			if totalSteps > maxSearchSteps {
				return 0, false
			}

			isEnough, steps := x.trySubset(subset, hasEffect, h)
			if isEnough {
				return subset, true
			}
			totalSteps += steps
		}
	}
	return all, true
}

// trySubset replays the user's run with only a subset of the faults. It reports whether the effect still
// appears, and how many steps the replay took. A subset fails if one of its faults is impossible without the others.
func (x *experiment) trySubset(subset faultSet, hasEffect func(*side) bool, h horizon) (isEnough bool, steps int) {
	s := x.newSideWith(subset.has)
	for !s.hasSkippedFault && s.isWithinBudget() {
		if !s.advance(h) {
			break
		}
	}
	return !s.hasSkippedFault && hasEffect(s), len(s.path)
}
