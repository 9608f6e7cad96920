package session

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/engine/variant"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/modelcheck/searchplan"
	"synod/ui/internal/narrate"
	"synod/ui/internal/session/debugger"
	"synod/ui/internal/storage/recfile"
)

// Variant is a run under another configuration. Its script is the run's own, without what the user and the scheduler
// have added, which Journal.Resume repeats. Its first entry is narration that names the change, and later narration
// names the choices that are no longer possible.
type Variant struct {
	Script      *script.Script
	cursorStep  int // the step of Script at the old cursor, or at departure if that is earlier
	LostChoices int // how many choices before the cursor are no longer possible; Resume adds the user's
	Change      string

	departure   *timeline.Point // the point at which the old run leaves its script, or nil
	translation *translation    // a pointer, since Variant must stay comparable
}

// plannedChoices returns the choices of the current line followed by the script's remaining ones, and how many
// precede the cursor.
func (in *Inquiry) plannedChoices() (choices []engine.Choice, here int) {
	for _, p := range in.session.Timeline.Line()[1:] {
		choices = append(choices, p.Choice)
	}
	for _, e := range in.entriesAfterLine() {
		if e.Kind == script.Choose {
			choices = append(choices, e.Choice)
		}
	}
	return choices, in.session.Timeline.Cursor().Step
}

// entriesAfterLine returns the entries that the script has yet to play at the end of the current line, before it jumps.
func (in *Inquiry) entriesAfterLine() []script.Entry {
	var entries []script.Entry
	for _, stop := range in.session.History.Line()[len(in.session.Timeline.Line()):] {
		for _, ev := range stop.AppendEvents(nil) {
			entries = append(entries, *ev.Entry)
		}
	}
	return entries
}

// EmptyScriptUnder returns a script without steps that has the run's header and configuration cfg, and
// describes the change. It is a new run, so it has every correction. It fails if cfg is invalid.
func (in *Inquiry) EmptyScriptUnder(cfg engine.Config, protocols script.Registry) (sc *script.Script, change string, err error) {
	head := in.session.Script.Head
	head.Config, head.Summary, head.Guided, head.Encoding, head.Comments = cfg, "", false, 0, nil
	head.Config.Edition = variant.Edition{}
	head.Lesson = script.Lesson{} // an exercise is only valid under its own configuration
	head.End = 0
	sc = &script.Script{Head: head}
	if _, err := sc.World(protocols); err != nil {
		return nil, "", err
	}
	old := in.session.Timeline.Cursor().World.System()
	return sc, describeChanges(old.Protocol(), old.Config(), cfg), nil
}

// VariantUnder returns the run under configuration cfg. It fails if cfg is invalid.
func (in *Inquiry) VariantUnder(cfg engine.Config, protocols script.Registry) (*Variant, error) {
	return in.newVariant(cfg, protocols, withShadows)
}

// newVariant implements VariantUnder, with a choice of translation.
func (in *Inquiry) newVariant(cfg engine.Config, protocols script.Registry, mode translationMode) (*Variant, error) {
	s := in.session
	sc, change, err := in.EmptyScriptUnder(cfg, protocols)
	if err != nil {
		return nil, err
	}
	start, err := sc.World(protocols)
	if err != nil {
		return nil, err
	}

	// In a reopened recording, the steps that are still to come belong to the user's experiment.
	if slices.ContainsFunc(s.Script.Entries, func(e script.Entry) bool { return e.Author == script.You }) {
		s.playAhead(s.Timeline.Cursor().Step + recfile.MaxRest)
	}

	departure, rest := in.findDeparture()
	end := departure
	if departure == nil {
		end, rest = s.lineEnd(), slices.Concat(s.scriptInputsAt(s.lineEnd()), in.entriesAfterLine())
	}

	// Only the user's notes are copied. An author's were checked only for the old configuration.
	notes := s.Journal.ownAnnotations()
	steps := in.baselineSteps(end, rest, notes)
	t, err := in.translateBaseline(steps, start, mode)
	if err != nil {
		return nil, err
	}

	cursor := min(s.Timeline.Cursor().Step, end.Step)
	v := &Variant{Script: sc, Change: change, cursorStep: t.stepsAfter[cursor], departure: departure, translation: t}
	for i := range cursor {
		if t.missing[i] {
			v.LostChoices++
		}
	}

	opening := variantOpening + cmp.Or(v.Change, "other settings") + "."
	if len(t.steps) > len(steps) {
		opening += " It also takes some further steps."
	}
	v.addNarration(opening)
	v.addMark(s.Timeline.Start().Name)
	v.addEntries(notes[s.Timeline.Start()])
	v.addTranslation(t, steps, s.Timeline.Start().State().Protocol())
	return v, nil
}

// addMark gives a name to the variant's latest point, unless name is empty.
func (v *Variant) addMark(name string) {
	if name != "" {
		v.addEntry(script.Entry{Kind: script.Mark, Text: name})
	}
}

func (v *Variant) addEntry(e script.Entry) {
	e.Line = len(v.Script.Entries) + 1
	v.Script.Entries = append(v.Script.Entries, e)
}

