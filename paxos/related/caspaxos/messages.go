package caspaxos

// Message kinds.
const (
	kindPrepare   = "prepare"
	kindPromise   = "promise"
	kindAccept    = "accept"
	kindAccepted  = "accepted"
	kindConflict  = "conflict"
	kindCollect   = "collect"
	kindCollected = "collected"
)

// The key of each message is its ballot.

// prepare asks for a promise.
type prepare struct{ N Ballot }

func (prepare) Kind() string  { return kindPrepare }
func (m prepare) Key() string { return m.N.String() }
func (prepare) Text() string  { return "" }

// Says implements [declare.Spoken].
func (m prepare) Says() string { return "prepare " + m.Key() }

// promise commits the sender to take part in no ballot below N, and reports the last state that it
// voted for.
type promise struct {
	N     Ballot
	Voted Vote
}

func (promise) Kind() string  { return kindPromise }
func (m promise) Key() string { return m.N.String() }

func (m promise) Text() string {
	if !m.Voted.Cast() {
		return ""
	}
	return m.Voted.String()
}

// Says implements [declare.Spoken].
func (m promise) Says() string {
	if m.Text() == "" {
		return "promise " + m.Key()
	}
	return "promise " + m.Key() + " (" + m.Text() + ")"
}

// accept asks for a vote for the state Value in ballot N and, if Next is set, for a promise of that
// ballot.
type accept struct {
	N     Ballot
	Value string
	Next  Ballot
}

func (accept) Kind() string  { return kindAccept }
func (m accept) Key() string { return m.N.String() }

func (m accept) Text() string {
	if m.Next == (Ballot{}) {
		return m.Value
	}
	return m.Value + ", next " + m.Next.String()
}

// Says implements [declare.Spoken].
func (m accept) Says() string { return "accept " + m.Key() + " " + m.Text() }

// accepted reports that the sender voted in ballot N and made any promise requested with it.
type accepted struct{ N Ballot }

func (accepted) Kind() string  { return kindAccepted }
func (m accepted) Key() string { return m.N.String() }
func (accepted) Text() string  { return "" }

// Says implements [declare.Spoken].
func (m accepted) Says() string { return "accepted " + m.Key() }

// conflict reports that a request in ballot N was rejected because of the promise Promised. It is
// an optimization and is not needed for safety.
type conflict struct{ N, Promised Ballot }

func (conflict) Kind() string   { return kindConflict }
func (m conflict) Key() string  { return m.N.String() }
func (m conflict) Text() string { return m.Promised.String() }

// collect asks an acceptor to remove the register if it was deleted in ballot N.
type collect struct{ N Ballot }

func (collect) Kind() string  { return kindCollect }
func (m collect) Key() string { return m.N.String() }
func (collect) Text() string  { return "" }

// collected reports that the sender no longer holds the tombstone of ballot N.
type collected struct{ N Ballot }

func (collected) Kind() string  { return kindCollected }
func (m collected) Key() string { return m.N.String() }
func (collected) Text() string  { return "" }
