package zab

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/paxos/internal/command"
	"synod/paxos/internal/guarded"
	"synod/paxos/members"
)

// lockClient follows ZooKeeper's lock recipe. Its session, its znode and its belief that it holds
// the lock are all volatile.
type lockClient struct {
	*cluster
	id         engine.NodeID
	via        engine.NodeID // the server it is connected to
	op         engine.Op
	step       recipeStep
	requests   int // number of requests sent
	reconnects int // number of connections lost
	// searchesFrom is the server with which its search for a connection began, or "" once a server has answered.
	searchesFrom engine.NodeID
	lastZxid     zxid // the highest zxid it has seen; zero with refuse-behind off
	lockState
	lastResult string
}

// lockState is what a lock client believes it holds.
type lockState struct {
	session, lockPath string
	ownZnode          znode // its sequence number is 0 if there is none
	watchedPath       string
	locked            bool
}

// recipeStep is the step of the recipe that a lock client is waiting in.
type recipeStep uint8

const (
	stepIdle recipeStep = iota
	stepCreate
	stepFind // looking for its znode after a connection loss during create
	stepGetChildren
	stepExists
	stepWait
	stepDelete
	stepStore
	stepConnect
)

// Operations of lock clients. Only the recipe sends opChildren and opExists.
const (
	opLock     = "lock"
	opUnlock   = "unlock"
	opStore    = "store"
	opConnect  = "connect"
	opChildren = "children"
	opExists   = "exists"
)

func (c lockClient) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return c.onCall(in.Op, fx)
	case engine.Fire:
		return c.reconnect(fx)
	case engine.Crash:
		fx.Why("client-down", string(c.id))
		return lockClient{cluster: c.cluster, id: c.id, via: c.via, requests: c.requests, reconnects: c.reconnects}
	}
	switch m := in.Body.(type) {
	case clientReply:
		return c.onReply(in.From, m, fx)
	case watchEvent:
		return c.onWatchEvent(in.From, m, fx)
	case guarded.Wrote:
		return c.onWrote(m, fx)
	}
	return c
}

func (c lockClient) onCall(op engine.Op, fx *engine.Effects) lockClient {
	c.op = op
	word, via, _ := c.parseCall(op.Name, op.Args)
	if via != c.via && c.lastZxid != (zxid{}) {
		c = c.beginSearch(via, fx)
	}
	c.via = via
	fx.Arm(timerTimeout)
	fx.Rearm(timerTimeout)
	switch op.Name {
	case opLock:
		c.lockPath, c.ownZnode = "/"+word, znode{}
		if command.NeedsEscape(word) {
			fx.Why("escape-colon", word, command.Join(word))
		}
		return c.createZnode(fx)
	case opUnlock:
		c.locked = false
		fx.Why("unlock", c.ownZnode.path())
		return c.sendRequest(stepDelete, cmdDelete, []string{c.ownZnode.path()}, fx)
	case opStore:
		c.step = stepStore
		fx.Why("use-lock", word, fencingToken(c.ownZnode), string(guarded.ID))
		fx.Send(guarded.ID, guarded.Write{ID: op.ID, Token: c.ownZnode.seq, Value: word})
		return c
	}
	fx.Why("connect", string(c.via))
	return c.sendRequest(stepConnect, opConnect, nil, fx)
}

// sendRequest sends a request in the client's session and enters step s.
func (c lockClient) sendRequest(s recipeStep, name string, args []string, fx *engine.Effects) lockClient {
	c.step = s
	c.requests++
	fx.Rearm(timerTimeout)

	m := clientRequest{id: c.currentRequestID(), op: name, value: command.Join(append([]string{c.session}, args...)...)}
	if c.searchesFrom != "" { // the request also opens a connection
		m.lastZxid = c.lastZxid
	}
	fx.Send(c.via, m)
	return c
}

// currentRequestID returns the ID of the outstanding request.
func (c lockClient) currentRequestID() string { return string(c.id) + ".x" + strconv.Itoa(c.requests) }

// createZnode is step 1 of the recipe: it creates an ephemeral, sequential znode.
func (c lockClient) createZnode(fx *engine.Effects) lockClient {
	fx.Why("create", c.lockPath, string(c.via))
	return c.sendRequest(stepCreate, cmdCreate, []string{c.lockPath, c.guid()}, fx)
}

// guid returns the part of a znode's name by which its creator can recognize it.
func (c lockClient) guid() string {
	if !c.guidInName {
		return ""
	}
	return string(c.id)
}

