package diagram

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose/styled"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/outlook"
)

// Sequence is a sequence diagram: one lane per host and one Moment per step. The renderer decides
// whether time runs down or to the right.
type Sequence struct {
	Lanes    []Lifeline
	Hidden   int // number of lanes left out
	Moments  []Moment
	Bars     []Bar
	Next     *Moment // the selected next step, or nil
	InFlight []Arrow // messages still in flight at the end

	builder *builder
	owners  []engine.NodeID // the nodes that have their own colour

	activeNodes []engine.NodeID // the ends of delayed messages, whose lanes are not idle
}

// Lifeline is the lane of a host.
type Lifeline struct {
	Name  string
	Hue   int // see Held.Hue
	Nodes []engine.NodeID
}

// Moment is a step in a sequence diagram.
type Moment struct {
	Step      int             // the step's number
	Point     *timeline.Point // the resulting point; nil if the step has not been taken
	Arrow     *Arrow          // nil if nothing passes between lanes
	Dots      []Dot
	Text      string // the action or the message's label: "promise 1.P1"
	Short     string // Text in a word or two
	Plain     bool   // the dots need no label
	Hue       int    // see Held.Hue
	Decided   string // the value that the step decides
	Violation string // the invariant that the step violates
	Notes     []Note

	Refusal string // the comparison by which the receiver refuses the message, if it does
}

// MarkRefusal marks the moment's message as refused, unless the comparison is empty.
func (m *Moment) MarkRefusal(comparison string) {
	if comparison != "" && len(m.Dots) > 0 {
		m.Refusal, m.Dots[0].Kind = comparison, Refused
	}
}

// Note is an outcome of a step, written beside a lane.
type Note struct {
	Mark, Text string
	Lane       int // the lane on which it happened
	Good, Bad  bool
}

// Arrow is a message between two lanes, or a link that is cut or healed.
type Arrow struct {
	From, To int
	Sent     int  // the number of the step that sent it
	Hue      int  // see Held.Hue
	Copy     bool // a duplicate made by the network
	End      ArrowEnd
}

// ArrowEnd is the fate of the message that an Arrow shows.
type ArrowEnd uint8

// The fates of a message.
const (
	Arrives ArrowEnd = iota
	Lost
	Copied
	LinkChange // not a message, but a link that is cut or healed
)

// Dot marks an event on a lane.
type Dot struct {
	Lane int
	Kind DotKind
}

// DotKind is the kind of a Dot.
type DotKind uint8

// The kinds of dots.
const (
	Event   DotKind = iota // a delivery, a timer or a call
	Crash                  // the host crashes
	Restart                // the host restarts
	Cut                    // links are cut
	Heal                   // links are healed
	Assumed                // an assumed step, which no rule produced
	Refused                // the receiver refuses the message
)

// BarKind is the kind of a Bar.
type BarKind uint8

// The kinds of bars.
const (
	PendingBar   BarKind = iota // an operation is pending
	DownBar                     // the host is down
	PartitionBar                // the host is in another group of a partition
	CutBar                      // some link is cut; the bar has no lane
)

// Bar is a condition that lasts for a range of steps.
type Bar struct {
	Lane        int // -1 if it has no lane
	From, To    int // indexes into Moments; From is -1 if it began earlier, To is len(Moments) if it continues
	Kind        BarKind
	Part        int    // the partition group, from 1; the first lane is in group 0
	Text        string // a client's operation and its response
	IsViolation bool   // the response violates an invariant
}

// NewSequence returns an empty sequence diagram with one lane per host of w, sorted by role and then by
// order, which may be nil.
func NewSequence(w *engine.World, order []engine.NodeID) *Sequence {
	sys := w.System()
	t := &Sequence{builder: &builder{View: &View{World: w}, sys: sys, p: w.Protocol()}}
	for _, n := range sys.Nodes() {
		if sys.Role(n.ID).Hue {
			t.owners = append(t.owners, n.ID)
		}
		if t.LaneOf(n.ID) < 0 {
			t.Lanes = append(t.Lanes, Lifeline{Name: narrate.WithDisplayNames(sys, string(n.ID)), Nodes: sys.NodesOn(n.Host)})
		}
	}
	for i := range t.Lanes {
		t.Lanes[i].Hue = 1 + slices.IndexFunc(t.owners, func(id engine.NodeID) bool { return slices.Contains(t.Lanes[i].Nodes, id) })
	}
	role := func(l Lifeline) int {
		of := sys.Role(l.Nodes[0])
		return of.Column<<8 + slices.IndexFunc(t.builder.p.Roles, func(r engine.Role) bool { return r.ID == of.ID })
	}
	slices.SortStableFunc(t.Lanes, func(a, b Lifeline) int {
		return cmp.Or(role(a)-role(b), slices.Index(order, a.Nodes[0])-slices.Index(order, b.Nodes[0]))
	})
	return t
}

