package maelstrom

import (
	"strings"

	"synod/engine"
	"synod/engine/history"
)

// registerWorkload returns lin-kv: a map of linearizable registers.
func registerWorkload() *workload {
	calls := []string{"c1 write 0 1", "c2 read 0", "c1 read 0", "c2 write 0 2", "c1 cas 0 1 3"}
	key := func(op *engine.Op) string { return op.Args[0] }
	return &workload{
		name: "lin-kv", checkCalls: calls[:3], menuCalls: calls,
		properties: []engine.Property{history.Object{Apply: applyRegisterOp, Key: key, Anonymous: true}.LIN()},
		ops: []operation{
			{name: "read", help: "read a key", fields: []string{"key"}, resultField: "value", missResult: "nothing"},
			{name: "write", help: "write a value", fields: []string{"key", "value"}},
			{
				name:       "cas",
				help:       "compare and set: replace a key's value if it is the expected one",
				fields:     []string{"key", "from", "to"},
				missResult: "no",
			},
		},
	}
}

// applyRegisterOp is the sequential specification of lin-kv. Its state has the form "key value key
// value".
func applyRegisterOp(state string, op *engine.Op) (next, answer string) {
	words := strings.Fields(state)
	at := -1
	for i := 0; i < len(words); i += 2 {
		if words[i] == op.Args[0] {
			at = i + 1
		}
	}
	set := func(v string) string {
		if at < 0 {
			return strings.Join(append(words, op.Args[0], v), " ")
		}
		words[at] = v
		return strings.Join(words, " ")
	}
	switch {
	case op.Name == "write":
		return set(asResult(op.Args[1])), "ok"
	case op.Name == "cas" && (at < 0 || words[at] != asResult(op.Args[1])):
		return state, "no"
	case op.Name == "cas":
		return set(asResult(op.Args[2])), "ok"
	case at >= 0:
		return state, words[at]
	case op.Value == "null": // Maelstrom accepts it in place of error 20
		return state, op.Value
	}
	return state, "nothing"
}

// asResult returns a typed argument as it appears in a client's result.
func asResult(word string) string { return string(wordToJSON(word)) }
