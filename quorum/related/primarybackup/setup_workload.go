package primarybackup

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/declare/checkplan"
)

// This file declares how the protocol runs in simulated time.

// nextRequest returns the request of pickRequest. If any member may serve it, a read goes to one that is likely to answer.
func nextRequest(t engine.Turn) string {
	c, request := t.World.Node(t.Node).(client), pickRequest(t)
	if request != opRead || !c.followerReads {
		return request
	}

	if server := c.chooseReadServer(t.World.History()); server != c.conf.leader {
		return opRead + " via " + string(server)
	}
	return request
}

// chooseReadServer returns the member that has answered the client's last read or, if that read has failed, the next one
// in sync.
//
// Source: Apache Hadoop, DFSInputStream, readBuffer.
func (c client) chooseReadServer(history engine.History) engine.NodeID {
	members := c.idsOf(c.conf.inSync)
	for op := range history.Recent() {
		if op.Client != c.id || op.Name != opRead {
			continue
		}

		_, named := engine.SplitVia(op.Args)
		at := slices.Index(members, cmp.Or(named, c.conf.leader))
		switch {
		case at < 0:
			return c.conf.leader
		case op.Outcome == engine.OK:
			return members[at]
		}
		return members[(at+1)%len(members)]
	}
	return c.conf.leader
}

// pickRequest returns three appends for each read, or only reads for a consumer. After a failure, the client asks
// the authority who leads, and then repeats a request that had no effect or, in a steady group, got no ack.
func pickRequest(t engine.Turn) string {
	c := t.World.Node(t.Node).(client)
	switch {
	case c.conf.leader == "", t.Last != nil && !t.Succeeded():
		return opLocate
	case len(c.unacked) > 0:
		return opAppend + " " + c.unacked[0].value
	case retryAfterLocate(t) != "":
		return c.withLastEpoch(retryAfterLocate(t), t.World)
	case c.isConsumer() && !c.chain:
		return c.withLastEpoch(opConsume+" "+committedOffset(t), t.World)
	case c.isConsumer():
		return opRead
	case t.Last != nil && t.Last.Name == opAppend && t.Random%4 == 0 && !c.hasConsumers():
		return opRead
	}
	return opAppend + " " + t.Value
}

// hasConsumers reports whether c1 is the only writer, and the other clients read: a Kafka producer feeds its
// consumers, and an HDFS block has one writer. GFS and mirrored queues take concurrent appends.
func (s *settings) hasConsumers() bool { return len(s.clients) > 1 && (s.chain || !s.push) }

func (c client) isConsumer() bool { return c.hasConsumers() && c.id != c.clients[0] }

// committedOffset returns the offset after the last record that a consumer has received. The history stands for the
// offsets that Kafka stores for its consumers, so a restarted one continues too.
func committedOffset(t engine.Turn) string {
	for op := range t.World.History().Recent() {
		if op.Client == t.Node && op.Name == opConsume && op.Outcome == engine.OK {
			return op.Detail
		}
	}
	return "0"
}

// withLastEpoch adds the epoch of the last record to a request that continues from the consumer's position. Kafka's
// consumer has that epoch checked after every change of leader. A steady client adds it to every fetch by itself. Any
// other keeps the steps of released seeded runs, which leave out the checks that would pass.
func (c client) withLastEpoch(request string, w *engine.World) string {
	if c.isSteady {
		return request
	}

	conf := w.Node(c.authority).(authority).conf
	hasLaterLeader := conf.leader != "" && conf.epoch > c.consumed.lastEpoch && w.Up(conf.leader)
	if !hasLaterLeader || request != opConsume+" "+strconv.Itoa(c.consumed.offset) {
		return request
	}

	if _, isDiverged := w.Node(conf.leader).(member).log.findDivergence(c.consumed); !isDiverged {
		return request
	}
	return opConsume + " " + c.consumed.String()
}

// retryAfterLocate returns the failed request that made the client look for the leader, or "".
func retryAfterLocate(t engine.Turn) string {
	for op := range t.World.History().Recent() {
		if op.Client == t.Node && op.Name != opLocate {
			t.Last = op
			return t.Retry()
		}
	}
	return ""
}

// suspendsDetector stops the timer that watches a member while that member is reachable. This stands
// in for the regular heartbeats that the model leaves out.
func suspendsDetector(w *engine.World, id engine.NodeID, timer string) bool {
	for _, prefix := range [...]string{lostPrefix, lagPrefix} {
		if watched, ok := strings.CutPrefix(timer, prefix); ok {
			return w.Connected(id, engine.NodeID(watched))
		}
	}
	return false
}

// suspendsAuthorityTimer extends suspendsDetector. An authority that reaches no current copy could not record a new
// epoch on any, so it gives up on no member that is running. Nor does it shorten a chain to one crashed member, since
// any of them could bring the data back.
func suspendsAuthorityTimer(w *engine.World, id engine.NodeID, timer string) bool {
	a := w.Node(id).(authority)
	keepsCrashed := a.cleanElection && a.trustsRestarted(a.conf.epoch)
	if watched, ok := strings.CutPrefix(timer, lostPrefix); ok && a.isFile && (keepsCrashed || w.Up(engine.NodeID(watched))) {
		isReached := func(member engine.NodeID) bool { return w.Connected(id, member) }
		if !slices.ContainsFunc(a.idsOf(a.conf.inSync|a.eligible), isReached) {
			return true
		}
	}
	return suspendsDetector(w, id, timer)
}

