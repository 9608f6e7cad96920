package engine

import "slices"

// messageQueue is an immutable list of the messages in flight, in send order. A small queue is a
// slice that is copied on change and searched linearly. A large one is a rope with an index by
// address.
type messageQueue struct {
	small     []Envelope
	large     *rope
	byAddress *trie[rope] // the same messages by hashAddress; nil while the queue is small
	byLink    bool        // index by link alone, as a FIFO network needs
}

// maxSmallQueue is the length up to which a queue is a plain slice.
const maxSmallQueue = 32

// newMessageQueue returns a queue of the messages, which must be in send order.
func newMessageQueue(net Network, list []Envelope) messageQueue {
	return messageQueue{byLink: net == Fifo}.removeAndAppend(nil, list)
}

func (q *messageQueue) len() int {
	if q.large != nil {
		return q.large.n
	}
	return len(q.small)
}

// messages returns all messages in send order.
func (q *messageQueue) messages() []Envelope {
	if q.large != nil {
		return q.large.toSlice()
	}
	return q.small
}

// removeAndAppend returns the queue without the first message equal to out, if out is not nil, and
// with in appended.
func (q messageQueue) removeAndAppend(out *Message, in []Envelope) messageQueue {
	if q.large == nil && len(q.small)+len(in) <= maxSmallQueue {
		few := make([]Envelope, 0, len(q.small)+len(in))
		for _, e := range q.small {
			if out != nil && e.equal(out) {
				out = nil
				continue
			}
			few = append(few, e)
		}
		q.small = append(few, in...)
		return q
	}
	if q.large == nil {
		q.large = &rope{}
		q.appendLarge(q.small)
		q.small = nil
	}
	q.removeLarge(out)
	q.appendLarge(in)
	if q.large.n <= maxSmallQueue/2 {
		q.small, q.large, q.byAddress = q.large.toSlice(), nil, nil
	}
	return q
}

// appendLarge appends messages to the rope and the index of a large queue.
func (q *messageQueue) appendLarge(list []Envelope) {
	q.large = q.large.appendAll(list)
	for i, e := range list {
		at := q.addressOf(e.Message)
		bucket := lookUpInTrie(q.byAddress, at)
		if bucket == nil {
			bucket = &rope{}
		}
		more := bucket.appendAll(list[i : i+1])
		if q.byLink {
			more.queueHash = e.chainHash(bucket.queueHash)
		}
		q.byAddress = setInTrie(q.byAddress, at, more)
	}
}

// removeLarge removes the first message equal to m from a large queue. It does nothing if m is nil.
func (q *messageQueue) removeLarge(m *Message) {
	if m == nil {
		return
	}
	at := q.addressOf(m)
	bucket := lookUpInTrie(q.byAddress, at)
	i, e := bucket.findSame(0, m)
	rest := bucket.removeAt(i)
	if q.byLink && rest != nil {
		rest.queueHash = hashQueue(m.Link(), rest.toSlice(), 0)
	}
	q.byAddress = setInTrie(q.byAddress, at, rest)
	i, _ = q.large.findSame(q.large.firstSentSince(e.Sent), m)
	q.large = q.large.removeAt(i)
	if q.large == nil {
		q.large = &rope{}
	}
}

// hashAddress returns the index key for a message: its link, kind and key, or the link alone if
// byLink is set.
func (q *messageQueue) hashAddress(link uint32, kind, key string) uint64 {
	if q.byLink {
		return hashInts(domainLink, uint64(link))
	}
	var buf [64]byte
	return hashPart(domainMessage, uint64(link), append(AppendString(buf[:0], kind), key...))
}

func (q *messageQueue) addressOf(m *Message) uint64 { return q.hashAddress(m.Link(), m.Kind, m.Key) }

// findFirst returns the first message with the given address for which match returns true.
func (q *messageQueue) findFirst(link uint32, kind, key string, match func(*Message) bool) (e Envelope, found bool) {
	if q.large == nil {
		for _, e := range q.small {
			if match(e.Message) {
				return e, true
			}
		}
		return e, false
	}
	b := lookUpInTrie(q.byAddress, q.hashAddress(link, kind, key))
	for i := 0; b != nil && i < b.n; i++ {
		if e := b.at(i); match(e.Message) {
			return e, true
		}
	}
	return e, false
}

// contains reports whether a message equal to m is in flight.
func (q *messageQueue) contains(m *Message) bool {
	_, found := q.findFirst(m.Link(), m.Kind, m.Key, m.equal)
	return found
}

// candidates returns, in send order, a superset of the messages with the given link, kind and key.
// An empty kind or key matches any.
func (q *messageQueue) candidates(link uint32, kind, key string) []Envelope {
	if q.large == nil || (!q.byLink && (kind == "" || key == "")) {
		return q.messages()
	}
	if b := lookUpInTrie(q.byAddress, q.hashAddress(link, kind, key)); b != nil {
		return b.toSlice()
	}
	return nil
}

