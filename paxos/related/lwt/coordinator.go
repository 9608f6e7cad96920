package lwt

import (
	"slices"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/members"
)

// phase is the stage of a coordinator's current operation.
type phase uint8

const (
	idle       phase = iota
	preparing        // waiting for promises
	refreshing       // writing the most recent commit to replicas that lack it
	reading          // version 1: reading the row
	proposing        // waiting for a proposal to be accepted
	committing       // waiting for a decided update to be written
	writing          // waiting for an ordinary write to be stored
	repairing        // writing the newest ordinary write to replicas that lack it
)

// proposalKind is the purpose of a coordinator's proposal.
type proposalKind uint8

const (
	ownUpdate        proposalKind = iota // its client's update
	unfinishedUpdate                     // an update that an earlier ballot left in progress
	emptyUpdate                          // the empty proposal
)

// Coordinator timers: one restarts the operation in a higher ballot, the other gives up and
// responds to the client.
const (
	retryTimer   = "retry"
	timeoutTimer = "timeout"
)

// coordinator runs one operation at a time for its client. A ballot's round is a timestamp: the
// clock's reading, or more if a higher ballot is known. A higher ballot does not advance the clock.
type coordinator struct {
	c              *cluster
	tried          Ballot // durable
	seen           Ballot // the highest ballot seen in a refusal
	op             string // ID of the pending client operation
	change         string // the client's operation, such as "insert pear"
	phase          phase
	proposalKind   proposalKind
	updateProposed bool // the client's update was proposed, so it may take effect
	ballot         Ballot
	replies        set
	value          string // the value being proposed or written
	// What the replicas have reported about the partition.
	accepted     Vote   // the in-progress proposal with the highest ballot
	latestCommit Vote   // the most recent commit
	haveLatest   set    // replicas that reported that commit
	writePromise Ballot // version 2: the highest incomplete promise for an update
	readOnly     set    // version 2: replicas whose promise permits only reading
	lastResponse string // the last response, for display only
	// State for ordinary writes.
	clock        int  // the lowest timestamp not yet used for one
	now          int  // the host's clock; set only during a step
	ordinary     Vote // the newest one reported
	haveOrdinary set  // replicas that reported it
}

func (co coordinator) AppendTo(b []byte) []byte {
	b = co.ballot.AppendTo(co.seen.AppendTo(co.tried.AppendTo(b)))
	b = engine.AppendString(engine.AppendString(engine.AppendString(b, co.op), co.change), co.value)
	b = engine.AppendBool(append(b, byte(co.phase), byte(co.proposalKind)), co.updateProposed)
	b = engine.AppendInt(engine.AppendInt(engine.AppendInt(b, int64(co.replies)), int64(co.haveLatest)), int64(co.readOnly))
	b = co.writePromise.AppendTo(co.latestCommit.AppendTo(co.accepted.AppendTo(b)))
	b = engine.AppendInt(engine.AppendInt(b, int64(co.clock)), int64(co.haveOrdinary))
	return engine.AppendString(co.ordinary.AppendTo(b), co.lastResponse)
}

func (co coordinator) Fields() []engine.Field {
	f := []engine.Field{{ID: "tried", Text: co.tried.String(), Durable: true}}
	if co.phase == idle {
		f = append(f, engine.Field{ID: "phase", Text: "idle"})
	} else {
		f = append(f, engine.Field{ID: "operation", Text: co.change},
			members.CountField(co.phaseFieldID(), co.countedReplies(), co.c.quorum))
	}
	if co.phase == proposing || co.phase == committing || co.phase == writing {
		f = append(f, engine.Field{ID: "proposal", Text: co.value})
	}
	if co.phase != idle && co.phase != writing {
		f = append(f, engine.Field{ID: "in-progress", Text: co.accepted.String()},
			engine.Field{ID: "latest", Text: co.latestCommit.String()})
	}
	if co.ordinary.Cast() {
		f = append(f, engine.Field{ID: "ordinary", Text: co.ordinary.String()})
	}
	if co.lastResponse != "" {
		f = append(f, engine.Field{ID: "told", Text: co.lastResponse})
	}
	return f
}

// phaseFieldID returns the ID of the field that shows the progress of the current phase.
func (co coordinator) phaseFieldID() string {
	return [...]string{"phase", "promises", "refreshed", "rows", "accepts", "commits", "acknowledged", "repaired"}[co.phase]
}

// countedReplies returns the replicas that count towards this phase's quorum. When refreshing or
// repairing, that includes those that already had the value.
func (co coordinator) countedReplies() set {
	switch co.phase {
	case refreshing:
		return co.replies | co.haveLatest
	case repairing:
		return co.replies | co.haveOrdinary
	}
	return co.replies
}

// Step sets now only while the input is handled, so that the clock is not part of the node's state.
func (co coordinator) Step(in engine.Input, fx *engine.Effects) engine.Node {
	co.now = int(in.Now)
	co = co.dispatch(in, fx)
	co.now = 0
	return co
}

