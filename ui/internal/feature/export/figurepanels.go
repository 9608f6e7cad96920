package export

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/feature/export/transcript"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/diagram/vector"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/svg"
)

// A wide slide measures 960 by 540 points. A figure's text is 16 units high, so at 12 points the
// slide holds this many units, less a margin at its top and bottom.
const slideWidth, slideHeight = 1280, 660

// minCompactWidth is the width of the narrowest panel of a compact figure.
const minCompactWidth = 260

// minSingleWidth keeps the text above a single narrow panel to a few lines.
const minSingleWidth = 740

// titleAndLegendHeight is what a figure adds to the height of its panels.
const titleAndLegendHeight = 4 * lineHeight

// slideShare returns the share of a slide's width or height, whichever is greater, that a figure
// with the panels in d needs for text of 12 points.
func slideShare(d drawing) float64 {
	return max(float64(d.width)/slideWidth, float64(d.height+titleAndLegendHeight)/slideHeight)
}

// drawPanels draws the panels. Several grids that do not fit on a slide are drawn compactly.
func (f *Figure) drawPanels(ink *vector.Ink, key *legend) drawing {
	d := f.drawPanelRows(ink, key)
	if !f.Grid || len(f.Panels) == 1 || f.isComparison() || slideShare(d) <= 1 {
		return d
	}
	compact := *f
	compact.compact = true
	return compact.drawPanelRows(ink, key)
}

// drawPanelRows draws the panels in rows, with as many in a row as shows them largest on a slide.
func (f *Figure) drawPanelRows(ink *vector.Ink, key *legend) drawing {
	pictures := make([]drawing, len(f.Panels))
	for side := range 3 { // the panels of one run share their measurements
		var panels []*Panel
		var targets []*drawing
		for i := range f.Panels {
			if f.Panels[i].side == side {
				panels, targets = append(panels, &f.Panels[i]), append(targets, &pictures[i])
			}
		}
		draw := f.drawNetworks
		switch {
		case panels == nil:
			continue
		case f.showsAlgorithm():
			draw = f.drawAlgorithms
		case f.showsHistory(panels[0]):
			draw = f.drawHistories
		case f.Grid:
			draw = f.drawGrids
		}
		for i, d := range draw(panels, ink, key) {
			*targets[i] = d
		}
	}
	if f.isComparison() {
		return f.arrangePanels(pictures, 2, ink)
	}
	f, pictures = f.mergeEqualChapters(pictures)
	var arrangements []drawing
	for perRow := 1; perRow <= min(len(pictures), 4); perRow++ {
		arrangements = append(arrangements, f.arrangePanels(pictures, perRow, ink))
	}
	return slices.MinFunc(arrangements, func(a, b drawing) int { return cmp.Compare(slideShare(a), slideShare(b)) })
}

// mergeEqualChapters returns a figure in which consecutive chapters with the same picture share a
// panel, and its pictures.
func (f *Figure) mergeEqualChapters(pictures []drawing) (*Figure, []drawing) {
	merged, kept := *f, pictures[:1:1]
	merged.Panels = slices.Clone(f.Panels[:1])
	for i, p := range f.Panels[1:] {
		if last := &merged.Panels[len(kept)-1]; pictures[i+1] == pictures[i] && !p.showsStep && !last.showsStep {
			last.At, last.Title = p.At, last.Title+" · "+p.Title
			continue
		}
		merged.Panels, kept = append(merged.Panels, p), append(kept, pictures[i+1])
	}
	return &merged, kept
}

func (f *Figure) arrangePanels(pictures []drawing, perRow int, ink *vector.Ink) drawing {
	width := minColumnWidth
	switch {
	case f.compact:
		width = minCompactWidth
	case len(pictures) == 1 && !f.Bare:
		width = minSingleWidth
	}
	for _, d := range pictures {
		width = max(width, d.width)
	}
	all := newColumn(ink, perRow*(width+panelGap)-panelGap)
	for first := 0; first < len(pictures); first += perRow {
		row, captionHeight, top, pictureHeight := pictures[first:min(first+perRow, len(pictures))], 0, 0, 0
		if first > 0 {
			all.Add(`<path d="M%d %dH%d" stroke="%s"/>`, margin, all.height, all.width-margin, ink.Shut)
			all.height += spaceBelow
		}
		if heading := f.Panels[first].heading; heading != "" && !f.Bare {
			all.addText(heading, ink.Black, true)
			all.height += spaceBelow
		}
		for i := range row {
			top = max(top, row[i].top)
			caption := f.drawCaption(&f.Panels[first+i], width, ink)
			all.place(i*(width+panelGap), caption)
			captionHeight = max(captionHeight, caption.height)
		}
		all.height += captionHeight
		for i, d := range row {
			all.placeAt(i*(width+panelGap), top-d.top, d)
			pictureHeight = max(pictureHeight, top-d.top+d.height)
		}
		all.height += pictureHeight + spaceBelow
	}
	return all.finish()
}

