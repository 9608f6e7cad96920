package pane

import (
	"slices"
	"strconv"

	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/text/textwidth"
)

// footer is the text below the sequence diagram: the messages in flight, or the causal summary.
type footer struct {
	lines  []line
	items  []footerItem
	height int
}

// footerItem is a positioned text. A click on it selects the choice in row, unless that is -1.
type footerItem struct {
	x, y int
	text string
	st   canvas.Style
	row  int
}

func (s *sequenceView) buildFooter(w, maxLines int) footer {
	if s.cone != nil {
		lines := s.cone.summaryLines(s, w, max(maxLines, 4))
		return footer{lines: lines, height: len(lines)}
	}
	return s.flightFooter(w, maxLines)
}

func (f *footer) draw(c *canvas.Canvas, p *palette, y int) {
	w, _ := c.Size()
	for i, l := range f.lines {
		l.draw(c, p, y+i)
	}
	for _, t := range f.items {
		on := c
		if t.row >= 0 {
			on = c.WithTarget(RowTarget(t.row))
		}
		p.drawText(on, t.x, y+t.y, w-t.x, t.text, t.st)
	}
}

// flightFooter lists the deliverable and the blocked messages at the cursor, in about maxLines
// lines.
func (s *sequenceView) flightFooter(w, maxLines int) (f footer) {
	all := s.cachedParcels()
	free := slices.IndexFunc(all, func(p diagram.MessageGroup) bool { return p.Why != "" })
	switch {
	case len(all) == 0:
		return footer{items: []footerItem{{1, 0, "in flight  nothing", canvas.Frame, -1}}, height: 1}
	case free < 0:
		free = len(all)
	}
	share := maxLines
	if free < len(all) {
		share = max(1, maxLines-(maxLines+1)/3)
	}
	s.appendParcels(&f, "in flight", all[:free], w, share)
	s.appendParcels(&f, "waiting", all[free:], w, max(f.height+1, maxLines))
	return f
}

// endLastLineAt removes the words that would be overprinted from column x on. A part of "t=180" would be false.
func (f *footer) endLastLineAt(x int) {
	for i, item := range f.items {
		if item.y == f.height-1 && item.x < x && item.x+textwidth.Cells(item.text) > x {
			f.items[i].text = textwidth.Wrap(item.text, x-item.x)[0]
		}
	}
}

// flightIndent is the x at which messages are listed, after the heading.
const flightIndent = 11

// appendParcels wraps messages into f under a heading, until f has maxLines lines, and counts the
// rest.
func (s *sequenceView) appendParcels(f *footer, head string, all []diagram.MessageGroup, w, maxLines int) {
	x, why := w, ""
	put := func(text string, st canvas.Style, row int) {
		f.items = append(f.items, footerItem{x, f.height - 1, text, st, row})
		x += textwidth.Cells(text)
	}
	for i, p := range all {
		if s.v.Label != nil {
			p.Text, _ = s.v.Label(p.First)
		}
		text, lead := p.Ends+" "+p.Text+" ("+strconv.Itoa(p.Sent)+")", ""
		if p.Why != why {
			lead = p.Why + ": "
		}
		if x+textwidth.Cells(lead+text)+3 <= w {
			put(" · ", canvas.Frame, -1)
		} else {
			if f.height == maxLines {
				text := " " + moreText(len(all)-i)
				x = w - textwidth.Cells(text)
				f.endLastLineAt(x)
				put(text, canvas.Frame, -1)
				return
			}
			f.height++
			x = 1
			put(head, canvas.Frame, -1)
			head, x = "", flightIndent
			if p.Why != "" {
				lead = p.Why + ": "
			}
		}
		why = p.Why
		if lead != "" {
			put(lead, canvas.Muted, -1)
		}
		st, row := canvas.Plain, s.v.deliveryRow(p.First)
		switch {
		case row >= 0 && s.v.Row() == &s.v.Rows[row]:
			st = canvas.Select
		case p.Why != "":
			st = canvas.Muted
		}
		put(text, st, row)
	}
}

// cachedParcels returns the messages in flight at the cursor.
func (s *sequenceView) cachedParcels() []diagram.MessageGroup {
	if s.v.Cache == nil {
		return s.diagram.GroupInFlight(s.v.World)
	}
	now := &s.v.Cache.frame
	if now.parcels == nil {
		all := s.diagram.GroupInFlight(s.v.World)
		now.parcels = &all
	}
	return *now.parcels
}
