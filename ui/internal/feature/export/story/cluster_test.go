package story

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/session"
	"synod/ui/internal/session/pace"
)

// startCluster returns a recorded session of a protocol or a real system that has had time to elect a leader.
func startCluster(t *testing.T, config string, seed uint64) *session.Session {
	t.Helper()
	return startClusterFor(t, config, seed, 20*time.Second)
}

// startClusterFor is startCluster with a given time.
func startClusterFor(t *testing.T, config string, seed uint64, warmUp time.Duration) *session.Session {
	t.Helper()
	name, settings, _ := strings.Cut(config, " ")
	s, err := session.OpenFreePlay(name, settings, seed, presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	s.Journal.Start("test", name, nil)
	s.Elapse(warmUp)
	return s
}

// recordingOf returns what a session has recorded.
func recordingOf(t *testing.T, s *session.Session) *script.Script {
	t.Helper()
	recording, err := script.Parse("test", []byte(s.Journal.CompleteText()))
	if err != nil {
		t.Fatal(err)
	}
	return recording
}

// disturb types lines, which semicolons separate, and lets durations pass. OLD is the leader before the first line, and
// NEW the one at that line.
func disturb(t *testing.T, s *session.Session, lines string) {
	t.Helper()
	old := string(recap.FindLeader(s.Timeline.Cursor().State()))
	for line := range strings.SplitSeq(lines, "; ") {
		line = strings.NewReplacer("OLD", old, "NEW", string(recap.FindLeader(s.Timeline.Cursor().State()))).Replace(line)
		if d, err := time.ParseDuration(line); err == nil {
			s.Elapse(d)
		} else if line == "clients off" {
			s.Sim.Clients = false
		} else if _, problem := s.Execute(line); problem != "" {
			t.Fatalf("%s: %s", line, problem)
		}
	}
}

// closeAndCheck returns the text of the closing of a session's recording, which it checks against the run.
func closeAndCheck(t *testing.T, s *session.Session) string {
	t.Helper()
	replay := openAtEnd(t, s)
	c := Close(replay)
	if c == nil {
		return ""
	}
	newOracle(replay, c).check(t)
	return joinSentences(c.Headline, c.Text())
}

func TestClosingOfALogSaysWhatCameOfAFault(t *testing.T) {
	const cutOffWrite = "clients off; 12s; partition OLD c1; call c1 %s via OLD; 30s"
	raftWrite, paxosWrite := fmt.Sprintf(cutOffWrite, "append plum9"), fmt.Sprintf(cutOffWrite, "put x plum9")
	for _, c := range []struct{ config, lines, want string }{
		{"raft", "crash OLD; 30s", "c1's append(rice) got no result, but rice is committed. Cause: S1 crashed. The new leader S5 had rice in its log, and committed it. S5 took over."},
		{"raft", "partition OLD; 25s", "c1's append(soup) failed, but succeeded when retried. S4 took over."},
		{"raft", raftWrite, "c1's append(plum9) got no result, and plum9 is lost."},
		{"raft", raftWrite + "; heal; 15s", "The new leader S4 did not have plum9, and committed another entry at index 6. S4 took over."},
		{"raft", "partition S2; 30s; heal; 30s", "S4 took over. S2 came back with a higher term, so S1 stepped down."},
		{"multi-paxos", "partition S2; 30s; heal; 30s", "S2 came back with a higher ballot, so S1 stepped down."},
		{"raft", "partition OLD; 25s", "The former leader S1 has not stepped down."},
		{"multi-paxos", "partition OLD; 25s", "The former leader S1 has not stepped down."},
		{"raft pre-vote=true", "partition S2; 30s; heal; 30s", "✓ No request failed."},
		{"multi-paxos", "crash OLD; 30s", "✓ No request failed. Fault: S1 crashed. Because of the crash, S2 took over. The new leader S2 has every committed entry. Clients timed out "},
		{"multi-paxos", "partition OLD; 25s", "The leader S2 reaches a majority (S2, S3)"},
		{"multi-paxos", paxosWrite + "; call c2 put x fig9 via NEW; 8s", "c1's put(x, plum9) is still waiting. Cause: S1 and c1 were cut off."},
		{"multi-paxos", paxosWrite + "; call c2 put x fig9 via NEW; 8s; heal; 30s", "x ends as plum9. Cause: S1 and c1 were cut off for a while. Without the partition, it could have ended as fig9."},

		{"multi-paxos", "clients off; 12s; crash S3; call c1 cas x nothing9 fig9 via OLD; 8s", "c1's cas(x, nothing9, fig9) failed. Fault: S3 crashed."},
		{"raft", "crash OLD; 30s; clients off; 12s; partition c1; call c1 append fig9 via NEW", "c1's append(fig9) is still waiting."},

		// The leader is named only if it is up, leads, and has the highest epoch.
		{"raft", "crash OLD; 2s", "are a majority, and can elect a leader."},
		{"raft", "partition OLD; 1s", "S1 still acts as leader, but cannot commit new entries."},
		{"raft", "partition OLD; 25s; crash NEW", "The leader changed once."},
		{"raft", "crash OLD; 25s; restart OLD; crash NEW; 25s", "The leader changed twice."},
		{"multi-paxos", "partition OLD; 25s; crash NEW", "The leader changed once."},
		{"multi-paxos", "crash S2; crash S3; 10s", "The cluster is blocked. Cause: S2 and S3 crashed. Only S1 is up"},
		{"raft", "5s", "✓ No request failed."},

		{"etcd", "crash OLD; 30s", "S3 took over."},
		{"zookeeper", "crash OLD; 30s", "p3 took over."},
		{"kafka steady=false", "partition OLD; 25s; heal; 20s", "c1's append(plum) got no result. Cause: R1 was cut off for a while. R1 was cut off from c1 before it could answer."},
		{"kafka steady=false", "partition OLD; 25s; heal; 20s", "plum has no copy."},
		{"rabbitmq", "crash OLD; 30s", "c2's 2nd ack() and 1 more got no result."},
		{"hdfs", "crash OLD; 30s", "DN2 took over."},
		{"gfs", "crash OLD; 30s", "CS2 took over."},
		{"gfs steady=true", "crash OLD; 50s", "stored more than once. Cause: CS1 crashed."},
		{"kafka", "clients off; 12s; partition OLD; 1s", "Fault: R1 was cut off. The controller can choose R2 or R3 as the leader."},
		{"pmmc", "crash OLD; 30s", "✓ No request failed. Fault: L2 crashed. Because of the crash, L1 took over."},
	} {
		t.Run(c.config+" "+c.lines, func(t *testing.T) {
			t.Parallel()
			s := startCluster(t, c.config, 3)
			disturb(t, s, c.lines)
			if got := closeAndCheck(t, s); !strings.Contains(got, c.want) {
				t.Errorf("got the closing %q, want %q in it", got, c.want)
			}
		})
	}
}

func TestClosingDoesNotMislead(t *testing.T) {
	for name, c := range map[string]struct {
		config                string
		seed                  uint64
		lines, want, unwanted string
	}{
		"a blocked proposer":  {"paxos", 5, "12s; crash A1; crash A2; 10s", "pear is chosen, but the cluster is blocked.", "★"},
		"a choice is no harm": {"paxos", 3, "4s; crash P2; 20s", "Without the crash, fig could have been chosen.", "Cause"},
		"all writes and leaders": {
			"raft", 3, "10s; crash S5; 5s; restart S5; 6s; crash S1; 20s; crash S3; 3s; crash S2; 20s; restart S1; 25s",
			"The leader changed twice.", "took over",
		},
		"all writes": {
			"raft", 3, "10s; crash S5; 5s; restart S5; 6s; crash S1; 20s; crash S3; 3s; crash S2; 20s; restart S1; 25s",
			") and 1 more got no result", "✓",
		},
		"one reason for many failures": {
			"quorum", 9, "10s; crash dev2; crash dev3; 60s; restart dev2; restart dev3; 20s",
			"needed a retry. Cause: B and C crashed and restarted. The cluster was blocked for 60 s. At step 13 the reason was “Only A is up, and W = 2”.",
			". B crashed before",
		},
		"a failure before an outage": {
			"quorum", 3, "clients off; partition c1; call c1 get k via dev1; 15s; heal; crash dev2; crash dev3; 5s; restart dev2",
			"c1's get(k) failed. Cause: c1 was cut off for a while. Other faults: B crashed and restarted; C crashed. " +
				"The request to A was lost, because the link from c1 to A was cut. Because B crashed and restarted, and C crashed, the cluster was blocked", "✓",
		},
		"a violation that no client notices": {
			"write-all stale=empty", 41, "20s; crash R1; 25s; restart R1; 30s", "✗ R1 has lost pear, tea, which it knew to be committed", "✓",
		},
		"a hazard after an outage": {
			"paxos -persist-vote", 41, "20s; crash A1; crash A2; 5s; restart A1; restart A2; 10s",
			"fig survives only on A3, so a quorum can miss it and choose a second value. Because of the faults, the cluster was blocked for 5 s.", "★",
		},
		"an election prolongs an outage": {
			"raft", 3, "10s; crash S1; crash S2; crash S3; 40.7s; restart S2; 40s", "cluster was blocked for 40 s.", "41 s",
		},
		"some of the lost entries": {
			"kafka", 5, "10s; crash R2; 15s; crash R3; 15s; crash R1 lose=disk; restart R1; restart R2; 30s", "bun, oat and pea were committed, but are lost.", "✓",
		},
		"a fault that only changes the stale value": {
			"quorum", 201, "clients off; call c1 put city oslo via dev1; drop c1>dev1; 20s; partition dev3; call c1 put city lima via dev1; 8s; " +
				"crash dev2 lose=disk; restart dev2; heal; crash dev1; call c2 get city via dev3; 15s", "Other fault: c1's put to A was dropped.", "Cause: c1",
		},
		"a violation that is over": {
			"kafka", 602, "12s; crash R2; 25s; crash R1 lose=disk; restart R2; 20s; restart R1; 40s", "lacks the acknowledged bun at offset 3 (as of step 122).", "✓",
		},
		"a write that no property protects": {
			"quorum versions=lww", 4, "clients off; call c1 put menu ramen via dev1; call c2 put menu tacos via dev2; 15s", "✗ ramen was acknowledged, but lost to a concurrent write.", "✓",
		},
		"a lost write under another key": {
			"quorum versions=lww", 4, "clients off; call c1 put menu ramen via dev1; call c2 put menu tacos via dev2; 15s; call c1 put cake lemon via dev3; 8s",
			"✗ ramen was acknowledged", "cake",
		},
		"a lost write beside a harmless fault": {
			"quorum versions=lww", 4, "clients off; call c1 put menu ramen via dev1; call c2 put menu tacos via dev2; 15s; crash dev3; 5s",
			"Fault: C crashed. Without the crash, that could have happened too.", "Cause",
		},
		"a lost write before a lost quorum": {
			"quorum versions=lww", 4, "clients off; call c1 put menu ramen via dev1; call c2 put menu tacos via dev2; 15s; crash dev3; crash dev2; 5s",
			"The cluster is blocked. Cause: ", "✗",
		},
		"a rule that is off beside a cause": {
			"paxos -quorum-of-votes", 62006, "clients off; call P1 propose mango; 2.6s; crash A2; crash A3; 10s", "Cause: A2 and A3 crashed. (Rule off: quorum-of-votes.)", "★",
		},
		"a sibling that is replaced elsewhere": {
			"quorum n=4 r=2 w=3", 4, "clients off; call c1 put menu ramen via dev1; call c2 put menu tacos via dev2; 15s; " +
				"partition dev1 dev2 c1; call c1 put menu gyoza via dev1; 4s", "gyoza and tacos are siblings", "ramen",
		},
		"a learner that has missed the votes": {"paxos", 5, "crash L1; 60s; restart L1; 5s", "but L1 has not learned the value.", "★"},
		"a request that a crash has ended":    {"paxos", 3, "4s; crash P2; 20s", "pear is chosen; P2's propose(fig) got no result.", "Cause"},
		"a retry that finds another value chosen": {
			"paxos", 3, "4s; crash P2; 20s; restart P2; call P2 propose fig; 30s", "P2's propose(fig) got no result, but returned pear when retried.", "succeeded",
		},
		"two crashes that read alike": {
			"quorum", 3, "clients off; crash dev3; call c1 put k oak via dev3; 3s; restart dev3; 20s; crash dev3; restart dev3; 2s",
			"Cause: C crashed and restarted (step 1). Other fault: C crashed and restarted.", "Faults",
		},
		"a lost committed entry": {
			"multi-paxos -persist-vote", 3, "clients off; 10s; call c1 put x oak via NEW; 2.3s; crash S1; crash S2; crash S3",
			"✗ x=oak was committed, but is lost.", "✓",
		},
		"a key without a quorum": {
			"quorum nodes=5", 3, "clients off; call c1 put door red via dev1; 10s; crash dev1; crash dev5; 2s",
			"door has no quorum. Cause: A and E crashed. Of the replicas of door, only D is up", "No request",
		},
		"a violation that needs no fault": {
			"paxos -adopt-highest-vote", 3, "clients off; crash L1; call P1 propose oak; 15s; call P2 propose elm; 15s",
			"Fault: L1 crashed. (Rule off: adopt-highest-vote.) Without the crash, that could have happened too.", "Cause",
		},
		"a request that fails twice": {
			"quorum", 3, "clients off; partition dev1 c1; call c1 get k via dev1; 15s; call c1 get k via dev2; 15s; heal",
			"c1's get(k) failed twice. Cause: A and c1 were cut off for a while. A gives up on c1's get, with 1 of the R = 2 replies that it needs.",
			"was lost",
		},
		"an error is an answer": {
			"quorum", 3, "clients off; partition dev1 c1; call c1 put k oak via dev1; 15s; heal", "c1's put(k, oak) got no result", "no answer",
		},
		"a read of an unacknowledged write": {
			"quorum w=3 r=1", 3, "clients off; crash dev3; call c1 put k oak via dev1; 15s; call c2 get k via dev1; 8s",
			"A later read returned oak.", "✓",
		},
		"a read that misses an unacknowledged write": {
			"quorum r=1", 3, "clients off; partition dev1 c1; call c1 put k oak via dev1; 15s; call c2 get k via dev2; 15s",
			"got no result", "later read",
		},
		"a reader that crashes": {
			"quorum", 3, "clients off; call c2 get k via dev1; 1s; crash c2; 15s",
			"c2's get(k) got no result. Cause: c2 crashed. c2 crashed, which ended its request.", "acknowledged",
		},
		"a retry after a takeover": {"multi-paxos", 3, "20s; crash S1; 22s", "Because of the crash, S2 took over.", "waiting"},
		"a harmless crash": {
			"paxos", 3, "clients off; crash A3; call P1 propose oak; 15s", "Fault: A3 crashed. The crash did not change the outcome.", "Cause",
		},
		"a missed write is a change": {
			"quorum", 3, "clients off; crash dev2; call c1 put k oak via dev1; 15s; restart dev2", "Because of the crash, oak is on only 2 of its 3 replicas.", "did not change",
		},
		"the system's words":      {"kafka", 5, "10s; crash R2; 15s; crash R3; 15s; crash R1; 20s", "The controller cannot reach R1", "authority"},
		"only writes are blocked": {"quorum w=3", 4, "12s; clients off; 12s; crash dev3", "No request failed. Fault: C crashed. New writes reach no quorum.", "✓"},
		"a retry":                 {"etcd", 2, "15s; crash S2; 35s; restart S2; 15s", "c1's unlock() got no result, but a later one succeeded.", "of "},
		"a lost lock":             {"etcd", 2, "12s; partition S2 c1; 60s", "✗ c1 wrongly believes that it holds the lock. Cause: S2 and c1 were cut off.", "✓"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := startClusterFor(t, c.config, c.seed, 0)
			disturb(t, s, c.lines)
			expectText(t, closeAndCheck(t, s), c.want, c.unwanted)
		})
	}
}

