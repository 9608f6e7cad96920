package compare

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/narrate"
	"synod/ui/internal/picture"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/picture/history"
	"synod/ui/internal/picture/network"
	"synod/ui/internal/picture/network/terminal"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/screen/part/runview"
	"synod/ui/internal/text/textwidth"
	"synod/ui/internal/widget/layout"
)

// updateView brings both sides up to date with the first run's view. It compares the runs again
// only if one has moved.
func (c *SideBySide) updateView() {
	r := c.host.Run()
	r.Refresh()
	if c.viewAt != r.View.Point {
		c.viewAt, c.view.ExtraSteps = r.View.Point, 0
		c.showBeat(c.second.Pairs.At(r.View.Point))
	}
	v, left, right := &c.view, &c.view.View[0], &c.view.View[1]
	apart := left.Diff
	*left = r.View
	left.Diff, right.Node, right.Covered = apart, left.Node, left.Covered
	right.Script = c.second.Narration(right.Point, r.Lesson.Answers)
	v.IsLocalView, v.Question, v.QuestionSide = c.inFog, c.currentQuestion(), 0
	if v.Question != nil && v.Question == r.Lesson.GuestQuestion() {
		v.QuestionSide = 1
	}
	for i := range v.View {
		side := &v.View[i]
		side.HidesMessages, side.IsProjected, side.Running, side.Moment, side.Highlight = true, true, false, nil, nil
		// An open question hides what would answer it, also in a run that takes the same steps.
		side.HidesOutcome = r.Lesson.HasOpenQuestion() && v.Question != nil && (i == v.QuestionSide || v.Moments == 0)
		if v.Question == nil && v.Contrast.Question != "" {
			side.Highlight = &v.Contrast.Answers[i].Gist
		}
	}
}

// placeSecond returns beat with the point at which the second run is shown, and sets the moment.
func (c *SideBySide) placeSecond(beat timeline.Beat) *timeline.Beat {
	p, moment := c.locateSecond()
	c.view.Moment, c.view.Moments = moment+1, len(c.second.Moments)
	switch {
	case c.pinned != nil:
		p, c.view.Moment, c.view.Moments = c.pinned.Right, c.pinned.Moment, c.pinned.Moments
	case moment < 0:
		c.view.Moments = 0
		if c.adapted != nil {
			beat = c.mirrorOnAdapted(beat.Left)
		}
		return &beat
	}
	beat.Right, beat.Still, beat.Missed = p, false, nil
	return &beat
}

// showBeat builds the second run's view for a pair of points, with their differences and the question
// that both are asked. Two scripts are asked only at their shared moments.
func (c *SideBySide) showBeat(beat *timeline.Beat) {
	v := &c.host.Run().View
	beat = c.placeSecond(*beat)
	p := beat.Right
	c.view.WaitingChoices, c.view.Beat = c.second.WaitingChoices(v.Point, p), *beat
	left, right := &c.view.View[0], &c.view.View[1]
	cache, still := right.Cache, right.ScrollState
	if cache == nil {
		cache, still = &pane.Cache{}, &pane.ScrollState{}
	}
	steps := c.second.Points
	if steps == nil { // it takes the same steps as the first
		steps = v.MeasuredLine()
	}
	steps = steps[:min(len(steps), maxMeasuredSteps)]
	*right = pane.View{Title: c.view.Title[1], World: p.State(), Point: p, Order: v.Order, Keys: v.Keys,
		Cache: cache, ScrollState: still, Speed: v.Speed, Line: steps}
	if !beat.Still || c.view.ExtraSteps > 0 {
		right.Step = p.Explain()
		if right.Step != nil {
			right.Before = right.Step.From
		}
	}
	var diff timeline.Difference
	isSame := beat.First == nil && c.view.Moments == 0 && c.pinned == nil && c.view.ExtraSteps == 0
	if !isSame { // comparing two states takes long late in a run
		diff = timeline.Differ(v.Point, p)
	}
	left.Diff, right.Diff = &pane.Diff{Difference: diff}, &pane.Diff{Difference: diff, Side: 1}
	if c.view.Moments == 0 && !diff.None() { // the same machines, so their values can be compared
		left.Diff.Other, right.Diff.Other = p.State(), v.World
	}
	switch {
	case c.pinned != nil:
		c.view.Contrast, c.view.WaitingChoices = c.pinned.Contrast, [2]string{}
	case (c.view.Moments == 0 && !isSame) || (c.isAtMoment() && !c.currentPause().narrating):
		c.view.Contrast = c.contrast(p)
	default:
		c.view.Contrast = narrate.AnswerPair{}
	}
}

