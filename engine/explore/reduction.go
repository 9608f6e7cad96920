package explore

import (
	"context"
	"encoding/binary"
	"errors"
	"math"
	"slices"
	"sync"
	"sync/atomic"

	"synod/engine"
)

// Reductions selects state space reductions, which omit states that cannot change a verdict. They
// rely on what the protocol declares. Report.Reduced names those that had an effect.
type Reductions struct {
	// Advisory omits messages of advisory kinds, such as nacks, whose effect a timer can also have.
	Advisory bool
	// Sinks keeps one representative of the nodes that only receive, such as learners, and that are
	// in the same state.
	Sinks bool
	// RPC takes a request and its reply as one step: the reply's content is fixed when it is sent,
	// and the requester only reacts by sending. A crash and the restart are one step too.
	RPC bool
	// Symmetry identifies states that differ only in the names of interchangeable nodes.
	Symmetry bool
	// Slow models message loss, partitions and downtime as delay, if no property can tell the
	// difference.
	Slow bool
	// Unobserved omits what the question cannot observe: obsolete messages, the states between a
	// host's silent steps, facts that nothing reads, and fields that an engine.Pruner clears. The
	// search checks its own assumptions, and the shortest run keeps its length.
	Unobserved bool

	needs        *needs // shared by the attempts of one search
	large        bool   // adds the reductions for large searches, in eager.go and calls.go
	minListeners int    // lower bound on the sinks of each kind that are kept; see sinkReduction
}

// reductionUse records which reductions have omitted something.
type reductionUse struct {
	advisory, sinks, rpc    atomic.Bool
	messages, merged, facts atomic.Bool
	echoes, settled         atomic.Bool
	omittedFacts            sync.Map      // the kinds of facts, as keys
	mayNeedAllSinks         atomic.Uint64 // bit set of the properties that may need more sinks to be reached
}

// Descriptions of the reductions, as they appear in reports.
const (
	descAdvisory   = "advisory messages are omitted"
	descSinks      = "one node represents all identical receive-only nodes"
	descNoSinks    = "unobserved receive-only nodes are omitted"
	descHistory    = "the client history is omitted"
	descRPC        = "a request and its reply are one step"
	descDelay      = "delayed messages and slow hosts represent cut links and crashes"
	descSymmetry   = "states that differ only in the names of symmetric nodes count as one"
	descObsolete   = "obsolete messages are discarded"
	descMerged     = "silent steps are merged"
	descFacts      = "unused facts are omitted"
	descEchoes     = "steps that only send are taken at once"
	descSettled    = "runs end when the verdict on their calls is settled"
	descRoutes     = "calls to symmetric nodes count as one"
	descUnobserved = "what the question cannot observe is omitted"
	descSentSet    = "delivered messages stay in flight"
	descUnknown    = "a reduction that is unsound here"
)

// usedReductions returns the descriptions of the reductions that had an effect.
func (s *search) usedReductions() []string {
	var names []string
	did := &s.pool.reduced
	for _, n := range []struct {
		did  bool
		name string
	}{
		{did.messages.Load(), descObsolete},
		{did.merged.Load(), descMerged},
		{did.facts.Load(), descFacts},
		{did.echoes.Load(), descEchoes},
		{did.settled.Load(), descSettled},
		{len(s.pool.mirrored) > 0, descRoutes},
		{did.advisory.Load(), descAdvisory},
		{s.pool.omit.history, descHistory},
		{did.sinks.Load() && !s.pool.sinks.unread, descSinks},
		{s.pool.sinks.unread, descNoSinks},
		{did.rpc.Load(), descRPC},
		{s.pool.delay.links, descDelay},
		{s.workers[0].symmetry != nil, descSymmetry},
	} {
		if n.did {
			names = append(names, n.name)
		}
	}
	return names
}

// omitsMessage reports whether a reduction omits m, and records that it did.
func (p *pool) omitsMessage(m *engine.Message) bool {
	advice := p.reduce.Advisory && p.kindOf(m).Advisory
	spare := slices.Contains(p.sinks.omitted, m.To)
	if advice {
		p.reduced.advisory.Store(true)
	}
	if spare {
		p.reduced.sinks.Store(true)
	}
	return advice || spare
}

