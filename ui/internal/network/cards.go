package network

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/ui/internal/sim"
)

const (
	downState  = "✗ down"
	leaderMark = "♛ "
	// urgentTimer is the fraction below which a timer's bar is highlighted.
	urgentTimer = 0.15
)

// fitCards fits the cards into their slots, and takes their cells. In a run without time a card grows
// downwards from its usual height, as far as its rows need.
func (f *frame) fitCards(contents []*content) []fitted {
	fits := make([]fitted, len(f.hosts))
	f.boxes = slices.Clone(f.plan.boxes)
	for _, g := range f.groups {
		cards := make([]*content, len(g.hosts))
		for i, h := range g.hosts {
			cards[i] = contents[h.index]
			if f.Eyes == nil && f.Beside == nil {
				g.noteLabels(cards[i])
			}
		}
		inner := g.innerOf(f.plan.slots[g.hosts[0].index])
		for i, fit := range g.newFitter(cards, inner.W, inner.H, f.plan.timed, f.ASCII).fitGroup(cards) {
			index := g.hosts[i].index
			if inner.W < minInnerWidth {
				fit = fitted{hidden: len(cards[i].rows)}
			}
			fits[index] = fit
			if f.plan.slots[index].framed {
				f.boxes[index].H = max(f.boxes[index].H, len(fit.lines)+2)
			}
			f.room.take(f.boxes[index])
		}
	}
	return fits
}

// cardLook is how a card's frame and title are drawn.
type cardLook struct {
	frame Frame
	edge  Style
	name  Style
	state Span
}

// addCards adds the cards to the picture. A footer is a mark on a card's bottom edge.
func (f *frame) addCards(contents []*content, fits []fitted, footers []Mark) {
	for i, c := range contents {
		look, box := f.lookOfCard(c), f.boxes[i]
		if box.W <= 0 || box.H <= 0 {
			continue
		}
		card := Card{Host: c.host.id, Rect: box, Frame: look.frame, Style: look.edge, Hidden: fits[i].hidden, Cut: fits[i].cut, Footer: footers[i]}
		if f.plan.slots[i].framed {
			f.addTitle(&card, c, look)
			f.addTimer(&card, c.host)
		} else {
			f.addTab(&card, c, look)
		}
		f.addLines(&card, c, &fits[i])
		f.explainRows(&fits[i])
		f.pic.Cards = append(f.pic.Cards, card)
	}
}

// lookOfCard returns the look of a card. A card that is down is never the brightest thing on screen.
func (f *frame) lookOfCard(c *content) cardLook {
	look := cardLook{Light, cmp.Or(c.hue, Muted), c.hue | Bold, Span{c.state, Muted}}
	switch {
	case c.unknown:
		look.frame, look.edge, look.name = Unknown, Faint, Muted|Bold
	case c.down:
		look = cardLook{Crashed, Faint, Muted, Span{downState, Danger | Bold}}
	case c.leads:
		look = cardLook{Heavy, c.hue, c.hue | Filled | Bold, Span{leaderMark + c.state, c.hue | Bold}}
	case c.hue != Plain && c.host.group == f.ring:
		look.state.Style = c.hue | Bold
	}
	highlighted := slices.ContainsFunc(f.Highlight, func(id engine.NodeID) bool { return f.byID[id] == c.host })
	if last := f.lastChoice(); look.frame == Light && f.byID[last.Actor()] == c.host && actsOnHost(last) {
		look.frame, look.edge, look.name = Heavy, c.hue, look.name|Filled
	}
	if word := f.decision[c.host.index]; word != "" && !c.down {
		look.frame, look.edge = Heavy, Good
		if c.state == "" {
			look.state = Span{"★ " + word, Good | Bold}
		}
	}
	if highlighted || f.byID[f.Asked] == c.host {
		look.name = Select | Filled | Bold
		if !c.down && !c.unknown {
			look.frame, look.edge = Heavy, Select
		}
	}
	return look
}

// actsOnHost reports whether a choice makes a host take a step.
func actsOnHost(c engine.Choice) bool {
	return c.Verb == engine.DeliverMsg || c.Verb == engine.FireTimer || c.Verb == engine.CallOp || c.Verb == engine.RestartHost
}

// nameLine returns a card's name with its marks: the key that picks it, a question mark if a question
// is about it, and a diamond if the status line lists it.
func (f *frame) nameLine(h *host, style Style) Line {
	var l Line
	if key := f.Picks[h.id]; key != "" {
		l = Line{{" " + sanitize(key) + " ", Select | Filled | Bold}}
	}
	name := " " + h.name + " "
	if f.byID[f.Asked] == h {
		name += "? "
	}
	l = append(l, Span{name, style})
	for _, item := range f.status {
		if slices.ContainsFunc(item.Nodes, func(id engine.NodeID) bool { return f.byID[id] == h }) {
			f.legend.add(legendListed, Span{"◆", Plain}, f.displayText(item.Text))
			return append(l, Span{"◆ ", Plain})
		}
	}
	return l
}

