package session

import (
	"context"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/internal/testenv"
	"synod/presets"
	"synod/ui/internal/freeplay/playbook"
)

// forEachChallenge runs a test on every challenge of every playbook.
func forEachChallenge(t *testing.T, test func(t *testing.T, protocol string, c *playbook.Challenge)) {
	for _, protocol := range builtinProtocols() {
		challenges := playbook.Of(protocol).Challenges
		for i := range challenges {
			t.Run(protocol+"/"+challenges[i].Title, func(t *testing.T) { test(t, protocol, &challenges[i]) })
		}
	}
}

func findChallenge(t *testing.T, protocol, word string) *playbook.Challenge {
	t.Helper()
	for _, c := range playbook.Of(protocol).Challenges {
		if strings.Contains(c.Title, word) {
			return &c
		}
	}
	t.Fatalf("%s has no challenge about %q", protocol, word)
	return nil
}

// setUp returns the cluster of a challenge, at the user's first step.
func setUp(t *testing.T, protocol string, challenge *playbook.Challenge, seed uint64) cluster {
	t.Helper()
	source, err := challenge.Script(play(t, protocol+" "+challenge.With, seed).Script.Head)
	if err != nil {
		t.Fatal(err)
	}
	c := openScript(t, source)
	if msg := c.PlayTo(AtEnd); msg != "" {
		t.Fatal(msg)
	}
	c.Sim.Seed = seed
	c.HandToScheduler()
	c.begin(challenge)
	return c
}

func (c cluster) begin(challenge *playbook.Challenge) {
	c.t.Helper()
	err := c.Lesson.SetChallenge(challenge)
	if err != nil {
		c.t.Fatal(err)
	}
}

// keyNames removes the placeholders of keys, which the screen fills in.
var keyNames = strings.NewReplacer("{reset}", "", "{back}", "", "{client}", "", "{other turn}", "")

// followHints takes each hinted move after thinking for a while, until there is a verdict. It returns
// that, and the number of moves.
func (c cluster) followHints(think time.Duration) (status playbook.Status, moves int) {
	c.t.Helper()
	for range hintNames {
		c.Lesson.TakeHint()
	}
	if c.Lesson.Challenge().ByHand { // the cluster is paused, so thinking uses none of its time
		think = time.Second
	}
	for waited := time.Duration(0); waited < 3*time.Minute; waited += think {
		if !c.Lesson.Challenge().ByHand {
			c.Elapse(think)
		}
		status = c.Lesson.Challenge()
		if strings.Contains(keyNames.Replace(status.Text), "{") {
			c.t.Errorf("got the text %q, want its expressions replaced", status.Text)
		}
		if status.Verdict != playbook.Open {
			return status, moves
		}
		if status.HasMove {
			c.Take(status.Move)
			moves++
		}
	}
	c.t.Fatalf("seed %d: no verdict, at %q:\n%s", c.Sim.Seed, status.Text, c.Journal.Text())
	return status, moves
}

// impossible has a fault model for each challenge that cannot be met, and for each demonstration that
// says a violation cannot happen, by title. The model checker confirms that within it.
var impossible = map[string]string{
	"Can you change the chosen value?":            "crashes=2 ballots=1; P2 propose fig",
	"A read after a missed write, with R = W = 2": "crashes=1 fire=false; c1 put lunch soup via dev1; c2 get lunch via dev3",
	"Can you lose a committed entry?":             "crashes=1 terms=2",
}

func wantVerdict(t *testing.T, status playbook.Status) {
	t.Helper()
	want := playbook.Met
	if impossible[status.Title] != "" && !status.Guided {
		want = playbook.Unreachable
	}
	if status.Verdict != want {
		t.Errorf("verdict = %d (%s), want %d", status.Verdict, status.Text, want)
	}
}

func TestHintsLeadToTheVerdictAtAnyPace(t *testing.T) {
	paces := []time.Duration{100 * time.Millisecond, 2 * time.Second, 20 * time.Second}
	forEachChallenge(t, func(t *testing.T, protocol string, challenge *playbook.Challenge) {
		for seed := range testenv.Pick(1, 30) {
			status, moves := setUp(t, protocol, challenge, uint64(seed+1)).followHints(paces[seed%len(paces)])
			wantVerdict(t, status)
			most := 4
			if challenge.ByHand { // each delivery is a move
				most = 10
			}
			if moves < 1 || moves > most {
				t.Errorf("seed %d: moves = %d, want 1 to %d", seed+1, moves, most)
			}
		}
	})
}

func TestContrastComesOutAsItsTextSaysAtAnyPace(t *testing.T) {
	paces := []time.Duration{100 * time.Millisecond, 2 * time.Second, 20 * time.Second}
	forEachChallenge(t, func(t *testing.T, protocol string, challenge *playbook.Challenge) {
		if challenge.Contrast == nil {
			return
		}
		for seed := range testenv.Pick(2, 60) {
			c := setUp(t, protocol, challenge, uint64(seed+1))
			c.followHints(paces[seed%len(paces)])
			second, err := c.Inquiry.OpenNamed(challenge.Contrast.With, presets.Protocols())
			if err != nil {
				t.Fatal(err)
			}
			end := second.Counterpart(c.Timeline.Cursor())
			when, err := script.Compile(challenge.Contrast.When, end.State().System())
			if err != nil {
				t.Fatal(err)
			}
			if holds, err := when.HoldsAt(end); !holds {
				t.Errorf("seed %d: %s = false (%v), want true", seed+1, challenge.Contrast.When, err)
			}
		}
	})
}

