package engine

// NodeID identifies a node, which is one instance of a role, such as A1, P2 or dev3.
type NodeID string

// HostID identifies a host: the machine that runs one or more nodes, and the unit that crashes. By
// default each node has its own host with the same name.
type HostID string

// Node is the state of one node: an immutable value.
//
// Implement it on a struct with value receivers, so that Step modifies its own copy. Clone a slice
// or map before changing it, because earlier states share it, and never depend on the iteration
// order of a map.
type Node interface {
	// AppendTo appends a canonical encoding of the node's state to b. Two values of a node are
	// treated as equal exactly when their encodings are, so it must cover every field that can
	// change. AppendState derives it.
	AppendTo(b []byte) []byte
	// Step handles one input and returns the node's next value. It must depend only on the receiver
	// and the input, and request all side effects through fx.
	Step(in Input, fx *Effects) Node
	// Fields returns the node's state for display and for expressions, in a fixed order.
	Fields() []Field
}

// Field is one named value of a node's state, as the user sees it.
type Field struct {
	ID      string // such as "promised"; label sets and expressions refer to it
	Text    string // canonical ASCII text; "-" for no value
	Durable bool   // survives a Volatile crash
	Count   Count  // if set, the node's details draw it as ●○ in place of the text; see [Count.Field]
}

// Body is the content of a message. Kind and Key are part of the message's address, and Text is the
// rest. Together they must describe the body completely: two bodies with the same kind, key and
// text are treated as the same message.
type Body interface {
	Kind() string // declared in Protocol.Kinds, such as "promise"
	Key() string  // its subject, such as a ballot, slot or request: one word, or ""
	Text() string // the remaining content as canonical ASCII, or ""
}

// InputKind is the type of an [Input].
type InputKind uint8

// The kinds of input.
const (
	Deliver InputKind = iota // a message arrives; see From and Body
	Fire                     // a timer fires; see Timer
	Call                     // a client calls an operation; see Op
	Crash                    // the host crashes; see Loss. Return what survives; effects are ignored
	Restart                  // the host restarts with what survived the crash
	Begin                    // sent once before the first step, if NodeSpec.Begins is set
)

// Input is one event that a node handles in Step.
type Input struct {
	Kind  InputKind
	Self  NodeID
	From  NodeID // for Deliver
	Body  Body   // for Deliver
	Timer string // for Fire
	Arg   int    // for Fire: the number that the step names, or 0; see TimerSpec.Arg
	Op    Op     // for Call
	Loss  string // for Crash: Volatile, or the ID of a Loss of the role
	Now   int64  // the host's clock if Role.Clock is set, otherwise 0

	Deviation string // for Deliver to a [Deviator]: how to break the rules, or ""
}
