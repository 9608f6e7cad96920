// Package engine simulates a distributed protocol, one choice at a time.
//
// # Writing a protocol
//
// A protocol author needs these names, in this order:
//
//   - [Protocol] declares the protocol. [Role], [CallSpec] and [Kind] declare its node types,
//     client operations and messages.
//   - [Param] declares a parameter, which Protocol.Build reads from its [Config].
//   - Build returns a [Setup], with one [NodeSpec] per node.
//   - [Node] is the state of a node. Its Step method handles an [Input], and uses [Effects] to
//     send a [Body], arm a timer or respond to a client.
//   - A node's [Field] values are what the user sees. Its AppendTo method encodes its state:
//     derive it with [AppendState], or write it with [AppendString] and [AppendInt].
//   - [FactKind] declares an event that nodes record, and a [Property] checks those events. Its
//     verdict is [Holds] or [Breaks].
//   - Package [synod/engine/history] has the properties of client operations: history.LIN checks
//     linearizability.
//   - [MustRules] parses the sentences that explain each step.
//   - Optionally, a [CardNode] and a [ChipBody] describe how the network view shows them.
//   - [New] validates the protocol and returns the initial state.
//
// The package example is a complete protocol with a counterexample. The manual explains
// the register of "synod new". Package synod/engine/panel has the documents of a [Panel], and
// synod/engine/vocabulary has label sets and the glossary. Authors can skip [Checker], through which
// the model checker takes states apart.
//
// # Vocabulary
//
// Some exported names differ from the usual terms:
//
//	World     a global state
//	Choice    an action of the scheduler; a run is a list of choices
//	Menu      the fault model, with its budgets
//	Property  an invariant or a reachability goal
//	Fact      a recorded event (a history variable)
//	Host      a machine that runs one or more nodes
//	Refusal   the error for a choice that cannot be taken
//	Strip     a row of the state grid
//
// # How it works
//
// A [World] is an immutable value, and a [Choice] is a small comparable value with a one-line text
// form. [World.Try] computes the effect of a choice, and [Step.World] builds the next state, which
// shares everything unchanged with the previous one. Going back in time is therefore a matter of
// keeping an older state, and a recording is a list of choices.
//
//	a key press     a file being played     a random walk     every choice at once
//	    ui            engine/script            engine/explore (walk, search)
//	      \                 |                     |            /
//	                 World.Try(choice) -> Step -> next World
//	                               |
//	                 Node.Step(input, effects) -> Node        a protocol
//
// Node.Step is pure: it depends only on the node and the input, modifies a copy, and requests
// messages, timers, facts and responses through Effects.
//
// The package is deterministic. It uses no clock, randomness, goroutines or I/O, and never depends
// on the iteration order of a map.
package engine
