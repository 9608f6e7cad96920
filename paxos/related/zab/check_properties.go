package zab

import (
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
	"synod/paxos/internal/guarded"
)

// Fact kinds. Properties read them; nodes cannot.
const (
	factEstablished = "established" // the node leads the epoch, and a quorum has its history
	factDelivered   = "delivered"   // the node delivered the transaction at this position
	factTruncated   = "cut"         // the node removed the transactions after this zxid
	factWoken       = "woken"       // the node fired a client's watch for this transaction
	factHolds       = "holds"       // the client believes it holds a lock, with this token
)

func factKinds() []engine.FactKind {
	return append([]engine.FactKind{
		{ID: factEstablished, Glyph: "♛", Milestone: true, Decision: "established",
			Says: "{node} leads epoch {key}, and its history has {value}", FormatValue: describeText},
		{ID: factDelivered, Done: "delivered", Glyph: "★", Milestone: true, Decision: "committed",
			Says: "{node} delivers {value}, as its transaction {key}", FormatValue: describeText},
		{ID: factTruncated, Glyph: "✂", Milestone: true, Says: "{node} removes {value}", FormatValue: describeText},
		{ID: factWoken, Done: "woken", Says: "{node} wakes {value}, with transaction {key}"},
		{ID: factHolds, Glyph: "◆", Milestone: true, Says: "{node} believes that it holds the lock, with {key}"},
	}, guarded.Facts()...)
}

const (
	sourceSpec      = "ZooKeeper, Zab.tla"
	sourceInternals = "ZooKeeper documentation, Internals"
)

// properties returns the invariants and the reachability goals. Package presets adds the properties
// of client histories.
func (c *cluster) properties() []engine.Property {
	all := []engine.Property{
		{ID: "AGREE", Name: "one transaction per position", Breach: "a diverged log", Short: "agreement", Source: sourceSpec,
			Statement: "No two peers deliver different transactions at the same position.",
			Reads:     []string{factDelivered}, OnFact: checkAgreement},
		{ID: "ONE-TXN-PER-ZXID", Name: "one transaction per zxid", Short: "numbers", Source: sourceSpec,
			Statement: "No two different transactions with the same zxid are delivered.",
			Reads:     []string{factDelivered}, OnFact: checkOneTxnPerZxid},
		{ID: "PRIMARY-ORDER", Name: "primary order", Short: "order", Source: sourceSpec,
			Statement: "A peer delivers a leader's transactions in that leader's order, " +
				"without gaps, and before those of any later leader.",
			Reads: []string{factDelivered}, OnFact: checkPrimaryOrder},
		{ID: "PREFIX", Name: "delivered stays", Short: "delivered stays", Source: sourceInternals,
			Statement: "The transactions that a peer has delivered remain a prefix of its history.", OnNode: checkDeliveredPrefix},
		{ID: "ONE-LEADER-PER-EPOCH", Name: "one leader per epoch", Short: "one leader", Source: sourceSpec,
			Statement: "No two peers lead in the same epoch.", Reads: []string{factEstablished}, OnFact: checkOneLeaderPerEpoch},
		{ID: "LEADER-COMPLETE", Name: "leader completeness", Breach: "a lost commit", Short: "complete", Source: sourceSpec,
			Statement: "Every leader has all transactions that were delivered in earlier epochs.",
			Reads:     []string{factEstablished, factDelivered}, OnFact: checkLeaderCompleteness},
		{ID: "SOME-DELIVERED", Name: "a transaction is delivered", Sometimes: true, Source: sourceSpec,
			Statement: "Some transaction is delivered.", Reads: []string{factDelivered}, OnFact: holdsOnAnyFact},
		{ID: "SOME-LEADER", Name: "the leader changes", Sometimes: true, Source: sourceSpec,
			Statement: "A peer becomes the leader of a later epoch.", Reads: []string{factEstablished}, OnFact: checkSecondLeader},
		{ID: "SOME-INHERITED", Name: "a later leader delivers it", Sometimes: true, Source: sourceInternals,
			Statement: "A transaction that one leader proposed is not delivered until a later leader takes over.",
			Reads:     []string{factDelivered}, OnFact: checkInherited},
		{ID: "SOME-CUT", Name: "a history is truncated", Sometimes: true, Source: sourceInternals,
			Statement: "A peer removes transactions that its leader does not have.",
			Reads:     []string{factTruncated}, OnFact: holdsOnAnyFact},
	}
	if c.hasTree {
		all = append(all, lockProperties()...)
	}
	if c.resource {
		all = append(all, guarded.Properties()...)
	}
	return all
}