// kindOf returns the protocol's declaration of m's kind, or the zero Kind if there is none.
func (p *pool) kindOf(m *engine.Message) engine.Kind {
	if kind := p.sys.Protocol().Kind(m.Kind); kind != nil {
		return *kind
	}
	return engine.Kind{}
}

// omitsHost reports whether all nodes on a host are omitted sinks.
func (p *pool) omitsHost(host int) bool {
	for _, id := range p.sys.NodesOn(p.sys.Hosts()[host]) {
		if !slices.Contains(p.sinks.omitted, id) {
			return false
		}
	}
	return true
}

// A sink is a node that only receives, so it cannot affect other nodes. Of several sinks with the
// same state, messages in flight and cut links, one can represent the rest. A property that
// compares what different sinks record needs more than one; see engine.Property.Listeners.

// sinkReduction records which sinks a search omits.
type sinkReduction struct {
	keep            int // how many equivalent sinks are kept
	omitted         []engine.NodeID
	representatives []engine.NodeID // kept in place of the omitted ones
	unread          bool            // some have no representative; see omitUnreadSinks
}

// allListeners is the number of sinks to keep that omits none.
const allListeners = math.MaxInt

// newSinkReduction decides which sinks are omitted in the states reachable from w. A node that
// shares its host with another is never omitted.
func newSinkReduction(w *engine.World, r Reductions, props []*engine.Property, stopOnBreak uint64) sinkReduction {
	s := sinkReduction{keep: max(1, r.minListeners)}
	if !r.Sinks {
		return s
	}
	for i, p := range props {
		if stopOnBreak>>i&1 != 0 {
			s.keep = max(s.keep, listenersNeeded(p))
		}
	}
	sys, alike := w.System(), map[string][]engine.NodeID{}
	for _, n := range sys.Nodes() {
		if !w.Checker().Sink(n.ID) || len(sys.NodesOn(n.Host)) > 1 {
			continue
		}
		sig := sinkSignature(w, n)
		alike[sig] = append(alike[sig], n.ID)
		if len(alike[sig]) > s.keep {
			s.omitted = append(s.omitted, n.ID)
			s.representatives = append(s.representatives, alike[sig][:s.keep]...)
		}
	}
	return s
}

// listenersNeeded returns how many sinks p may compare, going by its declaration.
func listenersNeeded(p *engine.Property) int {
	switch {
	case p.Listeners > 0:
		return p.Listeners
	case p.OnWorld != nil:
		return allListeners
	}
	return 1 // unless it turns out to read what they record
}

// sinkSignature returns a key that is equal for equivalent sinks. It covers the role, the state,
// the cut links and the messages in flight.
func sinkSignature(w *engine.World, n engine.NodeSpec) string {
	sys := w.System()
	i := sys.HostIndex(n.ID)
	b := w.Checker().AppendHost(engine.AppendString(nil, n.Role), i, w.Checker().HostAt(i))
	for _, h := range sys.Hosts() {
		b = engine.AppendBool(engine.AppendBool(b, w.Cut(h, n.Host)), w.Cut(n.Host, h))
	}
	var mail []string
	for _, m := range w.Flight() {
		if m.To == n.ID {
			from := binary.LittleEndian.AppendUint32(nil, m.Link()>>16)
			mail = append(mail, string(engine.AppendString(engine.AppendString(engine.AppendString(from, m.Kind), m.Key), m.Text)))
		}
	}
	if sys.Config().Network != engine.Fifo {
		slices.Sort(mail)
	}
	for _, m := range mail {
		b = engine.AppendString(b, m)
	}
	return string(b)
}

// mayCompareSinks reports whether p reads a new fact that a representative sink recorded, without
// declaring how many sinks it compares.
func (s *sinkReduction) mayCompareSinks(p *engine.Property, recorded, fresh []engine.Fact) bool {
	return len(s.omitted) > 0 && p.Listeners == 0 && len(recorded) > 0 && slices.Contains(s.representatives, recorded[0].Node) &&
		slices.ContainsFunc(fresh, func(f engine.Fact) bool { return slices.Contains(p.Reads, f.Kind) })
}