// SequenceOf returns the sequence diagram of a run's steps, from step "from" through step "to", counting from 1. Lanes
// without events are left out.
func SequenceOf(line []*timeline.Point, from, to int) *Sequence {
	diagram := NewSequence(line[0].State(), nil) // an empty diagram, with its lanes in the default order

	states := []*engine.World{line[from-1].State()} // before the first step, and then after each step
	for _, p := range line[from : to+1] {
		diagram.addStep(p)
		states = append(states, p.State())
	}

	diagram.AddBars(states) // adds bars for conditions that span steps, such as a host being down
	diagram.addInFlight(line[to].State().Flight(), from)

	diagram.LimitLanes(0)
	return diagram
}

// MessageGroup is a group of messages in flight that have the same text and were sent by the same step.
type MessageGroup struct {
	Ends  string // senders and receivers, such as "P1▸A2 P1▸A3"
	Text  string
	Sent  int    // the number of the step that sent them
	Why   string // why they are blocked; empty if they can be delivered
	First *engine.Message
}

// GroupInFlight returns the messages in flight in w: first the deliverable ones, then the blocked ones.
func (t *Sequence) GroupInFlight(w *engine.World) (free []MessageGroup) {
	var waiting []MessageGroup
	for _, e := range w.Flight() {
		p := MessageGroup{t.builder.formatEndpoints(e.From, e.To), "", int(e.Sent), w.Blocked(e.Message), e.Message}
		p.Text, _ = t.builder.paperLabel(e.Message)
		into := &free
		if p.Why != "" {
			into = &waiting
		}
		i := slices.IndexFunc(*into, func(o MessageGroup) bool { return o.Sent == p.Sent && o.Text == p.Text && o.Why == p.Why })
		if i >= 0 {
			(*into)[i].Ends += " " + p.Ends
			continue
		}
		*into = append(*into, p)
	}
	return append(free, waiting...)
}

// formatEndpoints returns "from▸to" with the names of the hosts.
func (sb *builder) formatEndpoints(from, to engine.NodeID) string {
	return narrate.WithDisplayNames(sb.sys, string(from)+"▸"+string(to))
}

// addInFlight adds arrows for the undelivered messages that were sent in step from or later.
func (t *Sequence) addInFlight(flight []engine.Envelope, from int) {
	for _, e := range flight {
		w := Arrow{From: t.LaneOf(e.From), To: t.LaneOf(e.To), Sent: int(e.Sent), Copy: e.Copy,
			Hue: t.mentionedHue(e.Key, string(e.From), string(e.To))}
		if w.Sent >= from && w.From != w.To {
			t.InFlight = append(t.InFlight, w)
		}
	}
}

// addStep appends the step that leads to p to the sequence diagram, with its label and its outcomes.
func (t *Sequence) addStep(p *timeline.Point) {
	m := t.NewMoment(p.Parent.State(), p.Choice) // the step's arrow, dots and short label
	m.Step = p.Step
	m.Point = p

	narration := narrate.Tell(p)
	m.labelWithSentence(narration)
	t.addOutcomes(&m, narration)
	t.Moments = append(t.Moments, m)
	t.addDelays(p)
}

// addDelays adds notes for the delays and the release that come with the last moment, which leads to p. A delay is
// noted at the step before, if the diagram has that.
func (t *Sequence) addDelays(p *timeline.Point) {
	last := len(t.Moments) - 1
	for _, e := range explain.DelaysBefore(p) {
		m, at := &t.Moments[last], e.Delivery.To
		if e.Kind == fault.Delay {
			m, at = &t.Moments[max(0, last-1)], e.Delivery.From
		}
		m.Notes = append(m.Notes, t.Note("", strings.TrimSuffix(e.Text, "."), at))
		t.activeNodes = append(t.activeNodes, e.Delivery.From, e.Delivery.To)
	}
}

// labelWithSentence labels a network fault or a wait with the sentence that narrates it, since such steps have no
// short label. Other steps keep their label.
func (m *Moment) labelWithSentence(a narrate.Account) {
	switch a.Step.Choice.Verb {
	case engine.CutLink, engine.HealLink, engine.PartitionHosts, engine.Wait:
		m.Text = strings.TrimSuffix(narrate.Clean(a.Did), ".")
	}
}

