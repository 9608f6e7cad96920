package lwt

import (
	"cmp"
	"strconv"

	"synod/engine"
)

// This file implements ordinary writes and deletions, which bypass Paxos. Each has a timestamp from
// its coordinator's clock, stored as the round of a Ballot. The timestamp of a decided update is
// its ballot.

// effectiveWrite returns the write that determines the row: the ordinary write unless it is older
// than the commit.
func effectiveWrite(committed, ordinary Vote) Vote {
	if ordinary.Cast() && ordinary.Ballot.Round >= committed.Ballot.Round {
		return ordinary
	}
	return committed
}

// isNewerWrite reports whether the ordinary write a supersedes b. The later timestamp wins; in a
// tie, a deletion wins, then the higher coordinator ID, then the larger value.
func isNewerWrite(a, b Vote) bool {
	deletes := func(v Vote) int {
		if v.Value == Tombstone {
			return 1
		}
		return 0
	}
	return cmp.Or(cmp.Compare(a.Ballot.Round, b.Ballot.Round), cmp.Compare(deletes(a), deletes(b)), a.Compare(b)) > 0
}

// startOrdinaryWrite sends a timestamped value to the replicas, without Paxos.
func (co coordinator) startOrdinaryWrite(self engine.NodeID, value string, fx *engine.Effects) coordinator {
	at := Ballot{Round: co.nextTimestamp(), By: self}
	co.clock, co.ballot, co.value, co.phase = at.Round+1, at, value, writing
	asked := co.c.recipients(Ballot{Round: at.Round + 1, By: self})
	fx.Why("write", co.change, strconv.Itoa(at.Round), co.c.replicas.Names(asked))
	fx.Broadcast(co.c.replicas.List(asked), write{at, value, at})
	return co
}

// onWritten collects acknowledgements of an ordinary write or a repair until it has a quorum.
func (co coordinator) onWritten(from engine.NodeID, m written, fx *engine.Effects) coordinator {
	if !co.shouldCountReply(from, m.For, fx, writing, repairing) {
		return co
	}
	co.replies |= co.c.replicas.Bit(from)
	if !co.c.quorum.Has(co.countedReplies()) {
		fx.Why("count-written", co.c.formatCount(co.countedReplies()), string(from))
		return co
	}
	if co.phase == repairing {
		fx.Why("repaired", co.ordinary.Value)
		return co.useRow(fx)
	}
	co.c.replicas.Formed(co.replies, fx)
	fx.Why("acknowledged", co.change, co.c.replicas.Names(co.replies))
	return co.respond(engine.OK, Acknowledged, fx)
}

// noteOrdinaryWrite merges the ordinary write v that one replica reported, keeping the newest and
// the replicas that have it.
func (co coordinator) noteOrdinaryWrite(bit set, v Vote) coordinator {
	switch {
	case !v.Cast():
	case v == co.ordinary:
		co.haveOrdinary |= bit
	case !co.ordinary.Cast() || isNewerWrite(v, co.ordinary):
		co.ordinary, co.haveOrdinary = v, bit
	}
	return co
}

// currentRow returns the row's value according to the replies so far.
func (co coordinator) currentRow() string {
	return rowValue(effectiveWrite(co.latestCommit, co.ordinary))
}

// rowIsOrdinaryWrite reports whether an ordinary write, and not a commit, determines the row.
func (co coordinator) rowIsOrdinaryWrite() bool {
	return co.ordinary.Cast() && effectiveWrite(co.latestCommit, co.ordinary) == co.ordinary
}

// repairRow sends the newest ordinary write to the quorum members that lack it (read repair).
func (co coordinator) repairRow(lacking set, fx *engine.Effects) coordinator {
	fx.Why("repair-row", co.ordinary.Value, co.c.replicas.Names(lacking))
	co.phase, co.replies = repairing, 0
	fx.Broadcast(co.c.replicas.List(lacking), write{co.ordinary.Ballot, co.ordinary.Value, co.ballot})
	return co
}

// onWrite stores an ordinary write unless the replica has a newer value, and acknowledges it either
// way.
func (r replica) onWrite(from engine.NodeID, m write, fx *engine.Effects) replica {
	v, held := Vote{Ballot: m.N, Value: m.Value}, effectiveWrite(r.committed, r.ordinary)
	switch {
	case v == r.ordinary:
		fx.Why("stored-already", m.Value, strconv.Itoa(m.N.Round))
	case effectiveWrite(r.committed, v) != v || (r.ordinary.Cast() && !isNewerWrite(v, r.ordinary)):
		fx.Why("older-write", m.Value, strconv.Itoa(m.N.Round), rowValue(held), strconv.Itoa(held.Ballot.Round))
	default:
		fx.Why("store", m.Value, strconv.Itoa(m.N.Round), rowValue(held))
		r.ordinary = v
		fx.Fact(factWrite, m.N.String(), m.Value)
	}
	fx.Send(from, written{m.N, m.For})
	return r
}

// supersedeOrdinaryWrite drops the replica's ordinary write if it is older than the commit m.
func (r replica) supersedeOrdinaryWrite(m commit, fx *engine.Effects) replica {
	if v := (Vote{Ballot: m.N, Value: m.Value}); effectiveWrite(v, r.ordinary) != v {
		fx.Why("older-commit", m.N.String(), m.Value, r.currentRow(), strconv.Itoa(r.ordinary.Ballot.Round))
		return r
	}
	fx.Why("commit", m.N.String(), m.Value, r.currentRow())
	r.ordinary = Vote{}
	return r
}
