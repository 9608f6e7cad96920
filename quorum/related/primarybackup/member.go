package primarybackup

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

// member is a replica of the log. It gets its configuration from the authority and loses it in a
// crash.
type member struct {
	*settings
	id          engine.NodeID
	log         entries  // durable up to flushed
	index       logIndex // derived from the log
	flushed     int      // the number of records on disk
	committed   int      // durable: the high watermark
	epoch       int      // durable: the highest epoch it has taken part in
	incarnation int      // durable: incremented by each restart and each deletion of its copy
	accepted    []request

	conf        config // volatile: the last configuration received; epoch 0 means none
	aligned     bool   // volatile: its log is known to be a prefix of the leader's
	unreachable set    // volatile: members it cannot reach, in a partition mode
	leaderState        // volatile
}

// leaderState is the state that only a leader has.
type leaderState struct {
	epochStart   int   // the log end offset when it became leader
	logEnds      []int // the log end offset that each member last reported
	incarnations []int // each member's incarnation at that report
	proposedISR  set   // the ISR it has requested from the authority, or 0
	pending      []pendingAppend
	reportsClock bool // its heartbeats have its clock; see lease.go
}

// pendingAppend is a client request whose record is not yet committed.
type pendingAppend struct {
	id        string
	offset    int
	writtenBy set // for in-place writes: the members that have written it
}

// request is a parsed request ID such as c1.2.
type request struct {
	client string
	number int
}

func parseRequest(id string) request {
	client, number, _ := strings.Cut(id, ".")
	n, _ := strconv.Atoi(number)
	return request{client, n}
}

// A member's timers.
const (
	lagPrefix      = "lag-"
	fetchTimer     = "fetch"
	pushTimer      = "push"
	alterTimer     = "alter"
	heartbeatTimer = "heartbeat"
	flushTimer     = "flush"
	reconnectTimer = "reconnect"
)

func newMember(s *settings, id engine.NodeID) member {
	m := member{settings: s, id: id, epoch: 1, conf: s.initialConfig(), aligned: true}
	switch {
	case m.isLeader():
		m.leaderState = s.newLeaderState(0)
	case s.deleteStale && m.conf.inSync&s.setOf(id) == 0:
		return m.withoutCopy()
	}
	return m
}

func (s *settings) newLeaderState(end int) leaderState {
	return leaderState{epochStart: end, logEnds: make([]int, len(s.members)), incarnations: make([]int, len(s.members))}
}

// isLeader reports whether the member believes that it leads and is not paused.
func (m member) isLeader() bool { return m.conf.leader == m.id && !m.isPaused() }

// isInSync reports whether id is in the in-sync replica set, as far as this member knows.
func (m member) isInSync(id engine.NodeID) bool { return m.conf.inSync&m.setOf(id) != 0 }

// Step implements [engine.Node]. It dispatches a timer, a crash, a restart or a message to its handler.
func (m member) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Fire:
		return m.onTimer(in.Timer, in.Now, fx)
	case engine.Crash:
		return m.crash(in.Loss, fx)
	case engine.Restart:
		m.explainRestart(fx)
		fx.Arm(heartbeatTimer)
		m.incarnation++
		fx.Send(m.authority, heartbeat{epoch: m.epoch, incarnation: m.incarnation})
		return m
	}

	switch b := in.Body.(type) {
	case assign:
		return m.onConfig(b, in.Now, fx)
	case discard:
		return m.onDiscard(b, fx)
	case position:
		return m.onPosition(in.From, b, fx)
	case records:
		return m.onRecords(in.From, b, fx)
	case tooFar:
		return m.onTooFar(in.From, b, fx)
	case whereEnds:
		return m.onWhereEnds(in.From, b, fx)
	case epochEnd:
		return m.onEpochEnd(in.From, b, fx)
	case clientAppend:
		return m.onClientAppend(in.From, b, in.Now, fx)
	case clientRead:
		return m.onClientRead(in.From, b, in.Now, fx)
	}
	return m
}

