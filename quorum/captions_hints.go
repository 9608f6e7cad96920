package quorum

import (
	"slices"

	"synod/engine"
	"synod/internal/prose"
	"synod/quorum/internal/evidence"
	"synod/quorum/internal/model"
	"synod/quorum/internal/wording"
	"synod/quorum/ring"
)

// This file chooses the rules of rules.txt that explain hints. A hint is the whole story of a fallback node's step. For a
// coordinator it is a footnote to the write, so there one rule has the headline, and keeps-hints adds a sentence to it.

// narrateHint adds the caption for a node that has just stored e, if that is for another node.
func narrateHint(e entry, fx *engine.Effects) {
	if owner := model.SeatOwner(e.Seat); owner != "" && fx.Explaining() {
		fx.Why("kept-for", e.Key, string(owner), valueList(e.Object))
	}
}

// narrateInitialHints adds the captions for the hints of a write that has just started, before any is stored. replicas
// is the preference list, from which op.Seats has been derived.
func (r replica) narrateInitialHints(op *operation, replicas []ring.Seat, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	hints := r.listOwnHints(op, op.Seats)
	missed := sortedUnion(ownersOf(hints), model.NodesOf(slices.DeleteFunc(slices.Clone(replicas), func(s ring.Seat) bool {
		return r.StandIn != model.CoordinatorHints || !slices.Contains(r.Suspects, s.Node)
	})))

	// If the write succeeds in this step, its success is the headline.
	hasHeadline := len(missed) > 0 && !r.succeedsAtOnce(op)
	if hasHeadline {
		sending := r.sendingClause(op.Seats)
		fx.Why("write-leaves-out", slices.Concat(describeMissed(op.Key, missed, hints), []string{op.Object.String(), sending})...)
	}

	isPlainPut := len(op.Object.Siblings) == 1 && !op.Object.Tombstone() // any other has a longer caption of its own
	r.narrateOwnHints(op, hints, hasHeadline && isPlainPut, fx)
}

// narrateTimeoutHints adds the captions for the hints of a write that has timed out, before any is stored. hints are
// their seats, and silent are those of all replicas that have not answered.
func (r replica) narrateTimeoutHints(op *operation, hints, silent []ring.Seat, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	// A write that is still open succeeds or fails in this step, and that is the headline.
	hints = r.listOwnHints(op, hints)
	missed := sortedUnion(model.NodesOf(r.otherSeats(silent)))
	hasHeadline := len(missed) > 0 && op.Phase == model.Answered
	if hasHeadline {
		fx.Why("write-left-out", append(describeMissed(op.Key, missed, hints), r.nameWriteWithKey(op))...)
	}
	r.narrateOwnHints(op, hints, hasHeadline, fx)
}

// narrateRedirect adds the caption for a request that turns from a suspected replica to the node of a fallback seat.
func (r replica) narrateRedirect(op *operation, fallback ring.Seat, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}

	role := "a fallback node"
	if r.IsReplica(fallback.Node, op.Key, r.View) { // on Riak's ring, one node can have both parts
		role = "another replica"
	}
	fx.Why("redirect", string(op.Client()), string(fallback.For), string(fallback.Node), op.ID, role)
}

// nameHandoff returns the term for sending kept data to its owner. A ring change also leaves such data behind, and the
// store does not tell it from a write for an unreachable replica, so the term is general once the ring has changed.
func (r replica) nameHandoff() string {
	if r.View.Epoch > 0 {
		return "Handoff"
	}
	return "Hinted handoff"
}

// describeMissed returns the arguments that the rules about a write which misses some replicas have in common.
func describeMissed(key string, missed []engine.NodeID, hints []ring.Seat) []string {
	mark := "hint"
	if len(hints) == 0 {
		mark = "no hint"
	}
	count := len(missed)
	return []string{
		key,
		prose.List(missed),
		prose.Plural(count, "is a replica", "are replicas"),
		prose.Plural(count, "it is", "they are"),
		mark,
	}
}

// narrateOwnHints adds one sentence for all the seats in which the coordinator is about to keep the write of op. If
// the caption has room, the sentence also says what a hint is for.
func (r replica) narrateOwnHints(op *operation, hints []ring.Seat, hasRoom bool, fx *engine.Effects) {
	owners := ownersOf(hints)
	if len(owners) == 0 {
		return
	}

	preposition, purpose := prose.Plural(len(owners), "for", "for each of"), ""
	if hasRoom && len(owners) == 1 {
		purpose = ", to hand off when it can reach " + string(owners[0])
	}
	value := valueList(op.Object)
	if len(op.Object.Siblings) > 1 { // the headline names the others
		value = wording.WithTombstones([]string{op.Value})[0]
	}
	fx.Why("keeps-hints", op.Key, prose.List(owners), value, preposition, purpose, model.SpaceList(owners))

	// The history sees a fallback's copy arrive in a put message, but a hint has no message.
	var stored evidence.StoredHints
	for _, s := range hints {
		stored.Rewording = append(stored.Rewording, "kept-for")
		if model.IsHint(s) {
			kept := r.Reconcile(r.Store.Lookup(op.Key, s.Name), op.Object)
			stored.Hints = append(stored.Hints, evidence.StoredHint{Request: op.ID, Owner: s.For, Object: kept})
		}
	}
	fx.Because(stored)
}

// listOwnHints returns those of the seats in which the coordinator keeps the write of op for another node. A seat that
// already has a newer version does not count.
func (r replica) listOwnHints(op *operation, seats []ring.Seat) []ring.Seat {
	return slices.DeleteFunc(slices.Clone(seats), func(s ring.Seat) bool {
		isOwnHint := s.Node == r.ID && model.SeatOwner(s.Name) != ""
		return !isOwnHint || !r.wouldKeep(entry{Key: op.Key, Seat: s.Name, Object: op.Object})
	})
}

// ownersOf returns the nodes for which the seats hold data, each once.
func ownersOf(seats []ring.Seat) []engine.NodeID {
	var owners []engine.NodeID
	for _, s := range seats {
		owners = append(owners, model.SeatOwner(s.Name))
	}
	return sortedUnion(owners)
}

func sortedUnion(lists ...[]engine.NodeID) []engine.NodeID {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(lists...))))
}

// succeedsAtOnce reports whether the coordinator's own seats are a quorum for a write that has just started.
func (r replica) succeedsAtOnce(op *operation) bool {
	return r.QuorumProgress(r.withOwnAcks(op)) == model.Met
}

// withOwnAcks returns a copy of a write with the acks of the coordinator's own seats, which store it in its first step.
func (r replica) withOwnAcks(op *operation) *operation {
	alone := *op
	for _, s := range op.Seats {
		if s.Node == r.ID {
			alone.Responses = alone.Responses.AddOnce(response{From: r.ID, Seat: s.Name, Durable: model.IsHint(s) || r.PersistBeforeAck})
		}
	}
	return &alone
}