// addTitle writes the name and the state into the top edge, and what does not fit there into the
// bottom edge.
func (f *frame) addTitle(card *Card, c *content, look cardLook) {
	name := f.nameLine(c.host, look.name)
	card.Cut = card.Cut || Width(c.host.name)+frameWidth > card.W
	name = name.truncate(card.W - 2)
	card.Texts = append(card.Texts, Text{card.X + 1, card.Y, name})
	right, bottom := card.X+card.W-1, card.Y+card.H-1
	bottomRoom := card.W - 2 - card.Footer.Line.Width()
	state := Line{{" " + look.state.Text + " ", look.state.Style}}
	switch width := state.Width(); {
	case look.state.Text == "":
	case name.Width()+width <= card.W-2:
		card.Texts = append(card.Texts, Text{right - width, card.Y, state})
	case bottomRoom >= 5:
		state = state.truncate(bottomRoom)
		card.Texts = append(card.Texts, Text{right - state.Width(), bottom, state})
		right, bottomRoom = right-state.Width(), bottomRoom-state.Width()
	}
	if card.Hidden == 0 {
		return
	}
	for _, text := range []string{" " + itoa(card.Hidden) + " more ", "…"} {
		if Width(text) <= bottomRoom {
			card.Texts = append(card.Texts, Text{right - Width(text), bottom, Line{{text, Muted}}})
			return
		}
	}
}

// addTab writes the name of a card without a frame as a filled tab at its left. The tab's first cell
// shows the key that picks it, or whether it leads or is down.
func (f *frame) addTab(card *Card, c *content, look cardLook) {
	card.Frame = NoFrame
	style := look.name.Role() | Filled
	if look.edge == Good && style != Select|Filled {
		style = Good | Filled
	} else if look.frame == Light && c.hue == Plain {
		style = Muted | Filled
	}
	sign := Span{" ", style}
	switch key := f.Picks[c.host.id]; {
	case key != "":
		sign = Span{sanitize(key), Select | Filled | Bold}
	case c.down:
		sign = Span{"✗", Danger | Filled | Bold}
	case c.leads:
		sign.Text = "♛"
	}
	width := min(c.host.group.nameWidth()+2, card.W)
	tab := Line{sign, {c.host.name + spaces(width-Width(sign.Text)-Width(c.host.name)), style | Bold}}
	card.Cut = card.Cut || tab.Width() > card.W
	card.Texts = append(card.Texts, Text{card.X, card.Y, tab.truncate(width)})
	for y := 1; y < card.H; y++ {
		card.Texts = append(card.Texts, Text{card.X, card.Y + y, Line{{spaces(width-1) + "│", style.Role()}}})
	}
}

// addLines writes the rows. A log stays on the last line, and the rows of a crashed host are grey.
func (f *frame) addLines(card *Card, c *content, fit *fitted) {
	inner := c.host.group.innerOf(slot{card.Rect, card.Frame != NoFrame})
	for i, l := range fit.lines {
		y := inner.Y + i
		if i == len(fit.lines)-1 && fit.rows[len(fit.rows)-1].kind == logRow {
			y = inner.Y + inner.H - 1
		}
		if c.down {
			l = slices.Clone(l)
			for j := range l {
				l[j].Style = Muted | l[j].Style&Underlined
				if fit.lines[i][j].Style&Filled != 0 {
					l[j].Style = Faint | Filled
				}
			}
		}
		card.Texts = append(card.Texts, Text{inner.X, y, l})
	}
}

// addTimer shows the timer that fires first on a host. Bars of the same timer share a scale, so the
// shortest fires first.
func (f *frame) addTimer(card *Card, h *host) {
	if f.Time == nil || card.Frame == Unknown {
		return
	}
	for _, t := range f.Time.Timers {
		if !t.Bar || f.byID[t.Node] != h {
			continue
		}
		left := min(1, t.Remaining)
		if longest := f.sys.Role(t.Node).Timer(t.Name).Ticks[1]; longest > 0 {
			left = min(left, float64(t.Left)/float64(sim.Tick)/float64(longest))
		}
		if left > 0 && (card.Timer == 0 || left < card.Timer) {
			card.Timer = left
			card.TimerStyle = Plain
			if left < urgentTimer {
				card.TimerStyle = Select
			}
			f.legend.add(legendTimer, Span{"━━", Plain}, "timer")
		}
	}
}
