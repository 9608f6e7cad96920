package fast

import (
	"cmp"
	"slices"
	"strings"

	"synod/engine"
)

// learner counts the votes that it receives, per ballot and value. The learnt value is durable.
type learner struct {
	c       *cluster
	tallies []tally
	learnt  string // durable
}

func (l learner) AppendTo(b []byte) []byte {
	return appendTallies(engine.AppendString(b, l.learnt), l.tallies)
}

func (l learner) Fields() []engine.Field {
	return []engine.Field{{ID: "heard", Text: l.c.formatTallies(l.tallies)}, {ID: "learnt", Text: cmp.Or(l.learnt, "-"), Durable: true}}
}

func (l learner) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Crash:
		fx.Why("crash-learner")
		return learner{c: l.c, learnt: l.learnt}
	case engine.Restart:
		fx.Why("recover-learner", cmp.Or(l.learnt, "nothing"))
	case engine.Deliver:
		var value string
		l.tallies, value = l.c.countVote(l.tallies, l.learnt, in.From, in.Body.(accepted), fx)
		if value != "" {
			l.learnt = value
			fx.Fact(factLearnt, "", value)
		}
	}
	return l
}

// countVote adds a vote to the tallies of a proposer or learner, unless that node already knows the
// outcome. It returns the new tallies, and the value if this vote completes a quorum: a fast quorum
// in a fast ballot. Votes for different ballots or values never add up.
func (c *cluster) countVote(
	heard []tally, known string, from engine.NodeID, m accepted, fx *engine.Effects,
) (updated []tally, learnt string) {
	vote := Vote{Ballot: m.N, Value: m.Value}
	by := votersOf(heard, vote)
	switch who := c.acceptors.Bit(from); {
	case known != "":
		fx.Why("late-vote", string(from), m.N.String(), known)
		return heard, ""
	case by&who != 0:
		fx.Why("repeated-vote", string(from), m.N.String())
		return heard, ""
	default:
		by |= who
	}
	heard = withTally(heard, tally{vote, by})
	if !c.quorumFor(m.N).Has(by) {
		fx.Why("hear-vote", c.formatCount(by, m.N), m.N.String(), m.Value, string(from))
		return heard, ""
	}
	c.acceptors.Formed(by, fx)
	fx.Why("learn", m.Value, m.N.String(), c.acceptors.Names(by), ballotKind(m.N))
	return heard, m.Value
}

var _ engine.Renamer = learner{}

// Rename implements [engine.Renamer].
func (l learner) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	l.tallies = renameTallies(l.c, l.tallies, to)
	return l
}

// tally is the set of acceptors known to have cast one particular vote.
type tally struct {
	vote   Vote
	voters set
}

// votersOf returns the acceptors known to have cast v.
func votersOf(all []tally, v Vote) set {
	for _, t := range all {
		if t.vote == v {
			return t.voters
		}
	}
	return 0
}

// withTally returns a sorted copy of all in which t replaces any tally of the same vote.
func withTally(all []tally, t tally) []tally {
	out := slices.DeleteFunc(slices.Clone(all), func(o tally) bool { return o.vote == t.vote })
	out = append(out, t)
	slices.SortFunc(out, func(a, b tally) int { return a.vote.Compare(b.vote) })
	return out
}

// formatTallies formats the votes per value, such as "apple 2 of 3, pear 2 of 3". It names the
// ballots only if there are several.
func (c *cluster) formatTallies(all []tally) string {
	var parts []string
	for _, t := range all {
		text := t.vote.Value + " " + c.formatCount(t.voters, t.vote.Ballot)
		if t.vote.Ballot != all[len(all)-1].vote.Ballot || t.vote.Ballot != all[0].vote.Ballot {
			text = t.vote.Ballot.String() + " " + text
		}
		parts = append(parts, text)
	}
	if len(parts) == 0 {
		return "-"
	}
	return strings.Join(parts, ", ")
}

func appendTallies(b []byte, all []tally) []byte {
	b = engine.AppendInt(b, int64(len(all)))
	for _, t := range all {
		b = engine.AppendInt(t.vote.AppendTo(b), int64(t.voters))
	}
	return b
}

// renameTallies returns a copy of all with the acceptors renamed, for symmetry reduction.
func renameTallies(c *cluster, all []tally, to func(engine.NodeID) engine.NodeID) []tally {
	out := make([]tally, len(all))
	for i, t := range all {
		out[i] = tally{t.vote, c.acceptors.Rename(t.voters, to)}
	}
	return out
}
