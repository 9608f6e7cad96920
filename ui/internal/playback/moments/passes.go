package moments

import (
	"synod/engine/script"
	"synod/engine/timeline"
)

// Pass is a stretch of a script between two jumps.
type Pass struct {
	End    *timeline.Point // so far
	BackTo *timeline.Point // where the next pass starts, or nil if there is none yet
	Number int             // of jumps before it

	start *timeline.Point
}

// selection is a pass that is being played or read. It lapses when the user chooses another line.
type selection struct {
	pass    *Pass
	lineEnd *timeline.Point // nil while the script is moving the line
}

// Observe follows the events of a script as they are played.
func (x *Index) Observe(event script.Event) {
	if event.Entry.Kind == script.Back && event.Err == nil {
		x.CurrentPass().BackTo = event.Point
		x.played = append(x.played, &Pass{start: event.Point, Number: len(x.played)})
	}
	x.CurrentPass().End = event.Point
	x.selected = selection{pass: x.CurrentPass()}
}

// CurrentPass returns the pass that the script is in.
func (x *Index) CurrentPass() *Pass { return x.played[len(x.played)-1] }

// PassesFrom returns a pass and all later ones that end in a jump.
func (x *Index) PassesFrom(pass *Pass) []*Pass { return x.played[pass.Number:x.CurrentPass().Number] }

// FindFirstPass returns the first pass that has come to p, or else the current one.
func (x *Index) FindFirstPass(p *timeline.Point) *Pass {
	for _, pass := range x.played {
		if IsAncestor(p, pass.End) {
			return pass
		}
	}
	return x.CurrentPass()
}

// SelectPass shows the text of a pass for as long as t keeps its line. With nil, the line alone decides.
func (x *Index) SelectPass(pass *Pass, t *timeline.Timeline) {
	x.selected = selection{pass, x.findEnding(endOfLine(t))}
}

// IsSelected reports whether a pass is selected for the line of t.
func (x *Index) IsSelected(pass *Pass, t *timeline.Timeline) bool {
	return x.selected == selection{pass, x.findEnding(endOfLine(t))}
}

// SettleLine must be called when the line of t may have changed. ending is the end of the script's line that the user was on
// last. If they have left the script from there, its text stays.
func (x *Index) SettleLine(t *timeline.Timeline, ending *timeline.Point, isScripted func(*timeline.Point) bool) {
	x.detourEnd, x.endingLeft = nil, ending
	if after := t.Line()[lastSharedStep(ending, endOfLine(t))+1:]; len(after) == 0 || !isScripted(after[0]) {
		x.detourEnd = endOfLine(t)
	}

	if x.selected.lineEnd == nil {
		x.SelectPass(x.selected.pass, t)
	} else if !x.IsSelected(x.selected.pass, t) {
		x.SelectPass(nil, t)
	}
}

// findEnding returns the end of the line whose text the line to lineEnd shows.
func (x *Index) findEnding(lineEnd *timeline.Point) *timeline.Point {
	if lineEnd == x.detourEnd {
		return x.endingLeft
	}
	return lineEnd
}

// lastSharedStep returns the number of the last step that the runs to two points have in common. It goes from fork to
// fork, so a long run costs no more.
func lastSharedStep(a, b *timeline.Point) int {
	for a.Branch != b.Branch {
		if a.Branch.Fork == nil || (b.Branch.Fork != nil && a.Branch.Fork.Step < b.Branch.Fork.Step) {
			a, b = b, a
		}
		a = a.Branch.Fork
	}
	return min(a.Step, b.Step)
}

// IsAncestor reports whether the run to tip passes through p.
func IsAncestor(p, tip *timeline.Point) bool { return lastSharedStep(p, tip) == p.Step }

func endOfLine(t *timeline.Timeline) *timeline.Point { return t.Line()[len(t.Line())-1] }