func (m member) onTimer(timer string, now int64, fx *engine.Effects) member {
	switch timer {
	case fetchTimer:
		return m.onFetchTimer(fx)
	case pushTimer:
		return m.onPushTimer(fx)
	case alterTimer:
		return m.onAlterTimer(fx)
	case heartbeatTimer, reconnectTimer:
		fx.Why("send-heartbeat", strconv.Itoa(m.epoch))
		m.sendHeartbeat(now, fx)
		return m
	case flushTimer:
		fx.Why("flush", m.logText(len(m.log)), m.log[m.flushed:].describe())
		m.flushed = len(m.log)
		return m
	}
	return m.onLagTimer(engine.NodeID(strings.TrimPrefix(timer, lagPrefix)), fx)
}

// onConfig handles a configuration from the authority, and adopts it unless it is outdated.
func (m member) onConfig(msg assign, now int64, fx *engine.Effects) member {
	// The authority addressed an "old life": it did not yet know that the member had restarted or deleted its copy.
	isForOldLife := msg.incarnation < m.incarnation
	if isForOldLife && m.refuseOldLife {
		fx.Why("refuse-old-life", msg.number(), strconv.Itoa(msg.incarnation), strconv.Itoa(m.incarnation))
		return m
	}

	// For a member that was cut off, a message of the current or a later epoch means that the partition is over.
	isFromPastEpoch := msg.epoch < m.epoch
	if wasCutOff := m.unreachable != 0; wasCutOff && !isFromPastEpoch {
		var shouldAdopt bool
		m, shouldAdopt = m.healPartition(msg.config, fx)
		if !shouldAdopt {
			return m
		}
	}

	// Comparing with m.conf is not enough, because a crash erases it. m.epoch survives on disk.
	if isFromPastEpoch || !msg.config.isNewerThan(m.conf) {
		fx.Why("config-old", msg.number(), m.conf.number())
		return m
	}
	return m.adoptConfig(msg.config, fx).checkLeaseTerm(now, fx)
}

// adoptConfig replaces the member's configuration with a newer one, and takes the role that it assigns.
func (m member) adoptConfig(conf config, fx *engine.Effects) member {
	before := m.conf
	m.conf = conf

	// GFS and HDFS recognize a stale copy by its old epoch, so a member that is out of sync must not update m.epoch.
	if m.deleteStale && !m.isInSync(m.id) {
		return m.joinAsNewReplica(before, fx)
	}

	m.epoch = conf.epoch
	m.updateHeartbeats(before, fx)
	return m.takeAssignedRole(before, fx)
}

// updateHeartbeats starts or stops the heartbeats to the authority, after m.conf has replaced the configuration before.
func (m member) updateHeartbeats(before config, fx *engine.Effects) {
	// A member that a new configuration leaves out may be presumed dead, so it reports that it is alive.
	isOnlyLeaseRenewal := m.conf.sameNumber(before)
	if !m.isInSync(m.id) && !isOnlyLeaseRenewal {
		fx.Arm(heartbeatTimer)
		fx.Send(m.authority, heartbeat{epoch: m.epoch, incarnation: m.incarnation})
		return
	}

	// Otherwise heartbeats serve only to renew a lease, or to let the authority find stale copies to delete.
	needsHeartbeats := m.lease > 0 || m.deleteStale
	if !needsHeartbeats {
		fx.Disarm(heartbeatTimer)
	}
}

// takeAssignedRole makes the member a leader or a follower, after its configuration has replaced before.
func (m member) takeAssignedRole(before config, fx *engine.Effects) member {
	isSameEpoch := before.epoch == m.conf.epoch
	switch {
	case m.isLeader() && !m.isInSync(m.id) && m.corrections.Has("removed-leader-waits"): // it has restarted, and is named only until its lease ends
		fx.Why("removed-leader-waits", m.conf.number())
		m.conf.leader = ""
		return m.stepDown(fx)
	case m.isLeader() && isSameEpoch && before.leader == m.id:
		return m.updateLeaderConfig(before, fx)
	case m.isLeader():
		return m.becomeLeader(before, fx)
	case m.conf.leader == "":
		fx.Why("config-nobody", m.conf.number())
		return m.stepDown(fx)
	case isSameEpoch && before.leader == m.conf.leader:
		fx.Why("config-follower", m.conf.number(), m.formatInOrder(m.conf.leader, m.conf.inSync))
		return m
	}
	return m.becomeFollower(fx)
}

