package starter

import (
	"fmt"
	"maps"
	"slices"

	"synod/engine"
	"synod/engine/history"
)

// Register returns a register on two servers. The primary orders the requests and answers each once
// the backup has acknowledged it. The backup takes over when it suspects the primary.
func Register() *engine.Protocol {
	return &engine.Protocol{
		Name: "register", Title: "A primary-backup register", Build: build, Rules: engine.MustRules(rules),
		Params: []engine.Param{{Name: "clients", Help: "number of clients", Default: "2", Min: 1, Max: 4}},
		Roles: []engine.Role{{
			ID: "client", Plural: "clients", Client: true,
			Calls: []engine.CallSpec{
				declareCall("write", "write the register", engine.ArgSpec{Name: "value"}),
				declareCall("read", "read the register"),
			},
			Timers:   []engine.TimerSpec{{Name: "timeout", Help: "give up; the request may still take effect"}},
			Workload: engine.Workload{Next: nextRequest},
		}, {
			ID: "server", Plural: "servers", Column: 1, Peers: true,
			Leads:    func(n engine.Node) bool { return n.(server).primary },
			Timers:   []engine.TimerSpec{{Name: "suspect", Help: "take over from the primary", Ticks: [2]int{30, 40}, Bar: true}},
			Suspends: hearsPrimary,
		}},
		Kinds: []engine.Kind{
			{ID: "write", Name: "Write"}, {ID: "read", Name: "Read"}, {ID: "copy", Name: "Copy"},
			{ID: "ack", Name: "Ack"}, {ID: "done", Name: "Done"}, {ID: "refused", Name: "Refused"},
		},
	}
}

// declareCall returns an operation whose arguments may be followed by "via SERVER".
func declareCall(name, help string, args ...engine.ArgSpec) engine.CallSpec {
	return engine.CallSpec{
		Name: name, Help: help,
		Args: slices.Concat(args, []engine.ArgSpec{{Name: "via", Optional: true}, {Name: "server", Optional: true}}),
		Via:  func(engine.Node) []engine.NodeID { return servers },
		Refuse: func(_ engine.Node, given []string) string {
			rest, via := engine.SplitVia(given[len(args):])
			if len(rest) == 0 && (via == "" || slices.Contains(servers, via)) {
				return ""
			}
			return "expected via S1 or via S2"
		},
	}
}

const rules = `
[confirm-reads switch]
name: confirm each read with the backup
did: {node} sends its value to the backup before it answers the read.
why: The backup may have taken over and accepted a newer write.
off: The primary answers a read from its own copy at once.

[take-over]
name: take over
did: {node} suspects the primary and takes over.
why: It acknowledges no more copies, so the old primary cannot complete another request.
headline: {node} takes over as the primary.`

var servers = []engine.NodeID{"S1", "S2"}

func build(cfg engine.Config) (engine.Setup, error) {
	s := engine.Setup{Properties: []engine.Property{history.LIN(history.Register)}}
	for i := range cfg.Int("clients") {
		s.Nodes = append(s.Nodes, engine.NodeSpec{ID: engine.NodeID(fmt.Sprint("c", i+1)), Role: "client", Node: client{}})
	}
	primary := server{primary: true, backup: "S2", value: "nothing", confirmsReads: cfg.On("confirm-reads")}
	s.Nodes = append(s.Nodes,
		engine.NodeSpec{ID: "S1", Role: "server", Node: primary},
		engine.NodeSpec{ID: "S2", Role: "server", Node: server{value: "nothing"}, Arm: []string{"suspect"}})
	return s, nil
}

// nextRequest is the workload of a running cluster: each client writes and reads in turn.
func nextRequest(t engine.Turn) string {
	if t.Last != nil && t.Last.Name == "write" {
		return "read" + t.Via(servers)
	}
	return "write " + t.Value + t.Via(servers)
}

// hearsPrimary replaces heartbeats in a running cluster. The model checker ignores it, and lets
// the backup suspect the primary at any time.
func hearsPrimary(w *engine.World, backup engine.NodeID, _ string) bool {
	return w.Up("S1") && w.Connected("S1", backup)
}

// message is the body of every message. Its Kind, Key and Text must describe it completely.
type message struct {
	kind    string
	client  engine.NodeID
	request int // the client's number for the request
	version int // in a copy, the number of writes so far
	value   string
}

func (m message) Kind() string { return m.kind }
func (m message) Key() string  { return fmt.Sprintf("%s.%d", m.client, m.request) }

func (m message) Text() string {
	if m.kind == "copy" {
		return fmt.Sprintf("v%d %s", m.version, m.value)
	}
	return m.value
}