func TestHeadlineOfAGroupLeavesAStoredValueToTheFirstRowOfReasons(t *testing.T) {
	x := experiment{config: "quorum w=3", seed: 9, lines: "crash dev3; c1 put bag oak via dev1; play 15; c2 put hat elm via dev1; play 15"}
	s := x.perform(t)
	closeAndCheck(t, s)

	const width, rows = 76, 3
	c := Close(openAtEnd(t, s))
	expectText(t, c.Headline, "c1's put(bag, oak) and 1 more got no result.", "replicas")
	expectText(t, strings.Join(c.Lines(width, rows), " "), "oak reached 2 of 3 replicas.", "no result")
}

func TestOutagesLeaveARowForTheTakeover(t *testing.T) {
	testenv.NeedLong(t, "it records and replays a long run")
	s := startCluster(t, "multi-paxos", 3)
	disturb(t, s, "crash S1; crash S2; 60s; restart S2; 40s; crash S2; 60s; restart S2; 50s")
	_, c, _ := Animate(replayOf(t, recordingOf(t, s)), true)

	const width, rows = 76, 4 // in a window of 80×24
	got := c.Headline + "\n" + strings.Join(c.Lines(width, rows), "\n")
	if !strings.Contains(got, "was blocked for 120 s") || !strings.Contains(got, "took over") {
		t.Errorf("got the lines\n%s\nwant the outages and the new leader", got)
	}
}

