package whatif

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/progress"
	"synod/internal/prose"
	"synod/ui/internal/playback/outlook"
	"synod/ui/show"
)

// wording is how a verdict refers to what distinguishes the two runs.
type wording struct {
	cause    string // such as "your drop"
	pronoun  string // "it" or "the faults"
	isPlural bool
	enough   string // such as "the crash of B is enough", or ""
}

// describe returns the comparison with its verdict.
func (p *pair) describe(words wording) *Comparison {
	c := &Comparison{Steps: pairSteps(p.base.trail, p.changed.trail), runs: p}
	d, unfinished := p.findDifference(), p.findUnfinished()
	damage, isDamaged := p.findDamage(words.pronoun)
	slowdown := p.describeSlowdown(words.pronoun)
	has := " has "
	if words.isPlural {
		has = " have "
	}

	switch {
	case d.kind != noDifference:
		c.Verdict = Changed
		c.Cited = p.citeRequest(d.request)
		c.Headline, c.Detail = p.describeChangedOutcome(d, words, damage)
	case unfinished != nil:
		c.Verdict = Unfinished
		c.Headline = "with " + words.cause + ", " + nameRequest(p.base.World(), unfinished.choice) + " " + p.changed.describeResult(unfinished.now)
		c.Detail = joinSentences("Without "+words.pronoun+", that request "+p.base.describeResult(unfinished.was), damage)
	case len(p.changed.calls) == 0 && p.changed.script != nil && !isDamaged: // a script without requests leaves nothing to wait for
		c.Verdict = Unchanged
		c.Headline = words.cause + has + "affected no request and no guarantee"
		c.Detail = joinSentences(slowdown, p.summarize(), damage)
	case len(p.changed.calls) == 0:
		c.Verdict = NotYet
		c.Headline = words.cause + has + "affected no request yet"
		c.Detail = joinSentences(cmp.Or(damage, slowdown), p.summarize())
		if isBlocked(p.changed.World()) && !isBlocked(p.base.World()) {
			c.Headline = words.cause + has + "blocked the cluster, but affected no request yet"
		}
	case isDamaged:
		c.Verdict = NotYet
		c.Headline = words.cause + has + "not changed the outcome yet"
		c.Detail = joinSentences(p.summarize(), damage)
	case slowdown != "":
		c.Verdict = Slower
		c.Headline = words.cause + " cost a timeout, but the result is the same"
		c.Detail = joinSentences(slowdown, p.summarize())
	default:
		c.Verdict = Unchanged
		c.Headline = words.cause + " did not change the outcome"
		c.Detail = joinSentences(p.summarize(), damage)
	}

	c.Headline = show.Clean("In this run, " + c.Headline + ".")
	c.Detail = show.Clean(joinSentences(c.Detail))
	return c
}

// citeRequest returns the IDs that a request has in the base and on the changed side, or nil if it is nil.
func (p *pair) citeRequest(request *contrast) []string {
	if request == nil {
		return nil
	}
	inBase, _ := p.base.findCall(request.key)
	return []string{inBase.opID, request.opID}
}

// describeChangedOutcome words the verdict on sides that differ by d. damage is a sentence about what is
// still wrong on the changed side, which may explain why a request has another result.
func (p *pair) describeChangedOutcome(d difference, words wording, damage string) (headline, detail string) {
	effect, detail := p.describeDifference(d, words.pronoun)
	if d.kind == otherResult {
		detail = joinSentences(detail, damage)
	}

	if words.enough != "" {
		return words.enough + " to change the outcome: " + effect, detail
	}
	return words.cause + " changed the outcome: " + effect, detail
}

// describeDifference returns a clause such as "a stale read", and the sentences that follow it.
func (p *pair) describeDifference(d difference, pronoun string) (effect, detail string) {
	var with, without string
	if d.request != nil {
		with = nameRequest(p.changed.World(), d.request.choice) + " " + d.request.now.String()
		without = "Without " + pronoun + ", that request " + d.request.was.String()
	}

	was := chosenValues(p.base.World())
	switch {
	case d.kind == causedViolation:
		if d.request != nil {
			return d.property.Broke(), joinSentences("With "+pronoun+", "+with, without)
		}
		return d.property.Broke(), "With " + pronoun + ", " + p.changed.tallyOf(d.property).Broken
	case d.kind == avoidedViolation:
		return cmp.Or(with, "a violation is avoided"), joinSentences(without, "Only without "+pronoun+": "+d.property.Broke())
	case d.kind == otherDecision && was != nil && d.chosen != nil:
		return describeChoice(d.chosen) + " instead of " + prose.List(was), ""
	case d.kind == otherDecision:
		return describeChoice(d.chosen), "Without " + pronoun + ", " + describeChoice(was)
	case was != nil && d.chosen != nil: // a request ends differently, yet the same value is chosen
		return with, joinSentences(without, "Either way, "+describeChoice(was))
	}
	return with, joinSentences(without, cmp.Or(p.describeLeader(pronoun), p.describeOtherResults(d.request.key)))
}

