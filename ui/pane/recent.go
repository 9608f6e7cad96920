package pane

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/canvas"
	"synod/ui/show"
)

// This file has the panes that follow a run as it goes. They look back only a bounded number of
// steps, so their cost does not depend on the length of the run.

// maxLookBack is the number of steps before the cursor that Recent and Notable consider.
const maxLookBack = 200

// Recent draws the steps up to the cursor as an upright sequence diagram, followed by the selected
// choice. Routine steps in simulated time, such as heartbeats, are left out.
func Recent(c *canvas.Canvas, v *View) {
	plain := *v
	plain.Space, plain.Focus = Space{}, OnNext
	s := newSequenceView(&plain)
	s.Terse = true
	if row := v.Row(); row != nil {
		next := s.takeMoment(v.World, row.Choice)
		s.Next = &next
	}
	room, first := s.On(c)-s.Now(), v.Point
	var worlds []*engine.World
	for p := v.Point; p.Parent != nil && p.Parent.World != nil && v.Point.Step-p.Step < maxLookBack; p = p.Parent {
		if (p != v.Point || s.Next == nil) && v.isRoutine(p) {
			continue
		}
		m := s.momentAt(p.Step)
		room -= s.Long(&m)
		if room < 0 && s.Moments != nil {
			break
		}
		s.Moments, worlds, first = append(s.Moments, m), append(worlds, p.World), p.Parent
	}
	worlds = append(worlds, first.World)
	if s.Moments != nil {
		s.Here = s.Moments[0].Step
	}
	slices.Reverse(s.Moments)
	slices.Reverse(worlds)
	s.Lasting(worlds)
	s.Draw()
}

// isRoutine reports whether a step in simulated time is of no interest: it has no outcome, and it is
// a wait, a periodic timer or the fate of a message such as a heartbeat.
func (v *View) isRoutine(p *timeline.Point) bool {
	if !p.Timing.Timed() || len(v.cachedStepText(p).events) > 0 {
		return false
	}
	if p.Choice.Verb == engine.FireTimer {
		return !show.IsNotable(p)
	}
	_, routine := v.messageLabel(p.Parent.World, p.Choice)
	return routine || p.Choice.Verb == engine.Wait
}

// messageLabel applies View.Label to the message that choice c acts on in w. It returns "" if there
// is no such message or no Label.
func (v *View) messageLabel(w *engine.World, c engine.Choice) (label string, routine bool) {
	if v.Label == nil || !c.Verb.OfMessage() {
		return "", false
	}
	c.N = 0
	for _, e := range w.Flight() {
		if e.From == c.From && e.To == c.To && e.Choice(c.Verb) == c {
			return v.Label(e.Message)
		}
	}
	return "", false
}

// renameMessage replaces, in a sentence about a step, the short label of its message by View.Label's.
func (v *View) renameMessage(sentence string, p *timeline.Point) string {
	before, c := p.Parent.State(), p.Choice
	label, _ := v.messageLabel(before, c)
	if label == "" {
		return sentence
	}
	return strings.Replace(sentence, show.Label(before.System().Protocol(), &engine.Message{Kind: c.Kind, Key: c.Key, Text: c.Text}), label, 1)
}

// Notable is What for a run that moves too fast to read each step. It lists the latest faults,
// timeouts, decisions and responses, with the newest last.
func Notable(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	var lines []line
	for p := v.Point; p.Parent != nil && p.World != nil && len(lines) < h && v.Point.Step-p.Step < maxLookBack; p = p.Parent {
		lines = append(v.notableLines(p, w, len(lines) == 0), lines...)
	}
	hues := newPalette(v.World.System())
	for len(lines) > h && slices.ContainsFunc(lines[1:], func(l line) bool { return l.mark != "" }) { // show whole steps
		lines = lines[1+slices.IndexFunc(lines[1:], func(l line) bool { return l.mark != "" }):]
	}
	for y, l := range lines[:min(h, len(lines))] {
		l.draw(c, &hues, y)
	}
}

// notableLines returns the lines of Notable for one step. Only the newest step is emphasised
// and wrapped.
func (v *View) notableLines(p *timeline.Point, w int, newest bool) (lines []line) {
	t, x := v.visibleStepText(p), max(4, len(strconv.Itoa(v.Point.Step))+2)
	add := func(text string, ink canvas.Style) {
		l := line{style: canvas.Frame, x: x, text: text, ink: ink}
		if lines == nil {
			l.mark = " " + strconv.Itoa(p.Step)
		}
		if newest {
			lines = append(lines, wrapLine(l, w, false)...)
			return
		}
		l.ink = canvas.Muted
		lines = append(lines, l)
	}
	if show.IsNotable(p) {
		add(t.Did, canvas.Plain.Bold())
	}
	for _, e := range t.events {
		add(e.glyph+" "+e.text, e.style)
	}
	if t.blocked != "" {
		add(t.blocked, canvas.Danger)
	}
	return lines
}
