package sim

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/declare"
)

// request is the call that an idle client makes when its think time is over.
type request struct {
	choice engine.Choice
	due    time.Duration
	random int
	last   *engine.Op // the operation after which the think time began
	ready  bool       // it is the client's turn and there is a leader, so the think time runs
	isHeld bool       // it would be ready, but waits for its part in an opening
}

// defaultThinkTicks is the think time of a workload that declares none.
var defaultThinkTicks = [2]int{3, 20}

// noteReturns updates lastOps with the operations that have returned after the operation since.
func (sc *schedule) noteReturns(since *engine.Op) {
	history := sc.world.History()
	if last := history.Last(); last == nil || (since != nil && last.ID == since.ID) {
		return
	}
	latest := map[engine.NodeID]*engine.Op{}
	for op := range history.Recent() {
		if since != nil && op.ID == since.ID {
			break
		}
		if op.Outcome != engine.Pending && latest[op.Client] == nil {
			latest[op.Client] = op
		}
	}
	for client, op := range sc.lastOps {
		latest[client] = cmp.Or(latest[client], op)
	}
	sc.lastOps = latest
}

// scheduleRequests schedules the next request of each idle client. previous are the requests that were
// scheduled before the last step.
func (sc *schedule) scheduleRequests(previous []request) {
	w, sys := sc.world, sc.world.System()
	for _, n := range sys.Nodes() {
		workload := workloadOf(sys.Protocol(), sys.Role(n.ID))
		isIdleClient := workload.Next != nil && w.Up(n.ID) && w.History().Pending(n.ID) == nil
		if !isIdleClient {
			continue
		}

		r := sc.planNextRequest(n.ID, workload, previous)
		r.choice = sc.nextCall(n.ID, r.random, 0)
		if hasCall := r.choice.Kind != ""; hasCall && w.Legal(r.choice) == nil {
			sc.requests = append(sc.requests, r)
		}
	}
}

// planNextRequest returns an idle client's next request, which is due after a random think time. The caller fills in
// the operation and its arguments. previous are the requests that were planned before the last step.
func (sc *schedule) planNextRequest(client engine.NodeID, workload engine.Workload, previous []request) request {
	lastOp := sc.lastOps[client]
	isReady := sc.isReady(client, workload) // false while the client waits for its turn or for a leader

	opening := sc.findOpening(client)
	if opening != nil && opening.JoinsNow != nil && opening.JoinsNow(sc.world, client) {
		return request{choice: engine.Choice{From: client}, last: lastOp, ready: true, due: sc.now}
	}

	isPaced := opening.IsPacing(sc.world)
	isHeld := isReady && isPaced && opening.WaitsNow(sc.world, client)
	isReady = isReady && !isHeld

	// Keep the client's earlier plan if its situation is the same. Otherwise every step would restart the think time.
	for _, planned := range previous {
		if planned.choice.From == client && planned.last == lastOp && planned.ready == isReady {
			return planned
		}
	}

	sc.seedNext(eventSeries{verb: engine.CallOp, from: client})
	thinkTime := sc.drawTicks(cmp.Or(workload.Think, defaultThinkTicks))
	if isPaced {
		thinkTime = latencyOf(sc.timing)
	}

	// The workload chooses the operation with this number. Its 31 bits fit an int on every platform.
	callSeed := int(sc.random.Uint64() >> (64 - 31))
	return request{
		choice: engine.Choice{From: client},
		last:   lastOp,
		ready:  isReady,
		isHeld: isHeld,
		due:    sc.now + thinkTime,
		random: callSeed,
	}
}

// isReady reports whether an idle node may issue its request without the user.
func (sc *schedule) isReady(node engine.NodeID, workload engine.Workload) bool {
	sys := sc.world.System()
	if sys.Role(node).Client && electsLeader(sys) && !hasLeader(sc.world) {
		return false
	}
	if declare.RoleOf(sys, node).IsIndependent {
		return true
	}
	return workload.KeepsTurn == nil || sc.whoseTurn(sys.Role(node), workload) == node
}

// electsLeader reports whether the nodes are known to elect a leader. External programs need not.
func electsLeader(sys *engine.System) bool {
	return !sys.Protocol().Outside && slices.ContainsFunc(sys.Nodes(), func(n engine.NodeSpec) bool { return sys.Role(n.ID).Leads != nil })
}

