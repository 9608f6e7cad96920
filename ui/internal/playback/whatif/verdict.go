package whatif

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/show"
)

// wording is how a verdict refers to what distinguishes the two runs.
type wording struct {
	cause            string // such as "your drop"
	pronoun          string // "it" or "the faults"
	isPlural         bool
	baselineTitle    string // such as "Without your drop"
	sufficientFaults string // such as "the crash of B is enough", or ""
}

// wordingFor returns the words with which a verdict refers to the user's faults. There must be at least one.
func wordingFor(faults []Fault) wording {
	if len(faults) > 1 {
		cause := fmt.Sprintf("your %d faults", len(faults))
		return wording{cause: cause, pronoun: "the faults", isPlural: true, baselineTitle: "Without your faults"}
	}

	cause := "your " + cmp.Or(Noun(faults[0].Choice), delayNoun) // the choice of a delay is a delivery, which has no noun
	return wording{cause: cause, pronoun: "it", baselineTitle: "Without " + cause}
}

// causeHas returns the start of a sentence, such as "your drop has" or "your 2 faults have".
func (w wording) causeHas() string {
	if w.isPlural {
		return w.cause + " have"
	}
	return w.cause + " has"
}

// aboutChangedRun returns a sentence about the changed run, such as "With the faults, fig is chosen".
func (w wording) aboutChangedRun(clause string) string { return "With " + w.pronoun + ", " + clause }

// aboutBaseline returns a sentence about the baseline run, such as "Without the faults, pear is chosen".
func (w wording) aboutBaseline(clause string) string { return "Without " + w.pronoun + ", " + clause }

// newComparison judges two runs that have been played, and returns the verdict with its text for the screen.
func (p *runPair) newComparison(words wording) *Comparison {
	c := &Comparison{
		Titles: [2]string{words.baselineTitle, "With " + words.cause},
		Steps:  alignPaths(p.baseline.path, p.changed.path),
		runs:   p,
	}
	d, unfinished := p.findDifference(), p.findUnfinished()
	damage := p.findDamage(words)

	var headline, detail string
	switch {
	case d.kind != noDifference:
		c.Verdict = Changed
		c.Cited = p.opIDsOf(d.request)
		headline, detail = p.describeChangedOutcome(d, words, damage)
	case unfinished != nil:
		c.Verdict = Unfinished
		headline, detail = p.describeUnfinished(unfinished, words, damage)
	case len(p.changed.requests) == 0:
		c.Verdict, headline, detail = p.judgeWithoutRequests(words, damage)
	default:
		c.Verdict, headline, detail = p.judgeSameOutcome(words, damage)
	}

	c.Headline = show.Clean("In this run, " + headline + ".")
	c.Detail = show.Clean(joinSentences(detail))
	return c
}

// describeUnfinished returns the text of the verdict if a request is still in progress in one of the runs.
func (p *runPair) describeUnfinished(request *requestResults, words wording, damage damage) (headline, detail string) {
	name := nameRequest(p.baseline.World(), request.choice)
	headline = "with " + words.cause + ", " + name + " " + p.changed.describeResult(request.changed)
	without := words.aboutBaseline("that request " + p.baseline.describeResult(request.baseline))
	return headline, joinSentences(without, damage.description)
}

// judgeWithoutRequests returns the verdict and its text if no client has made a request in the run with the faults.
// The verdict is NotYet if a future request could still show an effect, and Unchanged otherwise.
func (p *runPair) judgeWithoutRequests(words wording, damage damage) (verdict Verdict, headline, detail string) {
	slowdown := p.describeSlowdown(words)
	outcome := p.describeSharedOutcome()

	isOpenEnded := p.changed.script == nil
	mayShowLater := isOpenEnded || damage.canAffectRequests
	if !mayShowLater {
		headline = words.causeHas() + " affected no request and no guarantee"
		return Unchanged, headline, joinSentences(slowdown, outcome, damage.description)
	}

	headline = words.causeHas() + " affected no request yet"
	if isClusterBlocked(p.changed.World()) && !isClusterBlocked(p.baseline.World()) {
		headline = words.causeHas() + " blocked the cluster, but affected no request yet"
	}

	mainWarning := cmp.Or(damage.description, slowdown) // lasting damage matters more than a slowdown
	return NotYet, headline, joinSentences(mainWarning, outcome)
}

