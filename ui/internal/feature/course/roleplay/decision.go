package roleplay

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/session"
)

// Outcome is what a decision has led to.
type Outcome uint8

// The outcomes.
const (
	Open      Outcome = iota // the user has not decided, or has taken the decision back
	Right                    // it follows the rules
	Needless                 // a refusal that is safe, and costs progress
	Searching                // it breaks a rule, and the model checker has not answered yet
	Harmful                  // the run goes on to a violation
	Harmless                 // no run within the bounds has a violation
	Undecided                // the search did not finish
)

// Decision is a run up to a message at the user's door, and what the user has made of it.
type Decision struct {
	*situation
	Run      *session.Session
	You      engine.NodeID
	Door     *timeline.Point // where the user decides
	Delivery engine.Choice   // of the message at the door, without a deviation
	Question string
	Options  []string
	Outcome  Outcome
	Taken    *timeline.Point // the user's step; nil while the decision is open

	role        *Role
	words       *strings.Replacer
	answers     []answer // by option
	given       answer
	attempts    int
	isMissed    bool   // the first attempt was not right
	evidence    string // the bounds of a search without a finding, or why it stopped
	hasDeviated bool   // some attempt broke a rule
	isTracked   bool   // the run is being recorded
}

// newDecision plays a random variation of a situation up to the door.
func newDecision(role *Role, s *situation, random *rand.Rand, protocols script.Registry) (*Decision, error) {
	v := role.vary(random, s)
	d := &Decision{situation: s, role: role, words: strings.NewReplacer(v.words...)}
	header := fmt.Sprintf("synod: 1\ntitle: %s\nprotocol: %s\n%s\nabout: %s\n---\n", role.Title, role.Protocol, v.header, role.property)
	source, err := script.Parse(role.Name, []byte(header+d.words.Replace(v.prelude+s.setup)))
	if err != nil {
		return nil, err
	}
	if d.Run, err = session.Open(source, protocols); err != nil {
		return nil, err
	}
	d.Run.Begin()
	if problem := d.Run.PlayTo(session.AtEnd); problem != "" {
		return nil, errors.New(problem)
	}
	d.Door = d.Run.Timeline.Cursor()
	if d.Delivery, err = d.resolve("deliver " + s.door); err != nil {
		return nil, err
	}
	d.You = d.Delivery.To
	for _, a := range s.answers {
		a.text, a.deviation = d.format(a.text), d.words.Replace(a.deviation)
		d.answers = append(d.answers, a)
	}
	d.shuffle(random)
	return d, nil
}

// shuffle words the question and orders the options at random, so that no position gives the right answer away.
func (d *Decision) shuffle(random *rand.Rand) {
	sentences := []string{d.question}
	if d.reports != nil {
		sentences = append(sentences, slices.Insert(slices.Clone(d.reports), random.IntN(len(d.reports)+1), d.wish)...)
	}
	d.Question = d.format(strings.Join(sentences, " "))

	d.answers = shuffled(random, d.answers...)
	for _, a := range d.answers {
		d.Options = append(d.Options, a.text)
	}
}

// resolve returns the step that a line with placeholders names at the cursor.
func (d *Decision) resolve(line string) (engine.Choice, error) {
	c, err := engine.ParseChoice(d.words.Replace(line))
	if err != nil {
		return c, err
	}
	return d.Run.Timeline.Cursor().World.Resolve(c)
}

// take takes the step that a line with placeholders names.
func (d *Decision) take(line string) error {
	c, err := d.resolve(line)
	if err == nil {
		d.Run.Take(c)
	}
	return err
}

// drainNetwork delivers every message in flight, and drops those that cannot arrive.
func (d *Decision) drainNetwork() {
	for w := d.Run.Timeline.Cursor().World; w.InFlight() > 0; w = d.Run.Timeline.Cursor().World {
		c := w.Flight()[0].Choice(engine.DeliverMsg)
		if w.Legal(c) != nil {
			c.Verb = engine.DropMsg
		}
		d.Run.Take(c)
	}
}

// stall notes that the step at the cursor is the user's refusal, and runs on until the proposer times out.
func (d *Decision) stall() error {
	if err := d.Run.Journal.Annotate(script.Narrate, d.describeRefusal()); err != nil {
		return err
	}
	d.drainNetwork()
	return d.take("fire " + d.stalls + " retry")
}

// readBack runs the role's read, after everything in flight has arrived.
func (d *Decision) readBack() error {
	d.drainNetwork()
	defer d.drainNetwork()
	return d.take(d.role.read)
}

