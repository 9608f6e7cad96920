package raft

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
	"synod/quorum/sets"
)

const startLineHint = "a line such as 'S1 term 2', 'S1 log x@1 y@2', 'S1 committed 1', 'S1 snapshot 1' or 'S1 leads'"

// maxStartTerm is the highest term that a "term" line accepts.
const maxStartTerm = 999

// applyStartLines applies the start lines of a scenario, which set terms, logs, commit indexes,
// snapshots and leaders. A log implies a term, and a "leads" line must follow the line that sets the term. The
// resulting state is not checked for reachability.
func (c *cluster) applyStartLines(lines []string, specs []engine.NodeSpec) error {
	for _, line := range lines {
		if err := c.applyStartLine(strings.Fields(line), specs); err != nil {
			return &engine.ConfigError{Key: "start", Item: line, Err: err}
		}
	}
	c.grantStartVotes(specs)
	return nil
}

// grantStartVotes makes each initial leader legitimate: unless a majority has reached its term, all
// members in an earlier term are recorded as having voted for it.
func (c *cluster) grantStartVotes(specs []engine.NodeSpec) {
	for _, spec := range specs {
		ldr, ok := spec.Node.(server)
		if !ok || ldr.role != leader {
			continue
		}
		var behind []int
		var heard sets.Set
		for i := range specs {
			if s, ok := specs[i].Node.(server); ok && s.term >= ldr.term {
				heard |= c.servers.Bit(s.id)
			} else if ok && ldr.config&c.servers.Bit(s.id) != 0 {
				behind = append(behind, i)
			}
		}
		if ldr.hasQuorum(heard & ldr.config) {
			continue
		}
		for _, i := range behind {
			s := specs[i].Node.(server)
			s.term, s.votedFor, s.startVoteTerm = ldr.term, ldr.id, ldr.term
			specs[i].Node = s
		}
	}
}

// applyStartLine changes the initial state of a server in specs, after a line such as "S1 term 2".
func (c *cluster) applyStartLine(words []string, specs []engine.NodeSpec) error {
	errMalformed := fmt.Errorf("'%s'; expected %s", strings.Join(words, " "), startLineHint)
	if len(words) < 2 || !slices.Contains(c.servers, engine.NodeID(words[0])) {
		return errMalformed
	}
	id := engine.NodeID(words[0])
	keyword := words[1]
	args := words[2:]

	i := slices.IndexFunc(specs, func(s engine.NodeSpec) bool { return s.ID == id })
	s := specs[i].Node.(server)
	n, err := strconv.Atoi(words[len(words)-1])
	hasNumber := len(args) == 1 && err == nil && n > 0

	switch {
	case keyword == "term" && hasNumber && n <= maxStartTerm:
		s.term = max(s.term, n) // an earlier "log" line may imply a higher term

	case keyword == "snapshot" && hasNumber:
		if n > len(s.log) {
			return s.missingEntryError(n, "compact")
		}
		s = s.takeSnapshot(n).withCommitIndex(n)

	case keyword == "committed" && hasNumber:
		if n > len(s.log) {
			return s.missingEntryError(n, "commit")
		}
		s = s.withCommitIndex(n)

	case keyword == "leads":
		hasTimedLeases := s.state != nil && s.ttl > 0
		switch {
		case s.isWitness(s.id):
			return fmt.Errorf("%s is a witness, which cannot lead; choose another server", s.id)
		case hasTimedLeases:
			return errors.New("with a ttl there is no initial leader, because leases are timed from an " +
				"election; let the server win one in the run")
		case len(args) > 0:
			return errMalformed
		case s.term == 0:
			return fmt.Errorf("%s has no term to lead yet; write '%s term 1' or '%s log x@1' in a line before it", s.id, s.id, s.id)
		}
		specs[i].Arm = s.leaderTimers()
		s = s.asInitialLeader()

	case keyword == "log" && len(args) > 0:
		if s, err = s.withLog(args); err != nil {
			return err
		}

	default:
		return errMalformed
	}

	specs[i].Node = s
	return nil
}

func (s server) missingEntryError(index int, verb string) error {
	return fmt.Errorf("%s has no entry at index %d to %s; write a line such as '%s log x@1 y@2' before it", s.id, index, verb, s.id)
}

// withLog appends entries written as VALUE@TERM and raises the term to match.
func (s server) withLog(words []string) (server, error) {
	for _, word := range words {
		e := parseEntry(word)
		if e.String() != word || !usertext.IsWord(e.value) || e.term < max(1, s.log.termAt(len(s.log))) {
			return s, fmt.Errorf("'%s' is not a valid next entry; expected a value and a term that does not decrease, such as x@1", word)
		}
		s = s.appendEntry(e)
		s.term = max(s.term, e.term)
	}
	s.flushed = len(s.log)
	return s.reloadConfig(), nil
}

// withCommitIndex raises the commit index to n, with the entries applied.
func (s server) withCommitIndex(n int) server {
	s.commitIndex = max(s.commitIndex, n)
	s.state = s.replayState(s.commitIndex)
	return s.reloadConfig()
}

// leaderTimers returns the timers of a server that starts as leader.
func (s server) leaderTimers() []string {
	timers := []string{timerHeartbeat}
	if s.checkQuorum {
		timers = append(timers, timerCheckQuorum)
	}
	if s.state != nil {
		for _, id := range s.state.trackedClients() {
			timers = append(timers, expiryTimerPrefix+string(id))
		}
	}
	return timers
}

// asInitialLeader returns the server as leader of its current term.
func (s server) asInitialLeader() server {
	s.role, s.votedFor, s.startVoteTerm, s.leaderState = leader, s.id, s.term, s.cluster.newLeaderState(len(s.log))
	return s.initMatchIndex().markActive(s.peers()...)
}

// startFacts returns the facts implied by the start lines.
func startFacts(specs []engine.NodeSpec) (facts []engine.Fact) {
	for _, spec := range specs {
		if s, ok := spec.Node.(server); ok {
			if s.role == leader {
				facts = append(facts, engine.Fact{Kind: factLeads, Node: s.id, Key: itoa(s.term), Value: s.historyText()})
			}
			for i, e := range s.log {
				facts = append(facts, engine.Fact{Kind: factStored, Node: s.id,
					Key: itoa(i+1) + "." + itoa(e.term), Value: s.log[:i+1].String()})
				if i < s.commitIndex {
					facts = append(facts, engine.Fact{Kind: factApplied, Node: s.id, Key: itoa(i + 1), Value: e.String()})
				}
			}
		}
	}
	return facts
}

// declareInitialValues declares the values that a first read may return: the result of any prefix
// of any initial log, because the committed prefix is not yet known.
func declareInitialValues(setup *engine.Setup) {
	for _, spec := range setup.Nodes {
		s, ok := spec.Node.(server)
		if !ok || len(s.log) == 0 {
			continue
		}
		s.commitIndex, s.state = 0, s.initialState
		read := func(key string) (values []string) {
			for s := s; s.commitIndex <= len(s.log); s.commitIndex++ {
				if s.commitIndex > 0 && s.state != nil {
					s.state, _ = s.state.apply(s.commitIndex, s.log[s.commitIndex-1].value)
				}
				values = append(values, s.readLocal(opGet, key))
			}
			return values
		}
		if s.state == nil {
			setup.Began("", read("")...)
		}
		for _, e := range s.log {
			if c := parseCommand(e.value); s.state != nil && c[0] == opPut {
				setup.Began(c.arg(0), read(c.arg(0))...)
			}
		}
	}
}
