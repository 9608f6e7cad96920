package history

import (
	"slices"
	"strconv"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/ui/internal/picture/diagram"
)

// graphLayout places the versions of a key: in generations from the top, or else one to a line.
type graphLayout struct {
	*sheet
	*chart.Graph
	style graphStyle
	boxW  int
	xs    []int   // by version: the left edge of its box
	rows  [][]int // the versions of each generation, from left to right
}

// graphStyle is how versions are drawn in generations.
type graphStyle struct {
	lines  int // of a version: 4 or 3 in a box, or 1 without
	edges  int // lines between two generations
	detail int // of the vectors
}

var graphStyles = []graphStyle{{4, 2, 0}, {4, 1, 0}, {3, 1, 0}, {4, 1, 1}, {3, 1, 1}, {1, 1, 0}, {1, 1, 1}}

func (s *sheet) placeGraph() {
	l := &graphLayout{sheet: s, Graph: s.chart.Graph}
	if len(l.Versions) == 0 {
		s.write(s.r.Margin, 0, chart.Say(chart.Faint, s.chart.Empty), nowhere)
		return
	}
	notes, w := s.argument(), s.w
	panelW, panelH := l.measureComparison()
	hasPanel := l.Comparison != nil && panelH <= s.h && w-panelW-s.r.BracketWidth >= l.leastWidth()
	if hasPanel {
		w -= panelW + s.r.BracketWidth
	} else if l.Comparison != nil {
		notes = slices.Insert(slices.Clone(notes), len(notes)-len(s.chart.Notes), l.Comparison.Summary)
	}
	noteLines := len(s.fitNotes(notes[:min(len(notes), 2)], s.h/s.r.Line/4))
	if l.isLayered() && len(l.rows) > 3 && hasPanel && !s.chart.IsViolation() {
		noteLines = 0 // the shape of a longer history matters more
	}
	right, bottom := l.placeVersions(w, s.h-noteLines*s.r.Line)
	if hasPanel {
		l.placeComparison(min(w+s.r.BracketWidth, right+2*s.r.BracketWidth), max(bottom, panelH))
		bottom = max(bottom, panelH)
	}
	s.placeNotes(notes, bottom)
}

// leastWidth returns the width of the versions with short vectors.
func (l *graphLayout) leastWidth() int {
	if l.isLayered() && l.arrange(graphStyle{3, 1, 1}) {
		return l.rightEdge()
	}
	return l.listColumns(1, 0)[3]
}

// placeVersions places the title and the versions within w by h, and returns their extent.
func (l *graphLayout) placeVersions(w, h int) (right, bottom int) {
	for _, style := range graphStyles {
		if !l.isLayered() || !l.arrange(style) || l.rightEdge() > w {
			continue
		}
		lines := len(l.rows)*(style.lines+style.edges) - style.edges
		spare := h/l.r.Line - lines
		title := l.wrap(l.title(style.detail, l.Omitted), w-l.r.Margin)
		if spare < len(title)*min(1, style.detail) { // short vectors need the title
			continue
		}
		top := min(spare, len(title)+1) * l.r.Line
		if spare >= len(title) {
			right = l.placeTitle(title)
		}
		l.placeGenerations(top)
		return max(right, l.rightEdge()), top + lines*l.r.Line
	}
	return l.placeList(w, h)
}

func (l *graphLayout) title(detail, omitted int) chart.Text {
	if omitted == 0 {
		return l.Title.At(detail)
	}
	return l.Title.At(detail).And(chart.Faint, "… "+strconv.Itoa(omitted)+" earlier")
}

// placeTitle places the lines of the title, and returns the x at which the longest ends.
func (l *graphLayout) placeTitle(lines []chart.Text) (right int) {
	for i, line := range lines {
		right = max(right, l.write(l.r.Margin, i*l.r.Line, line, nowhere))
	}
	return right
}

