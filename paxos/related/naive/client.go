package naive

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/paxos/members"
	"synod/quorum/sets"
)

// roundTimer makes a client run another round.
const roundTimer = "round"

// client proposes a value and trusts the first answer, or counts votes with decide=most.
type client struct {
	c        *cluster
	op       string // ID of the pending operation
	value    string
	round    int    // rounds run so far
	decision string // the value that it considers decided
	votes    tally  // with decide=most: the votes received
}

// tally records which nodes voted for each value, sorted by value.
type tally []votesFor

type votesFor struct {
	value  string
	voters sets.Set
}

func (cl client) AppendTo(b []byte) []byte {
	b = engine.AppendString(engine.AppendString(b, cl.op), cl.value)
	b = engine.AppendString(engine.AppendInt(b, int64(cl.round)), cl.decision)
	b = engine.AppendInt(b, int64(len(cl.votes)))
	for _, v := range cl.votes {
		b = engine.AppendInt(engine.AppendString(b, v.value), int64(v.voters))
	}
	return b
}

func (cl client) Fields() []engine.Field {
	f := []engine.Field{{ID: "asks", Text: cmp.Or(cl.value, "-")}}
	if cl.c.byPlurality {
		f = append(f, engine.Field{ID: "votes", Text: cl.votes.String()})
	} else {
		f = append(f, engine.Field{ID: "round", Text: strconv.Itoa(cl.round)})
	}
	return append(f, engine.Field{ID: "told", Text: cmp.Or(cl.decision, "-")})
}

func (cl client) Step(in engine.Input, fx *engine.Effects) engine.Node {
	switch in.Kind {
	case engine.Call:
		return cl.onCall(in, fx)
	case engine.Fire:
		return cl.onRoundTimer(fx)
	case engine.Crash:
		return client{c: cl.c}
	case engine.Deliver:
		switch m := in.Body.(type) {
		case Decided:
			return cl.onDecided(in.From, m, fx)
		case Vote:
			return cl.onVote(in.From, m, fx)
		}
	}
	return cl
}

// onCall sends the value to all nodes. Rounds follow whenever the client's timer fires.
func (cl client) onCall(in engine.Input, fx *engine.Effects) client {
	cl.op, cl.value = in.Op.ID, in.Op.Args[0]
	fx.Fact(factProposed, "", cl.value)
	if cl.c.byPlurality && cl.decision != "" {
		fx.Why("ask-late", cl.value, cl.decision)
		return cl.learn(cl.decision, fx)
	}
	fx.Why("ask", cl.value)
	cl.decision = ""
	fx.Broadcast(cl.c.nodes, Request{cl.value})
	if !cl.c.byPlurality {
		fx.Arm(roundTimer)
	}
	return cl
}

// onRoundTimer runs a round: it asks every node whether its proposal equals the client's value.
func (cl client) onRoundTimer(fx *engine.Effects) client {
	cl.round++
	fx.Why("run-round", strconv.Itoa(cl.round), cl.value)
	fx.Broadcast(cl.c.nodes, Round{cl.round, cl.value})
	fx.Arm(roundTimer)
	return cl
}

// onDecided accepts a single node's word that the value is decided.
func (cl client) onDecided(from engine.NodeID, m Decided, fx *engine.Effects) client {
	if cl.decision != "" {
		fx.Why("told-again", string(from), m.Value, cl.decision)
		return cl
	}
	fx.Why("believe-one", m.Value, string(from))
	return cl.learn(m.Value, fx)
}

// learn records the value as decided and completes the pending operation, if any.
func (cl client) learn(value string, fx *engine.Effects) client {
	cl.decision = value
	fx.Fact(factLearnt, "", value)
	if cl.op != "" {
		fx.Return(cl.op, engine.OK, value, "")
		fx.Disarm(roundTimer)
	}
	cl.op = ""
	return cl
}

// onVote counts a vote. Once more than half of the nodes have voted, the value with the most votes
// wins; a tie has no winner.
func (cl client) onVote(from engine.NodeID, m Vote, fx *engine.Effects) client {
	if cl.decision != "" {
		fx.Why("told-again", string(from), m.Value, cl.decision)
		return cl
	}
	cl.votes = cl.votes.add(m.Value, cl.c.nodes.Bit(from))
	heard, winner := cl.votes.allVoters(), cl.votes.plurality()
	switch {
	case !cl.c.majority.Has(heard):
		fx.Why("count-vote", string(from), m.Value, members.Count(heard, cl.c.majority))
		return cl
	case winner == "":
		fx.Why("tie", string(from), m.Value, cl.votes.String())
		return cl
	}
	fx.Why("most-votes-win", winner, cl.c.nodes.Names(heard), cl.votes.String())
	return cl.learn(winner, fx)
}

// add returns a copy of t with votes for the value added. Duplicates count once.
func (t tally) add(value string, by sets.Set) tally {
	out := slices.Clone(t)
	i, found := slices.BinarySearchFunc(out, value, func(v votesFor, s string) int { return strings.Compare(v.value, s) })
	if !found {
		out = slices.Insert(out, i, votesFor{value: value})
	}
	out[i].voters |= by
	return out
}

// allVoters returns the nodes that have voted for any value.
func (t tally) allVoters() (s sets.Set) {
	for _, v := range t {
		s |= v.voters
	}
	return s
}

// plurality returns the value with more votes than any other, or "" if there is none.
func (t tally) plurality() (winner string) {
	best := 0
	for _, v := range t {
		switch n := v.voters.Size(); {
		case n > best:
			best, winner = n, v.value
		case n == best:
			winner = ""
		}
	}
	return winner
}

// String formats the tally, such as "value1 2, value2 1", or "-" if it is empty.
func (t tally) String() string {
	counts := prose.JoinFunc(t, ", ", func(v votesFor) string { return v.value + " " + strconv.Itoa(v.voters.Size()) })
	return cmp.Or(counts, "-")
}

var _ engine.Renamer = client{}

// Rename implements [engine.Renamer].
func (cl client) Rename(to func(engine.NodeID) engine.NodeID) engine.Node {
	votes := slices.Clone(cl.votes)
	for i := range votes {
		votes[i].voters = cl.c.nodes.Rename(votes[i].voters, to)
	}
	cl.votes = votes
	return cl
}
