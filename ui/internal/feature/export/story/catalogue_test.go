package story

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/session"
	"synod/ui/internal/session/command"
	"synod/ui/internal/session/whatif"
)

// This file is a catalogue of experiments that teachers do, each with the point that a teacher would make first. The points
// are model-labelled. The test judges which finding leads, and not its wording; the oracle judges whether that is true.
// A complaint about the order of a summary becomes an entry here before it is cured.

// experiment is an entry of the catalogue.
type experiment struct {
	name, config string
	seed         uint64
	lines        string // as typed in plain mode; the automatic clients are off until "clients on"
	first        recap.Kind
	value        string // that the point is about; may be empty
	reason       string // the ID of a rule that explains the point, and that both summaries quote; may be empty
	says         string // words without which the closing would miss the point, and that it has only once; may be empty
	bothSay      string // the same for both summaries
}

var catalogue = []experiment{
	{
		name: "one acceptor crashes", config: "paxos", seed: 1,
		lines: "crash A3; P1 propose pear; play 12",
		first: recap.Success,
	},
	{
		name: "two acceptors crash", config: "paxos", seed: 1,
		lines: "crash A2; crash A3; P1 propose pear; play 20",
		first: recap.Blocked,
	},
	{
		name: "the proposer crashes after one vote", config: "paxos", seed: 1,
		lines: "P1 propose pear; step 7; drop P1>A2 accept; drop P1>A3 accept; crash P1; play 2; crash A1; P2 propose fig; play 15",
		first: recap.OtherChoice, value: "fig",
	},
	{
		name: "a partition hands the choice to the other proposer", config: "paxos", seed: 1,
		lines: "partition P1 A1; P1 propose pear; play 6; P2 propose fig; play 10; heal; play 30",
		first: recap.OtherChoice, value: "fig",
	},
	{
		name: "an acceptor loses its disk", config: "paxos", seed: 1,
		lines: "crash A3; P1 propose pear; play 8; crash A2 lose=disk; restart A2; restart A3; crash A1; " +
			"P2 propose fig; play 15; play 8",
		first: recap.Violation,
	},
	{
		name: "the leader crashes between two puts", config: "multi-paxos", seed: 1,
		lines: "play 14; c1 put x pear; play 8; crash S1; c1 put x fig; play 60",
		first: recap.Success,
	},
	{
		name: "one key is written on both sides of a partition", config: "multi-paxos", seed: 1,
		lines: "play 8; partition S1 c1 | S2 S3 c2; c1 put y stale via S1; play 25; c2 put y fresh; play 15; heal; play 25",
		first: recap.OtherEnd, value: "stale",
	},
	{
		name: "both followers crash", config: "multi-paxos", seed: 1,
		lines: "play 14; crash S2; crash S3; c1 put x pear; play 30",
		first: recap.Blocked,
	},
	{
		name: "a server can send but not receive", config: "multi-paxos", seed: 2,
		lines: "play 14; cut S1>S3; cut S2>S3; play 20; c1 put x pear; play 60",
		first: recap.Stalled,
	},
	{
		name: "one replica crashes", config: "quorum", seed: 1,
		lines: "crash dev3; c1 put cart milk; play 12; c2 get cart; play 12",
		first: recap.Success,
	},
	{
		name: "two replicas crash during a put, and come back", config: "quorum", seed: 1,
		lines: "crash dev2; crash dev3; c1 put shelf ivy via dev1; play 12; restart dev2; restart dev3; c2 get shelf via dev1; play 12",
		first: recap.Failed, value: "ivy",
	},
	{
		name: "R = W = 1 across a partition", config: "quorum r=1 w=1", seed: 1,
		lines: "c1 put lunch soup; play 8; partition dev3 c2; c1 put lunch tea via dev1; play 10; c2 get lunch via dev3; play 10",
		first: recap.Violation,
	},
	{
		name: "both sides of a partition write, with W = 1", config: "quorum w=1 r=1", seed: 1,
		lines: "partition dev1 c1; c1 put cart milk via dev1; play 10; c2 put cart eggs via dev2; play 10; heal; " +
			"c1 get cart via dev2 at ALL; play 12",
		first: recap.Siblings,
	},
	{
		name: "the coordinator of a get crashes", config: "quorum", seed: 1,
		lines: "c1 put cart milk; play 8; c2 get cart via dev2; step 1; crash dev2; play 20",
		first: recap.Failed,
	},
	{
		name: "the answer to a put is dropped", config: "quorum", seed: 1,
		lines: "c1 put cart milk via dev1; step 4; drop dev1>c1; play 20; c2 get cart; play 8",
		first: recap.Failed, value: "milk",
	},
	{
		name: "Raft's leader crashes", config: "raft", seed: 1,
		lines: "play 14; c1 append pear; play 10; crash S3; play 30; c1 append fig; play 30",
		first: recap.Success,
	},
	{
		name: "Raft's leader is cut off with its client", config: "raft", seed: 1,
		lines: "play 14; c1 append pear; play 10; partition S3 c1; c1 append fig via S3; play 40; heal; play 30",
		first: recap.Failed, value: "fig",
	},
	{
		name: "etcd's leader is cut off, and a client reads on its side", config: "etcd", seed: 1,
		lines: "play 25; c1 put x old; play 10; partition S1 c2; play 30; c1 put x new; play 25; c2 get x via S1; play 25",
		first: recap.Failed,
	},
	{
		name: "Kafka's leader crashes with acks=1", config: "kafka -wait-for-all", seed: 1,
		lines: "play 6; cut R1>R2; cut R1>R3; c1 append pear; play 5; play 3; crash R1; play 30; heal; restart R1; play 20",
		first: recap.Violation, says: "pear was acknowledged",
	},
	{
		name: "the holder of a ZooKeeper lock is cut off", config: "zookeeper", seed: 1,
		lines: "play 20; c1 lock door; play 15; c2 lock door; play 8; partition c1; play 70",
		first: recap.FalseLock,
	},
	{
		name: "GFS's answer is lost, and the client appends again", config: "gfs", seed: 1,
		lines: "play 6; c1 append rice; play 1; step 12; cut CS1>c1; play 30; heal; c1 append rice; play 20",
		first: recap.Duplicate,
	},
	{
		name: "Cassandra loses a replica at QUORUM", config: "cassandra", seed: 1,
		lines: "crash dev3; c1 put cart milk via dev1 at QUORUM; play 15; c2 get cart via dev1 at QUORUM; play 15",
		first: recap.Success,
	},
	{
		name: "Raft's leader is cut off, and its client appends twice", config: "raft", seed: 1,
		lines: "play 14; c1 append pear; play 10; partition S3 c1; c1 append fig via S3; play 12; " +
			"c1 append tea via S3; play 30; heal; play 30",
		first: recap.Failed, value: "fig",
	},
	{
		name: "a majority is down for a while", config: "multi-paxos", seed: 1,
		lines: "play 14; crash S2; crash S3; c1 put x pear; play 30; restart S2; play 40",
		first: recap.Success,
	},
	{
		name: "a Prepare is delayed", config: "paxos", seed: 2,
		lines: "P1 propose pear; delay P1>A2 prepare; play 15",
		first: recap.Success,
	},
	{
		name: "both of ZooKeeper's COMMITs are delayed", config: "zookeeper", seed: 1,
		lines: "play 20; c1 lock door; step 4; delay p1>p2 commit; delay p1>p3 commit; play 5; " +
			"c1 unlock; play 25",
		first: recap.Waiting,
	},
	{
		name: "the holder of a ZooKeeper lock crashes", config: "zookeeper", seed: 1,
		lines: "play 20; c1 lock door; play 15; c2 lock door; play 8; crash c1; play 70",
		first: recap.Handover, value: "c1",
	},
	{
		name: "the holder of an etcd lock crashes before another asks", config: "etcd", seed: 1,
		lines: "play 15; c1 lock door; play 15; crash c1; c2 lock door; play 40",
		first: recap.Handover, value: "c1",
	},
	{
		name: "Kafka's leader crashes between two appends", config: "kafka", seed: 1,
		lines: "play 6; c1 append pear; play 8; crash R1; play 30; c1 append fig; play 30",
		first: recap.Success,
	},
	{
		name: "a replica of Riak crashes while automatic clients make siblings", config: "riak", seed: 3,
		lines: "clients on; play 20; crash dev2; play 40",
		first: recap.Success,
	},
	{
		name: "both sides of a partition write, and the last writer wins", config: "quorum versions=lww r=1 w=1", seed: 1,
		lines: "partition dev3 c2; c1 put cart milk via dev1; c2 put cart eggs via dev3; play 12; heal; " +
			"c1 get cart at ALL; play 10",
		first: recap.Overwritten, value: "milk",
	},
	{
		name: "a request has failed before the crash", config: "raft", seed: 1,
		lines: "play 14; c1 append pear via S1; play 5; crash S2; c1 append fig via S3; play 10",
		first: recap.Success,
	},
	{
		name: "a member of etcd that is cut off answers a peek", config: "etcd", seed: 3,
		lines: "play 25; c1 put k oak; play 10; partition S3 c2; c1 put k elm via S2; play 10; c2 peek k via S3; play 8",
		first: recap.StaleRead,
	},
	{
		name: "a member of etcd answers a peek while the put is open", config: "etcd", seed: 3,
		lines: "play 25; c1 put k oak; play 10; partition S3 c2; c1 put k elm via S2; c2 peek k via S3; play 10",
		first: recap.Success,
	},
	{
		name: "a follower of Zab that lags answers a read", config: "zab clients=2", seed: 1,
		lines: "play 25; c1 write oak; play 15; c1 write elm via p1; step 1; delay p1>p2 proposal; play 4; c2 read via p2; play 3",
		first: recap.Violation,
	},
	{
		name: "a consumer of RabbitMQ crashes before its ack", config: "rabbitmq", seed: 1,
		lines: "play 25; c1 publish job; play 10; c2 consume; play 10; crash c2; play 60; c3 consume; play 15",
		first: recap.Redelivery, value: "job", reason: "consumer-gone",
	},
	{
		name: "the answers to an add are lost for a while", config: "multi-paxos", seed: 1,
		lines: "play 14; cut S1>c1; c1 add n 5; play 40; heal; play 25; c2 get n; play 15",
		first: recap.Success, reason: "executed-before",
	},
	{
		name: "a datanode in the pipeline crashes", config: "hdfs", seed: 1,
		lines: "play 6; c1 append oak; play 12; crash DN2; c1 append elm; play 60; c2 read; play 10",
		first: recap.Success, reason: "recruit",
	},
	{
		name: "a follower of Kafka crashes", config: "kafka", seed: 1,
		lines: "play 6; crash R3; c1 append oak; play 50; c2 read; play 10",
		first: recap.Success, reason: "lose-member",
	},
	{
		name: "the only copy is lost, and a read misses it", config: "quorum r=1 w=1", seed: 1,
		lines: "partition dev1 c1; c1 put k oak via dev1; play 10; crash dev1 lose=disk; restart dev1; heal; c2 get k at ALL; play 12",
		first: recap.Violation, value: "ACK-DURABLE", says: "was acknowledged",
	},
	{
		name: "a read goes through a replica that has missed the write", config: "quorum", seed: 1,
		lines: "c1 put k oak; play 10; crash dev3; c1 put k elm via dev1; play 15; restart dev3; c2 get k via dev3; play 15",
		first: recap.Success, reason: "repaired",
	},
	{
		name: "a follower of Raft comes back from a partition", config: "raft", seed: 1,
		lines: "play 14; c1 append oak; play 10; partition S2; play 40; heal; play 30; c1 append elm; play 30",
		first: recap.Deposed, value: "S2",
	},
	{
		name: "an add is resent, and exactly-once is off", config: "multi-paxos -exactly-once", seed: 1,
		lines: "play 14; cut S1>c1; c1 add n 5; play 40; heal; play 25; c2 get n; play 15",
		first: recap.Violation, value: "EXACTLY-ONCE", says: "c1's add(n, 5) took effect",
	},
	{
		name: "a proposer hears from no majority for a while", config: "paxos", seed: 36,
		lines: "cut A1>P1; cut A2>P1; P1 propose owl; play 25; heal; play 30",
		first: recap.Success, says: "owl is chosen, but P1 timed out",
	},
	{
		name: "both sides of a partition write to Cassandra at ONE", config: "cassandra", seed: 9,
		lines: "partition dev4 c1; c1 put seat amy via dev4 at ONE; c2 put seat bob via dev2 at ONE; play 20; heal; play 20; " +
			"c1 get seat via dev4 at ALL; play 15",
		first: recap.Overwritten, value: "amy",
	},
	{
		name: "one of the two Raft servers with a committed entry is wiped", config: "raft servers=3", seed: 1,
		lines: "play 14; partition S1; c1 append oak via S3; play 10; assume S2 wiped; restart S2; crash S3; heal; play 40",
		first: recap.Violation, value: "ACK-DURABLE", says: "a lost write",
	},
	{
		name: "a consumer's ack is dropped, and many requests follow", config: "rabbitmq", seed: 41,
		lines: "clients on; play 14; drop c3>S1; play 40",
		first: recap.Redelivery, value: "rice",
	},
	{
		name: "RabbitMQ's leader crashes before a message is consumed", config: "rabbitmq", seed: 1,
		lines: "play 25; c1 publish job; play 10; crash S3; play 40; c2 consume; play 15; c2 ack; play 10",
		first: recap.Success, says: "job was delivered to c2",
	},
	{
		name: "a fast clock lets a write beat a later one", config: "cassandra", seed: 324,
		lines: "clock dev1 +600; c1 put cart milk via dev1; play 10; c2 put cart eggs via dev3; play 10; c2 get cart via dev3; play 10",
		first: recap.Violation, value: "ACK-DURABLE", says: "eggs lost to an earlier write with a higher timestamp",
	},
	{
		name: "Cassandra fails at QUORUM, and succeeds at ONE", config: "cassandra", seed: 325,
		lines: "crash dev3; crash dev5; c1 put cart milk via dev1; play 15; c1 put cart eggs via dev1 at ONE; play 10; " +
			"c2 get cart via dev1 at ONE; play 10",
		first: recap.Failed, value: "milk", says: "via A, B or D, assuming writes at ONE and reads at ONE.",
	},
	{
		name: "the holder of an etcd lock crashes during a put", config: "etcd", seed: 328,
		lines: "clients on; play 13; crash c1; play 50",
		first: recap.Handover, value: "c1", bothSay: "c1's lease expires",
	},
	{
		name: "Kafka's leader crashes during an append", config: "kafka", seed: 327,
		lines: "clients on; play 12; crash R1; play 40",
		first: recap.Retried, bothSay: "R2 has every committed entry",
	},
	{
		name: "a proposer adopts the value of one that has crashed", config: "paxos", seed: 1,
		lines: "P1 propose pear; step 7; drop P1>A2 accept; drop P1>A3 accept; crash P1; play 2; crash A3; P2 propose fig; play 15",
		first: recap.Failed, value: "pear", bothSay: "P2 adopted it",
	},
}

