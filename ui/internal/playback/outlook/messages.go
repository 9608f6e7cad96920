package outlook

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/internal/progress"
)

// This file describes a lost or a duplicated message.

// findDeliverable returns the message that c names, or nil if it could not have arrived anyway.
func findDeliverable(w *engine.World, c engine.Choice) *engine.Message {
	_, step, err := w.Take(c)
	if err != nil || w.On(engine.Bag).Blocked(step.Taken) != "" {
		return nil
	}
	return step.Taken
}

// describeDrop says who needed a lost message: a node that waits for a quorum, a client, or nobody.
func (ch *change) describeDrop() Consequence {
	m := ch.message
	hasCopyInFlight := slices.ContainsFunc(ch.after.Flight(), func(e engine.Envelope) bool { return e.Same(m) })

	missed := "" // what the receiver misses, in the protocol's words
	receiver, describesLoss := ch.after.Node(m.To).(progress.LossSource[*engine.World, *engine.Message])
	if describesLoss && !hasCopyInFlight {
		missed = receiver.DescribeLoss(ch.after, m)
	}

	if oldWait, wait := ch.findMostAffected(); wait != nil {
		text := join(ch.now.Decided, ch.describeLostSuccess(), ch.describeWait(oldWait, wait), ch.mentionWinner(wait), missed)
		return Consequence{Text: text, Wait: wait}
	}
	if hasCopyInFlight {
		return Consequence{}
	}
	return ch.describeUncountedDrop(cmp.Or(missed, describeRejection(ch.before, m)))
}

// describeUncountedDrop describes a drop that costs no attempt a reply, so that it matters at most to a
// client. remark is a sentence about the receiver, or "".
func (ch *change) describeUncountedDrop(remark string) Consequence {
	m := ch.message
	isClient := func(id engine.NodeID) bool { return ch.after.System().Role(id).Client }
	if !isClient(m.From) && !isClient(m.To) {
		return Consequence{Text: join("No "+ch.now.Subject+" depends on it.", remark, ch.now.Decided)}
	}

	for _, wait := range ch.now.Waits {
		isForSameRequest := wait.ID == m.Key
		if isForSameRequest && isClient(engine.NodeID(wait.Node)) {
			return Consequence{Text: join(remark, ch.describeUnaffected(&wait)), Wait: &wait}
		}
	}
	return Consequence{Text: join(ch.describeClientLoss(), remark)}
}

// describeClientLoss says what a client that declares no wait makes of a lost request or response.
func (ch *change) describeClientLoss() string {
	m := ch.message
	for _, id := range []engine.NodeID{m.From, m.To} {
		op := ch.after.History().Pending(id)
		if op == nil || op.ID != m.Key {
			continue
		}

		reaction := "waits until it times out, and cannot tell whether its " + op.Name + " has been carried out"
		if client, ok := ch.after.Node(id).(progress.TimeoutSource); ok {
			reaction = client.DescribeTimeout()
		}

		loss := ch.describeLostSuccess()
		if id == m.From {
			loss = ch.name(string(m.To)) + " never sees this request."
		}
		return join(loss, ch.name(string(id))+" "+reaction+".")
	}
	return ""
}

// describeLostSuccess says that the lost message would have told a client of its success, or returns "".
func (ch *change) describeLostSuccess() string {
	m := ch.message
	delivered, step, err := ch.before.On(engine.Bag).Take(m.Choice(engine.DeliverMsg))
	if err != nil || !step.Returned() || !ch.after.System().Role(m.To).Client {
		return ""
	}

	op := delivered.History().Last()
	if op.Outcome != engine.OK {
		return ""
	}
	return ch.name(string(m.From)) + " has already carried out the " + op.Name + "."
}

// describeRejection says that the receiver of a message would refuse or ignore it in w, or returns "".
func describeRejection(w *engine.World, m *engine.Message) string {
	step, err := w.Explain(m.Choice(engine.DeliverMsg))
	if err != nil {
		return ""
	}
	for _, why := range step.Whys {
		if rule := w.System().Protocol().Rule(why.Rule); rule != nil && rule.Refusal != "" && why.Node == m.To {
			return Name(w.System(), m.To) + " would have refused it."
		}
	}
	if step.Idle() {
		return Name(w.System(), m.To) + " would have ignored it."
	}
	return ""
}

// describeDuplicate delivers both copies, to see what the second does.
func (ch *change) describeDuplicate() Consequence {
	deliver, receiver := ch.message.Choice(engine.DeliverMsg), ch.name(string(ch.message.To))
	if was, now := ch.findMostAffected(); now != nil {
		return Consequence{Text: join("Both copies can count.", ch.describeWait(was, now)), Wait: now}
	}
	once, _, err := ch.after.Take(deliver)
	if err != nil {
		return Consequence{}
	}
	twice, second, err := once.Take(deliver)
	switch {
	case err != nil:
		return Consequence{}
	case !slices.Equal(once.Node(deliver.To).AppendTo(nil), twice.Node(deliver.To).AppendTo(nil)):
		return Consequence{Text: "If both copies arrive now, " + receiver + " acts on each of them."}
	case len(second.Sent) > 0:
		return Consequence{Text: "If both copies arrive now, " + receiver + " responds twice, but its state is as after one."}
	}
	return Consequence{Text: "If both copies arrive now, " + receiver + " ignores the second, so it changes nothing."}
}
