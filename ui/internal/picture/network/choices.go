package network

import (
	"slices"
	"strings"

	"synod/engine"
)

// This file marks the choices that are not about a message: timers, requests and faults.

// nextMark precedes the label of the next choice.
const nextMark = "▶▶"

// addChoices marks the next choice and those with number keys. It returns the mark for the bottom
// edge of each host's card; the others are placed nearby.
func (f *frame) addChoices() []Mark {
	footers := make([]Mark, len(f.hosts))
	choices := f.Press // those with number keys, from 1

	// A client's row is too short for both its result and its next request, which the text below names anyway.
	hidesResult := f.hasFocus && f.plan.shape == rowShape && f.Next.Verb == engine.CallOp && !f.IsSelection
	if !slices.Contains(choices, f.Next) && !hidesResult {
		choices = append(slices.Clip(choices), f.Next)
	}

	for i, c := range choices {
		if c.Verb == engine.NoVerb || c.Verb.OfMessage() { // a message's own label carries the mark
			continue
		}

		numberKey := ""
		if i < len(f.Press) {
			numberKey = itoa(i + 1)
		}
		f.placeChoice(c, f.formatChoice(c, numberKey), footers)
	}
	return footers
}

// formatChoice returns the wordings of a choice's label, longest first. Each starts with the number key, if there
// is one, and with nextMark if stepping forward takes the choice.
func (f *frame) formatChoice(c engine.Choice, numberKey string) (lines []Line) {
	isSelected := c == f.Next && f.IsSelection
	isNextStep := c == f.Next && !f.IsSelection

	var prefix Line
	if numberKey != "" {
		prefix = Line{{Text: numberKey, Style: Select | Filled | Bold}}
	}
	if isNextStep {
		prefix = append(prefix, Span{Text: nextMark, Style: Select | Bold})
	}

	// In a picture that highlights its last step, the next one must not outshine it.
	style := Select
	if isSelected || (isNextStep && !f.hasFocus) {
		style = Select | Filled | Bold
	}

	for _, label := range f.distinctLabels(c) {
		lines = append(lines, append(slices.Clip(prefix), Span{Text: " " + label + " ", Style: style}))
	}
	return lines
}

// distinctLabels returns the labels of a choice that no other numbered choice of its node has. A call
// that would be left without one gets its options too, such as "via B".
func (f *frame) distinctLabels(c engine.Choice) []string {
	labels := f.choiceLabels(c)
	for _, other := range f.Press {
		if other != c && other.From == c.From && other.To == c.To && other.Verb == c.Verb {
			shared := f.choiceLabels(other)
			labels = slices.DeleteFunc(labels, func(label string) bool { return slices.Contains(shared, label) })
		}
	}
	if len(labels) > 0 || c.Verb != engine.CallOp {
		return labels
	}
	args := c.Args()
	options := args[len(f.requiredArgs(c.From, c.Kind, args)):]
	return []string{strings.TrimSpace(f.formatCall(c.From, c.Kind, args) + " " + f.displayText(strings.Join(options, " ")))}
}

// choiceLabels returns the labels of a choice, longest first.
func (n *Network) choiceLabels(c engine.Choice) []string {
	verb := c.Verb.String()
	switch c.Verb {
	case engine.FireTimer:
		if name := n.displayText(c.Kind); name != "timeout" {
			return []string{n.displayText(c.Kind + " timer"), name, "timer"}
		}
		return []string{"timeout"}
	case engine.CallOp:
		return []string{n.formatCall(c.From, c.Kind, c.Args()), sanitize(c.Kind)}
	case engine.CrashHost:
		if c.Kind != "" {
			return []string{"crash, lose " + sanitize(c.Kind), verb}
		}
	case engine.AdvanceClock:
		return []string{"clock +" + itoa(c.N), verb}
	case engine.Wait:
		return []string{"wait " + itoa(c.N)}
	}
	return []string{verb}
}

// placeChoice writes the label of a choice on the card, link or partition that it acts on, and previews a selected
// partition. lines are the label's wordings, longest first. One that fits into a card's bottom edge is not drawn
// here, but stored in footers under the host's index.
func (f *frame) placeChoice(c engine.Choice, lines []Line, footers []Mark) {
	from := f.byID[c.From]
	to := f.byID[c.To]
	isSelectedPartition := c.Verb == engine.PartitionHosts && c == f.Next

	x, y := f.plan.area.W/2, 0 // for a choice without a place of its own
	switch {
	case isSelectedPartition && f.plan.shape == rowShape:
		x = f.plan.gutter.X + f.plan.gutter.W/2
		f.markSides(f.sidesOfChoice(c), Select)

	case isSelectedPartition:
		if b := f.borderOf(f.sidesOfChoice(c)); b != nil && len(b.walls) > 0 {
			f.addWall(b, Select, nil)
			x, y = b.walls[0].X, b.walls[0].Y
		}

	case from != nil && to != nil && from != to: // it acts on a link
		route := f.route(from, to)
		x, y = route.Path[route.Path.index(0.5)].Cell()
		f.lightLink(route, route.Path, Select, Selected)

	case from != nil: // it acts on one host
		box := f.boxes[from.index]
		y = box.Y + box.H - 1
		if line, fits := f.fitFooter(from, lines); fits && footers[from.index].Line == nil {
			footers[from.index] = Mark{Text: Text{box.X + 1, y, line}, Target: Target{Choice: c}}
			return
		}
		x = box.X
		if f.plan.shape != rowShape {
			x += box.W / 2
		}
	}

	for _, line := range lines {
		if at, found := f.room.findNear(x, y, line.Width(), nil); found {
			f.addMark(Mark{Text: Text{at.x, at.y, line}, Target: Target{Choice: c}})
			return
		}
	}
}

// fitFooter returns the first line that fits on the bottom edge of a card, unless an important note is there.
func (f *frame) fitFooter(h *host, lines []Line) (Line, bool) {
	if note := &f.notes[h.index]; note.notable || note.frame != Plain {
		return nil, false
	}

	room := f.boxes[h.index].W
	switch {
	case f.plan.slots[h.index].framed:
		room -= 2 // the corners
	case f.plan.shape == rowShape:
		room -= h.group.textIndent() // it shares the line with the name
	default:
		return nil, false
	}

	for _, line := range lines {
		if line.Width() <= room {
			return line, true
		}
	}
	return nil, false
}

// sidesOfChoice returns the side of each host after a partition.
func (n *Network) sidesOfChoice(c engine.Choice) []byte {
	groups := c.Groups()
	sides := slices.Repeat([]byte{byte(len(groups) + 1)}, len(n.hosts))
	for i, group := range groups {
		for _, id := range group {
			if h := n.byID[engine.NodeID(id)]; h != nil {
				sides[h.index] = byte(i + 1)
			}
		}
	}
	return sides
}

// addTally adds the count of replies outside the cards, since no node knows it.
func (f *frame) addTally() {
	if len(f.Tally) == 0 || f.isLocalView() || f.hidesOutcome() {
		return
	}
	var forms []Line
	for _, text := range f.Tally {
		forms = append(forms, Line{{Text: " " + f.displayText(text) + " ", Style: Select | Bold}})
	}
	f.addFootnote(forms...)
}
