package recap

import (
	"slices"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
	"synod/ui/internal/narrate/outlook"
)

// maxTracedSteps is how long ago a write may have been called for its fate to be traced.
const maxTracedSteps = 1600

// TraceWrite returns what has become of the value of op by the point end. It is zero if op is nil or no write, or
// if the protocol declares no fates.
func TraceWrite(end *timeline.Point, op *engine.Op) progress.Write {
	w := end.State()
	trace := declare.Of(w.System()).TraceWrite
	if trace == nil {
		return progress.Write{}
	}

	points := PointsSinceCall(end, op)
	if points == nil {
		return progress.Write{}
	}
	return trace(w, op, func(yield func(*engine.Step) bool) {
		for _, p := range points {
			if step := p.Explain(); step != nil && !yield(step) {
				return
			}
		}
	})
}

// PointsSinceCall returns the points from the call of op up to end. It returns nil if op is nil, or was not called
// within maxTracedSteps.
func PointsSinceCall(end *timeline.Point, op *engine.Op) (points []*timeline.Point) {
	for p := end; op != nil && p.Parent != nil && len(points) < maxTracedSteps; p = p.Parent {
		points = append(points, p)
		isCallOfClient := p.Choice.Verb == engine.CallOp && p.Choice.From == op.Client
		if isCallOfClient && CalledOpID(p.State(), op.Client) == op.ID {
			slices.Reverse(points)
			return points
		}
	}
	return nil
}

// CalledOpID returns the ID of the operation that a client has called in the step to w, or "" if the history has none.
func CalledOpID(w *engine.World, client engine.NodeID) string {
	history := w.History()
	if op := history.Pending(client); op != nil {
		return op.ID
	}
	if op := history.Last(); op != nil { // the call has returned at once
		return op.ID
	}
	return ""
}

// IsProposal reports whether a call proposes a value in single-value consensus, where the proposer is
// itself a member of the cluster and has no other operation.
func IsProposal(sys *engine.System, node engine.NodeID) bool {
	role := sys.Role(node)
	return !role.Client && role.Leads == nil && len(role.Calls) == 1 && len(role.Calls[0].Args) > 0 && role.Calls[0].Args[0].Name == "value"
}

// IsSingleValueConsensus reports whether the cluster agrees on one value, as in basic Paxos, rather than on a log
// or a store. Such a cluster has a node whose only call is a proposal.
func IsSingleValueConsensus(sys *engine.System) bool {
	isProposer := func(n engine.NodeSpec) bool { return IsProposal(sys, n.ID) }
	decides := func(kind engine.FactKind) bool { return outlook.IsDecision(&kind) } // a register's writer decides nothing
	return slices.ContainsFunc(sys.Nodes(), isProposer) && slices.ContainsFunc(sys.Protocol().Facts, decides)
}

// ChosenValues returns the values that single-value consensus has chosen, sorted. There are several only
// if agreement is violated.
func ChosenValues(w *engine.World) (values []string) {
	sys := w.System()
	if !IsSingleValueConsensus(sys) {
		return nil
	}

	for _, kind := range sys.Protocol().Facts {
		if !outlook.IsDecision(&kind) {
			continue
		}
		for fact := range w.Facts().Of(kind.ID) {
			values = append(values, fact.Value)
		}
	}
	slices.Sort(values)
	return slices.Compact(values)
}