// Chip labels a message in the network view. Without it, the label is its kind, key and text.
func (m message) Chip() engine.Chip {
	return engine.Chip{Details: []string{m.Text()}, Denied: m.kind == "refused"}
}

// reply returns a message about the same request.
func (m message) reply(kind, value string) message {
	return message{kind: kind, client: m.client, request: m.request, value: value}
}

type client struct {
	op      string // the ID of the pending operation, or ""
	request int    // the number of the latest request
}

func (c client) AppendTo(b []byte) []byte { return engine.AppendState(b, c) }
func (c client) Fields() []engine.Field   { return nil }

// Card is what the network view shows of a node. Without it, the view lists the Fields.
func (c client) Card() engine.Card {
	return engine.Card{Width: 20, Rows: []engine.Row{{Value: engine.Request{Writes: []string{"write"}}}}}
}

func (c client) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return c.sendRequest(in, fx)
	case engine.Fire:
		return c.finish(engine.Unknown, "", fx)
	case engine.Deliver:
		switch m := in.Body.(message); {
		case c.op == "" || m.request != c.request: // a late or duplicated response
		case m.kind == "done":
			return c.finish(engine.OK, m.value, fx)
		default:
			return c.finish(engine.Failed, "", fx)
		}
	}
	return c
}

func (c client) sendRequest(in engine.Input, fx *engine.Effects) client {
	c.op = in.Op.ID
	c.request++
	m := message{kind: in.Op.Name, client: in.Self, request: c.request}
	args := in.Op.Args
	if m.kind == "write" {
		m.value, args = args[0], args[1:]
	}
	to := servers[0]
	if _, via := engine.SplitVia(args); via != "" {
		to = via
	}
	fx.Send(to, m)
	fx.Arm("timeout")
	return c
}

func (c client) finish(outcome engine.Outcome, value string, fx *engine.Effects) client {
	fx.Return(c.op, outcome, value, "")
	fx.Disarm("timeout")
	c.op = ""
	return c
}

// server keeps all of its state on disk, so a crash changes nothing.
type server struct {
	primary       bool
	backup        engine.NodeID // "" if it has none
	value         string
	version       int
	handled       map[engine.NodeID]int // the latest request of each client
	confirmsReads bool                  `state:"-"` // never changes, so AppendState can leave it out
}

func (s server) AppendTo(b []byte) []byte { return engine.AppendState(b, s) }

func (s server) Fields() []engine.Field {
	return []engine.Field{{ID: "role", Text: s.role(), Durable: true}, {ID: "value", Text: s.value, Durable: true}}
}

func (s server) Card() engine.Card {
	rows := []engine.Row{{Label: "value", Text: s.value}, {Label: "version", Text: fmt.Sprint(s.version)}}
	return engine.Card{State: s.role(), Width: 18, Rows: rows}
}

func (s server) role() string {
	if s.primary {
		return "primary"
	}
	return "backup"
}

func (s server) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Fire:
		fx.Why("take-over")
		s.primary = true
	case engine.Restart:
		if !s.primary {
			fx.Arm("suspect") // a crash disarms all timers
		}
	case engine.Deliver:
		switch m := in.Body.(message); m.kind {
		case "write", "read":
			return s.handleRequest(m, fx)
		case "copy":
			return s.handleCopy(in.From, m, fx)
		case "ack":
			fx.Send(m.client, m.reply("done", m.value))
		}
	}
	return s
}

func (s server) handleRequest(m message, fx *engine.Effects) server {
	if m.request <= s.handled[m.client] {
		return s // a duplicate must not take effect again
	}
	handled := map[engine.NodeID]int{}
	maps.Copy(handled, s.handled) // earlier states share the old map
	handled[m.client] = m.request
	s.handled = handled
	if !s.primary {
		fx.Send(m.client, m.reply("refused", ""))
		return s
	}
	if m.kind == "write" {
		s.value = m.value
		s.version++
	}
	if s.backup == "" || (m.kind == "read" && !s.confirmsReads) {
		fx.Send(m.client, m.reply("done", s.value))
		return s
	}
	if m.kind == "read" {
		fx.Why("confirm-reads")
	}
	update := m.reply("copy", s.value)
	update.version = s.version
	fx.Send(s.backup, update)
	return s
}

func (s server) handleCopy(from engine.NodeID, m message, fx *engine.Effects) server {
	if s.primary {
		return s
	}
	if m.version > s.version {
		s.value, s.version = m.value, m.version
	}
	fx.Send(from, m.reply("ack", m.value))
	return s
}