// whoseTurn returns the node of a role that issues the next request, or "" while one of them waits
// for a response. The turn passes in the order of the nodes, and skips those that are down.
func (sc *schedule) whoseTurn(role *engine.Role, workload engine.Workload) engine.NodeID {
	w := sc.world
	var nodes []engine.NodeID
	var last *engine.Op
	for _, n := range w.System().Nodes() {
		if n.Role != role.ID || !w.Up(n.ID) {
			continue
		}
		if w.History().Pending(n.ID) != nil {
			return ""
		}
		nodes = append(nodes, n.ID)
		if op := sc.lastOps[n.ID]; op != nil && (last == nil || op.ReturnIndex() > last.ReturnIndex()) {
			last = op
		}
	}
	switch {
	case last == nil:
		return nodes[0]
	case workload.KeepsTurn(last):
		return last.Client
	}
	return nodes[(slices.Index(nodes, last.Client)+1)%len(nodes)]
}

// nextCall returns the request of a node's workload, whose Kind is "" if there is none. Its value is
// fresh if ahead other operations are called first.
func (sc *schedule) nextCall(node engine.NodeID, random, ahead int) engine.Choice {
	w, sys := sc.world, sc.world.System()
	turn := engine.Turn{World: w, Node: node, Last: sc.lastOps[node], Value: freshValue(w, w.History().Len()+ahead), Random: random}
	return toCall(node, workloadOf(sys.Protocol(), sys.Role(node)).Next(turn))
}

// Requests returns the next request of each idle client. Each is built as if the requests before it in the list
// had been made, so that no two write the same value.
func (s *Sim) Requests() (calls []engine.Choice) {
	sc := s.scheduleAtCursor()
	for callsAhead, r := range sc.requests {
		client := r.choice.From
		calls = append(calls, sc.nextCall(client, r.random, callsAhead))
	}
	return calls
}

func toCall(node engine.NodeID, line string) engine.Choice {
	name, args, _ := strings.Cut(line, " ")
	return engine.Choice{Verb: engine.CallOp, From: node, Kind: name, Key: args}
}

// values are the words that clients write. None has more than four letters, so that they fit on
// cards and labels.
var values = strings.Fields(`pear fig tea rice soup milk jam kiwi plum nut egg pie bun ham cod oat yam pea rye corn
	lime leek kale bean beet cake chip crab date dill feta fish flan kelp lamb loaf malt mint miso naan okra pita
	sage salt soda soy stew taco tart tofu tuna udon wrap brie cola`)

// freshValue returns a value for the operation with index n. Once the words run out, it ends in the
// number of the pass through them. So does a word that the scenario or the user has already used.
func freshValue(w *engine.World, n int) string {
	value, pass := values[n%len(values)], 1+n/len(values)
	mentions := func(line string) bool { return strings.Contains(line, value) }
	isUsed := func(op *engine.Op) bool { return slices.Contains(op.Args, value) }
	if pass > 1 || slices.ContainsFunc(w.History().Ops(), isUsed) || slices.ContainsFunc(w.System().Config().Start, mentions) {
		return value + strconv.Itoa(pass)
	}
	return value
}

// workloadOf returns the workload of a role. If the protocol declares none at all, its client roles
// call their operations at random; without such roles, every role with operations does.
func workloadOf(p *engine.Protocol, role *engine.Role) engine.Workload {
	hasClients := false
	for i := range p.Roles {
		r := &p.Roles[i]
		if r.Workload.Next != nil {
			return role.Workload
		}
		hasClients = hasClients || (r.Client && len(r.Calls) > 0)
	}
	if len(role.Calls) == 0 || (hasClients && !role.Client) {
		return engine.Workload{}
	}
	return engine.Workload{Think: role.Workload.Think, Next: randomRequest}
}

// randomRequest returns a legal call of one of the node's operations, or "". It tries words as
// arguments, and then numbers.
func randomRequest(t engine.Turn) string {
	specs := t.World.System().Role(t.Node).Calls
	number := strconv.Itoa(t.World.History().Len() + 1)
	for i := range specs {
		spec := &specs[(t.Random%len(specs)+i)%len(specs)]
		for _, line := range [...]string{fillArgs(spec, "x", t.Value), fillArgs(spec, "1", number)} {
			if t.World.Legal(toCall(t.Node, line)) == nil {
				return line
			}
		}
	}
	return ""
}

// fillArgs returns a call of the operation with its required arguments.
func fillArgs(spec *engine.CallSpec, key, value string) string {
	line := spec.Name
	for _, arg := range spec.Args {
		switch {
		case arg.Optional:
		case arg.Name == "key":
			line += " " + key
		default:
			line += " " + value
		}
	}
	return line
}
