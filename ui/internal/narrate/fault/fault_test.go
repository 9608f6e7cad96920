package fault_test

import (
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/script"
	"synod/ui/internal/narrate/fault"
)

func TestEveryVerbIsOrdinaryOrHasAKind(t *testing.T) {
	ordinary := []engine.Verb{engine.DeliverMsg, engine.CallOp, engine.Wait, engine.Assume}
	for i := range script.Verbs() {
		verb := engine.Verb(i + 1)
		if got, want := fault.Of(verb) != nil, !slices.Contains(ordinary, verb); got != want {
			t.Errorf("%s has a kind = %t, want %t", verb, got, want)
		}
	}
}

func TestEveryKindHasItsWords(t *testing.T) {
	for _, k := range fault.Kinds {
		if slices.Contains([]string{k.Noun, k.Verb, k.Past, k.Mark}, "") || (k.Repair != nil && !slices.Contains(fault.Kinds, k.Repair)) {
			t.Errorf("got %+v, want all words, and a repair that is listed", k)
		}
	}
}
