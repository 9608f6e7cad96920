package repl_test

import (
	"strings"
	"testing"

	"synod/presets"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/session"
	"synod/ui/repl"
)

// driveCluster returns the output and the error for a cluster without automatic clients. Semicolons separate the
// input lines.
func driveCluster(t *testing.T, protocol, input string, isTerminal bool) (string, error) {
	t.Helper()
	s, err := session.OpenFreePlay(protocol, "", 1, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}

	var out strings.Builder
	options := repl.Options{Open: s.Script, NoRecord: true, Play: &sim.Settings{Seed: 1, Latency: sim.DefaultLatency}}
	_, err = repl.Run(options, strings.NewReader(strings.ReplaceAll(input, "; ", "\n")), &out, isTerminal, nil)
	return out.String(), err
}

func TestScreenWordsAreUnderstood(t *testing.T) {
	for _, c := range []struct{ protocol, input, want string }{
		{"paxos", "kill A1", "Read as: crash A1.\nStep 1: A1 crashes"},
		{"paxos", "propose 你好; run", "P1's propose(你好) returns 你好"},
		{"paxos", "propose pear; propose fig", "Read as: call P2 propose fig."},
		{"paxos", "Kill P1; propose fig", "Read as: call P2 propose fig."},
		{"paxos", "propose pear; propose fig; propose tea", "P1 is still waiting"},
		{"paxos", "P2 propose fig; step; step 3; status", "Step 5 of 5"},
		{"paxos", "propose pear; run; status", "Status: pear chosen"},
		{"paxos", "> kill A1; where", "Step 0 of 0"},
		{"quorum", "put x 1; run; get x; run", "returns 1"},
		{"quorum", "write x 1; read x", "Read as: call c2 get x via "},
		{"quorum", "kill A; put x 1; run", "returns ok"},
		{"quorum", "put x 1 via B", "Read as: call c1 put x 1 via B."},
		{"quorum", "put x 1; run; show versions", "ersions of x"},
		{"raft", "run; append pear; run", "returns ok"},
	} {
		got, err := driveCluster(t, c.protocol, c.input, false)
		if err != nil || !strings.Contains(got, c.want) || strings.Contains(got, "No: ") {
			t.Errorf("%s: got %v and\n%s\nwant %q and no refusal", c.input, err, got, c.want)
		}
	}
}

func TestFirstRequestInScreenWordsStopsAutomaticClients(t *testing.T) {
	for input, want := range map[string]string{
		"put x mine; run; get x; run":            "returns mine",
		"c1 put x mine; latency 1":               "Clients off",
		"put x mine; clients on; get x; loss 0":  "Clients on",
		"call c1 put x mine via dev1; latency 1": "Clients on",
	} {
		got, _ := driveCluster(t, "quorum", "clients on; "+input, false)
		lines := strings.Split(strings.TrimSpace(got), "\n")
		if ending := strings.Join(lines[len(lines)-4:], "\n"); !strings.Contains(ending, want) {
			t.Errorf("%s: got\n%s\nwant %q at the end", input, got, want)
		}
	}
}

func TestRefusalSuggestsFewCommands(t *testing.T) {
	for _, c := range []struct{ protocol, input, want string }{
		{"paxos", "frobnicate", "No: there is no command 'frobnicate'; try step, propose VALUE or help\n"},
		{"paxos", "netwrok", "; write network\n"},
		{"paxos", "kill A9", "there is no host A9"},
		{"paxos", "step far", "No: write step, or step and a number"},
		{"paxos", "propose room 101", "; write call P1 propose room 101 or propose room-101\n"},
		{"quorum", "put name John Smith", "; write put name John-Smith or put name-John Smith\n"},
		{"quorum", "put x", "No: the form is put KEY VALUE"},
		{"quorum", "set R=1 W=1", "No: a setting needs a new run; start synod with --with \"r=1 w=1\"\n"},
		{"quorum", "w 1", "--with w=1"},
		{"paxos", "acceptors=5", "--with acceptors=5"},
		{"paxos", "next", "write step"},
		{"paxos", "Why", "Nothing has happened yet."},
		{"paxos", "z", "No: there is no command 'z'; try step"},
		{"quorum", "leave", "No: "}, // an operation of the replicas, which are no clients
	} {
		got, _ := driveCluster(t, c.protocol, c.input+"; where", false)
		if !strings.Contains(got, c.want) || !strings.Contains(got, "Step 0 of 0") {
			t.Errorf("%s: got\n%s\nwant %q and no step", c.input, got, c.want)
		}
	}
}

func TestPipeDecodesTextOrRefusesTheLine(t *testing.T) {
	for input, want := range map[string]string{
		"\ufeffpropose 梨\r\nwhere": "value, 梨",
		"\xff\xfep\x00r\x00o\x00p\x00o\x00s\x00e\x00 \x00\xa8\x68\r\x00\n\x00": "value, 梨",
		"where\npropose caf\xe9\nwhere":                                        "No: line 2 is not valid UTF-8, and is ignored.\nStep 0",
		"s\x00t\x00e\x00p\x00":                                                 "No: line 1 is not valid UTF-8",
	} {
		p, _ := presets.Find("basic-paxos")
		var out strings.Builder
		_, err := repl.Run(repl.Options{Open: p.Script, NoRecord: true}, strings.NewReader(input), &out, false, nil)
		if isRefusal := strings.HasPrefix(want, "No:"); !strings.Contains(out.String(), want) || (err != nil) != isRefusal {
			t.Errorf("%q: got the error %v and\n%s\nwant %q", input, err, &out, want)
		}
	}
}

func TestPipeGetsDefinitions(t *testing.T) {
	const want = "ballot: A numbered attempt"
	if got, err := driveCluster(t, "paxos", "what is a ballot", false); err != nil || !strings.Contains(got, want) {
		t.Errorf("got the error %v and\n%s\nwant %q", err, got, want)
	}
}

func TestFailedOrRefusedLineFailsOnlyAPipe(t *testing.T) {
	for input, fails := range map[string]bool{
		`expect chosen() == ""`: false, `expect chosen() == "pear"; quit`: true, `expect chosen( ==`: true, `expect`: true,
		`assert crashed("A1")`: true, `kill A1; assert crashed("A1")`: false,
		`frobnicate`: true, `crash A4; step`: true, `answer 1`: true, `loss 200`: true, `99`: true,
		`heal`: false, `deliver all`: false, `drop all`: false, `compare`: false, `heal A1 A2`: true, `deliver all promise`: true,
	} {
		if _, err := driveCluster(t, "paxos", input, false); (err != nil) != fails {
			t.Errorf("%s: got the error %v, want failure = %v", input, err, fails)
		}
	}
	if _, err := driveCluster(t, "paxos", `expect chosen() == "pear"; frobnicate; quit`, true); err != nil {
		t.Errorf("on a terminal: got %v, want no error", err)
	}
}
