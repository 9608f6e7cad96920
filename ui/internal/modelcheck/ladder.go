package modelcheck

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/checkplan"
	"synod/internal/prose"
)

// model is one of the configurations that Grow checks in turn: a fault model and the property to check in it.
type model struct {
	faultModel         engine.Menu // has only the calls that are still to be made
	property           *engine.Property
	candidates         []engine.NodeID // if set, no other node starts an election
	rivals             []engine.NodeID // the candidates and the leader
	areRivalsSeparated bool            // the rivals cannot reach each other
	majorities         majorityKind    // set if the rivals reach only bare majorities
	isSmallCase        bool            // it is the protocol's checkplan.SmallCase
	isLossy            bool            // as in checkplan.SmallCase

	share   int  // if set, it gets only the budget divided by this, and Grow goes on if that does not suffice
	isExtra bool // only a counterexample is reported as the verdict, for example because its calls are special
}

// largestModel returns c's own model. With mayChooseCalls, the user has left the client calls to Grow, and the model
// gets any calls that it lacks to exercise an invariant.
func (c *Case) largestModel(mayChooseCalls bool) model {
	w := c.At.World
	futureCalls, _ := splitCalls(w, c.Menu.Calls) // the second result has the calls that were already made

	largest := model{faultModel: c.Menu, property: c.About.Property}
	if ids := c.Options.Invariants; largest.property == nil && len(ids) == 1 {
		largest.property = Property(w.System(), ids[0])
	}
	largest.faultModel.Calls = futureCalls
	if mayChooseCalls {
		largest.faultModel.Calls = slices.Concat(futureCalls, checkplan.MissingCalls(w, largest.property, futureCalls))
	}
	return largest
}

// modelsBySize returns the models that Grow checks, from the smallest to c's own, and the extra models among them.
// Only with mayChooseCalls may they make other calls than c's own model. None exceeds its bounds.
func (c *Case) modelsBySize(mayChooseCalls bool) []model {
	w := c.At.World
	largest := c.largestModel(mayChooseCalls)
	if !mayChooseCalls && len(checkplan.MissingCalls(w, nil, largest.faultModel.Calls)) > 0 {
		return []model{largest} // it has too few calls already, so a smaller model would show nothing
	}

	models := removeDuplicateModels(w, largest.withSmallerModels(w, mayChooseCalls))
	if !mayChooseCalls {
		return models
	}

	// The extra test cases are small, so they follow the smallest model, unless that is the largest too.
	smallest := models[0]
	models = slices.Insert(models, min(1, len(models)-1), smallest.withExtraCases(w, largest)...)

	// A counterexample that builds on the user's own write is shorter, and is about what the user has just seen.
	if calls := checkplan.CallsAfterFinishedWrite(w); len(calls) > 0 {
		models = slices.Insert(models, 0, smallest.withExtraCalls(calls))
	}
	if small, calls := checkplan.FindSmallCase(w); c.IsBuiltIn && calls != nil {
		smallest.property = largest.property
		models = slices.Insert(models, 0, smallest.withSmallCase(small, calls))
	}
	return largest.addMajorityModels(w, models)
}

// withSmallCase returns m with the calls and bounds of a protocol's small case.
func (m model) withSmallCase(small checkplan.SmallCase, calls []engine.Choice) model {
	m.isSmallCase = true
	m.isLossy = small.IsLossy
	m.faultModel.Calls = calls
	m.faultModel.InOrder = true
	m.faultModel.Ticks, m.faultModel.Leap = small.Ticks, small.Leap
	if small.Bounds != nil {
		m.faultModel.Bounds = small.Bounds
	}
	return m
}

// withExtraCases returns a version of m for each extra test case of the protocol. It checks the property of the largest
// model, and stays within that model's bounds.
func (m model) withExtraCases(w *engine.World, largest model) (models []model) {
	allowed := largest.faultModel
	for _, testCase := range checkplan.ExtraCases(w, largest.property) {
		extra := m.withExtraCalls(testCase.Calls)
		extra.property = largest.property
		extra.faultModel.InOrder = testCase.InOrder || allowed.InOrder
		extra.faultModel.Dups = allowed.Dups // a case may rely on duplicates, which only the default network has for free
		extra.faultModel.Crashes = testCase.Crashes
		if allowed.Crashes != engine.Any {
			extra.faultModel.Crashes = min(testCase.Crashes, allowed.Crashes)
		}
		models = append(models, extra)
	}
	return models
}