// perform returns a session in which the user has done the experiment.
func (x experiment) perform(t *testing.T) *session.Session {
	t.Helper()
	s := startClusterFor(t, x.config, x.seed, 0)
	s.Sim.Clients = false
	for line := range strings.SplitSeq(x.lines, "; ") {
		switch word, argument, _ := strings.Cut(line, " "); word {
		case "clients":
			s.Sim.Clients = argument == "on"
		case "step":
			for range command.ParseCount(argument) {
				s.Forward()
			}
		case "play":
			for range command.ParseDuration(argument) / sim.Tick {
				s.Elapse(sim.Tick)
			}
		default:
			parsed := command.Parse(line, s, command.Plain)
			if _, problem := s.Execute(parsed.Line); problem != "" || parsed.Line == "" {
				t.Fatalf("%s: %s", line, cmp.Or(problem, parsed.Problem))
			}
		}
	}
	return s
}

// openAtEnd returns a replay of what a session has recorded, at its last step.
func openAtEnd(t *testing.T, s *session.Session) *session.Session {
	t.Helper()
	replay, err := session.Open(recordingOf(t, s), presets.Protocols())
	if err != nil {
		t.Fatal(err)
	}
	for replay.Begin(); replay.NextUnrevealedMove() != nil; {
		replay.FollowScript()
	}
	return replay
}

