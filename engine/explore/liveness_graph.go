package explore

import (
	"cmp"
	"encoding/binary"
	"slices"

	"synod/engine"
)

// stateGraph is the reachable state graph. States are numbered in breadth-first order, so lower IDs
// are nearer to the start.
type stateGraph struct {
	fairness     Fairness
	obligationOf func(engine.Choice) engine.Choice // returns the obligation that a choice discharges
	starved      bool                              // messages can circulate forever while timers wait for them; set by findFairComponent

	fingerprints []uint64
	slots        []uint32 // hash table from fingerprint to state ID + 1
	flags        []uint8  // by state: flagGoal, flagBusy
	parent       []uint32 // by state: its parent
	parentLabel  []uint32 // by state: the label of the edge from its parent
	unserved     []uint32 // by state: ID of the set of obligations that have no outgoing edge
	numGoals     int      // goal states that are not expanded; they are not counted in reports

	firstEdge   []uint32 // by state: index of its first edge; has one more entry than there are expanded states
	edgeTargets []uint32
	edgeLabels  []uint32 // by edge: its label

	labels   []edgeLabel
	labelIDs map[engine.Choice]uint32
	sets     [][]uint32
	setIDs   map[string]uint32
	key      []byte
}

const (
	flagGoal = 1 << iota // the goal holds
	flagBusy             // timers wait for a message or a periodic timer
)

// edgeLabel is an interned choice with its fairness requirement.
type edgeLabel struct {
	choice     engine.Choice
	obligation uint32 // ID of the label whose obligation it discharges; 0 for faults
	// strong selects strong fairness: the step must be taken if it is enabled infinitely often.
	// Otherwise it must be taken only if it stays enabled, since a timer may be canceled before it
	// fires.
	strong bool
}

func newStateGraph(fairness Fairness, obligationOf func(engine.Choice) engine.Choice) stateGraph {
	return stateGraph{
		fairness: fairness, obligationOf: obligationOf,
		slots: make([]uint32, 1<<10), firstEdge: []uint32{0}, labels: make([]edgeLabel, 1), labelIDs: map[engine.Choice]uint32{},
		sets: make([][]uint32, 1), setIDs: map[string]uint32{"": 0},
	}
}

func (g *stateGraph) numExpanded() int { return len(g.firstEdge) - 1 }

// labelID interns c as an edge label.
func (g *stateGraph) labelID(c engine.Choice) uint32 {
	if id, ok := g.labelIDs[c]; ok {
		return id
	}
	id := uint32(len(g.labels))
	g.labelIDs[c], g.labels = id, append(g.labels, edgeLabel{choice: c, strong: isStronglyFair(c)})
	if !isFault(c) {
		obligation := g.labelID(g.obligationOf(c))
		g.labels[id].obligation = obligation
	}
	return id
}

// addNode records the state that stateID has just added.
func (g *stateGraph) addNode(isGoal bool, parent, label uint32) {
	flags := uint8(0)
	if isGoal {
		flags = flagGoal
	}
	if isGoal && !g.fairness.Ends {
		g.numGoals++
	}
	g.flags = append(g.flags, flags)
	g.parent = append(g.parent, parent)
	g.parentLabel = append(g.parentLabel, label)
	g.unserved = append(g.unserved, 0)
}

// finishNode ends the edges of state n. unserved are its obligations without an edge.
func (g *stateGraph) finishNode(n uint32, unserved []uint32, timersWait bool) {
	g.unserved[n] = g.labelSetID(unserved)
	if timersWait {
		g.flags[n] |= flagBusy
	}
	g.firstEdge = append(g.firstEdge, uint32(len(g.edgeTargets)))
}

// depthOf returns the number of steps from the start to state n.
func (g *stateGraph) depthOf(n uint32) (steps int) {
	for ; n != 0; n = g.parent[n] {
		steps++
	}
	return steps
}

// largestLevel returns the greatest number of states at one depth.
func (g *stateGraph) largestLevel() int {
	depths, sizes, largest := make([]int, len(g.flags)), map[int]int{}, 1
	for n := 1; n < len(depths); n++ { // a parent precedes its children
		depths[n] = depths[g.parent[n]] + 1
		sizes[depths[n]]++
		largest = max(largest, sizes[depths[n]])
	}
	return largest
}

// countInto stores the size of the graph in r.
func (g *stateGraph) countInto(r *Report) {
	r.States, r.Steps, r.Depth = max(1, len(g.flags)-g.numGoals), len(g.edgeTargets), g.depthOf(uint32(len(g.flags)-1))
	r.Course.Reachable = slices.ContainsFunc(g.flags, func(f uint8) bool { return f&flagGoal != 0 })
}

