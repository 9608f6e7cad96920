package paxos

// Message kinds.
const (
	kindPrepare  = "prepare"
	kindPromise  = "promise"
	kindAccept   = "accept"
	kindAccepted = "accepted"
	kindNack     = "nack"
	kindLearn    = "learn"
)

// The key of a message is its ballot, and its text has everything else, so that two messages that
// print the same are equal.

// Prepare asks for a promise: Phase 1(a).
type Prepare struct{ N Ballot }

func (Prepare) Kind() string  { return kindPrepare }
func (m Prepare) Key() string { return m.N.String() }
func (Prepare) Text() string  { return "" }

// Says implements [declare.Spoken].
func (m Prepare) Says() string { return "prepare " + m.Key() }

// Promise commits the sender to take part in no ballot below N, and reports its last vote, if any:
// Phase 1(b).
type Promise struct {
	N     Ballot
	Voted Vote
}

func (Promise) Kind() string  { return kindPromise }
func (m Promise) Key() string { return m.N.String() }

func (m Promise) Text() string {
	if !m.Voted.Cast() {
		return ""
	}
	return m.Voted.String()
}

// Says implements [declare.Spoken].
func (m Promise) Says() string {
	if m.Text() == "" {
		return "promise " + m.Key()
	}
	return "promise " + m.Key() + " (" + m.Text() + ")"
}

// Accept asks for a vote for Value in ballot N: Phase 2(a).
type Accept struct {
	N     Ballot
	Value string
}

func (Accept) Kind() string   { return kindAccept }
func (m Accept) Key() string  { return m.N.String() }
func (m Accept) Text() string { return m.Value }

// Says implements [declare.Spoken].
func (m Accept) Says() string { return "accept " + m.Key() + " " + m.Text() }

// Accepted reports that the sender voted for Value in ballot N: Phase 2(b).
type Accepted struct {
	N     Ballot
	Value string
}

func (Accepted) Kind() string   { return kindAccepted }
func (m Accepted) Key() string  { return m.N.String() }
func (m Accepted) Text() string { return m.Value }

// Says implements [declare.Spoken].
func (m Accepted) Says() string { return "accepted " + m.Key() + " " + m.Text() }

// Nack reports that a request in ballot N was ignored because a higher ballot was promised. It is
// an optimization and is not needed for safety.
type Nack struct{ N, Promised Ballot }

func (Nack) Kind() string   { return kindNack }
func (m Nack) Key() string  { return m.N.String() }
func (m Nack) Text() string { return m.Promised.String() }

// Learn relays a chosen value from a distinguished learner to the other learners (§2.3).
type Learn struct{ Value string }

func (Learn) Kind() string   { return kindLearn }
func (Learn) Key() string    { return "" }
func (m Learn) Text() string { return m.Value }
