package sim

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"synod/engine"
)

// request is the call that an idle client makes when its think time is over.
type request struct {
	choice engine.Choice
	due    time.Duration
	random int
	last   *engine.Op // the operation after which the think time began
}

// defaultThinkTicks is the think time of a workload that declares none.
var defaultThinkTicks = [2]int{3, 20}

// noteReturns updates lastOps with the operations that have returned after the operation since.
func (sc *schedule) noteReturns(since *engine.Op) {
	history := sc.world.History()
	if last := history.Last(); last == nil || since != nil && last.ID == since.ID {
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

// scheduleRequests gives each idle client its next request. One that was already thinking keeps its
// due time.
func (sc *schedule) scheduleRequests(before []request) {
	w, sys := sc.world, sc.world.System()
	for _, n := range sys.Nodes() {
		workload := workloadOf(sys.Protocol(), sys.Role(n.ID))
		if workload.Next == nil || !w.Up(n.ID) || w.History().Pending(n.ID) != nil {
			continue
		}
		r := request{last: sc.lastOps[n.ID]}
		if i := slices.IndexFunc(before, func(o request) bool { return o.choice.From == n.ID && o.last == r.last }); i >= 0 {
			r = before[i]
		} else {
			r.due, r.random = sc.now+sc.drawTicks(cmp.Or(workload.Think, defaultThinkTicks)), int(sc.random.Uint64()>>33)
		}
		r.choice = sc.nextCall(n.ID, r.random, 0)
		if r.choice.Kind != "" && w.Legal(r.choice) == nil {
			sc.requests = append(sc.requests, r)
		}
	}
}

// nextCall returns the request of a node's workload, whose Kind is "" if there is none. Its value is
// fresh if ahead other operations are called first.
func (sc *schedule) nextCall(node engine.NodeID, random, ahead int) engine.Choice {
	w, sys := sc.world, sc.world.System()
	turn := engine.Turn{World: w, Node: node, Last: sc.lastOps[node], Value: freshValue(w, w.History().Len()+ahead), Random: random}
	return toCall(node, workloadOf(sys.Protocol(), sys.Role(node)).Next(turn))
}

// Requests returns the next request of each idle client, with a different value in each.
func (s *Sim) Requests() (calls []engine.Choice) {
	sc := s.sync()
	for i, r := range sc.requests {
		calls = append(calls, sc.nextCall(r.choice.From, r.random, i))
	}
	return calls
}

func toCall(node engine.NodeID, line string) engine.Choice {
	name, args, _ := strings.Cut(line, " ")
	return engine.Choice{Verb: engine.CallOp, From: node, Kind: name, Key: args}
}

var values = strings.Fields("pear fig tea rice soup milk jam kiwi plum nut egg pie")

// freshValue returns a value for the operation with index n. It ends in the operation's number,
// except for the first few, unless the scenario or the user has already used the word.
func freshValue(w *engine.World, n int) string {
	value := values[n%len(values)]
	mentions := func(line string) bool { return strings.Contains(line, value) }
	isUsed := func(op *engine.Op) bool { return slices.Contains(op.Args, value) }
	if n >= len(values) || slices.ContainsFunc(w.History().Ops(), isUsed) || slices.ContainsFunc(w.System().Config().Start, mentions) {
		return value + strconv.Itoa(n+1)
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
		hasClients = hasClients || r.Client && len(r.Calls) > 0
	}
	if len(role.Calls) == 0 || hasClients && !role.Client {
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