// stateID returns the ID of the state with a fingerprint, adding the state if it is new.
func (g *stateGraph) stateID(fp uint64) (id uint32, fresh bool) {
	if len(g.fingerprints)*4 >= len(g.slots)*3 {
		g.slots = make([]uint32, 2*len(g.slots))
		for i, p := range g.fingerprints {
			g.slots[g.findSlot(p)] = uint32(i) + 1
		}
	}
	at := g.findSlot(fp)
	if g.slots[at] != 0 {
		return g.slots[at] - 1, false
	}
	g.fingerprints = append(g.fingerprints, fp)
	g.slots[at] = uint32(len(g.fingerprints))
	return uint32(len(g.fingerprints)) - 1, true
}

// findSlot returns the slot that holds fp, or the free slot where it belongs.
func (g *stateGraph) findSlot(fp uint64) uint64 {
	mask := uint64(len(g.slots) - 1)
	i := mixBits(fp) & mask
	for g.slots[i] != 0 && g.fingerprints[g.slots[i]-1] != fp {
		i = (i + 1) & mask
	}
	return i
}

// labelSetID interns a set of labels. It sorts and compacts its argument in place.
func (g *stateGraph) labelSetID(labels []uint32) uint32 {
	slices.Sort(labels)
	labels = slices.Compact(labels)
	g.key = g.key[:0]
	for _, t := range labels {
		g.key = binary.LittleEndian.AppendUint32(g.key, t)
	}
	id, ok := g.setIDs[string(g.key)]
	if !ok {
		id = uint32(len(g.sets))
		g.sets, g.setIDs[string(g.key)] = append(g.sets, slices.Clone(labels)), id
	}
	return id
}

// edgesFrom returns the targets and labels of state n's outgoing edges.
func (g *stateGraph) edgesFrom(n uint32) (to, labels []uint32) {
	from, end := g.firstEdge[n], g.firstEdge[n+1]
	return g.edgeTargets[from:end], g.edgeLabels[from:end]
}

// appendObligations appends the obligations of state n to out.
func (g *stateGraph) appendObligations(n uint32, out []uint32) []uint32 {
	_, labels := g.edgesFrom(n)
	for _, d := range labels {
		if owed := g.labels[d].obligation; owed != 0 {
			out = append(out, owed)
		}
	}
	return append(out, g.sets[g.unserved[n]]...)
}

// rowQueue is a FIFO queue of rows that are waiting to be expanded.
type rowQueue struct {
	width  int
	blocks []rowBlock
	at     int // read offset in the first block
	free   []rowBlock
}

// pushRow appends a row to the queue and returns it, uninitialized.
func (q *rowQueue) pushRow() row {
	last := len(q.blocks) - 1
	if last < 0 || cap(q.blocks[last])-len(q.blocks[last]) < q.width {
		if n := len(q.free); n > 0 {
			q.blocks, q.free = append(q.blocks, q.free[n-1][:0]), q.free[:n-1]
		} else {
			q.blocks = append(q.blocks, make(rowBlock, 0, max(blockSize, q.width)))
		}
		last++
	}
	at := len(q.blocks[last])
	q.blocks[last] = q.blocks[last][:at+q.width]
	return row(q.blocks[last][at:])
}

// dropLast undoes the last pushRow.
func (q *rowQueue) dropLast() {
	last := len(q.blocks) - 1
	q.blocks[last] = q.blocks[last][:len(q.blocks[last])-q.width]
}

// popRow removes and returns the oldest row, or nil if the queue is empty. The row is valid until
// the next call.
func (q *rowQueue) popRow() row {
	if len(q.blocks) > 0 && q.at == len(q.blocks[0]) {
		if len(q.blocks) == 1 {
			q.at, q.blocks[0] = 0, q.blocks[0][:0]
			return nil
		}
		q.free = append(q.free, q.blocks[0])
		q.blocks, q.at = q.blocks[1:], 0
	}
	if len(q.blocks) == 0 || q.at == len(q.blocks[0]) {
		return nil
	}
	q.at += q.width
	return row(q.blocks[0][q.at-q.width : q.at])
}

// rowStateID is where a liveness search keeps a row's state ID. It does not need the parent's
// fingerprint that is normally there.
const rowStateID = rowParentLow

// pendingEdge is an edge out of the row being expanded that is not yet in the graph.
type pendingEdge struct {
	successor
	label uint32
	verb  engine.Verb
}

// collectEdge is the worker's onStep callback.
func (ls *livenessSearch) collectEdge(r row, mv *move, at int, s *stepResult) {
	c := ls.worker.choicesOf(r, mv)[0]
	st := pendingEdge{label: ls.labelID(c), verb: c.Verb}
	st.setFrom(r, at, len(ls.worker.changes), mv.env.env, s)
	ls.edges = append(ls.edges, st)
}

