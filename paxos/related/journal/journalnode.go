package journal

import (
	"synod/engine"
)

// journalnode stores the edit log. Its two epochs, its segments and its accepted recoveries are on
// disk; a crash loses the rest.
type journalnode struct {
	*cluster
	id                engine.NodeID
	lastPromisedEpoch int                // durable
	lastWriterEpoch   int                // durable
	segments          segments           // durable
	recoveries        acceptedRecoveries // durable
	openSegment       int                // volatile: first transaction ID of the open segment; 0 if none
	serial            int                // volatile: IPC serial number of the last request in this epoch
	download          pendingDownload    // volatile
	initial           diskState          // the start state, which survives a crash even with persistence rules off
}

// diskState is the part of a JournalNode's durable state that a persistence rule can lose.
type diskState struct {
	promised   int
	segments   segments
	recoveries acceptedRecoveries
}

// pendingDownload is an acceptRecovery call that waits for a segment from another JournalNode.
type pendingDownload struct {
	acceptRecovery
	writer engine.NodeID // the calling NameNode; empty if there is no download
}

func (j journalnode) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Crash:
		return j.onCrash(fx)
	case engine.Restart:
		fx.Why("back", itoa(j.lastPromisedEpoch), itoa(j.lastWriterEpoch), j.segments.String())
		return j
	}
	switch m := in.Body.(type) {
	case getJournalState:
		return j.onGetJournalState(in.From, fx)
	case newEpoch:
		return j.onNewEpoch(in.From, m, fx)
	case prepareRecovery:
		return j.onPrepareRecovery(in.From, m, fx)
	case acceptRecovery:
		return j.onAcceptRecovery(in.From, m, fx)
	case getJournal:
		return j.onGetJournal(in.From, m, fx)
	case segmentData:
		return j.onSegmentDownloaded(in.From, m, fx)
	case finalizeLogSegment:
		return j.onFinalizeLogSegment(in.From, m, fx)
	case startLogSegment:
		return j.onStartLogSegment(in.From, m, fx)
	case journalEdits:
		return j.onJournal(in.From, m, fx)
	}
	return j
}

// onGetJournalState replies with the last promised epoch.
func (j journalnode) onGetJournalState(from engine.NodeID, fx *engine.Effects) journalnode {
	fx.Why("tell-promise", string(from), itoa(j.lastPromisedEpoch))
	fx.Send(from, journalState{j.lastPromisedEpoch})
	return j
}

// onNewEpoch promises an epoch above the last promised one, and aborts the open segment so that the
// old writer cannot extend it.
func (j journalnode) onNewEpoch(from engine.NodeID, m newEpoch, fx *engine.Effects) journalnode {
	again := m.epoch == j.lastPromisedEpoch
	if m.epoch < j.lastPromisedEpoch || (again && j.strictEpoch) {
		fx.Why("strict-epoch", string(from), itoa(m.epoch), itoa(j.lastPromisedEpoch))
		return j.refuseCall(from, callID{epoch: m.epoch}, kindNewEpoch, "promised "+itoa(j.lastPromisedEpoch), fx)
	}
	if again {
		fx.Why("grant-again", string(from), itoa(m.epoch))
	} else {
		fx.Why("grant-epoch", string(from), itoa(m.epoch), itoa(j.lastPromisedEpoch))
	}
	j = j.promise(m.epoch, fx)
	j = j.abortOpenSegment(fx)
	fx.Send(from, newEpochResponse{m.epoch, j.lastSegmentTxID()})
	return j
}

// lastSegmentTxID returns the first transaction ID of the last segment, or 0 if there is none.
func (j journalnode) lastSegmentTxID() int { return j.segments.Last() }

var _ engine.Growing = journalnode{}

// Entries implements [engine.Growing].
func (j journalnode) Entries() int { return j.segments.newest().lastTxID() }

// promise raises the promised epoch and resets the IPC serial number.
func (j journalnode) promise(epoch int, fx *engine.Effects) journalnode {
	j.lastPromisedEpoch, j.serial = epoch, 0
	fx.Fact(factPromise, itoa(epoch), "")
	return j
}

