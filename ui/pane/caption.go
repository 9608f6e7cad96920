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

// captionText returns the caption at the cursor. It describes a key moment, such as a fault or a decision, if one
// applies, and else the last step. With allActions, the headline lists everything that the node did in that step,
// instead of only its main action.
func (v *View) captionText(allActions bool) caption {
	if v.Running { // single steps pass too quickly to read
		return v.momentCaption(stepText{})
	}

	t := v.visibleStepText(v.Point)
	if v.isShortCaption() {
		t.events = v.dropRedundantEvents(t)
	}

	// Callers ask for all actions in the headline when they may have no room for the reason below it.
	hasRoomForReason := !allActions
	if v.showsMomentWhenPaused(hasRoomForReason) {
		return v.momentCaption(t)
	}
	return v.stepCaption(t, allActions)
}

// stepCaption turns the text of an ordinary step into a caption. The headline gets the main action, and the other
// actions move to the reason, unless allActions is set or the view shows no reasons.
func (v *View) stepCaption(t stepText, allActions bool) caption {
	if v.isShortCaption() { // it has only a few rows, and a violation must be on its first page
		t.events = dropMilestonesIfViolated(t.events)
	}

	if v.showsReasons() && !allActions {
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

// leadWithMainAction shortens the headline to the step's main action, if it has one, and moves the other actions to
// the reason.
func (v *View) leadWithMainAction(t *stepText) {
	headline, reason := t.Lead, t.Rest // the main action, and everything else
	if headline == "" {
		return
	}

	if v.isShortCaption() { // the headline keeps only its first sentence, and passes the others on to the reason
		headline, reason = explain.SplitNarration(show.Sentence{Lead: headline, Rest: reason})
	}
	t.Did = headline
	t.Why = reason
}

// addConsequence adds what a fault means for the cluster to the step's reason (Why). The consequence is left out
// while the presenter hides it, or while it might answer a question.
func (v *View) addConsequence(t *stepText) {
	blocksCluster := t.blocked != "" // fillStep shows that consequence on a line of its own
	hasConsequence := t.consequence != "" || blocksCluster
	if !hasConsequence || v.hidesGlobalFacts() || v.awaitsAnswer() {
		return
	}

	// A short caption drops the generic reason to make room, so its headline (Did) has to describe the fault alone.
	if v.isShortCaption() {
		t.Did = explain.FaultHeadline(t.Sentence)
		t.Why = t.consequence
		return
	}
	t.Why = strings.TrimSpace(t.Why + " " + t.consequence)
}

// dropRedundantEvents returns the outcomes of the last step, without those that the step's sentence states already.
// For example, if the sentence says that a node learns a value, no second line needs to say so. The sentence
// always states the acting node's own conclusions, and sometimes its decision or its response.
func (v *View) dropRedundantEvents(t stepText) []event {
	statesDecision := v.sentenceStatesDecision(t)
	statesResponse := v.sentenceStatesResponse(t)
	return slices.DeleteFunc(slices.Clone(t.events), func(e event) bool {
		return e.isOwn || (statesDecision && e.isOwnDecision) || (statesResponse && e.kind == show.Answered)
	})
}

// sentenceStatesDecision reports whether a step's sentence mentions any decision that the node reaches.
func (v *View) sentenceStatesDecision(t stepText) bool {
	isFromRule := t.Rule != "" // and not the simulator's generic wording
	return isFromRule && rulesMentionDecisions(v.World.Protocol())
}

// rulesMentionDecisions reports whether the sentences of a protocol's rules mention the decisions that they lead to.
// Protocols do not declare this, but by convention it holds for those that give any rule a headline.
func rulesMentionDecisions(p *engine.Protocol) bool {
	return slices.ContainsFunc(p.Rules, func(r engine.Rule) bool { return r.Headline != "" })
}

// sentenceStatesResponse reports whether the last step's sentence mentions the result of a request that ends there.
func (v *View) sentenceStatesResponse(t stepText) bool {
	switch step := v.Point.Choice; step.Verb {
	case engine.DeliverMsg, engine.FireTimer: // a client's rule for a reply or a timeout describes the result
		return v.World.System().Role(step.Actor()).Client && t.Rule != ""
	case engine.CallOp: // the call returns at once, so its result is the node's own decision
		return v.sentenceStatesDecision(t)
	}
	return false
}

// showsMomentWhenPaused reports whether a paused step gets the caption of its key moment, such as a decision,
// instead of its ordinary description.
func (v *View) showsMomentWhenPaused(hasRoomForReason bool) bool {
	isMessageStillMoving := v.isAnimationTarget(v.Point) // the picture does not show the moment yet
	if !v.isAtMoment() || v.mustAvoidSpoilers() || isMessageStillMoving {
		return false
	}
	if hasOwnHeadline := v.Moment.IsDeclared; hasOwnHeadline {
		return true
	}

	// Of the other moments, only a violation adds to the ordinary description. Its explanation starts in the headline
	// and continues in the reason, so both must be visible.
	isReasonVisible := v.isShortCaption() && hasRoomForReason && v.showsReasons()
	return v.Moment.Kind == explain.Violation && isReasonVisible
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
