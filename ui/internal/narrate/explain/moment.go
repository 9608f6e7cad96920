package explain

import (
	"cmp"
	"slices"
	"strings"
	"unicode/utf8"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/outlook"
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
	Brief    string          // Headline without the orders that the linearizability check has tried; "" if it lists none
	Reason   string          // may be empty
	Blocked  string          // what a fault means for the requests in progress; Reason starts with it
	Mark     string          // a word for a timeline; may be empty
	Nodes    []engine.NodeID // where it happened; may be empty
	// IsDeclared is set if the protocol has written the headline. Any other repeats the step's narration.
	IsDeclared bool
	IsLesson   bool // as in progress.Surprise
	IsRepeat   bool // likewise
	IsHarmless bool // as in outlook.Consequence

	plural *pluralForm  // nil if it does not merge
	byUser *userWording // nil unless it is a message's fault, or isolates a node
	ranks  ranked.Ranks // of Reason
}

// RankedReason returns the sentences of Reason with their ranks.
func (m Moment) RankedReason() ranked.Text { return m.ranks.Apply(m.Reason) }

// ExplainsResponse reports whether the protocol gives a reason for a response, as for a stale read that is no stop.
func (m Moment) ExplainsResponse() bool { return m.Kind == Response && m.IsDeclared && m.Reason != "" }

// DescribesProspects reports whether m says what a fault or a repair means for now, which any later step may outdate.
func (m Moment) DescribesProspects() bool { return m.Blocked != "" || m.IsDelay() }

// SetReason replaces Reason and its ranks.
func (m *Moment) SetReason(reason ranked.Text) { m.Reason, m.ranks = reason.Flatten() }

// pluralForm is the wording of a moment for several nodes, in which {node} is still to be filled.
type pluralForm struct {
	headline, reason string
	silence          string   // a sentence that follows reason; that of the latest node applies to all
	names            []string // of the nodes so far, sorted
}

// MomentAt returns the most important event in the step that led to p, such as a violation or a fault. It returns
// false if the step has nothing worth pointing out.
func MomentAt(p *timeline.Point) (Moment, bool) { return findMoment(p, p.Explain()) }

// DescribeExpectedLoss returns a moment for a drop that MomentAt passes over, because the message is routine or could not
// have arrived. The user who has dropped it still looks for a caption.
func DescribeExpectedLoss(p *timeline.Point) Moment {
	step := p.Explain()
	f := momentFinder{p, step, step.From.System()}
	m := f.describeFault()
	m.Kind, m.ID, m.Mark = Fault, step.Choice.Verb.String(), f.markMessageFault()
	if f.isUndeliverable() { // the usual wording says why
		m.byUser = nil
	}
	return m
}

// findMoment is MomentAt for a caller that has already recomputed the step s. At the start of a run, s is nil.
func findMoment(p *timeline.Point, s *engine.Step) (Moment, bool) {
	if s == nil {
		return Moment{}, false
	}
	f := momentFinder{p, s, s.From.System()}
	byImportance := []func() (Moment, bool){
		f.findViolation, f.findFault, f.findSurprise, f.findRoleChange,
		f.findDeclaredFact, f.findRule, f.findMilestone, f.findCatchUp, f.findResponse, f.findRequest,
	}
	for _, find := range byImportance {
		m, found := find()
		if found {
			return f.withRemark(f.withRankedNews(f.withSilence(f.withStake(m)))), true
		}
	}
	return Moment{}, false
}

// withRemark returns a violation, a request or a declared moment with the protocol's remark on its step. A risk
// precedes the reason, and anything else follows it.
func (f momentFinder) withRemark(m Moment) Moment {
	if !m.IsDeclared && m.Kind != Violation && m.Kind != Request {
		return m
	}

	if remark := outlook.RemarkAt(f.at, f.step, m.ID).Map(narrate.Clean); remark != nil {
		remark = remark.Without(ranked.New(ranked.Action, m.Headline))
		risk := remark.AtLeast(ranked.Risk)
		m.SetReason(ranked.Join(risk, m.RankedReason(), remark.Without(risk)))
		m.plural = nil
	}
	return m
}

