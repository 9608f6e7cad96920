package runview

import (
	"synod/engine"
	"synod/engine/timeline"
	"synod/ui/internal/modelcheck/searchplan"
	"synod/ui/internal/picture/algorithm"
	"synod/ui/internal/picture/pane"
	"synod/ui/internal/session"
)

// algorithmState is the algorithm's view of a run: the user's selection, and what was computed last.
type algorithmState struct {
	selected   algorithm.Stop
	selectedAt *timeline.Point // the selection ends when the cursor moves

	shows   algorithm.ShowLines
	listing *algorithm.Listing
	page    *algorithm.Page
	step    *engine.Step // of page; nil if it has no marks
	excerpt string       // of page

	layout  []algorithm.Placed // of page; nil until it is drawn
	options algorithm.Options  // of layout

	flipped     string // the switch that flipOutcome is about
	flippedAt   *timeline.Point
	flipOutcome session.Divergence
}

// ScriptedAlgorithm returns the argument of the line "show algorithm" that applies at the cursor, or "".
func (r *Run) ScriptedAlgorithm() string {
	return r.algorithm.shows.Current(r.Script, r.Lesson.HasRevealedPane)
}

// HidesReasons reports whether the reasons for v's step would give away an answer, or what the presenter has covered.
func HidesReasons(v *pane.View) bool {
	return v.HidesOutcome || v.AsksLater || v.Question() != nil || v.Covered&pane.CoverSentence != 0
}

// Listing returns the run's pseudocode.
func (r *Run) Listing() *algorithm.Listing { return r.algorithm.listingOf(r.View.World.System()) }

func (a *algorithmState) listingOf(sys *engine.System) *algorithm.Listing {
	if a.listing == nil || a.listing.System() != sys {
		a.listing, a.page = algorithm.Of(sys), nil
	}
	return a.listing
}

// AlgorithmPage returns the algorithm with the marks of v's step, as far as the user may see them. argument is that
// of the show line that has asked for it, or "".
func (r *Run) AlgorithmPage(v *pane.View, argument string) *algorithm.Page {
	a, step := &r.algorithm, v.Step
	isUnderWay := v.Travel != nil && !v.Travel.Arrived && v.Travel.To == v.Point
	if isUnderWay || HidesReasons(v) {
		step = nil
	}

	listing := a.listingOf(v.World.System())
	if a.page == nil || a.step != step || a.excerpt != argument {
		rules, _ := algorithm.ParseShowArgument(argument)
		a.page = listing.Excerpt(rules).At(step)
		if step != nil {
			a.page.MarkBroken(searchplan.MissingRule(v.Point))
		}
		a.step, a.excerpt, a.layout = step, argument, nil
	}
	return a.page
}

// AlgorithmLayout returns the layout of AlgorithmPage.
func (r *Run) AlgorithmLayout(v *pane.View, argument string, o algorithm.Options) []algorithm.Placed {
	a, page := &r.algorithm, r.AlgorithmPage(v, argument)
	o.ASCII = r.env.ASCII
	if a.layout == nil || a.options != o {
		a.layout, a.options = page.Layout(o), o
	}
	return a.layout
}

// SelectLine selects a stop of the algorithm in place of a next step. The zero Stop selects none.
func (r *Run) SelectLine(stop algorithm.Stop) {
	r.algorithm.selected, r.algorithm.selectedAt = stop, r.Timeline.Cursor()
	if r.Browsing {
		r.ResetSelection()
	}
}

// SelectedLine returns the selected stop of the algorithm, or the zero Stop.
func (r *Run) SelectedLine() algorithm.Stop {
	a := &r.algorithm
	if a.selectedAt != r.Timeline.Cursor() || r.Browsing || r.Running {
		a.selected = algorithm.Stop{}
	}
	return a.selected
}

// FlipAtCursor is Flip up to the cursor. It remembers the last result, which takes a replay.
func (r *Run) FlipAtCursor(rule string) session.Divergence {
	a, at := &r.algorithm, r.Timeline.Cursor()
	if a.flipped != rule || a.flippedAt != at {
		a.flipped, a.flippedAt, a.flipOutcome = rule, at, r.Inquiry.FindEffectOfRule(rule, at)
	}
	return a.flipOutcome
}
