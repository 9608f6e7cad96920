package journal

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/declare/subject"
	"synod/paxos/ballot"
	"synod/paxos/internal/votes"
)

// Fact kinds. Properties read them; nodes cannot. For a fact about a segment, the key is its first
// transaction ID and the value is its contents.
const (
	factPromise   = votes.Promise // the node promised the epoch
	factEpoch     = "epoch"       // the node is the writer of the epoch: a majority has promised it
	factDurable   = "durable"     // the node considers these transactions durable
	factAccepted  = "accepted"    // the node accepted the segment in a recovery; the key is EPOCH/TXID
	factFinalized = "finalized"   // the node finalized the segment
	factDropped   = "dropped"     // the node discarded these transactions in a recovery
	factRead      = "shown"       // the node answered a read with these transactions; the key is the operation
	factDecided   = "decided"     // a majority accepted the segment, or some node finalized it
)

func factKinds() []engine.FactKind {
	return []engine.FactKind{
		{ID: factPromise, Says: "{node} promised epoch {key}", Less: votes.ByBallot},
		{ID: factEpoch, Glyph: "◆", Milestone: true, Decision: "promised", Says: "{node} is the writer of epoch {key}"},
		{ID: factDurable, Done: "made durable", Decision: "durable", Glyph: "✓", Says: "durable: {value}", Predicate: "durable"},
		{ID: factAccepted, Says: "{node} accepted {value} in {key}"},
		{ID: factFinalized, Says: "{node} finalized {value}"},
		{ID: factDropped, Milestone: true, Says: "{node} drops {value}"},
		{ID: factRead, Done: "read", Says: "{node} answers a read with {value}"},
		{ID: factDecided, Done: "decided", Glyph: "★", Milestone: true, Decision: "decided",
			Says: "decided: {value}", Predicate: "decided"},
	}
}

// deriveDecided concludes that a segment is decided once a majority has accepted it in one epoch,
// or any node has finalized it.
func (c *cluster) deriveDecided(before engine.Facts, fresh engine.Fact, conclude func(engine.Fact)) {
	switch fresh.Kind {
	case factFinalized:
		conclude(engine.Fact{Kind: factDecided, Key: fresh.Key, Value: fresh.Value})
	case factAccepted:
		by := c.journalnodes.Bit(fresh.Node)
		for f := range before.With(factAccepted, fresh.Key) {
			if f.Value == fresh.Value {
				by |= c.journalnodes.Bit(f.Node)
			}
		}
		if _, segment, _ := strings.Cut(fresh.Key, "/"); c.quorum.Has(by) {
			conclude(engine.Fact{Kind: factDecided, Key: segment, Value: fresh.Value})
		}
	}
}

const (
	sourceJournal = "Apache Hadoop, Journal"
	sourceManager = "Apache Hadoop, QuorumJournalManager"
)

// unreachableGoals returns the goals that a small cluster cannot reach. With at most two
// JournalNodes, a recovery hears from all of them and drops nothing.
func (c *cluster) unreachableGoals() []string {
	if len(c.journalnodes) <= 2 {
		return []string{"SOME-DROPPED"}
	}
	return nil
}