// stepDown discards the leader state and stops replication. Pending appends get no response.
func (m member) stepDown(fx *engine.Effects) member {
	for _, id := range m.members {
		fx.Disarm(lagPrefix + string(id))
	}
	for _, timer := range []string{pushTimer, alterTimer, fetchTimer} {
		fx.Disarm(timer)
	}
	m.leaderState = leaderState{}
	return m
}

// storeLog replaces the log. It reaches the disk at once or, with the rule flush-before-ack off, at
// the next flush.
func (m member) storeLog(log entries, fx *engine.Effects) member {
	m = m.withLog(log)
	if m.flushBeforeAck {
		m.flushed = len(log)
		return m
	}
	m.flushed = min(m.flushed, len(log))
	if m.flushed < len(log) {
		fx.Arm(flushTimer)
	}
	return m
}

// commitTo raises the high watermark, but not beyond the end of the log.
func (m member) commitTo(to int, fx *engine.Effects) member {
	for ; m.committed < min(to, len(m.log)); m.committed++ {
		fx.Fact(factCommitted, strconv.Itoa(m.committed), m.log[m.committed].String())
	}
	return m
}

// crash discards the volatile state and the unflushed records, or the whole log if the disk is
// lost.
func (m member) crash(loss string, fx *engine.Effects) member {
	left := member{settings: m.settings, id: m.id, accepted: m.accepted, epoch: m.epoch, incarnation: m.incarnation}
	switch {
	case loss == lossDisk:
		fx.Why("lose-disk", m.log.String())
		left.epoch = 0
		return left
	case m.flushed < len(m.log):
		fx.Why("flush-before-ack", entries(m.log[m.flushed:]).String())
	default:
		fx.Why("member-down", m.log.String())
	}
	m = m.withLog(m.log[:m.flushed])
	left.log, left.index, left.flushed = m.log, m.index, m.flushed
	left.committed = min(m.committed, m.flushed)
	return left
}

func (m member) AppendTo(b []byte) []byte {
	b = engine.AppendInt(engine.AppendInt(m.log.appendTo(b), int64(m.flushed)), int64(m.committed))
	b = engine.AppendInt(engine.AppendInt(engine.AppendInt(b, int64(m.epoch)), int64(m.incarnation)), int64(len(m.accepted)))
	for _, r := range m.accepted {
		b = engine.AppendInt(engine.AppendString(b, r.client), int64(r.number))
	}
	b = engine.AppendInt(engine.AppendBool(m.conf.appendTo(b), m.aligned), int64(m.unreachable))
	b = engine.AppendInt(engine.AppendInt(b, int64(m.epochStart)), int64(len(m.logEnds)))
	for i, end := range m.logEnds {
		b = engine.AppendInt(engine.AppendInt(b, int64(end)), int64(m.incarnations[i]))
	}
	b = engine.AppendInt(engine.AppendInt(b, int64(m.proposedISR)), int64(len(m.pending)))
	for _, w := range m.pending {
		b = engine.AppendInt(engine.AppendInt(engine.AppendString(b, w.id), int64(w.offset)), int64(w.writtenBy))
	}
	if m.reportsClock {
		b = engine.AppendBool(b, true)
	}
	return b
}

// isDuplicate reports whether this request, or a later one from the same client, was already
// accepted.
func (m member) isDuplicate(id string) bool {
	r := parseRequest(id)
	return slices.ContainsFunc(m.accepted, func(t request) bool { return t.client == r.client && t.number >= r.number })
}

// markAccepted records id as the latest request of its client.
func (m member) markAccepted(id string) member {
	r := parseRequest(id)
	m.accepted = slices.DeleteFunc(slices.Clone(m.accepted), func(t request) bool { return t.client == r.client })
	at, _ := slices.BinarySearchFunc(m.accepted, r, func(a, b request) int { return strings.Compare(a.client, b.client) })
	m.accepted = slices.Insert(m.accepted, at, r)
	return m
}