// isLayered sorts the versions into generations, and reports whether each replaces only versions of the
// generation before it.
func (l *graphLayout) isLayered() bool {
	l.rows = nil
	generation := make([]int, len(l.Versions))
	for i, v := range l.Versions {
		for _, p := range v.Parents {
			generation[i] = max(generation[i], generation[p]+1)
		}
		if slices.ContainsFunc(v.Parents, func(p int) bool { return generation[p] != generation[i]-1 }) {
			return false
		}
		if generation[i] == len(l.rows) {
			l.rows = append(l.rows, nil)
		}
		l.rows[generation[i]] = append(l.rows[generation[i]], i)
	}
	return true
}

// families groups the versions of a generation by their parents.
func (l *graphLayout) families(row []int) (families [][]int) {
	for _, i := range row {
		k := slices.IndexFunc(families, func(f []int) bool { return slices.Equal(l.Versions[f[0]].Parents, l.Versions[i].Parents) })
		if k < 0 {
			families = append(families, []int{i})
			continue
		}
		families[k] = append(families[k], i)
	}
	return families
}

// arrange centres each family below its parents, and reports whether no two families' lines meet.
func (l *graphLayout) arrange(style graphStyle) bool {
	l.style, l.boxW, l.xs = style, 0, make([]int, len(l.Versions))
	for i := range l.Versions {
		l.boxW = max(l.boxW, l.versionWidth(&l.Versions[i]))
	}
	pitch := l.boxW + 2*l.r.BracketWidth
	for _, row := range l.rows {
		families := l.families(row)
		slices.SortStableFunc(families, func(a, b []int) int { return l.meanX(l.Versions[a[0]].Parents) - l.meanX(l.Versions[b[0]].Parents) })
		free, lineEnd := -Unlimited, -Unlimited
		for _, family := range families {
			parents := l.Versions[family[0]].Parents
			for k, i := range family {
				l.xs[i] = max(free, l.meanX(parents)+(2*k+1-len(family))*pitch/2)
				free = l.xs[i] + pitch
			}
			from, to := l.extent(slices.Concat(family, parents))
			if from <= lineEnd+l.r.BracketWidth {
				return false
			}
			lineEnd = to
		}
	}
	shift := l.r.Margin - slices.Min(l.xs)
	for i := range l.xs {
		l.xs[i] += shift
	}
	return true
}

func (l *graphLayout) meanX(versions []int) (x int) {
	for _, i := range versions {
		x += l.xs[i]
	}
	return x / max(1, len(versions))
}

// extent returns the least and the greatest x of some versions.
func (l *graphLayout) extent(versions []int) (from, to int) {
	from, to = Unlimited, -Unlimited
	for _, i := range versions {
		from, to = min(from, l.xs[i]), max(to, l.xs[i])
	}
	return from, to
}

func (l *graphLayout) rightEdge() int { return slices.Max(l.xs) + l.boxW }

func (l *graphLayout) versionWidth(v *chart.Version) int {
	vector := v.Vector.At(l.style.detail)
	heading := l.width(slices.Concat(chart.Text{v.Value}, v.Writer)) + l.chipIndent(0, v)
	switch l.style.lines {
	case 1:
		return l.width(slices.Concat(chart.Text{v.Value}, vector))
	case 3:
		return max(heading, l.width(vector)) + 4*l.r.BracketWidth
	}
	return max(heading, l.width(vector), l.width(v.Fate)) + 4*l.r.BracketWidth
}

func (l *graphLayout) model(i int) diagram.Placed {
	step := l.Versions[i].Step
	return diagram.Placed{Row: -1, Col: i, Step: step, New: step > 0 && step == l.At.Step}
}

func (l *graphLayout) placeGenerations(y int) {
	for _, row := range l.rows {
		for _, family := range l.families(row) {
			l.placeEdges(family, y)
		}
		for _, i := range row {
			l.placeVersion(i, y)
		}
		y += (l.style.lines + l.style.edges) * l.r.Line
	}
}

// placeEdges joins a family at y to its parents above it.
func (l *graphLayout) placeEdges(family []int, y int) {
	parents := l.Versions[family[0]].Parents
	if len(parents) == 0 {
		return
	}
	colour := chart.Span{Style: chart.Faint}
	middle := (l.boxW - l.r.BracketWidth) / 2
	bus := y - l.style.edges*l.r.Line
	for _, p := range parents {
		l.stroke(l.xs[p]+middle, bus-l.r.Line, l.xs[p]+middle, bus, colour, "")
	}
	if from, to := l.extent(slices.Concat(family, parents)); to > from {
		l.stroke(from+middle, bus, to+middle, bus, colour, "")
	}
	for _, i := range family {
		l.stroke(l.xs[i]+middle, bus, l.xs[i]+middle, y-l.r.Line, colour, "")
		l.stroke(l.xs[i]+middle, y-l.r.Line, l.xs[i]+middle, y-l.r.Line, l.pathColour(i), "▼")
	}
}