func (c *cluster) properties() []engine.Property {
	return []engine.Property{
		{ID: "AGREE", Name: "agreement", Source: sourceManager,
			Statement: "Every decision on a segment has the same transactions.",
			Reads:     []string{factDecided}, OnFact: checkAgreement},
		{ID: "ACK-DURABLE", Name: "acknowledged is durable", Short: "durable", Source: "Apache Hadoop, QuorumOutputStream",
			Statement: "Every transaction acknowledged to a NameNode as durable is in the decided segment.",
			Reads:     []string{factDurable, factDecided}, OnFact: checkAckDurable},
		{ID: "P1a", Name: "fenced", Source: sourceJournal,
			Statement: "No JournalNode writes or accepts anything for an epoch below the one it has promised.", OnNode: checkPromiseKept},
		{ID: "PROMISE-MONO", Name: "promises only rise", Short: "promises", Source: sourceJournal,
			Statement: "A JournalNode's promised epoch never decreases.", OnNode: votes.PromiseMono(promisedBallot)},
		{ID: "ONE-LEADER-PER-EPOCH", Name: "one writer per epoch", Short: "one writer", Source: sourceManager,
			Statement: "An epoch has one writer.", Reads: []string{factEpoch}, OnFact: checkOneWriterPerEpoch},
		{ID: "NO-STALE-AFTER-ACK", Name: "no stale read", Breach: "a stale read", Source: "Apache Hadoop, HDFSHighAvailabilityWithQJM.md",
			Statement: "A read from a NameNode reflects every edit acknowledged before it: " +
				"no deleted file appears, and every created file does.",
			Reads: []string{factRead}, OnFact: checkNoStaleRead},
		{ID: "SOME-WRITER", Name: "a writer is established", Source: sourceManager, Sometimes: true,
			Statement: "A majority promises an epoch to a NameNode.", Reads: []string{factEpoch}, OnFact: votes.Reached},
		{ID: "SOME-DURABLE", Name: "an edit is durable", Source: sourceManager, Sometimes: true,
			Statement: "A client is told that a transaction is durable.", Reads: []string{factDurable}, OnFact: votes.Reached},
		{ID: "SOME-DECIDED", Name: "a segment is decided", Source: sourceManager, Sometimes: true,
			Statement: "A segment is decided.", Reads: []string{factDecided}, OnFact: votes.Reached},
		{ID: "SOME-DROPPED", Name: "edits are truncated", Source: sourceJournal, Sometimes: true,
			Statement: "Recovery truncates transactions that a JournalNode had written.",
			Reads:     []string{factDropped}, OnFact: votes.Reached},
	}
}

func checkAgreement(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factDecided, fresh.Key) {
		if f.Value != fresh.Value {
			verdict := engine.Breaks(fmt.Sprintf("segment %s is decided as %s%s, and as %s%s",
				fresh.Key, f.Value, finalizersText(before, f), fresh.Value, finalizersText(before, fresh)))
			verdict.Evidence = findDisputed(f.Value, fresh.Value)
			return verdict
		}
	}
	return engine.Holds()
}

// findDisputed returns the transactions that only the longer of two decisions on a segment has.
func findDisputed(a, b string) subject.WrongEntries {
	lastOf := func(decision string) (last int) {
		for _, r := range parseTxRanges(decision) {
			last = max(last, r.last)
		}
		return last
	}
	return subject.WrongEntries{First: min(lastOf(a), lastOf(b)) + 1, Last: max(lastOf(a), lastOf(b)), Fault: subject.Disputed}
}

// finalizersText returns a note such as " (finalized by JN1)", or "" if no node has finalized the
// decided segment.
func finalizersText(facts engine.Facts, decided engine.Fact) string {
	var by []string
	for f := range facts.With(factFinalized, decided.Key) {
		if f.Value == decided.Value {
			by = append(by, string(f.Node))
		}
	}
	if len(by) == 0 {
		return ""
	}
	slices.Sort(by)
	return " (finalized by " + strings.Join(by, ", ") + ")"
}

// durableBounds holds the maxima over the acknowledged transactions.
type durableBounds struct {
	anyLast     int // the highest transaction ID
	last, epoch int // the highest transaction ID and epoch of a client's edit
}

var highestDurable = &engine.FactFold[durableBounds]{Kind: factDurable, Add: func(top durableBounds, f engine.Fact) durableBounds {
	for _, r := range parseTxRanges(f.Value) {
		top.anyLast = max(top.anyLast, r.last)
		if r.epoch != headerEpoch {
			top.last, top.epoch = max(top.last, r.last), max(top.epoch, r.epoch)
		}
	}
	return top
}}

// checkAckDurable compares acknowledged transactions with decided segments and with other
// acknowledged transactions, whichever fact is recorded first.
func checkAckDurable(before engine.Facts, fresh engine.Fact) (verdict engine.Verdict) {
	// Transactions above all that were acknowledged conflict with none of them.
	isAboveAll := fresh.Kind == factDurable && !slices.ContainsFunc(parseTxRanges(fresh.Value), func(r txRange) bool {
		return r.first <= highestDurable.Over(before).anyLast
	})
	for f := range before.With(factDurable, fresh.Key) {
		if isAboveAll {
			break
		}
		if fresh.Kind == factDecided {
			verdict = checkInDecidedSegment(f, fresh)
		} else {
			verdict = checkNoConflictingAcks(f, fresh)
		}
		if verdict.State == engine.Broken {
			return verdict
		}
	}
	if fresh.Kind == factDurable {
		for f := range before.With(factDecided, fresh.Key) {
			verdict = checkInDecidedSegment(fresh, f)
			if verdict.State == engine.Broken {
				return verdict
			}
		}
	}
	return verdict
}

