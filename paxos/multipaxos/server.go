package multipaxos

import (
	"strconv"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/internal/persistent"
	"synod/paxos/ballot"
	"synod/paxos/members"
)

// phase is a server's leadership state.
type phase uint8

const (
	following phase = iota
	preparing       // Phase 1: waiting for promises
	leading         // Phase 2: proposing, slot by slot
)

// Server timers.
const (
	leadTimer      = "lead"
	heartbeatTimer = "heartbeat"
)

// server is proposer, learner and replica in one. The highest ballot tried, the snapshot and the
// log of chosen values are durable; the state machine is rebuilt from them.
type server struct {
	c            *cluster
	id           engine.NodeID
	tried        ballot.Ballot // durable
	snapshotSlot int           // durable: slots up to here are in the snapshot and not in the log
	snapshot     machine       // durable
	log          entries       // durable
	knownPrefix  int           // slots up to here are known to be chosen; it only speeds up firstUnknown

	// Replica state; see replica.go.
	applied int // slots up to here are executed
	state   machine

	// Leader state; see leader.go.
	phase              phase
	seen               ballot.Ballot // the highest ballot seen from another node
	truncatedElsewhere int           // slots up to here are chosen, and truncated at some acceptor
	promised           set
	reports            ballot.Votes // the highest vote reported in each slot
	heard              []report     // what each promise has reported; for display only
	proposals          []proposal   // sorted by slot
	queue              []string     // commands waiting for a slot
	lease              lease
}

// proposal is a slot in which the leader is waiting for votes.
type proposal struct {
	slot          int
	value         string
	voters, voted set  // the slot's configuration, and the members that have voted
	isOverdue     bool // it was open at a heartbeat; only with resend=overdue
}

func (s server) AppendTo(b []byte) []byte {
	b = s.seen.AppendTo(s.tried.AppendTo(b))
	b = s.log.appendTo(s.snapshot.appendTo(engine.AppendInt(b, int64(s.snapshotSlot))))
	b = s.state.appendTo(engine.AppendInt(b, int64(s.applied)))
	b = s.reports.AppendTo(engine.AppendInt(append(b, byte(s.phase)), int64(s.promised)))
	b = engine.AppendInt(b, int64(len(s.proposals)))
	for _, p := range s.proposals {
		b = engine.AppendString(engine.AppendInt(b, int64(p.slot)), p.value)
		b = engine.AppendInt(engine.AppendInt(b, int64(p.voters)), int64(p.voted))
		if s.c.resendsOverdue { // other runs keep their fingerprints
			b = engine.AppendBool(b, p.isOverdue)
		}
	}
	b = engine.AppendInt(b, int64(len(s.queue)))
	for _, v := range s.queue {
		b = engine.AppendString(b, v)
	}
	return s.lease.appendTo(engine.AppendInt(b, int64(s.truncatedElsewhere)))
}

func (s server) Fields() []engine.Field {
	f := []engine.Field{
		{ID: "tried", Text: s.tried.String(), Durable: true},
		{ID: "role", Text: s.describeRole()},
	}
	if s.lease.until > 0 {
		f = append(f, engine.Field{ID: "lease", Text: "until " + strconv.FormatInt(s.lease.until, 10)})
	}
	if len(s.reports) > 0 {
		f = append(f, engine.Field{ID: "reported", Text: s.reports.String()})
	}
	for _, p := range s.proposals {
		f = append(f, engine.Field{ID: "slot " + strconv.Itoa(p.slot),
			Text: stripRequestID(p.value) + ", " + formatCount(p.voted, p.voters) + " votes"})
	}
	for _, v := range s.queue {
		f = append(f, engine.Field{ID: "queued", Text: stripRequestID(v)})
	}
	if s.snapshotSlot > 0 {
		f = append(f, engine.Field{ID: "snapshot",
			Text: "slots 1-" + strconv.Itoa(s.snapshotSlot) + ": " + s.snapshot.String(), Durable: true})
	}
	return append(f,
		engine.Field{ID: "log", Text: s.log.String(), Durable: true},
		engine.Field{ID: "executed", Text: "up to " + strconv.Itoa(s.applied)},
		engine.Field{ID: "state", Text: s.state.String()})
}

