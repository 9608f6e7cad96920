package modelcheck

import (
	"cmp"
	_ "embed" // for go:embed
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/rulescenario"
)

//go:embed words.txt
var phrasesText string

var phrases = engine.MustRules(phrasesText)

// phrase returns the phrase id from words.txt, with its arguments filled in.
func phrase(id string, args ...string) string { return phrases.Say(id, args...) }

// Answer is a search report in words.
type Answer struct {
	Question  string   // such as "Can the invariant 'agreement' be violated?"
	Short     string   // the verdict with its bounds, in one line
	Statement string   // like Short, for a place that does not show the question
	Bounds    string   // the bounds and assumptions on which the verdict rests
	Against   []string // what blocks progress, if a goal is unreachable
	More      []string // further notes, including Against
	Cost      string   // states, steps, depth, speed, memory and the odds of a hash collision
}

// Question returns a query as a sentence.
func Question(a About) string { return a.formatQuestion() }

// Searching describes the progress of a search.
func Searching(p explore.Progress) string {
	if p.Level == 0 {
		return phrase("searching")
	}
	return phrase("searched", narrate.FormatCount(p.States), strconv.Itoa(p.Depth),
		strconv.Itoa(int(p.Share()*100)), narrate.FormatCount(p.Rate()))
}

// Expanding describes the progress of a search, for use beside a Bar.
func Expanding(p explore.Progress) string {
	return phrase("expanding", narrate.FormatCount(p.States),
		strconv.Itoa(int(p.Share()*100)), strconv.Itoa(p.Depth), narrate.FormatCount(p.Rate()))
}

// barWidth is the width of a progress bar, in characters.
const barWidth = 20

// Bar returns an ASCII progress bar for a share between 0 and 1.
func Bar(share float64) string {
	done := min(max(int(math.Round(share*barWidth)), 0), barWidth)
	return "[" + strings.Repeat("#", done) + strings.Repeat(".", barWidth-done) + "]"
}

// Walking describes the progress of a batch of random walks, runs in total.
func Walking(p explore.WalkProgress, runs int) string {
	return phrase("walking", narrate.FormatCount(p.Runs), narrate.FormatCount(runs),
		narrate.FormatCount(p.Steps), narrate.FormatCount(p.Rate()))
}

// About describes a query: what is asked, and the context needed to word the answer.
type About struct {
	Property *engine.Property // nil: all promised properties
	Goal     string           // an expression; empty if the query is about a property
	// Invariant, if set, is an expression that should hold in every state. Goal is its negation; see
	// AboutInvariant.
	Invariant string
	Node      engine.NodeID // if set: can this node know the value of Goal?
	Called    string        // the node's display name; empty: its ID
	// Unrepaired is the report of a search without restarts and heals, or nil.
	Unrepaired *explore.Report
	Fair       *explore.Fairness // if set: do all fair runs reach Goal? See Ever
	Unmet      string            // the result of Unmet, if the goal was not reached
	First      string            // how to ask for any run instead of the shortest; may be empty
	Bytes      uint64            // heap growth during the search; 0: not measured
	Took       time.Duration
	Smaller    bool            // reduced queries are reported too, if the search did not finish
	At         *timeline.Point // where the query is asked; may be nil
	Menu       *engine.Menu    // has the calls of the fault model, including those already made; may be nil
	Exercise   bool            // Goal is asked in an exercise; see About.Reach

	modelSizes  modelSizes // set by Case.Grow
	wasAboutAll bool       // Case.Grow has set Property to the invariant that it found violated
}

// AboutInvariant returns the query whether an expression can be false.
func AboutInvariant(expression string) About {
	return About{Invariant: expression, Goal: "not (" + expression + ")"}
}

// Say puts the report of a search from w into words.
func Say(r *explore.Report, w *engine.World, a About) Answer {
	isLiveness := r.Course != nil
	if isLiveness {
		return a.livenessAnswer(r, w)
	}

	bounds := Bounds(w, r)
	answer := Answer{
		Question:  a.formatQuestion(),
		Short:     a.verdict(r, w, bounds),
		Statement: a.statement(r, w, bounds),
		Bounds:    bounds,
		Against:   goalBlockers(r, w, a),
		More:      reportNotes(r, w, a),
		Cost:      a.describeCost(r),
	}
	return a.modelSizes.addToAnswer(answer, r, a.Property == nil)
}

