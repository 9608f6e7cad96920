package run

import (
	"context"
	"fmt"
	"sync/atomic"
	"time"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/ask"
	"synod/ui/internal/playback/workload"
	"synod/ui/show"
)

// Search is a model checker query, asked at a point. It is either running or answered.
type Search struct {
	at       *timeline.Point
	from     *timeline.Point // where the search starts
	about    ask.About
	world    *engine.World
	model    *ask.Case // the question and its bounds, for the follow-up search
	ctx      context.Context
	cancel   context.CancelFunc
	progress atomic.Pointer[explore.Progress]
	interim  atomic.Pointer[interimResult]
	answer   *ask.Answer     // nil while the search runs
	run      []engine.Choice // the run that was found, if any

	cycleLength int    // the number of steps at the end of run that form a cycle; may be 0
	renumbered  string // the numbers that are higher after each round of the cycle, such as "terms"; may be empty

	waitsForUser bool // any further search, even a follow-up, waits until the user asks again

	other *Elsewhere // a run found under another configuration, or nil

	runToTwin []engine.Choice // leads to a state that the node cannot distinguish from this one
	hasTwin   bool            // runToTwin is valid
}

// interimResult is what is known while a search still runs.
type interimResult struct {
	text string
	run  []engine.Choice // a run that was found, perhaps not the shortest
}

// Answered is the result of a search. Pass it to Session.Learn.
type Answered struct {
	Of                   *Search
	Report               *explore.Report
	run                  []engine.Choice
	reportWithoutRepairs *explore.Report // the result without restarts and heals, if that was searched too
	unmetComparisons     string          // the comparisons in the goal that never held
	grown                *ask.Case       // the question that Report is about, if it grew
	hasLargerModel       bool            // Report is about less than the whole question
	waitsForUser         bool            // see Search.waitsForUser
	took                 time.Duration
	err                  error
}

const msgSearchOn = "w searches on."

// searchMemory is the memory limit of an interactive search, in bytes.
const searchMemory = 2 << 30

// CanBreak starts a safety query: can the scenario's invariant be violated from the cursor? Run the
// returned search in the background and pass its result to Learn.
//
// The search checks ever larger models until a budget of states is spent. If the user asks again at the same
// point, there is no budget. Lessons and files with a check section fix the model themselves.
func (s *Session) CanBreak() (search func() Answered, err error) {
	check := s.newSafetyCheck()
	check.query, err = s.replaceQuery(check.at, ask.About{Property: check.property})
	if err != nil {
		return nil, err
	}

	runQuery := s.prepareSearch(check.query, withSingleReport(check.search))
	return func() Answered { return check.addCoverage(runQuery()) }, nil
}

// newSafetyCheck decides how the scenario's invariant is to be checked from the cursor.
func (s *Session) newSafetyCheck() *safetyCheck {
	here := s.Time.Cursor()
	property := ask.Property(here.World.System(), "") // with no name, the scenario's own property; nil means all
	scriptListsCalls := len(s.Script.Head.Config.Menu.Calls) > 0

	return &safetyCheck{
		at:            here,
		property:      property,
		hasFixedModel: s.needsFixedModel(property),
		isAskedAgain:  s.offersLongerSearch(),
		mayAddCalls:   s.Timed() && !scriptListsCalls, // free play lists no client calls, so the check picks some
	}
}

// needsFixedModel reports whether a property must be checked on a single model. Normally a check tries ever larger
// models until it finds a violation. A nil property means all invariants.
func (s *Session) needsFixedModel(property *engine.Property) bool {
	scriptSetsBounds := s.Script.Head.Check != nil || s.isLessonOrExercise()
	isReachability := property != nil && property.Sometimes // such a goal is never violated
	runsExternalProgram := s.Time.Cursor().World.System().Protocol().Outside
	return scriptSetsBounds || isReachability || runsExternalProgram
}

// offersLongerSearch reports whether the model checker has given a quick answer at the cursor, and will search on
// if the user asks again.
func (s *Session) offersLongerSearch() bool {
	query := s.Asked
	isAnsweredHere := query != nil && query.at == s.Time.Cursor() && query.answer != nil
	return isAnsweredHere && query.waitsForUser
}

