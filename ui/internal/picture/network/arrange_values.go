package network

import (
	"slices"
	"strings"

	"synod/engine"
)

// The cards of a run without a script are sized before any value is known. Their hints leave room for usualValueWidth
// letters. A longer value widens them once, when it is proposed, but only up to maxValueWidth.
const usualValueWidth, maxValueWidth = 4, 8

// maxValueOps is the number of recent operations in which a longer value is sought.
const maxValueOps = 8

// makeRoomForValues widens the columns of cards if a recent request in w has a longer value than they were sized for.
func (n *Network) makeRoomForValues(w *engine.World) {
	if n.peers != nil || n.hasLogs() || !n.groups[0].knowsOnlyInitialState {
		return
	}

	count := 0
	for op := range w.History().Recent() {
		count++
		if count > maxValueOps {
			return
		}
		if !n.takesValueFirst(op) {
			continue
		}
		if width := min(Width(op.Args[0]), maxValueWidth); width > max(usualValueWidth, n.valueWidth) {
			n.valueWidth = width
			n.measureDecision(engine.Choice{Verb: engine.CallOp, From: op.Client, Kind: op.Name, Key: strings.Repeat("x", width)})
		}
	}
}

// takesValueFirst reports whether the first argument of an operation is a value.
func (n *Network) takesValueFirst(op *engine.Op) bool {
	return len(op.Args) > 0 && slices.ContainsFunc(n.sys.CallSpecs(op.Client), func(spec engine.CallSpec) bool {
		return spec.Name == op.Name && len(spec.Args) > 0 && spec.Args[0].Name == "value"
	})
}

// measureDecision measures the cards as they would be if a call were the only one, and all its messages had arrived.
func (n *Network) measureDecision(call engine.Choice) {
	called, _, err := n.initial.Take(call)
	if err != nil {
		return
	}
	end, _ := called.Drain(func(*engine.Message) bool { return true })

	n.addSampleCards([]*engine.World{end})
	for _, g := range n.groups {
		g.measure()
	}

	clear(n.plans)
	clear(n.layouts)
	clear(n.losses)
	clear(n.lines)
	clear(n.heights)
}
