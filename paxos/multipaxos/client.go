package multipaxos

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
	"synod/paxos/ballot"
	"synod/paxos/internal/guarded"
)

// Client operations.
const (
	opPut    = "put"
	opGet    = "get"
	opCAS    = "cas"
	opAdd    = "add"
	opConfig = "config"
	opLock   = "lock"
	opSeize  = "seize"
	opUnlock = "unlock"
	opWrite  = "write"
)

// retryTimer makes a client resend its request to the next server.
const retryTimer = "retry"

// client has one request in progress at a time, and tries the servers in turn until it gets a
// response. A resent request keeps its ID.
type client struct {
	c            *cluster
	pending      string        // the command in progress, or ""
	server       engine.NodeID // the server that it contacts
	leader       ballot.Ballot // the highest that a leader has announced
	retries      int
	token        int    // the fencing token of its lock, or 0
	lastResponse string // the last response, for display only
}

func (cl client) AppendTo(b []byte) []byte {
	b = engine.AppendString(engine.AppendString(b, cl.pending), string(cl.server))
	b = engine.AppendString(engine.AppendInt(engine.AppendInt(b, int64(cl.retries)), int64(cl.token)), cl.lastResponse)
	if cl.leader != (ballot.Ballot{}) { // runs without announcements keep their fingerprints
		b = cl.leader.AppendTo(b)
	}
	return b
}

func (cl client) Fields() []engine.Field {
	f := []engine.Field{{ID: "waits", Text: "-"}, {ID: "asks", Text: string(cl.server)}, {ID: "told", Text: "-"}}
	if cl.pending != "" {
		f[0].Text = cl.pending
	}
	if cl.lastResponse != "" {
		f[2].Text = cl.lastResponse
	}
	if cl.token > 0 {
		f = append(f, engine.Field{ID: "token", Text: guarded.TokenText(cl.token)})
	}
	return f
}

func (cl client) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return cl.onCall(in.Op, fx)
	case engine.Fire:
		return cl.onRetryTimer(fx)
	case engine.Crash:
		return client{c: cl.c, server: cl.c.servers[0]}
	case engine.Deliver:
		switch m := in.Body.(type) {
		case clientReply:
			return cl.onReply(in.From, m, fx)
		case heartbeat:
			return cl.onNewLeader(in.From, m.N, fx)
		case guarded.Wrote:
			return cl.onWrote(m, fx)
		}
	}
	return cl
}

// onCall sends the request to the server that responded last, or to the one named after "via". A
// write goes to the resource instead.
func (cl client) onCall(op engine.Op, fx *engine.Effects) client {
	args, via := splitTrailingVia(op.Args)
	cl.pending, cl.retries = strings.Join(append([]string{op.ID, op.Name}, args...), " "), 0
	if via != "" {
		cl.server = via
	}
	fx.Arm(retryTimer)
	if op.Name == opWrite {
		fx.Why("use-lock", args[0], guarded.TokenText(cl.token))
		cl.sendWrite(fx)
		return cl
	}
	fx.Why("ask", stripRequestID(cl.pending), string(cl.server), op.ID)
	fx.Fact(factProposed, op.ID, cl.pending)
	fx.Send(cl.server, clientRequest{cl.pending})
	return cl
}

// sendWrite sends the pending write to the resource with the client's fencing token.
func (cl client) sendWrite(fx *engine.Effects) {
	w := parseCommand(cl.pending)
	fx.Send(guarded.ID, guarded.Write{ID: w.id, Token: cl.token, Value: w.arg(0)})
}

// onWrote completes a write. If the resource rejected it, the client drops its token.
func (cl client) onWrote(m guarded.Wrote, fx *engine.Effects) client {
	if parseCommand(cl.pending).id != m.ID {
		fx.Why("late-reply", string(guarded.ID), m.ID)
		return cl
	}
	outcome, result := engine.OK, m.Text()
	if !m.OK { // an earlier copy of the write may have been accepted
		outcome, cl.token = engine.Unknown, 0
	}
	fx.Why("told-wrote", m.ID, result, string(guarded.ID))
	fx.Return(m.ID, outcome, result, "")
	cl.lastResponse, cl.pending = stripRequestID(cl.pending)+": "+result, ""
	fx.Disarm(retryTimer)
	return cl
}

// contactableServers returns the servers that can ever take a request: those that try to lead.
func contactableServers(n engine.Node) []engine.NodeID {
	c := n.(client).c
	return c.servers[:min(c.candidates, len(c.servers))]
}

