package whatif_test

import (
	"maps"
	"slices"
	"strings"
	"testing"

	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate/recap"
)

// wordLine returns the clauses for all findings of a line but its durations.
func wordLine(line []*timeline.Point) string {
	s := recap.Summarize(line, "")
	findings := slices.DeleteFunc(s.Findings, func(f recap.Finding) bool { return f.Kind == recap.Duration })
	return prose.JoinFunc(s.DescribeFindings(findings), "; ", func(st recap.Statement) string { return st.Clause })
}

func TestSummaryOfAPartCountsOnlyWhatEndsThere(t *testing.T) {
	s := play(t, "quorum", 1)
	s.Sim.Clients = false
	do(t, s, "crash B; crash C; call c1 put k oak via A; 20s; restart B; restart C; 1s")
	repaired := s.Timeline.Cursor().Step
	do(t, s, "call c1 put m elm via A; 9s; crash A; call c2 get m via A; 20s")
	line := s.Timeline.Cursor().Line()

	const whole = "c1's put(k, oak) and 1 more did not succeed, but oak reached 1 of 3 replicas; the cluster was blocked for 20 s"
	const part = "c2's get(m) failed"
	if got := wordLine(line); got != whole {
		t.Errorf("the whole run: got %q, want %q", got, whole)
	}
	if got := wordLine(line[repaired:]); got != part {
		t.Errorf("from step %d: got %q, want %q", repaired, got, part)
	}
	if got := recap.Summarize(line[:repaired+1], "").Succeeded; got != 0 {
		t.Errorf("up to step %d: got %d successes, want none", repaired, got)
	}
}

func TestHeadlineCountsTheFailedRequests(t *testing.T) {
	s := play(t, "quorum", 1)
	s.Sim.Clients = false
	do(t, s, "crash A; call c1 get k via A; 20s; call c2 get m via A; 20s")

	c := s.Inquiry.CompareWithoutFaults()
	if want := "With your crash, c1's get(k) and 1 more failed."; c.Headline != want {
		t.Errorf("got the headline %q, want %q", c.Headline, want)
	}
	if strings.Contains(c.Reason, "get(m)") {
		t.Errorf("got the reason %q, want the other request left to the ledger", c.Reason)
	}
}

func TestHeadlineLeadsWithTheWorstDamage(t *testing.T) {
	for _, c := range []struct {
		name, config   string
		seed           uint64
		commands       string
		want, unwanted string
	}{
		{"a resend", "gfs steady=true", 3, "10s; crash CS1", "stored more than once.", "no result"},
		{"a majority that is back", "multi-paxos", 3, "15s; crash S2; crash S3; 30s; restart S2; 30s", "no request fail, but the cluster was blocked for 30 s.", "enough"},
		{"a single copy", "kafka steady=true", 3, "10s; crash R2; crash R3; 40s", "is on only 1 of its 3 replicas.", "nothing new"},
		{"a new lease", "etcd", 5173, "20.9s; partition S3 c2; 14.9s; heal; 4s", "c2's lock(door) needed a retry.", "failed"},
		{"one of several reads", "raft", 6177, "24.6s; crash c1; 24.4s", "c1's 3rd read() got no result.", "retried"},
		{"a late answer", "zookeeper", 8812, "12s; crash p1; 20s; restart p1; 10s", "unlock() returned no-node instead of deleted.", "longer"},
		{"a hazard", "paxos -persist-vote", 41, "20s; crash A1; crash A2; 5s; restart A1; restart A2", "survives only on A3", "faults, the"},
		{"an adoption", "paxos", 579, "600ms; crash A3", "fig is chosen instead of pear. A promise reported a vote for fig, so P1 adopted it", "Either"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := play(t, c.config, c.seed)
			do(t, s, c.commands)
			got := s.Inquiry.CompareWithoutFaults()
			if text := got.Headline + " " + got.Reason; !strings.Contains(text, c.want) || strings.Contains(got.Headline, c.unwanted) {
				t.Errorf("got %q, want %q and no %q", text, c.want, c.unwanted)
			}
		})
	}
}

func TestLedgerDoesNotMakeAFaultLookGood(t *testing.T) {
	for _, c := range []struct {
		config                   string
		seed                     uint64
		commands, want, unwanted string
	}{
		{"hdfs", 79, "7s; crash DN2; 22s", "has 3 copies", "4 copies"},
		{"cassandra", 71, "6s; crash B; crash E; 20s", "with them: failed", "retried"},
	} {
		s := play(t, c.config, c.seed)
		do(t, s, c.commands)
		if got := readPage(s.Inquiry.CompareWithoutFaults()); !strings.Contains(got, c.want) || strings.Contains(got, c.unwanted) {
			t.Errorf("%s: got %q, want %q and no %q", c.config, got, c.want, c.unwanted)
		}
	}
}

// The script's first append of milk is refused, and its second succeeds.
func TestFailedRequestLacksTheCopiesOfItsRetry(t *testing.T) {
	s := openScenario(t, "fenced-leader", "7")
	do(t, s, "crash R2")
	c := s.Inquiry.CompareWithoutFaults()

	copies := map[string]int{}
	for _, row := range c.LedgerAt(len(c.Steps) - 1).Rows {
		if cell := row.Cells[0]; row.Request == "c1's append(milk)" {
			copies[cell.Answer] = cell.Write.Copies
		}
	}
	if want := map[string]int{"failed": 0, "→ ok": 3}; !maps.Equal(copies, want) {
		t.Errorf("got the copies %v, want %v", copies, want)
	}
}

