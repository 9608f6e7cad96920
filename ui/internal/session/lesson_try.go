package session

import (
	"context"
	"fmt"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/narrate"
)

// PendingTrial returns the "try" entry at the cursor whose search the student has yet to run. It returns
// nil if there is none, or an open question comes first.
func (l *Lesson) PendingTrial() *script.Entry {
	for _, e := range l.VisibleEntries() {
		switch {
		case e.Kind == script.Ask && l.Answers[e] == 0:
			return nil
		case e.Kind == script.Try && l.Trials[e] == "":
			return e
		}
	}
	return nil
}

// DescribeTrial returns the instruction for the "try" entry e.
func (l *Lesson) DescribeTrial(e *script.Entry) string {
	sys := l.session.Timeline.Cursor().World.System()
	property := modelcheck.Property(sys, "")
	about := modelcheck.Question(modelcheck.About{Property: property})
	if property != nil {
		from := "here"
		if l.trialStart() != l.session.Timeline.Cursor() {
			from = "where your turn began"
		}
		about = fmt.Sprintf(noteCan, narrate.Clean(property.Name), from)
	}
	rule, on := e.Rule()
	if rule == "" {
		return fmt.Sprintf(noteTry, about)
	}
	name := rule
	if r := sys.Protocol().Rule(rule); r != nil && r.Name != "" {
		name = r.Name
	}
	return fmt.Sprintf(noteTryRule, narrate.Clean(name), map[bool]string{true: "on", false: "off"}[on], about)
}

// trialStart returns where the search of a "try" entry starts: at the cursor, or at the start of a
// solved exercise.
func (l *Lesson) trialStart() *timeline.Point {
	if x := &l.exercise; x.inside && x.here.Reached != nil {
		return x.set.Start()
	}
	return l.session.Timeline.Cursor()
}

// TrialResult is the result of the search for a "try" entry.
type TrialResult struct {
	entry          *script.Entry
	answer         string
	Counterexample *script.Script // the counterexample as a script, or nil
	At             int            // the step of that script at which the counterexample begins
	err            error
}

// StartTrial returns the search for the "try" entry e, with its rule switched as e says. Run it in the
// background and pass its result to StoreTrial.
func (l *Lesson) StartTrial(e *script.Entry, protocols script.Registry) (search func() TrialResult, err error) {
	from := l.trialStart()
	cfg := from.World.System().Config()
	if rule, on := e.Rule(); rule != "" && cfg.On(rule) != on {
		cfg = script.Flipped(cfg, rule)
	}
	other := l.newFoundVariant(cfg)
	start, err := other.Script.World(protocols)
	if err != nil {
		return nil, err
	}
	at, err := modelcheck.Again(start, from)
	if err != nil {
		return nil, err
	}
	here, taken := at.World, choicesTo(at)
	about := modelcheck.About{Property: modelcheck.Property(here.System(), "")}
	w, err := about.Begin(here, modelcheck.MenuAt(other.Script.Head, here))
	if err != nil {
		return nil, err
	}
	o := explore.Options{MaxMemory: modelcheck.Memory(searchMemory), Reduce: about.Reductions(), Rest: l.session.Inquiry.Yield}
	return func() TrialResult {
		t := TrialResult{entry: e, At: len(taken)}
		r, err := modelcheck.Break(context.Background(), at, about.Property, w, o)
		if err != nil {
			t.err = err
			return t
		}
		t.answer = modelcheck.Say(r, w, about).Statement
		run, err := modelcheck.Run(here, r.Trace)
		t.err = err
		if err == nil && r.Broken != nil && len(run) > 0 {
			other.addCounterexample(e, taken, run)
			t.Counterexample = other.Script
		}
		return t
	}, nil
}

// newFoundVariant returns an empty guided script under cfg, for a run that a search finds.
func (l *Lesson) newFoundVariant(cfg engine.Config) *Variant {
	head := l.session.Script.Head
	head.Config, head.Guided = cfg, true
	head.Config.Settings = playbook.WithoutOpening(head.Protocol, cfg.Settings) // its requests are not the automatic clients'
	head.Encoding, head.Comments = 0, nil
	head.Lesson = script.Lesson{}
	head.Begin, head.End = 0, 0
	return &Variant{Script: &script.Script{Head: head}}
}

// addCounterexample appends the known steps and then the narrated counterexample to the script.
func (v *Variant) addCounterexample(e *script.Entry, known, found []engine.Choice) {
	v.addChoices(known)
	v.addNarration(fmt.Sprintf(noteTrial, narrate.FormatSteps(len(found))))
	v.addChoices(found)
	if rule, on := e.Rule(); rule != "" && !on {
		v.addNarration(noteRuleOver)
	} else {
		v.addNarration(noteTrialOver)
	}
}

func (v *Variant) addChoices(choices []engine.Choice) {
	for _, c := range choices {
		v.addEntry(script.Entry{Kind: script.Choose, Choice: c})
	}
}

// IsTrialPending reports whether the lesson still waits for t; the student may have moved on.
func (l *Lesson) IsTrialPending(t TrialResult) bool { return t.entry == l.PendingTrial() }

// StoreTrial stores the result of StartTrial. It returns an error message, or "".
func (l *Lesson) StoreTrial(t TrialResult) string {
	if t.err != nil {
		return narrate.Clean(t.err.Error())
	}
	l.Trials[t.entry] = t.answer
	return ""
}
