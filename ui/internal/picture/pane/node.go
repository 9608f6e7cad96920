package pane

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

// DrawNode draws the details of the selected node: its fields, timers and pending operation, what a
// crash would lose, and the facts that it recorded.
func DrawNode(c *canvas.Canvas, v *View) {
	if v.World == nil || v.World.Node(v.Node) == nil {
		c.Text(0, 0, "No node is selected.", canvas.Muted)
		return
	}
	sys := v.World.System()
	n := sheet{c: c, v: v, p: v.World.Protocol(), palette: newPalette(sys), y: -scrollOffset(v, OnCluster)}
	a := v.describeNode(v.Node)
	n.drawFields(a)
	n.drawPending(a)
	n.drawCrashEffect(a)
	n.drawFacts(a)
	n.drawOverflowHint(v.keyForMore(OnCluster, "zoom"))
}

// sheet writes lines from top to bottom.
type sheet struct {
	c       *canvas.Canvas
	v       *View
	p       *engine.Protocol
	palette palette
	y       int
}

// nodeInfo is the data that the Node pane shows.
type nodeInfo struct {
	id     engine.NodeID
	host   engine.HostID
	role   *engine.Role
	up     bool
	fields []fieldInfo
}

// fieldInfo is a field of a node, formatted for display.
type fieldInfo struct {
	name, text string
	was        string // the text before the last step, if changed
	durable    bool
	changed    bool
}

const (
	durableMark  = "■" // durable
	volatileMark = "□" // volatile
)

// describeNode collects a node's fields and compares them with those before the last step.
func (v *View) describeNode(id engine.NodeID) *nodeInfo {
	sys := v.World.System()
	p := v.World.Protocol()
	m := &nodeInfo{id: id, host: sys.HostOf(id), role: sys.Role(id), up: v.World.Up(id)}
	touched := v.Step != nil && v.Before != nil && slices.Contains(v.Step.Changed(), id)
	var before []engine.Field
	if touched {
		before = p.Shown(v.Before.Node(id).Fields())
	}
	for _, f := range p.Shown(v.World.Node(id).Fields()) {
		one := fieldInfo{name: p.FieldName(f.ID), text: formatField(f), durable: f.Durable}
		if touched {
			one.was, one.changed = previousText(before, f)
		}
		m.fields = append(m.fields, one)
	}
	return m
}

func previousText(before []engine.Field, f engine.Field) (was string, changed bool) {
	for _, b := range before {
		if b.ID == f.ID {
			return narrate.DashIfEmpty(b.Text), b.Text != f.Text
		}
	}
	return "", true
}

// maxDots is the largest count that is drawn as dots.
const maxDots = 5

// formatField returns a field's text, or dots such as "●○" for a small count.
func formatField(f engine.Field) string {
	have, need := f.Count.Have, f.Count.Need
	if have < 0 || need < 1 || need > maxDots || have > need {
		return narrate.FormatValue(f)
	}
	return strings.Repeat("●", have) + strings.Repeat("○", need-have)
}

// storageMark returns the symbol that shows whether a field is durable or volatile.
func (f *fieldInfo) storageMark(a *nodeInfo) (string, canvas.Style) {
	switch {
	case f.durable:
		return durableMark, canvas.Plain
	case a.up:
		return volatileMark, canvas.Plain
	}
	return volatileMark, canvas.Muted
}

// scrollOffset returns the scroll position of pane f, which is 0 unless it has the focus.
func scrollOffset(v *View, f Focus) int {
	if v.Focus != f {
		return 0
	}
	return max(0, v.Scroll)
}

// addPadding leaves a blank line, unless the pane is small.
func (s *sheet) addPadding() {
	if _, h := s.c.Size(); h >= 10 {
		s.y++
	}
}

// writeWrapped writes a paragraph, indented to x.
func (s *sheet) writeWrapped(x int, text string, st canvas.Style) {
	w, _ := s.c.Size()
	for _, l := range textwidth.Wrap(text, w-x) {
		s.palette.drawText(s.c, x, s.y, w-x, l, st)
		s.y++
	}
}

// drawFields draws the fields as a table and marks those that the last step changed.
func (s *sheet) drawFields(a *nodeInfo) {
	w, _ := s.c.Size()
	if !a.up {
		s.c.Text(0, s.y, "▼ down", canvas.Danger.Bold())
		s.writeWrapped(7, s.describeLoss(a), canvas.Plain)
	}
	pad := 0
	for i := range a.fields {
		pad = max(pad, len(a.fields[i].name))
	}
	for i := range a.fields {
		f := &a.fields[i]
		mark, st := f.storageMark(a)
		s.c.Text(0, s.y, f.name, st)
		s.c.Text(pad+1, s.y, mark, st)
		s.drawFieldValue(f, pad+3, w, st)
	}
}

// drawFieldValue draws a field's value, wrapped, and its previous value if it changed.
func (s *sheet) drawFieldValue(f *fieldInfo, x, w int, st canvas.Style) {
	if f.changed {
		st = st.Bold()
	}
	text := f.text
	lines := textwidth.Wrap(text, w-x-2)
	for k, l := range lines {
		end := s.palette.drawLabel(s.c, x, s.y, w-x, l, st)
		if f.changed && k == len(lines)-1 {
			end = s.c.Text(end, s.y, " *", canvas.Fresh.Bold())
			s.drawOldValue(f, end, w)
		}
		s.y++
	}
}

