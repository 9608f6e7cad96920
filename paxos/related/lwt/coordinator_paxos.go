package lwt

import (
	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/card"
	"synod/paxos/members"
)

// onPromise collects promises and their reports until it has a quorum.
func (co coordinator) onPromise(from engine.NodeID, m promise, fx *engine.Effects) coordinator {
	if !co.shouldCountReply(from, m.N, fx, preparing) {
		return co
	}

	co = co.recordPromise(from, m, fx)
	if !co.c.quorum.Has(co.replies) {
		fx.Why("count-promise", co.c.formatCount(co.replies), m.N.String(), members.Said(co.accepted),
			members.Said(co.latestCommit), co.change, string(from))
		return co
	}

	// Show the quorum on the screen, with the most recent update that its members know of.
	highestReport := ballot.Highest(co.accepted, co.latestCommit)
	card.FormPromiseQuorum(co.c.replicas, co.replies, co.ballot, highestReport.Value, fx)
	return co.afterPromises(fx)
}

// recordPromise counts a replica's promise, and merges what it reports with the earlier promises' reports.
func (co coordinator) recordPromise(from engine.NodeID, m promise, fx *engine.Effects) coordinator {
	sender := co.c.replicas.Bit(from)
	co.replies |= sender

	// Track the most recent commit, and which replicas have it.
	switch {
	case co.latestCommit.Ballot.Less(m.Committed.Ballot):
		co.latestCommit = m.Committed
		co.haveLatest = sender
	case co.latestCommit == m.Committed:
		co.haveLatest |= sender
	}

	// Keep the newest ordinary write, which is a write that did not use Paxos.
	ordinaryWrite := m.Plain
	co = co.noteOrdinaryWrite(sender, ordinaryWrite)

	// Keep the highest proposal that is in progress: accepted, but not yet committed.
	earlierReport := co.accepted
	co.accepted = co.mergeInProgress(m.Accepted, fx)

	// In Cassandra's Paxos v2, a replica also reports the last ballot that it has promised to a writer. That promise
	// is incomplete if no proposal has followed it, so the write may still come. Keep the highest such ballot.
	co.writePromise = ballot.Higher(co.writePromise, co.incompletePromise(m))
	co = co.noteHiddenUpdate(earlierReport, fx).noteHiddenUpdate(m.Accepted, fx)

	if m.ReadOnly { // the replica lets this coordinator read, but not propose
		co.readOnly |= sender
	}
	return co
}

// mergeInProgress returns the in-progress proposal with the highest ballot, given one more report.
// The empty proposal takes part, and so hides lower ones, unless empty-scrubs is switched off.
func (co coordinator) mergeInProgress(v Vote, fx *engine.Effects) Vote {
	if v.Value == Empty && !co.c.emptyScrubs {
		fx.Why("empty-overlooked", v.Ballot.String())
		return co.accepted
	}
	return ballot.Highest(co.accepted, v)
}

// noteHiddenUpdate counts a reported update as an incomplete promise if a higher empty proposal hides it. Perhaps only
// a minority has accepted that proposal, so another quorum could still find the update and finish it.
func (co coordinator) noteHiddenUpdate(report Vote, fx *engine.Effects) coordinator {
	maySkipProposal := co.c.version2 && co.c.eachVoter && co.writePromise == Ballot{}
	isInProgress := report.Value != Empty && co.latestCommit.Ballot.Less(report.Ballot)
	if maySkipProposal && isInProgress && co.accepted.Value == Empty && co.c.corrections.Has("hidden-update") {
		fx.Why("hidden-update", report.Value, report.Ballot.String(), co.accepted.Ballot.String())
		co.writePromise = report.Ballot
	}
	return co
}

// afterPromises continues once a quorum has promised. It first finishes any update in progress,
// then brings the most recent commit to the whole quorum, and only then runs the client's
// operation.
func (co coordinator) afterPromises(fx *engine.Effects) coordinator {
	inProgress := co.accepted.Value != Empty && co.latestCommit.Ballot.Less(co.accepted.Ballot)
	if co.accepted.Value == Empty {
		fx.Why("empty-scrubs", co.accepted.Ballot.String())
	}
	switch {
	case inProgress && co.c.finishInProgress && !co.mayPropose():
		return co.prepareAgain("read-only", fx)
	case inProgress && co.c.finishInProgress:
		fx.Why("finish-in-progress", co.accepted.Value, co.accepted.Ballot.String(), co.ballot.String(), members.Said(co.latestCommit))
		return co.propose(unfinishedUpdate, co.accepted.Value, co.accepted.Ballot, fx)
	case inProgress:
		fx.Why("leave-in-progress", co.accepted.Value, co.accepted.Ballot.String())
	case co.replies&^co.haveLatest != 0 && co.c.commitBeforeNext:
		return co.refreshCommit(fx)
	}
	return co.runOperation(fx)
}

// mayPropose reports whether a quorum has made promises that are not read-only.
func (co coordinator) mayPropose() bool { return co.c.quorum.Has(co.replies &^ co.readOnly) }

