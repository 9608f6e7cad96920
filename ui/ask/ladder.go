package ask

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/playback/workload"
)

// rung is one of the questions that Grow asks in turn.
type rung struct {
	menu        engine.Menu // has only the calls that are still to be made
	property    *engine.Property
	candidates  []engine.NodeID // if set, no other node starts an election
	rivals      []engine.NodeID // the candidates and the leader
	isSeparated bool            // the rivals cannot reach each other
}

// ladder returns ever larger questions, of which the last is the query's own. The first has the fewest
// useful calls, the lowest limits, no faults, and the main invariant.
func (c *Case) ladder(addCalls bool) (rungs []rung) {
	w := c.At.World
	whole := rung{menu: c.Menu, property: c.About.Property}
	whole.menu.Calls, _ = splitCalls(w, c.Menu.Calls)
	missing := workload.Missing(w, whole.menu.Calls)

	small := whole
	switch {
	case addCalls:
		small.menu.Calls = workload.Missing(w, nil)
		whole.menu.Calls = slices.Concat(whole.menu.Calls, missing)
	case len(missing) > 0:
		return []rung{whole} // nothing smaller is useful
	}

	if small.property == nil {
		small.property = mainInvariant(w.System())
	}
	small.menu.Bounds = lowestUsefulBounds(w, whole.menu.Bounds)

	withLimits := whole
	withLimits.property = small.property

	// Proposers compete only if their calls overlap. Elections overlap the calls anyway, and a read has
	// something to miss only after a write.
	p := w.System().Protocol()
	ordered := small.narrowed(w)
	needsOverlap := workload.HasBallots(p) && !workload.HasLeaders(p)
	if addCalls && len(ordered.menu.Calls) > 1 && !needsOverlap {
		ordered.menu.InOrder = true
	}

	faultless := ordered.separated(w)
	for _, f := range menuFaults {
		*f.n(&faultless.menu) = 0
	}

	// Each question lifts one restriction of the one before it.
	return compactRungs(w, []rung{faultless, ordered.separated(w), ordered, small.narrowed(w), small, withLimits, whole})
}

// compactRungs keeps only the last of consecutive questions that are equal.
func compactRungs(w *engine.World, rungs []rung) []rung {
	slices.Reverse(rungs) // CompactFunc keeps the first
	rungs = slices.CompactFunc(rungs, func(a, b rung) bool {
		return a.property == b.property && a.describe(w) == b.describe(w) &&
			slices.Equal(a.menu.Calls, b.menu.Calls) && slices.Equal(a.menu.Bounds, b.menu.Bounds)
	})
	slices.Reverse(rungs)
	return rungs
}

// mainInvariant returns the first invariant that a system promises, or nil.
func mainInvariant(sys *engine.System) *engine.Property {
	for _, p := range sys.Properties() {
		if !p.Sometimes {
			return Property(sys, p.ID)
		}
	}
	return nil
}

// lowestUsefulBounds lowers the default bounds to one more ballot for each node, and one retry, heartbeat
// or the like fewer. A cluster without a leader keeps its default, since it needs two elections.
func lowestUsefulBounds(w *engine.World, bounds []engine.Bound) []engine.Bound {
	p := w.System().Protocol()
	bounds = slices.Clone(bounds)
	for rank, l := range p.Limits {
		i := slices.IndexFunc(bounds, func(b engine.Bound) bool { return b.Default && b.Limit == l.Name })
		limitsBallots := rank == 0 // by convention, a protocol declares that limit first

		switch {
		case i < 0: // the user's own bound stays
			continue
		case !limitsBallots:
			bounds[i].N--
		case !workload.HasLeaders(p) || currentLeader(w) != "":
			bounds[i].N -= l.Default - 1
		}
	}
	return bounds
}

// currentLeader returns a running node that considers itself the leader, or "".
func currentLeader(w *engine.World) engine.NodeID {
	for _, n := range w.System().Nodes() {
		if leads := w.System().Role(n.ID).Leads; leads != nil && w.Up(n.ID) && leads(w.Node(n.ID)) {
			return n.ID
		}
	}
	return ""
}