// drawOldValue draws a field's previous value after column x, or on the next line.
func (s *sheet) drawOldValue(f *fieldInfo, x, w int) {
	text := "was " + f.was
	if f.was == "" {
		return
	}
	if x+3+textwidth.Cells(text) > w {
		s.y++
		x = max(0, w-textwidth.Cells(text)-3)
	}
	s.palette.drawLabel(s.c, x+3, s.y, w-x-3, text, canvas.Frame)
}

// describeLoss describes what the crash of a node that is down has erased.
func (s *sheet) describeLoss(a *nodeInfo) string {
	switch loss := s.v.World.Lost(a.host); loss {
	case engine.Volatile, "":
		if _, gone := a.countFields(); gone == 0 {
			return "The crash lost nothing: all state is on disk."
		}
		return "The crash lost the state in memory."
	default:
		for _, l := range a.role.Losses {
			if l.ID == loss && l.Help != "" {
				return l.Help
			}
		}
		return "The crash lost: " + loss
	}
}

// drawPending draws the node's timers, its pending operation and its clock.
func (s *sheet) drawPending(a *nodeInfo) {
	w := s.v.World
	_, h := s.c.Size()
	for _, t := range w.Timers(a.id) {
		text := "timer " + t.Name + ": may fire at any time"
		if t.At >= 0 {
			text = "timer " + t.Name + ": fires when its clock reads " + strconv.FormatInt(t.At, 10)
		}
		if help := a.role.Timer(t.Name).Help; help != "" && h >= 12 {
			text += " — " + help
		}
		s.writeWrapped(0, s.p.Named(text), canvas.Plain)
	}
	if op := w.History().Pending(a.id); op != nil {
		s.writeWrapped(0, s.p.Named(strings.TrimSpace("a client waits for "+op.Name+" "+strings.Join(op.Args, " "))), canvas.Plain)
	}
	if clock := w.Clock(a.host); a.role.Clock || clock != 0 {
		s.writeWrapped(0, "clock reads "+strconv.FormatInt(clock, 10), canvas.Plain)
	}
}

// countFields returns the numbers of durable and of volatile fields.
func (n *nodeInfo) countFields() (kept, gone int) {
	for i := range n.fields {
		if n.fields[i].durable {
			kept++
		} else {
			gone++
		}
	}
	return kept, gone
}

// drawCrashEffect describes what a crash of the node would lose.
func (s *sheet) drawCrashEffect(a *nodeInfo) {
	if !a.up || a.role.Client {
		return
	}
	kept, gone := a.countFields()
	s.addPadding()
	text := "a crash keeps ■ and loses □"
	switch {
	case gone == 0:
		text = "a crash loses nothing: all on disk ■"
	case kept == 0:
		text = "a crash loses everything: no disk"
	}
	s.writeWrapped(0, text, canvas.Frame)
	for _, l := range a.role.Losses {
		s.writeWrapped(0, "a crash that loses the "+l.ID+": "+l.Help, canvas.Frame)
	}
}

// drawFacts draws the facts that the node recorded, under the heading "observer". They are hidden
// in a local view.
func (s *sheet) drawFacts(a *nodeInfo) {
	if s.v.LocalView != nil {
		return
	}
	_, h := s.c.Size()
	for i, fact := range s.cachedFacts(a.id, min(maxNodeFacts, h+2-s.y)) {
		if i == 0 {
			s.addPadding()
			s.c.Text(0, s.y, "observer", canvas.Frame)
		}
		s.writeWrapped(observerIndent, fact, canvas.Plain)
		if s.y > h+1 {
			return
		}
	}
}

// maxNodeFacts bounds the facts listed for a node. It is more than can be scrolled to.
const maxNodeFacts = 400

// cachedFacts returns up to limit facts of a node as text, by kind and newest first.
func (s *sheet) cachedFacts(id engine.NodeID, limit int) []string {
	if c := s.v.Cache; c != nil && c.nodeFacts.at == s.v.Point && c.nodeFacts.held == s.v.HidesOutcome &&
		c.nodeFacts.node == id && c.nodeFacts.limit >= limit {
		return c.nodeFacts.facts
	}
	out := s.formatFacts(id, limit)
	if s.v.Cache != nil {
		s.v.Cache.nodeFacts = nodeFactCache{s.v.Point, s.v.HidesOutcome, id, limit, out}
	}
	return out
}

func (s *sheet) formatFacts(id engine.NodeID, limit int) (out []string) {
	all := s.v.observedWorld().Facts()
	for i := range s.p.Facts {
		for f := range all.Of(s.p.Facts[i].ID) {
			if f.Node != id {
				continue
			}
			mark := ""
			if s.v.isFresh(f) {
				mark = " *"
			}
			out = append(out, narrate.WithDisplayNamesIn(s.v.World, narrate.Fact(s.p, f))+mark)
			if len(out) >= limit {
				return out
			}
		}
	}
	return out
}

// isFresh reports whether the last step recorded fact f.
func (v *View) isFresh(f engine.Fact) bool { return v.Step != nil && slices.Contains(v.Step.Facts, f) }

// observerIndent is the x at which facts are listed.
const observerIndent = 9

// keyForMore returns the key that shows more of pane f: page down if it has the focus, else the key
// of action.
func (v *View) keyForMore(f Focus, action string) string {
	if v.Focus == f {
		action = "page down"
	}
	return v.keyOf(action)
}

// drawOverflowHint replaces the last line with a hint that names key, if the text did not fit.
func (s *sheet) drawOverflowHint(key string) {
	w, h := s.c.Size()
	if s.y <= h || h < 2 {
		return
	}
	s.c.HLine(0, h-1, w, " ", canvas.Plain)
	s.c.Text(0, h-1, "… more below · "+key, canvas.Select)
}
