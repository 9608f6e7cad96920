package cli

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/engine/explore"
	"synod/presets"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/modelcheck/searchplan"
	"synod/ui/internal/text/shellword"
)

// followUpStates is the budget of the follow-up searches. Tests change it.
var followUpStates = searchplan.FollowUpBudget

// followUpTime is about how long followUpStates take. A longer --timeout buys more states in proportion.
const followUpTime = 5 * time.Second

// followUp runs the searches that vary one assumption at a time. It does nothing with --first, or after a search of
// growing models, which began with the small ones and has used up its budget.
func (p *searchPlan) followUp(ctx context.Context, r *explore.Report, sf *searchFlags) searchplan.FollowUp {
	if sf.first || p.isGrown {
		return searchplan.FollowUp{}
	}

	const maxFactor = 100 // more than the searches can use
	factor := min(max(1, int(sf.timeout/followUpTime)), maxFactor)
	budget := factor * followUpStates
	if p.isBuiltIn {
		budget = min(budget, checkplan.BriefBudget/2) // the same share as of a usual search
	}
	return searchplan.RunFollowUp(ctx, p.baseCase(), r, budget)
}

// findSensitivity returns the assumptions on which the answer of a completed search depends.
func (p *searchPlan) findSensitivity(ctx context.Context, r *explore.Report, sf *searchFlags) modelcheck.Sensitivity {
	if !r.Exhausted {
		return modelcheck.Sensitivity{}
	}
	return p.followUp(ctx, r, sf).Looser
}

// trySmallerModels runs reduced versions of a search that stopped before it had an answer. That search may have used
// up --timeout, so these get a few seconds of their own, which are too few for an external program.
func (p *searchPlan) trySmallerModels(r *explore.Report, sf *searchFlags) modelcheck.Smaller {
	hasTimeout := sf.timeout > 0
	if r.Exhausted || (hasTimeout && p.world.System().Protocol().Outside) {
		return modelcheck.Smaller{}
	}

	var grace time.Duration // no limit
	if hasTimeout || p.isOpenEnded(sf) {
		const shortest = 2 * time.Second
		grace = min(max(cmp.Or(sf.timeout, defaultTimeout), shortest), followUpTime)
	}
	ctx, stop := interruptibleContext(grace)
	defer stop()
	return p.followUp(ctx, r, sf).Tighter
}

// scenariosForCalls is the number of a protocol's first scenarios in which its usual calls are sought.
const scenariosForCalls = 3

// suggestCalls returns a command that repeats a search without any call with the protocol's usual
// ones. It returns "" if the search had calls or found a run.
func (p *searchPlan) suggestCalls(r *explore.Report, sf *searchFlags) string {
	if len(p.menu.Calls) > 0 || p.world.History().Len() > 0 || r.Broken != nil || r.Found || (r.Course != nil && r.Course.Holds) {
		return ""
	}
	scenarios := slices.DeleteFunc(presets.Cards(), func(preset presets.Preset) bool {
		return preset.Script.Head.Protocol != p.world.System().Protocol().Name
	})
	var best []modelcheck.Flag
	for _, preset := range scenarios[:min(len(scenarios), scenariosForCalls)] {
		if flags := p.callFlags(preset.Name); len(flags) > len(best) && len(best) < 2 {
			best = flags
		}
	}
	if len(best) == 0 {
		return ""
	}
	return sf.rerunCommand(best)
}

// callFlags returns a --call flag for each client's first call in the named scenario's check, without
// its server. It leaves out calls that cannot be made in the search's start state.
func (p *searchPlan) callFlags(name string) (flags []modelcheck.Flag) {
	preset, _ := presets.Find(name)
	var clients []engine.NodeID
	for _, c := range modelcheck.Menu(preset.Script.Head, p.world.System().Protocol()).Calls {
		c, _ = c.SplitVia()
		if p.world.Legal(c) != nil || slices.Contains(clients, c.From) {
			continue
		}
		clients = append(clients, c.From)
		flags = append(flags, modelcheck.Flag{Name: "call", Value: strings.TrimPrefix(c.Line(), engine.CallOp.String()+" ")})
	}
	return flags
}

// noteScriptedViolation returns a remark if the invariant holds in the search, although the file's own
// run violates it. Otherwise it returns "".
func (p *searchPlan) noteScriptedViolation(r *explore.Report, sf *searchFlags) string {
	invariantHolds := p.query.Property != nil && r.Exhausted && r.Broken == nil
	if p.script == nil || !invariantHolds {
		return ""
	}

	// With another start or other settings, the search is not expected to cover the file's run.
	hasChosenStart := sf.at != "" || p.isAtMark
	rulesSwitchedOff := sf.off
	if hasChosenStart || p.script.Changed() || len(rulesSwitchedOff) > 0 {
		return ""
	}

	played, err := playScript(p.script)
	if err != nil {
		return ""
	}
	if broken, _ := modelcheck.Violated(played.End, p.query.Property); broken == nil {
		return ""
	}

	// An assume step sets a state by hand. The search takes no such steps, but it can start after them.
	note := "The file's own run violates it, with steps that are outside these bounds."
	for _, at := range slices.Backward(played.Line()) {
		if at.Choice.Verb == engine.Assume {
			return note + " To check from its last assumption: " + sf.rerunCommand([]modelcheck.Flag{{Name: "at", Value: strconv.Itoa(at.Step)}})
		}
	}
	return note
}