// refreshCommit sends the most recent commit to the quorum members that lack it.
func (co coordinator) refreshCommit(fx *engine.Effects) coordinator {
	lacking := co.c.replicas.List(co.replies &^ co.haveLatest)
	fx.Why("commit-before-next", co.latestCommit.Value, co.latestCommit.Ballot.String(), co.c.replicas.Names(co.replies&^co.haveLatest))
	co.phase, co.replies = refreshing, 0
	fx.Broadcast(lacking, commit{co.latestCommit.Ballot, co.latestCommit.Value, co.ballot})
	return co
}

// runOperation starts on the client's operation. Version 2 already has the row from the promises.
// Version 1 reads it, for a serial read only after the empty proposal is decided.
func (co coordinator) runOperation(fx *engine.Effects) coordinator {
	switch {
	case co.c.version2:
		return co.repairOrUseRow(fx)
	case co.isRead() && co.c.emptyProposal:
		fx.Why("empty-proposal", co.ballot.String(), co.change)
		return co.propose(emptyUpdate, Empty, Ballot{}, fx)
	}
	return co.readRow(fx)
}

// readRow asks the replicas for the current row. In Cassandra's Paxos v1 this is a separate round trip, after
// the promises.
func (co coordinator) readRow(fx *engine.Effects) coordinator {
	fx.Why("read-row", co.ballot.String(), co.change)
	co.phase = reading
	co.replies = 0

	recipients := co.c.replicas.List(co.c.recipients(co.ballot))
	fx.Broadcast(recipients, read{co.ballot})
	return co
}

// onRow collects the replies to a read until it has a quorum. Each replica reports its latest Paxos commit, and
// any newer ordinary write, which has bypassed Paxos. The coordinator keeps the newest of each kind.
func (co coordinator) onRow(from engine.NodeID, m readReply, fx *engine.Effects) coordinator {
	if replyBallot := m.N; !co.shouldCountReply(from, replyBallot, fx, reading) {
		return co
	}
	sender := co.c.replicas.Bit(from)
	co.replies |= sender

	commit := m.Row
	ordinaryWrite := m.Plain
	co.latestCommit = ballot.Highest(co.latestCommit, commit)
	co = co.noteOrdinaryWrite(sender, ordinaryWrite)

	if !co.c.quorum.Has(co.replies) {
		fx.Why("count-row", co.c.formatCount(co.replies), co.currentRow(), string(from), co.change)
		return co
	}
	co.c.replicas.Formed(co.replies, fx) // records the quorum for the display
	return co.repairOrUseRow(fx)
}

// repairOrUseRow continues with the row that a quorum reported. If that is an ordinary write that
// some members lack, version 1 repairs it first.
func (co coordinator) repairOrUseRow(fx *engine.Effects) coordinator {
	lacking := co.replies &^ co.haveOrdinary
	switch {
	case lacking == 0 || !co.rowIsOrdinaryWrite():
	case co.c.version2:
		fx.Why("no-repair", co.ordinary.Value, co.c.replicas.Names(lacking))
	case co.c.repairRow:
		return co.repairRow(lacking, fx)
	default:
		fx.Why("leave-unrepaired", co.ordinary.Value, co.c.replicas.Names(lacking))
	}
	return co.useRow(fx)
}

// useRow answers a version 1 read, whose empty proposal is already decided, and evaluates any other
// operation.
func (co coordinator) useRow(fx *engine.Effects) coordinator {
	if co.isRead() && !co.c.version2 {
		return co.respondWithRow(fx)
	}
	return co.evaluateOperation(fx)
}

// evaluateOperation tests the condition against the row, and proposes the update if it holds. A
// read or a failed condition changes nothing, but must still be ordered against updates in
// progress, normally by an empty proposal.
func (co coordinator) evaluateOperation(fx *engine.Effects) coordinator {
	next, applies := "", false
	if !co.isRead() {
		next, applies = proposalFor(co.currentRow(), co.change)
	}
	switch {
	case applies:
		fx.Why("condition-holds", co.change, co.currentRow(), next, co.ballot.String())
		co.updateProposed = true
		return co.propose(ownUpdate, next, co.latestCommit.Ballot, fx)
	case !co.c.emptyProposal:
		fx.Why("answer-at-once", co.change, co.currentRow())
		return co.respondWithRow(fx)
	case co.c.version2 && co.canSkipProposal():
		co.whySkipProposal(fx)
		return co.respondWithRow(fx)
	case !co.mayPropose():
		return co.prepareAgain("read-only", fx)
	}
	if co.c.version2 && co.c.eachVoter {
		fx.Why("each-voter", co.change, co.writePromise.String())
	}
	fx.Why("empty-proposal", co.ballot.String(), co.change)
	return co.propose(emptyUpdate, Empty, co.latestCommit.Ballot, fx)
}

// canSkipProposal reports whether version 2 may answer in one round trip: no replica in the quorum
// has an incomplete promise for an update.
func (co coordinator) canSkipProposal() bool {
	switch {
	case !co.c.incompletePromises:
		return true
	case !co.c.eachVoter:
		return !ballot.Higher(co.latestCommit.Ballot, co.accepted.Ballot).Less(co.writePromise)
	}
	return co.writePromise == (Ballot{})
}