// expandState adds the outgoing edges of r to the graph, and records the obligations that have no
// edge.
func (ls *livenessSearch) expandState(r row) error {
	wk, unserved := ls.worker, []uint32{}
	for n := r[rowStateID]; ls.numExpanded() < int(n); { // skipped goal states have no edges
		ls.firstEdge = append(ls.firstEdge, uint32(len(ls.edgeTargets)))
	}
	wk.clearPending()
	ls.edges = ls.edges[:0]
	wk.expandRow(r)
	if wk.control.stopped.Load() {
		return wk.err // the edges may be incomplete, so the state must not count as expanded
	}
	ls.addTimeEdge(r)
	busy := slices.ContainsFunc(ls.edges, func(s pendingEdge) bool { return s.verb == engine.DeliverMsg })
	timersWait := busy && !ls.fairness.Hasty
	unserved = ls.appendBlocked(r, timersWait, unserved)
	held := ls.withheldIn(r, timersWait)
	for i := range ls.edges {
		s := &ls.edges[i]
		switch label := &ls.labels[s.label]; {
		case slices.Contains(held.excluded, label.choice):
		case timersWait && needsQuiet(label.choice), slices.Contains(held.deferred, label.choice):
			unserved, ls.report.Course.HeldTimers = append(unserved, label.obligation), true
		default:
			ls.edgeTargets = append(ls.edgeTargets, ls.edgeTarget(r, s))
			ls.edgeLabels = append(ls.edgeLabels, s.label)
		}
		if wk.err != nil {
			return wk.err
		}
	}
	ls.finishNode(r[rowStateID], unserved, timersWait || len(held.deferred) > 0)
	return wk.err
}

// withheldIn returns the choices among the pending edges of r that a fair run does not take. They do
// not depend on the messages in flight, so results are cached by the rest of the state.
func (ls *livenessSearch) withheldIn(r row, timersWait bool) withheld {
	var candidates []engine.Choice
	key := binary.LittleEndian.AppendUint32(r.appendNetworkFreeKey(ls.pool, nil), r[rowEnv])
	for _, e := range ls.edges {
		if e.verb == engine.CallOp || (e.verb == engine.FireTimer && !timersWait && !ls.fairness.Hasty) {
			candidates, key = append(candidates, ls.labels[e.label].choice), binary.LittleEndian.AppendUint32(key, e.label)
		}
	}
	held, known := ls.withheld[string(key)]
	if len(candidates) > 0 && (!known || ls.worker.conditionalBans) {
		held = ls.rules.withheldAmong(ls.pool.unpackState(r), candidates)
		ls.withheld[string(key)] = held
	}
	return held
}

func (ls *livenessSearch) enqueueStart() {
	r := ls.queue.pushRow()
	copy(r, ls.pool.packState(ls.start, ls.worker.lab))
	ls.stateID(r.fingerprint())
	r[rowStepInfo], r[rowStateID] = 0, 0
	ls.addState(r, 0, 0)
}

// edgeTarget returns the ID of the state that an edge leads to, enqueueing the state if it is new.
func (ls *livenessSearch) edgeTarget(r row, e *pendingEdge) uint32 {
	id, fresh := ls.stateID(e.fp)
	if !fresh {
		return id
	}
	next := ls.queue.pushRow()
	ls.worker.writeRow(next, &e.successor)
	next[rowStepInfo], next[rowStateID] = 0, id
	ls.addState(next, r[rowStateID], e.label)
	return id
}

// addState records a new state whose row was just pushed. A goal state is taken off the queue again
// if runs need to reach the goal only once.
func (ls *livenessSearch) addState(r row, parent, label uint32) {
	isGoal, err := ls.worker.goal.holdsIn(ls.worker, r)
	if err != nil {
		ls.worker.err = err
	}
	if isGoal && !ls.fairness.Ends {
		ls.queue.dropLast()
	}
	ls.addNode(isGoal, parent, label)
}

// addTimeEdge adds the edge that advances all clocks to the earliest timer deadline.
func (ls *livenessSearch) addTimeEdge(r row) {
	if !ls.hasClocks || ls.pool.menu.NoFire {
		return
	}
	p, wk := ls.pool, ls.worker
	ticks := int64(0)
	for _, at := range r.localStates() {
		if left := p.hosts.at(p.locals.at(at).value).value.Deadline(); left > 0 && (ticks == 0 || left < ticks) {
			ticks = left
		}
	}
	c := engine.Choice{Verb: engine.Wait, N: int(ticks)}
	if ticks == 0 || wk.isBanned(r, c) {
		return
	}
	at := len(wk.changes)
	s := stepResult{fp: r.fingerprint(), facts: r[rowFacts], history: r[rowHistory]}
	for h, was := range r.localStates() {
		local := *p.locals.at(was)
		var id uint32
		id, wk.scratch = p.internHost(wk.lab, h, p.hosts.at(local.value).value.Later(ticks), wk.scratch)
		wk.setLocal(at, &s, int32(h), wk.transitionTo(was, id, local.inbox))
	}
	st := pendingEdge{label: ls.labelID(c), verb: c.Verb}
	st.setFrom(r, at, len(wk.changes), r[rowEnv], &s)
	ls.edges = append(ls.edges, st)
}

