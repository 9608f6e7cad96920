package cli

import (
	"errors"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/usertext"
	"synod/presets"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/modelcheck"
	"synod/ui/tui"
)

// searchStart is the state a search begins in, with the steps that led there.
type searchStart struct {
	script        *script.Script
	initial       *engine.World   // the script's initial state
	world         *engine.World   // the state to search from
	at            *timeline.Point // the point of that state in the run
	before        []engine.Choice // the steps from initial to world
	menu          engine.Menu
	scriptCalls   []engine.Choice // the calls of menu, if they were taken from the script's steps
	replacedCalls []engine.Choice // the default calls that menu lacks because of --call
	isRecording   bool            // the file is one, even if --with has discarded its fingerprints
	hasBounds     bool            // --with sets bounds of the search
	isAtMark      bool            // the search starts at checkMark because --at was not given
	skippedSteps  int             // the steps in a user's file that the search ignores because --at was not given

	listedProperties []string // those of the file, which a trace keeps
	leavesCallsOpen  bool     // the user checks a property of a protocol, and names no calls
}

// checkMark is the mark at which the check of a scenario's invariants starts by default. It lets a
// scenario be about a state that no step of the model leads to.
const checkMark = "check-start"

// loadSearchStart loads the script that arg names, applies the flags, and returns the search's start state and
// fault model.
func (a *app) loadSearchStart(arg string, sf *searchFlags) (*searchStart, error) {
	s, err := a.loadSearchScript(arg, sf)
	if err != nil {
		return nil, err
	}

	listedProperties := s.Head.Config.Promised
	isRecording := s.Head.Encoding != 0
	if isRecording {
		prepareRecording(s)
	}

	s, bounds, err := a.overrideSettings(s, sf.off)
	if err != nil {
		return nil, err
	}

	ss := &searchStart{isRecording: isRecording, hasBounds: len(bounds) > 0, listedProperties: listedProperties}
	setsCalls := func(bound string) bool { return strings.HasPrefix(bound, "calls=") }
	ss.leavesCallsOpen = sf.namesProtocol && sf.checksProperty && len(sf.calls) == 0 && !slices.ContainsFunc(bounds, setsCalls)

	if sf.at == "0" || (sf.at == "" && len(sf.off) > 0) {
		applyAllCorrections(s)
	}

	if ss.initial, err = s.World(presets.Protocols()); err != nil {
		return nil, err
	}
	for _, p := range ss.initial.System().AllProperties() {
		if strings.EqualFold(sf.property, p.Name) { // as a verdict names it
			sf.property = p.ID
		}
	}

	_, isBuiltIn := presets.Find(arg)
	if err := ss.playToStart(s, sf, isBuiltIn); err != nil {
		return nil, err
	}
	if err := ss.applyAssumptions(sf.assume); err != nil {
		return nil, err
	}

	ss.menu, err = ss.buildFaultModel(s.Head, bounds, sf)
	return ss, err
}

// overrideSettings returns s with the settings of the --with flag, and with the given protocol rules switched off.
// That flag may also hold bounds of the search, which are returned separately.
func (a *app) overrideSettings(s *script.Script, rulesOff []string) (_ *script.Script, bounds []string, err error) {
	s, bounds, err = a.applyWith(s)
	if err != nil {
		return nil, nil, err
	}
	s.Head.Config.Off = append(s.Head.Config.Off, rulesOff...)

	// The script's expectations were written for its own settings, and may fail under others.
	if s.Changed() {
		isExpectation := func(e script.Entry) bool { return e.Kind == script.Expect }
		s.Entries = slices.DeleteFunc(slices.Clone(s.Entries), isExpectation)
	}
	return s, bounds, nil
}

// buildFaultModel returns the fault model of a search. It starts from the script's header, and applies first the
// bounds from --with and then flags such as --crashes.
func (ss *searchStart) buildFaultModel(header script.Head, bounds []string, sf *searchFlags) (engine.Menu, error) {
	reachedState := ss.world // the state to which the script has been played
	faultModel := modelcheck.MenuAt(header, reachedState)
	if sf.isLiveness() {
		faultModel = modelcheck.Fairly(faultModel) // lets timers fire, since progress depends on them
	}
	if ss.leavesCallsOpen {
		faultModel.Crashes = max(faultModel.Crashes, checkplan.CrashesNeeded(reachedState))
	}

	headerCalls := header.Config.Menu.Calls // the client calls that the bound "calls=menu" selects
	faultModel, err := script.Bounded(faultModel, headerCalls, bounds)
	if err != nil {
		return engine.Menu{}, err
	}

	searchFrom := reachedState
	if sf.asksWhatNodeKnows() { // that depends on all runs from the initial state
		searchFrom = ss.initial
	}
	return sf.overrideFaultModel(searchFrom, faultModel)
}

