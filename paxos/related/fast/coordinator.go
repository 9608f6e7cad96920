package fast

import (
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/paxos/internal/card"
	"synod/paxos/members"
)

// phase is the stage of a coordinator's current ballot.
type phase uint8

const (
	idle      phase = iota
	preparing       // Phase 1: waiting for promises
	opened          // Phase 2 of a fast ballot: acceptors vote for any proposal
	accepting       // Phase 2 with the coordinator's value
	done            // the value is known to be chosen
)

// Coordinator timers. The first two start a fast or a classic ballot, at any time. The third ends
// the wait for promises beyond a quorum.
const (
	openTimer    = "open"
	recoverTimer = "recover"
	chooseTimer  = "choose"
)

// coordinator leads one ballot at a time. Only the highest ballot tried is durable.
type coordinator struct {
	c       *cluster
	tried   Ballot // durable
	phase   phase
	value   string  // the value proposed in Phase 2
	replies set     // nodes that have replied in this phase
	reports reports // Phase 1: the votes reported in promises
}

func (co coordinator) AppendTo(b []byte) []byte {
	b = engine.AppendInt(append(co.tried.AppendTo(b), byte(co.phase)), int64(co.replies))
	return co.reports.appendTo(engine.AppendString(b, co.value))
}

func (co coordinator) Fields() []engine.Field {
	f := []engine.Field{{ID: "tried", Text: co.tried.String(), Durable: true}}
	switch co.phase {
	case idle:
		return append(f, engine.Field{ID: "phase", Text: "idle"})
	case preparing:
		return append(f, members.CountField("promises", co.replies, co.c.classicQuorum),
			engine.Field{ID: "reported", Text: co.c.formatTallies(co.reports.tallies)})
	case opened:
		return append(f, engine.Field{ID: "phase", Text: "open to all"})
	case accepting:
		return append(f, engine.Field{ID: "accepting", Text: co.value},
			members.CountField("accepted", co.replies, co.c.quorumFor(co.tried)))
	}
	return append(f, engine.Field{ID: "knows", Text: co.value})
}

func (co coordinator) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Fire:
		return co.onTimer(in, fx)
	case engine.Crash:
		co.whyLastBallot("crash-coordinator", fx)
		return coordinator{c: co.c, tried: co.tried}
	case engine.Restart:
		co.whyLastBallot("recover-coordinator", fx)
		fx.Arm(openTimer)
		fx.Arm(recoverTimer)
	case engine.Deliver:
		switch m := in.Body.(type) {
		case promise:
			return co.onPromise(in.From, m, fx)
		case accepted:
			return co.onAccepted(in.From, m, fx)
		}
	}
	return co
}

// whyLastBallot narrates a crash or restart with the last ballot tried, if there is one.
func (co coordinator) whyLastBallot(rule string, fx *engine.Effects) {
	if co.tried != (Ballot{}) {
		fx.Why(rule, co.tried.String())
	}
}

func (co coordinator) onTimer(in engine.Input, fx *engine.Effects) coordinator {
	if in.Timer == chooseTimer {
		return co.chooseProposal(fx)
	}
	return co.prepare(nextBallot(co.tried, in.Self, in.Timer), fx)
}

// nextBallot returns the coordinator's lowest ballot above tried of the kind that the timer starts.
// Odd rounds are fast.
func nextBallot(tried Ballot, self engine.NodeID, timer string) Ballot {
	n := Ballot{Round: tried.Round + 1, By: self}
	if isFast(n) != (timer == openTimer) {
		n.Round++
	}
	return n
}

// prepare is Phase 1(a), which is the same for fast and classic ballots.
func (co coordinator) prepare(n Ballot, fx *engine.Effects) coordinator {
	fx.Why("start-"+ballotKind(n), n.String())
	co = coordinator{c: co.c, tried: n, phase: preparing}
	fx.Broadcast(co.c.acceptors, prepare{n})
	fx.Arm(openTimer)
	fx.Arm(recoverTimer)
	fx.Disarm(chooseTimer)
	return co
}

