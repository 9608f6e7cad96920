package algorithm

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/network"
)

// mark is what a step has done on a line. A higher one wins.
type mark uint8

const (
	unmarked mark = iota
	noted
	skipped
	failed
	waiting
	ran
	broken // the step differs because a switch of the line is off
)

// Page is a listing with the marks of one step.
type Page struct {
	listing *Listing
	step    *engine.Step // nil if nothing is marked
	rows    []row
	cause   int // the heading that says what has caused the step, or -1
}

// At returns the page of an explained step. If the step is nil, the page has no marks.
func (l *Listing) At(step *engine.Step) *Page {
	p := &Page{listing: l, step: step, rows: slices.Clone(l.rows), cause: -1}
	if l.isExcerpt {
		p.step = nil
		return p
	}

	var unplaced []engine.Why
	if step != nil {
		unplaced = p.markLines()
	}
	p.rows = append(p.rows, l.remarkOnOmissions(unplaced)...)
	p.addStepRules(unplaced)
	p.nameActors()
	if !l.omitsSwitches {
		p.addSwitches()
	}
	return p
}

// MarkBroken marks the line at which the step goes wrong because a switch is off. Of several lines with that switch, it
// prefers those that the step has used.
func (p *Page) MarkBroken(rule string) {
	isUsed := func(r row) bool { return slices.Contains(r.off, rule) && r.mark != unmarked }
	hasUsedLine := slices.ContainsFunc(p.rows, isUsed)
	for i, r := range p.rows {
		if isUsed(r) || (!hasUsedLine && slices.Contains(r.off, rule)) {
			p.rows[i].mark = broken
		}
	}
}

// markLines marks the lines of the step, and returns the rules that it has applied elsewhere.
func (p *Page) markLines() (unplaced []engine.Why) {
	s, cfg := p.step, p.listing.system.Config()
	if s.Choice.Deviation != "" { // the node has not followed the algorithm
		return s.Whys
	}

	isPlaced := make([]bool, len(s.Whys))
	traffic := trafficOf(s)
	for i := range p.rows {
		r := &p.rows[i]
		for _, t := range r.line.triggers {
			if !t.when.holds(cfg) {
				continue
			}

			var last engine.Why
			var values []string
			for j, why := range s.Whys {
				if slices.ContainsFunc(t.events, func(e event) bool { return traffic.matchesRule(e, why) }) {
					isPlaced[j] = true
					last = why
					values = append(values, narrate.Fill(s, why, p.listing.reword(t.value)))
				}
			}
			if values != nil {
				r.setMark(t.mark, last, joinValues(values))
			}

			for _, e := range t.events {
				if m, node := traffic.find(e, ""); m != nil && e.rule == "" {
					value := strings.ReplaceAll(p.listing.reword(t.value), "{message}", p.nameMessage(m))
					r.setMark(t.mark, engine.Why{Node: node}, value)
				}
			}
		}
	}

	for j, why := range s.Whys {
		if !isPlaced[j] {
			unplaced = append(unplaced, why)
		}
	}
	return unplaced
}

// setMark marks the row, unless it has a higher mark.
func (r *row) setMark(m mark, why engine.Why, value string) {
	if m != unmarked && m >= r.mark {
		r.mark, r.why, r.value = m, why, narrate.Clean(value)
	}
}

// joinValues returns the values of a line that a step may have run several times, such as once for each slot of a log.
// Of many values, it keeps the first and the last.
func joinValues(values []string) string {
	const maxValues = 3
	values = slices.Compact(slices.DeleteFunc(values, func(value string) bool { return value == "" }))
	if len(values) > maxValues {
		return values[0] + " … " + values[len(values)-1]
	}
	return strings.Join(values, "; ")
}

// traffic is the messages that nodes have received and sent in a step.
type traffic struct{ received, sent []*engine.Message }

func trafficOf(s *engine.Step) traffic {
	if s.Choice.Verb == engine.DupMsg || s.Choice.Late() { // no node has sent the new message
		return traffic{}
	}

	t := traffic{received: s.Local, sent: slices.Concat(s.Sent, s.Local)}
	if s.Choice.Verb == engine.DeliverMsg {
		t.received = append([]*engine.Message{s.Taken}, s.Local...)
	}
	return t
}

// find returns the first message of an event, and the node that has sent or received it. If by is not empty, it
// must be that node.
func (t traffic) find(e event, by engine.NodeID) (*engine.Message, engine.NodeID) {
	messages := t.received
	if e.isSent {
		messages = t.sent
	}

	for _, m := range messages {
		node := m.To
		if e.isSent {
			node = m.From
		}
		if e.matchesKind(m.Kind) && (by == "" || by == node) {
			return m, node
		}
	}
	return nil, ""
}

func (t traffic) matchesRule(e event, why engine.Why) bool {
	if e.rule != why.Rule {
		return false
	}
	m, _ := t.find(e, why.Node)
	return e.kind == "" || m != nil
}