func TestFirstPointLeads(t *testing.T) {
	for _, x := range catalogue {
		t.Run(x.name, func(t *testing.T) {
			t.Parallel()
			s := x.perform(t)
			replay := openAtEnd(t, s)
			comparison, closing := s.Inquiry.CompareWithoutFaults(), Close(replay)

			x.expectLead(t, "B", comparison.Headline, comparison.Lead)
			x.expectLead(t, "the closing", closing.Headline, closing.Lead)
			x.expectReason(t, replay, comparison.Reason, closing.Text())
			if whole := joinSentences(closing.Headline, closing.Text()); x.says != "" && strings.Count(whole, x.says) != 1 {
				t.Errorf("got the closing %q, want %q in it once", whole, x.says)
			}
			for _, text := range []string{comparison.Reason, closing.Text()} {
				if x.bothSay != "" && strings.Count(text, x.bothSay) != 1 {
					t.Errorf("got %q, want %q in it once", text, x.bothSay)
				}
			}
			t.Logf("B: %s %s\nclosing: %s %s", comparison.Headline, comparison.Reason, closing.Headline, closing.Text())
			if testenv.Pick(false, true) {
				newOracle(replay, closing).check(t)
			}
		})
	}
}

// expectLead checks that a summary leads with the experiment's first point, and that its first sentence states that.
func (x experiment) expectLead(t *testing.T, summary, headline string, lead recap.Statement) {
	t.Helper()
	f := lead.Findings[0]
	if f.Kind != x.first || (x.value != "" && x.value != f.Write.Value && x.value != f.Subject) {
		t.Errorf("%s leads with the kind %d in %q, want %d about %q", summary, f.Kind, headline, x.first, x.value)
	}
	if first, _ := prose.CutSentence(headline); !strings.Contains(strings.ToLower(first), strings.ToLower(lead.Clause)) {
		t.Errorf("%s has the headline %q, want %q in its first sentence", summary, headline, lead.Clause)
	}
}

