package guarded

import (
	_ "embed" // for go:embed
	"fmt"

	"synod/engine"
	"synod/paxos/internal/votes"
)

// Rules holds the resource's rule definitions, for a protocol to append to its own. It has one
// switch, check-token.
//
//go:embed rules.txt
var Rules string

// Fact kinds. Facts are visible only to the observer.
const (
	factWrote  = "wrote"  // the resource accepted the value; the key is the token
	factFenced = "fenced" // the resource rejected the value; the key is the token
)

// Facts declares the facts that the resource records.
func Facts() []engine.FactKind {
	return []engine.FactKind{
		{ID: factWrote, Done: "written", Glyph: "■", Says: "{node} accepted {value}, written with {key}"},
		{ID: factFenced, Milestone: true, Says: "{node} rejected {value}, written with {key}"},
	}
}

// Kinds declares the resource's message types.
func Kinds() []engine.Kind {
	return []engine.Kind{
		{ID: kindWrite, Short: "write", Alias: "wr", Name: "Write", Plain: true},
		{ID: kindWrote, Short: "reply", Alias: "wok", Name: "Wrote", Plain: true},
	}
}

// Properties returns the mutual exclusion invariant and its reachability property.
func Properties() []engine.Property {
	const source = "Burrows, The Chubby lock service, 2006, §2.4"
	return []engine.Property{
		{ID: "MUTEX", Name: "one holder at a time", Short: "one holder", Source: source,
			Statement: "Mutual exclusion: the resource accepts no write from an earlier lock holder after one from a later holder.",
			Reads:     []string{factWrote}, OnFact: checkMutex},
		{ID: "SOME-FENCED", Name: "an old holder is rejected", Short: "refused", Sometimes: true, Source: source,
			Statement: "The resource rejects a write with an old fencing token.", Reads: []string{factFenced}, OnFact: votes.Reached},
	}
}

// highestWrite finds the latest of the accepted writes with the highest token.
var highestWrite = &engine.FactFold[engine.Fact]{Kind: factWrote, Add: func(top, f engine.Fact) engine.Fact {
	if ParseToken(f.Key) < ParseToken(top.Key) {
		return top
	}
	return f
}}

// checkMutex checks that no write is accepted after one with a higher token.
func checkMutex(before engine.Facts, fresh engine.Fact) engine.Verdict {
	switch top := highestWrite.Over(before); {
	case top.Kind == "":
		return engine.Verdict{}
	case ParseToken(top.Key) > ParseToken(fresh.Key):
		return engine.Breaks(fmt.Sprintf("%s accepted '%s', written with %s, after '%s', written with %s",
			fresh.Node, fresh.Value, fresh.Key, top.Value, top.Key))
	}
	return engine.Holds()
}

// Terms holds the glossary entries for the resource.
//
//go:embed terms.txt
var Terms string
