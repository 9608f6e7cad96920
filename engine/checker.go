package engine

import (
	"fmt"
	"reflect"
	"slices"
)

// Checker is the model checker's access to the private parts of states. Protocols have no use for it, nor for the types
// [Parts], [Host], [Rest] and [Local] that its methods exchange.
//
// The methods that compute a step use scratch memory, so each goroutine that calls them needs its own Checker.
type Checker struct {
	w       *World
	sys     *System
	scratch *lab
}

// Checker returns a Checker for w and the other states of its system.
func (w *World) Checker() *Checker { return &Checker{w: w, sys: w.sys} }

// lab is a state and a step that are overwritten for each step on parts of states.
type lab struct {
	w     World
	s     Step
	slots []slot
	hosts []hostState
}

func (ck *Checker) lab() *lab {
	if ck.scratch == nil {
		ck.scratch = newLab(ck.w)
	}
	return ck.scratch
}

func newLab(w *World) *lab {
	l := &lab{slots: slices.Clone(w.slots), hosts: make([]hostState, len(w.hosts))}
	l.w = World{sys: w.sys, slots: l.slots, hosts: l.hosts}
	return l
}

// DescribeDifference describes the first struct field in which two values of a node differ, as a suffix for an
// error message, or returns "" if it finds none. It helps authors find a field that AppendTo omits.
func (*Checker) DescribeDifference(id NodeID, a, b Node) string {
	x, y := reflect.ValueOf(a), reflect.ValueOf(b)
	if !x.IsValid() || !y.IsValid() || x.Type() != y.Type() || x.Kind() != reflect.Struct {
		return ""
	}
	for i := range x.NumField() {
		if u, v := fmt.Sprintf("%#v", x.Field(i)), fmt.Sprintf("%#v", y.Field(i)); u != v {
			return fmt.Sprintf(": look at the field '%s' of %s, which is %s and %s", x.Type().Field(i).Name, id, u, v)
		}
	}
	return ""
}
