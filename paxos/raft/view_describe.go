package raft

import (
	"strings"

	"synod/engine"
	"synod/internal/prose"
)

// Entries, logs and requests as they appear in a sentence. Fields, facts and messages have the
// notation x@1 instead.

// describe returns "tea (term 2)".
func (e entry) describe() string { return describeCommand(e.value) + " (term " + itoa(e.term) + ")" }

// maxListedEntries is the number of entries that a sentence names one by one.
const maxListedEntries = 3

// describe returns "tea and fig (term 1) and jam (term 2)", or "8 entries, up to jam (term 2)".
func (es entries) describe() string {
	switch {
	case len(es) == 0:
		return "nothing"
	case len(es) > maxListedEntries:
		return itoa(len(es)) + " entries, up to " + es[len(es)-1].describe()
	}
	words := make([]string, len(es))
	for i, e := range es {
		words[i] = e.describe()
		if es.termAt(i+2) == e.term {
			words[i] = describeCommand(e.value)
		}
	}
	return prose.List(words)
}

// isNoOpEntry reports whether an entry, as facts and messages encode it, has no command.
func isNoOpEntry(encoded string) bool { return strings.HasPrefix(encoded, noopValue+"@") }

// describeLastEntry describes the last entry of a log's text, such as "no-op, term 2" for "x@1 -@2".
func describeLastEntry(text string) string {
	e := parseEntry(text[strings.LastIndexByte(text, ' ')+1:])
	return describeCommand(e.value) + ", term " + itoa(e.term)
}

// describeCommand formats an entry's value for a sentence: "no-op", "put(fruit, pear)" or a
// configuration.
func describeCommand(value string) string {
	op := parseCommand(value)
	switch {
	case value == noopValue:
		return "no-op"
	case !op.isMachineOp(): // a plain value or a configuration, which reads the same as in a reply
		return describeResult(value)
	}

	name := op[0]
	switch name {
	case opLock:
		lock := op.arg(0)
		lease := op.arg(1)
		return leaseClient(lease) + "'s lock(" + lock + ")"
	case opConsume, opAck, opNack:
		consumer := op.arg(0)
		return consumer + "'s " + name
	case entryRevoke:
		lease := op.arg(0)
		return "the end of " + leaseClient(lease) + "'s lease"
	case entryConsumerGone:
		return "the loss of consumer " + op.arg(0)
	}
	return name + "(" + strings.Join(op[1:], ", ") + ")"
}

// entryPurposes says what the entries of a service are for, where their names do not.
var entryPurposes = map[string]string{
	opLock:            "adds a key if needed; the oldest holds the lock",
	entryDelete:       "removes a client's key, and with it its claim to the lock",
	entryRevoke:       "deletes the client's keys, and so frees any lock of theirs",
	opPublish:         "adds the message to the queue",
	opConsume:         "subscribes the consumer to the queue",
	opAck:             "removes the message that the consumer holds",
	opNack:            "gives the consumer's message back to the queue",
	entryConsumerGone: "requeues any message that the consumer holds",
}

// effectRemark returns a sentence on the purpose of a log entry, or "" if the purpose is obvious. The sentence
// begins with a space, so that it can be appended to a caption.
func effectRemark(value string) string {
	op := parseCommand(value)
	switch {
	case value == noopValue:
		return " A new leader writes this empty entry to commit all earlier ones."
	case op.isMachineOp() && entryPurposes[op[0]] != "":
		return " The entry " + entryPurposes[op[0]] + "."
	}
	return ""
}

// amqpResults has the usual terms for the results that the history records in other words.
var amqpResults = map[string]string{resultAcked: "ok", resultRequeued: "requeued", resultUnknownTag: "unknown delivery tag"}

// describeResult formats the value of a reply. The configuration "members:S1+S2/S3" becomes
// "config {S1, S2}, learners {S3}".
func describeResult(value string) string {
	if amqpName, isQueueResult := amqpResults[value]; isQueueResult {
		return amqpName
	}

	if own, oldest, isForLock := parseLockResult(value); isForLock {
		return "its key has revision " + own + ", and the oldest key " + oldest
	}

	names, isConfig := strings.CutPrefix(value, entryMembers)
	if !isConfig {
		return value
	}
	return "config {" + strings.NewReplacer("+", ", ", learnerSeparator, "}, learners {").Replace(names) + "}"
}

