package recfile

import "synod/engine/script"

// undoComment follows the "back" with which the user undid an intervention. It is a comment, so that
// every release can read the file.
const undoComment = "undo: the run goes on from here"

// Undo returns the entry that marks the move before it as an undo.
func Undo() script.Entry { return script.Entry{Kind: script.Comment, Text: undoComment} }

// IsUndo reports whether e marks an undo.
func IsUndo(e script.Entry) bool { return e.Kind == script.Comment && e.Text == undoComment }
