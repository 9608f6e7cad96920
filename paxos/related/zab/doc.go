// Package zab implements FIFO majority broadcast in the form of Zab, the protocol of ZooKeeper. A
// leader turns requests into transactions and numbers them. A transaction is delivered once a
// majority has logged it.
//
//	looking  ── vote ──────────▸ all     who has the most recent history?
//	follower ── followerinfo ──▸ leader
//	         ◂─ leaderinfo ─────         a new epoch, above all accepted ones
//	         ── ackepoch ──────▸         accepted; current epoch and last zxid
//	         ◂─ diff, trunc or snap      the leader's history
//	         ◂─ newleader ──────
//	         ── ack ───────────▸         on a majority, the leader is established
//	         ◂─ uptodate ───────
//	         ◂─ proposal ───────         then, for each transaction
//	         ── ack ───────────▸
//	         ◂─ commit ─────────
//
// Zab is not Paxos. Links are FIFO, a leader's transactions form a sequence without gaps, and a new
// leader imposes its own history instead of collecting votes slot by slot. A transaction is
// identified by a zxid such as 2.1: its leader's epoch and a counter. The package is grouped with
// the Paxos logs because it solves the same problem with majorities and epochs.
//
// With "tree: true", transactions create and delete the znodes of locks (tree.go), servers keep
// sessions and watches (sessions.go), and clients follow the lock recipe (lockclient.go).
//
// With "election: oracle", every peer that looks names itself, so false timeouts can cause one election after another.
//
// Differences from ZooKeeper: without a tree, a history is a list of values and a read returns the
// last one delivered. There are no snapshots on disk. A DIFF or TRUNC carries the transactions
// that follow it in the same message. Timers replace pings. A follower takes its leader's
// decisions in link order and never asks for them. labels.txt lists further differences.
package zab