// safetyCheck is the background work of CanBreak.
type safetyCheck struct {
	query         *Search
	at            *timeline.Point
	property      *engine.Property
	hasFixedModel bool // the question is asked as it is, and does not grow
	isAskedAgain  bool // the user has asked again, to search without a budget
	mayAddCalls   bool // a running cluster lists no calls, so the check supplies some

	grown   *ask.Case // the question that was answered, if it has grown
	isFinal bool      // a counterexample was found, or the largest model was searched completely
}

// search checks the invariant from w. To answer quickly, the first attempt checks growing models within a budget
// of states. If the model is fixed, or the user asks again, it checks the whole model.
func (c *safetyCheck) search(ctx context.Context, w *engine.World, o explore.Options) (*explore.Report, error) {
	switch {
	case c.hasFixedModel:
		return ask.Break(ctx, c.at, c.property, w, o) // a single search for a violation
	case c.isAskedAgain:
		return c.searchWithoutBudget(ctx, w, o)
	}

	o.Budget = workload.StateBudget
	return c.searchGrowingModels(ctx, o)
}

// searchWithoutBudget searches the whole model for a violation of the invariant. The invariant may hold only
// because too few client calls compete, so a complete search is repeated with more calls if that is allowed.
func (c *safetyCheck) searchWithoutBudget(ctx context.Context, w *engine.World, o explore.Options) (*explore.Report, error) {
	report, err := ask.Break(ctx, c.at, c.property, w, o)
	if err != nil || !report.Exhausted || !c.mayAddCalls {
		return report, err
	}

	modelledCalls := w.System().Config().Menu.Calls
	if missingCalls := workload.Missing(w, modelledCalls); len(missingCalls) == 0 {
		return report, nil
	}
	return c.searchGrowingModels(ctx, o) // with no budget, it goes straight to the largest model, which has those calls
}

// searchGrowingModels checks the invariant on ever larger models. It remembers the model that the report is about,
// so that addCoverage can add it to the answer.
func (c *safetyCheck) searchGrowingModels(ctx context.Context, o explore.Options) (*explore.Report, error) {
	model := *c.query.model // a copy, because Grow changes it
	model.Options = o
	isFinal, err := model.Grow(ctx, c.mayAddCalls)

	c.grown = &model
	c.isFinal = isFinal
	return model.Report, err
}

// hasBudget reports whether the check may visit only a limited number of states, to answer quickly. A fixed model
// is searched in full, and so is any model when the user asks a second time.
func (c *safetyCheck) hasBudget() bool { return !c.hasFixedModel && !c.isAskedAgain }

// addCoverage adds to an answer which model was searched. A quick check, with a budget of states, may stop short of
// the largest model. Then no automatic follow-up search starts, and the user can ask again to search on.
func (c *safetyCheck) addCoverage(a Answered) Answered {
	a.grown = c.grown
	if !c.hasBudget() {
		return a
	}

	a.hasLargerModel = !c.isFinal

	// Nor does a follow-up start if the invariant holds for client calls that the check has chosen itself. The
	// answer lists those calls, and the follow-up's result would overwrite the list.
	isProvedWithAddedCalls := c.mayAddCalls && a.err == nil && a.Report.Exhausted
	a.waitsForUser = a.hasLargerModel || isProvedWithAddedCalls
	return a
}

// CanReach is like CanBreak, but asks whether a state that satisfies goal is reachable.
func (s *Session) CanReach(goal string) (search func() Answered, err error) {
	here := s.Time.Cursor()
	x, err := script.Test(goal, here.World.System())
	if err != nil {
		return nil, err
	}
	about := ask.About{Goal: goal, Exercise: s.Exercising()}
	return s.startQuery(here, about, func(ctx context.Context, w *engine.World, o explore.Options) (r, unrepaired *explore.Report, err error) {
		if err := x.CheckKeys(w); err != nil {
			return nil, nil, err
		}
		o.Goal, o.Reads = x.Holds, x.Reads()
		return about.Reach(ctx, w, o)
	})
}

