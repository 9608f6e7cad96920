package run

import (
	"context"
	"fmt"
	"strings"
	"time"

	"synod/engine"
	"synod/engine/explore"
	"synod/engine/script"
	"synod/engine/timeline"
	"synod/ui/ask"
	"synod/ui/show"
)

// followUpTimeout limits the search that follows an answer.
const followUpTimeout = 5 * time.Second

// Further is the result of a follow-up search: the assumptions on which a "no" depends or, if the
// first search was incomplete, what smaller searches decide.
type Further struct {
	Of        *Search
	report    *explore.Report
	hangs     ask.Hanging
	smaller   ask.Smaller
	cancelled bool // the user moved on
}

// GoFurther returns a follow-up for a search that has found nothing, or nil if none is needed. Run it in the
// background and pass its result to LearnMore.
func (s *Session) GoFurther(a Answered) func() Further {
	if !a.needsFollowUp() {
		return nil
	}

	query, report := a.Of, a.Report
	followUp := *query.asked
	followUp.Options.Rest = s.Rest
	followUp.Report = report
	followUp.Untested = report.Exhausted && report.Vacuous()

	return func() Further {
		ctx, stop := context.WithTimeout(query.ctx, followUpTimeout)
		defer stop()

		result := Further{Of: query, report: report}
		if report.Exhausted {
			result.hangs = followUp.HangsOn(ctx) // loosen the bounds, to see which of them the answer depends on
		} else {
			result.smaller = followUp.Smaller(ctx) // tighten the bounds, so that a search can finish
		}
		result.cancelled = query.ctx.Err() != nil
		return result
	}
}

// needsFollowUp reports whether an automatic second search, with other bounds, could add to the answer.
func (a Answered) needsFollowUp() bool {
	if a.err != nil || a.waitsForUser {
		return false
	}

	r := a.Report
	hasFoundRun := r.Broken != nil || r.Found || r.Refuted()

	// An unfinished search is followed by smaller ones, but a search on growing models has tried those already.
	hasTriedSmaller := !r.Exhausted && a.grown != nil
	return !hasFoundRun && !hasTriedSmaller
}

// LearnMore stores the result of a follow-up search and describes it. It returns "" if there is
// nothing new or the user has moved on. A run that was found is then offered by OffersWalk.
func (s *Session) LearnMore(f Further) string {
	q := f.Of
	if f.cancelled || s.Asked != q || q.at != s.Time.Cursor() {
		return ""
	}
	if r := f.smaller.Into(f.report); f.smaller.Run != nil {
		answer := ask.Say(r, q.world, q.about)
		q.answer = &answer
		q.run, _ = ask.Run(q.from.World, r.Trace)
		if r.Course != nil {
			q.loop, q.rising = r.Course.Loop, r.Course.Renumbered
		}
		return answer.Short
	}
	lines := f.smaller.Say(q.about, func([]ask.Flag) string { return "" })
	for i, line := range lines {
		lines[i] = strings.Join(strings.Fields(line), " ")
	}
	if msg := f.hangs.Say(q.about); msg != "" {
		lines = append(lines, msg)
	}
	msg := strings.Join(lines, " · ")
	if len(f.hangs.On) == 0 {
		return msg
	}
	on := f.hangs.On[0]
	q.answer.Short = on.Brief(q.about)
	if on.Elsewhere() {
		q.other = s.scriptForOther(on)
	} else {
		q.run = on.Run
	}
	if c := on.Report.Course; c != nil {
		q.loop, q.rising = c.Loop, c.Renumbered
	}
	return msg
}

// Elsewhere is a run that was found under another configuration, as a script. The found part begins
// at step At.
type Elsewhere struct {
	Script *script.Script
	At     int
}

// scriptForOther turns a run found under another configuration into a script.
func (s *Session) scriptForOther(o *ask.Other) *Elsewhere {
	v := s.newFoundVariant(o.At.World.System().Config())
	before := choicesTo(o.At)
	v.addChoices(before)
	v.addNarration("With " + o.What + ". " + fmt.Sprintf(noteTrial, show.Steps(len(o.Run))))
	v.addChoices(o.Run)
	v.addNarration(noteFoundOver)
	return &Elsewhere{v.Script, len(before)}
}

// choicesTo returns the choices that lead to at.
func choicesTo(at *timeline.Point) (out []engine.Choice) {
	for _, p := range at.Line()[1:] {
		out = append(out, p.Choice)
	}
	return out
}

// OffersElsewhere reports whether the query at the cursor found a run under another configuration.
func (s *Session) OffersElsewhere() bool { return s.Inquiry() != nil && s.Asked.other != nil }

// TakeElsewhere returns the run that OffersElsewhere announced, and withdraws the offer.
func (s *Session) TakeElsewhere() *Elsewhere {
	to := s.Asked.other
	s.Asked.other = nil
	return to
}
