package caspaxos

import (
	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
	"synod/paxos/members"
)

// phase is the stage of a proposer's current change.
type phase uint8

const (
	idle       phase = iota
	preparing        // waiting for promises
	accepting        // waiting for votes for the new state
	collecting       // waiting for the acceptors to remove the tombstone
)

// giveUpTimer makes a proposer stop waiting.
const giveUpTimer = "give-up"

// proposer makes one change at a time for its client. Only the highest ballot tried is durable.
type proposer struct {
	c       *cluster
	tried   Ballot // durable
	seen    Ballot // the highest ballot seen in a Conflict
	op      string // ID of the pending client operation
	change  string // the client's operation, such as "add 1"
	phase   phase
	ballot  Ballot // the ballot of the current change
	value   string // the proposed state
	replies set    // nodes that have replied in this phase
	best    Vote   // preparing: the reported vote to apply the change to
	// With piggybacking: the ballot that a quorum promised along with its last votes, and the state
	// to change in it. Both are zero unless this proposer's last change succeeded.
	next         Ballot
	nextBase     Vote
	lastResponse string // the last response, for display only
}

func (p proposer) AppendTo(b []byte) []byte {
	b = p.ballot.AppendTo(p.seen.AppendTo(p.tried.AppendTo(b)))
	b = engine.AppendString(engine.AppendString(engine.AppendString(b, p.op), p.change), p.value)
	b = engine.AppendInt(append(b, byte(p.phase)), int64(p.replies))
	b = p.nextBase.AppendTo(p.next.AppendTo(p.best.AppendTo(b)))
	return engine.AppendString(b, p.lastResponse)
}

func (p proposer) Fields() []engine.Field {
	f := []engine.Field{{ID: "tried", Text: p.tried.String(), Durable: true}}
	switch p.phase {
	case idle:
		f = append(f, engine.Field{ID: "phase", Text: "idle"})
	case preparing:
		f = append(f, engine.Field{ID: "preparing", Text: p.change}, members.CountField("promises", p.replies, p.c.quorum),
			engine.Field{ID: "reported", Text: p.best.String()})
	case accepting:
		f = append(f, engine.Field{ID: "accepting", Text: p.value + " (" + p.change + ")"},
			p.progressField("accepted"))
	case collecting:
		f = append(f, engine.Field{ID: "collecting", Text: p.ballot.String()}, p.progressField("removed"))
	}
	if p.lastResponse != "" {
		f = append(f, engine.Field{ID: "told", Text: p.lastResponse})
	}
	if p.next != (Ballot{}) {
		f = append(f, engine.Field{ID: "next", Text: p.next.String() + " on " + p.nextBase.Value})
	}
	return f
}

func (p proposer) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return p.onCall(in, fx)
	case engine.Fire:
		return p.onGiveUpTimer(fx)
	case engine.Crash:
		p.whyLastBallot("crash-proposer", fx)
		return proposer{c: p.c, tried: p.tried}
	case engine.Restart:
		p.whyLastBallot("recover-proposer", fx)
	case engine.Deliver:
		switch m := in.Body.(type) {
		case promise:
			return p.onPromise(in.From, m, fx)
		case accepted:
			return p.onAccepted(in.From, m, fx)
		case conflict:
			return p.onConflict(in.From, m, fx)
		case collected:
			return p.onCollected(in.From, m, fx)
		}
	}
	return p
}

// whyLastBallot narrates a crash or restart with the last ballot tried, if there is one.
func (p proposer) whyLastBallot(rule string, fx *engine.Effects) {
	if p.tried != (Ballot{}) {
		fx.Why(rule, p.tried.String())
	}
}

// onCall starts a change with Phase 1 of a new ballot, or directly with Phase 2 if the next ballot
// is already promised.
func (p proposer) onCall(in engine.Input, fx *engine.Effects) proposer {
	p.op, p.change, p.lastResponse = in.Op.ID, formatChange(in.Op), ""
	fx.Arm(giveUpTimer)
	if p.next != (Ballot{}) {
		p.ballot, p.best, p.next = p.next, p.nextBase, Ballot{}
		fx.Why("promised-already", p.ballot.String(), p.change, p.best.Value)
		return p.proposeChange(fx)
	}
	p.tried = p.nextBallot(in.Self)
	p.ballot, p.phase, p.replies, p.best = p.tried, preparing, 0, Vote{}
	fx.Why("start", p.ballot.String(), p.change)
	fx.Broadcast(p.c.acceptors, prepare{p.ballot})
	return p
}

// nextBallot returns a ballot above every one that the proposer has tried or seen.
func (p proposer) nextBallot(self engine.NodeID) Ballot {
	return Ballot{Round: max(p.tried.Round, p.seen.Round) + 1, By: self}
}

// onPromise collects promises, and proposes the changed state once it has a quorum.
func (p proposer) onPromise(from engine.NodeID, m promise, fx *engine.Effects) proposer {
	if !p.shouldCountReply(preparing, from, m.N, fx) {
		return p
	}
	p.replies |= p.c.acceptors.Bit(from)
	p.best = p.mergeReport(m.Voted)
	if !p.c.quorum.Has(p.replies) {
		fx.Why("count-promise", p.c.formatCount(p.replies), m.N.String(), members.Said(p.best))
		return p
	}
	card.FormPromiseQuorum(p.c.acceptors, p.replies, p.ballot, p.best.Value, fx)
	return p.proposeChange(fx)
}

// mergeReport returns the vote to build on, given one more report: the one with the highest ballot
// (P2c), or the first with adopt-highest-state switched off.
func (p proposer) mergeReport(v Vote) Vote {
	switch {
	case p.c.adoptHighest:
		return ballot.Highest(p.best, v)
	case p.best.Cast():
		return p.best
	}
	return v
}

