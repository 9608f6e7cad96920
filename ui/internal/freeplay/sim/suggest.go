package sim

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare"
)

// suggestTries is how many random values Suggest gives a workload to produce the wanted operation.
const suggestTries = 12

// Suggest returns a call of an operation with plausible arguments, for the user to edit. It is what
// the node's workload would send, if that ever calls the operation. It need not be legal. Its
// value and, if there is a choice, its server differ from those of the queued and the pending calls.
func (s *Sim) Suggest(node engine.NodeID, spec *engine.CallSpec, queued ...engine.Choice) engine.Choice {
	call, usual := s.sampleWorkload(node, spec, queued).SplitVia()
	if usual == "" {
		return call
	}
	call.Key = strings.Join(append(call.Args(), "via", string(s.ChooseServer(call, usual, queued...))), " ")
	return call
}

// SuggestServer returns a server for a call that names none, or "".
func (s *Sim) SuggestServer(call engine.Choice, spec *engine.CallSpec) engine.NodeID {
	_, usual := s.sampleWorkload(call.From, spec, nil).SplitVia()
	return s.ChooseServer(call, usual)
}

// ChooseServer returns the best server that a client lists for a call, or usual if it lists none. It prefers one at
// which no other client has a queued or pending call.
func (s *Sim) ChooseServer(call engine.Choice, usual engine.NodeID, queued ...engine.Choice) engine.NodeID {
	return chooseServer(s.scheduleAtCursor().world, call, usual, queued)
}

func chooseServer(w *engine.World, call engine.Choice, usual engine.NodeID, queued []engine.Choice) engine.NodeID {
	routing := declare.RoleOf(w.System(), call.From).Routing
	if routing == nil {
		return usual
	}

	servers := routing.ListServers(w, call)
	if len(servers) == 0 {
		return usual
	}
	isFree := func(server engine.NodeID) bool { return !isTaken(w, queued, call.From, server) }
	return servers[max(0, slices.IndexFunc(servers, isFree))]
}

// sampleWorkload returns the call of an operation that a node's workload would make, at its usual server.
func (s *Sim) sampleWorkload(node engine.NodeID, spec *engine.CallSpec, queued []engine.Choice) (suggestion engine.Choice) {
	sc := s.scheduleAtCursor()
	w, sys := sc.world, sc.world.System()
	key, value := defaultArguments(w, node, spec, queued)
	suggestion = toCall(node, fillArgs(spec, key, value))

	defer sc.recoverPanic() // if the workload panics, the suggestion so far is returned
	nextCall := sys.Role(node).Workload.Next
	if nextCall == nil {
		return suggestion
	}

	// Sample the workload's calls, in search of a free server and of a call of the wanted operation.
	var server engine.NodeID
	hasWantedCall := false
	for seed := range suggestTries {
		turn := engine.Turn{World: w, Node: node, Last: sc.lastOps[node], Value: value, Random: seed, Suggested: true}
		sample := toCall(node, nextCall(turn))

		_, sampleServer := sample.SplitVia()
		if server == "" || (isTaken(w, queued, node, server) && !isTaken(w, queued, node, sampleServer)) {
			server = sampleServer
		}
		if hasWantedCall {
			continue
		}

		if sample.Kind == spec.Name {
			suggestion = sample
			hasWantedCall = true
		} else if args := sample.Args(); len(args) > 0 && takesKey(sys, node, sample.Kind) {
			sampleKey := args[0] // another operation at least shows which keys the workload uses
			suggestion = toCall(node, fillArgs(spec, sampleKey, value))
		}
	}

	// The Key field holds all arguments of a call, as in "x tea via S2".
	if spec.Via != nil && server != "" {
		args, _ := engine.SplitVia(suggestion.Args())
		suggestion.Key = strings.Join(append(args, "via", string(server)), " ")
	}
	return suggestion
}