// The crashed replica keeps the siblings that the others resolve.
func TestFaultIsNotBlamedForSiblingsThatWereThereBefore(t *testing.T) {
	s := play(t, "quorum", 1)
	s.Sim.Clients = false
	do(t, s, "call c1 put k oak via A; call c2 put k elm via B; 9s; crash C; call c1 get k via A; 9s; call c1 put k ash via A; 9s")
	if got, want := s.Inquiry.CompareWithoutFaults().Headline, "Your crash changed no answer, but ash is on only 2 of its 3 replicas."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestFateOfARequestIsThatOfAllItsAttempts(t *testing.T) {
	s := play(t, "raft servers=3", 3)
	s.Sim.Clients = false
	do(t, s, "20s")
	leader := string(findLeader(t, s))
	do(t, s, "call c1 append fig via "+leader+"; 1500ms; partition c1; 20s; call c1 append fig via "+leader+"; 20s")
	if got, want := wordLine(s.Timeline.Cursor().Line()), "c1's append(fig) got no result, but fig is committed"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestValueThatARetryHasStoredAgainIsNotLost(t *testing.T) {
	_, s := playTrial(t, "kafka", mixed, 62003) // all disks lose fig, soup and kiwi, and c1 resends kiwi
	if got, want := wordLine(s.Timeline.Cursor().Line()), "fig and soup were committed, but are lost"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestValueIsLostAlthoughAnotherRequestHasStoredTheSame(t *testing.T) {
	s := play(t, "kafka steady=true", 1)
	s.Sim.Clients = false
	do(t, s, "call c1 append fig; 20s; call c1 append kiwi; 20s")
	do(t, s, "crash R1 lose=disk; crash R2 lose=disk; crash R3 lose=disk; restart R1; restart R2; restart R3; 30s")
	do(t, s, "call c1 locate; 10s; call c1 append kiwi; 20s")

	if !slices.Contains(slices.Concat(listStored(worldOf(s))...), "kiwi") {
		t.Fatalf("got the logs %v, want kiwi in one", listStored(worldOf(s)))
	}
	if got, want := wordLine(s.Timeline.Cursor().Line()), "fig and kiwi were committed, but are lost"; !strings.Contains(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSurvivedFaultAndDelayGetTheirReasons(t *testing.T) {
	for _, c := range []struct{ config, commands, want string }{
		{"quorum", "crash C; call c1 put k v via A; 12s; call c2 get k via A; 12s", "2 + 2 > N = 3, so they must overlap."},
		{"paxos", "call P1 propose pear; drop P1>A2; 15s", "A1 and A3 were a quorum without A2."},
		{"multi-paxos", "14s; crash S3; call c1 put x pear via S1; 10s; restart S3; 9s", "S1 and S2 were a quorum without S3."},
		{"raft", "14s; call c1 append pear via S3; 10s; crash S1; crash S3; 40s", "Fault 2 is enough for a takeover."},
		{"raft", "14s; call c1 append pear via S3; 10s; crash S3; 40s", "has every committed entry."},
		{"raft servers=3", "14s; cut S1>S2; cut S3>S2; 60s", "S2 could send but not receive"},
		{"quorum", "crash B; crash C; call c1 put k v via A; 12s; restart B; restart C", "Only A is up"},
		{"paxos", "call P1 propose pear; delay P1>A2; 15s", "a message is still delayed"},
	} {
		s := play(t, c.config, 1)
		s.Sim.Clients = false
		do(t, s, c.commands)
		if got := readPage(s.Inquiry.CompareWithoutFaults()); !strings.Contains(got, c.want) {
			t.Errorf("%s: %s: got %q, want %q", c.config, c.commands, got, c.want)
		}
	}
}

// The script ends before P1 has an answer, and A1 and A2 have promised a higher ballot anyway.
func TestFaultIsNotBlamedForARequestThatWaitsInBothRuns(t *testing.T) {
	s := openScenario(t, "late-vote", "11")
	do(t, s, "crash A1")
	wantVerdict(t, s, noFinding, "Either way, pear is chosen. Your crash changed no answer so far.")
	playOut(s)
	wantVerdict(t, s, noFinding, "Either way, pear is chosen. Your crash changed no answer so far.")
}

func TestAdoptionInAScenarioIsExplained(t *testing.T) {
	for _, c := range []struct{ name, scenario, at, fault string }{
		{"it prevents a violation", "stale-promises", "9", "crash A3"},
		{"both runs have it", "mit-commit-point", "8", "crash A1"},
	} {
		s := openScenario(t, c.scenario, c.at)
		do(t, s, c.fault)
		if got := s.Inquiry.CompareWithoutFaults(); !strings.Contains(got.Reason, "adopted it") {
			t.Errorf("%s: got %q with the reason %q, want the adoption", c.name, got.Headline, got.Reason)
		}
	}
}

func TestRemedyBeyondTheUsersRunHasNoStepNumber(t *testing.T) {
	s := openScenario(t, "deleted-comes-back", "9")
	do(t, s, "crash A")
	playOut(s) // the what-if ends with the read, and only the comparison plays on
	wantVerdict(t, s, noFinding, "Read repair: B now holds mint instead of nothing. ")
}
