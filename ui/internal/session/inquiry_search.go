package session

import (
	"cmp"
	"context"
	"fmt"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/modelcheck/searchplan"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/narrate/rulescenario"
	"synod/ui/internal/session/rundoc"
)

// Search is a model checker query, asked at a point. It is either running or answered.
type Search struct {
	at         *timeline.Point
	from       *timeline.Point // where the search starts
	question   modelcheck.About
	title      string           // replaces the usual wording of the question; may be empty
	omission   string           // says which invariant a real system does not promise; may be empty
	modelStart *engine.World    // the state at from, with the fault model and the network of the search
	model      *modelcheck.Case // the question and its bounds, for the follow-up search
	ctx        context.Context
	cancel     context.CancelFunc
	report     searchReport
	answer     *modelcheck.Answer // nil while the search runs
	run        []engine.Choice    // the run that was found, if any

	cycleLength int    // the number of steps at the end of run that form a cycle; may be 0
	renumbered  string // the numbers that are higher after each round of the cycle, such as "terms"; may be empty

	defersFollowUp bool // any further search, even a follow-up, waits until the user asks again

	otherConfigRun *FoundVariant // a run found under another configuration, or nil

	runToTwin []engine.Choice // leads to a state that the node cannot distinguish from this one
	hasTwin   bool            // runToTwin is valid
}

// interimResult is what is known while a search still runs.
type interimResult struct {
	text string
	run  []engine.Choice // a run that was found, perhaps not the shortest
}

// SearchResult is the result of a search. Pass it to Inquiry.StoreResult.
type SearchResult struct {
	Of                   *Search
	Report               *explore.Report
	run                  []engine.Choice
	reportWithoutRepairs *explore.Report     // the result without restarts and heals, if that was searched too
	unmetComparisons     string              // the comparisons in the goal that never held
	grownModel           *modelcheck.Case    // the question that Report is about, if it grew
	hasLargerModel       bool                // Report is about less than the whole question
	defersFollowUp       bool                // see Search.defersFollowUp
	failure              *searchplan.Failure // the answer while a rule is off; may be nil
	took                 time.Duration
	err                  error
}

const (
	msgSearchOn        = "w searches on."
	msgSearchedFrom    = "Searched from step %d"
	msgSearchingWhere  = "Searching %s …"
	msgSearchHere      = "w again searches longer, and only from your step."
	msgUntested        = "No run tested %s."
	msgOmitted         = "%s Try synod check %s --property %s."
	msgRuleMayBeNeeded = "A larger run may still need %s."
	msgEarlyTimeouts   = "To let timeouts fire early, run synod check with --eventually and --timers."
)

// searchMemory is the memory limit of an interactive search, in bytes.
const searchMemory = 2 << 30

// maxVerdictLength is the length of a question and its answer that fit three lines of 80 columns, together with the
// key that steps through a counterexample.
const maxVerdictLength = 190

// otherInvariantsBudget is the number of states for searchOtherInvariants, which takes about a second.
const otherInvariantsBudget = checkplan.StateBudget / 10

// StartSafetyQuery starts a safety query, in place of any current query: can the scenario's invariant, or any that a running
// cluster guarantees, be violated from the cursor? Run the returned search in the background and pass its result to
// StoreResult. The first answer may cover only a small model. Calling StartSafetyQuery again at the same point then searches the
// whole model.
//
// While a rule is off, the first answer shows why that rule is needed, unless the script sets the question. Its run
// may start at the beginning or in another cluster; see OffersFoundVariant.
func (in *Inquiry) StartSafetyQuery() (search func() SearchResult, err error) {
	check := in.newSafetyCheck() // decides how much to search
	check.query, err = in.replaceQuery(check.askedAt, modelcheck.About{Property: check.property})
	if err != nil {
		return nil, err
	}

	sys := check.askedAt.World.System()
	if sentence, property := searchplan.DescribeOmission(sys); sentence != "" && check.mayAddCalls {
		check.query.omission = fmt.Sprintf(msgOmitted, sentence, sys.Labels(), property)
		check.query.report.setInterim(&interimResult{text: check.query.omission + " " + fmt.Sprintf(msgSearchingWhere, "the others")})
	}

	switch aboutRule, err := newRuleSearch(in.session, check); {
	case err != nil:
		in.CancelSearch()
		return nil, err
	case aboutRule != nil:
		return aboutRule.answer, nil
	}

	// check.search produces the model checker's raw report. prepareSearch adds progress updates and builds the answer.
	findAnswer := in.prepareSearch(check.query, withSingleReport(check.search))
	return func() SearchResult {
		answer := findAnswer()
		return check.addSearchedModel(answer)
	}, nil
}