func TestClosingDrawsTheClusterOfALogAndTheBallotsOfPaxos(t *testing.T) {
	s := startCluster(t, "raft", 3)
	disturb(t, s, "partition OLD; 25s; heal; 40s")
	if _, c, _ := Animate(replayOf(t, recordingOf(t, s)), true); c.Picture != nil || !strings.Contains(c.Text(), "did not have rice") {
		t.Errorf("got %q with the picture %v, want the discarded entry, and the cluster with its terms and clients", c.Text(), c.Picture)
	}

	_, got := animate(t, written(t, "", "call P1 propose pear\nyou crash A1\nyou crash A2\n"))
	expectText(t, got, "ballot 1.P1", "is chosen.")
}

func TestLogWithoutAFinishedRequestCloses(t *testing.T) {
	s := startClusterFor(t, "raft", 3, 0)
	disturb(t, s, "clients off; 20s")
	expectText(t, closeAndCheck(t, s), "No request has been made.", "Fault")
}

func TestOracleRejectsWhatItCannotConfirm(t *testing.T) {
	s := startCluster(t, "raft", 3)
	disturb(t, s, "crash S2; 5s; crash OLD; 30s")
	o := newOracle(s, conclude(s, 0, s.Timeline.Cursor(), nil))
	for _, sentence := range []string{
		"The entry was written again.", "Without the crash, fig would have been chosen.", "✓ No request failed.",
		"99 requests succeeded.", "S1 took over.", "The cluster is blocked.", "pear was committed, but is lost.", "c1's append(pear) failed.",
	} {
		if o.isTrue(sentence) {
			t.Errorf("the oracle accepts %q", sentence)
		}
	}
	for line, isTrue := range map[string]bool{
		"Cause: S1 crashed. Other fault: S2 crashed.": true, "Cause: S2 crashed. Other fault: S1 crashed.": false, "Fault: S1 crashed.": false,
	} {
		o.closing.faultLines = []string{line}
		if problems := o.checkFaults(); (problems == nil) != isTrue {
			t.Errorf("the oracle finds the problems %q in %q", problems, line)
		}
	}
}