func (v *Variant) addEntries(entries []script.Entry) {
	for _, e := range entries {
		v.addEntry(e)
	}
}

func (v *Variant) addNarration(text string) {
	v.addEntry(script.Entry{Kind: script.Narrate, Text: text})
}

// maxMissingListed is the number of impossible choices that are named at one point.
const maxMissingListed = 3

// narrateMissing adds narration that lists choices that are no longer possible.
func (v *Variant) narrateMissing(missing []string) {
	if n := len(missing); n > 0 {
		text := strings.Join(missing[:min(n, maxMissingListed)], "; ")
		if n > maxMissingListed {
			text += fmt.Sprintf("; and %d more", n-maxMissingListed)
		}
		v.addNarration(recfile.MissingOpening + text + ".")
	}
}

// describeChanges describes how configuration to differs from from.
func describeChanges(p *engine.Protocol, from, to engine.Config) string {
	var out []string
	for _, r := range p.Rules {
		switch {
		case from.On(r.ID) && !to.On(r.ID):
			out = append(out, r.ID+" is now off")
		case !from.On(r.ID) && to.On(r.ID):
			out = append(out, r.ID+" is now on")
		}
	}
	for _, q := range p.Params {
		if a, b := formatParam(from, q.Name), formatParam(to, q.Name); a != b {
			out = append(out, describeParamChange(p, q.Name, a, b))
		}
	}
	if from.Network != to.Network {
		out = append(out, "the network is now "+to.Network.String()+", not "+from.Network.String())
	}
	return narrate.Clean(strings.Join(out, "; "))
}

// describeParamChange describes the change of a parameter, in the words of the setup form if that has a switch for it.
func describeParamChange(p *engine.Protocol, param, from, to string) string {
	for _, s := range playbook.Of(p.Name).Switches {
		switch {
		case s.Param == param && from == s.Off && to == s.On:
			return s.Name + " is now on"
		case s.Param == param && from == s.On && to == s.Off:
			return s.Name + " is now off"
		}
	}
	return param + " is now " + to + ", not " + from
}

func formatParam(c engine.Config, name string) string {
	return cmp.Or(strings.Join(c.Words(name), ","), "nothing")
}

// CompleteConfigChange returns the completions of the last word of a configuration change: a rule to toggle,
// a parameter with its values, or a network.
func CompleteConfigChange(sys *engine.System, line string) []string {
	var words []string
	for _, p := range sys.Protocol().Params {
		if len(p.Choices) == 0 {
			words = append(words, p.Name+"=")
		}
		for _, c := range p.Choices {
			words = append(words, p.Name+"="+c)
		}
	}
	for _, n := range script.Networks() {
		words = append(words, "network="+n)
	}
	for _, id := range sys.Protocol().Switches() {
		if sys.Config().On(id) {
			words = append(words, "-"+id)
		} else {
			words = append(words, "+"+id)
		}
	}
	head := line[:strings.LastIndexByte(line, ' ')+1]
	return debugger.FilterByPrefix(debugger.PrependAll(head, words), line)
}

// followScriptTo plays a script without branches up to a step.
func (in *Inquiry) followScriptTo(step int) {
	s := in.session
	for s.Timeline.Cursor().Step < step && s.NextUnrevealedMove() != nil {
		s.FollowScript()
	}
}

// OriginalScript returns the original script, before any change of configuration.
func (in *Inquiry) OriginalScript() *script.Script { return cmp.Or(in.origin, in.session.Script) }

// maxReplaySteps is the length of the longest run that is replayed to see the effect of a rule.
const maxReplaySteps = 500

// Divergence is where a run diverges if one rule is toggled.
type Divergence struct {
	At   int          // the first step that differs; 0 if none does
	Step *engine.Step // that step with the rule toggled; nil if it is impossible
}

// FindEffectOfRule replays the run up to point to with rule toggled, and returns the first step that differs.
func (in *Inquiry) FindEffectOfRule(rule string, to *timeline.Point) Divergence {
	if to.Step > maxReplaySteps {
		return Divergence{}
	}
	w, err := engine.New(to.World.System().Protocol(), script.Flipped(to.World.System().Config(), rule))
	if err != nil {
		return Divergence{}
	}
	for _, p := range to.Line()[1:] {
		step, same := in.replayStep(w, p)
		if !same {
			return Divergence{p.Step, step}
		}
		w = step.World()
	}
	return Divergence{}
}

// replayStep takes the choice that led to p in state w, and reports whether the step has the same
// outline as before.
func (in *Inquiry) replayStep(w *engine.World, p *timeline.Point) (step *engine.Step, same bool) {
	c, err := w.Match(p.Parent.State(), p.Choice)
	if err != nil {
		return nil, false
	}
	if step, err = w.Explain(c); err != nil {
		return nil, false
	}
	if _, known := in.outlines[p]; !known {
		if in.outlines == nil || len(in.outlines) > maxReplaySteps {
			in.outlines = map[*timeline.Point]string{}
		}
		in.outlines[p] = searchplan.Outline(p.Explain())
	}
	return step, c == p.Choice && searchplan.Outline(step) == in.outlines[p]
}
