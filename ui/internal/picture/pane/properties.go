package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/session/debugger"
	"synod/ui/internal/text/textwidth"
)

// DrawProperties draws the status of the promised properties: ✓ with the number of times exercised, ·
// not yet exercised, ✗ violated, with the reason. The scenario's own property comes first,
// underlined, then violated ones, and reachability properties last. A star marks those that the last step exercised.
func DrawProperties(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	b := cachedBoard(v)
	if v.isCovered(CoverProperties) {
		drawCovered(c, v.coverText(coverProperties))
		return
	}
	if lines := drawWatches(c, v); lines > 0 {
		h -= lines
		c = c.In(canvas.Rect{W: w, H: h})
	}
	if len(b.entries) == 0 {
		c.Text(0, 0, "This scenario checks no properties.", canvas.Muted)
		return
	}
	if line := drawQuery(c, v); line > 0 {
		h -= line
		c = c.In(canvas.Rect{W: w, H: h})
	}
	rows := max(1, h-len(b.reasonLines(w))) // the reasons for violations come first
	y := b.flowEntries(c.In(canvas.Rect{W: w, H: rows}), b.bestForm(w, rows), w)
	room := c.In(canvas.Rect{X: 0, Y: y, W: w, H: h - y})
	y = b.drawReasons(room)
	if y == 0 {
		b.drawStatement(room)
	}
}

// bestForm returns the full form if that fits in w by h, and otherwise the short one. Names are never abbreviated:
// the last properties are left out instead.
func (b *propertyBoard) bestForm(w, h int) form {
	if b.flowEntries(nil, formFull, w) <= h {
		return formFull
	}
	return formShort
}

// drawStatement draws the definition of the scenario's own property, if it fits.
func (b *propertyBoard) drawStatement(c *canvas.Canvas) {
	w, h := c.Size()
	about := &b.entries[0]
	if !about.about {
		return
	}
	lines := textwidth.Wrap(about.Name+": "+about.Statement, w)
	if len(lines) > h {
		return
	}
	for i, l := range lines {
		c.Text(0, i, l, canvas.Frame)
	}
}

// propertyBoard holds the status of all properties, in display order.
type propertyBoard struct {
	v       *View
	entries []verdict
}

// verdict is a property with its status at the cursor.
type verdict struct {
	*engine.Property
	engine.Tally
	state engine.State
	about bool
	fresh bool                  // the last step exercised it
	texts [formShort + 1]string // its entry, by form
}

func cachedBoard(v *View) *propertyBoard {
	if v.Cache == nil {
		return newBoard(v)
	}
	if v.Cache.frame.board == nil {
		v.Cache.frame.board = newBoard(v)
	}
	return v.Cache.frame.board
}

func newBoard(v *View) *propertyBoard {
	sys := v.World.System()
	props, at := sys.Properties(), v.Point
	if v.HidesOutcome && at.Parent != nil {
		at = at.Parent // this step's effect on the properties might be the answer
	}
	var out []verdict
	for i := range props {
		m := verdict{Property: &props[i], Tally: at.Score[i], state: at.Score[i].State(), about: props[i].ID == sys.Config().About}
		if before := v.Point.Parent; before != nil && !v.HidesOutcome {
			m.fresh = before.Score[i] != m.Tally
		}
		for f := range m.texts {
			m.texts[f] = m.formatEntry(form(f))
		}
		out = append(out, m)
	}
	slices.SortStableFunc(out, func(a, b verdict) int { return a.sortRank() - b.sortRank() })
	return &propertyBoard{v, out}
}

func (v *verdict) sortRank() int {
	switch {
	case v.about:
		return 0
	case v.state == engine.Broken:
		return 1
	case v.Sometimes:
		return 3
	}
	return 2
}

// reasonLines returns the reason why the property is violated, not judged or off, or nil.
func (v *verdict) reasonLines(w int) []line {
	switch {
	case v.state == engine.Broken:
		return wrapLine(line{mark: "✗", style: canvas.Danger.Bold(), x: 2, text: cmp.Or(v.Breach, v.Name) + ": " + v.Broken,
			ink: canvas.Danger.Bold()}, w, false)
	case v.state == engine.Unjudged || v.Off != "":
		mark, text, _ := strings.Cut(narrate.Property(*v.Property, v.Tally), " ")
		return wrapLine(line{mark: mark, style: v.style(), x: 2, text: text}, w, false)
	}
	return nil
}

