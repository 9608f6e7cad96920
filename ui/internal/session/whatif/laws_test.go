package whatif_test

import (
	"cmp"
	"flag"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/session/whatif"
)

// This file judges a comparison by real runs: new sessions, in which a user does the same without some faults. It
// knows no protocol, and none of the code that plays the sides. summary_laws_test.go judges what is said about them.

// The laws of a comparison.
const (
	noGhosts    = "law 1, no ghosts"        // the side without faults has nothing that fault-free runs never have
	noHelp      = "law 2, no help"          // it leaves no request without an answer that a fault-free run answers
	trueAnswers = "law 3, true answers"     // its answers and its chosen value are those of a real run with the same requests
	isEnough    = "law 4, enough is enough" // a real run with only the faults that are named as enough has the outcome
)

// The notes are departures from a real run that break no law. Automatic calls come at the times of the faulty run, and so
// may come in another order, or win another race.
const (
	otherOrder  = "note, other order of calls"
	otherAnswer = "note, other answer by timing"
	enoughThen  = "note, enough only at those times"
)

const listedClusters = "paxos,quorum,multi-paxos,raft,hdfs,gfs,kafka,zookeeper,etcd,rabbitmq,cassandra,riak,journal," +
	"pmmc,fast-paxos,caspaxos,lightweight-transactions,abd,two-phase-commit,zab,naive-paxos,naive-quorum"

// racyClusters fail requests or violate guarantees without any fault, whenever two requests overlap. A real run with other
// timing says nothing about a side of theirs, so only their summaries are judged.
var racyClusters = []string{"caspaxos", "lightweight-transactions", "naive-paxos", "naive-quorum"}

var (
	lawClusters = flag.String("clusters", listedClusters, "for the laws")
	lawModes    = flag.String("modes", "automatic,typed,mixed", "who makes the requests, for the laws")
	firstTrial  = flag.Uint64("first", 1, "the first trial of the laws")
)

func TestComparisonsAgreeWithRealRuns(t *testing.T) {
	var groups [][2]string
	for cluster := range strings.SplitSeq(*lawClusters, ",") {
		for mode := range strings.SplitSeq(*lawModes, ",") {
			groups = append(groups, [2]string{cluster, mode})
		}
	}

	counts := map[string]int{}
	quickGroups := [][2]string{{"paxos", typed}, {"quorum", mixed}, {"zookeeper", automatic}, {"journal", automatic}}
	for _, group := range testenv.PickRows(t, quickGroups, groups) {
		for n := range cmp.Or(*seeds, testenv.Pick[uint64](1, 3)) {
			tr, s := playTrial(t, group[0], group[1], *firstTrial+n)
			c := s.Inquiry.CompareWithoutFaults()
			if c == nil || strings.Contains(c.Scope, "older ones are on both sides") { // there is no side without faults
				counts["not judged"]++
				continue
			}

			counts["judged"]++
			t.Logf("%v %d: %s | %s", group, *firstTrial+n, c.Headline, c.Reason)
			findings := judgeSummaries(t, s, c)
			if !slices.Contains(racyClusters, group[0]) {
				maps.Copy(findings, judge(t, tr, c))
			}
			for finding, evidence := range findings {
				counts[finding]++
				if strings.HasPrefix(finding, "law") {
					t.Errorf("%v %d breaks %s: %s\n%s\n%s", group, *firstTrial+n, finding, evidence, c.Headline, tr)
				}
			}
		}
	}
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		t.Logf("%s: %d", name, counts[name])
	}
	if counts["judged"] <= counts["not judged"] {
		t.Errorf("got the counts %v, want most trials judged", counts)
	}
}

func TestRequestDoesNotWaitForOneThatItsClientsCrashHasEnded(t *testing.T) {
	tr, s := playTrial(t, "hdfs", typed, 41009) // c1 appends and crashes, and c2 reads at once
	c := s.Inquiry.CompareWithoutFaults()
	if broken := judge(t, tr, c); len(broken) > 0 {
		t.Errorf("got %q, which breaks %v\n%s", c.Headline, broken, tr)
	}

	s = play(t, "hdfs", 7)
	s.Sim.Clients = false
	do(t, s, "call c1 append pear; 1s; crash c1; restart c1; call c2 read")
	c = s.Inquiry.CompareWithoutFaults()
	rows := c.LedgerAt(len(c.Steps) - 1).Rows
	if read := rows[len(rows)-1]; read.Cells[0].Answer != "→ nothing" {
		t.Errorf("after a restart, %s without the crash = %q, want nothing, as in a real run", read.Request, read.Cells[0].Answer)
	}
}

