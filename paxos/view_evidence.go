package paxos

import "synod/engine"

// This file has the evidence that handlers attach to their rules, and that the history quotes.

// because attaches evidence to the last rule. It allocates nothing unless the step is explained.
func because[E any](fx *engine.Effects, evidence E) {
	if fx.Explaining() {
		fx.Because(evidence)
	}
}

// refusal is a request that an acceptor has not granted, with the promise that it compared.
type refusal struct {
	from     engine.NodeID
	request  engine.Body
	promised Ballot
}

// explainRefusal attaches a refusal to the last rule.
func explainRefusal[R engine.Body](fx *engine.Effects, from engine.NodeID, request R, promised Ballot) {
	if fx.Explaining() {
		fx.Because(refusal{from, request, promised})
	}
}

// receipt is what a proposer has done with a promise.
type receipt struct {
	from    engine.NodeID
	promise Promise
	use     replyState
}

// carryOver is the acceptors whose promises for its last ballot a proposer counts for a new one.
type carryOver set

// replyState is how far the reply to a granted request has come.
type replyState uint8

const (
	noReply replyState = iota // a start line describes the promise or vote
	replySent
	replyDropped
	replyHeard
	replyStale // the proposer had left the ballot
	replyLate  // the proposer already had its quorum
	replyCounted
)
