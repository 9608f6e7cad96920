package claims

import (
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/outlook"
)

// The captions of faults say what can still happen. These tests search the orders of the remaining steps,
// and judge by the facts and results that the steps record.

var (
	faultCanClaim   = regexp.MustCompile(`(\w+) (can still|can now|can no longer|was already unable to|cannot) (get its quorum|reach its \w+ quorum|meet|complete|learn|finish its|win this election|commit entry \d+|lead|(?:decide|confirm) slot \d+)`)
	faultCountClaim = regexp.MustCompile(`(can still|can now|can no longer|was already unable to|cannot) [^:.]+\. It needs (\d+) more \w+, and (?:only )?(\d+|none) can arrive`)
	faultNoAttempt  = regexp.MustCompile(`No attempt by (\w+)(?: to \w+ \w+)? can finish`)
	faultOnlyUp     = regexp.MustCompile(`Only ((?:\w+\d(?:, | and )?)+) (?:is|are) up`)
	faultUnneeded   = regexp.MustCompile(`does not need th|would have (ignored|refused|kept)`)
	faultChosen     = regexp.MustCompile(`(\w+) (?:stays|has been) chosen[.,]`)
)

// futures is a depth-first search of what can follow a state without faults or repairs.
type futures struct {
	allows func(c engine.Choice) bool
	isGoal func(s *engine.Step) bool
	seen   map[uint64]bool
	// unoffered are further steps to try: legal, but not among the enabled choices.
	unoffered []engine.Choice
	// isRuledOut reports whether a calculation shows that the goal cannot be reached. It may be nil.
	isRuledOut func(w *engine.World) bool
}

const maxFutures = 200

func (fs futures) reaches(w *engine.World) bool {
	for _, c := range append(w.Enabled(&engine.Menu{}, nil), fs.unoffered...) {
		if (c.Verb != engine.DeliverMsg && c.Verb != engine.FireTimer) || !fs.allows(c) || len(fs.seen) >= maxFutures {
			continue
		}
		step, err := w.Explain(c)
		if err != nil {
			continue
		}
		if fs.isGoal(step) {
			return true
		}
		if next := step.World(); !fs.seen[next.Fingerprint()] {
			fs.seen[next.Fingerprint()] = true
			if fs.reaches(next) {
				return true
			}
		}
	}
	return false
}

// checkPossible compares a claim that the goal can or cannot be reached from w with the search. If that
// ends at its bound, isRuledOut decides, or else the claim is counted separately.
func (fs futures) checkPossible(f *frame, kind string, w *engine.World, claimed bool) {
	fs.seen = map[uint64]bool{}
	found := fs.reaches(w)
	switch {
	case found || len(fs.seen) < maxFutures:
		f.check(kind, found == claimed, "possible = %v, but the screen says %v", found, claimed)
	case fs.isRuledOut != nil:
		f.check(kind+" (by calculation)", fs.isRuledOut(w) != claimed, "the screen says possible = %v", claimed)
	default:
		f.check(kind+" (search stopped at its bound)", true, "")
	}
}

func isDelivery(c engine.Choice) bool { return c.Verb == engine.DeliverMsg }

func anyChoice(engine.Choice) bool { return true }

// recordsFact returns the goal that a node, or the observer for "", records a fact of one of the kinds.
func recordsFact(node string, kinds ...string) func(*engine.Step) bool {
	return func(s *engine.Step) bool {
		return slices.ContainsFunc(s.Facts, func(f engine.Fact) bool { return string(f.Node) == node && slices.Contains(kinds, f.Kind) })
	}
}

// succeeds returns the goal that a request of the client, or of any for "", returns OK.
func succeeds(client string) func(*engine.Step) bool {
	return func(s *engine.Step) bool {
		if !s.Returned() {
			return false
		}
		op := s.World().History().Last()
		return op.Outcome == engine.OK && (client == "" || string(op.Client) == client)
	}
}

