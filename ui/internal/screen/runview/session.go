package runview

import (
	"synod/engine/script"
	"synod/engine/timeline"
)

// This file gives descriptive names to parts of run.Session, whose own names are released API and cannot change.

// Execute runs a line typed at the prompt. It returns a status message, or else what is wrong with the line.
func (r *Run) Execute(line string) (status, problem string) { return r.Say(line) }

// HasOpenQuestion reports whether the run asks the user a question at the cursor.
func (r *Run) HasOpenQuestion() bool { return r.Asks() }

// HasDeferredQuestion reports whether a question at the cursor will be asked once the user has seen the step's outcome.
func (r *Run) HasDeferredQuestion() bool { return r.AsksLater() }

// RevealCorrectAnswer shows the answer to the open question, and reports whether there was one to show.
func (r *Run) RevealCorrectAnswer() bool { return r.Tell() }

// HasCheckerQuery reports whether the user has asked the model checker something.
func (r *Run) HasCheckerQuery() bool { return r.Asked != nil }

// HasStepsToReplay reports whether the next step is already determined, for example by the rest of the script.
func (r *Run) HasStepsToReplay() bool { return r.IsReplaying() }

// OffersFoundRun reports whether the model checker's answer offers a run to step through, such as a counterexample.
func (r *Run) OffersFoundRun() bool { return r.OffersWalk() }

// VisibleEntries returns the notes, questions and other entries of the script that are shown at the cursor.
func (r *Run) VisibleEntries() []*script.Entry { return r.Says() }

// ReturnToScript leaves free play, and moves the cursor to the step that the script played last.
func (r *Run) ReturnToScript() { r.Home() }

// OriginalScript returns the script as it was first opened, before any change of settings.
func (r *Run) OriginalScript() *script.Script { return r.First() }

// LastScriptedUpToCursor returns the point at which the run left its script, or the cursor if it has not left it.
func (r *Run) LastScriptedUpToCursor() *timeline.Point { return r.Left() }

// DropCheckerQuery cancels the model checker's search, or removes its answer.
func (r *Run) DropCheckerQuery() {
	r.Forget()
	r.Asked = nil
}
