package maelstrom

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/vocabulary"
)

// Name is the protocol's name in files.
const Name = "own"

// controlClient is the sender of init, topology and side queries.
const controlClient = "c0"

// timerName is the name of every program's only timer.
const timerName = "time"

const rules = `
[log]
args: phrase
name: what the program writes to standard error
why: {node} wrote: {1}

[timer]
args: phrase
name: what the program sends when time passes
did: Time passes on {node}, and it sends {1}.

[leads]
args: phrase
name: the program reports the role of a leader
why: {node} now reports {1}.
headline: {node} becomes {1}.
reason: Its program reports this role on standard error.
mark: leader
`

const terms = `
source: github.com/jepsen-io/maelstrom, doc/protocol.md
role client: Sends one request at a time to one node, and waits for the reply.
role node: A program that reads messages from standard input and writes messages to standard output.
role service: A store or timestamp oracle that Maelstrom provides to programs. seq-kv and lww-kv may return stale values.
source: of this program
word quiet: No message is in flight, no link is cut, and no program has a timer pending.
word calm period: Ten seconds without faults, after which every node is read. It runs in a side branch, so the run does not notice it.
`

// Protocol returns the protocol. ask returns the source of the programs' responses, given those
// that a file has recorded. If ask is nil, only recorded steps can be played.
func Protocol(ask func(*Memory) Programs) *engine.Protocol {
	return &engine.Protocol{
		Name: Name, Title: "Your own programs, written for Maelstrom", Outside: true,
		Rules: engine.MustRules(rules), Terms: vocabulary.MustTerms(terms),
		About: "The nodes are programs that synod own starts. Without them, a recording plays as far as it was recorded.",
		Params: []engine.Param{
			{Name: "nodes", Singular: "node", Help: "the number of programs: n0, n1 and so on", Default: "3", Min: 1, Max: 25},
			{Name: "clients", Singular: "client", Help: "the number of clients; c1 sends to n0, c2 to n1 and so on",
				Default: "2", Min: 1, Max: 25},
			{Name: "servers", Help: "the node that each client sends to, if that differs: n2-n0 for c1 to n2 and c2 to n0",
				Kind: engine.Word, Default: inTurn},
			{Name: "workload", Help: "the requests of clients, and the properties to check",
				Kind: engine.Word, Default: "broadcast", Choices: Workloads()},
			{Name: "topology", Help: "the neighbours that broadcast nodes are given",
				Kind: engine.Word, Default: "total", Choices: topologies},
			{Name: "service", Help: "the service that the programs may use", Kind: engine.Word, Default: "none",
				Choices: slices.Concat([]string{"none"}, services, []string{"all"})},
			{Name: "isolation", Help: "the isolation level of txn-rw-register", Kind: engine.Word, Default: "read-committed",
				Choices: []string{"read-committed", "read-uncommitted"}},
			{Name: "timeouts", Help: "clients may give up on a request", Kind: engine.Bool, Default: "false"},
			{Name: "revision", Help: "the version of this model: synod own writes 2, and 1 replays older recordings",
				Default: "1", Min: 1, Max: 2},
		},
		Roles: []engine.Role{
			{ID: "client", Plural: "clients", Client: true, Calls: allCallSpecs(), Workload: engine.Workload{Next: nextRequest},
				Timers: []engine.TimerSpec{{Name: timeoutTimer, Timeout: true,
					Help: "the client gives up; its request may still take effect"}}},
			{ID: "node", Plural: "nodes", Column: 1, Peers: true, Hub: true, Leads: reportsLeading,
				Timers: []engine.TimerSpec{{Name: timerName,
					Help: "time passes until the program sends a message, for at most ten seconds"}}},
			{ID: "service", Plural: "services", Column: 2, Client: true,
				Timers: []engine.TimerSpec{{Name: refreshTimerPrefix + engine.AnyNode, Help: engine.AnyNode + " sees the latest writes"}}},
		},
		Facts: []engine.FactKind{
			{ID: "ended", Glyph: "✗", Milestone: true, Says: "{node} exited: {value}"},
			{ID: "noise", Glyph: "!", Milestone: true, Says: "malformed output: {value}"},
			{ID: "otherwise", Glyph: "≠", Milestone: true,
				Says: "{node} responds differently than before: {value}. The run continues with the new response"},
		},
		Build: func(cfg engine.Config) (engine.Setup, error) { return buildSetup(cfg, ask) },
	}
}

