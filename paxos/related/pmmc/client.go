package pmmc

import (
	"cmp"

	"synod/engine"
)

// resendTimer makes a waiting node repeat its requests. The paper assumes reliable links; these may
// lose messages.
const resendTimer = "resend"

// client has one command in progress at a time.
type client struct {
	c       *cluster
	pending Command
	result  string // the result of its last command
}

func (cl client) AppendTo(b []byte) []byte {
	return engine.AppendString(engine.AppendString(b, cl.pending.String()), cl.result)
}

func (cl client) Fields() []engine.Field {
	result := cmp.Or(cl.result, "-")
	return []engine.Field{
		{ID: "waiting", Text: cl.pending.String(), Durable: !cl.c.corrections.Has("forget-request")},
		{ID: "told", Text: result, Durable: true},
	}
}

func (cl client) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return cl.onCall(in.Op, fx)
	case engine.Fire:
		return cl.sendRequest("ask-again", fx)
	case engine.Crash:
		return cl.onCrash(fx)
	case engine.Deliver:
		if m, ok := in.Body.(response); ok {
			return cl.onResponse(in.From, m, fx)
		}
	}
	return cl
}

// onCall sends the command to all replicas, since any of them may be down.
func (cl client) onCall(op engine.Op, fx *engine.Effects) client {
	cl.pending, cl.result = Command{op.ID, op.Args[0]}, ""
	fx.Fact(factRequest, op.ID, cl.pending.String())
	return cl.sendRequest("request", fx)
}

// onCrash gives up the pending command, whose caller is gone. The replicas may still perform it.
func (cl client) onCrash(fx *engine.Effects) client {
	if cl.pending != (Command{}) && cl.c.corrections.Has("forget-request") {
		fx.Why("forget-request", cl.pending.Op)
		cl.pending = Command{}
	}
	return cl
}

// sendRequest sends the pending command to all replicas, and narrates that with the given rule.
func (cl client) sendRequest(rule string, fx *engine.Effects) client {
	fx.Why(rule, cl.pending.Op)
	fx.Arm(resendTimer)
	fx.Broadcast(cl.c.replicas, request{cl.pending})
	return cl
}

// onResponse completes the operation with the first response; the other replicas send the same.
func (cl client) onResponse(from engine.NodeID, m response, fx *engine.Effects) client {
	if m.id != cl.pending.ID {
		fx.Why("response-again", string(from), m.id)
		return cl
	}
	fx.Why("response", string(from), cl.pending.Op, m.result)
	fx.Return(m.id, engine.OK, m.result, "")
	fx.Disarm(resendTimer)
	cl.pending, cl.result = Command{}, m.result
	return cl
}

// validateRequest returns an error message if the client's previous command is still pending, and
// "" otherwise.
func validateRequest(n engine.Node, _ []string) string {
	if cl := n.(client); cl.pending != (Command{}) {
		return "it waits for " + cl.pending.String()
	}
	return ""
}