// shouldCountReply reports whether a reply belongs to the current ballot and phase and is the
// acceptor's first. If not, it narrates why.
func (p proposer) shouldCountReply(ph phase, from engine.NodeID, n Ballot, fx *engine.Effects) bool {
	switch {
	case p.ballot != n || p.phase != ph:
		fx.Why("late-reply", string(from), n.String())
		return false
	case p.replies&p.c.acceptors.Bit(from) != 0:
		fx.Why("repeated-reply", string(from), n.String())
		return false
	}
	return true
}

// proposeChange applies the change to the reported state and sends the result in an Accept. This is
// the one step in which CASPaxos differs from Paxos.
func (p proposer) proposeChange(fx *engine.Effects) proposer {
	was, n := stateOf(p.best), p.ballot.String()
	switch {
	case p.change == opCollect && was != Nothing:
		fx.Why("not-deleted", n, was)
		return p.respond(engine.Failed, "", fx)
	case p.change == "read" && !p.c.acceptReads:
		fx.Why("read-at-once", n, was)
		return p.respond(engine.OK, was, fx)
	}
	p.value = applyChange(was, p.change)
	p.whyProposeChange(was, fx)
	fx.Fact(factParent, n, p.best.Ballot.String())
	fx.Fact(factState, n, p.value)
	p.phase, p.replies = accepting, 0
	m := accept{N: p.ballot, Value: p.value}
	if p.c.piggyback && p.change != opCollect {
		p.tried = Ballot{Round: max(p.ballot.Round, p.tried.Round) + 1, By: p.ballot.By}
		m.Next = p.tried
	}
	fx.Broadcast(p.c.acceptors, m)
	return p
}

// whyProposeChange narrates which state the change was applied to.
func (p proposer) whyProposeChange(was string, fx *engine.Effects) {
	who, from := p.c.acceptors.Names(p.replies), p.best.Ballot.String()
	switch {
	case !p.best.Cast():
		fx.Why("build-on-nothing", p.ballot.String(), p.change, p.value)
	case !p.c.adoptHighest:
		fx.Why("build-on-first", p.ballot.String(), p.change, p.value, was, from)
	case p.replies == 0:
		fx.Why("build-on-own", p.ballot.String(), p.change, p.value, was, from)
	case p.change == "read":
		fx.Why("accept-reads", p.ballot.String(), was, from, who)
	default:
		fx.Why("adopt-highest-state", p.ballot.String(), p.change, p.value, was, from, who)
	}
}

// onAccepted counts votes, and responds to the client once the new state is chosen. A collect
// operation continues until every acceptor has voted.
func (p proposer) onAccepted(from engine.NodeID, m accepted, fx *engine.Effects) proposer {
	if !p.shouldCountReply(accepting, from, m.N, fx) {
		return p
	}
	p.replies |= p.c.acceptors.Bit(from)
	switch {
	case p.change == opCollect:
		return p.countTombstoneVote(from, fx)
	case !p.c.quorum.Has(p.replies):
		fx.Why("count-accepted", p.c.formatCount(p.replies), m.N.String(), p.value, string(from))
		return p
	}
	p.c.acceptors.Formed(p.replies, fx)
	fx.Why("changed", p.change, p.value, m.N.String(), p.c.acceptors.Names(p.replies))
	if p.c.piggyback {
		p.next, p.nextBase = p.tried, Vote{Ballot: p.ballot, Value: p.value}
	}
	return p.respond(engine.OK, p.value, fx)
}

// onConflict notes the higher ballot. The change continues, since other acceptors may still reply.
func (p proposer) onConflict(from engine.NodeID, m conflict, fx *engine.Effects) proposer {
	p.seen = ballot.Higher(p.seen, m.Promised)
	switch {
	case m.Promised == m.N:
		fx.Why("repeated-conflict", string(from), m.N.String())
	case p.phase == idle || p.ballot != m.N:
		fx.Why("late-conflict", string(from), m.N.String(), m.Promised.String())
	default:
		fx.Why("overtaken", string(from), m.N.String(), m.Promised.String())
	}
	return p
}

// onGiveUpTimer abandons the change. Before a state was proposed, the change has certainly failed;
// afterwards its outcome is unknown.
func (p proposer) onGiveUpTimer(fx *engine.Effects) proposer {
	switch {
	case p.phase == preparing:
		fx.Why("give-up", p.change)
		return p.respond(engine.Failed, "", fx)
	case !p.c.honestOutcome:
		fx.Why("pretend-failure", p.change, p.value)
		return p.respond(engine.Failed, "", fx)
	}
	fx.Why("honest-outcome", p.change, p.value)
	return p.respond(engine.Unknown, "", fx)
}

// respond completes the client's operation. A piggybacked promise is kept only after a success.
func (p proposer) respond(outcome engine.Outcome, answer string, fx *engine.Effects) proposer {
	fx.Return(p.op, outcome, answer, p.ballot.String())
	fx.Disarm(giveUpTimer)
	done := proposer{
		c:            p.c,
		tried:        p.tried,
		seen:         p.seen,
		next:         p.next,
		nextBase:     p.nextBase,
		lastResponse: p.change + ": " + outcome.String(),
	}
	if outcome == engine.OK {
		done.lastResponse = p.change + ": " + answer
	} else {
		done.next, done.nextBase = Ballot{}, Vote{}
	}
	return done
}

var _ engine.Renamer = proposer{}

// Rename implements [engine.Renamer].
func (p proposer) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	p.replies = p.c.acceptors.Rename(p.replies, to)
	return p
}
