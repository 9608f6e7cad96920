package maelstrom

import (
	"encoding/json"
	"slices"
	"strings"

	"synod/engine"
)

// kvStore is a key-value service. Each node sees a prefix of its log of writes.
//
//   - lin-kv is linearizable: the prefix is the whole log.
//   - seq-kv is sequentially consistent: a request that changes nothing runs on the node's prefix,
//     and any other on the whole log.
//   - lww-kv is eventually consistent: every request runs on the prefix and the node's own writes.
//
// Maelstrom extends a prefix by a random amount before each request. Here it grows by half of the
// rest after each request, and completely when the node's refresh timer fires.
//
// Source: github.com/jepsen-io/maelstrom, doc/services.md
type kvStore struct {
	name   string
	legacy bool // a prefix starts complete, does not grow by itself, and applies only to reads
	log    []logEntry
	views  []nodeView // sorted by node; none for lin-kv
}

type logEntry struct {
	key, value string
	writer     engine.NodeID // only in lww-kv
}

type nodeView struct {
	node   engine.NodeID
	length int // length of the log prefix that the node sees
}

func (s kvStore) AppendTo(b []byte) []byte {
	for _, e := range s.log {
		b = engine.AppendString(engine.AppendString(b, e.key), e.value)
		if e.writer != "" {
			b = engine.AppendString(b, string(e.writer))
		}
	}
	for _, v := range s.views {
		b = engine.AppendInt(engine.AppendString(b, string(v.node)), int64(v.length))
	}
	return b
}

func (s kvStore) Fields() []engine.Field {
	var all []string
	for i, e := range s.log {
		if !slices.ContainsFunc(s.log[i+1:], func(later logEntry) bool { return later.key == e.key }) {
			all = append(all, strings.Trim(e.key, `"`)+"="+e.value)
		}
	}
	slices.Sort(all)
	if len(all) == 0 {
		all = []string{"-"}
	}
	fields := []engine.Field{{ID: "holds", Text: strings.Join(all, " "), Durable: true}}
	var old []string
	for _, v := range s.views {
		if v.length < len(s.log) {
			old = append(old, string(v.node))
		}
	}
	if len(old) > 0 {
		fields = append(fields, engine.Field{ID: "behind", Text: strings.Join(old, " "), Durable: true})
	}
	return fields
}

// refreshTimerPrefix starts the name of the timer that refreshes a view. The node ID follows it.
const refreshTimerPrefix = "show-"

func (s kvStore) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Fire:
		s = s.withView(engine.NodeID(strings.TrimPrefix(in.Timer, refreshTimerPrefix)), len(s.log))
	case engine.Deliver:
		next, reply := s.handleRequest(in.From, in.Body.(body))
		s = next.(kvStore)
		fx.Send(in.From, reply)
	}
	for _, v := range s.views {
		fx.Disarm(refreshTimerPrefix + string(v.node))
		if v.length < len(s.log) {
			fx.Arm(refreshTimerPrefix + string(v.node))
		}
	}
	return s
}

// withView returns the store in which a node sees the given number of entries.
func (s kvStore) withView(id engine.NodeID, length int) kvStore {
	if s.name == "lin-kv" {
		return s
	}
	s.views = slices.Clone(s.views)
	compareNode := func(v nodeView, id engine.NodeID) int { return strings.Compare(string(v.node), string(id)) }
	i, known := slices.BinarySearchFunc(s.views, id, compareNode)
	if !known {
		s.views = slices.Insert(s.views, i, nodeView{node: id})
	}
	s.views[i].length = length
	return s
}

// visibleLength returns how many entries of the log a node sees.
func (s kvStore) visibleLength(to engine.NodeID) int {
	for _, v := range s.views {
		if v.node == to {
			return v.length
		}
	}
	if s.legacy || s.name == "lin-kv" {
		return len(s.log)
	}
	return 0
}

// lookup returns the value of a key in the first n entries of the log and the reader's own writes, or
// "".
func (s kvStore) lookup(key string, n int, reader engine.NodeID) string {
	for i, e := range slices.Backward(s.log) {
		if e.key == key && (i < n || e.writer == reader) {
			return e.value
		}
	}
	return ""
}

func (s kvStore) handleRequest(from engine.NodeID, b body) (service, body) {
	key, visible := string(b.field("key")), s.visibleLength(from)
	old := s.lookup(key, visible, from)
	reply, value, writes := s.execute(b, old)
	isUpdate := writes && value != old
	if s.legacy {
		isUpdate = b.kind == "write" || b.kind == "cas"
	}
	entry := logEntry{key: key}
	switch {
	case s.name == "lww-kv":
		entry.writer, isUpdate = from, false
	case isUpdate:
		old = s.lookup(key, len(s.log), from)
		reply, value, writes = s.execute(b, old)
	default:
		writes = false
	}
	entry.value = value
	if writes {
		s.log = append(slices.Clip(s.log), entry)
	}
	switch {
	case isUpdate && (writes || old != "" || !s.legacy):
		visible = len(s.log)
	case !s.legacy:
		visible = (visible + len(s.log) + 1) / 2
	}
	return s.withView(from, visible), reply
}

// execute returns the response to a request on a key that has the value old, or "" if it is missing,
// and the value that the request writes.
func (s kvStore) execute(b body, old string) (reply body, value string, writes bool) {
	creates := string(b.field("create_if_not_exists")) == "true" && s.name != "lww-kv"
	switch {
	case b.kind == "write":
		return replyTo(b, "write_ok", nil), string(b.field("value")), true
	case b.kind != "read" && b.kind != "cas":
		return errorReply(b, 10, "there are read, write and cas"), "", false
	case old == "" && (b.kind == "read" || !creates):
		return errorReply(b, 20, "key does not exist"), "", false
	case b.kind == "read":
		return replyTo(b, "read_ok", map[string]any{"value": json.RawMessage(old)}), "", false
	case old != "" && old != string(b.field("from")):
		return errorReply(b, 22, "expected another value than "+old), "", false
	}
	return replyTo(b, "cas_ok", nil), string(b.field("to")), true
}
