package raft

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
	"synod/paxos/members"
)

// Operation names. Only the lock recipe sends opWatch and opOwn.
const (
	opAppend  = "append"
	opRead    = "read"
	opPut     = "put"
	opGet     = "get"
	opPeek    = "peek"
	opGrant   = "grant"
	opLock    = "lock"
	opUnlock  = "unlock"
	opWatch   = "watch"
	opOwn     = "own"
	opPublish = "publish"
	opConsume = "consume"
	opAck     = "ack"
	opNack    = "nack"
	opWrite   = "write"
	opAdd     = "add-member"
	opRemove  = "remove-member"

	opTransfer   = "transfer"
	opAddLearner = "add-learner"
	opPromote    = "promote"
)

// readOps lists the operations that change nothing.
var readOps = []string{opRead, opGet, opPeek}

// membershipOps lists the operations that change the configuration.
var membershipOps = []string{opAdd, opRemove, opAddLearner, opPromote}

// opSpec describes a client operation and its arguments.
type opSpec struct {
	name, machine string // machine is the state machine it needs; empty for any
	args          []string
	optional      string // an optional last argument
	help          string
}

var operations = []opSpec{
	{opAppend, machineLast, []string{"value"}, "", "append a value, through S1 or via S2"},
	{opRead, machineLast, nil, "", "read the last committed value, through S1 or via S2"},
	{opPut, machineKeys, []string{"key", "value"}, "owner",
		"put a value under a key; owner: only if the client's key for its lock is still there"},
	{opGet, machineKeys, []string{"key"}, "", "get the value of a key"},
	{opPeek, machineKeys, []string{"key"}, "", "get the value of a key as one server has it; it may be stale, so LIN does not check it"},
	{opGrant, machineKeys, nil, "", "request a lease"},
	{opLock, machineKeys, []string{"lock"}, "", "acquire a lock, and wait if another client holds it"},
	{opUnlock, machineKeys, nil, "", "release the lock"},
	{opPublish, machineQueue, []string{"message"}, "", "put a message into the queue"},
	{opConsume, machineQueue, nil, "", "receive messages, one at a time"},
	{opAck, machineQueue, nil, "", "acknowledge that the message has been processed"},
	{opNack, machineQueue, nil, "", "return the message to the queue"},
	{opWrite, "", []string{"value"}, "", "write to the resource, with the token of the lock or message"},
	{opAdd, "", []string{"server"}, "", "add a server as a voter"},
	{opRemove, "", []string{"server"}, "", "remove a server from the configuration"},
	{opTransfer, "", []string{"server"}, "", "transfer leadership to another server"},
	{opAddLearner, "", []string{"server"}, "", "make a server a learner: it gets the log, and does not count towards a majority"},
	{opPromote, "", []string{"server"}, "", "make a learner a voter, if it has caught up"},
}

func callSpecs() (out []engine.CallSpec) {
	for _, o := range operations {
		spec := engine.CallSpec{Name: o.name, Help: o.help, Refuse: func(n engine.Node, args []string) string {
			_, _, problem := n.(client).parseCall(o.name, args)
			return problem
		}}
		for _, word := range o.args {
			spec.Args = append(spec.Args, engine.ArgSpec{Name: word})
		}
		if o.optional != "" {
			spec.Args = append(spec.Args, engine.ArgSpec{Name: o.optional, Optional: true})
		}
		if o.name != opWrite {
			spec.Args = append(spec.Args, members.ViaArgs("server")...)
			spec.Via = func(n engine.Node) []engine.NodeID { return n.(client).servers }
		}
		out = append(out, spec)
	}
	return out
}

// parseCall splits the arguments of a call such as "put fruit pear via S2" into the operation's own
// words and the server to contact (S1 by default). If the call is invalid, problem says why.
func (c client) parseCall(name string, args []string) (words []string, via engine.NodeID, problem string) {
	o := operations[slices.IndexFunc(operations, func(o opSpec) bool { return o.name == name })]
	n := len(o.args)
	words, args = args[:n:n], args[n:]
	if o.optional != "" && len(args) > 0 && args[0] == o.optional {
		words, args = append(words, o.optional), args[1:]
	}
	switch {
	case o.machine != "" && o.machine != c.machine:
		return nil, "", "there is no such operation; set machine: " + o.machine
	case name == opAppend && strings.HasPrefix(words[0], entryMembers):
		return nil, "", "'" + words[0] + "' would change the members; append another value"
	case slices.Contains(words, absentValue) || slices.Contains(words, noopValue):
		return nil, "", "'" + words[len(words)-1] + "' is reserved for an empty entry; choose another word"
	}
	via, problem = c.servers.Via(args, "server")
	return words, via, cmp.Or(problem, c.unmetPrecondition(name, words))
}

// unmetPrecondition returns why the client cannot call the named operation now, or "" if it can. words are the
// operation's arguments.
func (c client) unmetPrecondition(name string, words []string) string {
	changesMembers := slices.Contains(membershipOps, name)
	if changesMembers && !c.reconfigurable {
		// The parameter "members" sets how many servers vote at the start. Setting it also allows later changes.
		return "membership changes are disabled; set members: 3"
	}

	namesServer := changesMembers || name == opTransfer
	if namesServer && !slices.Contains(c.servers, engine.NodeID(words[0])) {
		return "there is no server " + words[0] + "; expected " + usertext.Nearest(words[0], c.servers.Words(c.servers.All()))
	}

	switch name {
	case opAck, opNack:
		if c.message == "" { // the queue has delivered nothing to acknowledge
			return "it has no message"
		}
	case opWrite: // to a resource outside the cluster
		if !c.resource {
			return "there is nothing to write to; set resource: true"
		}
		if c.token() == 0 { // a token comes with a lock or a queue message
			return "it has no lock and no message"
		}
	default:
		return c.unmetLockPrecondition(name, words)
	}
	return ""
}

// unmetLockPrecondition returns why an operation with the arguments words is out of turn in etcd's locking protocol,
// or "" if it is not. A client first gets a lease. It then queues for the lock by creating a key, and holds the lock
// once that key is the oldest.
func (c client) unmetLockPrecondition(name string, words []string) string {
	hasLease := c.lease != ""
	hasKey := c.key != ""
	isGuardedPut := name == opPut && len(words) > 2 // "put x 1 owner" writes only if the client holds the lock

	switch {
	case name == opGrant && hasLease:
		return "it already has a lease"
	case name == opLock && !hasLease:
		return "it has no lease; grant it one first"
	case name == opLock && hasKey:
		return "it already has a key for a lock"
	case name == opUnlock && !hasKey:
		return "it has no key for a lock"
	case isGuardedPut && !c.locked:
		return "it has no lock"
	}
	return ""
}
