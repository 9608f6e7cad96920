package cli

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/internal/prose"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/modelcheck"
)

// Checked is the output of `synod check --json`.
type Checked struct {
	Synod      int        `json:"synod"`
	Question   string     `json:"question"`
	Answer     string     `json:"answer"` // yes, no or unfinished
	Text       string     `json:"text"`
	Property   string     `json:"property,omitempty"`
	Goal       string     `json:"goal,omitempty"`
	Invariant  string     `json:"invariant,omitempty"` // the expression of --invariant
	Bounds     string     `json:"bounds"`              // the bounds and assumptions of the search
	Settings   string     `json:"settings,omitempty"`  // the cluster's settings, as --with takes them
	Notes      []string   `json:"notes,omitempty"`     // the remarks that are printed below the verdict
	Node       string     `json:"node,omitempty"`      // the node of --unknown
	Unknown    string     `json:"unknown,omitempty"`   // the expression of --unknown
	Here       any        `json:"here,omitempty"`      // its value in the current state
	There      any        `json:"there,omitempty"`     // its value in the indistinguishable state that was found
	Why        string     `json:"why,omitempty"`
	Against    []string   `json:"against,omitempty"` // what blocks progress, if a goal is unreachable
	Network    string     `json:"network"`
	Exhausted  bool       `json:"exhausted"`
	StoppedBy  string     `json:"stopped_by,omitempty"`
	Worlds     int        `json:"worlds"`
	Steps      int        `json:"steps"`
	Depth      int        `json:"depth"`
	Whole      int        `json:"whole_depth"` // all runs up to this length were explored
	Largest    int        `json:"largest_level"`
	Workers    int        `json:"workers"`
	Seconds    float64    `json:"seconds"`
	Bytes      int        `json:"bytes_per_world"`
	Odds       float64    `json:"collision_odds"`
	Reduced    []string   `json:"reductions"`
	Misfits    []string   `json:"misfits,omitempty"` // reductions that were dropped as unsound
	Reached    []string   `json:"reached"`
	Never      []string   `json:"never_reached"`
	Idle       []string   `json:"never_tested"`         // properties that held vacuously
	Untested   bool       `json:"not_tested,omitempty"` // the whole result is vacuous
	Length     int        `json:"length,omitempty"`
	Trace      []string   `json:"trace"`
	Changes    [][]string `json:"changes,omitempty"`           // for each step of Trace and Loop: what it changes
	Unchecked  bool       `json:"start_unchecked,omitempty"`   // the answer rests on start lines
	EverAlways string     `json:"eventually_always,omitempty"` // the expression of --eventually-always
	Patient    bool       `json:"no_early_timeouts,omitempty"` // the answer assumes that no timeout fires early
	Renumbered string     `json:"renumbered,omitempty"`        // the numbers up to whose order states were compared
	Ever       string     `json:"eventually,omitempty"`        // the liveness goal
	Loop       []string   `json:"loop,omitempty"`              // the cycle that repeats forever after Trace
	Waits      []Waits    `json:"waits,omitempty"`             // the steps that limits blocked
	Next       string     `json:"next,omitempty"`              // flags that might decide the question
	Assumed    []int      `json:"assumed,omitempty"`           // the assume steps, before the search, on which the answer depends
	HangsOn    []Loose    `json:"hangs_on,omitempty"`          // changes that each flip the answer
	Still      []string   `json:"still_with,omitempty"`        // changes that each keep the answer
	Open       []string   `json:"not_finished_with,omitempty"` // changes whose searches did not finish
	Decided    []Less     `json:"decided,omitempty"`           // smaller searches that finished, if this one did not
}

// Less is a search of a smaller model that finished although the full search did not.
type Less struct {
	With    string `json:"with"`
	Found   bool   `json:"found"` // it found a run
	Worlds  int    `json:"worlds"`
	Command string `json:"command"`
}

// Loose is a single relaxed assumption that changes the answer of a search.
type Loose struct {
	With    string   `json:"with"`
	Command string   `json:"command"` // reproduces the run
	Length  int      `json:"length"`
	Trace   []string `json:"trace"`
}

// searchOutcome holds the results of a check besides its report.
type searchOutcome struct {
	run     []engine.Choice
	trace   *script.Script // the steps before the search, and then run; nil if the search has found none
	written bool           // the run was saved to the --trace file
	smaller modelcheck.Smaller
}