// reasonLines returns the caveat about assumed steps, if any, and the reasons for the verdicts.
func (b *propertyBoard) reasonLines(w int) (lines []line) {
	if on := narrate.DescribeAssumptions(b.v.World); on != "" {
		lines = wrapLine(line{mark: assumedMark.glyph, style: assumedMark.style, x: 2, text: on}, w, false)
	}
	for i := range b.entries {
		lines = append(lines, b.entries[i].reasonLines(w)...)
	}
	return lines
}

// drawReasons draws reasonLines, counting those that do not fit, and returns the number of lines
// used.
func (b *propertyBoard) drawReasons(c *canvas.Canvas) int {
	w, h := c.Size()
	lines := b.reasonLines(w)
	n := min(len(lines), h)
	for y, l := range lines[:n] {
		l.draw(c, &palette{}, y)
	}
	if left := len(lines) - n; left > 0 && n > 0 {
		drawRightAligned(c, n-1, b.v.overflowHint(left), canvas.Select)
	}
	return n
}

// form is the level of detail of a property's entry.
type form int

const (
	formFull  form = iota // ✓ promises only rise 3×, ✗ agreement is broken since step 9
	formShort             // ✓ promises only rise
)

func (v *verdict) formatEntry(f form) string {
	name := v.Name
	if v.state == engine.Broken {
		name = v.Broke()
	}
	s := narrate.Mark(v.state) + " " + name
	if f == formFull && v.state == engine.Held && !v.Sometimes {
		s += " " + strconv.Itoa(v.Held) + "×"
	}
	if v.state == engine.Broken {
		s += " since step " + strconv.Itoa(v.At)
	}
	if v.state == engine.Unjudged {
		s += " not judged since step " + strconv.Itoa(v.Since)
	}
	if v.Off != "" {
		s += " (off)"
	}
	if v.fresh {
		s += "*"
	}
	return s
}

func (v *verdict) style() canvas.Style {
	st := canvas.Plain
	switch {
	case v.state == engine.Broken:
		st = canvas.Danger.Bold()
	case v.state == engine.Unjudged:
		st = st.Bold()
	case v.fresh:
		st = canvas.Fresh.Bold()
	case v.state == engine.Untested:
		st = canvas.Muted
	}
	if v.about {
		st = st.Bold().Underline()
	}
	return st
}

// flowEntries draws the entries side by side, wrapping at width w, and returns the number of lines.
// With a nil canvas it only measures. Entries that do not fit are counted.
func (b *propertyBoard) flowEntries(c *canvas.Canvas, f form, w int) int {
	marks := b.entries
	if len(marks) == 0 {
		return 0
	}
	x, y := 0, 0
	counted := c != nil && b.flowEntries(nil, f, w) > canvasHeight(c)
	for i := range marks {
		m := &marks[i]
		text, room := m.texts[f], w
		if counted && y == canvasHeight(c)-1 {
			room -= textwidth.Cells(b.v.overflowHint(len(marks) - i))
		}
		label := ""
		switch before := i > 0 && marks[i-1].Sometimes; {
		case m.Sometimes && !before:
			label = "reached: "
		case before && !m.Sometimes:
			label = "│ "
		}
		n := textwidth.Cells(label) + textwidth.Cells(text)
		if x > 0 && x+2+n > room {
			x, y = 0, y+1
		} else if x > 0 {
			x += 2
		}
		if c != nil && b.v.drawOverflow(c, y, len(marks)-i) {
			return y
		}
		if c != nil {
			at := c.Text(x, y, label, canvas.Frame)
			c.Text(at, y, text, m.style())
		}
		x += n
	}
	return y + 1
}

// drawOverflow reports whether row y is below the canvas. If so, it draws the number of remaining
// items on the last line.
func (v *View) drawOverflow(c *canvas.Canvas, y, left int) bool {
	w, h := c.Size()
	if y < h {
		return false
	}
	if h > 0 {
		hint := v.overflowHint(left)
		c.Text(max(0, w-textwidth.Cells(hint)), h-1, hint, canvas.Frame)
	}
	return true
}