var _ subject.LongLog = server{}

// FieldsAgainst implements [subject.LongLog].
func (s server) FieldsAgainst(other engine.Node) []engine.Field {
	lastShared := persistent.LastShared(s.log.Map, other.(server).log.Map)
	s.log.Map = persistent.Tail(s.log.Map, lastShared-subject.LogContext)
	return s.Fields()
}

var _ engine.Growing = server{}

// Entries implements [engine.Growing].
func (s server) Entries() int { return s.log.Len() }

// describeRole describes whether the server leads, follows or is collecting promises.
func (s server) describeRole() string {
	switch s.phase {
	case preparing:
		return "prepares, " + formatCount(s.promised&s.votersFor(s.firstUnknown()), s.votersFor(s.firstUnknown())) + " promises"
	case leading:
		return "leads"
	}
	return "follows"
}

func (s server) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return s.takeSnapshot(in.Op.ID, fx)
	case engine.Fire:
		if in.Timer == leadTimer {
			return s.prepare(in.Now, fx)
		}
		return s.onHeartbeatTimer(in.Now, fx)
	case engine.Crash:
		return s.onCrash(fx)
	case engine.Restart:
		return s.onRestart(in.Now, fx)
	case engine.Deliver:
		return s.onMessage(in.From, in.Body, in.Now, fx)
	}
	return s
}

// onMessage dispatches a message to its handler.
func (s server) onMessage(from engine.NodeID, body engine.Body, now int64, fx *engine.Effects) server {
	switch m := body.(type) {
	case clientRequest:
		return s.onRequest(m, now, fx)
	case promise:
		return s.onPromise(from, m, now, fx)
	case accepted:
		return s.onAccepted(from, m, fx)
	case nack:
		return s.onNack(from, m.Promised, fx)
	case decide:
		return s.onDecide(from, m, fx)
	case heartbeat:
		return s.onHeartbeat(from, m, now, fx)
	case snapshot:
		return s.onSnapshot(from, m, fx)
	case renewed:
		return s.onRenewed(from, m, fx)
	case release:
		return s.onRelease(from, m, fx)
	case catchUp:
		return s.onCatchUp(from, m, fx)
	}
	return s
}

// onCrash keeps the durable state and resets the state machine to the snapshot.
func (s server) onCrash(fx *engine.Effects) server {
	fx.Why("crash-server", members.Said(s.tried))
	return server{
		c:            s.c,
		id:           s.id,
		tried:        s.tried,
		snapshotSlot: s.snapshotSlot,
		snapshot:     s.snapshot,
		log:          s.log,
		knownPrefix:  s.knownPrefix,
		applied:      s.snapshotSlot,
		state:        s.snapshot,
	}
}

// onRestart replays the log. The server is a follower, so no client is sent a reply.
func (s server) onRestart(now int64, fx *engine.Effects) server {
	fx.Why("recover-server", members.Said(s.log))
	s.resetElectionTimer(now, fx)
	for slot := range s.log.All() {
		s = s.executeReady(slot, fx)
	}
	return s
}

// resetElectionTimer sets the timeout after which a candidate that hears from no leader tries to
// lead. Timeouts are staggered by position, so that the servers do not all try at once.
func (s server) resetElectionTimer(now int64, fx *engine.Effects) {
	place := s.c.servers.Index(s.id)
	switch {
	case place >= s.c.candidates:
	case s.c.timeout == 0:
		fx.Arm(leadTimer)
		fx.Rearm(leadTimer)
	default:
		fx.ArmAt(leadTimer, now+s.c.timeout*int64(1+place))
	}
}

// armHeartbeatTimer schedules the next heartbeat; without a configured timeout it may fire at any
// time.
func (s server) armHeartbeatTimer(at int64, fx *engine.Effects) {
	if s.c.timeout == 0 {
		fx.Arm(heartbeatTimer)
		return
	}
	fx.ArmAt(heartbeatTimer, at)
}
