package glossary

import (
	"strings"
	"testing"

	"synod/ui/internal/control/terms"
)

func TestBasicTermsHaveTheGlossarysDefinition(t *testing.T) {
	for _, m := range All()[:len(basicTerms)] {
		if got := terms.Define("what is a "+m.Word, nil); len(got) != 1 || got[0].Says != m.Says {
			t.Errorf("%s: got %q, want %q", m.Word, got, m.Says)
		}
	}
}

func TestCoreMeaningComesFirst(t *testing.T) {
	for term, want := range map[string]string{"coordinator": "Dynamo", "promised": "Paxos Made Simple"} {
		if got := Search(All(), term)[0].Source; !strings.HasPrefix(got, want) {
			t.Errorf("%s: got the meaning in %s first, want %s", term, got, want)
		}
	}
}
