package whatif

import (
	"cmp"
	"fmt"
	"math/bits"
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/playback/sim"
	"synod/ui/show"
)

const (
	// maxNamedFaults is the most faults whose subsets are tried.
	maxNamedFaults = 6
	// maxNamingSteps bounds the steps of all those subsets together, so that the answer comes within a second.
	maxNamingSteps = 12_000
	// maxFurtherRequests is how many more requests automatic clients make while damage remains.
	maxFurtherRequests = 6
	// electionTime is long enough for a cluster to notice that its leader is gone, and to elect another.
	electionTime = 150 * sim.Tick
)

// Verdict classifies the result of a comparison.
type Verdict uint8

// The verdicts.
const (
	Unchanged  Verdict = iota
	Slower             // the outcome is the same, after more timeouts
	NotYet             // the outcome is the same, but damage remains or no request has been made
	Unfinished         // a run has reached its bound
	Changed
)

// Comparison is a run without and with some faults or a change of settings, both played to one horizon.
type Comparison struct {
	Titles   [2]string
	Steps    [][2]*timeline.Point // where the runs are at the same time, from where they part to their ends
	Faults   []Fault
	Verdict  Verdict
	Headline string // one sentence that compares the outcomes
	Detail   string
	Scope    string // what is covered, skipped or kept on both sides; may be empty
	// Cited has the ID of the request that ends differently, in each run in which it is made.
	Cited []string

	runs *pair
}

// Compare compares the user's run with the one that has none of the user's recent faults. It returns nil if
// no fault leads to the cursor, and does not change the timeline.
func (a *Account) Compare(s *sim.Sim, t *timeline.Timeline) *Comparison {
	if a.Last(t).Fault == nil {
		return nil
	}
	x := newExperiment(a, s, t)
	if x.faults == nil {
		return nil
	}

	noFaults := func(int) bool { return false }
	p := &pair{base: x.rerun(noFaults), changed: x.own}
	p.playOut(x.firstHorizon())
	p.playWhileDamaged()

	words := wording{cause: "your " + cmp.Or(Noun(x.faults[0].Choice), delayNoun), pronoun: "it"}
	titles := [2]string{"Without " + words.cause, "With " + words.cause}
	if n := len(x.faults); n > 1 {
		words = wording{cause: fmt.Sprintf("your %d faults", n), pronoun: "the faults", isPlural: true}
		titles = [2]string{"Without your faults", "With " + words.cause}
		words.enough = x.markEnough(p)
	}

	c := p.describe(words)
	c.Titles = titles
	c.Faults = x.faults
	c.Scope = joinSentences(describeSkipped(x.own.skipped), x.describeScriptedOutage(), p.describePlayingOn(), x.describeScope())
	return c
}

// WithSettings compares the run up to a point with one that has the same requests and faults, but begins
// at another start. change names the difference, such as "r=2".
func WithSettings(s *sim.Sim, start, to *timeline.Point, change string) *Comparison {
	line := to.Line()[:min(to.Step, MaxRequestSteps)+1]
	var steps []sim.Event
	for _, p := range line[1:] {
		steps = append(steps, sim.Event{Choice: p.Choice, Timing: p.Timing})
	}

	// The user's run serves as the script of both sides.
	x := &experiment{line: line, origin: *NewRun(s.Fork(line[0]), steps), present: s.Settings, isCut: to.Step > MaxRequestSteps}
	x.own = x.newSide()

	// The second side follows the same script from the other start, without automatic clients or losses.
	x.origin.Fork = s.Fork(start)
	x.origin.SetConditions(sim.Conditions{})
	p := &pair{base: x.own, changed: x.newSide()}
	p.playOut(horizon{position: len(steps), playsOn: true})

	c := p.describe(wording{cause: change, pronoun: "it"})
	c.Titles = [2]string{"This run", "With " + change}
	c.Scope = x.describeScope()
	return c
}

// firstHorizon returns how far both sides must at least be played for the user's faults to show. With a script
// under way, that is a number of its steps. Otherwise it is a number of requests and a time.
func (x *experiment) firstHorizon() horizon {
	own := x.own
	h := horizon{position: own.moment.position + MaxRequestSteps, requests: len(own.calls)}
	if followsScript := own.phase != free; followsScript {
		return h
	}
	h.playsOn = true
	h.until = x.end.time

	// A fault shows only in a request, so there has to be one that overlaps or follows it.
	lastFault := x.faults[len(x.faults)-1].Before
	ops := own.World().History()
	isTested := len(ops.AllPending()) > 0 || ops.Len() > lastFault.State().History().Len()
	if !isTested && x.after.Clients {
		h.requests++
	}

	// The loss of a leader shows only after an election.
	hasLeaders := slices.ContainsFunc(own.World().Protocol().Roles, func(r engine.Role) bool { return r.Leads != nil })
	if hasLeaders {
		stepsToFault := lastFault.Step - x.line[0].Step
		faultTime := own.trail[stepsToFault].at.time
		h.atLeast = faultTime + electionTime
	}
	return h
}

// pair is the two sides of a comparison.
type pair struct {
	base, changed *side
	horizon       horizon
}

