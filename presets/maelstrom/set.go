package maelstrom

import (
	"encoding/json"
	"fmt"
	"slices"

	"synod/engine"
)

// setWorkload returns broadcast or g-set: a grow-only set that every node must converge on. field
// holds the elements in read_ok.
func setWorkload(name string, add operation, field string) *workload {
	calls := []string{"c1 " + add.name + " 1", "c2 " + add.name + " 2", "c1 read", "c2 read"}
	read := operation{
		name:        "read",
		help:        "read a node's value or, in lin-kv, a key",
		resultField: field,
		checkResult: expectJSON[[]any]("a list"),
	}
	return &workload{
		name: name, ops: []operation{add, read}, checkCalls: calls[:1], menuCalls: calls, valueField: field,
		final: readEveryNode(add.name, checkFinalSet),
		properties: []engine.Property{{
			ID: "READS", Name: "reads return only values that were sent", Short: "reads", Breach: "a value that no client sent",
			Statement: "A read returns only values that clients have sent. It may be stale.",
			OnHistory: func(h engine.History) engine.Verdict { return checkSetRead(h, add.name) },
		}},
	}
}

func checkSetRead(h engine.History, addOp string) engine.Verdict {
	last := h.Last()
	if last == nil || last.Name != "read" || last.Outcome != engine.OK {
		return engine.Verdict{}
	}
	acked, unsure := splitUpdates(h.Ops(), addOp)
	if problem := checkFinalSet(json.RawMessage(last.Value), nil, append(acked, unsure...)); problem != "" {
		return engine.Breaks(fmt.Sprintf("%s read %s, but %s", last.Client, abbreviate(last.Value), problem))
	}
	return engine.Holds()
}

// checkFinalSet returns a clause that says what is wrong with a node's set, or "". It must have the
// acknowledged values, and may have the unsure ones.
func checkFinalSet(got json.RawMessage, acked, unsure []*engine.Op) string {
	var list []json.RawMessage
	if json.Unmarshal(got, &list) != nil {
		return "that is not a list"
	}
	for _, op := range acked {
		if !slices.ContainsFunc(list, func(v json.RawMessage) bool { return string(v) == asResult(op.Args[0]) }) {
			return formatCall(op) + " was acknowledged"
		}
	}
	sent := slices.Concat(acked, unsure)
	for _, v := range list {
		if !slices.ContainsFunc(sent, func(op *engine.Op) bool { return string(v) == asResult(op.Args[0]) }) {
			return fmt.Sprintf("no request added %s", abbreviate(string(v)))
		}
	}
	return ""
}
