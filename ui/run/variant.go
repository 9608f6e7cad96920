package run

import (
	"cmp"
	"fmt"
	"strings"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/playback/debugger"
	"synod/ui/show"
)

// Variant is a run replayed under another configuration, as a script. Its narration names the
// choices that are no longer possible.
type Variant struct {
	Script     *script.Script
	cursorStep int // number of choices up to the old cursor
	Lost       int // how many choices before the cursor are no longer possible
	Change     string
}

// plannedChoices returns the choices of the current line followed by the script's remaining ones,
// the marks of their points, and how many precede the cursor.
func (s *Session) plannedChoices() (choices []engine.Choice, names []string, here int) {
	line := s.Time.Line()
	for _, p := range line[1:] {
		choices, names = append(choices, p.Choice), append(names, p.Name)
	}
	if line[len(line)-1] != s.Player.At() {
		return choices, names, s.Time.Cursor().Step
	}
	coming, reached := s.Player.UpcomingChoice(), false
	for i := range s.Script.Entries {
		e := &s.Script.Entries[i]
		reached = reached || e == coming
		if !reached || (e.Kind != script.Choose && e.Kind != script.Back) {
			continue
		}
		if e.Kind == script.Back {
			break
		}
		choices, names = append(choices, e.Choice), append(names, "")
	}
	return choices, names, s.Time.Cursor().Step
}

// Reconfigured returns a script without steps that has the run's header and configuration cfg, and
// describes the change. It fails if cfg is invalid.
func (s *Session) Reconfigured(cfg engine.Config, protocols engine.Registry) (sc *script.Script, change string, err error) {
	head := s.Script.Head
	head.Config, head.Summary, head.Guided, head.Encoding, head.Comments = cfg, "", false, 0, nil
	head.Lesson = script.Lesson{} // an exercise is only valid under its own configuration
	head.End = 0
	sc = &script.Script{Head: head}
	if _, err := sc.World(protocols); err != nil {
		return nil, "", err
	}
	old := s.Time.Cursor().World.System()
	return sc, describeChanges(old.Protocol(), old.Config(), cfg), nil
}

// Under replays the run's choices under configuration cfg. It fails if cfg is invalid.
func (s *Session) Under(cfg engine.Config, protocols engine.Registry) (*Variant, error) {
	sc, change, err := s.Reconfigured(cfg, protocols)
	if err != nil {
		return nil, err
	}
	w, err := sc.World(protocols)
	if err != nil {
		return nil, err
	}

	v := &Variant{Script: sc, Change: change}
	v.addNarration(variantOpening + v.Change + ".")
	v.addMark(s.Time.Start().Name)
	if err := s.repeatChoices(v, w); err != nil {
		return nil, err
	}
	return v, nil
}

// repeatChoices adds the run's steps to v, a variant with another configuration and the initial state start. It
// also notes where the cursor is in the variant, and how many steps before the cursor are impossible there.
func (s *Session) repeatChoices(v *Variant, start *engine.World) error {
	// Only the user's notes are copied. An author's were checked only for the old configuration.
	notes := s.ownAnnotations()
	v.addEntries(notes[s.Time.Start()])

	steps, cursor := s.annotatedSteps(notes)
	builder := variantBuilder{variant: v, oldState: s.Time.Start().World, newState: start}
	impossibleCount, err := builder.addSteps(steps[:cursor])
	if err != nil {
		return err
	}
	v.Lost = impossibleCount
	v.cursorStep = cursor - impossibleCount

	_, err = builder.addSteps(steps[cursor:])
	return err
}

// annotatedStep is a step with the name and the notes of the point that it leads to.
type annotatedStep struct {
	choice engine.Choice
	mark   string
	notes  []script.Entry
}

// annotatedSteps returns the steps of the current branch, with their marks and the given notes, followed by the
// script's unplayed steps. It also returns how many steps precede the cursor.
func (s *Session) annotatedSteps(notes map[*timeline.Point][]script.Entry) (steps []annotatedStep, beforeCursor int) {
	choices, marks, beforeCursor := s.plannedChoices()
	played := s.Time.Line()[1:] // the first point is the initial state

	steps = make([]annotatedStep, len(choices))
	for i, c := range choices {
		steps[i] = annotatedStep{choice: c, mark: marks[i]}
		if i < len(played) {
			steps[i].notes = notes[played[i]]
		}
	}
	return steps, beforeCursor
}

// variantBuilder runs the old and the new configuration side by side, to translate steps from one to the other.
type variantBuilder struct {
	variant            *Variant
	oldState, newState *engine.World
}

// addSteps translates steps of the old configuration to the new one, and adds them to the variant. A step without
// a counterpart, such as a delivery to a removed node, is skipped and named in the narration.
func (b *variantBuilder) addSteps(steps []annotatedStep) (skipped int, err error) {
	var missing []string // the steps skipped since the last narration
	for _, step := range steps {
		counterpart, found := b.advanceOldRun(step.choice)
		if !found {
			missing = append(missing, show.Choice(b.oldState.System().Protocol(), step.choice))
			skipped++
			continue
		}

		b.variant.narrateMissing(missing)
		missing = nil
		if err := b.advanceNewRun(counterpart, step); err != nil {
			return skipped, err
		}
	}

	b.variant.narrateMissing(missing)
	return skipped, nil
}