// newSafetyCheck decides how the scenario's invariant is to be checked from the cursor.
func (in *Inquiry) newSafetyCheck() *safetyCheck {
	s := in.session
	here := s.Timeline.Cursor()
	property := modelcheck.Property(here.World.System(), "") // with no name, the scenario's own property; nil means all
	scriptListsCalls := len(s.Script.Head.Config.Menu.Calls) > 0

	check := &safetyCheck{
		askedAt:       here,
		property:      property,
		hasFixedModel: in.needsFixedModel(property),
		isAskedAgain:  in.offersLongerSearch(),
	}

	// Free play names neither client calls nor an invariant of its own.
	check.mayAddCalls = s.IsTimed() && !scriptListsCalls && !check.hasFixedModel
	if check.mayAddCalls {
		check.property = nil
	}
	return check
}

// needsFixedModel reports whether a property must be checked on a single model. Normally a check tries ever larger
// models until it finds a violation. A nil property means all invariants.
func (in *Inquiry) needsFixedModel(property *engine.Property) bool {
	s := in.session
	scriptSetsBounds := s.Script.Head.Check != nil || s.isLessonOrExercise()
	isReachability := property != nil && property.Sometimes // such a goal is never violated
	runsExternalProgram := s.Timeline.Cursor().World.System().Protocol().Outside
	return scriptSetsBounds || isReachability || runsExternalProgram
}

// offersLongerSearch reports whether the model checker has given a quick answer at the cursor, and will search on
// if the user asks again.
func (in *Inquiry) offersLongerSearch() bool {
	query := in.Query
	isAnsweredHere := query != nil && query.at == in.session.Timeline.Cursor() && query.answer != nil
	return isAnsweredHere && query.defersFollowUp
}

// safetyCheck is the background work of StartSafetyQuery.
type safetyCheck struct {
	query         *Search
	askedAt       *timeline.Point
	property      *engine.Property
	hasFixedModel bool // the question is asked as it is, and does not grow
	isAskedAgain  bool // the user has asked again, to search without a budget
	mayAddCalls   bool // a running cluster lists no calls, so the check supplies some

	grownModel   *modelcheck.Case // the question that was answered, if it has grown
	isConclusive bool             // a counterexample was found, or the largest model was searched completely
}

// search checks the invariant from w. To answer quickly, the first attempt checks growing models within a budget
// of states. If the model is fixed, or the user asks again, it checks the whole model.
func (c *safetyCheck) search(ctx context.Context, w *engine.World, o explore.Options) (*explore.Report, error) {
	if c.hasFixedModel || (c.isAskedAgain && !c.mayAddCalls) {
		return modelcheck.Break(ctx, c.askedAt, c.property, w, o) // a single search for a violation
	}

	model := *c.query.model // a copy, because Grow changes it
	model.Options = o
	if c.hasBudget() {
		model.Options.Budget = checkplan.StateBudget
	}
	c.grownModel = &model // for addSearchedModel
	err := c.grow(ctx, &model)
	return model.Report, err
}

// grow checks growing versions of a model, and stores the result in it.
func (c *safetyCheck) grow(ctx context.Context, model *modelcheck.Case) (err error) {
	if c.mayAddCalls {
		model.Menu.Calls = nil // the protocol's test cases replace what the simulated clients would do next
		model.Menu.Crashes = max(model.Menu.Crashes, checkplan.CrashesNeeded(model.World))
		model.Options.Invariants = checkplan.GuaranteedInvariants(model.World.System())
	}

	if c.isConclusive, err = model.Grow(ctx, c.mayAddCalls); err != nil {
		return err
	}
	return c.searchOtherInvariants(ctx, model)
}

