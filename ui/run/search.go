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
	asked    *ask.Case // for the follow-up search
	ctx      context.Context
	cancel   context.CancelFunc
	progress atomic.Pointer[explore.Progress]
	interim  atomic.Pointer[interimResult]
	answer   *ask.Answer     // nil while the search runs
	run      []engine.Choice // the run that was found, if any
	loop     int             // length of the cycle at the end of run

	rising string // the numbers that are higher after each round of the cycle, such as "terms"; may be empty

	awaitsRepeat bool // any further search, even a follow-up, waits until the user asks again

	other *Elsewhere // a run found under another configuration, or nil

	twin    []engine.Choice // leads to a state that the node cannot distinguish from this one
	twinned bool            // twin is valid
}

// interimResult is what is known while a search still runs.
type interimResult struct {
	text string
	run  []engine.Choice // a run that was found, perhaps not the shortest
}

// Answered is the result of a search. Pass it to Session.Learn.
type Answered struct {
	Of           *Search
	Report       *explore.Report
	run          []engine.Choice
	unrepaired   *explore.Report // the result without restarts and heals, if that was searched too
	unmet        string          // the comparisons in the goal that never held
	grown        *ask.Case       // the question that Report is about, if it grew
	hasLarger    bool            // Report is about less than the whole question
	awaitsRepeat bool            // see Search.awaitsRepeat
	took         time.Duration
	err          error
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
	here := s.Time.Cursor()
	p := ask.Property(here.World.System(), "")
	head := &s.Script.Head
	hasOwnQuestion := head.Check != nil || s.isLessonOrExercise()
	isReachability := p != nil && p.Sometimes
	runsExternalProgram := here.World.System().Protocol().Outside

	check := &safetyCheck{
		at:         here,
		property:   p,
		isFixed:    hasOwnQuestion || isReachability || runsExternalProgram,
		isRepeated: s.Asked != nil && s.Asked.at == here && s.Asked.answer != nil && s.Asked.awaitsRepeat,
		addsCalls:  s.Timed() && len(head.Config.Menu.Calls) == 0,
	}
	find, err := s.startQuery(here, ask.About{Property: p}, check.search)
	if err != nil {
		return nil, err
	}

	check.query = s.Asked // startQuery has just created it
	return func() Answered { return check.addGrowth(find()) }, nil
}

// safetyCheck is the background work of CanBreak.
type safetyCheck struct {
	query      *Search
	at         *timeline.Point
	property   *engine.Property
	isFixed    bool // the question is asked as it is, and does not grow
	isRepeated bool // the user has asked again, to search without a budget
	addsCalls  bool // a running cluster lists no calls, so the check supplies some

	grown     *ask.Case // the question that was answered, if it has grown
	isLargest bool      // no larger question is left
}

// search checks the invariant: on growing models within a budget at first, and on the whole model if that is fixed
// or the user has asked again. The second result only satisfies startQuery's signature, and is always nil.
func (c *safetyCheck) search(ctx context.Context, w *engine.World, o explore.Options) (r, _ *explore.Report, err error) {
	if !c.isFixed && !c.isRepeated {
		o.Budget = workload.StateBudget
		r, err = c.grow(ctx, o)
		return r, nil, err
	}

	r, err = ask.Break(ctx, c.at, c.property, w, o)
	if err != nil || c.isFixed || !r.Exhausted {
		return r, nil, err
	}

	// The invariant may hold only because too few calls compete. Then it is checked again with more.
	lacksCalls := c.addsCalls && len(workload.Missing(w, w.System().Config().Menu.Calls)) > 0
	if lacksCalls {
		r, err = c.grow(ctx, o)
	}
	return r, nil, err
}

// grow checks ever larger models. It works on a copy of the query's case, which it leaves in c.grown.
func (c *safetyCheck) grow(ctx context.Context, o explore.Options) (r *explore.Report, err error) {
	c.grown = new(*c.query.asked)
	c.grown.Options = o
	c.isLargest, err = c.grown.Grow(ctx, c.addsCalls)
	return c.grown.Report, err
}