// queueHash returns the order-dependent hash of the messages on a FIFO link, ignoring the first
// skip of them.
func (q *messageQueue) queueHash(link uint32, skip int) uint64 {
	if q.large == nil {
		return hashQueue(link, q.small, skip)
	}
	switch b := lookUpInTrie(q.byAddress, q.hashAddress(link, "", "")); {
	case b == nil:
		return 0
	case skip == 0:
		return b.queueHash
	default:
		return hashQueue(link, b.toSlice(), skip)
	}
}

// duplicateFinder detects repeated messages during one pass over a list.
type duplicateFinder map[uint64]*Message

// isDuplicate reports whether a message equal to list[i] occurs earlier in the list. The caller
// must go through the list in order, and must not skip a message while asking about an equal one.
func (d *duplicateFinder) isDuplicate(list []Envelope, i int) bool {
	m := list[i].Message
	if len(list) > maxSmallQueue {
		if len(*d) == 0 {
			*d = make(duplicateFinder, len(list))
		}
		switch o := (*d)[m.hash]; {
		case o == nil:
			(*d)[m.hash] = m
			return false
		case o.equal(m):
			return true
		}
	}
	return slices.ContainsFunc(list[:i], func(e Envelope) bool { return e.equal(m) })
}

// rope is an immutable list of messages in send order, stored as a tree whose leaves all have the
// same depth. Its methods require a non-nil receiver.
type rope struct {
	n         int
	height    int
	messages  []Envelope // set in a leaf
	children  []*rope    // set in an inner node; none is empty
	queueHash uint64     // hashQueue of the messages, if the rope holds one FIFO link
}

// ropeFanout is the maximum number of messages in a leaf, and of children in an inner node.
const ropeFanout = 16

func (r *rope) toSlice() []Envelope {
	if r.height == 0 {
		return r.messages
	}
	return r.appendTo(make([]Envelope, 0, r.n))
}

func (r *rope) appendTo(list []Envelope) []Envelope {
	list = append(list, r.messages...)
	for _, p := range r.children {
		list = p.appendTo(list)
	}
	return list
}

// appendAll returns the rope with the messages appended, growing the tree as needed.
func (r *rope) appendAll(list []Envelope) *rope {
	for {
		r, list = r.appendWhileRoom(list)
		if len(list) == 0 {
			return r
		}
		r = &rope{n: r.n, height: r.height + 1, children: []*rope{r}}
	}
}

// appendWhileRoom appends as many messages as fit without increasing the height, and returns the
// rest.
func (r *rope) appendWhileRoom(list []Envelope) (full *rope, rest []Envelope) {
	next := *r
	if r.height == 0 {
		k := min(ropeFanout-len(r.messages), len(list))
		next.messages, next.n = slices.Concat(r.messages, list[:k]), r.n+k
		return &next, list[k:]
	}
	before := len(list)
	next.children = slices.Clone(r.children)
	if last := len(r.children) - 1; last >= 0 {
		next.children[last], list = r.children[last].appendWhileRoom(list)
	}
	for len(list) > 0 && len(next.children) < ropeFanout {
		var more *rope
		more, list = (&rope{height: r.height - 1}).appendWhileRoom(list)
		next.children = append(next.children, more)
	}
	next.n += before - len(list)
	return &next, list
}

// removeAt returns the rope without its i-th message, or nil if nothing is left.
func (r *rope) removeAt(i int) *rope {
	if r.n == 1 {
		return nil
	}
	next := *r
	next.n--
	if r.height == 0 {
		next.messages = slices.Concat(r.messages[:i], r.messages[i+1:])
		return &next
	}
	k := 0
	for ; i >= r.children[k].n; k++ {
		i -= r.children[k].n
	}
	if part := r.children[k].removeAt(i); part != nil {
		next.children = slices.Clone(r.children)
		next.children[k] = part
	} else {
		next.children = slices.Concat(r.children[:k], r.children[k+1:])
	}
	return &next
}

// at returns the i-th message.
func (r *rope) at(i int) Envelope {
	for r.height > 0 {
		k := 0
		for ; i >= r.children[k].n; k++ {
			i -= r.children[k].n
		}
		r = r.children[k]
	}
	return r.messages[i]
}

// findSame returns the first message equal to m at or after index from, and its index. There must
// be one.
func (r *rope) findSame(from int, m *Message) (int, Envelope) {
	for {
		if e := r.at(from); e.equal(m) {
			return from, e
		}
		from++
	}
}

// firstSentSince returns the index of the first message that was sent in the given step or later.
func (r *rope) firstSentSince(step int32) (index int) {
	for r.height > 0 {
		k := 0
		for ; k < len(r.children)-1 && r.children[k].at(r.children[k].n-1).Sent < step; k++ {
			index += r.children[k].n
		}
		r = r.children[k]
	}
	for k := 0; k < len(r.messages) && r.messages[k].Sent < step; k++ {
		index++
	}
	return index
}
