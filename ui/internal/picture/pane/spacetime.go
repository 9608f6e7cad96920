package pane

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/cells"
	"synod/ui/internal/picture/emphasis"
)

// DrawSequence draws the current line of the run as a sequence diagram, with a lane per host and a row
// per step. A message is drawn where it is received, labelled with the step that sent it. The
// selected choice is previewed after the cursor, and the messages in flight are listed below.
// View.Scroll moves the diagram by steps.
func DrawSequence(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	s := newSequenceView(v)
	foot := s.buildFooter(w, max(1, h/4))
	room := h - foot.height
	if v.SequenceOptions.Zoom == 0 {
		s.drawDetailed(c.In(canvas.Rect{W: w, H: max(1, room)}))
	} else {
		drawLegendLine(c, 1, room-1, s.drawZoomedOut(c.In(canvas.Rect{W: w, H: max(1, room-1)})))
	}
	foot.draw(c, &s.hues, room)
}

// sequenceView holds the working state of DrawSequence.
type sequenceView struct {
	v       *View
	sys     *engine.System
	hues    palette
	line    []*timeline.Point
	shift   int // scroll offset in steps
	cone    *causalCone
	diagram cells.Diagram
}

func newSequenceView(v *View) *sequenceView {
	s := &sequenceView{v: v, sys: v.World.System(), hues: newPalette(v.World.System()), line: v.Timeline.Line()}
	if v.Focus != OnCluster { // there, the offset is that of a node's state
		s.shift = v.Scroll
	}
	s.diagram = cells.Diagram{
		Sequence:     diagram.NewSequence(v.World, v.Nodes()),
		IsHorizontal: v.SequenceOptions.IsHorizontal,
		Digits:       len(strconv.Itoa(len(s.line))),
		CurrentStep:  v.Point.Step,
		Look:         s.momentLook,
		Lane:         s.laneLook,
		Write:        s.hues.drawText,
	}
	if v.SequenceOptions.Causes || v.SequenceOptions.Clocks {
		s.cone = s.newCone()
	}
	return s
}

// selectedStep returns the cursor's step plus the scroll offset.
func (s *sequenceView) selectedStep() int {
	return max(0, min(s.v.Point.Step+s.shift, len(s.line)-1))
}

// drawDetailed draws the labelled diagram for as many steps around the selected one as fit.
func (s *sequenceView) drawDetailed(c *canvas.Canvas) {
	if row := s.v.Row(); row != nil {
		next := s.takeMoment(s.v.World, row.Choice)
		s.diagram.Next = &next
		if s.v.isAnimating(row.Choice) {
			s.diagram.OnNextArrow = s.v.recordWay
		}
	}
	room, made := s.diagram.SetCanvas(c), map[int]diagram.Moment{}
	moment := func(i int) *diagram.Moment {
		m, known := made[i]
		if !known {
			m = s.momentAt(i)
			made[i] = m
		}
		return &m
	}
	long := func(i int) (n int) {
		if i > 0 {
			n = s.diagram.MomentLength(moment(i))
		}
		if i == s.diagram.CurrentStep {
			n += s.diagram.CursorLength()
		}
		return n
	}
	first, over := scrollWindow(len(s.line), s.selectedStep(), room, long)
	if over > 0 && first < s.selectedStep() { // no partial steps
		first++
	}
	first = max(1, first)
	worlds := []*engine.World{s.line[first-1].State()}
	for i := first; i < len(s.line) && room > 0; i++ {
		s.diagram.Moments = append(s.diagram.Moments, *moment(i))
		worlds = append(worlds, s.line[i].State())
		room -= long(i)
	}
	s.diagram.AddBars(worlds)
	s.diagram.Draw()
}

// momentAt returns step i with the outcomes that may be shown.
func (s *sequenceView) momentAt(i int) diagram.Moment {
	p := s.line[i]
	m, t := s.takeMoment(p.Parent.State(), p.Choice), s.v.visibleStepText(p)
	m.Step, m.Point = i, p
	m.MarkRefusal(t.refusal)
	if s.showsClock(i) {
		m.Text = s.cone.formatClock(s, i)
	}
	for _, e := range t.events {
		if e.style.Role() == canvas.Danger && s.diagram.IsHorizontal { // only the name; the reason is shown elsewhere
			e.text, _, _ = strings.Cut(e.text, ": ")
		}
		n := s.diagram.Note(e.glyph, e.text, e.node)
		n.Good, n.Bad = e.style.Role() == canvas.Good, e.style.Role() == canvas.Danger
		m.Notes = append(m.Notes, n)
	}
	return m
}

