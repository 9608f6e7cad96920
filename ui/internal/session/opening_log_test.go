package session

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/freeplay/sim"
	"synod/ui/internal/narrate/explain"
)

const (
	silentOpeningLog = openingLog + " nacks=false" // as in stored recordings
	openingLog       = "multi-paxos opening=log"
)

// playCalmly starts a cluster as the screen does without --seed.
func playCalmly(t *testing.T, config string, seed uint64) cluster {
	c := play(t, config, seed)
	return play(t, config, sim.CalmSeed(c.world(), c.Sim.Settings))
}

func (c cluster) wantLogOpening() {
	c.t.Helper()
	c.wantCaptions("Each slot is one Paxos", "every slot at once", "only Phase 2: one round trip", "usual Phase 2", "no Prepare",
		"Two slots are filled", "two values are chosen", "if you crash")
}

func (c cluster) countRepeatedAccepts() (repeated int) {
	seen := map[string]bool{}
	for _, p := range c.Timeline.Line()[1:] {
		if p.Choice.Verb == engine.DeliverMsg && p.Choice.Kind == "accept" {
			if seen[p.Choice.Line()] {
				repeated++
			}
			seen[p.Choice.Line()] = true
		}
	}
	return repeated
}

func TestLogOpeningExplainsTheLogAndSendsEachAcceptOnce(t *testing.T) {
	for _, settings := range testenv.Sample(t, []string{"", "servers=4", "servers=5", "clients=1", "clients=3", "nacks=true"}, 3) {
		for seed := range testenv.Pick[uint64](2, 30) {
			c := playCalmly(t, silentOpeningLog+" "+settings, 1+seed*100)
			c.run(30)
			c.wantLogOpening()
			if got := c.countRepeatedAccepts(); got > 0 {
				t.Errorf("%s, seed %d: repeated Accepts = %d, want 0", settings, seed, got)
			}
		}
	}
}

func TestHeartbeatResendsLostAccepts(t *testing.T) {
	for resend, heartbeats := range map[string]int{"open": 1, "overdue": 2} {
		c := play(t, "multi-paxos resend="+resend, 1)
		c.typeLines("fire S1 lead", "deliver S1>A2", "deliver A2>S1", "call c1 put x a via S1", "deliver c1>S1", "drop all accept")
		for i := 1; i <= heartbeats; i++ {
			c.typeLines("fire S1 heartbeat")
			got := slices.ContainsFunc(c.world().Flight(), func(e engine.Envelope) bool { return e.Kind == "accept" })
			if want := i == heartbeats; got != want {
				t.Errorf("resend=%s: heartbeat %d resends = %v, want %v", resend, i, got, want)
			}
		}
	}
}

func TestLogOpeningGoesOnAfterAnUndo(t *testing.T) {
	for _, fault := range testenv.Sample(t, []string{"crash S1", "crash S2", "crash S3", "partition S1", "call c2 put y kiwi"}, 3) {
		c := playCalmly(t, openingLog, 1)
		c.run(5)
		c.typeLines(fault)
		c.run(5)
		c.Undo()
		c.run(30)
		c.wantLogOpening()
	}
}

// logOpeningClaims has the statements of the opening's captions, with what must hold after their step.
var logOpeningClaims = map[string]func(*timeline.Point) bool{
	"starts Phase 1 for a log": func(p *timeline.Point) bool { return hasSent(p, "prepare") },
	"for every slot at once":   func(p *timeline.Point) bool { return hasSent(p, "promise") && countFacts(p, "chosen") == 0 },
	"becomes the leader":       func(p *timeline.Point) bool { return countFacts(p, "leads") > countFacts(p.Parent, "leads") },
	"Accept goes out":          func(p *timeline.Point) bool { return hasSent(p, "accept") },
	"It sends no Prepare":      func(p *timeline.Point) bool { return hasSent(p, "accept") && !hasSent(p, "prepare") },
	"Two slots are filled":     func(p *timeline.Point) bool { return countFacts(p, "chosen") == 2 },
	"The log grows like this":  func(p *timeline.Point) bool { return isHealthy(p.State()) && countFacts(p, "chosen") >= 2 },
}

