package model

import (
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/internal/usertext"
	"synod/quorum/version"
)

// Call is a parsed put, get or delete.
type Call struct {
	Key, Value string
	Via        engine.NodeID // the coordinator; by default the first node of the key's initial preference list
	Level      string        // the consistency level; empty means W or R
	Blind      bool          // send the write without a causal context
}

// ParseCall parses the arguments of put KEY VALUE, get KEY or delete KEY, followed by [via NODE]
// [at LEVEL] and, for writes, [blind]. The problem is empty if the call is valid.
func (s *Settings) ParseCall(name string, args []string) (o Call, problem string) {
	write := name != "get"
	o.Key, args = args[0], args[1:]
	switch {
	case name == "put":
		o.Value, args = args[0], args[1:]
	case write:
		o.Value = version.Deleted
	}
	if name == "put" && (o.Value == version.Nothing || o.Value == version.Deleted) {
		return o, "'" + o.Value + "' is a reserved word of the store; write another value"
	}

	args, via := engine.SplitVia(args)
	if via != "" {
		o.Via, problem = via, s.validateVia(via)
	} else {
		o.Via = s.PrimarySeats(o.Key, s.Start)[0].Node
	}

	for len(args) > 0 && problem == "" {
		switch {
		case len(args) == 1 && args[0] == "via":
			problem = s.validateVia("")
		case args[0] == "at" && len(args) > 1:
			o.Level, problem = args[1], s.validateLevel(args[1], write)
		case args[0] == "at":
			problem = "at must name a consistency level; expected one of " + strings.Join(levels, ", ")
		case args[0] == "blind" && write:
			o.Blind, args = true, args[1:]
			continue
		default:
			return o, "'" + args[0] + "' is not valid here; expected " + usertext.Nearest(args[0], optionKeywords(write))
		}
		args = args[min(2, len(args)):]
	}
	return o, problem
}

// validateVia returns why a node cannot coordinate a request, or "".
func (s *Settings) validateVia(id engine.NodeID) string {
	if slices.Contains(s.Shape.Nodes, id) {
		return ""
	}
	return "via must name a node of the ring; expected " + usertext.Nearest(string(id), prose.Strings(s.Shape.Nodes))
}

func optionKeywords(write bool) []string {
	if write {
		return []string{"via", "at", "blind"}
	}
	return []string{"via", "at"}
}
