// Package practice generates multiple-choice problems from a seed, and exports them for Moodle,
// LaTeX and Markdown.
//
// The solvers supply the key and the reasons. A problem is kept only if a known misconception leads
// to a wrong answer, and that answer is among the options.
package practice

import (
	"cmp"
	"math/rand/v2"
	"slices"

	"synod/ui/internal/feature/solver/answer"
	"synod/ui/internal/feature/solver/textbook/notation"
)

// Question is a problem with one question about it.
type Question struct {
	Problem     *notation.Problem
	Prompt      string
	Options     []Option
	Explanation []string // paragraphs that justify the key
}

// Option is a possible answer.
type Option struct {
	Text          string
	IsRight       bool
	Misconception string // the belief that leads to this wrong answer, if a known one does
	Reason        string // why it is wrong
	Witness       string // the name of the run that refutes it, if one does
}

// Key returns the index of the right option.
func (q *Question) Key() int {
	return slices.IndexFunc(q.Options, func(o Option) bool { return o.IsRight })
}

// Letter returns the label of the i-th option.
func Letter(i int) string { return string(rune('A' + i)) }

// Feedback returns what a student who picks the option is told.
func (o Option) Feedback() string {
	switch {
	case o.IsRight:
		return "Right."
	case o.Misconception != "":
		return "A common mistake is to think that " + o.Misconception + ". " + o.Reason
	}
	return o.Reason
}

// generator returns a random question, or nil if its draw is of no use. The variant, modulo the number
// of options, decides which option is the key, so that rare outcomes are as frequent as common ones.
// The variant divided by outcomes is free for other decisions.
type generator func(r *rand.Rand, variant int) *Question

func generatorsFor(kind notation.Kind) []generator {
	return map[notation.Kind][]generator{
		notation.Raft:    {askElectable, askSafe, askLogsOccur},
		notation.Paxos:   {askForced, askChosen, askVotesOccur},
		notation.History: {askModel},
		notation.Clocks:  {askLamport, askVector, askRelation},
		notation.Vectors: {askOrder, askSiblings, askMerge},
		notation.Quorum:  {askOverlap, askTolerance, askSmallestRead},
	}[kind]
}

// Topic returns a heading for problems of a kind.
func Topic(kind notation.Kind) string {
	return map[notation.Kind]string{
		notation.Raft: "Raft logs", notation.Paxos: "Paxos acceptors", notation.History: "Consistency models", notation.Clocks: "Logical clocks",
		notation.Vectors: "Version vectors", notation.Quorum: "Quorums",
	}[kind]
}

// Series is the endless sequence of questions of one kind and seed. A problem occurs twice only
// once new ones have become rare.
type Series struct {
	Kind notation.Kind
	Seed uint64

	random *rand.Rand
	seen   map[string]bool
	asked  int
	decks  [][]int // by generator: the pairs of an outcome and a position of the key that are still to come
}

// outcomes is a multiple of every number of options.
const outcomes = 12

// maxRepeats is the number of known problems in a row after which a series repeats one.
const maxRepeats = 50

// NewSeries returns the series of a kind and seed.
func NewSeries(kind notation.Kind, seed uint64) *Series {
	return &Series{kind, seed, rand.New(rand.NewPCG(seed, 0)), map[string]bool{}, 0, make([][]int, len(generatorsFor(kind)))}
}

// Next returns the next question. The generators of the kind take turns. Outcomes and positions of the
// key are dealt from a shuffled deck, so that neither helps a student who guesses.
func (s *Series) Next() *Question {
	turn := s.asked % len(s.decks)
	s.asked++
	if len(s.decks[turn]) == 0 {
		s.decks[turn] = s.random.Perm(outcomes * outcomes)
	}
	card := s.decks[turn][0]
	s.decks[turn] = s.decks[turn][1:]
	generate, variant := generatorsFor(s.Kind)[turn], card%outcomes+outcomes*s.random.IntN(1<<12)
	for repeats := 0; ; {
		q := generate(s.random, variant)
		if q == nil || !slices.ContainsFunc(q.Options, func(o Option) bool { return o.Misconception != "" }) {
			continue
		}
		if s.seen[q.Problem.Format()] && repeats < maxRepeats {
			repeats++
			continue
		}
		s.seen[q.Problem.Format()] = true
		s.random.Shuffle(len(q.Options), func(i, j int) { q.Options[i], q.Options[j] = q.Options[j], q.Options[i] })
		key, position := q.Key(), card/outcomes%len(q.Options)
		q.Options[key], q.Options[position] = q.Options[position], q.Options[key]
		return q
	}
}

