package explain

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/playback/outlook"
	"synod/ui/show"
)

// Kind classifies a key moment.
type Kind uint8

// The kinds of key moments. Response and Request are minor: they are worth a caption, but not a stop.
const (
	Violation Kind = iota
	Fault          // a crash, a cut link or a lost message
	Recovery       // a restart or a healed link
	Decided        // a fact, such as a chosen value
	Refusal        // a rule with a headline that refuses a message
	Declared       // a surprise, or any other rule with a headline
	Failure        // a request that failed, or whose outcome is unknown
	Response       // a request that succeeded
	Request        // a call or a timeout without a headline
)

// Moment is a step that a lecturer would stop at, or several like ones. It refers to no state, so a
// run can keep all of them.
type Moment struct {
	Kind     Kind
	ID       string // the rule, fact, property or verb; equal in repeats of the same kind of event
	Headline string
	Reason   string          // may be empty
	Blocked  string          // what a fault means for the requests in progress; Reason starts with it
	Mark     string          // a word for a timeline; may be empty
	Nodes    []engine.NodeID // where it happened; may be empty
	// IsDeclared is set if the protocol has written the headline. Any other repeats the step's narration.
	IsDeclared bool

	plural *pluralForm // nil if it does not merge
	own    *ownForm    // nil unless it is a message's fault
}

// pluralForm is the wording of a moment for several nodes, in which {node} is still to be filled.
type pluralForm struct {
	headline, reason string
	names            []string // of the nodes so far, sorted
}

// MomentAt returns the key moment of the step that led to p, or false if it is none.
func MomentAt(p *timeline.Point) (Moment, bool) {
	s := p.Explain()
	if s == nil {
		return Moment{}, false
	}
	f := momentFinder{p, s, s.From.System()}
	byImportance := []func() (Moment, bool){
		f.findViolation, f.findFault, f.findSurprise, f.findRoleChange,
		f.findDeclaredFact, f.findRule, f.findMilestone, f.findResponse, f.findRequest,
	}
	for _, find := range byImportance {
		m, found := find()
		if found {
			return m, true
		}
	}
	return Moment{}, false
}

// Merge returns the one moment that two like ones make, such as "A1 and A2 refuse pear", or false if
// they do not merge.
func Merge(earlier, later Moment) (Moment, bool) {
	a, b := earlier.plural, later.plural
	if a == nil || b == nil || earlier.ID != later.ID || a.headline != b.headline || a.reason != b.reason {
		return Moment{}, false
	}
	merged := earlier
	merged.Nodes = sortedUnion(earlier.Nodes, later.Nodes)
	names := sortedUnion(a.names, b.names)
	merged.plural = &pluralForm{a.headline, a.reason, names}
	if len(names) > 1 {
		merged.Headline = strings.ReplaceAll(a.headline, nodesPlaceholder, prose.List(names))
		merged.Reason = strings.ReplaceAll(a.reason, nodesPlaceholder, prose.List(names))
	}
	return merged, true
}

// nodesPlaceholder stands for the nodes in a pluralForm.
const nodesPlaceholder = "{node}"

func sortedUnion[T cmp.Ordered](a, b []T) []T {
	all := slices.Concat(a, b)
	slices.Sort(all)
	return slices.Compact(all)
}

// momentFinder has a method for each source of key moments, which reports whether the step is one.
type momentFinder struct {
	at   *timeline.Point
	step *engine.Step
	sys  *engine.System
}

// findViolation finds a property that the step has just violated. The first sentence of the property's own
// explanation goes into the headline, and the rest into the reason.
func (f momentFinder) findViolation() (Moment, bool) {
	i := show.NewViolation(f.at)
	if i < 0 {
		return Moment{}, false
	}
	property := &f.sys.Properties()[i]
	m := Moment{Kind: Violation, ID: property.ID, Mark: "✗ violation", Nodes: f.actingNode()}
	verdict, rest := cutSentence(show.Clean(show.OnScreenIn(f.at.State(), f.at.Score[i].Broken)) + ".")
	m.Headline = nameViolation(property) + ": " + verdict

	// A step has only one moment, so the reason also covers a change of leader, and what a crash puts at risk.
	if change, found := f.findRoleChange(); found {
		m.Reason = strings.TrimSpace(rest + " " + change.Headline)
	} else {
		m.Reason = cmp.Or(rest, show.Clean(show.Step(f.step).Did))
	}
	if f.step.Choice.Verb == engine.CrashHost {
		m.Reason = strings.TrimSpace(m.Reason + " " + show.Clean(outlook.DescribeAt(f.at).Risk))
	}
	return m, true
}

