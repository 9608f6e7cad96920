package story

import (
	"cmp"
	"fmt"
	"math/bits"
	"regexp"
	"slices"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/recap"
	"synod/ui/internal/session/whatif"
)

// This file is the oracle's part for what a closing says about faults. It replays the run with fewer of them, without
// package whatif's replays.

// isFault reports whether the step to p crashes a host, cuts links, moves a clock, or loses a message that could have arrived.
func (o *oracle) isFault(p *timeline.Point) bool {
	switch c, w := p.Choice, p.Parent.State(); c.Verb {
	case engine.CrashHost, engine.PartitionHosts, engine.CutLink, engine.AdvanceClock:
		return true
	case engine.Assume:
		return c.Key == engine.Wiped
	case engine.DropMsg:
		isCut := w.Cut(w.System().HostOf(c.From), w.System().HostOf(c.To))
		return o.session.Inputs.AuthorOf(p) == whatif.User || (w.Up(c.To) && !isCut)
	}
	return false
}

// tellFault returns the clause that a closing may have for the fault at p. All drops have the same.
func (o *oracle) tellFault(p *timeline.Point) string {
	c, later := p.Choice, o.end.Line()[p.Step:]
	switch c.Verb {
	case engine.DropMsg:
		return "drop"
	case engine.AdvanceClock:
		return o.name(c.From) + "'s clock jumped"
	case engine.Assume:
		return "the loss of " + o.name(c.From) + "'s disk was assumed"
	case engine.CutLink:
		text := "the link between " + o.name(c.From) + " and " + o.name(c.To) + " was cut"
		if c.N == engine.OneWay {
			text = "the link from " + o.name(c.From) + " to " + o.name(c.To) + " was cut"
		}
		if slices.ContainsFunc(later, func(p *timeline.Point) bool { return len(p.State().Cuts()) == 0 }) {
			return text + " for a while"
		}
		return text
	case engine.PartitionHosts:
		side, _, _ := strings.Cut(c.Key, " |")
		names := prose.FormatEach(findMinority(p.State(), strings.Fields(side)), func(host string) string {
			return o.name(engine.NodeID(host))
		})
		text := prose.List(names) + prose.Plural(len(names), " was", " were") + " cut off"
		if slices.ContainsFunc(later, func(p *timeline.Point) bool { return len(p.State().Cuts()) == 0 }) {
			return text + " for a while"
		}
		return text
	}

	isRestarted := slices.ContainsFunc(later, func(p *timeline.Point) bool { return p.State().HostUp(engine.HostID(c.From)) })
	return o.name(c.From) + map[[2]bool]string{
		{false, false}: " crashed",
		{false, true}:  " crashed and restarted",
		{true, false}:  " crashed and lost its " + c.Kind,
		{true, true}:   " restarted without its " + c.Kind,
	}[[2]bool{c.Kind != "", isRestarted}]
}

// findMinority returns the hosts of one side of a partition, or all the others if those count for less.
func findMinority(w *engine.World, side []string) []string {
	sys := w.System()
	var others []string
	lead := 0 // of side over the others; a voter outweighs all hosts
	for _, host := range sys.Hosts() {
		weight := 1
		for _, n := range sys.Nodes() {
			if role := sys.Role(n.ID); n.Host == host && (role.Hub || role.Peers) {
				weight += len(sys.Hosts())
			}
		}
		if !slices.Contains(side, string(host)) {
			others, weight = append(others, string(host)), -weight
		}
		lead += weight
	}

	isVoter := func(n engine.NodeSpec) bool { return sys.Role(n.ID).Hub || sys.Role(n.ID).Peers }
	for _, n := range sys.Nodes() { // the side of a controller and a replica goes on
		mayAppoint := declare.RoleOf(sys, n.ID).MayAppoint
		isBeside := func(v engine.NodeSpec) bool {
			isOnSameSide := slices.Contains(side, string(v.Host)) == slices.Contains(side, string(n.Host))
			return isVoter(v) && mayAppoint(w.Node(n.ID), v.ID) && isOnSameSide
		}
		if mayAppoint != nil && slices.ContainsFunc(sys.Nodes(), isBeside) {
			lead = map[bool]int{true: 1, false: -1}[slices.Contains(side, string(n.Host))]
		}
	}
	firstVoter := sys.Nodes()[slices.IndexFunc(sys.Nodes(), isVoter)].Host
	if lead > 0 || (lead == 0 && slices.Contains(side, string(firstVoter))) {
		return others
	}
	return side
}