// playOut plays the changed side to a horizon, and then the base equally far. If the changed side ends unlike
// its script, it plays beyond the script's end, so the base has to do that too.
func (p *pair) playOut(h horizon) {
	p.changed.playTo(h)

	if p.changed.script != nil {
		h.playsOn = h.playsOn || p.changed.differs
		h.requests = max(h.requests, len(p.changed.calls))
	}
	if stoppedMidScript := p.changed.phase == following; stoppedMidScript {
		h.position = p.changed.moment.position
	}
	p.base.playTo(h)
	p.horizon = h
}

// playWhileDamaged lets the automatic clients make further requests while the faults have left damage, such as
// a stale replica, that has not changed any outcome yet.
func (p *pair) playWhileDamaged() {
	for range maxFurtherRequests {
		hasRoom := len(p.changed.trail) < len(p.changed.of.line)+MaxRequestSteps/2
		if !p.changed.Clients || !hasRoom || p.findDifference().kind != noDifference {
			return
		}
		if _, isDamaged := p.findDamage("it"); !isDamaged { // the text is unused, so any pronoun will do
			return
		}

		h := p.horizon
		h.requests++
		p.playOut(h)
	}
}

// markEnough marks a smallest set of the faults that is enough for the difference between the sides. It
// returns a clause such as "the crash of B is enough", or "" if it has found no such set.
func (x *experiment) markEnough(p *pair) string {
	d := p.findDifference()
	if d.kind == noDifference || !x.isReproduced || len(x.faults) > maxNamedFaults {
		return ""
	}

	subset := x.findSmallestSubset(d, p.horizon)
	var numbers []string
	for i := range x.faults {
		if isInSubset := subset&(1<<i) != 0; isInSubset {
			fault := &x.faults[i]
			fault.IsEnough = true
			fault.Remark = prose.Plural(bits.OnesCount(subset), "enough by itself", "enough together")
			numbers = append(numbers, strconv.Itoa(i+1))
		}
	}

	switch len(numbers) {
	case 0:
		return ""
	case 1:
		// The search has stopped at the first fault that is enough, so the later ones are untried.
		first := bits.TrailingZeros(subset)
		for i := first + 1; i < len(x.faults); i++ {
			if isEnough, _ := x.trySubset(1<<i, d, p.horizon); isEnough {
				x.faults[i].Remark = "also enough"
			}
		}
		return x.faults[first].Name + " is enough"
	}
	return "faults " + prose.List(numbers) + " together are enough"
}

// findSmallestSubset returns a smallest set of faults, a bit for each, whose run has the difference d. It
// returns 0 if that takes too many steps. A fault can cancel another's effect, so removing them one by
// one would not do.
func (x *experiment) findSmallestSubset(d difference, h horizon) uint {
	all := uint(1)<<len(x.faults) - 1
	steps := 0
	for size := 1; size < len(x.faults); size++ {
		for subset := range all {
			if bits.OnesCount(subset) != size {
				continue
			}
			if steps > maxNamingSteps {
				return 0
			}

			isEnough, cost := x.trySubset(subset, d, h)
			if isEnough {
				return subset
			}
			steps += cost
		}
	}
	return all
}

// trySubset reports whether all faults of a set are possible without the others, and give the difference d.
func (x *experiment) trySubset(subset uint, d difference, h horizon) (isEnough bool, steps int) {
	isInSubset := func(fault int) bool { return subset&(1<<fault) != 0 }
	s := x.rerun(isInSubset)

	for !s.lacksFault && s.hasRoom() {
		if !s.advance(h) {
			break
		}
	}
	return !s.lacksFault && d.holdsIn(s), len(s.trail)
}

// describeScriptedOutage names the first crash or cut that the script adds to the user's faults, or returns "".
// The user has not seen it yet, and would take its effect for that of their own.
func (x *experiment) describeScriptedOutage() string {
	for _, v := range x.own.trail[len(x.line):] {
		switch c := v.point.Choice; c.Verb {
		case engine.CrashHost, engine.CutLink, engine.PartitionHosts:
			return show.Clean("On both sides, the script adds " + Describe(v.point.Parent.State(), c))
		}
	}
	return ""
}

// describeScope says which part of the user's run the comparison covers, unless that is all of it.
func (x *experiment) describeScope() string {
	var sentences []string
	if x.own.withheld != "" {
		sentences = append(sentences, show.Clean("The script itself keeps "+x.own.withheld+" from arriving in time"))
	}
	if x.hasOlderFaults {
		sentences = append(sentences, fmt.Sprintf("This covers your faults from step %d on; older ones are on both sides", x.line[0].Step+1))
	}
	if x.isCut {
		sentences = append(sentences, fmt.Sprintf("This covers the requests up to step %d", x.tip().Step))
	} else if x.own.phase == following {
		sentences = append(sentences, fmt.Sprintf("This covers the script up to step %d", x.own.script.after(x.own.moment.position).Point.Step))
	}
	if x.isHandPicked {
		sentences = append(sentences, "Both sides have the deliveries that you picked")
	}
	return joinSentences(sentences...)
}

// describePlayingOn returns a sentence if playing on has changed the script's own result, and else "".
func (p *pair) describePlayingOn() string {
	s := p.base
	if s.script == nil || s.phase != free {
		return ""
	}

	end := s.script.after(s.moment.position)
	hasSameDecision := slices.Equal(chosenValues(end.World()), chosenValues(s.World()))
	hasSameViolations := slices.Equal(violatedAt(end.Point), violatedAt(s.Point))
	if hasSameDecision && hasSameViolations {
		return ""
	}
	return "The script stops before this result; both sides were played beyond its end"
}