// CannotKnow is like CanBreak, but asks for a state, reachable from the start, that node cannot
// distinguish from the current one and in which the expression value has a different result.
func (s *Session) CannotKnow(node engine.NodeID, value string) (search func() Answered, err error) {
	here := s.Time.Cursor().World
	x, err := script.Compile(value, here.System())
	if err != nil {
		return nil, err
	}
	about := ask.About{Goal: value, Node: node, Called: here.System().Protocol().NodeName(node)}
	return s.startQuery(s.Time.Start(), about, func(ctx context.Context, w *engine.World, o explore.Options) (r, _ *explore.Report, err error) {
		o.Reads = x.Reads()
		r, err = explore.Unknown(ctx, w, here, node, x.Eval, o)
		return r, nil, err
	})
}

// searchFunc runs a search from w. It may return the report of a second, related search.
type searchFunc func(ctx context.Context, w *engine.World, o explore.Options) (r, beside *explore.Report, err error)

// withSingleReport adapts a search to searchFunc, whose second report (for the same search without repairs) is optional.
func withSingleReport(search func(context.Context, *engine.World, explore.Options) (*explore.Report, error)) searchFunc {
	return func(ctx context.Context, w *engine.World, o explore.Options) (report, withoutRepairs *explore.Report, err error) {
		report, err = search(ctx, w, o)
		return report, nil, err
	}
}

// startQuery replaces the current query and returns the blocking function that answers it. Moving
// the cursor, or Forget, cancels it.
func (s *Session) startQuery(from *timeline.Point, about ask.About, find searchFunc) (search func() Answered, err error) {
	query, err := s.replaceQuery(from, about)
	if err != nil {
		return nil, err
	}
	return s.prepareSearch(query, find), nil
}

// replaceQuery cancels the current model checker query, and makes a new one current. The question is asked at the
// cursor, and its search will begin at start.
func (s *Session) replaceQuery(start *timeline.Point, question ask.About) (*Search, error) {
	s.cancelSearch()
	model, err := s.newModel(start.World, question)
	if err != nil {
		return nil, err
	}

	if s.Exercising() && !s.exercise.here.Solved() {
		s.exercise.helped++ // asking the model checker counts as a hint
	}

	ctx, cancel := context.WithCancel(context.Background())
	query := &Search{at: model.At, from: start, about: model.About, world: model.World, model: model, ctx: ctx, cancel: cancel}
	s.Asked = query
	return query, nil
}

// newModel returns the model checker's input for a question that is asked at the cursor and searched from start:
// the fault model (a Menu), the initial state, and the limits of the search.
func (s *Session) newModel(start *engine.World, question ask.About) (*ask.Case, error) {
	at := s.Time.Cursor()
	defaultFaults := ask.MenuAt(s.headerForSearch(), at.World)
	defaultFaults.Never = s.activeBans()

	// The answer's text is written from the question, which thus needs the point and the client calls too.
	question.At = at
	question.Menu = &engine.Menu{Calls: defaultFaults.Calls}

	// Some kinds of question, such as liveness, need other faults or another network.
	faults, network := question.Place(start, defaultFaults)
	initial, err := ask.From(start, faults, network)
	if err != nil {
		return nil, err
	}

	options := explore.Options{MaxMemory: ask.Memory(searchMemory), Reduce: question.Reductions()}
	return &ask.Case{About: question, At: at, Menu: faults, World: initial, Options: options}, nil
}

// prepareSearch returns a blocking function that answers a query by calling find. The caller runs that function in
// the background.
func (s *Session) prepareSearch(query *Search, find searchFunc) func() Answered {
	initial, question := query.world, query.about
	options := s.optionsWithCallbacks(query)

	return func() Answered {
		began := time.Now()
		report, withoutRepairs, err := find(query.ctx, initial, options)
		if err != nil {
			return Answered{Of: query, err: err}
		}

		result := Answered{Of: query, Report: report, reportWithoutRepairs: withoutRepairs, took: time.Since(began)}
		if hasMissedGoal(question, report) {
			result.unmetComparisons = ask.Unmet(initial, question.Goal) // to explain which part of the goal fails
		}

		// The search may have used another network, so its trace is translated into steps of the user's run.
		result.run, result.err = ask.Run(query.from.World, report.Trace)
		return result
	}
}

