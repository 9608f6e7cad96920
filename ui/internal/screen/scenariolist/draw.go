package scenariolist

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/course/catalog"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/layout"
	"synod/ui/pane"
	"synod/ui/scene"
)

// itemTarget is the click target of an item, by its index among the filtered items.
type itemTarget int

// Draw draws the list, and beside or below it the description of the selected item.
func (s *Screen) Draw(c *canvas.Canvas) {
	w, h := c.Size()
	l := layout.Empty(w, h)
	s.drawBody(c.In(canvas.Rect{Y: 1, W: w, H: l.BodyRows()}))
	c.Text(1, 0, "synod", canvas.Select.Bold())
	lecture := s.config.Follower.SyncStatus()
	c.TextMax(7, 0, w-canvas.Width(lecture)-9, "· consensus and quorums, one message at a time", canvas.Plain)
	c.Text(w-canvas.Width(lecture)-1, 0, lecture, canvas.Plain)
	s.host.DrawStatusBar(c, l.Bar)
}

func (s *Screen) drawBody(c *canvas.Canvas) {
	if s.config.Recordings {
		s.drawRecordings(c)
		return
	}
	w, h := c.Size()
	list := canvas.Rect{X: 2, Y: 1, W: w - 4, H: h - 7}
	if w >= 108 {
		list = canvas.Rect{X: 2, Y: 1, W: w * 6 / 10, H: h - 2}
		about := canvas.Rect{X: 4 + list.W, Y: 1, W: w - list.W - 5, H: min(h-2, 22)}
		s.drawDescription(c.Box(about, "about", canvas.Round, canvas.Frame, canvas.Frame))
	} else {
		s.drawDescription(c.Rule(canvas.Rect{Y: h - 6, W: w, H: 6}, "about", canvas.Frame, canvas.Frame))
	}
	s.drawRows(c.In(list))
}

// drawRecordings draws the list above the description and the preview of the selected recording.
func (s *Screen) drawRecordings(c *canvas.Canvas) {
	const previewRows, textRows = 16, 4
	w, h := c.Size()
	below := min(1+textRows+previewRows, h-min(max(6, h/3), len(s.all)+3))
	s.drawRows(c.In(canvas.Rect{X: 2, W: w - 4, H: h - below}))
	it := s.selectedItem()
	if it == nil {
		return
	}
	parts := it.describe()
	title := parts[0]
	if it.recording.summary != nil && it.recording.summary.preview != nil {
		title += " · step " + strconv.Itoa(it.recording.summary.preview.Step)
	}
	about := c.Rule(canvas.Rect{Y: h - below, W: w, H: below}, title, canvas.Frame, canvas.Plain.Bold())
	y := 0
	for _, part := range parts[1:max(2, min(len(parts), below-previewRows))] {
		about.TextMax(1, y, w-2, part, canvas.Plain)
		y++
	}
	if summary := it.recording.summary; summary != nil && summary.preview != nil {
		drawPreview(about.In(canvas.Rect{Y: y, W: w, H: below - 1 - y}), summary.preview.World)
	}
}

// drawPreview draws the network view of a state, without messages, if it fits.
func drawPreview(c *canvas.Canvas, state *engine.World) {
	w, h := c.Size()
	net := network.New(state)
	if least, _ := net.Heights(w); least <= h {
		terminal.Draw(c, net.Layout(&network.View{View: scene.View{World: state, Quiet: true}}, w, h))
	}
}

// drawDescription describes the selected item. With few rows there are no blank lines, and a
// script's length goes beside its title.
func (s *Screen) drawDescription(c *canvas.Canvas) {
	it := s.selectedItem()
	if it == nil {
		return
	}
	w, h := c.Size()
	parts, compact := it.describe(), h < 10
	if compact && it.recording == nil {
		length, space := parts[2], w-canvas.Width(parts[0])-4
		for _, separator := range []string{", ", " with "} {
			if canvas.Width(length) > space {
				length, _, _ = strings.Cut(length, separator)
			}
		}
		c.Text(w-canvas.Width(length)-1, 0, length, canvas.Frame)
		parts = slices.Delete(slices.Clone(parts), 2, 3)
	}
	y, style := 0, canvas.Plain.Bold()
	for _, part := range parts {
		for _, text := range widget.WrapAtMost(h-y, part, w-2, "") {
			c.Text(1, y, text, style)
			y++
		}
		style = canvas.Plain
		if !compact {
			y++
		}
	}
}

type rowKind uint8

const (
	textRow rowKind = iota // blank, or a count of hidden items
	groupRow
	itemRow
)

// row is a row of the list.
type row struct {
	kind rowKind
	item int    // the item, or the first one of the group
	text string // of a textRow; for a collapsed group, its size
}

