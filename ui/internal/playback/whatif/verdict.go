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

// newComparison judges two runs that have been played, and returns the verdict with its text for the screen.
func (p *runPair) newComparison(words wording) *Comparison {
	c := &Comparison{
		Titles: [2]string{words.baselineTitle, "With " + words.cause},
		Steps:  alignPaths(p.baseline.path, p.changed.path),
		runs:   p,
	}
	d, unfinished := p.findDifference(), p.findUnfinished()
	damage := p.findDamage(words.pronoun)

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
	without := "Without " + words.pronoun + ", that request " + p.baseline.describeResult(request.baseline)
	return headline, joinSentences(without, damage.description)
}

// judgeWithoutRequests returns the verdict and its text if no client has made a request in the changed run.
func (p *runPair) judgeWithoutRequests(words wording, damage damage) (verdict Verdict, headline, detail string) {
	slowdown := p.describeSlowdown(words.pronoun)
	outcome := p.describeSharedOutcome()

	// A script without requests leaves nothing to wait for, unless there is damage that a later request could expose.
	isFinal := p.changed.script != nil && !damage.canAffectRequests
	if isFinal {
		detail = joinSentences(slowdown, outcome, damage.description) // any damage is harmless, so it comes last
		return Unchanged, words.causeHas() + " affected no request and no guarantee", detail
	}

	// Here any damage shows what may still go wrong, so it comes first, in place of a mere slowdown.
	detail = joinSentences(cmp.Or(damage.description, slowdown), outcome)
	if isClusterBlocked(p.changed.World()) && !isClusterBlocked(p.baseline.World()) {
		return NotYet, words.causeHas() + " blocked the cluster, but affected no request yet", detail
	}
	return NotYet, words.causeHas() + " affected no request yet", detail
}

// judgeSameOutcome returns the verdict and its text if all requests end the same way in both runs.
func (p *runPair) judgeSameOutcome(words wording, damage damage) (verdict Verdict, headline, detail string) {
	outcome := p.describeSharedOutcome()
	if damage.canAffectRequests {
		return NotYet, words.causeHas() + " not changed the outcome yet", joinSentences(outcome, damage.description)
	}
	if slowdown := p.describeSlowdown(words.pronoun); slowdown != "" {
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
		effect, detail = p.describeCausedViolation(d, words.pronoun)
	case avoidedViolation:
		effect, detail = p.describeAvoidedViolation(d, words.pronoun)
	case otherDecision:
		effect, detail = p.describeOtherDecision(d, words.pronoun)
	case otherResult:
		effect, detail = p.describeOtherResult(d, words.pronoun)
		detail = joinSentences(detail, damage.description) // the damage may explain the result
	}

	if words.sufficientFaults != "" { // such as "the crash of B is enough"
		return words.sufficientFaults + " to change the outcome: " + effect, detail
	}
	return words.cause + " changed the outcome: " + effect, detail
}

// describeCausedViolation names a violation that only the changed run has, such as "a stale read". The detail
// has the results of the violating request or, if there is none, the property's own explanation.
func (p *runPair) describeCausedViolation(d difference, pronoun string) (effect, detail string) {
	effect = d.property.Broke()
	if d.request == nil {
		explanation := p.changed.tallyOf(d.property).Broken
		return effect, "With " + pronoun + ", " + explanation
	}

	with, without := p.describeBothResults(d.request, pronoun)
	return effect, joinSentences("With "+pronoun+", "+with, without)
}

// describeAvoidedViolation describes a violation that only the baseline has. If a request ends differently too,
// its result is the effect for the headline, and the violation appears only in the detail.
func (p *runPair) describeAvoidedViolation(d difference, pronoun string) (effect, detail string) {
	violation := "Only without " + pronoun + ": " + d.property.Broke()
	if d.request == nil {
		return "a violation is avoided", joinSentences(violation)
	}

	with, without := p.describeBothResults(d.request, pronoun)
	return with, joinSentences(without, violation)
}

// describeOtherDecision returns an effect such as "fig is chosen instead of pear". If one of the runs has chosen
// nothing, the baseline gets a sentence of its own in the detail.
func (p *runPair) describeOtherDecision(d difference, pronoun string) (effect, detail string) {
	chosenInBaseline := chosenValues(p.baseline.World())
	if chosenInBaseline != nil && d.chosen != nil {
		return describeChoice(d.chosen) + " instead of " + prose.List(chosenInBaseline), ""
	}
	return describeChoice(d.chosen), "Without " + pronoun + ", " + describeChoice(chosenInBaseline)
}

