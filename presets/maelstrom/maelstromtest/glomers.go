package maelstromtest

import (
	"fmt"
	"maps"
	"slices"
)

// gossip implements broadcast by sending all values on every tick. With the bug deaf, it ignores what
// it hears. Its harmless variants are:
//
//	chatty   also sends all gossip back, forever
//	batched  sends only when it has new values, which is enough if no message is lost
//	three    exits at its start if there are fewer than three nodes
type gossip struct {
	*node
	bug string
}

func newGossip(n *node, bug string) server {
	if bug == "three" {
		n.setUp = func(initialized func()) {
			n.ended = len(n.peers) < 2
			initialized()
		}
	}
	return gossip{n, bug}
}

func (g gossip) onTick() {
	if g.bug == "batched" && g.counter == len(g.values) {
		return
	}
	g.counter = len(g.values)
	for _, p := range g.peers {
		g.send(p, fields{"type": "gossip", "values": append([]any{}, g.values...)})
	}
}

func (g gossip) handle(m message) {
	var heard []any
	switch m.kind() {
	case "read":
		m.reply("read_ok", "messages", g.values)
	case "broadcast":
		heard = []any{m.body["message"]}
		m.reply("broadcast_ok")
	case "gossip":
		if g.bug != "deaf" {
			heard = m.body["values"].([]any)
		}
		if g.bug == "chatty" {
			g.send(m.src, m.body)
		}
	}
	for _, v := range heard {
		if !slices.Contains(g.values, v) {
			g.values = append(g.values, v)
		}
	}
}

// kafka keeps each log as a list in lin-kv. Its bugs are:
//
//	race    appends with write instead of cas
//	skip    a poll omits the first of several messages
//	hidden  a poll returns nothing
type kafka struct{ bug string }

func (k kafka) handle(m message) {
	switch m.kind() {
	case "send":
		k.readLog(m, m.body["key"], func(log []any) {
			update := fields{
				"type":                 "cas",
				"key":                  m.body["key"],
				"from":                 log,
				"to":                   append(slices.Clip(log), m.body["msg"]),
				"create_if_not_exists": true,
			}
			if k.bug == "race" {
				update = fields{"type": "write", "key": update["key"], "value": update["to"]}
			}
			m.call("lin-kv", update, func(reply fields) {
				if reply["type"] == "error" {
					k.handle(m)
					return
				}
				m.reply("send_ok", "offset", len(log))
			})
		})
	case "poll":
		for key, from := range m.body["offsets"].(fields) { // there is one
			k.readLog(m, key, func(log []any) { m.reply("poll_ok", "msgs", fields{key: k.listRecords(log, toInt(from))}) })
		}
	case "commit_offsets":
		maps.Copy(m.keys, m.body["offsets"].(fields))
		m.reply("commit_offsets_ok")
	default:
		m.reply("list_committed_offsets_ok", "offsets", m.keys)
	}
}

func (kafka) readLog(m message, key any, then func([]any)) {
	m.call("lin-kv", fields{"type": "read", "key": key}, func(reply fields) {
		log, _ := reply["value"].([]any)
		then(log)
	})
}

func (k kafka) listRecords(log []any, from int) []any {
	records := []any{}
	if k.bug == "skip" && len(log) > from+1 {
		from++
	}
	for i := from; i < len(log) && k.bug != "hidden"; i++ {
		records = append(records, []any{i, log[i]})
	}
	return records
}

// txn runs each transaction locally, and then sends its writes to all nodes. Its bugs are:
//
//	piecemeal  sends each write separately, which is only read uncommitted
//	alone      sends nothing
//	blind      reads return null
type txn struct{ bug string }

func (t txn) handle(m message) {
	var writes []any
	for _, element := range m.body["txn"].([]any) {
		op := element.([]any)
		if key := fmt.Sprint(op[1]); op[0] == "w" {
			m.keys[key], writes = op[2], append(writes, op)
		} else if t.bug != "blind" {
			op[2] = m.keys[key]
		}
	}
	if m.kind() == "replicate" {
		return
	}
	m.reply("txn_ok", "txn", m.body["txn"])
	size := max(1, len(writes))
	if t.bug == "piecemeal" {
		size = 1
	}
	for batch := range slices.Chunk(writes, size) {
		for _, p := range m.peers {
			if t.bug != "alone" {
				m.send(p, fields{"type": "replicate", "txn": batch})
			}
		}
	}
}

// newTimestampIDs implements unique-ids with a prefix that it gets from lin-tso before it answers
// init. With the bug no-init-ok, it never answers.
func newTimestampIDs(n *node, bug string) server {
	var prefix any // nil on all nodes, if a request does not wait for init_ok
	n.setUp = func(initialized func()) {
		n.call("lin-tso", fields{"type": "ts"}, func(reply fields) {
			prefix = reply["ts"]
			if bug != "no-init-ok" {
				initialized()
			}
		})
	}
	return handlerFunc(func(m message) {
		n.counter++
		m.reply("generate_ok", "id", fmt.Sprint(prefix, "-", n.counter))
	})
}
