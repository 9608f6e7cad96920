package pane

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine/timeline"
	"synod/internal/prose"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/moments"
	"synod/ui/internal/picture/canvas"
)

// DrawBranches draws the branches as a tree: where each forks, with which choice, its length and its
// outcome.
func DrawBranches(c *canvas.Canvas, v *View) {
	w, h := c.Size()
	branches := ListBranches(v.Timeline)
	selected := max(0, slices.Index(branches, v.Branch))

	linesOf := branchRenderer(v, w)
	heightOf := func(i int) int { return len(linesOf(branches[i])) }
	first, scrolledOff := scrollWindow(len(branches), selected, h, heightOf)

	colors := newPalette(v.World.System())
	y := -scrolledOff
	for i := first; i < len(branches) && y < h; i++ {
		clickable := c.WithTarget(PointTarget{branches[i].Tip()})
		for _, l := range linesOf(branches[i]) {
			if y >= 0 && y < h {
				clickable.Blank(canvas.Rect{Y: y, W: w, H: 1})
				l.draw(clickable, &colors, y)
			}
			y++
		}
	}

	hidden := len(branches) - countWhollyVisible(len(branches), first, scrolledOff, h, heightOf)
	if hidden > 0 && h > 1 {
		scrollKeys := v.keyOf("select above") + " " + v.keyOf("select")
		drawRightAligned(c, h-1, " … "+prose.Count(hidden, "more branch", "more branches")+" · "+scrollKeys, canvas.Select)
	}
}

// branchRenderer returns a function that renders a branch at width w, with its status at the end of the first line.
// The outline, which knows each status, is fetched only once for all branches.
func branchRenderer(v *View, w int) func(*timeline.Branch) []line {
	var outline moments.Outline
	if v.Outline != nil {
		outline = v.Outline()
	}

	rendered := map[*timeline.Branch][]line{} // a branch is measured several times before it is drawn
	return func(b *timeline.Branch) []line {
		if lines, found := rendered[b]; found {
			return lines
		}

		name := b.Name
		if outline.NameEnding != nil {
			name = cmp.Or(outline.NameEnding(b.Tip()), name)
		}

		lines := branchLines(v, b, name, w)
		if outline.StatusOf != nil && outline.StatusOf(b) != "" {
			lines[0].text += " · " + outline.StatusOf(b)
		}
		rendered[b] = lines
		return lines
	}
}

// countWhollyVisible returns how many of n blocks have all their lines in a window of h lines. The window starts
// in block first, of which scrolledOff lines are above it.
func countWhollyVisible(n, first, scrolledOff, h int, heightOf func(block int) int) (visible int) {
	y := -scrolledOff
	for i := first; i < n && y+heightOf(i) <= h; i++ {
		y += heightOf(i)
		visible++
	}

	if scrolledOff > 0 {
		visible-- // the first block lacks its top
	}
	return visible
}

// ListBranches returns the branches in depth-first order, each after its parent.
func ListBranches(t *timeline.Timeline) []*timeline.Branch {
	var out []*timeline.Branch
	var below func(b *timeline.Branch)
	below = func(b *timeline.Branch) {
		out = append(out, b)
		for _, o := range t.Branches() {
			if o.Fork != nil && o.Fork.Branch == b {
				below(o)
			}
		}
	}
	below(t.Start().Branch)
	return out
}

// branchLines returns the entry of one branch in DrawBranches.
func branchLines(v *View, b *timeline.Branch, name string, w int) []line {
	depth := 0
	for o := b; o.Fork != nil; o = o.Fork.Branch {
		depth++
	}
	x := 2 + 2*min(depth, 10)
	st, mark := canvas.Plain, ""
	if b == v.Branch {
		st, mark = canvas.Select.Bold(), ">"
	}
	out := []line{{mark: mark, style: st, x: x, text: name + "  " + describeExtent(v, b), ink: st}}
	if b.Fork != nil {
		out = append(out, wrapLine(line{x: x + 3, text: describeFork(b), ink: canvas.Plain}, w, false)...)
	}
	return append(out, wrapLine(line{x: x + 3, text: describeOutcome(b), ink: canvas.Plain}, w, false)...)
}

// describeExtent describes where a branch begins, its length and its marks.
func describeExtent(v *View, b *timeline.Branch) string {
	text := "from the start, " + prose.Count(len(b.Points)-1, "step", "steps")
	if b.Fork != nil {
		text = "forks from " + b.Fork.Branch.Name + " at step " + strconv.Itoa(b.Fork.Step) + ", " + prose.Count(len(b.Points), "step", "steps")
	}
	var names []string
	for _, p := range b.Points {
		if p.Name != "" {
			names = append(names, p.Name)
		}
	}
	if len(names) > 0 {
		text += " · named " + strings.Join(names, ", ")
	}
	if b == v.Timeline.CurrentBranch() {
		text += " · ◉ here, step " + strconv.Itoa(v.Point.Step)
	}
	return text
}

// describeFork describes the choice with which a branch forks, and the one that its parent took.
func describeFork(b *timeline.Branch) string {
	describe := func(p *timeline.Point) string {
		step := narrate.Choice(b.Fork.State().Protocol(), p.Choice)
		if delay.Before(p) != nil { // the step itself may be the same on both branches
			step += " after a delay"
		}
		return step
	}

	text := "takes " + describe(b.Points[0])
	parent := b.Fork.Branch
	oldestStep := b.Fork.Children()[0]
	if oldestStep.Branch == parent {
		text += ", where " + parent.Name + " has " + describe(oldestStep)
	}
	return text
}

// maxOutcomeFacts is the number of milestones listed for a branch.
const maxOutcomeFacts = 3

// describeOutcome lists the violations and milestones at the tip of a branch.
func describeOutcome(b *timeline.Branch) string {
	tip := b.Tip()
	sys := tip.State().System()
	var parts []string
	for _, i := range narrate.Violations(tip) {
		parts = append(parts, "✗ "+sys.Properties()[i].Name+" violated at step "+strconv.Itoa(tip.Score[i].At))
	}
	listed := 0
	for i := range sys.Protocol().Facts {
		k := &sys.Protocol().Facts[i]
		if !k.Milestone || k.Glyph == "" {
			continue
		}
		for f := range tip.State().Facts().Of(k.ID) {
			listed++
			if listed <= maxOutcomeFacts {
				parts = append(parts, k.Glyph+" "+strings.TrimPrefix(narrate.Fact(tip.State().Protocol(), f), k.Glyph+" "))
			}
		}
	}
	if listed > maxOutcomeFacts {
		parts = append(parts, moreText(listed-maxOutcomeFacts))
	}
	if len(parts) == 0 {
		return "ends with no notable event"
	}
	return "ends: " + strings.Join(parts, " · ")
}