// expectReason checks that summaries quote the first step of a run that has applied the experiment's rule, if it names one.
func (x experiment) expectReason(t *testing.T, run *session.Session, summaries ...string) {
	t.Helper()
	if x.reason == "" {
		return
	}

	steps := run.Timeline.Cursor().Line()[1:]
	i := slices.IndexFunc(steps, func(p *timeline.Point) bool {
		return slices.ContainsFunc(p.Explain().Whys, func(why engine.Why) bool { return why.Rule == x.reason })
	})
	for _, text := range summaries {
		if i < 0 || !strings.Contains(text, fmt.Sprintf("(step %d)", steps[i].Step)) {
			t.Errorf("got %q, want it to quote the step that applies the rule %s", text, x.reason)
		}
	}
}

func TestOracleRejectsAWrongOverwriterAndAnUnnamedLevel(t *testing.T) {
	for name, falsehood := range map[string]string{
		"a fast clock lets a write beat a later one":                "eggs was acknowledged, but lost to a concurrent write.",
		"both sides of a partition write, and the last writer wins": "milk lost to an earlier write with a higher timestamp.",
		"Cassandra fails at QUORUM, and succeeds at ONE":            "New requests for cart can reach a quorum via A, B or D.",
	} {
		s := catalogue[slices.IndexFunc(catalogue, func(x experiment) bool { return x.name == name })].perform(t)
		o := newOracle(s, conclude(s, 0, s.Timeline.Cursor(), nil))
		o.check(t)
		if o.isTrue(falsehood) {
			t.Errorf("%s: the oracle accepts %q", name, falsehood)
		}
	}
}

