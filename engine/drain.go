package engine

// maxDrainedReplies bounds the messages that Drain delivers beyond those in flight, in case nodes
// answer each other for ever.
const maxDrainedReplies = 1000

// Drain delivers the matching messages, and the matching ones that those cause, until none is left
// that can arrive. It returns the resulting state and the messages in the order of their delivery.
// A protocol uses it to find out what one request can still achieve. The network is taken as
// unordered, so that other messages are not in the way.
func (w *World) Drain(matches func(*Message) bool) (end *World, delivered []*Message) {
	end = w.On(Bag)
	var queue []*Message
	for _, e := range end.Flight() {
		queue = append(queue, e.Message)
	}
	for len(queue) > 0 && len(delivered) < w.InFlight()+maxDrainedReplies {
		m := queue[0]
		queue = queue[1:]
		if !matches(m) || end.Blocked(m) != "" {
			continue
		}
		next, step, err := end.Take(m.Choice(DeliverMsg))
		if err != nil {
			continue
		}
		end = next
		delivered = append(delivered, m)
		queue = append(queue, step.Sent...)
	}
	return end, delivered
}
