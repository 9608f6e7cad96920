package multipaxos

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
	"synod/paxos/ballot"
)

// startState is the durable node state that a scenario's start lines describe, with the facts that
// they imply.
type startState struct {
	servers   []server
	acceptors []acceptor
	facts     []engine.Fact
}

const startLineExamples = "a line such as 'A1 voted 3 1.S1 put lunch soup', 'A1 promised 2.S2', 'S1 tried 3.S1', " +
	"'S2 knows 1 put lunch soup' or 'S1 snapshot 134'"

// maxStartNumber is the highest round or slot allowed in a start line.
const maxStartNumber = 1000

// parseStart parses a scenario's start lines. Each line implies its causes: a vote raised the
// promise, and its ballot was tried. The state need not be reachable.
func (c *cluster) parseStart(lines []string) (startState, error) {
	var d startState
	for i, id := range c.servers {
		d.servers = append(d.servers, server{c: c, id: id})
		d.acceptors = append(d.acceptors, acceptor{c: c, server: c.servers[i]})
	}
	for _, line := range lines {
		if err := c.parseStartLine(&d, strings.Fields(line)); err != nil {
			return d, &engine.ConfigError{Key: "start", Item: line, Err: err}
		}
	}
	for i, a := range d.acceptors {
		d.acceptors[i].initial = acceptorDisk{a.promised, a.votes}
	}
	return d, nil
}

// parseStartLine applies one start line, split into words, to the start state.
func (c *cluster) parseStartLine(d *startState, words []string) error {
	for _, w := range words {
		if !usertext.IsWord(w) {
			return fmt.Errorf("%q is not a valid word; expected letters, digits and . _ - / : +", w)
		}
	}
	if len(words) < 3 {
		return fmt.Errorf("'%s'; expected %s", strings.Join(words, " "), startLineExamples)
	}
	s, a := c.serverIndex(words[0]), c.acceptors.Index(engine.NodeID(words[0]))
	switch what := words[1]; {
	case s >= 0 && what == "tried" && len(words) == 3:
		return d.noteTried(c, words[2])
	case s >= 0 && what == "snapshot" && len(words) == 3:
		return d.addSnapshot(s, words[2])
	case s >= 0 && what == "knows" && len(words) > 3:
		return d.addLogEntry(s, words[2], strings.Join(words[3:], " "))
	case a >= 0 && what == "promised" && len(words) == 3:
		return d.addPromise(c, a, words[2])
	case a >= 0 && what == "voted" && len(words) > 4:
		return d.addVote(c, a, words[2], words[3], strings.Join(words[4:], " "))
	}
	return fmt.Errorf("'%s'; expected %s", strings.Join(words, " "), startLineExamples)
}

// parseBallot parses a ballot in a start line and validates its round and owner.
func (c *cluster) parseBallot(word string) (ballot.Ballot, error) {
	b := ballot.Parse(word)
	if b.String() != word || b.Round < 1 || b.Round > maxStartNumber || !slices.Contains(c.servers, b.By) {
		return b, fmt.Errorf("'%s' is not a ballot; expected a round from 1 to %d and a server, such as 1.S1", word, maxStartNumber)
	}
	return b, nil
}

// parseSlot parses a slot number in a start line and validates its range.
func parseSlot(word string) (int, error) {
	n, err := strconv.Atoi(word)
	if err != nil || n < 1 || n > maxStartNumber {
		return 0, fmt.Errorf("'%s' is not a slot; expected a number from 1 to %d", word, maxStartNumber)
	}
	return n, nil
}

// noteTried records that the ballot in word was tried by its owner.
func (st *startState) noteTried(c *cluster, word string) error {
	b, err := c.parseBallot(word)
	if i := c.serverIndex(string(b.By)); err == nil {
		st.servers[i].tried = ballot.Higher(st.servers[i].tried, b)
	}
	return err
}

