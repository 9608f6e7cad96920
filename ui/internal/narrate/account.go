package narrate

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/outlook"
)

// Account is the complete description of one step. Screens, plain text and exports all narrate a
// run from it, so that none of them omits an outcome.
type Account struct {
	Sentence              // what the step did, and why
	Step     *engine.Step // nil at the start of a run
	Events   []Event      // its outcomes, in reading order
	// Consequence is what a fault or a repair means, or what is surprising in the step, unless a Blocked
	// event says so. Only an observer knows it.
	Consequence string
	// Effect has the sentences of Consequence or of the Blocked event, with the ranks by which a caption is cut.
	Effect ranked.Text
}

// Event is an outcome of a step that gets a line of its own.
type Event struct {
	Kind    EventKind
	Mark    string        // the symbol before it, such as ★; may be empty
	Name    string        // the name of the violated property, if any
	Anomaly string        // the name of the anomaly, such as "a stale read"; may be empty
	Text    string        // without mark and name: "chosen: pear in 1.P1"
	Node    engine.NodeID // where it happened; empty if at no single node
	// IsAside marks the violation of a lemma, or of a property that the configuration does not promise.
	IsAside bool
	// IsDecision marks a milestone that decides a value.
	IsDecision bool
}

// ViolationLabel returns a short label for a violation, or "" if e is not one.
func (e *Event) ViolationLabel() string {
	switch {
	case e.Kind != Violated:
		return ""
	case e.Anomaly != "":
		return e.Anomaly
	}
	return "violates: " + e.Name
}

// isLocalMilestone reports whether e is a milestone of a single node, such as a learner learning a value. A milestone
// that decides a value for the whole cluster, such as a commit, does not count.
func (e *Event) isLocalMilestone() bool {
	return e.Kind == MilestoneReached && e.Node != "" && !e.IsDecision
}

// EventKind classifies an Event.
type EventKind uint8

// The kinds of events, in the order in which an Account lists them.
const (
	MilestoneReached EventKind = iota // a milestone, such as a decision
	StateLost                         // state lost in a crash, unless a protocol rule describes it
	Answered                          // a client operation ended, possibly with an unknown outcome
	Violated                          // an invariant was violated
	Blocked                           // progress is blocked from now on
)

// String returns the name of the kind in exported documents.
func (k EventKind) String() string {
	return [...]string{"concluded", "lost", "answered", "broken", "blocked"}[k]
}

// String returns the event as one line: "★ chosen: pear in 1.P1", "✗ agreement: pear is chosen, and
// fig".
func (e Event) String() string { return strings.TrimPrefix(e.Mark+" "+e.Unmarked(), " ") }

// Unmarked returns the line of String without the mark.
func (e Event) Unmarked() string {
	if e.Name == "" {
		return e.Text
	}
	return e.AnomalyName() + ": " + e.Text
}

// AnomalyName returns the name of the anomaly, or else of the violated property: "a stale read",
// "agreement".
func (e Event) AnomalyName() string { return cmp.Or(e.Anomaly, e.Name) }

// IsDecisionOrViolation reports whether the step that led to at decided a value or violated a promised invariant. The violation of a
// lemma, or of a property that the configuration does not promise, is only an aside and does not count.
func IsDecisionOrViolation(at *timeline.Point) bool {
	outcomes := Tell(at).Events
	return slices.ContainsFunc(outcomes, func(e Event) bool {
		violatesPromise := e.Kind == Violated && !e.IsAside
		return violatesPromise || e.IsDecision
	})
}

// IsNotable reports whether the step that led to at deserves a sentence while a cluster runs, whatever
// its outcomes: it is a fault, a repair, a request, or a timeout such as that of an election.
func IsNotable(at *timeline.Point) bool {
	switch c := at.Choice; c.Verb {
	case engine.CrashHost, engine.RestartHost, engine.CutLink, engine.HealLink, engine.PartitionHosts, engine.CallOp:
		return true
	case engine.FireTimer:
		return at.State().System().Role(c.From).Timer(c.Kind).Bar
	}
	return false
}