func (f momentFinder) findSurprise() (Moment, bool) {
	surprise := outlook.FindSurprise(f.step.From, f.at.State())
	if surprise.Headline == "" {
		return Moment{}, false
	}

	return Moment{
		Kind: Declared, ID: surprise.Mark, Mark: surprise.Mark, Nodes: f.actingNode(), IsDeclared: true,
		Headline: show.Clean(surprise.Headline), Reason: show.Clean(surprise.Reason),
	}, true
}

// findRoleChange finds the prominent rule by which a node gains or loses the lead. If it loses the lead,
// the step's other rules, such as the overwriting of its log, are effects of that, and go into the reason.
func (f momentFinder) findRoleChange() (Moment, bool) {
	for i, why := range f.step.Whys {
		rule := f.step.From.Protocol().Rule(why.Rule)
		if rule == nil || !rule.Prominent || rule.Headline == "" {
			continue
		}
		wasLeader := outlook.Leads(f.step.From, why.Node)
		if wasLeader == outlook.Leads(f.at.State(), why.Node) {
			continue
		}

		m := f.describeRule(rule, why)
		if isFollowersRule := m.plural != nil; isFollowersRule { // only followers have headlines such as "S2 and S3 …"
			continue
		}
		if wasLeader {
			m.Reason = strings.Join(append([]string{m.Reason}, f.listHeadlinesExcept(i)...), " ")
		}
		return m, true
	}
	return f.findLostLeader()
}

// findLostLeader finds a leader that steps down without a rule for doing so, as when it campaigns again or
// meets another leader in its own term. The step's usual caption becomes the reason.
func (f momentFinder) findLostLeader() (Moment, bool) {
	headline := outlook.DescribeLostLeader(f.step.From, f.at.State())
	if headline == "" {
		return Moment{}, false
	}
	m, declared := f.findRule()
	if !declared {
		m = f.describeStep()
	}
	reason := strings.TrimSpace(m.Headline + " " + m.Reason)
	return Moment{Kind: Declared, ID: m.ID, Mark: m.Mark, Nodes: m.Nodes, IsDeclared: true, Headline: show.Clean(headline), Reason: reason}, true
}

// listHeadlinesExcept returns the headlines of the step's rules other than the one at an index.
func (f momentFinder) listHeadlinesExcept(skipped int) (headlines []string) {
	for i, why := range f.step.Whys {
		if rule := f.step.From.Protocol().Rule(why.Rule); i != skipped && rule != nil && rule.Headline != "" {
			headlines = append(headlines, f.describeRule(rule, why).Headline)
		}
	}
	return headlines
}

// nameViolation returns "Stale read" or "Agreement violated".
func nameViolation(p *engine.Property) string {
	switch {
	case p.Breach != "":
		return show.Capital(strings.TrimPrefix(strings.TrimPrefix(p.Breach, "a "), "an "))
	case strings.Contains(p.Name, " "): // a phrase would run into the next word
		return "‘" + p.Name + "’ violated"
	}
	return show.Capital(p.Name) + " violated"
}

// cutSentence returns the first sentence of a text, and the others.
func cutSentence(text string) (first, rest string) {
	i := strings.Index(text, ". ")
	if i < 0 {
		return text, ""
	}
	return text[:i+1], text[i+2:]
}

// actingNode returns the node that the step acts on, if there is one.
func (f momentFinder) actingNode() []engine.NodeID {
	id := show.Actor(f.sys, f.step.Choice)
	if id == "" {
		return nil
	}
	return []engine.NodeID{id}
}

// classifyFault returns whether the step is a Fault or a Recovery, and its mark on the timeline. ok is
// false if it is neither.
func (f momentFinder) classifyFault() (kind Kind, mark string, ok bool) {
	c := f.step.Choice
	switch host := nameNode(f.sys, c.From); c.Verb {
	case engine.CrashHost:
		return Fault, host + " down", true
	case engine.RestartHost:
		return Recovery, host + " up", true
	case engine.CutLink:
		return Fault, "cut", true
	case engine.PartitionHosts:
		if side := c.Groups()[0]; len(side) == 1 {
			return Fault, nameNode(f.sys, engine.NodeID(side[0])) + " cut off", true
		}
		return Fault, "partition", true
	case engine.HealLink:
		return Recovery, "healed", true
	case engine.DropMsg, engine.DupMsg:
		if f.isExpectedLoss() {
			return 0, "", false
		}
		if c.Verb == engine.DupMsg {
			return Fault, NameKind(f.sys, f.step.Taken) + " twice", true
		}
		return Fault, NameKind(f.sys, f.step.Taken) + " lost", true
	case engine.Assume:
		return Fault, "", true
	}
	return 0, "", false
}

