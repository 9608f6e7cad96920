package narrate

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
)

// Sentence describes what a step did and which rule caused it. The texts come from the protocol's
// rules, or from the simulator's own for faults.
type Sentence struct {
	Did    string // what happened
	Why    string // why, with the values that were compared
	Phase  string // the step's name in the paper
	Source string // the paper and section
	Rule   string // the ID of the first rule applied; may be empty

	// Lead and Rest tell the same as Did and Why, with each reason after its own action. Lead is the
	// main action, and Rest is its reason and the further actions with theirs.
	Lead, Rest string

	leadRanks, restRanks ranked.Ranks
}

// Ranked returns the sentences of Lead and Rest with their ranks, by which a caption is cut.
func (s Sentence) Ranked() (lead, rest ranked.Text) {
	return s.leadRanks.Apply(s.Lead), s.restRanks.Apply(s.Rest)
}

// Step describes a step, which must come from World.Explain. If several rules applied, their
// sentences follow in that order.
func Step(s *engine.Step) Sentence {
	return newNarrator(s).buildSentence(s)
}

// Preview describes in a sentence or two what a step would do and which global milestones it would
// reach. The step must come from World.Explain.
func Preview(s *engine.Step) string {
	parts := []string{Step(s).Did}
	for _, m := range Milestones(s) {
		if m.Fact.Node == "" {
			parts = append(parts, Capitalize(m.Text)+".")
		}
	}
	return strings.Join(parts, " ")
}

// narrator collects the sentences that describe a step.
type narrator struct {
	applied []appliedRule
	lost    string // the state lost in a crash, if describeCrash reported any
}

// appliedRule is a rule with the arguments for its templates.
type appliedRule struct {
	engine.Rule
	why engine.Why
}

// fill returns one of the rule's templates as the screen shows it. The simulator's own may quote a request
// or a message, but never get a bare key or value: an argument that equals an ID is that node or host.
func (r appliedRule) fill(s *engine.Step, template string) string {
	if r.why.Rule != "" {
		return Fill(s, r.why, template)
	}
	sys := s.From.System()
	named := engine.Why{Node: engine.NodeID(WithDisplayNames(sys, string(r.why.Node)))}
	for _, arg := range r.why.Args {
		if s.From.Node(engine.NodeID(arg)) != nil || slices.Contains(sys.Hosts(), engine.HostID(arg)) {
			arg = WithDisplayNames(sys, arg)
		}
		named.Args = append(named.Args, arg)
	}
	return WithDisplayNamesIn(s.World(), named.Fill(template))
}

func newNarrator(s *engine.Step) *narrator {
	t := &narrator{}
	t.addProtocolRules(s)
	if !slices.ContainsFunc(t.applied, func(r appliedRule) bool { return r.Did != "" }) {
		t.describeChoice(s)
	}
	if s.Choice.Verb == engine.CrashHost {
		t.describePendingOps(s)
	}
	return t
}

func (nr *narrator) addProtocolRules(s *engine.Step) {
	p := s.From.Protocol()
	for _, y := range s.Whys {
		if r := p.Rule(y.Rule); r != nil {
			nr.applied = append(nr.applied, appliedRule{*r, y})
		}
	}
}

// recallRefusal adds why the sender of the delivered message refused, if a rule of the step s, which led
// to at, asks for that; see engine.Rule.Recalls.
func (nr *narrator) recallRefusal(at *timeline.Point, s *engine.Step) {
	if !slices.ContainsFunc(nr.applied, func(r appliedRule) bool { return r.Recalls }) {
		return
	}
	flight := s.From.Flight()
	i := slices.IndexFunc(flight, func(e engine.Envelope) bool { return e.Message == s.Taken })
	if i < 0 {
		return
	}
	sent := at.Up(at.State().Steps() - int(flight[i].Sent))
	if sent == nil {
		return
	}
	earlier := sent.Explain()
	if earlier == nil {
		return
	}
	for _, r := range newNarrator(earlier).applied {
		if r.Refusal != "" && r.why.Node == s.Taken.From {
			reason, _ := prose.CutSentence(r.Why) // the later sentences justify the rule
			args := []string{strconv.Itoa(sent.Step), r.fill(earlier, strings.TrimSuffix(reason, "."))}
			nr.applied = slices.Insert(nr.applied, 0, appliedRule{phrases.Find("recalled"), engine.Why{Node: r.why.Node, Args: args}})
			return
		}
	}
}

// addPhrase adds one of the simulator's own sentences, from words.txt.
func (nr *narrator) addPhrase(id string, node engine.NodeID, args ...string) {
	nr.applied = append(nr.applied, appliedRule{phrases.Find(id), engine.Why{Node: node, Args: args}})
}

