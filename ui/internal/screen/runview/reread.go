package runview

import (
	"slices"

	"synod/engine/script"
	"synod/ui/internal/control/pace"
	"synod/ui/internal/playback/moments"
)

// This file leads through a script that has been played already, in the script's order: one moments.Pass after the
// other, and then the line on which the script has stopped.

// IsRereading reports whether the current line is a pass of the script that another one follows.
func (r *Run) IsRereading() bool { return r.Moments.RereadPass(r.Time) != nil }

// RewindsAgain reports whether the cursor is at the end of such a pass.
func (r *Run) RewindsAgain() bool {
	return r.IsRereading() && r.Time.Next() == nil && !r.Free && !r.IsInWhatIf()
}

// Reread selects the line of the first of the passes, or the script's latest line if there is none, and goes to a step of it.
func (r *Run) Reread(passes []*moments.Pass, step int) {
	r.Moments.ToReread = passes
	end := r.Player.At()
	if len(passes) > 0 {
		end = passes[0].End
	}

	r.Jump(end)
	r.Time.EndAtCursor()
	r.Inputs.Follows = len(passes) == 0 // otherwise the script could take over where it has stopped
	r.Seek(step)
}

// RewindAgain goes from the end of a pass to the start of the next, and announces that as the first reading has.
func (r *Run) RewindAgain() {
	pass := r.Moments.ToReread[0]
	r.Reread(r.Moments.ToReread[1:], pass.BackTo.Step)

	announced := &script.Entry{Kind: script.Narrate, Text: pace.DescribeRewind(pass.End, pass.BackTo, r.Time.Next())}
	step := &pace.Step{Announcement: announced, Text: []*script.Entry{announced}}
	if old, isChanged := pass.Text[pass.BackTo]; isChanged && !slices.Equal(old, r.Says()) { // the author explains it
		announced.Text = pace.DescribeRewind(pass.End, pass.BackTo, nil)
		step.Text = append(step.Text, r.Says()...)
	}
	r.announced, r.View.Page = announcement{pass.BackTo, step}, 0
}

// PlanToReread must be called before the script is played ahead of the user, as it is for an edit. ResumeReading then
// returns to the pass that the user was in.
func (r *Run) PlanToReread() {
	if r.interruptedPass == nil {
		index := len(r.Moments.Passes)
		if r.IsRereading() {
			index = slices.Index(r.Moments.Passes, r.Moments.ToReread[0])
		}
		r.interruptedPass = &index
	}

	// An edit applies to the latest text, so the screen must show that.
	r.Moments.ToReread, r.announced = nil, announcement{}
	if !r.KnowsVisit() {
		r.visit = visit{at: r.Time.Cursor()}
	}
	r.visit.isRetold = false
}

// ResumeReading selects the pass that PlanToReread has noted, unless the user has left it since.
func (r *Run) ResumeReading() {
	if r.interruptedPass == nil {
		return
	}

	passes, at := r.Moments.Passes[*r.interruptedPass:], r.Time.Cursor()
	r.interruptedPass = nil
	if len(passes) > 0 && at.On(passes[0].End.Line()) && r.IsLineScripted() {
		r.Reread(passes, at.Step)
	}
}

// IsLineScripted reports whether the user has added no step to the current line, and has not begun a what-if.
func (r *Run) IsLineScripted() bool {
	line := r.Time.Line()
	return r.IsScripted(line[len(line)-1]) && !r.IsInWhatIf() && !r.Timed()
}

// ReopenQuestions forgets the answers to the script's questions.
func (r *Run) ReopenQuestions() {
	for _, q := range r.Questions() {
		delete(r.Answers, q)
		delete(r.Tried, q)
		delete(r.Passed, q)
	}
	r.Turn++
}
