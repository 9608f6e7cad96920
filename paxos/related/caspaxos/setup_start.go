package caspaxos

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
	"synod/paxos/ballot"
)

// startState is the durable node state that a scenario's start lines describe, with the facts that
// they imply.
type startState struct {
	tried     []Ballot   // indexed by proposer
	acceptors []acceptor // indexed by acceptor
	facts     []engine.Fact
}

const startLineExamples = "a line such as 'A1 voted 2.P1 42', 'A2 promised 3.P1' or 'A3 removed 3.P1'"

// parseStart parses a scenario's start lines. Each state derives from that of the next lower ballot
// with a vote.
func (c *cluster) parseStart(lines []string) (startState, error) {
	d := startState{tried: make([]Ballot, len(c.proposers))}
	for range c.acceptors {
		d.acceptors = append(d.acceptors, acceptor{c: c})
	}
	for _, line := range lines {
		if err := c.parseStartLine(&d, strings.Fields(line)); err != nil {
			return d, &engine.ConfigError{Key: "start", Item: line, Err: err}
		}
	}
	d.linkStates()
	return d, nil
}

// parseStartLine applies one start line, split into words, to the start state.
func (c *cluster) parseStartLine(d *startState, words []string) error {
	if len(words) < 3 {
		return fmt.Errorf("'%s'; expected %s", strings.Join(words, " "), startLineExamples)
	}
	b := ballot.Parse(words[2])
	p := slices.Index(c.proposers, b.By)
	if b.String() != words[2] || b.Round < 1 || b.Round > maxRound || p < 0 {
		return fmt.Errorf("'%s' is not a ballot; expected a round from 1 to %d and a proposer, such as 1.%s",
			words[2], maxRound, c.proposers[0])
	}
	a := slices.Index(c.acceptors, engine.NodeID(words[0]))
	switch what := words[1]; {
	case a >= 0 && what == "promised" && len(words) == 3:
		d.addFact(c, a, factPromise, b, "")
	case a >= 0 && what == "removed" && len(words) == 3:
		d.acceptors[a].voted = Vote{}
		d.addFact(c, a, factVote, b, Nothing)
		d.addFact(c, a, factCollected, b, "")
	case a >= 0 && what == "voted" && len(words) == 4 && usertext.IsWord(words[3]):
		d.acceptors[a].voted = ballot.Highest(d.acceptors[a].voted, Vote{Ballot: b, Value: words[3]})
		d.addFact(c, a, factVote, b, words[3])
	default:
		return fmt.Errorf("'%s'; expected %s", strings.Join(words, " "), startLineExamples)
	}
	d.tried[p] = ballot.Higher(d.tried[p], b)
	d.acceptors[a].promised = ballot.Higher(d.acceptors[a].promised, b)
	return nil
}

// maxRound is the highest round allowed in a start line.
const maxRound = 1000

// addFact records a fact about ballot b for the acceptor with index a.
func (st *startState) addFact(c *cluster, a int, kind string, b Ballot, value string) {
	st.facts = append(st.facts, engine.Fact{Kind: kind, Node: c.acceptors[a], Key: b.String(), Value: value})
}

// linkStates records the facts that chain the voted states in ballot order.
func (st *startState) linkStates() {
	var votes []engine.Fact
	for _, f := range st.facts {
		if f.Kind == factVote && !slices.ContainsFunc(votes, func(o engine.Fact) bool { return o.Key == f.Key }) {
			votes = append(votes, f)
		}
	}
	slices.SortFunc(votes, func(a, b engine.Fact) int { return ballot.Parse(a.Key).Compare(ballot.Parse(b.Key)) })
	before := Ballot{}
	for _, f := range votes {
		b := ballot.Parse(f.Key)
		st.facts = append(st.facts, engine.Fact{Kind: factParent, Node: b.By, Key: f.Key, Value: before.String()},
			engine.Fact{Kind: factState, Node: b.By, Key: f.Key, Value: f.Value})
		before = b
	}
}

// seedHistory sets up the initial client history. The last chosen state is the initial value. A
// state with votes in a higher ballot may still be chosen, so it counts as a pending operation.
func (st *startState) seedHistory(c *cluster, setup *engine.Setup) {
	voters := func(key string) (s set) {
		for _, f := range st.facts {
			if f.Kind == factVote && f.Key == key {
				s |= c.acceptors.Bit(f.Node)
			}
		}
		return s
	}
	var chosen Vote
	for _, f := range st.facts {
		if f.Kind == factVote && c.quorum.Has(voters(f.Key)) {
			chosen = ballot.Highest(chosen, Vote{Ballot: ballot.Parse(f.Key), Value: f.Value})
		}
	}
	if chosen.Cast() {
		setup.Began("", chosen.Value)
	}
	for _, f := range st.facts {
		if f.Kind == factVote && chosen.Ballot.Less(ballot.Parse(f.Key)) {
			setup.Open = append(setup.Open, engine.Op{ID: f.Key, Name: "set", Args: []string{f.Value}})
		}
	}
}