// judgeSameOutcome returns the verdict and its text if all requests end the same way in both runs.
func (p *runPair) judgeSameOutcome(words wording, damage damage) (verdict Verdict, headline, detail string) {
	outcome := p.describeSharedOutcome()
	if damage.canAffectRequests {
		return NotYet, words.causeHas() + " not changed the outcome yet", joinSentences(outcome, damage.description)
	}
	if slowdown := p.describeSlowdown(words); slowdown != "" {
		return Slower, words.cause + " cost a timeout, but the result is the same", joinSentences(slowdown, outcome)
	}
	return Unchanged, words.cause + " did not change the outcome", joinSentences(outcome, damage.description)
}

// opIDsOf returns the ID of a request's operation in the baseline, followed by its ID in the changed run.
// It returns nil for a nil request.
func (p *runPair) opIDsOf(request *requestResults) []string {
	if request == nil {
		return nil
	}
	inBaseline, _ := p.baseline.findRequest(request.key)
	changedID := request.opID // requestResults embeds the request as the changed run has made it
	return []string{inBaseline.opID, changedID}
}

// describeChangedOutcome returns the text of the verdict on runs that differ by d. The headline is a clause
// such as "your crash changed the outcome: a stale read".
func (p *runPair) describeChangedOutcome(d difference, words wording, damage damage) (headline, detail string) {
	var effect string
	switch d.kind {
	case causedViolation:
		effect, detail = p.describeCausedViolation(d, words)
	case avoidedViolation:
		effect, detail = p.describeAvoidedViolation(d, words)
	case otherDecision:
		effect, detail = p.describeOtherDecision(d, words)
	case otherResult:
		effect, detail = p.describeOtherResult(d, words)
		detail = joinSentences(detail, damage.description) // the damage may explain the result
	}

	if words.sufficientFaults != "" { // such as "the crash of B is enough"
		return words.sufficientFaults + " to change the outcome: " + effect, detail
	}
	return words.cause + " changed the outcome: " + effect, detail
}

// describeCausedViolation names a violation that only the changed run has, such as "a stale read". The detail
// has the results of the violating request or, if there is none, the property's own explanation.
func (p *runPair) describeCausedViolation(d difference, words wording) (effect, detail string) {
	effect = d.property.Broke()
	if d.request == nil {
		explanation := p.changed.tallyOf(d.property).Broken
		return effect, words.aboutChangedRun(explanation)
	}

	changedResult, baselineResult := p.describeBothResults(d.request, words)
	return effect, joinSentences(words.aboutChangedRun(changedResult), baselineResult)
}

// describeAvoidedViolation describes a violation that only the baseline has. If a request ends differently too,
// its result is the effect for the headline, and the violation appears only in the detail.
func (p *runPair) describeAvoidedViolation(d difference, words wording) (effect, detail string) {
	violation := "Only without " + words.pronoun + ": " + d.property.Broke()
	if d.request == nil {
		return "a violation is avoided", joinSentences(violation)
	}

	changedResult, baselineResult := p.describeBothResults(d.request, words)
	return changedResult, joinSentences(baselineResult, violation)
}

// describeOtherDecision returns an effect such as "fig is chosen instead of pear". If one of the runs has chosen
// nothing, the baseline gets a sentence of its own in the detail.
func (p *runPair) describeOtherDecision(d difference, words wording) (effect, detail string) {
	chosenInBaseline := chosenValues(p.baseline.World())
	if chosenInBaseline != nil && d.chosenInChanged != nil {
		return describeChoice(d.chosenInChanged) + " instead of " + prose.List(chosenInBaseline), ""
	}
	return describeChoice(d.chosenInChanged), words.aboutBaseline(describeChoice(chosenInBaseline))
}