// addOutcomes adds a step's results to its entry m in the sequence diagram: a refusal, a decided value (m.Star),
// the first violated invariant (m.Wrong), and a note for each event.
func (t *Sequence) addOutcomes(m *Moment, a narrate.Account) {
	m.MarkRefusal(narrate.Refusal(a.Step))
	for _, s := range narrate.Milestones(a.Step) {
		if outlook.IsDecision(a.Step.From.Protocol().Fact(s.Fact.Kind)) {
			m.Decided = t.builder.cleanText(s.Fact.Value)
		}
	}

	for _, e := range a.Events {
		// An aside is the violation of a lemma, or of a property that the scenario does not promise. It gets a
		// note, but is not shown as a failure.
		isFailure := e.Kind == narrate.Violated && !e.IsAside
		if isFailure {
			m.Violation = cmp.Or(m.Violation, e.ViolationLabel())
		}
		if e.Kind == narrate.Blocked {
			continue // students are asked which nodes can still decide, and this note would tell them
		}

		note := t.Note(e.Mark, e.Unmarked(), cmp.Or(e.Node, a.Step.Choice.Actor()))
		note.Good = e.IsDecision || e.Mark == styled.Check
		note.Bad = isFailure
		m.Notes = append(m.Notes, note)
	}
}

// Note returns a note with the given mark and text on the lane of node at.
func (t *Sequence) Note(mark, text string, at engine.NodeID) Note {
	return Note{Mark: mark, Text: strings.TrimSuffix(t.builder.cleanText(text), ":"), Lane: t.LaneOf(at)}
}

// LaneOf returns the lane of a node or host, or -1 if it has none.
func (t *Sequence) LaneOf(id engine.NodeID) int {
	if on := t.builder.sys.NodesOn(engine.HostID(id)); len(on) > 0 && t.builder.sys.Role(id) == nil {
		id = on[0]
	}
	return slices.IndexFunc(t.Lanes, func(l Lifeline) bool { return slices.Contains(l.Nodes, id) })
}

// NewMoment returns the Moment for taking choice c in state before. It does not add it to the diagram.
func (t *Sequence) NewMoment(before *engine.World, c engine.Choice) Moment {
	m := Moment{Dots: []Dot{{Lane: t.LaneOf(c.Actor())}}, Hue: t.mentionedHue(c.Key, string(c.From), string(c.To))}
	if c.Verb.OfMessage() {
		t.fillMessageStep(&m, before, c)
		return m
	}
	if c.Actor() == "" { // no actor: time passes
		m.Dots = nil
	}
	m.Text = t.builder.actionLabel(c)
	if c.Verb != engine.CallOp && c.Verb != engine.FireTimer {
		m.Hue = 0 // faults have no colour
	}
	switch c.Verb {
	case engine.CrashHost:
		m.Dots[0].Kind, m.Text, m.Plain = Crash, strings.TrimSpace(fault.Crash.Noun+" "+c.Kind), c.Kind == ""
	case engine.RestartHost:
		m.Dots[0].Kind, m.Text, m.Plain = Restart, fault.Restart.Noun, true
	case engine.AdvanceClock:
		m.Text = "clock +" + strconv.Itoa(c.N)
	case engine.Assume:
		m.Dots[0] = Dot{t.LaneOf(c.From), Assumed}
		m.Text = "assumed: " + strings.TrimPrefix(m.Text, "assume ")
	case engine.CutLink, engine.HealLink, engine.PartitionHosts:
		t.fillLinkStep(&m, c)
	}
	m.Short = m.Text
	return m
}

// isNameSeparator reports whether r separates names: "1.P1/2" mentions P1.
func isNameSeparator(r rune) bool {
	return !unicode.IsLetter(r) && !unicode.IsDigit(r) && r != '-' && r != '_'
}

// mentionedHue returns the colour of the first coloured node that texts mention, or 0.
func (t *Sequence) mentionedHue(texts ...string) int {
	for _, text := range texts {
		for word := range strings.FieldsFuncSeq(text, isNameSeparator) {
			if i := slices.Index(t.owners, engine.NodeID(word)); i >= 0 {
				return i + 1
			}
		}
	}
	return 0
}