// printAnswer prints the result of a search. It prints the verdict first, because the sensitivity
// analysis after it takes a while.
func (a *app) printAnswer(ctx context.Context, r *explore.Report, plan *searchPlan, outcome *searchOutcome, sf *searchFlags) error {
	answer := modelcheck.Say(r, plan.world, plan.query)
	if sf.asJSON {
		return a.printAnswerJSON(ctx, answer, r, plan, outcome, sf)
	}

	// A pipe gets the run in the language of scripts. A terminal gets it in sentences.
	steps := plan.listSteps(outcome.run)
	var told *narratedRun
	if a.terminalWidth() > 0 {
		told = narrateRun(outcome)
	}
	if told != nil {
		answer, steps = told.rewordAnswer(r, plan), told.describeSteps()
	}

	verdict := append([]string{answer.Question, answer.Short}, plan.nextSteps(r, sf)...)
	if err := a.printLines(a.wrap(verdict...)...); err != nil {
		return err
	}

	sensitivity := plan.findSensitivity(ctx, r, sf)
	settings := []string{describeSettings(plan.world.System())}
	details := slices.Concat(plan.describeSensitivity(sensitivity, sf), adviseOnFlags(r, plan, sf), settings, answer.More, formatRun(r, steps))
	if warning := a.checkReproducible(plan.from, outcome.run, r.Broken); warning != "" {
		details = append(details, warning)
	}
	if outcome.written {
		details = append(details, "The run is saved in "+sf.trace.path+".")
	}
	details = a.wrap(append(details, answer.Cost+plan.cost.describeTotal())...)
	if told != nil && len(details) > maxRowsBelowVerdict {
		details = append(details, a.wrap("", answer.Short)...)
	}

	resultsOfSmallerModels := outcome.smaller.Say(plan.query, formatFlags) // a table of flags to copy
	return a.printLines(append(resultsOfSmallerModels, details...)...)
}

// maxRowsBelowVerdict is how many rows may follow a verdict before it scrolls out of a small terminal, and is repeated.
const maxRowsBelowVerdict = 18

// printAnswerJSON prints the result of a search and of its follow-up searches as one JSON document.
func (a *app) printAnswerJSON(
	ctx context.Context, answer modelcheck.Answer, r *explore.Report, plan *searchPlan, outcome *searchOutcome, sf *searchFlags,
) error {
	doc := newChecked(r, answer, plan.query, outcome.run)
	doc.Settings = formatSettings(plan.world.System())
	doc.addAssumptions(plan.world)
	doc.Changes = plan.changesOf(outcome.run)
	doc.Notes = append(doc.Notes, plan.scriptNotes(r, sf)...)
	doc.addLiveness(r)
	doc.suggestLimits(r, plan.world)

	doc.addSensitivity(plan.findSensitivity(ctx, r, sf), sf)
	doc.addSmallerSearches(outcome.smaller.Decided, sf)
	return a.printJSON(plan.cost.addTo(doc))
}

// addAssumptions records the parts of a search's start state that the user has dictated, and that the protocol may
// thus be unable to reach: the script's "assume" steps, and an initial state that is written in its header.
func (c *Checked) addAssumptions(start *engine.World) {
	c.Assumed = start.Assumed()

	hasHandWrittenStart := len(start.System().Config().Start) > 0
	c.Unchecked = hasHandWrittenStart // "start_unchecked" in JSON
}

// suggestLimits sets c.Next, the flags to try in the next search, if an undecided search had no limit on
// something that can grow for ever, such as the number of ballots.
func (c *Checked) suggestLimits(r *explore.Report, start *engine.World) {
	if limitFlags, _ := modelcheck.Limits(r, start); len(limitFlags) > 0 {
		c.Next = formatFlags(limitFlags)
	}
}

// addSmallerSearches lists in c.Decided the searches of smaller models that reached a verdict although the full
// search did not. Each entry has the command that repeats its search.
func (c *Checked) addSmallerSearches(searches []*modelcheck.Other, sf *searchFlags) {
	for _, search := range searches {
		c.Decided = append(c.Decided, Less{
			With:    search.What, // the restriction that made the model smaller, in words
			Found:   search.Found(),
			Worlds:  search.Report.States,
			Command: sf.rerunCommand(search.Flags),
		})
	}
}

