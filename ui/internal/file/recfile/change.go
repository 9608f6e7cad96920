package recfile

import (
	"synod/engine/script"
	"synod/engine/timeline"
)

// Changes is what a session has recorded, in the form in which it is saved to a file.
type Changes struct {
	List       []Change
	Head       script.Head     // with the user's edits
	TrimAnchor *timeline.Point // the file must end on a line through it; may be nil
	End        *timeline.Point // where a recording should end; nil if that is up to its script
	Pending    []script.Entry  // the inputs at End that no step has followed

	// IsScripted reports whether the session's script has come to a point. It is nil if List is empty.
	IsScripted func(*timeline.Point) bool
}

// Change is a move to a point, an entry that is added there, or an edit of its note or chapter title.
type Change struct {
	At     *timeline.Point
	Entry  *script.Entry // nil for a move; its Line is 0 unless it comes from a script
	IsEdit bool
	Before []string // the paragraphs that an edit replaces
	Visit  int      // which visit to the point gets the user's text; see moments.ShownVisit.Earlier

	// A move that is a step, and not a jump, has these too.
	IsStep     bool
	Author     script.Author
	Inputs     []script.Entry
	IsNewInput bool // the user has just taken it, or changed the requests that wait; a file needs it even if it has the step
}

// IsStepOrJump reports whether the change only moves the run to the point At, by a step or a jump.
func (c Change) IsStepOrJump() bool { return c.Entry == nil }