var (
	faultLinePattern = regexp.MustCompile(`^(Faults?|Cause): (.+?)(?: \(steps? ([\d, and]+)\))?\.(?: Other faults?: (.+)\.)?$`)
	crashesPattern   = regexp.MustCompile(`^(.+ and \w+)( crashed| crashed and restarted)$`)
	countPattern     = regexp.MustCompile(`^(\d+) (more|messages were dropped)$`)
)

// expandClauses returns a clause for each fault in a list. One that is only counted is "".
func expandClauses(list string) (clauses []string) {
	for clause := range strings.SplitSeq(list, "; ") {
		if m := crashesPattern.FindStringSubmatch(clause); m != nil {
			clauses = append(clauses, prose.FormatEach(splitList(m[1]), func(name string) string { return name + m[2] })...)
		} else if m := countPattern.FindStringSubmatch(clause); m != nil {
			clauses = append(clauses, slices.Repeat([]string{map[string]string{"messages were dropped": "drop"}[m[2]]}, number(m[1]))...)
		} else if strings.HasSuffix(clause, " was dropped") {
			clauses = append(clauses, "drop")
		} else if clause != "" {
			clauses = append(clauses, clause)
		}
	}
	return clauses
}

// areClausesOf reports whether clauses name or count exactly the given faults.
func (o *oracle) areClausesOf(clauses []string, faults []*timeline.Point) bool {
	left := prose.FormatEach(faults, o.tellFault)
	for _, clause := range clauses {
		if i := slices.Index(left, clause); i >= 0 {
			left = slices.Delete(left, i, i+1)
		} else if clause != "" {
			return false
		}
	}
	return len(clauses) == len(faults)
}

func (o *oracle) hasDelays() bool {
	return o.countDelayed() > 0 || slices.ContainsFunc(o.end.Line()[1:], delay.IsRelease)
}

func (o *oracle) countDelayed() int {
	return len(o.session.Inputs.InstructionsAt(o.end).Delayed.In(o.w))
}

// checkFaults returns what is wrong with the line about the faults, in any of its lengths.
func (o *oracle) checkFaults() (problems []string) {
	if o.hasDelays() { // they are no steps, and the replays below cannot repeat them
		return o.checkFaultsBesideDelays()
	}
	if (o.faults == nil) != (o.closing.faultLines == nil) {
		return []string{fmt.Sprintf("%d faults have %d lines", len(o.faults), len(o.closing.faultLines))}
	}

	for i, line := range o.closing.faultLines {
		m := faultLinePattern.FindStringSubmatch(line)
		if m == nil {
			return []string{fmt.Sprintf("%q has no known form", line)}
		}

		named := expandClauses(m[2])
		if !o.areClausesOf(append(expandClauses(m[4]), named...), o.faults) {
			problems = append(problems, fmt.Sprintf("%q differs from the faults %q", line, prose.FormatEach(o.faults, o.tellFault)))
		}
		dated := slices.DeleteFunc(slices.Clone(o.faults), func(p *timeline.Point) bool {
			return !slices.Contains(splitList(m[3]), narrate.FormatCount(p.Step))
		})
		if m[3] != "" && !o.areClausesOf(named, dated) {
			problems = append(problems, fmt.Sprintf("%q has the steps of other faults", line))
		}
		if i == 0 && m[1] == "Cause" && !o.isCause(named, o.closing.Statements[0]) {
			problems = append(problems, "no replay confirms the cause")
		}
	}
	return problems
}

// checkFaultsBesideDelays returns what is wrong with the other faults in the longest line about a run with delays.
func (o *oracle) checkFaultsBesideDelays() []string {
	m := faultLinePattern.FindStringSubmatch(cmp.Or(o.closing.faultLines...))
	if m == nil {
		return []string{fmt.Sprintf("%q has no known form", o.closing.faultLines)}
	}

	isDelay := func(clause string) bool { return strings.Contains(clause, " was delayed") }
	if named := slices.DeleteFunc(append(expandClauses(m[4]), expandClauses(m[2])...), isDelay); !o.areClausesOf(named, o.faults) {
		return []string{fmt.Sprintf("%q differs from the faults %q", m[0], prose.FormatEach(o.faults, o.tellFault))}
	}
	return nil
}

