package session

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/testenv"
	"synod/ui/internal/freeplay/playbook"
	"synod/ui/internal/narrate/explain"
)

const openingPaxos = "paxos opening=round"

// typeLines runs commands as at the prompt.
func (c cluster) typeLines(lines ...string) {
	c.t.Helper()
	for _, line := range lines {
		if _, problem := c.Execute(line); problem != "" {
			c.t.Fatalf("%s: %s", line, problem)
		}
	}
}

// listCaptions returns the captions of all key moments so far, one to a line.
func (c cluster) listCaptions() string {
	var text strings.Builder
	for _, m := range c.Moments.Line(c.Timeline.Cursor()) {
		fmt.Fprintln(&text, m.Headline, m.Reason)
	}
	return text.String()
}

func (c cluster) wantCaptions(texts ...string) {
	c.t.Helper()
	rest := c.listCaptions()
	for _, text := range texts {
		_, after, found := strings.Cut(rest, text)
		if !found {
			c.t.Fatalf("got the captions\n%swant %q in this order", c.listCaptions(), texts)
		}
		rest = after
	}
}

func (c cluster) wantNoCaptions(texts ...string) {
	c.t.Helper()
	for _, text := range texts {
		if strings.Contains(c.listCaptions(), text) {
			c.t.Errorf("got the captions\n%swant none with %q", c.listCaptions(), text)
		}
	}
}

func (c cluster) hasProposed(id engine.NodeID) bool {
	return slices.ContainsFunc(c.world().History().Ops(), func(op *engine.Op) bool { return op.Client == id })
}

func TestPaxosOpeningSuitsOtherClusters(t *testing.T) {
	for _, settings := range []string{
		"acceptors=4", "acceptors=7", "acceptors=9", "proposers=3", "learners=3", "learners=2 distinguished=1", "nacks=true",
		"accept=equal", "acceptors=4 quorum1=3 quorum2=2", "network=fifo",
	} {
		c := play(t, openingPaxos+" "+settings, 1)
		c.run(30)
		c.wantCaptions("nobody has voted yet", "In Phase 2", "pear is chosen", "counting Accepted", "Now P2", "to report", "refuse", "must propose pear")
		c.wantNoCaptions("times out")
	}
}

func TestProposersRaceWhenARuleIsOff(t *testing.T) {
	lines := func(config string) (steps []string) {
		c := play(t, config, 2003)
		c.run(3)
		for _, p := range c.Timeline.Line()[1:] {
			steps = append(steps, p.Choice.Line())
		}
		return steps
	}

	for _, rule := range []string{" -check-promise", " -retry"} {
		if got, want := lines(openingPaxos+rule), lines("paxos"+rule); !slices.Equal(got, want) {
			t.Errorf("with%s: got the steps %q, want those of the race, %q", rule, got, want)
		}
	}
}

func TestPaxosOpeningUsesTheBallotNotation(t *testing.T) {
	c := play(t, openingPaxos+" notation=dotted", 1)
	c.run(30)
	c.wantCaptions("promise ballot 1.1.", "the higher ballot 1.2.", "promise ballot 1.2.")
	c.wantNoCaptions("1.P")
}

func TestRefusalOfTheSlowAcceptSaysThatTheValueStaysChosen(t *testing.T) {
	c := play(t, openingPaxos, 1)
	c.run(30)
	c.wantCaptions("A3 refuses to vote in ballot 1.P1. It has promised ballot 1.P2, and P1's ballot 1.P1 is lower. pear stays chosen")
}

func TestSlowAcceptsLeadFromTheOpeningToADuel(t *testing.T) {
	c := play(t, openingPaxos, 1)
	c.Sim.Slow = playbook.Of("paxos").Slow
	c.run(60)
	if facts := c.world().Facts(); facts.Count("chosen") > 0 || facts.Count("free") < 5 {
		t.Errorf("got %d choices in %d ballots, want none in at least 5", facts.Count("chosen"), facts.Count("free"))
	}
}