// searchOtherInvariants continues after a scenario's own invariant has held although a rule is switched off. That
// rule may protect another invariant. If so, a counterexample to that one replaces the model's result.
func (c *safetyCheck) searchOtherInvariants(ctx context.Context, model *modelcheck.Case) error {
	sys := model.World.System()
	isViolatedAlready := len(narrate.Violations(model.At)) > 0
	if c.property == nil || !model.Report.Exhausted || len(sys.Config().Off) == 0 || isViolatedAlready {
		return nil
	}

	o := model.Options
	o.Property, o.Invariants = "all", checkplan.GuaranteedInvariants(sys)
	o.Budget, o.Early = otherInvariantsBudget, nil
	report, err := modelcheck.Break(ctx, model.At, nil, model.World, o)
	if err == nil && report.Broken != nil {
		model.Report, model.About.Property = report, report.Broken
		c.isConclusive = true
	}
	return err
}

// hasBudget reports whether the check may visit only a limited number of states, to answer quickly. A fixed model
// is searched in full, and so is any model when the user asks a second time.
func (c *safetyCheck) hasBudget() bool { return !c.hasFixedModel && !c.isAskedAgain }

// addSearchedModel adds to an answer which model was searched, and whether a larger one remains. It also decides
// whether the follow-up search, which normally starts by itself, must wait until the user asks again.
func (c *safetyCheck) addSearchedModel(a SearchResult) SearchResult {
	a.grownModel = c.grownModel
	if !c.hasBudget() {
		return a // the number of states was not limited, so no model was left out
	}

	// A quick check may have used up its budget of states before it reached the largest model.
	a.hasLargerModel = !c.isConclusive

	// If the invariant holds for client calls that the check has chosen itself, the user has set no bounds on which the
	// answer could depend.
	isProvedWithAddedCalls := c.mayAddCalls && a.err == nil && a.Report.Exhausted
	a.defersFollowUp = a.hasLargerModel || isProvedWithAddedCalls
	return a
}

// StartReachabilityQuery is like StartSafetyQuery, but asks whether a state that satisfies goal is reachable.
func (in *Inquiry) StartReachabilityQuery(goal string) (search func() SearchResult, err error) {
	here := in.session.Timeline.Cursor()
	x, err := script.Test(goal, here.World.System())
	if err != nil {
		return nil, err
	}
	about := modelcheck.About{Goal: goal, Exercise: in.session.Lesson.IsInExercise()}
	return in.startQuery(here, about,
		func(ctx context.Context, w *engine.World, o explore.Options) (r, unrepaired *explore.Report, err error) {
			if err := x.CheckKeys(w); err != nil {
				return nil, nil, err
			}
			o.Goal, o.Reads = x.Holds, x.Reads()
			return about.Reach(ctx, w, o)
		})
}

// StartKnowledgeQuery is like StartSafetyQuery, but asks for a state, reachable from the start, that node cannot
// distinguish from the current one and in which the expression value has a different result.
func (in *Inquiry) StartKnowledgeQuery(node engine.NodeID, value string) (search func() SearchResult, err error) {
	here := in.session.Timeline.Cursor().World
	x, err := script.Compile(value, here.System())
	if err != nil {
		return nil, err
	}
	about := modelcheck.About{Goal: value, Node: node, Called: outlook.NameWithRole(here.System(), node)}
	return in.startQuery(in.session.Timeline.Start(), about,
		func(ctx context.Context, w *engine.World, o explore.Options) (r, _ *explore.Report, err error) {
			o.Reads = x.Reads()
			r, err = explore.Unknown(ctx, w, here, node, x.Eval, o)
			return r, nil, err
		})
}

// searchFunc runs a search from w. It may return the report of a second, related search.
type searchFunc func(ctx context.Context, w *engine.World, o explore.Options) (r, beside *explore.Report, err error)

// withSingleReport adapts a search to searchFunc, whose second report (for the same search without repairs) is
// optional.
func withSingleReport(search func(context.Context, *engine.World, explore.Options) (*explore.Report, error)) searchFunc {
	return func(ctx context.Context, w *engine.World, o explore.Options) (report, withoutRepairs *explore.Report, err error) {
		report, err = search(ctx, w, o)
		return report, nil, err
	}
}

// startQuery replaces the current query and returns the blocking function that answers it. Moving
// the cursor, or DropQuery, cancels it.
func (in *Inquiry) startQuery(from *timeline.Point, about modelcheck.About, find searchFunc) (search func() SearchResult, err error) {
	query, err := in.replaceQuery(from, about)
	if err != nil {
		return nil, err
	}
	return in.prepareSearch(query, find), nil
}

