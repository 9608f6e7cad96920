package network

import (
	"math"
	"slices"
	"strings"

	"synod/engine"
)

// formatLabel returns a labelled chip. The arrowhead is on the side towards which it travels.
func (f *frame) formatLabel(d *chipDraft, label, receiver string, angle float64) Line {
	m, leftwards := d.bundle[0], math.Cos(angle) < -0.05
	body, tip := Line{{" " + label + " ", d.hue | Filled | Bold}}, Line{{arrowFor(angle, f.ASCII), d.hue | Bold | Arrow}}
	if m.tier == olderTier || m.tier == numberedTier && int(m.Sent) != f.World.Steps() {
		body = (Line{{label + " ", d.hue}})
		if leftwards {
			body[0].Text = " " + label
		}
	}
	if m.number > 0 {
		body = slices.Insert(body, 0, Span{itoa(m.number), Select | Filled | Bold})
		if body[1].Style&Filled == 0 && !leftwards {
			body[1].Text = " " + body[1].Text
		} else if body[1].Style&Filled == 0 {
			body = slices.Insert(body, 0, Span{" ", Plain})
		}
	}
	if m.tier == nextTier {
		tip[0] = Span{strings.Repeat(tip[0].Text, 2), Select | Bold | Arrow}
		if verb := f.Next.Verb; verb != engine.DeliverMsg {
			body = slices.Insert(body, 0, Span{" " + verb.String() + " ", Select | Filled | Bold})
		}
	}
	if receiver != "" {
		if !d.docked {
			tip = append(tip, Span{" ", Plain})
		}
		tip = append(tip, Span{receiver, Muted})
	}
	if leftwards {
		slices.Reverse(tip)
		body, tip = tip, body
	}
	line := append(body, tip...)
	if len(d.bundle) > 1 {
		line = append(line, Span{" +" + itoa(len(d.bundle)-1), Muted})
	}
	return line
}

// formatCount returns a chip without a label: the number of its messages and an arrowhead. A single
// moving message has no number.
func (f *frame) formatCount(d *chipDraft, angle float64) Line {
	m, arrow := d.bundle[0], Span{arrowFor(angle, f.ASCII), d.hue | Arrow}
	switch {
	case m.tier == nextTier:
		return Line{{arrow.Text + arrow.Text, Select | Bold | Arrow}}
	case m.progress >= 0 && len(d.bundle) == 1 && d.symbol != "":
		return Line{{d.symbol, d.hue | Bold}}
	case m.progress >= 0 && len(d.bundle) == 1:
		return Line{arrow}
	case math.Cos(angle) < -0.05:
		return Line{arrow, {itoa(len(d.bundle)), d.hue}}
	}
	return Line{{itoa(len(d.bundle)), d.hue}, arrow}
}
