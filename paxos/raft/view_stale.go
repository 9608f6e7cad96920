package raft

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
	"synod/paxos/internal/card"
)

// maxRecalledOps bounds the operations that a peek is compared with, so that steps do not get slower as a run grows.
const maxRecalledOps = 256

// findStalePeek implements [declare.Display.FindSurprise]. No property covers a peek, so nothing else says that one has
// missed an acknowledged put.
func findStalePeek(before, after *engine.World) progress.Surprise {
	peek := after.History().Last()
	if peek == nil || peek.Name != opPeek || peek.Outcome != engine.OK {
		return progress.Surprise{}
	}
	if open := before.History().Pending(peek.Client); open == nil || open.ID != peek.ID {
		return progress.Surprise{}
	}

	missed := findMissedPut(after.History(), peek)
	if missed == nil {
		return progress.Surprise{}
	}
	return progress.Surprise{
		Headline: fmt.Sprintf("Stale read: %s reads %s, although %s's put(%s, %s) had finished.",
			card.Name(after, peek.Client), peek.Value, card.Name(after, missed.Client), missed.Args[0], missed.Args[1]),
		Reason:   "The server has answered from its own state, without asking the others.",
		Property: "LIN",
	}
}

// findMissedPut returns the last put that had succeeded before a peek began, if the value of the peek is certainly older
// than that. Otherwise it returns nil.
func findMissedPut(h engine.History, peek *engine.Op) (missed *engine.Op) {
	var sources []*engine.Op // the puts of the value that was read
	recalled := 0
	for op := range h.Recent() {
		switch {
		case op.Name != opPut || op.Outcome == engine.Failed || op.Args[0] != peek.Args[0]:
		case op.Args[1] == peek.Value:
			sources = append(sources, op)
		case missed == nil && op.Outcome == engine.OK && op.HappensBefore(peek):
			missed = op
		}

		recalled++
		if recalled == maxRecalledOps {
			break
		}
	}

	mayBeLater := func(source *engine.Op) bool { return source.Outcome != engine.OK || !source.HappensBefore(missed) }
	if missed == nil || slices.ContainsFunc(sources, mayBeLater) {
		return nil
	}
	return missed
}