func TestClosingNamesNoLeaderThatTheControllerHasReplaced(t *testing.T) {
	s := startCluster(t, "kafka", 3)
	disturb(t, s, "partition OLD")
	for s.Timeline.Cursor().State().Facts().Count("elected") == 0 {
		s.Forward()
	}
	expectText(t, closeAndCheck(t, s), "R2 reaches every replica", "R1 is")
}

// randomFault returns a line that a user may type in w, or "" to let the cluster be.
func randomFault(random *rand.Rand, w *engine.World) string {
	sys := w.System()
	servers := slices.DeleteFunc(slices.Clone(sys.Nodes()), func(n engine.NodeSpec) bool { return sys.Role(n.ID).Client })
	target := servers[random.IntN(len(servers))].ID
	if leader := recap.FindLeader(w); leader != "" && random.IntN(2) == 0 {
		target = leader
	}

	host := string(sys.HostOf(target))
	switch choice := random.IntN(6); {
	case !w.Up(target):
		return "restart " + host
	case len(w.Cuts()) > 0 && choice < 4:
		return "heal"
	case choice < 2:
		return "partition " + host
	case choice == 2:
		return "partition " + host + " " + string(sys.Nodes()[0].ID)
	case choice == 3 && random.IntN(2) == 0:
		return "crash " + host + " lose=disk"
	}
	return "crash " + host
}