// faultCaption returns the consequence of the frame's step, after checking the claims that read the same
// in all protocols.
func faultCaption(f *frame) outlook.Consequence {
	c := outlook.DescribeAt(f.at)
	if c.Text == "" {
		return c
	}
	f.check("shown", slices.Contains(narrate.DescribeForScreenReader(f.at), c.Text), "plain mode lacks %q", c.Text)
	if m := faultCountClaim.FindStringSubmatch(c.Text); m != nil {
		needed, _ := strconv.Atoi(m[2])
		coming, _ := strconv.Atoi(m[3])
		f.check("count", claimsPossible(m[1]) == (coming >= needed), "the numbers contradict the claim: %s", m[0])
	}
	if m := faultOnlyUp.FindStringSubmatch(c.Text); m != nil {
		named := strings.Fields(strings.NewReplacer(",", "", " and", "").Replace(m[1]))
		sys := f.world.System()
		role := sys.Role(engine.NodeID(f.findNode(named[0], "acceptor")))
		for _, n := range sys.Nodes() {
			f.check("only up", n.Role != role.ID || f.world.Up(n.ID) == slices.Contains(named, outlook.Name(sys, n.ID)), "%s: wrong about %s", m[0], n.ID)
		}
	}
	if faultUnneeded.MatchString(c.Text) {
		step, err := f.step.From.On(engine.Bag).Explain(f.step.Taken.Choice(engine.DeliverMsg))
		isUsed := err != nil || len(step.Quorums) > 0 || recordsFact(string(f.step.Taken.To), "vote", "learnt", "siblings")(step)
		f.check("not needed", !isUsed, "the message would have had an effect")
	}
	return c
}

// findNode returns the ID of the node of a role that a caption calls name, or else name.
func (f *frame) findNode(name, role string) string {
	for _, id := range storeNodes(f.world, role) {
		if outlook.Name(f.world.System(), id) == name {
			return string(id)
		}
	}
	return name
}

func claimsPossible(words string) bool { return words == "can still" || words == "can now" }

// claimsBlocked reports whether the status line has just begun to say that there is no quorum, after
// checking that the caption agrees with it.
func claimsBlocked(f *frame, c outlook.Consequence) bool {
	isBlocked := func(w *engine.World) bool {
		return slices.ContainsFunc(w.Status(), func(s engine.Status) bool { return s.Blocks && strings.HasPrefix(s.Text, "no quorum") })
	}
	if c.Blocks {
		f.check("blocked in both places", isBlocked(f.world), "only the caption says blocked")
	}
	return isBlocked(f.world) && !isBlocked(f.step.From)
}

// afterCall returns the state after a request, or w if it is illegal.
func afterCall(w *engine.World, line string) *engine.World {
	c, _ := engine.ParseChoice(line)
	if next, _, err := w.Take(c); err == nil {
		return next
	}
	return w
}

func formsQuorum(node string) func(*engine.Step) bool {
	return func(s *engine.Step) bool {
		return slices.ContainsFunc(s.Quorums, func(q engine.Quorum) bool { return string(q.By) == node })
	}
}

