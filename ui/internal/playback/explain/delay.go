package explain

import (
	"cmp"

	"synod/engine"
	"synod/ui/internal/playback/delay"
	"synod/ui/internal/playback/outlook"
	"synod/ui/show"
)

// DelayMoment returns the moment at which the delivery c is delayed in w. earlier has the messages that
// are delayed already.
func DelayMoment(w *engine.World, earlier delay.Set, c engine.Choice) Moment {
	sys := w.System()
	kind := NameKind(sys, delay.Set("").With(c).In(w)[0])
	message := nameNode(sys, c.From) + "'s " + show.Clean(kind) + " to " + nameNode(sys, c.To)
	reason := DescribeDelay(w, earlier, c)

	return Moment{
		Kind: Fault, ID: "delay", Mark: show.Clean(kind) + " delayed", IsDeclared: true,
		Headline: message + " is delayed.", Reason: reason,
		own: &ownForm{"You delayed " + message + ". It waits until you release it.", reason},
	}
}

// DescribeDelay says what the delay of the delivery c means in w. Until it is released, the nodes cannot
// tell a delayed message from a lost one, so this asks what the loss of all delayed messages would mean.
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
	if wait.Preempted != "" {
		return show.Clean(wait.Preempted + " " + lesson)
	}

	node := nameNode(sys, engine.NodeID(wait.Node))
	if wait.CanFinish {
		return show.Clean("Meanwhile, " + node + " can still " + wait.Goal + ". " + lesson)
	}
	return show.Clean("Meanwhile, " + node + " cannot " + wait.Goal + ". " + cmp.Or(wait.Otherwise, lesson))
}
