package declare

import (
	"synod/engine"
	"synod/engine/declare/progress"
	"synod/engine/declare/subject"
)

// Role answers questions about single nodes. Each function is called only for a node of its role. If no parameter names
// that node, it is the receiver of the message, or the client of the call or operation.
type Role struct {
	// DescribeLoss returns a sentence on what the receiver misses with a lost message, or "" if the waits say all.
	DescribeLoss func(now *engine.World, m *engine.Message) string
	// DescribeDelay does the same for a delayed message.
	DescribeDelay func(now *engine.World, m *engine.Message) string
	// DescribeSilence returns a sentence on what the sender of m does, now that the receiver has refused it. It does not
	// name the receiver, so that it also suits several refusals. If the receiver has replied, it may return "".
	DescribeSilence func(now *engine.World, m *engine.Message, hasReplied bool) string
	// Revise returns a rule that the node why.Node has applied in a step, with arguments that gain from what only an
	// observer knows. They must be just as true as the node's own.
	Revise func(s *engine.Step, why engine.Why) engine.Why
	// Detects returns the node that a timer suspects, or else trusts again. peer is "" for any other timer. Such steps come
	// in rounds, which the screen shows as one.
	Detects func(timer string) (peer string, isSuspicion bool)

	// FindLag returns what a restarted server has missed, as Display.DescribeFate names it, or the zero Lag.
	FindLag func(now *engine.World, id engine.NodeID) progress.Lag
	// EntryNumber returns the number by which texts refer to the entry at an index of a node's engine.Log, or "" if that
	// depends on an entry that the node lacks. It is for logs that are not numbered from 1.
	EntryNumber func(n engine.Node, index int) string
	// Takeover returns the slots that a node has to settle while it takes over a log, and otherwise nil.
	Takeover func(n engine.Node) []subject.OpenSlot
	// HasLostLease reports whether a node has stopped acting as leader by the time its own clock reads now. A lease
	// expires without any change to the node's state, so engine.Role.Leads still holds afterwards.
	HasLostLease func(n engine.Node, now int64) bool
	// MayAppoint reports whether a node that chooses the leader, as Kafka's controller does, may choose the server, so
	// that the two need no majority.
	MayAppoint func(n engine.Node, server engine.NodeID) bool

	// IsBehind reports whether a replica of a store has missed an acknowledged write of a key.
	IsBehind func(now *engine.World, id engine.NodeID, key string) bool
	// FindConcurrentMiss is required with IsBehind. It reports whether a replica that is behind holds a version that no other
	// has replaced, so that what it has missed is concurrent with it. value is a missed value, or "" if naming one would mislead.
	FindConcurrentMiss func(now *engine.World, id engine.NodeID, key string) (value string, isConcurrent bool)
	// OwesRepair reports whether a node has found stale copies, which it will repair by its timeout at the latest.
	OwesRepair func(n engine.Node) bool

	// The remaining fields are for clients.

	// OnTimeout completes "c1 …" for a client that declares no wait, and does not give up when it times out.
	OnTimeout string
	// LastServer returns the server that has answered a client's last request, which need not be the one that it names.
	LastServer func(n engine.Node) engine.NodeID
	// HasFailedCondition reports whether the client's card shows op as a failure, although its outcome is OK.
	HasFailedCondition func(op *engine.Op) bool
	// MayRetryAfter reports whether the client's next call that equals failed is still a retry, although it has called other
	// since. That holds for an auxiliary call, such as the question who leads.
	MayRetryAfter func(now *engine.World, failed, other *engine.Op) bool
	// WaitsInLine reports whether a client asks for a lock whose holder is running and can keep it. It is set only for
	// clients that can take locks.
	WaitsInLine func(now *engine.World, id engine.NodeID) bool
	// ListTargets returns the servers through which a call reaches a leader that can commit. If there are none, it returns
	// the leaders that the client can reach, or else all servers that it can reach. It replaces the redirect message that
	// the models leave out. Unlike Routing, it affects only the requests that a user makes on the screen.
	ListTargets func(now *engine.World, call engine.Choice) []engine.NodeID
	// Routing is set if the clients know through which servers a call can succeed.
	Routing *Routing
	// Opening is set if the workload can begin with a demonstration.
	Opening *Opening
	// IsIndependent is set if the clients do not wait for the turns that their workload declares.
	IsIndependent bool
}

// Routing chooses the server of a call. All fields are required.
type Routing struct {
	// ListServers returns the servers that are worth sending the call to, the best first.
	ListServers func(now *engine.World, call engine.Choice) []engine.NodeID
	// FindServer returns the server that a call goes to, also if it names none, or "" if it is not known.
	FindServer func(now *engine.World, call engine.Choice) engine.NodeID
	// CanServe reports whether a call for which ListServers has listed a server can succeed there.
	CanServe func(now *engine.World, call engine.Choice, server engine.NodeID) bool
}

// Opening is a demonstration with which automatic clients begin. Only IsRunning is required.
type Opening struct {
	// IsRunning reports whether the requests so far are those of the demonstration.
	IsRunning func(now *engine.World) bool
	// JoinsNow reports whether a client makes its next request at once, although it is not its turn.
	JoinsNow func(now *engine.World, id engine.NodeID) bool
	// WaitsNow reports whether a client keeps its request back. It makes the request one latency after the wait has ended,
	// or as soon as nothing else can happen.
	WaitsNow func(now *engine.World, id engine.NodeID) bool
	// PaceMessage returns how long a message of any node takes, in percent of the nominal latency, or 0 for a random
	// time. For a message that it has made unusually slow, it is asked again after every step.
	PaceMessage func(now *engine.World, m *engine.Message) (percent int)
}

// IsPacing reports whether o, which may be nil, is running and decides when its clients make their requests.
func (o *Opening) IsPacing(now *engine.World) bool {
	return o != nil && o.WaitsNow != nil && o.IsRunning(now)
}
