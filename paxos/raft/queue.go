package raft

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/prose"
)

// queue is a FIFO message queue. Each consumer has at most one unacknowledged message, which stays
// in the queue until it is acknowledged, and is redelivered if the consumer expires first.
// Assignments are replicated state, so a change of leader requeues nothing.
type queue struct {
	manualAck     bool
	deliveryLimit int             // how often a message may be requeued; 0 for no limit
	dropped       []queuedMessage // messages that the last entry dropped for exceeding the limit
	messages      []queuedMessage // in publication order
	consumers     []engine.NodeID
	assigned      []queuedMessage // messages with a consumer; with manual-ack off, all that ever had one
}

// queuedMessage is a published message that has not been acknowledged.
type queuedMessage struct {
	index      int
	value      string
	consumer   engine.NodeID // empty if unassigned
	tag        int           // log index of the latest delivery
	deliveries int           // number of deliveries
}

// entryConsumerGone is the log command that cancels an expired consumer.
const entryConsumerGone = "gone"

// Results returned to clients.
const (
	resultConfirmed  = "confirmed"
	resultSubscribed = "subscribed"
	resultAcked      = "done with"
	resultRequeued   = "given back"
	resultUnknownTag = "not given to it"
)

func (q queue) apply(index int, value string) (stateMachine, string) {
	result := ""
	q.dropped = nil
	switch c := parseCommand(value); c[0] {
	case opPublish:
		q.messages = append(slices.Clone(q.messages), queuedMessage{index: index, value: c.arg(0)})
		result = resultConfirmed
	case opConsume:
		if id := engine.NodeID(c.arg(0)); !slices.Contains(q.consumers, id) {
			q.consumers = append(slices.Clone(q.consumers), id)
		}
		result = resultSubscribed
	case opAck:
		q, result = q.ack(engine.NodeID(c.arg(0)), c.arg(1))
	case opNack:
		q, result = q.nack(engine.NodeID(c.arg(0)), c.arg(1))
	case entryConsumerGone:
		q = q.removeConsumer(engine.NodeID(c.arg(0)))
	}
	return q.dropPoisoned().assignMessages(index), result
}

// dropPoisoned removes the messages that exceed the delivery limit. A message that no consumer can
// process would otherwise circulate forever.
func (q queue) dropPoisoned() queue {
	poisoned := func(m queuedMessage) bool {
		return q.deliveryLimit > 0 && m.consumer == "" && m.deliveries > q.deliveryLimit
	}
	for _, m := range q.messages {
		if poisoned(m) {
			q.dropped = append(q.dropped, m)
		}
	}
	if len(q.dropped) > 0 {
		q.messages = slices.DeleteFunc(slices.Clone(q.messages), poisoned)
	}
	return q
}

// findDelivery returns the position of the message that client holds with the given tag, or -1.
func (q queue) findDelivery(client engine.NodeID, tag string) int {
	return slices.IndexFunc(q.messages, func(m queuedMessage) bool { return m.consumer == client && itoa(m.tag) == tag })
}

// ack removes a message that its consumer has processed.
func (q queue) ack(client engine.NodeID, tag string) (queue, string) {
	i := q.findDelivery(client, tag)
	if i < 0 {
		return q, resultUnknownTag
	}
	q.messages = slices.Delete(slices.Clone(q.messages), i, i+1)
	return q, resultAcked
}

// nack requeues a message and moves its consumer to the end of the line.
func (q queue) nack(client engine.NodeID, tag string) (queue, string) {
	i := q.findDelivery(client, tag)
	if i < 0 {
		return q, resultUnknownTag
	}
	q.messages = slices.Clone(q.messages)
	q.messages[i].consumer = ""
	others := slices.DeleteFunc(slices.Clone(q.consumers), func(id engine.NodeID) bool { return id == client })
	q.consumers = append(others, client)
	return q, resultRequeued
}

// removeConsumer unsubscribes a consumer and requeues its message.
func (q queue) removeConsumer(client engine.NodeID) queue {
	q.messages = slices.Clone(q.messages)
	for i, m := range q.messages {
		if m.consumer == client {
			q.messages[i].consumer = ""
		}
	}
	q.consumers = slices.DeleteFunc(slices.Clone(q.consumers), func(id engine.NodeID) bool { return id == client })
	return q
}

// assignMessages gives each idle consumer the oldest unassigned message.
func (q queue) assignMessages(index int) queue {
	q.messages = slices.Clone(q.messages)
	for _, id := range q.consumers {
		if slices.ContainsFunc(q.messages, func(m queuedMessage) bool { return m.consumer == id }) {
			continue
		}
		if i := slices.IndexFunc(q.messages, func(m queuedMessage) bool { return m.consumer == "" }); i >= 0 {
			m := &q.messages[i]
			m.consumer, m.tag, m.deliveries = id, index, m.deliveries+1
		}
	}
	if !q.manualAck { // a message counts as acknowledged once it is sent
		q.assigned = slices.Concat(q.assigned, withConsumer(q.messages))
		q.messages = slices.DeleteFunc(q.messages, func(m queuedMessage) bool { return m.consumer != "" })
		return q
	}
	q.assigned = withConsumer(q.messages)
	return q
}

// withConsumer returns the messages that are assigned to a consumer.
func withConsumer(messages []queuedMessage) (out []queuedMessage) {
	for _, m := range messages {
		if m.consumer != "" {
			out = append(out, m)
		}
	}
	return out
}

// recordQueueFacts records which messages have left the queue.
func (s server) recordQueueFacts(before, after queue, fx *engine.Effects) {
	for _, m := range after.dropped {
		fx.Why("drop-message", m.value, itoa(m.deliveries), itoa(after.deliveryLimit))
	}
	for _, m := range slices.Concat(before.messages, after.assigned) {
		if !slices.ContainsFunc(after.messages, func(o queuedMessage) bool { return o.index == m.index }) {
			fx.Fact(factRemoved, m.value, itoa(m.index))
		}
	}
}

func (q queue) read(string, []string) string { return absentValue }

func (q queue) trackedClients() []engine.NodeID { return q.consumers }

// String returns text such as "m1, m2 at c1; consumers c1".
func (q queue) String() string {
	words := make([]string, 0, len(q.messages))
	for _, m := range q.messages {
		if m.consumer != "" {
			m.value += " at " + string(m.consumer)
		}
		words = append(words, m.value)
	}
	return cmp.Or(strings.Join(words, ", "), "empty") + "; consumers " + cmp.Or(prose.Join(q.consumers, " "), "none")
}

func (q queue) appendTo(b []byte) []byte {
	b = engine.AppendInt(b, int64(len(q.messages)))
	for _, m := range q.messages {
		b = engine.AppendString(engine.AppendString(engine.AppendInt(b, int64(m.index)), m.value), string(m.consumer))
		b = engine.AppendInt(engine.AppendInt(b, int64(m.tag)), int64(m.deliveries))
	}
	for _, id := range q.consumers {
		b = engine.AppendString(b, string(id))
	}
	return b
}
