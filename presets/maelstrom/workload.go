package maelstrom

import (
	"encoding/json"
	"slices"

	"synod/engine"
)

// workload defines the operations of clients and the properties that they must satisfy.
//
// Source: github.com/jepsen-io/maelstrom, doc/workloads.md
type workload struct {
	name string
	ops  []operation
	// checkCalls are the default calls of the model checker, and menuCalls those offered to the user.
	checkCalls, menuCalls []string
	valueField            string            // the field of read_ok that a node's card shows, or ""
	properties            []engine.Property // those of the client history
	final                 *finalReads       // how to check that nothing was lost, or nil
}

type operation struct {
	name, help  string
	fields      []string // the names of the arguments; without encode, also the request's fields
	optional    int      // how many of the last arguments may be left out
	resultField string   // the response's field that the client sees; "" means it sees ok
	missResult  string   // the result for a missing key or a failed comparison

	encode      func(args []string) map[string]any                 // returns the request's fields
	checkArgs   func(args []string) string                         // describes invalid arguments
	checkResult func(args []string, result json.RawMessage) string // says what a malformed result should be
}

// encodeRequest returns the body of a request.
func (o *operation) encodeRequest(args []string, id int) body {
	fields := map[string]any{}
	if o.encode != nil {
		fields = o.encode(args)
	} else {
		for i, name := range o.fields {
			fields[name] = wordToJSON(args[i])
		}
	}
	fields["msg_id"] = id
	return newBody(o.name, fields)
}

// findOperation returns the operation with the given name, or nil.
func (wl *workload) findOperation(name string) *operation {
	for i := range wl.ops {
		if wl.ops[i].name == name {
			return &wl.ops[i]
		}
	}
	return nil
}

// options are the settings that the nodes and properties of a system depend on.
type options struct {
	// legacy selects revision 1 of the model. Stored recordings have its fingerprints, so its
	// messages, facts and encodings must not change.
	legacy          bool
	timeouts        bool // clients may give up
	allowDirtyReads bool // transactions are only read uncommitted
}

func allWorkloads(o options) []*workload {
	return []*workload{
		setWorkload("broadcast", operation{
			name:   "broadcast",
			help:   "give a value to a node, which must pass it on to all others",
			fields: []string{"message"},
		}, "messages"),
		echoWorkload(o),
		uniqueIDsWorkload(),
		setWorkload("g-set",
			operation{name: "add", help: "add an element to the set, or a number to the counter", fields: []string{"element"}}, "value"),
		counterWorkload("g-counter", "2"),
		registerWorkload(),
		counterWorkload("pn-counter", "-2"),
		kafkaWorkload(),
		txnWorkload(o),
	}
}

// findWorkload returns the workload with the given name, or the first one.
func findWorkload(name string, o options) *workload {
	all := allWorkloads(o)
	i := slices.IndexFunc(all, func(l *workload) bool { return l.name == name })
	return all[max(i, 0)]
}

// Workloads returns the names of the workloads.
func Workloads() (names []string) {
	for _, l := range allWorkloads(options{}) {
		names = append(names, l.name)
	}
	return names
}

// Calls returns a workload's default client calls: few for the model checker, and more for the user
// to choose from.
func Calls(workload string) (few, more []string) {
	wl := findWorkload(workload, options{})
	return wl.checkCalls, wl.menuCalls
}

// expectJSON returns a checkResult function that accepts what decodes as a T.
func expectJSON[T any](description string) func([]string, json.RawMessage) string {
	return func(_ []string, result json.RawMessage) string {
		if json.Unmarshal(result, new(T)) != nil {
			return description
		}
		return ""
	}
}

// formatCall formats an operation with its arguments, as in "write 0 1".
func formatCall(op *engine.Op) string {
	text := op.Name
	for _, arg := range op.Args {
		text += " " + arg
	}
	return text
}