// describeSensitivity formats a sensitivity analysis, which has repeated the search with one assumption relaxed at
// a time, such as one more crash. It returns a summary, and a command for each relaxation that changes the verdict.
func (p *searchPlan) describeSensitivity(analysis modelcheck.Sensitivity, sf *searchFlags) (lines []string) {
	if summary := analysis.Describe(p.query); summary != "" {
		lines = append(lines, summary)
	}

	decisiveRelaxations := analysis.On
	for _, relaxation := range decisiveRelaxations {
		if command := sf.rerunCommand(relaxation.Flags); command != "" {
			lines = append(lines, "To see it: "+command)
		}
	}
	return lines
}

// adviseOnFlags suggests flags that make the search smaller, or start it where the user may have expected.
func adviseOnFlags(r *explore.Report, plan *searchPlan, sf *searchFlags) (lines []string) {
	if rpcMayHelp(r, plan, sf) {
		lines = append(lines, "--rpc makes the search much smaller, but omits runs in which a reply is late.")
	}
	if plan.isAtMark {
		lines = append(lines,
			fmt.Sprintf("The search started at the file's mark '%s', after step %d. To start before it, add --at 0.", checkMark, plan.at.Step))
	}
	if plan.skippedSteps > 0 {
		lines = append(lines, fmt.Sprintf("The search started before the file's %s. To start after them, add --at end.",
			prose.Count(plan.skippedSteps, "step", "steps")))
	}

	return lines
}

// nextSteps returns the suggested commands and the notes that are printed directly below the verdict.
func (p *searchPlan) nextSteps(r *explore.Report, sf *searchFlags) (lines []string) {
	if next := nextFlags(r, p.query.Goal); next != "" {
		lines = append(lines, "Next: "+next)
	}
	if command := p.suggestCalls(r, sf); command != "" {
		lines = append(lines, "No client makes a call in this model. With the usual ones: "+command)
	}
	return slices.Concat(lines, p.suggestLongerSearch(r, sf), p.scriptNotes(r, sf))
}

// scriptNotes returns the notes that the file's own steps contradict the verdict, and that the search took its
// client calls from them, that --call has replaced the default calls, or that an invariant is left out.
func (p *searchPlan) scriptNotes(r *explore.Report, sf *searchFlags) (lines []string) {
	if p.omission != "" && r.Broken == nil {
		lines = append(lines, p.omission)
	}
	if note := cmp.Or(p.noteScriptedViolation(r, sf), p.noteScriptedGoal(r, sf)); note != "" {
		lines = append(lines, note)
	}
	if len(p.scriptCalls) > 0 {
		lines = append(lines,
			"The header lists no calls, so the search uses the script's first: "+prose.JoinFunc(p.scriptCalls, ", ", engine.Choice.Line)+".")
	}
	if len(p.replacedCalls) > 0 {
		lines = append(lines,
			"--call replaces the default calls, so the search is without: "+prose.JoinFunc(p.replacedCalls, ", ", engine.Choice.Line)+".")
	}
	return lines
}

// rpcMayHelp reports whether an undecided search could be repeated under the RPC reduction.
func rpcMayHelp(r *explore.Report, plan *searchPlan, sf *searchFlags) bool {
	limits, _ := modelcheck.Limits(r, plan.world)
	undecided := r.Stop != 0 && r.Stop != explore.StopDepth && r.Broken == nil && !r.Found && len(limits) == 0
	hasReplies := slices.ContainsFunc(plan.world.System().Protocol().Kinds, func(k engine.Kind) bool { return k.Reply })
	return undecided && hasReplies && !sf.rpc && sf.unknown == "" && r.Course == nil
}

// changesOf returns what each step of a run that the search found changes.
func (p *searchPlan) changesOf(run []engine.Choice) [][]string {
	if p.from == nil { // a liveness counterexample plays on the search's own network
		return modelcheck.Changes(p.world, run)
	}
	return modelcheck.Changes(p.from, run)
}