func (l *graphLayout) pathColour(i int) chart.Span {
	if l.Versions[i].IsLit {
		return chart.Span{Style: chart.Lit}
	}
	return chart.Span{Style: chart.Faint}
}

// placeVersion places a version at y. Its box is heavy until it is replaced.
func (l *graphLayout) placeVersion(i, y int) {
	v, x, unit, line := &l.Versions[i], l.xs[i], l.r.BracketWidth, l.r.Line
	vector, model := v.Vector.At(l.style.detail), l.model(i)
	if l.style.lines == 1 {
		l.write(x, y, slices.Concat(chart.Text{v.Value}, vector), model)
		return
	}
	frame := chart.Span{Style: chart.Faint}
	if v.IsLive {
		frame = v.Value
	}
	right, bottom := x+l.boxW-unit, y+(l.style.lines-1)*line
	end := l.write(x+unit+l.chipIndent(0, v), y, slices.Concat(chart.Text{v.Value}, v.Writer), model)
	l.stroke(x, y, x+unit, y, frame, "")
	l.stroke(min(end+unit, right-unit), y, right, y, frame, "")
	l.stroke(x, y, x, bottom, frame, "")
	l.stroke(right, y, right, bottom, frame, "")
	l.stroke(x, bottom, right, bottom, frame, "")
	model.New = false
	l.write(x+2*unit, y+line, vector, model)
	if l.style.lines == 4 {
		l.write(x+2*unit, y+2*line, v.Fate, model)
	}
}

// measureComparison returns the size of the panel that compares two versions.
func (l *graphLayout) measureComparison() (w, h int) {
	c := l.Comparison
	if c == nil {
		return 0, 0
	}
	xs := l.comparisonColumns()
	w = max(xs[len(xs)-1], l.width(c.Title), minPanelWidth*l.r.BracketWidth)
	lines := 3 + len(c.Rows)
	for _, remark := range c.Remarks {
		lines += len(l.wrap(remark, w))
	}
	return w + 2*l.r.BracketWidth, lines * l.r.Line
}

// minPanelWidth is the width in cells that leaves room for a comparison's remarks.
const minPanelWidth = 23

// comparisonColumns returns the x of each column of the comparison, and its width last.
func (l *graphLayout) comparisonColumns() []int {
	xs := []int{0}
	for k := range l.Comparison.Rows[0] {
		w := 0
		for _, row := range l.Comparison.Rows {
			w = max(w, l.width(row[k]))
		}
		xs = append(xs, xs[k]+w+l.r.BracketWidth)
	}
	return xs
}

// placeComparison places the panel to the right of a rule at x.
func (l *graphLayout) placeComparison(x, height int) {
	c, xs := l.Comparison, l.comparisonColumns()
	w, _ := l.measureComparison()
	l.stroke(x, 0, x, height-l.r.Line, chart.Span{Style: chart.Faint}, "")
	x += 2 * l.r.BracketWidth
	l.write(x, 0, c.Title, nowhere)
	y := 2 * l.r.Line
	for _, row := range c.Rows {
		label := nowhere
		label.IsMentioned = len(row[0]) > 0 && slices.Contains(l.MentionedNodes, engine.NodeID(row[0][0].Owner))
		l.write(x, y, row[0], label)
		for k := 1; k < len(row); k++ {
			l.write(x+(xs[k]+xs[k+1]-l.r.BracketWidth-l.width(row[k]))/2, y, row[k], nowhere)
		}
		y += l.r.Line
	}
	for _, remark := range c.Remarks {
		for _, line := range l.wrap(remark, w-2*l.r.BracketWidth) {
			y += l.r.Line
			l.write(x, y, line, nowhere)
		}
	}
}