// findFault finds a fault or a repair. Its reason starts with the consequence for the requests in progress.
func (f momentFinder) findFault() (Moment, bool) {
	kind, mark, ok := f.classifyFault()
	if !ok {
		return Moment{}, false
	}

	verb := f.step.Choice.Verb
	m, hasRule := f.findRule()
	if !hasRule {
		m = f.describeStep()
	}
	m.Kind = kind
	m.ID = verb.String()
	m.Mark = mark
	m.plural = nil // faults never share a headline

	consequence := outlook.DescribeAt(f.at)
	m.Blocked = show.Clean(consequence.Text)
	if hasRule { // the protocol's own wording is kept
		m.Reason = strings.TrimSpace(m.Blocked + " " + m.Reason)
		return m, true
	}

	if verb.OfMessage() {
		m.own = f.describeOwnFault(m.Blocked, consequence.Blocks)
	}
	if m.Blocked != "" {
		m.Headline = FaultHeadline(show.Step(f.step))
		m.Reason = m.Blocked
	}
	return m, true
}

// maxHeadline is the length of a headline that fits on one line of the smallest window.
const maxHeadline = 78

// FaultHeadline returns the headline of a fault whose consequence takes the place of its general reason: the
// whole action if that fits on a line, and else its first sentence.
func FaultHeadline(s show.Sentence) string {
	headline := s.Lead
	if utf8.RuneCountInString(headline) > maxHeadline {
		headline, _ = cutSentence(headline)
	}
	return show.Clean(headline)
}

// NameKind returns the kind of a message as captions name it, such as "Promise". It prefers the name in the
// label set's vocabulary, then the one on the message's chip in the picture, then the one that the protocol declares.
func NameKind(sys *engine.System, m *engine.Message) (name string) {
	if outlook.IsErrorReply(sys, m) {
		return "error reply"
	}

	name = show.Clean(m.Kind)
	defer func() { _ = recover() }() // if the protocol's code panics, the raw kind is returned
	chipName := ""
	if body, ok := m.Body.(engine.ChipBody); ok {
		chipName = body.Chip().Name
	}

	words := Vocabulary(sys)
	if own := words.MessageName(m.Kind, chipName); own != "" {
		return own
	}
	showsRealSystem := words.System != ""
	if chipName != "" && !showsRealSystem {
		return show.Clean(chipName)
	}

	kind := sys.Protocol().Kind(m.Kind)
	switch {
	case kind == nil:
		return name
	case kind.Name == "" || strings.Contains(kind.Name, " "): // a description, not a name
		return cmp.Or(kind.Short, kind.ID)
	}
	return kind.Name
}

// isExpectedLoss reports whether the step's message is routine, or could not have arrived anyway.
func (f momentFinder) isExpectedLoss() (expected bool) {
	defer func() { _ = recover() }() // a Chip that panics is not routine
	m, w := f.step.Taken, f.step.From
	if !w.Up(m.To) || w.Cut(f.sys.HostOf(m.From), f.sys.HostOf(m.To)) {
		return true
	}
	body, ok := m.Body.(engine.ChipBody)
	return ok && body.Chip().Quiet
}

// describeStep returns a moment whose headline is the first sentence of the step's narration.
func (f momentFinder) describeStep() Moment {
	headline, reason := SplitNarration(show.Step(f.step))
	return Moment{Headline: show.Clean(headline), Reason: show.Clean(reason), Nodes: f.actingNode()}
}

// findDeclaredFact finds the step's last fact with a headline, which brings the others with it.
func (f momentFinder) findDeclaredFact() (Moment, bool) {
	for i, fact := range slices.Backward(f.step.Facts) {
		kind := f.sys.Protocol().Fact(fact.Kind)
		if kind == nil || kind.Headline == "" {
			continue
		}
		fill := func(template string) string {
			return show.Clean(show.OnScreenIn(f.at.State(), f.fillFact(template, kind, i)))
		}
		return Moment{Kind: Decided, ID: kind.ID, IsDeclared: true, Headline: fill(kind.Headline), Reason: fill(kind.Reason), Mark: fill(kind.Mark), Nodes: f.actingNode()}, true
	}
	return Moment{}, false
}