// noteSinkComparison handles a property that may compare several sinks, as in "all learners agree". A sink, also
// called a listener, is a node that only receives. The search has omitted some sinks, so its verdict could be wrong.
func (wk *worker) noteSinkComparison(propertyIndex int) {
	propertyBit := uint64(1) << propertyIndex
	invariants := wk.pool.stopOnBreak // the properties whose violation stops the search
	if invariants&propertyBit != 0 {
		wk.err = errNeedsListeners(allListeners) // restarts the search with all sinks, so that no violation is missed
		return
	}

	// For a reachability property, only the verdict "never reached" would be in doubt. The decision to restart can
	// therefore wait until the search ends.
	wk.pool.reduced.mayNeedAllSinks.Or(propertyBit) // sets the bit atomically
}

// listenersForUnreached returns how many sinks (nodes that only listen, such as learners) a repeated search must keep.
// A property such as "two learners have learned" is never reached if the search keeps only one. The result is 0 if
// more sinks cannot help. reached has a bit for each of p.props that the search has reached.
func (p *pool) listenersForUnreached(reached uint64) (needed int) {
	if len(p.sinks.omitted) == 0 {
		return 0
	}

	for i, prop := range p.props {
		propertyBit := uint64(1) << i
		isReachability := prop.Sometimes
		if !isReachability || reached&propertyBit != 0 {
			continue
		}

		count := listenersNeeded(prop)
		if p.reduced.mayNeedAllSinks.Load()&propertyBit != 0 { // it has read the sinks without declaring a count
			count = allListeners
		}
		if count > p.sinks.keep {
			needed = max(needed, count)
		}
	}
	return needed
}

// delayReduction models faults as delay. An asynchronous system does not bound how long a message
// takes or a host pauses, so whatever can happen while a link is cut, a message is lost or a host
// is down can also happen while they are merely slow. A search for a verdict can omit such faults,
// unless a property or the goal can observe them:
//
//   - No link is cut and no message is lost: a message that has not arrived is still in flight.
//   - A crash that no client observes is merged with the restart, and messages sent to the host in
//     between wait for it. A host that can never restart might as well stay up and idle.
//   - Of two states that differ only in the number of crashes so far, the one with fewer can do all
//     that the other can, so the other is not expanded.
type delayReduction struct {
	links   bool // cut links and lost messages are omitted
	hosts   bool // crashes are merged with restarts
	subsume bool // states with fewer crashes subsume those with more
}

// mergesCrashWithRestart reports whether the downtime of hosts is modelled as delay, so that a crash and the restart
// are one step.
func (d *delayReduction) mergesCrashWithRestart() bool { return d.hosts }

// newDelayReduction returns the parts of the reduction that are sound for the given properties and
// goal.
func newDelayReduction(sys *engine.System, props []*engine.Property, o *Options) delayReduction {
	m := sys.Config().Menu
	if (m.Cuts == 0 && m.Drops == 0 && m.Crashes == 0) || !o.Reduce.Slow || o.Sight != nil || hasConditionalBans(&m) {
		return delayReduction{}
	}
	s := delayReduction{links: true, hosts: m.Ticks == 0, subsume: true}
	if r := o.Reads; o.Goal != nil {
		if r == nil || r.Links || r.Flight {
			return delayReduction{}
		}
		s.hosts = s.hosts && len(r.Hosts) == 0
	}
	for _, p := range props {
		if p.OnWorld == nil {
			continue
		}
		s.hosts = s.hosts && o.Reduce.large // see restartChangesNodes
		if !p.AtRest {
			return delayReduction{}
		}
	}
	return s
}

// withoutOmittedFaults returns w under a menu without the faults that are modeled as delay.
func (d *delayReduction) withoutOmittedFaults(w *engine.World) *engine.World {
	m := w.System().Config().Menu
	if !d.links || (m.Cuts == 0 && m.Drops == 0) {
		return w
	}
	m.Cuts, m.Drops = 0, 0
	return w.Offering(m)
}