// unreachableGoals returns the goals that a small cluster cannot reach: if a quorum needs every
// peer, no follower can be ahead of the leader.
func (c *cluster) unreachableGoals() (ids []string) {
	if len(c.peers) <= 2 && c.neverBehind {
		ids = append(ids, "SOME-CUT")
	}
	if len(c.peers) == 1 && c.startsWithLeader {
		ids = append(ids, "SOME-INHERITED")
	}
	return ids
}

// timedProperties returns the goals that cannot be reached without a timeout because the run starts
// with a leader.
func (c *cluster) timedProperties() []string {
	if !c.startsWithLeader {
		return nil
	}
	return []string{"SOME-LEADER", "SOME-INHERITED", "SOME-CUT"}
}

// holdsOnAnyFact is the check of a goal that is reached as soon as its fact occurs.
func holdsOnAnyFact(engine.Facts, engine.Fact) engine.Verdict { return engine.Holds() }

// checkSecondLeader holds once a leader is established after an earlier one.
func checkSecondLeader(before engine.Facts, _ engine.Fact) engine.Verdict {
	if before.Count(factEstablished) > 0 {
		return engine.Holds()
	}
	return engine.Verdict{}
}

func checkAgreement(before engine.Facts, fresh engine.Fact) engine.Verdict {
	verdict := engine.Verdict{}
	for f := range before.With(factDelivered, fresh.Key) {
		if f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("%s delivered %s but %s delivers %s", f.Node, describeText(f.Value),
				fresh.Node, describeText(fresh.Value))).At("at position " + fresh.Key)
		}
		if f.Node != fresh.Node {
			verdict = engine.Holds()
		}
	}
	return verdict
}

var deliveredByZxid = engine.NewFactIndex(factDelivered, func(f engine.Fact) string { return parseTxn(f.Value).zxid.String() })

func checkOneTxnPerZxid(before engine.Facts, fresh engine.Fact) engine.Verdict {
	verdict := engine.Verdict{}
	for f := range deliveredByZxid.With(before, parseTxn(fresh.Value).zxid.String()) {
		switch a, b := parseTxn(f.Value), parseTxn(fresh.Value); {
		case a != b:
			return engine.Breaks(fmt.Sprintf("%s delivered %s, but %s delivers %s", f.Node, a.describe(), fresh.Node, b.describe()))
		case f.Node != fresh.Node:
			verdict = engine.Holds()
		}
	}
	return verdict
}

// checkPrimaryOrder compares a delivered transaction with the one that the same peer delivered
// before it.
func checkPrimaryOrder(before engine.Facts, fresh engine.Fact) engine.Verdict {
	now := parseTxn(fresh.Value)
	position, _ := strconv.Atoi(fresh.Key)
	last := txn{}
	for f := range before.With(factDelivered, itoa(position-1)) {
		if f.Node == fresh.Node {
			last = parseTxn(f.Value)
		}
	}
	switch {
	case now.counter > 1 && last.zxid != (zxid{now.epoch, now.counter - 1}):
		return engine.Breaks(fmt.Sprintf("%s delivers %s without having delivered transaction %s",
			fresh.Node, now.describe(), zxid{now.epoch, now.counter - 1}))
	case now.epoch <= last.epoch && now.counter == 1:
		return engine.Breaks(fmt.Sprintf("%s delivers %s after %s", fresh.Node, now.describe(), last.describe()))
	}
	return engine.Holds()
}

// checkDeliveredPrefix checks that a step leaves the delivered prefix of a peer's history intact. A
// crash resets that prefix.
func checkDeliveredPrefix(id engine.NodeID, before, after engine.Node) engine.Verdict {
	was, ok := before.(peer)
	if !ok || was.committed == 0 {
		return engine.Verdict{}
	}
	now := after.(peer)
	if persistent.CommonPrefix(was.history, now.history) < was.committed {
		return engine.Breaks(fmt.Sprintf("%s had delivered %s, but its history now has %s", id,
			was.history[:was.committed].describe(), now.history.describe()))
	}
	return engine.Holds()
}

func checkOneLeaderPerEpoch(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factEstablished, fresh.Key) {
		if f.Node != fresh.Node || f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("%s and %s both lead epoch %s", f.Node, fresh.Node, fresh.Key))
		}
	}
	return engine.Holds()
}

