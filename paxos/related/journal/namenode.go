package journal

import (
	"strings"

	"synod/engine"
)

// namenode writes the edit log once it is active. It has no durable state in this model: the log is
// on the JournalNodes. It makes one quorum call at a time and waits for a majority.
type namenode struct {
	*cluster
	id                engine.NodeID
	phase             phase
	op                engine.Op      // the client operation in progress
	epoch             int            // in phaseGetState, the highest promised epoch reported so far
	serial            int            // IPC serial number of its last call in this epoch
	succeeded, failed nodeSet        // the JournalNodes on which the current call has succeeded or failed
	outOfSync         nodeSet        // those that failed a write, and are skipped until the next segment
	segment           int            // first transaction ID of the segment being recovered or written
	last              int            // the last durable transaction ID
	batchSize         int            // number of transactions in the current write
	best              recoverySource // in phasePrepare, the best segment reported so far
	lastResult        string         // the last operation's result, for display
	unfenced          nodeSet        // in phaseFencing, the NameNodes not yet known to be stopped
}

// recoverySource is a reported segment and the JournalNode that has it.
type recoverySource struct {
	segmentState
	from engine.NodeID
}

// phase is the state of a NameNode, in most cases the call it is waiting for. The values are
// encoded in the state, and the recovery limit depends on their order.
type phase uint8

const (
	phaseStandby phase = iota
	phaseGetState
	phaseNewEpoch
	phasePrepare
	phaseAccept
	phaseFinalize
	phaseStartSegment
	phaseJournal
	phaseRoll
	phaseActive
	phaseStopped
	phaseFencing
)

var phaseNames = []string{
	"standby", "getJournalState", "newEpoch", "prepareRecovery", "acceptRecovery", "finalizeLogSegment",
	"startLogSegment", "journal", "finalizeLogSegment", "active", "stopped", "fence",
}

// Client operations, and the timer of a quorum call.
const (
	opActive     = "transitionToActive"
	opEdit       = "edit"
	opRoll       = "rollEdits"
	opList       = "getListing"
	timerTimeout = "timeout"
)

func (n namenode) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return n.onCall(in.Op, fx)
	case engine.Fire:
		if n.phase == phaseFencing {
			return n.onFenceTimeout(fx)
		}
		fx.Why("timeout", phaseNames[n.phase])
		return n.stopOnJournalFailure(fx)
	case engine.Crash:
		fx.Why("namenode-down", n.roleText())
		return namenode{cluster: n.cluster, id: n.id}
	case engine.Restart:
		fx.Why("namenode-back")
		return n
	}
	switch m := in.Body.(type) {
	case journalState:
		return n.onJournalState(in.From, m, fx)
	case newEpochResponse:
		return n.onNewEpochResponse(in.From, m, fx)
	case segmentState:
		return n.onSegmentState(in.From, m, fx)
	case successResponse:
		return n.onSuccessResponse(in.From, m, fx)
	case errorResponse:
		return n.onErrorResponse(in.From, m, fx)
	case fenceRequest:
		return n.onFence(in.From, fx)
	case fenceResponse:
		return n.onFenceResponse(in.From, fx)
	}
	return n
}

func (n namenode) onCall(op engine.Op, fx *engine.Effects) namenode {
	switch op.Name {
	case opActive:
		return namenode{cluster: n.cluster, id: n.id, op: op}.transitionToActive(fx)
	case opRoll:
		n.op = op
		return n.rollEdits(fx)
	case opList:
		return n.getListing(op, fx)
	}
	n.op = op
	return n.logEdits(parseEditCount(op.Args), fx)
}

// startQuorumCall enters phase p and sends the call to every JournalNode outside skipped. Those in
// skipped count as failed.
func (n namenode) startQuorumCall(p phase, skipped nodeSet, call engine.Body, fx *engine.Effects) namenode {
	n.phase, n.succeeded, n.failed = p, 0, skipped
	fx.Arm(timerTimeout)
	fx.Rearm(timerTimeout)
	fx.Broadcast(n.journalnodes.List(n.journalnodes.All()&^skipped), call)
	if skipped != 0 {
		return n.stopIfQuorumLost(fx)
	}
	return n
}

// nextRequestInfo assigns the next IPC serial number.
func (n namenode) nextRequestInfo() (namenode, requestInfo) {
	n.serial++
	return n, requestInfo{n.epoch, n.serial}
}

// expectedResponse returns the kind and ID of a response to the current call.
func (n namenode) expectedResponse() (kind string, r callID) {
	switch n.phase {
	case phaseGetState:
		return kindState, callID{}
	case phaseNewEpoch:
		return kindPromised, callID{epoch: n.epoch}
	case phasePrepare:
		return kindSegmentState, callID{n.epoch, n.segment}
	case phaseAccept:
		return kindAccepted, callID{n.epoch, n.segment}
	case phaseFinalize, phaseRoll:
		return kindFinalized, callID{n.epoch, n.segment}
	case phaseStartSegment:
		return kindStarted, callID{n.epoch, n.segment}
	case phaseJournal:
		return kindWritten, callID{n.epoch, n.last + 1}
	}
	return "", callID{}
}

