package session

import (
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"synod/engine/declare/checkplan"
	"synod/engine/explore"
	"synod/internal/testenv"
	"synod/ui/internal/modelcheck"
)

// askSmallest returns the question of w at the cursor, stopped as soon as it has any result.
func (c cluster) askSmallest(budget int) *modelcheck.Case {
	c.t.Helper()
	if _, err := c.Inquiry.StartSafetyQuery(); err != nil {
		c.t.Fatal(err)
	}

	q := c.Inquiry.Query
	q.model.Menu.Calls = nil
	q.model.Options.Budget = budget
	q.model.Options.Early = func(explore.Early) { q.cancel() }
	if _, err := q.model.Grow(q.ctx, true); err != nil {
		c.t.Fatal(err)
	}
	return q.model
}

func TestSmallestQuestionNeedsTheCentralRule(t *testing.T) {
	for _, settings := range testenv.Sample(t, []string{"paxos -adopt-highest-vote", "quorum r=1 w=1", "multi-paxos -adopt-highest-vote", "raft servers=3 -up-to-date"}, 2) {
		asked := play(t, settings, 1).askSmallest(checkplan.StateBudget)
		if asked.Report.Broken == nil || asked.Menu.Crashes != 0 {
			t.Errorf("%s: got %q with %d crashes, want a counterexample to the first question", settings, modelcheck.Say(asked.Report, asked.World, asked.About).Short, asked.Menu.Crashes)
		}
	}
}

func TestSmallestQuestionFinishesAtRandomMoments(t *testing.T) {
	testenv.UseOneThread(t)

	const twoSeconds = checkplan.StateBudget / 5
	random := rand.New(rand.NewPCG(1, 2))
	for _, protocol := range []string{"paxos", "quorum"} {
		for seed := range uint64(testenv.Pick(1, 5)) {
			c := play(t, protocol, 1+seed)
			c.run(float64(random.IntN(20)))
			if r := c.askSmallest(twoSeconds).Report; !r.Exhausted || r.Vacuous() {
				t.Errorf("%s, seed %d: got no verdict in %d states", protocol, 1+seed, r.States)
			}
		}
	}
}