// takeMoment returns the moment of a choice in a state, with its message named by View.Label.
func (s *sequenceView) takeMoment(before *engine.World, c engine.Choice) diagram.Moment {
	m := s.diagram.NewMoment(before, c)
	if label, _ := s.v.messageLabel(before, c); label != "" && m.Arrow != nil {
		m.Text = label
	}
	return m
}

// showsClock reports whether step i is labelled with its vector clock.
func (s *sequenceView) showsClock(i int) bool {
	return s.v.SequenceOptions.Clocks && s.cone.Event(i).Host >= 0
}

// momentLook returns the style of a step: dimmed after the cursor, highlighted if selected.
func (s *sequenceView) momentLook(m *diagram.Moment) cells.Look {
	if m == s.diagram.Next {
		return cells.Look{Ink: canvas.Muted, Target: RowTarget(s.v.Selected)}
	}
	l := cells.Look{Name: canvas.Frame, Target: PointTarget{s.line[m.Step]}, LabelsReceiver: s.showsClock(m.Step)}
	if m.Step > s.diagram.CurrentStep {
		l.Ink = canvas.Muted
	}
	if s.cone != nil {
		l.Mark, l.Ink = s.cone.styleOf(m.Step)
	}
	if m.Step == s.diagram.CurrentStep {
		l.Name = canvas.Select.Bold()
	}
	if m.Step == s.selectedStep() && (s.shift != 0 || s.cone != nil) {
		l.Name, l.Lead = emphasis.Fill(canvas.Select), ">"
	}
	return l
}

// laneLook returns the style of a lane's name.
func (s *sequenceView) laneLook(l *diagram.Lifeline) cells.Look {
	look := cells.Look{Name: canvas.Hue(l.Hue - 1).Bold(), Target: NodeTarget(l.Nodes[0])}
	if slices.Contains(l.Nodes, s.v.Node) && !s.diagram.Terse {
		look.Name = look.Name.Underline()
	}
	return look
}

// zoomSteps is the number of steps per mark at each zoom level, from 1.
var zoomSteps = [...]int{1, 10, 100}

// MaxZoom is the largest value of SequenceOptions.Zoom.
const MaxZoom = len(zoomSteps)

// StepsPerMark returns the number of steps that one mark of the diagram represents.
func (s SequenceOptions) StepsPerMark() int {
	if s.Zoom == 0 {
		return 1
	}
	return zoomSteps[min(s.Zoom, MaxZoom)-1]
}

// drawZoomedOut draws the diagram with a symbol for each step or group of steps, and returns the
// symbols for the legend.
func (s *sequenceView) drawZoomedOut(c *canvas.Canvas) []mark {
	per := s.v.SequenceOptions.StepsPerMark()
	s.diagram.Cell = 1
	if s.diagram.IsHorizontal && per == 1 {
		s.diagram.Cell = 2
	}
	n := max(1, s.diagram.SetCanvas(c)/s.diagram.Cell)
	first := max(0, min(s.selectedStep()/per-n*2/3, (len(s.line)-1)/per+1-n)) * per
	marks := s.v.stepMarks(s.line)
	stateAt := func(step int) *engine.World {
		if marks[step].world != nil {
			return marks[step].world
		}
		return s.line[step].State()
	}
	worlds := []*engine.World{stateAt(max(0, first-1))}
	for i := first; i < len(s.line) && len(s.diagram.Moments) < n; i += per {
		last, m := min(i+per, len(s.line))-1, diagram.Moment{Step: i}
		switch {
		case per == 1 && i > 0:
			m = s.momentAt(i)
		case i <= s.diagram.CurrentStep && s.diagram.CurrentStep <= last:
			m.Step = s.diagram.CurrentStep
		case i <= s.selectedStep() && s.selectedStep() <= last:
			m.Step = s.selectedStep()
		}
		s.diagram.Moments = append(s.diagram.Moments, m)
		worlds = append(worlds, stateAt(last))
	}
	s.diagram.AddBars(worlds)
	g := s.pickMarks(first, per)
	s.diagram.Mark = g.markAt
	s.diagram.Draw()
	return g.sortedMarks()
}