func TestClosingAfterRandomFaultsIsTrue(t *testing.T) {
	configs := []string{
		"paxos", "paxos acceptors=5", "quorum", "quorum r=1 w=1", "quorum nodes=5 r=3 w=1", "quorum w=3", "quorum versions=lww", "riak", "cassandra",
		"raft", "raft servers=3 clients=2", "multi-paxos", "multi-paxos servers=5", "zab", "write-all", "pmmc", "journal",
		"etcd", "zookeeper", "kafka", "rabbitmq", "hdfs", "gfs",
	}
	for _, config := range testenv.PickRows(t, []string{"paxos", "raft servers=3 clients=2"}, configs) {
		for seed := range uint64(testenv.Pick(1, 25)) {
			t.Run(fmt.Sprint(config, " ", seed), func(t *testing.T) {
				t.Parallel()
				random, warmUp, pause := rand.New(rand.NewPCG(seed, 7)), 20*time.Second, 20_000
				if strings.HasPrefix(config, "paxos") { // it chooses within seconds
					warmUp, pause = time.Duration(random.IntN(4000))*time.Millisecond, 6000
				}

				s := startClusterFor(t, config, seed, warmUp)
				closing := ""
				for range 5 {
					s.Execute(randomFault(random, s.Timeline.Cursor().State())) // the protocol may refuse it
					s.Elapse(time.Duration(random.IntN(pause)) * time.Millisecond)
					closing = closeAndCheck(t, s)
					t.Log(closing)
				}
				if closing == "" {
					t.Error("the run has no closing")
				}
			})
		}
	}
}

