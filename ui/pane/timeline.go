package pane

import (
	"slices"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/canvas"
	"synod/ui/show"
)

// Timeline draws the tree of steps, with a row per branch and two columns per step, and the
// script's remaining steps. If it does not fit, it shows the part near the cursor and counts the
// rest.
func Timeline(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	t := newTree(v, w, h)
	for i := range t.rows {
		t.drawFork(c, i)
	}
	for i := range t.rows {
		t.drawBranch(c, i)
	}
	t.drawHiddenCounts(c)
	t.drawLegend(c)
}

// tree is the visible part of the timeline.
type tree struct {
	v        *View
	w, h     int
	x        int // x of the first visible step
	low, top int // the first and last visible step
	last     int // the highest step number
	rows     []treeRow
	hidden   int // number of branches not shown
	legend
}

// treeRow is a branch or, if b is nil, the script's remaining steps.
type treeRow struct {
	b    *timeline.Branch
	fork *timeline.Point // the point at which it forks, or nil
	todo int             // number of script steps after its last point
	end  int             // the x after what has been drawn
}

// mark is a symbol on the timeline, with its meaning for the legend.
type mark struct {
	glyph, means string
	style        canvas.Style
}

var (
	plainMark = mark{"●", "step", canvas.Plain}
	hereMark  = mark{"◉", "here", canvas.Select.Bold()}
	// assumedMark is for a step that no rule produced.
	assumedMark = mark{"◇", "assumed", canvas.Select}
)

// stepWidth is the number of columns per step.
const stepWidth = 2

func newTree(v *View, w, h int) *tree {
	t := &tree{v: v, w: w, h: h}
	for _, b := range v.Timeline.Branches() {
		t.last = max(t.last, b.Tip().Step)
		t.x = max(t.x, len(b.Name))
	}
	if v.Player != nil {
		t.last = max(t.last, v.Player.At().Step+v.Player.Left())
	}
	t.x += 2
	t.pickSteps()
	t.pickBranches()
	return t
}

// pickSteps sets the visible range: all steps, or those around the cursor with space at both ends
// to count the others.
func (t *tree) pickSteps() {
	n := (t.w - t.x + 1) / stepWidth
	if t.last < n {
		t.top = t.last
		return
	}
	side := len(show.Count(t.last)) + 3
	t.x += side
	n = max(1, (t.w-t.x-side+1)/stepWidth)
	t.low = max(0, min(t.v.Point.Step-n*2/3, t.last+1-n))
	t.top = min(t.last, t.low+n-1)
}

func (t *tree) stepX(step int) int { return t.x + (step-t.low)*stepWidth }

// maxSortedBranches bounds the number of branches that are laid out.
const maxSortedBranches = 64

// pickBranches sets the visible rows: branches with visible steps, near the cursor's branch and
// including its parent.
func (t *tree) pickBranches() {
	all := t.v.Timeline.Branches()
	rows := t.orderRows(t.nearbyBranches(all))
	if len(rows) > t.h {
		at := max(0, slices.IndexFunc(rows, t.isCursorRow))
		first := First(at, t.h, len(rows))
		parent := slices.IndexFunc(rows, func(r treeRow) bool { return rows[at].fork != nil && r.b == rows[at].fork.Branch })
		rows = rows[first : first+t.h]
		if parent >= 0 && parent < first && t.h > 1 {
			rows[0] = treeRow{b: t.v.Point.Branch.Fork.Branch}
		}
	}
	t.rows = rows
	t.hidden = len(all)
	for i := range rows {
		if rows[i].b != nil {
			t.hidden--
		}
	}
}

func (t *tree) isCursorRow(r treeRow) bool { return r.b == t.v.Point.Branch }

// nearbyBranches returns the branches that have steps in the visible range, at most about
// maxSortedBranches around the cursor's.
func (t *tree) nearbyBranches(all []*timeline.Branch) []*timeline.Branch {
	var near []*timeline.Branch
	at := 0
	for _, b := range all {
		if b == t.v.Point.Branch {
			at = len(near)
		}
		if first := b.Points[0].Step; first <= t.top+1 && b.Tip().Step >= t.low {
			near = append(near, b)
		}
	}
	if len(near) > maxSortedBranches {
		first := First(at, maxSortedBranches, len(near))
		rest := near[first : first+maxSortedBranches]
		if f := t.v.Point.Branch.Fork; f != nil && !slices.Contains(rest, f.Branch) {
			rest = slices.Insert(slices.Clone(rest), 0, f.Branch)
		}
		return rest
	}
	return near
}

// orderRows puts each branch below its parent, the latest fork first, so that no fork line crosses
// a branch.
func (t *tree) orderRows(near []*timeline.Branch) []treeRow {
	var rows []treeRow
	for _, b := range near {
		if b.Fork == nil || !slices.Contains(near, b.Fork.Branch) {
			rows = t.appendSubtree(rows, near, treeRow{b: b, fork: b.Fork})
		}
	}
	return rows
}

