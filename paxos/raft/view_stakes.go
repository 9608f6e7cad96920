package raft

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/prose"
	"synod/paxos/internal/card"
)

// describeStake implements [declare.Display.DescribeStake]. When a leader first commits an entry of its own term, it names
// the earlier leaders' entries that this commits, and those that it displaces.
func describeStake(before, after *engine.World) string {
	if after.Facts().Count(factCommitted) == before.Facts().Count(factCommitted) {
		return ""
	}
	if after.System().Lacks(guaranteeOneLog) || card.HasLeftModel(after) {
		return ""
	}

	for f := range after.Facts().Of(factCommitted) { // the newest is of this step
		was, now := before.Node(f.Node).(server), after.Node(f.Node).(server)
		if was.log.termAt(was.commitIndex) == now.term {
			break
		}

		known := was.clusterCommitIndex(before)
		return strings.TrimSpace(now.describeInherited(known) + " " + now.describeDisplaced(after, known))
	}
	return ""
}

// describeInherited returns a sentence about the commands of earlier terms that the leader has committed above the
// index known, or "".
func (s server) describeInherited(known int) string {
	var inherited []string
	for index := known + 1; index <= s.commitIndex; index++ {
		if e := s.log[index-1]; e.term < s.term && e.value != noopValue {
			inherited = append(inherited, describeCommand(e.value))
		}
	}

	if inherited == nil {
		return ""
	}
	return "That also commits " + listCommands(inherited) + ", from an earlier term."
}

// describeDisplaced returns a sentence about the commands above the index known that other servers store from earlier
// terms, and that the leader lacks. It returns "" if there are none.
func (s server) describeDisplaced(w *engine.World, known int) string {
	var displaced []string
	var holders []engine.NodeID
	for _, id := range s.servers {
		log := w.Node(id).(server).log
		for index := known + 1; index <= len(log); index++ {
			e := log[index-1]
			if e.term >= s.term || e.value == noopValue || s.log.contains(entryID{e.term, index}) {
				continue
			}

			holders = append(holders, id)
			if command := describeCommand(e.value); !slices.Contains(displaced, command) {
				displaced = append(displaced, command)
			}
		}
	}

	if displaced == nil {
		return ""
	}
	return "That displaces " + listCommands(displaced) + " on " + prose.List(card.Names(w, slices.Compact(holders))) +
		", which can no longer be committed."
}

// listCommands names the first few commands, and counts the rest.
func listCommands(commands []string) string {
	const maxNamed = 3
	if len(commands) > maxNamed {
		commands = append(commands[:maxNamed-1:maxNamed-1], strconv.Itoa(len(commands)-maxNamed+1)+" more")
	}
	return prose.List(commands)
}
