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

// result is how a request has ended.
type result struct {
	text       string // a predicate, such as "returns fig"
	isFinished bool   // it has ended or is blocked, so more steps would not change it
}

// compare puts the most important difference between the outcomes into words. The second run is the one
// with the cause, such as "your drop".
func (p *pair) compare(cause string, titles [2]string) *Comparison {
	base, changed := &p.sides[0], &p.sides[1]
	with, without, isFinished := p.contrastRequests()
	was, now := chosenValues(base.end.World()), chosenValues(changed.end.World())
	difference, detail := "", ""
	switch caused, avoided := changed.violationNotIn(base), base.violationNotIn(changed); {
	case caused != "":
		difference, detail = caused, joinSentences(with, without)
	case avoided != "" && isFinished:
		difference, detail = cmp.Or(with, "it avoids a violation"), cmp.Or(without, "Without it")+": "+avoided
	case !slices.Equal(was, now) && was != nil && now != nil:
		difference = describeChoice(now) + " instead of " + prose.List(was)
	case with != "" && isFinished:
		difference, detail = with, joinSentences(without, changed.describeRemainder(base))
	case !slices.Equal(was, now) && isFinished:
		difference, detail = describeChoice(now), "Without it, "+describeChoice(was)
	}
	c := &Comparison{Titles: titles, Steps: p.steps, Differs: difference != ""}
	switch delay := changed.extraTimeouts(base); {
	case c.Differs:
		c.Headline = cause + " changed the outcome: " + difference
	case !isFinished:
		c.Headline, detail = "with "+cause+", "+with, without
	case len(changed.ops) == 0:
		c.Headline, detail = cause+" has affected no request", changed.describeRemainder(base)
	case delay != "":
		c.Headline, detail = cause+" cost a timeout, but the result is the same", joinSentences(delay, changed.summarize())
	default:
		c.Headline, detail = cause+" did not change the outcome", joinSentences(changed.summarize(), changed.describeRemainder(base))
	}
	if p.isCut {
		detail = joinSentences(detail, fmt.Sprintf("This covers the requests up to step %d", changed.from.Step+MaxRequestSteps))
	}
	c.Headline, c.Detail = show.Clean("In this run, "+c.Headline+"."), show.Clean(joinSentences(detail))
	return c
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

// contrastRequests describes the first request that ends differently in the two runs, or else the first
// that is not finished in one of them. The texts are empty if there is neither.
func (p *pair) contrastRequests() (with, without string, isFinished bool) {
	base, changed := &p.sides[0], &p.sides[1]
	for i, op := range changed.ops {
		was, now := base.resultOf(base.ops[i]), changed.resultOf(op)
		isFinished = was.isFinished && now.isFinished
		if isFinished && was == now || !isFinished && with != "" {
			continue
		}
		op = cmp.Or(op, base.ops[i])
		with, without = nameRequest(changed.end.World(), op)+" "+now.text, "Without it, that request "+was.text
		if isFinished {
			return with, without, true
		}
	}
	return with, without, with == ""
}

// nameRequest returns a name such as "c1's put(cart, milk)", without the request's options.
func nameRequest(w *engine.World, op *engine.Op) string {
	args, _ := engine.SplitVia(op.Args)
	for _, call := range w.System().CallSpecs(op.Client) {
		option := slices.IndexFunc(call.Args, func(arg engine.ArgSpec) bool { return arg.Optional })
		if call.Name == op.Name && option > 0 {
			args = args[:min(option, len(args))]
		}
	}
	return fmt.Sprintf("%s's %s(%s)", w.Protocol().NodeName(op.Client), op.Name, strings.Join(args, ", "))
}

// resultOf returns the result of a request at the end of the run. op is nil if it was not made.
func (s *side) resultOf(op *engine.Op) result {
	w := s.end.World()
	steps := s.end.Point.Step - s.from.Step
	switch {
	case op == nil && steps < maxSteps:
		return result{"is never sent", true}
	case op != nil && op.Outcome != engine.Pending:
		return result{describeResponse(w, op), true}
	case op != nil && (s.end.IsOver() || findObstacle(w, op) != ""):
		return result{"is blocked", true}
	}
	return result{"is not finished after " + show.Steps(steps), false}
}

func describeResponse(w *engine.World, op *engine.Op) string {
	var request engine.Request
	if client, ok := w.Node(op.Client).(engine.CardNode); ok {
		request = client.Card().Request()
	}
	switch {
	case op.Outcome == engine.Pending:
		return "is pending"
	case op.Outcome == engine.Failed:
		return "fails"
	case op.Outcome == engine.Unknown:
		return "gets no result"
	case op.Value == "" || slices.Contains(request.Writes, op.Name):
		return "succeeds"
	}
	return "returns " + request.Response(op)
}

// Requests describes the requests of one run at one of the Steps.
func (c *Comparison) Requests(step, run int) (lines []string) {
	w := c.Steps[step][run].State()
	for _, op := range opsSince(c.Steps[0][0].State(), w) {
		lines = append(lines, show.Clean(nameRequest(w, op)+" "+describeResponse(w, op)))
	}
	return lines
}

// summarize describes an outcome that both runs have.
func (s *side) summarize() string {
	w := s.end.World()
	switch values := chosenValues(w); {
	case values != nil:
		return "Either way, " + describeChoice(values)
	case len(s.ops) == 1 && s.ops[0] != nil:
		return "Either way, " + nameRequest(w, s.ops[0]) + " " + s.resultOf(s.ops[0]).text
	}
	return "Each of the " + prose.Count(len(s.ops), "request", "requests") + " ends the same way"
}

// violationNotIn names a guarantee that only this run violates, or returns "".
func (s *side) violationNotIn(other *side) string {
	var others []string
	for _, i := range show.Violations(other.end.Point) {
		others = append(others, other.end.World().System().Properties()[i].ID)
	}
	for _, i := range show.Violations(s.end.Point) {
		if property := &s.end.World().System().Properties()[i]; !slices.Contains(others, property.ID) {
			return property.Broke()
		}
	}
	return ""
}

// describeRemainder says what is wrong at the end of this run, but not of the other, or returns "".
func (s *side) describeRemainder(other *side) string {
	w := s.end.World()
	now, was := outlook.Of(w), outlook.Of(other.end.World())
	if now.IsBlocked && !was.IsBlocked {
		return "With it, the cluster is blocked. " + show.OnScreenIn(w, now.Capacity)
	}
	for _, wait := range now.Waits {
		waitsAnyway := slices.ContainsFunc(was.Waits, func(o progress.Wait) bool { return o.Node == wait.Node })
		if !wait.CanFinish && !waitsAnyway {
			return show.OnScreenIn(w, joinSentences("With it, "+wait.Node+" still waits to "+wait.Goal+wait.Hindrance, wait.Obstacle))
		}
	}
	isWrong := func(item engine.Status) bool { return item.Warn || item.Blocks }
	status := w.Status()
	if i := slices.IndexFunc(status, isWrong); i >= 0 && !slices.ContainsFunc(other.end.World().Status(), isWrong) {
		return "Only with it: " + show.OnScreenIn(w, status[i].Text)
	}
	return ""
}

// extraTimeouts names a node that times out more often in this run than in the other, if this run has
// more timeouts in all. Otherwise it returns "".
func (s *side) extraTimeouts(other *side) string {
	nodes, others := s.listTimeouts(), other.listTimeouts()
	if len(nodes) <= len(others) {
		return ""
	}
	for _, node := range others {
		if i := slices.Index(nodes, node); i >= 0 {
			nodes = slices.Delete(nodes, i, i+1)
		}
	}
	return "With it, " + s.end.World().Protocol().NodeName(nodes[len(nodes)-1]) + " times out more often"
}

// listTimeouts returns the node of each timeout that ends an attempt, latest first.
func (s *side) listTimeouts() (nodes []engine.NodeID) {
	sys := s.end.World().System()
	for p := s.end.Point; p != s.from; p = p.Parent {
		if c := p.Choice; c.Verb == engine.FireTimer && sys.Role(c.From).Timer(c.Kind).Bar {
			nodes = append(nodes, c.From)
		}
	}
	return nodes
}