func TestComparisonOfAQueueLeadsWithTheDelivery(t *testing.T) {
	x := experiment{config: "rabbitmq", seed: 1, lines: "play 25; c1 publish job; play 10; crash S1; play 5; c2 consume; play 15"}
	expectText(t, x.perform(t).Inquiry.CompareWithoutFaults().Headline, "Either way, job was delivered to c2.", "changed no answer")
}

func TestRequestThatTimesOutAtACutServerGetsItsReason(t *testing.T) {
	for want, x := range map[string]experiment{
		"R1 was cut off from c1":         {config: "kafka", seed: 1, lines: "play 6; cut R1>c1; c1 append oak; play 30"},
		"p3 was cut off from the leader": {config: "zab", seed: 1, lines: "play 25; partition p3 c1; c1 write elm via p3; play 50; heal; play 30"},
	} {
		expectText(t, closeAndCheck(t, x.perform(t)), want, "✓")
	}
}

func TestPreVoteKeepsTheLeader(t *testing.T) {
	x := experiment{config: "raft pre-vote=true", seed: 1, lines: "play 14; partition S2; play 40; heal; play 30; c1 append elm; play 30"}
	expectText(t, closeAndCheck(t, x.perform(t)), "has remained the leader", "took over")
}

func TestClosingOfASuccessLeadsWithTheUsersRead(t *testing.T) {
	for config, lines := range map[string]string{
		"quorum": "c1 put k oak; play 8; crash dev3; c1 put k elm via dev1; play 10; restart dev3; c2 get k via dev3; play 12",
		"etcd":   "play 25; c1 put k elm; play 8; crash S1; play 65; c2 get k; play 20",
	} {
		closing := Close(openAtEnd(t, experiment{config: config, seed: 1, lines: lines}.perform(t)))
		expectText(t, closing.Headline, "✓ c2's get(k) returned elm", "failed")
	}
}

