package enginetest

import (
	"fmt"

	"synod/engine"
)

// Search is a breadth-first search over whole states, which it compares by their canonical encoding
// rather than by fingerprint. It is slow but simple: the reference implementation for package
// explore.
type Search struct {
	Property  string // stop at the first violation of this property; "" means of any property
	Stop      func(w *engine.World) bool
	MaxWorlds int // give up beyond this many states; 0 means a million
}

// Report is the result of a [Search].
type Report struct {
	Worlds    int              // distinct encodings
	Prints    int              // distinct fingerprints; fewer than Worlds means a collision
	Steps     int              // choices taken
	Depth     int              // depth of the deepest state
	Exhausted bool             // every reachable state was visited
	Broken    string           // the property that the last step of Trace violates, or ""
	Why       string           // the reason for the violation
	Stopped   bool             // Trace ends in a state for which Search.Stop returned true
	Trace     []engine.Choice  // a shortest run from the initial state to the violation or stop
	Held      map[string]int   // by property, the number of steps that exercised it and found that it holds
	Never     []string         // the Sometimes properties that were never reached
	seen      map[string]int32 // index into states, by encoding
	states    []visitedState
}

type visitedState struct {
	world  *engine.World
	choice engine.Choice
	parent int32
	depth  int
}

// Run searches from w under the fault model of its configuration. Use World.Under for a different
// one.
func (s Search) Run(w *engine.World) *Report {
	if s.MaxWorlds == 0 {
		s.MaxWorlds = 1_000_000
	}
	r := &Report{Held: map[string]int{}, seen: map[string]int32{}}
	prints := map[uint64]bool{}
	r.addState(w, engine.Choice{}, -1, prints)
	r.Exhausted = s.exploreAll(r, prints)
	r.Worlds, r.Prints, r.Depth = len(r.states), len(prints), r.states[len(r.states)-1].depth
	for _, p := range w.System().Properties() {
		if p.Sometimes && r.Held[p.ID] == 0 {
			r.Never = append(r.Never, p.ID)
		}
	}
	return r
}

// exploreAll expands the states in breadth-first order, so the first violation has a shortest run.
// It reports whether it visited every reachable state.
func (s Search) exploreAll(r *Report, prints map[uint64]bool) bool {
	menu := r.states[0].world.System().Config().Menu
	var step engine.Step
	var choices []engine.Choice
	for at := int32(0); int(at) < len(r.states); at++ {
		w := r.states[at].world
		r.states[at].world = nil
		choices = w.Enabled(&menu, choices[:0])
		for _, c := range choices {
			if err := w.Try(c, &step); err != nil {
				panic(fmt.Sprintf("an enabled choice was refused: %v", err))
			}
			next := step.World()
			r.Steps++
			if s.checkProperties(r, &step, next) || (s.Stop != nil && s.Stop(next)) {
				r.Stopped = r.Broken == ""
				r.Trace = append(r.traceTo(at), c)
				return false
			}
			r.addState(next, c, at, prints)
		}
		if len(r.states) > s.MaxWorlds {
			return false
		}
	}
	return true
}

// addState adds w to the queue and the visited set unless it is already there.
func (r *Report) addState(w *engine.World, c engine.Choice, parent int32, prints map[uint64]bool) {
	key := string(w.AppendTo(nil))
	if _, known := r.seen[key]; known {
		return
	}
	depth := 0
	if parent >= 0 {
		depth = r.states[parent].depth + 1
	}
	r.seen[key] = int32(len(r.states))
	r.states = append(r.states, visitedState{w, c, parent, depth})
	prints[w.Fingerprint()] = true
}

// checkProperties records the step's verdicts, and reports whether it violates the target property.
func (s Search) checkProperties(r *Report, step *engine.Step, next *engine.World) bool {
	props := next.System().Properties()
	for i, t := range step.Judge(make(engine.Score, len(props)), next) {
		r.Held[props[i].ID] += t.Held
		if t.Broken != "" && (s.Property == "" || s.Property == props[i].ID) {
			r.Broken, r.Why = props[i].ID, t.Broken
			return true
		}
	}
	return false
}

func (r *Report) traceTo(at int32) []engine.Choice {
	if r.states[at].parent < 0 {
		return nil
	}
	return append(r.traceTo(r.states[at].parent), r.states[at].choice)
}

// Lines formats the trace with one choice per line.
func (r *Report) Lines() string { return Lines(r.Trace) }

func (r *Report) String() string {
	s := fmt.Sprintf("%d worlds, %d steps, depth %d", r.Worlds, r.Steps, r.Depth)
	switch {
	case r.Exhausted:
		s += ", exhausted"
	case r.Broken != "":
		s += fmt.Sprintf(", %s broken after %d steps: %s", r.Broken, len(r.Trace), r.Why)
	}
	return s
}
