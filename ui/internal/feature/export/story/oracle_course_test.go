package story

import (
	"reflect"
	"regexp"
	"slices"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/outlook"
)

// This file is the oracle's part for what has held a request up, and for what has carried the cluster through its faults.

func courseClaims() []claim {
	return []claim{
		{`(\w+) ends as (\w+)\.`, func(o *oracle, m []string) bool { return findLastValue(o.w, m[1]) == m[2] }},
		{`(?:(A) message is|Some messages are) still delayed\.`, func(o *oracle, m []string) bool {
			return o.countDelayed() > 0 && (o.countDelayed() == 1) == (m[1] != "")
		}},
		{`(\w+)'s .+ to (\w+) is still delayed\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(o.session.Inputs.InstructionsAt(o.end).Delayed.In(o.w), func(held *engine.Message) bool {
				return o.name(held.From) == m[1] && o.name(held.To) == m[2]
			})
		}},
		{request + ` was held up for (\d+) s\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(o.listOps(m[1], engine.OK), func(op *engine.Op) bool { return o.measureRequest(op) == number(m[2]) })
		}},
		{`(\w+) crashed while ` + request + ` was open\.`, func(o *oracle, m []string) bool {
			return o.hasStepDuringNamed(m[2], func(p *timeline.Point) bool {
				return p.Choice.Verb == engine.CrashHost && o.name(p.Choice.From) == m[1]
			})
		}},
		{`The [\w ]+ changed while ` + request + ` was open\.`, func(o *oracle, m []string) bool {
			return o.hasStepDuringNamed(m[1], func(p *timeline.Point) bool {
				return o.countTakeoversIn(p.State()) > o.countTakeoversIn(p.Parent.State())
			})
		}},
		{`(\w+) timed out, and tried again\.`, func(o *oracle, m []string) bool {
			return o.hasStepDuringHoldUp(func(p *timeline.Point, _ *engine.Op) bool {
				return p.Choice.Verb == engine.FireTimer && o.name(p.Choice.From) == m[1] && len(p.Explain().Sent) > 0
			})
		}},
		{`(\w+\d) timed out ` + times + `\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(o.listOps("", engine.OK), func(op *engine.Op) bool {
				return o.name(op.Client) == m[1] && o.countTimeouts(op) == number(m[2])
			})
		}},
		{`(?:✓ )?(\w+) was delivered to (\w+)\.`, func(o *oracle, m []string) bool {
			receivers, _ := listFacts(o.w, "delivered", func(f engine.Fact) bool { return f.Key == m[1] })
			return slices.Contains(receivers, m[2])
		}},
		{`At (\w+), ` + request + ` took effect in slot (\d+) and again in slot (\d+)\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(o.listOps(m[2], engine.OK, engine.Unknown, engine.Pending), func(op *engine.Op) bool {
				_, slots := listFacts(o.w, "effect", func(f engine.Fact) bool { return f.Key == op.ID && o.name(f.Node) == m[1] })
				return m[3] != m[4] && slices.Contains(slots, m[3]) && slices.Contains(slots, m[4])
			})
		}},
		{`(.+): a lost write, given (.+)\.`, func(o *oracle, m []string) bool {
			return o.isTrue(m[1]+"; this depends on "+m[2]+": a lost write.") && m[2] == o.w.Resting()
		}},
		{`(?:(\w+) was cut off from the [\w ]+|The [\w ]+ was) ([A-Zp]+\d)\.`, func(o *oracle, m []string) bool {
			return o.hasStepDuringFailure(func(p *timeline.Point, _ *engine.Op) bool {
				w, leader := p.Parent.State(), engine.NodeID(m[2])
				return outlook.ClaimsLeadership(w, leader) && (m[1] == "" || !w.Connected(engine.NodeID(m[1]), leader))
			})
		}},
		{`(\w+) could send but not receive, so it kept disrupting the others with higher \w+\.`, (*oracle).hasDisrupted},
		{`The new [\w ]+ (\w+) has every committed entry\.`, func(o *oracle, m []string) bool {
			var logged []string
			for _, id := range o.w.System().NodesOn(o.w.System().HostOf(engine.NodeID(m[1]))) {
				logged = append(logged, listLoggedWords(o.w, id)...)
			}
			isLacking := func(value string) bool {
				return o.isChosen(value) && o.isLogged(value) && !slices.Contains(logged, value)
			}
			return o.isLeader(m[1]) && o.countTakeovers() > 0 && !slices.ContainsFunc(o.listValues(), isLacking)
		}},
		{quorumWithout.String(), (*oracle).hasQuorumWithout},
		{`(\w+) has remained the [\w ]+\.`, func(o *oracle, m []string) bool {
			elected := o.w.System().Schema().Elected
			split := o.faults[slices.IndexFunc(o.faults, func(p *timeline.Point) bool { return p.Choice.Verb == engine.PartitionHosts })]
			return o.isLeader(m[1]) && o.w.Facts().Count(elected) == split.State().Facts().Count(elected)
		}},
		{`(.+) (?:was|were) delivered (?:more than once|` + times + `)\.`, func(o *oracle, m []string) bool {
			n := len(slices.Collect(o.w.Facts().With("delivered", splitList(m[1])[0])))
			return n > 1 && (m[2] == "" || number(m[2]) == n)
		}},
		{`\w+ has caught up on .+\.`, func(o *oracle, m []string) bool {
			return slices.ContainsFunc(o.end.Line()[1:], func(p *timeline.Point) bool {
				sentence, _ := outlook.DescribeCatchUp(p)
				return sentence == m[0]
			})
		}},
		{`(.+) \(step ([\d,]+)\)\.`, func(o *oracle, m []string) bool {
			p := o.end.Line()[number(strings.ReplaceAll(m[2], ",", ""))]
			isQuoted := func(why engine.Why) bool {
				return strings.HasPrefix(narrate.Clean(explain.CaptionRule(p.Explain(), why)), m[1]+".")
			}
			return p.Step >= o.findFirstFault().Step && slices.ContainsFunc(p.Explain().Whys, isQuoted)
		}},
		{`(\w+) got the lock that (\w+) had held\.`, func(o *oracle, m []string) bool {
			hasHeld := func(name string) bool {
				return slices.ContainsFunc(o.listOps("", engine.OK), func(op *engine.Op) bool { return op.Name == "lock" && o.name(op.Client) == name })
			}
			return hasHeld(m[1]) && hasHeld(m[2]) && o.hasLostSession()
		}},
	}
}