// contrast returns what the first run at its cursor and the second at p answer differently.
func (c *SideBySide) contrast(p *timeline.Point) narrate.AnswerPair {
	if c.view.View[1].Cache == nil {
		c.updateView()
	}
	first := &c.host.Run().View
	return c.second.Compare(first.Point, p, [2]func(string) string{first.NameValue, c.view.View[1].NameValue})
}

// ArrangePresenter gives all rows to the two runs.
func (c *SideBySide) ArrangePresenter(f *runview.Frame, rows int) {
	f.Layout.Main = canvas.Rect{W: f.W, H: rows}
}

// DrawPresenter draws only the two runs.
func (c *SideBySide) DrawPresenter(f *runview.Frame) {
	c.updateView()
	c.drawRuns(f)
}

// ArrangePanes places the two runs and, in a large window, the timeline and the choices of the first.
func (c *SideBySide) ArrangePanes(f *runview.Frame) {
	l := f.Layout
	rows := l.BodyRows()
	if l.Boxed && !c.inFog && !f.Zoomed { // both would show what the node cannot know
		side := max(42, min(66, f.W*35/100))
		height := 5 + min(2, max(0, (f.H-40)/8)) // a tall window shows more branches
		rows -= height
		l.Timeline = canvas.Rect{Y: 1 + rows, W: f.W - side, H: height}
		l.Choices = canvas.Rect{X: f.W - side, Y: 1 + rows, W: side, H: height}
	}
	l.Main = canvas.Rect{Y: 1, W: f.W, H: rows}
}

// DrawPanes draws the two runs, and the first run's next steps and timeline if ArrangePanes has made room for them.
func (c *SideBySide) DrawPanes(f *runview.Frame) {
	c.updateView()
	l, v := f.Layout, f.View
	f.DrawPane(l.Choices, pane.NextTitle(v)+" in this run", v.Focus == pane.OnNext, pane.DrawNextSteps)
	f.DrawPane(l.Timeline, "Timeline", v.Focus == pane.OnTimeline, pane.DrawTimeline)
	c.drawRuns(f)
}

// A network needs about minRunWidth columns for its labels, which matters more than its height. Only
// a low window has two narrower ones side by side.
const (
	minRunWidth, minLowRunWidth = 70, 50
	minStackedHeight            = 20
)

// drawRuns draws the two compared runs in the main area of the screen. Usually each run gets a title, a text and a
// picture of its state at the cursor. Zooming replaces them with a list of all differences, unless a question is open.
func (c *SideBySide) drawRuns(f *runview.Frame) {
	area := f.Layout.Main
	c.secondPicture = canvas.Rect{} // for mouse clicks; set again if that picture is drawn
	if f.Zoomed && c.view.Question == nil {
		c.drawAllDifferences(f, area)
		return
	}

	switch kind := c.choosePictures(f, area); {
	case f.IsSummarySlide() && (kind == histories || c.endings != nil):
		// The author's text explains the difference, so the steps need no description.
		c.drawTitledPictures(f, area, kind)
	case c.shouldDrawOutcome(f, kind):
		// The steps have run out while a request is still pending, so show how both runs would end.
		c.currentOutcome().DrawPanes(f)
	default:
		c.drawRunsAtCursor(f, area, kind)
	}
}

// drawAllDifferences lists how the runs differ. The list normally begins with the step at which they diverged. On a
// projector, or if the list will be cut off, the present differences go first because they matter more.
func (c *SideBySide) drawAllDifferences(f *runview.Frame, r canvas.Rect) {
	const padding = 2
	overflows := func() bool { return pane.DifferencesHeight(&c.view, r.W-padding) > r.H }

	if c.host.IsPresenting() || overflows() {
		pane.DrawProjectorDifferences(f.Padded(r), &c.view) // puts the diverging step last
	} else {
		pane.DrawDifferences(f.Padded(r), &c.view)
	}
}

