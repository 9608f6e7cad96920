package startscreen

import (
	"charm.land/lipgloss/v2"

	"synod/ui/canvas"
	"synod/ui/internal/widget"
	"synod/ui/internal/widget/layout"
)

const tagline = "Paxos, Raft and quorum replication, one message at a time"

const (
	nameWidth = 12 // of the column with the marker and the names of the items
	// sideMenuWidth is the width of the menu beside the cluster, in a window of minSideBySide columns.
	sideMenuWidth, minSideBySide = 39, 118
	maxClusterW, maxClusterH     = 100, 24
	minClusterW, minClusterH     = 60, 10
)

// regions are the parts of the screen. The cluster has height 0 if there is no room for it.
type regions struct {
	title, menu, about, cluster canvas.Rect
	spacing                     int // blank rows between the items
}

// arrange puts the cluster beside the menu, or in a narrow window above it.
func (s *Screen) arrange(w, h int) (r regions) {
	h -= 2 // the message and the key bar
	if w >= minSideBySide && h >= 22 {
		cluster := canvas.Rect{W: min(maxClusterW, w-sideMenuWidth-4), H: min(maxClusterH, h-1)}
		x := (w - sideMenuWidth - 2 - cluster.W) / 2
		cluster.X, cluster.Y = x+sideMenuWidth+2, (h-cluster.H+1)/2
		r = regions{cluster: cluster, spacing: 1, title: canvas.Rect{X: x, Y: (h - 20) / 2, W: sideMenuWidth, H: 3}}
		r.menu = canvas.Rect{X: x, Y: r.title.Y + 5, W: sideMenuWidth, H: 2*len(s.items) + 2}
		r.about = canvas.Rect{X: x + 2, Y: r.menu.Y + r.menu.H + 1, W: sideMenuWidth - 2, H: 3}
		return r
	}
	width := min(w, maxClusterW) - 1
	x, rows := (w-width+1)/2, len(s.items)-1+s.protocolRows(width-nameWidth)
	r.title, r.menu = canvas.Rect{X: x, W: width, H: 1}, canvas.Rect{X: x, Y: 2, W: width, H: rows}
	if free := h - rows - 1; free >= minClusterH && w >= minClusterW {
		margin := min(1, max(0, free-18)/2)
		r.cluster = canvas.Rect{X: x, Y: 1 + margin, W: width - 1, H: min(maxClusterH, free-2*margin)}
		r.menu.Y = r.cluster.Y + r.cluster.H + margin
	}
	r.about = canvas.Rect{X: x + 2, Y: min(r.menu.Y+rows+1, h), W: width - 2} // a message covers it
	r.about.H = min(2, h+1-r.about.Y)
	return r
}

// Draw draws the title, the menu and the cluster.
func (s *Screen) Draw(c *canvas.Canvas) {
	w, h := c.Size()
	r := s.arrange(w, h)
	title := []string{widget.Style(canvas.Select.Bold().Reverse()).Padding(0, 1).Render("synod")}
	if r.title.H > 1 {
		widget.DrawStyled(c.In(r.title), 2, 0, lipgloss.JoinVertical(lipgloss.Left, title[0], widget.Style(canvas.Plain).Width(r.title.W-4).Render(tagline)))
	} else {
		widget.DrawStyled(c.In(r.title), 0, 0, title[0]+widget.Style(canvas.Plain).MarginLeft(1).Render(tagline))
	}
	if r.cluster.H > 0 {
		s.preview.draw(c.In(r.cluster))
	}
	s.drawMenu(c.In(r.menu), r.spacing)
	widget.DrawStyled(c.In(r.about), 0, 0, widget.Style(canvas.Muted).Width(r.about.W).Render(s.items[s.selected].about))
	s.host.DrawStatusBar(c, layout.TwoRowBar(w, h))
}

func (s *Screen) drawMenu(c *canvas.Canvas, spacing int) {
	w, _ := c.Size()
	y := 0
	for i, it := range s.items {
		row := c.Aim(itemTarget(i)).In(canvas.Rect{Y: y, W: w, H: 1})
		row.Text(2, 0, it.name, widget.StartListRow(row, i == s.selected).Bold())
		row.Text(nameWidth, 0, it.detail, canvas.Plain)
		if it.name == playItem {
			area := canvas.Rect{X: nameWidth, Y: y, W: w - nameWidth}
			if spacing > 0 { // there are rows to spare, but few columns
				row.Text(nameWidth, 0, "a running cluster", canvas.Plain)
				area = canvas.Rect{X: 4, Y: y + 1, W: w - 4}
			}
			area.H = s.protocolRows(area.W)
			s.drawProtocols(c.In(area), i == s.selected)
			y = area.Y + area.H - 1
		}
		y += 1 + spacing
	}
}

// layOutProtocols returns where the entries of Play go in w columns, each with a cell on either side.
func (s *Screen) layOutProtocols(w int) []canvas.Rect {
	var widths []int
	for _, name := range s.protocolNames() {
		widths = append(widths, canvas.Width(name)+2)
	}
	return widget.Flow(widths, 0, 0, 1, w)
}

func (s *Screen) protocolRows(w int) int { return s.layOutProtocols(w)[len(s.featured)].Y + 1 }

// drawProtocols draws the entries of Play. The selected one is in brackets, and filled while Play is
// active.
func (s *Screen) drawProtocols(c *canvas.Canvas, active bool) {
	w, _ := c.Size()
	names := s.protocolNames()
	for i, r := range s.layOutProtocols(w) {
		text, style := " "+names[i]+" ", canvas.Plain
		if i == s.protocol {
			text = "[" + names[i] + "]"
		}
		if i == s.protocol && active {
			style = canvas.Select.Bold().Reverse()
		}
		c.Aim(protocolTarget(i)).Text(r.X, r.Y, text, style)
	}
}