func TestLedgerCitesTheStaleAttemptAndNotTheFailedOne(t *testing.T) {
	_, s := playTrial(t, "quorum", typed, 41009) // a get fails, and its repetition returns fig
	c := s.Inquiry.CompareWithoutFaults()
	rows := c.LedgerAt(len(c.Steps) - 1).Rows
	cited := slices.IndexFunc(rows, func(row whatif.LedgerRow) bool { return row.IsCited })
	if !strings.Contains(c.Headline, "returned fig") || cited < 0 || rows[cited].Cells[1].Answer != "→ fig" {
		t.Errorf("got %q with the rows %+v, want the read of fig cited", c.Headline, rows)
	}
}

func TestLedgerCitesTheAttemptThatGotNoResult(t *testing.T) {
	_, s := playTrial(t, "zab", typed, 52015) // a write is refused, and its repetition gets no result
	c := s.Inquiry.CompareWithoutFaults()
	rows := c.LedgerAt(len(c.Steps) - 1).Rows
	cited := slices.IndexFunc(rows, func(row whatif.LedgerRow) bool { return row.IsCited })
	if !strings.Contains(c.Headline, "got no result") || cited < 0 || rows[cited].Cells[1].Answer != "no result" {
		t.Errorf("got %q with the rows %+v, want the attempt without a result cited", c.Headline, rows)
	}
}

func TestBothSidesFollowARequestToItsLastAttempt(t *testing.T) {
	_, s := playTrial(t, "raft", mixed, 52058) // an append fails with and without the faults, and is repeated
	c := s.Inquiry.CompareWithoutFaults()
	if row := c.LedgerAt(len(c.Steps) - 1).Rows[0]; row.Cells[0].Answer != "→ ok, retried" || row.Cells[1].Answer != "→ ok, retried" {
		t.Errorf("%s: got %q without the faults and %q with them, want a successful retry in both", row.Request, row.Cells[0].Answer, row.Cells[1].Answer)
	}
}

func TestFurtherFailedAttemptIsAFinding(t *testing.T) {
	_, s := playTrial(t, "raft", typed, 52013) // a read fails three times without the faults, and four times with them
	c := s.Inquiry.CompareWithoutFaults()
	if !slices.ContainsFunc(c.Findings, func(f recap.Finding) bool { return f.Kind == recap.Retried }) {
		t.Errorf("got %q, want the read among its findings", c.Headline)
	}
}

func TestCallToADeposedLeaderDoesNotFailWithoutTheFaults(t *testing.T) {
	tr, s := playTrial(t, "raft", automatic, 61001) // c1 stays with S4, which has never led without the faults
	c := s.Inquiry.CompareWithoutFaults()
	if ghosts := judge(t, tr, c)[noGhosts]; ghosts != "" {
		t.Errorf("got %q, whose side without the faults has %s", c.Headline, ghosts)
	}
}

func TestDetourAroundACutOffLeaderIsNotRepeatedWithoutTheFaults(t *testing.T) {
	_, s := playTrial(t, "raft", automatic, 62015) // c1 first asks S1, because it cannot reach the leader S2
	without, _ := ends(s.Inquiry.CompareWithoutFaults())
	if first := listRequests(without)[0]; first.Outcome != engine.OK {
		t.Errorf("without the faults, %s %v = %v, want ok", first.Name, first.Args, first.Outcome)
	}
}

func TestRequestThatItsClientKeepsRepeatingHasNotFailed(t *testing.T) {
	_, s := playTrial(t, "rabbitmq", automatic, 62006) // c3 repeats a consume that has got no result, between calls of c1
	c := s.Inquiry.CompareWithoutFaults()
	i := slices.IndexFunc(c.Findings, func(f recap.Finding) bool { return f.Subject == "call c3 consume" })
	if i < 0 || c.Findings[i].Kind != recap.Retried {
		t.Errorf("got %q, want the finding that c3's consume succeeded when retried", c.Headline)
	}
}