// appendSubtree appends row r and, below it, the rows that fork from it.
func (t *tree) appendSubtree(rows []treeRow, near []*timeline.Branch, r treeRow) []treeRow {
	forks := t.childRows(near, &r)
	rows = append(rows, r)
	for _, f := range forks {
		if f.b == nil {
			rows = append(rows, f)
		} else {
			rows = t.appendSubtree(rows, near, f)
		}
	}
	return rows
}

// childRows returns the rows that fork from r, the latest first. If the script continues from r's
// tip, it sets r.todo instead of adding a row.
func (t *tree) childRows(near []*timeline.Branch, r *treeRow) []treeRow {
	var out []treeRow
	if at, n := t.scriptRemainder(); n > 0 && at == r.b.Tip() {
		r.todo = n
	} else if n > 0 && at.Branch == r.b {
		out = append(out, treeRow{fork: at, todo: n})
	}
	for _, b := range near {
		if b.Fork != nil && b.Fork.Branch == r.b {
			out = append(out, treeRow{b: b, fork: b.Fork})
		}
	}
	slices.SortStableFunc(out, func(a, b treeRow) int { return b.fork.Step - a.fork.Step })
	return out
}

// scriptRemainder returns the script's current point and its number of remaining steps.
func (t *tree) scriptRemainder() (*timeline.Point, int) {
	if t.v.Player == nil {
		return nil, 0
	}
	return t.v.Player.At(), t.v.Player.Left()
}

// drawFork draws the line from row i up to its parent.
func (t *tree) drawFork(c *canvas.Canvas, i int) {
	r := &t.rows[i]
	if r.fork == nil || r.fork.Step < t.low || r.fork.Step > t.top {
		return
	}
	x := t.stepX(r.fork.Step)
	c.Put(x, i, "└", canvas.Frame)
	c.Put(x+1, i, "─", canvas.Frame)
	r.end = x + 2
	for y := i - 1; y >= 0 && t.rows[y].b != r.fork.Branch; y-- {
		glyph := "│"
		if o := t.rows[y].fork; o != nil && o == r.fork {
			glyph = "├"
		}
		c.Put(x, y, glyph, canvas.Frame)
	}
}

// drawBranch draws the name and the steps of row i.
func (t *tree) drawBranch(c *canvas.Canvas, i int) {
	r := &t.rows[i]
	if r.b == nil {
		t.drawUpcoming(c, i, r.fork.Step+1)
		return
	}
	st := canvas.Plain
	if r.b == t.v.Point.Branch {
		st = canvas.Select.Bold()
	}
	c.Aim(PointTarget{r.b.Tip()}).Text(0, i, " "+r.b.Name, st)
	first := r.b.Points[0].Step
	for step := max(first, t.low); step <= min(r.b.Tip().Step, t.top); step++ {
		t.drawPoint(c, i, r.b.Points[step-first], step > t.low)
	}
	t.drawUpcoming(c, i, r.b.Tip().Step+1)
	t.drawTipName(c, i)
}

// drawUpcoming draws the script's remaining steps on row i, starting at step from.
func (t *tree) drawUpcoming(c *canvas.Canvas, i, from int) {
	end := from + t.rows[i].todo
	for step := max(from, t.low); step < end && step <= t.top; step++ {
		t.putMark(c, i, step, t.useMark(mark{"○", "the script continues", canvas.Plain}), canvas.Frame, step > t.low)
	}
	if r := &t.rows[i]; r.todo > 0 && end <= t.top+1 && t.v.Player.Turns() {
		m := t.useMark(mark{"←", "rewinds", canvas.Plain})
		r.end = c.Text(r.end, i, m.glyph, canvas.Frame)
	}
}

func (t *tree) drawPoint(c *canvas.Canvas, row int, p *timeline.Point, joined bool) {
	m := t.useMark(t.visibleMark(p))
	if t.v.visibleName(p) != "" && (p != p.Branch.Tip() || t.rows[row].todo > 0) {
		t.useMark(mark{p.ID(), p.Name, canvas.Plain})
	}
	pen := canvas.Frame
	if !t.isOnCurrentLine(p) {
		pen = canvas.Muted
	}
	t.putMark(c.Aim(PointTarget{p}), row, p.Step, m, pen, joined)
}

func (t *tree) putMark(c *canvas.Canvas, row, step int, m mark, pen canvas.Style, joined bool) {
	x := t.stepX(step)
	if joined {
		c.Put(x-1, row, "─", pen)
	}
	c.Put(x, row, m.glyph, m.style)
	t.rows[row].end = x + 1
}

func (t *tree) isOnCurrentLine(p *timeline.Point) bool { return p.On(t.v.Timeline.Line()) }

// visibleMark returns the mark to draw for p, taking the cursor and the animation into account.
func (t *tree) visibleMark(p *timeline.Point) mark {
	if p == t.v.Point {
		return hereMark
	}
	if t.v.isAnimationTarget(p) {
		return plainMark
	}
	m := markOf(p)
	if m.style == canvas.Plain && !t.isOnCurrentLine(p) {
		m.style = canvas.Muted
	}
	return m
}

