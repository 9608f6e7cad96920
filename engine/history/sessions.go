package history

import (
	"slices"

	"synod/engine"
)

// RYW returns the read-your-writes property.
//
// Source: Terry et al., Session Guarantees for Weakly Consistent Replicated Data, 1994.
func RYW(r Reading) engine.Property { return newIndex(r).readYourWrites() }

func (x *index) readYourWrites() engine.Property {
	return engine.Property{
		ID: "RYW", Name: "read your writes",
		Statement: "A client's read returns its own last acknowledged write of the key, or a value that is no older than that write.",
		Source:    "Terry et al. 1994",
		OnHistory: func(h engine.History) engine.Verdict { return x.checkLastRead(h, checkReadYourWrites) },
	}
}

// MR returns the monotonic-reads property.
//
// Source: Terry et al. 1994.
func MR(r Reading) engine.Property { return newIndex(r).monotonicReads() }

func (x *index) monotonicReads() engine.Property {
	return engine.Property{
		ID: "MR", Name: "monotonic reads",
		Statement: "A client's read of a key returns what its earlier read returned, or a value that is no older.",
		Source:    "Terry et al. 1994",
		OnHistory: func(h engine.History) engine.Verdict { return x.checkLastRead(h, checkMonotonicReads) },
	}
}

// ReadYourWrites checks the read that has just returned against the same client's earlier
// acknowledged writes.
func ReadYourWrites(r Reading, h engine.History) engine.Verdict {
	return r.checkLastRead(h, checkReadYourWrites)
}

func checkReadYourWrites(ops []checkedOp, get *checkedOp) engine.Verdict {
	var verdict engine.Verdict
	for i := range ops {
		own := &ops[i]
		if !own.Write || own.Client != get.Client || !own.precedes(get) {
			continue
		}
		if missesWrite(ops, get, own) {
			return engine.Breaks(describeMissedOwnWrite(get, own))
		}
		verdict = engine.Holds()
	}
	return verdict
}

// describeMissedOwnWrite returns "c1's get of lunch returned soup after its own put of pasta had succeeded".
func describeMissedOwnWrite(get, own *checkedOp) string {
	read, write := get.Name, own.Name
	if get.Key != "" {
		read += " of " + get.Key
	}
	if own.Wrote != nothing {
		write += " of " + own.Wrote
	}
	return string(get.Client) + "'s " + read + " returned " + get.formatRead() + " after its own " + write + " had succeeded"
}

// MonotonicReads checks the read that has just returned against the same client's earlier reads.
func MonotonicReads(r Reading, h engine.History) engine.Verdict {
	return r.checkLastRead(h, checkMonotonicReads)
}

func checkMonotonicReads(ops []checkedOp, get *checkedOp) engine.Verdict {
	var verdict engine.Verdict
	for i := range ops {
		old := &ops[i]
		if old.Write || old.Client != get.Client || !old.precedes(get) || len(old.Read) == 0 {
			continue
		}
		for _, v := range old.Read {
			if v == nothing && checkEmptyRead(ops, old).State == engine.Held {
				continue // the key may have been still unwritten, so the read need not have seen a delete
			}
			if missesAllWritesOf(ops, get, v) {
				return engine.Breaks(get.formatAccess() + ", though " + string(get.Client) + " had already read a newer value: " + old.formatAccess())
			}
		}
		verdict = engine.Holds()
	}
	return verdict
}

// missesWrite reports whether a read proves that the store had not seen the write w: it returns
// neither w's value nor that of a later or concurrent write.
func missesWrite(ops []checkedOp, get, w *checkedOp) bool {
	if slices.Contains(get.Read, w.Wrote) {
		return false
	}
	for i := range ops {
		if o := &ops[i]; o.Write && slices.Contains(get.Read, o.Wrote) && !o.precedes(w) {
			return false
		}
	}
	return true
}

// missesAllWritesOf reports whether the value was written and the read misses every write of it.
func missesAllWritesOf(ops []checkedOp, get *checkedOp, value string) bool {
	found := false
	for i := range ops {
		if o := &ops[i]; o.Write && o.Wrote == value {
			if !missesWrite(ops, get, o) {
				return false
			}
			found = true
		}
	}
	return found
}

