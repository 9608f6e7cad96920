package fast

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
	"synod/paxos/ballot"
)

// startState is the node state that a scenario's start lines describe, with the facts that they
// imply.
type startState struct {
	tried     []Ballot   // indexed by coordinator
	open      []bool     // indexed by coordinator: whether its ballot is open
	acceptors []acceptor // indexed by acceptor
	facts     []engine.Fact
}

const startLineExamples = "a line such as 'C1 opened 1.C1', 'A1 voted 1.C1 pear' or 'A1 promised 2.C1'"

// parseStart parses a scenario's start lines. Each line implies its causes: every acceptor has
// promised an opened ballot and received its Any, and a vote raised the promise.
func (c *cluster) parseStart(lines []string) (startState, error) {
	d := startState{tried: make([]Ballot, len(c.coordinators)), open: make([]bool, len(c.coordinators))}
	for range c.acceptors {
		d.acceptors = append(d.acceptors, acceptor{c: c})
	}
	for _, line := range lines {
		if err := c.parseStartLine(&d, strings.Fields(line)); err != nil {
			return d, &engine.ConfigError{Key: "start", Item: line, Err: err}
		}
	}
	return d, nil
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
	k, a := slices.Index(c.coordinators, id), slices.Index(c.acceptors, id)
	switch what := words[1]; {
	case k >= 0 && what == "opened" && len(words) == 3 && b.By == id && isFast(b):
		d.addOpenBallot(c, k, b)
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
	if b.String() != word || b.Round < 1 || b.Round > maxRound || !slices.Contains(c.coordinators, b.By) {
		return b, fmt.Errorf("'%s' is not a ballot; expected a round from 1 to %d and a coordinator, such as 1.%s",
			word, maxRound, c.coordinators[0])
	}
	return b, nil
}

// maxRound is the highest round allowed in a start line.
const maxRound = 1000

// noteTried records that the owner of b has tried it.
func (st *startState) noteTried(c *cluster, b Ballot) {
	k := slices.Index(c.coordinators, b.By)
	st.tried[k] = ballot.Higher(st.tried[k], b)
}

// addOpenBallot records that coordinator k has opened b at all acceptors.
func (st *startState) addOpenBallot(c *cluster, k int, b Ballot) {
	st.open[k] = st.tried[k].Less(b)
	st.facts = append(st.facts, engine.Fact{Kind: factOpen, Node: b.By, Key: b.String()})
	for i := range st.acceptors {
		st.addPromise(c, i, b)
		st.acceptors[i].opened = ballot.Higher(st.acceptors[i].opened, b)
	}
}

// addPromise records that acceptor i has promised b.
func (st *startState) addPromise(c *cluster, i int, b Ballot) {
	st.noteTried(c, b)
	st.acceptors[i].promised = ballot.Higher(st.acceptors[i].promised, b)
	st.facts = append(st.facts, engine.Fact{Kind: factPromise, Node: c.acceptors[i], Key: b.String()})
}

// addVote records a vote by acceptor i. It rejects a second value in a classic ballot, or from the
// same acceptor in a fast one.
func (st *startState) addVote(c *cluster, i int, v Vote) error {
	for _, f := range st.facts {
		conflicts := f.Kind == factVote && f.Key == v.Ballot.String() && f.Value != v.Value
		if conflicts && (!isFast(v.Ballot) || f.Node == c.acceptors[i]) {
			return fmt.Errorf("%s has votes for %s and %s; expected one value", f.Key, f.Value, v.Value)
		}
	}
	st.noteTried(c, v.Ballot)
	a := &st.acceptors[i]
	a.promised, a.voted = ballot.Higher(a.promised, v.Ballot), ballot.Highest(a.voted, v)
	st.facts = append(st.facts,
		engine.Fact{Kind: factProposed, Node: c.proposers[0], Value: v.Value},
		engine.Fact{Kind: factVote, Node: c.acceptors[i], Key: v.Ballot.String(), Value: v.Value})
	return nil
}