// fillMessageStep fills in m for a delivery, loss or duplication. A message that stays on its host
// becomes a dot.
func (t *Sequence) fillMessageStep(m *Moment, before *engine.World, c engine.Choice) {
	w := Arrow{From: t.LaneOf(c.From), To: t.LaneOf(c.To), Sent: -1, Hue: m.Hue}
	c.Deviation = ""
	for _, e := range before.Flight() {
		if e.Choice(c.Verb) == c {
			w.Sent, w.Copy = int(e.Sent), e.Copy
			m.Text, m.Short = t.builder.paperLabel(e.Message)
			break
		}
	}
	m.Dots[0].Lane = w.To
	switch c.Verb {
	case engine.DropMsg:
		w.End, m.Dots = Lost, nil
	case engine.DupMsg:
		w.End, m.Dots = Copied, nil
	}
	if kind := fault.Of(c.Verb); kind != nil {
		m.Text += " " + kind.Mark
	}
	m.Arrow = &w
	if w.From == w.To {
		m.Arrow, m.Dots = nil, []Dot{{Lane: w.To}}
	}
}

// fillLinkStep fills in m for a cut, heal or partition.
func (t *Sequence) fillLinkStep(m *Moment, c engine.Choice) {
	sort := Cut
	if c.Verb == engine.HealLink {
		sort = Heal
	}
	m.Dots = nil
	if c.From == "" {
		for i := range t.Lanes {
			m.Dots = append(m.Dots, Dot{i, sort})
		}
		if c.Verb == engine.HealLink {
			m.Text = "all links " + fault.Heal.Mark
		}
		return
	}
	m.Arrow = &Arrow{From: t.LaneOf(c.From), To: t.LaneOf(c.To), End: LinkChange}
	m.Dots = []Dot{{m.Arrow.From, sort}, {m.Arrow.To, sort}}
	if c.N != engine.OneWay {
		m.Text = fault.Of(c.Verb).Noun
	}
}

// AddBars adds the bars for cut links, partitions, downtime and pending operations. worlds holds
// the state before the first moment and the state after each one.
func (t *Sequence) AddBars(worlds []*engine.World) {
	parts := make([][]int, len(worlds))
	for i, w := range worlds {
		parts[i] = t.partitionGroups(w)
	}
	t.addBars(worlds, Bar{Lane: -1, Kind: CutBar}, func(i int) string { return strings.Repeat("1", min(1, len(worlds[i].Cuts()))) })
	for k, l := range t.Lanes {
		t.addBars(worlds, Bar{Lane: k, Kind: PartitionBar}, func(i int) string {
			if parts[i] == nil || parts[i][k] == 0 {
				return ""
			}
			return strconv.Itoa(parts[i][k])
		})
		t.addBars(worlds, Bar{Lane: k, Kind: DownBar}, func(i int) string {
			if worlds[i].Up(l.Nodes[0]) {
				return ""
			}
			return "1"
		})
		for _, id := range l.Nodes {
			t.addBars(worlds, Bar{Lane: k, Kind: PendingBar}, func(i int) string {
				if op := worlds[i].History().Pending(id); op != nil {
					return op.ID
				}
				return ""
			})
		}
	}
}

// addBars adds a copy of b for each maximal range of states in which keyAt returns the same
// non-empty key.
func (t *Sequence) addBars(worlds []*engine.World, b Bar, keyAt func(i int) string) {
	was := ""
	for i := range len(worlds) + 1 {
		now := ""
		if i < len(worlds) {
			now = keyAt(i)
		}
		if now == was {
			continue
		}
		if was != "" {
			b.To = i - 1
			b.Part, _ = strconv.Atoi(was)
			if b.Kind == PendingBar {
				t.labelOperation(&b, was, worlds[min(i, len(worlds)-1)].History())
			}
			t.Bars = append(t.Bars, b)
		}
		was, b.From = now, i-1
	}
}

// labelOperation labels b with the client operation id and its response.
func (t *Sequence) labelOperation(b *Bar, id string, h engine.History) {
	b.Text = ""
	for op := range h.Recent() {
		if op.ID != id || !t.builder.sys.Role(op.Client).Client {
			continue
		}
		b.Text = t.builder.p.Named(strings.Join(append([]string{op.Name}, op.Args...), " "))
		if op.Outcome != engine.Pending {
			b.Text += ": " + formatResponse(op)
			b.IsViolation = b.To < len(t.Moments) && t.Moments[b.To].Violation != ""
		}
		return
	}
}

// formatResponse returns the response to op, or "done" if it only acknowledges the request.
func formatResponse(op *engine.Op) string {
	switch {
	case op.Outcome == engine.OK && op.Value == "", op.Outcome == engine.OK && len(op.Args) > 0 && op.Value == op.Args[len(op.Args)-1]:
		return "done"
	case op.Outcome == engine.OK:
		return op.Value
	}
	return op.Outcome.String()
}

