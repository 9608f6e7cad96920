package ballot

import (
	"slices"
	"strconv"
	"strings"

	"synod/engine"
	"synod/internal/prose"
)

// Entry is a vote for one slot of a log.
type Entry struct {
	Slot int
	Vote
}

// String formats the entry, such as "3: 1.S1 pear".
func (e Entry) String() string { return strconv.Itoa(e.Slot) + ": " + e.Vote.String() }

// Votes holds an acceptor's last vote in each slot, sorted by slot. It is immutable.
type Votes []Entry

// At returns the vote for a slot, or the zero Vote if there is none.
func (v Votes) At(slot int) Vote {
	if i, found := v.searchSlot(slot); found {
		return v[i].Vote
	}
	return Vote{}
}

// With returns a copy of v with the vote for the slot set.
func (v Votes) With(slot int, vote Vote) Votes {
	i, found := v.searchSlot(slot)
	if found {
		v = slices.Clone(v)
		v[i].Vote = vote
		return v
	}
	return slices.Insert(slices.Clone(v), i, Entry{slot, vote})
}

// From returns the votes for the given slot and all higher ones.
func (v Votes) From(slot int) Votes {
	i, _ := v.searchSlot(slot)
	return v[i:]
}

// Last returns the highest slot that has a vote, or 0 if there is none.
func (v Votes) Last() int {
	if len(v) == 0 {
		return 0
	}
	return v[len(v)-1].Slot
}

// Highest merges v and o, keeping the vote with the higher ballot in each slot. This is P2c per
// slot, called pmax in Paxos Made Moderately Complex.
func (v Votes) Highest(o Votes) Votes {
	merged := slices.Clone(v)
	for _, e := range o {
		if i, found := merged.searchSlot(e.Slot); !found && e.Cast() {
			merged = slices.Insert(merged, i, e)
		} else if found && merged[i].Ballot.Less(e.Ballot) {
			merged[i] = e
		}
	}
	return merged
}

// String formats the entries, such as "2: 1.S1 pear, 4: 1.S1 fig".
func (v Votes) String() string {
	return prose.JoinFunc(v, ", ", Entry.String)
}

func (v Votes) AppendTo(to []byte) []byte {
	to = engine.AppendInt(to, int64(len(v)))
	for _, e := range v {
		to = e.Vote.AppendTo(engine.AppendInt(to, int64(e.Slot)))
	}
	return to
}

// searchSlot returns the index of the slot, or where it would be inserted, and whether it is
// present.
func (v Votes) searchSlot(slot int) (int, bool) {
	return slices.BinarySearchFunc(v, slot, func(e Entry, slot int) int { return e.Slot - slot })
}

// At returns the key of ballot n in one slot, such as "1.S1/3".
func At(n Ballot, slot int) string { return n.String() + "/" + strconv.Itoa(slot) }

// ParseAt is the inverse of [At]. The slot is 0 if the key has none.
func ParseAt(key string) (Ballot, int) {
	n, slot, _ := strings.Cut(key, "/")
	number, _ := strconv.Atoi(slot)
	return Parse(n), number
}
