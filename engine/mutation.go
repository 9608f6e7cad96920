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

// RetractWhys discards the rules that the node has applied so far in this step. Use it when a
// [Mutation] has overruled them, so that their sentences are no longer true.
func (fx *Effects) RetractWhys() {
	fx.whys = slices.DeleteFunc(fx.whys, func(y Why) bool { return y.Node == fx.self })
}