// drawCaption draws the text that goes with a panel: its title and note, the violated invariants, and any altered
// rules of the protocol.
func (f *Figure) drawCaption(p *Panel, width int, ink *vector.Ink) drawing {
	c := &column{Writer: &vector.Writer{Ink: ink}, width: width}
	if !f.Bare {
		c.addText(p.Title, ink.Black, boldType)
		c.addText(p.note, ink.Black, regularType)
		if p.side == notCompared && p.fromScreen == nil { // the others have their own text about delays
			c.addText(f.listDelays(p.Since, p.At), ink.Black, regularType)
		}
		if !f.statesViolationElsewhere(p) {
			c.addText(describeViolations(p.At, cmp.Or(p.Since, p.At.Parent)), ink.Bad, boldType)
		}
	}
	if p.namesAlteredRules() {
		c.addText(network.DescribeDepartures(p.At.State().System()), ink.Bad, boldType)
	}

	if c.height > 0 {
		c.height += spaceBelow
	}
	return c.finish()
}

// listDelays names the delays and releases on the way from since, or from the start if that is nil, to end.
func (f *Figure) listDelays(since, end *timeline.Point) string {
	var sentences []string
	add := func(delays []explain.DelayEvent, after *timeline.Point) {
		for _, d := range delays {
			sentences = append(sentences, fmt.Sprintf("%s after step %d.", strings.TrimSuffix(d.Text, "."), after.Step))
		}
	}

	for _, at := range end.Line() {
		if since == nil || at.Step > since.Step {
			add(explain.DelaysBefore(at), at.Parent)
		}
	}
	add(delaysAfter(f.Run, end), end)
	return strings.Join(sentences, " ")
}

// statesViolationElsewhere reports whether a panel's caption can leave violations out. A panel from the screen
// comes with the screen's text, and a history picture may state the violation itself.
func (f *Figure) statesViolationElsewhere(p *Panel) bool {
	return p.fromScreen != nil || (f.showsHistory(p) && f.historyOf(p).IsViolation())
}

// namesAlteredRules reports whether the panel's caption has to name the protocol rules that the user has altered.
// A figure names them in one of three places:
//   - usually in one line above all panels;
//   - on a slide that shows the network, in the network's status line;
//   - in the caption on any other slide, and in a comparison, whose two runs may have different rules.
func (p *Panel) namesAlteredRules() bool {
	slide := p.fromScreen
	return p.side != notCompared || (slide != nil && slide.Network == nil)
}

// describeViolations names the invariants that were violated after since, up to at, or returns "".
func describeViolations(at, since *timeline.Point) string {
	if names := listViolations(at, since); names != "" {
		return "✗ " + names
	}
	return ""
}

// listViolations names the invariants that were violated after since, up to at, the earliest first.
func listViolations(at, since *timeline.Point) string {
	var names []string
	for p := at; p.Parent != nil && p != since; p = p.Parent {
		names = append(violationNamesAt(p), names...) // prepend, since the loop goes back in time
	}
	return strings.Join(slices.Compact(names), "; ")
}

// violationNamesAt names the invariants that the step to p is the first to violate. It leaves out lemmas, and
// properties that the scenario does not promise.
func violationNamesAt(p *timeline.Point) (names []string) {
	// Most steps change no property's verdict, and need not be described.
	sameVerdict := func(a, b engine.Tally) bool { return a.Broken == b.Broken }
	if slices.EqualFunc(p.Score, p.Parent.Score, sameVerdict) {
		return nil
	}

	for _, e := range narrate.Tell(p).Events {
		isPromised := !e.IsAside
		if e.Kind == narrate.Violated && isPromised {
			anomaly := e.Anomaly // such as "a stale read"; not every invariant names one
			names = append(names, cmp.Or(anomaly, "“"+e.Name+"” is violated"))
		}
	}
	return names
}

