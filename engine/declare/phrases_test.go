package declare_test

import (
	"slices"
	"testing"

	"synod/engine"
	"synod/engine/declare"
)

type fixedFields struct{ engine.Node }

func (fixedFields) Fields() []engine.Field {
	return []engine.Field{{ID: "tried", Text: "1.P1"}, {ID: "asks", Text: "pear"}, {ID: "told", Text: "-"}, {ID: "role", Text: "follows"}}
}

func TestPhrasesOmitTemplatesWithEmptyFields(t *testing.T) {
	says := declare.Phrases("{tried} asks for {asks}", "told {told}", "lacks {it}", "{role|follows}", "{role|leads}")
	if got, want := says(fixedFields{}), []string{"1.P1 asks for pear", "follows"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