// abortOpenSegment closes the open segment without finalizing it, and deletes empty segments.
func (j journalnode) abortOpenSegment(fx *engine.Effects) journalnode {
	if j.openSegment != 0 && !j.abortSegment {
		fx.Why("leave-open", itoa(j.openSegment))
		return j
	}
	if j.openSegment != 0 {
		fx.Why("abort-segment", itoa(j.openSegment))
	}
	j.openSegment, j.segments = 0, j.segments.withoutEmpty()
	return j
}

// checkRequest validates every call after newEpoch and reports whether it may proceed. It refuses
// an epoch below the promised one, promises a higher one, and refuses calls that arrive out of
// order within an epoch.
func (j journalnode) checkRequest(from engine.NodeID, m requestInfo, tx int, call string, fx *engine.Effects) (journalnode, bool) {
	switch {
	case m.epoch < j.lastPromisedEpoch && j.checkEpoch:
		fx.Why("check-epoch", call, string(from), itoa(m.epoch), itoa(j.lastPromisedEpoch))
		return j.refuseCall(from, m.idFor(tx), call, "promised "+itoa(j.lastPromisedEpoch), fx), false
	case m.epoch < j.lastPromisedEpoch:
		fx.Why("epoch-unchecked", call, string(from), itoa(m.epoch), itoa(j.lastPromisedEpoch))
		return j, true
	case m.epoch > j.lastPromisedEpoch:
		fx.Why("raise-promise", string(from), itoa(m.epoch), itoa(j.lastPromisedEpoch))
		j = j.promise(m.epoch, fx)
	}
	if m.serial <= j.serial && j.ipcOrder {
		fx.Why("ipc-order", call, string(from), itoa(m.serial), itoa(j.serial))
		return j.refuseCall(from, m.idFor(tx), call, "ipc "+itoa(j.serial), fx), false
	}
	if m.serial <= j.serial {
		fx.Why("order-unchecked", call, string(from), itoa(m.serial), itoa(j.serial))
	}
	j.serial = max(j.serial, m.serial)
	return j, true
}

// refuseCall tells the caller that its call had no effect.
func (j journalnode) refuseCall(to engine.NodeID, r callID, call, reason string, fx *engine.Effects) journalnode {
	fx.Send(to, errorResponse{r, call, reason})
	return j
}

// onCrash keeps only the durable state.
func (j journalnode) onCrash(fx *engine.Effects) journalnode {
	durable := journalnode{
		cluster:           j.cluster,
		id:                j.id,
		lastPromisedEpoch: j.lastPromisedEpoch,
		lastWriterEpoch:   j.lastWriterEpoch,
		segments:          j.segments,
		recoveries:        j.recoveries,
		initial:           j.initial,
	}
	durable, lost := durable.loseUnpersisted(j.openSegment, fx)
	if !lost {
		fx.Why("down", j.segments.String())
	}
	return durable
}

// loseUnpersisted drops what a crash loses with persist-promise, persist-accepted or sync-first
// switched off.
func (j journalnode) loseUnpersisted(open int, fx *engine.Effects) (durable journalnode, lost bool) {
	if kept := max(j.lastWriterEpoch, j.initial.promised); !j.persistPromise && kept < j.lastPromisedEpoch {
		fx.Why("persist-promise", itoa(j.lastPromisedEpoch), itoa(kept))
		j.lastPromisedEpoch, lost = kept, true
	}
	if kept := j.recoveries.intersect(j.initial.recoveries); !j.persistAccepted && len(kept) < len(j.recoveries) {
		fx.Why("persist-accepted", j.recoveries.String())
		j.recoveries, lost = kept, true
	}
	if !j.syncFirst && open != 0 {
		fx.Why("sync-first", itoa(open))
		s, _ := j.initial.segments.get(open)
		j.segments, lost = j.segments.put(s), true
	}
	return j, lost
}