// Fields omits the accepted requests, which only model the clients' connections.
func (m member) Fields() []engine.Field {
	fields := []engine.Field{{ID: "log", Text: m.logText(len(m.log)), Durable: m.flushBeforeAck}}
	if !m.inPlace {
		fields = append(fields, engine.Count{Have: m.committed, Need: len(m.log)}.Field("committed", true))
	}
	fields = append(fields,
		engine.Field{ID: "epoch", Text: strconv.Itoa(m.epoch), Durable: true},
		engine.Field{ID: "role", Text: m.describeRole()})
	if !m.flushBeforeAck {
		fields = append(fields, engine.Count{Have: m.flushed, Need: len(m.log)}.Field("flushed", true))
	}
	if m.isLeader() {
		fields = append(fields,
			engine.Field{ID: "in-sync", Text: m.formatInSync()})
		if !m.inPlace {
			fields = append(fields, engine.Field{ID: "others", Text: m.formatFollowerEnds()})
		}
		fields = append(fields, engine.Field{ID: "waiting", Text: m.formatPending()})
	}
	if m.unreachable != 0 {
		fields = append(fields, engine.Field{ID: "out-of-touch", Text: m.formatSet(m.unreachable)})
	}
	if m.isLeader() && m.lease > 0 {
		fields = append(fields, engine.Field{ID: "lease", Text: "until " + strconv.FormatInt(m.conf.leaseExpiry, 10)})
	}
	return fields
}

func (m member) describeRole() string {
	switch {
	case m.conf.epoch == 0 && m.epoch == 0:
		return "has no copy"
	case m.conf.epoch == 0:
		return "asks " + string(m.authority)
	case m.isPaused():
		return "paused in " + m.conf.number()
	case m.isLeader():
		return "leads " + m.conf.number()
	case m.conf.leader == "":
		return "no leader in " + m.conf.number()
	case !m.aligned:
		return "asks " + string(m.conf.leader) + " where epoch " + strconv.Itoa(m.log.lastEpoch()) + " ends"
	}
	return "follows " + string(m.conf.leader) + " in " + m.conf.number()
}

// formatInSync formats the ISR and any requested change to it.
func (m member) formatInSync() string {
	if m.proposedISR == 0 {
		return m.formatSet(m.conf.inSync)
	}
	return m.formatSet(m.conf.inSync) + ", asks " + m.formatSet(m.proposedISR)
}

// formatFollowerEnds formats the log end offset of each follower, as the leader knows it.
func (m member) formatFollowerEnds() string {
	var words []string
	for _, id := range m.allExcept(m.id) {
		words = append(words, fmt.Sprintf("%s:%d", id, m.logEnds[m.indexOf(id)]))
	}
	if len(words) == 0 {
		return "-"
	}
	return strings.Join(words, " ")
}

func (m member) formatPending() string {
	var words []string
	for _, w := range m.pending {
		words = append(words, fmt.Sprintf("%s at %d", w.id, w.offset))
	}
	if len(words) == 0 {
		return "-"
	}
	return strings.Join(words, ", ")
}

// acceptsMessage reports whether to process a message: inRole must hold and the epoch must be
// current. A message of an older epoch is fenced (rule refuse-old-epoch).
func (m member) acceptsMessage(from engine.NodeID, kind string, epoch int, inRole bool, fx *engine.Effects) bool {
	switch {
	case !inRole:
		fx.Why("not-my-role", kind, string(from), m.describeRole(), m.explainRole())
		return false
	case !m.refuseOldEpoch:
		if epoch != m.conf.epoch {
			fx.Why("heed-any-epoch", kind, string(from), strconv.Itoa(epoch), strconv.Itoa(m.conf.epoch))
		}
	case epoch < m.conf.epoch:
		m.explainOldEpoch(from, kind, epoch, fx)
		fx.Fact(factFenced, strconv.Itoa(epoch), string(from))
		return false
	case epoch > m.conf.epoch:
		fx.Why("unknown-epoch", kind, string(from), strconv.Itoa(epoch), strconv.Itoa(m.conf.epoch))
		return false
	}
	return true
}