// replaceQuery cancels the current model checker query, and makes a new one current. The question is asked at the
// cursor, and its search will begin at start.
func (in *Inquiry) replaceQuery(start *timeline.Point, question modelcheck.About) (*Search, error) {
	s := in.session
	in.CancelSearch()
	model, err := in.newModel(s.Timeline.Cursor(), start.World, question)
	if err != nil {
		return nil, err
	}

	if s.Lesson.IsInExercise() && !s.Lesson.exercise.here.Solved() {
		s.Lesson.exercise.helped++ // asking the model checker counts as a hint
	}

	ctx, cancel := context.WithCancel(context.Background())
	query := &Search{at: model.At, from: start, question: model.About, modelStart: model.World, model: model, ctx: ctx, cancel: cancel}
	in.Query = query
	return query, nil
}

// newModel returns the model checker's input for a question: the fault model, the initial state and the limits of the
// search. The question is about the point at, but the search begins at start, which may be an earlier state.
func (in *Inquiry) newModel(at *timeline.Point, start *engine.World, question modelcheck.About) (*modelcheck.Case, error) {
	scenarioFaults := modelcheck.MenuAt(in.headerForSearch(), at.World)
	scenarioFaults.Never = in.debug.Bans()

	// These two fields are for wording the answer, which is written from the question rather than from the model.
	question.At = at
	question.Menu = &engine.Menu{Calls: scenarioFaults.Calls}

	// Place adapts the faults and the network to the kind of question, such as liveness. From returns a copy of start
	// that uses them.
	searchFaults, network := question.Place(start, scenarioFaults)
	adaptedStart, err := modelcheck.From(start, searchFaults, network)
	if err != nil {
		return nil, err
	}

	options := explore.Options{MaxMemory: modelcheck.Memory(searchMemory), Reduce: question.Reductions()}
	return &modelcheck.Case{About: question, At: at, Menu: searchFaults, World: adaptedStart, Options: options}, nil
}

// prepareSearch returns a blocking function that answers a query by calling find. The caller runs that function in
// the background.
func (in *Inquiry) prepareSearch(query *Search, find searchFunc) func() SearchResult {
	question := query.question
	modelStart := query.modelStart // has the search's own fault model and network
	options := in.optionsWithCallbacks(query)

	return func() SearchResult {
		began := time.Now()

		// The second report is optional. It answers the same question if no host restarts and no link heals.
		report, withoutRepairs, err := find(query.ctx, modelStart, options)
		if err != nil {
			return SearchResult{Of: query, err: err}
		}

		result := SearchResult{Of: query, Report: report, reportWithoutRepairs: withoutRepairs, took: time.Since(began)}
		if hasMissedGoal(question, report) {
			result.unmetComparisons = modelcheck.Unmet(modelStart, question.Goal) // to explain which part of the goal fails
		}

		// The user's run may have another network than the model, so modelcheck.Run translates the trace into its steps.
		startInUsersRun := query.from.World
		result.run, result.err = modelcheck.Run(startInUsersRun, report.Trace)
		return result
	}
}

// optionsWithCallbacks returns the options for a query's search. Their callbacks publish the progress and the interim
// results in the query, for the screen to show.
func (in *Inquiry) optionsWithCallbacks(query *Search) explore.Options {
	options := query.model.Options
	options.Rest = in.Yield // lets the search yield the CPU
	options.Progress = query.report.setProgress
	options.Early = func(e explore.Early) { query.storeInterim(query.from.World, e) }
	return options
}

// hasMissedGoal reports whether the search has failed to confirm "can the goal be reached?", or has refuted "does
// every run reach the goal?". It is false for all other kinds of question.
func hasMissedGoal(question modelcheck.About, report *explore.Report) bool {
	// A question about what a node knows reuses the Goal field for the expression to be known.
	asksToReachGoal := question.Goal != "" && question.Node == ""
	hasTraceToGoal := report.Found
	if !asksToReachGoal || hasTraceToGoal {
		return false
	}

	if livenessResult := report.Course; livenessResult != nil {
		return report.Refuted() // some run never reaches the goal
	}
	return true
}

