package pane

// This file has the conditions that decide how much text a View shows.

// isShortCaption reports whether the text is the terse caption below a picture, rather than a full pane.
func (v *View) isShortCaption() bool { return v.Terse }

// showsReasons reports whether steps are explained. A brief view says only what happened.
func (v *View) showsReasons() bool { return !v.OmitsReasons }

// showsOnlyAuthorText reports whether the generated text is left out, as it is for the viewer of a replay.
func (v *View) showsOnlyAuthorText() bool { return v.ForViewer }

// isBeforeFirstStep reports whether the cursor is at the start of the run.
func (v *View) isBeforeFirstStep() bool { return v.Point.Parent == nil }

// isQuestionSkipped reports whether the user has skipped the open question to see the step's outcome.
func (v *View) isQuestionSkipped() bool { return v.IsQuestionSkipped }

// withholdsOutcome reports whether the step's outcome is held back, because it might answer the open question.
func (v *View) withholdsOutcome() bool { return v.HidesOutcome }

// isPartlyCovered reports whether the presenter has covered any part of the step.
func (v *View) isPartlyCovered() bool { return v.Covered != 0 }

// hidesGlobalFacts reports whether the presenter has covered what only an observer of the whole cluster knows.
func (v *View) hidesGlobalFacts() bool { return v.isCovered(CoverObserver) }

// mustAvoidSpoilers reports whether extra text could give away an answer, or something that the presenter hides.
func (v *View) mustAvoidSpoilers() bool {
	return v.withholdsOutcome() || v.isPartlyCovered() || v.awaitsAnswer()
}
