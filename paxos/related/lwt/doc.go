// Package lwt implements Apache Cassandra's lightweight transactions: compare-and-set on one
// partition, using Paxos without a leader. Each operation runs Paxos instances one after another
// until one decides its own proposal, first finishing any that others left incomplete.
//
//	coordinator                  replica
//	prepare      ── Prepare ───▸ onPrepare   reports what it has accepted and committed
//	onPromise    ◂─ Promise ────
//	readRow      ── Read ──────▸             version 1; version 2 gets the row with the promise
//	onRow        ◂─ Row ────────
//	propose      ── Propose ───▸ onPropose   an update, or the empty proposal
//	onAccepted   ◂─ Accepted ───
//	commit       ── Commit ────▸ onCommit    writes the row
//	onCommitted  ◂─ Committed ──
//
// As in package caspaxos, each proposal derives from what was read. Here, however, deciding and
// writing are separate steps: an update is decided when a quorum accepts it, and becomes visible
// when it is committed. Most rules concern the time between the two.
//
// A coordinator retries without back-off, so two of them can duel without end, even if both only read.
//
// In version 2, as in Cassandra's PaxosPrepare, a replica's accepted empty proposal ends its promise to a writer, although
// perhaps only a minority has it. So an unfinished update can still be decided after a fast read has missed it.
//
// Sources: the notes on lightweight transactions and Paxos in Cassandra's source
// (service/paxos/Paxos.md), the comment on its class Paxos and, for version 1, its class
// StorageProxy.
package lwt