// withRankedNews returns a declared moment with those sentences of the step's rules that outrank a reason. The headline
// of one rule would otherwise hide them.
func (f momentFinder) withRankedNews(m Moment) Moment {
	if !m.IsDeclared || m.Kind == Fault || m.Kind == Recovery { // the effect of a fault is its news
		return m
	}

	for _, applied := range f.step.Whys {
		rule := f.step.From.Protocol().Rule(applied.Rule)
		if rule == nil {
			continue
		}

		did, why, _ := rule.Ranked()
		fillTemplate := func(template string) string { return narrate.Clean(narrate.Fill(f.step, applied, template)) }
		news := ranked.Join(did, why).AtLeast(ranked.Request).Map(fillTemplate)
		if news != nil {
			reason := m.RankedReason()
			m.SetReason(ranked.Join(reason, news.Without(reason.Add(ranked.Action, m.Headline))))
			m.plural = nil
			m.Mark = f.chooseMark(m, rule)
		}
	}
	return m
}

// chooseMark returns the mark of a moment to which a rule adds news. A rule without a headline has a mark only for
// that case, and it gives way to that of a prominent rule.
func (f momentFinder) chooseMark(m Moment, news *engine.Rule) string {
	own := f.step.From.Protocol().Rule(m.ID)
	if news.Headline != "" || news.Mark == "" || own == nil || own.Prominent {
		return m.Mark
	}
	return news.Mark
}

// withStake returns a decision or a declared moment with the value at stake in its step, if there is one. That
// replaces all but the first sentence of its reason.
func (f momentFinder) withStake(m Moment) Moment {
	if !m.IsDeclared || (m.Kind != Decided && m.Kind != Declared) {
		return m
	}

	if stake := outlook.DescribeStake(f.step.From, f.at.State(), f.step.Choice); stake != "" {
		first, _ := prose.CutSentence(m.Reason)
		m.SetReason(ranked.New(ranked.Reason, first, narrate.Clean(stake)))
		m.plural = nil
	}
	return m
}

// withSilence returns a refusal with what the sender does next, if the protocol says so. Without a reply, that is
// long, and replaces all but the first sentence of its reason.
func (f momentFinder) withSilence(m Moment) Moment {
	if m.Kind != Refusal || f.step.Taken == nil {
		return m
	}
	hasReplied := len(f.step.Sent) > 0
	silence := narrate.Clean(outlook.DescribeSilence(f.at.State(), f.step.Taken, hasReplied))
	if silence == "" {
		return m
	}

	keep := func(reason string) string {
		if !hasReplied {
			reason, _ = prose.CutSentence(reason)
		}
		return reason
	}
	m.SetReason(ranked.New(ranked.Reason, keep(m.Reason), silence))
	if m.plural != nil {
		m.plural.reason = keep(m.plural.reason)
		m.plural.silence = silence
	}
	return m
}

