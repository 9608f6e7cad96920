package abd

import (
	"fmt"
	"slices"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/votes"
)

// Fact kinds. Facts are visible only to the observer.
const (
	factWrites = "writes" // node has assigned the timestamp to the value
	factStored = "stored" // node, a server, has stored the value
	factSpread = "spread" // a write quorum has stored the value or a newer one
	factRead   = "read"   // node has read the value
)

// factKinds declares the facts that the protocol records for its properties and panels.
func factKinds() []engine.FactKind {
	return []engine.FactKind{
		{ID: factWrites, Done: "written", Says: "{node} writes {value} as {key}"},
		{ID: factStored, Done: "written", Says: "{node} has stored {value}, {key}", Less: votes.ByBallot},
		{
			ID:        factSpread,
			Glyph:     "◆",
			Milestone: true,
			Decision:  "stored",
			Says:      "a quorum has stored {value} ({key}) or a newer value",
			Quorum:    spreadQuorum,
		},
		{ID: factRead, Done: "read", Glyph: "◇", Milestone: true, Says: "{node} reads {value}"},
	}
}

// deriveFacts records which values have reached a write quorum.
func (c *cluster) deriveFacts(before engine.Facts, fresh engine.Fact, conclude func(engine.Fact)) {
	if fresh.Kind != factStored {
		return
	}
	unspread := before.Count(factWrites) - before.Count(factSpread)
	for f := range before.Of(factWrites) {
		if unspread == 0 {
			return
		}
		spread := engine.Fact{Kind: factSpread, Key: f.Key, Value: f.Value}
		if before.Has(spread) {
			continue
		}
		unspread--
		b := ballot.Parse(f.Key)
		if !ballot.Parse(fresh.Key).Less(b) && c.writeQuorum.Has(c.serversAtLeast(before, b)|c.servers.Bit(fresh.Node)) {
			conclude(spread)
		}
	}
}

// spreadQuorum returns the servers that have stored the fact's value or a newer one, sorted.
func spreadQuorum(before engine.Facts, spread engine.Fact) (out []engine.NodeID) {
	for f := range before.Of(factStored) {
		if !votes.ByBallot(f, spread) && !slices.Contains(out, f.Node) {
			out = append(out, f.Node)
		}
	}
	slices.Sort(out)
	return out
}

// serversAtLeast returns the servers that have stored timestamp b or a higher one.
func (c *cluster) serversAtLeast(facts engine.Facts, b Stamp) (s set) {
	for _, id := range c.servers {
		if top, found := facts.Top(factStored, id); found && !ballot.Parse(top.Key).Less(b) {
			s |= c.servers.Bit(id)
		}
	}
	return s
}

const sourcePaper = "Attiya, Bar-Noy, Dolev, Sharing Memory Robustly in Message-Passing Systems, 1995"

// properties returns the invariants, followed by the reachability properties.
func (c *cluster) properties() []engine.Property {
	return []engine.Property{
		{ID: "STAMP-MONO", Name: "timestamps only rise", Source: sourcePaper,
			Statement: "A server's timestamp never decreases, even across a crash and restart.", OnNode: checkStampMonotonic},
		{ID: "READ-SPREAD", Name: "reads are at a quorum", Source: sourcePaper,
			Statement: "When a read returns a value, a write quorum has stored that value or a newer one.",
			Reads:     []string{factRead}, OnFact: checkReadAtQuorum},
		{ID: "ONE-VALUE-PER-STAMP", Name: "one value per timestamp", Source: sourcePaper,
			Statement: "No two values have the same timestamp.", Reads: []string{factWrites}, OnFact: checkOneValuePerStamp},
		{ID: "SOME-SPREAD", Name: "a write reaches a quorum", Sometimes: true, Source: sourcePaper,
			Statement: "A write quorum stores a value.", Reads: []string{factSpread}, OnFact: votes.Reached},
		{ID: "SOME-READ", Name: "a value is read", Sometimes: true, Source: sourcePaper,
			Statement: "A read returns a value that was written.", Reads: []string{factRead}, OnFact: reachedValueRead},
	}
}

// checkStampMonotonic checks that a server's timestamp never decreases.
func checkStampMonotonic(id engine.NodeID, before, after engine.Node) engine.Verdict {
	was, ok := before.(server)
	switch {
	case !ok || !was.held.Cast():
		return engine.Verdict{}
	case after.(server).held.Ballot.Less(was.held.Ballot):
		return engine.Breaks(fmt.Sprintf("%s held %s, and now it holds %s", id, was.held, after.(server).held))
	}
	return engine.Holds()
}

// checkReadAtQuorum checks that a value that is read has reached a write quorum.
func checkReadAtQuorum(before engine.Facts, fresh engine.Fact) engine.Verdict {
	if fresh.Value == Nothing {
		return engine.Verdict{}
	}
	if before.Has(engine.Fact{Kind: factSpread, Key: fresh.Key, Value: fresh.Value}) { // a timestamp may have been reused
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s reads %s (%s), which no write quorum has stored", fresh.Node, fresh.Value, fresh.Key))
}

// checkOneValuePerStamp checks that no timestamp is used for two values.
func checkOneValuePerStamp(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factWrites, fresh.Key) {
		if f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("timestamp %s is used for both %s and %s", fresh.Key, f.Value, fresh.Value))
		}
	}
	return engine.Holds()
}

// reachedValueRead holds when a read returns a written value.
func reachedValueRead(_ engine.Facts, fresh engine.Fact) engine.Verdict {
	if fresh.Value == Nothing {
		return engine.Verdict{}
	}
	return engine.Holds()
}

// progressNeeds returns the conditions for progress; safety depends on none of them. Each diagnose
// method returns one line per violation, or nothing if its condition is met.
func (c *cluster) progressNeeds() []engine.Need {
	return []engine.Need{
		{ID: "quorum", Statement: "A quorum of servers is up and connected to a waiting client in both directions.", Missing: c.diagnoseQuorum},
	}
}

// diagnoseQuorum describes each active node that cannot reach a quorum.
func (c *cluster) diagnoseQuorum(w *engine.World) (out []string) {
	for _, id := range slices.Concat(c.writers, c.readers) {
		cl := w.Node(id).(client)
		if cl.phase == idle || !w.Up(id) {
			continue
		}
		out = append(out, c.servers.Missing(id, c.servers.Linked(w, id), cl.phaseQuorum(), "for its "+cl.opName())...)
	}
	return out
}
