package outlook

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare/progress"
)

// IsBlocked reports whether no request can finish without a repair. Captions, the status line, hints and pickers all
// use this definition. A cluster that is about to replace its leader is not blocked.
func IsBlocked(w *engine.World) bool { return isBlocked(w, Of(w)) }

// isBlocked is IsBlocked with the report on w. The status decides only if the protocol does not report on its quorums.
func isBlocked(w *engine.World, report progress.Report) bool {
	return report.IsBlocked || (report.Capacity == nil && slices.ContainsFunc(w.Status(), isObstacle))
}

func isObstacle(item engine.Status) bool { return item.Blocks }

// Summary is what the status line says about a state.
type Summary struct {
	// Items is the protocol's status. If the cluster is blocked, one of them has Blocks set. Otherwise such an item is
	// an obstacle that passes, or that spares a request in progress.
	Items            []engine.Status
	IsBlocked        bool
	IsLeaderOutdated bool
}

// Summarize returns the summary of a state.
func Summarize(w *engine.World) Summary {
	items := w.Status()
	hasObstacle := slices.ContainsFunc(items, isObstacle)
	if !hasObstacle && listRepairs(w) == nil && !hasLeader(w) { // a report is costly, and would add nothing
		return Summary{Items: items}
	}

	report := Of(w)
	if report.IsBlocked && !hasObstacle {
		items = slices.Insert(items, 0, engine.Status{Text: cmp.Or(relabel(w, report.Blockage), "no request can finish"), Blocks: true})
	}
	return Summary{items, isBlocked(w, report), report.IsLeaderOutdated}
}

func hasLeader(w *engine.World) bool {
	return slices.ContainsFunc(w.System().Nodes(), func(n engine.NodeSpec) bool { return ClaimsLeadership(w, n.ID) })
}