func TestClosingOfALogLeadsWithItsLostEntries(t *testing.T) {
	s := startCluster(t, "kafka", 3)
	disturb(t, s, "crash R1 lose=disk; crash R2 lose=disk; crash R3 lose=disk; 5s")
	_, c, _ := Animate(replayOf(t, recordingOf(t, s)), true)
	expectText(t, c.Headline, "✗ pear and soup were committed, but are lost.", "blocked")
	expectText(t, c.Headline, "‘in the ISR means complete’ was violated.", "Fault")
	expectText(t, c.Text(), "R1 counts as in the ISR, but lacks", "was violated")
	expectText(t, c.Text(), "Cause: ", "Other fault")
}

func TestPageAndReplayOfALogHaveOneClosing(t *testing.T) {
	testenv.NeedLong(t, "it draws the page of a long run")
	s := startCluster(t, "raft", 3)
	disturb(t, s, "partition OLD; 25s; heal; 10s")
	closing := closeAndCheck(t, s)
	page, _ := tell(t, recordingOf(t, s), "0", Options{})

	first, last := readCard(page.Cards[0]), readCard(page.Cards[len(page.Cards)-1])
	if last != closing || first != titleEnding+": "+closing {
		t.Errorf("the page opens with %q and closes with %q, want %q in both", first, last, closing)
	}

	list := formatLines(page)
	for _, want := range []string{"S4 becomes the leader", "append(rice) via S1 ends", "It succeeds when retried."} {
		if strings.Count(list, want) != 1 {
			t.Errorf("got the list\n%s\nwant %q in it once", list, want)
		}
	}
}

func TestRequestIsCountedAndListedOnceWithItsRetries(t *testing.T) {
	const refused = "you call c1 get k via dev3\ndrop c1>dev3\nfire c1 timeout\n"
	s := writtenFor(t, "quorum", "", "you crash dev3\n"+strings.Repeat(refused, 3)+"you call c1 get k via dev1\nuntil flight() == 0\n"+
		"you call c2 put k oak via dev3\ndrop c2>dev3\nfire c2 timeout\n")
	_, closing := animate(t, s)
	expectText(t, closing, "c1's get(k) failed, but succeeded when retried. oak is on no replica. 1 request succeeded.", "and 1 more")

	page, _ := tell(t, s, "0", Options{})
	if list := formatLines(page); strings.Count(list, "fails") != 1 || !strings.Contains(list, "It succeeds when retried.") {
		t.Errorf("got the list\n%s\nwant one line for the get and its retries", list)
	}
}