// describeLogEnd completes a sentence that begins "its log".
func (e entryID) describeLogEnd() string {
	if e.index == 0 {
		return "is empty"
	}
	return "ends at index " + itoa(e.index) + ", in term " + itoa(e.term)
}

// compareLogEnds returns a sentence on what decides between the logs of two servers: their last
// terms or, if those are equal, their lengths.
func compareLogEnds(a engine.NodeID, aEnd entryID, b engine.NodeID, bEnd entryID) string {
	first, second := string(a)+"'s", string(b)+"'s"
	switch {
	case aEnd.index == 0 && bEnd.index == 0:
		return "Both logs are empty"
	case aEnd.index == 0 || bEnd.index == 0:
		return first + " log " + aEnd.describeLogEnd() + ", and " + second + " " + bEnd.describeLogEnd()
	case aEnd == bEnd:
		return "Both logs end at index " + itoa(aEnd.index) + ", in term " + itoa(aEnd.term)
	case aEnd.term != bEnd.term:
		return first + " log ends in term " + itoa(aEnd.term) + ", and " + second + " in term " + itoa(bEnd.term)
	}
	return "Both logs end in term " + itoa(aEnd.term) + ", " + first +
		" at index " + itoa(aEnd.index) + " and " + second + " at index " + itoa(bEnd.index)
}

// describeCall returns "put(fruit, pear)", without the IDs that the client adds.
func describeCall(op, args string) string {
	words := userArguments(op, args)
	if len(words) == 0 {
		return op
	}
	return op + "(" + strings.Join(words, ", ") + ")"
}

// userArguments returns the arguments of a request that the user gave.
func userArguments(op, args string) []string {
	words := strings.Fields(args)
	for _, spec := range operations {
		if spec.name == op {
			return words[:min(len(spec.args), len(words))]
		}
	}
	return nil
}

// describeRequest returns "c1's request" for the ID c1.2.
func describeRequest(id string, fx *engine.Effects) string {
	if !fx.Explaining() {
		return ""
	}
	return string(clientOf(id)) + "'s request"
}

// explainRequest returns a sentence, without its full stop, about what a request needs or does.
func explainRequest(op, args string) string {
	isGuarded := op == opPut && len(strings.Fields(args)) > 2
	if isGuarded {
		return "The put is conditional: it takes effect only if the client's key for the lock still exists"
	}

	switch op {
	case opGet:
		return "A read adds nothing to the log. Here only the leader answers it"
	case opPeek:
		return "This read is answered from the local copy, which may be stale"
	case opGrant:
		return "The keys that are attached to a lease are deleted when it expires"
	case opLock:
		return "The request creates a key with the client's lease. The oldest key holds the lock"
	case opUnlock, entryDelete:
		return "It deletes its own key for the lock, which releases the lock to the next client in line"
	case opPublish:
		return "The publisher gets its confirm once the message is committed, which takes a majority of the queue's members"
	case opConsume:
		return "It subscribes as a consumer, to be sent the queue's messages. Like every change of the queue, that goes through the log"
	case opAck:
		return "The consumer has processed its message, which stays in the queue until the acknowledgement is committed"
	case opNack:
		return "The consumer rejects the message that it holds, which returns to the queue once this request is committed"
	case opTransfer:
		return "Only the leader can hand over its leadership"
	case opAdd, opRemove, opAddLearner, opPromote:
		return "A change of membership goes through the leader's log, like a write, because it can change what a majority is"
	}
	return "A write goes through the leader's log, and is answered once it is committed"
}

// explainResult returns a sentence, without its full stop, about what a reply means to the client.
func explainResult(op, result string) string {
	switch {
	case result == resultConfirmed:
		return "The confirm says that the message is committed, so the publisher need not send it again"
	case result == resultSubscribed:
		return "From now on the queue delivers ready messages to this consumer"
	case result == resultAcked:
		return "The queue has removed the message, and will not deliver it again"
	case result == resultRequeued:
		return "The consumer has given its message back to the queue"
	case result == resultNoLease:
		return "Its lease has expired, and a key of the lock needs one"
	case result == resultNotOwner:
		return "The write was conditional on holding the lock, and the client's key is gone"
	case op == opAdd, op == opRemove, op == opAddLearner, op == opPromote:
		return "The new list of members has gone through the log, and majorities are now counted among its voters"
	case op == opPut, op == opUnlock:
		return "The store has applied the change. Its revision counts the changes so far"
	}
	return "This completes the request"
}
