package quorum

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/version"
)

// callOptions are the parsed arguments of a client call.
type callOptions struct {
	key, value string
	via        engine.NodeID // the coordinator; by default the first node of the key's initial preference list
	level      string        // the consistency level; empty means W or R
	blind      bool          // send the write without a causal context
}

// parseCall parses the arguments of put KEY VALUE, get KEY or delete KEY, followed by [via NODE]
// [at LEVEL] and, for writes, [blind]. The problem is empty if the call is valid.
func (s *settings) parseCall(name string, args []string) (o callOptions, problem string) {
	write := name != "get"
	o.key, args = args[0], args[1:]
	switch {
	case name == "put":
		o.value, args = args[0], args[1:]
	case write:
		o.value = version.Deleted
	}
	if name == "put" && (o.value == version.Nothing || o.value == version.Deleted) {
		return o, "'" + o.value + "' is a reserved word of the store; write another value"
	}

	args, via := engine.SplitVia(args)
	if via != "" {
		o.via, problem = via, s.validateVia(via)
	} else {
		o.via = s.primarySeats(o.key, s.start)[0].Node
	}

	for len(args) > 0 && problem == "" {
		switch {
		case len(args) == 1 && args[0] == "via":
			problem = s.validateVia("")
		case args[0] == "at" && len(args) > 1:
			o.level, problem = args[1], s.validateLevel(args[1], write)
		case args[0] == "at":
			problem = "at must name a consistency level; expected one of " + strings.Join(levels, ", ")
		case args[0] == "blind" && write:
			o.blind, args = true, args[1:]
			continue
		default:
			return o, "'" + args[0] + "' is not valid here; expected " + engine.Nearest(args[0], optionKeywords(write))
		}
		args = args[min(2, len(args)):]
	}
	return o, problem
}

// validateVia returns why a node cannot coordinate a request, or "".
func (s *settings) validateVia(id engine.NodeID) string {
	if slices.Contains(s.shape.Nodes, id) {
		return ""
	}
	return "via must name a node of the ring; expected " + engine.Nearest(string(id), prose.Strings(s.shape.Nodes))
}

func optionKeywords(write bool) []string {
	if write {
		return []string{"via", "at", "blind"}
	}
	return []string{"via", "at"}
}

// callValidator returns the Refuse hook for the client call with the given name.
func callValidator(name string) func(engine.Node, []string) string {
	return func(n engine.Node, args []string) string {
		_, problem := n.(client).parseCall(name, args)
		return problem
	}
}

// coordinators returns the nodes that a client may send a request to.
func coordinators(n engine.Node) []engine.NodeID { return n.(client).shape.Nodes }

func clientCalls() []engine.CallSpec {
	optional := func(words ...string) (args []engine.ArgSpec) {
		for _, w := range words {
			args = append(args, engine.ArgSpec{Name: w, Optional: true})
		}
		return args
	}
	key := engine.ArgSpec{Name: "key"}
	return []engine.CallSpec{
		{Name: "put", Args: append([]engine.ArgSpec{key, {Name: "value"}}, optional("via", "node", "at", "level", "blind")...),
			Help:   "write a value; via NODE picks the coordinator, at QUORUM a consistency level, at pw:2 explicit counts; blind omits the causal context",
			Refuse: callValidator("put"), Via: coordinators},
		{Name: "get", Args: append([]engine.ArgSpec{key}, optional("via", "node", "at", "level")...),
			Help:   "read a key; via NODE picks the coordinator; at QUORUM sets a consistency level, and at pr:2 a count",
			Refuse: callValidator("get"), Via: coordinators},
		{Name: "delete", Args: append([]engine.ArgSpec{key}, optional("via", "node", "at", "level", "blind")...),
			Help:   "delete a key; via, at and blind are as for put",
			Refuse: callValidator("delete"), Via: coordinators},
		{Name: "forget", Help: "reset the client: forget its causal context and its counters"},
	}
}

// operatorCalls declares the calls that an operator or a failure detector makes on a node.
func operatorCalls() []engine.CallSpec {
	node := engine.ArgSpec{Name: "node", Optional: true}
	several := []engine.ArgSpec{{Name: "node"}, node, node, node, node, node, node, node}
	return []engine.CallSpec{
		{Name: "suspect", Args: several, Help: "suspect that nodes are down", Refuse: validateSuspect},
		{Name: "trust", Args: several, Help: "stop suspecting nodes", Refuse: validateSuspect},
		{Name: "exchange", Args: several[:1], Help: "compare Merkle trees with another replica (anti-entropy)", Refuse: validateExchange},
		{Name: "join", Help: "join the ring", Refuse: validateJoin},
		{Name: "leave", Help: "leave the ring", Refuse: validateLeave},
	}
}

// validateSuspect returns why a suspect or trust call is invalid, or "".
func validateSuspect(n engine.Node, args []string) string {
	r := n.(replica)
	if !r.tracksFailures() {
		return "suspicion has no effect with stand-in: none; expected stand-in: fallback or hint"
	}
	for _, a := range args {
		if !slices.Contains(r.shape.Nodes, engine.NodeID(a)) {
			return "there is no node '" + a + "'; expected " + engine.Nearest(a, prose.Strings(r.shape.Nodes))
		}
	}
	return ""
}

func validateExchange(n engine.Node, args []string) string {
	r := n.(replica)
	if peer := engine.NodeID(args[0]); peer == r.id || !slices.Contains(r.shape.Nodes, peer) {
		return "'" + args[0] + "' is not another node; expected " + engine.Nearest(args[0], prose.Strings(r.view.without(r.id).members))
	}
	return ""
}

func validateJoin(n engine.Node, _ []string) string {
	switch r := n.(replica); {
	case r.view.has(r.id):
		return string(r.id) + " is already in the ring"
	case r.change.isPending():
		return string(r.id) + " is joining"
	}
	return ""
}

func validateLeave(n engine.Node, _ []string) string {
	switch r := n.(replica); {
	case !r.view.has(r.id):
		return string(r.id) + " is not in the ring"
	case r.change.isPending():
		return string(r.id) + " is leaving"
	case len(r.view.members) <= r.n:
		return "a key needs n = " + strconv.Itoa(r.n) + " nodes, and the ring has no more than that"
	}
	return ""
}

// onCall runs an operator call. The call returns at once; any work that it starts continues through
// messages.
func (r replica) onCall(op engine.Op, fx *engine.Effects) replica {
	switch op.Name {
	case "exchange":
		r.startExchange(op.ID, engine.NodeID(op.Args[0]), fx)
	case "join":
		r = r.join(op.ID, fx)
	case "leave":
		r = r.leave(fx)
	default:
		r = r.onSuspectOrTrust(op, fx)
	}
	fx.Return(op.ID, engine.OK, "", "")
	return r
}

// onSuspectOrTrust marks the nodes in a suspect call as down, or those in a trust call as up.
func (r replica) onSuspectOrTrust(op engine.Op, fx *engine.Effects) replica {
	for _, a := range op.Args {
		if op.Name == "suspect" {
			r = r.suspect([]engine.NodeID{engine.NodeID(a)}, "told-down", fx)
		} else {
			r = r.trust(engine.NodeID(a))
			fx.Why("told-up", a)
		}
	}
	return r
}
