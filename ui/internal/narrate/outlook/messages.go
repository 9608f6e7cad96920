package outlook

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare"
	"synod/engine/declare/progress"
	"synod/internal/prose/ranked"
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

// describeDrop explains who needed a dropped message: a node that waits for a quorum, a client, or nobody.
func (ch *change) describeDrop() Consequence {
	// An attempt is a node's wait for replies, such as a proposer's for promises. It is nil if the drop affects none.
	attemptBefore, attempt := ch.findMostAffectedAttempt()
	affectsAttempt := attempt != nil
	hasCopyInFlight := slices.ContainsFunc(ch.after.Flight(), func(e engine.Envelope) bool { return e.Same(ch.message) })

	if affectsAttempt {
		text := ch.describeLostReply(attemptBefore, attempt)
		if !hasCopyInFlight { // a copy would still bring the content
			text = text.Add(ranked.Forecast, ch.describeMissedContent())
		}
		return Consequence{Sentences: text, Wait: attempt}
	}

	if hasCopyInFlight { // the copy makes up for the loss
		return Consequence{}
	}

	// Explain what the receiver misses. Failing that, point out if it would have rejected the message anyway.
	remark := cmp.Or(ch.describeMissedContent(), describeRejection(ch.before, ch.message))
	return ch.describeDropOutsideQuorum(ranked.New(ranked.Reason, remark))
}

// describeMissedContent returns the protocol's own sentence on what the receiver of the dropped message misses, or "".
func (ch *change) describeMissedContent() string {
	receiver := declare.RoleOf(ch.after.System(), ch.message.To)
	if receiver.DescribeLoss == nil {
		return ""
	}
	return receiver.DescribeLoss(ch.after, ch.message)
}

// describeLostReply describes a drop that costs an attempt a reply. The text starts with results that the drop cannot
// undo, goes on to the attempt's prospects, and ends with who can win instead. old is the attempt before the drop.
func (ch *change) describeLostReply(old, attempt *progress.Wait) ranked.Text {
	text := ranked.Join(ch.describeDecided(), ch.describeLostSuccess(), ch.describeProspects(old, attempt))
	if isLosingRival(attempt) {
		return ranked.Join(text, ch.describeViableRival())
	}
	return text
}

// describeDropOutsideQuorum describes the loss of a message that no quorum depends on. Between servers, such a loss
// is harmless. For a message to or from a client, the text explains what becomes of the client's request. remark is
// an optional sentence such as "A1 would have ignored it."
func (ch *change) describeDropOutsideQuorum(remark ranked.Text) Consequence {
	m := ch.message
	isClient := func(id engine.NodeID) bool { return ch.after.System().Role(id).Client }
	if !isClient(m.From) && !isClient(m.To) {
		if ch.report.Subject == "" { // the waits do not cover every message
			return Consequence{Sentences: ranked.Join(remark, ch.describeDecided())}
		}
		harmless := ranked.New(ranked.Reason, "No "+ch.report.Subject+" depends on it.") // "No quorum depends on it."
		decidedText := ch.describeDecided()
		return Consequence{Sentences: ranked.Join(harmless, remark, decidedText), IsHarmless: true}
	}

	// The protocol may list the client's wait for its response, and then knows whether the response can still come.
	requestID := m.Key
	for _, wait := range ch.report.Waits {
		if wait.ID == requestID && isClient(engine.NodeID(wait.Node)) {
			return Consequence{Sentences: ranked.Join(remark, ch.describeCurrentProspects(&wait)), Wait: &wait}
		}
	}

	// Otherwise the client will time out.
	return Consequence{Sentences: ranked.Join(ch.describeClientLoss(), remark)}
}

// describeClientLoss explains a lost request or response: whether the server has seen the request, and what the
// client does next. It returns nil if neither end of the message is still waiting for that request.
func (ch *change) describeClientLoss() ranked.Text {
	m := ch.message
	requestID := m.Key
	history := ch.after.History()

	// The sender is waiting, so the message was its request.
	if op := history.Pending(m.From); op != nil && op.ID == requestID {
		return ranked.New(ranked.Request, ch.name(string(m.To))+" never sees this request.", ch.describeTimeout(m.From, op))
	}

	// The receiver is waiting, so the message was its response.
	if op := history.Pending(m.To); op != nil && op.ID == requestID {
		return ch.describeLostSuccess().Add(ranked.Request, ch.describeTimeout(m.To, op))
	}
	return nil
}

// describeTimeout returns a sentence on what a client does when op gets no response. The protocol may word it.
func (ch *change) describeTimeout(client engine.NodeID, op *engine.Op) string {
	name := ch.name(string(client))
	if action := declare.RoleOf(ch.after.System(), client).OnTimeout; action != "" {
		return name + " " + action + "."
	}
	return name + " waits until it times out, and cannot tell whether its " + op.Name + " has been carried out."
}

// describeLostSuccess returns a sentence such as "S1 has already carried out the put." if the dropped message would
// have told a client that its request succeeded. Otherwise it returns nil.
func (ch *change) describeLostSuccess() ranked.Text {
	// Try the delivery on an unordered network, where no earlier message can be in its way.
	m := ch.message
	delivered, step, err := ch.before.On(engine.Bag).Take(m.Choice(engine.DeliverMsg))
	endsClientRequest := err == nil && step.Returned() && ch.after.System().Role(m.To).Client
	if !endsClientRequest {
		return nil
	}

	op := delivered.History().Last()
	if op.Outcome != engine.OK {
		return nil
	}
	return ranked.New(ranked.Reason, ch.name(string(m.From))+" has already carried out the "+op.Name+".")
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

// describeDuplicate explains the effect of a duplicated message.
func (ch *change) describeDuplicate() Consequence {
	// A copy can affect a node's attempt to collect replies only by counting as an extra reply.
	if attemptBefore, attempt := ch.findMostAffectedAttempt(); attempt != nil {
		cause := ranked.New(ranked.Reason, "Both copies can count.")
		return Consequence{Sentences: ranked.Join(cause, ch.describeProspects(attemptBefore, attempt)), Wait: attempt}
	}
	return Consequence{Sentences: ranked.New(ranked.Forecast, ch.describeSecondDelivery())}
}

// describeSecondDelivery simulates the delivery of both copies of a duplicated message, and describes what the receiver
// does with the second. It returns "" if they cannot be delivered now.
func (ch *change) describeSecondDelivery() string {
	deliver := ch.message.Choice(engine.DeliverMsg)
	once, _, err := ch.after.Take(deliver)
	if err != nil {
		return ""
	}
	twice, secondStep, err := once.Take(deliver)
	if err != nil {
		return ""
	}

	receiver := ch.name(string(ch.message.To))
	encodeReceiver := func(w *engine.World) []byte { return w.Node(deliver.To).AppendTo(nil) }
	switch {
	case !slices.Equal(encodeReceiver(once), encodeReceiver(twice)):
		return "If both copies arrive now, " + receiver + " acts on each of them."
	case len(secondStep.Sent) > 0:
		return "If both copies arrive now, " + receiver + " responds twice, but the second copy does not change its state."
	}
	return "If both copies arrive now, " + receiver + " ignores the second, so it changes nothing."
}
