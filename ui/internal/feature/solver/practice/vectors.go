package practice

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"synod/internal/prose"
	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/feature/solver/textbook/vectors"
)

const vectorIntroduction = "These are versions of one key, each with its version vector. "

// randomVersions returns different vectors of three nodes, or an empty set if the draw has two alike.
func randomVersions(r *rand.Rand, count int) vectors.Set {
	s := vectors.Set{Components: []string{"A", "B", "C"}}
	for i := range count {
		vector := []int{r.IntN(5), r.IntN(5), r.IntN(5)}
		if sum(vector) == 0 || slices.ContainsFunc(s.Versions, func(v vectors.Version) bool { return slices.Equal(v.Vector, vector) }) {
			return vectors.Set{}
		}
		s.Versions = append(s.Versions, vectors.Version{Name: fmt.Sprint("D", i+1), Vector: vector})
	}
	return s
}

func vectorProblem(s vectors.Set) *notation.Problem {
	return &notation.Problem{Kind: notation.Vectors, Vectors: s}
}

func sum(vector []int) (total int) {
	for _, count := range vector {
		total += count
	}
	return total
}

func largestSum(s vectors.Set) vectors.Version {
	return slices.MaxFunc(s.Versions, func(a, b vectors.Version) int { return sum(a.Vector) - sum(b.Vector) })
}

func askOrder(r *rand.Rand, variant int) *Question {
	s := randomVersions(r, 2)
	if s.Versions == nil {
		return nil
	}
	a, b := s.Versions[0], s.Versions[1]
	c := vectors.Compare(a.Vector, b.Vector)
	key := slices.Index([]vectors.Order{before: vectors.Before, after: vectors.After, concurrent: vectors.Concurrent}, c.Order())
	if key != variant%3 || sum(a.Vector) == sum(b.Vector) || len(c.Less)+len(c.Greater) < 2 {
		return nil
	}
	trap, misconception := concurrent, "vectors that differ in more than one counter are concurrent"
	if key == concurrent {
		trap, misconception = before, "the vector with the larger sum is the later one"
		if sum(a.Vector) > sum(b.Vector) {
			trap = after
		}
	}
	reason := answer.Order(s, a, b)
	q := &Question{Problem: vectorProblem(s), Prompt: vectorIntroduction + "How are the two related?", Explanation: []string{reason}}
	return q.withFixedOptions([]string{"D1 is before D2", "D2 is before D1", "they are concurrent"}, key, trap, misconception, reason)
}

func askSiblings(r *rand.Rand, variant int) *Question {
	s := randomVersions(r, 5)
	siblings := s.Siblings()
	if len(siblings) < 2 || len(siblings) > 3 {
		return nil
	}
	section := answer.Siblings(s)
	reason := strings.Join(paragraphs(section), " ")
	q := newQuestion(vectorProblem(s), vectorIntroduction+"A replica receives them all. Which does it keep?",
		prose.List(siblings), paragraphs(section)...)
	add := func(versions []vectors.Version, misconception string) {
		var names []string
		for _, v := range versions[:len(siblings)] {
			names = append(names, v.Name)
		}
		slices.Sort(names)
		q.addWrong(Option{Text: prose.List(names), Misconception: misconception, Reason: reason})
	}
	versions := slices.Clone(s.Versions)
	slices.SortStableFunc(versions, func(a, b vectors.Version) int { return sum(b.Vector) - sum(a.Vector) })
	add(versions, "the vectors with the largest sums are the latest")
	for range 10 {
		r.Shuffle(len(versions), func(i, j int) { versions[i], versions[j] = versions[j], versions[i] })
		add(versions, "")
	}
	return q.selectOptions(variant)
}

func askMerge(r *rand.Rand, variant int) *Question {
	s := randomVersions(r, 2)
	if len(s.Siblings()) != 2 {
		return nil
	}
	reason := "The merge is " + s.Format(s.Merge()) + ": the maximum of each counter."
	q := newQuestion(vectorProblem(s),
		vectorIntroduction+"A client reads both. What is their merge, before it writes again?", s.Format(s.Merge()), reason)
	added := slices.Clone(s.Versions[0].Vector)
	for i, count := range s.Versions[1].Vector {
		added[i] += count
	}
	traps := []vectorTrap{{added, "a merge adds the counters"}, {largestSum(s).Vector, "a merge keeps the larger vector"}}
	return q.withVectorOptions(r, variant, s.Merge(), traps, s.Format, reason)
}
