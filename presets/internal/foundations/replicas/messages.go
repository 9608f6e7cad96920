package replicas

import "fmt"

// Message kinds. The key of each message is the ID of the operation that caused it.
const (
	kindWrite  = "write"
	kindUpdate = "update"
	kindRead   = "read"
	kindValue  = "value"
)

// writeRequest asks the primary to order a write. count numbers the writes of its process.
type writeRequest struct {
	op string
	assignment
	count int
}

func (writeRequest) Kind() string   { return kindWrite }
func (m writeRequest) Key() string  { return m.op }
func (m writeRequest) Text() string { return fmt.Sprint(m.assignment, " #", m.count) }

// update brings a write to a copy. The vector counts, by process, the writes that come before it,
// and the write itself.
type update struct {
	op string
	assignment
	writer int
	vector []int
}

func (update) Kind() string   { return kindUpdate }
func (m update) Key() string  { return m.op }
func (m update) Text() string { return fmt.Sprint(m.assignment, " ", m.vector) }

// readRequest asks the primary for the value of a register.
type readRequest struct{ op, key string }

func (readRequest) Kind() string   { return kindRead }
func (m readRequest) Key() string  { return m.op }
func (m readRequest) Text() string { return m.key }

// readReply answers a readRequest.
type readReply struct {
	op string
	assignment
}

func (readReply) Kind() string   { return kindValue }
func (m readReply) Key() string  { return m.op }
func (m readReply) Text() string { return m.assignment.String() }
