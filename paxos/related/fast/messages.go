package fast

// Message kinds.
const (
	kindPrepare  = "prepare"
	kindPromise  = "promise"
	kindAny      = "any"
	kindPropose  = "propose"
	kindAccept   = "accept"
	kindAccepted = "accepted"
)

// The key of each message is its ballot. A Propose has none until an acceptor votes for it.

// prepare asks for a promise: Phase 1(a).
type prepare struct{ N Ballot }

func (prepare) Kind() string  { return kindPrepare }
func (m prepare) Key() string { return m.N.String() }
func (prepare) Text() string  { return "" }

// Says implements [declare.Spoken].
func (m prepare) Says() string { return "prepare " + m.Key() }

// promise commits the sender to take part in no ballot below N, and reports its last vote: Phase
// 1(b).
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

// acceptAny opens the fast ballot N, so that acceptors may vote for any proposal. It is a Phase 2(a)
// message without a value.
type acceptAny struct{ N Ballot }

func (acceptAny) Kind() string  { return kindAny }
func (m acceptAny) Key() string { return m.N.String() }
func (acceptAny) Text() string  { return "" }

// Says implements [declare.Spoken].
func (m acceptAny) Says() string { return m.Key() + " is open to all" }

// propose sends a proposer's value directly to an acceptor.
type propose struct{ Value string }

func (propose) Kind() string   { return kindPropose }
func (propose) Key() string    { return "" }
func (m propose) Text() string { return m.Value }

// accept asks for a vote for Value in ballot N: Phase 2(a) with a value.
type accept struct {
	N     Ballot
	Value string
}

func (accept) Kind() string   { return kindAccept }
func (m accept) Key() string  { return m.N.String() }
func (m accept) Text() string { return m.Value }

// Says implements [declare.Spoken].
func (m accept) Says() string { return "accept " + m.Key() + " " + m.Text() }

// accepted reports that the sender voted for Value in ballot N: Phase 2(b).
type accepted struct {
	N     Ballot
	Value string
}

func (accepted) Kind() string   { return kindAccepted }
func (m accepted) Key() string  { return m.N.String() }
func (m accepted) Text() string { return m.Value }

// Says implements [declare.Spoken].
func (m accepted) Says() string { return "accepted " + m.Key() + " " + m.Text() }
