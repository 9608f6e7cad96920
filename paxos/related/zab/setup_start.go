package zab

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

const startLineHint = "a line such as 'p1 logged tea@1.1'"

// applyStartLines applies the start lines of a scenario, which put transactions on disk. Every peer
// starts with the highest epoch in any line as its accepted and current epoch. The resulting state
// is not checked for reachability.
func (c *cluster) applyStartLines(lines []string, specs []engine.NodeSpec) error {
	if len(lines) > 0 && c.startsWithLeader {
		return &engine.ConfigError{Key: "start",
			Err: fmt.Errorf("with a leader at the start histories are empty; expected begin: looking, or no start lines")}
	}
	epoch := 0
	for _, line := range lines {
		t, err := c.applyStartLine(line, specs)
		if err != nil {
			return &engine.ConfigError{Key: "start", Item: line, Err: err}
		}
		epoch = max(epoch, t.epoch)
	}
	for i := range specs {
		if p, ok := specs[i].Node.(peer); ok && epoch > 0 {
			p.acceptedEpoch, p.currentEpoch = epoch, epoch
			specs[i].Node = p
		}
	}
	return nil
}

// declareInitialValues declares the values that a first read may return: any logged value, or none,
// because it is not yet known what will be delivered.
func declareInitialValues(setup *engine.Setup) {
	for _, spec := range setup.Nodes {
		if p, ok := spec.Node.(peer); ok && len(p.history) > 0 {
			var values []string
			for p.committed = 0; p.committed <= len(p.history); p.committed++ {
				values = append(values, p.lastValue())
			}
			setup.Began("", values...)
		}
	}
}

// applyStartLine appends the transaction of one start line to a peer's history, and returns it.
func (c *cluster) applyStartLine(line string, specs []engine.NodeSpec) (txn, error) {
	words := strings.Fields(line)
	if len(words) != 3 || words[1] != "logged" || c.peers.Index(engine.NodeID(words[0])) < 0 {
		return txn{}, fmt.Errorf("'%s'; expected %s", line, startLineHint)
	}
	t := parseTxn(words[2])
	i := slices.IndexFunc(specs, func(s engine.NodeSpec) bool { return s.ID == engine.NodeID(words[0]) })
	p := specs[i].Node.(peer)
	if t.String() != words[2] || !usertext.IsWord(t.value) || t.counter < 1 || t.epoch < 1 || t.compare(p.history.lastZxid()) <= 0 {
		return txn{}, fmt.Errorf("'%s' is not a transaction that follows %s; expected a value and a zxid, such as tea@1.1",
			words[2], p.history.lastZxid())
	}
	p = p.appendTxns(t)
	p.flushed = len(p.history)
	specs[i].Node = p
	return t, nil
}