// withExtraCalls returns an extra model that is like m, but has other calls.
func (m model) withExtraCalls(calls []engine.Choice) model {
	m.faultModel.Calls = calls
	m.share = optionalShare
	m.isExtra = true
	return m
}

// withSmallerModels returns m and ever smaller versions of it, the smallest first. Each adds one restriction to the
// next larger one. Only with mayChooseCalls does it restrict the client calls and their order.
//
// The smaller models check the main invariant alone, which takes fewer states. Two of them are repeated with all
// of m's invariants, in case m itself is too large.
func (m model) withSmallerModels(w *engine.World, mayChooseCalls bool) []model {
	oneInvariant := m
	if m.property == nil {
		oneInvariant.property = mainInvariant(w.System())
	}

	lowBounds := oneInvariant
	lowBounds.faultModel.Bounds = lowestUsefulBounds(w, m.faultModel.Bounds)
	if mayChooseCalls {
		// The calls that are missing from an empty list are the fewest that can cause a violation.
		var noCalls []engine.Choice
		lowBounds.faultModel.Calls = checkplan.MissingCalls(w, m.property, noCalls)
	}

	// Only two servers, the rivals, compete for the leadership.
	twoRivals := lowBounds.withTwoRivals(w, electionTimers(w))

	sequential := twoRivals
	if mayChooseCalls && len(sequential.faultModel.Calls) > 1 && !needsConcurrentCalls(w.System().Protocol()) {
		sequential.faultModel.InOrder = true
	}

	// The rivals cannot send each other messages.
	separated := sequential.withRivalsSeparated(w)

	smallest := separated.withoutFaults()
	if m.property != nil {
		return []model{smallest, separated, sequential, twoRivals, lowBounds, m}
	}
	return []model{
		smallest, smallest.withAllInvariants(), separated, sequential, twoRivals, lowBounds, lowBounds.withAllInvariants(), oneInvariant, m,
	}
}

// withAllInvariants returns an optional model that is like m, but checks all invariants.
func (m model) withAllInvariants() model {
	m.property = nil
	m.share = optionalShare
	return m
}

// needsConcurrentCalls reports whether a protocol's ballots compete only if client calls overlap, as those of
// Paxos proposers do. With leaders, the elections compete however the calls are ordered.
func needsConcurrentCalls(p *engine.Protocol) bool {
	return checkplan.HasBallots(p) && !checkplan.HasLeaders(p)
}

// withoutFaults returns m with a budget of zero for every kind of fault.
func (m model) withoutFaults() model {
	for _, fault := range menuFaults {
		budget := fault.n(&m.faultModel) // points to a field, such as Crashes
		*budget = 0
	}
	return m
}

// removeDuplicateModels removes the duplicates from models, which are sorted by size. A restriction that changes
// nothing yields a duplicate. The last copy is kept, so the list still ends with the unrestricted model.
func removeDuplicateModels(w *engine.World, models []model) (distinct []model) {
	for i, a := range models {
		isSame := func(b model) bool {
			return a.property == b.property && a.describe(w) == b.describe(w) &&
				slices.Equal(a.faultModel.Calls, b.faultModel.Calls) && slices.Equal(a.faultModel.Bounds, b.faultModel.Bounds)
		}
		if !slices.ContainsFunc(models[i+1:], isSame) {
			distinct = append(distinct, a)
		}
	}
	return distinct
}

// mainInvariant returns the invariant that a system is about, or else the first that it promises, or nil.
func mainInvariant(sys *engine.System) *engine.Property {
	if id := checkplan.MainInvariant(sys); id != "" {
		return Property(sys, id)
	}
	return nil
}

// propertyID returns the value of explore.Options.Property that selects m's property.
func (m model) propertyID() string {
	if m.property == nil {
		return "all"
	}
	return m.property.ID
}