// Reaching reports whether the query is about reachability rather than an invariant.
func (a About) Reaching() bool {
	return (a.Goal != "" && a.Invariant == "") || (a.Property != nil && a.Property.Sometimes)
}

func (a About) nodeName() string { return cmp.Or(a.Called, string(a.Node)) }

func (a About) formatQuestion() string {
	switch {
	case a.Fair != nil && a.Fair.Ends:
		return phrase("ask-ends", a.Goal)
	case a.Fair != nil:
		return phrase("ask-ever", a.Goal)
	case a.Node != "":
		return phrase("ask-unknown", a.nodeName(), a.Goal)
	case a.Invariant != "":
		return phrase("ask-invariant", a.Invariant)
	case a.Goal != "":
		return phrase("ask-goal", a.Goal)
	case a.Property == nil:
		return phrase("ask-any")
	case a.Property.Sometimes:
		return phrase("ask-sometimes", a.Property.Name)
	case a.wasAboutAll && plainName(a.Property) != a.Property.Name:
		return phrase("ask-breach", plainName(a.Property))
	}
	return phrase("ask-property", a.Property.Name)
}

// verdict returns the one-line answer.
func (a About) verdict(r *explore.Report, w *engine.World, bounds string) string {
	switch states := formatStateCount(r.States); {
	case r.Found || r.Broken != nil:
		return a.verdictWithRun(r)
	case r.Unjudged != "":
		return phrase("unjudged", r.Unjudged, states, bounds)
	case !r.Exhausted:
		return phrase("stopped", r.Stopped, states, bounds)
	case r.Unmatched:
		return phrase("unmatched", a.nodeName(), states, bounds)
	case a.Node != "":
		return phrase("known", a.nodeName(), states, bounds)
	case r.Vacuous():
		return a.vacuousVerdict(r, w, bounds)
	case a.Reaching():
		return phrase("unreachable", formatAllStates(r.States), bounds)
	case a.Property == nil && a.Invariant == "":
		return phrase("all-hold", formatAllStates(r.States), bounds)
	}
	return phrase("holds", formatAllStates(r.States), bounds)
}

// verdictWithRun returns the one-line answer of a search that found a run, which may be empty.
func (a About) verdictWithRun(r *explore.Report) string {
	steps, why := formatSteps(len(r.Trace)), r.Why
	if r.Broken != nil && a.Property == nil {
		why = plainName(r.Broken) + ": " + why
	}
	switch atStart := len(r.Trace) == 0; {
	case a.Node != "":
		return phrase("unknown", a.nodeName(), steps, a.Goal, script.Literal(r.There), script.Literal(r.Here))
	case r.Broken != nil && atStart:
		return phrase("broken-already", why)
	case r.Broken != nil:
		return phrase("broken", steps, why)
	case a.Invariant != "" && atStart:
		return phrase("false-already")
	case a.Invariant != "":
		return phrase("false-after", steps)
	case a.Goal != "" && atStart:
		return phrase("there-already")
	case atStart:
		return phrase("reached-already")
	}
	return phrase("found", steps)
}

// statement returns the verdict on an invariant as a sentence that needs no question. For other
// queries it returns the question and the verdict.
func (a About) statement(r *explore.Report, w *engine.World, bounds string) string {
	switch {
	case r.Broken != nil && len(r.Trace) == 0:
		return phrase("states-broken-already", r.Broken.Name, r.Why)
	case r.Broken != nil:
		return phrase("states-broken", r.Broken.Name, formatSteps(len(r.Trace)), r.Why)
	case a.Property != nil && !a.Reaching() && r.Exhausted && !r.Vacuous():
		return phrase("states-holds", a.Property.Name, formatAllStates(r.States), bounds)
	}
	return a.formatQuestion() + " " + a.verdict(r, w, bounds)
}

// reportNotes returns the caveats and hints that follow the verdict.
func reportNotes(r *explore.Report, w *engine.World, a About) []string {
	return slices.Concat(
		a.causeNotes(r, w),
		a.scopeNotes(r, w),
		a.harmNotes(r, w),
		a.unboundedNotes(r, w),
		a.exerciseNotes(r, w),
		a.startNotes(r, w),
		initialValueNotes(r, w, a),
		a.unreachedNotes(r, w),
		a.modelNotes(r, w),
		stageNotes(r, w, a),
		a.switchedOffNotes(r, w),
		a.witnessNotes(r, w),
		traceNotes(r, w),
		a.coverageNotes(r, w),
	)
}