// headerForSearch returns the header that bounds a search from the cursor. In simulated time, if it
// has no calls, each idle client may issue its next request.
func (in *Inquiry) headerForSearch() script.Head {
	s := in.session
	h := s.Script.Head
	if s.IsTimed() && len(h.Config.Menu.Calls) == 0 {
		h.Config.Menu.Calls = s.Sim.Requests()
	}
	return h
}

// storeInterim publishes an interim result of the running search.
func (s *Search) storeInterim(from *engine.World, e explore.Early) {
	now := &interimResult{text: modelcheck.DescribeInterim(e)}
	if run, err := modelcheck.Run(from, e.Report.Trace); err == nil && e.Found() {
		now.run = run
	}
	s.report.setInterim(now)
}

// IsPending reports whether q is the current query and still unanswered.
func (in *Inquiry) IsPending(q *Search) bool { return in.Query == q && q.answer == nil }

// StoreResult stores the result of a background search. The caller must check with IsPending that the query is still
// current. It returns the answer and further lines to show with it.
func (in *Inquiry) StoreResult(a SearchResult) (answer modelcheck.Answer, more []string, err error) {
	if a.err != nil {
		in.Query = nil
		return answer, nil, a.err
	}

	query := a.Of
	query.storeDetails(a)
	query.storeRun(a)

	if a.failure != nil {
		answer = query.offerFailure(a.failure)
	} else {
		query.title = ""
		answer = query.describeReport(a.Report)
	}
	if a.hasLargerModel {
		answer.Short += " " + msgSearchOn
	}
	query.answer = &answer
	return answer, in.answerNotes(answer), nil
}

// describeReport returns the answer to the query for the screen. A verdict on invariants has only three lines there,
// so it leaves the details of the search to the command line.
func (s *Search) describeReport(report *explore.Report) modelcheck.Answer {
	if !s.isAboutInvariants() {
		return s.describeGoal(report)
	}

	brief := *report
	why := explain.ClarifyViolation(engine.Tally{Broken: report.Why, Evidence: report.Evidence}, engine.History{})
	firstSentence, _ := prose.CutSentence(narrate.WithDisplayNamesIn(s.modelStart, why))
	brief.Why = strings.TrimSuffix(firstSentence, ".")

	answer := modelcheck.Say(&brief, s.modelStart, s.question)
	answer.More = nil
	switch {
	case report.Broken == nil:
		answer.More = s.listCaveats(report)
	case len(answer.Question)+len(answer.Short) > maxVerdictLength: // the last step of the run gives the reason too
		answer.Short = strings.TrimSuffix(answer.Short, ": "+brief.Why)
	}
	return answer
}

// describeGoal returns the answer to a question about an expression, whose obstacles name the nodes as the cards do.
func (s *Search) describeGoal(report *explore.Report) modelcheck.Answer {
	answer := modelcheck.Say(report, s.modelStart, s.question)
	for i := range answer.More {
		for _, obstacle := range answer.Against {
			answer.More[i] = strings.Replace(answer.More[i], obstacle, narrate.WithDisplayNamesIn(s.modelStart, obstacle), 1)
		}
	}

	if liveness := report.Course; liveness != nil && liveness.Holds && liveness.HeldTimers {
		answer.More = append(answer.More, msgEarlyTimeouts)
	}
	return answer
}

// listCaveats returns what the user must know about a search that has found no violation: what it has tried, that it
// rests on an assumption, and where the rules that are off matter.
func (s *Search) listCaveats(report *explore.Report) (caveats []string) {
	if s.omission != "" {
		caveats = append(caveats, s.omission)
	}

	sys := s.modelStart.System()
	scope := fmt.Sprintf(msgSearchedFrom, s.model.At.Step)
	if calls := sys.Config().Menu.Calls; len(calls) > 0 {
		scope += ", with " + prose.JoinFunc(calls, ", ", func(c engine.Choice) string {
			c, _ = c.SplitVia()
			return c.Kind + "(" + narrate.Clean(strings.Join(c.Args(), ", ")) + ")"
		})
	}
	caveats = append(caveats, scope+".")

	if len(report.Idle) > 0 && report.Exhausted && !report.Vacuous() {
		caveats = append(caveats, fmt.Sprintf(msgUntested, listInvariants(sys, report.Idle)))
	}
	if assumption := narrate.DescribeAssumptions(s.modelStart); assumption != "" {
		caveats = append(caveats, assumption)
	}
	if rules := rulescenario.RulesOff(sys); len(rules) > 0 {
		latest := rules[len(rules)-1]
		caveats = append(caveats, cmp.Or(rulescenario.Describe(sys.Protocol(), latest), fmt.Sprintf(msgRuleMayBeNeeded, latest)))
	}
	return caveats
}

