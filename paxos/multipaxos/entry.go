package multipaxos

import (
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
)

// entries is the part of the log that a server knows: the chosen values by slot. It may have gaps,
// and it is immutable.
type entries struct{ persistent.Map[int, string] }

func (e entries) valueAt(slot int) (value string, known bool) { return e.Lookup(slot) }

// withEntry returns the log with the value in the slot. An existing entry is never overwritten.
func (e entries) withEntry(slot int, value string) entries {
	if _, known := e.Lookup(slot); known {
		return e
	}
	return entries{e.Set(slot, value)}
}

// entriesAbove returns the entries in slots higher than the given one.
func (e entries) entriesAbove(slot int) entries { return entries{persistent.Tail(e.Map, slot+1)} }

// lastSlot returns the highest known slot, but at least base.
func (e entries) lastSlot(base int) int { return max(base, e.Last()) }

// String formats the log, such as "1: put lunch soup, 3: no-op".
func (e entries) String() string {
	if e.Len() == 0 {
		return "-"
	}
	b := make([]byte, 0, 24*e.Len())
	for slot, value := range e.All() {
		b = strconv.AppendInt(append(b, ", "...), int64(slot), 10)
		b = append(append(b, ": "...), stripRequestID(value)...)
	}
	return string(b[len(", "):])
}

func (e entries) appendTo(b []byte) []byte {
	return persistent.AppendEach(e.Map, engine.AppendInt(b, int64(e.Len())), func(b []byte, slot int, value string) []byte {
		return engine.AppendString(engine.AppendInt(b, int64(slot)), value)
	})
}

// noOp is the command that fills gaps in the log.
const noOp = "no-op"

// command is a parsed log value: an operation and, if a client sent it, the request ID.
type command struct {
	id    string // for example c1.2, the second request of c1
	words []string
}

// parseCommand parses a log value such as "c1.2 put lunch soup". The request ID is optional; no-ops
// and start lines may have none.
func parseCommand(value string) command {
	words := strings.Fields(value)
	if len(words) > 1 && isRequestID(words[0]) {
		return command{words[0], words[1:]}
	}
	return command{words: words}
}

// isRequestID reports whether word has the form of a request ID, such as "c1.2".
func isRequestID(word string) bool {
	client, number, _ := strings.Cut(word, ".")
	if number == "" || !strings.HasPrefix(client, "c") {
		return false
	}
	_, err := strconv.Atoi(number)
	return err == nil
}

// clientID returns the client that sent the command, or "" if it has no request ID.
func (c command) clientID() engine.NodeID {
	client, _, _ := strings.Cut(c.id, ".")
	return engine.NodeID(client)
}

// seqNum returns the client's sequence number for the request, or 0 if it has no ID.
func (c command) seqNum() int {
	_, number, _ := strings.Cut(c.id, ".")
	n, _ := strconv.Atoi(number)
	return n
}

// opText returns the operation and its arguments, without the request ID.
func (c command) opText() string { return strings.Join(c.words, " ") }

// arg returns the operation's i-th argument, counting from 0, or "" if there is none.
func (c command) arg(i int) string {
	if i+1 < len(c.words) {
		return c.words[i+1]
	}
	return ""
}

// stripRequestID returns a log value without its request ID, for display.
func stripRequestID(value string) string {
	if id, op, found := strings.Cut(value, " "); found && isRequestID(id) {
		return op
	}
	return value
}