// optionsWithCallbacks returns the options for a query's search. Their callbacks publish the progress and the interim
// results in the query, for the screen to show.
func (s *Session) optionsWithCallbacks(query *Search) explore.Options {
	options := query.model.Options
	options.Rest = s.Rest // lets the search yield the CPU
	options.Progress = func(p explore.Progress) { query.progress.Store(&p) }
	options.Early = func(e explore.Early) { query.storeInterim(query.from.World, e) }
	return options
}

// hasMissedGoal reports whether a question has a goal that the search did not reach or, if the question is about
// liveness, that some run never reaches.
func hasMissedGoal(question ask.About, report *explore.Report) bool {
	isAboutKnowledge := question.Node != "" // then Goal is a value that the node may know, and not a target
	if question.Goal == "" || isAboutKnowledge || report.Found {
		return false
	}

	isLiveness := report.Course != nil
	return !isLiveness || report.Refuted()
}

// headerForSearch returns the header that bounds a search from the cursor. In simulated time, if it
// has no calls, each idle client may issue its next request.
func (s *Session) headerForSearch() script.Head {
	h := s.Script.Head
	if s.Timed() && len(h.Config.Menu.Calls) == 0 {
		h.Config.Menu.Calls = s.Sim.Requests()
	}
	return h
}

// storeInterim publishes an interim result of the running search.
func (s *Search) storeInterim(from *engine.World, e explore.Early) {
	now := &interimResult{text: ask.Sofar(e)}
	if run, err := ask.Run(from, e.Report.Trace); err == nil && e.Found() {
		now.run = run
	}
	s.interim.Store(now)
}

// Waits reports whether q is the current query and still unanswered.
func (s *Session) Waits(q *Search) bool { return s.Asked == q && q.answer == nil }

// Learn stores the result of a background search. The caller must check with Waits that the query is still
// current. It returns the answer and further lines to show with it.
func (s *Session) Learn(a Answered) (answer ask.Answer, more []string, err error) {
	if a.err != nil {
		s.Asked = nil
		return answer, nil, a.err
	}

	query := a.Of
	query.storeDetails(a)
	query.storeRun(a)

	answer = ask.Say(a.Report, query.world, query.about)
	if a.hasLargerModel {
		answer.Short += " " + msgSearchOn
	}
	query.answer = &answer
	return answer, s.answerNotes(answer), nil
}

// storeDetails copies the facts about a finished search into its query, from which the answer's text is written
// and any follow-up search starts.
func (s *Search) storeDetails(a Answered) {
	if model := a.grown; model != nil { // the result may be about another model than the one first asked about
		s.model = model
		s.about = model.About
		s.world = model.World
	}
	s.waitsForUser = a.waitsForUser

	// The text mentions the duration, the result without restarts and heals, and the parts of a goal that never held.
	forText := &s.about
	forText.Took = a.took
	forText.Unrepaired = a.reportWithoutRepairs
	forText.Unmet = a.unmetComparisons
}

