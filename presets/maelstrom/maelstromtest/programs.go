// Package maelstromtest provides small Maelstrom programs for tests, both correct and buggy. They
// run as processes (Main) or in-process (Ask). Only tests import it.
package maelstromtest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
)

// node is the state of a running program.
type node struct {
	server   server
	id       string
	peers    []string
	values   []any                // the values received
	keys     map[string]any       // the local key-value store
	unacked  map[string]bool      // messages to resend, keyed by neighbor and value
	pending  map[int]func(fields) // by msg_id: handlers of pending responses
	counter  int                  // counter for request and generated IDs
	out, log []string
	ended    bool
	setUp    func(initialized func()) // if set, it runs before init is answered
	badInit  string                   // an invalid response to init, or "-" to exit
}

type fields = map[string]any

func (n *node) send(dest string, body fields) {
	b, err := json.Marshal(fields{"src": n.id, "dest": dest, "body": body})
	if err != nil {
		panic(err) // cannot happen: the body holds decoded JSON
	}
	n.out = append(n.out, string(b))
}

// call sends a request and runs then on the response.
func (n *node) call(service string, body fields, then func(fields)) {
	n.counter++
	body["msg_id"] = n.counter
	n.pending[n.counter] = then
	n.send(service, body)
}

// message is a request that a node has received.
type message struct {
	*node
	src  string
	body fields
}

func (m message) kind() string { return fmt.Sprint(m.body["type"]) }

func (m message) reply(kind string, with ...any) {
	body := fields{"type": kind, "in_reply_to": m.body["msg_id"]}
	for i := 0; i < len(with); i += 2 {
		body[with[i].(string)] = with[i+1]
	}
	m.send(m.src, body)
}

// server is the behaviour of a program. If it has a method onTick, that is called every 100 ms.
type server interface{ handle(m message) }

type ticker interface{ onTick() }

// idleTicker gives a server a timer that does nothing.
type idleTicker struct{ server }

func (idleTicker) onTick() {}

type handlerFunc func(m message)

func (f handlerFunc) handle(m message) { f(m) }

// servers maps the names of the programs that can be given a bug, as in raft/vote-twice, to their
// constructors.
var servers = map[string]func(n *node, bug string) server{
	"raft":            newRaft,
	"paxos":           newPaxos,
	"gossip":          newGossip,
	"kafka":           func(_ *node, bug string) server { return kafka{bug} },
	"txn":             func(_ *node, bug string) server { return txn{bug} },
	"saves":           newSaver,
	"tso":             newTimestampIDs,
	"ticking-counter": func(*node, string) server { return idleTicker{programs["counter"]} },
	"spins":           func(_ *node, request string) server { return idleTicker{spinner(request)} },
	"proxy":           func(_ *node, service string) server { return proxy(cmp.Or(service, "lin-kv")) },
}

// programs maps each program's name to its message handler. Comments name the planted bugs.
var programs = map[string]handlerFunc{
	"echo":        func(m message) { m.reply("echo_ok", "echo", m.body["echo"]) },
	"shout":       func(m message) { m.reply("echo_ok", "echo", strings.ToUpper(fmt.Sprint(m.body["echo"]))) }, // changes the text
	"ids":         func(m message) { m.counter++; m.reply("generate_ok", "id", fmt.Sprint(m.id, "-", m.counter)) },
	"same-ids":    func(m message) { m.counter++; m.reply("generate_ok", "id", m.counter) }, // omits the node's name
	"once":        func(m message) { onGossip(m, false) },                                   // never resends
	"again":       func(m message) { onGossip(m, true) },
	"own-copy":    func(m message) { m.send(m.src, m.applyToKeys(m.body)) }, // does not replicate
	"counter":     func(m message) { onFreshCounter(m, true) },
	"race":        func(m message) { onFreshCounter(m, false) }, // read and write instead of cas
	"stale":       func(m message) { onCounter(m, true) },       // trusts a plain read of seq-kv
	"majority":    func(m message) { onQuorumRegister(m, true) },
	"forgetful":   func(m message) { onQuorumRegister(m, false) }, // a read skips the write-back
	"ends":        func(m message) { m.log = append(m.log, "no such thing"); m.ended = true },
	"noise":       func(m message) { m.out = append(m.out, "hello"); m.reply("echo_ok", "echo", m.body["echo"]) },
	"logs":        onLoggedRequest,
	"mute":        func(message) {},
	"refuses":     func(m message) { m.reply("error", "code", 11) },
	"unaddressed": func(m message) { m.send(m.src, fields{"type": m.kind() + "_ok"}) }, // omits in_reply_to
	"null":        onNullKV,
	"wrong-way":   func(m message) { m.reply("echoed") },
}

