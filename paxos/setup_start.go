package paxos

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
	tried    []Ballot // indexed by proposer
	promised []Ballot // indexed by acceptor
	voted    []Vote   // indexed by acceptor
	facts    []engine.Fact
}

const startLineExamples = "a line such as 'A1 voted 1.P1 pear', 'A1 promised 2.P2' or 'P1 tried 3.P1'"

// parseStart parses a scenario's start lines. Each line implies its causes: a vote was proposed by
// the ballot's owner and raised the promise, and every ballot mentioned was tried. The state need
// not be reachable, so that scenarios can show impossible situations.
func (c *cluster) parseStart(lines []string) (startState, error) {
	d := startState{
		tried:    make([]Ballot, len(c.proposers)),
		promised: make([]Ballot, len(c.acceptors)),
		voted:    make([]Vote, len(c.acceptors)),
	}
	for _, line := range lines {
		if err := c.parseStartLine(&d, strings.Fields(line)); err != nil {
			return d, &engine.ConfigError{Key: "start", Item: line, Err: err}
		}
	}
	return d, nil
}

// startLineIDs implements [engine.Protocol.StartIDs]. A line has a node, a verb, a ballot and perhaps a value.
func startLineIDs(line string, id func(string) string) string {
	words := strings.Fields(line)
	if len(words) < 3 {
		return line
	}
	words[0] = id(words[0])
	if round, proposer, found := strings.Cut(words[2], "."); found {
		words[2] = round + "." + id(proposer)
	}
	return strings.Join(words, " ")
}

// parseStartLine applies one start line, split into words, to the start state.
func (c *cluster) parseStartLine(d *startState, words []string) error {
	if len(words) < 3 {
		return fmt.Errorf("'%s'; expected %s", strings.Join(words, " "), startLineExamples)
	}
	b, err := c.parseBallot(words[2])
	if err != nil {
		return err
	}
	id := engine.NodeID(words[0])
	p, a := slices.Index(c.proposers, id), slices.Index(c.acceptors, id)
	switch what := words[1]; {
	case p >= 0 && what == "tried" && len(words) == 3 && b.By == id:
		d.noteTried(c, b)
	case a >= 0 && what == "promised" && len(words) == 3:
		d.addPromise(c, a, b)
	case a >= 0 && what == "voted" && len(words) == 4 && usertext.IsWord(words[3]):
		return d.addVote(c, a, Vote{Ballot: b, Value: words[3]})
	default:
		return fmt.Errorf("'%s'; expected %s", strings.Join(words, " "), startLineExamples)
	}
	return nil
}

// parseBallot parses a ballot in a start line and validates its round and owner.
func (c *cluster) parseBallot(word string) (Ballot, error) {
	b := ballot.Parse(word)
	known := slices.Contains(c.proposers, b.By) || (b.By == "" && !c.uniqueBallots)
	if b.String() != word || b.Round < 1 || b.Round > maxRound || !known {
		return b, fmt.Errorf("'%s' is not a ballot; expected a round from 1 to %d and a proposer, such as 1.%s",
			word, maxRound, c.proposers[0])
	}
	return b, nil
}

// noteTried records that the owner of b has tried it.
func (st *startState) noteTried(c *cluster, b Ballot) {
	if p := slices.Index(c.proposers, b.By); p >= 0 {
		st.tried[p] = ballot.Higher(st.tried[p], b)
	}
}

// addPromise records that the acceptor with the given index has promised b.
func (st *startState) addPromise(c *cluster, acceptor int, b Ballot) {
	st.noteTried(c, b)
	st.promised[acceptor] = ballot.Higher(st.promised[acceptor], b)
	st.facts = append(st.facts, engine.Fact{Kind: factPromise, Node: c.acceptors[acceptor], Key: b.String()})
}

// addVote records a vote by the acceptor with the given index. It rejects a second value in one
// ballot.
func (st *startState) addVote(c *cluster, acceptor int, v Vote) error {
	for _, f := range st.facts {
		if f.Kind == factVote && f.Key == v.Ballot.String() && f.Value != v.Value {
			return fmt.Errorf("%s has both %s and %s accepted; expected one value per ballot", f.Key, f.Value, v.Value)
		}
	}
	st.noteTried(c, v.Ballot)
	st.promised[acceptor] = ballot.Higher(st.promised[acceptor], v.Ballot)
	st.voted[acceptor] = ballot.Highest(st.voted[acceptor], v)
	st.facts = append(st.facts,
		engine.Fact{Kind: factProposed, Node: v.Ballot.By, Value: v.Value},
		engine.Fact{Kind: factVote, Node: c.acceptors[acceptor], Key: v.Ballot.String(), Value: v.Value})
	return nil
}

// hasUnsafeVote reports whether the start state has a vote below which another value is chosen, or can
// still be chosen. Phase 1 rules that out in a real run.
func (c *cluster) hasUnsafeVote(st startState) bool {
	voters := map[Vote]set{}
	for _, f := range st.facts {
		if f.Kind != factVote {
			continue
		}
		v := Vote{Ballot: ballot.Parse(f.Key), Value: f.Value}
		voters[v] |= c.acceptors.Bit(f.Node)
		overrules := func(later Vote) bool { return v.Ballot.Less(later.Ballot) && later.Value != v.Value }
		if (c.quorum2.Has(voters[v]) && slices.ContainsFunc(st.voted, overrules)) || c.isOpenBelow(st, v.Ballot) {
			return true
		}
	}
	return false
}

// isOpenBelow reports whether a proposer can still get its quorums for a ballot below b.
func (c *cluster) isOpenBelow(st startState, b Ballot) bool {
	for i, id := range c.proposers {
		for _, round := range []int{b.Round - 1, b.Round} { // one is its highest ballot below b
			lower := c.makeBallot(round, id)
			var willing set
			for k, promised := range st.promised {
				if promised.Less(lower) {
					willing |= 1 << k
				}
			}
			if round > st.tried[i].Round && lower.Less(b) && c.quorum1.Has(willing) && c.quorum2.Has(willing) {
				return true
			}
		}
	}
	return false
}
