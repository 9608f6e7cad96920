package pmmc

import (
	"strconv"

	"synod/paxos/ballot"
)

// Message kinds.
const (
	kindRequest        = "request"
	kindResponse       = "response"
	kindPropose        = "propose"
	kindP1a            = "p1a"
	kindP1b            = "p1b"
	kindP2a            = "p2a"
	kindP2b            = "p2b"
	kindDecision       = "decision"
	kindSpawnScout     = "spawn-scout"
	kindSpawnCommander = "spawn-commander"
	kindAdopted        = "adopted"
	kindPreempted      = "preempted"
)

// The messages have the paper's names.

// request asks a replica to get a command decided and performed.
type request struct{ Command }

func (request) Kind() string   { return kindRequest }
func (m request) Key() string  { return m.ID }
func (m request) Text() string { return m.Op }

// response carries the result of a command to its client.
type response struct{ id, result string }

func (response) Kind() string   { return kindResponse }
func (m response) Key() string  { return m.id }
func (m response) Text() string { return m.result }

// propose asks a leader to get a command decided in a slot.
type propose struct {
	slot int
	Command
	isRepeat bool // the replica has waited for the decision in vain
}

func (propose) Kind() string  { return kindPropose }
func (m propose) Key() string { return strconv.Itoa(m.slot) }
func (m propose) Text() string {
	if m.isRepeat {
		return m.Command.String() + ", again"
	}
	return m.Command.String()
}

// p1a asks an acceptor to adopt a ballot: Phase 1(a).
type p1a struct{ b ballot.Ballot }

func (p1a) Kind() string  { return kindP1a }
func (m p1a) Key() string { return m.b.String() }
func (p1a) Text() string  { return "" }

// p1b reports an acceptor's adopted ballot and accepted pvalues: Phase 1(b).
type p1b struct {
	b        ballot.Ballot
	accepted ballot.Votes
}

func (p1b) Kind() string   { return kindP1b }
func (m p1b) Key() string  { return m.b.String() }
func (m p1b) Text() string { return m.accepted.String() }

// p2a asks an acceptor to accept the pvalue ⟨b, s, c⟩: Phase 2(a).
type p2a struct {
	b    ballot.Ballot
	slot int
	Command
}

func (p2a) Kind() string   { return kindP2a }
func (m p2a) Key() string  { return ballot.At(m.b, m.slot) }
func (m p2a) Text() string { return m.Command.String() }

// p2b answers a p2a with the acceptor's adopted ballot: Phase 2(b). The pvalue was accepted if that
// equals the ballot asked for.
type p2b struct {
	asked   ballot.Ballot
	slot    int
	adopted ballot.Ballot
}

func (p2b) Kind() string  { return kindP2b }
func (m p2b) Key() string { return ballot.At(m.asked, m.slot) }

// Text is empty if the pvalue was accepted; otherwise it is the adopted ballot.
func (m p2b) Text() string {
	if m.adopted == m.asked {
		return ""
	}
	return m.adopted.String()
}

// decision tells a replica which command is decided in a slot.
type decision struct {
	slot int
	Command
}

func (decision) Kind() string   { return kindDecision }
func (m decision) Key() string  { return strconv.Itoa(m.slot) }
func (m decision) Text() string { return m.Command.String() }

// spawnScout starts Phase 1 for ballot b. Like the next three messages, it never leaves the
// leader's host.
type spawnScout struct{ b ballot.Ballot }

func (spawnScout) Kind() string  { return kindSpawnScout }
func (m spawnScout) Key() string { return m.b.String() }
func (spawnScout) Text() string  { return "" }

// spawnCommander starts Phase 2 for the pvalue ⟨b, s, c⟩.
type spawnCommander struct {
	b    ballot.Ballot
	slot int
	Command
}

func (spawnCommander) Kind() string   { return kindSpawnCommander }
func (m spawnCommander) Key() string  { return ballot.At(m.b, m.slot) }
func (m spawnCommander) Text() string { return m.Command.String() }

// adopted reports that a majority of the acceptors has adopted b, with the pvalues that they
// had accepted.
type adopted struct {
	b     ballot.Ballot
	pvals ballot.Votes
}

func (adopted) Kind() string   { return kindAdopted }
func (m adopted) Key() string  { return m.b.String() }
func (m adopted) Text() string { return m.pvals.String() }

// preempted reports that some acceptor has adopted the higher ballot b.
type preempted struct{ b ballot.Ballot }

func (preempted) Kind() string  { return kindPreempted }
func (m preempted) Key() string { return m.b.String() }
func (preempted) Text() string  { return "" }