// dispatch passes an input to its handler.
func (co coordinator) dispatch(in engine.Input, fx *engine.Effects) coordinator {
	switch in.Kind {
	case engine.Call:
		return co.onCall(in, fx)
	case engine.Fire:
		if in.Timer == retryTimer {
			return co.prepareAgain("retry", fx)
		}
		return co.onTimeout(fx)
	case engine.Crash:
		co.whyLastBallot("crash-coordinator", fx)
		return coordinator{c: co.c, tried: co.tried, clock: co.clock}
	case engine.Restart:
		co.whyLastBallot("recover-coordinator", fx)
	case engine.Deliver:
		switch m := in.Body.(type) {
		case promise:
			return co.onPromise(in.From, m, fx)
		case readReply:
			return co.onRow(in.From, m, fx)
		case accepted:
			return co.onAccepted(in.From, m, fx)
		case committed:
			return co.onCommitted(in.From, m, fx)
		case refused:
			return co.onRefused(in.From, m, fx)
		case written:
			return co.onWritten(in.From, m, fx)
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

// isRead reports whether the current operation is a serial read.
func (co coordinator) isRead() bool { return co.change == opRead }

// onCall starts an operation: an ordinary write directly, anything else with Paxos.
func (co coordinator) onCall(in engine.Input, fx *engine.Effects) coordinator {
	co.op, co.change, co.lastResponse = in.Op.ID, formatChange(in.Op), ""
	fx.Arm(timeoutTimer)
	if value, ok := evalUnconditional(in.Op.Name, in.Op.Args); ok {
		return co.startOrdinaryWrite(in.Self, storedValue(value), fx)
	}
	return co.prepare(in.Self, "start", fx)
}

// prepare starts a Paxos instance in a new ballot, and narrates that with the given rule.
func (co coordinator) prepare(self engine.NodeID, rule string, fx *engine.Effects) coordinator {
	co.tried = co.nextBallot(self)
	co = coordinator{
		c:      co.c,
		tried:  co.tried,
		seen:   co.seen,
		clock:  co.clock,
		now:    co.now,
		op:     co.op,
		change: co.change,
		ballot: co.tried,
		phase:  preparing,
	}
	fx.Why(rule, co.ballot.String(), co.change, co.c.replicas.Names(co.c.recipients(co.ballot)))
	fx.Arm(retryTimer)
	fx.Broadcast(co.c.replicas.List(co.c.recipients(co.ballot)), prepare{co.ballot, co.c.version2 && !co.isRead()})
	return co
}

// prepareAgain restarts the operation in a higher ballot. That is safe only while the client's own
// update has not been proposed.
func (co coordinator) prepareAgain(rule string, fx *engine.Effects) coordinator {
	return co.prepare(co.ballot.By, rule, fx)
}

// nextBallot returns a ballot above every one that the coordinator has tried or seen, and not below
// its clock.
func (co coordinator) nextBallot(self engine.NodeID) Ballot {
	return Ballot{Round: max(co.tried.Round+1, co.seen.Round+1, co.nextTimestamp()), By: self}
}

// nextTimestamp returns the clock's reading, raised if necessary so that no ordinary write reuses a
// timestamp.
func (co coordinator) nextTimestamp() int { return max(co.now, co.clock) }

// shouldCountReply reports whether a reply belongs to the current ballot, arrives in one of the
// phases, and is the replica's first. If not, it narrates why.
func (co coordinator) shouldCountReply(from engine.NodeID, n Ballot, fx *engine.Effects, phases ...phase) bool {
	switch {
	case co.ballot != n || !slices.Contains(phases, co.phase):
		fx.Why("late-reply", string(from), n.String())
		return false
	case co.replies&co.c.replicas.Bit(from) != 0:
		fx.Why("repeated-reply", string(from), n.String())
		return false
	}
	return true
}

// onRefused notes the higher ballot. The operation continues, since other replicas may still reply.
func (co coordinator) onRefused(from engine.NodeID, m refused, fx *engine.Effects) coordinator {
	co.seen = ballot.Higher(co.seen, m.Promised)
	fx.Why("overtaken", string(from), m.N.String(), m.Promised.String())
	return co
}

// onTimeout abandons the operation. It has certainly failed unless the client's update was proposed
// or its ordinary write was sent; then the outcome is unknown.
func (co coordinator) onTimeout(fx *engine.Effects) coordinator {
	switch {
	case co.phase == writing:
		fx.Why("write-timeout", co.change)
		return co.respond(engine.Unknown, "", fx)
	case !co.updateProposed:
		fx.Why("give-up", co.change)
		return co.respond(engine.Failed, "", fx)
	case !co.c.honestOutcome:
		fx.Why("pretend-failure", co.change, co.value)
		return co.respond(engine.Failed, "", fx)
	}
	fx.Why("honest-outcome", co.change, co.value)
	return co.respond(engine.Unknown, "", fx)
}

// respond completes the client's operation and makes the coordinator idle.
func (co coordinator) respond(outcome engine.Outcome, answer string, fx *engine.Effects) coordinator {
	fx.Return(co.op, outcome, answer, co.ballot.String())
	fx.Disarm(retryTimer)
	fx.Disarm(timeoutTimer)
	response := co.change + ": " + outcome.String()
	if outcome == engine.OK {
		response = co.change + ": " + answer
	}
	return coordinator{c: co.c, tried: co.tried, seen: co.seen, clock: co.clock, lastResponse: response}
}

var _ engine.Renamer = coordinator{}

// Rename implements [engine.Renamer].
func (co coordinator) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	for _, s := range []*set{&co.replies, &co.haveLatest, &co.readOnly, &co.haveOrdinary} {
		*s = co.c.replicas.Rename(*s, to)
	}
	return co
}