// incompletePromise returns the update promise reported in m, or the zero Ballot if the sender has
// a commit or proposal at or above it. With each-voter switched off it always returns the promise,
// for canSkipProposal to compare with the maximum over the quorum.
func (co coordinator) incompletePromise(m promise) Ballot {
	end := ballot.Higher(m.Committed.Ballot, m.Accepted.Ballot)
	if co.c.eachVoter && !end.Less(m.Written) {
		return Ballot{}
	}
	return m.Written
}

// whySkipProposal narrates why version 2 answers without a proposal.
func (co coordinator) whySkipProposal(fx *engine.Effects) {
	rule := "incomplete-promises"
	switch {
	case !co.c.incompletePromises:
		rule = "fast-read-unchecked"
	case !co.c.eachVoter:
		rule = "fast-read-by-maxima"
	}
	fx.Why(rule, co.change, co.currentRow(), members.Said(co.writePromise))
}

// respondWithRow completes a read, or an update whose condition failed, with the current row.
func (co coordinator) respondWithRow(fx *engine.Effects) coordinator {
	fx.Fact(factRead, co.ballot.String(), co.latestCommit.Ballot.String())
	if co.isRead() {
		fx.Why("read-done", co.currentRow(), co.ballot.String())
		return co.respond(engine.OK, co.currentRow(), fx)
	}
	fx.Why("not-applied", co.change, co.currentRow())
	return co.respond(engine.OK, notApplied+co.currentRow(), fx)
}

// propose sends a proposal to the replicas. For a new update, base is the commit that it derives
// from; for one being finished, it is the ballot that proposed it before.
func (co coordinator) propose(purpose proposalKind, value string, base Ballot, fx *engine.Effects) coordinator {
	co.proposalKind, co.value, co.phase, co.replies = purpose, value, proposing, 0
	n := co.ballot.String()
	kind := factParent
	if purpose == unfinishedUpdate {
		kind = factAgain
	}
	fx.Fact(kind, n, base.String())
	fx.Fact(factProposal, n, value)
	if co.updateProposed {
		fx.Disarm(retryTimer)
	}
	fx.Broadcast(co.c.replicas.List(co.c.recipients(co.ballot)), propose{co.ballot, value})
	return co
}

// onAccepted counts acceptances until the proposal is decided. An update is then committed; the
// empty proposal changes nothing and needs no commit.
func (co coordinator) onAccepted(from engine.NodeID, m accepted, fx *engine.Effects) coordinator {
	if !co.shouldCountReply(from, m.N, fx, proposing) {
		return co
	}
	co.replies |= co.c.replicas.Bit(from)
	if !co.c.quorum.Has(co.replies) {
		fx.Why("count-accepted", co.c.formatCount(co.replies), m.N.String(), co.value, string(from))
		return co
	}
	co.c.replicas.Formed(co.replies, fx)
	switch {
	case co.proposalKind == emptyUpdate && co.isRead() && !co.c.version2:
		fx.Why("scrubbed", co.ballot.String())
		return co.readRow(fx)
	case co.proposalKind == emptyUpdate:
		fx.Why("scrubbed", co.ballot.String())
		return co.respondWithRow(fx)
	}
	return co.commit(fx)
}

// commit sends a decided update to the replicas. With commit=any the client gets its response at
// once, since the next operation would finish the commit.
func (co coordinator) commit(fx *engine.Effects) coordinator {
	fx.Why("decided", co.value, co.ballot.String(), co.c.replicas.Names(co.replies))
	fx.Broadcast(co.c.replicas.List(co.c.recipients(co.ballot)), commit{co.ballot, co.value, co.ballot})
	if co.proposalKind == ownUpdate && !co.c.awaitCommit {
		fx.Why("applied-early", co.change)
		return co.respond(engine.OK, Applied, fx)
	}
	co.phase, co.replies = committing, 0
	return co
}

// onCommitted collects acknowledgements of a commit or refresh until it has a quorum.
func (co coordinator) onCommitted(from engine.NodeID, m committed, fx *engine.Effects) coordinator {
	if !co.shouldCountReply(from, m.For, fx, committing, refreshing) {
		return co
	}
	if co.phase == refreshing != (m.N == co.latestCommit.Ballot) {
		fx.Why("late-reply", string(from), m.For.String())
		return co
	}
	co.replies |= co.c.replicas.Bit(from)
	if !co.c.quorum.Has(co.countedReplies()) {
		fx.Why("count-committed", co.c.formatCount(co.countedReplies()), m.N.String(), string(from))
		return co
	}
	switch {
	case co.phase == refreshing && co.c.version2:
		co.replies = co.countedReplies()
		fx.Why("refreshed", co.latestCommit.Value, co.latestCommit.Ballot.String())
		return co.runOperation(fx)
	case co.phase == refreshing:
		return co.prepareAgain("refreshed-again", fx)
	case co.proposalKind == unfinishedUpdate:
		return co.prepareAgain("finished", fx)
	}
	fx.Why("applied", co.change, co.value, co.ballot.String())
	return co.respond(engine.OK, Applied, fx)
}