// describeOtherResult describes a request that ends differently in the two runs. The detail adds one piece of
// context: the value that both runs choose anyway, or else a new leader, or else further changed requests.
func (p *runPair) describeOtherResult(d difference, pronoun string) (effect, detail string) {
	with, without := p.describeBothResults(d.request, pronoun)
	chosenInBaseline := chosenValues(p.baseline.World())
	if chosenInBaseline != nil && d.chosen != nil { // different values would have been reported instead of the request
		return with, joinSentences(without, "Either way, "+describeChoice(chosenInBaseline))
	}

	context := cmp.Or(p.describeLeader(pronoun), p.describeFurtherChanges(d.request.key))
	return with, joinSentences(without, context)
}

// describeBothResults returns texts such as "c1's get(k) fails" and "Without it, that request returns fig".
func (p *runPair) describeBothResults(request *requestResults, pronoun string) (with, without string) {
	with = nameRequest(p.changed.World(), request.choice) + " " + request.changed.String()
	without = "Without " + pronoun + ", that request " + request.baseline.String()
	return with, without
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
		if followsRequired := firstOptional > 0; followsRequired {
			args = args[:min(firstOptional, len(args))]
		}
	}
	return fmt.Sprintf("%s's %s(%s)", nameNode(w, c.From), c.Kind, strings.Join(args, ", "))
}

// describeSharedOutcome describes an outcome that both runs have, such as "Either way, pear is chosen".
func (p *runPair) describeSharedOutcome() string {
	w, requests := p.changed.World(), p.comparableRequests()
	summary := ""
	switch values := chosenValues(w); {
	case values != nil:
		summary = "Either way, " + describeChoice(values)
	case len(requests) == 1 && requests[0].baseline == requests[0].changed:
		summary = "Either way, " + nameRequest(w, requests[0].choice) + " " + requests[0].changed.String()
	case slices.ContainsFunc(requests, func(c requestResults) bool { return !c.isFinished() }):
		summary = "Where the script stops, no request has ended differently"
	case p.haveWorkloadsDiverged():
		summary = "The requests that both runs share end the same way; later, the automatic clients send different ones"
	case len(requests) == 2:
		summary = "Both requests end the same way"
	case len(requests) > 2:
		summary = fmt.Sprintf("All %d requests end the same way", len(requests))
	}

	if violations := show.Violations(p.changed.Point); len(violations) > 0 {
		return joinSentences(summary, "In both runs: "+w.System().Properties()[violations[0]].Broke())
	}
	return summary
}

// describeLeader names the leaders of the changed run, or returns "" if they lead in the other one too.
func (p *runPair) describeLeader(pronoun string) string {
	leads := func(w *engine.World, id engine.NodeID) bool {
		if w.Node(id) == nil || !w.Up(id) {
			return false
		}
		role := w.System().Role(id)
		return role.Leads != nil && role.Leads(w.Node(id))
	}

	w := p.changed.World()
	var leaders []string
	hasNewLeader := false
	for _, n := range w.System().Nodes() {
		if leads(w, n.ID) {
			leaders = append(leaders, nameNode(w, n.ID))
			hasNewLeader = hasNewLeader || !leads(p.baseline.World(), n.ID)
		}
	}

	if !hasNewLeader {
		return ""
	}
	return "With " + pronoun + ", " + prose.List(leaders) + prose.Plural(len(leaders), " leads", " each claim to lead") + " at the end"
}

// describeSlowdown names a new leader, or a node that times out more often, if the changed run has more
// timeouts in all. Otherwise it returns "".
func (p *runPair) describeSlowdown(pronoun string) string {
	nodes, others := p.changed.listTimeouts(), p.baseline.listTimeouts()
	if len(nodes) <= len(others) {
		return ""
	}

	// Each timeout of the baseline cancels one of the same node. At least one remains.
	for _, node := range others {
		if i := slices.Index(nodes, node); i >= 0 {
			nodes = slices.Delete(nodes, i, i+1)
		}
	}
	return cmp.Or(p.describeLeader(pronoun), "With "+pronoun+", "+nameNode(p.changed.World(), nodes[0])+" times out more often")
}

// listTimeouts returns the nodes that have given up an attempt after a timeout on this side, once for each timeout.
func (s *side) listTimeouts() (nodes []engine.NodeID) {
	sys := s.World().System()
	for _, v := range s.path[1:] {
		c := v.point.Choice
		endsAttempt := c.Verb == engine.FireTimer && sys.Role(c.From).Timer(c.Kind).Bar // only such timers are drawn as bars
		if endsAttempt {
			nodes = append(nodes, c.From)
		}
	}
	return nodes
}
