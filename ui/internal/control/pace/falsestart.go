package pace

import (
	"slices"

	"synod/engine"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/file/recfile"
	"synod/ui/internal/playback/moments"
	"synod/ui/show"
)

// UndoFalseStarts returns a copy of a recording in which each false start counts as undone, or s itself if it has none.
// A false start is a branch that the cluster took by itself, and that the user left before it had a note or a result.
func UndoFalseStarts(s *script.Script, start *engine.World) *script.Script {
	if !slices.ContainsFunc(s.Entries, keepsBranch) || !recfile.IsUsersRun(s) {
		return s
	}

	visible := withoutHiddenBranches(s, start)
	events := playAll(script.NewPlayer(visible, start))
	finder := falseStartFinder{index: moments.NewIndex(nil), isTouched: map[*timeline.Point]bool{}}
	for _, ev := range events {
		if ev.Err != nil {
			return s
		}
		if e := ev.Entry; e.Kind != script.Choose || e.Author != 0 || !recfile.IsTimed(*e) {
			finder.isTouched[ev.Point] = true
		}
	}

	result, undone := s, *visible
	undone.Entries = nil
	for i, ev := range events {
		e := *ev.Entry
		if i > 0 && keepsBranch(e) && finder.isFalseStart(ev.Point, events[i-1].Point) {
			e.Hides = script.Undone
			result = &undone
		}
		undone.Entries = append(undone.Entries, e)
	}
	return result
}

// keepsBranch reports whether e is a jump that neither undoes nor removes the steps that it leaves.
func keepsBranch(e script.Entry) bool { return e.Kind == script.Back && e.Hides == 0 }

// falseStartFinder judges the branches of a recording that has been played.
type falseStartFinder struct {
	index     *moments.Index
	isTouched map[*timeline.Point]bool // the user has taken the step, written something there, or come back to it
}

// isFalseStart reports whether the steps from fork to tip are a false start.
func (f *falseStartFinder) isFalseStart(fork, tip *timeline.Point) bool {
	if !recfile.IsAfter(tip, fork) || len(tip.Children()) > 0 || len(fork.Children()) < 2 {
		return false
	}

	for p := tip; p != fork; p = p.Parent {
		if f.isTouched[p] || len(p.Children()) > 1 || show.Outcomes(p.Parent.State(), p.State()) != nil {
			return false
		}
		if m := f.index.At(p); m != nil && m.First == p.Step && m.Class() <= moments.Decision {
			return false
		}
	}
	return true
}

// SkipFalseStarts selects the line of the schedule's last step, if the script begins another one in vain. The timeline
// and the step keys then show what playing does. The player must be at the start.
func (p *Player) SkipFalseStarts() {
	if p.Schedule.hasFalseStarts {
		p.Rewind()
	}
}