// mergeCrashAsDelay merges the restart into a crash move where that is sound, and reports whether
// the move should be taken. An unobserved crash with no restart is not.
func (wk *worker) mergeCrashAsDelay(r row, mv *move) (taken bool) {
	p := wk.pool
	if e := mv.effect; e.stopMask != 0 ||
		(e.clientEvents != 0 && wk.updateHistory(r[rowHistory], e.clientEvents).history != r[rowHistory]) {
		return true // observable by a property or a client
	}
	wk.mergeRestart(mv)
	if wk.hasStateProperty && (mv.followUp == nil || wk.restartChangesNodes(mv)) {
		mv.followUp, mv.followUpHost = nil, -1
		return true
	}
	if e := mv.followUp; e != nil && p.net == engine.Fifo && (e.recorded != 0 || e.clientEvents != 0) {
		mv.followUp, mv.followUpHost = nil, -1 // on FIFO links only a restart without facts or client events can be merged
		return true
	}
	return mv.followUp != nil
}

// restartChangesNodes reports whether a property that reads only nodes, facts and the history can tell
// the state after the crash mv from that after its restart.
func (wk *worker) restartChangesNodes(mv *move) bool {
	if changes, known := wk.restarts.get(mv.effect.host, mv.followUp.host); known {
		return *changes
	}
	p := wk.pool
	down, up := p.hosts.at(mv.effect.host), p.hosts.at(mv.followUp.host)
	differs := func(id engine.NodeID) bool {
		return !slices.Equal(p.checker.NodeIn(down.host, down.value, id).AppendTo(nil),
			p.checker.NodeIn(up.host, up.value, id).AppendTo(nil))
	}
	changes := !mv.followUp.isSilent() || slices.ContainsFunc(p.sys.NodesOn(p.sys.Hosts()[down.host]), differs)
	return *wk.restarts.put(mv.effect.host, mv.followUp.host, changes)
}

// crashIsNoOp reports whether a crash and restart change only the crash budget.
func (wk *worker) crashIsNoOp(r row, mv *move, s *stepResult) bool {
	return wk.pool.delay.subsume && mv.verb == engine.CrashHost && s.fp == r.fingerprint()+mv.env.delta
}

// isSubsumed reports whether the same state with fewer crashes was visited in an earlier level.
func (wk *worker) isSubsumed(key uint64, env uint32) bool {
	if !wk.pool.delay.subsume {
		return false
	}
	for _, delta := range wk.fewerCrashDeltas(env) {
		if e := wk.visited.find(key+delta, 0); e != nil && !e.inLevel(wk.tag) {
			return true
		}
	}
	return false
}

// fewerCrashDeltas returns the change of the fingerprint for each smaller crash count than the
// environment has.
func (wk *worker) fewerCrashDeltas(envID uint32) []uint64 {
	for int(envID) >= len(wk.crashDeltas) {
		wk.crashDeltas = append(wk.crashDeltas, nil)
	}
	if wk.crashDeltas[envID] == nil {
		env := wk.pool.envs.at(envID)
		deltas := []uint64{}
		for less := range env.value.FewerCrashes() {
			deltas = append(deltas, less.Term(&wk.pool.menu)-env.term)
		}
		wk.crashDeltas[envID] = slices.Clip(deltas)
	}
	return wk.crashDeltas[envID]
}

// reductionError reports that a reduction is unsound for this search, which then restarts without
// it.
type reductionError struct {
	reason  string // shown to the user; empty if the restart is routine
	disable func(*Reductions)
}

func (e *reductionError) Error() string { return e.reason }

// runWithRestarts runs the search and returns its report, restarting without each reduction that
// proves unsound.
func (s *search) runWithRestarts(ctx context.Context) (*Report, error) {
	var reasons []string
	for {
		r, err := s.runOnce(ctx)
		var m *reductionError
		if !errors.As(err, &m) {
			if r != nil {
				r.Misfits = reasons
			}
			return r, err
		}
		if m.reason != "" {
			reasons = append(reasons, m.reason)
		}
		o := s.opts
		m.disable(&o.Reduce)
		if s, err = newSearch(s.original, o); err != nil {
			return nil, err
		}
	}
}