// drawRunsAtCursor draws the text of the current step in r, and the pictures of both runs in the remaining space.
func (c *SideBySide) drawRunsAtCursor(f *runview.Frame, r canvas.Rect, kind pictureKind) {
	titles, pictures := c.drawStepText(f, r, kind)

	// Until the runs differ, only the first is shown. A list of differences would be empty, so draw its network.
	showsOneRun := pictures[1].H == 0
	if kind == differences && showsOneRun {
		kind = networks
	}

	c.drawPictures(f, kind, titles, pictures)
	c.secondPicture = pictures[1] // for mouse clicks
}

// drawStepText draws the text of the current step in r. It returns the space left for each run's title and picture,
// in window coordinates.
func (c *SideBySide) drawStepText(f *runview.Frame, r canvas.Rect, kind pictureKind) (titles, pictures [2]canvas.Rect) {
	view := c.viewFor(f, kind)
	clickable := f.Canvas.In(r).WithTarget(runview.NarrationTarget{})
	titles, pictures = view.DrawText(clickable, fitsSideBySide(kind, r))

	for i := range pictures { // DrawText counts rows from the top of r
		titles[i].Y += r.Y
		pictures[i].Y += r.Y
	}
	return titles, pictures
}

// drawPictures draws the title and the picture of each run in the given rectangles. It skips a run whose title
// has no room.
func (c *SideBySide) drawPictures(f *runview.Frame, kind pictureKind, titles, pictures [2]canvas.Rect) {
	showsWholeState := !c.inFog // and not one node's local view
	switch {
	case kind == stateGrids && showsWholeState:
		c.matchGridScales(pictures[0])
	case kind == differences:
		c.drawDifferenceLists(f, pictures) // drawRun then adds only the titles
	}

	for i := range pictures {
		if titles[i].H > 0 {
			c.drawRun(f, i, kind, titles[i], pictures[i])
		}
	}
}

// matchGridScales gives the state grids of both runs the same scale. area is the space for one grid.
func (c *SideBySide) matchGridScales(area canvas.Rect) {
	const padding = 2
	pane.MatchRulers(&c.view.View, area.W-padding, area.H)
}

// drawDifferenceLists lists the parts of the state that differ between the runs, with each run's values in its own
// area. Both lists are drawn at once, so that their rows line up.
func (c *SideBySide) drawDifferenceLists(f *runview.Frame, areas [2]canvas.Rect) {
	first, second := &c.view.View[0], &c.view.View[1]
	rows := listDiffering(&first.Diff.Difference, [2]*engine.World{first.World, second.World})

	sides := [2]*canvas.Canvas{f.Padded(areas[0]), f.Padded(areas[1])}
	zoomKey := f.Expand("{zoom}") // offered if not all rows fit
	drawDiffering(sides, rows, zoomKey)
}

// viewFor returns a copy of the comparison's view that reserves enough rows for the given kind of picture. For
// histories, it also orders the two runs and removes redundant text.
func (c *SideBySide) viewFor(f *runview.Frame, kind pictureKind) pane.ComparisonView {
	view := c.view
	switch kind {
	case differences:
		view.PictureRows = minDifferingRows

	case histories:
		// The run with fewer disabled rules and risky settings goes on the left.
		view.Mirrored = countFlaws(f.Run.Timeline.Start().World) > countFlaws(c.secondStart())

		const verdictRows = 2
		view.PictureRows = layout.MinHistoryRows + verdictRows

		if c.historiesShowDifference(f) {
			var noQuestion narrate.AnswerPair
			view.Contrast = noQuestion // a question such as "Is pear decided?" would repeat the histories' verdicts
		}
	}
	return view
}

// historiesShowDifference reports whether the two history charts make the difference between the runs plain without
// further text. They do if the runs take the same steps, so that the charts can be compared directly, or if one
// chart shows a violation.
func (c *SideBySide) historiesShowDifference(f *runview.Frame) bool {
	syncPoints := c.view.Moments // only runs with different steps need points at which to line up
	takeSameSteps := syncPoints == 0
	return takeSameSteps || c.showsViolation(f)
}

