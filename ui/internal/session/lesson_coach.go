package session

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
)

// goalPath is what a search found out about reaching the exercise's goal from a point.
type goalPath struct {
	unreachable bool            // the goal is unreachable
	presumed    bool            // that is the author's word, because the search was inconclusive
	steps       []engine.Choice // a shortest path, unless unreachable
	deadParts   []bool          // if unreachable: for each part of the goal, whether it is unreachable too
}

// GoalSearchResult is the result of the search that NewGoalSearch returns. Pass it to StoreGoalSearch.
type GoalSearchResult struct {
	paths map[*timeline.Point]*goalPath
}

// Limits of a search for an exercise's goal. A search that hits them gives no verdict.
const (
	coachQuickStates = 2_000 // for the first attempt
	coachMaxStates   = 200_000
	coachMaxMemory   = 256 << 20
)

// NewGoalSearch returns a search, to be run in the background, that checks whether the exercise's goal is
// still reachable from the cursor and, if not, since which step. It cancels the previous such
// search. It returns nil if there is nothing to find out.
func (l *Lesson) NewGoalSearch() (search func() GoalSearchResult) {
	s := l.session
	x, at := &l.exercise, s.Timeline.Cursor()
	if !x.inside || x.inDemo || x.here.Reached != nil || x.here.Beyond != nil || x.paths[at] != nil || x.coached == at {
		return nil
	}
	var needs []*script.Expr
	for _, need := range s.Script.Head.Lesson.Needs {
		test, err := s.expressions.compile(need.When)
		if err != nil {
			return nil // cannot happen with a valid script
		}
		needs = append(needs, test)
	}
	isDeclaredLost := x.compileLostConditions()
	x.cancel()
	ctx, stop := context.WithCancel(context.Background())
	x.cancel, x.coached = stop, at
	start, goal, known, look := x.set.Start(), x.set.Goal(), maps.Clone(x.paths), x.goalSearcher(ctx, s.Inquiry.Yield)
	return func() GoalSearchResult {
		found := map[*timeline.Point]*goalPath{}
		for p := at; p != start.Parent && known[p] == nil; p = p.Parent {
			w := look(p, goal)
			if w == nil && isDeclaredLost(p.World) {
				found[p] = &goalPath{unreachable: true, presumed: true}
				continue
			}
			if w == nil {
				break
			}
			found[p] = w
			if !w.unreachable {
				break
			}
			for _, need := range needs {
				part := look(p, need)
				w.deadParts = append(w.deadParts, part != nil && part.unreachable)
			}
		}
		if ctx.Err() != nil {
			return GoalSearchResult{} // a partial result would never be completed
		}
		return GoalSearchResult{found}
	}
}

// compileLostConditions returns a function that reports whether the exercise gives a reason why its
// goal is unreachable from a state. The default reason, whose condition is true, does not count.
func (x *exercise) compileLostConditions() func(*engine.World) bool {
	var conditions []*script.Expr
	for _, lost := range x.head.Lesson.Lost {
		condition, err := x.expressions.compile(lost.When)
		if err == nil && lost.When != "true" {
			conditions = append(conditions, condition)
		}
	}
	return func(w *engine.World) bool {
		return slices.ContainsFunc(conditions, func(condition *script.Expr) bool {
			holds, err := condition.Holds(w)
			return holds && err == nil
		})
	}
}

// goalSearcher returns a function that finds a shortest path to a state in which goal holds, within
// the exercise's fault model. That function returns nil if the search was inconclusive.
func (x *exercise) goalSearcher(ctx context.Context, rest func()) func(from *timeline.Point, goal *script.Expr) *goalPath {
	menu := x.set.Menu()
	for _, ban := range x.head.Never { // the cards do not offer these steps
		if !isConditional(ban) {
			menu.Never = append(slices.Clip(menu.Never), ban)
		}
	}
	return func(from *timeline.Point, goal *script.Expr) *goalPath {
		w := from.World.Offering(menu)
		o := explore.Options{Goal: goal.Holds, Reads: goal.Reads(), MaxStates: coachQuickStates, MaxMemory: coachMaxMemory, Rest: rest}
		if path := searchGoal(ctx, w, o); path != nil {
			return path
		}
		if isRuledOut(ctx, w, o) {
			return &goalPath{unreachable: true}
		}
		o.MaxStates = coachMaxStates
		return searchGoal(ctx, w, o)
	}
}

