package multipaxos

import (
	"cmp"
	"strconv"
	"strings"

	"synod/engine"
	"synod/paxos/ballot"
)

// Message kinds.
const (
	kindRequest   = "request"
	kindReply     = "reply"
	kindPrepare   = "prepare"
	kindPromise   = "promise"
	kindAccept    = "accept"
	kindAccepted  = "accepted"
	kindNack      = "nack"
	kindDecide    = "decide"
	kindHeartbeat = "heartbeat"
	kindCatchUp   = "catch-up"
	kindForget    = "forget"
	kindSnapshot  = "snapshot"
	kindRenew     = "renew"
	kindRenewed   = "renewed"
	kindRelease   = "release"
	kindReleased  = "released"
)

// clientRequest asks a server to append a command to the log.
type clientRequest struct{ Command string }

func (clientRequest) Kind() string   { return kindRequest }
func (m clientRequest) Key() string  { return parseCommand(m.Command).id }
func (m clientRequest) Text() string { return parseCommand(m.Command).opText() }

// Says implements [declare.Spoken].
func (m clientRequest) Says() string { return "request " + captionValue(m.Command) }

// clientReply carries the result of a command to its client.
type clientReply struct {
	ID, Result string
	shown      string // Result as it is displayed; it is no part of the message's identity
}

func (clientReply) Kind() string   { return kindReply }
func (m clientReply) Key() string  { return m.ID }
func (m clientReply) Text() string { return m.Result }

// Says implements [declare.Spoken].
func (m clientReply) Says() string { return "reply: " + cmp.Or(m.shown, m.Result) }

// prepare asks for a promise for all slots at once: Phase 1(a). Slots selects the votes to report.
type prepare struct {
	N     ballot.Ballot
	Slots slotSet
}

func (prepare) Kind() string   { return kindPrepare }
func (m prepare) Key() string  { return m.N.String() }
func (m prepare) Text() string { return m.Slots.String() }

// Says implements [declare.Spoken].
func (m prepare) Says() string { return "prepare " + m.N.String() }

// promise commits the sender to take part in no ballot below N in any slot, and reports its last
// vote in each requested slot: Phase 1(b). Below, if set, is the slot up to which the sender has
// truncated its votes; all those slots are chosen.
type promise struct {
	N     ballot.Ballot
	Votes ballot.Votes
	Below int
}

func (promise) Kind() string  { return kindPromise }
func (m promise) Key() string { return m.N.String() }

func (m promise) Text() string {
	if m.Below == 0 {
		return m.Votes.String()
	}
	return strings.TrimSuffix("snapshot up to "+strconv.Itoa(m.Below)+"; "+m.Votes.String(), "; ")
}

// Says implements [declare.Spoken].
func (m promise) Says() string { return "promise " + m.N.String() }

// accept asks for a vote for Value in a slot: Phase 2(a). First, if set, is the
// commit index: every slot below it is chosen.
type accept struct {
	N     ballot.Ballot
	Slot  int
	Value string
	First int
}

func (accept) Kind() string  { return kindAccept }
func (m accept) Key() string { return ballot.At(m.N, m.Slot) }

func (m accept) Text() string {
	if m.First > 0 {
		return m.Value + "; chosen below " + strconv.Itoa(m.First)
	}
	return m.Value
}

// Says implements [declare.Spoken].
func (m accept) Says() string { return "accept " + strconv.Itoa(m.Slot) + ": " + captionValue(m.Value) }

// accepted reports that the sender has voted in the slot in ballot N: Phase 2(b).
type accepted struct {
	N    ballot.Ballot
	Slot int
}

func (accepted) Kind() string   { return kindAccepted }
func (m accepted) Key() string  { return ballot.At(m.N, m.Slot) }
func (m accepted) Text() string { return "" }

// Says implements [declare.Spoken].
func (m accepted) Says() string { return "accepted " + strconv.Itoa(m.Slot) }

// nack reports that a request in ballot N was ignored because a higher ballot was promised. It is
// an optimization and is not needed for safety.
type nack struct{ N, Promised ballot.Ballot }

