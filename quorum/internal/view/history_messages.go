package view

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/engine/declare/chart"
	"synod/quorum/internal/message"
)

// transmission is a message of a request, with all its copies.
type transmission struct {
	*engine.Message
	isDelivered bool
	droppedAs   chart.Transit // its state when a copy was dropped
}

// leg is the part of a request's path that a message travels.
type leg uint8

const (
	otherLeg  leg = iota
	clientLeg     // between the client and the coordinator
	askLeg        // from the coordinator to a replica
	replyLeg      // and back
	repairLeg     // a read repair or its ack
)

// classifyMessage returns the leg of a message, the replica that it concerns, if any, and its name in a history.
func classifyMessage(m *engine.Message) (l leg, replica engine.NodeID, name string) {
	switch m.Body.(type) {
	case message.ClientPut, message.ClientGet:
		return clientLeg, "", "request"
	case message.PutOK, message.GetOK, message.NoQuorum, message.Refused:
		return clientLeg, "", "answer"
	case message.Put, message.Remove, message.Get:
		return askLeg, m.To, m.Kind
	case message.GetDigest:
		return askLeg, m.To, "get"
	case message.PutAck:
		return replyLeg, m.From, "ack"
	case message.GetReply, message.DigestReply:
		return replyLeg, m.From, "reply"
	case message.RepairPut:
		return repairLeg, m.To, "repair"
	case message.RepairAck:
		return repairLeg, m.From, "ack"
	}
	return otherLeg, "", ""
}

func (t transmission) is(m *engine.Message) bool {
	return t.Choice(engine.DeliverMsg) == m.Choice(engine.DeliverMsg)
}

// track returns the record of a message, which it adds if necessary. r must come from edit.
func (r *requestRecord) track(m *engine.Message) *transmission {
	i := slices.IndexFunc(r.messages, func(t transmission) bool { return t.is(m) })
	if i < 0 {
		i = len(r.messages)
		r.messages = append(r.messages, transmission{Message: m})
	}
	return &r.messages[i]
}

// transitIn returns the state in w of a message that has not been delivered.
func (t transmission) transitIn(w *engine.World) chart.Transit {
	switch sys := w.System(); {
	case !slices.ContainsFunc(w.Flight(), func(e engine.Envelope) bool { return t.is(e.Message) }):
		return chart.Lost
	case w.Cut(sys.HostOf(t.From), sys.HostOf(t.To)):
		return chart.CutOff
	case !w.Up(t.To):
		return chart.ReceiverDown
	}
	return chart.InFlight
}

// describeUndelivered returns the notes for a cell of the history table: a phrase such as "ack lost" for each
// message of request r that has not arrived. It covers the messages to and from the replica id or, if id is "",
// those to and from the client. A brevity above 0 gives fewer and shorter phrases, for a narrow column.
func (c *keyChart) describeUndelivered(r *requestRecord, id engine.NodeID, brevity int) (phrases chart.Text) {
	if c.Viewer != "" { // a node cannot see the network
		return nil
	}

	isBrief := brevity > 0
	for _, t := range r.messages {
		_, replica, _ := classifyMessage(t.Message)
		if t.isDelivered || replica != id {
			continue
		}

		transit := t.transitIn(c.w)
		if slices.Contains(c.Delayed, t.Line()) { // the user is holding the message back
			transit = chart.Delayed
		}
		if !r.isWorthNoting(t, transit, isBrief) {
			continue
		}
		if c.Brief && transit == chart.InFlight && r.parts[c.history.index(id)].stage == served { // the cell has its value
			continue
		}

		if phrase := c.describeTransit(t, transit, isBrief); !slices.Contains(phrases, phrase) {
			phrases = append(phrases, phrase)
		}
	}
	return phrases
}

// isWorthNoting reports whether the history table mentions an undelivered message of the request. That depends on
// which leg of the request's path the message travels. isBrief is set for a narrow column.
func (r *requestRecord) isWorthNoting(t transmission, transit chart.Transit, isBrief bool) bool {
	isObstructed := transit != chart.InFlight // lost, blocked or delayed

	switch leg, replica, _ := classifyMessage(t.Message); leg {
	case clientLeg: // the column's heading already says that the client waits
		return isObstructed

	case askLeg, repairLeg: // a request to a replica, or a read repair
		return true

	case replyLeg:
		if r.counts(replica) { // another copy of the reply has arrived
			return false
		}
		isAwaited := r.quorum == nil
		return isObstructed || isAwaited || !isBrief
	}
	return false
}

// describeTransit returns a phrase such as "⊘ ack lost" for an undelivered message. If isBrief is set, a request to
// a replica goes unnamed ("⊘ lost"), since the column's heading names the operation.
func (c *keyChart) describeTransit(t transmission, transit chart.Transit, isBrief bool) chart.Span {
	leg, _, messageName := classifyMessage(t.Message)
	if isRequestToReplica := leg == askLeg; isRequestToReplica && isBrief {
		messageName = ""
	}

	phrase := c.DescribeUnreceived(transit, messageName, c.name(t.To))
	if transit == chart.Lost { // prefer the cause of the loss, if it is known
		phrase.Text = cmp.Or(c.describeOutage(t, leg, messageName), phrase.Text)
	}
	return phrase
}

// describeOutage returns a phrase for the history table about the cut link or the crash to which a message was lost.
// messageName is a word such as "ack". For other losses, including replies and repairs to a crashed node, it
// returns "", and the table just says "lost".
func (c *keyChart) describeOutage(t transmission, route leg, messageName string) string {
	receiver := c.name(t.To)
	wasReceiverDown := t.droppedAs == chart.ReceiverDown

	switch {
	case t.droppedAs == chart.CutOff:
		return "⊘ " + chart.CutOff.Describe(messageName, receiver).Text
	case wasReceiverDown && route == askLeg: // a request to a replica, whose row already names it
		return "⊘ was down"
	case wasReceiverDown && route == clientLeg: // between the client and its coordinator
		return "⊘ " + receiver + " was down"
	}
	return ""
}

// withRemarks returns a text followed by remarks in parentheses, or just the remarks if it is empty.
func withRemarks(text, remarks chart.Text) chart.Text {
	remarks = slices.Clone(remarks)
	for i := range len(remarks) - 1 {
		remarks[i].Text += ","
	}
	if len(text) > 0 && len(remarks) > 0 {
		remarks[0].Text = "(" + remarks[0].Text
		remarks[len(remarks)-1].Text += ")"
	}
	return slices.Concat(text, remarks)
}