// networkWidths are the widths in cells that a figure tries for the network.
var networkWidths = []int{64, 76, 88, 100, 112, 124}

// maxMeasuredStates bounds the states of a run from which its network is measured.
const maxMeasuredStates = 400

// drawNetworks draws the panels as networks, at the smallest width that shows the most.
func (f *Figure) drawNetworks(panels []*Panel, ink *vector.Ink, _ *legend) (drawings []drawing) {
	var worlds []*engine.World
	line := panels[0].At.Line()
	for _, p := range line[:min(len(line), maxMeasuredStates)] { // they show who talks to whom
		worlds = append(worlds, p.State())
	}
	for _, p := range panels {
		worlds = append(worlds, p.At.State())
	}
	net, widths := network.New(worlds...), networkWidths
	if len(f.Panels) == 1 {
		widths = widths[2:]
	}
	var pictures []*network.Picture
	most := math.MinInt
	for _, w := range widths {
		_, h := net.Heights(w)
		var tried []*network.Picture
		detail := 0
		for _, p := range panels {
			tried = append(tried, net.Layout(f.networkView(p), w, h))
			detail += measureDetail(tried[len(tried)-1])
		}
		if detail > most {
			pictures, most = tried, detail
		}
	}
	for i, pic := range pictures {
		drawings = append(drawings, drawNetwork(pic, net.StatusForExport(f.networkView(panels[i])), ink))
	}
	return drawings
}

// networkView returns the input for the network picture of a panel.
func (f *Figure) networkView(p *Panel) *network.View {
	if p.fromScreen != nil {
		return p.fromScreen.View
	}

	hidesAnswer := p.asks // a question about this state follows
	v := &network.View{HasOpenQuestion: hidesAnswer, HidesGlobalFacts: hidesAnswer, FreshOnly: !f.Messages}
	if p.showsStep {
		v.At = p.At // the state, with the effects of the last step marked
	} else {
		v.World = p.At.State() // the state alone
	}
	return v
}

// measureDetail returns the number of letters and digits on a picture's cards and chips.
func measureDetail(pic *network.Picture) (letters int) {
	count := func(t network.Text) {
		for _, r := range t.Line.String() {
			if unicode.IsLetter(r) || unicode.IsDigit(r) {
				letters++
			}
		}
	}
	for _, c := range pic.Cards {
		for _, t := range c.Texts {
			count(t)
		}
	}
	for _, c := range pic.Chips {
		count(c.Text)
	}
	return letters
}

// drawNetwork draws a picture below its status line.
func drawNetwork(pic *network.Picture, status []network.StatusItem, ink *vector.Ink) drawing {
	palette := svg.Light
	if ink == vector.Dark {
		palette = svg.Dark
	}
	var items []string
	for _, item := range status {
		items = append(items, item.Long.String())
	}
	c := newColumn(ink, pic.W*svg.CellWidth+2*margin)
	c.addText(strings.Join(items, " · "), ink.Faint, false)
	c.height += spaceBelow
	pic.H = usedRows(pic)
	c.add(margin, drawing{elements: svg.Group(pic, palette), height: pic.H * svg.CellHeight})
	return c.finish()
}

// usedRows returns the height of a picture without the blank rows at its bottom.
func usedRows(pic *network.Picture) (rows int) {
	for _, c := range pic.Cards {
		rows = max(rows, c.Y+c.H)
	}
	for _, o := range pic.Outlines {
		rows = max(rows, o.Y+o.H)
	}
	for _, m := range pic.Marks {
		rows = max(rows, m.Y+1)
	}
	for _, c := range pic.Chips {
		rows = max(rows, c.Y+1)
	}
	for _, w := range pic.Walls {
		rows = max(rows, w.Y+1)
	}
	for _, l := range pic.Links {
		for _, p := range l.Path {
			_, y := p.Cell()
			rows = max(rows, y+1)
		}
	}
	return rows
}

// delaysAfter returns the delays that follow p if that is the end of r, which may be nil.
func delaysAfter(r *transcript.PlayedRun, p *timeline.Point) []explain.DelayEvent {
	if r == nil || p != r.End {
		return nil
	}
	return explain.DelaysAtEnd(r.Events)
}