func checkPaxosFault(f *frame, model *paxosModel) {
	model.record(f)
	c := faultCaption(f)
	if m := faultCanClaim.FindStringSubmatch(c.Text); m != nil && m[3] == "learn" {
		isFIFO := f.world.System().Config().Network == engine.Fifo // there, an Accept waits behind the Prepare of its ballot
		isVote := func(c engine.Choice) bool {
			return isDelivery(c) && (isFIFO || c.Kind != "prepare") && c.Kind != "promise"
		}
		futures{allows: isVote, isGoal: recordsFact(f.findNode(m[1], "learner"), "learnt")}.checkPossible(f, "can learn", f.world, claimsPossible(m[2]))
	} else if m != nil {
		futures{allows: isDelivery, isGoal: formsQuorum(f.findNode(m[1], "proposer"))}.checkPossible(f, "can get its quorum", f.world, claimsPossible(m[2]))
	}
	if m := faultNoAttempt.FindStringSubmatch(c.Text); m != nil {
		proposer := f.findNode(m[1], "proposer")
		cannotFinish := func(w *engine.World) bool { return !model.mayFinish(w, engine.NodeID(proposer)) }
		futures{allows: anyChoice, isGoal: succeeds(proposer), isRuledOut: cannotFinish}.checkPossible(f, "no attempt", f.world, false)
	}
	if m := faultChosen.FindStringSubmatch(c.Text); m != nil {
		chosen := slices.Collect(f.world.Facts().Of("chosen"))
		f.check("chosen", len(chosen) > 0 && chosen[0].Value == m[1], "chosen: %v", chosen)
	}
	if strings.Contains(c.Text, "can still be chosen") {
		futures{allows: isDelivery, isGoal: recordsFact("", "chosen")}.checkPossible(f, "can be chosen", f.world, true)
	}
	if claimsBlocked(f, c) {
		chooses := func(s *engine.Step) bool { return succeeds("")(s) || recordsFact("", "chosen")(s) }
		futures{allows: isDelivery, isGoal: chooses}.checkPossible(f, "blocked", f.world, false)
		busy := afterCall(afterCall(f.world, "call P1 propose plum"), "call P2 propose plum")
		cannotChoose := func(w *engine.World) bool {
			return !slices.ContainsFunc(storeNodes(w, "proposer"), func(id engine.NodeID) bool { return w.Up(id) && model.mayWinNewBallot(w, id, false) })
		}
		futures{allows: anyChoice, isGoal: chooses, isRuledOut: cannotChoose}.checkPossible(f, "blocked for new ballots", busy, false)
	}
}

func TestPaxosFaultCaptionsAreTrue(t *testing.T) {
	quorums := []string{"1", "2", "3", "weights 2 1 1 need 3", "A1+A2 A2+A3"}
	sweep{
		protocol: "paxos", steps: 30, start: paxosStart,
		values: map[string][]string{"quorum1": quorums, "quorum2": quorums},
		request: func(_ *timeline.Point, rng *rand.Rand) string {
			return pick(rng, "call P1 propose pear", "call P2 propose fig")
		},
		newChecker: func(start *engine.World) func(*frame) {
			model := newPaxosModel(start)
			return func(f *frame) { checkPaxosFault(f, model) }
		},
		claims: []string{"can get its quorum", "count", "blocked", "not needed"},
	}.run(t)
}

func checkStoreFault(f *frame) {
	c := faultCaption(f)
	ofRequest := func(step engine.Choice) bool {
		return step.Key == c.Wait.ID || (step.Verb == engine.FireTimer && slices.Contains([]string{"flush", "speculate", "timeout"}, step.Kind))
	}
	// A quorum of replies ends a request, or starts the second round of a read.
	hasQuorum := func(s *engine.Step) bool {
		startsRound := s.Choice.Key == c.Wait.ID && slices.ContainsFunc(s.Whys, func(y engine.Why) bool { return y.Rule == "digests-differ" || y.Rule == "repair-before" })
		return startsRound || slices.ContainsFunc(s.Sent, func(m *engine.Message) bool { return m.Key == c.Wait.ID && strings.HasSuffix(m.Kind, "-ok") })
	}
	if m := faultCanClaim.FindStringSubmatch(c.Text); m != nil && m[3] == "finish its" {
		// A coordinator writes to a restarted replica only once it has stopped suspecting it.
		var trusts []engine.Choice
		if restart := f.step.Choice; restart.Verb == engine.RestartHost && claimsPossible(m[2]) {
			for _, id := range f.world.System().Hosts() {
				trusts = append(trusts, engine.Choice{Verb: engine.FireTimer, From: engine.NodeID(id), Kind: "trust-" + string(restart.From)})
			}
		}
		allows := func(step engine.Choice) bool { return ofRequest(step) || strings.HasPrefix(step.Kind, "trust-") }
		futures{allows: allows, unoffered: trusts, isGoal: succeeds(m[1])}.checkPossible(f, "can finish", f.world, claimsPossible(m[2]))
	} else if m != nil {
		asksFallback := strings.Contains(c.Text, "must now ask a fallback") // which it does once it suspects a replica
		allows := func(step engine.Choice) bool {
			return ofRequest(step) || (asksFallback && strings.HasPrefix(step.Kind, "suspect-"))
		}
		futures{allows: allows, isGoal: hasQuorum}.checkPossible(f, "can get its quorum", f.world, claimsPossible(m[2]))
	}
	if faultNoAttempt.MatchString(c.Text) {
		futures{allows: ofRequest, isGoal: hasQuorum}.checkPossible(f, "no attempt", f.world, false)
	}
	if !claimsBlocked(f, c) {
		return
	}
	deliveries := futures{allows: isDelivery, isGoal: succeeds("")}
	deliveries.checkPossible(f, "blocked", f.world, false)
	for op := range f.world.History().Recent() { // the claim is about requests like the latest
		args, _ := engine.SplitVia(op.Args)
		for _, via := range f.world.System().Hosts() {
			again := afterCall(f.world, fmt.Sprintf("call %s %s %s via %s", op.Client, op.Name, strings.Join(args, " "), via))
			if again != f.world {
				deliveries.checkPossible(f, "blocked for new requests", again, false)
			}
		}
		break
	}
}

