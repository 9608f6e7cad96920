// Package variant describes how the rules of a run may differ from a protocol's usual ones: a stored run keeps an earlier
// [Edition], a [Mutation] plants a bug, and a rule has other sentences [Instead] when a guarantee is missing.
package variant

import (
	"slices"

	"synod/internal/prose/ranked"
)

// EncodingVersion is incremented whenever fingerprints change, because states are encoded
// differently or a protocol's rule was corrected. Recordings and links store it. One with a lower
// version keeps its [Edition] of the rules if it needs to. One with a higher version cannot be compared.
const EncodingVersion = 12

// Edition is the rules of all protocols as they were at one [EncodingVersion]. A stored run that a later correction
// would change keeps its edition. The zero value has every correction, and is that of every new run.
type Edition struct {
	Encoding int
	// Missing is the ID of the corrected rule for which the run needs this edition, or "" if that is unknown.
	Missing string
}

// Has reports whether the rules with the line "corrected: encoding" are in force.
func (e Edition) Has(encoding int) bool { return e.Encoding == 0 || e.Encoding >= encoding }

// IsCurrent reports whether every correction is in force.
func (e Edition) IsCurrent() bool { return e.Has(EncodingVersion) }

// Corrections tells a protocol's handlers which corrected rules are in force. A rule declares its encoding once, with
// the line "corrected:", and a handler asks for it by its ID. The zero value has every correction.
type Corrections struct {
	Missing []string // the IDs of the rules that were corrected after the run's [Edition]
}

// Has reports whether the corrected rule with the given ID is in force.
func (c Corrections) Has(rule string) bool { return !slices.Contains(c.Missing, rule) }

// Mutation replaces one value that a protocol computes with an expression, to plant a bug for which
// there is no rule switch. The protocol's Build compiles it, and reports a mistake as a
// ConfigError with the key "mutate" and the mutation's name.
type Mutation struct {
	Name       string // such as "commit.index"
	Expression string
}

// MutationHelp documents a name that a [Mutation] may set or read.
type MutationHelp struct {
	Topic string // the heading under which the protocol's reference lists it
	Name  string
	Help  string
}

// Instead is a variant of one field of a rule, as an element of a linked list. It applies if an ID
// in Without is switched off or is listed in Setup.Lacks. The ID fault-model applies in
// World.Protocol once the run has had a deviation, an assumed state, or a crash that loses more than memory.
type Instead struct {
	Without []string
	Field   string
	Text    string
	Next    *Instead
	Ranks   ranked.Ranks
}

// FilterCopy returns a copy of the list. f may modify each copied element, and returns false to
// drop it.
func (in *Instead) FilterCopy(f func(*Instead) bool) *Instead {
	if in == nil {
		return nil
	}
	own := *in
	own.Next = in.Next.FilterCopy(f)
	if !f(&own) {
		return own.Next
	}
	return &own
}
