package glossary

import (
	"strings"
	"testing"

	"synod/ui/internal/narrate/terms"
)

func TestBasicTermsHaveTheGlossarysDefinition(t *testing.T) {
	for _, m := range All()[:len(basicTerms)] {
		if got := terms.Define("what is a "+m.Word, nil); len(got) != 1 || got[0].Text != m.Text {
			t.Errorf("%s: got %q, want %q", m.Word, got, m.Text)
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

func TestTermsMatchAtWordStartsAndByOtherNames(t *testing.T) {
	all := All()
	byTerm, _ := Match(all, "lock")
	for _, m := range byTerm {
		if m.Word == "blocked" || m.Word == "clock" {
			t.Errorf("lock: got the term %s", m.Word)
		}
	}

	for query, want := range map[string]string{"lww": "last writer wins", "★": "star mark ★", "ivelock": "livelock", "bal": "ballot"} {
		if got := Search(all, query); len(got) == 0 || got[0].Word != want {
			t.Errorf("%s: got %.30q, want %s first", query, got, want)
		}
	}
}
