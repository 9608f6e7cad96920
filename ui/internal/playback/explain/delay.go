package explain

import (
	"cmp"

	"synod/engine"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/outlook"
	"synod/ui/show"
)

// DelayMoment returns the caption and timeline mark for holding back the message that c would deliver in w. earlier
// has the messages that are delayed already.
func DelayMoment(w *engine.World, earlier delay.Set, c engine.Choice) Moment {
	sys := w.System()
	onlyThisMessage := delay.Set("").With(c)
	message := onlyThisMessage.In(w)[0]

	kind := show.Clean(NameKind(sys, message))
	name := nameNode(sys, c.From) + "'s " + kind + " to " + nameNode(sys, c.To)
	reason := DescribeDelay(w, earlier, c)

	return Moment{
		Kind: Fault, ID: "delay", Mark: kind + " delayed", IsDeclared: true,
		Headline: name + " is delayed.", Reason: reason,
		byUser: &userWording{headline: "You delayed " + name + ". It waits until you release it.", reason: reason},
	}
}

// DescribeDelay explains the effect of holding back the message that c would deliver in w. Nodes cannot tell a
// delayed message from a lost one. So it simulates the loss of this message and of those delayed earlier, and
// reports on the node that waits for it.
func DescribeDelay(w *engine.World, earlier delay.Set, c engine.Choice) string {
	sys := w.System()
	lesson := "No node can tell a slow message from a lost one."
	if sys.Config().Network == engine.Fifo {
		return "This link keeps its order, so later messages wait behind it. " + lesson
	}

	before := earlier.RemoveFrom(w)
	c.Verb = engine.DropMsg
	after, _, err := before.Take(c)
	if err != nil {
		return lesson
	}

	wait := outlook.Describe(before, after, c, "").Wait
	if wait == nil {
		return lesson
	}
	if wait.Preempted != "" { // the node will lose with or without the message
		return show.Clean(wait.Preempted + " " + lesson)
	}

	node := nameNode(sys, engine.NodeID(wait.Node))
	if wait.CanFinish {
		return show.Clean("Meanwhile, " + node + " can still " + wait.Goal + ". " + lesson)
	}
	return show.Clean("Meanwhile, " + node + " cannot " + wait.Goal + ". " + cmp.Or(wait.Otherwise, lesson))
}
