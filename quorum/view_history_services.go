package quorum

import (
	"slices"

	"synod/engine"
)

// This file remembers what a coordinator has done for each client's latest request. The node itself forgets an
// operation as soon as it is over.

// service is a request at the node that has accepted it.
type service struct {
	id     string
	node   engine.NodeID
	op     *operation    // as the node last had it; nil if it never waited for a response
	quorum *formedQuorum // nil until it has one
	answer engine.Body   // to the client; nil until it is sent

	hasTimedOut bool // a timer has caused the answer
	hasCrashed  bool // the node has crashed since it accepted the request
	isFollowed  bool // a client's write has reached some node since the answer
}

// isOrphaned reports whether the node crashed before it answered.
func (s *service) isOrphaned() bool { return s.hasCrashed && s.answer == nil }

// findService returns the service of a request, or nil if it has none or its client has moved on.
func (h *storeHistory) findService(id string) *service {
	if i := slices.IndexFunc(h.services, func(s service) bool { return s.id == id }); i >= 0 {
		return &h.services[i]
	}
	return nil
}

// editService returns the service of a request at a node, which replaces that of the client's earlier request. The
// service of an older request, or of a duplicate at another node, is not kept. h.services must be a copy.
func (h *storeHistory) editService(id string, node engine.NodeID) *service {
	request, fresh := parseRequest(id), service{id: id, node: node}
	i := slices.IndexFunc(h.services, func(s service) bool { return parseRequest(s.id).client == request.client })

	switch {
	case i < 0:
		i, h.services = len(h.services), append(h.services, fresh)
	case parseRequest(h.services[i].id).number < request.number:
		h.services[i] = fresh
	case h.services[i].id != id || h.services[i].node != node:
		return &fresh
	}
	return &h.services[i]
}

// recordServices adds what the node that has taken a step did as a coordinator.
func (h *storeHistory) recordServices(s *engine.Step, next *engine.World) {
	node := s.Choice.Actor()
	before, isReplica := s.From.Node(node).(replica)
	if !isReplica {
		return
	}
	after := next.Node(node).(replica)
	h.services = slices.Clone(h.services)

	for i := range h.services {
		served := &h.services[i]
		served.hasCrashed = served.hasCrashed || (served.node == node && !next.Up(node))
		served.isFollowed = served.isFollowed || (served.answer != nil && deliversClientWrite(s))
	}
	for i := range after.ops {
		open := h.editService(after.ops[i].id, node)
		open.op, open.hasCrashed = &after.ops[i], false // a duplicate may reach it after a restart
	}
	for _, op := range before.ops {
		if after.findOp(op.id) >= 0 {
			continue
		}
		closed := h.editService(op.id, node)
		op.responses = withResponsesOf(s, &op)
		closed.op = &op
	}

	for _, q := range s.Quorums {
		if formed, isNamed := q.Evidence.(*formedQuorum); isNamed {
			h.editService(formed.id, node).quorum = formed
		}
	}
	for _, m := range s.Sent {
		switch m.Body.(type) {
		case putOK, getOK, noQuorum, refused:
			answered := h.editService(m.Key, node)
			answered.answer, answered.hasTimedOut = m.Body, s.Choice.Verb == engine.FireTimer
		}
	}
}

func deliversClientWrite(s *engine.Step) bool {
	if s.Choice.Verb != engine.DeliverMsg || s.Taken == nil {
		return false
	}
	_, isWrite := s.Taken.Body.(clientPut)
	return isWrite
}

// withResponsesOf returns the responses of an operation, with those of the step that has closed it.
func withResponsesOf(s *engine.Step, op *operation) responses {
	all := op.responses
	for _, m := range append([]*engine.Message{s.Taken}, s.Local...) {
		if m == nil || m.Key != op.id {
			continue
		}

		last := response{from: m.From, durable: true}
		switch body := m.Body.(type) {
		case putAck:
			last.seat, last.durable = body.seat, !body.inMemory
		case getReply:
			last.seat, last.object = body.seat, body.object
		case digestReply:
			last.seat, last.digest = body.seat, body.digest
		case repairAck:
			last.seat, last.object = body.seat, op.object
		default:
			continue
		}
		all = all.addOnce(last)
	}
	return all
}