func TestSteadyClusterTakesTheChallengesThatItOffers(t *testing.T) {
	forEachChallenge(t, func(t *testing.T, protocol string, challenge *playbook.Challenge) {
		if challenge.Offer == "" {
			return
		}
		for seed := range testenv.Pick[uint64](1, 20) {
			c := play(t, protocol+" "+challenge.With, seed+1)
			if task, ok := c.Lesson.SuggestChallenge(challenge); ok {
				t.Fatalf("a new cluster offers %q, want nothing yet", task)
			}
			c.run(float64(40 + seed))
			if _, ok := c.Lesson.SuggestChallenge(challenge); !ok {
				t.Fatalf("seed %d: a steady cluster does not offer the challenge", seed+1)
			}
			if challenge.Guided { // it starts a cluster of its own
				continue
			}
			c.begin(challenge)
			status, _ := c.followHints(time.Second)
			wantVerdict(t, status)
		}
	})
}

func TestChangedClusterOffersNoChallenge(t *testing.T) {
	c := play(t, "paxos -persist-vote", 1)
	c.run(60)
	if task, ok := c.Lesson.SuggestChallenge(findChallenge(t, "paxos", "change the chosen")); ok {
		t.Errorf("got the offer %q, want none: its explanation assumes all rules", task)
	}
}

func TestChallengeConditionsCompile(t *testing.T) {
	forEachChallenge(t, func(t *testing.T, protocol string, challenge *playbook.Challenge) {
		c := setUp(t, protocol, challenge, 1)
		conditions := []string{c.Lesson.challenge.lesson.Goal}
		for _, loss := range c.Lesson.challenge.lesson.Lost {
			conditions = append(conditions, loss.When)
		}
		for _, guide := range c.Lesson.currentGuides() {
			conditions = append(conditions, guide.When)
		}
		for _, condition := range conditions {
			x, err := c.expressions.compile(condition)
			if err == nil {
				_, err = x.HoldsAt(c.Timeline.Cursor())
			}
			if err != nil {
				t.Errorf("%s: %v", condition, err)
			}
		}
	})
}

func TestModelCheckerRefutesImpossibleChallenges(t *testing.T) {
	forEachChallenge(t, func(t *testing.T, protocol string, challenge *playbook.Challenge) {
		if impossible[challenge.Title] == "" {
			return
		}
		parts := strings.Split(impossible[challenge.Title], "; ")
		menu, err := script.Bounded(engine.Menu{}, nil, strings.Fields(parts[0]))
		if err != nil {
			t.Fatal(err)
		}
		for _, line := range parts[1:] {
			call, err := engine.ParseChoice("call " + line)
			if err != nil {
				t.Fatal(err)
			}
			menu.Calls = append(menu.Calls, call)
		}
		if protocol == "raft" { // five servers have too many states
			smaller := *challenge
			smaller.With = "servers=3"
			challenge = &smaller
			menu.Never = []engine.Ban{{Choice: engine.Choice{Verb: engine.FireTimer, Kind: "beat"}}}
		}
		start := setUp(t, protocol, challenge, 1).world().Offering(menu)
		result, err := explore.Search(context.Background(), start, explore.Options{MaxStates: 200_000})
		if err != nil || !result.Exhausted || result.Broken != nil {
			t.Errorf("error = %v, exhausted = %v, violation = %v; want a complete search without one", err, result.Exhausted, result.Broken)
		}
	})
}

func TestDuelGoesOnUntilTheUserEndsIt(t *testing.T) {
	for seed := range testenv.Pick[uint64](1, 20) {
		c := setUp(t, "paxos", findChallenge(t, "paxos", "duel"), seed+1)
		c.do("call P1 propose pear", "call P2 propose fig")
		c.run(300)
		if facts := c.world().Facts(); facts.Count("vote") > 0 || facts.Count("free") < 30 {
			t.Errorf("seed %d: got %d votes in %d ballots, want none in at least 30", seed+1, facts.Count("vote"), facts.Count("free"))
		}
	}
}

func TestVerdictFollowsTheCursor(t *testing.T) {
	c := setUp(t, "quorum", findChallenge(t, "quorum", "Read repair"), 1)
	c.followHints(time.Second)
	c.Back()
	if got := c.Lesson.Challenge().Verdict; got != playbook.Open {
		t.Errorf("verdict one step earlier = %d, want it open", got)
	}
	c.Forward()
	if got := c.Lesson.Challenge().Verdict; got != playbook.Met {
		t.Errorf("verdict at the goal = %d, want it met", got)
	}
	c.Seek(0)
	if got := c.Lesson.Challenge(); got.Challenge != nil {
		t.Errorf("got %q before the start of the challenge, want none", got.Text)
	}
}

func TestRepeatedInputsShowWhatQuorumsChange(t *testing.T) {
	stale := play(t, "quorum r=1 w=1", 1)
	stale.Sim.Clients = false
	for _, line := range []string{"crash dev3", "call c1 put lunch soup via dev1", "restart dev3"} {
		stale.do(line)
		stale.run(3)
	}
	stale.do("call c2 get lunch via dev3")
	if msg, _ := stale.Elapse(5 * time.Second); !strings.Contains(msg.Text, "stale") {
		t.Fatalf("got %q, want a stale read", msg)
	}
	c := stale
	c.Session = changeSettings(t, stale.Session, "r=2 w=2")
	c.Sim.Clients = false
	c.run(5)
	if last := c.world().History().Last(); last.Name != "get" || last.Value != "soup" {
		t.Errorf("got %v, want a read of soup", last)
	}
}