func TestSlowAcceptSpeedsUpWhenItsVoteIsNeeded(t *testing.T) {
	for _, fault := range []string{"crash A1", "drop P1>A2 accept", "delay P1>A1 accept", "partition A2"} {
		for seed := range testenv.Pick[uint64](2, 10) {
			c := play(t, openingPaxos, seed+1)
			c.run(3.5) // the Accepts are on their way
			c.typeLines(fault)
			c.run(30)
			c.wantCaptions("pear is chosen in ballot 1.P1", "Now P2", "must propose pear")
			c.wantNoCaptions("times out")
		}
	}
}

func TestSecondProposerDoesNotWaitForAHopelessBallot(t *testing.T) {
	for _, faults := range []string{"partition P1", "crash P1", "drop P1>A1 prepare; drop P1>A2 prepare"} {
		c := play(t, openingPaxos, 1)
		c.run(1.5) // the Prepares are on their way
		c.typeLines(strings.Split(faults, "; ")...)
		c.run(1.1)
		if !c.hasProposed("P2") {
			t.Errorf("P2 is still idle a second after %q", faults)
		}
	}
}

func TestPaxosOpeningTellsOfNothingBehindAPartition(t *testing.T) {
	for _, seconds := range []float64{2.5, 3.5, 4.5} {
		c := play(t, openingPaxos+" acceptors=5", 1)
		c.run(seconds)
		c.typeLines("partition A1 A2 A3 P1 L1 | A4 A5 P2")
		c.run(20)
		c.wantCaptions("L1 learns that pear is chosen", "Now P2 wants fig")
		c.wantNoCaptions("slow", "to report:")
	}
}

func TestUsersProposalEndsThePaxosOpeningUntilItIsUndone(t *testing.T) {
	c := play(t, openingPaxos, 1)
	c.run(3.5)
	c.typeLines("call P2 propose kiwi")
	c.run(1)
	isAccept := func(e engine.Envelope) bool { return e.Kind == "accept" }
	if slices.ContainsFunc(c.world().Flight(), isAccept) {
		t.Error("an Accept is still slow after the user's request")
	}

	c.Undo()
	c.run(30)
	c.wantCaptions("The Accept to A3 is slow", "Now P2 wants fig", "A3 refuses to vote", "must propose pear")
}

// After any faults, the opening's captions are true, P2 comes, and a repaired cluster serves both proposers.
func TestDisturbedPaxosOpeningIsTruthfulAndLive(t *testing.T) {
	settings := []string{"", "", "acceptors=5", "acceptors=5", "acceptors=4 learners=2", "proposers=3", "nacks=true", "-retry"}
	checked := map[string]int{}
	for seed := range testenv.Pick[uint64](16, 1000) {
		setting := settings[seed%uint64(len(settings))]
		random := rand.New(rand.NewPCG(seed, 0))
		c := play(t, openingPaxos+" "+setting, seed+1)
		for range 1 + random.IntN(3) {
			c.Elapse(time.Duration(random.IntN(6000)) * time.Millisecond)
			c.typeLines(c.pickDisturbance(random))
		}
		c.run(20)

		if c.world().Up("P2") && !c.hasProposed("P2") {
			t.Errorf("seed %d: P2 never comes:\n%s", seed, c.listCaptions())
		}
		for _, p := range c.Timeline.Line()[1:] {
			if claim := c.findFalseClaim(p, checked); claim != "" {
				t.Errorf("seed %d, step %d: %q is false:\n%s", seed, p.Step, claim, c.listCaptions())
			}
		}

		c.repairAll()
		c.run(120)
		if setting != "-retry" && (len(c.world().History().AllPending()) > 0 || !c.hasProposed("P2")) {
			t.Errorf("seed %d: the repaired cluster does not finish:\n%s", seed, c.listCaptions())
		}
	}

	for _, claim := range openingClaims {
		if checked[claim.pattern.String()] == 0 {
			t.Errorf("no caption matches %q", claim.pattern)
		}
	}
}