// allCallSpecs returns the operations of all workloads. A client refuses those of other workloads
// than its own.
func allCallSpecs() (all []engine.CallSpec) {
	for _, l := range allWorkloads(options{}) {
		for _, o := range l.ops {
			i := slices.IndexFunc(all, func(c engine.CallSpec) bool { return c.Name == o.name })
			if i < 0 {
				i = len(all)
				all = append(all, engine.CallSpec{Name: o.name, Help: o.help, Refuse: callValidator(o.name)})
			}
			for n, name := range o.fields {
				if n == len(all[i].Args) {
					all[i].Args = append(all[i].Args,
						engine.ArgSpec{Name: name, Optional: o.name == "read" || n >= len(o.fields)-o.optional})
				}
			}
		}
	}
	return all
}

// callValidator returns the Refuse function of an operation, which checks a call against the
// client's workload.
func callValidator(name string) func(engine.Node, []string) string {
	return func(n engine.Node, args []string) string {
		c, ok := n.(client)
		if !ok {
			return "it is not a client"
		}
		switch o := c.workload.findOperation(name); {
		case o == nil:
			return fmt.Sprintf("the workload %s has no operation %s", c.workload.name, name)
		case len(args) > len(o.fields) || len(args) < len(o.fields)-o.optional:
			return fmt.Sprintf("%s takes %d arguments in the workload %s", name, len(o.fields), c.workload.name)
		case o.checkArgs != nil:
			return o.checkArgs(args)
		}
		return ""
	}
}

func buildSetup(cfg engine.Config, ask func(*Memory) Programs) (engine.Setup, error) {
	s := engine.Setup{Notation: formatForDisplay, Status: describeRivalLeaders}
	known, err := NewMemory(cfg.Heard)
	if err != nil {
		return s, err
	}
	programs := Programs(recordedPrograms{known})
	if ask != nil {
		programs = ask(known)
	}
	o := options{legacy: cfg.Int("revision") == 1, timeouts: cfg.Bool("timeouts"),
		allowDirtyReads: cfg.Word("isolation") == "read-uncommitted"}
	load := findWorkload(cfg.Word("workload"), o)
	nodes := make([]engine.NodeID, cfg.Int("nodes"))
	for i := range nodes {
		nodes[i] = engine.NodeID(fmt.Sprint("n", i))
	}
	servers, err := assignServers(cfg.Word("servers"), cfg.Int("clients"), nodes)
	if err != nil {
		return s, err
	}
	for i, server := range servers {
		id := engine.NodeID(fmt.Sprint("c", i+1))
		s.Nodes = append(s.Nodes, engine.NodeSpec{ID: id, Role: "client", Node: client{workload: load, options: o, server: server}})
	}
	provided, peers := buildServices(cfg.Word("service"), o), slices.Clone(nodes)
	for _, n := range slices.Concat(s.Nodes, provided) {
		peers = append(peers, n.ID)
	}
	for _, id := range nodes {
		p := program{programs: programs, at: initialPlace(id), id: id, workload: load, legacy: o.legacy, peers: peers}
		p.init = encodePacket(controlClient, id, newBody("init", map[string]any{"msg_id": 1, "node_id": id, "node_ids": nodes}))
		if load.name == "broadcast" {
			p.init += "\n" + encodePacket(controlClient, id,
				newBody("topology", map[string]any{"msg_id": 2, "topology": buildTopology(cfg.Word("topology"), nodes)}))
		}
		s.Nodes = append(s.Nodes, engine.NodeSpec{ID: id, Role: "node", Begins: true, Node: p})
	}
	s.Nodes, s.Properties = append(s.Nodes, provided...), buildProperties(load, o)
	if users, ok := programs.(FileUsers); ok {
		s.Properties = withoutVerdictOnLeftovers(s.Properties, users, cfg)
	}
	return s, nil
}

// inTurn is the value of the parameter servers with which c1 sends to n0, c2 to n1 and so on.
const inTurn = "in-turn"

// assignServers returns the node of each client. Those that the setting does not list get theirs in
// turn.
func assignServers(setting string, clients int, nodes []engine.NodeID) ([]engine.NodeID, error) {
	var listed []string
	if setting != inTurn {
		listed = strings.Split(setting, "-")
	}
	servers := make([]engine.NodeID, clients)
	for i := range servers {
		servers[i] = nodes[i%len(nodes)]
		if i < len(listed) {
			servers[i] = engine.NodeID(listed[i])
		}
		if !slices.Contains(nodes, servers[i]) {
			return nil, fmt.Errorf("servers names '%s'; expected nodes from n0 to %s, joined by hyphens", servers[i], nodes[len(nodes)-1])
		}
	}
	return servers, nil
}

// buildProperties returns the properties of a workload. The first is the one that it is about.
func buildProperties(load *workload, o options) []engine.Property {
	all := load.properties
	switch {
	case load.valueField != "":
		all = slices.Insert(all, 0, keptProperty(load, o))
	case load.final != nil:
		all = append(all, keptProperty(load, o))
	}
	return append(all, runsProperty, speaksProperty, answersProperty)
}
