package abd

import "synod/engine"

// server stores one value with its timestamp, and persists it before it replies.
type server struct {
	c    *cluster
	held Stamped
}

func (s server) AppendTo(b []byte) []byte { return s.held.AppendTo(b) }

func (s server) Fields() []engine.Field {
	return []engine.Field{{ID: "holds", Text: s.held.String(), Durable: true}}
}

func (s server) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Crash:
		fx.Why("crash-server", formatStamped(s.held))
	case engine.Restart:
		fx.Why("recover-server", formatStamped(s.held))
	case engine.Deliver:
		switch m := in.Body.(type) {
		case query:
			return s.onQuery(in.From, m, fx)
		case update:
			return s.onUpdate(in.From, m, fx)
		}
	}
	return s
}

// onQuery replies with the stored value.
func (s server) onQuery(from engine.NodeID, m query, fx *engine.Effects) server {
	fx.Why("report", string(from), formatStamped(s.held))
	fx.Send(from, queryReply{m.Op, s.held})
	return s
}

// onUpdate keeps the newer of the two values and acknowledges either way: an Ack only promises that
// the server holds nothing older.
func (s server) onUpdate(from engine.NodeID, m update, fx *engine.Effects) server {
	switch {
	case s.held.Ballot.Less(m.To.Ballot):
		fx.Why("store", m.To.Value, m.To.Ballot.String(), string(from), formatStamp(s.held))
	case s.held == m.To:
		fx.Why("store-again", m.To.Value, m.To.Ballot.String(), string(from))
	case s.c.keepNewest:
		fx.Why("keep-newest", m.To.Value, m.To.Ballot.String(), s.held.Value, s.held.Ballot.String(), string(from))
	default:
		fx.Why("overwrite-newer", m.To.Value, m.To.Ballot.String(), s.held.Value, s.held.Ballot.String())
	}
	s.held = s.valueAfterUpdate(m.To)
	if s.held == m.To {
		fx.Fact(factStored, m.To.Ballot.String(), m.To.Value)
	}
	fx.Send(from, ack{m.Op})
	return s
}

// valueAfterUpdate returns the newer of the stored value and to, or always to with keep-newest
// switched off.
func (s server) valueAfterUpdate(to Stamped) Stamped {
	if !s.c.keepNewest || s.held.Ballot.Less(to.Ballot) {
		return to
	}
	return s.held
}