func TestClosingNamesEveryRecordThatAReadHasReturned(t *testing.T) {
	x := experiment{config: "kafka", seed: 1, lines: "play 5; c1 append oak; play 10; crash R3; c1 append elm; play 40; c2 read; play 10"}
	expectText(t, closeAndCheck(t, x.perform(t)), "c2's read() returned oak and elm.", "returned elm")
}

func TestClusterThatServesReadsIsBlockedOnlyForWrites(t *testing.T) {
	const withoutMaster = "play 5; c1 append oak; play 15; crash master; play 70; c1 append elm; play 30"
	for _, c := range []struct{ config, lines, want string }{
		{"gfs", withoutMaster, "is blocked."},
		{"gfs", withoutMaster + "; c2 read; play 10", "is blocked for writes."},
		{"gfs", withoutMaster + "; c2 read; play 10; crash CS1; crash CS2; crash CS3", "is blocked."},
		{"etcd", "play 15; c1 put x oak; play 10; crash S1; crash S2; c1 get x via S3; play 20; c2 peek x via S3; play 4", "is blocked."},
	} {
		expectText(t, closeAndCheck(t, experiment{config: c.config, seed: 1, lines: c.lines}.perform(t)), c.want, "✓")
	}
}

func TestCrashOfAClientNeedsNoQuorumAsItsReason(t *testing.T) {
	x := experiment{config: "zookeeper", seed: 1, lines: "play 20; c1 lock door; play 15; c2 lock door; play 8; crash c1; play 70"}
	expectText(t, closeAndCheck(t, x.perform(t)), "got the lock", "majority")
}

func TestHandoffThatReplicasIgnoreIsNoCopy(t *testing.T) {
	x := experiment{config: "cassandra", seed: 9, lines: "partition dev4 c1; c1 put seat amy via dev4 at ONE; play 10; " +
		"c2 put seat bob via dev2 at ONE; play 10; heal; play 20; c1 get seat via dev4 at ALL; play 15"}
	end := x.perform(t).Timeline.Cursor()
	expectText(t, recap.TraceWrite(end, end.State().History().Ops()[0]).Predicate, "then overwritten", "handoff")
}

func TestQuorumOfAnotherProposerExplainsNoTolerance(t *testing.T) {
	x := experiment{config: "paxos", seed: 14, lines: "P1 propose pear; step 6; delay P1>A1 accept; delay P1>A2 accept; delay P1>A3 accept; " +
		"P2 propose fig; play 8; delay P1>A1 accept; delay P1>A2 accept; delay P1>A3 accept; play 15"}
	closing := Close(openAtEnd(t, x.perform(t)))
	expectText(t, joinSentences(closing.Headline, closing.Text()), "fig is chosen", "a quorum without")
}