// checkInDecidedSegment checks that acknowledged transactions are in the decided version of their
// segment.
func checkInDecidedSegment(acked, decided engine.Fact) engine.Verdict {
	for _, r := range parseTxRanges(acked.Value) {
		if tx := parseTxRanges(decided.Value).firstMissing(r); tx > 0 {
			return engine.Breaks(fmt.Sprintf("%s was told that %s is durable, but segment %s is decided as %s, without its transaction %d",
				acked.Node, acked.Value, acked.Key, decided.Value, tx))
		}
	}
	return engine.Holds()
}

// checkNoStaleRead checks that a read reflects every edit acknowledged before it. A NameNode knows
// all edits of earlier epochs.
func checkNoStaleRead(before engine.Facts, fresh engine.Fact) (verdict engine.Verdict) {
	shown := txRange{}
	for _, r := range parseTxRanges(fresh.Value) {
		shown = r
	}
	if top := highestDurable.Over(before); top.last > 0 && top.last <= shown.last && top.epoch <= shown.epoch {
		return engine.Holds()
	}
	for f := range before.Of(factDurable) {
		for _, r := range parseTxRanges(f.Value) {
			switch {
			case r.epoch == headerEpoch: // not a client's edit
			case r.epoch > shown.epoch || r.last > shown.last:
				return engine.Breaks(fmt.Sprintf("%s shows a client the files as of edit %d, but %s had acknowledged edit %s before. "+
					"If that deleted a file, the client still sees it",
					fresh.Node, shown.last, f.Node, formatRange(r.first, r.last)))
			default:
				verdict = engine.Holds()
			}
		}
	}
	return verdict
}

// checkNoConflictingAcks checks that two acknowledgements do not cover different transactions with
// the same ID.
func checkNoConflictingAcks(a, b engine.Fact) engine.Verdict {
	for _, r := range parseTxRanges(a.Value) {
		for _, o := range parseTxRanges(b.Value) {
			if r.last >= o.first && o.last >= r.first && r.epoch != o.epoch {
				return engine.Breaks(fmt.Sprintf("%s was told that %s is durable, and %s that %s is", a.Node, a.Value, b.Node, b.Value))
			}
		}
	}
	return engine.Verdict{}
}

// checkPromiseKept checks that a step adds nothing to a JournalNode for an epoch below the one it
// had promised.
func checkPromiseKept(id engine.NodeID, before, after engine.Node) engine.Verdict {
	was, ok := before.(journalnode)
	if !ok || was.lastPromisedEpoch == 0 {
		return engine.Verdict{}
	}
	cur := after.(journalnode)
	breaks := func(what string, epoch int) engine.Verdict {
		return engine.Breaks(fmt.Sprintf("%s has promised epoch %d, but %s for epoch %d", id, was.lastPromisedEpoch, what, epoch))
	}
	if cur.lastWriterEpoch < was.lastPromisedEpoch && cur.lastWriterEpoch != was.lastWriterEpoch {
		return breaks("opens a segment", cur.lastWriterEpoch)
	}
	for _, d := range cur.recoveries {
		if d.epoch < was.lastPromisedEpoch && !slices.Contains(was.recoveries, d) {
			return breaks("accepts "+formatRange(d.first, d.last), d.epoch)
		}
	}
	if old, _ := was.segments.get(was.openSegment); was.openSegment != 0 && was.openSegment == cur.openSegment &&
		len(was.recoveries) == len(cur.recoveries) {
		now, _ := cur.segments.get(cur.openSegment)
		for _, epoch := range now.epochs[min(len(old.epochs), len(now.epochs)):] {
			if epoch != headerEpoch && epoch < was.lastPromisedEpoch {
				return breaks("writes a transaction", epoch)
			}
		}
	}
	return engine.Holds()
}

func promisedBallot(n engine.Node) (ballot.Ballot, bool) {
	j, ok := n.(journalnode)
	return ballot.Ballot{Round: j.lastPromisedEpoch}, ok
}

func checkOneWriterPerEpoch(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factEpoch, fresh.Key) {
		if f.Node != fresh.Node {
			return engine.Breaks(fmt.Sprintf("%s and %s are both writers of epoch %s", f.Node, fresh.Node, fresh.Key))
		}
	}
	return engine.Holds()
}