// EventsBesideReason returns the events to show along with Why. It omits lost state, which Why already
// describes.
func (a *Account) EventsBesideReason() []Event {
	return slices.DeleteFunc(slices.Clone(a.Events), func(e Event) bool { return e.Kind == StateLost })
}

// Tell describes the step that led to at: a sentence on what the node did, and the events that resulted, such as
// decisions, responses and violations. The account is zero at the start of a run.
func Tell(at *timeline.Point) Account {
	step := at.Explain()
	if step == nil {
		return Account{}
	}
	before := step.From
	after := at.State()

	n := newNarrator(step)
	n.recallRefusal(at, step) // if the step delivers a refusal, this may add why its sender refused
	a := Account{Sentence: n.buildSentence(step), Step: step}

	for _, m := range Milestones(step) {
		a.addEvent(Event{Kind: MilestoneReached, Mark: m.Glyph, Text: m.Text, Node: m.Fact.Node, IsDecision: m.isDecision(after.System())})
	}
	if lostInCrash := n.lost; lostInCrash != "" {
		a.addEvent(Event{Kind: StateLost, Mark: "▼", Text: WithDisplayNamesIn(after, lostInCrash)})
	}
	for _, op := range endedOps(before, after) {
		a.addEvent(Event{Kind: Answered, Mark: "→", Text: describeOutcome(after, op), Node: op.Client})
	}
	a.Events = append(a.Events, violationEvents(after, at.Score)...)

	// A blocked cluster is an event of its own. Any lesser consequence only continues the sentence.
	consequence := outlook.DescribeAt(at)
	a.Effect = ranked.Join(outlook.RemarkAt(at, step, ""), consequence.Sentences).Map(Clean)
	if consequence.Blocks {
		a.addEvent(Event{Kind: Blocked, Text: a.Effect.String()})
	} else {
		a.Consequence = a.Effect.String()
	}
	return a
}

func (a *Account) addEvent(e Event) { a.Events = append(a.Events, e) }

// DescribeForScreenReader returns the account of the step that led to at as plain sentences, for screen readers.
func DescribeForScreenReader(at *timeline.Point) (sentences []string) {
	account := Tell(at)
	if account.Step == nil {
		return []string{"The start of the run."}
	}

	sentences = append(sentences, "Step "+strconv.Itoa(at.Step)+": "+account.Did)
	if account.Consequence != "" {
		sentences = append(sentences, account.Consequence)
	}
	if comparison := Refusal(account.Step); comparison != "" { // the values that the receiver compared
		sentences = append(sentences, "Refused: "+comparison+".")
	}

	for _, e := range account.Events {
		switch e.Kind {
		case MilestoneReached:
			if !e.isLocalMilestone() { // the first sentence already states what the node itself concluded
				sentences = append(sentences, "Observer: "+e.Text+".")
			}
		case Violated:
			if e.Anomaly != "" { // the name of the anomaly, such as "a stale read"
				sentences = append(sentences, "There is "+e.Anomaly+": "+e.Text+".")
			} else {
				sentences = append(sentences, "Violated: "+e.Name+": "+e.Text+".")
			}
		case Blocked: // its text has a full stop already
			sentences = append(sentences, e.Text)
		default:
			sentences = append(sentences, e.Text+".")
		}
	}
	return sentences
}

// Consequence explains what the step c means for the cluster, and reports whether it blocks all requests. The text
// is empty for an ordinary step, and for a protocol that does not report on its progress. Unlike
// Account.Consequence, it also mentions a violation that a crash causes at once, and advises no repair.
// It does not count on the messages that the user has delayed.
// delayed has the notation of timeline.Timing.Delayed.
func Consequence(before, after *engine.World, c engine.Choice, delayed string) (text string, blocks bool) {
	if before == nil {
		return "", false
	}

	stillDelayed := delay.Set(delayed).Without(c) // c may deliver or drop a delayed message
	effect := outlook.Describe(before, after, c, stillDelayed)
	violation := foreseeViolation(before, c)
	return Clean(strings.TrimSpace(violation + " " + outlook.OmitCure(after, effect.Sentences).String())), effect.Blocks
}