// Decide takes the step for an option, counted from 0, and leaves the cursor there. Before the first step
// that is not right, it calls record. If the outcome is Searching, the caller runs Search.
func (d *Decision) Decide(option int, record func(*session.Session)) error {
	d.given = d.answers[option]
	c := d.Delivery
	c.Deviation = d.given.deviation
	if d.given.refuses {
		c.Verb = engine.DropMsg
	}
	if err := d.Door.World.Legal(c); err != nil {
		return err
	}
	switch {
	case c.Deviation != "":
		d.Outcome, d.hasDeviated = Searching, true
	case d.given.refuses && !d.mayRefuse:
		d.Outcome = Needless
	default:
		d.Outcome = Right
	}
	d.attempts++
	d.isMissed = d.isMissed || (d.attempts == 1 && d.Outcome != Right)
	if d.Outcome != Right && !d.isTracked {
		d.isTracked = true
		record(d.Run)
	}
	d.Run.Take(c)
	d.Taken = d.Run.Timeline.Cursor()
	defer d.Run.Seek(d.Taken.Step)
	if d.given.refuses {
		return d.stall()
	}
	return nil
}

// TakeBack returns to the door. The steps of the decision stay in the run as a branch.
func (d *Decision) TakeBack() {
	d.Run.Seek(d.Door.Step)
	d.Outcome, d.Taken = Open, nil
}

// maxStates ends a search that is far larger than any situation needs.
const maxStates = 2_000_000

// Finding is the result of a search.
type Finding struct {
	from     *timeline.Point
	outcome  Outcome
	steps    []engine.Choice
	evidence string
}

// Search prepares a model check that finds out whether the user's wrong decision can do harm. The returned function
// runs the check, and may be called on another goroutine. The check calls rest, if set, every few states, so that
// a browser stays responsive.
func (d *Decision) Search(ctx context.Context, rest func()) func() Finding {
	// Everything is read from d now, because the user may take the decision back during the check.
	usersStep := d.Taken

	query := modelcheck.About{Property: modelcheck.Property(usersStep.World.System(), "")}

	// The search begins in the state after the user's step, put under the scenario's default fault model. The user
	// has broken a rule in that step only, so all later steps follow the protocol.
	faultModel := modelcheck.MenuAt(d.Run.Script.Head, usersStep.World)
	start, err := query.Begin(usersStep.World, faultModel)
	if err != nil {
		return func() Finding { return undecidedFinding(usersStep, err.Error()) }
	}
	options := explore.Options{MaxStates: maxStates, Reduce: query.Reductions(), Rest: rest}

	return func() Finding {
		// Break reports a violation in the run up to the user's step, or else searches for the shortest one.
		report, err := modelcheck.Break(ctx, usersStep, query.Property, start, options)
		if err != nil {
			return undecidedFinding(usersStep, err.Error())
		}
		return judgeHarm(report, usersStep, usersStep.World)
	}
}

// judgeHarm turns the model checker's report into a finding about the user's step, which led to state. The step is
// harmful if a violation can follow, and harmless only if a complete search has found none.
func judgeHarm(report *explore.Report, usersStep *timeline.Point, state *engine.World) Finding {
	if report.Broken == nil {
		if report.Exhausted {
			return Finding{from: usersStep, outcome: Harmless}
		}
		return undecidedFinding(usersStep, report.Stopped)
	}

	counterexample, err := modelcheck.Run(state, report.Trace)
	if err != nil {
		return undecidedFinding(usersStep, err.Error())
	}
	return Finding{from: usersStep, outcome: Harmful, steps: counterexample}
}

// undecidedFinding returns the result of a search that failed or stopped early, for the given reason.
func undecidedFinding(usersStep *timeline.Point, reason string) Finding {
	return Finding{from: usersStep, outcome: Undecided, evidence: reason}
}

// Conclude adds the run that a search has found, and leaves the cursor at the user's step. It ignores the
// result for a decision that has been taken back, and reports whether it used it.
func (d *Decision) Conclude(f Finding) bool {
	if d.Outcome != Searching || f.from != d.Taken {
		return false
	}
	d.Outcome, d.evidence = f.outcome, f.evidence
	for _, c := range f.steps {
		d.Run.Take(c)
	}
	if d.Outcome == Harmful && d.role.read != "" {
		if err := d.readBack(); err != nil {
			d.Outcome, d.evidence = Undecided, err.Error()
		}
	}
	d.Run.Seek(d.Taken.Step)
	return true
}

// OffersHarm reports whether the user has made a mistake that is harmless here, and harmful in the next
// situation.
func (d *Decision) OffersHarm() bool { return d.isMissed && d.harmfulTwin != nil && d.hasDeviated }