// spinner returns a counter that, for requests of one type, retries the read of a missing key forever.
func spinner(request string) handlerFunc {
	return func(m message) {
		if m.kind() != request {
			m.reply(m.kind()+"_ok", "value", 1)
			return
		}
		m.call("seq-kv", fields{"type": "read", "key": "missing"}, func(fields) { spinner(request)(m) })
	}
}

// onGossip implements the broadcast and g-set workloads. With resend, values are resent until
// acknowledged.
func onGossip(m message, resend bool) {
	value := m.body["message"]
	if value == nil {
		value = m.body["element"]
	}
	switch m.kind() {
	case "read":
		m.reply("read_ok", "messages", append([]any{}, m.values...), "value", append([]any{}, m.values...))
		return
	case "heard":
		delete(m.unacked, fmt.Sprint(m.src, " ", value))
		return
	case "tell":
		if resend {
			m.send(m.src, fields{"type": "heard", "message": value})
		}
	}
	if !slices.Contains(m.values, value) {
		m.values = append(m.values, value)
		m.log = append(m.log, fmt.Sprintf(`synod {"values":%d}`, len(m.values)))
		for _, p := range m.peers {
			m.unacked[fmt.Sprint(p, " ", value)] = true
			if p != m.src {
				m.send(p, fields{"type": "tell", "message": value})
			}
		}
		delete(m.unacked, fmt.Sprint(m.src, " ", value))
	}
	if !resend {
		clear(m.unacked)
	}
	if m.kind() != "tell" {
		m.reply(m.kind() + "_ok")
	}
}

// hasTimer reports whether onTimer has anything to do.
func (n *node) hasTimer() bool {
	_, ticks := n.server.(ticker)
	return (ticks && n.id != "") || len(n.unacked) > 0
}

// onTimer gives the server a tick, and resends the unacknowledged values.
func (n *node) onTimer() {
	if t, ticks := n.server.(ticker); ticks {
		t.onTick()
	}
	for _, p := range n.peers {
		for _, v := range n.values {
			if n.unacked[fmt.Sprint(p, " ", v)] {
				n.send(p, fields{"type": "tell", "message": v})
			}
		}
	}
}

// applyRequest returns a key's value after a lin-kv request, and the reply. A missing key is nil.
func applyRequest(value any, request fields) (next any, reply fields) {
	reply = fields{"type": fmt.Sprint(request["type"], "_ok"), "in_reply_to": request["msg_id"]}
	switch {
	case request["type"] == "write":
		return request["value"], reply
	case value == nil:
		reply["type"], reply["code"] = "error", 20
	case request["type"] == "read":
		reply["value"] = value
	case value == request["from"]:
		return request["to"], reply
	default:
		reply["type"], reply["code"] = "error", 22
	}
	return value, reply
}

// applyToKeys applies a lin-kv request to the node's own store, and returns the reply.
func (n *node) applyToKeys(request fields) (reply fields) {
	key := fmt.Sprint(request["key"])
	n.keys[key], reply = applyRequest(n.keys[key], request)
	return reply
}

// onNullKV implements lin-kv for a single node, and reads a missing key as null.
func onNullKV(m message) {
	if m.kind() == "read" {
		m.reply("read_ok", "value", m.keys[fmt.Sprint(m.body["key"])])
		return
	}
	m.send(m.src, m.applyToKeys(m.body))
}

// toInt converts a number or its text, and returns 0 for anything else.
func toInt(v any) int {
	switch v := v.(type) {
	case float64:
		return int(v)
	case int:
		return v
	case string:
		n, _ := strconv.Atoi(v)
		return n
	}
	return 0
}

func (n *node) isMajority(count int) bool { return 2*count > len(n.peers)+1 }

// callAll sends a request to all nodes, including this one, and runs then on each response.
func (n *node) callAll(body fields, then func(fields)) {
	for _, p := range append([]string{n.id}, n.peers...) {
		n.call(p, maps.Clone(body), then)
	}
}

// versioned is a value with its timestamp and writer.
type versioned struct {
	n     float64
	by    string
	value any
}

func (v versioned) isNewerThan(b versioned) bool { return v.n > b.n || (v.n == b.n && v.by > b.by) }

func (v versioned) toBody(kind string) fields {
	return fields{"type": kind, "n": v.n, "by": v.by, "value": v.value}
}

func parseVersioned(b fields) versioned {
	n, _ := b["n"].(float64)
	return versioned{n, fmt.Sprint(b["by"]), b["value"]}
}

