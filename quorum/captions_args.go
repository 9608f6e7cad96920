package quorum

import (
	"strconv"
	"strings"
)

// sharedArgs is a list of arguments that many rules share. Such a rule has the list's name in its "args" line, and
// names its placeholders, as in "{node} replaces {held} with {arrived}."
type sharedArgs []struct{ name, kind string }

// mergeArgs describes a replica that merges a version into its store.
var mergeArgs = sharedArgs{
	{"entry", "phrase"}, // the name of the stored entry
	{"arrived", "version"},
	{"held", "version"},      // the stored object before the merge
	{"kept", "version"},      // and after it
	{"arrivedAhead", "node"}, // the counters in which it is ahead, or its timestamp
	{"heldAhead", "node"},
	{"key", "key"},
	{"heldWord", "value"}, // the object in a word
	{"keptWord", "value"},
	{"arrivedValues", "value"},
	{"keptValues", "value"},
	{"counters", "node"},    // the nodes whose counters differ
	{"ackRemark", "node"},   // a sentence, or nothing
	{"dropRemark", "value"}, // a sentence on the stored siblings that are dropped, or nothing
}

// newVersionArgs describes a coordinator that creates a version.
var newVersionArgs = sharedArgs{
	{"entry", "phrase"}, // the name of the stored entry
	{"value", "value"},
	{"created", "version"},
	{"held", "version"},
	{"context", "vector"},
	{"clock", "text"},
	{"unseen", "node"}, // the counters that the context lacks: "A's counter"
	{"key", "key"},
	{"sending", "node"},   // ", and sends it to B and C"
	{"heldWord", "value"}, // the object in a word
	{"createdValues", "value"},
	{"createdWord", "value"},
	{"counters", "node"},    // "a counter each for A and B"
	{"clockRemark", "node"}, // a sentence on a timestamp that is ahead of the clock, or nothing
	{"client", "node"},
	{"valueName", "value"},       // the value, or "the tombstone"
	{"replacement", "value"},     // sentences on the siblings that the write replaces, and on those that stay
	{"siblingDecision", "value"}, // the same in a few words
	{"deleteAction", "value"},    // completes "A …" for a delete
	{"deleteReason", "value"},
	{"writer", "node"}, // the identity whose counter the coordinator raises
}

// countArgs describes a coordinator that counts responses.
var countArgs = sharedArgs{
	{"whose", "node"}, // the latest response: "B's" or "its own"
	{"received", "text"},
	{"needed", "text"},
	{"key", "key"},
	{"responders", "node"},
	{"values", "value"}, // merged
	{"request", "node"},
	{"silent", "node"},      // who has not responded
	{"requirement", "text"}, // such as W
	{"client", "node"},
	{"write", "value"}, // "put of soup"
	{"counted", "node"},
	{"waiting", "node"},
	{"merge", "node"}, // "merges these replies without waiting for B"
	{"countedNodes", "node"},
	{"verb", "text"}, // put or delete
	{"mark", "value"},
	{"requirements", "text"},
	{"eligible", "text"}, // the responses that count towards the requirement
	{"ofKey", "text"},    // " of lunch", or nothing if no other key can be meant
	{"level", "text"},    // the requirement without its data centre
	{"inCentre", "text"}, // " in centre 2", or nothing
}

// inOrder returns the values as fx.Why takes them. It panics if one is missing.
func (args sharedArgs) inOrder(values map[string]string) []string {
	ordered := make([]string, len(args))
	for i, arg := range args {
		value, ok := values[arg.name]
		if !ok {
			panic("no value for the placeholder " + arg.name)
		}
		ordered[i] = value
	}
	return ordered
}

// numberer returns a replacer that turns the name of the list into its kinds, and its placeholders into numbers.
func (args sharedArgs) numberer(argsLine string) *strings.Replacer {
	var pairs, kinds []string
	for i, arg := range args {
		pairs = append(pairs, "{"+arg.name+"}", "{"+strconv.Itoa(i+1)+"}")
		kinds = append(kinds, arg.kind)
	}
	return strings.NewReplacer(append(pairs, argsLine, "\nargs: "+strings.Join(kinds, " ")+"\n")...)
}

// numberPlaceholders rewrites the rules that have shared arguments in the form that engine.MustRules reads.
func numberPlaceholders(catalogue string) string {
	rules := strings.Split(catalogue, "\n\n")
	for _, list := range []struct {
		name string
		args sharedArgs
	}{{"merge", mergeArgs}, {"new-version", newVersionArgs}, {"count", countArgs}} {
		argsLine := "\nargs: " + list.name + "\n"
		numberer := list.args.numberer(argsLine)
		for i, rule := range rules {
			if strings.Contains(rule, argsLine) {
				rules[i] = numberer.Replace(rule)
			}
		}
	}
	return strings.Join(rules, "\n\n")
}