// causeNotes returns the notes that may explain a surprising verdict: a comparison in the goal is never true, the
// goal needs a restart or a heal, something blocks progress, or the verdict rests on an assumption by the user.
func (a About) causeNotes(r *explore.Report, w *engine.World) (out []string) {
	if a.Unmet != "" { // first, since a misspelt value explains everything else
		out = append(out, a.Unmet)
	}

	// Unrepaired is the result of the same search without restarts and heals.
	needsRepair := a.Unrepaired != nil && a.Unrepaired.Exhausted && !a.Unrepaired.Found
	if needsRepair {
		out = append(out, phrase("unrepaired"))
	}
	if missing := goalBlockers(r, w, a); len(missing) > 0 {
		out = append(out, phrase("stuck", strings.Join(missing, "; ")))
	}

	// The text of a violation already names the user's assumptions, so only other verdicts need this note.
	hasViolation := r.Broken != nil
	if assumptionNote := narrate.DescribeAssumptions(w); assumptionNote != "" && !hasViolation {
		out = append(out, assumptionNote)
	}
	return out
}

// scopeNotes says what was tried by a search that has found no run, apart from its bounds: where it started, which
// calls it made, and which other models were searched.
func (a About) scopeNotes(r *explore.Report, w *engine.World) (out []string) {
	if r.Broken != nil || r.Found || a.Node != "" {
		return nil
	}

	if a.At != nil {
		out = append(out, phrase("searched-from", strconv.Itoa(a.At.Step)))
	}
	if calls := w.System().Config().Menu.Calls; len(calls) > 0 {
		out = append(out, phrase("list-of-calls", prose.JoinFunc(calls, ", ", formatCall)))
	}
	if size := a.modelSizes.unfinishedSize; size != "" {
		out = append(out, phrase("larger-size-unfinished", size))
	}
	if notes := a.modelSizes.extraNotes; notes != "" {
		out = append(out, notes)
	}
	return out
}

// witnessNotes says where each rule that is switched off matters, if a check of invariants has not shown it.
func (a About) witnessNotes(r *explore.Report, w *engine.World) (out []string) {
	if r.Broken != nil || r.Found || a.Node != "" || a.Reaching() {
		return nil
	}

	p := w.System().Protocol()
	for _, rule := range rulescenario.RulesOff(w.System()) {
		known, _ := rulescenario.Find(p, rule)
		if note := rulescenario.Describe(p, rule); note != "" {
			out = append(out, strings.TrimSpace(note+" "+known.Remark))
		}
	}
	return out
}

// modelNotes returns warnings about the model, where they apply: that it lacks a correction, that a query about messages
// in flight was checked on a network without duplicates, and that some reductions proved unsound (Report.Misfits).
func (a About) modelNotes(r *explore.Report, w *engine.World) (out []string) {
	cfg := w.System().Config()
	if !cfg.Edition.IsCurrent() {
		out = append(out, narrate.Capitalize(script.DescribeEdition(w.System()))+".")
	}

	deliversOnce := cfg.Network == engine.Bag && cfg.Menu.Dups == 0
	if deliversOnce && a.readsFlight(w.System(), cfg.Menu) {
		out = append(out, phrase("of-flight"))
	}

	if len(r.Misfits) > 0 {
		out = append(out, phrase("misfits", strings.Join(r.Misfits, "; ")))
	}
	return out
}

// traceNotes returns the caveats about a counterexample or a run to a goal: a shorter run may exist, the reported
// length differs from the number of listed steps, or the run relies on a timer that may fire at any time.
func traceNotes(r *explore.Report, w *engine.World) (out []string) {
	// To save states, a search may omit advisory messages: those, such as a Nack, whose effect a timeout can also
	// have. A run that delivers them may be shorter, so a claim to be the shortest needs a caveat.
	omittedAdvisoryMessages := r.Advised
	if omittedAdvisoryMessages && claimsShortestRun(r) {
		out = append(out, phrase("shorter-run-with-omitted-messages", advisoryKinds(w.System())))
	}

	if hasMergedSteps(r) {
		out = append(out, phrase("merged-length", formatSteps(r.Length)))
	}

	isTimeout := func(c engine.Choice) bool { return c.Verb == engine.FireTimer }
	if i := slices.IndexFunc(r.Trace, isTimeout); i >= 0 {
		out = append(out, phrase("any-timer", r.Trace[i].Line()))
	}
	return out
}