func isConditional(b engine.Ban) bool { return b.While != "" }

// searchGoal runs one search for a goal. It returns nil if the search was inconclusive.
func searchGoal(ctx context.Context, w *engine.World, o explore.Options) *goalPath {
	r, err := explore.Search(ctx, w, o)
	if err != nil || (!r.Found && !r.Exhausted) {
		return nil
	}
	return &goalPath{unreachable: !r.Found, steps: r.Trace}
}

// isRuledOut reports whether a goal is unreachable even if any message may be lost or duplicated.
// That network has every run of the exercise, but stays finite where heartbeats would pile up. It
// cannot decide a goal or a ban that may depend on the messages in flight.
func isRuledOut(ctx context.Context, w *engine.World, o explore.Options) bool {
	if o.Reads == nil || o.Reads.Flight || slices.ContainsFunc(w.System().Config().Menu.Never, isConditional) ||
		modelcheck.Network(w) != engine.SentSet {
		return false
	}
	o.Reduce = explore.Reductions{Unobserved: true}
	path := searchGoal(ctx, w.On(engine.SentSet), o)
	return path != nil && path.unreachable
}

// StoreGoalSearch stores the result of a search from NewGoalSearch.
func (l *Lesson) StoreGoalSearch(c GoalSearchResult) { maps.Copy(l.exercise.paths, c.paths) }

// Epilogue returns the script's first narration after the solved exercise, or "".
func (l *Lesson) Epilogue() string { return l.exercise.epilogue }

// IsOver reports whether the cursor is at or after the solution of an exercise whose goal has parts,
// which ends a lesson.
func (l *Lesson) IsOver() bool {
	return l.exercise.announced && l.exercise.here.Solved() && len(l.session.Script.Head.Lesson.Needs) > 0
}

// GoalPart is a part of an exercise's goal. Mark is ✓ if it holds, · if it does not yet, and ✗ if it
// has become unreachable.
type GoalPart struct{ Mark, Text string }

// GoalParts returns the status of each part of the goal at the cursor, or nil outside an unsolved
// exercise.
func (l *Lesson) GoalParts() (parts []GoalPart) {
	s := l.session
	at := s.Timeline.Cursor()
	if !l.exercise.inside || l.exercise.here.Solved() {
		return nil
	}
	for i, need := range s.Script.Head.Lesson.Needs {
		p := GoalPart{"·", s.expressions.interpolate(need.Say, at)}
		switch w := l.exercise.paths[at]; {
		case s.expressions.holdsAt(need.When, at):
			p.Mark = "✓"
		case w != nil && w.unreachable && i < len(w.deadParts) && w.deadParts[i]:
			p.Mark = "✗"
		}
		parts = append(parts, p)
	}
	return parts
}

// ExplainLostGoal explains since when and why the goal is unreachable. It returns "" unless the goal is
// known or presumed to be unreachable.
func (l *Lesson) ExplainLostGoal() string {
	return l.exercise.describeDeadEnd(0, l.exercise.unreachableSince())
}

// ExplainLostGoal is Lesson.ExplainLostGoal for cards, which count steps from the start of the exercise, and take
// routine steps back together with the student's.
func (r *Reader) ExplainLostGoal() string {
	since := r.Run.Lesson.exercise.unreachableSince()
	if since == nil {
		return ""
	}
	return r.Run.Lesson.exercise.describeDeadEnd(r.Run.Lesson.exercise.set.Start().Step, r.Run.Lesson.decisionBehind(since))
}

