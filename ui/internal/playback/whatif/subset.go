package whatif

import (
	"math/bits"
	"strconv"

	"synod/internal/prose"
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

// markSufficientFaults finds a smallest set of the user's faults that is enough to change the outcome, and marks
// them in x.faults. It returns a clause such as "the crash of B is enough", or "" if it finds no such set.
func (x *experiment) markSufficientFaults(runs *runPair) string {
	// The search replays the run for each subset, so it needs faithful replays and few faults.
	canSearch := x.isReproducible && len(x.faults) <= maxSearchedFaults
	d := runs.findDifference()
	if d.kind == noDifference || !canSearch {
		return ""
	}
	subset, found := x.findSmallestSubset(d, runs.horizon)
	if !found {
		return ""
	}

	indexes := x.markAsEnough(subset)
	if len(indexes) == 1 {
		x.markAlternativesTo(indexes[0], d, runs.horizon) // other faults may be enough by themselves too
		return x.faults[indexes[0]].Name + " is enough"
	}

	numbers := prose.FormatEach(indexes, func(i int) string { return strconv.Itoa(i + 1) })
	return "faults " + prose.List(numbers) + " together are enough"
}

// markAsEnough labels the faults in subset as enough to change the outcome, and returns their indexes in x.faults.
func (x *experiment) markAsEnough(subset faultSet) (indexes []int) {
	for i := range x.faults {
		if subset.has(i) {
			x.faults[i].IsEnough = true
			x.faults[i].Remark = prose.Plural(subset.size(), "enough by itself", "enough together")
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// markAlternativesTo marks each further fault that causes the difference d by itself. first is the index of the
// first such fault, at which the search has stopped.
func (x *experiment) markAlternativesTo(first int, d difference, h horizon) {
	for i := first + 1; i < len(x.faults); i++ {
		alone := faultSet(1) << i
		if isEnough, _ := x.trySubset(alone, d, h); isEnough {
			x.faults[i].Remark = "also enough"
		}
	}
}

// findSmallestSubset returns a smallest set of the user's faults that causes the difference d, or false if the
// search takes too many steps. It tries all subsets in order of size. Removing faults one by one would not do,
// because a fault can cancel the effect of another.
func (x *experiment) findSmallestSubset(d difference, h horizon) (smallest faultSet, found bool) {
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

			isEnough, steps := x.trySubset(subset, d, h)
			if isEnough {
				return subset, true
			}
			totalSteps += steps
		}
	}
	return all, true
}

// trySubset replays the user's run with only a subset of the faults. It reports whether the difference d still
// appears, and how many steps the replay took. A subset fails if one of its faults is impossible without the others.
func (x *experiment) trySubset(subset faultSet, d difference, h horizon) (isEnough bool, steps int) {
	s := x.newSideWith(subset.has)
	for !s.hasSkippedFault && s.isWithinBudget() {
		if !s.advance(h) {
			break
		}
	}
	return !s.hasSkippedFault && d.appearsIn(s), len(s.path)
}
