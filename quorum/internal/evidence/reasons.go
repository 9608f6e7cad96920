package evidence

import (
	"slices"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/quorum/internal/model"
	"synod/quorum/version"
)

// This file has the reasons that handlers record for the views; see [engine.Effects.Because].

// Merge is a replica's decision between the object that it held and one that arrived.
type Merge struct {
	Key                 string
	Held, Arrived, Kept version.Object
	Basis               Basis

	subject.Rewording // usually empty
}

// Basis is what decides a merge.
type Basis uint8

// What can decide a merge.
const (
	ByVectors Basis = iota
	ByTimestamp
	ByTombstone   // the timestamps are equal, and a tombstone wins
	ByCoordinator // the timestamps are equal, and the coordinator whose name sorts last wins
	ByValue       // the timestamps are equal, and the value that sorts last wins
	ByArrival     // the rule compare-versions is off, or both have one coordinator and timestamp
	ByDeviation
)

// StoredHint is what a coordinator keeps of a request for a replica that it suspects.
type StoredHint struct {
	Request string
	Owner   engine.NodeID
	Object  version.Object
}

// StoredHints is the evidence of the rule keeps-hints.
type StoredHints struct {
	subject.Rewording
	Hints []StoredHint
}

// FormedQuorum is an operation at the moment at which its coordinator had enough responses.
type FormedQuorum struct {
	model.Operation
	Counted model.Responses
	Epoch   int // of the coordinator's ring
}

// FindsPurged reports whether write is a delete, and one of its members has told this read quorum that it holds nothing.
func (q *FormedQuorum) FindsPurged(write engine.Quorum) bool {
	earlier, ok := write.Evidence.(*FormedQuorum)
	return ok && earlier.Value == version.Deleted &&
		slices.ContainsFunc(q.Counted, func(r model.Response) bool { return r.IsNotFound() && slices.Contains(write.Nodes, r.From) })
}