// impliedTimers lets a member resume its heartbeats at any time. A real member never stops sending them.
// It also lets a leader give up on a joiner, for which every commit waits even if the authority refuses to add it.
func impliedTimers(n engine.Node) []engine.ImpliedTimer {
	m, timers := n.(member), []engine.ImpliedTimer{{Name: reconnectTimer}}
	for _, id := range m.idsOf(m.findJoiners()) {
		timers = append(timers, engine.ImpliedTimer{Name: lagPrefix + string(id)})
	}
	return timers
}

// suspendsMemberTimer extends suspendsDetector to the messages that would change nothing.
func suspendsMemberTimer(w *engine.World, id engine.NodeID, timer string) bool {
	m := w.Node(id).(member)
	a := w.Node(m.authority).(authority)
	switch timer {
	case heartbeatTimer:
		return m.isFile && (m.hasNothingToReport(a) || m.isExcluded(w, a))
	case pushTimer:
		return m.isFile && m.chain && (m.committed == len(m.log) || m.isChainMoving(w))
	case reconnectTimer:
		sendsHeartbeats := slices.ContainsFunc(w.Timers(id), func(t engine.Timer) bool { return t.Name == heartbeatTimer })
		isUpToDate := a.lost&a.setOf(id) == 0 && a.conf.leader != "" && a.conf.sameNumber(m.conf)
		return sendsHeartbeats || isUpToDate
	case fetchTimer: // a spare that another has overtaken is not told so, and would be fenced for ever
		return m.deleteStale && !m.isInSync(id) && m.conf.epoch < a.conf.epoch
	}

	switch watched, isLag := strings.CutPrefix(timer, lagPrefix); {
	case isLag && m.isJoining(engine.NodeID(watched)): // one that has restarted is no longer copying
		joiner := w.Node(engine.NodeID(watched)).(member)
		return w.Connected(id, joiner.id) && joiner.incarnation == m.incarnations[m.indexOf(joiner.id)]
	case isLag && m.isSteady && m.chain:
		return m.findChainBreaks(w, m.conf)&m.setOf(engine.NodeID(watched)) == 0
	case isLag && m.isFile && m.inPlace && !m.isAwaited(engine.NodeID(watched)): // there is no append to fail
		return true
	}
	return suspendsDetector(w, id, timer)
}

// hasNothingToReport reports whether a heartbeat, and its reply, would change nothing.
func (m member) hasNothingToReport(a authority) bool {
	if a.conf.leader == "" || a.lost&a.setOf(m.id) != 0 || a.incarnations[a.indexOf(m.id)] != m.incarnation {
		return false
	}
	if a.conf.inSync&a.setOf(m.id) == 0 {
		return m.epoch == 0 && a.conf.inSync.Size() >= m.copies
	}
	renewsLease := m.lease > 0 && m.isLeader()
	return a.conf.sameNumber(m.conf) && !renewsLease
}

// isExcluded reports whether a heartbeat would only get a dropped member added behind a broken link, where it would
// stall the chain and be dropped again.
func (m member) isExcluded(w *engine.World, a authority) bool {
	lacksCopies := m.chain && a.conf.leader != "" && a.conf.inSync.Size() < m.copies
	if !lacksCopies || !w.Up(a.conf.leader) || !w.Connected(m.id, m.authority) {
		return false
	}
	return m.findUnlinkable(w, a.conf)&a.lost&m.setOf(m.id) != 0
}

// isChainMoving reports whether a record or an ack of the member's epoch is on a link that works.
func (m member) isChainMoving(w *engine.World) bool {
	return slices.ContainsFunc(w.Flight(), func(e engine.Envelope) bool {
		batch, _ := e.Body.(records)
		ack, _ := e.Body.(position)
		return max(batch.epoch, ack.epoch) == m.conf.epoch && m.isInSync(e.From) && m.isInSync(e.To) && w.Connected(e.From, e.To)
	})
}

// planChecks returns what the model checker tries by default.
func (s *settings) planChecks() *checkplan.Plan {
	plan := checkplan.Fixed(checkplan.CompetingWrites(opAppend))
	plan.SmallCase = s.makeSmallCase
	return plan
}

// makeSmallCase implements [checkplan.Plan.SmallCase]. One record is appended, and the leader is replaced once.
func (s *settings) makeSmallCase(*engine.World) (checkplan.SmallCase, bool) {
	small := checkplan.SmallCase{
		Requests: []checkplan.Request{{Call: opAppend + " " + checkplan.Value}},
		Bounds:   []engine.Bound{{Limit: "epochs", N: 2}, {Limit: "changes", N: 0}, {Limit: "heartbeats", N: 0}},
		IsLossy:  true,
	}
	if s.lease > 0 { // it must expire, for the leader and for the authority
		small.Ticks, small.Leap = 2, int(s.lease)
	}
	return small, true
}