func (nack) Kind() string   { return kindNack }
func (m nack) Key() string  { return m.N.String() }
func (m nack) Text() string { return m.Promised.String() }

// decide announces that a value is chosen in a slot.
type decide struct {
	Slot  int
	Value string
}

func (decide) Kind() string   { return kindDecide }
func (m decide) Key() string  { return strconv.Itoa(m.Slot) }
func (m decide) Text() string { return m.Value }

// Says implements [declare.Spoken].
func (m decide) Says() string {
	return "decide " + strconv.Itoa(m.Slot) + ": " + captionValue(m.Value)
}

// heartbeat announces that the sender leads ballot N. First is the lowest slot that it does not
// know to be chosen.
type heartbeat struct {
	N     ballot.Ballot
	First int
}

func (heartbeat) Kind() string   { return kindHeartbeat }
func (m heartbeat) Key() string  { return m.N.String() }
func (m heartbeat) Text() string { return "chosen below " + strconv.Itoa(m.First) }

// catchUp asks for all chosen values from a slot onwards.
type catchUp struct{ From int }

func (catchUp) Kind() string   { return kindCatchUp }
func (m catchUp) Key() string  { return strconv.Itoa(m.From) }
func (m catchUp) Text() string { return "" }

// slotSet is the set of slots that a server does not know: the gaps in Holes, and all slots from From
// onwards.
type slotSet struct {
	Holes []int
	From  int
}

// formatRange formats a range of slots, such as "135-137", or "135" for a single one.
func formatRange(from, to int) string {
	if from == to {
		return strconv.Itoa(from)
	}
	return strconv.Itoa(from) + "-" + strconv.Itoa(to)
}

// String formats the set, such as "135-137 and from 140".
func (s slotSet) String() string {
	var parts []string
	for i := 0; i < len(s.Holes); {
		j := i
		for j+1 < len(s.Holes) && s.Holes[j+1] == s.Holes[j]+1 {
			j++
		}
		parts, i = append(parts, formatRange(s.Holes[i], s.Holes[j])), j+1
	}
	from := "from " + strconv.Itoa(s.From)
	if len(parts) == 0 {
		return from
	}
	return strings.Join(parts, ", ") + " and " + from
}

// captionValue shortens a log value for a caption, by dropping the request ID and the word "put".
func captionValue(value string) string { return strings.TrimPrefix(stripRequestID(value), opPut+" ") }

// renew asks an acceptor to extend the lease. Asked is the time of sending, which matches replies
// to the request.
type renew struct {
	N     ballot.Ballot
	Asked int64
}

func (renew) Kind() string   { return kindRenew }
func (m renew) Key() string  { return m.N.String() }
func (m renew) Text() string { return "asked at " + strconv.FormatInt(m.Asked, 10) }

// renewed grants the extension that a [renew] asked for.
type renewed renew

func (renewed) Kind() string   { return kindRenewed }
func (m renewed) Key() string  { return m.N.String() }
func (m renewed) Text() string { return "asked at " + strconv.FormatInt(m.Asked, 10) }

// release asks the server on an acceptor's host to give up the lease that bars another candidate's Prepare.
type release struct {
	Candidate engine.NodeID
	Prepare   prepare
}

func (release) Kind() string   { return kindRelease }
func (m release) Key() string  { return m.Prepare.Key() }
func (m release) Text() string { return "" }

// released answers a [release].
type released struct {
	release
	IsKept bool // the server leads, and keeps the lease
}

func (released) Kind() string { return kindReleased }
func (m released) Text() string {
	if m.IsKept {
		return "no"
	}
	return "yes"
}

// forget tells an acceptor that all slots up to UpTo are in its server's snapshot.
type forget struct{ UpTo int }

func (forget) Kind() string   { return kindForget }
func (m forget) Key() string  { return strconv.Itoa(m.UpTo) }
func (m forget) Text() string { return "" }

// snapshot carries the state that results from executing all slots up to UpTo.
type snapshot struct {
	UpTo  int
	State machine
}

func (snapshot) Kind() string   { return kindSnapshot }
func (m snapshot) Key() string  { return strconv.Itoa(m.UpTo) }
func (m snapshot) Text() string { return m.State.formatFull() }