// nameMessage returns the label that a message has in the network. Beside code it leaves version vectors out, because
// a label may shorten them, and the lines have them in full.
func (p *Page) nameMessage(m *engine.Message) string {
	l := p.listing
	if body, ok := m.Body.(engine.ChipBody); ok && l.HasCode() && len(body.Chip().Versions) > 0 {
		name := body.Chip().Name
		if set := l.system.Protocol().LabelSet(l.system.Labels()); len(set.Labels) > 0 {
			name = l.system.Protocol().Kind(m.Kind).Short
		}
		values := prose.FormatEach(body.Chip().Versions, func(v engine.Version) string { return v.Value })
		return name + " " + prose.List(strings.Fields(strings.Join(values, " "))) // the vector of all siblings has no value
	}

	if l.network == nil {
		l.network = network.New(p.step.From)
	}
	label, _ := l.network.Label(p.step.World(), m)
	return label
}

// addStepRules adds a row for each rule that the step has applied outside the code.
func (p *Page) addStepRules(whys []engine.Why) {
	var rows []row
	for _, why := range whys {
		rule := p.step.World().Protocol().Rule(why.Rule)
		if rule == nil || slices.ContainsFunc(rows, func(r row) bool { return r.rule == rule.ID }) {
			continue
		}

		r := p.newRuleRow(rule)
		r.mark, r.why = ran, why
		r.value = narrate.Clean(narrate.Fill(p.step, why, cmp.Or(rule.Refusal, rule.Decision)))
		if rule.Refusal != "" {
			r.mark = failed
		}
		rows = append(rows, r)
	}
	p.addSection("RULES OF THIS STEP", rows)
}

// addSwitches adds a row for each switch that has none yet. Those that are off come first, and then those of the
// step's phase.
func (p *Page) addSwitches() {
	protocol := p.listing.system.Protocol()
	var placed, phases []string
	for _, r := range p.rows {
		placed = append(placed, r.switches...)
		if rule := protocol.Rule(r.why.Rule); rule != nil && rule.Phase != "" {
			phases = append(phases, rule.Phase)
		}
	}

	var off, ofPhase, others []row
	for i := range protocol.Rules {
		rule := &protocol.Rules[i]
		if !rule.Switch || slices.Contains(placed, rule.ID) {
			continue
		}

		r := p.newRuleRow(rule)
		r.value = rule.ID
		switch {
		case len(r.off) > 0:
			r.value = ""
			off = append(off, r)
		case slices.Contains(phases, rule.Phase):
			ofPhase = append(ofPhase, r)
		default:
			others = append(others, r)
		}
	}
	p.addSection("RULES THAT CAN BE SWITCHED OFF", slices.Concat(off, ofPhase, others))
}

func (p *Page) newRuleRow(rule *engine.Rule) row {
	r := row{rule: rule.ID, text: narrate.Clean(strings.TrimSpace(cmp.Or(rule.Name, rule.ID)))}
	if rule.Switch {
		r.switches = []string{rule.ID}
		r.off = slices.DeleteFunc([]string{rule.ID}, p.listing.system.Config().On)
	}
	return r
}

// addSection adds generated rows under a heading, unless there are none.
func (p *Page) addSection(heading string, rows []row) {
	if len(rows) == 0 {
		return
	}
	if p.listing.HasCode() {
		heading = "OTHER " + heading
	}
	p.rows = append(append(p.rows, row{isHeading: true, text: heading}), rows...)
}

// nameActors names the acting node beside the heading of each role that has a mark. The role that has acted first
// also gets the cause of the step.
func (p *Page) nameActors() {
	heading, earliest := 0, 0
	for i := range p.rows {
		r := &p.rows[i]
		if r.isHeading {
			heading = i
		}
		if r.mark == unmarked {
			continue
		}

		p.rows[heading].value = p.nameNode(r.why.Node) + ", in the same step"
		if order := p.orderOf(r.why); p.cause < 0 || order < earliest {
			p.cause, earliest = heading, order
		}
	}

	if p.cause >= 0 {
		p.rows[p.cause].value = cmp.Or(narrate.Clean(p.describeCause()), p.rows[p.cause].value)
	}
}

// orderOf returns the position of a rule among those of the step. Other events come last.
func (p *Page) orderOf(why engine.Why) int {
	i := slices.IndexFunc(p.step.Whys, func(y engine.Why) bool { return y.Rule == why.Rule && y.Node == why.Node })
	if i < 0 {
		return len(p.step.Whys)
	}
	return i
}

func (p *Page) nameNode(id engine.NodeID) string {
	return narrate.WithDisplayNames(p.listing.system, string(id))
}

// describeCause returns what has made a node act, such as "A3 gets Accept 1.P1 pear", or "".
func (p *Page) describeCause() string {
	c := p.step.Choice
	actor := p.nameNode(c.Actor())
	switch c.Verb {
	case engine.DeliverMsg:
		return actor + " gets " + p.nameNode(c.From) + "'s " + p.nameMessage(p.step.Taken)
	case engine.CallOp:
		return actor + " is asked to " + p.listing.reword(c.Kind)
	case engine.FireTimer:
		return actor + "'s timer fires"
	case engine.CrashHost:
		return actor + " crashes"
	case engine.RestartHost:
		return actor + " restarts"
	}
	return ""
}