func TestEveryProtocolCloses(t *testing.T) {
	for _, p := range testenv.Sample(t, presets.Protocols(), 4) {
		if p.Outside {
			continue
		}
		t.Run(p.Name, func(t *testing.T) {
			t.Parallel()
			s := startCluster(t, p.Name, 3)
			nodes := s.Timeline.Cursor().State().System().Hosts()
			disturb(t, s, "partition "+string(nodes[len(nodes)-1])+"; 10s")
			_, c, err := Animate(replayOf(t, recordingOf(t, s)), true)
			if err != nil || c == nil || c.Headline == "" {
				t.Fatalf("got the closing %v and the error %v, want a headline", c, err)
			}
			if strings.Contains(c.Text(), c.Headline) {
				t.Errorf("got %q and %q, want the headline once", c.Headline, c.Text())
			}
		})
	}
}

func TestGIFWithoutAClosingEndsOnItsLastStep(t *testing.T) {
	s := startCluster(t, "raft", 3)
	disturb(t, s, "crash OLD; 70s")
	steps := replayOf(t, recordingOf(t, s)).ForGIF(0, pace.StepRange{}).Steps()

	isNotice := func(step *pace.Step) bool { return strings.HasPrefix(pace.CaptionText(step.Caption), "Skipped ") }
	if last := steps[len(steps)-1]; !slices.ContainsFunc(steps, isNotice) || isNotice(last) || last.Length() == 0 {
		t.Errorf("the last step has the caption %q for %v, want it shown, after a notice", pace.CaptionText(last.Caption), last.Length())
	}
}

func TestVerdictOnAStoreTellsOfALaterRetry(t *testing.T) {
	testenv.NeedLong(t, "it records and replays a long run")
	s := startCluster(t, "riak", 3)
	disturb(t, s, "crash dev5; 30s")
	expectText(t, closeAndCheck(t, s), "c2's get(lunch) needed a retry.", "waiting")
}

func TestPictureOfAStaleReadIsAboutThatRead(t *testing.T) {
	testenv.NeedLong(t, "it records and replays a long run")
	s := startClusterFor(t, "riak", 51100, 0)
	disturb(t, s, "10s; partition dev1 dev2 c1; 25s; heal; 20s")
	_, got := animate(t, recordingOf(t, s))
	expectText(t, got, "c1's read quorum and kiwi's write quorum share no node.", "c2's read quorum")
}

func TestPageOfABlockedLogGivesTheReasonOnce(t *testing.T) {
	testenv.NeedLong(t, "it records and replays a long run")
	s := startCluster(t, "multi-paxos", 3)
	disturb(t, s, "clients off; 12s; crash S2; crash S3; call c1 put x fig9 via S1; 2s")
	page, _ := tell(t, recordingOf(t, s), "0", Options{})

	last := page.Cards[len(page.Cards)-1]
	if got := fmt.Sprint(last.Text, last.Outcomes); strings.Count(got, "Only S1 is up") != 1 {
		t.Errorf("got the closing %q, want the reason once", got)
	}
}

func TestLeaderThatCannotCommitIsNotSaidToHaveRecovered(t *testing.T) {
	s := startCluster(t, "raft", 3)
	disturb(t, s, "crash OLD; 30s; partition NEW; 1s")
	expectText(t, closeAndCheck(t, s), "but cannot commit", "✓")
}

func TestClosingTellsOfABlockageThatOnlyTheStatusHas(t *testing.T) {
	s := startCluster(t, "pmmc", 3)
	disturb(t, s, "crash A1; crash A2; 20s")
	_, closing := animate(t, recordingOf(t, s))
	expectText(t, closing, "The cluster is blocked. Cause: A1 and A2 crashed.", "✓")
}

func TestClientWhoseUnlockGotNoAnswerIsNotMistaken(t *testing.T) {
	s, random := startCluster(t, "etcd", 6), rand.New(rand.NewPCG(6, 7))
	for range 2 {
		s.Execute(randomFault(random, s.Timeline.Cursor().State()))
		s.Elapse(time.Duration(random.IntN(20_000)) * time.Millisecond)
	}
	for s.Timeline.Cursor().State().History().Pending("c2") != nil {
		s.Forward()
	}
	if holders := listHolders(s.Timeline.Cursor().State()); !slices.Contains(holders, "c2") {
		t.Fatalf("the holders are %v, want c2 among them", holders)
	}
	expectText(t, closeAndCheck(t, s), "c2's unlock() got no result", "wrongly")
}
