package session

import (
	"fmt"
	"strings"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/internal/modelcheck"
	"synod/ui/internal/modelcheck/searchplan"
	"synod/ui/internal/narrate"
)

// FollowUpResult is the result of a follow-up search: the assumptions on which a "no" depends or, if the
// first search was incomplete, what smaller searches decide.
type FollowUpResult struct {
	Of        *Search
	report    *explore.Report
	result    searchplan.FollowUp
	cancelled bool // the user moved on
}

// SuggestFollowUp returns a follow-up for a search that has found nothing, or nil if none is needed. Run it in the
// background and pass its result to StoreFollowUp.
func (in *Inquiry) SuggestFollowUp(a SearchResult) func() FollowUpResult {
	if !a.needsFollowUp() {
		return nil
	}

	query := a.Of
	model := *query.model
	model.Options.Rest = in.Yield // the callback with which a search yields the CPU

	return func() FollowUpResult {
		result := searchplan.RunFollowUp(query.ctx, &model, a.Report, searchplan.FollowUpBudget)
		return FollowUpResult{Of: query, report: a.Report, result: result, cancelled: query.ctx.Err() != nil}
	}
}

// needsFollowUp reports whether an automatic second search, with other bounds, could add to the answer.
func (a SearchResult) needsFollowUp() bool {
	if a.err != nil || a.defersFollowUp {
		return false
	}

	// An unfinished search is followed by smaller ones, but a search on growing models has tried those already.
	hasTriedSmaller := !a.Report.Exhausted && a.grownModel != nil
	return !hasTriedSmaller && searchplan.NeedsFollowUp(a.Of.model, a.Report)
}

// StoreFollowUp stores the result of a follow-up search and describes it. It returns "" if there is
// nothing new or the user has moved on. A run that was found is then offered by OffersFoundRun.
func (in *Inquiry) StoreFollowUp(f FollowUpResult) string {
	query, currentQuery := f.Of, in.Query
	hasMovedOn := f.cancelled || query != currentQuery || query.at != in.session.Timeline.Cursor()
	if hasMovedOn {
		return ""
	}

	// A run that was found within tighter bounds answers the original question too.
	if tighter := &f.result.Tighter; tighter.Run != nil {
		reportWithRun := tighter.Into(f.report)
		query.replaceAnswer(reportWithRun)
		return query.answer.Short
	}

	// A run that needs looser bounds does not, but it shows which bound the answer depends on.
	msg := f.describe(query.question)
	if foundWithLooserBounds := f.result.Looser.On; len(foundWithLooserBounds) > 0 {
		in.offerRun(query, foundWithLooserBounds[0])
		return msg
	}

	// The verdict stays, and so must its notes, which the message replaces.
	if msg != "" && query.isAboutInvariants() {
		msg = strings.Join(query.answer.More, " ") + " " + msg
	}
	return msg
}

// replaceAnswer sets the query's answer and its run from the report of a later search.
func (s *Search) replaceAnswer(report *explore.Report) {
	answer := s.describeReport(report)
	s.answer = &answer
	s.run, _ = modelcheck.Run(s.from.World, report.Trace)
	s.storeCycle(report)
}

// describe returns the results of the searches that repeated a question with tighter and with looser bounds, as one
// line for the screen.
func (f FollowUpResult) describe(question modelcheck.About) string {
	// Say formats a table for the command line, with the flags that repeat each search. A single line on the screen
	// needs neither those flags nor the padding of the columns.
	formatNoFlags := func([]modelcheck.Flag) string { return "" }
	lines := f.result.Tighter.Say(question, formatNoFlags)
	for i, line := range lines {
		lines[i] = strings.Join(strings.Fields(line), " ")
	}

	if msg := f.result.Looser.Describe(question); msg != "" {
		lines = append(lines, msg)
	}
	return strings.Join(lines, " · ")
}

// offerRun stores a run that a follow-up search has found with looser bounds, so that the user can step through it. A
// summary of that run replaces the query's one-line answer.
func (in *Inquiry) offerRun(query *Search, found *modelcheck.Other) {
	query.answer.Short = found.Brief(query.question)

	// A run with other cluster settings cannot be a branch of this timeline, so it gets a script of its own.
	if found.Elsewhere() {
		query.otherConfigRun = in.scriptForFoundRun(found)
	} else {
		query.run = found.Run
	}

	query.storeCycle(found.Report) // a counterexample to liveness ends in a cycle, which stepping repeats
}

// FoundVariant is a run that was found under another configuration, as a script. The found part begins
// at step At.
type FoundVariant struct {
	Script *script.Script
	At     int
}

// scriptForFoundRun turns a run that was found with other cluster settings into a script. The script first repeats the
// steps up to the start of the search. The run follows, between an opening and a closing note.
func (in *Inquiry) scriptForFoundRun(found *modelcheck.Other) *FoundVariant {
	variant := in.session.Lesson.newFoundVariant(found.At.World.System().Config())
	setup := choicesTo(found.At)
	variant.addChoices(setup)

	changedSetting := found.What
	variant.addNarration("With " + changedSetting + ". " + fmt.Sprintf(noteTrial, narrate.FormatSteps(len(found.Run))))
	variant.addChoices(found.Run)
	variant.addNarration(noteFoundOver)
	return &FoundVariant{Script: variant.Script, At: len(setup)}
}

// choicesTo returns the choices that lead to at.
func choicesTo(at *timeline.Point) (out []engine.Choice) {
	for _, p := range at.Line()[1:] {
		out = append(out, p.Choice)
	}
	return out
}

// OffersFoundVariant reports whether the query at the cursor found a run under another configuration.
func (in *Inquiry) OffersFoundVariant() bool {
	return in.QueryAtCursor() != nil && in.Query.otherConfigRun != nil
}

// TakeFoundVariant returns the run that OffersFoundVariant announced, and withdraws the offer.
func (in *Inquiry) TakeFoundVariant() *FoundVariant {
	to := in.Query.otherConfigRun
	in.Query.otherConfigRun = nil
	return to
}
