package outlook

import (
	"slices"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
)

// This file follows each lag that the caption of a restart has announced, up to the step that ends it. The ordinary lag
// of a follower is never announced, and so is not followed.

// serverLag is what a server had missed when it restarted.
type serverLag struct {
	progress.Lag
	Node engine.NodeID
}

// lagSummary has the lags that last after a step, and the one that the step has ended, if any.
type lagSummary struct {
	open  []serverLag
	ended serverLag
}

var lagSummaries = &timeline.Fold[lagSummary]{Start: func(*engine.World) lagSummary { return lagSummary{} }, Add: followLags}

func followLags(before lagSummary, s *engine.Step, w *engine.World) (after lagSummary) {
	for _, lag := range before.open {
		switch {
		case !w.Up(lag.Node): // its next restart announces the lag again
		case lag.IsOver(w):
			after.ended = lag
		default:
			after.open = append(after.open, lag)
		}
	}

	for _, n := range w.System().Nodes() {
		if s.Choice.Verb != engine.RestartHost || s.From.Up(n.ID) || !w.Up(n.ID) {
			continue
		}
		if role := declare.RoleOf(w.System(), n.ID); role.FindLag != nil {
			after.open = append(after.open, serverLag{role.FindLag(w, n.ID), n.ID})
		}
	}
	after.open = slices.DeleteFunc(after.open, func(lag serverLag) bool { return lag.IsOver == nil })
	return after
}

// DescribeCatchUp returns a sentence and its server if the step to p ends an announced lag, and otherwise "".
func DescribeCatchUp(p *timeline.Point) (sentence string, server engine.NodeID) {
	w := p.State()
	canLag := func(n engine.NodeSpec) bool { return declare.RoleOf(w.System(), n.ID).FindLag != nil }
	if !slices.ContainsFunc(w.System().Nodes(), canLag) {
		return "", ""
	}

	lag := lagSummaries.At(p).ended
	if lag.Node == "" {
		return "", ""
	}
	return DescribeEndOfLag(w, lag.Node, lag.Lag), lag.Node
}

// DescribeEndOfLag returns the sentence for a server whose lag is over in w.
func DescribeEndOfLag(w *engine.World, server engine.NodeID, lag progress.Lag) string {
	return relabel(w, Name(w.System(), server)+" has caught up on "+lag.Positions+".")
}
