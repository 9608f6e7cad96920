package raft

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/engine/panel"
	"synod/paxos/internal/command"
	"synod/paxos/internal/guarded"
)

// stateMachine is the replicated state machine: the result of applying the committed log. Values
// are immutable. With "machine: last" it is nil, and the state is the last value in the log.
type stateMachine interface {
	// apply executes the entry at index and returns the new state and the result.
	apply(index int, value string) (stateMachine, string)
	// read returns the result of a read-only operation.
	read(op string, args []string) string
	// trackedClients returns, without duplicates, the clients that the leader can expire.
	trackedClients() []engine.NodeID
	// table returns the state for a panel.
	table() panel.Table
	// service returns what clients care about, for the picture.
	service(c *cluster, w *engine.World) subject.Service
	// String summarizes the state for the user; appendTo encodes it.
	String() string
	appendTo(b []byte) []byte
}

// Values of the machine parameter.
const (
	machineLast  = "last"
	machineKeys  = "keys"
	machineQueue = "queue"
)

var machines = []string{machineLast, machineKeys, machineQueue}

// operation is a decoded entry, such as "put:fruit:pear": the operation's name and its arguments.
type operation []string

func parseCommand(value string) operation { return command.Split(value) }

// arg returns the i-th argument after the operation name, or "" if there is none.
func (c operation) arg(i int) string {
	if i+1 < len(c) {
		return c[i+1]
	}
	return ""
}

// loggedOperations lists the operations that the state machines find in a log.
var loggedOperations = []string{opPut, opGrant, opLock, entryDelete, entryRevoke, opPublish, opConsume, opAck, opNack, entryConsumerGone}

// isMachineOp reports whether c is an operation of a state machine, rather than a plain value.
func (c operation) isMachineOp() bool { return len(c) > 1 && slices.Contains(loggedOperations, c[0]) }

// encodeCommand returns the entry value for a client request.
func (c *cluster) encodeCommand(m clientRequest, fx *engine.Effects) string {
	if c.initialState == nil {
		return m.args
	}
	words := append([]string{m.op}, strings.Fields(m.args)...)
	value := command.Join(words...)
	if command.NeedsEscape(words...) {
		fx.Why("escape-colon", value)
	}
	return value
}

// applyEntry applies the entry at index to the state machine and returns its result.
func (s server) applyEntry(index int, fx *engine.Effects) (server, string) {
	value := s.log[index-1].value
	if s.state == nil {
		return s, value
	}
	after, result := s.state.apply(index, value)
	if s.role == leader {
		s.recordStateFacts(s.state, after, fx)
	}
	s.state = after
	return s, result
}

// recordStateFacts records the facts that follow from a state machine transition.
func (s server) recordStateFacts(before, after stateMachine, fx *engine.Effects) {
	switch after := after.(type) {
	case kvStore:
		for _, p := range after.lockOwners() {
			fx.Fact(factOwner, guarded.TokenText(p.createRevision), p.key)
		}
	case queue:
		s.recordQueueFacts(before.(queue), after, fx)
	}
}

// runLeaderEffects performs the side effects of a state change, which only the leader does: it
// updates the expiry timers and delivers queue messages.
func (s server) runLeaderEffects(before stateMachine, fx *engine.Effects) {
	if s.state == nil || s.role != leader {
		return
	}
	s.syncExpiryTimers(before, s.state, fx)
	if q, ok := s.state.(queue); ok {
		s.sendDeliveries(before.(queue), q, fx)
	}
}