func TestRareTrialsBreakNoLaw(t *testing.T) {
	testenv.NeedLong(t, "each trial plays many real runs")
	for name, row := range map[string]struct {
		cluster, mode string
		n             uint64
	}{
		"a read loses a race that it mostly wins":            {"quorum", typed, 8007},
		"a request waits behind a delayed message":           {"pmmc", automatic, 8018},
		"a client resends while a decision is delayed":       {"pmmc", automatic, 9110},
		"a repeated call waits for a client in line":         {"etcd", automatic, 9301},
		"the user repeats a request after the compared part": {"etcd", typed, 9309},
		"a delay is released at once":                        {"rabbitmq", typed, 9302},
		"only the second statement has a row":                {"rabbitmq", typed, 9512},
		"a request is typed for a client in line":            {"etcd", mixed, 8027},
	} {
		t.Run(name, func(t *testing.T) {
			tr, s := playTrial(t, row.cluster, row.mode, row.n)
			c := s.Inquiry.CompareWithoutFaults()
			broken := judgeSummaries(t, s, c)
			maps.Copy(broken, judge(t, tr, c))
			for law, evidence := range broken {
				if strings.HasPrefix(law, "law") {
					t.Errorf("got %q, which breaks %s: %s\n%s", c.Headline, law, evidence, tr)
				}
			}
		})
	}
}

func TestSecondReadIsAGhostOnlyRightAfterTheFirst(t *testing.T) {
	usual := findUsualSymptoms(t, "etcd") // a client reads after one unlock in four
	if !usual["twice: get"] || usual["twice in a row: get"] {
		t.Errorf("got the usual symptoms %v, want a second get, but not in a row", usual)
	}
}

func TestNewRequestToAFollowerFailsOnBothSides(t *testing.T) {
	s := play(t, "raft", 1)
	s.Sim.Clients = false
	do(t, s, "15s")
	leader := leaderIn(worldOf(s))
	follower := listVoters(worldOf(s))[0]
	if follower == leader {
		follower = listVoters(worldOf(s))[1]
	}
	do(t, s, fmt.Sprintf("crash %[1]s; call c1 append fig via %[1]s; 30s", leader))
	if follower == leaderIn(worldOf(s)) {
		t.Fatalf("%s leads now, want a seed with which it does not", follower)
	}
	do(t, s, fmt.Sprintf("call c1 append tea via %s; 10s", follower))

	c := s.Inquiry.CompareWithoutFaults()
	if strings.Contains(c.Headline, " more ") || strings.Contains(c.Headline, "tea") {
		t.Errorf("got %q, want the crash blamed only for fig", c.Headline)
	}
}

func TestRequestThatFindsNoLeaderSucceedsWithoutTheFault(t *testing.T) {
	for _, fault := range []string{"partition c1", "partition c1 FOLLOWER", "partition LEADER", "crash LEADER"} {
		s := play(t, "raft", 5)
		s.Sim.Clients = false
		do(t, s, "20s")
		leader := leaderIn(worldOf(s))
		follower := slices.DeleteFunc(listVoters(worldOf(s)), func(id engine.NodeID) bool { return id == leader })[0]
		names := strings.NewReplacer("LEADER", string(leader), "FOLLOWER", string(follower))
		do(t, s, names.Replace(fault+"; call c1 append soup via FOLLOWER; 30s"))

		if c := s.Inquiry.CompareWithoutFaults(); c.Lead.Kind() != recap.Failed {
			t.Errorf("%s: got %q, want it to lead with the request that has failed", fault, c.Headline)
		}
	}
}

// Random trials seldom meet a handoff that is still under way.
func TestFaultIsEnoughOnlyIfItIsForAUserWhoWaitsForQuiet(t *testing.T) {
	call := func(client engine.NodeID, name, args string) move {
		return move{choice: engine.Choice{Verb: engine.CallOp, From: client, Kind: name, Key: args}}
	}
	quiet := move{waitsForQuiet: true}
	tr := &trial{config: "cassandra", seed: 1, moves: []move{
		{choice: engine.Choice{Verb: engine.CrashHost, From: "dev5"}, fault: 1},
		call("c1", "put", "lunch fig via dev1"), quiet,
		{choice: engine.Choice{Verb: engine.CrashHost, From: "dev1"}, fault: 2},
		{choice: engine.Choice{Verb: engine.RestartHost, From: "dev5"}, fault: 1}, quiet,
		call("c2", "get", "lunch at ONE via dev5"), quiet,
	}}

	s := tr.begin(t)
	for _, m := range tr.moves {
		m.perform(s)
	}
	c := s.Inquiry.CompareWithoutFaults()
	if broken := judge(t, tr, c); len(broken) > 0 || !strings.Contains(c.Headline, "stale read") {
		t.Errorf("got %q, which breaks %v", c.Headline, broken)
	}
}