// Merge returns the one moment that two like ones make, such as "A1 and A2 refuse to vote", or false if
// they do not merge.
func Merge(earlier, later Moment) (Moment, bool) {
	a, b := earlier.plural, later.plural
	if a == nil || b == nil || a.headline != b.headline {
		return Moment{}, false
	}

	// A moment without a reason only adds its node to one that has a reason.
	merged := earlier
	switch {
	case a.reason == "" && b.reason != "":
		merged, a, b = later, b, a
	case a.reason != "" && b.reason == "":
	case earlier.ID != later.ID || a.reason != b.reason:
		return Moment{}, false
	}
	merged.Nodes = sortedUnion(earlier.Nodes, later.Nodes)
	names := sortedUnion(a.names, b.names)
	merged.plural = &pluralForm{a.headline, a.reason, b.silence, names}
	if len(names) > 1 {
		merged.Headline = strings.ReplaceAll(a.headline, nodesPlaceholder, prose.List(names))
		merged.Reason = strings.TrimSpace(strings.ReplaceAll(a.reason, nodesPlaceholder, prose.List(names)) + " " + b.silence)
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

// findViolation returns a moment if the step violates a property. The first sentence of the property's explanation
// goes into the headline, and the rest into the reason.
func (f momentFinder) findViolation() (Moment, bool) {
	i := narrate.FindNewViolation(f.at)
	if i < 0 {
		return Moment{}, false
	}

	property := &f.sys.Properties()[i]
	whole, brief := wordViolation(f.at.Score[i], f.at.State().History())
	first, rest := prose.CutSentence(narrate.Clean(narrate.WithDisplayNamesIn(f.at.State(), whole)) + ".")
	m := Moment{Kind: Violation, ID: property.ID, Mark: "✗ violation", Nodes: f.actingNode(), Headline: NameViolation(property) + ": " + first}
	if brief != whole {
		m.Brief = NameViolation(property) + ": " + narrate.Clean(narrate.WithDisplayNamesIn(f.at.State(), brief))
	}

	// A crash may break a lesser property, and thereby put the one at risk that matters.
	if consequence := outlook.DescribeAt(f.at); consequence.IsGrave {
		cause := FaultHeadline(narrate.Step(f.step))
		m.SetReason(ranked.New(ranked.Action, cause).Add(ranked.Reason, m.Headline, rest)) // the status line names that property
		m.Headline, m.Brief = narrate.Clean(consequence.Risk), ""
		return m, true
	}

	// A property that judges only the clients' history does not know the cause.
	if cause := outlook.ExplainAt(f.at, property.ID); cause != nil {
		m.SetReason(cause.Map(narrate.Clean))
		return m, true
	}

	m.SetReason(ranked.New(ranked.Risk, f.completeViolationReason(rest)))
	return m, true
}

// completeViolationReason adds the step's other news to the reason for a violation: a change of leader, and the data
// that a crash puts at risk. A step has only one caption, so the user would otherwise miss them.
func (f momentFinder) completeViolationReason(reason string) string {
	if change, found := f.findRoleChange(); found {
		reason = strings.TrimSpace(reason + " " + change.Headline)
	} else if reason == "" {
		reason = narrate.Clean(narrate.Step(f.step).Did) // at least describe the step
	}

	if f.step.Choice.Verb == engine.CrashHost {
		reason = strings.TrimSpace(reason + " " + narrate.Clean(outlook.DescribeAt(f.at).Risk))
	}
	return reason
}

// findSurprise returns a moment if the step has an outcome that users may not expect, such as a read that goes back
// in time.
func (f momentFinder) findSurprise() (Moment, bool) {
	surprise, reason := outlook.FindSurpriseAt(f.at)
	if surprise.IsRepeat {
		m, found := f.findRule()
		m.IsRepeat = true
		return m, found
	}
	if surprise.IsLesson && surprise.Headline == "" {
		own := f.describeStep()
		surprise.Headline, reason = own.Headline, ranked.Join(own.RankedReason(), reason)
	}
	if surprise.Headline == "" {
		return Moment{}, false
	}

	m := Moment{Kind: Declared, ID: surprise.Mark, Mark: surprise.Mark, Nodes: f.actingNode()}
	if surprise.Mark == "" { // it only rewords the response
		m, _ = f.findResponse()
	}
	m.Headline, m.IsDeclared = narrate.Clean(surprise.Headline), true
	m.IsLesson = surprise.IsLesson
	m.SetReason(reason.Map(narrate.Clean))

	if surprise.Plural != "" && len(m.Nodes) == 1 {
		m.plural = &pluralForm{headline: narrate.Clean(surprise.Plural), reason: m.Reason, names: []string{nameNode(f.sys, m.Nodes[0])}}
	}
	if surprise.ReasonAlone != "" {
		m.SetReason(ranked.New(ranked.Reason, surprise.ReasonAlone))
	}
	return m, true
}

// findRoleChange returns a moment if a node becomes the leader or steps down in this step. The caption preferably
// comes from a rule that the node applied.
func (f momentFinder) findRoleChange() (Moment, bool) {
	for i, applied := range f.step.Whys {
		rule := f.step.From.Protocol().Rule(applied.Rule)
		if !canAnnounceRoleChange(rule) {
			continue
		}

		wasLeader := outlook.ClaimsLeadership(f.step.From, applied.Node)
		isLeader := outlook.ClaimsLeadership(f.at.State(), applied.Node)
		if wasLeader == isLeader {
			continue
		}

		m := f.describeRule(rule, applied)
		if wasLeader { // the other rules, such as overwriting its log, are effects of stepping down
			effects := f.listHeadlinesExcept(i)
			m.SetReason(m.RankedReason().Add(ranked.Reason, effects...))
		}
		return m, true
	}

	// No rule announces a change, but a leader may still have stepped down as a side effect.
	return f.findLostLeader()
}

// canAnnounceRoleChange reports whether a rule's headline can be the caption for a change of leader. The headline
// must be about a single node: one that has a plural form, as in "S2 and S3 …", is about followers.
func canAnnounceRoleChange(rule *engine.Rule) bool {
	return rule != nil && rule.Prominent && rule.Headline != "" && !hasPluralForm(rule.Headline)
}

// findLostLeader returns a moment if a leader steps down as a side effect of something else, such as starting a new
// election. The lost leadership becomes the headline, and the caption of its cause becomes the reason.
func (f momentFinder) findLostLeader() (Moment, bool) {
	headline := outlook.DescribeLostLeader(f.step.From, f.at.State())
	if headline == "" {
		return Moment{}, false
	}

	cause, hasRuleCaption := f.findRule()
	if !hasRuleCaption {
		cause = f.describeStep()
	}

	m := Moment{ID: cause.ID, Mark: cause.Mark, Nodes: cause.Nodes}
	m.Headline = narrate.Clean(headline)
	m.SetReason(ranked.Join(ranked.New(ranked.Action, cause.Headline), cause.RankedReason()))

	// Treat the headline like one that the protocol declares. Otherwise the step's narration would be shown instead.
	m.Kind = Declared
	m.IsDeclared = true
	return m, true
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

// NameViolation returns "Stale read" or "Agreement violated".
func NameViolation(p *engine.Property) string {
	switch {
	case p.Breach != "":
		return narrate.Capitalize(strings.TrimPrefix(strings.TrimPrefix(p.Breach, "a "), "an "))
	case strings.Contains(p.Name, " "): // a phrase would run into the next word
		return "‘" + p.Name + "’ violated"
	}
	return narrate.Capitalize(p.Name) + " violated"
}

// actingNode returns the node that the step acts on, if there is one.
func (f momentFinder) actingNode() []engine.NodeID {
	id := narrate.Actor(f.sys, f.step.Choice)
	if id == "" {
		return nil
	}
	return []engine.NodeID{id}
}

// classifyFault returns whether the step is a Fault or a Recovery, and its mark on the timeline. ok is
// false if it is neither.
func (f momentFinder) classifyFault() (kind Kind, mark string, ok bool) {
	c := f.step.Choice
	words := fault.Of(c.Verb)
	kind = Fault
	if words.IsRepair() {
		kind = Recovery
	}

	switch c.Verb {
	case engine.CrashHost, engine.RestartHost:
		return kind, nameNode(f.sys, c.From) + " " + words.Mark, true
	case engine.CutLink, engine.HealLink:
		return kind, words.Mark, true
	case engine.AdvanceClock: // a script may advance a clock just to let time pass
		return kind, nameNode(f.sys, c.From) + " " + words.Mark, f.at.Timing.Timed()
	case engine.PartitionHosts:
		if side := c.Groups()[0]; len(side) == 1 {
			return kind, nameNode(f.sys, engine.NodeID(side[0])) + " " + words.Mark, true
		}
		return kind, words.Noun, true
	case engine.DropMsg, engine.DupMsg:
		if f.isExpectedLoss() { // the message is routine, or could not have arrived anyway
			return 0, "", false
		}
		return kind, f.markMessageFault(), true
	case engine.Assume: // the scenario overwrites the state, which no rule of the protocol does
		return Fault, "", true
	}
	return 0, "", false
}

// markMessageFault returns the timeline's mark for a drop or a duplicate, such as "Promise dropped".
func (f momentFinder) markMessageFault() string {
	return NameKind(f.sys, f.step.Taken) + " " + fault.Of(f.step.Choice.Verb).Past
}

// findFault returns a moment if the step is a fault or a repair.
func (f momentFinder) findFault() (Moment, bool) {
	kind, mark, ok := f.classifyFault()
	if !ok {
		return Moment{}, false
	}

	m := f.describeFault()
	m.Kind = kind
	m.ID = f.step.Choice.Verb.String()
	m.Mark = mark
	m.plural = nil // the faults of several nodes are never merged into one caption
	return m, true
}

// describeFault returns the caption of a fault or a repair. Its reason starts with the effect on the requests in
// progress.
func (f momentFinder) describeFault() Moment {
	consequence := outlook.DescribeAt(f.at)
	effect := consequence.Sentences.Map(narrate.Clean)

	// If the protocol has its own wording for this fault, keep it.
	if m, found := f.findRule(); found {
		m.prependEffect(effect)
		return m
	}

	m := f.describeStep()
	m.IsHarmless = consequence.IsHarmless
	if effect != nil {
		m.Headline = FaultHeadline(narrate.Step(f.step))
		m.SetReason(nil) // the simulator's reason is generic, so the effect replaces it
		m.prependEffect(effect)
	}

	// The simulator's wording blames the network for a lost or duplicated message. Prepare a second wording, in
	// case it was the user who did it.
	if f.step.Choice.Verb.OfMessage() {
		m.byUser = f.describeAsUserAction(consequence.NewsFirst().Map(narrate.Clean), consequence.Blocks)
	} else if headline := f.describeIsolation(); headline != "" {
		m.byUser = &userWording{headline: headline, reason: m.RankedReason()}
	}
	return m
}

// prependEffect starts m's reason with the effect of a fault. It also keeps the effect separately, because a pane
// gives it a line of its own when the cluster is blocked.
func (m *Moment) prependEffect(effect ranked.Text) {
	m.SetReason(ranked.Join(effect, m.RankedReason().Cap(ranked.Background)))
	m.Blocked = effect.String()
}

// maxHeadline is the length of a headline that fits on one line of the smallest window.
const maxHeadline = 78

// FaultHeadline returns the headline of a fault whose consequence takes the place of its general reason: the
// whole action if that fits on a line, and else its first sentence.
func FaultHeadline(s narrate.Sentence) string {
	headline := s.Lead
	if utf8.RuneCountInString(headline) > maxHeadline {
		headline, _ = prose.CutSentence(headline)
	}
	return narrate.Clean(headline)
}

// NameKind returns the name that captions use for the kind of a message, such as "Promise".
func NameKind(sys *engine.System, m *engine.Message) (name string) {
	if outlook.IsErrorReply(sys, m) {
		return "error reply"
	}

	name = narrate.Clean(m.Kind)
	defer func() { _ = recover() }() // if the protocol's code panics, the raw kind is returned
	nameInPicture := ""
	if body, ok := m.Body.(engine.ChipBody); ok {
		nameInPicture = body.Chip().Name
	}
	return narrate.Clean(outlook.NameKind(sys, m.Kind, nameInPicture))
}

// isExpectedLoss reports whether the step's message is routine, or could not have arrived anyway.
func (f momentFinder) isExpectedLoss() (expected bool) {
	defer func() { _ = recover() }() // a Chip that panics is not routine
	body, ok := f.step.Taken.Body.(engine.ChipBody)
	return f.isUndeliverable() || (ok && body.Chip().Quiet)
}

// isUndeliverable reports whether the receiver of the step's message is down or cut off.
func (f momentFinder) isUndeliverable() bool {
	m, w := f.step.Taken, f.step.From
	return !w.Up(m.To) || w.Cut(f.sys.HostOf(m.From), f.sys.HostOf(m.To))
}

// describeStep returns a moment whose headline is the first sentence of the step's narration.
func (f momentFinder) describeStep() Moment {
	headline, reason := SplitNarration(narrate.Step(f.step))
	m := Moment{Headline: narrate.Clean(headline), Nodes: f.actingNode()}
	m.SetReason(reason.Map(narrate.Clean))
	return m
}

// findDeclaredFact finds the step's last fact with a headline, which brings the others with it.
func (f momentFinder) findDeclaredFact() (Moment, bool) {
	for i, fact := range slices.Backward(f.step.Facts) {
		kind := f.sys.Protocol().Fact(fact.Kind)
		if kind == nil || kind.Headline == "" {
			continue
		}
		fill := func(template string) string {
			return narrate.Clean(narrate.WithDisplayNamesIn(f.at.State(), f.fillFact(template, kind, i)))
		}
		return Moment{
			Kind:       Decided,
			ID:         kind.ID,
			IsDeclared: true,
			Headline:   fill(kind.Headline),
			Reason:     fill(kind.Reason),
			Mark:       fill(kind.Mark),
			Nodes:      f.actingNode(),
		}, true
	}
	return Moment{}, false
}

// fillFact replaces the placeholders in a template, as in "{value} is chosen{again}", with the details of the step's
// i-th fact.
func (f momentFinder) fillFact(template string, kind *engine.FactKind, i int) string {
	fact := f.step.Facts[i]
	return narrate.ExpandBraces(template, func(name string) (string, bool) {
		switch {
		case name == "node":
			return nameNode(f.sys, fact.Node), true
		case name == "key":
			return fact.Key, true
		case name == "value" && kind.FormatValue != nil:
			return kind.FormatValue(fact.Value), true
		case name == "value":
			return fact.Value, true
		case name == "again" && repeatsLatestValue(f.step.From, fact):
			return " again", true
		case name == "again":
			return "", true
		case name == "quorum" && kind.Quorum != nil:
			earlierFacts := f.step.From.Facts().And(f.step.Facts[:i])
			members := kind.Quorum(earlierFacts, fact)
			return prose.List(prose.FormatEach(members, func(id engine.NodeID) string { return nameNode(f.sys, id) })), true
		}
		return "", false
	})
}

// repeatsLatestValue reports whether a new fact has the same value as the latest fact of its kind in w.
func repeatsLatestValue(w *engine.World, fact engine.Fact) bool {
	for latest := range w.Facts().Of(fact.Kind) { // Of yields the newest first
		return latest.Value == fact.Value
	}
	return false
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

// describeRule returns the key moment in which a node applies a rule. Its texts are the rule's templates, filled in
// from applied, which records the node and its arguments.
//
// A headline with alternatives, such as "{node} {refuses|refuse}", also gets a plural form, so that the moments of
// several nodes can merge.
func (f momentFinder) describeRule(rule *engine.Rule, applied engine.Why) Moment {
	fill := func(template string, args engine.Why, singularOrPlural int) string {
		return narrate.Clean(narrate.Fill(f.step, args, chooseAlternative(template, singularOrPlural)))
	}

	kind := Declared // the general kind for a rule with a headline
	if rule.Refusal != "" {
		kind = Refusal
	}

	_, why, reason := rule.Ranked()
	if reason == nil { // none was written for the headline
		reason = why
	}
	m := Moment{
		Kind:       kind,
		ID:         rule.ID,
		Nodes:      []engine.NodeID{applied.Node},
		IsDeclared: true, // the protocol wrote the headline, whichever the kind
		Headline:   fill(rule.Headline, applied, singular),
		Mark:       fill(rule.Mark, applied, singular),
	}
	m.SetReason(reason.Map(func(template string) string { return fill(template, applied, singular) }))

	if hasPluralForm(rule.Headline) {
		unnamed := applied
		unnamed.Node = nodesPlaceholder // Merge replaces it with a list such as "A1 and A2"
		m.plural = &pluralForm{
			headline: fill(rule.Headline, unnamed, plural),
			reason:   fill(reason.String(), unnamed, plural),
			names:    []string{nameNode(f.sys, applied.Node)},
		}
	}
	return m
}

// CaptionRule returns the headline of a rule that was applied in the step s, or else what the node did by that rule.
func CaptionRule(s *engine.Step, applied engine.Why) string {
	rule := s.From.Protocol().Rule(applied.Rule)
	return narrate.Fill(s, applied, chooseAlternative(cmp.Or(rule.Headline, rule.Did), singular))
}

// The indexes of the alternatives in a template such as "{refuses|refuse}".
const (
	singular = iota
	plural
)

// hasPluralForm reports whether a template has alternatives for one node and for several, such as "{refuses|refuse}".
func hasPluralForm(template string) bool { return chooseAlternative(template, plural) != template }

// chooseAlternative replaces each {a|b} in a template by its alternative number i, from 0.
func chooseAlternative(template string, i int) string {
	return narrate.ExpandBraces(template, func(text string) (string, bool) {
		first, second, found := strings.Cut(text, "|")
		return [...]string{first, second}[i], found
	})
}

// findMilestone finds the step's last milestone that is a decision. In a protocol without headlines,
// any milestone counts.
func (f momentFinder) findMilestone() (Moment, bool) {
	p := f.sys.Protocol()
	for _, milestone := range slices.Backward(narrate.Milestones(f.step)) {
		kind := p.Fact(milestone.Fact.Kind)
		if kind.Decision == "" && slices.ContainsFunc(p.Rules, func(r engine.Rule) bool { return r.Headline != "" }) {
			continue
		}
		m := Moment{Kind: Decided, ID: kind.ID, Nodes: f.actingNode()}
		m.Headline = narrate.Clean(milestone.String())
		m.Reason = narrate.Clean(narrate.Step(f.step).Did)
		m.Mark = narrate.Clean(strings.TrimSpace(milestone.Glyph + " " + kind.Decision))
		return m, true
	}
	return Moment{}, false
}

// findCatchUp returns a moment if the step ends the lag of a restarted server. Any other moment has that as a remark.
func (f momentFinder) findCatchUp() (Moment, bool) {
	headline, server := outlook.DescribeCatchUp(f.at)
	if headline == "" {
		return Moment{}, false
	}

	m := Moment{Kind: Declared, ID: "caught up", IsDeclared: true, Nodes: []engine.NodeID{server}}
	m.Headline, m.Reason = narrate.Clean(headline), f.describeStep().Headline
	return m, true
}

func (f momentFinder) findResponse() (Moment, bool) {
	if !f.step.Returned() {
		return Moment{}, false
	}
	after := f.at.State()
	outcomes := narrate.Outcomes(f.step.From, after)
	op := after.History().Last()
	if len(outcomes) == 0 {
		return Moment{}, false
	}
	m := Moment{Kind: Response, ID: op.Outcome.String(), Nodes: []engine.NodeID{op.Client}}
	m.Headline = narrate.Clean(outcomes[len(outcomes)-1]) + "."
	if op.Outcome != engine.OK {
		m.Kind = Failure
	}
	switch sentence := narrate.Step(f.step); {
	case !f.sys.Role(op.Client).Client: // it has done the work itself
		m.Reason = narrate.Clean(sentence.Did)
	case m.Kind == Failure:
		m.Reason = narrate.Clean(sentence.Why)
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