func countFacts(p *timeline.Point, kind string) int { return p.State().Facts().Count(kind) }

func hasSent(p *timeline.Point, kind string) bool {
	for _, m := range p.Explain().Sent {
		if m.Kind == kind {
			return true
		}
	}
	return false
}

func TestDisturbedLogOpeningIsTruthfulAndLive(t *testing.T) {
	for _, opening := range testenv.PickRows(t, []string{openingLog}, []string{openingLog, silentOpeningLog}) {
		disturbLogOpening(t, opening)
	}
}

func disturbLogOpening(t *testing.T, opening string) {
	settings := []string{"", "", "servers=4", "servers=5 clients=3"}
	checked := map[string]bool{}
	for seed := range testenv.Pick[uint64](6, 400) {
		random := rand.New(rand.NewPCG(seed, 0))
		c := playCalmly(t, opening+" "+settings[seed%uint64(len(settings))], 1+seed*100)
		for range 1 + random.IntN(3) {
			c.Elapse(time.Duration(random.IntN(9000)) * time.Millisecond)
			c.typeLines(c.pickDisturbance(random))
		}
		c.run(5)
		c.repairAll()
		c.run(15)

		for _, p := range c.Timeline.Line()[1:] {
			m, _ := explain.MomentAt(p)
			for claim, holds := range logOpeningClaims {
				if !strings.Contains(m.Headline+m.Reason, claim) {
					continue
				}
				checked[claim] = true
				if !holds(p) {
					t.Errorf("seed %d, step %d: %q is false:\n%s", seed, p.Step, claim, c.listCaptions())
				}
			}
		}

		c.run(45)
		if got := countFacts(c.Timeline.Cursor(), "chosen"); got < 3 {
			t.Errorf("seed %d: the repaired cluster has chosen %d slots, want at least 3:\n%s", seed, got, c.listCaptions())
		}
	}

	if len(checked) < len(logOpeningClaims) {
		t.Errorf("got captions only for %v, want one for each claim", checked)
	}
}

func TestClientsAreServedSoonAfterAFailover(t *testing.T) {
	const limit = 8 * time.Second
	for _, servers := range testenv.Sample(t, []string{"3", "5", "3 nacks=true", "5 nacks=true"}, 4) {
		for seed := range testenv.Pick[uint64](2, 12) {
			c := playCalmly(t, silentOpeningLog+" servers="+servers, 1+seed*100)
			c.run(20)
			for fact := range c.world().Facts().Of("leads") {
				c.typeLines("crash " + string(fact.Node))
			}
			c.run(60)

			var sinceElection time.Duration
			served := map[engine.NodeID]bool{}
			for _, p := range c.Timeline.Line()[1:] {
				if countFacts(p.Parent, "leads") < 2 || len(served) == 2 {
					continue
				}
				sinceElection += time.Duration(p.Timing.Delay) * time.Millisecond
				if p.Choice.Verb == engine.DeliverMsg && p.Choice.Kind == "reply" {
					served[p.Choice.To] = true
				}
			}
			if len(served) < 2 || sinceElection > limit {
				t.Errorf("%s servers, seed %d: %d clients are served %v after the election, want 2 within %v", servers, seed, len(served), sinceElection, limit)
			}
		}
	}
}

func TestUntouchedLogSendsItsFirstCommandOnce(t *testing.T) {
	for seed := range testenv.Pick[uint64](6, 100) {
		c := playCalmly(t, openingLog, 1+seed*100)
		c.run(12)

		arrivals := 0
		for _, p := range c.Timeline.Line()[1:] {
			if p.Choice.Verb == engine.DeliverMsg && p.Choice.Kind == "request" && p.Choice.Key == "c1.1" {
				arrivals++
			}
		}
		if arrivals != 1 {
			t.Errorf("seed %d: the first request arrives %d times, want 1", c.Sim.Seed, arrivals)
		}
	}
}