func TestUnfinishedQuestionSaysWhatWasTried(t *testing.T) {
	asked := play(t, "paxos", 1).askSmallest(10)
	const want = "Not decided: the search with 2 propose requests, ballots up to 1 and no crash"
	if got := modelcheck.Say(asked.Report, asked.World, asked.About).Short; !strings.HasPrefix(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestSecondCheckSearchesOnWithoutABudget(t *testing.T) {
	testenv.UseOneThread(t)

	c := play(t, "paxos quorum1=1", 1)
	search, _ := c.Inquiry.StartSafetyQuery()
	c.Inquiry.Query.cancel() // stands for a budget that is spent
	if answer, _, err := c.Inquiry.StoreResult(search()); err != nil || !strings.HasSuffix(answer.Short, msgSearchOn) {
		t.Fatalf("got %q, %v; want an offer to search on", answer.Short, err)
	}

	if msg := c.walkToAnswer(c.Inquiry.StartSafetyQuery()); !strings.HasPrefix(msg, "✗") || c.Inquiry.Query.model.Menu.Crashes != 1 {
		t.Errorf("the second search ends with %q, want a violation in the whole question", msg)
	}
}

// answerSafetyCheck returns what the screen shows after w.
func (c cluster) answerSafetyCheck() (answer modelcheck.Answer, notes []string) {
	c.t.Helper()
	search, err := c.Inquiry.StartSafetyQuery()
	if err != nil {
		c.t.Fatal(err)
	}
	if answer, notes, err = c.Inquiry.StoreResult(search()); err != nil {
		c.t.Fatal(err)
	}
	return answer, notes
}

// finishPut makes a put in a store without simulated clients, and delivers only the given messages.
func finishPut(t *testing.T, deliveries ...string) cluster {
	c := play(t, "quorum r=1 w=1", 1)
	c.Sim.Clients = false
	c.do("call c1 put x new via dev1")
	for _, message := range deliveries {
		c.do("deliver " + message)
	}
	return c
}

func TestCheckCountsFinishedWrite(t *testing.T) {
	c := finishPut(t, "c1>dev1", "dev1>c1")
	const want = "YES, counterexample in 3 steps: c2 reads nothing, although c1's put(x, new) had finished"
	if answer, _ := c.answerSafetyCheck(); answer.Short != want {
		t.Errorf("got %q, want %q", answer.Short, want)
	}
}

func TestCheckWritesAgainIfFinishedWriteIsEverywhere(t *testing.T) {
	c := finishPut(t, "c1>dev1", "dev1>c1", "dev1>dev2", "dev1>dev3")
	if answer, _ := c.answerSafetyCheck(); !c.Inquiry.OffersFoundRun() {
		t.Errorf("got %q, want a stale read after another put", answer.Short)
	}
}

func TestVerdictSaysWhatWasTried(t *testing.T) {
	testenv.NeedLong(t, "it runs a search for each setting")
	const tried = "Searched from step 0, with put(lunch, pear), get(lunch). No run tested 'failed means failed'."
	for settings, want := range map[string]string{
		"quorum nodes=4": tried,
		"quorum nodes=2 n=2 -hints-are-no-replicas": tried + " The scenario hint-is-no-replica shows why safety needs hints-are-no-replicas.",
	} {
		c := play(t, settings, 1)
		answer, notes := c.answerSafetyCheck()
		if c.Inquiry.OffersFoundVariant() { // the verdict comes second
			answer, notes = c.answerSafetyCheck()
		}
		isComplete := strings.HasPrefix(answer.Short, "No: they hold") && strings.HasSuffix(answer.Short, "(put, get) and 1 crash.")
		if got := strings.Join(notes, " "); !isComplete || got != want {
			t.Errorf("%s: got %q with the notes %q, want a verdict on a put and a get with %q", settings, answer.Short, got, want)
		}
	}
}

func TestScenarioCheckFindsWhatARuleProtects(t *testing.T) {
	testenv.NeedLong(t, "it runs a large search")
	c := openText(t, "synod: 1\nprotocol: paxos\noff: [quorum-of-votes]\nparams: {proposers: 2}\nabout: AGREE\nmenu:\n  calls: [P1 propose pear, P2 propose fig]\n---\n")
	if answer, _ := c.answerSafetyCheck(); !strings.Contains(answer.Short, "learners agree") || !c.Inquiry.OffersFoundRun() {
		t.Errorf("got %q %q, want a counterexample to 'learners agree'", answer.Question, answer.Short)
	}
}

// BenchmarkFirstQuestion measures w up to its first result, at ten moments of a run. The target is two seconds each.
func BenchmarkFirstQuestion(b *testing.B) {
	for _, protocol := range []string{"paxos", "quorum"} {
		b.Run(protocol, func(b *testing.B) {
			var slowest time.Duration
			for b.Loop() {
				for moment := range 10 {
					c := play(b, protocol, uint64(1+moment))
					c.run(float64(2 * moment))
					slowest = max(slowest, c.timeFirstQuestion())
				}
			}
			b.ReportMetric(float64(slowest.Milliseconds()), "slowest-ms")
		})
	}
}

// timeFirstQuestion returns how long w takes to show a result.
func (c cluster) timeFirstQuestion() time.Duration {
	c.Inquiry.Yield = func() {
		if _, interim := c.Inquiry.Query.report.read(); interim != nil {
			c.Inquiry.Query.cancel()
		}
	}

	began := time.Now()
	if answer, _ := c.answerSafetyCheck(); !strings.HasPrefix(answer.Short, "No: ") {
		c.t.Errorf("got %q, want a completed search", answer.Short)
	}
	return time.Since(began)
}

func TestCheckOfRiakNamesTheInvariantThatItLeavesOut(t *testing.T) {
	const want = "synod check riak --property NO-STALE-AFTER-ACK"
	c := play(t, "riak", 1)
	search, _ := c.Inquiry.StartSafetyQuery()
	if got := c.Inquiry.QueryAtCursor().Answer; !strings.Contains(got, want) {
		t.Errorf("got %q during the search, want %q in it", got, want)
	}

	c.Inquiry.Query.cancel()
	if _, notes, err := c.Inquiry.StoreResult(search()); err != nil || len(notes) == 0 || !strings.Contains(notes[0], want) {
		t.Errorf("got the notes %q and error %v, want %q in the first", notes, err, want)
	}
}