// onQuorumRegister implements one register with majority quorums, as in ABD.
func onQuorumRegister(m message, writesBack bool) {
	mine, _ := m.keys["register"].(versioned)
	switch m.kind() {
	case "get":
		m.reply("got", "n", mine.n, "by", mine.by, "value", mine.value)
	case "put":
		if s := parseVersioned(m.body); s.isNewerThan(mine) {
			m.keys["register"] = s
		}
		m.reply("kept")
	case "read":
		m.callMajority(fields{"type": "get"}, func(s versioned) {
			respond := func(versioned) {
				if s.n == 0 {
					m.reply("error", "code", 20, "text", "nothing yet")
					return
				}
				m.reply("read_ok", "value", s.value)
			}
			if !writesBack {
				respond(s)
				return
			}
			m.callMajority(s.toBody("put"), respond)
		})
	case "write":
		m.callMajority(fields{"type": "get"}, func(s versioned) {
			next := versioned{s.n + 1, m.id, m.body["value"]}
			m.callMajority(next.toBody("put"), func(versioned) { m.reply("write_ok") })
		})
	default:
		m.reply("error", "code", 10, "text", "only read and write")
	}
}

// callMajority sends a request to all nodes, including this one, and runs then on the newest value
// among the first majority of responses.
func (m message) callMajority(body fields, then func(versioned)) {
	var best versioned
	heard, need := 0, (len(m.peers)+1)/2+1
	m.callAll(body, func(a fields) {
		if s := parseVersioned(a); s.isNewerThan(best) {
			best = s
		}
		heard++
		if heard == need {
			then(best)
		}
	})
}

// proxy forwards each request to the service that it names, and relays the response.
type proxy string

func (service proxy) handle(m message) {
	id := m.body["msg_id"]
	body := fields{}
	maps.Copy(body, m.body)
	m.call(string(service), body, func(answer fields) {
		answer["in_reply_to"] = id
		m.send(m.src, answer)
	})
}

// onFreshCounter is onCounter with a unique write before each read, which brings the node's view of
// seq-kv up to date.
func onFreshCounter(m message, useCAS bool) {
	if m.kind() != "read" {
		onCounter(m, useCAS)
		return
	}
	m.call("seq-kv", fields{"type": "write", "key": m.id, "value": m.counter}, func(fields) { onCounter(m, useCAS) })
}

// onCounter keeps a sum in seq-kv. Without useCAS, concurrent adds can be lost.
func onCounter(m message, useCAS bool) {
	read := fields{"type": "read", "key": "sum"}
	if m.kind() == "read" {
		m.call("seq-kv", read, func(a fields) { m.reply("read_ok", "value", counterValue(a)) })
		return
	}
	m.call("seq-kv", read, func(a fields) {
		next := counterValue(a) + m.body["delta"].(float64)
		if !useCAS {
			m.call("seq-kv", fields{"type": "write", "key": "sum", "value": next}, func(fields) { m.reply("add_ok") })
			return
		}
		m.call("seq-kv", fields{"type": "cas", "key": "sum", "from": counterValue(a), "to": next, "create_if_not_exists": true}, func(a fields) {
			if a["type"] == "error" {
				onCounter(m, useCAS)
				return
			}
			m.reply("add_ok")
		})
	})
}

func counterValue(answer fields) float64 {
	n, _ := answer["value"].(float64) // 0 if the key does not exist
	return n
}

// handleLine processes one line of standard input.
func (n *node) handleLine(line string) {
	var all struct {
		Src  string
		Body fields
	}
	if err := json.Unmarshal([]byte(line), &all); err != nil {
		panic(err) // synod writes only valid lines
	}
	m := message{n, all.Src, all.Body}
	switch id, answers := m.body["in_reply_to"].(float64); {
	case m.kind() == "init" && n.badInit != "":
		n.out = append(n.out, n.badInit)
		n.ended = n.badInit == "-"
	case m.kind() == "init":
		n.id = fmt.Sprint(m.body["node_id"])
		for _, p := range m.body["node_ids"].([]any) {
			if p != n.id {
				n.peers = append(n.peers, fmt.Sprint(p))
			}
		}
		if n.setUp != nil {
			n.setUp(func() { m.reply("init_ok") })
			return
		}
		m.reply("init_ok")
	case m.kind() == "topology" && n.badInit != "":
	case m.kind() == "topology":
		n.peers = nil
		for _, p := range m.body["topology"].(fields)[n.id].([]any) {
			n.peers = append(n.peers, fmt.Sprint(p))
		}
		m.reply("topology_ok")
	case answers:
		if then := n.pending[int(id)]; then != nil {
			delete(n.pending, int(id))
			then(m.body)
		}
	default:
		n.server.handle(m)
	}
}

// newNode returns a node that runs the named program. Its server is nil if there is no such program.
func newNode(name string) *node {
	n := &node{keys: map[string]any{}, unacked: map[string]bool{}, pending: map[int]func(fields){}}
	n.badInit = map[string]string{"stillborn": "-", "greets": "hello"}[name]
	if base, bug, _ := strings.Cut(name, "/"); servers[base] != nil {
		n.server = servers[base](n, bug)
	} else if programs[name] != nil {
		n.server = programs[name]
	}
	return n
}
