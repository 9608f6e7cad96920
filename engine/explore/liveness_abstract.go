package explore

import (
	"context"
	"fmt"
	"hash/fnv"
	"slices"

	"synod/engine"
)

// A run in which ballots or terms rise forever never repeats a state. Nodes only copy these
// numbers, compare them and add 1, so a step depends on their order and on which of them are
// adjacent. An abstract state keeps just that: the gap between two neighbouring numbers is 1 or
// wide. It also leaves out what cannot matter to the goal: clock readings, facts that the goal does
// not read, and messages that can never be delivered.
//
// Adding 1 to the number below a wide gap narrows the gap, to 1 or to a gap that is still wide. The
// abstract graph has both successors, so it contains the image of every real run, and if it has no
// fair cycle, the property holds. It may also contain spurious cycles, in which a node catches up
// forever without ever arriving. So a cycle counts only after liveness_replay.go has shown that a
// real run can repeat it forever.

// wideGap is the distance that stands for all distances from it on.
const wideGap = 2

// abstraction maps states to abstract states.
type abstraction struct {
	fairRules
	sys       *engine.System
	checker   *engine.Checker
	goal      func(*engine.World) (bool, error)
	reads     engine.Reads // see declaredReads
	facts     []string     // the kinds of facts that are kept
	latest    string       // the kind of which only the facts of the highest number are kept, or ""
	scheduled int          // states that periodic schedules have passed
	fixed     int          // numbers up to this one are kept as they are
}

func newAbstraction(w *engine.World, o *Options, course *Course) *abstraction {
	sys := w.System()
	a := &abstraction{fairRules: fairRules{menu: sys.Config().Menu, course: course}, sys: sys, checker: w.Checker(), goal: o.Goal}
	a.fixed = max(o.Invariance.Fixed, a.checker.HighestGiven())
	a.reads = declaredReads(&a.menu, o)
	switch nb := sys.Numbering(); {
	case len(o.Invariance.Facts) == 0:
	case nb != nil:
		a.facts = slices.Concat(o.Invariance.Facts, nb.Premises)
		if !slices.Contains(nb.Premises, o.Invariance.Latest) {
			a.latest = o.Invariance.Latest
		}
	default: // any fact may be a premise
		for _, kind := range sys.Protocol().Facts {
			a.facts = append(a.facts, kind.ID)
		}
	}
	return a
}

// view is the part of a state that can still matter, with its numbers.
type view struct {
	parts   engine.Parts
	numbers []int // ascending: abstraction.fixed, then all numbers above it
}

func (a *abstraction) viewOf(w *engine.World) view {
	p := w.Checker().Apart().Only(a.facts)
	if a.latest != "" {
		p = p.OnlyLatest(a.latest)
	}
	p.Flight = slices.DeleteFunc(p.Flight, func(m *engine.Message) bool { return a.isUndeliverable(w, m) })
	above := slices.DeleteFunc(a.checker.Numbers(p), func(n int) bool { return n <= a.fixed })
	return view{p, append([]int{a.fixed}, above...)}
}

// isUndeliverable reports whether no run from w delivers m, and no message waits behind it that
// could be.
func (a *abstraction) isUndeliverable(w *engine.World, m *engine.Message) bool {
	to := a.sys.HostOf(m.To)
	if a.menu.NoRepair && w.Cut(a.sys.HostOf(m.From), to) {
		return true
	}
	if !w.HostUp(to) && (a.menu.NoRepair || isAlwaysBanned(&a.menu, engine.Choice{Verb: engine.RestartHost, From: engine.NodeID(to)})) {
		return true
	}
	return a.sys.Config().Network != engine.Fifo && isAlwaysBanned(&a.menu, m.Choice(engine.DeliverMsg))
}

// gaps returns the distances between the view's numbers, capped at wideGap.
func (v *view) gaps() []int {
	gaps := make([]int, len(v.numbers)-1)
	for i := range gaps {
		gaps[i] = min(v.numbers[i+1]-v.numbers[i], wideGap)
	}
	return gaps
}

// abstractState is a real state that represents all states with the same key.
type abstractState struct {
	world   *engine.World
	flight  []*engine.Message // in the order of the view's messages
	numbers []int
	key     uint64
}