// isHarmed reports whether a run has the kind of harm that a statement is about.
func (o *oracle) isHarmed(end *timeline.Point, st recap.Statement) bool {
	w, worst := end.State(), st.Findings[0]
	switch worst.Kind {
	case recap.Violation, recap.LesserViolation, recap.PastViolation:
		return end.Score[slices.IndexFunc(w.System().Properties(), func(p engine.Property) bool {
			return p.ID == worst.Subject
		})].Broken != ""
	case recap.Blocked:
		return lacksQuorum(w)
	case recap.Failed, recap.Retried:
		return slices.ContainsFunc(w.History().Ops(), func(op *engine.Op) bool {
			return op.Outcome == engine.Failed || op.Outcome == engine.Unknown || strings.HasPrefix(op.Value, "kept ")
		})
	}

	switch other := newOracleAt(o.session, o.closing, end); worst.Kind {
	case recap.FalseLock, recap.LostWrite, recap.Duplicate, recap.Redelivery, recap.OtherEnd, recap.Handover:
		return other.isTrue(st.Sentence())
	case recap.Outage:
		return other.measureOutages() > 0
	case recap.Takeover:
		return o.countTakeoversIn(w) > 0
	case recap.Waiting: // a replay goes on until it has ended
		return recap.Summarize(end.Line(), delay.After(end)).Has(recap.Waiting, recap.Failed)
	}
	return recap.Summarize(end.Line(), delay.After(end)).Has(worst.Kind) // the laws in package whatif check these findings
}

// isCause reports whether the run lacks the harm of a statement without faults, and has it with only those that the clauses name.
func (o *oracle) isCause(clauses []string, st recap.Statement) bool {
	return o.isCauseInReplays(clauses, st, true) || o.isCauseInReplays(clauses, st, false)
}

func (o *oracle) isCauseInReplays(clauses []string, st recap.Statement, isRedirected bool) bool {
	if o.isHarmed(o.replayWith(nil, isRedirected), st) {
		return false
	}
	for set := range uint(1) << len(o.faults) {
		var faults []*timeline.Point
		for i, p := range o.faults {
			if set&(1<<i) != 0 {
				faults = append(faults, p)
			}
		}
		if bits.OnesCount(set) == len(clauses) && o.areClausesOf(clauses, faults) && o.isHarmed(o.replayWith(faults, isRedirected), st) {
			return true
		}
	}
	return false
}

// replayWith plays the run again with only some faults, and returns its end. Requests, repairs and those faults keep
// their times, except that a request waits for those that had ended before it. It goes to the replay's leader if
// isRedirected, and otherwise to the same server. If isRedirected, a call that only a fault has provoked is left out.
func (o *oracle) replayWith(faults []*timeline.Point, isRedirected bool) *timeline.Point {
	if len(faults) == len(o.faults) {
		return o.end
	}

	line := o.end.Line()[o.faults[0].Step:]
	fork := o.session.Sim.Fork(line[0].Parent)
	fork.Adopt(line[0].Timing)
	fork.Clients, fork.LatencyKey = false, line[0].Timing.Keyed
	now := fork.Now()

	const patience = time.Minute
	playUntil := func(isDone func() bool, deadline time.Duration) {
		for next := fork; !isDone() && next.Step() && next.Now() <= deadline; {
			fork = next
		}
	}
	never := func() bool { return false }

	for _, p := range line {
		now += time.Duration(p.Timing.Delay) * time.Millisecond
		c := p.Choice
		isRepair := c.Verb == engine.RestartHost || c.Verb == engine.HealLink
		if c.Verb != engine.CallOp && !isRepair && !slices.Contains(faults, p) {
			continue
		}

		playUntil(never, now)
		if c.Verb == engine.CallOp {
			isLate := func(op *engine.Op) bool { return p.Parent.State().History().Pending(op.Client) == nil }
			playUntil(func() bool { return !slices.ContainsFunc(fork.World().History().AllPending(), isLate) }, now+patience)
			now = max(now, fork.Now())
		}
		if c.Verb == engine.CallOp && isRedirected {
			c = redirectCall(c, fork.World())
			isAnswered := func(op *engine.Op) bool { return op.Outcome == engine.OK && recap.IsSameCall(recap.CallOf(op), c) }
			if c.Kind == "append" && slices.ContainsFunc(fork.World().History().Ops(), isAnswered) { // a resend
				continue
			}
			active := recap.FindLeader(fork.World())
			reachesActive := active != "" && fork.World().Connected(c.From, active)
			if c.Kind == "transitionToActive" && reachesActive && o.session.Inputs.AuthorOf(p) != whatif.User {
				continue
			}
		}
		fork.InjectAt(c, now) // the repair of an omitted fault is impossible
	}

	playUntil(never, now)
	playUntil(func() bool { return len(fork.World().History().AllPending()) == 0 }, now+patience)
	return fork.Point
}

