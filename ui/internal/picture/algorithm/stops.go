package algorithm

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/ui/internal/narrate"
)

// Stop identifies a line, or one of its switches. The zero value is no stop.
type Stop struct {
	position int    // of the line in algorithm.txt; 0 for a generated row
	rule     string // the switch, or the rule of a generated row
}

// StepStop is the heading that names the cause of the step. It stands for the step as a whole.
var StepStop = Stop{position: -1}

// stopsOf returns the stops of row i.
func (p *Page) stopsOf(i int) (stops []Stop) {
	r := &p.rows[i]
	switch {
	case i == p.cause:
		return []Stop{StepStop}
	case r.isHeading:
		return nil
	case r.line == nil:
		return []Stop{{rule: r.rule}}
	case len(r.switches) == 0:
		return []Stop{{position: r.line.position}}
	}

	for _, id := range r.switches {
		stops = append(stops, Stop{r.line.position, id})
	}
	return stops
}

// rowOf returns the index of a stop's row, or -1.
func (p *Page) rowOf(s Stop) int {
	switch s {
	case Stop{}:
		return -1
	case StepStop:
		return p.cause
	}

	return slices.IndexFunc(p.rows, func(r row) bool {
		if r.line == nil {
			return s.position == 0 && s.rule == r.rule
		}
		return s.position == r.line.position
	})
}

// Has reports whether s is on the page.
func (p *Page) Has(s Stop) bool { return p.rowOf(s) >= 0 }

// Move returns the stop at the given distance below another. A move by one wraps around, and a longer one ends at
// the edge. A move by one enters a line at its first switch, which is the main one.
// From no stop, a move up leads to the step, and a move down to the line that matters most.
func (p *Page) Move(from Stop, by int) Stop {
	var stops []Stop
	for i := range p.rows {
		stops = append(stops, p.stopsOf(i)...)
	}

	i, n := slices.Index(stops, from), len(stops)
	switch {
	case n == 0:
		return Stop{}
	case i < 0 && by < 0 && p.cause >= 0:
		return StepStop
	case i < 0:
		return slices.MaxFunc(stops, func(a, b Stop) int { return p.rank(a) - p.rank(b) }) // the first of the best
	case by == 1:
		return stops[(i+1)%n]
	case by == -1:
		above := stops[(i+n-1)%n]
		if row := p.rowOf(above); row != p.rowOf(from) {
			return p.stopsOf(row)[0]
		}
		return above
	}
	return stops[max(0, min(n-1, i+by))]
}

// rank orders stops by interest: a switch that is off, the switch that the step has applied, a marked line.
func (p *Page) rank(s Stop) (rank int) {
	r := &p.rows[p.rowOf(s)]
	if slices.Contains(r.off, s.rule) {
		rank += 8
	}
	if r.why.Rule != "" && r.why.Rule == s.rule && slices.Contains(r.switches, s.rule) {
		rank += 4
	}
	if r.mark > noted {
		rank++
	}
	if r.mark != unmarked {
		rank++
	}
	return rank
}

// Note explains a stop.
type Note struct {
	Reason  string // in general
	Details string // in this step; may be empty
	Source  string
	IsCode  bool // the stop is a line of pseudocode

	Switch     *engine.Rule // nil if the stop is not a switch
	IsOff      bool
	Nth, Count int // among the switches of its line, from 1
}

// Explain returns the note on a stop of the page other than StepStop.
func (p *Page) Explain(s Stop) Note {
	index := p.rowOf(s)
	r, sys := &p.rows[index], p.listing.system
	rule := sys.Protocol().Rule(s.rule)

	note := Note{
		IsCode: r.line != nil,
		IsOff:  slices.Contains(r.off, s.rule),
		Nth:    slices.Index(r.switches, s.rule) + 1,
		Count:  len(r.switches),
	}
	if rule != nil {
		note.Reason, note.Source = narrate.Capitalize(strings.TrimSuffix(rule.Name, ".")+"."), rule.Source
	} else {
		note.Source = p.findSource(index)
	}
	if note.Nth > 0 {
		note.Switch = rule
	}

	if r.line == nil && r.mark != unmarked {
		note.Details = narrate.Clean(narrate.Fill(p.step, r.why, p.step.World().Protocol().Rule(r.rule).Why))
	}
	if r.line != nil && note.Nth <= 1 { // a line's reason is also that of its first switch
		for _, why := range r.line.reasons {
			if why.when.holds(sys.Config()) {
				note.Reason = p.listing.reword(why.text)
			}
		}
	}
	return note
}

// findSource returns the source of the first rule that marks the line in row i, or else the lines above it.
func (p *Page) findSource(i int) string {
	for ; !p.rows[i].isHeading; i-- {
		for _, t := range p.rows[i].line.triggers {
			for _, e := range t.events {
				if rule := p.listing.system.Protocol().Rule(e.rule); rule != nil && t.mark != noted {
					return rule.Source
				}
			}
		}
	}
	return ""
}

// previewSwitch returns the phrase of a row that a switch changes and, while that is on, a few words on the change.
func (p *Page) previewSwitch(r *row, id string) (phrase, preview string) {
	if r.line == nil || !slices.Contains(r.switches, id) {
		return "", ""
	}
	c := r.line.changes[slices.IndexFunc(r.line.changes, func(c change) bool { return c.rule == id })]

	trim := func(text string) string { return strings.TrimLeft(p.listing.reword(text), ",; ") }
	if slices.Contains(r.off, id) {
		return trim(c.new), ""
	}
	return trim(c.old), "if off: " + trim(cmp.Or(c.hint, c.new))
}