// partitionGroups returns for each lane its connected component in the network, counting links that
// work in at least one direction. The first lane is in group 0. It returns nil if no link is cut.
func (t *Sequence) partitionGroups(w *engine.World) []int {
	if len(w.Cuts()) == 0 {
		return nil
	}
	part, n := make([]int, len(t.Lanes)), 0
	var spread func(i int)
	spread = func(i int) {
		part[i] = n
		a := t.builder.sys.HostOf(t.Lanes[i].Nodes[0])
		for k := range t.Lanes {
			if b := t.builder.sys.HostOf(t.Lanes[k].Nodes[0]); part[k] == 0 && !(w.Cut(a, b) && w.Cut(b, a)) {
				spread(k)
			}
		}
	}
	for i := range part {
		if part[i] == 0 {
			n++
			spread(i)
		}
	}
	for i := range part {
		part[i]--
	}
	return part
}

// LimitLanes drops lanes, idle ones first, until at most limit remain. A limit of 0 drops exactly the
// idle lanes, unless all are idle.
func (t *Sequence) LimitLanes(limit int) {
	used, n := make([]bool, len(t.Lanes)), 0
	use := func(lane int) {
		if lane >= 0 && !used[lane] {
			used[lane] = true
			n++
		}
	}
	for _, m := range t.allMoments() {
		if m.Arrow != nil {
			use(m.Arrow.From)
			use(m.Arrow.To)
		}
		for _, d := range m.Dots {
			if len(m.Dots) < len(t.Lanes) { // an event on every lane makes no lane active
				use(d.Lane)
			}
		}
	}
	for _, id := range t.activeNodes {
		use(t.LaneOf(id))
	}
	if limit == 0 {
		limit = cmp.Or(n, len(t.Lanes))
	}
	spare := max(0, limit-n)
	to := make([]int, len(t.Lanes))
	var kept []Lifeline
	for i, l := range t.Lanes {
		to[i] = -1
		if (!used[i] && spare == 0) || len(kept) == limit {
			continue
		}
		if !used[i] {
			spare--
		}
		to[i] = len(kept)
		kept = append(kept, l)
	}
	t.Hidden, t.Lanes = t.Hidden+len(t.Lanes)-len(kept), kept
	t.renumberLanes(to)
}

// allMoments returns the moments, followed by Next if it is set.
func (t *Sequence) allMoments() (all []*Moment) {
	for i := range t.Moments {
		all = append(all, &t.Moments[i])
	}
	if t.Next != nil {
		all = append(all, t.Next)
	}
	return all
}

// renumberLanes moves everything on lane i to lane to[i], and drops it if that is -1.
func (t *Sequence) renumberLanes(to []int) {
	away := func(w *Arrow) bool {
		w.From, w.To = to[w.From], to[w.To]
		return w.From < 0 || w.To < 0
	}
	for _, m := range t.allMoments() {
		if m.Arrow != nil && away(m.Arrow) {
			m.Arrow = nil
		}
		for k := range m.Dots {
			m.Dots[k].Lane = to[m.Dots[k].Lane]
		}
		m.Dots = slices.DeleteFunc(m.Dots, func(d Dot) bool { return d.Lane < 0 })
		for k := range m.Notes {
			if n := &m.Notes[k]; n.Lane >= 0 {
				n.Lane = to[n.Lane]
			}
		}
	}
	t.InFlight = slices.DeleteFunc(t.InFlight, func(w Arrow) bool { return away(&w) })
	for i := range t.InFlight {
		t.InFlight[i].From, t.InFlight[i].To = to[t.InFlight[i].From], to[t.InFlight[i].To]
	}
	for i := range t.Bars {
		if b := &t.Bars[i]; b.Kind != CutBar {
			b.Lane = to[b.Lane]
		}
	}
	t.Bars = slices.DeleteFunc(t.Bars, func(b Bar) bool { return b.Lane < 0 && b.Kind != CutBar })
}

// AreUnconnected reports whether two lanes are of one role whose nodes send nothing to each other, so that no
// label needs room between them.
func (t *Sequence) AreUnconnected(a, b int) bool {
	if t.builder == nil || len(t.Lanes[a].Nodes) != 1 || len(t.Lanes[b].Nodes) != 1 {
		return false
	}
	sys := t.builder.sys
	role := sys.Role(t.Lanes[a].Nodes[0])
	mayTalk := role.Peers || (!role.Client && sys.Protocol().Ring)
	return role.ID == sys.Role(t.Lanes[b].Nodes[0]).ID && !mayTalk
}