// SequenceOptions holds the options of the sequence (space-time) diagram.
type SequenceOptions struct {
	Causes       bool // show each step's happens-before relation to the selected one
	Clocks       bool // show vector clocks instead of message labels
	IsHorizontal bool // time runs right instead of down
	Zoom         int  // 0 shows labels; up to MaxZoom, higher values show more steps
}

// SequenceTitle returns the title of the sequence diagram, which names its options.
func SequenceTitle(s SequenceOptions) string {
	text := "Sequence · time runs down"
	if s.IsHorizontal {
		text = "Sequence · time runs right"
	}
	switch {
	case s.Zoom > 0:
		text += " · " + prose.Count(s.StepsPerMark(), "step", "steps") + " a mark"
	case !s.Clocks && !s.Causes:
		text += " · (n) = the step that sent it"
	}
	switch {
	case s.Clocks:
		text += " · vector clocks"
	case s.Causes:
		text += " · causes"
	}
	return text
}

// causality returns the happens-before relation of the current line of the run.
func (v *View) causality() *timeline.Causes {
	c := &timeline.Causes{}
	if v.Cache != nil {
		c = &v.Cache.causes
	}
	c.Follow(v.Timeline.Line())
	return c
}

// zoomedMarks holds, for each host and moment of a zoomed-out diagram, its most important step.
type zoomedMarks struct {
	view *sequenceView
	legend
	byHost map[engine.HostID][]*stepMark // by moment
}

// pickMarks picks the marks for the steps from first on, with per steps in each moment.
func (s *sequenceView) pickMarks(first, per int) *zoomedMarks {
	g := &zoomedMarks{view: s, byHost: map[engine.HostID][]*stepMark{}}
	line := s.v.stepMarks(s.line)
	for i := max(1, first); i < min(len(line), first+per*len(s.diagram.Moments)); i++ {
		n, host := &line[i], line[i].host
		if host == "" && n.p == s.v.Point { // the cursor must be visible even if its step has no host
			host = s.sys.HostOf(s.diagram.Lanes[0].Nodes[0])
		}
		if host == "" || s.v.hidesStep(n.p) {
			continue
		}
		k := (i - first) / per
		if g.byHost[host] == nil {
			g.byHost[host] = make([]*stepMark, len(s.diagram.Moments))
		}
		if at := &g.byHost[host][k]; *at == nil || s.importance(n) > s.importance(*at) {
			*at = n
		}
	}
	for k := range s.diagram.Moments {
		for i, l := range s.diagram.Lanes {
			if all := g.byHost[s.sys.HostOf(l.Nodes[0])]; per > 1 && all != nil && all[k] != nil {
				s.diagram.Moments[k].Dots = append(s.diagram.Moments[k].Dots, diagram.Dot{Lane: i})
			}
		}
	}
	return g
}

// importance ranks the mark of a step. Where several steps share a place in the diagram, the highest is shown.
func (s *sequenceView) importance(step *stepMark) int {
	const (
		ordinaryStep = iota
		lostMessage
		otherEvent // such as a crash or a restart
		milestone
		violation
		currentStep
	)

	isAtCursor := step.p == s.v.Point
	switch {
	case isAtCursor:
		return currentStep
	case step.mark == violationMark:
		return violation
	case step.mark.isMilestone():
		return milestone
	case step.mark == lostMark:
		return lostMessage
	case step.mark == plainMark:
		return ordinaryStep
	}
	return otherEvent
}

// markAt returns the mark of lane l in a moment, if it has one.
func (z *zoomedMarks) markAt(moment int, l *diagram.Lifeline) (cells.Look, bool) {
	all := z.byHost[z.view.sys.HostOf(l.Nodes[0])]
	if all == nil || all[moment] == nil {
		return cells.Look{}, false
	}
	n := all[moment]
	m := n.mark
	switch {
	case n.p == z.view.v.Point:
		m = hereMark
	case z.view.v.isAnimationTarget(n.p):
		m = plainMark
	}
	z.useMark(m)
	st := m.style
	if st == canvas.Plain {
		st, _ = z.view.hues.mentionedStyle(n.p.Choice.Key)
	}
	switch {
	case z.view.cone != nil:
		_, st = z.view.cone.styleOf(n.p.Step)
	case n.p.Step > z.view.diagram.CurrentStep:
		st = canvas.Muted
	}
	return cells.Look{Mark: m.glyph, Ink: st, Target: PointTarget{n.p}}, true
}
