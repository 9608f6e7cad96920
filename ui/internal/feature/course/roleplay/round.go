// Package roleplay is the exercise in which the user makes the decisions of one node: an acceptor, a
// proposer or a replica. A wrong decision is a step with a deviation, after which the model checker
// looks for the harm. The package has no screen; see rolescreen and ui/repl.
package roleplay

import (
	"fmt"
	"math/rand/v2"
	"slices"

	"synod/engine/script"
)

// Role is a kind of node that the user can be.
type Role struct {
	Name     string // "acceptor"
	Title    string // "Be an acceptor"
	Protocol string
	Summary  string // what the user decides
	Notation string // how to read the numbers in a question

	lesson     string // the one that teaches its rules
	property   string // the invariant that a mistake may violate
	harm       string // its violation, as in "leads to …"
	scope      string // the runs in which the model checker looks for the harm
	read       string // the request that shows the harm to a client, or ""
	situations []*situation
	vary       func(*rand.Rand, *situation) variation
}

const (
	ballotOrder = "Ballots are ordered by number, then by name: 7.P2 < 8.P1 < 8.P2."
	vectorOrder = "A version vector counts the writes through [A B C]."
)

// Roles lists the roles in the order of the course.
var Roles = []*Role{
	{
		Name: "acceptor", Title: "Be an acceptor", Protocol: "paxos", Summary: "Promise, accept or refuse", Notation: ballotOrder,
		lesson: "L3", property: "AGREE", harm: "two chosen values", situations: acceptorSituations, vary: varyPaxos, scope: paxosScope,
	},
	{
		Name: "proposer", Title: "Be a proposer", Protocol: "paxos", Summary: "Pick the value to propose", Notation: ballotOrder,
		lesson: "L4", property: "AGREE", harm: "two chosen values", situations: proposerSituations, vary: varyPaxos, scope: paxosScope,
	},
	{
		Name: "replica", Title: "Be a replica", Protocol: "quorum", Summary: "Replace, ignore or keep both", Notation: vectorOrder,
		property: "NO-SILENT-LOSS", harm: "a lost write", read: "call c1 get lunch via {Z}", situations: replicaSituations, vary: varyStore,
		lesson: "L14", scope: storeScope,
	},
}

// Find returns the role with the given name or address, or nil.
func Find(name string) *Role {
	for _, role := range Roles {
		if name == role.Name || name == role.Address() {
			return role
		}
	}
	return nil
}

// Address returns the role's name in the list of lessons and in a URL.
func (r *Role) Address() string { return "be-" + r.Name }

// roundLength is the least number of decisions in a round. Every kind of situation comes at least once.
const roundLength = 8

// maxRepeats is the number of mistakes in a round that lead to a repetition. After more, the user needs the lesson.
const maxRepeats = 4

// Round is a series of decisions in one role. A kind of situation that the user gets wrong returns.
type Round struct {
	Role    *Role
	Current *Decision

	InBrowser bool // the user has no command line

	protocols script.Registry
	random    *rand.Rand
	queue     []*situation // after Current
	number    int          // of Current, from 1
	right     int          // among the decisions before Current
	missed    []string     // the principles of those that were not right
}

// NewRound returns a round at its first decision. Equal seeds give equal rounds.
func NewRound(role *Role, seed uint64, protocols script.Registry) (*Round, error) {
	r := &Round{Role: role, protocols: protocols, random: rand.New(rand.NewPCG(seed, 0))}
	for len(r.queue) < roundLength {
		r.queue = append(r.queue, shuffled(r.random, role.situations...)...)
	}
	r.queue = r.queue[:max(roundLength, len(role.situations))]
	return r, r.Next()
}

// IsLast reports whether the round ends with the current decision.
func (r *Round) IsLast() bool { return len(r.upcoming()) == 0 }

// upcoming returns the situations after the current one. A mistake that did no harm is followed by the
// situation in which it does; after any other, the same kind returns at the end.
func (r *Round) upcoming() []*situation {
	switch d := r.Current; {
	case d == nil || !d.isMissed || r.hasTooManyMistakes():
		return r.queue
	case d.OffersHarm():
		others := slices.DeleteFunc(slices.Clone(r.queue), func(s *situation) bool { return s == d.harmfulTwin })
		return slices.Insert(others, 0, d.harmfulTwin)
	default:
		return append(slices.Clone(r.queue), d.situation)
	}
}

func (r *Round) hasTooManyMistakes() bool {
	right, made := r.count()
	return made-right > maxRepeats
}

// Next moves on to the next decision. It must not be called after the last.
func (r *Round) Next() error {
	queue := r.upcoming()
	next, err := newDecision(r.Role, queue[0], r.random, r.protocols)
	if err != nil {
		return err
	}
	r.right, _ = r.count()
	r.missed = r.Missed()
	r.Current, r.queue = next, queue[1:]
	r.number++
	return nil
}

// count returns how many decisions were right at the first attempt, and how many have been made.
func (r *Round) count() (right, made int) {
	switch d := r.Current; {
	case d == nil:
		return 0, 0
	case d.attempts == 0:
		return r.right, r.number - 1
	case d.isMissed:
		return r.right, r.number
	}
	return r.right + 1, r.number
}

// Position returns the place of the current decision in the round.
func (r *Round) Position() string {
	return fmt.Sprintf("decision %d of %d", r.number, r.number+len(r.upcoming()))
}

// Score returns the result so far, or "" before the first decision.
func (r *Round) Score() string {
	right, made := r.count()
	if made == 0 {
		return ""
	}
	return fmt.Sprintf("%d of %d right", right, made)
}

// Missed returns the principles that the user got wrong at the first attempt, each once.
func (r *Round) Missed() []string {
	if d := r.Current; d != nil && d.isMissed && !slices.Contains(r.missed, d.principle) {
		return append(slices.Clip(r.missed), d.principle)
	}
	return r.missed
}

// Result returns the paragraphs that end a round: the score, each rule that was missed and, after many
// mistakes, the lesson to take.
func (r *Round) Result() []string {
	if r.Score() == "" {
		return []string{"The exercise is over."}
	}

	result := []string{"The exercise is over: " + r.Score() + "."}
	if missed := r.Missed(); missed != nil {
		result = append(result, "Here is what to remember from your mistakes.")
		result = append(result, missed...)
	}
	if r.hasTooManyMistakes() {
		advice := fmt.Sprintf("Lesson %s explains these rules.", r.Role.lesson)
		if !r.InBrowser {
			advice += " Open it with: synod learn " + r.Role.lesson
		}
		result = append(result, advice)
	}
	return result
}
