package stress

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

// action is a step in a form that stays meaningful when other steps are removed. A call names the
// node that gets the request instead of a client, and a message is identified by the action that sent
// it, because its terms and IDs may change.
type action struct {
	id     int
	choice engine.Choice // for a message, only the verb counts
	msg    messageID
}

type messageID struct {
	cause int           // the action that sent it; 0 for the start
	to    engine.NodeID // "" for any client
	kind  string
	nth   int // among the messages that are otherwise equal
}

type sentMessage struct {
	*engine.Message
	id messageID
}

// runner takes one run and judges it. It takes no more steps after an error or a violation.
type runner struct {
	ctx            context.Context
	w              *engine.World
	nodes, clients []engine.NodeID
	servers        []engine.NodeID // the node of each client
	flight         []sentMessage   // in send order
	only           string          // if set, the only property to judge
	step           *engine.Step    // the last one

	actions []action
	run     []engine.Choice
	score   engine.Score
	broken  *engine.Property
	why     string
	err     error
}

func newRunner(ctx context.Context, start *engine.World) *runner {
	r := &runner{ctx: ctx, w: start, score: make(engine.Score, len(start.System().Properties()))}
	for _, n := range start.System().Nodes() {
		switch n.Role {
		case "node":
			r.nodes = append(r.nodes, n.ID)
		case "client":
			r.clients = append(r.clients, n.ID)
			fields := n.Node.Fields()
			asks := slices.IndexFunc(fields, func(f engine.Field) bool { return f.ID == "asks" })
			r.servers = append(r.servers, engine.NodeID(fields[asks].Text))
		}
	}
	for _, e := range start.Flight() {
		r.addMessage(0, e.Message)
	}
	return r
}

func (r *runner) isOver() bool {
	r.err = cmp.Or(r.err, r.ctx.Err())
	return r.err != nil || r.broken != nil
}

func (r *runner) addMessage(cause int, m *engine.Message) {
	id := messageID{cause: cause, to: m.To, kind: m.Kind}
	if slices.Contains(r.clients, m.To) {
		id.to = ""
	}
	for r.findMessage(id) >= 0 {
		id.nth++
	}
	r.flight = append(r.flight, sentMessage{m, id})
}

func (r *runner) findMessage(id messageID) int {
	return slices.IndexFunc(r.flight, func(m sentMessage) bool { return m.id == id })
}

func (r *runner) isBetweenPrograms(m sentMessage) bool {
	return slices.Contains(r.nodes, m.From) && slices.Contains(r.nodes, m.To)
}

// nextID returns an ID that is greater than those of all actions so far.
func (r *runner) nextID() int {
	if len(r.actions) == 0 {
		return 1
	}
	return r.actions[len(r.actions)-1].id + 1
}

// call sends a request to a node.
func (r *runner) call(node engine.NodeID, name, args string) {
	r.perform(action{id: r.nextID(), choice: engine.Choice{Verb: engine.CallOp, To: node, Kind: name, Key: args}})
}

// fire lets time pass on a node, if it has a timer.
func (r *runner) fire(node engine.NodeID) {
	r.perform(action{id: r.nextID(), choice: engine.Choice{Verb: engine.FireTimer, From: node, Kind: timerName}})
}

// handle delivers or drops the message at an index of r.flight.
func (r *runner) handle(verb engine.Verb, i int) {
	r.perform(action{id: r.nextID(), choice: engine.Choice{Verb: verb}, msg: r.flight[i].id})
}

// perform takes the step of an action, if it is possible.
func (r *runner) perform(a action) {
	c := a.choice
	switch {
	case r.isOver():
		return
	case c.Verb == engine.CallOp:
		c.From, c.To = r.freeClient(c.To), ""
		if c.From == "" {
			return
		}
	case c.Verb == engine.FireTimer && !r.canFire(c.From):
		return
	case c.Verb.OfMessage():
		i := r.findMessage(a.msg)
		if i < 0 {
			return
		}
		c = r.flight[i].Choice(c.Verb)
		r.flight = slices.Delete(r.flight, i, i+1)
	}
	if r.take(c) {
		r.actions = append(r.actions, a)
		for _, m := range r.step.Sent {
			r.addMessage(a.id, m)
		}
	}
}

// canFire reports whether a node has a timer that may fire now. A timer does not overtake the messages
// that Maelstrom delivers at once: those of services and, in kafka, those between programs.
func (r *runner) canFire(node engine.NodeID) bool {
	sys := r.w.System()
	return len(r.w.Timers(node)) > 0 && !slices.ContainsFunc(r.flight, func(m sentMessage) bool {
		if slices.Contains(r.clients, m.From) || slices.Contains(r.clients, m.To) {
			return false
		}
		return sys.Config().Word("workload") == "kafka" || (!r.isBetweenPrograms(m) && (m.From == node || m.To == node))
	})
}

// freeClient returns an idle client of a node, or "" if the node has no client. If all are waiting,
// the one that has waited longest gives up.
func (r *runner) freeClient(node engine.NodeID) engine.NodeID {
	for i, client := range r.clients {
		if r.servers[i] == node && r.w.History().Pending(client) == nil {
			return client
		}
	}
	for _, op := range r.w.History().AllPending() {
		if r.serverOf(op.Client) == node && r.take(engine.Choice{Verb: engine.FireTimer, From: op.Client, Kind: timeoutName}) {
			return op.Client
		}
	}
	return ""
}