// Take returns the next n questions.
func (s *Series) Take(n int) []*Question {
	questions := make([]*Question, n)
	for i := range questions {
		questions[i] = s.Next()
	}
	return questions
}

// maxOptions is the number of options of a question that has that many.
const maxOptions = 4

// newQuestion returns a question whose only option so far is the right one.
func newQuestion(p *notation.Problem, prompt, right string, explanation ...string) *Question {
	return &Question{p, prompt, []Option{{Text: right, IsRight: true}}, explanation}
}

// addWrong offers a wrong option, unless the question has it already. The best come first.
func (q *Question) addWrong(o Option) {
	if !slices.ContainsFunc(q.Options, func(old Option) bool { return old.Text == o.Text }) {
		q.Options = append(q.Options, o)
	}
}

// selectOptions keeps the first wrong options with which the key has the variant's rank by length and
// text, so that it is the shortest or the highest as often as any other. It returns nil if there are
// too few.
func (q *Question) selectOptions(variant int) *Question {
	key, kept := q.Options[0], q.Options[:1]
	below, above := variant%maxOptions, maxOptions-1-variant%maxOptions
	for _, o := range q.Options[1:] {
		room := &above
		if cmp.Or(len(o.Text)-len(key.Text), cmp.Compare(o.Text, key.Text)) < 0 {
			room = &below
		}
		if *room > 0 {
			*room--
			kept = append(kept, o)
		}
	}
	if len(kept) < maxOptions {
		return nil
	}
	q.Options = kept
	return q
}

// withFixedOptions gives a question all its options. trap is the one that the misconception leads to.
func (q *Question) withFixedOptions(texts []string, key, trap int, misconception, reason string) *Question {
	for _, text := range texts {
		q.Options = append(q.Options, Option{Text: text, Reason: reason})
	}
	q.Options[key].IsRight, q.Options[key].Reason = true, ""
	q.Options[trap].Misconception = misconception
	return q
}

// firstPlainNumber is the lowest number that cannot be mistaken for the key of an option.
const firstPlainNumber = maxOptions + 1

// addNumbers offers the numbers around the right one, nearest first.
func (q *Question) addNumbers(right int, format func(int) string, reason string) {
	for _, distance := range []int{1, -1, 2, -2, 3, -3} {
		q.addNumber(right+distance, format, "", reason)
	}
}

func (q *Question) addNumber(n int, format func(int) string, misconception, reason string) {
	if n >= firstPlainNumber {
		q.addWrong(Option{Text: format(n), Misconception: misconception, Reason: reason})
	}
}

// vectorTrap is a wrong vector, and the misconception that leads to it.
type vectorTrap struct {
	vector        []int
	misconception string
}

// withVectorOptions offers the four combinations of two changes to the right vector. One change, or both
// together, make one of the traps. So no option is more like the others than the rest are. It returns
// nil if the key cannot have the variant's rank.
func (q *Question) withVectorOptions(
	r *rand.Rand, variant int, right []int, traps []vectorTrap, format func([]int) string, reason string,
) *Question {
	trap := pick(r, traps)
	var differing, same []int
	for _, i := range r.Perm(len(right)) {
		if trap.vector[i] != right[i] {
			differing = append(differing, i)
		} else {
			same = append(same, i)
		}
	}
	if len(differing) == 0 {
		return nil
	}
	both := slices.Clone(trap.vector)
	if len(differing) == 1 {
		both[same[0]] = max(0, both[same[0]]+pick(r, []int{-1, 1}))
	}
	first, second := slices.Clone(right), slices.Clone(both)
	first[differing[0]], second[differing[0]] = both[differing[0]], right[differing[0]]
	for _, vector := range [][]int{first, second, both} {
		o := Option{Text: format(vector), Reason: reason}
		if i := slices.IndexFunc(traps, func(t vectorTrap) bool { return slices.Equal(t.vector, vector) }); i >= 0 {
			o.Misconception = traps[i].misconception
		}
		q.addWrong(o)
	}
	return q.selectOptions(variant)
}

// paragraphs returns the answer of a section, and then its details.
func paragraphs(s answer.Section) []string { return append([]string{s.Answer}, s.Details...) }

// pick returns a random element.
func pick[T any](r *rand.Rand, items []T) T { return items[r.IntN(len(items))] }
