// Reads and writes contact a majority, so any two of them overlap in some node (Attiya, Bar-Noy, Dolev 1995).
package main

import "lab/node"

// stamped is a value with its timestamp: a write number, and the writing node to break ties.
type stamped struct {
	number float64
	by     string
	value  any
}

func (s stamped) isNewer(than stamped) bool {
	return s.number > than.number || (s.number == than.number && s.by > than.by)
}

func (s stamped) toBody(kind string, key any) node.Body {
	return node.Body{"type": kind, "key": key, "number": s.number, "by": s.by, "value": s.value}
}

func parseStamped(b node.Body) stamped {
	number, _ := b["number"].(float64)
	by, _ := b["by"].(string)
	return stamped{number, by, b["value"]}
}

type register struct {
	*node.Node
	newest map[any]stamped // by key
}

func (r *register) keepIfNewer(key any, s stamped) {
	if s.isNewer(r.newest[key]) {
		r.newest[key] = s
	}
}

// askMajority sends a request to all nodes. Once a majority, counting this node, has replied, it
// calls then with the newest value among the replies.
func (r *register) askMajority(request node.Body, then func(stamped)) {
	found, replies, quorum := r.newest[request["key"]], 1, (len(r.Others)+1)/2+1
	if replies == quorum {
		then(found)
		return
	}
	for _, other := range r.Others {
		r.Ask(other, request, func(m node.Message) {
			if s := parseStamped(m.Body); s.isNewer(found) {
				found = s
			}
			replies++
			if replies == quorum {
				then(found)
			}
		})
	}
}

// store writes a value to a majority, and then calls then.
func (r *register) store(key any, s stamped, then func()) {
	r.keepIfNewer(key, s)
	r.askMajority(s.toBody("put", key), func(stamped) { then() })
}

func main() {
	r := &register{Node: node.New(), newest: map[any]stamped{}}
	replyWithNewest := func(m node.Message) { r.Reply(m, r.newest[m.Body["key"]].toBody("got", m.Body["key"])) }
	r.On("get", replyWithNewest)
	r.On("put", func(m node.Message) {
		r.keepIfNewer(m.Body["key"], parseStamped(m.Body))
		replyWithNewest(m)
	})
	r.On("write", func(m node.Message) {
		key := m.Body["key"]
		r.askMajority(node.Body{"type": "get", "key": key}, func(last stamped) {
			number := max(last.number, r.newest[key].number) + 1 // concurrent writes on this node must differ
			r.store(key, stamped{number, r.ID, m.Body["value"]}, func() { r.Reply(m, node.Body{"type": "write_ok"}) })
		})
	})
	r.On("read", func(m node.Message) {
		key := m.Body["key"]
		r.askMajority(node.Body{"type": "get", "key": key}, func(last stamped) {
			r.store(key, last, func() { // write back, so that no later read is older
				if last.number == 0 {
					r.Reply(m, node.Body{"type": "error", "code": 20, "text": "nothing was written yet"})
					return
				}
				r.Reply(m, node.Body{"type": "read_ok", "value": last.value})
			})
		})
	})
	r.Run()
}
