package explain

import (
	"fmt"
	"slices"
	"strings"

	"synod/engine"
	"synod/engine/history"
	"synod/engine/timeline"
	"synod/internal/consistency/conflict"
	"synod/ui/internal/narrate"
)

// This file rewords the verdict of the linearizability check for the screen. Scripts that grade a program search the
// command line's output for "cannot be ordered", so the check itself keeps those words.

// ClarifyViolation returns the reason for a violation, in words for the screen. h is the run's history, at the
// violation or later. It may be empty, which gives a more general wording.
func ClarifyViolation(t engine.Tally, h engine.History) string {
	whole, _ := wordViolation(t, h)
	return whole
}

// ClarifyEvent returns the text of a violation at a point, in the shortest words for the screen.
func ClarifyEvent(e narrate.Event, at *timeline.Point) string {
	w := at.State()
	for i, p := range w.System().Properties() {
		if _, brief := wordViolation(at.Score[i], w.History()); p.Name == e.Name && brief != at.Score[i].Broken {
			return narrate.WithDisplayNamesIn(w, brief)
		}
	}
	return e.Text
}

// wordViolation returns ClarifyViolation, and the same without the orders that the linearizability check has tried.
func wordViolation(t engine.Tally, h engine.History) (whole, brief string) {
	c := conflict.Of(t.Broken, t.Evidence)
	if c == nil {
		return t.Broken, t.Broken
	}
	if staleRead := describeStaleRead(h, c); staleRead != "" {
		return staleRead, staleRead
	}

	untried := *c
	untried.Tried = ""
	return describeConflict(c), describeConflict(&untried)
}

// describeConflict words a conflict so that the culprit's result does not run into the verdict, as it does in
// "c1.1 get x → nothing cannot be ordered".
func describeConflict(c *conflict.Conflict) string {
	if !c.Culprit.HasResult {
		return c.String()
	}

	verdict := "no order of the operations explains"
	if len(c.Cited) > 0 {
		verdict = "is inconsistent with " + c.FormatCited()
	}
	return c.Culprit.Call + " returned " + c.Culprit.Result + ", which " + verdict + c.Cause + c.Tried + c.Assumptions
}

// access is an operation that reads or writes a register.
type access struct {
	*engine.Op
	history.Access
}

var readAccess = history.Any(history.KeyValue, history.Register, history.LastRecord)

// describeStaleRead returns a sentence if the culprit has read a value that one of the cited operations had replaced
// before the read began. Otherwise it returns "".
func describeStaleRead(h engine.History, c *conflict.Conflict) string {
	var read access
	var writes []access
	for _, op := range h.Ops() {
		a, isAccess := readAccess(op)
		switch {
		case !isAccess: // it may have changed the value in any way
			return ""
		case a.Write:
			writes = append(writes, access{op, a})
		case op.ID == c.Culprit.ID:
			read = access{op, a}
		}
	}
	if read.Op == nil || len(read.Read) > 1 {
		return ""
	}

	writes = slices.DeleteFunc(writes, func(w access) bool { return w.Key != read.Key || read.HappensBefore(w.Op) })
	sources := slices.DeleteFunc(slices.Clone(writes), func(w access) bool { return w.Wrote != read.Value })
	if len(sources) == 0 && len(read.Read) > 0 { // no client has written the value
		return ""
	}

	for _, write := range slices.Backward(writes) {
		hadFinished := write.Outcome == engine.OK && write.HappensBefore(read.Op)
		replacesSources := !slices.ContainsFunc(sources, func(source access) bool { return !source.HappensBefore(write.Op) })
		isCited := slices.ContainsFunc(c.Cited, func(op conflict.Op) bool { return op.ID == write.ID })
		if hadFinished && replacesSources && isCited {
			return fmt.Sprintf("%s reads %s, although %s's %s had finished", read.Client, read.Value, write.Client, write.format())
		}
	}
	return ""
}

// format returns a write as "put(fruit, fig)", without further arguments such as the server.
func (a access) format() string {
	count := 1 // a key to delete, or the value of the only register
	if a.Key != "" && len(a.Args) > 1 && a.Args[1] == a.Wrote {
		count = 2
	}
	return a.Name + "(" + strings.Join(a.Args[:count], ", ") + ")"
}
