package lwt

import "strings"

// Message kinds.
const (
	kindPrepare   = "prepare"
	kindPromise   = "promise"
	kindRead      = "read"
	kindRow       = "row"
	kindPropose   = "propose"
	kindAccepted  = "accepted"
	kindRefused   = "refused"
	kindCommit    = "commit"
	kindCommitted = "committed"
	kindWrite     = "write"
	kindWritten   = "written"
)

// The key of each message is the ballot of the request: For in messages that have that field,
// otherwise N.

// prepare asks for a promise. Write marks it as being for an update; only version 2 distinguishes
// those from promises for a read.
type prepare struct {
	N     Ballot
	Write bool
}

func (prepare) Kind() string  { return kindPrepare }
func (m prepare) Key() string { return m.N.String() }

func (m prepare) Text() string {
	if m.Write {
		return "to write"
	}
	return ""
}

// promise commits the sender to accept nothing below N. It reports the proposal that the sender has
// accepted but not seen committed, and its most recent commit. Version 2 adds Written, its highest
// earlier promise for an update; ReadOnly, if this promise permits only reading; and Plain, the
// ordinary write that is its row, if any.
type promise struct {
	N                   Ballot
	Accepted, Committed Vote
	Written             Ballot
	ReadOnly            bool
	Plain               Vote
}

func (promise) Kind() string  { return kindPromise }
func (m promise) Key() string { return m.N.String() }

func (m promise) Text() string {
	var parts []string
	if m.ReadOnly {
		parts = append(parts, "to read only")
	}
	if m.Accepted.Cast() {
		parts = append(parts, "accepted "+m.Accepted.String())
	}
	if m.Committed.Cast() {
		parts = append(parts, "committed "+m.Committed.String())
	}
	if m.Written != (Ballot{}) {
		parts = append(parts, "promised before "+m.Written.String())
	}
	if m.Plain.Cast() {
		parts = append(parts, ordinaryPrefix+m.Plain.String())
	}
	return strings.Join(parts, ", ")
}

// read asks for the row.
type read struct{ N Ballot }

func (read) Kind() string  { return kindRead }
func (m read) Key() string { return m.N.String() }
func (read) Text() string  { return "" }

// readReply is the reply to a [read]: the most recent commit, and in Plain any ordinary write that
// supersedes it.
type readReply struct {
	N     Ballot
	Row   Vote
	Plain Vote
}

func (readReply) Kind() string  { return kindRow }
func (m readReply) Key() string { return m.N.String() }

func (m readReply) Text() string {
	var parts []string
	if m.Row.Cast() {
		parts = append(parts, m.Row.String())
	}
	if m.Plain.Cast() {
		parts = append(parts, ordinaryPrefix+m.Plain.String())
	}
	return strings.Join(parts, ", ")
}

// propose asks a replica to accept an update or the empty proposal.
type propose struct {
	N     Ballot
	Value string
}

func (propose) Kind() string   { return kindPropose }
func (m propose) Key() string  { return m.N.String() }
func (m propose) Text() string { return m.Value }

// accepted reports that the sender has accepted the proposal of ballot N.
type accepted struct{ N Ballot }

func (accepted) Kind() string  { return kindAccepted }
func (m accepted) Key() string { return m.N.String() }
func (accepted) Text() string  { return "" }

// refused reports that a request in ballot N was rejected because of the promise Promised. It is an
// optimization and is not needed for safety.
type refused struct{ N, Promised Ballot }

func (refused) Kind() string   { return kindRefused }
func (m refused) Key() string  { return m.N.String() }
func (m refused) Text() string { return m.Promised.String() }

// commit asks a replica to write the update decided in ballot N. For is the sender's current
// ballot.
type commit struct {
	N     Ballot
	Value string
	For   Ballot
}

func (commit) Kind() string   { return kindCommit }
func (m commit) Key() string  { return m.For.String() }
func (m commit) Text() string { return Vote{Ballot: m.N, Value: m.Value}.String() }

// committed reports that the sender has written the update of ballot N, or a later one.
type committed struct{ N, For Ballot }

func (committed) Kind() string   { return kindCommitted }
func (m committed) Key() string  { return m.For.String() }
func (m committed) Text() string { return m.N.String() }

// write asks a replica to store an ordinary write or deletion whose timestamp is the round of N.
// For is N or, in a repair, the sender's current ballot.
type write struct {
	N     Ballot
	Value string
	For   Ballot
}

func (write) Kind() string   { return kindWrite }
func (m write) Key() string  { return m.For.String() }
func (m write) Text() string { return Vote{Ballot: m.N, Value: m.Value}.String() }

// written reports that the sender has stored the write with timestamp N, or has a newer value.
type written struct{ N, For Ballot }

func (written) Kind() string   { return kindWritten }
func (m written) Key() string  { return m.For.String() }
func (m written) Text() string { return m.N.String() }

// ordinaryPrefix marks, in message text, a value written without Paxos.
const ordinaryPrefix = "ordinary "
