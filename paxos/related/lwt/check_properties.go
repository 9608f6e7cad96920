package lwt

import (
	"fmt"

	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/byballot"
	"synod/paxos/internal/votes"
)

const (
	sourceNotes     = "Cassandra, service/paxos/Paxos.md"
	sourceBugReport = "CASSANDRA-12126"
)

// properties returns the invariants, followed by the reachability properties.
func (c *cluster) properties() []engine.Property {
	return []engine.Property{
		{ID: "AGREE", Name: "one order of updates", Source: sourceNotes,
			Statement: "Of any two decided updates, one is derived from the other.",
			Reads:     []string{factChosen}, OnFact: checkAgreement},
		{ID: "P2c", Name: "proposals are safe", Breach: "an unsafe proposal", Source: "Paxos Made Simple §2.2; " + sourceNotes,
			Statement: "Any proposal above a ballot in which an update was decided is that update or is derived from it.",
			Reads:     []string{factProposal, factChosen}, OnFact: checkP2c},
		{
			ID:        "SETTLED",
			Name:      "unseen updates stay undecided",
			Breach:    "a revived update",
			Short:     "settled",
			Source:    sourceBugReport + "; " + sourceNotes,
			Statement: "An update that was proposed before a serial read, but is missing from its result, is never decided. The same holds for an update that was not applied.",
			Reads:     []string{factRead, factChosen},
			OnFact:    checkReadsSettled,
		},
		{ID: "COMMIT-DECIDED", Name: "written is decided", Source: sourceNotes,
			Statement: "A replica writes an update only if a quorum had accepted it.", Reads: []string{factCommit}, OnFact: checkCommitWasDecided},
		{ID: "P1a", Name: "promises are kept", Breach: "a broken promise", Source: "Paxos Made Simple §2.2",
			Statement: "No replica accepts a proposal after it has promised a higher ballot.", Reads: []string{factVote}, OnFact: votes.P1a},
		{ID: "PROMISE-MONO", Name: "promises only rise", Source: "Paxos Made Simple §2.5",
			Statement: "A replica's promised ballot never decreases.", OnNode: votes.PromiseMono(promisedBallot)},
		{ID: "ONE-VALUE-PER-BALLOT", Name: "one value per ballot", Source: "Paxos Made Simple §2.2",
			Statement: "Only one proposal is accepted in each ballot.", Reads: []string{factVote}, OnFact: votes.OneValue},
		{ID: "SOME-DECIDED", Name: "an update is decided", Sometimes: true, Source: sourceNotes,
			Statement: "A quorum accepts one update in one ballot.", Reads: []string{factChosen}, OnFact: reachedUpdateDecided},
		{ID: "SOME-FINISHED", Name: "another's update is completed", Sometimes: true, Source: sourceNotes,
			Statement: "A coordinator proposes another coordinator's unfinished update again.", Reads: []string{factAgain}, OnFact: votes.Reached},
		{ID: "SOME-READ", Name: "a row is returned", Sometimes: true, Source: sourceNotes,
			Statement: "A read, or an update that is not applied, returns the row.", Reads: []string{factRead}, OnFact: votes.Reached},
	}
}

// promisedBallot returns the ballot that n has promised, or false if n is not a replica.
func promisedBallot(n engine.Node) (Ballot, bool) {
	r, ok := n.(replica)
	return r.promised, ok
}

// reachedUpdateDecided holds when a proposal other than the empty one is decided.
func reachedUpdateDecided(_ engine.Facts, fresh engine.Fact) engine.Verdict {
	if fresh.Value == Empty {
		return engine.Verdict{}
	}
	return engine.Holds()
}

func isUpdate(f engine.Fact) bool { return f.Value != Empty }

// The indexes that keep the checks below from scanning a long run.
var (
	proposalChain  = byballot.NewChain(isUpdate, factProposal)
	decidedUpdates = byballot.New(factChosen, isUpdate)
	readsByBallot  = byballot.New(factRead, nil)
	decidedChains  = &engine.FactFold[decidedChain]{Kind: factChosen}
)

// decidedChain summarizes the decided updates. Unless they are forked, tip derives from them all.
type decidedChain struct {
	tip    Ballot
	forked bool
}

func decidedChainOf(facts engine.Facts) decidedChain {
	return decidedChains.OverWith(facts, func(c decidedChain, chosen engine.Fact) decidedChain { return c.with(facts, chosen) })
}

// with returns the chain after another ballot is decided.
func (c decidedChain) with(facts engine.Facts, chosen engine.Fact) decidedChain {
	switch b := ballot.Parse(chosen.Key); {
	case c.forked || !isUpdate(chosen):
	case c.tip == Ballot{} || derivesFrom(facts, b, c.tip):
		c.tip = b
	default:
		c.forked = !derivesFrom(facts, c.tip, b)
	}
	return c
}

