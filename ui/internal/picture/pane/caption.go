package pane

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/explain"
	"synod/ui/internal/picture/canvas"
	"synod/ui/internal/text/textwidth"
)

// This file chooses the words that DrawCaption and DrawProjectorCaption show for the last step: those of its key moment, or
// else its narration.

// caption is a step's text in which Did is the headline and Why its reason.
type caption struct {
	stepText
	ink canvas.Style // of the headline
}

// isAtMoment reports whether the last step is part of v.Moment.
func (v *View) isAtMoment() bool { return v.Moment != nil && v.Moment.Step == v.Point.Step }

// captionText returns the caption at the cursor: a headline, the reason below it, and the outcomes. It describes a
// key moment, such as a fault or a decision, if one applies, and else the last step.
//
// A caller that may have no room for the reason sets headlineStandsAlone. The headline then lists all of the node's
// actions, and a key moment is passed over if its headline would be incomplete without the reason.
func (v *View) captionText(headlineStandsAlone bool) caption {
	if v.Running { // single steps pass too quickly to read
		var noStepOutcomes stepText
		return v.momentCaption(noStepOutcomes)
	}

	t := v.visibleStepText(v.Point)
	if v.isShortCaption() {
		t.events = v.dropRedundantEvents(t)
	}

	hasRoomForReason := !headlineStandsAlone
	if v.showsMomentWhenPaused(hasRoomForReason) {
		return v.momentCaption(t)
	}
	return v.stepCaption(t, headlineStandsAlone)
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
	v.rewriteForConsequence(&t)
	return caption{stepText: t}
}

// dropMilestonesIfViolated removes the milestones from the outcomes of a step that violates an invariant. They
// would read as good news, and push the violation onto a second page.
func dropMilestonesIfViolated(events []event) []event {
	if !slices.ContainsFunc(events, func(e event) bool { return e.kind == narrate.Violated }) {
		return events
	}
	return slices.DeleteFunc(events, func(e event) bool { return e.kind == narrate.MilestoneReached })
}

// leadWithMainAction shortens the headline to the step's main action, if it has one, and moves the other actions to
// the reason below the headline.
func (v *View) leadWithMainAction(t *stepText) {
	if t.Lead == "" {
		return
	}

	if v.isShortCaption() { // the headline keeps only its first sentence, and passes the others on to the reason
		t.setCaption(explain.SplitNarration(t.Sentence))
		return
	}
	_, rest := t.Ranked()
	t.setCaption(t.Lead, rest)
}

// rewriteForConsequence makes a fault's caption explain what the fault means for the cluster. A full pane appends
// this consequence to the reason. A short caption replaces the reason with it, and gets a headline that describes the
// fault alone. Nothing changes while the presenter hides the consequence, or while it might answer a question.
func (v *View) rewriteForConsequence(t *stepText) {
	// A fault that blocks the cluster has its text in t.blocked, which is drawn on a line of its own. t.consequence
	// is then empty, so a short caption ends up with no reason, which makes room for that line.
	blocksCluster := t.blocked != nil
	hasConsequence := t.consequence != nil || blocksCluster
	if !hasConsequence || v.hidesGlobalFacts() || v.awaitsAnswer() {
		return
	}

	if v.isShortCaption() {
		t.setCaption(explain.FaultHeadline(t.Sentence), t.consequence)
		return
	}
	t.setCaption(t.Did, ranked.Join(t.rankedReason(), t.consequence))
}

