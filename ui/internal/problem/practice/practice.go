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

	"synod/ui/internal/problem/answer"
	"synod/ui/internal/textbook/notation"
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

// generator returns a random question, or nil if its draw is of no use. It must aim for the same
// outcome whenever variant is the same, so that rare outcomes are as frequent as common ones.
type generator func(r *rand.Rand, variant int) *Question

func generatorsFor(kind notation.Kind) []generator {
	return map[notation.Kind][]generator{
		notation.Raft:    {askElectable, askSafe, askLogsOccur},
		notation.Paxos:   {askForced, askChosen, askVotesOccur},
		notation.History: {askModel},
		notation.Clocks:  {askLamport, askVector, askRelation},
	}[kind]
}

// Topic returns a heading for problems of a kind.
func Topic(kind notation.Kind) string {
	return map[notation.Kind]string{
		notation.Raft: "Raft logs", notation.Paxos: "Paxos acceptors", notation.History: "Consistency models", notation.Clocks: "Logical clocks",
	}[kind]
}

// Series is the endless sequence of questions of one kind and seed. No problem occurs twice.
type Series struct {
	Kind notation.Kind
	Seed uint64

	random *rand.Rand
	seen   map[string]bool
}

// NewSeries returns the series of a kind and seed.
func NewSeries(kind notation.Kind, seed uint64) *Series {
	return &Series{kind, seed, rand.New(rand.NewPCG(seed, 0)), map[string]bool{}}
}

// Next returns the next question. The generators of the kind take turns.
func (s *Series) Next() *Question {
	generators := generatorsFor(s.Kind)
	generate, variant := generators[len(s.seen)%len(generators)], s.random.IntN(1<<16)
	for {
		q := generate(s.random, variant)
		if q != nil && slices.ContainsFunc(q.Options, func(o Option) bool { return o.Misconception != "" }) && !s.seen[q.Problem.Format()] {
			s.seen[q.Problem.Format()] = true
			return q
		}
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

// addWrong adds an option, unless the question has it already or is full.
func (q *Question) addWrong(o Option) {
	if len(q.Options) < maxOptions && !slices.ContainsFunc(q.Options, func(old Option) bool { return old.Text == o.Text }) {
		q.Options = append(q.Options, o)
	}
}

// sorted orders the options by length and text, so that their order says nothing about the key.
func (q *Question) sorted() *Question {
	slices.SortFunc(q.Options, func(a, b Option) int { return cmp.Or(len(a.Text)-len(b.Text), cmp.Compare(a.Text, b.Text)) })
	return q
}

// paragraphs returns the answer of a section, and then its details.
func paragraphs(s answer.Section) []string { return append([]string{s.Answer}, s.Details...) }

// pick returns a random element.
func pick[T any](r *rand.Rand, items []T) T { return items[r.IntN(len(items))] }
