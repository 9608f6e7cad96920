package model

// The timers that a node arms.
const (
	// TimeoutTimer ends the wait of a coordinator or a client.
	TimeoutTimer = "timeout"
	// SpeculateTimer triggers a speculative retry: a read that asked just enough replicas asks one
	// more, and one that waits for its read repair repairs more.
	SpeculateTimer = "speculate"
	// FlushTimer makes a replica write its in-memory data to disk.
	FlushTimer = "flush"
	// ReapTimer fires when the grace period of a tombstone ends.
	ReapTimer = "reap"
)

// A coordinator's timers follow from its open requests, and its failure detector's from the nodes
// that it suspects, so they are not stored; see [engine.ImpliedTimer].
const (
	RequestPrefix = TimeoutTimer + "-" // timeout-c1-2 gives up on the request c1.2
	SuspectPrefix = "suspect-"
	TrustPrefix   = "trust-"
)