// pickDisturbance returns a command for a fault, a repair or a request that is possible now.
func (c cluster) pickDisturbance(random *rand.Rand) string {
	w := c.world()
	var nodes, side []string
	for _, n := range w.System().Nodes() {
		nodes = append(nodes, string(n.ID))
		if random.IntN(3) == 0 {
			side = append(side, string(n.ID))
		}
	}

	for {
		node, other := nodes[random.IntN(len(nodes))], nodes[random.IntN(len(nodes))]
		commands := []string{
			"crash " + node, "restart " + node, "cut " + node + ">" + other, "partition " + strings.Join(side, " "), "heal",
			"call " + node + " propose kiwi",
		}
		if flight := w.Flight(); len(flight) > 0 {
			message := flight[random.IntN(len(flight))]
			commands = append(commands, "drop "+message.Line(), "dup "+message.Line(), "deliver "+message.Line())
			isDelayed := c.Sim.Instructions().Delayed.Has(message.Choice(engine.DeliverMsg))
			if !isDelayed && random.IntN(5) == 0 {
				return "delay " + message.Line()
			}
		}

		command := commands[random.IntN(len(commands))]
		choice, err := engine.ParseChoice(command)
		if err != nil {
			continue
		}
		if choice, err = w.Resolve(choice); err == nil && w.Legal(choice) == nil {
			return command
		}
	}
}

func (c cluster) repairAll() {
	if len(c.world().Cuts()) > 0 {
		c.typeLines("heal")
	}
	for _, n := range c.world().System().Nodes() {
		if !c.world().Up(n.ID) {
			c.typeLines("restart " + string(n.ID))
		}
	}
}

// openingClaims are the statements of the opening's captions. holds gets the point of the caption and the submatches.
var openingClaims = []struct {
	pattern *regexp.Regexp
	holds   func(c cluster, at *timeline.Point, match []string) bool
}{
	{regexp.MustCompile(`nobody has voted yet|No promise has reported a vote`), func(_ cluster, at *timeline.Point, _ []string) bool {
		return at.State().Facts().Count("vote") == 0
	}},
	{regexp.MustCompile(`(?:learns that|does not know that) (\w+) is chosen|(\w+) stays chosen: a quorum`), func(_ cluster, at *timeline.Point, match []string) bool {
		for chosen := range at.State().Facts().Of("chosen") {
			return chosen.Value == match[1]+match[2]
		}
		return false
	}},
	{regexp.MustCompile(`The Accepts? to (.*) (?:is|are) slow`), func(c cluster, at *timeline.Point, match []string) bool {
		later := c.listDeliveries(at, at.Step)
		return allAcceptors(match[1], func(id string) bool { return slices.Contains(later, "P1>"+id+" accept") })
	}},
	{regexp.MustCompile(`to report: (.*) ha(?:s|ve) accepted (\w+)`), func(c cluster, at *timeline.Point, match []string) bool {
		all := c.listDeliveries(at, 0)
		votes := slices.Collect(at.State().Facts().With("vote", "1.P1"))
		return allAcceptors(match[1], func(id string) bool {
			hasVoted := slices.ContainsFunc(votes, func(f engine.Fact) bool { return string(f.Node) == id && f.Value == match[2] })
			return hasVoted && slices.Contains(all, id+">P2 promise")
		})
	}},
}

func allAcceptors(list string, holds func(id string) bool) bool {
	return !slices.ContainsFunc(regexp.MustCompile(`A\d`).FindAllString(list, -1), func(id string) bool { return !holds(id) })
}

// findFalseClaim returns a false statement in the caption of the step to p, or "". It counts those that it checks.
func (c cluster) findFalseClaim(p *timeline.Point, checked map[string]int) string {
	m, _ := explain.MomentAt(p)
	for _, claim := range openingClaims {
		match := claim.pattern.FindStringSubmatch(m.Headline + " " + m.Reason)
		if match == nil {
			continue
		}
		checked[claim.pattern.String()]++
		if !claim.holds(c, p, match) {
			return match[0]
		}
	}
	return ""
}

// listDeliveries returns the deliveries after a step, such as "P1>A3 accept", if the user releases all delayed messages
// at a point and then does nothing more.
func (c cluster) listDeliveries(at *timeline.Point, afterStep int) (deliveries []string) {
	fork := c.Sim.Fork(at)
	fork.Delayed = ""
	for range 100 {
		fork.Step()
	}
	for p := fork.Point; p.Step > afterStep; p = p.Parent {
		if p.Choice.Verb == engine.DeliverMsg {
			deliveries = append(deliveries, fmt.Sprintf("%s>%s %s", p.Choice.From, p.Choice.To, p.Choice.Kind))
		}
	}
	return deliveries
}
