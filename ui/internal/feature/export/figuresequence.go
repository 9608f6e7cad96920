package export

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/outlook"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/network"
)

// drawSequence draws f.Time. Time runs to the right, unless down is set or there are too many steps.
func (f *Figure) drawSequence(ink *vector.Ink, key *legend, down bool) drawing {
	t := *f.Time
	t.Moments, t.Bars = slices.Clone(t.Moments), slices.Clone(t.Bars)
	if !f.Messages {
		t.InFlight = delayedArrows(&t)
	}
	relabelSequence(&t)
	f.noteFinalDelays(&t)
	key.addSequenceSigns(&t)
	draw := func(paint func(*vector.Writer, *diagram.Sequence, int) (int, int), width int) (d drawing) {
		w := &vector.Writer{Ink: ink}
		d.width, d.height = paint(w, &t, width)
		d.elements, d.width = w.String(), d.width+margin
		return d
	}
	if down || len(t.Moments) > vector.MaxSteps {
		return draw((*vector.Writer).DrawSequenceDown, figureWidth)
	}
	best := draw((*vector.Writer).DrawSequence, figureWidth)
	for width := figureWidth + 150; width <= maxGridWidth+50; width += 150 {
		if d := draw((*vector.Writer).DrawSequence, width); d.height < best.height { // fewer labels became footnotes
			best = d
		}
	}
	if f.Bare || len(t.Moments) == 0 {
		return best
	}

	// This direction has no room for notes beside the steps.
	delays := f.listDelays(t.Moments[0].Point.Parent, t.Moments[len(t.Moments)-1].Point)
	if delays == "" {
		return best
	}
	withDelays := newColumn(ink, best.width)
	withDelays.addText(delays, ink.Black, regularType)
	withDelays.add(0, best)
	return withDelays.finish()
}

// delayedArrows returns the arrows of the messages that are still delayed at the end of t.
func delayedArrows(t *diagram.Sequence) (arrows []diagram.Arrow) {
	if len(t.Moments) == 0 {
		return nil
	}

	end := t.Moments[len(t.Moments)-1].Point
	for _, m := range delay.After(end).In(end.State()) {
		sent := end.State().SentAt(m.Choice(engine.DeliverMsg))
		i := slices.IndexFunc(t.InFlight, func(a diagram.Arrow) bool {
			return a.Sent == sent && a.From == t.LaneOf(m.From) && a.To == t.LaneOf(m.To)
		})
		if i >= 0 {
			arrows = append(arrows, t.InFlight[i])
		}
	}
	return arrows
}

// noteFinalDelays adds a note to the last moment of t for each delay that follows it at the end of the run.
func (f *Figure) noteFinalDelays(t *diagram.Sequence) {
	if len(t.Moments) == 0 {
		return
	}

	last := &t.Moments[len(t.Moments)-1]
	for _, d := range delaysAfter(f.Run, last.Point) {
		last.Notes = append(slices.Clip(last.Notes), t.Note("", strings.TrimSuffix(d.Text, "."), d.Delivery.From))
	}
}

// relabelSequence gives messages, values and operations the labels of the network view.
func relabelSequence(t *diagram.Sequence) {
	if len(t.Moments) == 0 {
		return
	}

	last := t.Moments[len(t.Moments)-1].Point.State() // it knows every key and value
	protocol := last.Protocol()
	first := t.Moments[0].Point.State()
	net, logs := network.New(first), network.New(first) // reading a log changes the names that a network uses
	for i := range t.Moments {
		relabelMessage(&t.Moments[i], net, last)
		relabelOutcome(&t.Moments[i], logs, protocol)
	}

	for i := range t.Bars {
		if b := &t.Bars[i]; b.Text != "" {
			b.Text = narrate.WithDisplayNamesIn(last, cmp.Or(labelOperation(net, t, b), b.Text))
		}
	}
}