// addGrowth adds to an answer which model was searched, and whether a larger one is left. It sets awaitsRepeat
// if no follow-up search may start until the user asks again.
func (c *safetyCheck) addGrowth(a Answered) Answered {
	a.grown = c.grown
	hadBudget := c.grown != nil && !c.isRepeated
	a.hasLarger = hadBudget && !c.isLargest

	// In free play, an automatic follow-up would replace the only sentence that says what was covered.
	holdsInFreePlay := c.addsCalls && a.err == nil && a.Report.Exhausted
	a.awaitsRepeat = a.hasLarger || (hadBudget && holdsInFreePlay)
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

// startQuery replaces the current query and returns the blocking function that answers it. Moving
// the cursor, or Forget, cancels it.
func (s *Session) startQuery(from *timeline.Point, about ask.About, find searchFunc) (search func() Answered, err error) {
	s.Forget()
	at := s.Time.Cursor()
	menu := ask.MenuAt(s.headerForSearch(), at.World)
	menu.Never = s.activeBans()
	about.At, about.Menu = at, &engine.Menu{Calls: menu.Calls}
	menu, network := about.Place(from.World, menu)
	w, err := ask.From(from.World, menu, network)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithCancel(context.Background())
	if s.Exercising() && !s.exercise.here.Solved() {
		s.exercise.helped++
	}
	q := &Search{at: at, from: from, about: about, world: w, ctx: ctx, cancel: cancel}
	q.asked = &ask.Case{About: about, At: at, Menu: menu, World: w, Options: explore.Options{
		MaxMemory: ask.Memory(searchMemory), Reduce: about.Reductions(),
	}}
	s.Asked = q
	o := explore.Options{MaxMemory: ask.Memory(searchMemory), Progress: func(p explore.Progress) { q.progress.Store(&p) }, Rest: s.Rest}
	o.Reduce = about.Reductions()
	o.Early = func(e explore.Early) { q.storeInterim(from.World, e) }
	return func() Answered {
		began := time.Now()
		r, beside, err := find(ctx, w, o)
		if err != nil {
			return Answered{Of: q, err: err}
		}
		answered := Answered{Of: q, Report: r, unrepaired: beside, took: time.Since(began)}
		if about.Goal != "" && about.Node == "" && !r.Found && (r.Course == nil || r.Refuted()) {
			answered.unmet = ask.Unmet(w, about.Goal)
		}
		answered.run, answered.err = ask.Run(from.World, r.Trace)
		return answered
	}, nil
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

// Learn stores the result of a query for which Waits is true. It returns the answer and further
// lines to show with it.
func (s *Session) Learn(a Answered) (answer ask.Answer, more []string, err error) {
	if a.err != nil {
		s.Asked = nil
		return answer, nil, a.err
	}

	q := a.Of
	q.awaitsRepeat = a.awaitsRepeat
	if a.grown != nil {
		q.asked = a.grown
		q.about = a.grown.About
		q.world = a.grown.World
	}

	q.about.Took = a.took
	q.about.Unrepaired = a.unrepaired
	q.about.Unmet = a.unmet
	answer = ask.Say(a.Report, q.world, q.about)
	if a.hasLarger {
		answer.Short += " " + msgSearchOn
	}

	q.answer = &answer
	q.run = a.run
	if liveness := a.Report.Course; liveness != nil {
		q.loop = liveness.Loop
		q.rising = liveness.Renumbered
	}

	// For a question about what a node knows, the run leads to a state that looks the same to it.
	q.twin = a.run
	q.twinned = q.about.Node != "" && a.Report.Found
	return answer, s.answerNotes(answer), nil
}

// answerNotes returns the lines to show with an answer, such as how to step through the run that
// was found.
func (s *Session) answerNotes(answer ask.Answer) []string {
	var how []string
	if len(s.Asked.run) > 0 {
		how = append(how, MsgWalk)
	}
	if s.Asked.twinned {
		how = append(how, msgSecondF)
	}
	if len(how) == 0 {
		return answer.More
	}
	if len(answer.Against) == 0 {
		return how
	}
	return append(how, answer.More...)
}

// Forget cancels any running search, and drops the query if it has no answer yet.
func (s *Session) Forget() {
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

	v := &Inquiry{Question: ask.Question(q.about)}
	switch far := q.progress.Load(); {
	case q.answer != nil:
		v.Answer = q.answer.Short
		v.Run = len(q.run) > 0 || q.other != nil
	case q.interim.Load() != nil:
		early := q.interim.Load()
		v.Answer = early.text
		v.Run = len(early.run) > 0
		if far != nil && !v.Run {
			v.Answer += " " + show.Count(far.States) + " states (esc: stop)"
		}
	case far != nil:
		v.Answer = ask.Searching(*far)
	default:
		v.Answer = ask.Searching(explore.Progress{})
	}
	return v
}

// OffersWalk reports whether the query at the cursor found a run that has not been opened yet.
func (s *Session) OffersWalk() bool {
	v := s.Inquiry()
	return v != nil && v.Run
}

// OffersTwin reports whether the query at the cursor found a state that a node cannot distinguish
// from this one.
func (s *Session) OffersTwin() bool { return s.Inquiry() != nil && s.Asked.twinned }

// Walk adds the run that the query found as a branch, and leaves the cursor at its start.
func (s *Session) Walk() string {
	q := s.Asked
	at, run := q.from, q.run
	if early := q.interim.Load(); q.answer == nil && early != nil {
		run = early.run
		s.Forget() // no need to look for a shorter one
	}
	q.run = nil // offer it only once

	s.Record.createFile()
	s.Time.Jump(at)
	s.Record.Move(at)
	for _, c := range run {
		p, err := s.Time.Take(c)
		if err != nil {
			s.Jump(at)
			return err.Error()
		}
		s.Record.Move(p)
	}

	s.markLoop(s.Time.Cursor(), q.loop, q.rising)
	s.Jump(at)
	s.Record.Move(at)
	s.Inputs.Follows = false
	return msgWalking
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