// realRuns returns the end of a real run for each variation; see trial.repeat.
type realRuns func(variation uint64) *timeline.Point

// inquiry is the judgement of one comparison.
type inquiry struct {
	*trial
	t             *testing.T
	comparison    *whatif.ComparedRuns
	rows          []whatif.LedgerRow
	without, with *timeline.Point
	faultless     realRuns
	findings      map[string]string // the evidence for each broken law and each note
}

// judge returns the laws that the comparison of a trial breaks, and its notes, each with the evidence.
func judge(t *testing.T, tr *trial, c *whatif.ComparedRuns) map[string]string {
	q := &inquiry{trial: tr, t: t, comparison: c, rows: c.LedgerAt(len(c.Steps) - 1).Rows, findings: map[string]string{}}
	q.without, q.with = ends(c)
	q.faultless = q.repeatWith(func(int) bool { return false })

	q.findGhosts()
	q.checkRows()
	q.checkChosenValue()
	q.checkSufficientFaults()
	return q.findings
}

func (q *inquiry) repeatWith(hasFault func(number int) bool) realRuns {
	cache := map[uint64]*timeline.Point{}
	return func(variation uint64) *timeline.Point {
		if cache[variation] == nil {
			cache[variation] = q.repeat(q.t, hasFault, variation, time.Minute)
		}
		return cache[variation]
	}
}

// findGhosts checks law 1. What the user types is no ghost, whatever comes of it.
func (q *inquiry) findGhosts() {
	realSymptoms, symptoms := listSymptoms(q.faultless(0)), listSymptoms(q.without)
	for _, symptom := range slices.Sorted(maps.Keys(symptoms)) {
		_, isReal := realSymptoms[symptom]
		isByUser := symptoms[symptom] != nil && !slices.ContainsFunc(symptoms[symptom], func(op *engine.Op) bool { return !q.isTyped(op) })
		switch {
		case isReal, isByUser, symptoms[symptom] != nil && !q.isAutomatic:
		case q.isAutomatic && findUsualSymptoms(q.t, q.config)[symptom]:
		case strings.HasPrefix(symptom, "order"): // such as a second read
			q.findings[otherOrder] += symptom + "; "
		case strings.HasPrefix(symptom, "twice in a row") && q.isFirstCall(symptoms[symptom][0].Name): // a client may always begin again
			q.findings[otherOrder] += symptom + "; "
		case strings.HasPrefix(symptom, "first") && q.comparison.Faults[0].Before.State().History().Len() == 0: // another client begins
			q.findings[otherOrder] += symptom + "; "
		default:
			q.findings[noGhosts] += symptom + "; "
		}
	}
}

// isFirstCall reports whether an automatic client of the cluster, left alone, begins with a call of that name.
func (q *inquiry) isFirstCall(name string) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(findUsualSymptoms(q.t, q.config))), func(symptom string) bool {
		return strings.HasPrefix(symptom, "first") && strings.HasSuffix(symptom, " "+name)
	})
}

// checkRows checks laws 2 and 3 for the requests in the ledger.
func (q *inquiry) checkRows() {
	isUnanswered := func(op *engine.Op) bool { return op.Outcome == engine.Failed || op.Outcome == engine.Unknown }
	answersAll := q.isAutomatic && !slices.ContainsFunc(listRequests(q.faultless(0)), isUnanswered)

	for _, row := range q.rows {
		without, with := row.Cells[0], row.Cells[1]
		if without.OpID == "" {
			if inReal, _ := findSame(q.faultless(0), q.with, with.OpID); q.isAutomatic && inReal != nil {
				q.findings[trueAnswers] = row.Request + " is really sent"
			}
			continue
		}

		isAnswered := strings.HasPrefix(without.Answer, "→")
		hasFailed := without.Answer == "failed" || without.Answer == "no result"
		inReal, _ := findSame(q.faultless(0), q.without, without.OpID)
		isReallyStuck := inReal != nil && inReal.Outcome == engine.Pending // in a flawed protocol, a crash can help
		switch realAnswer := q.contradict(q.faultless, q.without, without.OpID); {
		case answersAll && !isReallyStuck && !isAnswered && strings.HasPrefix(with.Answer, "→"):
			q.findings[noHelp] = row.Request + ": " + without.Answer
		case realAnswer == "":
		case q.isAutomatic && !hasFailed:
			q.findings[otherAnswer] = row.Request + " really gets " + realAnswer
		default:
			q.findings[trueAnswers] = row.Request + " really gets " + realAnswer
		}
	}
}