// The two write guarantees constrain the order in which servers apply writes. A client can observe
// a violation only within one read, which returns a later write and an earlier one as siblings. Two
// reads prove nothing, because they may have gone to different servers.

// MW returns the monotonic-writes property.
//
// Source: Terry et al. 1994.
func MW(r Reading) engine.Property { return newIndex(r).monotonicWrites() }

func (x *index) monotonicWrites() engine.Property {
	return engine.Property{
		ID: "MW", Name: "monotonic writes",
		Statement: "If a read returns a client's write, it does not also return a write that the same client completed earlier.",
		Source:    "Terry et al. 1994",
		OnHistory: func(h engine.History) engine.Verdict { return x.checkLastRead(h, checkMonotonicWrites) },
	}
}

// WFR returns the writes-follow-reads property.
//
// Source: Terry et al. 1994.
func WFR(r Reading) engine.Property { return newIndex(r).writesFollowReads() }

func (x *index) writesFollowReads() engine.Property {
	return engine.Property{
		ID: "WFR", Name: "writes follow reads",
		Statement: "If a read returns a client's write, it does not also return a value that the client had read before writing.",
		Source:    "Terry et al. 1994",
		OnHistory: func(h engine.History) engine.Verdict { return x.checkLastRead(h, checkWritesFollowReads) },
	}
}

// MonotonicWrites checks that the read that has just returned does not have a write and an earlier
// acknowledged write of the same client as siblings.
func MonotonicWrites(r Reading, h engine.History) engine.Verdict {
	return r.checkLastRead(h, checkMonotonicWrites)
}

func checkMonotonicWrites(ops []checkedOp, get *checkedOp) engine.Verdict {
	return checkWriteOrder(ops, get, func(earlier *checkedOp) []string {
		if earlier.Write {
			return []string{earlier.Wrote}
		}
		return nil
	}, func(earlier *checkedOp) string { return "had its " + earlier.Name + " acknowledged before: " })
}

// WritesFollowReads checks that the read that has just returned does not have a write and a value
// that its client had read before as siblings.
func WritesFollowReads(r Reading, h engine.History) engine.Verdict {
	return r.checkLastRead(h, checkWritesFollowReads)
}

func checkWritesFollowReads(ops []checkedOp, get *checkedOp) engine.Verdict {
	return checkWriteOrder(ops, get, func(earlier *checkedOp) []string {
		if earlier.Write {
			return nil
		}
		return earlier.Read
	}, func(*checkedOp) string { return "had read before: " })
}

// checkWriteOrder checks that no value returned by the last read has a sibling that its writer
// already knew. knew gives the values that a client learned from an earlier operation.
func checkWriteOrder(
	ops []checkedOp, get *checkedOp, knew func(*checkedOp) []string, why func(*checkedOp) string,
) (verdict engine.Verdict) {
	for i := range ops {
		put := &ops[i]
		if !put.Write || !slices.Contains(get.Read, put.Wrote) || !isWrittenAtMostOnce(ops, put.Wrote) {
			continue
		}
		for j := range ops {
			earlier := &ops[j]
			if earlier.Client != put.Client || !earlier.precedes(put) {
				continue
			}
			for _, v := range knew(earlier) {
				switch {
				case v == put.Wrote || !isWrittenAtMostOnce(ops, v):
				case slices.Contains(get.Read, v):
					return engine.Breaks(get.formatAccess() + ", though " + put.formatAccess() +
						", and " + string(put.Client) + " " + why(earlier) + earlier.formatAccess())
				default:
					verdict = engine.Holds()
				}
			}
		}
	}
	return verdict
}

// isWrittenAtMostOnce reports whether at most one write has the value. Otherwise a read of it
// cannot be attributed to one write.
func isWrittenAtMostOnce(ops []checkedOp, value string) bool {
	n := 0
	for i := range ops {
		if ops[i].Write && ops[i].Wrote == value {
			n++
		}
	}
	return n <= 1
}