// checkLeaderCompleteness checks that each delivered transaction is in the initial history of every
// later leader, whichever of the two facts is recorded first.
func checkLeaderCompleteness(before engine.Facts, fresh engine.Fact) (verdict engine.Verdict) {
	if fresh.Kind == factEstablished {
		return checkHistoryHasAll(fresh, before.Of(factDelivered))
	}
	if parseTxn(fresh.Value).epoch >= lastEpoch.Over(before) {
		return verdict
	}
	for established := range before.Of(factEstablished) {
		if v := checkHistoryHasAll(established, slices.Values([]engine.Fact{fresh})); v.State == engine.Broken {
			return v
		}
	}
	return engine.Holds()
}

// checkHistoryHasAll checks that a leader began with the delivered transactions of earlier epochs.
func checkHistoryHasAll(established engine.Fact, all iter.Seq[engine.Fact]) (verdict engine.Verdict) {
	epoch, _ := strconv.Atoi(established.Key)
	var txns []string
	for delivered := range all {
		if parseTxn(delivered.Value).epoch >= epoch {
			continue
		}
		if txns == nil {
			txns = strings.Fields(established.Value)
		}
		position, _ := strconv.Atoi(delivered.Key)
		if inPlace := position <= len(txns) && txns[position-1] == delivered.Value; !inPlace && !slices.Contains(txns, delivered.Value) {
			return engine.Breaks(fmt.Sprintf("%s delivered %s, but %s leads epoch %s without it", delivered.Node,
				describeText(delivered.Value), established.Node, established.Key))
		}
		verdict = engine.Holds()
	}
	return verdict
}

// lastEpoch finds the highest epoch that was established.
var lastEpoch = &engine.FactFold[int]{Kind: factEstablished, Add: func(last int, f engine.Fact) int {
	epoch, _ := strconv.Atoi(f.Key)
	return max(last, epoch)
}}

// checkInherited holds if a transaction is first delivered after a later epoch was established.
func checkInherited(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factDelivered, fresh.Key) {
		if f.Value == fresh.Value {
			return engine.Verdict{}
		}
	}
	if lastEpoch.Over(before) > parseTxn(fresh.Value).epoch {
		return engine.Holds()
	}
	return engine.Verdict{}
}

const sourceRecipes = "ZooKeeper documentation, Recipes, Locks"

// lockProperties returns the properties of the lock recipe.
func lockProperties() []engine.Property {
	return []engine.Property{
		{ID: "NO-HERD", Name: "no herd effect", Breach: "a herd effect", Source: sourceRecipes,
			Statement: "When a node is deleted, at most one client is woken.", Reads: []string{factWoken}, OnFact: checkNoHerd},
		{ID: "ONE-NODE", Name: "one node per client", Breach: "a duplicate znode", Short: "one node", Source: sourceRecipes,
			Statement: "No session has two nodes for one lock.", OnNode: checkOneZnodePerSession},
		{ID: "SOME-LOCKED", Name: "the lock is acquired", Sometimes: true, Source: sourceRecipes,
			Statement: "A client gets the lock.", Reads: []string{factHolds}, OnFact: holdsOnAnyFact},
		{ID: "SOME-WOKEN", Name: "a watch fires", Sometimes: true, Source: sourceRecipes,
			Statement: "A client is notified that the node it watches is deleted.", Reads: []string{factWoken}, OnFact: holdsOnAnyFact},
	}
}

func checkNoHerd(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factWoken, fresh.Key) {
		if f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("transaction %s wakes %s and %s", fresh.Key, f.Value, fresh.Value))
		}
	}
	return engine.Holds()
}

// checkOneZnodePerSession checks a peer's tree after each delivery: no session may have two znodes
// under one lock.
func checkOneZnodePerSession(id engine.NodeID, before, after engine.Node) engine.Verdict {
	was, ok := before.(peer)
	if !ok || !was.hasTree || was.committed == after.(peer).committed {
		return engine.Verdict{}
	}
	nodes := after.(peer).currentTree().nodes
	for i, n := range nodes {
		for _, o := range nodes[:i] {
			if n.session == o.session && n.lock == o.lock {
				return engine.Breaks(fmt.Sprintf("session %s has %s and %s", n.session, o.path(), n.path())).At("at " + string(id))
			}
		}
	}
	return engine.Holds()
}