// checkAgreement checks that, of any two decided updates, one derives from the other.
func checkAgreement(before engine.Facts, fresh engine.Fact) (verdict engine.Verdict) {
	if fresh.Value == Empty {
		return verdict
	}
	b := ballot.Parse(fresh.Key)
	switch chain := decidedChainOf(before); {
	case chain.tip == Ballot{}:
		return verdict
	case !chain.with(before, fresh).forked:
		return engine.Holds()
	}
	for f := range before.Of(factChosen) {
		a := ballot.Parse(f.Key)
		switch {
		case f.Value == Empty:
		case !derivesFrom(before, a, b) && !derivesFrom(before, b, a):
			return engine.Breaks(fmt.Sprintf("%s was decided in %s and %s in %s, but neither is derived from the other",
				f.Value, f.Key, fresh.Value, fresh.Key))
		default:
			verdict = engine.Holds()
		}
	}
	return verdict
}

// checkP2c checks that every update proposed above a decided one is that update or derives from it.
func checkP2c(before engine.Facts, fresh engine.Fact) engine.Verdict {
	judge := func(chosen, proposed engine.Fact) engine.Verdict { return checkDerives(before, chosen, proposed) }
	return proposalChain.Check(before, fresh, judge)
}

// checkDerives checks P2c for one decided update and one proposal.
func checkDerives(facts engine.Facts, chosen, proposed engine.Fact) engine.Verdict {
	low, high := ballot.Parse(chosen.Key), ballot.Parse(proposed.Key)
	switch {
	case chosen.Value == Empty || proposed.Value == Empty || !low.Less(high):
		return engine.Verdict{}
	case derivesFrom(facts, high, low):
		return engine.Holds()
	case derivesFrom(facts, linkedBallot(facts, factParent, high), low): // a slow read of the row may see a later ballot
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s was decided in %s, but %s proposes %s in %s, which is not derived from it",
		chosen.Value, chosen.Key, proposed.Node, proposed.Value, proposed.Key))
}

// checkReadsSettled checks that an update proposed before a read, and missed by it, is never
// decided.
func checkReadsSettled(before engine.Facts, fresh engine.Fact) engine.Verdict {
	judge := func(chosen, read engine.Fact) engine.Verdict { return checkReadSawUpdate(before, chosen, read) }
	b := ballot.Parse(fresh.Key)
	switch {
	case fresh.Kind == factChosen && !isUpdate(fresh):
		return engine.Verdict{}
	case byballot.AreFew(before, factChosen, factRead) || decidedChainOf(before).forked:
		return votes.Pairs(before, fresh, judge, factRead)
	case fresh.Kind == factChosen:
		judgeRead := func(read engine.Fact) engine.Verdict { return judge(fresh, read) }
		return byballot.Worst(engine.Verdict{}, readsByBallot.From(before, originalBallot(before, b)), judgeRead)
	}
	judgeChosen := func(chosen engine.Fact) engine.Verdict { return judge(chosen, fresh) }
	verdict := byballot.Worst(engine.Verdict{}, decidedUpdates.From(before, b), judgeChosen)
	for chosen := range decidedUpdates.Below(before, b) {
		if verdict.State == engine.Broken {
			break
		}
		verdict = judge(chosen, fresh)
		if n := ballot.Parse(chosen.Key); originalBallot(before, n) == n {
			break // it derives from all updates below it
		}
	}
	return verdict
}

// checkReadSawUpdate checks that a read reflects a decided update, unless that was first proposed
// after the read.
func checkReadSawUpdate(facts engine.Facts, chosen, read engine.Fact) engine.Verdict {
	update, at := originalBallot(facts, ballot.Parse(chosen.Key)), ballot.Parse(read.Key)
	saw := ballot.Parse(read.Value)
	switch {
	case chosen.Value == Empty || at.Less(update):
		return engine.Verdict{}
	case saw != (Ballot{}) && derivesFrom(facts, saw, update):
		return engine.Holds()
	}
	return engine.Breaks(fmt.Sprintf("%s was proposed in %s; %s answered in %s without seeing it, yet it is decided",
		chosen.Value, update, read.Node, read.Key))
}

// checkCommitWasDecided checks that a replica writes only updates that a quorum has accepted.
func checkCommitWasDecided(before engine.Facts, fresh engine.Fact) engine.Verdict {
	for f := range before.With(factChosen, fresh.Key) {
		if f.Value == fresh.Value {
			return engine.Holds()
		}
	}
	return engine.Breaks(fmt.Sprintf("%s has written %s of %s, which no quorum had accepted", fresh.Node, fresh.Value, fresh.Key))
}
