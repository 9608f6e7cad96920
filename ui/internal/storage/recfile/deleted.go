package recfile

import (
	"slices"

	"synod/engine/script"
)

// DeletedSteps is what a log has of the steps that have since been deleted from its script's file.
type DeletedSteps struct {
	HaveUsersWork bool // an unsaved edit or a step of the user's needs some of them, and those are kept
	HavePosition  bool // the log ended on one that is left out
}

// WithoutDeletedSteps returns a log without those steps of its script's file that the file no longer has. isMissing tells, for
// each of the log's steps in order, whether the file lacks it now.
func WithoutDeletedSteps(log *script.Script, isMissing []bool) (*script.Script, DeletedSteps) {
	o := outlineOf(log)
	deleted := o.findDeleted(isMissing)
	if len(deleted) == 0 {
		return log, DeletedSteps{}
	}

	var found DeletedSteps
	for _, p := range o.listUsersPoints(deleted) {
		for ; deleted[p]; p = p.parent {
			found.HaveUsersWork = true
			delete(deleted, p)
		}
	}
	found.HavePosition = deleted[o.current().at]

	pruned := *log
	pruned.Entries = o.entriesWithout(deleted)
	if trimmed := o.findLastTrimmed(); deleted[trimmed] {
		pruned.Head.Begin, pruned.Head.End = 0, 0
	}
	return &pruned, found
}

// findDeleted returns the points that the file has lost, with their descendants.
func (o *outline) findDeleted(isMissing []bool) map[*point]bool {
	deleted, areInFile := map[*point]bool{}, false
	for _, v := range o.visits {
		for _, e := range v.entries {
			if isStepsTrace(e) {
				areInFile = e.Text == fileStepsEdit
			}
		}
		if !v.isStep() || len(isMissing) == 0 {
			continue
		}

		v.at.wasInFile = v.at.wasInFile || areInFile
		if areInFile && isMissing[0] {
			deleted[v.at] = true
		}
		isMissing = isMissing[1:]
	}

	for _, v := range o.visits { // a point's first visit follows its parent's
		if deleted[v.at.parent] {
			deleted[v.at] = true
		}
	}
	return deleted
}

// listUsersPoints returns those of some points at which the user has an unsaved edit, or a step that is not undone.
func (o *outline) listUsersPoints(among map[*point]bool) (points []*point) {
	for _, v := range o.visits {
		if v.hasUnsavedText() || (!v.at.wasInFile && !v.at.isHidden) {
			points = append(points, v.at)
		}
		for _, e := range v.entries {
			if IsUnsaved(e) && IsAppliedTrim(e) {
				points = append(points, o.pointOfTrim(e))
			}
		}
	}
	return slices.DeleteFunc(points, func(p *point) bool { return !among[p] })
}

func (o *outline) pointOfTrim(trace script.Entry) *point {
	_, _, name := ParseTrimEdit(trace.Text)
	return o.byName[name]
}

// findLastTrimmed returns the point of the last edit of the trim, or nil.
func (o *outline) findLastTrimmed() *point {
	for _, e := range slices.Backward(o.entries()) {
		if IsAppliedTrim(e) {
			return o.pointOfTrim(e)
		}
	}
	return nil
}

func (v *visit) isStep() bool { return len(v.entries) > 0 && v.entries[0].Kind == script.Choose }

func (v *visit) hasUnsavedText() bool {
	return slices.ContainsFunc(v.entries, func(e script.Entry) bool { return IsUnsaved(e) && !IsAppliedTrim(e) })
}

// entriesWithout returns the entries without the visits to some points, which include their descendants. A jump to one of them
// leads to its nearest remaining ancestor. Branches may get other names.
func (o *outline) entriesWithout(deleted map[*point]bool) []script.Entry {
	pruned := newOutline()
	counterparts := map[*point]*point{o.visits[0].at: pruned.current().at}
	isIdle := false // the last jump has only led to deleted visits

	for i, v := range o.visits {
		precedesDeleted := i+1 < len(o.visits) && o.visits[i+1].isStep() && deleted[o.visits[i+1].at]
		if deleted[v.at] {
			counterparts[v.at] = counterparts[v.at.parent]
		}

		for _, e := range v.entries {
			switch {
			case IsAppliedTrim(e):
				trimmed := o.pointOfTrim(e)
				if deleted[trimmed] || counterparts[trimmed] == nil {
					continue
				}
				begin, end, _ := ParseTrimEdit(e.Text)
				e.Text, isIdle = TrimEdit(begin, end, counterparts[trimmed].id()).Text, false
			case e.Kind == script.Back:
				e = retarget(e, pruned.current().at, counterparts[v.at])
				if isIdle && e.Hides == 0 {
					pruned.visits = pruned.visits[:len(pruned.visits)-1]
				}
				isIdle = e.Hides == 0 && (deleted[v.at] || (precedesDeleted && !v.hasUnsavedText()))
			case deleted[v.at], precedesDeleted && IsInput(e):
				continue
			case e.Kind == script.Choose:
				isIdle = false
			}

			pruned.add(e)
			if e.Kind == script.Choose {
				counterparts[v.at] = pruned.current().at
			}
		}
	}
	return append(pruned.entries(), o.endMarker...)
}

// retarget returns a jump that leads from one point to another. It hides steps only if it goes back over some.
func retarget(jump script.Entry, from, to *point) script.Entry {
	jump.Text, jump.N = to.id(), 0
	if from == to {
		jump.Hides = 0
	}
	if jump.Hides != 0 {
		jump.Text, jump.N = "", from.step-to.step
	}
	return jump
}
