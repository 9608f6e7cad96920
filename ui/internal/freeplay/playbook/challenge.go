package playbook

import (
	"fmt"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
)

// Challenge is a thing to try: an exercise on a cluster that runs in simulated time, in which every
// fault is allowed. Its conditions are expressions of the scenario language. An expression in braces
// is replaced by its value: in a condition once, at the start, and in a text or a move whenever that
// is shown.
type Challenge struct {
	Title string
	// LectureTitle, if set, replaces Title in a lecture, where a title must not give the prediction away, nor ask for a move.
	LectureTitle string `yaml:"lecture-title"`
	// Guided makes it a demonstration, which shows each hint and its move without being asked.
	Guided bool
	// ByHand keeps the cluster paused, because the challenge is to deliver its messages in the right order.
	ByHand bool `yaml:"by-hand"`
	// Offer, if set, is the condition under which a healthy cluster with the default settings suggests
	// the challenge. The cluster can take it as it is, unless the challenge is guided.
	Offer string
	// Suits, if set, replaces the default settings in Offer. It is an expression over the parameters,
	// as in a Consequence.
	Suits string
	// With and Setup describe the cluster that any other run is replaced with: its overrides of the
	// protocol's defaults, and the steps that come before the user's.
	With, Setup string

	Task  string // the goal in words; a guided challenge needs it only for an Offer
	Goal  string
	Recap string        // shown when the goal is met
	Lost  []script.Loss // when and why the goal cannot be met; the first that holds applies
	Rule  string        // the second hint
	Hints []Hint        // the first that holds applies
	// Delay lists the steps that the scheduler puts off until the challenge is decided, in the syntax
	// of the header key "never". It makes a race come out the same way every time.
	Delay []string

	// The rest is for demonstrations, whose Recap is their summary and has no expressions in braces.
	Predict   Prediction
	Contrast  *Contrast // nil if there is none
	Essential bool      // it is part of the short lecture on Paxos and quorums
}

// IsMeantFor reports whether the challenge is about the settings of a system.
func (c *Challenge) IsMeantFor(sys *engine.System) bool {
	return c.Suits != "" && evaluate(c.Suits, sys) == true
}

// Prediction is what a lecture asks its audience before the deciding step of a demonstration. That step gives the
// answer. If Answers ends in an explanation, the lecture first shows it, and marks the right answer.
type Prediction struct {
	Question string
	Answers  string // in the scenario language, each with the claim that proves it right or wrong
	Decided  string // the condition that first holds after that step
	Hinted   string // if set, first holds after an earlier step that shows the answer; the question comes before it
}

// Entry returns the prediction as a question of a script, with the protocol's names for its nodes.
func (p *Prediction) Entry(protocol *engine.Protocol) (script.Entry, error) {
	text := fmt.Sprintf("synod: %d\nprotocol: %s\n---\n? Predict: %s\n%s", script.LanguageVersion, protocol.Name, p.Question, p.Answers)
	parsed, err := script.Parse("prediction", []byte(text))
	if err != nil {
		return script.Entry{}, err
	}

	question := parsed.Entries[0]
	question.Text = protocol.Named(question.Text)
	for i, answer := range question.Answers {
		question.Answers[i].Text = protocol.Named(answer.Text)
	}
	return question, nil
}

// Contrast is the same steps under other settings, which a demonstration shows beside its summary.
type Contrast struct {
	With          string // the overrides
	Before, After string // what the demonstration's run and the changed one are called
	// Recap replaces the summary's, if When holds at the end of the changed run.
	When, Recap string
}

// HoldsAt reports whether the contrast's text is true of the changed run, which ends at p.
func (c *Contrast) HoldsAt(p *timeline.Point) bool {
	when, err := script.Compile(c.When, p.State().System())
	if err != nil {
		return false
	}
	holds, _ := when.HoldsAt(p)
	return holds
}

// Demonstration is a guided challenge that has been played out as a script, for a lecture.
type Demonstration struct {
	*Challenge
	Stops        []int // the steps that a clicker moves between, in ascending order
	PredictStep  int   // the stop before the deciding step
	DecidingStep int   // the step that answers the prediction
}

// Hint says what to do while a condition holds.
type Hint struct {
	When, Look string
	Do         string // asks the user for the move; a lecture, which makes the move itself, leaves it out
	Move       string // a step of the scenario language; "" means to watch
}

// Text returns the hint as the user of a challenge reads it.
func (h Hint) Text() string { return strings.TrimSpace(h.Look + " " + h.Do) }

// Lesson returns the goal and the hints as those of an exercise. bind is applied to each condition.
func (c *Challenge) Lesson(bind func(condition string) string) script.Lesson {
	lesson := script.Lesson{Task: c.Task, Goal: bind(c.Goal), Recap: c.Recap}
	for _, loss := range c.Lost {
		lesson.Lost = append(lesson.Lost, script.Loss{When: bind(loss.When), Because: loss.Because})
	}
	for _, hint := range c.Hints {
		lesson.Guides = append(lesson.Guides, script.Guide{When: bind(hint.When), Look: hint.Text(), Rule: c.Rule})
	}
	return lesson
}

// Script returns the steps of Setup under a header, which is that of a cluster with the overrides in
// With.
func (c *Challenge) Script(head script.Head) (*script.Script, error) {
	text := fmt.Sprintf("synod: %d\nprotocol: %s\n---\n%s", script.LanguageVersion, head.Protocol, c.Setup)
	setup, err := script.Parse(c.Title, []byte(text))
	if err != nil {
		return nil, err
	}
	setup.Head = head
	return setup, nil
}

// Verdict is how far a challenge has come.
type Verdict uint8

// The verdicts.
const (
	Open Verdict = iota
	Met
	Unreachable
)

// Status is the state of a challenge at one point of a run.
type Status struct {
	*Challenge // nil if there is none at that point
	Verdict    Verdict
	Text       string        // what to do next, or the verdict with its reason
	Move       engine.Choice // the step that the user is offered, if HasMove is set
	HasMove    bool
	IsJustMet  bool // the step to this point has met the goal
}