// dropRedundantEvents returns the outcomes of the last step, without those that the step's sentence states already.
// For example, if the sentence says that a node learns a value, no second line needs to say so. The sentence
// always states the acting node's own conclusions, and sometimes its decision or its response.
func (v *View) dropRedundantEvents(t stepText) []event {
	statesDecision := v.sentenceStatesDecision(t)
	statesResponse := v.sentenceStatesResponse(t)
	return slices.DeleteFunc(slices.Clone(t.events), func(e event) bool {
		return e.isLocalMilestone || (statesDecision && e.isOwnDecision) || (statesResponse && e.kind == narrate.Answered)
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

// sentenceStatesResponse reports whether the last step's sentence already states how a client's request ended, so
// that the response needs no line of its own. The result matters only for a step that ends a request.
func (v *View) sentenceStatesResponse(t stepText) bool {
	switch step := v.Point.Choice; step.Verb {
	case engine.DeliverMsg, engine.FireTimer: // a client's rule for a reply or a timeout describes the response
		isClientStep := v.World.System().Role(step.Actor()).Client
		isWordedByRule := t.Rule != "" // and not by the simulator's generic text
		return isClientStep && isWordedByRule
	case engine.CallOp: // a request that ends in the step that starts it returns what the node has just decided
		return v.sentenceStatesDecision(t)
	}
	return false
}

// showsMomentWhenPaused reports whether a paused step is described as a key moment, such as a decision, instead of as
// an ordinary step. Either description is a headline with a reason below it.
func (v *View) showsMomentWhenPaused(hasRoomForReason bool) bool {
	isMessageStillMoving := v.isAnimationTarget(v.Point) // the picture does not show the moment yet
	isBetweenPredictions := v.Quiz && v.Covered == CoverPreview && !v.withholdsOutcome() && !v.awaitsAnswer()
	hidesMoment := v.mustAvoidSpoilers() && !isBetweenPredictions // a quiz hides only the next step
	if !v.isAtMoment() || hidesMoment || isMessageStillMoving {
		return false
	}
	if v.Moment.IsDeclared { // a headline was written specially for this moment
		return true
	}

	// Of the other moments, only a violation adds to the ordinary description. A full pane has room to list the
	// violation below that description, so only the short caption under a picture has to lead with it.
	if v.Moment.Kind != explain.Violation || !v.isShortCaption() {
		return false
	}

	// The explanation of a violation starts in the headline and continues in the reason, so both must be visible.
	return hasRoomForReason && v.showsReasons()
}

// momentCaption returns the caption of the key moment v.Moment, or an empty caption if there is none. It takes the
// headline and the reason from the moment, and keeps those outcomes of the step t that they do not cover. The
// headline is coloured for a violation, and for a decision in a run without violations.
func (v *View) momentCaption(t stepText) caption {
	m := v.Moment
	if m == nil {
		return caption{}
	}

	if m.IsDelay() { // the user has seen the step's outcomes already
		t.events, t.blocked = nil, nil
	}

	reason := m.RankedReason()
	if m.Blocked != "" {
		reason = v.filterCure(v.Point.Up(max(0, v.Point.Step-m.Step)), reason)
	}
	if m.Kind == explain.Violation { // a blockage is lesser news, and may repeat what a crash puts at risk
		reason = ranked.Join(reason, t.blocked.Without(reason.Add(ranked.Risk, m.Headline)))
		t.blocked = nil
	}
	t.setCaption(m.Headline, reason.Without(t.blocked)) // a blockage has a line of its own

	// Any headline covers the node's own milestones. The headline of a decision covers the other milestones too.
	coversAllMilestones := m.Kind == explain.Decided || (v.isShortCaption() && m.IsDecision())
	t.events = slices.DeleteFunc(slices.Clone(t.events), func(e event) bool {
		return e.isLocalMilestone || (coversAllMilestones && e.kind == narrate.MilestoneReached)
	})

	c := caption{stepText: t}
	switch {
	case m.Kind == explain.Violation:
		first := slices.IndexFunc(t.events, func(e event) bool { return e.kind == narrate.Violated })
		c.events = t.events[first+1:] // the moment explains that violation and the outcomes that led to it
		c.ink = canvas.Danger
	case m.IsDecision() && narrate.Violations(v.Point) == nil:
		c.ink = canvas.Good
	}
	return c
}

// addDate returns the lines of a caption, which are w cells wide, with "(as of step 9)" at their end if the picture has
// moved on since a fault. Until then the date is blank, but has its room, so that no word moves while it is being read.
func (v *View) addDate(lines []line, w int) []line {
	m := v.Moment
	if !v.Running || m == nil || !m.DescribesProspects() {
		return lines
	}

	date := "(as of step " + strconv.Itoa(m.Step) + ")"
	last := len(lines) - 1
	fitsOnLastLine := last >= 0 && lines[last].beside == nil && lines[last].x+textwidth.Cells(lines[last].text+" "+date) <= w
	if m.Step >= v.Point.Step {
		date = ""
	}

	lines = slices.Clone(lines)
	if !fitsOnLastLine {
		return append(lines, line{text: date})
	}
	lines[last].text = strings.TrimRight(lines[last].text+" "+date, " ")
	return lines
}

// captionIndent returns the column of the caption's text, which leaves room for the step's number.
func (v *View) captionIndent() int {
	if v.Terse || v.Running {
		return 0
	}
	return max(4, len(strconv.Itoa(v.Point.Step))+2)
}

// formatHeadline returns the headline of a caption in bold, unwrapped.
func (v *View) formatHeadline(c caption) line {
	headline := c.Did
	return v.formatHeadlineInStyle(headline, c.ink.Bold())
}

// formatHeadlineInStyle returns a headline as an unwrapped line. If captions are indented, the step's number goes
// into the margin.
func (v *View) formatHeadlineInStyle(headline string, style canvas.Style) line {
	indent := v.captionIndent()
	l := line{x: indent, text: headline, ink: style}
	if indent > 0 {
		l.mark = " " + strconv.Itoa(v.Point.Step)
		l.style = canvas.Muted // of the mark only
	}
	return l
}

// newRunningCaption returns the content of the caption pane while the run moves.
func newRunningCaption(v *View, w int) *whatContent {
	c := v.captionText(false)
	content := &whatContent{reason: c.rankedReason()}
	content.blocks[stepBlock].lines = wrapLine(v.formatHeadline(c), w, false)
	content.blocks[reasonBlock].lines = v.addDate(wrapReason(content.reason.String(), w), w)
	return content
}

// wrapReason wraps a caption's reason. Each sentence starts a line, unless that takes extra room.
func wrapReason(reason string, w int) []line {
	const usualReasonLines = 2
	flowing := wrapLine(line{text: reason}, w, false)
	var bySentence []line
	for sentence := range prose.Sentences(reason) {
		bySentence = append(bySentence, wrapLine(line{text: sentence}, w, false)...)
	}
	if len(bySentence) <= max(len(flowing), usualReasonLines) {
		return bySentence
	}
	return flowing
}