// represent returns the state with the view's contents and the given gaps between its numbers.
func (a *abstraction) represent(v *view, gaps []int) abstractState {
	numbers := []int{a.fixed}
	for i, gap := range gaps {
		numbers = append(numbers, numbers[i]+gap)
	}
	p := a.checker.Renumber(v.parts, func(n int) int {
		if i, found := slices.BinarySearch(v.numbers, n); found {
			return numbers[i]
		}
		return n
	})
	w := a.checker.Build(p)
	key := w.Fingerprint() - a.checker.HistoryTerm(p.History) + outcomesTerm(p.History) + factOrderTerm(&a.reads, p.Facts)
	return abstractState{w, p.Flight, numbers, key}
}

// outcomesTerm hashes what a goal can read of a history. That excludes the order of operations and
// their details, which may name a ballot.
func outcomesTerm(h engine.History) (sum uint64) {
	for _, op := range h.Ops() {
		hash := fnv.New64a()
		fmt.Fprintf(hash, "%s %d %s", op.ID, op.Outcome, op.Value)
		sum += mixBits(hash.Sum64())
	}
	return sum
}

// successors returns the abstract states that c can lead to from the states that from represents.
func (a *abstraction) successors(from *abstractState, c engine.Choice) ([]abstractState, error) {
	next, _, err := a.take(from.world, c)
	if err != nil {
		return nil, err
	}
	v := a.viewOf(next)
	variants := [][]int{v.gaps()}
	for i, n := range v.numbers[1:] {
		// A gap of 1 below the top of a gap that was wide may in truth be wider.
		j, existed := slices.BinarySearch(from.numbers, n)
		if !existed || from.numbers[j]-from.numbers[j-1] < wideGap || n-v.numbers[i] >= wideGap {
			continue
		}
		for _, gaps := range variants {
			wider := slices.Clone(gaps)
			wider[i] = wideGap
			variants = append(variants, wider)
		}
	}
	all := make([]abstractState, len(variants))
	for i, gaps := range variants {
		all[i] = a.represent(&v, gaps)
	}
	return all, nil
}

// abstractSearch builds the graph of abstract states.
type abstractSearch struct {
	*abstraction
	stateGraph
	queue []abstractState // by state; emptied once the state is expanded
}

// searchAbstract expands up to maxStates abstract states from start. It returns the graph, and
// whether that is complete.
func (a *abstraction) searchAbstract(ctx context.Context, start *engine.World, o *Options,
	maxStates int) (s *abstractSearch, complete bool, err error) {
	s = &abstractSearch{abstraction: a, stateGraph: newStateGraph(a.course.Fairness, addressObligation)}
	v := a.viewOf(start)
	if _, err := s.addAbstract(a.represent(&v, v.gaps()), 0, 0); err != nil {
		return nil, false, err
	}
	for n := 0; n < len(s.queue); n++ {
		if o.Rest != nil {
			o.Rest()
		}
		if len(s.queue) > maxStates || ctx.Err() != nil {
			return s, false, nil
		}
		if err := s.expandAbstract(uint32(n)); err != nil {
			return nil, false, err
		}
	}
	return s, true, nil
}

// addAbstract returns the ID of a state, adding it if it is new.
func (s *abstractSearch) addAbstract(state abstractState, parent, label uint32) (uint32, error) {
	id, fresh := s.stateID(state.key)
	if !fresh {
		return id, nil
	}
	isGoal, err := s.goal(state.world)
	s.addNode(isGoal, parent, label)
	s.queue = append(s.queue, state)
	return id, err
}

// expandAbstract adds the edges out of state n.
func (s *abstractSearch) expandAbstract(n uint32) error {
	state := s.queue[n]
	s.queue[n] = abstractState{}
	var enabled, owed []engine.Choice
	if s.flags[n]&flagGoal == 0 || s.fairness.Ends {
		enabled, owed = s.moves(state.world)
	}
	for _, c := range enabled {
		all, err := s.successors(&state, c)
		for _, next := range all {
			var id uint32
			if id, err = s.addAbstract(next, n, s.labelID(c)); err != nil {
				break
			}
			s.edgeTargets, s.edgeLabels = append(s.edgeTargets, id), append(s.edgeLabels, s.labelID(c))
		}
		if err != nil {
			return err
		}
	}
	var unserved []uint32
	for _, c := range owed {
		if !slices.Contains(enabled, c) {
			unserved = append(unserved, s.labelID(addressObligation(c)))
		}
	}
	s.finishNode(n, unserved, !s.fairness.Hasty && (len(unserved) > 0 || slices.ContainsFunc(enabled, isDelivery)))
	return nil
}