// playToStart plays s to the point at which the search starts. That is the first of these that applies:
//   - the point that --at names;
//   - the end, if the user asks what a node knows, or if s is a recording and no flag switches a rule off;
//   - the mark "check-start", if a property is checked and s is not a recording;
//   - the initial state.
func (ss *searchStart) playToStart(s *script.Script, sf *searchFlags, isBuiltIn bool) error {
	ss.script = script.NewPlayer(s, ss.initial).Script() // expands multi-step lines

	isRecording := s.Head.Encoding != 0 // only a recording names the encoding of its states
	rulesSwitchedOff := sf.off
	isCheckMark := func(e script.Entry) bool { return e.Kind == script.Mark && e.Text == checkMark }
	hasCheckMark := slices.ContainsFunc(s.Entries, isCheckMark)

	switch {
	case sf.at != "":
		return ss.moveTo(sf.at)
	case sf.asksWhatNodeKnows() || (isRecording && len(rulesSwitchedOff) == 0):
		return ss.moveTo(tui.AtEnd)
	case hasCheckMark && sf.checksProperty && !isRecording:
		// Under other settings, the script may not get to its mark. The search then starts in the initial state.
		if err := ss.moveTo(checkMark); err == nil {
			ss.isAtMark = true
			return nil
		}
	}

	// The author of a file may expect its steps to count, so the answer will say how many were skipped.
	if !isBuiltIn {
		ss.skippedSteps = ss.script.Choices() // the number of steps in the script
	}
	return ss.moveTo("")
}

// moveTo plays the script, and makes the point that at names the start of the search. It records that point, its
// state and the steps before it. An empty at means the initial state.
func (ss *searchStart) moveTo(at string) error {
	ss.world = ss.initial
	ss.at = timeline.New(ss.initial).Start()
	if at == "" {
		return nil
	}

	r, err := playToShow(ss.script)
	if err != nil {
		return err
	}
	p := findPoint(r, at)
	if p == nil {
		return usageErrorf("--at %s is not a point of the run; expected a step from 0 to %d, a mark, a point such as b7, or %s",
			at, r.End.Step, tui.AtEnd)
	}

	ss.world = p.World
	ss.at = p
	for _, step := range p.Line()[1:] { // the path to p, without the initial point
		ss.before = append(ss.before, step.Choice)
	}
	return nil
}

// applyAssumptions appends an assume step to the run for each value of --assume, and moves the start of the search
// to the state after those steps. A value may leave out the leading word "assume".
func (ss *searchStart) applyAssumptions(lines []string) error {
	if len(lines) == 0 {
		return nil
	}

	// Replay the steps so far, to get a timeline that can be extended.
	t := timeline.New(ss.initial)
	for _, c := range ss.before {
		if _, err := t.Take(c); err != nil {
			return err
		}
	}

	for _, line := range lines {
		verb := engine.Assume.String() + " "
		c, err := engine.ParseChoice(verb + strings.TrimPrefix(strings.TrimSpace(line), verb))
		if syntaxErr := (&usertext.SyntaxError{}); errors.As(err, &syntaxErr) {
			return usageErrorf("--assume '%s': %s; expected %s", line, syntaxErr.Problem, syntaxErr.Expected)
		}
		if _, err := t.Take(c); err != nil {
			return usageErrorf("--assume: %w", err)
		}
		ss.before = append(ss.before, t.Cursor().Choice)
	}

	ss.at = t.Cursor()
	ss.world = ss.at.World
	return nil
}

// findPoint returns the point that at names (a mark, a point such as b7, "end" or a step number),
// or nil.
func findPoint(r *transcript.PlayedRun, at string) *timeline.Point {
	if p := r.Find(at); p != nil || at == tui.AtEnd {
		if p == nil {
			return r.End
		}
		return p
	}
	line := r.Line()
	if n, err := strconv.Atoi(at); err == nil && n >= 0 && n < len(line) {
		return line[n]
	}
	return nil
}

// traceScript returns a script that takes run and ends with the expectation expect. If p is not
// nil, it becomes the script's main property.
func (ss *searchStart) traceScript(title, expect string, p *engine.Property, run []engine.Choice) *script.Script {
	s := &script.Script{Head: ss.script.Head}
	s.Head.Version = script.LanguageVersion
	s.Head.Title, s.Head.Guided, s.Head.Encoding, s.Head.Begin = title, false, 0, 0
	s.Head.End, s.Head.Figure = 0, ""
	s.Head.Config.Promised = ss.listedProperties
	s.Head.Lesson = script.Lesson{} // a trace is not an exercise
	if cfg := &s.Head.Config; p != nil {
		cfg.About = p.ID
		if cfg.Promised != nil && !slices.Contains(cfg.Promised, p.ID) {
			cfg.Promised = append(slices.Clone(cfg.Promised), p.ID)
		}
	}
	for _, c := range run {
		s.Entries = append(s.Entries, script.Entry{Kind: script.Choose, Choice: c})
	}
	s.Entries = append(s.Entries, script.Entry{Kind: script.Expect, Text: expect})
	return s
}