// AdaptAutomaticCall returns a call from another run as its automatic client would make it now, and reports whether the
// client could choose it at all. The workload picks the server, or none; only one that it would draw at random is kept.
//
// A client writes no value that a recent request has had, unless its workload repeats one. A call without a value may
// also be what the client would begin with, such as a read.
func (f *Fork) AdaptAutomaticCall(call engine.Choice) (adapted engine.Choice, isPossible bool) {
	const noValue = "?"
	sc := *f.schedule
	defer sc.recoverPanic()
	adapted, isPossible = call, true // if the workload panics

	w := sc.world
	wanted, _ := call.SplitVia()
	var turns []engine.Turn
	for _, value := range append(listUnusedWords(w, wanted.Args()), noValue) {
		turns = append(turns, engine.Turn{Last: sc.lastOps[call.From], Value: value})
	}
	turns = append(turns, engine.Turn{Value: noValue})

	nextCall := workloadOf(w.Protocol(), w.System().Role(call.From)).Next
	for _, turn := range turns {
		turn.World, turn.Node = w, call.From
		var matches []engine.Choice
		for turn.Random = range suggestTries {
			own := toCall(call.From, nextCall(turn))
			if bare, _ := own.SplitVia(); bare == wanted {
				matches = append(matches, own)
			}
		}

		matches = slices.Compact(matches)
		if len(matches) == 1 {
			return matches[0], true
		}
		if len(matches) > 1 { // the server is random
			return call, true
		}
	}
	return call, false
}

// listUnusedWords returns those of the words that no recent request has as an argument.
func listUnusedWords(w *engine.World, words []string) []string {
	const maxRecalledOps = 100
	unused, recalled := slices.Clone(words), 0
	for op := range w.History().Recent() {
		unused = slices.DeleteFunc(unused, func(word string) bool { return slices.Contains(op.Args, word) })
		recalled++
		if recalled == maxRecalledOps {
			break
		}
	}
	return unused
}

// defaultArguments returns a key and a value for a suggested call. The key is that of the last finished operation,
// or else "x". The value is an unused word, or "1" if the operation takes a number.
func defaultArguments(w *engine.World, node engine.NodeID, spec *engine.CallSpec, queued []engine.Choice) (key, value string) {
	value = suggestedValue(w, node, queued)
	if slices.ContainsFunc(spec.Args, func(a engine.ArgSpec) bool { return a.Name == "number" }) {
		value = "1"
	}

	key = "x"
	if last := w.History().Last(); last != nil && len(last.Args) > 0 && takesKey(w.System(), last.Client, last.Name) {
		key = last.Args[0]
	}
	return key, value
}

// suggestedValue returns a value that no call has used and that no queued call has. The workload takes
// the words in order, so a call that has to wait skips those that may be taken meanwhile.
func suggestedValue(w *engine.World, node engine.NodeID, queued []engine.Choice) string {
	n := w.History().Len()
	if w.History().Pending(node) != nil {
		n += len(w.System().Nodes())
	}
	isQueued := func(c engine.Choice) bool { return slices.Contains(c.Args(), freshValue(w, n)) }
	for slices.ContainsFunc(queued, isQueued) {
		n++
	}
	return freshValue(w, n)
}

// isTaken reports whether another client than node has a queued or pending call at the server.
func isTaken(w *engine.World, queued []engine.Choice, node, server engine.NodeID) bool {
	isAtServer := func(client engine.NodeID, args []string) bool {
		_, via := engine.SplitVia(args)
		return client != node && via == server
	}
	return slices.ContainsFunc(queued, func(c engine.Choice) bool { return isAtServer(c.From, c.Args()) }) ||
		slices.ContainsFunc(w.History().AllPending(), func(op *engine.Op) bool { return isAtServer(op.Client, op.Args) })
}

// takesKey reports whether the first argument of an operation is a key.
func takesKey(sys *engine.System, node engine.NodeID, operation string) bool {
	return slices.ContainsFunc(sys.CallSpecs(node), func(spec engine.CallSpec) bool {
		return spec.Name == operation && len(spec.Args) > 0 && spec.Args[0].Name == "key"
	})
}