// describeOtherResult describes a request that ends differently in the two runs. The detail adds one piece of
// context: the value that both runs choose anyway, or else a new leader, or else further changed requests.
func (p *runPair) describeOtherResult(d difference, words wording) (effect, detail string) {
	changedResult, baselineResult := p.describeBothResults(d.request, words)

	// If both runs have chosen a value, it is the same one. Otherwise d would be about the values, which rank higher.
	chosenInBaseline := chosenValues(p.baseline.World())
	haveBothChosen := chosenInBaseline != nil && d.chosenInChanged != nil
	if haveBothChosen {
		return changedResult, joinSentences(baselineResult, "Either way, "+describeChoice(chosenInBaseline))
	}

	context := cmp.Or(p.describeNewLeader(words), p.describeFurtherChanges(d.request.key))
	return changedResult, joinSentences(baselineResult, context)
}

// describeBothResults returns texts such as "c1's get(k) fails" and "Without it, that request returns fig".
func (p *runPair) describeBothResults(request *requestResults, words wording) (changedResult, baselineResult string) {
	changedResult = nameRequest(p.changed.World(), request.choice) + " " + request.changed.String()
	baselineResult = words.aboutBaseline("that request " + request.baseline.String())
	return changedResult, baselineResult
}

// describeFurtherChanges names the next request, apart from the given one, that ends differently, and counts
// the rest. It returns "" if there is none.
func (p *runPair) describeFurtherChanges(except requestKey) string {
	others := slices.DeleteFunc(p.comparableRequests(), func(c requestResults) bool {
		return c.key == except || !c.endsDifferently()
	})
	if len(others) == 0 {
		return ""
	}

	text := "Also changed: " + nameRequest(p.changed.World(), others[0].choice) + " " + others[0].changed.String()
	if len(others) > 1 {
		text += ", and " + prose.Count(len(others)-1, "more request", "more requests")
	}
	return text
}

// describeResult is like r.String, but says for how long this side was played if the request is still in progress.
func (s *side) describeResult(r result) string {
	if r.state == inProgress {
		return "is not finished after " + show.Steps(s.Point.Step-s.start().Step)
	}
	return r.String()
}

// joinSentences ends each text with a full stop, and leaves out the empty ones.
func joinSentences(texts ...string) string {
	var sentences []string
	for _, text := range texts {
		if text != "" {
			sentences = append(sentences, strings.TrimSuffix(text, ".")+".")
		}
	}
	return strings.Join(sentences, " ")
}

// nameRequest returns a name such as "c1's put(cart, milk)", without the options that follow the required arguments.
// A call without required arguments, such as edit(3), keeps its optional ones, since only they tell such calls apart.
func nameRequest(w *engine.World, c engine.Choice) string {
	args, _ := engine.SplitVia(c.Args())
	for _, spec := range w.System().CallSpecs(c.From) {
		if spec.Name != c.Kind {
			continue
		}

		firstOptional := slices.IndexFunc(spec.Args, func(arg engine.ArgSpec) bool { return arg.Optional })
		if firstOptional > 0 {
			args = args[:min(firstOptional, len(args))]
		}
	}
	return fmt.Sprintf("%s's %s(%s)", nameNode(w, c.From), c.Kind, strings.Join(args, ", "))
}

// describeSharedOutcome describes an outcome that both runs have, such as "Either way, pear is chosen".
// It adds the most important violated guarantee, if there is one.
func (p *runPair) describeSharedOutcome() string {
	w := p.changed.World()
	var summary string
	if values := chosenValues(w); values != nil {
		summary = "Either way, " + describeChoice(values)
	} else {
		summary = p.describeSharedResults()
	}

	violatedIndexes := show.Violations(p.changed.Point)
	if len(violatedIndexes) == 0 {
		return summary
	}
	mostImportant := &w.System().Properties()[violatedIndexes[0]]
	return joinSentences(summary, "In both runs: "+mostImportant.Broke())
}