// checkChosenValue checks law 3 for the chosen value. Typed proposals may race, so that real runs differ too.
func (q *inquiry) checkChosenValue() {
	got, want := recap.ChosenValues(q.without.State()), recap.ChosenValues(q.faultless(0).State())
	choosesOther := func(variation uint64) bool {
		return !slices.Equal(recap.ChosenValues(q.faultless(variation).State()), want)
	}
	if !slices.Equal(got, want) && (q.isAutomatic || !slices.ContainsFunc([]uint64{1, 2, 3}, choosesOther)) {
		q.findings[trueAnswers] = fmt.Sprint(want, " is really chosen, not ", got)
	}
}

// checkSufficientFaults checks law 4 for the request or the takeover that the marked faults are said to be enough for.
func (q *inquiry) checkSufficientFaults() {
	faults := q.comparison.Faults
	namesFaults := slices.ContainsFunc(faults, func(f whatif.Fault) bool { return f.IsEnough })
	if !namesFaults || strings.Contains(q.comparison.Scope, "This covers") {
		return
	}

	numbers := q.numberFaults(faults)
	onlyNamed := q.repeatWith(func(number int) bool {
		i := slices.Index(numbers, number)
		return i >= 0 && faults[i].IsEnough
	})
	attributed, isFirst := q.comparison.AttributedFinding()
	if attributed.Kind == recap.Takeover {
		hasTakeover := func(variation uint64) bool { return countReigns(onlyNamed(variation).State()) > 1 }
		if !slices.ContainsFunc([]uint64{0, 1, 2, 3}, hasTakeover) {
			q.findings[isEnough] = "no real run has a takeover"
		}
	}
	if !isFirst || attributed.Request == nil {
		return
	}

	for _, row := range q.rows {
		isAttributed := slices.ContainsFunc(attributed.Request, func(op *engine.Op) bool { return op.ID == row.Cells[1].OpID })
		if !row.IsCited || !isAttributed || row.Cells[0].Answer == row.Cells[1].Answer {
			continue
		}
		switch realAnswer := q.contradict(onlyNamed, q.with, row.Cells[1].OpID); {
		case realAnswer == "", hasAttemptInDoubt(onlyNamed(0), findByID(q.with.State(), row.Cells[1].OpID)):
		case q.isAutomatic:
			q.findings[enoughThen] = row.Request + " really gets " + realAnswer
		default:
			q.findings[isEnough] = row.Request + " really gets " + realAnswer
		}
	}
}

// numberFaults returns the trial's number for each fault of a comparison. That lacks a delay which was released at once.
func (tr *trial) numberFaults(faults []whatif.Fault) (numbers []int) {
	last := 0
	for _, m := range tr.moves {
		if m.fault > last && len(numbers) < len(faults) && (!m.isDelay || faults[len(numbers)].Choice == m.choice) {
			numbers = append(numbers, m.fault)
		}
		last = max(last, m.fault)
	}
	return numbers
}

// hasAttemptInDoubt reports whether a side's attempt has got no result, and so has one at the same call in a real run, where
// none succeeds. It does not matter which attempt that is.
func hasAttemptInDoubt(real *timeline.Point, attempt *engine.Op) bool {
	attempts := slices.DeleteFunc(listRequests(real), func(op *engine.Op) bool { return nameCall(op) != nameCall(attempt) })
	isInDoubt := func(op *engine.Op) bool { return op.Outcome == engine.Unknown }
	return isInDoubt(attempt) && slices.ContainsFunc(attempts, isInDoubt) && !slices.ContainsFunc(attempts, isSuccess)
}