// advanceOldRun takes the step c under the old configuration, if it is possible there. It returns the matching step
// under the new configuration, or false if there is none.
func (b *variantBuilder) advanceOldRun(c engine.Choice) (counterpart engine.Choice, found bool) {
	counterpart, matchErr := b.newState.Match(b.oldState, c) // needs the state before the step

	if next, _, err := b.oldState.Take(c); err == nil {
		b.oldState = next
	}
	return counterpart, matchErr == nil
}

// advanceNewRun takes the step c under the new configuration, and adds it to the variant's script with the mark and
// the notes of the original step.
func (b *variantBuilder) advanceNewRun(c engine.Choice, original annotatedStep) (err error) {
	b.variant.addEntry(script.Entry{Kind: script.Choose, Choice: c})
	b.variant.addMark(original.mark)
	b.variant.addEntries(original.notes)

	b.newState, _, err = b.newState.Take(c)
	return err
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
		v.addNarration(fmt.Sprintf(noteMissing, text))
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
			out = append(out, q.Name+" is now "+b+", not "+a)
		}
	}
	if from.Network != to.Network {
		out = append(out, "the network is now "+to.Network.String()+", not "+from.Network.String())
	}
	return show.Clean(strings.Join(out, "; "))
}

func formatParam(c engine.Config, name string) string {
	return cmp.Or(strings.Join(c.Words(name), ","), "nothing")
}

// ChangeLines returns the completions of the last word of a configuration change: a rule to toggle,
// a parameter with its values, or a network.
func ChangeLines(sys *engine.System, line string) []string {
	var words []string
	for _, p := range sys.Protocol().Params {
		if len(p.Choices) == 0 {
			words = append(words, p.Name+"=")
		}
		for _, c := range p.Choices {
			words = append(words, p.Name+"="+c)
		}
	}
	for _, n := range engine.Networks() {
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
	return debugger.WithPrefix(debugger.PrependAll(head, words), line)
}

// Resume starts this session, opened on v.Script, at the position of session old and with its modes
// and score. A run in simulated time runs on from there.
func (s *Session) Resume(v *Variant, old *Session) {
	s.origin = old.First() // the script before any change of configuration
	s.Quizzing = old.Quizzing
	s.Score = old.Score
	s.Free = old.Free
	s.Rest = old.Rest

	// Play the variant up to the step that corresponds to the old cursor.
	s.Begin()
	for s.Time.Cursor().Step < v.cursorStep && s.Player.Upcoming() != nil {
		s.Follow()
	}

	s.Sim.Settings = old.Sim.Settings
	if old.Timed() {
		s.RunOn()
	}
	s.Record.ensureFile()
	s.refresh()
}

// First returns the original script, before any change of configuration.
func (s *Session) First() *script.Script { return cmp.Or(s.origin, s.Script) }

// maxReplaySteps is the length of the longest run that is replayed to see the effect of a rule.
const maxReplaySteps = 500

// Otherwise is where a run diverges if one rule is toggled.
type Otherwise struct {
	At   int          // the first step that differs; 0 if none does
	Step *engine.Step // that step with the rule toggled; nil if it is impossible
}

// Flip replays the run up to point to with rule toggled, and returns the first step that differs.
func (s *Session) Flip(rule string, to *timeline.Point) Otherwise {
	if to.Step > maxReplaySteps {
		return Otherwise{}
	}
	w, err := engine.New(to.World.System().Protocol(), script.Flipped(to.World.System().Config(), rule))
	if err != nil {
		return Otherwise{}
	}
	for _, p := range to.Line()[1:] {
		step, same := s.replayStep(w, p)
		if !same {
			return Otherwise{p.Step, step}
		}
		w = step.World()
	}
	return Otherwise{}
}

// replayStep takes the choice that led to p in state w, and reports whether the step has the same
// outline as before.
func (s *Session) replayStep(w *engine.World, p *timeline.Point) (step *engine.Step, same bool) {
	c, err := w.Match(p.Parent.State(), p.Choice)
	if err != nil {
		return nil, false
	}
	if step, err = w.Explain(c); err != nil {
		return nil, false
	}
	if _, known := s.outlines[p]; !known {
		if s.outlines == nil || len(s.outlines) > maxReplaySteps {
			s.outlines = map[*timeline.Point]string{}
		}
		s.outlines[p] = outlineOf(p.Explain())
	}
	return step, c == p.Choice && outlineOf(step) == s.outlines[p]
}

// outlineOf summarizes a step's effects, for comparing runs: the results returned, the fields changed and the messages
// sent. It leaves out the narration, since toggling a rule may change only the wording. It returns "" for nil.
func outlineOf(step *engine.Step) string {
	if step == nil {
		return ""
	}

	lines := show.Outcomes(step.From, step.World())
	for _, change := range show.Changes(step) {
		lines = append(lines, string(change.Node)+" "+change.Field.ID+" "+change.Field.Text)
	}
	for _, m := range step.Sent {
		lines = append(lines, m.Line())
	}
	return strings.Join(lines, "\n")
}