// describeSharedResults sums up the requests of two runs in which none has ended differently. It returns "" if
// there are no requests to compare.
func (p *runPair) describeSharedResults() string {
	requests := p.comparableRequests()
	isUnfinished := func(r requestResults) bool { return !r.isFinished() }

	switch {
	case len(requests) == 1 && requests[0].baseline == requests[0].changed:
		only := requests[0]
		return "Either way, " + nameRequest(p.changed.World(), only.choice) + " " + only.changed.String()
	case slices.ContainsFunc(requests, isUnfinished): // the script has left a request open in both runs
		return "Where the script stops, no request has ended differently"
	case p.haveWorkloadsDiverged():
		return "The requests that both runs share end the same way; later, the automatic clients send different ones"
	case len(requests) == 2:
		return "Both requests end the same way"
	case len(requests) > 2:
		return fmt.Sprintf("All %d requests end the same way", len(requests))
	}
	return ""
}

// describeNewLeader returns a sentence such as "With it, S2 leads at the end". It returns "" if every leader of the
// changed run also leads in the baseline.
func (p *runPair) describeNewLeader(words wording) string {
	w := p.changed.World()
	var leaders []string
	hasNewLeader := false
	for _, n := range w.System().Nodes() {
		if isLiveLeader(w, n.ID) {
			leaders = append(leaders, nameNode(w, n.ID))
			hasNewLeader = hasNewLeader || !isLiveLeader(p.baseline.World(), n.ID)
		}
	}
	if !hasNewLeader {
		return ""
	}

	verb := prose.Plural(len(leaders), " leads", " each claim to lead")
	return words.aboutChangedRun(prose.List(leaders) + verb + " at the end")
}

// isLiveLeader reports whether a node exists in w, is up, and considers itself the leader.
func isLiveLeader(w *engine.World, id engine.NodeID) bool {
	if w.Node(id) == nil || !w.Up(id) {
		return false
	}
	role := w.System().Role(id)
	return role.Leads != nil && role.Leads(w.Node(id))
}

// describeSlowdown returns a sentence about the extra timeouts of the changed run, or "" if it has no more than
// the baseline. The sentence names a new leader if there is one, and otherwise a node that times out more often.
func (p *runPair) describeSlowdown(words wording) string {
	changedTimeouts, baselineTimeouts := p.changed.listTimeouts(), p.baseline.listTimeouts()
	if len(changedTimeouts) <= len(baselineTimeouts) {
		return ""
	}
	if newLeader := p.describeNewLeader(words); newLeader != "" {
		return newLeader
	}

	// Each timeout of the baseline cancels one of the same node. At least one remains.
	extraTimeouts := changedTimeouts
	for _, node := range baselineTimeouts {
		if i := slices.Index(extraTimeouts, node); i >= 0 {
			extraTimeouts = slices.Delete(extraTimeouts, i, i+1)
		}
	}
	return words.aboutChangedRun(nameNode(p.changed.World(), extraTimeouts[0]) + " times out more often")
}

// listTimeouts returns the nodes that have timed out on this side of a comparison, once for each timeout.
// It counts only the timers that the user sees running down as bars, such as an election timeout. Routine timers,
// such as a heartbeat, have no bar, and their firing is no sign of a slowdown.
func (s *side) listTimeouts() (nodes []engine.NodeID) {
	sys := s.World().System()
	comparedSteps := s.path[1:] // the step to the first point precedes the comparison
	for _, step := range comparedSteps {
		c := step.point.Choice
		if c.Verb != engine.FireTimer {
			continue
		}

		node, timerName := c.From, c.Kind
		if sys.Role(node).Timer(timerName).Bar {
			nodes = append(nodes, node)
		}
	}
	return nodes
}
