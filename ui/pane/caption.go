package pane

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/ui/canvas"
	"synod/ui/internal/playback/explain"
	"synod/ui/show"
)

// This file chooses the words that What and Stage show for the last step: those of its key moment, or
// else its narration.

// caption is a step's text in which Did is the headline and Why its reason.
type caption struct {
	stepText
	ink canvas.Style // of the headline
}

// isAtMoment reports whether the last step is part of v.Moment.
func (v *View) isAtMoment() bool { return v.Moment != nil && v.Moment.Step == v.Point.Step }

// captionText returns the caption at the cursor: that of a key moment if one applies, and else the step's own.
// A step may take several actions. The headline has the main one, and the reason has the others. With allActions,
// the headline has them all, for a caller that may have no room for the reason.
func (v *View) captionText(allActions bool) caption {
	if v.Running {
		return v.momentCaption(stepText{})
	}

	t := v.visibleStepText(v.Point)
	if v.Terse {
		t.events = v.untoldEvents(t)
	}
	if v.showsMomentAtRest(allActions) {
		return v.momentCaption(t)
	}

	if v.Terse {
		t.events = dropMilestonesIfViolated(t.events)
	}
	if !allActions && !v.Brief {
		v.leadWithMainAction(&t)
	}
	v.addConsequence(&t)
	return caption{stepText: t}
}

// dropMilestonesIfViolated removes the milestones from the outcomes of a step that violates an invariant. They
// would read as good news, and push the violation onto a second page.
func dropMilestonesIfViolated(events []event) []event {
	if !slices.ContainsFunc(events, func(e event) bool { return e.kind == show.Violated }) {
		return events
	}
	return slices.DeleteFunc(events, func(e event) bool { return e.kind == show.Concluded })
}

// leadWithMainAction shortens the headline (Did) to the step's main action (Lead), if it has one. The other
// actions move to the reason (Why).
func (v *View) leadWithMainAction(t *stepText) {
	if t.Lead == "" {
		return
	}

	t.Did = t.Lead
	t.Why = t.Rest
	if v.Terse {
		t.Did, t.Why = explain.SplitNarration(t.Sentence)
	}
}

// addConsequence adds what a fault means for the cluster to the step's reason. In a short caption, it replaces
// the reason. It is left out while the presenter hides it, or while it might answer a question.
func (v *View) addConsequence(t *stepText) {
	hasConsequence := t.consequence != "" || t.blocked != ""
	if !hasConsequence || v.isCovered(CoverObserver) || v.awaitsAnswer() {
		return
	}

	if v.Terse {
		t.Did = explain.FaultHeadline(t.Sentence)
		t.Why = t.consequence
		return
	}
	t.Why = strings.TrimSpace(t.Why + " " + t.consequence)
}

// untoldEvents returns the outcomes of the last step, without those that would repeat the step's sentence.
// That sentence comes from the rule that the node applied, and always states the node's own conclusions.
func (v *View) untoldEvents(t stepText) []event {
	step := v.Point.Choice
	hasRule := t.Rule != ""

	// It states the node's decisions too, if the protocol words its rules with headlines.
	hasHeadline := func(r engine.Rule) bool { return r.Headline != "" }
	statesDecision := hasRule && slices.ContainsFunc(v.World.Protocol().Rules, hasHeadline)

	// It states the response to a request if a client gets a reply or times out, or if a call returns at once.
	isClientStep := (step.Verb == engine.DeliverMsg || step.Verb == engine.FireTimer) && v.World.System().Role(step.Actor()).Client
	statesResponse := (hasRule && isClientStep) || (statesDecision && step.Verb == engine.CallOp)

	return slices.DeleteFunc(slices.Clone(t.events), func(e event) bool {
		return e.isOwn || (statesDecision && e.isOwnDecision) || (statesResponse && e.kind == show.Answered)
	})
}

// showsMomentAtRest reports whether the caption of a paused step is that of its key moment. That has
// to be in the protocol's words, and must not give away what is hidden. A violation's verdict runs on
// into the reason, so it needs the room for that.
func (v *View) showsMomentAtRest(allActions bool) bool {
	if !v.isAtMoment() || v.Held || v.Covered != 0 || v.awaitsAnswer() || v.isAnimationTarget(v.Point) {
		return false
	}
	return v.Moment.IsDeclared || (v.Moment.Kind == explain.Violation && v.Terse && !allActions && !v.Brief)
}

// momentCaption returns the caption of v.Moment, with those outcomes of t that it does not tell.
func (v *View) momentCaption(t stepText) caption {
	m := v.Moment
	if m == nil {
		return caption{}
	}
	t.Did, t.Why = m.Headline, m.Reason
	if t.blocked != "" || slices.ContainsFunc(t.events, func(e event) bool { return e.kind == show.Blocked }) { // it has a line of its own
		t.Why = strings.TrimSpace(strings.TrimPrefix(m.Reason, m.Blocked))
	}
	if m.Blocked != "" && t.Why != "" && m.Step < v.Point.Step { // the cards have moved on since the fault
		t.Why = "At step " + strconv.Itoa(m.Step) + ": " + t.Why
	}
	t.events = slices.DeleteFunc(slices.Clone(t.events), func(e event) bool {
		return e.isOwn || (e.kind == show.Concluded && (m.Kind == explain.Decided || (v.Terse && m.IsDecision())))
	})
	c := caption{stepText: t}
	switch {
	case m.Kind == explain.Violation:
		first := slices.IndexFunc(t.events, func(e event) bool { return e.kind == show.Violated })
		c.events = t.events[first+1:] // the verdict tells the outcomes before it
		c.ink = canvas.Danger
	case m.IsDecision() && show.Violations(v.Point) == nil:
		c.ink = canvas.Good
	}
	return c
}

// captionIndent returns the column of the caption's text, which leaves room for the step's number.
func (v *View) captionIndent() int {
	if v.Terse || v.Running {
		return 0
	}
	return max(4, len(strconv.Itoa(v.Point.Step))+2)
}

// formatHeadline returns the first line of a caption, unwrapped.
func (v *View) formatHeadline(c caption) line {
	l := line{x: v.captionIndent(), text: c.Did, ink: c.ink.Bold()}
	if l.x > 0 {
		l.mark, l.style = " "+strconv.Itoa(v.Point.Step), canvas.Select.Bold()
	}
	return l
}

// newRunningCaption returns the content of the What pane while the run moves.
func newRunningCaption(v *View, w int) *whatContent {
	c, content := v.captionText(false), &whatContent{}
	content.blocks[stepBlock].lines = wrapLine(v.formatHeadline(c), w, false)
	content.blocks[reasonBlock].lines = wrapReason(c.Why, w)
	return content
}

// wrapReason wraps a caption's reason. Each sentence starts a line, unless that takes extra room.
func wrapReason(reason string, w int) []line {
	const usualReasonLines = 2
	flowing := wrapLine(line{text: reason}, w, false)
	var bySentence []line
	for sentence := range strings.SplitAfterSeq(reason, ". ") {
		bySentence = append(bySentence, wrapLine(line{text: strings.TrimSpace(sentence)}, w, false)...)
	}
	if len(bySentence) <= max(len(flowing), usualReasonLines) {
		return bySentence
	}
	return flowing
}