// runOnce runs the search under its current reductions and completes the report.
func (s *search) runOnce(ctx context.Context) (*Report, error) {
	if err := s.run(ctx); err != nil {
		return nil, err
	}

	// A reduction leaves out nodes that only listen, such as learners. If that may be why a property was never
	// reached, the error makes the caller search again with more of them.
	listenerCount := s.pool.listenersForUnreached(s.report.reached)
	if s.report.Exhausted && listenerCount > 0 {
		return nil, errNeedsListeners(listenerCount)
	}

	if err := s.finishReport(); err != nil {
		return nil, s.diagnoseBadTrace(ctx, err)
	}

	hasTrace := s.report.hit != nil // the search has hit a violation or the goal
	if hasTrace && s.mayHaveNeedlessSteps() {
		return s.report, s.shrinkTrace(ctx)
	}
	return s.report, nil
}

// mayHaveNeedlessSteps reports whether the reductions may have made the counterexample longer than necessary.
func (s *search) mayHaveNeedlessSteps() bool {
	p := s.pool
	used := &p.reduced // the reductions that have had an effect

	// Echoes are steps that only send, such as heartbeats. They were taken whether the run needed them or not.
	if used.echoes.Load() {
		return true
	}

	// If a crash and its restart are merged, properties of whole states are checked only after the restart. Even
	// the shortest run then has one step too many if the crash alone violates such a property.
	mergesRestarts := p.delay.mergesCrashWithRestart()
	if mergesRestarts && slices.ContainsFunc(p.props, isStateProperty) {
		return true
	}

	// A search that does not need the shortest run counts any merged steps as one, and may find a longer run first.
	mergesAnySteps := mergesRestarts || used.merged.Load()
	return mergesAnySteps && !p.needsShortestRun()
}

// errNeedsListeners returns an error that restarts the search with at least n of each kind of node that only
// listens, such as learners. A reduction would otherwise keep fewer of them.
func errNeedsListeners(n int) *reductionError {
	keepListeners := func(r *Reductions) { r.minListeners = n }
	return &reductionError{disable: keepListeners}
}

// extraStatesToBlame is how many more states are searched without a reduction before it is cleared
// of suspicion.
const extraStatesToBlame = 200_000

// blameReduction resolves a contradiction: an exhaustive search (clean) found no run, but an
// earlier stage did (found). The search must have omitted something relevant, so it is repeated
// without each reduction in turn, and the report names the one whose removal reveals a run. If none
// does, the report has the earlier run.
func blameReduction(ctx context.Context, w *engine.World, o Options, clean, found *Report) (*Report, error) {
	o.MaxStates = clean.States + extraStatesToBlame
	for _, r := range []struct {
		name    string
		without func(*Reductions)
	}{
		{descAdvisory, func(r *Reductions) { r.Advisory = false }},
		{descSinks, func(r *Reductions) { r.Sinks = false }},
		{descRPC, func(r *Reductions) { r.RPC = false }},
		{descSymmetry, func(r *Reductions) { r.Symmetry = false }},
		{descDelay, func(r *Reductions) { r.Slow = false }},
		{descUnobserved, func(r *Reductions) { r.Unobserved = false }},
	} {
		relaxed := o
		r.without(&relaxed.Reduce)
		if relaxed.Reduce == o.Reduce {
			continue
		}
		if retry, err := Search(ctx, w, relaxed); err != nil || retry.hasRun() {
			if retry != nil {
				retry.Misfits = append(retry.Misfits, r.name)
			}
			return retry, err
		}
	}
	why := descUnknown
	if clean.Network == engine.SentSet && !o.reproduces(w, found) {
		why = descSentSet
	}
	r := *clean
	r.Exhausted, r.Misfits = false, append(r.Misfits, why)
	r.stopFor(stopReason{StopUnjudged, descUnknown})
	r.adoptRun(found)
	return &r, nil
}

// reproduces reports whether found's trace, replayed from w, violates its property or reaches the
// goal.
func (o *Options) reproduces(w *engine.World, found *Report) bool {
	if found.Broken != nil {
		return prefixToViolation(w, found.Trace, found.Broken) != nil
	}
	return prefixToGoal(w, found.Trace, o.Goal) != nil
}
