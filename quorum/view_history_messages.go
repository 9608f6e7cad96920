package quorum

import (
	"cmp"
	"slices"

	"synod/engine"
	"synod/internal/chart"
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
	case clientPut, clientGet:
		return clientLeg, "", "request"
	case putOK, getOK, noQuorum, refused:
		return clientLeg, "", "answer"
	case put, remove, get:
		return askLeg, m.To, m.Kind
	case getDigest:
		return askLeg, m.To, "get"
	case putAck:
		return replyLeg, m.From, "ack"
	case getReply, digestReply:
		return replyLeg, m.From, "reply"
	case repairPut:
		return repairLeg, m.To, "repair"
	case repairAck:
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
// those to and from the client. A higher detail gives shorter phrases.
func (c *keyChart) describeUndelivered(r *requestRecord, id engine.NodeID, detail int) (phrases chart.Text) {
	if c.Viewer != "" { // a node cannot see the network
		return nil
	}

	for _, t := range r.messages {
		l, replica, name := classifyMessage(t.Message)
		if t.isDelivered || l == otherLeg || replica != id {
			continue
		}
		if l == replyLeg && r.counts(id) { // another copy of the reply has arrived
			continue
		}

		transit := t.transitIn(c.w)
		if slices.Contains(c.Delayed, t.Line()) {
			transit = chart.Delayed
		}

		// Two messages in flight need no phrase. One is the client's, since the column's heading says that it
		// waits. The other is a reply after the quorum, which only the widest form (detail 0) mentions.
		isLateReply := l == replyLeg && r.quorum != nil
		goesWithoutSaying := l == clientLeg || (isLateReply && detail > 0)
		if transit == chart.InFlight && goesWithoutSaying {
			continue
		}

		if l == askLeg { // only the widest form names the request to a replica
			name = chart.Pick(detail, name, "")
		}
		phrase := transit.Describe(name, c.name(t.To))
		if transit == chart.Lost {
			phrase.Text = cmp.Or(c.describeOutage(t, l, name), phrase.Text)
		}
		if !slices.Contains(phrases, phrase) {
			phrases = append(phrases, phrase)
		}
	}
	return phrases
}

// describeOutage names the cut or the crash to which a message was lost, or returns "".
func (c *keyChart) describeOutage(t transmission, l leg, name string) string {
	switch {
	case t.droppedAs == chart.CutOff:
		return "⊘ " + chart.CutOff.Describe(name, "").Text
	case t.droppedAs == chart.ReceiverDown && l == askLeg: // the row names the receiver
		return "⊘ was down"
	case t.droppedAs == chart.ReceiverDown && l == clientLeg:
		return "⊘ " + c.name(t.To) + " was down"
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
