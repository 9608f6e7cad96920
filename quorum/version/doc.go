// Package version implements version vectors and the conflict resolution of a Dynamo-style store.
//
// An Object is what a replica stores for a key: one value, or several concurrent siblings, under
// one Vector. A Scheme defines how writes are identified and which siblings a merge keeps:
//
//	dotted    dotted version vectors: a vector of per-replica counters, and a dot per sibling
//	vectors   the vector only
//	latest    as vectors, but only the sibling with the latest timestamp is kept
//	clients   as dotted, but each client counts its own writes
//	lww       last write wins: the highest timestamp is kept, and a tombstone wins a tie
//
// The tests check the schemes against causal histories, in which each write carries the set
// of all writes that its writer had seen.
package version
