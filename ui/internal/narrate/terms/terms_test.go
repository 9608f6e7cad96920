package terms

import (
	"strings"
	"testing"

	"synod/presets"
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
		"what does learn mean":               {"To find out which value is chosen"},
		"what does learn mean in Paxos":      {"To find out which value is chosen"},
		"commit":                             {"To make a change final"},
		"what is a vote":                     {"an acceptor votes for a value"},
		"rounds":                             {"One attempt"},
		"what does decided mean":             {"the final outcome"},
		"what is a key":                      nil,
		"proposer crashes":                   nil,
		"what is a ballot in an election":    nil,
		"what is a":                          nil,
	} {
		got := Define(query, nil)
		if len(got) != len(want) {
			t.Errorf("%s: got %q, want %q", query, got, want)
			continue
		}
		for i, d := range got {
			if !strings.Contains(d.String(), want[i]) {
				t.Errorf("%s: got %q, want %q", query, d, want[i])
			}
		}
	}
}

func TestRunPrefersItsOwnProtocol(t *testing.T) {
	for _, c := range []struct{ protocol, query, want string }{
		{"raft", "what is a term", "term: "},
		{"raft", "leader", "voted for it in its term"},
		{"raft", "commit", "To make a change final"},
		{"raft", "ballot", "A numbered attempt"},
		{"raft", "leader in Multi-Paxos", "leader (Multi-Paxos)"},
		{"quorum", "what is an ack", "a replica's confirmation"},
		{"zab", "what is an ack", "ACK: The follower"},
		{"quorum", "ack in Zab", "ACK (FIFO majority broadcast (Zab)): The follower"},
		{"paxos", "learn", "To find out which value is chosen"},
		{"paxos", "what is promised", "The highest ballot that the acceptor has promised"},
	} {
		if got := Define(c.query, presets.Protocols().Find(c.protocol)); len(got) != 1 || !strings.Contains(got[0].String(), c.want) {
			t.Errorf("%s in %s: got %q, want %q", c.query, c.protocol, got, c.want)
		}
	}
}

func TestOtherNamesLeadToTheirTerms(t *testing.T) {
	for name, want := range otherNames {
		if got := Define(name, nil); len(got) != 1 || got[0].Term != want {
			t.Errorf("%s: got %q, want %s", name, got, want)
		}
	}
}

func FuzzDefine(f *testing.F) {
	f.Add("what are N, R and W in the store?")
	f.Add("in , a 水")
	f.Fuzz(func(t *testing.T, query string) {
		for _, d := range Define(query, nil) {
			if d.Term == "" || d.Text == "" {
				t.Errorf("got %q, want a term and its text", d)
			}
		}
	})
}