func TestOnlyEnoughNodesAreCalledAQuorum(t *testing.T) {
	const (
		appends = "play 20; crash %[1]s; c1 append oak; play 60; restart %[1]s; play 30"
		puts    = "play 20; crash %[1]s; c1 put bag tea; play 40; restart %[1]s; play 15"
		propose = "crash %[1]s; P1 propose pear; play 15; restart %[1]s; play 5"
	)
	for _, c := range []struct{ config, lines, node, want string }{
		{"kafka", appends, "R2", ""},
		{"hdfs", appends, "DN2", ""},
		{"gfs", appends, "CS2", ""},
		{"write-all steady=true", appends, "R2", ""},
		{"write-all steady=true members=4 copies=4", appends, "R2", ""},
		{"raft servers=4", "clients on; " + appends, "S2", "were a quorum without S2."},
		{"zab -wait-for-quorum", "play 25; crash %[1]s; c1 write oak via p1; play 15; restart %[1]s; play 30", "p3", ""},
		{"multi-paxos servers=4", puts, "S4", "S1, S2 and S3 were a quorum without S4."},
		{"paxos acceptors=4", propose, "A4", "A1, A2 and A3 were a quorum without A4."},
		{"paxos acceptors=4 quorum1=3 quorum2=2", propose, "A4", "were a quorum without A4."},
		{"quorum", puts, "dev3", "were a quorum without"},
		{"quorum w=1", puts, "dev3", "was enough without C."},
		{"riak nodes=3", "crash %[1]s; c1 put bag tea; play 10; restart %[1]s; play 15", "dev2", "counted twice, once as a fallback, so"},
	} {
		t.Run(c.config, func(t *testing.T) {
			t.Parallel()
			s := experiment{config: c.config, seed: 9, lines: fmt.Sprintf(c.lines, c.node)}.perform(t)
			closing, reason := closeAndCheck(t, s), s.Inquiry.CompareWithoutFaults().Reason
			if got := quorumWithout.FindString(reason); !strings.Contains(got, c.want) || (c.want == "" && strings.Contains(reason+closing, "quorum")) {
				t.Errorf("got the reason %q and the closing %q, want %q about a quorum", reason, closing, c.want)
			}
		})
	}
}

func TestHeadlineNamesTheLevelThatIsBlocked(t *testing.T) {
	const lines = "c1 put cart milk at ALL; play 9; c2 get cart at ALL; play 9; crash dev1; play 3"
	for _, c := range []struct{ config, lines, want string }{
		{"cassandra", lines, "cart has no quorum for writes at ALL and reads at ALL."},
		{"cassandra nodes=3", lines, "is blocked for writes at ALL and reads at ALL."},
		{"cassandra nodes=3", lines + "; restart dev1; play 3", "some requests had no quorum for 3 s."},
	} {
		s := experiment{config: c.config, seed: 9, lines: c.lines}.perform(t)
		closeAndCheck(t, s)
		expectText(t, strings.Replace(Close(openAtEnd(t, s)).Headline, "Some", "some", 1), c.want, "was blocked")
		expectText(t, s.Inquiry.CompareWithoutFaults().Headline, c.want, "was blocked")
	}
}

func TestReasonIsAboutWhatTheFaultsChanged(t *testing.T) {
	for _, c := range []struct {
		experiment
		want string // a pattern
	}{
		{
			experiment{config: "paxos acceptors=4", seed: 914, lines: "clients on; play 1; crash A1; crash A3; play 10; restart A1; play 15"},
			`^At step \d+ the reason was “Only A2 and A4 are up[^”]+”\.$`,
		},
		{
			experiment{config: "paxos", seed: 1, lines: "crash A1; crash A3; P1 propose pear; play 10; crash P1; restart A1; P2 propose fig; play 15"},
			`No acceptor accepted pear\. The cluster was blocked for \d+ s\. At step .+Only A2 is up`,
		},
		{
			experiment{config: "paxos", seed: 1, lines: "P1 propose pear; play 10; crash A1; P2 propose fig; play 15"},
			`^A2 and A3 are up, which is a quorum\. A promise reported a vote for pear`,
		},
	} {
		if got := c.perform(t).Inquiry.CompareWithoutFaults().Reason; !regexp.MustCompile(c.want).MatchString(got) {
			t.Errorf("%s: got the reason %q, want it to match %q", c.lines, got, c.want)
		}
	}
}

func TestLedgerListsAReadBeforeTheWriteThatExplainsIt(t *testing.T) {
	x := experiment{config: "cassandra nodes=6", seed: 701, lines: "c1 put bag anchovy at ALL; play 9; crash dev4 lose=disk; " +
		"c2 put hat chutney at ALL; play 15; c1 put bag dumpling at ONE; play 9; restart dev4; c2 put bag endive at ALL; play 15; " +
		"c2 get bag via dev6 at ALL; play 15"}
	c := x.perform(t).Inquiry.CompareWithoutFaults()
	rows := c.LedgerAt(len(c.Steps) - 1).Rows
	if !slices.ContainsFunc(rows, func(r whatif.LedgerRow) bool { return r.Cells[1].Answer == "→ dumpling" }) {
		t.Errorf("got the rows %v, want one for the read that returns dumpling", rows)
	}
}