// fitsSideBySide reports whether two pictures should share the width of r, and not its height.
func fitsSideBySide(kind pictureKind, r canvas.Rect) bool {
	half := r.W / 2
	switch kind {
	case networks:
		isTooLowToStack := r.H < minStackedHeight
		return half >= minRunWidth || (isTooLowToStack && half >= minLowRunWidth)
	case stateGrids:
		return half >= minLowRunWidth
	}
	return true
}

// shouldDrawOutcome reports whether to draw the outcome page, which shows how both runs would end, in place of
// their pictures at the cursor. kind is the kind of picture that the page would replace.
func (c *SideBySide) shouldDrawOutcome(f *runview.Frame, kind pictureKind) bool {
	if !c.hasReachedOutcome() {
		return false
	}
	if f.IsSummarySlide() { // the slide has a conclusion of its own
		return false
	}

	// History charts are the default picture for runs that have them. Any other kind is then the user's explicit
	// choice, which the page must not override.
	hasUserChosenPicture := kind != histories && c.HasHistories()
	return !hasUserChosenPicture
}

// drawTitledPictures draws the pictures of both runs side by side in r, each under its run's name.
func (c *SideBySide) drawTitledPictures(f *runview.Frame, r canvas.Rect, kind pictureKind) {
	const gap, titleRows = 2, 1
	width := r.W/2 - gap/2
	leftEdges := [2]int{r.X, r.X + r.W - width}

	var titles, pictures [2]canvas.Rect
	for side, i := range c.leftToRight() {
		titles[i] = canvas.Rect{X: leftEdges[side], Y: r.Y, W: width, H: titleRows}
		pictures[i] = canvas.Rect{X: leftEdges[side], Y: r.Y + titleRows, W: width, H: r.H - titleRows}
	}
	if whole := c.chooseWholeEnding(f, kind, pictures[0], r.W); whole >= 0 {
		c.drawWholeEnding(f, whole, titles, pictures, r)
		return
	}
	if c.endings != nil {
		pictures = c.drawEndingNotes(f, pictures, c.endings.runs)
	}

	c.drawPictures(f, kind, titles, pictures)
	c.secondPicture = pictures[1] // for mouse clicks
}

// pictureKind is how a comparison draws its runs.
type pictureKind uint8

const (
	networks pictureKind = iota
	stateGrids
	histories
	differences // only the fields, responses and messages that differ
)

// HasHistories reports whether both runs have the same kind of history, and may show it.
func (c *SideBySide) HasHistories() bool {
	own := c.host.Run().Histories()
	return own != nil && c.validAt == nil && slices.Equal(own, history.Names(c.secondStart().System()))
}

func (c *SideBySide) secondStart() *engine.World {
	if c.second.Points != nil {
		return c.second.Points[0].State()
	}
	return c.second.Pairs.At(c.host.Run().Timeline.Start()).Right.State()
}

// countFlaws returns the number of rules that are off in a start state, and of its settings that are a risk.
func countFlaws(start *engine.World) int {
	isSafe := func(s engine.Status) bool { return !s.Risk }
	return len(start.System().Config().Off) + len(slices.DeleteFunc(start.Status(), isSafe))
}

// choosePictures returns the pictures for the area r. Two runs of the same nodes whose networks do not fit
// side by side show what differs.
func (c *SideBySide) choosePictures(f *runview.Frame, r canvas.Rect) pictureKind {
	left, right := c.view.View[0].World.System(), c.view.View[1].World.System()
	hasSameNodes := left.Protocol().Name == right.Protocol().Name && slices.Equal(left.NodeNames(), right.NodeNames())
	switch kind := picture.Choose(f.Grid, c.view.View[0].Point, c.view.View[1].Point); {
	case kind == picture.History && c.HasHistories():
		return histories
	case kind == picture.StateGrid:
		return stateGrids
	case c.endings != nil: // a list of fields makes a poor last slide
		return networks
	case hasSameNodes && c.validAt == nil && !c.HasHistories() && r.W/2 < minRunWidth &&
		c.view.Question == nil && c.view.View[0].Covered == 0:
		return differences
	}
	return networks
}

