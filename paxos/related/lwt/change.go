package lwt

import (
	"strings"

	"synod/engine"
)

// Nothing is the value of a row that does not exist.
const Nothing = "nothing"

// Empty is the proposal that changes nothing. Deciding it supersedes any undecided proposal in a
// lower ballot.
const Empty = "empty"

// Tombstone is the value that a deletion writes. A row with this value does not exist.
const Tombstone = "tombstone"

const (
	// Applied is the response to a conditional update whose condition held.
	Applied = "applied"
	// notApplied, followed by the row's value, is the response if it did not.
	notApplied = "not-applied:"
)

// Acknowledged is the response to an ordinary write, which has no condition.
const Acknowledged = "acknowledged"

// Apply is the row's sequential specification. It returns the row after op, and the response.
func Apply(row string, op *engine.Op) (next, answer string) {
	if op.Name == opRead {
		return row, row
	}
	if next, ok := evalUnconditional(op.Name, op.Args); ok {
		return next, Acknowledged
	}
	if next, ok := evalConditional(row, op.Name, op.Args); ok {
		return next, Applied
	}
	return row, notApplied + row
}

// opRead is a read at consistency level SERIAL.
const opRead = "read"

// ifExists is the argument that makes a deletion conditional, so that it uses Paxos.
const ifExists = "if-exists"

// evalUnconditional returns the row after an ordinary write or deletion, or false for any other
// operation.
func evalUnconditional(name string, args []string) (next string, ok bool) {
	switch {
	case name == "write":
		return args[0], true
	case name == "delete" && len(args) == 0:
		return Nothing, true
	}
	return "", false
}

// evalConditional returns the row after a conditional operation, or false if its condition does not
// hold.
func evalConditional(row, name string, args []string) (next string, ok bool) {
	switch {
	case name == "insert" && row == Nothing:
		return args[0], true
	case name == "update" && row == args[0]:
		return args[1], true
	case name == "delete" && row != Nothing:
		return Nothing, true
	}
	return "", false
}

// formatChange formats an operation with its arguments, such as "update pear fig".
func formatChange(op engine.Op) string {
	return strings.Join(append([]string{op.Name}, op.Args...), " ")
}

// proposalFor returns the value to propose for a change in the form that formatChange returns, or
// false if its condition does not hold.
func proposalFor(row, change string) (proposal string, ok bool) {
	words := strings.Fields(change)
	next, ok := evalConditional(row, words[0], words[1:])
	return storedValue(next), ok
}

// storedValue returns what to store for a row value: [Tombstone] for [Nothing], otherwise the value
// itself.
func storedValue(value string) string {
	if value == Nothing {
		return Tombstone
	}
	return value
}

// validateDelete returns an error message if a deletion has an unknown condition, and "" otherwise.
func validateDelete(_ engine.Node, args []string) string {
	if len(args) > 0 && args[0] != ifExists {
		return "'" + args[0] + "' is not a condition; expected " + ifExists + ", or nothing for an ordinary deletion"
	}
	return ""
}

// validateValues returns an error message if an argument is a reserved word, and "" otherwise.
func validateValues(_ engine.Node, args []string) string {
	for _, a := range args {
		if a == Nothing || a == Empty || a == Tombstone {
			return "'" + a + "' is reserved for a missing value; write another value"
		}
	}
	return ""
}

// callSpecs declares the client operations.
func callSpecs() []engine.CallSpec {
	arg := func(name string) engine.ArgSpec { return engine.ArgSpec{Name: name} }
	return []engine.CallSpec{
		{
			Name:   "insert",
			Args:   []engine.ArgSpec{arg("value")},
			Help:   "write a row if there is none: INSERT … IF NOT EXISTS",
			Refuse: validateValues,
		},
		{
			Name:   "update",
			Args:   []engine.ArgSpec{arg("old"), arg("new")},
			Help:   "replace the row's old value with a new one: UPDATE … IF v = old",
			Refuse: validateValues,
		},
		{Name: opRead, Help: "read the row at consistency level SERIAL"},
		{
			Name:   "write",
			Args:   []engine.ArgSpec{arg("value")},
			Help:   "write the row unconditionally, at QUORUM and without Paxos: INSERT or UPDATE without IF",
			Refuse: validateValues,
		},
		{
			Name:   "delete",
			Args:   []engine.ArgSpec{{Name: "condition", Optional: true}},
			Help:   "delete the row at QUORUM and without Paxos: DELETE; with " + ifExists + " by Paxos: DELETE … IF EXISTS",
			Refuse: validateDelete,
		},
	}
}
