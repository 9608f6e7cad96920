// Package primarybackup implements a primary-backup replicated log in which every in-sync member stores
// each write and an external authority decides the membership. This is the design of PacificA,
// Vertical Paxos, GFS chunks, HDFS pipelines, RabbitMQ's mirrored queues and Kafka's in-sync
// replicas (ISR).
//
//	client ── append ──▸ leader ◂─ fetch ──── follower × the rest of the ISR
//	                            ─ records ──▸      wait for all of them
//	       ◂─ appended ─
//	authority ── config ──▸ members   an epoch, its leader and the ISR
//	          ◂── alter ─── leader    shrink or expand the ISR
//
// No step needs a majority. A record is acknowledged once the whole ISR has it, so any
// in-sync member can lead next and all but one of them may fail. In return, one slow member
// blocks all writes until it is removed, and the authority's ISR must always be correct.
//
// Followers fetch records (pull), receive them from the leader (push), or receive them from
// a predecessor (chain). Reporting a log end offset acknowledges all earlier records. A
// failed write is either retransmitted, or reported to the client and left in place. Stale
// replicas either catch up or are deleted.
//
// Reads are linearizable only at a leader with a lease, without in-place writes, and while the clocks agree.
//
// In a steady group, a client resends a record whose fate is unknown. The leader recognizes it by
// its origin, except with in-place writes, which append it again.
//
// The model differs from those systems in these ways:
//
//   - There is one log, and it is never copied in parts.
//   - The authority is a single node, so it never disagrees with itself.
//   - The authority declares a member failed when a timer fires, which may be wrong.
//   - A member that joins a chain copies from the head, so it may be ahead of its predecessors. If the head
//     then fails, the copies differ until the next record arrives.
//   - A member accepts each request once, which models the client's connection.
//
// labels.txt lists the further differences of each system.
//
// The authority is in authority.go and election.go. A member's state is in member.go, its
// two roles in leader.go and follower.go, and its client API in serve.go. chain.go,
// inplace.go, lease.go, partition.go and stale.go hold the variants.
package primarybackup