// describeOtherResults names the next request, apart from the given one, that ends differently, and counts
// the rest. It returns "" if there is none.
func (p *pair) describeOtherResults(except callKey) string {
	others := slices.DeleteFunc(p.contrastRequests(), func(c contrast) bool {
		return c.key == except || !c.isFinished() || c.was == c.now
	})
	if len(others) == 0 {
		return ""
	}

	text := "Also changed: " + nameRequest(p.changed.World(), others[0].choice) + " " + others[0].now.String()
	if len(others) > 1 {
		text += ", and " + prose.Count(len(others)-1, "more request", "more requests")
	}
	return text
}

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

// nameRequest returns a name such as "c1's put(cart, milk)", without the request's options.
func nameRequest(w *engine.World, c engine.Choice) string {
	args, _ := engine.SplitVia(c.Args())
	for _, spec := range w.System().CallSpecs(c.From) {
		option := slices.IndexFunc(spec.Args, func(arg engine.ArgSpec) bool { return arg.Optional })
		if spec.Name == c.Kind && option > 0 {
			args = args[:min(option, len(args))]
		}
	}
	return fmt.Sprintf("%s's %s(%s)", nameNode(w, c.From), c.Kind, strings.Join(args, ", "))
}

// summarize describes an outcome that both runs have.
func (p *pair) summarize() string {
	w, requests := p.changed.World(), p.contrastRequests()
	summary := ""
	switch values := chosenValues(w); {
	case values != nil:
		summary = "Either way, " + describeChoice(values)
	case len(requests) == 1 && requests[0].was == requests[0].now:
		summary = "Either way, " + nameRequest(w, requests[0].choice) + " " + requests[0].now.String()
	case slices.ContainsFunc(requests, func(c contrast) bool { return !c.isFinished() }):
		summary = "Where the script stops, no request has ended differently"
	case p.haveOtherWorkloads():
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

// settledWorld returns the state after the messages that are on their way have arrived. What they
// repair is no damage.
func (s *side) settledWorld() *engine.World {
	r := s.Run
	r.Clients = false
	r.busyAt = r.Now()
	for range maxWaitSteps {
		if !r.isSettling() || !r.Step() {
			break
		}
	}
	return r.World()
}

// findDamage says what is wrong only at the end of the changed side: a blocked cluster, or else a warning, a
// stuck node or a delayed message. mayShow reports whether that can affect a later request.
func (p *pair) findDamage(pronoun string) (text string, mayShow bool) {
	w, other := p.changed.settledWorld(), p.base.settledWorld()
	now, was := outlook.Of(w), outlook.Of(other)
	with := "With " + pronoun + ", "
	if now.IsBlocked && !was.IsBlocked {
		return with + "the cluster is blocked. " + now.Capacity, true
	}

	for _, item := range w.Status() {
		isAlike := func(o engine.Status) bool { return o.Warn == item.Warn && o.Blocks == item.Blocks }
		if (item.Warn || item.Blocks) && !slices.ContainsFunc(other.Status(), isAlike) {
			return "Only with " + pronoun + ": " + show.OnScreenIn(w, item.Text), true
		}
	}

	for _, wait := range now.Waits {
		waitsAnyway := slices.ContainsFunc(was.Waits, func(o progress.Wait) bool { return o.Node == wait.Node })
		if !wait.CanFinish && !waitsAnyway {
			node := nameNode(w, engine.NodeID(wait.Node))
			text = joinSentences(with+node+" still waits to "+wait.Goal+wait.Hindrance, wait.Obstacle)
			mayShow = !wait.IsPassive && wait.Obstacle != ""
			return text, mayShow
		}
	}

	if len(p.changed.Delayed.In(w)) > len(p.base.Delayed.In(other)) {
		return "A delayed message has yet to arrive", false
	}
	return "", false
}

// describeLeader names the leaders of the changed run, or returns "" if they lead in the other one too.
func (p *pair) describeLeader(pronoun string) string {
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
			hasNewLeader = hasNewLeader || !leads(p.base.World(), n.ID)
		}
	}

	if !hasNewLeader {
		return ""
	}
	return "With " + pronoun + ", " + prose.List(leaders) + prose.Plural(len(leaders), " leads", " each claim to lead") + " at the end"
}

// describeSlowdown names a new leader, or a node that times out more often, if the changed run has more
// timeouts in all. Otherwise it returns "".
func (p *pair) describeSlowdown(pronoun string) string {
	nodes, others := p.changed.listTimeouts(), p.base.listTimeouts()
	if len(nodes) <= len(others) {
		return ""
	}

	// Each timeout of the base cancels one of the same node. At least one remains.
	for _, node := range others {
		if i := slices.Index(nodes, node); i >= 0 {
			nodes = slices.Delete(nodes, i, i+1)
		}
	}
	return cmp.Or(p.describeLeader(pronoun), "With "+pronoun+", "+nameNode(p.changed.World(), nodes[0])+" times out more often")
}

// listTimeouts returns the node of each timeout that ends an attempt.
func (s *side) listTimeouts() (nodes []engine.NodeID) {
	sys := s.World().System()
	for _, v := range s.trail[1:] {
		c := v.point.Choice
		endsAttempt := c.Verb == engine.FireTimer && sys.Role(c.From).Timer(c.Kind).Bar // only such timers are drawn as bars
		if endsAttempt {
			nodes = append(nodes, c.From)
		}
	}
	return nodes
}