// claimsShortestRun reports whether a search has found a run, and has gone on long enough to rule out a shorter one.
func claimsShortestRun(r *explore.Report) bool {
	mayNotBeShortest := r.Longer
	return len(r.Trace) > 0 && !mayNotBeShortest
}

// hasMergedSteps reports whether the length that a search reports for its run is less than the number of listed
// steps, because the search counted a request and its reply as one step.
func hasMergedSteps(r *explore.Report) bool {
	mergesRequestAndReply := r.Together
	return mergesRequestAndReply && r.Length < len(r.Trace)
}

// coverageNotes returns the notes on what a search has not shown: invariants that no step exercised, liveness, runs
// beyond the depth at which it stopped, and states that reductions skipped.
func (a About) coverageNotes(r *explore.Report, w *engine.World) (out []string) {
	isSafe := r.Exhausted && r.Broken == nil
	hasUnexercisedInvariants := len(r.Idle) > 0
	if isSafe && hasUnexercisedInvariants {
		out = append(out, describeUnexercised(r, w.System()))
	}

	// A proof of safety is easily mistaken for a proof that the protocol makes progress.
	isGoalSearch := a.Reaching()
	exercisedNothing := r.Vacuous()
	if isSafe && !isGoalSearch && !exercisedNothing {
		out = append(out, phrase("liveness-not-checked"))
	}

	foundTrace := r.Broken != nil || r.Found
	failedToEvaluateInvariant := r.Unjudged != ""
	hasStoppedEarly := !r.Exhausted && !foundTrace && !failedToEvaluateInvariant
	if hasStoppedEarly {
		out = append(out, a.describeCompleteDepth(r))
	}
	if len(r.Reduced) > 0 {
		out = append(out, phrase("reduced", strings.Join(r.Reduced, "; ")))
	}
	return out
}

// switchedOffNotes warns that a verdict without a counterexample does not make the rules that are
// switched off unnecessary, and names the limits that may hide one.
func (a About) switchedOffNotes(r *explore.Report, w *engine.World) []string {
	isForProgress := func(rule string) bool { // no larger search would find a counterexample
		known, _ := rulescenario.Find(w.System().Protocol(), rule)
		return known.IsForProgress
	}
	off := slices.DeleteFunc(slices.Clone(w.System().Config().Off), isForProgress)
	if len(off) == 0 || !r.Exhausted || r.Broken != nil || r.Found || a.Node != "" || a.Reaching() || r.Vacuous() {
		return nil
	}
	if len(r.Blocking) == 0 {
		return []string{phrase("off-bounded", prose.List(off))}
	}
	var flags []string
	for _, b := range r.Blocking {
		flags = append(flags, fmt.Sprintf("--limit %s=%d", b.Limit, r.Unblocking(b)))
	}
	return []string{phrase("off-limited", prose.List(off), prose.List(formatLimits(r.Blocking)), prose.ListWith(flags, "or"))}
}

// Passed reports whether a complete search from w has exercised the invariants and found no violation.
// If the file lists reachability properties, such as "a value is chosen", the search must reach those too.
func (a About) Passed(r *explore.Report, w *engine.World) bool {
	isSafe := r.Exhausted && r.Broken == nil && !r.Vacuous()
	if !isSafe {
		return false
	}

	// Reachability is not required if the user asks only about an invariant of their own, or if Grow has chosen
	// the model, which may be too small to reach everything.
	listedProperties := w.System().Config().Promised
	isSizedByGrow := a.modelSizes.reportedSize != ""
	if listedProperties != nil && a.Invariant == "" && !isSizedByGrow {
		unreachedProperties := r.Never
		return len(unreachedProperties) == 0
	}

	// If the search had a goal, such as the negation of the user's invariant, finding that goal fails the check.
	return !r.Found
}

// unreachedNotes names the reachability properties that a check of invariants did not reach.
func (a About) unreachedNotes(r *explore.Report, w *engine.World) []string {
	switch ids := strings.Join(r.Never, ", "); {
	case ids == "" || r.Broken != nil || r.Found || a.Goal != "" || a.Reaching() || (r.Exhausted && r.Vacuous()):
		return nil
	case !r.Exhausted:
		return []string{phrase("not-yet", ids)}
	case a.Passed(r, w):
		return []string{phrase("never-unasked", ids)}
	default:
		return []string{phrase("never", ids)}
	}
}

