package naive

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/paxos/internal/votes"
	"synod/quorum/sets"
)

// Fact kinds. Facts are visible only to the observer and are never retracted.
const (
	factProposed = votes.Proposed // a client asked for the value
	factVote     = votes.Vote     // node accepted the value
	factChosen   = votes.Chosen   // more than half of the nodes accepted the value
	factLearnt   = votes.Learnt   // node considers the value decided
)

// factKinds declares the facts that the protocol records for its properties and panels.
func factKinds() []engine.FactKind {
	return []engine.FactKind{
		{ID: factProposed, Says: "{node} requests {value}"},
		{ID: factVote, Done: "accepted", Says: "{node} accepted {value}"},
		{
			ID:        factChosen,
			Done:      "chosen",
			Glyph:     "★",
			Milestone: true,
			Decision:  "chosen",
			Says:      "a majority has voted for {value}",
			Quorum:    votes.Choosers,
			Headline:  "★ A majority has accepted {value}.",
			Reason:    "That is {quorum}. In Paxos, only now would the value be chosen.",
			Mark:      "★ {value}",
		},
		{ID: factLearnt, Done: "learnt", Glyph: "✓", Milestone: true, Says: "{node} is told that {value} is decided"},
	}
}

const (
	pms    = "Paxos Made Simple §2.1"
	pmsAsk = "Paxos Made Simple §2.3"
)

// properties returns the invariants, followed by the reachability properties.
func (c *cluster) properties() []engine.Property {
	return []engine.Property{
		{ID: "AGREE", Name: "agreement", Source: pms, Statement: "No two different values are accepted by a majority.",
			Reads: []string{factChosen}, OnFact: c.checkAgreement},
		{ID: "VALID", Name: "validity", Source: pms, Statement: "Only a value that a client requested is accepted.",
			Reads: []string{factVote}, OnFact: checkValidity},
		{
			ID:        "LEARN",
			Name:      "learned is chosen",
			Source:    pms,
			Statement: "No client is told that a value is decided unless a majority has accepted it.",
			Reads:     []string{factLearnt},
			OnFact:    checkLearntIsChosen,
		},
		{ID: "LEARN-AGREE", Name: "learners agree", Source: pms, Statement: "No two clients are told that different values are decided.",
			Reads: []string{factLearnt}, OnFact: checkLearnersAgree},
		{ID: "SOME-CHOSEN", Name: "a majority accepts", Sometimes: true, Source: pms,
			Statement: "A majority of the nodes accepts one value.", Reads: []string{factChosen}, OnFact: votes.Reached},
		{ID: "SOME-LEARNT", Name: "a client gets a decision", Sometimes: true, Source: pmsAsk,
			Statement: "A client considers a value decided.", Reads: []string{factLearnt}, OnFact: votes.Reached},
	}
}

// checkAgreement checks that no two different values are each accepted by a majority.
func (c *cluster) checkAgreement(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.Of(factChosen) {
		if f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("%s is accepted by %s, and %s by %s", f.Value, c.nodes.Names(votes.For(c.nodes, before, "", f.Value)),
				fresh.Value, c.nodes.Names(votes.For(c.nodes, before, "", fresh.Value))))
		}
	}
	return engine.Holds()
}

// checkValidity checks that a node accepts only a value that a client proposed.
func checkValidity(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.Of(factProposed) {
		if f.Value == fresh.Value {
			return engine.Holds()
		}
	}
	return engine.Breaks(fmt.Sprintf("%s accepts %s, but no client requested it", fresh.Node, fresh.Value))
}

// checkLearntIsChosen checks that a majority has accepted the value that a client considers
// decided.
func checkLearntIsChosen(before engine.Facts, fresh engine.Fact) engine.Verdict {
	if before.Has(engine.Fact{Kind: factChosen, Value: fresh.Value}) {
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s is told that %s is decided, but no majority has accepted it", fresh.Node, fresh.Value))
}

// checkLearnersAgree checks that all clients learn the same value, which they could verify among
// themselves.
func checkLearnersAgree(before engine.Facts, fresh engine.Fact) (verdict engine.Verdict) {
	for f := range before.Of(factLearnt) {
		if f.Value != fresh.Value {
			return engine.Breaks(fmt.Sprintf("%s was told %s, but %s is told %s", f.Node, f.Value, fresh.Node, fresh.Value))
		}
		verdict = engine.Holds()
	}
	return verdict
}

// progressNeeds returns the conditions for progress; safety depends on none of them. Each diagnose
// method returns one line per violation, or nothing if its condition is met.
func (c *cluster) progressNeeds() []engine.Need {
	if c.byPlurality {
		return []engine.Need{{ID: "winner", Statement: "One value can still get more votes than any other.", Missing: c.diagnoseTie}}
	}
	return []engine.Need{{
		ID:        "taker",
		Statement: "A running node that is connected to the client has no proposal, or has the client's.",
		Missing:   c.diagnoseNoTaker,
	}}
}

// lacksTaker reports whether a client is waiting, and reaches no node that could still accept its value.
func (c *cluster) lacksTaker(w *engine.World, id engine.NodeID) bool {
	cl := w.Node(id).(client)
	return cl.op != "" && !slices.ContainsFunc(c.nodes.List(c.nodes.Linked(w, id)), func(n engine.NodeID) bool {
		proposed := w.Node(n).(node).proposed
		return proposed == "" || proposed == cl.value
	})
}

// diagnoseNoTaker describes each waiting client that reaches no node that could still accept its
// value.
func (c *cluster) diagnoseNoTaker(w *engine.World) (out []string) {
	for _, id := range c.clients {
		if c.lacksTaker(w, id) {
			value, linked := w.Node(id).(client).value, c.nodes.Linked(w, id)
			out = append(out, fmt.Sprintf("%s waits for a node whose proposal is %s; %s", id, value, c.describeNoTaker(linked)))
		}
	}
	return out
}

// describeNoTaker explains why none of the linked nodes can accept a client's value.
func (c *cluster) describeNoTaker(linked sets.Set) string {
	if linked == 0 {
		return "it reaches none"
	}
	return c.nodes.Names(linked) + " proposed something else before, and a proposal never changes"
}

// diagnoseTie returns a message if every node has voted and the result is a tie.
func (c *cluster) diagnoseTie(w *engine.World) []string {
	var votes tally
	for _, n := range c.nodes {
		v := w.Node(n).(node).accepted
		if v == "" {
			return nil
		}
		votes = votes.add(v, c.nodes.Bit(n))
	}
	if votes.plurality() != "" {
		return nil
	}
	return []string{fmt.Sprintf("every node has voted, and none votes again: %s", strings.ReplaceAll(votes.String(), ", ", " and "))}
}
