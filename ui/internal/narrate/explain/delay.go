package explain

import (
	"cmp"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/progress"
	"synod/engine/timeline"
	"synod/internal/prose/ranked"
	"synod/ui/internal/narrate"
	"synod/ui/internal/narrate/delay"
	"synod/ui/internal/narrate/fault"
	"synod/ui/internal/narrate/outlook"
)

// DelayEvent is the delay or the release of a message. Neither is a step, but whatever lists steps also lists these.
type DelayEvent struct {
	Kind     *fault.Kind
	Delivery engine.Choice
	Text     string // "P1's Accept to A2 is delayed."
}

func newDelayEvent(w *engine.World, kind *fault.Kind, delivery engine.Choice) DelayEvent {
	return DelayEvent{kind, delivery, narrate.Clean(NameMessage(w, delivery)) + " is " + kind.Mark + "."}
}

// DelaysBefore returns the delays just before the step to p, and then the release that the step is, if it is one.
func DelaysBefore(p *timeline.Point) (events []DelayEvent) {
	if p.Parent == nil {
		return nil
	}
	for _, delivery := range delay.Before(p) {
		events = append(events, newDelayEvent(p.Parent.State(), fault.Delay, delivery))
	}
	if delay.IsRelease(p) {
		events = append(events, newDelayEvent(p.Parent.State(), fault.Release, p.Choice))
	}
	return events
}

const delayID = "delay"

// IsDelay reports whether m is the delay of a message, which follows its step and is no part of it.
func (m Moment) IsDelay() bool { return m.Kind == Fault && m.ID == delayID }

// DelayMoment returns the caption and timeline mark for holding back the message that c would deliver in w. earlier
// has the messages that are delayed already.
func DelayMoment(w *engine.World, earlier delay.Set, c engine.Choice) Moment {
	sys := w.System()
	onlyThisMessage := delay.Set("").With(c)
	message := onlyThisMessage.In(w)[0]

	kind := narrate.Clean(NameKind(sys, message))
	name := narrate.Clean(NameMessage(w, c))
	reason := DescribeDelay(w, earlier, c)

	return Moment{
		Kind: Fault, ID: delayID, Mark: kind + " " + fault.Delay.Past, IsDeclared: true,
		Headline: newDelayEvent(w, fault.Delay, c).Text, Reason: reason,
		byUser: &userWording{headline: "You " + fault.Delay.Past + " " + name + ". It waits until you release it.",
			reason: ranked.New(ranked.Reason, reason)},
	}
}

// DescribeDelay explains the effect of holding back the message that c would deliver in w, such as "Meanwhile, P1 can
// still …". earlier has the messages that are delayed already.
func DescribeDelay(w *engine.World, earlier delay.Set, c engine.Choice) string {
	lesson := cmp.Or(describeMissedContent(w, c), "No node can tell a slow message from a lost one.")
	sys := w.System()
	if sys.Config().Network == engine.Fifo {
		return "This link keeps its order, so later messages wait behind it. " + lesson
	}

	attempt := findDelayedAttempt(w, earlier, c)
	if attempt == nil {
		return lesson
	}
	if whyItLosesAnyway := attempt.Preempted; whyItLosesAnyway != "" {
		return narrate.Clean(whyItLosesAnyway + " " + lesson)
	}

	node := nameNode(sys, engine.NodeID(attempt.Node))
	if attempt.CanFinish && attempt.DependsOn != "" {
		return narrate.Clean(outlook.DescribeRace(node, attempt) + " " + lesson)
	}
	if attempt.CanFinish {
		return narrate.Clean("Meanwhile, " + node + " can still " + attempt.Goal + attempt.Cause + ". " + lesson)
	}
	whatHappensInstead := attempt.Otherwise
	return narrate.Clean("Meanwhile, " + node + " cannot " + attempt.Goal + ". " + cmp.Or(whatHappensInstead, lesson))
}

// describeMissedContent returns the protocol's sentence on what the receiver lacks while the delivery c is delayed, or "".
func describeMissedContent(w *engine.World, c engine.Choice) string {
	receiver := declare.RoleOf(w.System(), c.To)
	messages := delay.Set("").With(c).In(w)
	if receiver.DescribeDelay == nil || len(messages) == 0 {
		return ""
	}
	return narrate.Clean(receiver.DescribeDelay(w, messages[0]))
}

// findDelayedAttempt returns the attempt, such as a ballot, that waits for a delivery, or nil. Nodes cannot tell a
// delayed message from a lost one, so it simulates the loss of this message and of those delayed earlier.
func findDelayedAttempt(w *engine.World, earlier delay.Set, delivery engine.Choice) *progress.Wait {
	drop := delivery
	drop.Verb = engine.DropMsg

	before := earlier.RemoveFrom(w)
	after, _, err := before.Take(drop)
	if err != nil {
		return nil
	}

	return outlook.Describe(before, after, drop, "").Wait
}

// DescribeDelaysBefore returns the sentences about delays and a release that precede the step to p, each with a
// space after it.
func DescribeDelaysBefore(p *timeline.Point) (text string) {
	for _, d := range DelaysBefore(p) {
		text += d.Text + " "
	}
	return text
}
