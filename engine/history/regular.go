package history

import (
	"slices"

	"synod/engine"
)

// REGULAR returns the regular-register property: a read returns the last value written or that of a
// concurrent write.
//
// Source: Lamport, On Interprocess Communication, 1986, for one writer. With several writers, a
// value may be returned unless a write that began after it completed had itself completed before
// the read was called.
func REGULAR(r Reading) engine.Property { return newIndex(r).regular() }

func (x *index) regular() engine.Property {
	return engine.Property{
		ID: "REGULAR", Name: "regular register",
		Statement: "A read returns a written or initial value that no completed write had replaced when the read was called. Among siblings, one such value is enough. The read returns nothing only if no write had completed by then and there was no initial value.",
		Source:    "Lamport 1986",
		OnHistory: func(h engine.History) engine.Verdict { return x.checkLastRead(h, checkRegular) },
	}
}

// Regular checks the read that has just returned against the semantics of a regular register.
func Regular(r Reading, h engine.History) engine.Verdict {
	return r.checkLastRead(h, checkRegular)
}

func checkRegular(ops []checkedOp, get *checkedOp) engine.Verdict {
	if len(get.Read) == 0 {
		return checkEmptyRead(ops, get)
	}
	if get.Read[0] == nothing && checkEmptyRead(ops, get).State == engine.Held {
		return engine.Holds()
	}
	var verdict engine.Verdict
	for _, v := range get.Read {
		verdict = checkValueIsCurrent(ops, get, v)
		if verdict.State == engine.Held {
			return verdict
		}
	}
	return verdict
}

// checkEmptyRead checks a read that returned no value.
func checkEmptyRead(ops []checkedOp, get *checkedOp) engine.Verdict {
	for i := range ops {
		switch put := &ops[i]; {
		case !put.Write || !put.precedes(get):
		case put.initial == nil:
			return engine.Breaks(get.formatAccess() + ", though this write had already returned: " + put.formatAccess())
		case isInitializedEverywhere(ops):
			return engine.Breaks(get.formatAccess() + ", though " + put.Wrote + " was the initial value")
		}
	}
	return engine.Holds()
}

// checkValueIsCurrent checks that some write of a value that the read returned had not been
// overwritten before the read. MW and WFR check its siblings.
func checkValueIsCurrent(ops []checkedOp, get *checkedOp, value string) engine.Verdict {
	why := "no earlier or concurrent write has that value, apart from any that failed"
	for i := range ops {
		put := &ops[i]
		if !put.Write || put.Wrote != value || get.precedes(put) {
			continue
		}
		j := slices.IndexFunc(ops, func(o checkedOp) bool { return o.Write && o.returnIndex > 0 && put.precedes(&o) && o.precedes(get) })
		if j < 0 {
			return engine.Holds()
		}
		why = "it had already been replaced by " + ops[j].formatAccess()
	}
	return engine.Breaks(get.formatAccess() + ": " + why)
}