func (r *runner) serverOf(client engine.NodeID) engine.NodeID {
	return r.servers[slices.Index(r.clients, client)]
}

// take takes and judges a step, and reports whether that was possible.
func (r *runner) take(c engine.Choice) bool {
	if r.isOver() {
		return false
	}
	next, step, err := r.w.Take(c)
	r.err = err
	if err != nil {
		return false
	}
	r.w, r.step, r.run = next, step, append(r.run, step.Choice)
	r.judge(false)
	return true
}

// judge checks either keptID or all other properties on the last step.
func (r *runner) judge(kept bool) {
	all := r.w.System().Properties()
	for i := range all {
		p := &all[i]
		if r.broken != nil || (p.ID == keptID) != kept || (r.only != "" && p.ID != r.only) {
			continue
		}
		switch v := r.step.Verdict(p, r.w); v.State {
		case engine.Held:
			r.score[i].Held++
		case engine.Unjudged:
			r.score[i].Unjudged, r.score[i].Since = v.Why, len(r.run)
		case engine.Broken:
			r.broken, r.why, r.score[i].Broken, r.score[i].At = p, v.Why, v.Why, len(r.run)
		}
	}
}

// maxDrainSteps bounds finish, since programs may exchange messages forever.
const maxDrainSteps = 2000

// finish empties the network and checks keptID, if the workload has it. Messages between programs are
// lost if the fault model allows that, and all others arrive.
func (r *runner) finish() {
	sys := r.w.System()
	if (r.only != "" && r.only != keptID) ||
		!slices.ContainsFunc(sys.Properties(), func(p engine.Property) bool { return p.ID == keptID }) {
		return
	}
	for n := 0; n < maxDrainSteps && len(r.flight) > 0 && !r.isOver(); n++ {
		if r.isBetweenPrograms(r.flight[0]) && sys.Config().Menu.Drops != 0 {
			r.handle(engine.DropMsg, 0)
		} else {
			r.handle(engine.DeliverMsg, 0)
		}
	}
	if r.step != nil && !r.isOver() {
		r.judge(true)
	}
}

// follow takes the steps of a run of a trial, so that they become actions.
func (r *runner) follow(run []engine.Choice) {
	for _, c := range run {
		switch {
		case c.Verb == engine.CallOp:
			r.call(r.serverOf(c.From), c.Kind, c.Key)
		case c.Verb == engine.FireTimer && c.Kind == timerName:
			r.fire(c.From)
		case c.Verb.OfMessage():
			if i := slices.IndexFunc(r.flight, func(m sentMessage) bool { return m.Choice(c.Verb) == c }); i >= 0 {
				r.handle(c.Verb, i)
			}
		default:
			r.take(c)
		}
	}
}

// withSetting returns cfg with a parameter replaced or added.
func withSetting(cfg engine.Config, name string, value any) engine.Config {
	setting := engine.Setting{Name: name, Values: []string{fmt.Sprint(value)}}
	cfg.Settings = slices.Clone(cfg.Settings)
	if i := slices.IndexFunc(cfg.Settings, func(s engine.Setting) bool { return s.Name == name }); i >= 0 {
		cfg.Settings[i] = setting
	} else {
		cfg.Settings = append(cfg.Settings, setting)
	}
	return cfg
}

// trimConfig returns cfg without the clients and services that the run does not use, which would only
// crowd the screen.
func (r *runner) trimConfig(cfg engine.Config) engine.Config {
	var used []engine.NodeID
	note := func(id engine.NodeID) {
		if id != "" && r.w.System().Role(id).ID == "service" && !slices.Contains(used, id) {
			used = append(used, id)
		}
	}
	for _, c := range r.run {
		note(c.To)
	}
	for _, m := range r.flight {
		note(m.To)
	}
	switch {
	case r.broken.ID == keptID && (len(used) > 0 || r.w.System().Config().Word("workload") != "broadcast"):
		// the calm period may use others
	case len(used) == 0:
		cfg = withSetting(cfg, "service", "none")
	case len(used) == 1:
		cfg = withSetting(cfg, "service", used[0])
	}
	return r.renumberClients(cfg)
}

// renumberClients returns cfg with only the clients that make a request, in the order of their first.
func (r *runner) renumberClients(cfg engine.Config) engine.Config {
	var active []engine.NodeID
	var servers []string
	inTurn := true
	for _, c := range r.run {
		if c.Verb == engine.CallOp && !slices.Contains(active, c.From) {
			server := r.serverOf(c.From)
			inTurn = inTurn && server == r.nodes[len(active)%len(r.nodes)]
			active = append(active, c.From)
			servers = append(servers, string(server))
		}
	}
	switch list := strings.Join(servers, "-"); {
	case inTurn:
		cfg.Settings = slices.DeleteFunc(slices.Clone(cfg.Settings), func(s engine.Setting) bool { return s.Name == "servers" })
	case usertext.IsWord(list):
		cfg = withSetting(cfg, "servers", list)
	default:
		return cfg // the list is too long for a parameter
	}
	return withSetting(cfg, "clients", max(1, len(active)))
}