func TestStoreFaultCaptionsAreTrue(t *testing.T) {
	sweep{
		protocol: "quorum", steps: 40,
		request: func(at *timeline.Point, rng *rand.Rand) string {
			level := pick(rng, "", "", "", "", " at ONE", " at ALL", " at ANY", " at LOCAL_QUORUM", " at EACH_QUORUM")
			return fmt.Sprintf("call %s %s%s via %s", pick(rng, "c1", "c2"), pick(rng, "put x a", "put x b", "get x", "get x", "delete x"), level, pick(rng, at.State().System().Hosts()...))
		},
		newChecker: func(*engine.World) func(*frame) { return checkStoreFault },
		claims:     []string{"can get its quorum", "can finish", "count", "blocked", "not needed"},
	}.run(t)
}

// checkLogFault checks the claims about elections and commits.
func checkLogFault(f *frame) {
	m := faultCanClaim.FindStringSubmatch(faultCaption(f).Text)
	if m == nil {
		return
	}
	node := engine.NodeID(m[1])
	kind, goal := "can lead", func(s *engine.Step) bool { return f.world.System().Role(node).Leads(s.After(node)) }
	switch words := strings.Fields(m[3]); words[0] {
	case "commit":
		index, _ := strconv.Atoi(words[2])
		kind, goal = "can commit", func(s *engine.Step) bool {
			return slices.ContainsFunc(s.After(node).Fields(), func(field engine.Field) bool {
				committed, _, _ := strings.Cut(field.Text, " ")
				n, _ := strconv.Atoi(committed)
				return field.ID == "committed" && n >= index && f.world.System().Role(node).Leads(s.From.Node(node))
			})
		}
	case "decide", "confirm":
		kind, goal = "can commit", func(s *engine.Step) bool {
			return slices.ContainsFunc(s.Whys, func(y engine.Why) bool { return y.Node == node && y.Rule == "know-chosen" && y.Args[0] == words[2] })
		}
	}
	// A client's request would start another round.
	inRound := func(c engine.Choice) bool {
		return isDelivery(c) && (c.From == node || c.To == node) && !f.world.System().Role(c.From).Client
	}
	futures{allows: inRound, isGoal: goal}.checkPossible(f, kind, f.world, claimsPossible(m[2]))
}

func TestLogFaultCaptionsAreTrue(t *testing.T) {
	for _, protocol := range []string{"raft", "multi-paxos"} {
		t.Run(protocol, func(t *testing.T) {
			sweep{
				protocol: protocol, steps: 40,
				request: func(_ *timeline.Point, rng *rand.Rand) string {
					return "call c1 put x a via " + pick(rng, "S1", "S2", "S3")
				},
				newChecker: func(*engine.World) func(*frame) { return checkLogFault },
				claims:     []string{"can lead", "count"},
			}.run(t)
		})
	}
}