// listInvariants names some invariants for the status bar, which has room for only a few.
func listInvariants(sys *engine.System, ids []string) string {
	const maxNames = 3
	names := prose.FormatEach(ids, func(id string) string { return "'" + modelcheck.Property(sys, id).Name + "'" })
	if len(names) > maxNames {
		names = append(names[:maxNames-1], fmt.Sprintf("%d other invariants", len(ids)-maxNames+1))
	}
	return prose.ListWith(names, "or")
}

func (s *Search) isAboutInvariants() bool { return s.question.Goal == "" && !s.question.Reaching() }

// storeDetails copies the facts about a finished search into its query, from which the answer's text is written
// and any follow-up search starts.
func (s *Search) storeDetails(a SearchResult) {
	if model := a.grownModel; model != nil { // the result may be about another model than the one first asked about
		s.model = model
		s.question = model.About
		s.modelStart = model.World
	}
	s.defersFollowUp = a.defersFollowUp

	// The text mentions the duration, the result without restarts and heals, and the parts of a goal that never held.
	forText := &s.question
	forText.Took = a.took
	forText.Unrepaired = a.reportWithoutRepairs
	forText.Unmet = a.unmetComparisons
}

// storeRun keeps the run that a search has found, if any, so that the user can step through it.
func (s *Search) storeRun(a SearchResult) {
	s.run = a.run
	s.storeCycle(a.Report)

	// If the question was what a node knows, the run leads to a twin: a state that looks the same to that node.
	isAboutKnowledge := s.question.Node != ""
	s.hasTwin = isAboutKnowledge && a.Report.Found
	s.runToTwin = a.run // valid only if hasTwin is set
}

// storeCycle keeps the cycle in which a counterexample to liveness ends. Only a liveness report has a Course.
func (s *Search) storeCycle(report *explore.Report) {
	if course := report.Course; course != nil {
		s.cycleLength = course.Loop
		s.renumbered = course.Renumbered // the counters that grow with each round, such as "terms"
	}
}

// answerNotes returns the lines to show with the model checker's answer. Hints on how to view a run that was found
// replace the answer's details, unless those explain what blocks progress.
func (in *Inquiry) answerNotes(answer modelcheck.Answer) []string {
	query := in.Query
	var hints []string
	if len(query.run) > 0 || query.otherConfigRun != nil {
		hints = append(hints, MsgWalk) // the key that steps through the run
	}
	if query.title != "" && (query.run == nil || query.from != query.at) { // the rule's run does not start here
		hints = append(hints, msgSearchHere)
	}
	if query.hasTwin { // a state that a node cannot distinguish from the current one
		hints = append(hints, msgShowTwin)
	}

	details := answer.More
	detailsExplainBlock := len(answer.Against) > 0 // Against lists the blockers, and the details repeat them
	switch {
	case len(hints) == 0:
		return details
	case detailsExplainBlock:
		return append(hints, details...)
	}
	return hints
}

// HasQuery reports whether the user has asked the model checker something.
func (in *Inquiry) HasQuery() bool { return in.Query != nil }

// DropQuery cancels the model checker's search, or removes its answer.
func (in *Inquiry) DropQuery() {
	in.CancelSearch()
	in.Query = nil
}

// CancelSearch stops the model checker. An answered query is kept, so that its answer can still be shown.
func (in *Inquiry) CancelSearch() {
	if q := in.Query; q != nil {
		q.cancel()
		if q.answer == nil {
			in.Query = nil
		}
	}
}

// QueryStatus is the display text of a query: the question, and its answer or progress.
type QueryStatus struct {
	Question string
	Answer   string
	HasRun   bool // a run was found and can be stepped through
}

// QueryAtCursor returns the current query, or nil if there is none or the cursor has left the point where
// it was asked.
func (in *Inquiry) QueryAtCursor() *QueryStatus {
	q := in.Query
	if q == nil || q.at != in.session.Timeline.Cursor() {
		return nil
	}

	status, hasRun := q.describeStatus()
	return &QueryStatus{Question: cmp.Or(q.title, modelcheck.Question(q.question)), Answer: status, HasRun: hasRun}
}