// markOf returns the mark for the step that led to p.
func markOf(p *timeline.Point) mark {
	switch {
	case p.Parent == nil:
		return plainMark
	case p.Choice.Verb == engine.Assume:
		return assumedMark
	case len(show.Breaks(p.State(), p.Score)) > 0:
		return mark{"✗", "violated", canvas.Danger.Bold()}
	}
	if k := newMilestone(p); k != nil {
		return mark{k.Glyph, k.ID, canvas.Good.Bold()}
	}
	switch p.Choice.Verb {
	case engine.CrashHost:
		return mark{"▼", "crash", canvas.Danger}
	case engine.RestartHost:
		return mark{"▲", "restart", canvas.Good}
	case engine.CutLink, engine.PartitionHosts:
		return mark{"╳", "cut", canvas.Danger}
	case engine.DropMsg:
		return mark{"×", "lost", canvas.Danger}
	}
	return plainMark
}

// newMilestone returns the most advanced kind of fact with a symbol that the step to p recorded, or
// nil. Kinds are declared in the order in which a run reaches them.
func newMilestone(p *timeline.Point) *engine.FactKind {
	before, after := p.Parent.State().Facts(), p.State().Facts()
	if before.Len() == after.Len() {
		return nil
	}
	kinds := p.State().System().Protocol().Facts
	for i := len(kinds) - 1; i >= 0; i-- {
		if kinds[i].Glyph == "" {
			continue
		}
		for f := range after.Of(kinds[i].ID) {
			if !before.Has(f) {
				return &kinds[i]
			}
			break
		}
	}
	return nil
}

// drawTipName writes the name of a branch's last point after it. Other names go in the legend.
func (t *tree) drawTipName(c *canvas.Canvas, i int) {
	r := &t.rows[i]
	if r.b == nil || r.todo > 0 || r.b.Tip().Step > t.top {
		return
	}
	if name := t.v.visibleName(r.b.Tip()); name != "" {
		r.end = c.Text(r.end+1, i, name, canvas.Frame)
	}
}

// drawHiddenCounts writes the numbers of steps beyond either end and of hidden branches.
func (t *tree) drawHiddenCounts(c *canvas.Canvas) {
	for i := range t.rows {
		r := &t.rows[i]
		if r.b == nil {
			continue
		}
		if first := r.b.Points[0].Step; first < t.low {
			c.Text(t.x-len(show.Count(t.last))-3, i, "…"+show.Count(t.low-first)+" ", canvas.Frame)
		}
		if beyond := r.b.Tip().Step + r.todo - t.top; beyond > 0 {
			r.end = c.Text(r.end+1, i, show.Count(beyond)+"…", canvas.Frame)
		}
	}
	if t.hidden > 0 && len(t.rows) > 0 {
		hint := "… " + prose.Count(t.hidden, "more branch", "more branches")
		if w := canvas.Width(hint); t.rows[len(t.rows)-1].end+2+w <= t.w {
			t.rows[len(t.rows)-1].end = t.w
			drawRightAligned(c, len(t.rows)-1, hint, canvas.Frame)
		}
	}
}

// legend collects the marks that occur in a picture.
type legend struct{ seen []mark }

// useMark adds m to the legend and returns it.
func (l *legend) useMark(m mark) mark {
	for i := range l.seen {
		if l.seen[i].glyph == m.glyph {
			return m
		}
	}
	l.seen = append(l.seen, m)
	return m
}

// drawLegend draws the legend below the branches or, if there is no free line, beside the first
// that leaves space.
func (t *tree) drawLegend(c *canvas.Canvas) {
	marks := t.sortedMarks()
	if len(t.rows) < t.h {
		drawLegendLine(c, 1, t.h-1, marks)
		return
	}
	width := legendWidth(marks)
	for y := range t.rows {
		if x := max(t.rows[y].end+4, t.w-width-1); x+width <= t.w {
			drawLegendLine(c, x, y, marks)
			return
		}
	}
}

// legendOrder is the order of the built-in marks. A protocol's own follow the plain step, and names
// of points come last.
const legendOrder = "●…×╳▼▲◇✗◉○←"

func (l *legend) sortedMarks() []mark {
	marks := slices.Clone(l.seen)
	slices.SortStableFunc(marks, func(a, b mark) int { return legendRank(a.glyph) - legendRank(b.glyph) })
	return marks
}

func legendRank(glyph string) int {
	for i, r := range legendOrder {
		if string(r) == glyph {
			return i
		}
	}
	if canvas.Width(glyph) > 1 {
		return len(legendOrder)
	}
	return len("●")
}

func legendWidth(marks []mark) int {
	n := 0
	for _, m := range marks {
		n += canvas.Width(m.glyph) + 1 + canvas.Width(m.means) + 2
	}
	return n
}

func drawLegendLine(c *canvas.Canvas, x, y int, marks []mark) {
	w, _ := c.Size()
	for _, m := range marks {
		if x+canvas.Width(m.glyph)+1+canvas.Width(m.means) > w {
			return
		}
		x = c.Text(x, y, m.glyph, m.style)
		x = c.Text(x+1, y, m.means, canvas.Frame) + 2
	}
}