// addPromise records that acceptor i has promised the ballot in word.
func (st *startState) addPromise(c *cluster, i int, word string) error {
	b, err := c.parseBallot(word)
	if err != nil {
		return err
	}
	st.acceptors[i].promised = ballot.Higher(st.acceptors[i].promised, b)
	st.facts = append(st.facts, engine.Fact{Kind: factPromise, Node: c.acceptors[i], Key: word})
	return st.noteTried(c, word)
}

// addVote records a vote by acceptor i. It rejects a second value in one ballot and slot.
func (st *startState) addVote(c *cluster, i int, slotWord, word, value string) error {
	slot, err := parseSlot(slotWord)
	if err != nil {
		return err
	}
	b, err := c.parseBallot(word)
	if err != nil {
		return err
	}
	key := ballot.At(b, slot)
	for _, f := range st.facts {
		if f.Kind == factVote && f.Key == key && f.Value != value {
			return fmt.Errorf("%s has both '%s' and '%s' accepted; expected one value", key, f.Value, value)
		}
	}
	a := &st.acceptors[i]
	a.promised = ballot.Higher(a.promised, b)
	a.votes = a.votes.With(slot, ballot.Highest(a.votes.Get(slot), ballot.Vote{Ballot: b, Value: value}))
	st.facts = append(st.facts,
		engine.Fact{Kind: factProposed, Key: parseCommand(value).id, Value: value},
		engine.Fact{Kind: factVote, Node: c.acceptors[i], Key: key, Value: value})
	return st.noteTried(c, word)
}

// addLogEntry puts a chosen value into the log of server i and executes whatever that makes ready.
func (st *startState) addLogEntry(i int, slotWord, value string) error {
	slot, err := parseSlot(slotWord)
	if err != nil {
		return err
	}
	s := st.servers[i]
	s.log = s.log.withEntry(slot, value)
	before, fresh := s.applied, parseCommand(value).seqNum() > s.state.sessionOf(parseCommand(value).clientID()).seqNum
	s = s.executeReady(slot, &engine.Effects{})
	st.servers[i] = s
	st.facts = append(st.facts,
		engine.Fact{Kind: factProposed, Key: parseCommand(value).id, Value: value},
		engine.Fact{Kind: factChosen, Key: slotWord, Value: value},
		engine.Fact{Kind: factLearnt, Node: s.id, Key: slotWord, Value: value})
	if fresh && s.applied > before {
		st.facts = append(st.facts, engine.Fact{Kind: factEffect, Node: s.id, Key: parseCommand(value).id, Value: slotWord})
	}
	for n := before + 1; n <= s.applied; n++ {
		v, _ := s.log.valueAt(n)
		st.facts = append(st.facts, engine.Fact{Kind: factApplied, Node: s.id, Key: strconv.Itoa(n), Value: v})
	}
	return nil
}

// addSnapshot records that server i has executed and truncated all slots up to the given one.
func (st *startState) addSnapshot(i int, slotWord string) error {
	slot, err := parseSlot(slotWord)
	if err != nil {
		return err
	}
	s := &st.servers[i]
	s.snapshotSlot, s.applied = slot, slot
	st.facts = append(st.facts, engine.Fact{Kind: factApplied, Node: s.id, Key: slotWord, Value: snapshotValue})
	return nil
}

// seedHistory sets up the initial client history. The state of the most advanced server gives the
// initial values. Every other command mentioned may still take effect, so it counts as a pending
// operation.
func (st *startState) seedHistory(setup *engine.Setup) {
	furthest := slices.MaxFunc(st.servers, func(a, b server) int { return a.applied - b.applied })
	for key, value := range furthest.state.pairs.All() {
		setup.Began(key, value)
	}
	var asked []string
	for _, f := range st.facts {
		cmd := parseCommand(f.Value)
		if done := cmd.id != "" && cmd.seqNum() <= furthest.state.sessionOf(cmd.clientID()).seqNum; f.Kind != factProposed ||
			done || slices.Contains(asked, f.Value) {
			continue
		}
		asked = append(asked, f.Value)
		setup.Open = append(setup.Open,
			engine.Op{ID: cmp.Or(cmd.id, "start"), Client: cmd.clientID(), Name: cmd.words[0], Args: cmd.words[1:]})
	}
}