// describeStatus returns the answer of a finished search, or the interim result or progress of a running one.
// hasRun reports whether the search has found a run that the user can step through.
func (s *Search) describeStatus() (status string, hasRun bool) {
	if s.answer != nil {
		hasRunUnderOtherConfig := s.otherConfigRun != nil
		return s.answer.Short, len(s.run) > 0 || hasRunUnderOtherConfig
	}

	progress, interim := s.report.read()
	if interim != nil {
		status = interim.text
		hasRun = len(interim.run) > 0
		if progress != nil && !hasRun {
			status += " " + narrate.FormatCount(progress.States) + " states (esc: stop)"
		}
		return status, hasRun
	}

	if progress == nil {
		return modelcheck.Searching(explore.Progress{}), false
	}
	return modelcheck.Searching(*progress), false
}

// OffersFoundRun reports whether the query at the cursor found a run that has not been opened yet.
func (in *Inquiry) OffersFoundRun() bool {
	v := in.QueryAtCursor()
	return v != nil && v.HasRun
}

// OffersTwin reports whether the query at the cursor found a state that a node cannot distinguish
// from this one.
func (in *Inquiry) OffersTwin() bool { return in.QueryAtCursor() != nil && in.Query.hasTwin }

// AddFoundRun adds the run that the model checker has found to the timeline as a branch. It leaves the cursor at the
// start of that branch, so that the user can step through it. It returns instructions for that, or an error message.
func (in *Inquiry) AddFoundRun() (msg string) {
	s := in.session
	query := in.Query
	run := in.popFoundRun()

	if err := in.addBranch(query.from, run); err != nil {
		s.Jump(query.from)
		return err.Error()
	}
	in.markLoop(s.Timeline.Cursor(), query.cycleLength, query.renumbered) // if the run ends in a cycle

	s.Jump(query.from)
	s.History.LogPosition(rundoc.Position{At: query.from})
	return msgWalking
}

// popFoundRun returns the run that the model checker has found, and removes it from the query so that it is offered
// only once. A search that is still looking for a shorter run is cancelled, and its best run so far is returned.
func (in *Inquiry) popFoundRun() []engine.Choice {
	query := in.Query
	run := query.run
	query.run = nil

	isStillSearching := query.answer == nil
	if _, interim := query.report.read(); isStillSearching && interim != nil {
		in.CancelSearch()
		return interim.run
	}
	return run
}

// addBranch takes and records a sequence of steps from a point, and leaves the cursor after the last of them.
func (in *Inquiry) addBranch(from *timeline.Point, steps []engine.Choice) error {
	s := in.session
	s.Journal.ensureFileForProgress()
	s.revealRecording()
	s.History.GoTo(from)

	for _, c := range steps {
		p, err := s.History.NewStep(c, timeline.Timing{})
		if err != nil {
			return err
		}
		s.History.Take(p, script.Scripted, s.Inputs.PendingBefore(p).Lines) // or a reader would take its faults for the user's
	}
	return nil
}

// StartLivenessQuery starts a liveness query: does every fair run from the cursor eventually satisfy goal? Run
// the returned search in the background and pass its result to StoreResult.
func (in *Inquiry) StartLivenessQuery(goal string) (search func() SearchResult, err error) {
	here := in.session.Timeline.Cursor()
	if _, err := script.Test(goal, here.World.System()); err != nil {
		return nil, err
	}
	about := modelcheck.About{Goal: goal, Fair: &explore.Fairness{}}
	return in.startQuery(here, about, func(ctx context.Context, w *engine.World, o explore.Options) (r, _ *explore.Report, err error) {
		r, err = modelcheck.Ever(ctx, w, goal, o, *about.Fair)
		return r, nil, err
	})
}

// markLoop records that the last steps before end form a cycle, so that Forward at end jumps back
// to its start.
func (in *Inquiry) markLoop(end *timeline.Point, steps int, rising string) {
	if steps == 0 {
		return
	}
	begin := end.Up(steps)
	in.loops[end] = begin
	says := &script.Entry{Kind: script.Narrate, Text: fmt.Sprintf(noteRound, begin.Step)}
	if rising != "" {
		says.Text = fmt.Sprintf(noteRoundRising, begin.Step, rising)
	}
	in.session.History.AddEntry(says)
}