// fillFact fills a template with the step's i-th fact.
func (f momentFinder) fillFact(template string, kind *engine.FactKind, i int) string {
	fact := f.step.Facts[i]
	return show.Braces(template, func(name string) (string, bool) {
		switch {
		case name == "node":
			return nameNode(f.sys, fact.Node), true
		case name == "key":
			return fact.Key, true
		case name == "value" && kind.FormatValue != nil:
			return kind.FormatValue(fact.Value), true
		case name == "value":
			return fact.Value, true
		case name == "again": // the newest earlier fact of this kind, which Of yields first, may have the same value
			for last := range f.step.From.Facts().Of(fact.Kind) {
				if last.Value == fact.Value {
					return " again", true
				}
				break
			}
			return "", true
		case name == "quorum" && kind.Quorum != nil:
			members := kind.Quorum(f.step.From.Facts().And(f.step.Facts[:i]), fact)
			return prose.List(prose.FormatEach(members, func(id engine.NodeID) string { return nameNode(f.sys, id) })), true
		}
		return "", false
	})
}

// findRule finds the step's first prominent rule, or else its first rule with a headline.
func (f momentFinder) findRule() (Moment, bool) {
	for _, prominent := range []bool{true, false} {
		for _, why := range f.step.Whys {
			rule := f.step.From.Protocol().Rule(why.Rule)
			if rule != nil && rule.Headline != "" && rule.Prominent == prominent {
				return f.describeRule(rule, why), true
			}
		}
	}
	return Moment{}, false
}

// describeRule returns the moment in which a node applies a rule. A headline with alternatives, such as
// "{node} {refuses|refuse}", also gets a plural form, so that the moments of several nodes can merge.
func (f momentFinder) describeRule(rule *engine.Rule, why engine.Why) Moment {
	const singular, plural = 0, 1
	fill := func(template string, number int) string {
		return show.Clean(show.Fill(f.step, why, chooseAlternative(template, number)))
	}
	reason := cmp.Or(rule.Reason, rule.Why)
	m := Moment{
		Kind: Declared, ID: rule.ID, Nodes: []engine.NodeID{why.Node}, IsDeclared: true,
		Headline: fill(rule.Headline, singular), Reason: fill(reason, singular), Mark: fill(rule.Mark, singular),
	}
	if rule.Refusal != "" {
		m.Kind = Refusal
	}

	hasAlternatives := chooseAlternative(rule.Headline, plural) != rule.Headline
	if hasAlternatives {
		name := nameNode(f.sys, why.Node)
		why.Node = nodesPlaceholder // from here on, fill leaves the names open for the merge
		m.plural = &pluralForm{fill(rule.Headline, plural), fill(reason, plural), []string{name}}
	}
	return m
}

// chooseAlternative replaces each {a|b} in a template by its alternative number i, from 0.
func chooseAlternative(template string, i int) string {
	return show.Braces(template, func(text string) (string, bool) {
		first, second, found := strings.Cut(text, "|")
		return [...]string{first, second}[i], found
	})
}

// findMilestone finds the step's last milestone that is a decision. In a protocol without headlines,
// any milestone counts.
func (f momentFinder) findMilestone() (Moment, bool) {
	p := f.sys.Protocol()
	for _, milestone := range slices.Backward(show.Milestones(f.step)) {
		kind := p.Fact(milestone.Fact.Kind)
		if kind.Decision == "" && slices.ContainsFunc(p.Rules, func(r engine.Rule) bool { return r.Headline != "" }) {
			continue
		}
		m := Moment{Kind: Decided, ID: kind.ID, Nodes: f.actingNode()}
		m.Headline = show.Clean(milestone.String())
		m.Reason = show.Clean(show.Step(f.step).Did)
		m.Mark = show.Clean(strings.TrimSpace(milestone.Glyph + " " + kind.Decision))
		return m, true
	}
	return Moment{}, false
}

func (f momentFinder) findResponse() (Moment, bool) {
	if !f.step.Returned() {
		return Moment{}, false
	}
	after := f.at.State()
	outcomes := show.Outcomes(f.step.From, after)
	op := after.History().Last()
	if len(outcomes) == 0 {
		return Moment{}, false
	}
	m := Moment{Kind: Response, ID: op.Outcome.String(), Nodes: []engine.NodeID{op.Client}}
	m.Headline = show.Clean(outcomes[len(outcomes)-1]) + "."
	if op.Outcome != engine.OK {
		m.Kind = Failure
	}
	switch sentence := show.Step(f.step); {
	case !f.sys.Role(op.Client).Client: // it has done the work itself
		m.Reason = show.Clean(sentence.Did)
	case m.Kind == Failure:
		m.Reason = show.Clean(sentence.Why)
	}
	return m, true
}

func (f momentFinder) findRequest() (Moment, bool) {
	c := f.step.Choice
	isTimeout := c.Verb == engine.FireTimer && f.sys.Role(c.From).Timer(c.Kind).Bar
	if c.Verb != engine.CallOp && !isTimeout {
		return Moment{}, false
	}
	m := f.describeStep()
	m.Kind, m.ID = Request, c.Verb.String()+" "+c.Kind
	return m, true
}
