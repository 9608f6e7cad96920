// Package symmetry describes the changes to a state that the model checker may ignore: exchanging nodes of one role, and
// renumbering ballots or terms.
package symmetry

// Renaming is a permutation of host indexes that exchanges nodes of the same role.
type Renaming []int

// Invariance states that a predicate gives the same result in states that differ only in their
// clocks, in messages in flight, in other facts than those listed, and by an order-preserving
// renumbering of the ballots or terms above Fixed.
type Invariance struct {
	Facts []string // the kinds of facts that it reads
	Fixed int
	// Latest, if set, is a kind in Facts of which it reads only the facts of the highest ballot or
	// term, which is the number at the start of their key.
	Latest string
}