// describeDeadEnd returns the text of ExplainLostGoal, with the steps counted from origin. mistake is the
// first step that going back undoes.
func (x *exercise) describeDeadEnd(origin int, mistake *timeline.Point) string {
	since, why := x.unreachableSince(), noteLostAnyhow
	if since == nil {
		return ""
	}
	for _, l := range x.head.Lesson.Lost {
		if x.expressions.holdsAt(l.When, since) {
			why = ", because " + strings.TrimSuffix(x.expressions.interpolate(l.Because, since), ".")
			break
		}
	}
	if since == x.set.Start() {
		return fmt.Sprintf(noteLostFirst, why)
	}
	format := noteLost
	switch {
	case x.paths[since].presumed:
		format = noteLostPresumed
	case x.paths[since.Parent] == nil: // the search from there was inconclusive
		format = noteLostBy
	}
	return fmt.Sprintf(format, mistake.Step-origin, why, mistake.Parent.Step-origin)
}

// unreachableSince returns the first point on the way to the cursor from which the goal is known to
// be unreachable, or nil.
func (x *exercise) unreachableSince() *timeline.Point {
	since := x.time.Cursor()
	lost := func(p *timeline.Point) bool { return x.paths[p] != nil && x.paths[p].unreachable }
	if !x.inside || !lost(since) {
		return nil
	}
	for since != x.set.Start() && lost(since.Parent) {
		since = since.Parent
	}
	return since
}

// currentGuides returns the hints by state of the challenge at the cursor, or else of the script's
// exercise.
func (l *Lesson) currentGuides() []script.Guide {
	if l.challenge.isActive() {
		return l.challenge.lesson.Guides
	}
	return l.session.Script.Head.Lesson.Guides
}

// currentGuide returns the index of the first guide that holds at the cursor, or -1.
func (l *Lesson) currentGuide() int {
	holdsNow := func(g script.Guide) bool { return l.session.expressions.holdsAt(g.When, l.session.Timeline.Cursor()) }
	return slices.IndexFunc(l.currentGuides(), holdsNow)
}

// stateHints is TakeHint for goals whose hints depend on the state. A challenge declares the last hint,
// the move; in a lesson it comes from a search.
func (l *Lesson) stateHints() (given []string, more bool) {
	s := l.session
	x, at, current := &l.exercise, s.Timeline.Cursor(), l.currentGuide()
	if lost := l.ExplainLostGoal(); lost != "" {
		return []string{lost}, false
	}
	if current < 0 {
		return nil, false
	}
	if x.guide != current {
		x.guide, x.hints = current, 0
	}
	x.revealHint()
	guide := l.currentGuides()[current]
	for n, text := range []string{guide.Look, guide.Rule, ""}[:x.hints] {
		switch {
		case n < len(hintNames)-1:
			text = l.nameNodes(s.expressions.interpolate(text, at))
		case l.challenge.isActive():
			text = l.challenge.revealMove(current)
			s.markViewChanged()
		default:
			text = s.expressions.interpolate(x.describeBestMove(s.Inquiry.Yield), at)
		}
		given = append(given, fmt.Sprintf(noteHint, n+1, x.maxHints(), hintNames[n], text))
	}
	return given, x.hints < x.maxHints()
}

// HintedMove returns the step that the last hint has given away at the cursor, or the zero value.
func (l *Lesson) HintedMove() engine.Choice {
	if x := &l.exercise; x.moveAt == l.session.Timeline.Cursor() && x.hints == len(hintNames) {
		return x.move
	}
	return engine.Choice{}
}

// describeBestMove describes the first step of a shortest path from the cursor to the goal.
func (x *exercise) describeBestMove(rest func()) string {
	at := x.time.Cursor()
	w := x.paths[at]
	if w == nil {
		w = x.goalSearcher(context.Background(), rest)(at, x.set.Goal())
	}
	if w == nil || len(w.steps) == 0 {
		return noteNoMove
	}
	first := w.steps[0]
	x.move, x.moveAt = first, at
	msg := explain.FormatInstruction(at.World, first) + "."
	if step, err := at.World.Explain(first); err == nil {
		msg += " " + narrate.Step(step).Did
	}
	return msg + " " + fmt.Sprintf(noteStepsLeft, narrate.FormatSteps(len(w.steps)))
}