// onReply advances the recipe by one step.
func (c lockClient) onReply(from engine.NodeID, m clientReply, fx *engine.Effects) lockClient {
	switch {
	case m.id != c.currentRequestID() || c.step == stepIdle || c.step == stepWait:
		fx.Why("client-late", m.id)
		return c
	case m.value == resultSessionExpired:
		fx.Why("session-expired", c.session, string(from))
		c.lockState = lockState{}
		return c.complete(engine.Failed, "session expired", fx)
	case m.refused:
		return c.onRefused(from, fx)
	}

	c = c.noteAnswer(m)
	switch c.step {
	case stepCreate:
		c.ownZnode = parseZnode(c.lockPath, strings.TrimPrefix(m.value, c.lockPath+"/"))
		fx.Why("node-created", c.ownZnode.path())
		return c.getChildren(stepGetChildren, fx)
	case stepFind:
		return c.findOwnZnode(m.value, fx)
	case stepGetChildren:
		return c.onChildren(m.value, fx)
	case stepExists:
		return c.onExistsReply(m.value, fx)
	case stepDelete:
		fx.Why("unlocked", c.ownZnode.path())
		c.ownZnode = znode{}
		return c.complete(engine.OK, m.value, fx)
	}
	fx.Why("connected", m.value, string(from))
	c.session = m.value
	return c.complete(engine.OK, m.value, fx)
}

// getChildren is step 2 of the recipe. It sets no watch, which avoids the herd effect.
func (c lockClient) getChildren(s recipeStep, fx *engine.Effects) lockClient {
	return c.sendRequest(s, opChildren, []string{c.lockPath}, fx)
}

// onChildren takes the lock if the client's znode has the lowest sequence number, and otherwise
// watches another znode.
func (c lockClient) onChildren(value string, fx *engine.Effects) lockClient {
	nodes := c.parseChildren(value)
	i := slices.IndexFunc(nodes, func(n znode) bool { return n.seq == c.ownZnode.seq })
	switch {
	case i < 0:
		fx.Why("node-gone", c.ownZnode.path())
		c.ownZnode = znode{}
		return c.complete(engine.Failed, "node gone", fx)
	case i == 0:
		fx.Why("lock-is-mine", c.ownZnode.path())
		c.locked, c.watchedPath = true, ""
		fx.Fact(factHolds, fencingToken(c.ownZnode), c.ownZnode.path())
		return c.complete(engine.OK, fencingToken(c.ownZnode), fx)
	}
	c.watchedPath = c.pickZnodeToWatch(nodes, i, fx).path()
	return c.sendRequest(stepExists, opExists, []string{c.watchedPath}, fx)
}

// pickZnodeToWatch returns the predecessor of the client's znode, so that each deletion wakes only
// one client.
func (c lockClient) pickZnodeToWatch(nodes []znode, mine int, fx *engine.Effects) znode {
	if !c.watchNextLower {
		fx.Why("watch-lowest", c.ownZnode.path(), nodes[0].path())
		return nodes[0]
	}
	fx.Why("watch-next-lower", c.ownZnode.path(), nodes[mine-1].path())
	return nodes[mine-1]
}

// onExistsReply waits for the watch to fire, unless the znode is already gone.
func (c lockClient) onExistsReply(value string, fx *engine.Effects) lockClient {
	if value == resultNoNode {
		fx.Why("look-again", c.watchedPath)
		return c.getChildren(stepGetChildren, fx)
	}
	fx.Why("wait", c.watchedPath)
	c.step = stepWait
	return c
}

// mayRetryAfter implements [declare.Role.MayRetryAfter]. Before it asks for a lock again, a client may need a new session.
func mayRetryAfter(_ *engine.World, failed, other *engine.Op) bool {
	return failed.Name == opLock && other.Name == opConnect
}

// waitsInLine implements [declare.Role.WaitsInLine].
func waitsInLine(w *engine.World, self engine.NodeID) bool {
	c := w.Node(self).(lockClient)
	return c.step == stepWait && slices.ContainsFunc(c.clients, func(id engine.NodeID) bool {
		holder := w.Node(id).(lockClient)
		return holder.locked && holder.lockPath == c.lockPath && w.Connected(id, holder.via)
	})
}

// onWatchEvent lists the children again: a deletion does not imply that it is this client's turn.
func (c lockClient) onWatchEvent(from engine.NodeID, m watchEvent, fx *engine.Effects) lockClient {
	if c.step != stepWait || m.path != c.watchedPath {
		fx.Why("late-event", m.path, string(from))
		return c
	}
	fx.Why("woken", m.path, string(from))
	return c.getChildren(stepGetChildren, fx)
}

// retryCreate checks whether the interrupted create succeeded before it creates another znode.
func (c lockClient) retryCreate(fx *engine.Effects) lockClient {
	if !c.guidInName {
		fx.Why("create-another", c.lockPath)
		return c.createZnode(fx)
	}
	fx.Why("find-node", string(c.id))
	return c.getChildren(stepFind, fx)
}

// findOwnZnode looks for the client's GUID among the children, and creates a znode if it is absent.
func (c lockClient) findOwnZnode(value string, fx *engine.Effects) lockClient {
	nodes := c.parseChildren(value)
	i := slices.IndexFunc(nodes, func(n znode) bool { return n.guid == string(c.id) })
	if i < 0 {
		fx.Why("not-created", string(c.id))
		return c.createZnode(fx)
	}
	c.ownZnode = nodes[i]
	fx.Why("guid-in-name", c.ownZnode.path())
	return c.onChildren(value, fx)
}