// listSteps returns the lines for each step of a run that the search found: its choice, and what it changes.
func (p *searchPlan) listSteps(run []engine.Choice) (steps [][]string) {
	changes := p.changesOf(run)
	for n, c := range run {
		lines := []string{c.Line()}
		if n < len(changes) {
			lines = append(lines, prose.FormatEach(changes[n], func(change string) string { return "  " + change })...)
		}
		steps = append(steps, lines)
	}
	return steps
}

// stepIndent is the width of the column in which formatRun numbers the steps.
const stepIndent = 6

// formatRun numbers the steps of the run in r. Each step has one or more lines.
func formatRun(r *explore.Report, steps [][]string) (lines []string) {
	if dups := len(steps) - len(r.Trace); dups > 0 {
		lines = append(lines,
			fmt.Sprintf("The run below adds %s, because it delivers a message more than once.", prose.Count(dups, "dup step", "dup steps")))
	}

	indent := strings.Repeat(" ", stepIndent)
	for n, step := range steps {
		if r.Course != nil && n == len(steps)-r.Course.Loop {
			lines = append(lines, indent+"the cycle:")
		}
		lines = append(lines, fmt.Sprintf("%4d  %s", n+1, step[0]))
		for _, line := range step[1:] {
			lines = append(lines, indent+line)
		}
	}
	return lines
}

// addSensitivity records which changes flip the answer, keep it, or stay undecided.
func (c *Checked) addSensitivity(h modelcheck.Sensitivity, sf *searchFlags) {
	for _, o := range h.On {
		c.HangsOn = append(c.HangsOn, Loose{With: o.What, Command: sf.rerunCommand(o.Flags), Length: o.Steps(), Trace: choiceLines(o.Run)})
	}
	for _, ch := range h.Still {
		c.Still = append(c.Still, ch.What)
	}
	for _, ch := range h.Open {
		c.Open = append(c.Open, ch.What)
	}
}

// newChecked converts a search report to its JSON document.
func newChecked(r *explore.Report, answer modelcheck.Answer, about modelcheck.About, run []engine.Choice) Checked {
	c := Checked{
		Synod:     transcript.FormatVersion,
		Question:  answer.Question,
		Answer:    answerWord(r, about),
		Text:      answer.Short,
		Bounds:    answer.Bounds,
		Notes:     answer.More,
		Goal:      about.Goal,
		Why:       r.Why,
		Against:   answer.Against,
		Network:   r.Network.String(),
		Exhausted: r.Exhausted,
		StoppedBy: r.Stopped,
		Worlds:    r.States,
		Steps:     r.Steps,
		Depth:     r.Depth,
		Whole:     r.Whole,
		Largest:   r.Largest,
		Workers:   r.Workers,
		Odds:      r.Collision(),
		Reduced:   nonNilCopy(r.Reduced),
		Misfits:   r.Misfits,
		Reached:   nonNilCopy(r.Held),
		Never:     nonNilCopy(r.Never),
		Idle:      nonNilCopy(r.Idle),
		Length:    r.Length,
		Trace:     choiceLines(run),
	}
	c.Untested = r.Exhausted && r.Broken == nil && r.Vacuous()
	switch {
	case about.Node != "":
		c.Goal, c.Node, c.Unknown, c.Here, c.There = "", string(about.Node), about.Goal, r.Here, r.There
	case about.Invariant != "":
		c.Goal, c.Invariant = "", about.Invariant
	case r.Broken != nil:
		c.Property = r.Broken.ID
	case about.Goal == "" && about.Property != nil:
		c.Property = about.Property.ID
	}
	return c
}

// answerWord returns "yes", "no" or "unfinished". For --unknown, finding an indistinguishable state
// means "no": the node cannot know the value.
func answerWord(r *explore.Report, about modelcheck.About) string {
	found := r.Broken != nil || r.Found || (r.Course != nil && r.Course.Holds)
	switch {
	case !found && (!r.Exhausted || r.Unmatched):
		return "unfinished"
	case found == (about.Node == ""):
		return "yes"
	}
	return "no"
}

// nonNilCopy copies list, so that JSON has [] instead of null.
func nonNilCopy(list []string) []string { return append([]string{}, list...) }

// choiceLines formats each choice as a script line. The result is never nil.
func choiceLines(run []engine.Choice) []string {
	out := []string{}
	for _, c := range run {
		out = append(out, c.Line())
	}
	return out
}
