package abd

// Message kinds.
const (
	kindQuery      = "query"
	kindQueryReply = "query-reply"
	kindUpdate     = "update"
	kindAck        = "ack"
)

// The key of each message is the ID of the client's operation, so that a reply cannot be attributed
// to another operation.

// query asks a server for its value.
type query struct{ Op string }

func (query) Kind() string  { return kindQuery }
func (m query) Key() string { return m.Op }
func (query) Text() string  { return "" }

// queryReply reports a server's value and timestamp.
type queryReply struct {
	Op   string
	Held Stamped
}

func (queryReply) Kind() string   { return kindQueryReply }
func (m queryReply) Key() string  { return m.Op }
func (m queryReply) Text() string { return m.Held.String() }

// update asks a server to store a value, unless it has a newer one.
type update struct {
	Op string
	To Stamped
}

func (update) Kind() string   { return kindUpdate }
func (m update) Key() string  { return m.Op }
func (m update) Text() string { return m.To.String() }

// ack confirms that the server has the value of an [update], or a newer one.
type ack struct{ Op string }

func (ack) Kind() string  { return kindAck }
func (m ack) Key() string { return m.Op }
func (ack) Text() string  { return "" }
