package engine

import "slices"

// Mutated reports whether a mutation took effect in a step that was explained.
func (s *Step) Mutated() bool { return s.fx.mutated }

// MarkMutated records that a [variant.Mutation] has taken effect. It discards the rules that the node has
// applied so far in this step, because their sentences may no longer be true.
func (fx *Effects) MarkMutated() {
	fx.mutated = true
	fx.whys = slices.DeleteFunc(fx.whys, func(y Why) bool { return y.Node == fx.self })
}
