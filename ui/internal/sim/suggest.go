package sim

import (
	"slices"

	"synod/engine"
)

// suggestTries is how many random values Suggest gives a workload to produce the wanted operation.
const suggestTries = 12

// Suggest returns a call of an operation with plausible arguments, for the user to edit. It is what
// the node's workload would send, if that ever calls the operation. It need not be legal.
func (s *Sim) Suggest(node engine.NodeID, spec *engine.CallSpec) (c engine.Choice) {
	sc := s.sync()
	w, sys := sc.world, sc.world.System()
	key, value := "x", freshValue(w, w.History().Len())
	if slices.ContainsFunc(spec.Args, func(a engine.ArgSpec) bool { return a.Name == "number" }) {
		value = "1"
	}
	if last := w.History().Last(); last != nil && len(last.Args) > 0 && takesKey(sys, last.Client, last.Name) {
		key = last.Args[0]
	}
	c = toCall(node, fillArgs(spec, key, value))
	defer sc.recoverPanic()
	next := sys.Role(node).Workload.Next
	for random := 0; next != nil && random < suggestTries; random++ {
		call := toCall(node, next(engine.Turn{World: w, Node: node, Last: sc.lastOps[node], Value: value, Random: random}))
		if call.Kind == spec.Name {
			return call
		}
		if args := call.Args(); len(args) > 0 && takesKey(sys, node, call.Kind) {
			c = toCall(node, fillArgs(spec, args[0], value))
		}
	}
	return c
}

// takesKey reports whether the first argument of an operation is a key.
func takesKey(sys *engine.System, node engine.NodeID, operation string) bool {
	return slices.ContainsFunc(sys.CallSpecs(node), func(spec engine.CallSpec) bool {
		return spec.Name == operation && len(spec.Args) > 0 && spec.Args[0].Name == "key"
	})
}