// playOn returns the state after two more minutes, with or without new requests.
func (o *oracle) playOn(hasClients bool) *engine.World {
	fork := o.session.Sim.Fork(o.end)
	fork.Adopt(o.end.Timing)
	fork.Clients = hasClients

	isBusy := func() bool { return hasClients || len(fork.World().History().AllPending()) > 0 }
	for deadline := fork.Now() + 2*time.Minute; isBusy() && fork.Now() < deadline && fork.Step(); {
	}
	return fork.World()
}

// finishesOpenRequests reports whether the requests that are open at the end all end if the run goes on. One for a lock
// need not, since the holder makes no more requests.
func (o *oracle) finishesOpenRequests() bool {
	return !slices.ContainsFunc(o.playOn(false).History().AllPending(), func(op *engine.Op) bool { return op.Name != "lock" })
}

// staysBlocked reports whether no new write succeeds if the run goes on.
func (o *oracle) staysBlocked() bool {
	return !slices.ContainsFunc(o.playOn(true).History().Ops(), func(op *engine.Op) bool {
		return o.findSame(o.w, op) == nil && op.Outcome == engine.OK && (findWrittenValue(op) != "" || op.Name == "request")
	})
}

// findSame returns the operation of w with the ID and the call of op, or nil.
func (o *oracle) findSame(w *engine.World, op *engine.Op) *engine.Op {
	for other := range w.History().Recent() {
		if other.ID == op.ID && nameRequest(o.w, other) == nameRequest(o.w, op) {
			return other
		}
	}
	return nil
}

// redirectCall sends a call that was made in one run to the leader of another, if it has one.
func redirectCall(c engine.Choice, to *engine.World) engine.Choice {
	call, server := c.SplitVia()
	if leader := recap.FindLeader(to); server != "" && leader != "" {
		call.Key = strings.TrimSpace(call.Key + " via " + string(leader))
		return call
	}
	return c
}

// isAttributed checks a sentence that gives the faults which have caused a statement, and then its clause.
func (o *oracle) isAttributed(m []string) bool {
	for _, st := range o.closing.Statements {
		cause, isThatStatement := strings.CutSuffix(m[1], ", "+narrate.Clean(st.Clause)+".")
		if !isThatStatement || !o.isTrue(narrate.Clean(st.Sentence())) {
			continue
		}
		if strings.HasPrefix(cause, "of the ") {
			return o.hasDelays() || o.isCause(prose.FormatEach(o.faults, o.tellFault), st)
		}

		cause = regexp.MustCompile(` \(steps? .+\)`).ReplaceAllString(cause, "")
		return o.hasDelays() || o.isCause(expandClauses(strings.ReplaceAll(cause, ", and ", "; ")), st)
	}
	return false
}

// baselineClaims returns the claims about the run without faults. No form has "would".
func baselineClaims() []claim {
	const without = `Without (?:any of the faults|the \w+), `
	return []claim{
		{without + `(\w+) could have been chosen\.`, func(o *oracle, m []string) bool {
			return slices.Equal(listChosen(o.replayWith(nil, true).State()), m[1:])
		}},
		{without + `it could have returned (.+)\.`, func(o *oracle, m []string) bool {
			read := o.closing.Statements[0].Findings[0].Request.Last()
			return slices.ContainsFunc(o.replayWith(nil, true).State().History().Ops(), func(op *engine.Op) bool {
				return nameRequest(o.w, op) == nameRequest(o.w, read) && areSame(strings.Fields(op.Value), splitList(m[1]))
			})
		}},
		{`The \w+ (?:did not change the outcome|changed no answer)\.`, func(o *oracle, _ []string) bool {
			other := o.replayWith(nil, true).State()
			differs := func(op *engine.Op) bool {
				same := o.findSame(other, op)
				return same == nil || same.Outcome != op.Outcome || same.Value != op.Value
			}
			return !slices.ContainsFunc(o.listOps("", engine.OK, engine.Failed, engine.Unknown), differs)
		}},
		{without + `that could have happened too\.`, func(o *oracle, _ []string) bool {
			return o.isHarmed(o.replayWith(nil, true), o.closing.Statements[0]) || o.isHarmed(o.replayWith(nil, false), o.closing.Statements[0])
		}},
		{without + `it could have ended as (\w+)\.`, func(o *oracle, m []string) bool {
			return findLastValue(o.replayWith(nil, true).State(), o.closing.Statements[0].Findings[0].Subject) == m[1]
		}},
		{`Because (.+)`, (*oracle).isAttributed},
	}
}
