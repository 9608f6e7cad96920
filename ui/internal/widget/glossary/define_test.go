package glossary

import (
	"strings"
	"testing"
)

func TestQuestionGetsItsDefinitions(t *testing.T) {
	for query, want := range map[string][]string{
		"acceptor":                           {"In Paxos, a node that votes"},
		"What's a ballot?":                   {"A numbered attempt"},
		"what are ballots in Paxos":          {"A numbered attempt"},
		"what does promise mean":             {"Phase 1b"},
		"accept vs accepted":                 {"Phase 2a", "Phase 2b"},
		"define coordinator":                 {"The node that a client talks to"},
		"coordinator in two-phase commit":    {"Collects the votes"},
		"what is a term in Raft":             {"term (Raft)"},
		"how does hinted handoff work":       {"Hinted handoff"},
		"what is a message in flight":        {"not delivered yet"},
		"what are N, R and W":                {"replication factor", "read quorum", "write quorum"},
		"is a vector clock a version vector": {"counts only the writes", "counts all events"},
		"what is a leader":                   {"leader (Multi-Paxos)"},
		"isr":                                {"in-sync replicas"},
		"what is a key":                      nil,
		"proposer crashes":                   nil,
		"what is a ballot in an election":    nil,
		"what is a":                          nil,
	} {
		got := Define(query)
		if len(got) != len(want) {
			t.Errorf("%s: got %q, want %q", query, got, want)
			continue
		}
		for i, d := range got {
			if !strings.Contains(d.Term+": "+d.Text, want[i]) {
				t.Errorf("%s: got %q, want %q", query, d, want[i])
			}
		}
	}
}

func TestBasicTermsAndOtherNamesHaveTheGlossarysDefinition(t *testing.T) {
	for _, m := range All()[:len(basicTerms)] {
		if got := Define("what is a " + m.Word); len(got) != 1 || got[0].Text != m.Says {
			t.Errorf("%s: got %q, want %q", m.Word, got, m.Says)
		}
	}
	for name, want := range otherNames {
		if got := Define(name); len(got) != 1 || got[0].Term != want {
			t.Errorf("%s: got %q, want %s", name, got, want)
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

func FuzzDefine(f *testing.F) {
	f.Add("what are N, R and W in the store?")
	f.Add("in , a 水")
	f.Fuzz(func(t *testing.T, query string) {
		for _, d := range Define(query) {
			if d.Term == "" || d.Text == "" {
				t.Errorf("got %q, want a term and its text", d)
			}
		}
	})
}