var quorumWithout = regexp.MustCompile(`(?:(\w+ counted [\w ,]+), so )?(\w+(?:, \w+)*(?: and \w+)?) (?:was enough|were a quorum) without ([^.]+)\.`)

// hasQuorumWithout checks that some nodes were enough although others were silent. That a step has marked them as a quorum
// does not show it, since a step marks whatever its node has waited for.
func (o *oracle) hasQuorumWithout(m []string) bool {
	hasCaveat, members, absent := m[1] != "", splitList(m[2]), splitList(m[3])
	isMember := func(name string) bool { return slices.Contains(members, name) }
	isTooSmall := declare.Of(o.w.System()).UsesMajorities && len(members) <= len(absent)
	if o.w.Protocol().Name == "write-all" || isTooSmall || slices.ContainsFunc(absent, isMember) {
		return false
	}

	isNamed := func(q engine.Quorum) bool {
		if o.w.Protocol().Name == "quorum" { // the type of its evidence is internal to the store
			responses := reflect.ValueOf(q.Evidence).Elem().FieldByName("Counted").Len()
			if responses > len(q.Nodes) && !hasCaveat {
				return false
			}
		}
		return areSame(prose.FormatEach(q.Nodes, o.name), members) && (!hasCaveat || narrate.WithDisplayNames(o.w.System(), q.Caveat) == m[1])
	}
	return slices.ContainsFunc(o.end.Line()[1:], func(p *timeline.Point) bool { return slices.ContainsFunc(p.Explain().Quorums, isNamed) })
}

// findFirstFault returns the first step that is a fault or a duplicate.
func (o *oracle) findFirstFault() *timeline.Point {
	steps := o.end.Line()[1:]
	return steps[slices.IndexFunc(steps, func(p *timeline.Point) bool { return o.isFault(p) || p.Choice.Verb == engine.DupMsg })]
}

// findLastValue returns the value of the chosen put of a key that has the highest position in the log, or "".
func findLastValue(w *engine.World, key string) (value string) {
	highest := 0
	for _, op := range w.History().Ops() {
		if op.Name != "put" || op.Args[0] != key {
			continue
		}

		lowest := 0 // a resent put takes effect only once
		for _, kind := range []string{"chosen", "committed"} {
			for f := range w.Facts().Of(kind) {
				if slices.Contains(wordPattern.FindAllString(f.Value, -1), op.Args[1]) && (lowest == 0 || number(f.Key) < lowest) {
					lowest = number(f.Key)
				}
			}
		}
		if lowest > highest {
			highest, value = lowest, op.Args[1]
		}
	}
	return value
}

// measureRequest returns for how many seconds op was open.
func (o *oracle) measureRequest(op *engine.Op) int {
	var length time.Duration
	o.hasStepDuring([]*engine.Op{op}, func(p *timeline.Point, _ *engine.Op) bool {
		length += time.Duration(p.Timing.Delay) * time.Millisecond
		return false
	})
	return int(length / time.Second)
}

// countTimeouts returns how often a timer of its client has fired while op was open.
func (o *oracle) countTimeouts(op *engine.Op) (n int) {
	o.hasStepDuring([]*engine.Op{op}, func(p *timeline.Point, _ *engine.Op) bool {
		if p.Choice.Verb == engine.FireTimer && p.Choice.From == op.Client {
			n++
		}
		return false
	})
	return n
}

// hasStepDuringNamed reports whether a step that matches was taken while a request with a name was open.
func (o *oracle) hasStepDuringNamed(name string, matches func(*timeline.Point) bool) bool {
	ops := o.listOps(name, engine.OK, engine.Failed, engine.Unknown)
	return o.hasStepDuring(ops, func(p *timeline.Point, _ *engine.Op) bool { return matches(p) })
}

// hasDisrupted checks that a server has asked others for their votes several times over links that were cut towards it.
func (o *oracle) hasDisrupted(m []string) bool {
	rounds := map[string]bool{}
	for _, p := range o.end.Line()[1:] {
		c, sys := p.Choice, o.w.System()
		isCampaign := c.Verb == engine.DeliverMsg && o.name(c.From) == m[1] && (c.Kind == "prepare" || strings.Contains(c.Kind, "vote"))
		if isCampaign && p.State().Cut(sys.HostOf(c.To), sys.HostOf(c.From)) {
			rounds[c.Key] = true
		}
	}
	return len(rounds) > 1
}