func (c lockClient) parseChildren(value string) (out []znode) {
	for name := range strings.FieldsSeq(value) {
		if n := parseZnode(c.lockPath, name); n.seq > 0 {
			out = append(out, n)
		}
	}
	return out
}

// onWrote completes a write to the resource.
func (c lockClient) onWrote(m guarded.Wrote, fx *engine.Effects) lockClient {
	if m.ID != c.op.ID {
		fx.Why("client-late", m.ID)
		return c
	}
	fx.Why("stored", m.Text(), string(guarded.ID))
	outcome := engine.OK
	if !m.OK { // an earlier copy of the write may have been accepted
		outcome, c.locked = engine.Unknown, false
	}
	return c.complete(outcome, m.Text(), fx)
}

// complete returns the outcome of the pending operation to the caller and clears it.
func (c lockClient) complete(outcome engine.Outcome, value string, fx *engine.Effects) lockClient {
	fx.Return(c.op.ID, outcome, value, "")
	fx.Disarm(timerTimeout)
	c.lastResult = c.op.Name + ": " + outcome.String()
	if value != "" {
		c.lastResult = c.op.Name + ": " + value
	}
	c.op, c.step = engine.Op{}, stepIdle
	return c
}

func (c lockClient) AppendTo(b []byte) []byte {
	for _, s := range []string{string(c.via), c.op.ID, c.op.Name, c.session, c.lockPath, c.ownZnode.guid, c.watchedPath, c.lastResult} {
		b = engine.AppendString(b, s)
	}
	for _, n := range []int{int(c.step), c.requests, c.reconnects, c.ownZnode.seq} {
		b = engine.AppendInt(b, int64(n))
	}
	b = engine.AppendBool(b, c.locked)
	if c.searchesFrom != "" || c.lastZxid != (zxid{}) {
		b = engine.AppendInt(engine.AppendInt(engine.AppendString(b, string(c.searchesFrom)), int64(c.lastZxid.epoch)), int64(c.lastZxid.counter))
	}
	return b
}

func (c lockClient) Fields() []engine.Field {
	fields := []engine.Field{{ID: "waits", Text: "-"}, {ID: "session", Text: "-"}, {ID: "node", Text: "-"}, {ID: "told", Text: "-"}}
	switch {
	case c.step == stepWait:
		fields[0].Text = "for " + c.watchedPath + " to go"
	case c.step == stepStore:
		fields[0].Text = c.op.Name + " at D1"
	case c.step != stepIdle:
		fields[0].Text = c.op.Name + " at " + string(c.via)
	}
	if c.session != "" {
		fields[1].Text = c.session
	}
	if c.ownZnode.seq > 0 {
		fields[2].Text = c.ownZnode.path()
	}
	if c.locked {
		fields[2].Text += ", has the lock"
	}
	if c.lastResult != "" {
		fields[3].Text = c.lastResult
	}
	if c.lastZxid != (zxid{}) {
		fields = append(fields, engine.Field{ID: "seen", Text: c.lastZxid.String()})
	}
	return fields
}

// parseCall parses arguments such as "door via p2". Without "via", the client keeps its current
// server.
func (c lockClient) parseCall(name string, args []string) (word string, via engine.NodeID, problem string) {
	if name == opLock || name == opStore {
		word, args = args[0], args[1:]
	}
	if len(args) == 0 {
		return word, c.via, ""
	}
	via, problem = c.peers.Via(args, "peer")
	return word, via, problem
}

// validateCall returns why the client cannot call the operation now, or "" if it can.
func (c lockClient) validateCall(name string, args []string) string {
	_, _, problem := c.parseCall(name, args)
	switch {
	case problem != "":
		return problem
	case name == opConnect && c.session != "":
		return "it has a session"
	case name != opConnect && c.session == "":
		return "it has no session"
	case name == opLock && c.ownZnode.seq > 0:
		return "it already has a lock node"
	case name == opUnlock && c.ownZnode.seq == 0:
		return "it has no lock node"
	case name == opStore && !c.resource:
		return "there is no resource to write to; set resource: true"
	case name == opStore && !c.locked:
		return "it holds no lock"
	}
	return ""
}

// lockCallSpecs returns the client operations for "tree: true".
func lockCallSpecs() (out []engine.CallSpec) {
	words := map[bool][]engine.ArgSpec{true: {{Name: "word"}}}
	for _, o := range []struct {
		name, help string
		word       bool
	}{
		{opLock, "acquire a lock, waiting if it is held; via p2 picks a peer other than p1", true},
		{opUnlock, "release the lock", false},
		{opStore, "write to the resource D1 with the lock's fencing token", true},
		{opConnect, "open a new session after the last one has expired", false},
	} {
		out = append(out, engine.CallSpec{Name: o.name, Help: o.help,
			Args: append(slices.Clone(words[o.word]), members.ViaArgs("peer")...),
			Refuse: func(n engine.Node, args []string) string {
				c, ok := n.(lockClient)
				if !ok {
					return "there are no locks; set tree: true"
				}
				return c.validateCall(o.name, args)
			}})
		if o.name != opStore { // it goes to the resource
			out[len(out)-1].Via = contactablePeers
		}
	}
	return out
}
