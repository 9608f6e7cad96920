package outlook

import (
	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/subject"
)

// This file asks a protocol's display those questions that several packages have, and supplies the default answers.

// ReviseForObserver returns a rule that a step has applied, with the arguments that an observer would give it.
func ReviseForObserver(s *engine.Step, why engine.Why) engine.Why {
	if role := declare.RoleOf(s.From.System(), why.Node); role.Revise != nil {
		return role.Revise(s, why)
	}
	return why
}

// FindSubject returns what the picture of w shows besides cards and messages.
func FindSubject(w *engine.World) subject.Subject {
	if display := declare.Of(w.System()); display.Subject != nil {
		return display.Subject(w)
	}
	return subject.Subject{}
}

// FindStakes returns what becomes of each client's locks or messages if it crashes in w; see [subject.Service].
func FindStakes(w *engine.World) map[string]string {
	if service := FindSubject(w).Service; service != nil {
		return service.Stakes
	}
	return nil
}

// TakesLocks reports whether a node is a client that can take locks.
func TakesLocks(w *engine.World, id engine.NodeID) bool {
	return declare.RoleOf(w.System(), id).WaitsInLine != nil
}

// HasFailedCondition reports whether the client's card shows op as a failure, although its outcome is OK.
func HasFailedCondition(w *engine.World, op *engine.Op) bool {
	client := declare.RoleOf(w.System(), op.Client)
	return client.HasFailedCondition != nil && client.HasFailedCondition(op)
}

// HasLostLease reports whether a leader's lease has expired by its own clock. Its state does not show that.
func HasLostLease(w *engine.World, id engine.NodeID) bool {
	role := declare.RoleOf(w.System(), id)
	return role.HasLostLease != nil && role.HasLostLease(w.Node(id), w.Clock(w.System().HostOf(id)))
}

// ListOpenSlots returns the slots that a node has to settle while it takes over a log, and otherwise nil.
func ListOpenSlots(w *engine.World, id engine.NodeID) []subject.OpenSlot {
	if role := declare.RoleOf(w.System(), id); role.Takeover != nil {
		return role.Takeover(w.Node(id))
	}
	return nil
}

// EntryNumbers returns the numbering of a node's log, or nil if the number of an entry is its index.
func EntryNumbers(w *engine.World, id engine.NodeID) func(index int) string {
	node, number := w.Node(id), declare.RoleOf(w.System(), id).EntryNumber
	if number == nil {
		return nil
	}
	return func(index int) string { return number(node, index) }
}
