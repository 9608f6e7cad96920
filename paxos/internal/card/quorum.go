package card

import (
	"synod/engine"
	"synod/paxos/ballot"
	"synod/paxos/internal/votes"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// ChosenKind declares the fact that a quorum has accepted a value in the ballot that is its key.
func ChosenKind() engine.FactKind {
	return engine.FactKind{
		ID: votes.Chosen, Done: "chosen", Glyph: "★", Milestone: true, Decision: "chosen",
		Says: "chosen: {value} in {key}", Predicate: "chosen",
		Quorum: votes.Choosers, DescribeQuorum: AcceptQuorum,
		Headline: "★ {value} is chosen{again} in ballot {key}.",
		Reason:   "A quorum ({quorum}) has accepted it in that ballot. That alone makes it chosen, whether or not any node knows it.",
		Mark:     "★ {value}",
	}
}

// AcceptQuorum is an [engine.FactKind.DescribeQuorum] for a chosen fact whose key is a ballot.
func AcceptQuorum(chosen engine.Fact) engine.Quorum {
	return engine.Quorum{Name: "accept", Value: chosen.Value, Tint: engine.Tint(ballot.Parse(chosen.Key))}
}

// FormPromiseQuorum records, for display, that a quorum has promised ballot b and reported the value,
// which may be empty. It is compared with the accept quorums of lower ballots.
func FormPromiseQuorum(acceptors members.Group, promised sets.Set, b ballot.Ballot, value string, fx *engine.Effects) {
	if !fx.Explaining() {
		return
	}
	fx.Formed(engine.Quorum{
		Nodes: acceptors.List(promised), Name: "promise", Reads: true, Value: value, Tint: engine.Tint(b),
		Follows: func(write engine.Quorum) bool { return ballot.Ballot(write.Tint).Less(b) },
	})
}

// Source is the reported vote that a proposer has picked, and the acceptor that reported it. It is
// for display only: a node must not act on it, and leaves it out of its encoding.
type Source struct {
	Vote ballot.Vote
	From engine.NodeID // "" if it is not known
}

// Update returns the source of picked, the vote that is picked after an acceptor has reported one.
func (s Source) Update(picked, reported ballot.Vote, from engine.NodeID) Source {
	switch {
	case picked == s.Vote:
		return s
	case picked == reported:
		return Source{picked, from}
	}
	return Source{Vote: picked}
}

// Row returns a row that shows a value, in the colour of its vote and with its origin if it is the
// picked one.
func (s Source) Row(label, field, value string) engine.Row {
	row := Text(label, field, value)
	if s.Vote.Cast() && s.Vote.Value == value {
		row.Tint, row.From = engine.Tint(s.Vote.Ballot), s.From
	}
	return row
}

// Contrast returns the words that follow an adopted value in a headline: "not pear", or "as it
// wanted".
func Contrast(adopted, wanted string) string {
	if adopted == wanted {
		return "as it wanted"
	}
	return "not " + wanted
}
