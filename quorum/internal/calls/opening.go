package calls

import (
	"slices"

	"synod/engine"
	"synod/quorum/internal/model"
)

// In the opening, the automatic clients write at the same time once. It adds one request to their usual turns, and
// depends only on the state, so rewinding, undo and a continued recording need not know of it.

// openingCalls are the requests of the opening, in order.
var openingCalls = []string{"put", "get", "put", "get", "put", "put", "get", "put"}

// The indexes of some requests in openingCalls.
const (
	InitialPut   = 0
	ReplacingPut = 2
	RacingPut    = 4
	JoiningPut   = 5 // the only one that is made out of turn
	SiblingsGet  = 6
	MergingPut   = 7
)

// ListOpening returns the requests so far, and reports whether they are all those of the opening. Any other request, or
// a failure, ends it for good.
func ListOpening(s *model.Settings, w *engine.World) (ops []*engine.Op, isOpening bool) {
	if !s.OpensWithConflict || w.History().Len() > len(openingCalls) {
		return nil, false
	}

	ops = w.History().Ops()
	for i, op := range ops {
		hasFailed := op.Outcome != engine.OK && op.Outcome != engine.Pending
		if op.Name != openingCalls[i] || hasFailed || op.Args[0] != ops[0].Args[0] {
			return nil, false
		}
	}
	return ops, true
}

// IsWhole reports whether all hosts are up and connected.
func IsWhole(w *engine.World) bool {
	isDown := func(h engine.HostID) bool { return !w.HostUp(h) }
	return len(w.Cuts()) == 0 && !slices.ContainsFunc(w.System().Hosts(), isDown)
}