// onPromise collects promises until it has a quorum, and keeps collecting while the reports are
// ambiguous.
func (co coordinator) onPromise(from engine.NodeID, m promise, fx *engine.Effects) coordinator {
	who := co.c.acceptors.Bit(from)
	switch {
	case m.N != co.tried || co.phase == idle:
		fx.Why("stale-promise", string(from), m.N.String(), co.tried.String())
		return co
	case co.phase != preparing:
		fx.Why("late-promise", string(from), m.N.String())
		return co
	case co.replies&who != 0:
		fx.Why("repeated-promise", string(from), m.N.String())
		return co
	}
	co.replies |= who
	co.reports = co.reports.add(who, m.Voted)
	switch {
	case !co.c.classicQuorum.Has(co.replies):
		count := members.Count(co.replies, co.c.classicQuorum)
		fx.Why("count-promise", count, m.N.String(), members.SaidText(co.c.formatTallies(co.reports.tallies)))
		return co
	case co.c.waitForMore:
		count := prose.Count(co.replies.Size(), "promise", "promises")
		fx.Why("wait-for-more", count, m.N.String(), members.SaidText(co.c.formatTallies(co.reports.tallies)))
		fx.Arm(chooseTimer)
		return co
	}
	return co.chooseProposal(fx)
}

// chooseProposal is Phase 2(a), after a quorum has promised. If exactly one value may have been
// chosen, it proposes that. If none may, it opens a fast ballot to all proposals, or proposes any
// reported value in a classic one. If several may, it waits for more promises.
func (co coordinator) chooseProposal(fx *engine.Effects) coordinator {
	who, n, counts := co.c.acceptors.Names(co.replies), co.tried.String(), co.c.formatTallies(co.reports.tallies)
	candidates := co.reports.candidates(co.c, co.replies)
	card.FormPromiseQuorum(co.c.acceptors, co.replies, co.tried, strings.Join(candidates, " or "), fx)
	switch {
	case len(candidates) > 1:
		fx.Fact(factTorn, n, strings.Join(candidates, " "))
		fx.Why("torn", who, n, counts, strings.Join(candidates, " and "))
		return co
	case len(candidates) == 1:
		co.whyBound(who, n, counts, candidates[0], fx)
		fx.Fact(factBound, n, candidates[0])
		return co.sendAccept(candidates[0], fx)
	case isFast(co.tried):
		fx.Why("open-ballot", who, n)
		fx.Fact(factOpen, n, "")
		co.phase, co.replies, co.reports = opened, 0, reports{}
		fx.Disarm(chooseTimer)
		fx.Broadcast(co.c.acceptors, acceptAny{co.tried})
		return co
	case co.reports.anyValue() == "":
		fx.Why("nothing-to-propose", who, n)
		return co
	}
	fx.Why("free-value", who, n, counts, co.reports.anyValue())
	fx.Fact(factFree, n, co.reports.anyValue())
	return co.sendAccept(co.reports.anyValue(), fx)
}

// whyBound narrates why the coordinator must propose the value.
func (co coordinator) whyBound(who, n, counts, value string, fx *engine.Effects) {
	switch {
	case len(co.reports.tallies) == 1:
		fx.Why("adopt-only-vote", who, n, value, co.reports.top.String())
	case !co.c.fastQuorumsRule:
		fx.Why("most-frequent", who, n, value, counts)
	default:
		fx.Why("fast-quorums-rule", who, n, value, counts, co.reports.top.String())
	}
}

// sendAccept enters Phase 2 with the value.
func (co coordinator) sendAccept(value string, fx *engine.Effects) coordinator {
	co.value, co.phase, co.replies, co.reports = value, accepting, 0, reports{}
	fx.Disarm(chooseTimer)
	fx.Broadcast(co.c.acceptors, accept{co.tried, value})
	return co
}

// onAccepted counts the votes for the coordinator's own Accept. Votes in an open ballot go to the
// proposers and learners instead.
func (co coordinator) onAccepted(from engine.NodeID, m accepted, fx *engine.Effects) coordinator {
	who := co.c.acceptors.Bit(from)
	switch {
	case m.N != co.tried || co.phase != accepting:
		fx.Why("stale-accepted", string(from), m.N.String())
		return co
	case co.replies&who != 0:
		fx.Why("repeated-accepted", string(from), m.N.String())
		return co
	}
	co.replies |= who
	if !co.c.quorumFor(m.N).Has(co.replies) {
		fx.Why("count-accepted", co.c.formatCount(co.replies, m.N), m.N.String(), m.Value, string(from))
		return co
	}
	co.c.acceptors.Formed(co.replies, fx)
	fx.Why("know-chosen", m.Value, m.N.String(), co.c.acceptors.Names(co.replies), ballotKind(m.N))
	co.phase = done
	fx.Fact(factLearnt, "", m.Value)
	fx.Disarm(openTimer)
	fx.Disarm(recoverTimer)
	return co
}

var _ engine.Renamer = coordinator{}

// Rename implements [engine.Renamer].
func (co coordinator) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	co.replies = co.c.acceptors.Rename(co.replies, to)
	co.reports = co.reports.renameVoters(co.c, to)
	return co
}
