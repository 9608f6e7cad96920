package pane

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/diagram"
	"synod/ui/internal/picture/diagram/cells"
)

// This file adapts a View, with the user's selection, covers and node order, to ui/internal/picture/diagram, which
// lays out the picture.

// DrawGrid draws the state grid: the hosts, their values and the messages in flight.
func DrawGrid(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	if w < 8 || h < 1 || v.World == nil {
		return
	}
	plan, dropped := v.layOutScene(w, h)
	brush := cells.Brush{TargetOf: v.clickTarget, EmphasizesFocus: v.IsProjected, IsSelected: func(t *diagram.Placed) bool {
		return (t.InboxEntry != nil && t.InboxEntry.Next) ||
			(v.highlightsNode() && t.Node != "" && t.InboxEntry == nil && slices.Contains(plan.Scene.Rows[t.Row].Nodes, v.Node))
	}}
	brush.Draw(c, plan)
	if dropped > 0 {
		c.Text(1, h-1, moreText(dropped)+" ("+v.keyOf("zoom")+")", canvas.Select)
	}
	if text := v.hiddenFooterText(); text != "" && dropped == 0 {
		c.TextMax(1, min(plan.FooterY, h-1), w-1, text, canvas.Select.Bold())
	}
	if v.Travel != nil {
		v.Travel.recordPaths(c, plan)
	}
}

// highlightsNode reports whether the selected host is highlighted. On a projector it is only while
// the grid has the focus.
func (v *View) highlightsNode() bool { return !v.IsProjected || v.Focus == OnCluster }

// hiddenFooterText returns the placeholder for the decided values if they are hidden, and otherwise
// "".
func (v *View) hiddenFooterText() string {
	switch {
	case v.LocalView != nil:
		return fogObserver
	case v.isCovered(CoverObserver):
		return v.coverText(coverObserver)
	}
	return ""
}

// layOutScene lays out the picture in w by h cells. It drops rows that do not fit and returns their
// number.
func (v *View) layOutScene(w, h int) (p *diagram.Plan, dropped int) {
	on := v.sharedLayout().stageFor(w, h, v.IsProjected, v.SkippedRulers)
	if v.IsFrameless {
		on.stage.Density = max(on.stage.Density, diagram.Frameless)
	}
	if v.LocalView != nil || (v.Diff != nil && v.Diff.Other != nil) { // reserve no space for other steps of the run
		on.stage = diagram.SharedLayout{Density: on.stage.Density}
	}
	s := v.currentScene()
	for p = s.Place(on.ruler, w, h, on.stage); p.H > h-min(dropped, 1) && len(s.Rows) > 1; dropped++ {
		k, fewer := v.leastImportantRow(s), *s
		fewer.Rows = slices.Concat(s.Rows[:k], s.Rows[k+1:])
		s = &fewer
		p = s.Place(on.ruler, w, h-1, on.stage)
	}
	return p, dropped
}

// leastImportantRow returns the row to drop first: preferably one with nothing new, selected or
// next, and of those the last.
func (v *View) leastImportantRow(s *diagram.Scene) (at int) {
	least := 1 << 10
	for i := range s.Rows {
		x, n := &s.Rows[i], 0
		for k := range x.Inbox {
			if x.Inbox[k].Next {
				n += 8
			}
		}
		if slices.Contains(x.Nodes, v.Node) {
			n += 4
		}
		isNewValue := func(h diagram.Held) bool { return h.New }
		isNewWall := func(w diagram.Wall) bool { return w.New }
		if slices.ContainsFunc(x.Held, isNewValue) || slices.ContainsFunc(x.Walls, isNewWall) {
			n += 2
		}
		if x.InGrid {
			n++
		}
		if n <= least {
			at, least = i, n
		}
	}
	return at
}

// currentScene returns the scene for this view.
func (v *View) currentScene() *diagram.Scene {
	shown := &diagram.View{
		World:            v.World,
		Before:           v.Before,
		Axis:             v.sharedLayout().axis,
		HidesGlobalFacts: v.HidesOutcome || v.isCovered(CoverObserver),
	}
	shown.MentionedNodes, shown.MentionedColumns = v.Subject.Nodes, v.Subject.Columns
	if v.Order != nil {
		shown.Order = v.Nodes()
	}
	shown.HidesMessages = v.HidesMessages
	if v.Highlight != nil {
		shown.Focus = *v.Highlight
	} else if v.IsProjected {
		shown.Focus = v.visibleGist()
		if v.isCovered(CoverSentence) && v.Before != nil { // show the previous state, with a question mark on the actor
			shown.World, shown.Before, shown.Asked = v.Before, nil, narrate.Actor(v.World.System(), v.Point.Choice)
		}
	}
	switch {
	case v.Travel != nil && !v.Travel.Arrived:
		shown.Next = v.Travel.To.Choice
	case shown.Asked != "":
		shown.Next = v.Point.Choice
	case v.Row() != nil:
		shown.Next = v.Row().Choice
	}
	if shown.Next.Verb.OfMessage() { // a drop or duplication selects the same message as its delivery
		shown.Next.Verb, shown.Next.N = engine.DeliverMsg, 0
	}
	switch {
	case v.LocalView != nil:
		shown.LocalView = &diagram.LocalView{Node: v.LocalView.Node, Sight: v.LocalView.Sight}
	case v.Diff != nil:
		shown.Compared = v.Diff.Other
	}
	if v.Cache == nil || shown.MentionedNodes != nil || shown.MentionedColumns != nil {
		return diagram.Of(shown)
	}
	of := sceneKey{
		shown.World, shown.Before, shown.Compared, LocalView{}, shown.Next, shown.Focus,
		shown.HidesGlobalFacts, shown.HidesMessages, fmt.Sprint(shown.Order), shown.Asked,
	}
	if v.LocalView != nil {
		of.fog = *v.LocalView
	}
	if c := &v.Cache.scene; c.scene == nil || c.key != of {
		c.scene, c.key, c.measured = diagram.Of(shown), of, nil
	}
	return v.Cache.scene.scene
}