// lowestUsefulBounds lowers the default bounds, for a smaller search from w. It allows only one more ballot, unless
// two elections are needed. Every other bound, such as the number of retries, is lowered by one. Bounds that the
// user has set stay as they are.
func lowestUsefulBounds(w *engine.World, bounds []engine.Bound) []engine.Bound {
	p := w.System().Protocol()
	needsTwoElections := checkplan.HasLeaders(p) && currentLeader(w) == "" // one for a leader, one for its rival

	bounds = slices.Clone(bounds)
	for rank, limit := range p.Limits {
		isDefaultBound := func(b engine.Bound) bool { return b.Default && b.Limit == limit.Name }
		i := slices.IndexFunc(bounds, isDefaultBound)
		if i < 0 {
			continue
		}

		limitsBallots := rank == 0 // by convention, a protocol declares that limit first
		switch {
		case limitsBallots && needsTwoElections:
			// One more ballot would be too few, so the bound stays.
		case limitsBallots:
			// A default bound is N = the ballots so far + the protocol's default allowance.
			allowance := limit.Default
			ballotsSoFar := bounds[i].N - allowance
			bounds[i].N = ballotsSoFar + 1
		default:
			bounds[i].N--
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

// withTwoRivals returns m restricted so that only two servers compete for the leadership. The current leader,
// if there is one, is one of them. The others own the first of the given timers. Without two such servers, it returns m.
func (m model) withTwoRivals(w *engine.World, elections []engine.Choice) model {
	const rivalCount = 2

	var rivals []engine.NodeID
	if leader := currentLeader(w); leader != "" {
		rivals = append(rivals, leader)
	}
	var candidates []engine.NodeID // the rivals that do not lead yet
	for _, timer := range elections {
		if len(rivals) < rivalCount && !slices.Contains(rivals, timer.From) {
			rivals = append(rivals, timer.From)
			candidates = append(candidates, timer.From)
		}
	}
	if len(rivals) < rivalCount {
		return m
	}

	// All servers run the same code, so any election timer shows their role and the kind of that timer.
	serverRole := w.System().Role(elections[0].From).ID
	electionTimerKind := elections[0].Kind

	// Only the candidates may start an election, and clients talk only to the rivals.
	m.candidates = candidates
	m.rivals = rivals
	m.faultModel.Never = slices.Concat(m.faultModel.Never, banTimerExcept(w.System(), serverRole, electionTimerKind, candidates))
	m.faultModel.Calls = routeInTurn(w.System(), m.faultModel.Calls, rivals)
	return m
}

// banTimerExcept forbids a kind of timer on all nodes with the given role, except on the allowed ones.
func banTimerExcept(sys *engine.System, role, timerKind string, allowed []engine.NodeID) (bans []engine.Ban) {
	for _, n := range sys.Nodes() {
		if n.Role == role && !slices.Contains(allowed, n.ID) {
			bans = append(bans, engine.Ban{Choice: engine.Choice{Verb: engine.FireTimer, From: n.ID, Kind: timerKind}})
		}
	}
	return bans
}

// routeInTurn returns the calls, addressed to the servers round-robin. A call that names its server keeps it.
func routeInTurn(sys *engine.System, calls []engine.Choice, servers []engine.NodeID) []engine.Choice {
	routed := slices.Clone(calls)
	for i, call := range calls {
		server := servers[i%len(servers)]

		// Routes returns a copy of the call for each possible server, or nothing if the call already names one.
		for _, route := range sys.Routes(call) {
			if _, via := route.SplitVia(); via == server {
				routed[i] = route
			}
		}
	}
	return routed
}

// withRivalsSeparated returns m without messages between the two rivals for the leadership. They then compete
// only through the other servers, where their quorums overlap. Without rivals or a third server, it returns m.
func (m model) withRivalsSeparated(w *engine.World) model {
	if m.rivals == nil {
		return m
	}

	sys := w.System()
	if len(peersOf(sys, m.rivals[0])) <= len(m.rivals) {
		return m
	}

	m.areRivalsSeparated = true
	m.faultModel.Never = slices.Concat(m.faultModel.Never, banMessagesBetweenHosts(sys, m.rivals[0], m.rivals[1]))
	return m
}

// banMessagesBetweenHosts forbids all deliveries between the hosts of two nodes, in both directions. A host may
// run several nodes.
func banMessagesBetweenHosts(sys *engine.System, first, second engine.NodeID) (bans []engine.Ban) {
	for _, a := range sys.NodesOn(sys.HostOf(first)) {
		for _, b := range sys.NodesOn(sys.HostOf(second)) {
			bans = append(bans,
				engine.Ban{Choice: engine.Choice{Verb: engine.DeliverMsg, From: a, To: b}},
				engine.Ban{Choice: engine.Choice{Verb: engine.DeliverMsg, From: b, To: a}})
		}
	}
	return bans
}

// electionTimers returns the armed timers with which nodes try to become the leader. Protocols do not mark
// these timers, but each starts a ballot, so they are the ones that a limit of zero ballots disables.
func electionTimers(w *engine.World) (timers []engine.Choice) {
	p := w.System().Protocol()
	if !checkplan.HasBallots(p) {
		return nil
	}

	ballotLimit := p.Limits[0].Name // by convention, a protocol declares that limit first
	zeroBallots := &engine.Menu{Bounds: []engine.Bound{{Limit: ballotLimit, N: 0}}}
	enabledWithoutBallots := w.Enabled(zeroBallots, nil)

	noLimits := &engine.Menu{} // every armed timer may fire
	for _, c := range w.Enabled(noLimits, nil) {
		isTimerOfPossibleLeader := c.Verb == engine.FireTimer && w.System().Role(c.From).Leads != nil
		startsBallot := !slices.Contains(enabledWithoutBallots, c)
		if isTimerOfPossibleLeader && startsBallot {
			timers = append(timers, c)
		}
	}
	return timers
}

// describe returns the size of the model in words, such as "2 requests (put, get) and no crash". The phrase is part
// of a one-line verdict, so the only limit that it names is that on ballots. The answer's notes list the others.
func (m model) describe(w *engine.World) string {
	parts := []string{m.describeRequests(w)}

	p := w.System().Protocol()
	for _, b := range m.faultModel.Bounds {
		ballotLimit := p.Limits[0].Name // by convention, a protocol declares that limit first
		if b.Limit == ballotLimit {
			parts = append(parts, formatLimit(b.Limit, b.N))
		}
	}

	// A small model restricts the competition for the leadership: "elections only by B", "A cut off from B".
	if m.majorities != "" {
		parts = append(parts, phrase(string(m.majorities), p.NodeName(m.rivals[0]), p.NodeName(m.rivals[1])))
	} else if m.candidates != nil {
		parts = append(parts, phrase("only-candidates", prose.JoinFunc(m.candidates, " or ", p.NodeName)))
	}
	if m.areRivalsSeparated {
		parts = append(parts, phrase("separated", p.NodeName(m.rivals[0]), p.NodeName(m.rivals[1])))
	}

	// faultWords lists only the faults that may happen, so "no crash" has to be added here.
	if m.faultModel.Crashes == 0 {
		parts = append(parts, formatBudget(0, "crash"))
	}
	parts = append(parts, faultWords(m.faultModel, Network(w))...)
	return prose.List(parts)
}

// describeRequests counts the requests that are pending in w or still to be made, as in "2 requests (put, get)".
func (m model) describeRequests(w *engine.World) string {
	var names []string
	for _, op := range w.History().AllPending() {
		names = append(names, op.Name)
	}
	for _, call := range m.faultModel.Calls {
		names = append(names, call.Kind)
	}

	text := phrase("no-calls")
	if len(names) > 0 {
		text = prose.Count(len(names), "request", "requests")
	}
	hasRoomForNames := m.candidates == nil // a verdict that also lists candidates would not fit a small window
	switch kinds := slices.Compact(slices.Clone(names)); {
	case !hasRoomForNames:
	case len(kinds) == 1:
		text = prose.Count(len(names), kinds[0]+" request", kinds[0]+" requests")
	case len(kinds) > 1:
		text = phrase("requests", text, strings.Join(kinds, ", "))
	}
	if m.faultModel.InOrder && len(names) > 1 {
		text = phrase("in-turn", text)
	}
	return text
}