// noteScriptedGoal returns a remark if the search does not reach its goal, although the file's own run
// does so from the same state. Otherwise it returns "".
func (p *searchPlan) noteScriptedGoal(r *explore.Report, sf *searchFlags) string {
	// A query about what a node knows also sets Goal, but does not ask whether that expression can become true.
	isGoalSearch := p.options.Goal != nil && !sf.asksWhatNodeKnows()
	if p.script == nil || !isGoalSearch || r.Found {
		return ""
	}
	step, found := p.findGoalInScript()
	if !found {
		return ""
	}

	verb := "reaches"
	if sf.invariant != "" { // the goal is the invariant's negation
		verb = "violates"
	}
	note := "The file's own run " + verb + " it at step " + strconv.Itoa(step)
	if r.Exhausted {
		note += ", with steps that are outside these bounds"
	}
	return note + "."
}

// findGoalInScript plays the file's own run, and returns the first step at which the search's goal holds. It
// ignores the steps before the search's start state.
func (p *searchPlan) findGoalInScript() (step int, found bool) {
	played, err := playScript(p.script)
	if err != nil {
		return 0, false
	}

	line := played.Line()
	start := p.at
	passesThroughStart := start.Step < len(line) && line[start.Step].State().Fingerprint() == start.World.Fingerprint()
	if !passesThroughStart {
		return 0, false // the search starts on another branch, or after an assumption
	}

	for _, at := range line[start.Step:] {
		if holds, err := p.options.Goal(at.State()); err == nil && holds {
			return at.Step, true
		}
	}
	return 0, false
}

// baseCase returns the original search, for follow-up searches to vary.
func (p *searchPlan) baseCase() *modelcheck.Case {
	return &modelcheck.Case{About: p.query, At: p.at, Menu: p.menu, World: p.world, Options: p.options}
}

// searchControlFlags affect how a search runs or reports, not what it checks.
var searchControlFlags = []string{"json", "timeout", "first", "trace", "force", "max-states", "max-memory", "depth", "workers"}

// rerunCommand returns the user's command line with some flags changed, to suggest as the next search. A change
// sets a flag, removes a flag, or removes one value of a repeatable flag, such as --never "crash A1". The result is
// "" if that value comes from the scenario's file, because no flag can remove it there.
func rerunCommand(cmd *cobra.Command, scenario string, changes []modelcheck.Flag) string {
	flags := keptFlags(cmd, changes) // the user's flags, minus those that are replaced or removed
	for _, change := range changes {
		isRemoval := change.Gone
		isOnCommandLine := cmd.Flags().Changed(change.Name)
		removesValueFromFile := isRemoval && change.Value != "" && !isOnCommandLine
		if removesValueFromFile {
			return ""
		}
		if !isRemoval {
			flags = append(flags, change)
		}
	}

	words := strings.Fields(cmd.CommandPath())
	if scenario != generatedScenarioName {
		words = append(words, shellword.Quote(scenario))
	}
	if len(flags) > 0 {
		words = append(words, formatFlags(flags))
	}
	return strings.Join(words, " ")
}

// keptFlags returns the flags of the user's command line that a suggested search repeats. It leaves out
// searchControlFlags, and the values that changes replace or remove.
func keptFlags(cmd *cobra.Command, changes []modelcheck.Flag) (kept []modelcheck.Flag) {
	cmd.Flags().Visit(func(f *pflag.Flag) {
		list, isRepeatable := f.Value.(pflag.SliceValue)
		isReplaced := !isRepeatable && slices.ContainsFunc(changes, func(c modelcheck.Flag) bool { return c.Name == f.Name })
		if isReplaced || slices.Contains(searchControlFlags, f.Name) {
			return
		}

		switch {
		case isRepeatable:
			for _, value := range list.GetSlice() {
				if remaining := remainingFlagValue(f.Name, value, changes); remaining != "" {
					kept = append(kept, modelcheck.Flag{Name: f.Name, Value: remaining})
				}
			}
		case f.Value.Type() == "bool":
			kept = append(kept, modelcheck.Flag{Name: f.Name})
		default:
			kept = append(kept, modelcheck.Flag{Name: f.Name, Value: f.Value.String()})
		}
	})
	return kept
}

// remainingFlagValue returns what is left of one value of a repeatable flag after the changes in
// other. A change removes an equal value, or overrides a NAME=VALUE word with the same name.
func remainingFlagValue(flag, value string, other []modelcheck.Flag) string {
	for _, o := range other {
		if o.Name != flag {
			continue
		}
		if o.Gone && o.Value == value {
			return ""
		}
		name, _, sets := strings.Cut(o.Value, "=")
		if sets && !o.Gone {
			words := slices.DeleteFunc(strings.Fields(value), func(w string) bool { return strings.HasPrefix(w, name+"=") })
			value = strings.Join(words, " ")
		}
	}
	return value
}

// formatFlags formats flags for a shell command line.
func formatFlags(flags []modelcheck.Flag) string {
	var words []string
	for _, f := range flags {
		words = append(words, "--"+f.Name)
		switch {
		case slices.Contains([]string{"goal", "invariant", "unknown", "eventually", "eventually-always"}, f.Name):
			words = append(words, shellword.QuoteExpression(f.Value))
		case f.Value != "":
			words = append(words, shellword.Quote(f.Value))
		}
	}
	return strings.Join(words, " ")
}
