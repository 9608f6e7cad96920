package card

import (
	"fmt"
	"strconv"

	"synod/engine"
	"synod/internal/prose"
)

// HasLeftModel reports whether the run up to w has a fault outside the protocol's fault model, such as a lost disk.
func HasLeftModel(w *engine.World) bool {
	// The engine does not export this flag. After such a fault, though, a state returns reworded copies of the
	// rules in place of the originals, so comparing the pointers of any one rule reveals it.
	original := w.System().Protocol()
	anyRule := original.Rules[0].ID
	return w.Protocol().Rule(anyRule) != original.Rule(anyRule)
}

// IsGuaranteed reports whether a protocol's proof of a guarantee covers the run up to w. It does not cover a
// run with a custom start state, since the protocol might never reach that state by itself.
func IsGuaranteed(w *engine.World, guarantee string) bool {
	sys := w.System()
	return !sys.Lacks(guarantee) && len(sys.Config().Start) == 0 && !HasLeftModel(w)
}

// HasLostLead reports whether a fault has stopped a working leader, by crashing it or by taking away its
// majority. c is the server before the fault, and now is the same server after it.
func (c Contender) HasLostLead(now Contender) bool {
	return c.CanCommit() && !(now.Leads && now.hasMajority())
}

// ListPositions formats ascending log positions after their noun: "slot 2", "slots 1 to 4 and 6".
func ListPositions(one, many string, positions []int) string {
	var ranges []string
	for rest := positions; len(rest) > 0; {
		length := 1
		for length < len(rest) && rest[length] == rest[0]+length {
			length++
		}

		if length > 2 {
			ranges = append(ranges, fmt.Sprintf("%d to %d", rest[0], rest[length-1]))
		} else {
			ranges = append(ranges, prose.FormatEach(rest[:length], strconv.Itoa)...)
		}
		rest = rest[length:]
	}
	return prose.Plural(len(positions), one, many) + " " + prose.List(ranges)
}
