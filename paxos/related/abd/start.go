package abd

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/internal/usertext"
)

// startState is the value that some servers hold at first. It counts as the first writer's write
// number 0.
type startState struct {
	value   Stamped
	holders set
}

// parseStart reads lines such as "S1 holds 0".
func (c *cluster) parseStart(lines []string) (st startState, err error) {
	for _, line := range lines {
		words := strings.Fields(line)
		switch {
		case len(words) != 3 || !slices.Contains(c.servers, engine.NodeID(words[0])) || words[1] != "holds" ||
			!usertext.IsWord(words[2]) || words[2] == Nothing:
			err = fmt.Errorf("'%s'; expected a server and a value, such as 'S1 holds 0'", line)
		case st.value.Cast() && st.value.Value != words[2]:
			err = fmt.Errorf("'%s'; another server holds %s, and there is only one start value", line, st.value.Value)
		}
		if err != nil {
			return st, &engine.ConfigError{Key: "start", Item: line, Err: err}
		}
		st.value = Stamped{Ballot: Stamp{By: c.writers[0]}, Value: words[2]}
		st.holders |= c.servers.Bit(engine.NodeID(words[0]))
	}
	return st, nil
}

// recordStart adds the facts of the write that left the start value, if there is one.
func (c *cluster) recordStart(st startState, setup *engine.Setup) {
	if st.holders == 0 {
		return
	}
	stamp, value := st.value.Ballot.String(), st.value.Value
	if st.holders == c.servers.All() {
		setup.Began("", value)
	} else {
		setup.Began("", Nothing, value)
	}
	setup.Facts = append(setup.Facts, engine.Fact{Kind: factWrites, Node: st.value.Ballot.By, Key: stamp, Value: value})
	for _, id := range c.servers.List(st.holders) {
		setup.Facts = append(setup.Facts, engine.Fact{Kind: factStored, Node: id, Key: stamp, Value: value})
	}
}
