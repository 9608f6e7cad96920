package command_test

import (
	"testing"

	"synod/presets"
	"synod/ui/internal/session"
	"synod/ui/internal/session/command"
)

func TestOnlyTheScreenCompletesLines(t *testing.T) {
	deposed := []string{
		"fire S1 election", `until leader() == "S1"`, "call c1 append tea via S1", `until outcome("c1.1") == "ok"`,
		"partition S1", "fire S2 election", `until leader() == "S2"`,
	}
	for _, c := range []struct {
		protocol, settings string
		steps              []string
		typed, want        string
	}{
		{"paxos", "", nil, "partition A1 | A2 A3", "partition A1 P1 | A2 A3 P2 L1"},
		{"quorum", "", []string{"crash A"}, "call c2 get lunch", "call c2 get lunch via B"},
		{"raft", "", deposed, "append fig", "call c1 append fig via S2"},
		{"raft", "", deposed, "call c1 append fig", "call c1 append fig via S2"},
		{"raft", "", deposed, "append fig via S1", "call c1 append fig via S1"},
		{"raft", "machine=keys", []string{"fire S2 election", `until leader() == "S2"`}, "call c1 peek x", "call c1 peek x"},
		{"raft", "forward=true", []string{"fire S2 election", `until leader() == "S2"`, "until flight() == 0"}, "call c1 read", "call c1 read"},
		{"zab", "", []string{"crash p1"}, "call c1 read", "call c1 read via p2"},
	} {
		s, err := session.OpenFreePlay(c.protocol, c.settings, 1, presets.Protocols())
		if err != nil {
			t.Fatal(err)
		}
		s.Sim.Clients = false
		s.HandToScheduler()
		for _, line := range c.steps {
			if _, problem := s.Execute(line); problem != "" {
				t.Fatalf("%s: %s", line, problem)
			}
		}

		for _, entrance := range []command.Prompt{command.Screen, command.Plain} {
			if got := command.Parse(c.typed, s, entrance); got.Line != c.want {
				t.Errorf("%s in %s, entrance %d: got %+v, want %s", c.typed, c.protocol, entrance, got, c.want)
			}
		}
	}
}
