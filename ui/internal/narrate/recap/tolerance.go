package recap

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/outlook"
)

// This file finds why a cluster has survived its faults.

// DescribeAdoption returns the protocol's sentence on why a proposal was answered with another value, or "".
func (s Summary) DescribeAdoption() string {
	if len(s.Chosen) != 1 {
		return ""
	}
	return s.explainDefeat("")
}

// ExplainTolerance returns who can get a quorum despite a crash or a cut. If none is left, it returns who has got one despite
// an earlier fault, or else that the leader has stayed. It may return "".
func (s Summary) ExplainTolerance() string {
	if w := s.End.State(); hasOutage(w) && sparesServers(w) { // the quorum was never in question
		return s.describeRemainingQuorum()
	}
	return cmp.Or(qualifyCapacity(s.End.State()), s.describeRemainingQuorum(), s.describeSteadyLeader())
}

// qualifyCapacity is DescribeCapacity as one sentence, if that holds only at the consistency levels of the latest requests.
// The protocol names those in a further sentence, which a summary may leave out.
func qualifyCapacity(w *engine.World) string {
	capacity, levels := DescribeCapacity(w), outlook.Of(w).Levels
	if capacity == "" || levels == "" {
		return capacity
	}

	first, _ := prose.CutSentence(capacity)
	return strings.TrimSuffix(first, ".") + ", assuming " + levels + "."
}

// sparesServers reports whether no link is cut in w, and only clients are down.
func sparesServers(w *engine.World) bool {
	isDownServer := func(n engine.NodeSpec) bool { return !w.Up(n.ID) && !w.System().Role(n.ID).Client }
	return len(w.Cuts()) == 0 && !slices.ContainsFunc(w.System().Nodes(), isDownServer)
}

// describeSteadyLeader returns a sentence if the leader from before the first partition still leads without another election,
// and otherwise "".
func (s Summary) describeSteadyLeader() string {
	first := slices.IndexFunc(s.line[1:], func(p *timeline.Point) bool { return p.Choice.Verb == engine.PartitionHosts })
	if first < 0 {
		return ""
	}

	before, w := s.line[first].State(), s.End.State()
	leader := FindLeader(w)
	if leader == "" || leader != FindLeader(before) || CountElections(w) != CountElections(before) {
		return ""
	}
	return NameNode(w, leader) + " has remained the " + NameOffice(w) + "."
}

// maxSearchedSteps is how many steps after a fault are searched for a quorum.
const maxSearchedSteps = 200

// describeRemainingQuorum returns a sentence on the first quorum that has done without a voter which was down or cut off, or
// whose message was lost or delayed. It returns "" if there is none.
func (s Summary) describeRemainingQuorum() string {
	var missed []engine.Choice
	searched := 0
	for _, p := range s.line[1:] {
		missed = append(missed, delay.Before(p)...)
		if c := p.Choice; c.Verb == engine.DropMsg && p.Parent.State().Connected(c.From, c.To) {
			missed = append(missed, p.Choice)
		}
		if searched == 0 && missed == nil && !changesOutage(p) {
			continue
		}

		searched++
		if sentence := describeQuorumWithout(p, missed); sentence != "" || searched > maxSearchedSteps {
			return sentence
		}
	}
	return ""
}

// describeQuorumWithout returns a sentence if a quorum has formed in the step to p that lacks a voter which is out of reach, or
// whose message is among the missed ones. Otherwise it returns "".
func describeQuorumWithout(p *timeline.Point, missed []engine.Choice) string {
	w, step := p.State(), p.Explain()
	if step == nil {
		return ""
	}

	sys := w.System()
	name := func(id engine.NodeID) string { return NameNode(w, id) }
	hasMissed := func(id engine.NodeID) bool {
		return slices.ContainsFunc(missed, func(c engine.Choice) bool { return c.From == id || c.To == id })
	}
	for _, q := range step.Quorums {
		// If all its members have missed a message too, the quorum is that of another attempt.
		if !toleratesFaults(sys, q) || !slices.ContainsFunc(q.Nodes, func(id engine.NodeID) bool { return !hasMissed(id) }) {
			continue
		}

		// A host may run several nodes, which have its name.
		members, counter := prose.FormatEach(q.Nodes, name), cmp.Or(q.By, q.Nodes[0])
		var absent []string
		for _, n := range sys.Nodes() {
			isAffected := outlook.IsVoter(sys, n.ID) && n.Host != sys.HostOf(counter) && (hasMissed(n.ID) || !w.Connected(counter, n.ID))
			if isAffected && !slices.Contains(members, name(n.ID)) && !slices.Contains(absent, name(n.ID)) {
				absent = append(absent, name(n.ID))
			}
		}
		if absent == nil {
			continue
		}

		// To call one node a quorum would suggest the consistency level QUORUM.
		sentence := prose.List(members) + prose.Plural(len(members), " was enough", " were a quorum") + " without " + prose.List(absent) + "."
		if q.Caveat != "" {
			return narrate.WithDisplayNames(sys, q.Caveat) + ", so " + sentence
		}
		return sentence
	}
	return ""
}

// toleratesFaults reports whether q shows that its members are enough without the other voters. It does not if the protocol waits
// for all current members. Nor does it if the protocol needs a majority and has settled for less, as when a rule is off.
func toleratesFaults(sys *engine.System, q engine.Quorum) bool {
	voters := map[engine.HostID]bool{}
	for _, n := range sys.Nodes() {
		if outlook.IsVoter(sys, n.ID) {
			voters[n.Host] = true
		}
	}
	return !q.IsAll && (!declare.Of(sys).UsesMajorities || 2*len(q.Nodes) > len(voters))
}