// onRetryTimer resends the request to the next server, or a write to the resource.
func (cl client) onRetryTimer(fx *engine.Effects) client {
	fx.Arm(retryTimer)
	cl.retries++
	if parseCommand(cl.pending).words[0] == opWrite {
		fx.Why("write-again", parseCommand(cl.pending).id)
		cl.sendWrite(fx)
		return cl
	}
	i := cl.c.servers.Index(cl.server)
	next := cl.c.servers[(i+1)%len(cl.c.servers)]
	fx.Why("ask-again", parseCommand(cl.pending).id, string(cl.server), string(next), stripRequestID(cl.pending))
	cl.server = next
	fx.Send(next, clientRequest{cl.pending})
	return cl
}

// onNewLeader turns to the sender, unless a leader with a higher ballot is known, and resends a pending request.
func (cl client) onNewLeader(from engine.NodeID, n ballot.Ballot, fx *engine.Effects) client {
	isNews := cl.leader.Less(n)
	if isNews {
		cl.leader, cl.server = n, from
	}
	if !isNews || cl.pending == "" || parseCommand(cl.pending).words[0] == opWrite {
		fx.Why("note-leader", string(from), n.String(), string(cl.server))
		return cl
	}
	fx.Why("ask-leader", parseCommand(cl.pending).id, string(from), stripRequestID(cl.pending))
	fx.Rearm(retryTimer)
	fx.Send(from, clientRequest{cl.pending})
	return cl
}

// onReply completes the operation. The responding server is contacted first from now on.
func (cl client) onReply(from engine.NodeID, m clientReply, fx *engine.Effects) client {
	if cl.pending == "" || parseCommand(cl.pending).id != m.ID {
		fx.Why("late-reply", string(from), m.ID)
		return cl
	}
	fx.Why("told-result", m.ID, m.Result, string(from), describeResult(parseCommand(cl.pending), m.Result))
	fx.Return(m.ID, engine.OK, m.Result, "")
	cl.token = cl.tokenAfter(m.Result)
	cl.lastResponse, cl.pending, cl.server, cl.retries = stripRequestID(cl.pending)+": "+m.Result, "", from, 0
	fx.Disarm(retryTimer)
	return cl
}

// tokenAfter returns the fencing token that the client holds once the pending command has the given
// result.
func (cl client) tokenAfter(result string) int {
	switch op := parseCommand(cl.pending).words[0]; {
	case op == opLock || op == opSeize:
		return guarded.ParseToken(result)
	case op == opUnlock:
		return 0
	}
	return cl.token
}

// validateWrite returns an error message if the client cannot write to the resource, and ""
// otherwise.
func validateWrite(n engine.Node, args []string) string {
	switch cl := n.(client); {
	case !cl.c.resource:
		return "there is no resource to write to; set resource: true"
	case cl.token == 0:
		return "it holds no lock"
	case len(args) != 1:
		return "it takes one word"
	}
	return ""
}

// validateArgs returns a validator for a call that takes count arguments and an optional "via
// SERVER". The validator returns an error message, or "".
func validateArgs(count int) func(engine.Node, []string) string {
	return func(n engine.Node, args []string) string {
		c := n.(client).c
		rest, server := splitTrailingVia(args)
		switch {
		case len(rest) != count:
			return "it takes " + strconv.Itoa(count) + " words, optionally followed by 'via' and a server; got " + strconv.Itoa(len(args))
		case server != "" && c.serverIndex(string(server)) < 0:
			return "there is no server " + string(server) + "; expected " +
				usertext.Nearest(string(server), c.servers.Words(c.servers.All()))
		}
		return ""
	}
}

// validateAdd returns an error message unless the arguments are a key and an integer.
func validateAdd(n engine.Node, args []string) string {
	if problem := validateArgs(2)(n, args); problem != "" {
		return problem
	}
	if _, err := strconv.Atoi(args[1]); err != nil {
		return "'" + args[1] + "' is not a number"
	}
	return ""
}

// validateConfig returns an error message unless the arguments name acceptors.
func validateConfig(n engine.Node, args []string) string {
	rest, _ := splitTrailingVia(args)
	if problem := validateArgs(len(rest))(n, args); problem != "" {
		return problem
	}
	if err := n.(client).c.validateVoters(rest); err != nil {
		return err.Error()
	}
	return ""
}

// splitTrailingVia separates "via S2" at the end from the other arguments, among which via may be a key.
func splitTrailingVia(args []string) (rest []string, via engine.NodeID) {
	head := max(0, len(args)-2)
	rest, via = engine.SplitVia(args[head:])
	return slices.Concat(args[:head], rest), via
}
