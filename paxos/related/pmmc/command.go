package pmmc

import (
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/persistent"
	"synod/paxos/ballot"
)

// Command is a client's request to the state machine: the paper's ⟨κ, cid, op⟩. The zero Command
// means "none".
type Command struct {
	ID string // the client and its sequence number, such as k1.1
	Op string
}

// String formats the command as one word, such as "k1.1:pear", or "-" for none.
func (c Command) String() string {
	if c == (Command{}) {
		return "-"
	}
	return c.ID + ":" + c.Op
}

// parseCommand is the inverse of [Command.String].
func parseCommand(s string) Command {
	id, op, found := strings.Cut(s, ":")
	if !found {
		return Command{}
	}
	return Command{id, op}
}

// clientID returns the client that sent the command.
func (c Command) clientID() engine.NodeID {
	client, _, _ := strings.Cut(c.ID, ".")
	return engine.NodeID(client)
}

// slotMap maps slots to commands. It is immutable.
type slotMap struct{ persistent.Map[int, Command] }

// commandAt returns the command in a slot, or the zero Command.
func (p slotMap) commandAt(slot int) Command { return p.Get(slot) }

// withCommand returns a copy with the slot set to c.
func (p slotMap) withCommand(slot int, c Command) slotMap { return slotMap{p.Set(slot, c)} }

// withoutSlot returns a copy with the slot removed.
func (p slotMap) withoutSlot(slot int) slotMap { return slotMap{p.Delete(slot)} }

// contains reports whether some slot holds c.
func (p slotMap) contains(c Command) bool {
	for _, other := range p.All() {
		if other == c {
			return true
		}
	}
	return false
}

// String formats the slots, such as "1 k1.1:pear, 2 k2.1:fig", or "-" if there are none.
func (p slotMap) String() string {
	if p.Len() == 0 {
		return "-"
	}
	parts := make([]string, 0, p.Len())
	for slot, c := range p.All() {
		parts = append(parts, strconv.Itoa(slot)+" "+c.String())
	}
	return strings.Join(parts, ", ")
}

func (p slotMap) appendTo(b []byte) []byte {
	return persistent.AppendEach(p.Map, engine.AppendInt(b, int64(p.Len())), func(b []byte, slot int, c Command) []byte {
		return engine.AppendString(engine.AppendInt(b, int64(slot)), c.String())
	})
}

// describeCommand returns the operation of a formatted command, without its ID.
func describeCommand(s string) string { return parseCommand(s).Op }

// describePvalues returns "pear in slot 2", or "commands in 3 slots".
func describePvalues(pvalues ballot.Votes) string {
	if len(pvalues) == 1 {
		return describeCommand(pvalues[0].Value) + " in slot " + strconv.Itoa(pvalues[0].Slot)
	}
	return "commands in " + strconv.Itoa(len(pvalues)) + " slots"
}
