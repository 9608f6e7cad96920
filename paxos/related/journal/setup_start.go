package journal

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
)

const startLineHint = "a line such as 'JN1 has 1-4 epoch 1', 'JN1 finalized 1-4 epoch 1', 'JN1 accepted 1-4 epoch 2', 'JN1 promised 3' or 'NN1 wrote 1-4 epoch 1'"

// maxStartNumber is the highest epoch or transaction ID allowed in a start line.
const maxStartNumber = 99

// applyStartLines returns the initial JournalNodes and the facts that the start lines imply.
func (c *cluster) applyStartLines(lines []string) (nodes []journalnode, facts []engine.Fact, err error) {
	for _, id := range c.journalnodes {
		nodes = append(nodes, c.newJournalNode(id))
	}
	if c.startsActive {
		facts = append(facts, engine.Fact{Kind: factEpoch, Node: c.namenodes[0], Key: "1"},
			engine.Fact{Kind: factDurable, Node: c.namenodes[0], Key: "1", Value: txRanges{{1, 1, c.txEpoch(1, 1, 1)}}.String()})
		if len(lines) > 0 {
			return nil, nil, &engine.ConfigError{
				Key: "start",
				Err: fmt.Errorf("with an active NameNode the log starts empty; expected begin: standby, or no start lines"),
			}
		}
	}
	for _, line := range lines {
		f, err := c.applyStartLine(strings.Fields(line), nodes)
		if err != nil {
			return nil, nil, &engine.ConfigError{Key: "start", Item: line, Err: fmt.Errorf("'%s'; expected %w", line, err)}
		}
		facts = append(facts, f)
	}
	for i, j := range nodes {
		nodes[i].initial = diskState{j.lastPromisedEpoch, j.segments, j.recoveries}
	}
	return nodes, facts, nil
}

// newJournalNode returns an empty JournalNode, or one with the first segment open if NN1 starts
// active.
func (c *cluster) newJournalNode(id engine.NodeID) journalnode {
	j := journalnode{cluster: c, id: id}
	if c.startsActive {
		j.lastPromisedEpoch, j.lastWriterEpoch, j.openSegment, j.serial = 1, 1, 1, 2
		j.segments = segments{}.put(segment{first: 1, epochs: []int{c.txEpoch(1, 1, 1)}})
	}
	return j
}

// applyStartLine applies one start line and returns its fact. A JournalNode that stores something
// of an epoch has also promised that epoch.
func (c *cluster) applyStartLine(words []string, nodes []journalnode) (engine.Fact, error) {
	errSyntax := errors.New(startLineHint)
	if len(words) == 3 && words[1] == "promised" {
		i, epoch := c.journalnodes.Index(engine.NodeID(words[0])), parseStartNumber(words[2])
		if i < 0 || epoch == 0 {
			return engine.Fact{}, errSyntax
		}
		nodes[i].lastPromisedEpoch = max(nodes[i].lastPromisedEpoch, epoch)
		return engine.Fact{Kind: factPromise, Node: c.journalnodes[i], Key: itoa(epoch)}, nil
	}
	if len(words) != 5 || words[3] != "epoch" {
		return engine.Fact{}, errSyntax
	}
	first, last, ok := parseRange(words[2])
	epoch := parseStartNumber(words[4])
	if !ok || last > maxStartNumber || epoch == 0 {
		return engine.Fact{}, errSyntax
	}
	if i := c.namenodes.Index(engine.NodeID(words[0])); i >= 0 && words[1] == "wrote" {
		return engine.Fact{Kind: factDurable, Node: c.namenodes[i], Key: itoa(first), Value: c.newSegment(first, last, epoch).contentsText()}, nil
	}
	i := c.journalnodes.Index(engine.NodeID(words[0]))
	if i < 0 || !slices.Contains([]string{"has", "finalized", "accepted"}, words[1]) {
		return engine.Fact{}, errSyntax
	}
	return nodes[i].loadSegment(words[1], c.newSegment(first, last, epoch), epoch)
}

// loadSegment applies a "has", "finalized" or "accepted" start line and returns its fact.
func (j *journalnode) loadSegment(verb string, s segment, epoch int) (engine.Fact, error) {
	before, has := j.segments.get(s.first)
	j.lastPromisedEpoch = max(j.lastPromisedEpoch, epoch)
	if verb == "accepted" {
		if before.lastTxID() != s.lastTxID() || before.finalized {
			return engine.Fact{}, fmt.Errorf("first that %s has %s in progress", j.id, formatRange(s.first, s.lastTxID()))
		}
		j.recoveries = j.recoveries.put(acceptedRecovery{s.first, s.lastTxID(), epoch})
		return engine.Fact{Kind: factAccepted, Node: j.id, Key: callID{epoch, s.first}.String(), Value: before.contentsText()}, nil
	}
	if has || j.segments.newest().lastTxID() >= s.first {
		return engine.Fact{}, fmt.Errorf("a segment after %s", j.segments)
	}
	s.finalized = verb == "finalized"
	j.lastWriterEpoch, j.segments = max(j.lastWriterEpoch, epoch), j.segments.put(s)
	if s.finalized {
		return engine.Fact{Kind: factFinalized, Node: j.id, Key: itoa(s.first), Value: s.contentsText()}, nil
	}
	return engine.Fact{Kind: factPromise, Node: j.id, Key: itoa(epoch)}, nil
}

// newSegment returns a segment whose transactions were all written in one epoch.
func (c *cluster) newSegment(first, last, epoch int) segment {
	s := segment{first: first}
	for tx := first; tx <= last; tx++ {
		s.epochs = append(s.epochs, c.txEpoch(first, tx, epoch))
	}
	return s
}

// parseStartNumber parses a number from 1 to maxStartNumber, and returns 0 for anything else.
func parseStartNumber(word string) int {
	if n, err := strconv.Atoi(word); err == nil && n <= maxStartNumber && n > 0 && strconv.Itoa(n) == word {
		return n
	}
	return 0
}