// narrowed returns q with only two rivals for the leadership, of which one may lead already. The calls
// that name no server go to each in turn. Without elections, it returns q.
func (q rung) narrowed(w *engine.World) rung {
	const rivalCount = 2
	elections := electionTimers(w)
	var rivals, candidates []engine.NodeID
	if leader := currentLeader(w); leader != "" {
		rivals = append(rivals, leader)
	}
	for _, c := range elections {
		if len(rivals) < rivalCount && !slices.Contains(rivals, c.From) {
			rivals = append(rivals, c.From)
			candidates = append(candidates, c.From)
		}
	}
	if len(rivals) < rivalCount {
		return q
	}

	sys := w.System()
	q.candidates = candidates
	q.rivals = rivals

	// The other servers never start an election.
	q.menu.Never = slices.Clone(q.menu.Never)
	for _, n := range sys.Nodes() {
		if n.Role == sys.Role(elections[0].From).ID && !slices.Contains(candidates, n.ID) {
			q.menu.Never = append(q.menu.Never, engine.Ban{Choice: engine.Choice{Verb: engine.FireTimer, From: n.ID, Kind: elections[0].Kind}})
		}
	}

	q.menu.Calls = slices.Clone(q.menu.Calls)
	for i, call := range q.menu.Calls {
		for _, route := range sys.Routes(call) {
			if _, via := route.SplitVia(); via == rivals[i%rivalCount] {
				q.menu.Calls[i] = route
			}
		}
	}
	return q
}

// separated returns q without messages between the hosts of its rivals. They then compete through the
// other nodes only, where their quorums overlap.
func (q rung) separated(w *engine.World) rung {
	sys := w.System()
	isThird := func(n engine.NodeSpec) bool {
		return n.Role == sys.Role(q.rivals[0]).ID && !slices.Contains(q.rivals, n.ID)
	}
	if q.rivals == nil || !slices.ContainsFunc(sys.Nodes(), isThird) {
		return q
	}

	q.isSeparated = true
	q.menu.Never = slices.Clone(q.menu.Never)
	for _, a := range sys.NodesOn(sys.HostOf(q.rivals[0])) {
		for _, b := range sys.NodesOn(sys.HostOf(q.rivals[1])) {
			q.menu.Never = append(q.menu.Never,
				engine.Ban{Choice: engine.Choice{Verb: engine.DeliverMsg, From: a, To: b}},
				engine.Ban{Choice: engine.Choice{Verb: engine.DeliverMsg, From: b, To: a}})
		}
	}
	return q
}

// electionTimers returns the armed timers with which nodes try to become the leader: those that a bound
// of no ballots excludes.
func electionTimers(w *engine.World) []engine.Choice {
	p := w.System().Protocol()
	if !workload.HasBallots(p) {
		return nil
	}

	others := w.Enabled(&engine.Menu{Bounds: []engine.Bound{{Limit: p.Limits[0].Name}}}, nil)
	return slices.DeleteFunc(w.Enabled(&engine.Menu{}, nil), func(c engine.Choice) bool {
		return c.Verb != engine.FireTimer || w.System().Role(c.From).Leads == nil || slices.Contains(others, c)
	})
}

// describe returns the size of the question in words, such as "2 requests (put, get) and no crash".
func (q rung) describe(w *engine.World) string {
	var names []string
	for _, op := range w.History().AllPending() {
		names = append(names, op.Name)
	}
	for _, call := range q.menu.Calls {
		names = append(names, call.Kind)
	}
	parts := []string{phrase("no-calls")}
	if n := len(names); n > 0 {
		parts[0] = prose.Count(n, "request", "requests")
	}
	if names != nil && q.candidates == nil { // with both, the sentence would not fit a small window
		parts[0] = phrase("requests", parts[0], strings.Join(slices.Compact(names), ", "))
	}

	if q.menu.InOrder {
		parts[0] = phrase("in-turn", parts[0])
	}

	p := w.System().Protocol()
	for _, b := range q.menu.Bounds {
		if b.Limit == p.Limits[0].Name {
			parts = append(parts, formatLimit(b.Limit, b.N))
		}
	}
	if q.candidates != nil {
		parts = append(parts, phrase("only-candidates", prose.JoinFunc(q.candidates, " or ", p.NodeName)))
	}
	if q.isSeparated {
		parts = append(parts, phrase("separated", p.NodeName(q.rivals[0]), p.NodeName(q.rivals[1])))
	}
	if q.menu.Crashes == 0 {
		parts = append(parts, formatBudget(0, "crash"))
	}
	return prose.List(append(parts, faultWords(q.menu, Network(w))...))
}