// historyView returns what the history of run i shows. Once the runs differ, only that is coloured.
func (c *SideBySide) historyView(f *runview.Frame, i int) history.View {
	name := f.History
	if name == "" && c.endings != nil {
		name = c.endings.history
	}

	view := f.Run.HistoryView(&c.view.View[i], name)
	view.HasOpenQuestion = c.view.Question != nil
	view.Independent = c.endings != nil
	if c.view.Beat.First != nil || c.view.Moments > 0 {
		view.Compared = f.Run.HistoryView(&c.view.View[1-i], f.History).At
	}
	return view
}

func (c *SideBySide) showsViolation(f *runview.Frame) bool {
	return f.Run.HistoryPicture(c.historyView(f, 0)).IsViolation() || f.Run.HistoryPicture(c.historyView(f, 1)).IsViolation()
}

// minRingHeight is the height below which a ring has room only for the messages of the last step.
const minRingHeight = 11

// drawRun draws the picture of run i, and its title on a rule with its standing condition.
func (c *SideBySide) drawRun(f *runview.Frame, i int, kind pictureKind, title, picture canvas.Rect) {
	v, rule := c.view.View[i], f.Canvas.In(title)
	if c.inFog {
		v.LocalView = &pane.LocalView{Node: v.Node}
	}
	if c.inFog || c.host.IsPresenting() { // a mark on the next step would look like a difference
		v.Rows = nil
	}
	name := c.fitTitle(i, title.W-4)
	if f.RunNames != nil {
		name = f.RunNames[i]
	}

	// A title is shortened rather than hide that a rule is off, which the protocol itself would be blamed for.
	room := title.W - 2
	if kind == networks && !strings.Contains(name, narrate.DescribeAlterations(v.World.System())) {
		room -= len(" 10 rules off ") + 3
	}
	end := drawRule(f, title, name, room)
	switch kind {
	case stateGrids:
		pane.DrawGrid(f.Padded(picture), &v)
	case histories:
		f.Run.DrawHistory(f.Canvas.In(picture), c.historyView(f, i), "")
	}
	if kind != networks {
		return
	}
	net, view := c.networkOf(i), c.networkView(f, &v)
	view.FreshOnly = v.HasRing() && picture.H < minRingHeight && v.Rows == nil && view.Time == nil
	terminal.Draw(f.Canvas.In(picture), terminal.Layout(f.Canvas, net, *view, picture.W, picture.H))

	status := net.Status
	if c.endings != nil { // both have the same rules, and the audience has switched none off
		status = net.StatusForExport
	}
	runview.DrawCondition(rule.In(canvas.Rect{X: end, W: title.W - end, H: 1}), status(view))
}

// drawRule draws a rule across r with a name in at most room cells, and returns where the name ends.
func drawRule(f *runview.Frame, r canvas.Rect, name string, room int) (end int) {
	rule := f.Canvas.In(r)
	rule.HLine(0, 0, r.W, "━", canvas.Plain)
	return rule.TextMax(1, 0, room, " "+name+" ", canvas.Plain.Bold())
}

// networkView returns what the network of a run shows. Two endings differ in nearly everything, so they mark no difference.
func (c *SideBySide) networkView(f *runview.Frame, v *pane.View) *network.View {
	view := f.Run.NetworkView(v)
	if c.endings != nil {
		view.Compared = nil
	}
	return view
}

// fitTitle returns the title of run i. If that is wider than w, the run is named after its settings.
func (c *SideBySide) fitTitle(i, w int) string {
	view := c.view
	if textwidth.Cells(view.SideTitle(i)) > w && (c.second.Points == nil || c.adapted != nil) && c.validAt == nil {
		view.Title = [2]string{cmp.Or(narrate.DescribeAlterations(view.View[0].World.System()), view.Title[0]),
			cmp.Or(c.second.Selector, view.Title[1])}
	}
	return view.SideTitle(i)
}

func (c *SideBySide) networkOf(i int) *network.Network {
	if i == 0 {
		return c.host.Run().Network()
	}
	if c.secondNetwork == nil {
		c.secondNetwork = c.host.Run().MeasureBeside(c.second)
	}
	return c.secondNetwork
}

// maxMeasuredSteps bounds the steps of the second run whose pictures are measured in advance.
const maxMeasuredSteps = 400