// storeRun keeps the run that a search has found, if any, so that the user can step through it.
func (s *Search) storeRun(a Answered) {
	s.run = a.run
	s.storeCycle(a.Report)

	// If the question was what a node knows, the run leads to a twin: a state that looks the same to that node.
	isAboutKnowledge := s.about.Node != ""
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
func (s *Session) answerNotes(answer ask.Answer) []string {
	query := s.Asked
	var hints []string
	if len(query.run) > 0 {
		hints = append(hints, MsgWalk) // the key that steps through the run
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

// Forget cancels any running search, and drops the query if it has no answer yet.
func (s *Session) Forget() { s.cancelSearch() }

// cancelSearch stops the model checker. An answered query is kept, so that its answer can still be shown.
func (s *Session) cancelSearch() {
	if q := s.Asked; q != nil {
		q.cancel()
		if q.answer == nil {
			s.Asked = nil
		}
	}
}

// Inquiry is the display text of a query: the question, and its answer or progress.
type Inquiry struct {
	Question string
	Answer   string
	Run      bool // a run was found and can be stepped through
}

// Inquiry returns the current query, or nil if there is none or the cursor has left the point where
// it was asked.
func (s *Session) Inquiry() *Inquiry {
	q := s.Asked
	if q == nil || q.at != s.Time.Cursor() {
		return nil
	}

	status, hasRun := q.describeStatus()
	return &Inquiry{Question: ask.Question(q.about), Answer: status, Run: hasRun}
}

// describeStatus returns the answer of a finished search, or the interim result or progress of a running one.
// hasRun reports whether the search has found a run that the user can step through.
func (s *Search) describeStatus() (status string, hasRun bool) {
	if s.answer != nil {
		hasRunUnderOtherConfig := s.other != nil
		return s.answer.Short, len(s.run) > 0 || hasRunUnderOtherConfig
	}

	progress := s.progress.Load()
	if interim := s.interim.Load(); interim != nil {
		status = interim.text
		hasRun = len(interim.run) > 0
		if progress != nil && !hasRun {
			status += " " + show.Count(progress.States) + " states (esc: stop)"
		}
		return status, hasRun
	}

	if progress == nil {
		return ask.Searching(explore.Progress{}), false
	}
	return ask.Searching(*progress), false
}

// OffersWalk reports whether the query at the cursor found a run that has not been opened yet.
func (s *Session) OffersWalk() bool {
	v := s.Inquiry()
	return v != nil && v.Run
}

// OffersTwin reports whether the query at the cursor found a state that a node cannot distinguish
// from this one.
func (s *Session) OffersTwin() bool { return s.Inquiry() != nil && s.Asked.hasTwin }

// Walk adds the run that the model checker has found to the timeline as a branch. It leaves the cursor at the
// start of that branch, so that the user can step through it. It returns instructions for that, or an error message.
func (s *Session) Walk() (msg string) {
	query := s.Asked
	run := s.popFoundRun()

	if err := s.addBranch(query.from, run); err != nil {
		s.Jump(query.from)
		return err.Error()
	}
	s.markLoop(s.Time.Cursor(), query.cycleLength, query.renumbered) // if the run ends in a cycle

	s.Jump(query.from)
	s.Record.Move(query.from)
	s.stopFollowingScript()
	return msgWalking
}

// popFoundRun returns the run that the model checker has found, and removes it from the query so that it is offered
// only once. A search that is still looking for a shorter run is cancelled, and its best run so far is returned.
func (s *Session) popFoundRun() []engine.Choice {
	query := s.Asked
	run := query.run
	query.run = nil

	isStillSearching := query.answer == nil
	if interim := query.interim.Load(); isStillSearching && interim != nil {
		s.cancelSearch()
		return interim.run
	}
	return run
}

// addBranch takes and records a sequence of steps from a point, and leaves the cursor after the last of them.
func (s *Session) addBranch(from *timeline.Point, steps []engine.Choice) error {
	s.Record.createFile()
	s.Time.Jump(from)
	s.Record.Move(from)

	for _, c := range steps {
		p, err := s.Time.Take(c)
		if err != nil {
			return err
		}
		s.Record.Move(p)
	}
	return nil
}

// AllCome starts a liveness query: does every fair run from the cursor eventually satisfy goal? Run
// the returned search in the background and pass its result to Learn.
func (s *Session) AllCome(goal string) (search func() Answered, err error) {
	here := s.Time.Cursor()
	if _, err := script.Test(goal, here.World.System()); err != nil {
		return nil, err
	}
	about := ask.About{Goal: goal, Fair: &explore.Fairness{}}
	return s.startQuery(here, about, func(ctx context.Context, w *engine.World, o explore.Options) (r, _ *explore.Report, err error) {
		r, err = ask.Ever(ctx, w, goal, o, *about.Fair)
		return r, nil, err
	})
}

// markLoop records that the last steps before end form a cycle, so that Forward at end jumps back
// to its start.
func (s *Session) markLoop(end *timeline.Point, steps int, rising string) {
	if steps == 0 {
		return
	}
	begin := end.Up(steps)
	s.loops[end] = begin
	says := &script.Entry{Kind: script.Narrate, Text: fmt.Sprintf(noteRound, begin.Step)}
	if rising != "" {
		says.Text = fmt.Sprintf(noteRoundRising, begin.Step, rising)
	}
	s.notes[end] = append(s.notes[end], says)
	s.Record.addEntry(*says)
}