// layoutRows returns all rows if they fit in the height. Otherwise it collapses every group but
// the selected one.
func (s *Screen) layoutRows(height int) []row {
	if all := s.buildRows(false); len(all) <= height {
		return all
	}
	if it := s.selectedItem(); it != nil && it.group == catalog.StartGroup {
		return s.buildRows(true) // a newcomer needs these scenarios more than the other headings
	}
	return s.trimOpenGroup(s.buildRows(true), height)
}

// buildRows returns the groups and their items. With collapse there are no blank rows, and only
// the selected group has its items.
func (s *Screen) buildRows(collapse bool) []row {
	var rows []row
	for from, to := 0, 0; from < len(s.items); from = to {
		to = s.groupEnd(from)
		if collapse && (s.selected < from || s.selected >= to) {
			rows = append(rows, row{groupRow, from, "· " + strconv.Itoa(to-from)})
			continue
		}
		if from > 0 && !collapse {
			rows = append(rows, row{})
		}
		rows = append(rows, row{kind: groupRow, item: from})
		for i := from; i < to; i++ {
			rows = append(rows, row{kind: itemRow, item: i})
		}
	}
	return rows
}

// trimOpenGroup replaces items far from the selection with counts, so that all groups stay visible.
func (s *Screen) trimOpenGroup(rows []row, height int) []row {
	const minItems = 5 // enough to see what the group holds
	from, to := len(rows), 0
	for i, r := range rows {
		if r.kind == itemRow {
			from, to = min(from, i), max(to, i+1)
		}
	}
	n := max(minItems, height-(len(rows)-(to-from)))
	if n >= to-from {
		return rows
	}
	first := max(from, min(from+s.selected-rows[from].item-n/2, to-n))
	trimmed := append(rows[:from:from], rows[first:first+n]...)
	if first > from {
		trimmed[from] = row{text: "… " + strconv.Itoa(first-from+1) + " more above"}
	}
	if rest := to - first - n; rest > 0 {
		trimmed[from+n-1] = row{text: "… " + strconv.Itoa(rest+1) + " more below"}
	}
	return append(trimmed, rows[to:]...)
}

// drawRows draws the rows, scrolled so that the selection is visible.
func (s *Screen) drawRows(c *canvas.Canvas) {
	_, h := c.Size()
	rows := s.layoutRows(h)
	selected := max(0, slices.Index(rows, row{kind: itemRow, item: s.selected}))
	first := pane.First(selected, h, len(rows))
	from, to := first, min(first+h, len(rows))
	if first > 0 {
		from++
		c.Text(2, 0, "… "+strconv.Itoa(from)+" more above", canvas.Muted)
	}
	if rest := len(rows) - to; rest > 0 {
		to--
		c.Text(2, h-1, "… "+strconv.Itoa(rest+1)+" more below", canvas.Muted)
	}
	for i := from; i < to; i++ {
		s.drawRow(c, i-first, rows[i])
	}
	if len(s.all) == 0 {
		c.Text(0, 0, "No run is recorded yet. esc goes back.", canvas.Plain)
	} else if len(s.items) == 0 {
		c.Text(0, 0, "Nothing matches '"+s.filter+"'. esc shows all again.", canvas.Plain)
	}
}

func (s *Screen) drawRow(c *canvas.Canvas, y int, r row) {
	const nameWidth = 28
	if r.kind == textRow {
		c.Text(2, y, r.text, canvas.Muted)
		return
	}
	it, c := &s.items[r.item], c.Aim(itemTarget(r.item))
	if r.kind == groupRow {
		x := c.Text(0, y, it.group, canvas.Plain.Bold().Underline())
		c.Text(x+1, y, r.text, canvas.Plain)
		return
	}
	w, _ := c.Size()
	c.Blank(canvas.Rect{Y: y, W: w, H: 1})
	style := canvas.Plain
	if r.item == s.selected {
		style = canvas.Select.Bold()
		c.Text(0, y, ">", style)
	}
	if r := it.recording; r != nil && r.summary != nil {
		const timeWidth = 14
		shortName := 0
		for i := range s.all {
			if s.all[i].recording != nil {
				shortName = max(shortName, min(canvas.Width(s.all[i].name), w/5)+2)
			}
		}
		c.Text(2, y, it.title, style)
		c.TextMax(2+timeWidth, y, shortName-1, it.name, style)
		c.TextMax(2+timeWidth+shortName, y, w-2-timeWidth-shortName, r.summary.headline, style)
		return
	}
	c.TextMax(2, y, nameWidth-1, it.name, style)
	c.Text(2+nameWidth, y, it.title, style)
}