// blockedChoice is a choice that a bound blocks in some local state.
type blockedChoice struct {
	choice engine.Choice
	from   int // the sending host; -1 if it is not about a message
}

// appendBlocked appends the obligations in r that bounds block, and counts them for the report.
// Timers are not counted if they are waiting for messages anyway.
func (ls *livenessSearch) appendBlocked(r row, timersWait bool, unserved []uint32) []uint32 {
	if len(ls.pool.menu.Bounds) == 0 {
		return unserved
	}
	p, wk := ls.pool, ls.worker
	for h, localID := range r.localStates() {
		for _, held := range ls.blockedAt(h, localID) {
			c := held.choice
			switch {
			case held.from >= 0 && wk.cuts != 0 && p.envs.at(r[rowEnv]).value.Cut(held.from, h), wk.isBanned(r, c):
				continue
			case c.Verb == engine.FireTimer && !timersWait && len(ls.rules.withheldAmong(p.unpackState(r), []engine.Choice{c}).excluded) > 0:
				continue
			case c.Verb == engine.CallOp &&
				(wk.chargeBudget(r[rowEnv], &c).exhausted || p.histories.at(r[rowHistory]).history.Pending(c.From) != nil):
				continue
			}
			id := ls.labelID(c)
			unserved = append(unserved, ls.labels[id].obligation)
			if !timersWait || c.Verb != engine.FireTimer {
				ls.countBlocked(r, id)
			} else {
				ls.report.Course.HeldTimers = true
			}
		}
	}
	return unserved
}

// blockedAt returns the choices that bounds block in a local state of host h. Results are cached.
func (ls *livenessSearch) blockedAt(h int, localID uint32) []blockedChoice {
	if list, ok := ls.blocked[localID]; ok {
		return list
	}
	var list []blockedChoice
	p, wk := ls.pool, ls.worker
	local := *p.locals.at(localID)
	host := p.hosts.at(local.value)
	for _, c := range wk.lab.Choices(h, host.value, &ls.unboundedMenu) {
		if !slices.Contains(host.choices, c) && ls.labels[ls.labelID(c)].obligation != 0 {
			list = append(list, blockedChoice{c, -1})
		}
	}
	for _, id := range p.inboxes.at(local.inbox).packets {
		e, err := wk.deliveryEffect(local.value, id)
		if err != nil {
			wk.err = err
		} else if m := p.packets.at(id); e.blocked && !host.down {
			list = append(list, blockedChoice{m.queue[0].Choice(engine.DeliverMsg), m.from})
		}
	}
	ls.blocked[localID] = list
	return list
}

// countBlocked counts a state in which a bound blocks the label id.
func (ls *livenessSearch) countBlocked(r row, id uint32) {
	if ls.waits[id] == nil {
		ls.waits[id] = ls.findBlockingBound(ls.pool.unpackState(r), ls.labels[id].choice)
	}
	ls.waits[id].Worlds++
}

// maxBoundIncrease is how far findBlockingBound raises each bound.
const maxBoundIncrease = 8

// findBlockingBound returns the bound that keeps c from being enabled in w.
func (ls *livenessSearch) findBlockingBound(w *engine.World, c engine.Choice) *Wait {
	menu := ls.pool.menu
	offered := func(m engine.Menu) bool { return slices.Contains(w.Enabled(&m, nil), c) }
	for i, b := range menu.Bounds {
		m := menu
		m.Bounds = slices.Clone(menu.Bounds)
		for m.Bounds[i].N = b.N + 1; m.Bounds[i].N <= b.N+maxBoundIncrease; m.Bounds[i].N++ {
			if offered(m) {
				return &Wait{Choice: c, Bound: b, Next: m.Bounds[i].N}
			}
		}
	}
	return &Wait{Choice: c, Bound: menu.Bounds[0], Next: menu.Bounds[0].N + 1} // no single bound is responsible
}

// sortedWaits returns the blocked steps, most frequent first.
func (ls *livenessSearch) sortedWaits() (all []Wait) {
	for _, w := range ls.waits {
		all = append(all, *w)
	}
	slices.SortFunc(all, func(a, b Wait) int {
		return cmp.Or(cmp.Compare(b.Worlds, a.Worlds), cmp.Compare(a.Choice.Line(), b.Choice.Line()))
	})
	return all
}
