package subject

import "synod/engine"

// Coordination is what the chart.Observer of a store knows of the nodes that coordinate the clients' requests. The picture
// may then draw that role on a card of its own. A node forgets a request that is over, but the observer remembers it.
type Coordination interface {
	// CoordinatorOf describes the node that serves a client's latest request. Its Node is "" if there is no such request.
	CoordinatorOf(now *engine.World, client engine.NodeID) Coordinator
	// ServedBy returns the client whose request a message serves, and the end of the message that coordinates it.
	// Both are "" if it belongs to no request.
	ServedBy(m *engine.Message) (client, coordinator engine.NodeID)
	// IsCoordinatorRule reports whether a node applies a rule as a coordinator, and not as a replica.
	IsCoordinatorRule(id string) bool
	// MayCompare reports whether the overlap of two quorums may be marked. It may not if the history marks other nodes,
	// because it compares the read with a rival write.
	MayCompare(write, read *engine.Quorum) bool
}

// Coordinator is a node in its role for one request.
type Coordinator struct {
	Node    engine.NodeID
	Role    string          // such as "coordinator"
	Request string          // the word that may precede the tally's label, as in "put acks", or ""
	Key     string          // of the request
	Stage   Stage           // of the request at that node
	Members []engine.NodeID // the nodes that it asks
	Timers  []string        // the names of the node's timers that act on the request

	Tally   engine.Row   // who has answered, or why nobody has
	Written []engine.Row // the version that a write sends, and a remark on its acks
	Replies []Reply      // to a read, one for each version
	Verdict []string     // the wordings of which version wins, longest first; may be nil
	Outcome []string     // the wordings of how the request has ended, longest first; nil until it has

	// Concerns reports whether a message keeps the node in its role after its answer: that answer, a repair, or a part of
	// an exchange that it still waits for. It is nil until the node has accepted the request.
	Concerns func(*engine.Message) bool

	Reads         bool // the request is a read
	Compares      bool // its replies differ from each other, or from what the node has stored since
	HasReadQuorum bool // its tally takes no further reply
	HasTimedOut   bool // it has given up without a quorum
	HasAnswered   bool // it has sent the client a result or an error
	IsOvertaken   bool // the node stores a write that the result lacks
	IsPast        bool // the verdict is in the past tense
	IsCurrent     bool // it is the latest request, and no fault has followed its end
}

// Reply is a version among the replies to a read.
type Reply struct {
	Version engine.Row // its label lists the senders
	From    []engine.NodeID

	IsLate     bool // it has arrived after the quorum
	IsInResult bool // a late reply that is not causes a repair
	IsStored   bool // the coordinator stores it too
}

// Stage is how far a request has come at its coordinator.
type Stage uint8

// The stages.
const (
	Expected Stage = iota // it has not arrived
	Open                  // the node has it in its state
	Closed                // the node has forgotten it
)