// describeCompleteDepth describes the depth up to which an unfinished search saw all runs.
func (a About) describeCompleteDepth(r *explore.Report) string {
	switch {
	case a.Node != "":
		return phrase("whole", formatSteps(r.Whole))
	case a.Reaching():
		return phrase("whole-reaches", formatSteps(r.Whole))
	}
	return phrase("whole-breaks", formatSteps(r.Whole))
}

// describeUnexercised lists the properties that the search never exercised.
func describeUnexercised(r *explore.Report, sys *engine.System) string {
	if r.Vacuous() {
		return phrase("vacuous", strings.Join(r.Idle, ", "))
	}
	return phrase("idle", prose.JoinFunc(r.Idle, ", ", func(id string) string {
		if p := Property(sys, id); p != nil && p.Name != id {
			return "'" + p.Name + "' (" + id + ")"
		}
		return id
	}))
}

// goalBlockers returns what blocks progress in w, if the goal is unreachable or needs a restart or
// a heal.
func goalBlockers(r *explore.Report, w *engine.World, a About) []string {
	switch u := a.Unrepaired; {
	case r.Exhausted && a.Reaching() && a.Node == "" && !r.Found, u != nil && u.Exhausted && !u.Found:
		return w.Stuck()
	}
	return nil
}

// minStatesForBytes is the number of states from which bytes per state are meaningful.
const minStatesForBytes = 10_000

// minBytesPerState is the size of a fingerprint and its parent's. A lower figure only shows that the
// states were collected before the heap was measured.
const minBytesPerState = 16

func (a About) describeCost(r *explore.Report) string {
	parts := []string{
		phrase("cost", formatStateCount(r.States), narrate.FormatCount(r.Steps), strconv.Itoa(r.Depth), narrate.FormatCount(r.Largest)),
	}
	if s := a.Took.Seconds(); s > 0 {
		parts = append(parts,
			phrase("speed", fmt.Sprintf("%.2f", s), narrate.FormatCount(int(float64(r.States)/s)), narrate.FormatCount(int(float64(r.Steps)/s))))
	}
	if r.States >= minStatesForBytes && a.Bytes/uint64(r.States) >= minBytesPerState {
		parts = append(parts, phrase("memory", narrate.FormatCount(int(a.Bytes)/r.States)))
	}
	if r.Broken == nil && !r.Found { // a collision can hide a run, but cannot invent one
		parts = append(parts, phrase("odds", fmt.Sprintf("%.1g", r.Collision())))
	}
	return strings.Join(parts, "; ")
}

func formatStateCount(n int) string {
	if n == 1 {
		return phrase("one-state")
	}
	return phrase("many-states", narrate.FormatCount(n))
}

func formatAllStates(n int) string {
	if n == 1 {
		return phrase("only-state")
	}
	return phrase("all-states", narrate.FormatCount(n))
}

func formatSteps(n int) string {
	if n == 1 {
		return phrase("one-step")
	}
	return phrase("steps", strconv.Itoa(n))
}

// Never reports the "sometimes" properties ids that were never reached. If all is set, that
// fails the check.
func Never(ids []string, all bool) string {
	if all {
		return phrase("never-walk", strings.Join(ids, ", "))
	}
	return phrase("not-yet", strings.Join(ids, ", "))
}

// Meter describes in how many random runs a property was reached and, for timed runs, how long that
// took.
func Meter(m *explore.Meter, runs int, timed bool) string {
	if !timed {
		return phrase("reached", m.Property.Name, narrate.FormatCount(len(m.Ticks)), narrate.FormatCount(runs))
	}
	median, _ := m.Median()
	return phrase("meter", m.Property.Name, narrate.FormatCount(len(m.Ticks)), narrate.FormatCount(runs),
		narrate.FormatCount(median), narrate.FormatCount(m.Ticks[len(m.Ticks)-1]))
}

// Reading describes the median and maximum of a gauge at the ends of random runs.
func Reading(r *explore.Reading) string {
	return phrase("reading", r.Gauge.Name, narrate.FormatCount(r.Median()), narrate.FormatCount(r.Most()))
}