// buildSentence describes a step by joining the sentences of its rules. Did and Why keep the order in which the rules
// were applied. Lead and Rest, which captions use, start with the main rule. For example, if a server adopts a new
// term and then votes, the caption starts with the vote.
func (nr *narrator) buildSentence(s *engine.Step) Sentence {
	sentence := joinRules(s, nr.applied)

	// A prominent rule with a headline needs no reordering, because that headline becomes the caption.
	main := slices.IndexFunc(nr.applied, func(r appliedRule) bool { return r.Prominent && r.Headline == "" })
	if main > 0 {
		mainFirst := slices.Concat(nr.applied[main:main+1], nr.applied[:main], nr.applied[main+1:])
		reordered := joinRules(s, mainFirst)
		sentence.Lead, sentence.leadRanks = reordered.Lead, reordered.leadRanks
		sentence.Rest, sentence.restRanks = reordered.Rest, reordered.restRanks
	}
	return sentence
}

// joinRules joins the sentences of the rules that a step has applied, without duplicates. Each rule has an action
// and a reason. The result arranges them in two ways:
//
//	Did:  action1 action2    Why:  reason1 reason2
//	Lead: action1            Rest: reason1 action2 reason2
func joinRules(s *engine.Step, applied []appliedRule) Sentence {
	var actions []string
	var lead, reasons, rest ranked.Text
	for _, r := range applied {
		fill := func(template string) string { return r.fill(s, template) }
		did, why, _ := r.Ranked()

		action := dropRepeats(did.Map(fill), actions)
		appendUnique(&actions, action.String())
		reason := why.Map(fill).Without(reasons) // two rules may share part of a reason
		reasons = append(reasons, reason...)

		if lead == nil {
			lead, action = action, nil
		}
		if len(action) > 0 && action[0].Rank < ranked.Reason { // a reason must not outlast its action
			reason = reason.Cap(action[0].Rank)
		}
		rest = ranked.Join(rest, action, reason)
	}

	sentence := Sentence{Did: strings.Join(actions, " "), Why: reasons.String(), Rule: firstProtocolRule(applied)}
	sentence.Lead, sentence.leadRanks = lead.Flatten()
	sentence.Rest, sentence.restRanks = rest.Flatten()
	sentence.Phase, sentence.Source = citeRules(applied)
	return sentence
}

// citeRules returns where the rules appear in the literature, such as "Phase 1(b)" and "Paxos Made Simple §2.2".
func citeRules(applied []appliedRule) (phase, source string) {
	var phases, sources []string
	for _, r := range applied {
		appendUnique(&phases, r.Phase)
		appendUnique(&sources, r.Source)
	}
	return strings.Join(phases, ", "), joinSources(sources)
}

// firstProtocolRule returns the ID of the first rule that is the protocol's rather than the simulator's, or "".
func firstProtocolRule(applied []appliedRule) string {
	for _, r := range applied {
		isFromProtocol := r.why.Rule != ""
		if isFromProtocol {
			return r.ID
		}
	}
	return ""
}

// dropRepeats removes an action that repeats an earlier one, or its first sentence if an earlier one starts with that
// too, as when each role of a host reports that the host crashes.
func dropRepeats(action ranked.Text, earlier []string) ranked.Text {
	first, rest := action.CutFirst()
	switch {
	case slices.Contains(earlier, action.String()):
		return nil
	case len(rest) > 0 && slices.ContainsFunc(earlier, func(e string) bool { return strings.HasPrefix(e, first) }):
		return rest
	}
	return action
}

// joinSources joins citations, merging consecutive sections of the same work.
func joinSources(all []string) string {
	var out []string
	for _, s := range all {
		work, place, _ := strings.Cut(s, "§")
		n := len(out) - 1
		if n < 0 || place == "" || !strings.HasPrefix(out[n], work) {
			out = append(out, s)
			continue
		}
		named := strings.Split(strings.TrimPrefix(out[n], work+"§"), ", §")
		for one := range strings.SplitSeq(place, ", §") {
			if !slices.Contains(named, one) {
				out[n] += ", §" + one
			}
		}
	}
	return strings.Join(out, "; ")
}

// appendUnique appends s to list unless it is empty or already there.
func appendUnique(list *[]string, s string) {
	if s != "" && !slices.Contains(*list, s) {
		*list = append(*list, s)
	}
}

// Cite returns the step's name in the paper and its source: "Phase 1(b) · Paxos Made Simple §2.2".
func (s Sentence) Cite() string {
	if s.Phase == "" || s.Source == "" {
		return s.Phase + s.Source
	}
	return s.Phase + " · " + s.Source
}

// Refusal returns the comparison by which the receiver refuses the message that an explained step
// delivers, such as "1.P1 < 1.P2", or "" if it does not.
func Refusal(s *engine.Step) string {
	sys := s.From.System()
	for _, why := range s.Whys {
		rule := sys.Protocol().Rule(why.Rule)
		if rule != nil && rule.Refusal != "" && s.Choice.Verb == engine.DeliverMsg && why.Node == s.Choice.To {
			return Clean(Fill(s, why, rule.Refusal))
		}
	}
	return ""
}