// overflowHint returns the count of omitted items and the key that shows them.
func (v *View) overflowHint(left int) string { return " " + moreText(left) + " · " + v.keyOf("zoom") }

func canvasHeight(c *canvas.Canvas) int {
	_, h := c.Size()
	return h
}

// drawQuery draws the model checker query on the last line of the pane or, if there is none and
// space allows, a prompt to start one. It returns the number of lines used.
func drawQuery(c *canvas.Canvas, v *View) int {
	w, h := c.Size()
	switch {
	case v.Query == nil && (h < 2 || isMainPropertyDecided(v)):
		return 0
	case v.Query == nil:
		x := c.Text(0, h-1, v.keyOf("check"), canvas.Select.Bold())
		c.Text(x+2, h-1, defaultQuestion(v), canvas.Frame)
		return 1
	}
	x := c.Text(0, h-1, v.keyOf("check"), canvas.Select.Bold())
	st := canvas.Plain.Bold()
	if v.Query.HasRun {
		st = canvas.Danger.Bold()
	}
	hint := ""
	if v.Query.HasRun {
		hint = "  " + v.keyOf("take") + ": step through it"
	}
	text := v.Query.Question + "  " + v.Query.Answer
	if textwidth.Cells(text)+x+2+textwidth.Cells(hint) > w {
		text = v.Query.Answer
	}
	at := c.TextMax(x+2, h-1, w-x-2-textwidth.Cells(hint), text, st)
	c.Text(at, h-1, hint, canvas.Select.Bold())
	return 1
}

// isMainPropertyDecided reports whether the scenario's own property is already violated or, if it
// is a reachability property, reached.
func isMainPropertyDecided(v *View) bool {
	for i, p := range v.World.System().Properties() {
		if p.ID == v.World.System().Config().About {
			state := v.Point.Score[i].State()
			return state == engine.Broken || (state == engine.Held && p.Sometimes)
		}
	}
	return false
}

// defaultQuestion returns the model checker query about the scenario's own property.
func defaultQuestion(v *View) string {
	sys := v.World.System()
	for _, p := range sys.Properties() {
		switch {
		case p.ID != sys.Config().About:
		case p.Sometimes:
			return "can ‘" + p.Name + "’ be reached from here?"
		default:
			return "can ‘" + p.Name + "’ be violated from here?"
		}
	}
	return "can any invariant be violated from here?"
}

// drawWatches draws the watches on the last lines of the pane and returns the number of lines used.
func drawWatches(c *canvas.Canvas, v *View) int {
	w, h := c.Size()
	n := min(WatchesHeight(v, w), max(1, h-1))
	if len(v.Watches) == 0 || h < 1 {
		return 0
	}
	flowWatches(c.In(canvas.Rect{Y: h - n, W: w, H: n}), v, w)
	return n
}

// WatchesHeight returns the number of lines that the watches need at width w.
func WatchesHeight(v *View, w int) int {
	if len(v.Watches) == 0 {
		return 0
	}
	return flowWatches(nil, v, w)
}

// flowWatches draws the watches side by side, wrapping at width w, and returns the number of lines.
// With a nil canvas it only measures.
func flowWatches(c *canvas.Canvas, v *View, w int) int {
	x, y := 0, 0
	for i, it := range v.Watches {
		text := it.Text + " = " + it.Value
		if it.HasChanged {
			text += " *"
		}
		n := min(w, textwidth.Cells(text)+2)
		if x > 0 && x+2+n > w {
			x, y = 0, y+1
		} else if x > 0 {
			x += 2
		}
		if c != nil && v.drawOverflow(c, y, len(v.Watches)-i) {
			return y
		}
		if c != nil {
			drawWatch(c, x, y, &it)
		}
		x += n
	}
	return y + 1
}

func drawWatch(c *canvas.Canvas, x, y int, it *debugger.Watch) {
	x = c.Text(x, y, "= ", canvas.Select.Bold())
	x = c.Text(x, y, it.Text+" ", canvas.Frame)
	st := canvas.Plain
	if it.HasChanged {
		st = canvas.Fresh.Bold()
	}
	x = c.Text(x, y, "= "+it.Value, st)
	if it.HasChanged {
		c.Text(x, y, " *", st)
	}
}
