package engine

import "slices"

// Mutation replaces one value that a protocol computes with an expression, to plant a bug for which
// there is no rule switch. The protocol's Build compiles it, and reports a mistake as a
// [ConfigError] with the key "mutate" and the mutation's name.
type Mutation struct {
	Name       string // such as "commit.index"
	Expression string
}

// MutationHelp documents a name that a [Mutation] may set or read.
type MutationHelp struct {
	Topic string // the heading under which the protocol's reference lists it
	Name  string
	Help  string
}

// Mutated reports whether a mutation took effect in a step that was explained.
func (s *Step) Mutated() bool { return s.fx.mutated }

// MarkMutated records that a [Mutation] has taken effect. It discards the rules that the node has
// applied so far in this step, because their sentences may no longer be true.
func (fx *Effects) MarkMutated() {
	fx.mutated = true
	fx.whys = slices.DeleteFunc(fx.whys, func(y Why) bool { return y.Node == fx.self })
}