// relabelMessage gives a step that delivers, drops or duplicates a message the label that the network view has
// for that message. last is the final state of the diagram, which knows every key and value.
func relabelMessage(m *diagram.Moment, net *network.Network, last *engine.World) {
	message := m.Point.Explain().Taken
	verb := m.Point.Choice.Verb
	if message == nil || !verb.OfMessage() {
		return
	}

	var suffix string
	if kind := fault.Of(verb); kind != nil {
		suffix = " " + kind.Mark
	}

	labels := net.MessageLabels(message) // the longest first
	m.Text = narrate.WithDisplayNamesIn(last, labels[0]) + suffix
	m.Short = m.Text
	if len(labels) > 1 {
		m.Short = narrate.WithDisplayNamesIn(last, labels[1]) + suffix
	}
}

// relabelOutcome rewrites the texts about a step's outcome, so that a sequence diagram uses the same words as the
// network view.
func relabelOutcome(m *diagram.Moment, logs *network.Network, protocol *engine.Protocol) {
	violatesInvariant := m.Violation != ""
	if violatesInvariant {
		m.Violation = listViolations(m.Point, m.Point.Parent)
	}

	decidesValue := m.Decided != "" // the diagram draws a star, labelled with the decided value
	if !decidesValue && m.Notes == nil {
		return
	}

	words := readVocabulary(logs, m.Point.State())
	if decidesValue {
		// A step has only one star. If it decides several values, the star shows the last.
		for _, milestone := range narrate.Milestones(m.Point.Explain()) {
			if outlook.IsDecision(protocol.Fact(milestone.Fact.Kind)) {
				m.Decided = words.reword(milestone.Fact.Value)
			}
			if m.Decided == "" {
				break // an empty value removes the star
			}
		}
	}

	m.Notes = slices.Clone(m.Notes)
	for k := range m.Notes {
		m.Notes[k].Text = words.reword(m.Notes[k].Text)
	}
}

// labelOperation returns the client operation of a bar, with its response if the diagram shows that.
func labelOperation(net *network.Network, t *diagram.Sequence, b *diagram.Bar) string {
	begin, end := t.Moments[0].Point.Parent, t.Moments[min(b.To, len(t.Moments)-1)].Point
	if b.From >= 0 {
		begin = t.Moments[b.From].Point
	}
	for _, id := range t.Lanes[b.Lane].Nodes {
		pending := begin.State().History().Pending(id)
		for op := range end.State().History().Recent() {
			if pending == nil {
				break
			}
			if op.ID == pending.ID {
				return net.OperationLabel(end.State(), op)
			}
		}
	}
	return ""
}

// vocabulary replaces the protocol's own notation for log entries with their names on the cards.
type vocabulary struct {
	replacer *strings.Replacer
	world    *engine.World
}

// maxRenamedEntries is how many entries at the end of each log a vocabulary knows.
const maxRenamedEntries = 32

func newVocabulary(at *timeline.Point) vocabulary {
	return readVocabulary(network.New(at.State()), at.State())
}

// readVocabulary returns the vocabulary of a state. net may have been made for any state of the same run.
func readVocabulary(net *network.Network, w *engine.World) vocabulary {
	var cells []network.LogCell
	for _, n := range w.System().Nodes() {
		cells = append(cells, net.LastLogCells(w, n.ID, maxRenamedEntries)...)
	}
	slices.SortStableFunc(cells, func(a, b network.LogCell) int { return len(b.Same()) - len(a.Same()) }) // the longest match wins
	var pairs []string
	for _, c := range cells {
		if strings.ContainsAny(c.Same(), "@: ") {
			pairs = append(pairs, c.Same(), c.Name)
		}
	}
	return vocabulary{strings.NewReplacer(pairs...), w}
}

// reword renames the log entries in text, drops version numbers, and replaces operation IDs, such as
// c1.2, with their client.
func (v vocabulary) reword(text string) string {
	words := strings.Fields(v.replacer.Replace(narrate.Clean(text)))
	for i, word := range words {
		id := strings.Trim(word, "'.,:;")
		words[i] = strings.Replace(word, id, diagram.Unnumbered(id), 1)
		client, number, _ := strings.Cut(id, ".")
		role := v.world.System().Role(engine.NodeID(client))
		if role != nil && role.Client && number != "" && strings.Trim(number, "x0123456789") == "" {
			words[i] = strings.Replace(word, id, v.world.System().Protocol().NodeName(engine.NodeID(client)), 1)
		}
	}
	return strings.Join(words, " ")
}
