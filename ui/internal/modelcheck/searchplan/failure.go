package searchplan

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/rulescenario"
)

// Failure is a run that goes wrong.
type Failure struct {
	Origin   Origin
	Shared   int // the number of the user's steps that precede Steps
	Steps    []engine.Choice
	Violated *engine.Property // nil if the run is safe, but makes no progress
	Rules    []string         // those that would have prevented it; nil if none would

	protocol *engine.Protocol
	head     script.Head
	end      *timeline.Point
	cause    divergence // of the last of Rules
	witness  rulescenario.Witness
	notes    map[int][]string // the scenario's narration, by step
}

// divergence is the first step of a run in which a rule would have made a difference.
type divergence struct {
	step     int
	withRule *engine.Step // nil if the step would be impossible, or only later ones would differ
}

// Report returns the failure as the model checker would report it, without the statistics of a search.
func (f *Failure) Report() *explore.Report {
	r := &explore.Report{Broken: f.Violated, Trace: f.Steps, Length: len(f.Steps), Longer: true}
	if f.Violated != nil {
		r.Why = f.describeViolation(f.Violated)
	}
	return r
}

// play takes the whole run from its initial state.
func (f *Failure) play(start *engine.World, steps []engine.Choice) error {
	t := timeline.New(start)
	for _, c := range steps {
		if _, err := t.Take(c); err != nil {
			return err
		}
	}
	f.end = t.Cursor()
	return nil
}

// endAtViolation removes the steps after the one that violates f.Violated.
func (f *Failure) endAtViolation() {
	isViolated := func(p engine.Property) bool { return p.ID == f.Violated.ID }
	step := f.end.Score[slices.IndexFunc(f.end.World.System().Properties(), isViolated)].At
	f.end, f.Steps = f.end.Line()[step], f.Steps[:step]
}

// blame finds the rules that would each have prevented the failure, or else would all together.
func (f *Failure) blame(suspects []string) error {
	for rule := range slices.Chunk(suspects, 1) {
		if err := f.blameTogether(rule); err != nil {
			return err
		}
	}
	if f.Rules == nil && len(suspects) > 1 {
		return f.blameTogether(suspects)
	}
	return nil
}

// blameTogether adds some rules to f.Rules if the run, with all of them on, does not end in its violation.
func (f *Failure) blameTogether(rules []string) error {
	cfg := f.end.World.System().Config()
	for _, rule := range rules {
		cfg = script.Flipped(cfg, rule)
	}
	start, err := engine.New(f.protocol, cfg)
	if err != nil {
		return err
	}

	end, first := repeat(start, f.end)
	if f.Violated != nil {
		if broken, _ := modelcheck.Violated(end, modelcheck.Property(start.System(), f.Violated.ID)); broken != nil {
			return nil
		}
	}
	f.Rules = append(f.Rules, rules...)
	f.cause = first
	return nil
}

// repeat takes the steps up to a point from the initial state of another configuration, except for those that have
// become impossible. If no step differs, the divergence is the last: what is missing would come after it.
func repeat(start *engine.World, to *timeline.Point) (end *timeline.Point, first divergence) {
	t := timeline.New(start)
	for _, p := range to.Line()[1:] {
		c, err := t.Cursor().World.Match(p.Parent.State(), p.Choice)
		if err == nil {
			_, err = t.Take(c)
		}

		switch {
		case first.step > 0:
		case err != nil:
			first.step = p.Step
		case Outline(t.Cursor().Explain()) != Outline(p.Explain()):
			first = divergence{p.Step, t.Cursor().Explain()}
		}
	}
	if first.step == 0 {
		first.step = to.Step
	}
	return t.Cursor(), first
}

// Outline summarizes a step's effects, for comparing runs: the results returned, the fields changed and the messages
// sent. It leaves out the narration, since toggling a rule may change only the wording. It returns "" for nil.
func Outline(step *engine.Step) string {
	if step == nil {
		return ""
	}

	lines := narrate.Outcomes(step.From, step.World())
	for _, change := range narrate.Changes(step) {
		lines = append(lines, string(change.Node)+" "+change.Field.ID+" "+change.Field.Text)
	}
	for _, m := range step.Sent {
		lines = append(lines, m.Line())
	}
	return strings.Join(lines, "\n")
}