func nameCall(op *engine.Op) string {
	args, _ := engine.SplitVia(op.Args)
	return fmt.Sprintf("%s %s(%s)", op.Client, op.Name, strings.Join(args, " "))
}

func nameAnswer(op *engine.Op) string { return fmt.Sprint(op.Outcome, " ", op.Value) }

// listSymptoms returns the kinds of things that a run has, each with the requests that show it: which call follows
// which, a call that is made twice or twice in a row, a request that does not succeed, and a violation.
func listSymptoms(end *timeline.Point) map[string][]*engine.Op {
	symptoms := map[string][]*engine.Op{}
	previous, isMade := map[engine.NodeID]*engine.Op{}, map[string]bool{}
	for _, op := range listRequests(end) {
		add := func(symptom string) { symptoms[symptom] = append(symptoms[symptom], op) }
		last := previous[op.Client]
		if last == nil {
			add(fmt.Sprint("first: ", op.Client, " ", op.Name))
		} else {
			add(fmt.Sprint("order: ", op.Name, " after ", last.Name))
		}
		if isMade[nameCall(op)] {
			add("twice: " + op.Name)
		}
		if last != nil && nameCall(last) == nameCall(op) {
			add("twice in a row: " + op.Name)
		}
		if op.Outcome == engine.Failed || op.Outcome == engine.Unknown {
			add(fmt.Sprint("outcome: ", op.Name, " ", op.Outcome))
		}
		previous[op.Client], isMade[nameCall(op)] = op, true
	}
	for _, i := range narrate.Violations(end) {
		symptoms["violation: "+end.State().System().Properties()[i].ID] = nil
	}
	return symptoms
}

// Heartbeats take up most steps of some clusters, so a sample is played on until it has enough requests to show the rare
// ones. A cluster that decides a single value never has that many.
const (
	minSampleRequests = 50
	maxSampleRounds   = 6
)

var usualSymptoms = map[string]map[string]bool{}

// findUsualSymptoms returns the symptoms of long runs of a cluster that is left alone, apart from who begins.
func findUsualSymptoms(t *testing.T, config string) map[string]bool {
	if usualSymptoms[config] == nil {
		usualSymptoms[config] = map[string]bool{}
		for seed := range uint64(4) {
			s := play(t, config, seed+1)
			forward(s, 900)
			for n := 0; n < maxSampleRounds && worldOf(s).History().Len() < minSampleRequests; n++ {
				forward(s, 300)
			}
			for symptom := range listSymptoms(s.Timeline.Cursor()) {
				usualSymptoms[config][symptom] = strings.HasPrefix(symptom, "order") || strings.HasPrefix(symptom, "twice")
			}
		}
	}
	return usualSymptoms[config]
}

// findSame returns the request of a real run that is a side's request id, and the latter. The first is nil unless both
// runs have made the same calls until the request has ended.
func findSame(real, side *timeline.Point, id string) (inReal, inSide *engine.Op) {
	reals, sides := listRequests(real), listRequests(side)
	at := slices.IndexFunc(sides, func(op *engine.Op) bool { return op.ID == id })
	if at < 0 {
		return nil, nil
	}
	for i, op := range sides {
		if (i <= at || !sides[at].HappensBefore(op)) && (i >= len(reals) || nameCall(reals[i]) != nameCall(op)) {
			return nil, sides[at]
		}
	}
	return reals[at], sides[at]
}

// contradict returns the answer that real runs with some faults give to a side's request, if none gives the side's.
// The variations rule out races. Automatic clients have none, since they would ask for other things.
func (tr *trial) contradict(real realRuns, side *timeline.Point, id string) (realAnswer string) {
	for variation := range uint64(variations) {
		end := real(variation)
		if end == nil {
			return realAnswer
		}
		inReal, inSide := findSame(end, side, id)
		if inReal == nil || inSide.Outcome == engine.Pending || nameAnswer(inReal) == nameAnswer(inSide) { // a side may stop earlier
			return ""
		}
		if tr.isAutomatic && tr.isTyped(inSide) && !slices.Equal(inReal.Args, inSide.Args) { // an automatic call, via another server
			return ""
		}
		realAnswer = nameAnswer(inReal)
		if tr.isAutomatic {
			break
		}
	}
	return realAnswer
}
