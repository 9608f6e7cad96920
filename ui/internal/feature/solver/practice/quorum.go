package practice

import (
	"fmt"
	"math/rand/v2"
	"strconv"
	"strings"

	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/textbook/notation"
	"synod/ui/internal/feature/solver/textbook/quorums"
	"synod/ui/internal/feature/solver/textbook/witness"
)

// maxReplicas is the most that fit beside their sizes in 80 columns.
const maxReplicas = 11

func quorumProblem(s quorums.Sizes) *notation.Problem {
	return &notation.Problem{Kind: notation.Quorum, Quorum: s}
}

func describeSizes(s quorums.Sizes) string {
	return fmt.Sprintf("A key has N = %d replicas. A read waits for R = %d of them, and a write for W = %d. ", len(s.Names), s.R, s.W)
}

func askOverlap(r *rand.Rand, variant int) *Question {
	const both, onlyReads, onlyWrites, neither = 0, 1, 2, 3
	n := 4 + r.IntN(witness.MaxReplicas-3)
	s := quorums.Unweighted(n, 1+r.IntN(n), 1+r.IntN(n))
	key := both
	if 2*s.W <= n {
		key += onlyReads
	}
	if s.R+s.W <= n {
		key += onlyWrites
	}
	var trap int
	var misconception, run string
	switch {
	case key != variant%4:
		return nil
	case key == both && 2*s.R <= n:
		trap, misconception = onlyWrites, "a read needs a majority"
	case key == onlyReads:
		trap, misconception, run = both, "R + W > N also makes write quorums meet", witness.SplitWrites
	case key != both && s.R+s.W == n:
		trap, misconception, run = key-onlyWrites, "R + W = N is enough", witness.StaleRead
	case key == onlyWrites:
		trap, misconception, run = both, "every read sees a write to a majority", witness.StaleRead
	case key == neither && 2*s.W == n:
		trap, misconception, run = onlyWrites, "half of the replicas are a majority", witness.SplitWrites
	default:
		return nil
	}
	reads, writes := answer.ReadsMeetWrites(s), answer.WritesMeetWrites(s)
	q := &Question{Problem: quorumProblem(s), Prompt: describeSizes(s) + "Which quorums always have a replica in common?",
		Explanation: []string{reads.Question + " " + reads.Answer, writes.Question + " " + writes.Answer}}
	options := []string{
		"a read and a write, and two writes",
		"only a read and a write",
		"only two writes",
		"neither a read and a write, nor two writes",
	}
	q.withFixedOptions(options, key, trap, misconception, strings.Join(q.Explanation, " "))
	q.Options[trap].Witness = run
	return q
}

func askTolerance(r *rand.Rand, variant int) *Question {
	n := maxReplicas - r.IntN(4)
	s := quorums.Unweighted(n, 1+r.IntN(n), 1+r.IntN(n))
	operation, size := "reads", s.R
	if r.IntN(2) == 0 {
		operation, size = "writes", s.W
	}
	if highest := n - size + maxOptions - 1 - variant%maxOptions; n-size < firstPlainNumber || highest > 9 { // all options have one digit
		return nil
	}
	reason := answer.Tolerance(s).Answer
	q := newQuestion(quorumProblem(s),
		describeSizes(s)+"How many replicas may be down while "+operation+" still succeed?", strconv.Itoa(n-size), reason)
	q.addNumber(n-size+1, strconv.Itoa, "one replica fewer than a quorum is enough", reason)
	q.addNumber(n-size-1, strconv.Itoa, "more than a quorum must be up", reason)
	q.addNumbers(n-size, strconv.Itoa, reason)
	return q.selectOptions(variant)
}

func askSmallestRead(r *rand.Rand, variant int) *Question {
	weights := make([]int, 4+r.IntN(3))
	for i := range weights {
		weights[i] = 1 + r.IntN(9)
	}
	s := quorums.New(weights, 0, 0)
	s.W = s.Total()/2 + 1 + r.IntN(3)
	right := s.Total() - s.W + 1
	if right-maxOptions < 10 { // all options have two digits
		return nil
	}
	reason := fmt.Sprintf("There are N = %d votes in all. %s", s.Total(), answer.PermittedSizes(s).Details[0])
	prompt := fmt.Sprintf(
		"Each box shows the votes of a replica. A write needs W = %d votes. What is the smallest R such that R + W exceeds the number of all votes?",
		s.W)
	q := newQuestion(quorumProblem(s), prompt, strconv.Itoa(right), reason)
	q.addNumber(right-1, strconv.Itoa, "R + W = N is enough", reason)
	q.addNumber(s.Total()/2+1, strconv.Itoa, "a read needs a majority", reason)
	q.addNumbers(right, strconv.Itoa, reason)
	return q.selectOptions(variant)
}