// sceneKey identifies a cached scene.
type sceneKey struct {
	world, before, beside *engine.World
	fog                   LocalView
	next                  engine.Choice
	point                 narrate.Gist
	covers, quiet         bool
	order                 string
	asked                 engine.NodeID
}

// clickTarget returns the click target of an element: the row that delivers its message, or else
// its node.
func (v *View) clickTarget(t *diagram.Placed) canvas.Target {
	if t.InboxEntry != nil && t.InboxEntry.Message != nil {
		if i := v.deliveryRow(t.InboxEntry.Message); i >= 0 {
			return RowTarget(i)
		}
	}
	if t.Node != "" {
		return NodeTarget(t.Node)
	}
	return nil
}

// runLayout holds the measurements that all pictures of a run share.
type runLayout struct {
	axis   *diagram.Axis
	script []*timeline.Point // the run that was measured
	stages []sizedStage
	last   *timeline.Point // the last point added to axis
}

// sizedStage is the ruler and stage of a run's pictures at one size.
type sizedStage struct {
	w, h  int
	far   bool
	size  int // index of the ruler, from the largest
	ruler *diagram.Ruler
	stage diagram.SharedLayout
}

// minHugeHeight is the height from which values can be drawn in large letters.
const minHugeHeight = 30

// maxPreplayedEntries is the length of the longest script that is played in advance to measure it.
const maxPreplayedEntries = 400

// sharedLayout returns the measurements of the run, extended by the current state. Without a Cache
// they are recomputed.
func (v *View) sharedLayout() *runLayout {
	k := &runLayout{}
	if v.Cache != nil {
		k = &v.Cache.layout
	}
	if k.axis == nil {
		if v.Point != nil {
			k.script = []*timeline.Point{v.Point}
		}
		if v.Source != nil && v.Timeline != nil && len(v.Source.Entries) <= maxPreplayedEntries {
			k.script = playToEnd(v.Source, v.Timeline.Start().World)
		}
		if v.Line != nil {
			k.script = v.Line
		}
		k.axis = diagram.Measure(k.script)
	}
	if k.last != v.Point || v.Point == nil {
		k.axis.Add(v.World)
		k.last = v.Point
	}
	return k
}

// playToEnd plays a script on a separate timeline and returns its run.
func playToEnd(s *script.Script, w *engine.World) []*timeline.Point {
	p := script.NewPlayer(s, w)
	for {
		if _, more := p.Next(); !more {
			return p.Timeline().Line()
		}
	}
}

// allScenes returns the scene of each step of the measured run.
func (rl *runLayout) allScenes() []*diagram.Scene {
	all := make([]*diagram.Scene, len(rl.script))
	for i, p := range rl.script {
		all[i] = diagram.Of(&diagram.View{World: p.State(), Axis: rl.axis})
	}
	return all
}

// NameValue returns the short display name of a value in this run.
func (v *View) NameValue(value string) string { return v.sharedLayout().axis.ShortName(value) }

// MeasuredLine returns the run from which the column widths are measured.
func (v *View) MeasuredLine() []*timeline.Point { return v.sharedLayout().script }

// MatchRulers makes two views use the same ruler when each is drawn in w by h cells.
func MatchRulers(v *[2]View, w, h int) {
	least := 0
	for i := range v {
		least = max(least, v[i].sharedLayout().stageFor(w, h, true, 0).size)
	}
	v[0].SkippedRulers, v[1].SkippedRulers = least, least
}

// stageFor returns the ruler and stage for pictures of w by h cells. For a projector (far) it picks
// the largest ruler that fits, skipping the first minSize.
func (rl *runLayout) stageFor(w, h int, far bool, minSize int) sizedStage {
	fits := func(s sizedStage) bool { return s.w == w && s.h == h && s.far == far && (s.size >= minSize || !far) }
	if i := slices.IndexFunc(rl.stages, fits); i >= 0 {
		return rl.stages[i]
	}
	all, high := rl.allScenes(), func(int) int { return h }
	rulers := []*diagram.Ruler{cells.Ruler}
	if far && len(all) > 0 {
		rulers = []*diagram.Ruler{cells.Huge, cells.Large, cells.Ruler}
	}
	var out sizedStage
	for size, r := range rulers {
		if (r == cells.Huge && h < minHugeHeight) || size < min(minSize, len(rulers)-1) {
			continue
		}
		out = sizedStage{w, h, far, size, r, diagram.ChooseSharedLayout(r, w, all, high)}
		if out.stage.Density == 0 && len(all) > 0 && all[0].Place(r, w, h, out.stage).FitsAllColumns() {
			break
		}
	}
	rl.stages = append(rl.stages, out)
	return out
}

// MinPictureHeight returns the minimum height of the current picture at width w.
func MinPictureHeight(v *View, w int) int {
	return v.currentScene().Height(cells.Ruler, w, diagram.Densest)
}