// isExpectedResponse reports whether a response belongs to the current call and is the first from
// its sender. If not, it explains that the response is ignored.
func (n namenode) isExpectedResponse(from engine.NodeID, kind string, r callID, fx *engine.Effects) bool {
	wantKind, wantID := n.expectedResponse()
	if kind == wantKind && r == wantID && (n.succeeded|n.failed)&n.journalnodes.Bit(from) == 0 {
		return true
	}
	fx.Why("late-answer", string(from), strings.TrimSpace(kind+" "+r.String()))
	return false
}

// countSuccess counts a successful response and, once there is a quorum, starts the next phase.
func (n namenode) countSuccess(from engine.NodeID, fx *engine.Effects) namenode {
	n.succeeded |= n.journalnodes.Bit(from)
	if !n.hasQuorum() {
		fx.Why("count-answer", string(from), phaseNames[n.phase], n.quorumProgressText(n.succeeded), phasePurposes[n.phase])
		return n.stopIfQuorumLost(fx)
	}

	n.journalnodes.Formed(n.succeeded, fx) // records the quorum for the display
	switch n.phase {
	case phaseGetState:
		return n.claimEpoch(fx)
	case phaseNewEpoch:
		return n.startRecovery(fx)
	case phasePrepare:
		return n.proposeRecovery(fx)
	case phaseAccept:
		return n.finalizeRecovery(fx)
	case phaseFinalize:
		return n.finishRecovery(fx)
	case phaseRoll:
		return n.finishRoll(fx)
	case phaseStartSegment:
		return n.writeSegmentHeader(fx)
	}
	return n.finishWrite(fx)
}

// hasQuorum reports whether the current call has succeeded on enough JournalNodes.
func (n namenode) hasQuorum() bool {
	if n.phase == phaseJournal && !n.waitForQuorum {
		return n.succeeded != 0
	}
	return n.quorum.Has(n.succeeded)
}

// stopIfQuorumLost stops the NameNode if the current call cannot succeed: a majority has refused
// it, or every JournalNode has responded.
func (n namenode) stopIfQuorumLost(fx *engine.Effects) namenode {
	if n.quorum.Has(n.failed) || n.succeeded|n.failed == n.journalnodes.All() {
		fx.Why("no-majority", phaseNames[n.phase], n.journalnodes.Names(n.failed))
		return n.stopOnJournalFailure(fx)
	}
	return n
}

// onSuccessResponse counts a response. A JournalNode that has started a new segment is back in
// sync.
func (n namenode) onSuccessResponse(from engine.NodeID, m successResponse, fx *engine.Effects) namenode {
	if m.kind == kindStarted && m.epoch == n.epoch {
		n.outOfSync &^= n.journalnodes.Bit(from)
	}
	if !n.isExpectedResponse(from, m.kind, m.callID, fx) {
		return n
	}
	return n.countSuccess(from, fx)
}

// onErrorResponse counts a refusal. A JournalNode that fails a write is skipped until the next
// segment.
func (n namenode) onErrorResponse(from engine.NodeID, m errorResponse, fx *engine.Effects) namenode {
	if m.call == kindJournal && m.epoch == n.epoch && n.outOfSync&n.journalnodes.Bit(from) == 0 {
		n.outOfSync |= n.journalnodes.Bit(from)
		fx.Why("out-of-sync", string(from), m.reason)
	}
	if !n.isExpectedResponse(from, responseKind(m.call), m.callID, fx) {
		return n
	}
	n.failed |= n.journalnodes.Bit(from)
	fx.Why("count-refusal", string(from), m.call, m.reason)
	return n.stopIfQuorumLost(fx)
}

// stopOnJournalFailure terminates the NameNode, because it cannot write a required journal.
func (n namenode) stopOnJournalFailure(fx *engine.Effects) namenode {
	fx.Why("stopped", n.op.Name)
	return n.terminate(fx)
}

// terminate ends the pending operation and discards the process's state. The outcome of an edit in
// flight is unknown; any other operation fails.
func (n namenode) terminate(fx *engine.Effects) namenode {
	outcome := engine.Failed
	if n.op.Name == opEdit && n.phase == phaseJournal {
		outcome = engine.Unknown
	}
	fx.Return(n.op.ID, outcome, "", "")
	fx.Disarm(timerTimeout)
	return namenode{cluster: n.cluster, id: n.id, phase: phaseStopped, epoch: n.epoch, lastResult: n.op.Name + ": " + outcome.String()}
}

// complete returns the result of the pending operation and makes the NameNode ready for the next.
func (n namenode) complete(value string, fx *engine.Effects) namenode {
	fx.Return(n.op.ID, engine.OK, value, "")
	fx.Disarm(timerTimeout)
	n.lastResult = n.op.Name + ": " + value
	n.phase, n.op, n.succeeded, n.failed, n.batchSize, n.best = phaseActive, engine.Op{}, 0, 0, 0, recoverySource{}
	return n
}

// isWaiting reports whether the NameNode is waiting for responses.
func (n namenode) isWaiting() bool {
	return n.phase != phaseStandby && n.phase != phaseActive && n.phase != phaseStopped
}
